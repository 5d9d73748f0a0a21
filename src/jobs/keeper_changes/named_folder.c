/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Recognises the keepers in a folder that the user names, and makes a home use them there.
 */
#include "keeper_changes/named_folder.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/io_error.h"
#include "base/message.h"
#include "base/mounts.h"
#include "format/control_bodies.h"
#include "keeper/sets.h"
#include "keeper_changes/added_keepers.h"
#include "keeper_changes/cancelled_keepers.h"
#include "keeper_changes/follow_keepers.h"
#include "keeper_changes/keeper_claims.h"
#include "keeper_changes/moved_keepers.h"
#include "keeper_changes/received.h"
#include "transfer/findings.h"
#include "user_files/files.h"

/* Number of entries that are tried before a folder counts as belonging to another production. The
 * search runs in every command, and must be quick beside another film's disk. */
#define SAMPLE_MAX        256u
#define SEARCH_SAMPLE_MAX 16u
#define NAMES_PER_BATCH   8u

/* ---- Recognising the keepers in a folder ---- */

struct entry_sample {
    struct sl_object at[SAMPLE_MAX];
    size_t count, wanted;
};

static sl_rc add_entry_name_to_sample(void *ctx, const struct sl_object *name, uint64_t bytes,
                                      struct sl_err *)
{
    struct entry_sample *s = ctx;

    if (bytes == SL_STORED_ENTRY_BYTES && s->count < s->wanted)
        s->at[s->count++] = *name;
    return s->count < s->wanted ? SL_OK : SL_E_CANCELLED; /* This ends the listing. */
}

/* An entry's object name is derived from its keeper's id, so this test rejects another keeper's
 * folder that was renamed. */
bool sl_named_folder_is_entry_of_keeper(const struct sl_vault *v, const struct sl_id *keeper,
                                        const struct sl_object *name,
                                        struct sl_journal_buffers *buffers)
{
    SL_AUTO_FREE(secret) *key = NULL;
    struct sl_age_identity *const journal_key[] = { v->journal_identity };
    struct sl_session session = { 0 };
    struct sl_entry_record record = { 0 };
    struct sl_stored_entry stored_entry;

    buffers->plain.len = 0;
    const bool ours =
        sl_stored_entry_decrypt((struct sl_view){ buffers->stored, SL_STORED_ENTRY_BYTES },
                                journal_key, 1, &buffers->plain, &stored_entry, NULL) == SL_OK &&
        sl_stored_entry_verify(&stored_entry, &record, &session, NULL) == SL_OK &&
        memcmp(record.production, v->production, sizeof v->production) == 0 &&
        sl_secret_copy((struct sl_view){ session.name_key, sizeof session.name_key }, &key, NULL) ==
            SL_OK;
    sl_wipe(&session, sizeof session);
    for (uint32_t attempt = 0; ours && attempt < SL_ATTEMPTS_MAX; attempt++) {
        struct sl_object expected;
        sl_object_derive_name(&(struct sl_name_key){ key }, SL_OBJECT_ENTRY, keeper, record.number,
                              0, attempt, &expected);
        if (memcmp(expected.name, name->name, sizeof name->name) == 0)
            return true;
    }
    return false;
}

static sl_rc add_keeper_if_ours(struct sl *sl, const struct sl_vault *v, const struct sl_id *id,
                                size_t sample_size, struct sl_named_folder *f, struct sl_err *err)
{
    SL_AUTO_CLEAR(journal_buffers) buffers = { 0 };
    SL_AUTO_FREE(keeper) *k = NULL;
    struct entry_sample sample = { .wanted = sample_size };
    struct sl_err cause = { 0 };

    SL_TRY(sl_journal_buffers_init(&buffers, err));
    if (sl_keeper_open_received_or_original(sl_context_os(sl), f->root, id, &k, &f->read_error) ==
            SL_OK &&
        sl_keeper_list(k, SL_OBJECT_ENTRY, add_entry_name_to_sample, &sample, NULL, &cause) !=
            SL_OK &&
        sample.count < sample.wanted)
        f->read_error = cause;
    /* An on-set key folder has no journal key, so it can only compare the keeper's id. */
    const bool can_decrypt = v->journal_identity != NULL;
    bool ours = !can_decrypt && sample.count > 0 && sl_keepers_index_of(v, id) < v->keeper_count;
    for (size_t i = 0; can_decrypt && !ours && i < sample.count; i++)
        ours = sl_keeper_get(k, &sample.at[i], 0, SL_STORED_ENTRY_BYTES, buffers.stored,
                             &f->read_error) == SL_OK &&
               sl_named_folder_is_entry_of_keeper(v, id, &sample.at[i], &buffers);
    if (ours && k->is_received && f->received_count < SL_KEEPERS_MAX)
        f->received[f->received_count++] = *id;
    else if (ours && !k->is_received && f->count < SL_KEEPERS_MAX)
        f->ids[f->count++] = *id;
    else
        f->others++;
    return sl_check_cancelled(sl, err);
}

