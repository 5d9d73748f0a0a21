/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes the message and the file that a person is to be sent next, and records that they went out.
 */
#include <safelight.h>
#include <stdio.h>
#include <string.h>

#include "checklist/internal.h"
#include "checklist/messages.h"
#include "format/field_writer.h"
#include "home/setup_files.h"
#include "quorum/request_file.h"

#define FILE_MAX (2 * (size_t)SL_INVITATION_MAX)

struct recipient {
    struct sl_checklist_person *person; /* NULL if the recipient is a keeper */
    struct sl_checklist_keeper *keeper;
    enum sl_outgoing_file outgoing;
};

static sl_rc plan_message(struct sl_checklist_cmd *cmd, struct recipient *ret, struct sl_err *err)
{
    const char *name = cmd->job->subject;

    *ret = (struct recipient){ sl_checklist_find_person(cmd->list, name),
                               sl_checklist_find_keeper(cmd->list, name), SL_OUTGOING_NONE };
    if (ret->person == NULL && ret->keeper == NULL)
        return sl_checklist_fail_no_row(name, err);
    SL_TRY(sl_checklist_check_not_compromised(cmd->list, err));
    if (ret->person != NULL)
        ret->outgoing = sl_checklist_file_to_send(cmd, ret->person);
    if (ret->person != NULL ? ret->outgoing != SL_OUTGOING_NONE : ret->keeper->info.url[0] == '\0')
        return SL_OK;
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("nothing-to-send", .code = "not-ready"),
                      _("there is nothing to send to '%s' now\n"
                        "  to see what is missing, run: safelight setup"),
                      name);
}

/* ---- Composing the message in the recipient's language ---- */

static void add_paragraph(struct sl_checklist_report *report, enum sl_checklist_language language,
                          enum sl_message which)
{
    const size_t used = strlen(report->message);

    (void)snprintf(report->message + used, sizeof report->message - used, "%s%s",
                   used > 0 ? "\n\n" : "", sl_message_text(which, language));
}

static void compose_person_message(struct sl_checklist_cmd *cmd,
                                   const struct sl_checklist_person *person,
                                   enum sl_outgoing_file outgoing)
{
    static const enum sl_message main_part[] = {
        [SL_OUTGOING_TRUSTEE_PAGE] = SL_MESSAGE_ASK_TRUSTEE,
        [SL_OUTGOING_APP] = SL_MESSAGE_ASK_EDITOR,
        [SL_OUTGOING_INVITATION] = SL_MESSAGE_INVITE_TRUSTEE,
        [SL_OUTGOING_REQUEST] = SL_MESSAGE_REQUEST,
        [SL_OUTGOING_ANSWERS] = SL_MESSAGE_ANSWERS,
        [SL_OUTGOING_KIT] = SL_MESSAGE_KIT,
        [SL_OUTGOING_DEPOSIT] = SL_MESSAGE_DEPOSIT_TRUSTEE,
    };
    const bool is_invitation = outgoing == SL_OUTGOING_INVITATION,
               is_editor = person->role == SL_CHECKLIST_EDITOR;

    if (!person->has_contact &&
        !sl_view_is_all_zero((struct sl_view){ person->rejected_key, sizeof person->rejected_key }))
        add_paragraph(cmd->report, person->language, SL_MESSAGE_NEW_KEY);
    if (cmd->list->restarts > 0 && (is_invitation || outgoing == SL_OUTGOING_KIT))
        add_paragraph(cmd->report, person->language, SL_MESSAGE_REPLACES);
    add_paragraph(cmd->report, person->language,
                  is_invitation && is_editor                     ? SL_MESSAGE_INVITE_EDITOR
                  : outgoing == SL_OUTGOING_DEPOSIT && is_editor ? SL_MESSAGE_DEPOSIT_DEPUTY
                                                                 : main_part[outgoing]);
    if (outgoing == SL_OUTGOING_APP && sl_checklist_is_trust(cmd->list))
        add_paragraph(cmd->report, person->language, SL_MESSAGE_HAS_KEY);
    if (is_invitation && is_editor && cmd->list->situation != SL_SITUATION_ALONE)
        add_paragraph(cmd->report, person->language, SL_MESSAGE_RETURN_REQUEST);
    if (is_invitation && !is_editor && sl_checklist_can_forward_any_request(cmd))
        add_paragraph(cmd->report, person->language, SL_MESSAGE_WITH_REQUEST);
    if ((is_invitation || outgoing == SL_OUTGOING_REQUEST) && !is_editor &&
        sl_checklist_is_trust(cmd->list))
        add_paragraph(cmd->report, person->language, SL_MESSAGE_REHEARSAL);
}

