/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A journal at rest: what it has of each entry lies sealed in the home, and the system has those
 * pages back. They are filled again where they were, so whoever points at an entry still does.
 */
#include <assert.h>

#include "base/pages.h"
#include "journal/inside.h"

#define ARRAYS         3u
#define TOGETHER_BYTES (64u << 10)

struct by_entry {
    struct array {
        uint8_t *at;
        size_t bytes;
    } arrays[ARRAYS];
};

static struct by_entry arrays_of(const struct sl_journal *j, struct sl_journal_entry *entries)
{
    const struct told *t = j->told;

    return (struct by_entry){ {
        { (uint8_t *)entries, j->entry_count * sizeof *entries },
        { (uint8_t *)t->entries, j->entry_count * sizeof *t->entries },
        { (uint8_t *)t->by_hash.at, t->by_hash.count * sizeof *t->by_hash.at },
    } };
}

bool sl_journal_would_rest(const struct sl_journal *j, const struct sl_home *home)
{
    return home != NULL && j->entry_count * sizeof *j->entries > sl_home_rows_room(home);
}

static sl_rc seal_all(const struct by_entry *all, struct sl_scratch *to)
{
    for (size_t i = 0; i < ARRAYS; i++)
        SL_TRY(
            sl_scratch_put(to, (struct sl_view){ all->arrays[i].at, all->arrays[i].bytes }, NULL));
    return SL_OK;
}

void sl_journal_rest(struct sl_journal *j, struct sl_home *home)
{
    const struct by_entry all = arrays_of(j, j->entries);
    SL_AUTO_FREE(scratch) *aside = NULL;

    assert(j->told->aside == NULL);
    if (sl_scratch_new_for_rows(home, j->vault, TOGETHER_BYTES, &aside, NULL) != SL_OK ||
        seal_all(&all, aside) != SL_OK)
        return;
    for (size_t i = 0; i < ARRAYS; i++)
        sl_pages_forget(all.arrays[i].at, all.arrays[i].bytes);
    j->told->aside = SL_TAKE(aside);
    j->told->resting = SL_TAKE(j->entries);
}

sl_rc sl_journal_wake(struct sl_journal *j, struct sl_err *err)
{
    struct told *t = j->told;
    uint64_t from = 0;

    if (t->aside == NULL)
        return SL_OK;
    const struct by_entry all = arrays_of(j, t->resting);
    for (size_t i = 0; i < ARRAYS; from += all.arrays[i++].bytes)
        SL_TRY(sl_scratch_read(t->aside, from, all.arrays[i].at, all.arrays[i].bytes, err));
    sl_scratch_free(SL_TAKE(t->aside));
    j->entries = SL_TAKE(t->resting);
    return SL_OK;
}