bool sl_named_folder_parse_name(const char *name, struct sl_id *ret)
{
    return strlen(name) == SL_ID_TEXT - 1 && sl_id_parse(sl_view_of(name), ret, NULL) == SL_OK;
}

/* With `only_unknown`, the folders of the vault's keepers are not opened. */
static sl_rc list_keepers(struct sl *sl, const struct sl_vault *v, const char *path,
                          bool only_unknown, struct sl_named_folder *ret, struct sl_err *err)
{
    const size_t sample_size = only_unknown ? SEARCH_SAMPLE_MAX : SAMPLE_MAX;
    const struct sl_os *os = sl_context_os(sl);
    SL_AUTO_FD dir = { os, os->open(os->self, SL_OS_CWD, path, O_RDONLY | O_DIRECTORY, 0, 0) };
    struct sl_os_entry names[NAMES_PER_BATCH];
    ssize_t count = 0;
    struct sl_id id;

    *ret = (struct sl_named_folder){ 0 };
    if (dir.fd < 0)
        return sl_fail_errno(err, _("cannot open folder '%s'"), sl_printable(path).text);
    SL_TRY(sl_file_absolute_path(sl, path, ret->root, sizeof ret->root, err));
    for (size_t len = strlen(ret->root); len > 1 && ret->root[len - 1] == '/'; len--)
        ret->root[len - 1] = '\0';
    if (strpbrk(ret->root, "\r\n") != NULL)
        return sl_fail(err, SL_E_USAGE, _("the location of keeper '%s' contains a line break"),
                       sl_printable(path).text);
    while ((count = os->list(os->self, dir.fd, names, NAMES_PER_BATCH)) > 0)
        for (ssize_t i = 0; i < count; i++)
            if (sl_named_folder_parse_name(names[i].name, &id) &&
                (!only_unknown || sl_keepers_index_of(v, &id) == v->keeper_count))
                SL_TRY(add_keeper_if_ours(sl, v, &id, sample_size, ret, err));
    if (count < 0)
        return sl_fail_errno(err, _("cannot list folder '%s'"), sl_printable(path).text);
    return SL_OK;
}

sl_rc sl_named_folder_find_keepers(struct sl *sl, const struct sl_vault *v, const char *path,
                                   struct sl_named_folder *ret, struct sl_err *err)
{
    struct sl_id id;

    SL_TRY(list_keepers(sl, v, path, false, ret, err));
    char *slash = strrchr(ret->root, '/');
    if (ret->count + ret->received_count > 0 || slash == NULL ||
        !sl_named_folder_parse_name(slash + 1, &id))
        return SL_OK;
    slash[slash == ret->root ? 1 : 0] = '\0';
    return add_keeper_if_ours(sl, v, &id, SAMPLE_MAX, ret, err);
}

/* ---- Reading the journal from a folder that the user named ---- */

void sl_named_folder_set_temporary_keeper(struct sl *sl, struct sl_vault *v, const char *root,
                                          const struct sl_id *id, struct sl_named_folder_slot *ret)
{
    const size_t known = sl_keepers_index_of(v, id);
    const size_t keeper_index = known < SL_KEEPERS_MAX ? known : SL_KEEPERS_MAX - 1;
    struct sl_keeper_info *k = &v->keepers[keeper_index];

    *ret = (struct sl_named_folder_slot){ keeper_index, v->keeper_count, *k };
    if (known == v->keeper_count) {
        *k = (struct sl_keeper_info){ .id = *id };
        sl_added_keepers_name_from_id(k);
        v->keeper_count = keeper_index + 1;
    }
    (void)snprintf(k->url, sizeof k->url, "%s", root);
    sl_sets_replace_other_labels(k, "");
    sl_keepers_reset_unreachable(sl, v, keeper_index);
}

