/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Remembers the folders that have received copies of keepers, and lets commands read them.
 */
#include "keeper_changes/received.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "home/secret_files.h"
#include "journal/answered.h"
#include "journal/disk_sets.h"
#include "keeper_changes/added_keepers.h"
#include "keeper_changes/follow_keepers.h"
#include "keeper_changes/named_folder.h"
#include "production/production_state.h"
#include "user_files/files.h"

/* This secret file has one path on each line. */
#define FOLDERS_FILE "parcel-folders"

/* ---- Loading and saving the list of folders with received copies ---- */

/* Returns false if the list is full. */
static bool append_received_folder_once(struct sl_received_folders *folders, struct sl_view path)
{
    for (size_t i = 0; i < folders->count; i++)
        if (sl_view_is(path, folders->at[i]))
            return true;
    if (folders->count == SL_RECEIVED_FOLDERS_MAX)
        return false;
    (void)snprintf(folders->at[folders->count++], sizeof folders->at[0], "%.*s", (int)path.len,
                   (const char *)path.at);
    return true;
}

sl_rc sl_received_copy_folders(const struct sl_production *from, const struct sl_production *to,
                               struct sl_err *err)
{
    SL_AUTO_FREE(secret) *file = NULL;
    const sl_rc rc = sl_secret_file_load(from->home, from->vault, SL_SECRET_DIR_REQUESTS,
                                         FOLDERS_FILE, &file, err);

    if (rc != SL_OK)
        return rc == SL_E_MISSING ? SL_OK : rc;
    return sl_secret_file_store(to->home, to->vault, SL_SECRET_DIR_REQUESTS, FOLDERS_FILE,
                                sl_secret_expose(file), err);
}

static void append_remembered_folders(struct sl *sl, const struct sl_production *prod,
                                      struct sl_received_folders *folders)
{
    SL_AUTO_FREE(secret) *file = NULL;
    struct sl_err cause = { 0 };

    if (prod->vault->person == NULL)
        return;
    const sl_rc rc = sl_secret_file_load(prod->home, prod->vault, SL_SECRET_DIR_REQUESTS,
                                         FOLDERS_FILE, &file, &cause);
    if (rc != SL_OK && rc != SL_E_MISSING)
        sl_warn(sl, SL_TAG("parcels-record-damaged", .cause = &cause),
                _("cannot read where this key folder has received parcels: %s"), cause.text);
    if (rc != SL_OK)
        return;
    const struct sl_view text = sl_secret_expose(file);
    for (size_t start = 0, end = 0; end < text.len; end++) {
        if (text.at[end] != '\n')
            continue;
        if (!append_received_folder_once(folders, (struct sl_view){ text.at + start, end - start }))
            sl_warn(sl, SL_TAG("received-too-many"),
                    _("a key folder reads at most %u folders of received parcels, so the oldest is "
                      "no longer read"),
                    SL_RECEIVED_FOLDERS_MAX);
        start = end + 1;
    }
}

static sl_rc save_received_folder_paths(const struct sl_production *prod,
                                        const struct sl_received_folders *folders,
                                        struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_SECRET_FILE_BYTES_MAX);

    for (size_t i = 0; i < folders->count; i++) {
        SL_TRY(sl_buf_put(&text, sl_view_of(folders->at[i]), err));
        SL_TRY(sl_buf_put(&text, sl_view_of("\n"), err));
    }
    return sl_secret_file_store(prod->home, prod->vault, SL_SECRET_DIR_REQUESTS, FOLDERS_FILE,
                                sl_buf_view(&text), err);
}

/* ---- Allowing a command to read received copies of keepers ---- */

void sl_received_allow_reading_copies(struct sl *sl, struct sl_production *prod,
                                      enum sl_received_use use)
{
    struct sl_received_settings *settings = sl_received_settings_of(prod->vault);

    if (prod->vault->journal_identity == NULL)
        return;
    settings->use = use;
    append_remembered_folders(sl, prod, &settings->folders);
}

