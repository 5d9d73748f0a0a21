/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Loading many entries reports its progress, and continues after it was cancelled.
 */
#include "journal/internal.h"
#include "journal/sample_authors.h"

#define ENTRIES 300u
#define NEVER   UINT64_MAX

struct film {
    struct cast cast;
    struct sl_home *home;
    uint64_t done, all, cancel_at; /* in entries */
};

static void note_progress(void *ctx, const struct sl_progress *p)
{
    struct film *f = ctx;

    CHECK(strcmp(p->task, "journal") == 0);
    CHECK_EQ(p->done_bytes / SL_STORED_ENTRY_BYTES, ++f->done);
    f->all = p->all_bytes / SL_STORED_ENTRY_BYTES;
}

static bool is_cancelled(void *ctx)
{
    const struct film *f = ctx;

    return f->done >= f->cancel_at;
}

static void film_init(struct film *f)
{
    *f = (struct film){ 0 };
    cast_new(&f->cast);
    cast_begin(&f->cast);
    SL_AUTO_FREE(session_writer) *kit = writer_author(&f->cast.writer, &f->cast.capture);
    for (unsigned i = 0; i < ENTRIES; i++)
        cast_writes(&f->cast, kit, i == 0 ? SL_ENTRY_OPENED : SL_ENTRY_PART);
    CHECK_EQ(
        sl_home_open(sl_os_real(), folder_path(f->cast.writer.dir, "home"), true, &f->home, NULL),
        SL_OK);
}

static void film_clear(struct film *f)
{
    sl_home_free(f->home);
    cast_end(&f->cast);
}

/* Returns NULL if it was cancelled. */
static struct sl_journal *load(struct film *f, bool thorough, uint64_t cancel_at)
{
    const struct sl_reporter reporter = { f, is_cancelled, NULL, note_progress };
    struct sl_journal *j = NULL;

    f->done = f->all = 0;
    f->cancel_at = cancel_at;
    CHECK_EQ(sl_journal_load_with_home(f->home, f->cast.writer.vault, thorough,
                                       SL_TIMEOUT_INTERACTIVE, &reporter, &j, NULL),
             cancel_at == NEVER ? SL_OK : SL_E_CANCELLED);
    return j;
}

static void load__continues_after_each_of_two_cancellations(void)
{
    struct film f;

    film_init(&f);
    SL_AUTO_FREE(journal) *uncached = writer_read(&f.cast.writer, false);
    sl_journal_free(load(&f, false, 10));
    CHECK_EQ(f.all, uncached->entry_count);
    sl_journal_free(load(&f, false, 20));
    SL_AUTO_FREE(journal) *j = load(&f, false, NEVER);
    CHECK_EQ(f.all, uncached->entry_count - 30);
    CHECK_EQ(f.done, f.all);
    CHECK(j != NULL && j->entry_count == uncached->entry_count && j->gaps == uncached->gaps &&
          j->untrusted == uncached->untrusted);
    sl_journal_free(load(&f, false, NEVER));
    CHECK_EQ(f.done, 0);
    film_clear(&f);
}

static void cancelled_load__hides_no_bad_copy_that_it_has_met(void)
{
    static const uint8_t zeros[SL_STORED_ENTRY_BYTES];
    char *paths[2 * ENTRIES];
    struct film f;

    film_init(&f);
    const size_t count =
        writer_stored_entries(&f.cast.writer, 0, paths, sizeof paths / sizeof *paths);
    for (size_t i = 0; i < count; free(paths[i++]))
        CHECK_EQ(folder_write(paths[i], zeros, sizeof zeros), 0);
    sl_journal_free(load(&f, true, 100));
    SL_AUTO_FREE(journal) *j = NULL;
    CHECK_EQ(sl_journal_load_with_home(f.home, f.cast.writer.vault, false, SL_TIMEOUT_INTERACTIVE,
                                       NULL, &j, NULL),
             SL_OK);
    CHECK(j != NULL && j->keepers[0].lied == count);
    film_clear(&f);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(load__continues_after_each_of_two_cancellations),
        CASE(cancelled_load__hides_no_bad_copy_that_it_has_met),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
