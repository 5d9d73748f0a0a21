/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finishes the selection for a restore: removes duplicates, computes its size, and chooses each
 * roll's folder.
 */
#include <stdio.h>

#include <string.h>

#include "select/roll_presence.h"
#include "select/selection.h"

/* ---- deduplicating and totalling the selected paths of one roll ---- */

struct path_iterator {
    size_t row, end;
    char name[SL_NAME_INDEX_NAME_MAX + 1];
    struct sl_view path;
    struct sl_selection_path info;
};

static void path_iterator_init(const struct sl_selection *selection,
                               const struct sl_selection_roll *r, struct path_iterator *ret)
{
    static const struct sl_view none;

    ret->row = sl_name_index_lower_bound(&selection->paths, r->group, none) - 1;
    ret->end = sl_name_index_lower_bound(&selection->paths, r->group + 1, none);
}

/* Skips the paths that were removed from the selection. Returns false at the end. */
static bool path_iterator_next(const struct sl_selection *selection, struct path_iterator *p)
{
    while (++p->row < p->end)
        if (sl_name_index_get_value(&selection->paths, p->row, &p->info)) {
            p->path.len = sl_name_index_get_name(&selection->paths, p->row, p->name);
            p->path.at = (const uint8_t *)p->name;
            return true;
        }
    return false;
}

static bool roll_has_identical_file(const struct sl_selection *selection,
                                    const struct sl_selection_roll *r,
                                    const struct path_iterator *p)
{
    struct sl_selection_path info;

    for (size_t row = sl_name_index_lower_bound(&selection->paths, r->group, p->path);
         sl_name_index_row_matches(&selection->paths, row, r->group, p->path); row++)
        if (sl_name_index_get_value(&selection->paths, row, &info) &&
            info.hash_prefix == p->info.hash_prefix && info.bytes == p->info.bytes)
            return true;
    return false;
}

/* A card that was offloaded twice, as A001 and A001~2, has the same clip in both rolls. A user who
 * named the clip without a roll gets only one copy. */
static void drop_files_also_in_roll(struct sl_selection *selection, struct sl_selection_roll *r,
                                    const struct sl_selection_roll *kept)
{
    struct path_iterator p;

    for (path_iterator_init(selection, r, &p); path_iterator_next(selection, &p);)
        if (p.info.hash_prefix != 0 && roll_has_identical_file(selection, kept, &p)) {
            sl_name_index_mark_deleted(&selection->paths, p.row);
            r->count--;
        }
}

/* Sets *only_files if every path is a file, in which case the totals are complete without reading a
 * manifest. */
static sl_rc total_distinct_paths(const struct sl_selection *selection, struct sl_selection_roll *r,
                                  bool *only_files, struct sl_err *err)
{
    size_t last = 0;
    struct path_iterator p;

    *only_files = true;
    r->count = 0;
    for (path_iterator_init(selection, r, &p); path_iterator_next(selection, &p); last = p.row) {
        if (r->count > 0 && sl_name_index_row_matches(&selection->paths, last, r->group, p.path))
            continue;
        r->single_row = p.row;
        r->count++;
        r->files += p.info.is_file ? 1 : 0;
        r->bytes += p.info.bytes;
        *only_files &= p.info.is_file;
    }
    return sl_name_index_check_io_error(&selection->paths, err);
}

static sl_rc add_file_to_totals(void *ctx, const struct sl_manifest_line *l, struct sl_err *err)
{
    struct sl_selection_roll *r = ctx;

    (void)err;
    if (l->type != SL_MANIFEST_FILE || l->generated_kind[0] != '\0')
        return SL_OK;
    r->files++;
    r->bytes += l->size;
    return SL_OK;
}

/* An unreadable manifest is ignored here, and reported when the roll is restored. */
static sl_rc compute_roll_totals(struct sl *sl, const struct sl_production *prod,
                                 struct sl_selection *selection, size_t index, struct sl_err *err)
{
    struct sl_selection_roll r = sl_selection_roll_at(selection, index);
    const struct sl_roll roll = sl_selection_journal_roll(selection, index);
    struct sl_selection_item item;
    struct sl_err cause = { 0 };
    bool only_files = true;