static bool do_keepers_suffice(const struct sl_production *prod)
{
    SL_AUTO_FREE(journal) *j = NULL;
    const struct sl_vault *v = prod->vault;
    const struct sl_reporter quiet = { prod->reporter.ctx, prod->reporter.is_cancelled, NULL,
                                       NULL };

    if (sl_journal_load_control_entries(prod->home, v, SL_TIMEOUT_INTERACTIVE, &quiet, &j, NULL) !=
        SL_OK)
        return false;
    const uint32_t members =
        sl_sets_members(v->keepers, v->keeper_count, sl_disk_sets_read(j).current) & ~v->cancelled;
    const int answering = __builtin_popcount(members & sl_disk_sets_answering_keepers(j));
    return answering >= v->need && 2 * answering >= __builtin_popcount(members);
}

void sl_received_allow_unless_keepers_suffice(struct sl *sl, struct sl_production *prod)
{
    if (prod->vault->journal_identity != NULL &&
        !(sl_received_is_any_copy_available(sl, prod) && do_keepers_suffice(prod)))
        sl_received_allow_reading_copies(sl, prod, SL_RECEIVED_IF_AWAY);
}

void sl_received_allow_reading_folder(const struct sl_vault *v, const char *path, bool has_parcels)
{
    struct sl_received_settings *settings = sl_received_settings_of(v);

    settings->use = SL_RECEIVED_ALWAYS;
    if (has_parcels)
        (void)snprintf(settings->parcels, sizeof settings->parcels, "%s", path);
    else
        (void)append_received_folder_once(&settings->folders, sl_view_of(path));
}

sl_rc sl_received_allow_for_invitee(struct sl *sl, const struct sl_vault *v,
                                    const char **mail_or_folder_path, struct sl_err *err)
{
    struct sl_named_folder named;

    sl_received_settings_of(v)->use = SL_RECEIVED_IF_AWAY;
    if (*mail_or_folder_path != NULL &&
        sl_named_folder_find_keepers(sl, v, *mail_or_folder_path, &named, NULL) == SL_OK) {
        sl_received_allow_reading_folder(v, named.root, named.received_count == 0);
        *mail_or_folder_path = NULL;
    }
    return sl_check_cancelled(sl, err);
}

sl_rc sl_received_restrict_reads_to_folder(struct sl *sl, struct sl_production *prod,
                                           const char *path, struct sl_err *err)
{
    struct sl_received_settings *settings = sl_received_settings_of(prod->vault);

    SL_TRY(sl_file_absolute_path(sl, path, settings->folders.at[0], sizeof settings->folders.at[0],
                                 err));
    settings->folders.count = 1;
    settings->use = SL_RECEIVED_ONLY;
    settings->announced = true;
    return SL_OK;
}

/* ---- Registering a folder of received copies in this home ---- */

sl_rc sl_received_reject_keeper_folder(struct sl *sl, struct sl_production *prod, const char *path,
                                       struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(sl);
    const struct sl_vault *v = prod->vault;
    struct sl_named_folder named;

    if (strpbrk(path, "\r\n") != NULL)
        return sl_fail(err, SL_E_USAGE, _("the location of keeper '%s' contains a line break"),
                       sl_printable(path).text);
    for (size_t i = 0; i < v->keeper_count; i++)
        SL_TRY(sl_keeper_refuse_original_folder(os, path, &v->keepers[i].id, err));
    if (sl_named_folder_find_keepers(sl, v, path, &named, NULL) == SL_OK && named.count > 0)
        return sl_keeper_refuse_original_folder(os, named.root, &named.ids[0], err);
    return sl_check_cancelled(sl, err);
}

sl_rc sl_received_adopt_unknown_keepers(struct sl *sl, struct sl_production *prod, const char *root,
                                        const struct sl_id *ids, size_t count, struct sl_err *err)
{
    struct sl_vault *v = prod->vault;

    for (size_t i = 0; i < count; i++) {
        SL_AUTO_FREE(journal) *j = NULL;
        struct sl_named_folder_slot slot;
        if (sl_keepers_index_of(v, &ids[i]) < v->keeper_count)
            continue;
        sl_named_folder_set_temporary_keeper(sl, v, root, &ids[i], &slot);
        const sl_rc rc = sl_journal_load_with_home(prod->home, v, false, SL_TIMEOUT_INTERACTIVE,
                                                   &prod->reporter, &j, err);
        sl_named_folder_undo_temporary_keeper(sl, v, &slot);
        SL_TRY(rc);
        SL_TRY(sl_added_keepers_adopt(sl, prod, j, SL_TIMEOUT_INTERACTIVE, err));
    }
    return SL_OK;
}

