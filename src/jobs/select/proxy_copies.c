/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Indexes the files of proxy rolls, and leaves out those that are saved already.
 */
#include "select/proxy_copies.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "card/proxy_pairs.h"
#include "select/proxy_selection.h"
#include "select/proxy_versions.h"

enum roll_state { NOT_LISTED, LISTED, SAVED };

struct copy {
    size_t roll; /* index in the journal */
    struct sl_restore_earlier_proxy file;
};

struct listing {
    struct sl_proxy_copies *copies;
    const struct sl_roll *roll;
    bool fits_beside;
    uint64_t repeated, replaced, omitted_bytes;
};

struct sl_proxy_copies sl_proxy_copies_new(const struct sl_selection *selection)
{
    struct sl_pager *pager = selection->pager;
    const struct sl_restore_renames empty = sl_proxy_selection_empty_renames(pager);

    return (struct sl_proxy_copies){
        .selection = selection,
        .files = sl_name_index_new(pager, sizeof(struct copy)),
        .states = sl_table_new_numbers(pager),
        .wanted = sl_name_index_new(pager, sizeof(struct sl_selection_path)),
        .taken = sl_name_index_new(pager, sizeof(int64_t)),
        .for_proxies = empty,
        .for_originals = empty,
    };
}

void sl_proxy_copies_clear(struct sl_proxy_copies *copies)
{
    sl_name_index_clear(&copies->files);
    sl_table_clear(&copies->states);
    sl_name_index_clear(&copies->wanted);
    sl_name_index_clear(&copies->taken);
    sl_name_index_clear(&copies->for_proxies.earlier);
    sl_name_index_clear(&copies->for_originals.stand_ins);
}

/* Returns false for a folder or a generated file. */
static bool read_card_file(const struct sl_manifest_line *line, char path[SL_PATH_MAX + 1],
                           struct sl_restore_earlier_proxy *ret)
{
    if (line->type != SL_MANIFEST_FILE || line->generated_kind[0] != '\0')
        return false;
    (void)snprintf(path, SL_PATH_MAX + 1, "%.*s", (int)line->path_bytes, (const char *)line->path);
    *ret = (struct sl_restore_earlier_proxy){ .bytes = line->size, .mtime_s = line->mtime_s };
    memcpy(&ret->hash_prefix, line->sha256, sizeof ret->hash_prefix);
    return true;
}

static sl_rc add_copy(void *listing, const struct sl_manifest_line *line, struct sl_err *err)
{
    struct listing *l = listing;
    const uint32_t locker = (uint32_t)l->roll->locker;
    struct copy copy = { .roll = l->roll->index };
    char path[SL_PATH_MAX + 1], key[SL_PATH_MAX + 1];

    if (!read_card_file(line, path, &copy.file))
        return SL_OK;
    l->fits_beside &= sl_proxy_pairs_is_audio(path) || strstr(path, SL_PROXY_FOLDER "/") != NULL;
    SL_TRY(sl_name_index_add(&l->copies->for_proxies.earlier, locker, sl_view_of(path), &copy.file,
                             err));
    SL_TRY(sl_name_index_add(&l->copies->for_originals.stand_ins, locker,
                             sl_restore_stand_in_key(sl_view_of(path), key), &copy.file, err));
    return sl_name_index_add(&l->copies->files, locker, sl_view_of(path), &copy, err);
}

sl_rc sl_proxy_copies_add(struct sl_proxy_copies *copies, const struct sl_restore_args *args,
                          bool *fits_beside, struct sl_err *err)
{
    struct listing l = { .copies = copies, .roll = args->roll, .fits_beside = true };
    struct sl_err cause = { 0 };

    *fits_beside = false;
    if (args->roll->revoked)
        return SL_OK;
    SL_TRY(sl_table_grow_to_row_count(&copies->states, args->roll->index + 1, err));
    const sl_rc rc = sl_restore_list_files(args, add_copy, &l, &cause);
    if (rc == SL_E_CANCELLED || rc == SL_E_SYSTEM)
        return sl_fail_from(err, rc, &cause);
    /* Any other roll is restored as it is, so that its restore reports what it lacks. */
    if (rc == SL_OK && args->roll->complete)
        sl_table_set_number(&copies->states, args->roll->index, LISTED);
    *fits_beside = l.fits_beside;
    return SL_OK;
}

