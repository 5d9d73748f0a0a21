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

/* ---- reading entries ---- */

struct sl_journal_entry sl_journal_entry_at(const struct sl_journal *j, size_t index)
{
    struct sl_journal_entry e;

    sl_paged_read(&j->tables->entries, index * sizeof e, &e, sizeof e);
    return e;
}

union entry_row sl_journal_entry_row(const struct sl_journal *j, const struct sl_journal_entry *e)
{
    union entry_row row;

    memset(&row, 0, sizeof row);
    sl_paged_read(&j->tables->rows, e->row_offset, &row, e->row_bytes);
    return row;
}

sl_rc sl_journal_part_fields(const struct sl_journal *j, const struct sl_journal_entry *e,
                             struct sl_part_fields *ret, struct sl_err *err)
{
    *ret = sl_journal_entry_row(j, e).part;
    SL_TRY(sl_journal_io_status(j, err));
    assert(e->kind == SL_ENTRY_PART);
    return SL_OK;
}

sl_rc sl_journal_entry_hash_chain_link(const struct sl_journal *j, const struct sl_journal_entry *e,
                                       struct entry_link *ret, struct sl_err *err)
{
    *ret = (struct entry_link){ 0 };
    if (e->row_bytes > 0)
        sl_paged_read(&j->tables->rows, e->row_offset, ret, sizeof *ret);
    return sl_journal_io_status(j, err);
}

sl_rc sl_journal_entry_hash(const struct sl_journal *j, const struct sl_journal_entry *e,
                            uint8_t ret[SL_SHA256_BYTES], struct sl_err *err)
{
    struct entry_link link;

    SL_TRY(sl_journal_entry_hash_chain_link(j, e, &link, err));
    memcpy(ret, link.hash, sizeof link.hash);
    return SL_OK;
}

sl_rc sl_journal_entry_has_hash(const struct sl_journal *j, size_t entry,
                                const uint8_t hash[SL_SHA256_BYTES], bool *ret, struct sl_err *err)
{
    uint8_t actual[SL_SHA256_BYTES];

    *ret = false;
    if (entry == j->entry_count)
        return sl_journal_io_status(j, err);
    const struct sl_journal_entry e = sl_journal_entry_at(j, entry);
    SL_TRY(sl_journal_entry_hash(j, &e, actual, err));
    *ret = memcmp(actual, hash, sizeof actual) == 0;
    return SL_OK;
}

/* ---- writing entries to the journal's tables ---- */

void sl_journal_update_entry(struct sl_journal *j, const struct sl_journal_entry *e)
{
    assert(e->fields == NULL);
    sl_paged_write(&j->tables->entries, e->index * sizeof *e, e, sizeof *e);
}

static size_t row_size_for_kind(uint32_t kind, const union entry_row *row)
{
    switch (kind) {
    case SL_ENTRY_PART:
        return offsetof(struct sl_part_fields, body.roll_name) + strlen(row->part.body.roll_name);
    case SL_ENTRY_MISREAD: return sizeof row->misread;
    case SL_ENTRY_VERDICT: return sizeof row->verdict;
    case SL_ENTRY_QUALIFICATION: return sizeof row->qualification;
    case SL_ENTRY_OPENED:
    case SL_ENTRY_CLOSED: return sizeof row->link;
    default: return offsetof(struct sl_entry_fields, author);
    }
}

sl_rc sl_journal_store_entry_row(struct sl_journal *j, struct sl_journal_entry *e,
                                 const union entry_row *row, struct sl_err *err)
{
    e->row_offset = j->tables->rows.len & (UINT64_MAX >> 18);
    e->row_bytes = (uint16_t)row_size_for_kind(e->kind, row);
    return sl_paged_append(&j->tables->rows, row, e->row_bytes, err);
}

sl_rc sl_journal_append_entry(struct sl_journal *j, const struct parsed_entry *parsed,
                              struct sl_err *err)
{
    struct sl_journal_entry e = parsed->entry;
    struct sl_journal_session s = sl_journal_session_at(j, e.session);

    e.index = (uint32_t)j->entry_count;
    if (!e.unread)
        SL_TRY(sl_journal_store_entry_row(j, &e, &parsed->row, err));
    SL_TRY(sl_paged_append(&j->tables->entries, &e, sizeof e, err));
    j->entry_count++;
    if (s.entry_count <= e.number || e.kind == SL_ENTRY_CLOSED) {
        if (s.entry_count <= e.number)
            s.entry_count = e.number + (e.number < UINT64_MAX ? 1 : 0);
        s.closed |= e.kind == SL_ENTRY_CLOSED;
        sl_journal_update_session(j, &s);
    }
    return sl_journal_index_entry(j, &e, err);
}