sl_rc sl_received_register_folder(struct sl *sl, struct sl_production *prod, const char *path,
                                  struct sl_err *err)
{
    struct sl_received_folders folders = { 0 };
    struct sl_named_folder named;

    SL_TRY(sl_named_folder_find_keepers(sl, prod->vault, path, &named, err));
    if (named.received_count == 0)
        return SL_OK;
    if (prod->vault->journal_identity == NULL)
        return sl_keeper_fail_only_received_copy(sl_printable(named.root).text, SL_E_REFUSED, err);
    (void)append_received_folder_once(&folders, sl_view_of(named.root));
    append_remembered_folders(sl, prod, &folders);
    SL_TRY(save_received_folder_paths(prod, &folders, err));
    if (sl_received_copy_read_policy(prod->vault) != SL_RECEIVED_ONLY)
        sl_received_allow_reading_copies(sl, prod, SL_RECEIVED_ALWAYS);
    SL_TRY(sl_received_adopt_unknown_keepers(sl, prod, named.root, named.received,
                                             named.received_count, err));
    return sl_keepers_update_from_journal(sl, prod, SL_TIMEOUT_INTERACTIVE, err);
}

/* ---- Reporting whether a received copy is available or in use ---- */

void sl_received_report_copy_in_use(struct sl *sl, const struct sl_journal *j)
{
    const char *folder = NULL;
    uint32_t silent = 0;

    for (size_t i = 0; i < j->keeper_count; i++) {
        silent |= sl_journal_keeper_answered(&j->keepers[i]) ? 0 : 1u << i;
        if (sl_journal_keeper_is_received(&j->keepers[i]))
            folder = j->keepers[i].handle->display_name;
    }
    if (folder == NULL || sl_received_settings_of(j->vault)->announced)
        return;
    sl_received_settings_of(j->vault)->announced = true;
    sl_log(sl, SL_LEVEL_INFO,
           _("reading the copy from parcels in '%s'; these keepers do not answer, and may have "
             "newer data: %s"),
           folder, sl_production_list_keeper_names(j->vault, silent).text);
}

struct sl_keeper *sl_received_open_copy(struct sl *sl, const struct sl_production *prod,
                                        size_t keeper_index)
{
    struct sl_received_folders folders = { 0 };
    struct sl_keeper_config config;
    struct sl_keeper *k = NULL;

    append_remembered_folders(sl, prod, &folders);
    sl_vault_keeper_config(sl_context_os(sl), prod->vault, keeper_index, &config);
    return sl_keeper_open_received_copies(&config, &folders, &k, NULL) == SL_OK ? k : NULL;
}

void sl_received_warn_may_be_unsent(struct sl *sl)
{
    sl_warn(sl, SL_TAG("not-in-parcels"),
            _("only the footage that came in parcels can be found here\n"
              "  ask the sender for the rolls or clips that you need"));
}

bool sl_received_is_any_copy_available(struct sl *sl, const struct sl_production *prod)
{
    struct sl_received_folders folders = { 0 };

    append_remembered_folders(sl, prod, &folders);
    for (size_t i = 0; folders.count > 0 && i < prod->vault->keeper_count; i++) {
        SL_AUTO_FREE(keeper) *k = sl_received_open_copy(sl, prod, i);
        if (k != NULL)
            return true;
    }
    return sl_received_keepers_replaced_by_copy(prod->vault) != 0;
}

void sl_received_warn_why_copy_unused(struct sl *sl, const struct sl_production *prod)
{
    const enum sl_received_use use = sl_received_copy_read_policy(prod->vault);
    struct sl_received_folders folders = { 0 };

    append_remembered_folders(sl, prod, &folders);
    if (folders.count == 0 || use == SL_RECEIVED_ONLY)
        return;
    sl_warn(sl, SL_TAG(use == SL_RECEIVED_NEVER ? "received-is-no-keeper" : "received-gone"),
            use == SL_RECEIVED_NEVER
                ? _("this command needs a keeper, and the copy from parcels in '%s' does not count "
                    "as one\n"
                    "  the administrator can fill a new keeper from it: safelight keeper add "
                    "NAME=PLACE")
                : _("the copy from parcels is no longer in '%s': is the disk plugged in?"),
            sl_printable(folders.at[0]).text);
}
