/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps the checklist in the home, encrypted to its owner. Writing the checklist is the only commit
 * point. The production's hold (which blocks its use) and the other files are then made to match
 * it, so a command may be interrupted anywhere.
 */
#include <stdio.h>
#include <string.h>

#include "checklist/internal.h"
#include "format/field_writer.h"
#include "home/setup_files.h"
#include "home/setup_hold.h"

#define FILE_MAX (SL_CHECKLIST_BYTES_MAX + 8192u)

/* Anyone can encrypt to the owner. Without an authentication tag, a forged checklist could mark an
 * impostor as confirmed. */
static sl_rc compute_auth_tag(const struct sl_checklist_cmd *cmd, struct sl_view list,
                              uint8_t ret[SL_SHA256_BYTES], struct sl_err *err)
{
    SL_AUTO_FREE(secret) *key = NULL;
    uint8_t hash[SL_SHA256_BYTES];

    SL_TRY(sl_age_identity_copy_secret(cmd->me.person, &key, err));
    sl_sha256_of(list, hash);
    sl_hkdf_sha256(sl_secret_expose(key), (struct sl_view){ hash, sizeof hash },
                   sl_view_of("safelight/1 checklist"), ret, SL_SHA256_BYTES);
    return SL_OK;
}

static sl_rc fail_not_authentic(const struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    return sl_fail_as(err, SL_E_BROKEN, SL_CODE("bad-checklist"),
                      _("the checklist is damaged, or was not written with this key\n"
                        "  delete the folder '%s/" SL_SETUP_FOLDER "', and start a new setup"),
                      sl_printable(cmd->at.key_folder).text);
}

sl_rc sl_checklist_load(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(FILE_MAX);
    SL_AUTO_FREE(secret) *plain = NULL;

    SL_TRY(sl_setup_file_read(cmd->home, SL_SETUP_CHECKLIST_FILE, &file, err));
    const sl_rc rc = sl_age_decrypt_to_secret(sl_buf_view(&file), &cmd->me.person, 1, &plain, err);
    if (rc != SL_OK)
        return rc == SL_E_SYSTEM ? rc : fail_not_authentic(cmd, err);
    struct sl_view list = sl_secret_expose(plain);
    if (list.len < SL_SHA256_BYTES)
        return fail_not_authentic(cmd, err);
    list.len -= SL_SHA256_BYTES;
    SL_TRY(compute_auth_tag(cmd, list, cmd->saved_tag, err));
    if (!sl_constant_time_equal(cmd->saved_tag, list.at + list.len, SL_SHA256_BYTES))
        return fail_not_authentic(cmd, err);
    return sl_checklist_decode(list, &cmd->list, err);
}

static sl_rc write_checklist_if_changed(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(FILE_MAX);
    SL_AUTO_FREE(secret) *memory = NULL;
    uint8_t tag[SL_SHA256_BYTES];
    struct sl_age_recipient owner;

    SL_TRY(sl_secret_new_zeroed(SL_CHECKLIST_BYTES_MAX, &memory, err));
    struct sl_buf plain = sl_buf_fixed(sl_secret_fill(memory), SL_CHECKLIST_BYTES_MAX);
    SL_TRY(sl_checklist_encode(cmd->list, &plain, err));
    SL_TRY(compute_auth_tag(cmd, sl_buf_view(&plain), tag, err));
    if (sl_constant_time_equal(tag, cmd->saved_tag, sizeof tag))
        return SL_OK;
    SL_TRY(sl_buf_put(&plain, (struct sl_view){ tag, sizeof tag }, err));
    sl_age_identity_to_recipient(cmd->me.person, &owner);
    SL_TRY(sl_age_encrypt(&owner, 1, sl_buf_view(&plain), &file, err));
    SL_TRY(sl_setup_file_write(cmd->home, SL_SETUP_CHECKLIST_FILE, sl_buf_view(&file), err));
    memcpy(cmd->saved_tag, tag, sizeof tag);
    return SL_OK;
}