static sl_rc add_if_in_proxy_folder(void *listing, const struct sl_manifest_line *line,
                                    struct sl_err *err)
{
    const struct listing *l = listing;
    const int64_t mtime_s = line->mtime_s;
    char key[SL_PATH_MAX + 1];

    (void)sl_restore_stand_in_key((struct sl_view){ line->path, line->path_bytes }, key);
    if (line->type != SL_MANIFEST_FILE || strstr(key, "proxy/") == NULL)
        return SL_OK;
    return sl_name_index_add(&l->copies->taken, (uint32_t)l->roll->index, sl_view_of(key), &mtime_s,
                             err);
}

sl_rc sl_proxy_copies_add_original(struct sl_proxy_copies *copies, const struct sl_roll *proxies,
                                   const struct sl_restore_args *original, struct sl_err *err)
{
    struct listing l = { .copies = copies, .roll = proxies };
    struct sl_err cause = { 0 };

    const sl_rc rc = sl_restore_list_files(original, add_if_in_proxy_folder, &l, &cause);
    return rc == SL_E_CANCELLED || rc == SL_E_SYSTEM ? sl_fail_from(err, rc, &cause) : SL_OK;
}

sl_rc sl_proxy_copies_build(struct sl_proxy_copies *copies, struct sl_err *err)
{
    SL_TRY(sl_name_index_build(&copies->taken, err));
    SL_TRY(sl_name_index_build(&copies->for_proxies.earlier, err));
    SL_TRY(sl_name_index_build(&copies->for_originals.stand_ins, err));
    return sl_name_index_build(&copies->files, err);
}

sl_rc sl_proxy_copies_add_selection(struct sl *sl, const struct sl_production *prod,
                                    struct sl_proxy_copies *copies, struct sl_err *err)
{
    for (size_t i = 0; i < copies->selection->rolls.count; i++) {
        struct sl_selection_item item;
        SL_TRY(sl_selection_get_restore_args(sl, prod, copies->selection, i, &item, err));
        SL_TRY(sl_proxy_copies_add(copies, &item.args, &(bool){ false }, err));
    }
    return sl_proxy_copies_build(copies, err);
}

static uint32_t state_of(const struct sl_proxy_copies *copies, size_t roll)
{
    return roll < copies->states.count ? sl_table_get_number(&copies->states, roll) : NOT_LISTED;
}

void sl_proxy_copies_mark_saved(struct sl_proxy_copies *copies, size_t roll)
{
    if (state_of(copies, roll) == LISTED)
        sl_table_set_number(&copies->states, roll, SAVED);
}

static bool is_saved(const struct listing *l, struct sl_view path,
                     const struct sl_restore_earlier_proxy *file)
{
    const struct sl_name_index *files = &l->copies->files;
    const uint32_t locker = (uint32_t)l->roll->locker;
    struct copy other;

    for (size_t row = sl_name_index_lower_bound(files, locker, path);
         sl_name_index_row_matches(files, row, locker, path); row++)
        if (sl_name_index_get_value(files, row, &other) &&
            other.file.hash_prefix == file->hash_prefix && other.file.bytes == file->bytes &&
            other.file.mtime_s == file->mtime_s && state_of(l->copies, other.roll) == SAVED &&
            !sl_journal_roll_at(l->copies->selection->journal, other.roll).misread)
            return true;
    return false;
}

