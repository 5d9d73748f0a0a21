/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Records the result of the one call with each person, and restarts a setup with new keys.
 *
 * The call compares only the invitation's code. An invitation names the key of the contact file for
 * which it was made, and every other key refuses it, so that code confirms both files.
 */
#include <stdio.h>
#include <string.h>

#include "checklist/internal.h"
#include "keeper/keeper.h"
#include "text/phrase_input.h"

static sl_rc find_invited_person(struct sl_checklist_cmd *cmd, struct sl_checklist_person **ret,
                                 struct sl_err *err)
{
    *ret = sl_checklist_find_person(cmd->list, cmd->job->subject);
    if (*ret == NULL || (*ret)->role == SL_CHECKLIST_KIT_USER)
        return sl_checklist_fail_no_row(cmd->job->subject, err);
    if ((*ret)->progress.invitation_code[0] != '\0')
        return SL_OK;
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("setup-not-ready", .code = "not-ready"),
                      _("'%s' has no invitation yet, so there is no code to compare"),
                      (*ret)->name);
}

sl_rc sl_checklist_compare_code(const char *typed, const char *expected, struct sl_err *err)
{
    struct sl_phrase_word heard[SL_VERIFICATION_CODE_WORDS], right[SL_VERIFICATION_CODE_WORDS];
    size_t count = 0;

    SL_TRY(sl_phrase_parse_words(sl_view_of(expected), SL_VERIFICATION_CODE_WORDS, right, &count,
                                 err));
    SL_TRY(
        sl_phrase_parse_words(sl_view_of(typed), SL_VERIFICATION_CODE_WORDS, heard, &count, err));
    if (count != SL_VERIFICATION_CODE_WORDS)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("code-differs"),
                          _("a verification code is six words or six numbers"));
    for (size_t i = 0; i < SL_VERIFICATION_CODE_WORDS; i++)
        if (heard[i].number != right[i].number)
            return SL_E_REFUSED;
    return SL_OK;
}

static sl_rc check_verification_code(const char *typed, const struct sl_checklist_person *person,
                                     struct sl_err *err)
{
    const sl_rc rc = sl_checklist_compare_code(typed, person->progress.invitation_code, err);

    if (rc != SL_E_REFUSED)
        return rc;
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("code-differs", .code = "code-differs"),
                      _("that is not the code of the invitation for '%s'\n"
                        "  have it read again; if it still differs, run: safelight "
                        "setup differ %s"),
                      person->name, sl_shell_quoted(person->name).text);
}

sl_rc sl_checklist_check_not_compromised(const struct sl_checklist *list, struct sl_err *err)
{
    if (!list->compromised)
        return SL_OK;
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("film-compromised", .code = "not-ready"),
                      _("two verification codes differed, so this setup cannot go on\n"
                        "  begin again with new keys: safelight setup restart"));
}

sl_rc sl_checklist_confirm_code(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    struct sl_checklist_person *person = NULL;

    SL_TRY(sl_checklist_check_not_compromised(cmd->list, err));
    SL_TRY(find_invited_person(cmd, &person, err));
    if (cmd->job->code != NULL)
        SL_TRY(check_verification_code(cmd->job->code, person, err));
    if (person->progress.confirmed)
        return SL_OK;
    person->progress.sent = person->progress.confirmed = true;
    if (sl_checklist_can_forward_request(cmd, person))
        sl_checklist_reset_trustee_answers(cmd->list);
    return SL_OK;
}

sl_rc sl_checklist_mark_compromised(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    struct sl_checklist_person *person = NULL;

    SL_TRY(find_invited_person(cmd, &person, err));
    if (person->has_contact)
        memcpy(person->rejected_key, person->contact.sign_key, sizeof person->rejected_key);
    person->has_contact = person->asked = person->progress.confirmed = false;
    cmd->list->compromised = true;
    return SL_OK;
}

/* An invitation to a keep:// server is valid for only one production, so a new one is needed. Other
 * credentials were in every person's invitation, so they are kept only if no stranger may have
 * received one. */
static void reset_keeper_for_restart(struct sl_checklist_keeper *k, struct sl_secret **credentials,
                                     bool compromised)
{
    if (strncmp(k->info.url, "keep://", strlen("keep://")) == 0) {
        k->info.url[0] = '\0';
        k->asked = false;
    } else if (compromised) {
        k->exposed = *credentials != NULL;
    } else {
        k->credentials = SL_TAKE(*credentials);
    }
}

/* Once kits were allowed, the old production may have footage. So its keys are kept, and the new
 * production gets another name. */
static void retire_old_production(struct sl_checklist_cmd *cmd)
{
    struct sl_checklist *list = cmd->list;

    memcpy(list->previous, list->production, sizeof list->previous);
    /* In an unreadable key folder, every name seems taken. */
    for (unsigned n = 2; n < 100 && sl_home_has_production(cmd->home, list->production); n++)
        sl_invitee_numbered_name(list->previous, n, list->production);
    sl_warn(cmd->sl, SL_TAG("old-film-kept"),
            _("production '%s' is kept, because it may have footage; the new one is called '%s'\n"
              "  old kits still write to the old production: give every crew a new kit"),
            list->previous, list->production);
}

sl_rc sl_checklist_restart_with_new_production(struct sl_checklist_cmd *cmd, struct sl_err *)
{
    struct sl_checklist *list = cmd->list;

    if (!list->created)
        return SL_OK;
    for (size_t i = 0; i < list->keeper_count; i++)
        reset_keeper_for_restart(&list->keepers[i], &cmd->prod.vault->credentials[i],
                                 list->compromised);
    for (size_t i = 0; i < list->person_count; i++) {
        struct sl_checklist_person *person = &list->people[i];
        if (person->progress.revoked && person->has_contact) {
            memcpy(person->rejected_key, person->contact.sign_key, sizeof person->rejected_key);
            person->has_contact = person->asked = false;
        }
        person->progress = (struct sl_checklist_progress){ 0 };
    }
    list->proxied = cmd->prod.vault->net.proxy[0] != '\0';
    sl_journal_free(SL_TAKE(cmd->journal));
    sl_production_clear(&cmd->prod);
    /* A trust never has footage. */
    list->discarding = !list->hold_lifted || sl_checklist_is_trust(list);
    if (!list->discarding)
        retire_old_production(cmd);
    memset(list->trust.deposited_for, 0, sizeof list->trust.deposited_for);
    list->created = list->hold_lifted = list->compromised = list->unreachable = false;
    list->answer_count = 0;
    list->restarts++;
    return SL_OK;
}