/* ---- Writing the file that is attached to the message ---- */

static sl_rc append_ready_editor_requests(const struct sl_checklist_cmd *cmd, struct sl_buf *file,
                                          struct sl_err *err)
{
    for (size_t i = 0; i < cmd->list->person_count; i++) {
        const struct sl_checklist_person *person = &cmd->list->people[i];
        const struct sl_view request = { person->progress.request, person->progress.request_bytes };
        if (sl_checklist_can_forward_request(cmd, person))
            SL_TRY(sl_request_file_write(&cmd->prod.vault->journal_recipient, request, NULL, file,
                                         err));
    }
    return SL_OK;
}

static sl_rc write_file_to_send(struct sl_checklist_cmd *cmd, const struct recipient *to,
                                struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(FILE_MAX);
    const char *out = cmd->job->out;

    if (to->outgoing == SL_OUTGOING_TRUSTEE_PAGE)
        return sl_trustee_page_write(cmd->sl, out, &(struct sl_trustee_page){ 0 }, err);
    if (to->outgoing == SL_OUTGOING_APP)
        return sl_app_page_write(cmd->sl, out, &(struct sl_app_page){ 0 }, err);
    if (to->person == NULL || to->outgoing == SL_OUTGOING_KIT)
        return sl_fail(err, SL_E_USAGE,
                       _("the checklist has only a message for '%s', and no file: leave out --out"),
                       cmd->job->subject);
    if (to->outgoing == SL_OUTGOING_INVITATION)
        SL_TRY(sl_setup_file_read(cmd->home, sl_checklist_file_names_of(cmd, to->person).invitation,
                                  &file, err));
    const bool is_deposit = to->outgoing == SL_OUTGOING_DEPOSIT;
    if (to->person->role == SL_CHECKLIST_TRUSTEE && !is_deposit)
        SL_TRY(append_ready_editor_requests(cmd, &file, err));
    for (size_t i = 0;
         (is_deposit || to->outgoing == SL_OUTGOING_ANSWERS) && i < cmd->list->answer_count; i++)
        SL_TRY(sl_armor_text_write(
            SL_ARMOR_TEXT_ANSWER,
            (struct sl_view){ cmd->list->answers[i].bytes, SL_CHECKLIST_ANSWER_BYTES }, &file,
            err));
    return is_deposit ? sl_checklist_write_deposit_file(cmd, sl_buf_view(&file), err)
                      : sl_file_write_new(cmd->sl, out, sl_buf_view(&file), err);
}

sl_rc sl_checklist_write_message(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    struct recipient to;

    SL_TRY(plan_message(cmd, &to, err));
    if (to.person != NULL)
        compose_person_message(cmd, to.person, to.outgoing);
    else
        add_paragraph(cmd->report, to.keeper->language, SL_MESSAGE_ASK_KEEPER);
    return cmd->job->out != NULL ? write_file_to_send(cmd, &to, err) : SL_OK;
}

sl_rc sl_checklist_mark_sent(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    const struct sl_checklist_tally tally = sl_checklist_count_trustees(cmd->list);
    struct recipient to;

    SL_TRY(plan_message(cmd, &to, err));
    if (to.person == NULL) {
        to.keeper->asked = true;
        return SL_OK;
    }
    struct sl_checklist_progress *progress = &to.person->progress;
    to.person->asked = true;
    progress->sent |= to.outgoing == SL_OUTGOING_INVITATION || to.outgoing == SL_OUTGOING_KIT;
    progress->equipped |= to.outgoing == SL_OUTGOING_DEPOSIT;
    progress->forwarded |=
        to.person->role == SL_CHECKLIST_TRUSTEE
            ? sl_checklist_can_forward_any_request(cmd)
            : to.outgoing == SL_OUTGOING_ANSWERS && tally.answered >= tally.quorum;
    return SL_OK;
}