    r.files = r.all_files ? roll.files : 0;
    r.bytes = r.all_files ? roll.bytes : 0;
    if (!r.all_files)
        SL_TRY(total_distinct_paths(selection, &r, &only_files, err));
    sl_table_set(&selection->rolls, index, &r);
    if (only_files)
        return SL_OK;
    r.files = r.bytes = 0;
    SL_TRY(sl_selection_get_restore_args(sl, prod, selection, index, &item, err));
    sl_rc rc = sl_restore_list_files(&item.args, add_file_to_totals, &r, &cause);
    sl_table_set(&selection->rolls, index, &r);
    return rc == SL_E_CANCELLED || rc == SL_E_SYSTEM ? sl_fail_from(err, rc, &cause) : SL_OK;
}

/* ---- detecting cards offloaded twice, and roll names used in several lockers ---- */

struct roll_name_row {
    char name[SL_ROLL_NAME_TEXT];
    int locker;
    size_t index; /* the roll's position in the selection */
};

static struct roll_name_row roll_name_row_at(const struct sl_table *rows, size_t row)
{
    struct roll_name_row name_row;

    sl_table_get(rows, row, &name_row);
    return name_row;
}

static int compare_roll_names(const void *a, const void *b, void *unused)
{
    const struct roll_name_row *x = a, *y = b;
    const int cmp = strcmp(x->name, y->name);

    (void)unused;
    if (cmp != 0 || x->locker != y->locker)
        return cmp != 0 ? cmp : x->locker - y->locker;
    return (x->index > y->index) - (x->index < y->index);
}

/* With `by_card`, only rolls with individually selected paths are listed, and suffixes such as "~2"
 * are removed from their names. */
static sl_rc sort_rolls_by_name(const struct sl_selection *selection, bool by_card,
                                struct sl_table *ret, struct sl_err *err)
{
    *ret = sl_table_new(selection->pager, sizeof(struct roll_name_row));
    for (size_t i = 0; i < selection->rolls.count; i++) {
        const struct sl_roll roll = sl_selection_journal_roll(selection, i);
        struct roll_name_row name_row = { .locker = roll.locker, .index = i };
        memcpy(name_row.name, roll.name, strcspn(roll.name, by_card ? "~" : ""));
        if (!by_card || sl_selection_roll_at(selection, i).count > 0)
            SL_TRY(sl_table_add(ret, &name_row, err));
    }
    return sl_table_sort(ret, compare_roll_names, NULL, err);
}

static sl_rc drop_files_offloaded_twice(struct sl_selection *selection, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) rows = { 0 };

    SL_TRY(sort_rolls_by_name(selection, true, &rows, err));
    for (size_t i = 0; i < rows.count; i++) {
        const struct roll_name_row current = roll_name_row_at(&rows, i);
        struct sl_selection_roll r = sl_selection_roll_at(selection, current.index);
        for (size_t k = i + 1; k < rows.count && r.count > 0; k++) {
            const struct roll_name_row other = roll_name_row_at(&rows, k);
            if (other.locker != current.locker || strcmp(other.name, current.name) != 0)
                break;
            struct sl_selection_roll later = sl_selection_roll_at(selection, other.index);
            const struct sl_roll earlier_roll = sl_selection_journal_roll(selection, current.index);
            const struct sl_roll later_roll = sl_selection_journal_roll(selection, other.index);
            if (later_roll.withheld)
                continue;
            if (!earlier_roll.withheld && !earlier_roll.misread &&
                earlier_roll.revoked == later_roll.revoked &&
                sl_roll_presence_exceeds(selection->journal, &earlier_roll, &later_roll))
                drop_files_also_in_roll(selection, &later, &r);
            else
                drop_files_also_in_roll(selection, &r, &later);
            sl_table_set(&selection->rolls, other.index, &later);
        }
        sl_table_set(&selection->rolls, current.index, &r);
    }
    return SL_OK;
}

static bool has_trusted_rolls_of_two_lockers(const struct sl_selection *selection,
                                             const struct sl_table *rows, size_t from, size_t to)
{
    for (int locker = -1; from < to; from++) {
        const struct roll_name_row row = roll_name_row_at(rows, from);
        if (sl_selection_journal_roll(selection, row.index).revoked)
            continue;
        if (locker >= 0 && locker != row.locker)
            return true;
        locker = row.locker;
    }
    return false;
}

