/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores and reads the rolls and paths that are selected for a restore.
 */
#include "select/selection.h"

struct sl_selection sl_selection_empty(struct sl_pager *pager)
{
    return (struct sl_selection){ .pager = pager,
                                  .proxy_rolls = sl_name_index_new(pager, sizeof(size_t)),
                                  .paths =
                                      sl_name_index_new(pager, sizeof(struct sl_selection_path)),
                                  .rolls = sl_table_new(pager, sizeof(struct sl_selection_roll)),
                                  .folders = sl_table_new(pager, SL_SELECTION_FOLDER_TEXT),
                                  .positions = sl_table_new_numbers(pager) };
}

void sl_selection_clear_contents(struct sl_selection *selection)
{
    sl_name_index_clear(&selection->paths);
    sl_name_index_clear(&selection->proxy_rolls);
    sl_name_index_clear(&selection->proxy_versions);
    sl_table_clear(&selection->rolls);
    sl_table_clear(&selection->folders);
    sl_table_clear(&selection->positions);
    selection->lacking_roll = (struct sl_roll){ 0 };
}

void sl_selection_clear(struct sl_selection *selection)
{
    sl_selection_clear_contents(selection);
    sl_journal_free(selection->journal);
    *selection = (struct sl_selection){ 0 };
}

struct sl_selection_roll sl_selection_roll_at(const struct sl_selection *selection, size_t index)
{
    struct sl_selection_roll r;

    sl_table_get(&selection->rolls, index, &r);
    return r;
}

struct sl_roll sl_selection_journal_roll(const struct sl_selection *selection, size_t index)
{
    return sl_journal_roll_at(selection->journal, sl_selection_roll_at(selection, index).roll);
}

sl_rc sl_selection_io_status(const struct sl_selection *selection, struct sl_err *err)
{
    return sl_journal_final_status(selection->journal, sl_pager_status(selection->pager, err), err);
}

/* Sets *ret to the roll's position in the selection. */
static sl_rc find_or_add_roll(struct sl_selection *selection, const struct sl_roll *roll,
                              size_t *ret, struct sl_err *err)
{
    const struct sl_selection_roll added = { .roll = roll->index,
                                             .group = (uint32_t)selection->rolls.count + 1 };

    SL_TRY(sl_table_grow_to_row_count(&selection->positions, roll->index + 1, err));
    const uint32_t position = sl_table_get_number(&selection->positions, roll->index);
    *ret = position > 0 ? position - 1 : selection->rolls.count;
    if (position > 0)
        return SL_OK;
    sl_table_set_number(&selection->positions, roll->index, added.group);
    return sl_table_add(&selection->rolls, &added, err);
}

sl_rc sl_selection_add_roll(struct sl_selection *selection, const struct sl_roll *roll,
                            struct sl_err *err)
{
    size_t at = 0;

    SL_TRY(find_or_add_roll(selection, roll, &at, err));
    struct sl_selection_roll r = sl_selection_roll_at(selection, at);
    r.all_files = true;
    sl_table_set(&selection->rolls, at, &r);
    return SL_OK;
}

sl_rc sl_selection_mark_named(struct sl_selection *selection, const struct sl_roll *roll,
                              bool is_numbered, struct sl_err *err)
{
    size_t at = 0;

    SL_TRY(find_or_add_roll(selection, roll, &at, err));
    struct sl_selection_roll r = sl_selection_roll_at(selection, at);
    r.named = true;
    r.numbered |= is_numbered;
    sl_table_set(&selection->rolls, at, &r);
    return SL_OK;
}

sl_rc sl_selection_add_path(struct sl_selection *selection, const struct sl_roll *roll,
                            struct sl_view path, const struct sl_selection_path *info,
                            struct sl_err *err)
{
    size_t at = 0;

    SL_TRY(find_or_add_roll(selection, roll, &at, err));
    struct sl_selection_roll r = sl_selection_roll_at(selection, at);
    if (r.all_files)
        return SL_OK;
    r.count++;
    sl_table_set(&selection->rolls, at, &r);
    return sl_name_index_add(&selection->paths, r.group, path, info, err);
}
