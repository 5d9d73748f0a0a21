/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads one file of entry names for each roll (PLIST-9). The lists are opened only for a roll whose
 * file is missing or incomplete.
 */
#include "packing/own_entries.h"

#include <string.h>

#include "format/field_writer.h"
#include "home/entry_names.h"

/* An entry's first name serves as its id. */
static sl_rc describe_rows(const struct sl_entry_names *names, struct sl_source_entry entry,
                           sl_source_entry_fn *each, void *ctx, struct sl_err *err)
{
    for (size_t at = 0; at < names->rows.len; at += sl_entry_names_row_bytes(names)) {
        for (size_t k = 0, copies = 0; k < names->keeper_count; k++) {
            memcpy(entry.name, names->rows.at + at + k * SL_NAME_BYTES, SL_NAME_BYTES);
            if (sl_view_is_all_zero((struct sl_view){ entry.name, SL_NAME_BYTES }))
                continue;
            if (copies++ == 0)
                memcpy(entry.id.bytes, entry.name, sizeof entry.id.bytes);
            entry.keeper = names->keepers[k];
            SL_TRY(each(ctx, &entry, err));
        }
    }
    return SL_OK;
}

static sl_rc add_names_from_lists(struct sl_roll_index *index, const struct sl_indexed_roll *roll,
                                  struct sl_entry_names *names, struct sl_err *err)
{
    SL_AUTO_CLEAR(roll_parts) parts = { 0 };

    SL_TRY(sl_roll_index_read_parts(index, roll, &parts, err));
    for (size_t p = 0; p < parts.count; p++) {
        struct sl_packing_list list;
        SL_TRY(sl_roll_parts_load_list(index->lists, &parts.at[p], &list, err));
        SL_TRY(sl_entry_names_add_part(names, &list, err));
    }
    names->is_complete = roll->is_noted && parts.is_finished && parts.damaged == 0;
    if (names->is_complete) /* A read-only key folder opens the lists again next time. */
        (void)sl_entry_names_store(index->lists, names, NULL);
    return SL_OK;
}

sl_rc sl_own_entries_describe(struct sl_source *source, struct sl_roll_index *index,
                              struct sl_indexed_roll *const *rolls, sl_source_entry_fn *each,
                              void *ctx, struct sl_err *err)
{
    SL_AUTO_CLEAR(entry_names) urgent = { 0 };

    if (index->lists == NULL)
        return SL_OK;
    for (size_t i = 0; i < source->roll_count; i++) {
        SL_AUTO_CLEAR(entry_names) names = { 0 };
        const struct sl_source_entry of_roll = { .use = SL_SOURCE_ENTRY_OF_ROLL, .roll = i };
        SL_TRY(sl_check_cancelled(source->sl, err));
        sl_packing_lists_select(index->lists, &rolls[i]->folder);
        SL_TRY(sl_entry_names_load(index->lists, index->vault, &names, err));
        if (!names.is_complete)
            SL_TRY(add_names_from_lists(index, rolls[i], &names, err));
        source->rolls[i].has_undescribed_entries = !names.has_sessions;
        SL_TRY(describe_rows(&names, of_roll, each, ctx, err));
    }
    sl_packing_lists_select(index->lists, NULL);
    SL_TRY(sl_entry_names_load(index->lists, index->vault, &urgent, err));
    return describe_rows(&urgent, (struct sl_source_entry){ .use = SL_SOURCE_ENTRY_URGENT }, each,
                         ctx, err);
}
