/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Describes the checklist for the command's output.
 */
#include <stdio.h>
#include <string.h>

#include "checklist/internal.h"
#include "crypto/verification_code.h"
#include "keeper/keeper.h"
#include "members/home_copies.h"
#include "members/setup.h"

static const struct {
    const char *kind;
    bool is_personal; /* the file's name then has a number for the person, or their name */
    const char *file;
} OUTGOING_FILES[] = {
    [SL_OUTGOING_NONE] = { "", false, "" },
    [SL_OUTGOING_TRUSTEE_PAGE] = { "trustee-page", false, "safelight.html" },
    [SL_OUTGOING_APP] = { "app", false, "app.html" },
    [SL_OUTGOING_INVITATION] = { "invitation", true, "-invitation.txt" },
    [SL_OUTGOING_REQUEST] = { "request", true, "-request.txt" },
    [SL_OUTGOING_ANSWERS] = { "answers", true, "-answers.txt" },
    [SL_OUTGOING_KIT] = { "kit", true, ".kit" },
    [SL_OUTGOING_DEPOSIT] = { "deposit", true, ".bin" },
};

/* Mail providers and the list of downloads see a file's name, so the screens use the numbered one.
 * The number is not the row's, which changes when another row is removed. A file that replaces
 * another has a new one, because a browser would leave the old file under the old name. */
static void name_outgoing_file(const struct sl_checklist *list,
                               const struct sl_checklist_person *person,
                               enum sl_outgoing_file outgoing, struct sl_checklist_person_row *row)
{
    const uint8_t *id = person->file_id.bytes;
    const unsigned version = list->restarts * 1000u +
                             (outgoing == SL_OUTGOING_DEPOSIT ? (unsigned)list->answer_count : 0);
    const unsigned number =
        100000u + ((unsigned)(id[0] << 16 | id[1] << 8 | id[2]) + version) % 900000u;
    const bool is_personal = OUTGOING_FILES[outgoing].is_personal;
    const char *file = OUTGOING_FILES[outgoing].file;

    (void)snprintf(row->file_name, sizeof row->file_name, "%s%s", is_personal ? person->name : "",
                   file);
    if (is_personal)
        (void)snprintf(row->numbered_file_name, sizeof row->numbered_file_name, "%s-%u%s",
                       OUTGOING_FILES[outgoing].kind, number, strrchr(file, '.'));
    else
        (void)snprintf(row->numbered_file_name, sizeof row->numbered_file_name, "%s", file);
}

static void describe_request(const struct sl_checklist_cmd *cmd,
                             const struct sl_checklist_person *person,
                             struct sl_checklist_person_row *row)
{
    const struct sl_view bytes = { person->progress.request, person->progress.request_bytes };
    struct sl_request r;

    if (bytes.len == 0 || sl_request_read_and_verify(bytes, &r, NULL) != SL_OK)
        return;
    const int locker = sl_vault_find_locker_by_id(cmd->prod.vault, &r.locker, r.locker_epoch);
    if (locker >= 0)
        memcpy(row->request_locker, cmd->prod.vault->lockers[locker].alias, SL_ALIAS_MAX + 1);
    /* Hide the code of an unconfirmed or expired request, so that nobody reads it to a trustee. */
    if (sl_checklist_can_forward_request(cmd, person))
        sl_verification_code_compute("request", bytes, row->request_code);
    row->answers = sl_checklist_count_trustees(cmd->list).answered;
}

static sl_rc describe_person(const struct sl_checklist_cmd *cmd,
                             const struct sl_checklist_person *person,
                             struct sl_checklist_person_row *row, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) contact = sl_buf_upto(SL_CONTACT_BYTES_MAX);
    const enum sl_outgoing_file outgoing = sl_checklist_file_to_send(cmd, person);

    *row =
        (struct sl_checklist_person_row){ .role = sl_checklist_role_names[person->role],
                                          .language = sl_checklist_language_names[person->language],
                                          .next_step = sl_checklist_person_next_step(cmd, person),
                                          .file_to_send = OUTGOING_FILES[outgoing].kind,
                                          .has_contact = person->has_contact,
                                          .confirmed = person->progress.confirmed,
                                          .accepted = person->progress.accepted,
                                          .answered = person->progress.answered };
    memcpy(row->name, person->name, sizeof person->name);
    memcpy(row->invitation_code, person->progress.invitation_code, sizeof row->invitation_code);
    name_outgoing_file(cmd->list, person, outgoing, row);
    if (!person->has_contact)
        return SL_OK;
    SL_TRY(sl_contact_file_write(&person->contact, &contact, err));
    sl_verification_code_compute("card", sl_buf_view(&contact), row->contact_code);
    memcpy(row->contact_name, person->contact.name, sizeof row->contact_name);
    describe_request(cmd, person, row);
    return SL_OK;
}

