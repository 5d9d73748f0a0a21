/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * May a card be cleared? Every condition taken away alone, and every mixture of them: yes is said
 * of nothing but what docs/crew/clearing.md allows.
 */
#include "verdict/clearing.h"

#include <string.h>

#include "check.h"

static const struct sl_verdict safe = { .safe = true }, unsafe = { .safe = false },
                               by_word = { .safe = true, .said_disks = 3 },
                               looked = { .safe = true, .left_out = true };

static const struct sl_clear_facts good = { .comes_out = true,
                                            .fits = true,
                                            .writable = true,
                                            .whole = true,
                                            .accounted = true,
                                            .nobodys = true,
                                            .of_camera = true,
                                            .files = 7,
                                            .said = &safe,
                                            .again = &safe,
                                            .same = true,
                                            .yes = true };

static void refuses(struct sl_clear_facts f, enum sl_clear_no why, const char *kind)
{
    CHECK_EQ(sl_clear_judge(&f), why);
    CHECK(strcmp(sl_clear_word(why), kind) == 0);
    CHECK(sl_clear_words(why)[0] != '\0');
}

static void clearing__is_refused_by_each_condition_alone(void)
{
    struct sl_clear_facts f = good;

    CHECK_EQ(sl_clear_judge(&f), SL_CLEAR_MAY);
    CHECK_EQ(sl_clear_judge(&(struct sl_clear_facts){ 0 }), SL_CLEAR_COMPUTER);
    f.said = NULL; /* CLEAR-1: an earlier verdict, or another verb's */
    refuses(f, SL_CLEAR_UNSAFE, "not-safe");
    f.said = &unsafe;
    refuses(f, SL_CLEAR_UNSAFE, "not-safe");
    f.said = &looked; /* a dry run */
    refuses(f, SL_CLEAR_UNSAFE, "not-safe");
    f.said = &by_word; /* CLEAR-2 */
    refuses(f, SL_CLEAR_YOUR_WORD, "your-word");
    f = good;
    f.deleted = true;
    refuses(f, SL_CLEAR_YOUR_WORD, "your-word");
    f = good;
    f.again = NULL; /* CLEAR-3 */
    refuses(f, SL_CLEAR_TOO_FEW, "too-few");
    f.again = &unsafe;
    refuses(f, SL_CLEAR_TOO_FEW, "too-few");
    f.again = &by_word;
    refuses(f, SL_CLEAR_YOUR_WORD, "your-word");
    f = good;
    f.fits = false; /* CLEAR-4 */
    refuses(f, SL_CLEAR_SYSTEM, "file-system");
    f = good;
    f.writable = false;
    refuses(f, SL_CLEAR_PROTECTED, "write-protected");
    f = good;
    f.whole = false;
    refuses(f, SL_CLEAR_PART, "not-whole");
    f = good;
    f.accounted = false;
    refuses(f, SL_CLEAR_ASTRAY, "astray");
    f = good;
    f.comes_out = false; /* CLEAR-5 */
    refuses(f, SL_CLEAR_COMPUTER, "computer");
    f = good;
    f.of_camera = false; /* CLEAR-6 */
    refuses(f, SL_CLEAR_NO_CARD, "no-card");
    f = good;
    f.nobodys = false; /* CLEAR-7 */
    refuses(f, SL_CLEAR_OURS, "ours");
    f = good;
    f.same = false; /* CLEAR-8 */
    refuses(f, SL_CLEAR_CHANGED, "card-changed");
    f = good;
    f.files = 0; /* CLEAR-9 */
    refuses(f, SL_CLEAR_EMPTY, "empty");
    f = good;
    f.yes = false; /* CLEAR-10 */
    refuses(f, SL_CLEAR_UNASKED, "unasked");
}

/* Nothing is on it but what the first run left, and no verdict could speak of that. */
static void clearing__goes_on_where_only_zeros_are_listed(void)
{
    struct sl_clear_facts f = good;

    f.files = 0;
    f.marked = true;
    f.of_camera = false;
    f.said = f.again = NULL;
    CHECK_EQ(sl_clear_judge(&f), SL_CLEAR_MAY);
    f.files = 1; /* somebody shot on it since */
    refuses(f, SL_CLEAR_NO_CARD, "no-card");
    f.of_camera = true;
    refuses(f, SL_CLEAR_UNSAFE, "not-safe");
}

/* All mixtures: bit i of `bits` takes condition i away. */
static void clearing__is_allowed_for_no_mixture_but_one(void)
{
    const struct sl_verdict *const said[] = { &safe, &unsafe, &by_word, &looked, NULL };
    unsigned allowed = 0;

    for (unsigned bits = 0; bits < 1u << 12; bits++)
        for (unsigned v = 0; v < 25; v++) {
            struct sl_clear_facts f = { .comes_out = (bits & 1) == 0,
                                        .fits = (bits & 2) == 0,
                                        .writable = (bits & 4) == 0,
                                        .whole = (bits & 8) == 0,
                                        .accounted = (bits & 16) == 0,
                                        .nobodys = (bits & 32) == 0,
                                        .of_camera = (bits & 64) == 0,
                                        .same = (bits & 128) == 0,
                                        .yes = (bits & 256) == 0,
                                        .deleted = (bits & 512) != 0,
                                        .files = (bits & 1024) == 0 ? 1 : 0,
                                        .marked = (bits & 2048) != 0,
                                        .said = said[v % 5],
                                        .again = said[v / 5] };
            bool bare = f.files == 0 && f.marked, film = v == 0 && !f.deleted && f.of_camera;
            bool may = (bits & (63 | 128 | 256)) == 0 && (bare || (f.files > 0 && film));
            if ((sl_clear_judge(&f) == SL_CLEAR_MAY) != may)
                printf("# conditions %x, verdicts %u\n", bits, v);
            CHECK_EQ(sl_clear_judge(&f) == SL_CLEAR_MAY, may);
            allowed += may ? 1 : 0;
        }
    CHECK_EQ(allowed, 2 + 2 * 2 * 25); /* marked or not; bare: whatever is known of film */
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(clearing__is_refused_by_each_condition_alone),
        CASE(clearing__goes_on_where_only_zeros_are_listed),
        CASE(clearing__is_allowed_for_no_mixture_but_one),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
