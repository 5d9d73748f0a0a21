/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds and verifies a recovery record, given only a person's key and a keeper's folder.
 */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"
#include "format/stored_entry.h"
#include "keeper/received.h"
#include "members/recovery_record.h"
#include "transfer/parcel_entries.h"

#define NAMES_AT_ONCE 16u

struct record_search {
    struct sl *sl;
    struct sl_age_identity *me;
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES]; /* this person's public signing key */
    struct sl_recovery_record record;
    struct sl_recovery_keys keys[SL_RECOVERY_RECORDS_MAX];
    uint8_t *ciphertext;
    struct sl_secret *plaintext;
    struct sl_err last_error; /* why the last folder or record was unusable */
    unsigned folder_count, record_count;
    bool first_only; /* Only the first name of the first record is tried, and no parcel. */
    sl_recovery_record_callback *each;
    void *ctx;
};

static void record_search_clear(struct record_search *search)
{
    for (size_t i = 0; i < SL_RECOVERY_RECORDS_MAX; i++)
        sl_recovery_keys_clear(&search->keys[i]);
    sl_secret_free(search->record.plain);
    sl_secret_free(search->plaintext);
    free(search->ciphertext);
}

/* ---- Decrypting and verifying one recovery record ---- */

/* Checks that this person signed the record. Every reader of the journal learns the record's file
 * key, and could store a forged record under its name (BACK-6). */
static sl_rc verify_recovery_record(struct record_search *search,
                                    const struct sl_recovery_keys *keys,
                                    const struct sl_stored_entry *stored, struct sl_buf *body,
                                    struct sl_err *err)
{
    struct sl_age_identity *const me[] = { search->me };
    struct sl_invitation invitation;
    struct sl_setup_entry *setup = NULL;
    struct sl_session session = { 0 };
    struct sl_entry_record record;
    uint8_t production[SL_PRODUCTION_BYTES];

    sl_rc rc = sl_stored_entry_verify(stored, &record, &session, err);
    bool is_own =
        rc == SL_OK && memcmp(session.author, search->own_key, sizeof search->own_key) == 0 &&
        sl_constant_time_equal(session.name_key, sl_secret_expose(keys->name_key.bytes).at,
                               sizeof session.name_key) &&
        record.kind == SL_ENTRY_RECOVERY_RECORD && record.number == SL_RECOVERY_ENTRY_NUMBER;
    sl_wipe(&session, sizeof session);
    SL_TRY(rc);
    if (!is_own)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("no-recovery-record"),
            _("the record for recovering keys at this keeper was made by somebody else, "
              "so it cannot restore your key folder"));
    SL_TRY(sl_stored_entry_decrypt_body(stored, &record, me, 1, body, err));
    /* A parsed setup entry takes about 60 KiB, too much for the stack. */
    setup = malloc(sizeof *setup);
    SL_TRY(sl_check_alloc(setup, err));
    rc = sl_invitation_read(sl_buf_view(body), &invitation, setup, err);
    free(setup);
    SL_TRY(rc);
    sl_setup_production_id(invitation.setup_body, production);
    if (!invitation.forwarded ||
        memcmp(invitation.signer, search->own_key, sizeof search->own_key) != 0 ||
        memcmp(invitation.invitee, search->own_key, sizeof search->own_key) != 0 ||
        memcmp(production, record.production, sizeof production) != 0)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("no-recovery-record"),
            _("the record for recovering keys at this keeper was made by somebody else, "
              "so it cannot restore your key folder"));
    memcpy(search->record.production, production, sizeof production);
    search->record.number = (unsigned)(keys - search->keys);
    return SL_OK;
}

static sl_rc decrypt_verified_record(struct record_search *search,
                                     const struct sl_recovery_keys *keys, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *buffer = NULL;
    struct sl_buf plain = sl_buf_fixed(sl_secret_fill(search->plaintext), SL_STORED_ENTRY_BYTES);
    struct sl_stored_entry stored;

    SL_TRY(sl_stored_entry_decrypt_with_key(
        (struct sl_view){ search->ciphertext, SL_STORED_ENTRY_BYTES }, &keys->file_key, &plain,
        &stored, err));
    SL_TRY(sl_secret_new_zeroed(SL_STORED_ENTRY_BYTES, &buffer, err));
    struct sl_buf body = sl_buf_fixed(sl_secret_fill(buffer), SL_STORED_ENTRY_BYTES);
    SL_TRY(verify_recovery_record(search, keys, &stored, &body, err));
    return sl_secret_copy(sl_buf_view(&body), &search->record.plain, err);
}