static void describe_keeper(const struct sl_checklist_keeper *k,
                            struct sl_checklist_keeper_row *row)
{
    (void)snprintf(row->name, sizeof row->name, "%s", k->info.alias);
    (void)snprintf(row->address, sizeof row->address, "%s", k->info.url);
    (void)snprintf(row->labels, sizeof row->labels, "%s", k->info.labels);
    row->language = sl_checklist_language_names[k->language];
    row->next_step = sl_checklist_keeper_next_step(k);
    row->remote = k->info.url[0] == '\0' || sl_keeper_is_server_url(k->info.url);
}

static void list_missing_for_create(const struct sl_checklist *list,
                                    struct sl_checklist_report *report)
{
    const char **next = report->create_missing;
    bool all_have_address = true, all_have_contact = true;

    for (size_t i = 0; i < list->keeper_count; i++)
        all_have_address &= list->keepers[i].info.url[0] != '\0' && !list->keepers[i].exposed;
    for (size_t i = 0; i < list->person_count; i++)
        all_have_contact &=
            list->people[i].role != SL_CHECKLIST_TRUSTEE || list->people[i].has_contact;
    if (list->keeper_count - report->never_counted <= report->need)
        *next++ = "keepers";
    if (!all_have_address)
        *next++ = "keeper-address";
    /* There must be one more trustee than the quorum, or one arrest would lock the film for
     * ever. */
    if (report->trustees < report->quorum + (list->situation == SL_SITUATION_TRUSTEES ? 1 : 0))
        *next++ = "trustees";
    if (sl_checklist_is_trust(list) && sl_checklist_find_deputy(list) == NULL)
        *next++ = "deputy";
    if (!all_have_contact)
        *next++ = "contacts";
    *next = NULL;
}

static void list_missing_for_kit(const struct sl_checklist *list,
                                 struct sl_checklist_report *report)
{
    const struct sl_checklist_tally tally = sl_checklist_count_trustees(list);
    const char **next = report->kit_missing;

    if (!list->created || list->compromised) {
        *next++ = list->created ? "restart" : "production";
    } else {
        if (!list->hold_lifted &&
            (report->unconfirmed >= tally.quorum || tally.confirmed < tally.quorum ||
             tally.accepted >= tally.quorum))
            *next++ = "calls";
        if (tally.accepted < tally.quorum)
            *next++ = "acceptances";
    }
    *next = NULL;
}

static const char *setup_stage_name(const struct sl_checklist *list,
                                    const struct sl_checklist_report *report)
{
    bool done = report->kit_missing[0] == NULL && report->home_copied && report->phrase_saved;

    for (unsigned i = 0; i < report->person_count; i++)
        done &=
            strcmp(report->people[i].next_step, "done") == 0 || list->people[i].progress.revoked;
    return !list->created      ? "collecting"
           : list->compromised ? "compromised"
           : done              ? "done"
                               : "created";
}

sl_rc sl_checklist_fill_report(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    const struct sl_checklist *list = cmd->list;
    const struct sl_checklist_tally tally = sl_checklist_count_trustees(list);
    struct sl_checklist_report *report = cmd->report;
    uint8_t key[SL_SIGN_PUBLIC_BYTES];

    memcpy(report->production, list->production, sizeof report->production);
    memcpy(report->previous, list->previous, sizeof report->previous);
    memcpy(report->lockers, list->lockers, sizeof report->lockers);
    report->locker_count = (unsigned)list->locker_count;
    report->situation = sl_situation_names[list->situation];
    report->quorum = tally.quorum;
    report->trustees = tally.total;
    report->one_trustee_blocks = sl_setup_can_one_trustee_block(tally.quorum, tally.total);
    report->unconfirmed = tally.total - tally.confirmed;
    report->accepted = tally.accepted;
    report->restarts = list->restarts;
    report->need_chosen = list->need > 0;
    report->quorum_chosen = list->quorum > 0;
    report->journal_reachable = !list->unreachable;
    report->home_copied = list->created && sl_copies_was_home_copied(cmd->home, cmd->prod.vault);
    report->phrase_saved =
        list->created && sl_copies_can_recover_by_phrase(cmd->home, cmd->prod.vault);
    SL_TRY(sl_contact_derive_sign_public(cmd->me.person, key, err));
    sl_verification_code_compute("key", (struct sl_view){ key, sizeof key },
                                 report->administrator_code);
    for (report->person_count = 0; report->person_count < list->person_count;
         report->person_count++)
        SL_TRY(describe_person(cmd, &list->people[report->person_count],
                               &report->people[report->person_count], err));
    /* A trust's keepers are no disks, so nobody is shown them. */
    for (report->keeper_count = 0;
         !sl_checklist_is_trust(list) && report->keeper_count < list->keeper_count;
         report->keeper_count++)
        describe_keeper(&list->keepers[report->keeper_count],
                        &report->keepers[report->keeper_count]);
    report->need = list->need;
    if (sl_checklist_is_trust(list))
        sl_checklist_describe_trust(list, &report->trust);
    else
        SL_TRY(sl_checklist_assess_raids(cmd, err));
    if (!list->created)
        list_missing_for_create(list, report);
    list_missing_for_kit(list, report);
    report->stage = setup_stage_name(list, report);
    return SL_OK;
}