struct sl_checklist_file_names sl_checklist_file_names_of(const struct sl_checklist_cmd *cmd,
                                                          const struct sl_checklist_person *person)
{
    struct sl_checklist_file_names f;
    char id[SL_ID_TEXT];

    sl_id_text(&person->file_id, id);
    (void)snprintf(f.contact, sizeof f.contact, "%s.card", id);
    (void)snprintf(f.invitation, sizeof f.invitation, "%s.invite", id);
    (void)snprintf(f.path, sizeof f.path, "%s/" SL_SETUP_FOLDER "/%s.invite", cmd->at.key_folder,
                   id);
    return f;
}

/* A trustee's invitation holds a share, so it stays only until the trustee has it. */
static bool is_file_still_needed(const void *ctx, const char *name)
{
    const struct sl_checklist_cmd *cmd = ctx;

    for (size_t i = 0; i < cmd->list->person_count; i++) {
        const struct sl_checklist_person *person = &cmd->list->people[i];
        if (strcmp(name, sl_checklist_file_names_of(cmd, person).invitation) == 0)
            return person->progress.invitation_code[0] != '\0' && !person->progress.accepted;
    }
    return strcmp(name, SL_SETUP_CHECKLIST_FILE) == 0;
}

/* Deletes the production that a restart abandoned. A production that is not on hold was made
 * separately by `init` under the same name, and is left alone. */
static sl_rc delete_abandoned_production(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    enum sl_setup_hold hold = SL_SETUP_HOLD_NONE;

    SL_TRY(sl_setup_hold_get(cmd->home, cmd->list->production, &hold, err));
    if (hold != SL_SETUP_HOLD_NONE || sl_checklist_is_trust(cmd->list))
        SL_TRY(sl_setup_discard_production(cmd->home, cmd->list->production, err));
    cmd->list->discarding = false;
    return write_checklist_if_changed(cmd, err);
}

sl_rc sl_checklist_commit(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    struct sl_checklist *list = cmd->list;

    list->hold_lifted |=
        list->created && !list->compromised && sl_checklist_enough_trustees_confirmed(list);
    SL_TRY(write_checklist_if_changed(cmd, err));
    if (list->discarding)
        SL_TRY(delete_abandoned_production(cmd, err));
    if (list->creating || list->created)
        SL_TRY(sl_setup_hold_set(cmd->home, list->production,
                                 list->compromised   ? SL_SETUP_HOLD_COMPROMISED
                                 : list->hold_lifted ? SL_SETUP_HOLD_NONE
                                                     : SL_SETUP_HOLD_UNCONFIRMED,
                                 err));
    return sl_setup_files_prune(cmd->home, is_file_still_needed, cmd, err);
}

static bool is_not_checklist_file(const void *, const char *name)
{
    return strcmp(name, SL_SETUP_CHECKLIST_FILE) != 0;
}

sl_rc sl_checklist_delete(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    const struct sl_checklist *list = cmd->list;

    if (list->created && cmd->report->kit_missing[0] != NULL)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("setup-not-ready", .code = "not-ready"),
                          _("the production cannot be finished without its checklist\n"
                            "  to give it up, first run: safelight setup restart"));
    SL_TRY(sl_setup_files_prune(cmd->home, is_not_checklist_file, NULL, err));
    SL_TRY(sl_setup_files_prune(cmd->home, NULL, NULL, err));
    for (size_t i = 0; list->created && i < list->person_count; i++)
        if (list->people[i].role == SL_CHECKLIST_TRUSTEE && !list->people[i].progress.accepted)
            sl_warn(cmd->sl, SL_TAG("trustee-not-accepted", .name = list->people[i].name),
                    _("trustee '%s' has not accepted, and the invitation cannot be sent again"),
                    list->people[i].name);
    return SL_OK;
}