/* ---- Searching one keeper for the newest recovery record ---- */

/* Tries the highest record number first. An invalid record is skipped, and its error is kept in
 * case no valid one is found. */
static sl_rc report_newest_recovery_record(struct record_search *search, struct sl_keeper *k,
                                           struct sl_err *err)
{
    const unsigned records = search->first_only ? 1 : SL_RECOVERY_RECORDS_MAX;
    const unsigned attempts = search->first_only ? 1 : SL_ATTEMPTS_MAX;

    for (unsigned i = 0; i < records * attempts; i++) {
        const struct sl_recovery_keys *keys = &search->keys[records - 1 - i / attempts];
        struct sl_object name;
        struct sl_err cause = { 0 };
        sl_object_derive_name(&keys->name_key, SL_OBJECT_ENTRY, &search->record.keeper,
                              SL_RECOVERY_ENTRY_NUMBER, 0, i % attempts, &name);
        sl_rc rc = sl_keeper_get(k, &name, 0, SL_STORED_ENTRY_BYTES, search->ciphertext, &cause);
        if (rc == SL_E_MISSING)
            continue;
        if (rc == SL_OK)
            rc = decrypt_verified_record(search, keys, &cause);
        if (rc == SL_OK) {
            search->record_count++;
            return search->each != NULL ? search->each(search->ctx, &search->record, err) : SL_OK;
        }
        search->last_error = cause;
    }
    return SL_OK;
}

static sl_rc find_recovery_record_in_keeper(struct record_search *search, const char *root,
                                            const struct sl_id *id, struct sl_err *err)
{
    SL_AUTO_FREE(keeper) *k = NULL;
    const struct sl_os *os = sl_context_os(search->sl);

    search->folder_count++;
    search->record.keeper = *id;
    (void)snprintf(search->record.root, sizeof search->record.root, "%s", root);
    sl_rc rc = search->record.in_parcels
                   ? sl_parcel_entries_open_as_keeper(os, root, id, &k, &search->last_error)
                   : sl_keeper_open_received_or_original(os, root, id, &k, &search->last_error);
    if (rc != SL_OK || k == NULL)
        return SL_OK; /* The error is reported only if no record is found anywhere. */
    rc = report_newest_recovery_record(search, k, err);
    sl_secret_free(SL_TAKE(search->record.plain));
    return rc;
}

/* ---- Searching the path that the user gave for recovery records ---- */

static bool parse_keeper_folder_name(const char *name, struct sl_id *ret)
{
    return strlen(name) == SL_ID_TEXT - 1 && sl_id_parse(sl_view_of(name), ret, NULL) == SL_OK;
}

static sl_rc find_records_in_keeper_folders(struct record_search *search, const char *root,
                                            const struct sl_os_entry *names, size_t count,
                                            struct sl_err *err)
{
    struct sl_id id;

    for (size_t i = 0; i < count; i++)
        if (parse_keeper_folder_name(names[i].name, &id))
            SL_TRY(find_recovery_record_in_keeper(search, root, &id, err));
    return SL_OK;
}

/* Searches every keeper's folder in `root`, because two productions may share one disk. */
static sl_rc find_records_in_subfolders(struct record_search *search, const char *root,
                                        struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(search->sl);
    SL_AUTO_FD dir = { os, os->open(os->self, SL_OS_CWD, root, O_RDONLY | O_DIRECTORY, 0, 0) };
    ssize_t count = 0;

    if (dir.fd < 0)
        return sl_fail_errno(err, _("cannot read '%s'"), sl_printable(root).text);
    struct sl_os_entry *names = calloc(NAMES_AT_ONCE, sizeof *names);
    SL_TRY(sl_check_alloc(names, err));
    sl_rc rc = SL_OK;
    while (rc == SL_OK && (count = os->list(os->self, dir.fd, names, NAMES_AT_ONCE)) > 0)
        rc = find_records_in_keeper_folders(search, root, names, (size_t)count, err);
    free(names);
    SL_TRY(rc);
    return count < 0 ? sl_fail_errno(err, _("the contents of folder '%s' cannot be listed"),
                                     sl_printable(root).text)
                     : SL_OK;
}