/* Rolls in different lockers may have the same name. Their destination folders must then include
 * the locker. A trusted roll keeps its folder when --revoked adds an untrusted namesake. */
static sl_rc mark_shared_roll_names(struct sl_selection *selection, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) rows = { 0 };

    SL_TRY(sort_rolls_by_name(selection, false, &rows, err));
    for (size_t from = 0, to = 0; from < rows.count; from = to) {
        const struct roll_name_row first = roll_name_row_at(&rows, from);
        for (to++; to < rows.count && strcmp(roll_name_row_at(&rows, to).name, first.name) == 0;)
            to++;
        const bool trusted_share = has_trusted_rolls_of_two_lockers(selection, &rows, from, to);
        for (size_t i = from; i < to; i++) {
            const size_t index = roll_name_row_at(&rows, i).index;
            struct sl_selection_roll r = sl_selection_roll_at(selection, index);
            r.name_is_shared = sl_selection_journal_roll(selection, index).revoked
                                   ? roll_name_row_at(&rows, to - 1).locker != first.locker
                                   : trusted_share;
            sl_table_set(&selection->rolls, index, &r);
        }
    }
    return SL_OK;
}

sl_rc sl_selection_finish(struct sl *sl, const struct sl_production *prod,
                          struct sl_selection *selection, struct sl_err *err)
{
    size_t count = 0;

    sl_table_clear(&selection->positions);
    /* `count` is 0 until the paths are sorted, which sl_selection_resolve_misread() may
     * have done already. */
    if (selection->paths.count == 0)
        SL_TRY(sl_name_index_build(&selection->paths, err));
    for (size_t i = 0; i < selection->rolls.count; i++) {
        struct sl_selection_roll r = sl_selection_roll_at(selection, i);
        r.count = r.all_files ? 0 : r.count;
        sl_table_set(&selection->rolls, i, &r);
    }
    SL_TRY(drop_files_offloaded_twice(selection, err));
    for (size_t i = 0; i < selection->rolls.count; i++) {
        const struct sl_selection_roll r = sl_selection_roll_at(selection, i);
        if (r.all_files || r.count > 0)
            sl_table_set(&selection->rolls, count++, &r);
    }
    sl_table_truncate(&selection->rolls, count);
    SL_TRY(mark_shared_roll_names(selection, err));
    for (size_t i = 0; i < selection->rolls.count; i++)
        SL_TRY(compute_roll_totals(sl, prod, selection, i, err));
    return sl_selection_io_status(selection, err);
}

sl_rc sl_selection_get_restore_args(struct sl *sl, const struct sl_production *prod,
                                    const struct sl_selection *selection, size_t index,
                                    struct sl_selection_item *ret, struct sl_err *err)
{
    const struct sl_selection_roll r = sl_selection_roll_at(selection, index);
    struct sl_restore_args *args = &ret->args;

    ret->roll = sl_journal_roll_at(selection->journal, r.roll);
    *args = sl_restore_setup_args(sl, prod, selection->journal, &ret->roll);
    if (r.count == 1)
        args->path =
            (struct sl_view){ (const uint8_t *)ret->path,
                              sl_name_index_get_name(&selection->paths, r.single_row, ret->path) };
    args->paths = r.count > 1 ? &selection->paths : NULL;
    args->path_group = r.group;
    args->path_count = r.count;
    (void)snprintf(ret->subfolder, sizeof ret->subfolder, "%s%s%s%s",
                   r.name_is_shared ? prod->vault->lockers[ret->roll.locker].alias : "",
                   r.name_is_shared ? "/" : "", ret->roll.name,
                   ret->roll.misread && strchr(ret->roll.name, '~') == NULL ? "~1" : "");
    if (r.folder > 0)
        sl_table_get(&selection->folders, r.folder - 1, ret->subfolder);
    args->subfolder = selection->in_folders || selection->rolls.count > 1 ? ret->subfolder : NULL;
    args->renames = selection->renames;
    args->card_only = selection->proxies;
    return sl_selection_io_status(selection, err);
}
