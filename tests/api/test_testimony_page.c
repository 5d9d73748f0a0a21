/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The page by which somebody tells what happened: it seals for the locker that was meant.
 */
#include <safelight.h>

#include "fake/world.h"
#include "signing/browser_pages.h"

#define PAGE_ROOM (4u << 20)

struct lockers { /* of a production, with their recipients */
    unsigned count;
    char name[4][65], recipient[4][80];
};

static sl_rc note_locker(void *who, const struct sl_locker_line *line, struct sl_err *err)
{
    struct lockers *l = who;

    (void)err;
    (void)snprintf(l->name[l->count], sizeof l->name[0], "%s", line->alias);
    (void)snprintf(l->recipient[l->count++], sizeof l->recipient[0], "%s", line->recipient);
    return SL_OK;
}

static sl_rc make(struct world *w, const char *locker, const char *out,
                  struct sl_testimony_page_made *ret)
{
    struct sl *sl = world_start(w, NULL);
    const struct sl_testimony_page job = { .at = world_at(w, "abroad"),
                                           .locker = locker,
                                           .out = out != NULL ? world_path(w, out) : NULL };

    return world_finish(w, sl, sl_make_testimony_page(sl, &job, ret, &w->err));
}

/* How often `word` stands in a file. */
static unsigned stands_in(const struct world *w, const char *file, const char *word)
{
    char *text = calloc(1, PAGE_ROOM);
    FILE *f = fopen(world_path(w, file), "r");
    unsigned count = 0;

    if (text == NULL || f == NULL)
        abort();
    (void)!fread(text, 1, PAGE_ROOM - 1, f);
    (void)fclose(f);
    for (const char *at = strstr(text, word); at != NULL; at = strstr(at + 1, word))
        count++;
    free(text);
    return count;
}

static void tell_page__has_the_recipient_of_the_locker_that_was_named(void)
{
    struct sl_testimony_page_made made;
    struct lockers l = { 0 };
    struct world w;

    if (sl_witness_page_head[0] == '\0') {
        check_skip("this program was built without the browser pages");
        return;
    }
    world_new(&w, 3, 2);
    struct sl *sl = world_start(&w, NULL);
    const struct sl_key_location at = world_at(&w, "abroad");
    CHECK_EQ(world_finish(&w, sl, sl_locker_list(sl, &at, note_locker, &l, &w.err)), SL_OK);
    CHECK(l.count >= 2);
    for (unsigned i = 0; i < l.count; i++) {
        CHECK_EQ(make(&w, l.name[i], l.name[i], &made), SL_OK);
        CHECK(strcmp(made.locker, l.name[i]) == 0);
        CHECK(made.doubt[0] == '\0');
        for (unsigned other = 0; other < l.count; other++)
            CHECK_EQ(stands_in(&w, l.name[i], l.recipient[other]), other == i);
        CHECK_EQ(make(&w, l.name[i], l.name[i], &made), SL_E_USAGE); /* never written over */
    }
    world_end(&w);
}

static void tell_page__is_written_for_no_locker_but_one(void)
{
    struct sl_testimony_page_made made;
    struct world w;

    world_new(&w, 3, 2);
    CHECK_EQ(make(&w, "camera", NULL, &made), SL_E_USAGE);
    CHECK_EQ(make(&w, "attic", "tell.html", &made), SL_E_MISSING);
    CHECK(strstr(w.err.text, "camera") != NULL); /* it says which there are */
    CHECK_EQ(make(&w, NULL, "tell.html", &made), SL_E_USAGE);
    CHECK(!world_is_there(&w, "tell.html"));
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(tell_page__has_the_recipient_of_the_locker_that_was_named),
        CASE(tell_page__is_written_for_no_locker_but_one),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
