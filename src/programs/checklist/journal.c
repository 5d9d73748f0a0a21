/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps the checklist and the journal in step: notices what people did at the keepers, and records
 * the checklist's editors there.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <safelight.h>

#include "base/hex.h"
#include "checklist/internal.h"
#include "home/later_lockers.h"
#include "journal/duplicate_names.h"
#include "journal/roles.h"
#include "lockers/quorum.h"
#include "open_production/sync_journal.h"

/* ---- Updating each person's progress from the journal ---- */

/* A person's kit has their name, such as "sara", or "sara-2" after the first kit was revoked. */
static bool is_kit_of_person(struct sl_checklist *list, const struct sl_journal_author *kit,
                             const char *name)
{
    const size_t len = strlen(name);

    if (kit->role != SL_ROLE_CAPTURE || kit->revoked || strncmp(kit->alias, name, len) != 0)
        return false;
    return kit->alias[len] == '\0' ||
           (kit->alias[len] == '-' && sl_checklist_find_person(list, kit->alias) == NULL &&
            sl_view_number(sl_view_of(kit->alias + len + 1)) != UINT64_MAX);
}

static sl_rc mark_people_who_have_kits(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    struct sl_journal_author *all = NULL;
    size_t count = 0;

    SL_TRY(sl_journal_list_authors(cmd->journal, &all, &count, err));
    for (size_t i = 0; i < cmd->list->person_count; i++) {
        struct sl_checklist_person *person = &cmd->list->people[i];
        if (person->role != SL_CHECKLIST_KIT_USER)
            continue;
        person->progress.equipped = false;
        for (size_t k = 0; k < count; k++)
            person->progress.equipped |= is_kit_of_person(cmd->list, &all[k], person->name);
        person->progress.sent &= person->progress.equipped;
    }
    free(all);
    return SL_OK;
}

sl_rc sl_checklist_update_from_journal(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    struct sl_checklist *list = cmd->list;
    struct sl_acceptances acceptances = { 0 };
    struct sl_err cause = { 0 };

    sl_journal_free(SL_TAKE(cmd->journal));
    if (!list->created || list->compromised)
        return SL_OK;
    sl_rc rc = sl_production_sync_journal_with_timeout(cmd->sl, &cmd->prod, false,
                                                       SL_TIMEOUT_SKIP_SLOW, &cmd->journal, &cause);
    if (rc == SL_OK && cmd->prod.vault->quorum_bytes > 0)
        rc = sl_quorum_tally_acceptances(cmd->prod.vault, cmd->journal, &acceptances, &cause);
    list->unreachable = rc != SL_OK;
    if (list->unreachable) {
        sl_journal_free(SL_TAKE(cmd->journal));
        sl_warn(cmd->sl, SL_CAUSE(&cause), "%s", cause.text);
        return sl_check_cancelled(cmd->sl, err);
    }
    for (size_t i = 0; i < list->person_count; i++) {
        struct sl_checklist_person *person = &list->people[i];
        if (!person->has_contact)
            continue;
        const unsigned number =
            sl_quorum_trustee_number(&acceptances.quorum, person->contact.sign_key);
        person->progress.accepted |= number > 0 && (acceptances.accepted >> number & 1) != 0;
        person->progress.revoked |=
            person->role == SL_CHECKLIST_TRUSTEE
                ? number == 0 /* A motion has replaced this trustee. */
                : sl_journal_is_key_revoked(cmd->journal, person->contact.sign_key);
    }
    return mark_people_who_have_kits(cmd, err);
}

/* ---- Inviting editors, granting them lockers, and revoking them ---- */

static sl_rc fail_if_no_keeper_reachable(const struct sl_checklist_cmd *cmd,
                                         const struct sl_checklist_person *person,
                                         struct sl_err *err)
{
    if (cmd->journal != NULL)
        return SL_OK;
    return sl_fail_as(err, SL_E_RETRY, SL_TAG("no-keeper-reachable", .code = "no-keeper"),
                      _("the access of '%s' cannot be changed: no keeper is reachable\n"
                        "  connect a keeper, and try again"),
                      person->name);
}

static sl_rc invite_editor(struct sl_checklist_cmd *cmd, struct sl_checklist_person *person,
                           const char *contact, struct sl_err *err)
{
    const struct sl_checklist_file_names file = sl_checklist_file_names_of(cmd, person);
    const struct sl_invite job = { .at = cmd->at, .contact = contact, .out = file.path };
    struct sl_invited made;

    SL_TRY(sl_invite_person(cmd->sl, &job, &made, err));
    memcpy(person->progress.invitation_code, made.code, sizeof made.code);
    return SL_OK;
}

