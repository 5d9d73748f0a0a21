/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores and retrieves the entries of a loaded journal and their content, in paged tables. Each row
 * is only as long as its kind needs.
 */
#include "journal/entry.h"

#include <assert.h>
#include <stddef.h>
#include <string.h>

#include "base/message.h"
#include "journal/internal.h"

/* ---- asked for ---- */

struct sl_journal_entry sl_entry_at(const struct sl_journal *j, size_t index)
{
    struct sl_journal_entry e;

    sl_paged_read(&j->told->entries, index * sizeof e, &e, sizeof e);
    return e;
}

union entry_row sl_entry_row(const struct sl_journal *j, const struct sl_journal_entry *e)
{
    union entry_row row;

    memset(&row, 0, sizeof row);
    sl_paged_read(&j->told->rows, e->row_at, &row, e->row_bytes);
    return row;
}

sl_rc sl_journal_part_says(const struct sl_journal *j, const struct sl_journal_entry *e,
                           struct sl_part_says *ret, struct sl_err *err)
{
    *ret = sl_entry_row(j, e).part;
    SL_TRY(sl_journal_sound(j, err));
    assert(e->kind == SL_ENTRY_PART);
    return SL_OK;
}

sl_rc sl_journal_link(const struct sl_journal *j, const struct sl_journal_entry *e,
                      struct entry_link *ret, struct sl_err *err)
{
    *ret = (struct entry_link){ 0 };
    if (e->row_bytes > 0)
        sl_paged_read(&j->told->rows, e->row_at, ret, sizeof *ret);
    return sl_journal_sound(j, err);
}

sl_rc sl_journal_hash(const struct sl_journal *j, const struct sl_journal_entry *e,
                      uint8_t ret[SL_SHA256_BYTES], struct sl_err *err)
{
    struct entry_link link;

    SL_TRY(sl_journal_link(j, e, &link, err));
    memcpy(ret, link.hash, sizeof link.hash);
    return SL_OK;
}

sl_rc sl_journal_has_hash(const struct sl_journal *j, size_t entry,
                          const uint8_t hash[SL_SHA256_BYTES], bool *ret, struct sl_err *err)
{
    uint8_t own[SL_SHA256_BYTES];

    *ret = false;
    if (entry == j->entry_count)
        return sl_journal_sound(j, err);
    const struct sl_journal_entry e = sl_entry_at(j, entry);
    SL_TRY(sl_journal_hash(j, &e, own, err));
    *ret = memcmp(own, hash, sizeof own) == 0;
    return SL_OK;
}

/* ---- kept ---- */

void sl_entry_keep(struct sl_journal *j, const struct sl_journal_entry *e)
{
    assert(e->says == NULL);
    sl_paged_write(&j->told->entries, e->index * sizeof *e, e, sizeof *e);
}

static size_t bytes_of(uint32_t kind, const union entry_row *row)
{
    switch (kind) {
    case SL_ENTRY_PART:
        return offsetof(struct sl_part_says, body.roll_name) + strlen(row->part.body.roll_name);
    case SL_ENTRY_MISREAD: return sizeof row->misread;
    case SL_ENTRY_VERDICT: return sizeof row->verdict;
    case SL_ENTRY_QUALIFICATION: return sizeof row->qualification;
    case SL_ENTRY_OPENED:
    case SL_ENTRY_CLOSED: return sizeof row->link;
    default: return offsetof(struct sl_entry_says, by);
    }
}

sl_rc sl_entry_keep_row(struct sl_journal *j, struct sl_journal_entry *e,
                        const union entry_row *row, struct sl_err *err)
{
    e->row_at = j->told->rows.len & (UINT64_MAX >> 16);
    e->row_bytes = (uint16_t)bytes_of(e->kind, row);
    return sl_paged_put(&j->told->rows, row, e->row_bytes, err);
}

sl_rc sl_journal_append(struct sl_journal *j, const struct entry_read *read, struct sl_err *err)
{
    struct sl_journal_entry e = read->is;
    struct sl_journal_session s = sl_session_at(j, e.session);

    e.index = (uint32_t)j->entry_count;
    if (!e.unread)
        SL_TRY(sl_entry_keep_row(j, &e, &read->row, err));
    SL_TRY(sl_paged_put(&j->told->entries, &e, sizeof e, err));
    j->entry_count++;
    if (s.entries <= e.number || e.kind == SL_ENTRY_CLOSED) {
        if (s.entries <= e.number)
            s.entries = e.number + (e.number < UINT64_MAX ? 1 : 0);
        s.closed |= e.kind == SL_ENTRY_CLOSED;
        sl_session_keep(j, &s);
    }
    return sl_journal_index(j, &e, err);
}