/* A slot that was appended to the vault is not erased, so that a loaded journal can still fetch
 * entry bodies from that keeper. */
void sl_named_folder_undo_temporary_keeper(struct sl *sl, struct sl_vault *v,
                                           const struct sl_named_folder_slot *slot)
{
    v->keeper_count = slot->keeper_count;
    if (slot->keeper_index < v->keeper_count)
        v->keepers[slot->keeper_index] = slot->previous;
    sl_keepers_reset_unreachable(sl, v, slot->keeper_index);
}

static void copy_labels_if_same_keeper(const struct sl_keeper_info *recorded,
                                       struct sl_keeper_info *k)
{
    if (sl_id_equal(&recorded->id, &k->id) && strcmp(recorded->url, k->url) == 0)
        memcpy(k->labels, recorded->labels, sizeof k->labels);
}

/* Labels such as device= describe a location, and a verdict relies on them. So they apply only if
 * the administrator recorded them for this very folder. */
static sl_rc copy_keeper_labels_from_journal(struct sl_journal *j, struct sl_keeper_info *k,
                                             struct sl_err *err)
{
    /* A setup entry has about 60 KiB, which is too large for the stack. */
    struct sl_setup_entry *setup = calloc(1, sizeof *setup);
    struct sl_keeper_body keeper_body;

    SL_TRY(sl_check_alloc(setup, err));
    for (size_t i = 0; i < j->control.count; i++) {
        SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
        SL_AUTO_FREE(secret) *buffer = NULL;
        const struct sl_journal_entry *e = &j->control.at[i];
        if (e->kind == SL_ENTRY_KEEPER && e->trust == SL_TRUST_YES &&
            sl_keeper_claims_read_entry(j, e, &buffer, &keeper_body, NULL) == SL_OK)
            copy_labels_if_same_keeper(&keeper_body.keeper, k);
        if (e->is_setup && sl_journal_read_journal_body(j, e, &body, NULL) == SL_OK &&
            sl_setup_entry_read(sl_buf_view(&body), setup, NULL) == SL_OK)
            for (size_t n = 0; n < setup->keeper_count; n++)
                copy_labels_if_same_keeper(&setup->keepers[n], k);
    }
    free(setup);
    if (sl_moved_keeper_latest_entry(j, &k->id, &keeper_body.keeper) != NULL)
        copy_labels_if_same_keeper(&keeper_body.keeper, k);
    return SL_OK;
}

/* Loads the journal from the folder together with the known keepers, because they may show that the
 * entry which added this keeper was cancelled. */
static sl_rc adopt_keepers_from_folder_journal(struct sl *sl, struct sl_production *prod,
                                               struct sl_keeper_info *named, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_named_folder_slot slot;

    sl_named_folder_set_temporary_keeper(sl, prod->vault, named->url, &named->id, &slot);
    sl_rc rc = sl_journal_load_with_home(prod->home, prod->vault, false, SL_TIMEOUT_INTERACTIVE,
                                         &prod->reporter, &j, err);
    if (rc == SL_OK)
        rc = copy_keeper_labels_from_journal(j, named, err);
    sl_named_folder_undo_temporary_keeper(sl, prod->vault, &slot);
    if (rc != SL_OK || sl_keepers_index_of(prod->vault, &named->id) < prod->vault->keeper_count)
        return rc;
    SL_TRY(sl_added_keepers_adopt(sl, prod, j, SL_TIMEOUT_INTERACTIVE, err));
    return sl_cancelled_keepers_adopt_folders(sl, prod, j, named, err);
}

/* ---- Saving a folder that the user named as a keeper's path ---- */

sl_rc sl_named_folder_reset_repair_round(struct sl_production *prod, size_t keeper_index,
                                         struct sl_err *err)
{
    SL_AUTO_FREE(findings) *findings = NULL;

