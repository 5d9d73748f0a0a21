/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * May a card be cleared? Every condition taken away alone, and every mixture of them: yes is said
 * of nothing but what docs/reference/clearing.md allows.
 */
#include "verdict/clearing.h"

#include <string.h>

#include "check.h"

static const struct sl_verdict safe = { .safe = true }, unsafe = { .safe = false },
                               by_word = { .safe = true, .declared_disks = 3 },
                               looked = { .safe = true, .left_out = true };

static const struct sl_clear_facts good = { .removable = true,
                                            .is_fat = true,
                                            .writable = true,
                                            .whole_card = true,
                                            .accounted = true,
                                            .no_key_or_keeper = true,
                                            .from_camera = true,
                                            .files = 7,
                                            .verdict = &safe,
                                            .recheck = &safe,
                                            .same_card = true,
                                            .confirmed = true };

static void refuses(struct sl_clear_facts f, enum sl_clear_refusal why, const char *kind)
{
    CHECK_EQ(sl_clear_check_all_conditions(&f), why);
    CHECK(strcmp(sl_clear_refusal_code(why), kind) == 0);
    CHECK(sl_clear_refusal_message(why)[0] != '\0');
}

static void clearing__is_refused_by_each_condition_alone(void)
{
    struct sl_clear_facts f = good;

    CHECK_EQ(sl_clear_check_all_conditions(&f), SL_CLEAR_ALLOWED);
    CHECK_EQ(sl_clear_check_all_conditions(&(struct sl_clear_facts){ 0 }), SL_CLEAR_NOT_REMOVABLE);
    f.verdict = NULL; /* CLEAR-1: an earlier verdict, or another verb's */
    refuses(f, SL_CLEAR_UNSAFE, "not-safe");
    f.verdict = &unsafe;
    refuses(f, SL_CLEAR_UNSAFE, "not-safe");
    f.verdict = &looked; /* a dry run */
    refuses(f, SL_CLEAR_UNSAFE, "not-safe");
    f.verdict = &by_word; /* CLEAR-2 */
    refuses(f, SL_CLEAR_ONLY_DECLARED, "your-word");
    f = good;
    f.deleted = true;
    refuses(f, SL_CLEAR_ONLY_DECLARED, "your-word");
    f = good;
    f.recheck = NULL; /* CLEAR-3 */
    refuses(f, SL_CLEAR_TOO_FEW_KEEPERS, "too-few");
    f.recheck = &unsafe;
    refuses(f, SL_CLEAR_TOO_FEW_KEEPERS, "too-few");
    f.recheck = &by_word;
    refuses(f, SL_CLEAR_ONLY_DECLARED, "your-word");
    f = good;
    f.is_fat = false; /* CLEAR-4 */
    refuses(f, SL_CLEAR_NOT_FAT, "file-system");
    f = good;
    f.writable = false;
    refuses(f, SL_CLEAR_WRITE_PROTECTED, "write-protected");
    f = good;
    f.whole_card = false;
    refuses(f, SL_CLEAR_NOT_WHOLE_CARD, "not-whole");
    f = good;
    f.accounted = false;
    refuses(f, SL_CLEAR_UNACCOUNTED_DATA, "astray");
    f = good;
    f.removable = false; /* CLEAR-5 */
    refuses(f, SL_CLEAR_NOT_REMOVABLE, "computer");
    f = good;
    f.from_camera = false; /* CLEAR-6 */
    refuses(f, SL_CLEAR_NOT_FROM_CAMERA, "no-card");
    f = good;
    f.no_key_or_keeper = false; /* CLEAR-7 */
    refuses(f, SL_CLEAR_KEY_OR_KEEPER, "ours");
    f = good;
    f.same_card = false; /* CLEAR-8 */
    refuses(f, SL_CLEAR_CHANGED, "card-changed");
    f = good;
    f.files = 0; /* CLEAR-9 */
    refuses(f, SL_CLEAR_EMPTY, "empty");
    f = good;
    f.confirmed = false; /* CLEAR-10 */
    refuses(f, SL_CLEAR_UNCONFIRMED, "unasked");
}

/* Nothing is on it but what the first run left, and no verdict could speak of that. */
static void clearing__goes_on_where_only_zeros_are_listed(void)
{
    struct sl_clear_facts f = good;

    f.files = 0;
    f.marked = true;
    f.from_camera = false;
    f.verdict = f.recheck = NULL;
    CHECK_EQ(sl_clear_check_all_conditions(&f), SL_CLEAR_ALLOWED);
    f.files = 1; /* somebody shot on it since */
    refuses(f, SL_CLEAR_NOT_FROM_CAMERA, "no-card");
    f.from_camera = true;
    refuses(f, SL_CLEAR_UNSAFE, "not-safe");
}

/* All mixtures: bit i of `bits` takes condition i away. */
static void clearing__is_allowed_for_no_mixture_but_one(void)
{
    const struct sl_verdict *const said[] = { &safe, &unsafe, &by_word, &looked, NULL };
    unsigned allowed = 0;

    for (unsigned bits = 0; bits < 1u << 12; bits++)
        for (unsigned v = 0; v < 25; v++) {
            struct sl_clear_facts f = { .removable = (bits & 1) == 0,
                                        .is_fat = (bits & 2) == 0,
                                        .writable = (bits & 4) == 0,
                                        .whole_card = (bits & 8) == 0,
                                        .accounted = (bits & 16) == 0,
                                        .no_key_or_keeper = (bits & 32) == 0,
                                        .from_camera = (bits & 64) == 0,
                                        .same_card = (bits & 128) == 0,
                                        .confirmed = (bits & 256) == 0,
                                        .deleted = (bits & 512) != 0,
                                        .files = (bits & 1024) == 0 ? 1 : 0,
                                        .marked = (bits & 2048) != 0,
                                        .verdict = said[v % 5],
                                        .recheck = said[v / 5] };
            bool bare = f.files == 0 && f.marked, film = v == 0 && !f.deleted && f.from_camera;
            bool may = (bits & (63 | 128 | 256)) == 0 && (bare || (f.files > 0 && film));
            if ((sl_clear_check_all_conditions(&f) == SL_CLEAR_ALLOWED) != may)
                printf("# conditions %x, verdicts %u\n", bits, v);
            CHECK_EQ(sl_clear_check_all_conditions(&f) == SL_CLEAR_ALLOWED, may);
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