static sl_rc search_parcels(struct record_search *search, const char *root, struct sl_err *err)
{
    struct sl_parcel_keepers keepers;

    SL_TRY(sl_parcel_entries_list_keepers(sl_context_os(search->sl), root, &keepers,
                                          &search->last_error, err));
    search->record.in_parcels = true;
    for (size_t i = 0; i < keepers.count; i++) {
        SL_TRY(sl_check_cancelled(search->sl, err));
        SL_TRY(find_recovery_record_in_keeper(search, root, &keepers.ids[i], err));
    }
    return SL_OK;
}

/* `path` is either one keeper's folder, or a folder that contains keepers' folders or parcels. */
static sl_rc find_records_at_path(struct record_search *search, const char *path,
                                  struct sl_err *err)
{
    char root[SL_KEEPER_URL_MAX + 1];
    struct sl_id id;

    if (strstr(path, "://") != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("recovery records can be read only from a local folder, not from '%s'\n"
                         "  copy the keeper's folder from that server, and name the copy"),
                       sl_printable(path).text);
    SL_TRY(sl_file_absolute_path(search->sl, path, root, sizeof root, err));
    for (size_t len = strlen(root); len > 1 && root[len - 1] == '/'; len--)
        root[len - 1] = '\0';
    char *slash = strrchr(root, '/');
    if (slash == NULL || !parse_keeper_folder_name(slash + 1, &id)) {
        SL_TRY(find_records_in_subfolders(search, root, err));
        return search->record_count > 0 || search->first_only ? SL_OK
                                                              : search_parcels(search, root, err);
    }
    *slash = '\0';
    return find_recovery_record_in_keeper(search, slash == root ? "/" : root, &id, err);
}

static sl_rc run_search(struct record_search *search, const char *path, struct sl_err *err)
{
    SL_TRY(sl_contact_derive_sign_public(search->me, search->own_key, err));
    for (unsigned n = 0; n < SL_RECOVERY_RECORDS_MAX; n++)
        SL_TRY(sl_recovery_keys_derive(search->me, (uint8_t)n, &search->keys[n], err));
    search->ciphertext = malloc(SL_STORED_ENTRY_BYTES);
    SL_TRY(sl_check_alloc(search->ciphertext, err));
    SL_TRY(sl_secret_new_zeroed(SL_STORED_ENTRY_BYTES, &search->plaintext, err));
    return find_records_at_path(search, path, err);
}

sl_rc sl_recovery_record_probe(struct sl *sl, const char *path, struct sl_age_identity *me,
                               bool *found, struct sl_err *err)
{
    __attribute__((cleanup(record_search_clear))) struct record_search search = {
        .sl = sl, .me = me, .first_only = true
    };

    SL_TRY(run_search(&search, path, err));
    *found = search.record_count > 0;
    return SL_OK;
}

sl_rc sl_recovery_record_find(struct sl *sl, const char *path, struct sl_age_identity *me,
                              sl_recovery_record_callback *each, void *ctx, struct sl_err *err)
{
    __attribute__((cleanup(record_search_clear))) struct record_search search = {
        .sl = sl, .me = me, .each = each, .ctx = ctx
    };

    SL_TRY(run_search(&search, path, err));
    if (search.record_count > 0)
        return SL_OK;
    if (search.last_error.rc == SL_E_SYSTEM)
        return sl_fail_from(err, SL_E_SYSTEM, &search.last_error);
    if (search.folder_count == 0)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("wrong-keeper-folder"),
                          _("there is no keeper's folder in '%s': such a folder has a name of 32 "
                            "letters and digits"),
                          sl_printable(path).text);
    return sl_fail_as(
        err, SL_E_MISSING, SL_TAG("no-recovery-record", .cause = &search.last_error),
        _("no recovery record of yours was found in '%s'%s%s\n"
          "  this may be another person's recovery phrase, or you never stored a record there\n"
          "  you can also recover through your contact file: safelight person restore --out "
          "CONTACT"),
        sl_printable(path).text, search.last_error.text[0] != '\0' ? ": " : "",
        search.last_error.text);
}