    if (prod->vault->journal_identity == NULL)
        return SL_OK;
    SL_TRY(sl_findings_new(prod->home, prod->vault, &prod->reporter, &findings, err));
    const struct sl_verify_round old = sl_findings_get_round(findings, keeper_index);
    if (old.verified_since != 0 || old.began != 0)
        sl_findings_set_round(findings, keeper_index, &(struct sl_verify_round){ 0 });
    return sl_findings_save(findings, err);
}

static bool should_keep_address(struct sl *sl, const struct sl_vault *v,
                                const struct sl_keeper_info *named, bool force)
{
    const size_t keeper_index = sl_keepers_index_of(v, &named->id);

    return keeper_index < v->keeper_count &&
           (strcmp(v->keepers[keeper_index].url, named->url) == 0 ||
            (!force && sl_moved_keeper_is_reachable_with_entries(sl, v, keeper_index)));
}

static sl_rc fail_unknown_keeper(const struct sl_production *prod,
                                 const struct sl_keeper_info *named, struct sl_err *err)
{
    if (sl_added_keepers_is_deferred(prod, &named->id))
        return sl_fail_as(
            err, SL_E_RETRY, SL_TAG("keepers-changed"),
            _("'%s' is a copy of a keeper that this key folder has just learnt of\n"
              "  check the address above; if the keeper no longer answers there, run: "
              "safelight keeper choose NAME FOLDER"),
            sl_printable(named->url).text);
    return sl_fail_as(err, SL_E_MISSING, SL_TAG("keepers-unused"),
                      _("the keeper in '%s' is not used: no trusted journal entry adds it, or it "
                        "conflicts with another keeper\n"
                        "  connect more keepers, or ask the administrator for a new invitation"),
                      sl_printable(named->url).text);
}

sl_rc sl_named_folder_save_as_keeper_path(struct sl *sl, struct sl_production *prod,
                                          const char *root, const struct sl_id *id, bool force,
                                          struct sl_err *err)
{
    struct sl_vault *v = prod->vault;
    struct sl_keeper_info named = { .id = *id };
    const bool known = sl_keepers_index_of(v, id) < v->keeper_count;

    (void)snprintf(named.url, sizeof named.url, "%s", root);
    if (should_keep_address(sl, v, &named, force))
        return SL_OK;
    if (v->journal_identity != NULL)
        SL_TRY(adopt_keepers_from_folder_journal(sl, prod, &named, err));
    const size_t keeper_index = sl_keepers_index_of(v, id);
    if (keeper_index == v->keeper_count)
        return fail_unknown_keeper(prod, &named, err);
    struct sl_keeper_info *k = &v->keepers[keeper_index], previous = *k;
    if (known || !should_keep_address(sl, v, &named, force)) {
        SL_TRY(sl_named_folder_reset_repair_round(prod, keeper_index, err));
        SL_TRY(sl_cancelled_keepers_note_chosen_path(prod, &named, err));
        memcpy(k->url, named.url, sizeof k->url);
        sl_sets_replace_other_labels(k, named.labels);
    }
    sl_keepers_reset_unreachable(sl, v, keeper_index);
    SL_TRY(sl_moved_keeper_save_address(prod, keeper_index, err));
    if (strcmp(previous.url, k->url) == 0)
        return SL_OK;
    if (!force)
        sl_log(sl, SL_LEVEL_INFO,
               _("keeper '%s' does not answer at its old location, so it will be read from where "
                 "you found it: %s"),
               k->alias, sl_printable(k->url).text);
    else
        sl_log(sl, SL_LEVEL_INFO,
               _("this key folder now looks for keeper '%s' in '%s', not at '%s'"), k->alias,
               sl_printable(k->url).text, sl_printable(previous.url).text);
    return SL_OK;
}

sl_rc sl_named_folder_adopt_all_keepers(struct sl *sl, struct sl_production *prod,
                                        const struct sl_named_folder *f, struct sl_err *err)
{
    for (size_t i = 0; i < f->count; i++) {
        struct sl_err cause = { 0 };
        const sl_rc rc =
            sl_named_folder_save_as_keeper_path(sl, prod, f->root, &f->ids[i], false, &cause);
        if (rc == SL_E_MISSING || rc == SL_E_RETRY)
            sl_warn(sl, SL_CAUSE(&cause), "%s", cause.text);
        else if (rc != SL_OK)
            return sl_fail_from(err, rc, &cause);
    }
    return SL_OK;
}