static sl_rc grant_with_replacements(struct sl_checklist_cmd *cmd, const char *name,
                                     const char *contact, struct sl_err *err)
{
    const struct sl_vault *v = cmd->prod.vault;
    const int first = sl_vault_find_locker(v, name);
    struct sl_grant job = { .at = cmd->at, .locker = name, .contact = contact };
    struct sl_granted granted;

    SL_TRY(sl_grant_locker(cmd->sl, &job, &granted, err));
    for (int i = 0; i < (int)v->locker_count; i++) {
        job.locker = v->lockers[i].alias;
        if (sl_later_locker_replaces(v, i, first))
            SL_TRY(sl_grant_locker(cmd->sl, &job, &granted, err));
    }
    return SL_OK;
}

/* Grants only "camera" and "sound". Other lockers may hold interviews or testimony, so each needs a
 * decision of its own. */
static sl_rc grant_default_lockers(struct sl_checklist_cmd *cmd, struct sl_checklist_person *person,
                                   const char *contact, struct sl_err *err)
{
    for (size_t i = 0; i < cmd->list->locker_count; i++) {
        const char *name = cmd->list->lockers[i];
        if (strcmp(name, "camera") == 0 || strcmp(name, "sound") == 0)
            SL_TRY(grant_with_replacements(cmd, name, contact, err));
        else
            sl_warn(cmd->sl, SL_TAG("grant-failed", .locker = name),
                    _("locker '%s' was not granted to '%s'; to grant it, use: safelight locker "
                      "grant"),
                    name, person->name);
    }
    person->progress.equipped = true;
    return SL_OK;
}

static sl_rc admit_editor(struct sl_checklist_cmd *cmd, struct sl_checklist_person *person,
                          struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_ARMOR_TEXT_MAX);
    const struct sl_checklist_file_names file = sl_checklist_file_names_of(cmd, person);
    char name[SL_ALIAS_MAX + 1], contact[sizeof name + sizeof file.contact];

    SL_TRY(fail_if_no_keeper_reachable(cmd, person, err));
    SL_TRY(sl_invitee_encode_contact(&person->contact, &text, err));
    sl_invitee_choose_alias(cmd->journal, person->contact.sign_key, person->name, name);
    (void)snprintf(contact, sizeof contact, "%s=%s", name, file.contact);
    const struct sl_memory_file files[] = { { .path = file.contact, .bytes = sl_buf_view(&text) },
                                            { 0 } };
    __attribute__((unused)) SL_AUTO_CLEAR(memory_files) registered =
        sl_memory_files_register(cmd->sl, files);
    SL_TRY(person->progress.confirmed ? grant_default_lockers(cmd, person, contact, err)
                                      : invite_editor(cmd, person, contact, err));
    return sl_checklist_commit(cmd, err);
}

sl_rc sl_checklist_admit_editors(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    struct sl_checklist *list = cmd->list;

    for (size_t i = 0; list->created && !list->compromised && i < list->person_count; i++) {
        struct sl_checklist_person *person = &list->people[i];
        const struct sl_checklist_progress *progress = &person->progress;
        const bool needs_action =
            progress->invitation_code[0] == '\0' ||
            (list->situation == SL_SITUATION_ALONE && progress->confirmed && !progress->equipped);
        if (person->role == SL_CHECKLIST_EDITOR && person->has_contact && !progress->revoked &&
            needs_action)
            SL_TRY(admit_editor(cmd, person, err));
    }
    return SL_OK;
}

sl_rc sl_checklist_revoke_editor(struct sl_checklist_cmd *cmd, struct sl_checklist_person *person,
                                 struct sl_err *err)
{
    char key[SL_HEX_LEN(SL_SIGN_PUBLIC_BYTES) + 1] = "", name[SL_ALIAS_MAX + 1];
    struct sl_member_revoked revoked;

    if (!cmd->list->created || cmd->list->compromised || !person->has_contact)
        return SL_OK;
    SL_TRY(sl_checklist_update_from_journal(cmd, err));
    SL_TRY(fail_if_no_keeper_reachable(cmd, person, err));
    if (person->progress.revoked ||
        sl_journal_role_of(cmd->journal, person->contact.sign_key, name) == 0)
        return SL_OK;
    sl_hex_encode((struct sl_view){ person->contact.sign_key, sizeof person->contact.sign_key },
                  key);
    const struct sl_key_revoke job = { .at = cmd->at, .name = key };
    SL_TRY(sl_key_revoke(cmd->sl, &job, &revoked, err));
    if (revoked.locker_count > 0 || person->progress.request_bytes > 0)
        sl_warn(cmd->sl, SL_TAG("revoked-key-reads", .name = name),
                _("the key of '%s' is revoked, but can still read what it has unlocked\n"
                  "  those lockers are replaced: give the crews new kits"),
                name);
    return SL_OK;
}
