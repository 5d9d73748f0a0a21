/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes, parses and extends the files of entry names (entry_names.h).
 */
#include "home/entry_names.h"

#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"
#include "format/object_name.h"

#define MAGIC "SLNAMES\n"

struct row {
    uint8_t names[SL_KEEPERS_MAX][SL_NAME_BYTES];
};

void sl_entry_names_clear(struct sl_entry_names *names)
{
    sl_buf_clear(&names->rows);
}

sl_rc sl_entry_names_parse(struct sl_view plain, struct sl_entry_names *ret, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(plain);
    struct sl_entry_names names = { .rows = sl_buf_upto(SL_ENTRY_NAMES_BYTES_MAX) };
    struct sl_view rows = { 0 };

    SL_TRY(sl_field_read_magic(&c, MAGIC, _("packing list"), err));
    names.is_complete = sl_cur_u8(&c) != 0;
    names.has_sessions = sl_cur_u8(&c) != 0;
    names.keeper_count = sl_cur_u8(&c);
    const uint64_t bytes = (uint64_t)sl_cur_u32(&c) * sl_entry_names_row_bytes(&names);
    const bool fits = names.keeper_count > 0 && names.keeper_count <= SL_KEEPERS_MAX &&
                      bytes <= SL_ENTRY_NAMES_BYTES_MAX;
    if (fits) {
        sl_cur_copy(&c, (uint8_t *)names.keepers, names.keeper_count * sizeof *names.keepers);
        rows = sl_cur_take(&c, (size_t)bytes);
    }
    if (!fits || !sl_cur_done(&c))
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("no-packing-list"),
                          _("a packing list in the key folder is damaged"));
    SL_TRY(sl_buf_put(&names.rows, rows, err));
    *ret = names;
    return SL_OK;
}

sl_rc sl_entry_names_load(struct sl_packing_lists *lists, const struct sl_vault *v,
                          struct sl_entry_names *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_ENTRY_NAMES_BYTES_MAX);
    struct sl_view plain = { 0 };
    struct sl_err cause = { 0 };

    const sl_rc rc = sl_packing_lists_load_entry_names(lists, &file, &plain, &cause);
    if (rc == SL_OK)
        return sl_entry_names_parse(plain, ret, err);
    if (rc != SL_E_MISSING && rc != SL_E_BROKEN)
        return sl_fail_from(err, rc, &cause);
    *ret = (struct sl_entry_names){ .keeper_count = (uint8_t)v->keeper_count,
                                    .rows = sl_buf_upto(SL_ENTRY_NAMES_BYTES_MAX) };
    for (size_t i = 0; i < v->keeper_count; i++)
        ret->keepers[i] = v->keepers[i].id;
    return SL_OK;
}

sl_rc sl_entry_names_store(struct sl_packing_lists *lists, const struct sl_entry_names *names,
                           struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_ENTRY_NAMES_BYTES_MAX);
    struct sl_writer w = sl_writer_to(&plain, err);
    uint32_t count = 0;

    for (size_t at = 0; at < names->rows.len; at += sl_entry_names_row_bytes(names))
        count++;
    sl_writer_magic(&w, MAGIC);
    sl_writer_u8(&w, names->is_complete);
    sl_writer_u8(&w, names->has_sessions);
    sl_writer_u8(&w, names->keeper_count);
    sl_writer_u32(&w, count);
    sl_writer_bytes(&w, names->keepers, names->keeper_count * sizeof *names->keepers);
    sl_writer_bytes(&w, names->rows.at, names->rows.len);
    SL_TRY(sl_writer_finish(&w));
    return sl_packing_lists_store_entry_names(lists, &plain, err);
}

static sl_rc append_row(struct sl_entry_names *names, const struct row *row, struct sl_err *err)
{
    return sl_buf_put(&names->rows,
                      (struct sl_view){ (const uint8_t *)row, sl_entry_names_row_bytes(names) },
                      err);
}

/* Searches the rows in the first `bytes` bytes. A row without any name counts as known. */
static bool is_row_known(const struct sl_entry_names *names, size_t bytes, const struct row *row)
{
    bool is_empty = true;

    for (size_t k = 0; k < names->keeper_count; k++) {
        if (sl_view_is_all_zero((struct sl_view){ row->names[k], SL_NAME_BYTES }))
            continue;
        is_empty = false;
        for (size_t at = k * SL_NAME_BYTES; at < bytes; at += sl_entry_names_row_bytes(names))
            if (memcmp(names->rows.at + at, row->names[k], SL_NAME_BYTES) == 0)
                return true;
    }
    return is_empty;
}

/* Every keeper gets a name, because an update or a member may copy the entry there later. */
sl_rc sl_entry_names_add_session(struct sl_entry_names *names, const struct sl_name_key *key,
                                 uint64_t count, struct sl_err *err)
{
    const size_t earlier_bytes = names->rows.len;

    for (uint64_t number = 0; number < count; number++) {
        struct row row = { 0 };
        for (size_t k = 0; k < names->keeper_count; k++) {
            struct sl_object name;
            sl_object_derive_name(key, SL_OBJECT_ENTRY, &names->keepers[k], number, 0, 0, &name);
            memcpy(row.names[k], name.name, SL_NAME_BYTES);
        }
        if (!is_row_known(names, earlier_bytes, &row))
            SL_TRY(append_row(names, &row, err));
    }
    return SL_OK;
}

sl_rc sl_entry_names_add_part(struct sl_entry_names *names, const struct sl_packing_list *list,
                              struct sl_err *err)
{
    struct row row = { 0 };

    for (size_t k = 0; k < names->keeper_count; k++)
        for (size_t column = 0; column < list->keeper_count; column++)
            if (sl_id_equal(&names->keepers[k], &list->keepers[column]))
                memcpy(row.names[k], list->entry_names[column], SL_NAME_BYTES);
    return is_row_known(names, names->rows.len, &row) ? SL_OK : append_row(names, &row, err);
}

sl_rc sl_entry_names_add_padding(struct sl_entry_names *names, struct sl_err *err)
{
    struct row row = { 0 };

    sl_random_bytes((uint8_t *)&row, sl_entry_names_row_bytes(names));
    return append_row(names, &row, err);
}

/* PLIST-10: random rows look like real ones, so the file does not show whether it has any. */
sl_rc sl_entry_names_record_urgent(struct sl_home *h, const struct sl_vault *v,
                                   const struct sl_name_key *key, uint64_t count,
                                   struct sl_err *err)
{
    SL_AUTO_FREE(packing_lists) *lists = NULL;
    SL_AUTO_CLEAR(entry_names) names = { 0 };
    SL_AUTO_FD lock = { NULL, -1 };

    SL_TRY(sl_packing_lists_open(h, v, true, &lists, err));
    SL_TRY(sl_packing_lists_lock(lists, SL_PACKING_LIST_INDEX_LOCK, SL_PACKING_LIST_LOCK_WAIT_MS,
                                 &lock, err));
    SL_TRY(sl_entry_names_load(lists, v, &names, err));
    const size_t bytes = SL_ENTRY_NAMES_URGENT * sl_entry_names_row_bytes(&names);
    while (names.rows.len < bytes)
        SL_TRY(sl_entry_names_add_padding(&names, err));
    SL_TRY(sl_entry_names_add_session(&names, key, count, err));
    if (names.rows.len > bytes)
        memmove(names.rows.at, names.rows.at + names.rows.len - bytes, bytes);
    names.rows.len = bytes;
    return sl_entry_names_store(lists, &names, err);
}