/* ---- Searching the connected disks for keepers ---- */

struct keeper_search {
    struct sl *sl;
    struct sl_production *prod;
    size_t searched; /* The paths of this many keepers have been searched. */
};

/* Most keepers' paths are mount points too. */
static bool was_searched(const struct keeper_search *s, const char *path)
{
    for (size_t i = 0; i < s->searched; i++)
        if (strcmp(s->prod->vault->keepers[i].url, path) == 0)
            return true;
    return false;
}

/* The keeper's recorded address stays, because keeper/dir_find.c searches the same places. */
static sl_rc adopt_found_keeper(const struct keeper_search *s, const char *root,
                                const struct sl_id *id, struct sl_err *err)
{
    const struct sl_vault *v = s->prod->vault;
    struct sl_keeper_info found = { .id = *id };

    if (sl_keepers_index_of(v, id) < v->keeper_count)
        return SL_OK;
    (void)snprintf(found.url, sizeof found.url, "%s", root);
    if (!sl_added_keepers_is_deferred(s->prod, id))
        SL_TRY(adopt_keepers_from_folder_journal(s->sl, s->prod, &found, err));
    return sl_keepers_index_of(v, id) < v->keeper_count ? SL_OK
                                                        : fail_unknown_keeper(s->prod, &found, err);
}

/* Anybody may plug in a disk, so nothing on it stops the command. Many volumes are not this user's
 * to read, so only a keeper's folder gets a warning for that. */
static sl_rc adopt_unknown_keepers_in_folder(void *ctx, const char *path, struct sl_err *err)
{
    const struct keeper_search *s = ctx;
    const struct sl_vault *v = s->prod->vault;
    struct sl_err cause = { 0 };
    struct sl_named_folder f;

    if (was_searched(s, path))
        return SL_OK;
    (void)list_keepers(s->sl, v, path, true, &f, NULL);
    SL_TRY(sl_check_cancelled(s->sl, err));
    if (f.count + f.received_count == 0 && sl_is_io_error(f.read_error.rc))
        sl_warn(s->sl, SL_TAG("disk-not-searched", .cause = &f.read_error),
                _("'%s' may hold a keeper of this film, but cannot be read: %s"),
                sl_printable(path).text, f.read_error.text);
    if (sl_received_copy_read_policy(v) != SL_RECEIVED_NEVER &&
        sl_received_adopt_unknown_keepers(s->sl, s->prod, f.root, f.received, f.received_count,
                                          &cause) != SL_OK &&
        cause.rc != SL_E_CANCELLED)
        sl_warn(s->sl, SL_CAUSE(&cause), "%s", cause.text);
    for (size_t i = 0; i < f.count; i++)
        if (adopt_found_keeper(s, f.root, &f.ids[i], &cause) != SL_OK && cause.rc != SL_E_CANCELLED)
            sl_warn(s->sl, SL_CAUSE(&cause), "%s", cause.text);
    return sl_check_cancelled(s->sl, err);
}

sl_rc sl_named_folder_adopt_new_keepers_on_disks(struct sl *sl, struct sl_production *prod,
                                                 bool *found, struct sl_err *err)
{
    SL_AUTO_CLEAR(mounts) mounts = { 0 };
    const struct sl_vault *v = prod->vault;
    const size_t old_count = v->keeper_count;
    struct keeper_search s = { sl, prod, 0 };

    *found = false;
    if (v->journal_identity == NULL || sl_received_copy_read_policy(v) == SL_RECEIVED_ONLY)
        return SL_OK;
    SL_TRY(sl_mounts_read(sl_context_os(sl), &mounts, err));
    for (; s.searched < v->keeper_count; s.searched++) {
        const char *url = v->keepers[s.searched].url;
        if (!sl_keeper_is_server_url(url) && !sl_mounts_is_remote_or_fuse(&mounts, url))
            SL_TRY(adopt_unknown_keepers_in_folder(&s, url, err));
    }
    SL_TRY(sl_mounts_each_removable(&mounts, adopt_unknown_keepers_in_folder, &s, err));
    *found = v->keeper_count > old_count;
    return SL_OK;
}
