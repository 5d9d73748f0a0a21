/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides what is to be done next for each row of the checklist, and when enough calls were made.
 */
#include "checklist/internal.h"

struct sl_checklist_tally sl_checklist_count_trustees(const struct sl_checklist *list)
{
    struct sl_checklist_tally tally = { 0 };

    for (size_t i = 0; i < list->person_count; i++) {
        const struct sl_checklist_progress *progress = &list->people[i].progress;
        if (list->people[i].role != SL_CHECKLIST_TRUSTEE)
            continue;
        tally.total++;
        tally.confirmed += progress->confirmed ? 1 : 0;
        tally.accepted += progress->accepted ? 1 : 0;
        tally.answered += progress->answered ? 1 : 0;
        tally.verified += progress->confirmed && progress->accepted ? 1 : 0;
    }
    if (list->situation == SL_SITUATION_TRUSTEES)
        tally.quorum = list->quorum > 0 ? list->quorum : tally.total < 2 ? 2 : tally.total / 2 + 1;
    else
        tally.quorum = list->situation == SL_SITUATION_ABROAD ? 1 : 0;
    return tally;
}

/* A trustee whose code was not confirmed on a call may be an impostor. So the unconfirmed trustees
 * must be fewer than a quorum, and their acceptances do not count. If all are confirmed, `kit`
 * counts the acceptances by itself. */
bool sl_checklist_enough_trustees_confirmed(const struct sl_checklist *list)
{
    const struct sl_checklist_tally tally = sl_checklist_count_trustees(list);

    return tally.confirmed == tally.total ||
           (tally.total - tally.confirmed < tally.quorum && tally.verified >= tally.quorum);
}

/* The administrator vouches for a forwarded request, so its key must be confirmed first. */
bool sl_checklist_can_forward_request(const struct sl_checklist_cmd *cmd,
                                      const struct sl_checklist_person *person)
{
    const struct sl_checklist_progress *progress = &person->progress;
    struct sl_request r;

    return progress->confirmed && !progress->revoked && progress->request_bytes > 0 &&
           sl_request_read_and_verify(
               (struct sl_view){ progress->request, progress->request_bytes }, &r, NULL) == SL_OK &&
           sl_request_check_not_expired(&r, sl_members_unix_time(cmd->sl), NULL) == SL_OK;
}

struct editor_summary {
    bool ready;    /* a request can go to the trustees */
    bool waiting;  /* the editor of such a request has not been sent the answers */
    bool expected; /* an editor has not made a request yet */
};

static struct editor_summary summarise_editor_requests(const struct sl_checklist_cmd *cmd)
{
    struct editor_summary summary = { 0 };

    for (size_t i = 0; i < cmd->list->person_count; i++) {
        const struct sl_checklist_person *person = &cmd->list->people[i];
        if (person->role != SL_CHECKLIST_EDITOR || person->progress.revoked)
            continue;
        const bool ready = sl_checklist_can_forward_request(cmd, person);
        summary.ready |= ready;
        summary.waiting |= ready && !person->progress.forwarded;
        summary.expected |= !ready && !person->progress.forwarded;
    }
    return summary;
}

bool sl_checklist_can_forward_any_request(const struct sl_checklist_cmd *cmd)
{
    return summarise_editor_requests(cmd).ready;
}

static const char *next_step_for_trustee(const struct sl_checklist_cmd *cmd,
                                         const struct sl_checklist_progress *progress)
{
    if (!progress->accepted)
        return "wait-acceptance";
    if (progress->answered || !summarise_editor_requests(cmd).waiting)
        return "done";
    return progress->forwarded ? "wait-answer" : "send-request";
}

static const char *next_step_for_editor(const struct sl_checklist_cmd *cmd,
                                        const struct sl_checklist_person *person)
{
    const struct sl_checklist_tally tally = sl_checklist_count_trustees(cmd->list);

    if (tally.quorum == 0)
        return person->progress.equipped ? "done" : "wait-create";
    if (person->progress.forwarded)
        return "done";
    if (person->progress.request_bytes > 0 && tally.answered >= tally.quorum)
        return sl_checklist_is_trust(cmd->list) ? "done" : "send-answers";
    return sl_checklist_can_forward_request(cmd, person) ? "wait-answers" : "wait-request";
}

static const char *next_step_for_kit_user(const struct sl_checklist *list,
                                          const struct sl_checklist_progress *progress)
{
    const struct sl_checklist_tally tally = sl_checklist_count_trustees(list);

    if (progress->equipped)
        return progress->sent ? "done" : "send-kit";
    return list->hold_lifted && tally.accepted >= tally.quorum ? "make-kit" : "wait-kit";
}

/* A new request of the deputy comes first, because the file brings him its answers. */
static bool is_deposit_file_ready(const struct sl_checklist *list)
{
    const struct sl_checklist_tally tally = sl_checklist_count_trustees(list);

    return sl_checklist_is_deposited(list) && tally.answered >= tally.quorum;
}

const char *sl_checklist_person_next_step(const struct sl_checklist_cmd *cmd,
                                          const struct sl_checklist_person *person)
{
    const struct sl_checklist_progress *progress = &person->progress;
    const bool trustee = person->role == SL_CHECKLIST_TRUSTEE;

    if (cmd->list->compromised)
        return "restart";
    if (person->role == SL_CHECKLIST_KIT_USER)
        return next_step_for_kit_user(cmd->list, progress);
    if (progress->revoked)
        return "revoked";
    if (!person->has_contact)
        return person->asked ? "wait-contact" : "ask";
    if (progress->invitation_code[0] == '\0')
        return "wait-create";
    if (!progress->sent && !progress->accepted)
        return trustee && summarise_editor_requests(cmd).expected ? "wait-editor"
                                                                  : "send-invitation";
    if (!progress->confirmed)
        return "call";
    if (is_deposit_file_ready(cmd->list))
        return progress->equipped ? "done" : "send-deposit";
    return trustee ? next_step_for_trustee(cmd, progress) : next_step_for_editor(cmd, person);
}

const char *sl_checklist_keeper_next_step(const struct sl_checklist_keeper *k)
{
    if (k->info.url[0] == '\0')
        return k->asked ? "wait-invitation" : "ask";
    return k->exposed ? "credentials" : "done";
}

enum sl_outgoing_file sl_checklist_file_to_send(const struct sl_checklist_cmd *cmd,
                                                const struct sl_checklist_person *person)
{
    const struct sl_checklist_progress *progress = &person->progress;
    const bool trustee = person->role == SL_CHECKLIST_TRUSTEE;

    if (cmd->list->compromised || progress->revoked)
        return SL_OUTGOING_NONE;
    if (person->role == SL_CHECKLIST_KIT_USER)
        return progress->equipped ? SL_OUTGOING_KIT : SL_OUTGOING_NONE;
    if (!person->has_contact)
        return trustee ? SL_OUTGOING_TRUSTEE_PAGE : SL_OUTGOING_APP;
    if (!progress->accepted)
        return progress->invitation_code[0] != '\0' ? SL_OUTGOING_INVITATION : SL_OUTGOING_NONE;
    if (is_deposit_file_ready(cmd->list))
        return SL_OUTGOING_DEPOSIT;
    if (trustee)
        return summarise_editor_requests(cmd).ready ? SL_OUTGOING_REQUEST : SL_OUTGOING_NONE;
    return !sl_checklist_is_trust(cmd->list) && progress->confirmed && cmd->list->answer_count > 0
               ? SL_OUTGOING_ANSWERS
               : SL_OUTGOING_NONE;
}