static bool is_replaced(const struct listing *l, const char *path, int64_t mtime_s)
{
    const struct sl_name_index *taken = &l->copies->taken;
    const uint32_t group = (uint32_t)l->roll->index;
    char text[SL_PATH_MAX + 1];
    const struct sl_view key = sl_restore_stand_in_key(sl_view_of(path), text);
    const size_t row = sl_name_index_lower_bound(taken, group, key);
    int64_t card_mtime_s = 0;

    return (sl_name_index_row_matches(taken, row, group, key) &&
            sl_name_index_get_value(taken, row, &card_mtime_s) && card_mtime_s == mtime_s) ||
           sl_proxy_versions_is_replaced(l->copies->selection, l->roll, path);
}

static sl_rc want_if_unsaved(void *listing, const struct sl_manifest_line *line, struct sl_err *err)
{
    struct listing *l = listing;
    struct sl_restore_earlier_proxy file;
    char path[SL_PATH_MAX + 1];

    if (!read_card_file(line, path, &file))
        return SL_OK;
    const struct sl_selection_path info = { .is_file = true, .bytes = file.bytes };
    if (is_replaced(l, path, file.mtime_s))
        l->replaced++;
    else if (is_saved(l, sl_view_of(path), &file))
        l->repeated++;
    else
        return sl_name_index_add(&l->copies->wanted, 0, sl_view_of(path), &info, err);
    l->omitted_bytes += file.bytes;
    return SL_OK;
}

/* Reduces *args to the files that are still wanted, unless that is all of them. */
static sl_rc narrow_to_unsaved(struct listing *l, struct sl_restore_args *args, bool *is_empty,
                               struct sl_err *err)
{
    struct sl_proxy_copies *copies = l->copies;

    sl_name_index_clear(&copies->wanted);
    SL_TRY(sl_restore_list_files(args, want_if_unsaved, l, err));
    SL_TRY(sl_name_index_build(&copies->wanted, err));
    SL_TRY(sl_selection_io_status(copies->selection, err));
    if (l->repeated + l->replaced == 0)
        return SL_OK;
    args->path = (struct sl_view){ 0 };
    args->paths = &copies->wanted;
    args->path_group = 0;
    args->path_count = copies->wanted.count;
    *is_empty = args->path_count == 0;
    return SL_OK;
}

static sl_rc restore_unsaved(struct sl_proxy_copies *copies, const struct sl_restore_args *args,
                             struct sl_restored *ret, struct sl_err *err)
{
    struct listing l = { .copies = copies, .roll = args->roll };
    struct sl_restore_args narrowed = *args;
    bool is_empty = false;

    SL_TRY(narrow_to_unsaved(&l, &narrowed, &is_empty, err));
    if (l.repeated > 0)
        sl_reporter_say(args->reporter, SL_LEVEL_INFO, NULL,
                        _("roll '%s': proxy clips that are saved with another roll: %ju"),
                        args->roll->name, (uintmax_t)l.repeated);
    if (args->totals != NULL && args->totals->all_bytes >= l.omitted_bytes)
        args->totals->all_bytes -= l.omitted_bytes;
    return is_empty ? SL_OK : sl_restore_roll(&narrowed, ret, err);
}

sl_rc sl_proxy_copies_count_bytes_needed(struct sl_proxy_copies *copies,
                                         const struct sl_restore_args *args, uint64_t *ret,
                                         struct sl_err *err)
{
    struct listing l = { .copies = copies, .roll = args->roll };
    struct sl_restore_args narrowed = *args;
    bool is_empty = false;

    if (state_of(copies, args->roll->index) == LISTED)
        SL_TRY(narrow_to_unsaved(&l, &narrowed, &is_empty, err));
    return is_empty ? SL_OK : sl_restore_count_bytes_needed(&narrowed, ret, err);
}

sl_rc sl_proxy_copies_restore(struct sl_proxy_copies *copies, const struct sl_restore_args *args,
                              struct sl_restored *ret, struct sl_err *err)
{
    if (state_of(copies, args->roll->index) != LISTED)
        return sl_restore_roll(args, ret, err);
    SL_TRY(restore_unsaved(copies, args, ret, err));
    sl_proxy_copies_mark_saved(copies, args->roll->index);
    return SL_OK;
}
