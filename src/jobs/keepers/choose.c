/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight keeper choose`: tells a home in which folder a keeper is, or selects which disk
 * remains the keeper after a keeper's disk has been copied.
 */
#include <stdlib.h>

#include "base/message.h"
#include "keeper/other_copies.h"
#include "keeper_changes/follow_keepers.h"
#include "keeper_changes/moved_keepers.h"
#include "keeper_changes/named_folder.h"
#include "keeper_changes/received.h"
#include "keeper_changes/renamed_folders.h"
#include "open_production/open.h"

static bool folder_contains_keeper(const struct sl_named_folder *folder, const struct sl_vault *v,
                                   const char *alias, size_t *keeper_index)
{
    if (sl_production_find_keeper(v, alias, keeper_index, NULL) != SL_OK)
        return false;
    for (size_t i = 0; i < folder->count; i++)
        if (sl_id_equal(&folder->ids[i], &v->keepers[*keeper_index].id))
            return true;
    return false;
}

static sl_rc fail_keeper_not_in_folder(const struct sl_named_folder *folder,
                                       const struct sl_vault *v, const char *alias,
                                       struct sl_err *err)
{
    size_t keeper_index =
        folder->count > 0 ? sl_keepers_index_of(v, &folder->ids[0]) : v->keeper_count;
    char id[SL_ID_TEXT];

    if (keeper_index < v->keeper_count)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("wrong-keeper-folder"),
                          _("this folder contains keeper '%s', not '%s'\n"
                            "  to use it: safelight keeper choose %s %s"),
                          v->keepers[keeper_index].alias, sl_printable(alias).text,
                          sl_shell_quoted(v->keepers[keeper_index].alias).text,
                          sl_shell_quoted(folder->root).text);
    if (folder->read_error.rc != SL_OK)
        return sl_fail_from(err, folder->read_error.rc, &folder->read_error);
    if (folder->others > 0)
        return sl_fail_as(
            err, SL_E_MISSING, SL_TAG("wrong-keeper-folder"),
            _("the keeper in '%s' is empty, damaged or of another production: nothing "
              "was changed"),
            sl_printable(folder->root).text);
    if (sl_production_find_keeper(v, alias, &keeper_index, NULL) != SL_OK)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("wrong-keeper-folder"),
                          _("there is no keeper's folder in '%s': such a folder has a name of 32 "
                            "letters and digits"),
                          sl_printable(folder->root).text);
    sl_id_text(&v->keepers[keeper_index].id, id);
    return sl_fail_as(err, SL_E_MISSING, SL_TAG("wrong-keeper-folder"),
                      _("'%s' does not contain this keeper's data\n"
                        "  look for a folder named %s; if it was renamed, give it that name again"),
                      sl_printable(folder->root).text, id);
}

struct copy_merge {
    struct sl *sl;
    struct sl_keeper *all, *chosen; /* `all` reads from every copy */
    uint8_t *buffer;
    bool announced;
};

static sl_rc copy_object_if_missing(void *ctx, const struct sl_object *name, uint64_t,
                                    struct sl_err *err)
{
    struct copy_merge *merge = ctx;
    const struct sl_view content = { merge->buffer, sl_object_bytes(name->kind) };
    char path[SL_OBJECT_TEXT];
    bool in_chosen = false, elsewhere = false;

    SL_TRY(sl_check_cancelled(merge->sl, err));
    SL_TRY(sl_keeper_has_object(merge->chosen, name, &in_chosen, err));
    if (!in_chosen)
        SL_TRY(sl_keeper_has_object(merge->all, name, &elsewhere, err));
    if (!elsewhere)
        return SL_OK;
    sl_object_name_text(name, path);
    if (sl_keeper_get(merge->chosen, name, 0, 0, merge->buffer, NULL) == SL_E_BROKEN)
        return sl_fail(err, SL_E_BROKEN,
                       _("the stored file %s is incomplete in '%s', but complete in another copy\n"
                         "  delete the incomplete file, or choose the other copy"),
                       path, merge->chosen->display_name);
    if (!merge->announced)
        sl_log(merge->sl, SL_LEVEL_INFO,
               _("copying the files that only the other copy has to '%s'"),
               merge->chosen->display_name);
    merge->announced = true;
    SL_TRY(sl_keeper_get(merge->all, name, 0, content.len, merge->buffer, err));
    return sl_keeper_put(merge->chosen, name, &content, 1, err);
}

/* Copies to the chosen disk every object that only another copy of the keeper has. The other copies
 * are about to be renamed and no longer read, but one of them may have been the only disk on set on
 * some days. */
static sl_rc merge_into_chosen_copy(struct sl *sl, const struct sl_keeper_config *config,
                                    const char *root, struct sl_err *err)
{
    const struct sl_keeper_config chosen_config = {
        .os = config->os, .url = root, .labels = "", .folder = config->folder
    };
    /* Listing needs its own handle, because a read would change the handle's list of misplaced
     * files. */
    SL_AUTO_FREE(keeper) *listed = NULL;
    SL_AUTO_FREE(keeper) *all = NULL;
    SL_AUTO_FREE(keeper) *chosen = NULL;

    SL_TRY(sl_keeper_open(config, &listed, err));
    SL_TRY(sl_keeper_open(config, &all, err));
    SL_TRY(sl_keeper_open(&chosen_config, &chosen, err));
    struct copy_merge merge = {
        .sl = sl, .all = all, .chosen = chosen, .buffer = malloc(SL_SHARD_BYTES)
    };
    SL_TRY(sl_check_alloc(merge.buffer, err));
    sl_rc rc = sl_keeper_list(listed, SL_OBJECT_SHARD, copy_object_if_missing, &merge, NULL, err);
    if (rc == SL_OK)
        rc = sl_keeper_list(listed, SL_OBJECT_ENTRY, copy_object_if_missing, &merge, NULL, err);
    free(merge.buffer);
    return rc;
}

static sl_rc consolidate_keeper_copies(struct sl *sl, struct sl_production *prod,
                                       size_t keeper_index, const char *root,
                                       unsigned *other_copies, struct sl_err *err)
{
    struct sl_keeper_config config;

    sl_vault_keeper_config(sl_context_os(sl), prod->vault, keeper_index, &config);
    SL_TRY(sl_named_folder_reset_repair_round(prod, keeper_index, err));
    SL_TRY(sl_note(err, merge_into_chosen_copy(sl, &config, root, err),
                   _("completing the chosen copy; nothing was renamed")));
    SL_TRY(sl_keeper_rename_duplicate_folders(&config, root, other_copies, err));
    sl_log(sl, SL_LEVEL_INFO, "%s",
           _("keep the renamed copy until a member has verified the chosen one: safelight repair"));
    return SL_OK;
}

/* The other copies of a keeper's folder are renamed only if the normal search for keepers finds the
 * chosen copy. Otherwise every other home and kit would lose the keeper. */
static sl_rc choose_keeper_folder(struct sl *sl, struct sl_production *prod, size_t keeper_index,
                                  const char *root, unsigned *other_copies, struct sl_err *err)
{
    const struct sl_keeper_info k = prod->vault->keepers[keeper_index];
    struct sl_err cause = { 0 };
    struct sl_keeper_config config;

    if (!sl_keeper_is_server_url(k.url)) {
        sl_vault_keeper_config(sl_context_os(sl), prod->vault, keeper_index, &config);
        const sl_rc rc = sl_keeper_count_duplicate_folders(&config, root, other_copies, &cause);
        if (rc == SL_OK && *other_copies > 0)
            return consolidate_keeper_copies(sl, prod, keeper_index, root, other_copies, err);
        if (rc != SL_E_MISSING)
            return rc == SL_OK ? SL_OK : sl_fail_from(err, rc, &cause);
    } else if (prod->vault->journal_identity == NULL ||
               sl_moved_keeper_is_reachable_with_entries(sl, prod->vault, keeper_index)) {
        return sl_fail(err, SL_E_USAGE,
                       _("keeper '%s' is a server: a folder can replace it only in a person's key "
                         "folder, and only when the server does not answer"),
                       k.alias);
    }
    if (prod->is_kit)
        return sl_fail_as(
            err, SL_E_MISSING, SL_TAG("administrator-needed"),
            _("a kit does not look for its keepers in '%s', and cannot be changed\n"
              "  ask the administrator to run `safelight keeper move`, and for a new kit"),
            sl_printable(root).text);
    *other_copies = 0;
    return sl_named_folder_save_as_keeper_path(sl, prod, root, &k.id, true, err);
}

/* A received copy never becomes the keeper, so no address changes and no folder is renamed. */
static sl_rc choose_received_folder(struct sl *sl, struct sl_production *prod, const char *alias,
                                    const char *root, struct sl_err *err)
{
    size_t keeper_index = 0;

    SL_TRY(sl_received_register_folder(sl, prod, root, err));
    sl_log(sl, SL_LEVEL_INFO,
           _("'%s' has a copy from parcels: this key folder now reads from it, but it does not "
             "count as a keeper"),
           sl_printable(root).text);
    return prod->has_deferred_keepers
               ? SL_OK
               : sl_production_find_keeper(prod->vault, alias, &keeper_index, err);
}

sl_rc sl_keeper_choose_disk(struct sl *sl, const struct sl_key_location *at, const char *alias,
                            const char *folder, unsigned *other_copies, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    struct sl_named_folder named;
    size_t keeper_index = 0;

    SL_TRY(sl_production_open(sl, at, &prod, err));
    const struct sl_vault *v = prod.vault;
    SL_TRY(sl_named_folder_find_keepers(sl, v, folder, &named, err));
    for (size_t i = 0; i < named.count && !folder_contains_keeper(&named, v, alias, &keeper_index);
         i++)
        if (sl_keepers_index_of(v, &named.ids[i]) == v->keeper_count)
            SL_TRY(sl_named_folder_save_as_keeper_path(sl, &prod, named.root, &named.ids[i], false,
                                                       err));
    *other_copies = 0;
    if (!folder_contains_keeper(&named, v, alias, &keeper_index)) {
        sl_renamed_folders_warn_in(sl, v, UINT32_MAX, named.root);
        return named.received_count > 0 ? choose_received_folder(sl, &prod, alias, named.root, err)
                                        : fail_keeper_not_in_folder(&named, v, alias, err);
    }
    SL_TRY(choose_keeper_folder(sl, &prod, keeper_index, named.root, other_copies, err));
    return sl_keepers_update_from_journal(sl, &prod, SL_TIMEOUT_SKIP_SLOW, err);
}
