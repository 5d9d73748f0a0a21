/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Imports the editors' requests and the trustees' replies. Acceptances go into the journal.
 * Requests and answers only pass through: an answer is encrypted to the editor, so the
 * administrator sees neither who wrote it nor whether it is an approval.
 */
#include <stdio.h>
#include <string.h>

#include "checklist/internal.h"
#include "quorum/request_file.h"

/* ---- Importing an editor's request to unlock a locker ---- */

void sl_checklist_reset_trustee_answers(struct sl_checklist *list)
{
    for (size_t i = 0; i < list->person_count; i++)
        if (list->people[i].role == SL_CHECKLIST_TRUSTEE)
            list->people[i].progress.forwarded = list->people[i].progress.answered = false;
}

static sl_rc fail_cannot_forward(const struct sl_checklist_person *person, struct sl_err *err)
{
    return sl_fail_as(err, SL_E_REFUSED, SL_CODE("other-request"),
                      _("the checklist forwards one request for each editor, for a locker from "
                        "the setup\n"
                        "  '%s' can send this request to the trustees directly"),
                      person->name);
}

static sl_rc store_request(struct sl_checklist_cmd *cmd, struct sl_view bytes, struct sl_err *err)
{
    const struct sl_vault *v = cmd->prod.vault;
    struct sl_request r, earlier;

    if (bytes.len > SL_REQUEST_BYTES_MAX || sl_request_read_and_verify(bytes, &r, NULL) != SL_OK)
        return sl_checklist_fail_damaged_file(err);
    struct sl_checklist_person *person = sl_checklist_find_key_owner(cmd->list, r.requester);
    if (!sl_constant_time_equal(r.production, v->production, sizeof v->production) ||
        person == NULL || person->role != SL_CHECKLIST_EDITOR)
        return sl_checklist_fail_foreign_file(err);
    struct sl_checklist_progress *progress = &person->progress;
    if (progress->revoked)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("sender-revoked", .code = "rejected-key"),
                          _("this request is signed with the revoked key of '%s'"), person->name);
    const bool has_earlier =
        sl_request_read_and_verify((struct sl_view){ progress->request, progress->request_bytes },
                                   &earlier, NULL) == SL_OK;
    if (has_earlier && sl_constant_time_equal(earlier.hash, r.hash, sizeof r.hash)) {
        sl_checklist_add_import_to_report(cmd, "request", person->name, true);
        return SL_OK;
    }
    if (sl_request_check_not_expired(&r, sl_members_unix_time(cmd->sl), err) != SL_OK)
        return sl_set_error_kind(err, SL_E_REFUSED, "expired");
    /* Only one locker's request is forwarded. The call confirmed the editor on that day only, and
     * somebody who steals the key later must not get the administrator to vouch for more. */
    const int locker = sl_vault_find_locker_by_id(v, &r.locker, r.locker_epoch);
    if (locker < 0 || v->later[locker].is_later || progress->forwarded ||
        (has_earlier && !sl_id_equal(&earlier.locker, &r.locker)))
        return fail_cannot_forward(person, err);
    memcpy(progress->request, bytes.at, bytes.len);
    progress->request_bytes = bytes.len;
    progress->accepted = true;
    progress->equipped &= !sl_checklist_is_trust(cmd->list);
    if (progress->confirmed)
        sl_checklist_reset_trustee_answers(cmd->list);
    sl_checklist_add_import_to_report(cmd, "request", person->name, false);
    return SL_OK;
}

sl_rc sl_checklist_import_request(struct sl_checklist_cmd *cmd, struct sl_view bytes,
                                  struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) request = sl_buf_upto(SL_ARMOR_TEXT_MAX);

    if (!cmd->list->created)
        return sl_checklist_fail_foreign_file(err);
    const sl_rc rc =
        sl_request_file_open(cmd->prod.vault->journal_identity, bytes, &request, NULL, err);
    if (rc == SL_E_REFUSED)
        return sl_checklist_fail_foreign_file(err);
    SL_TRY(rc == SL_E_BROKEN ? sl_checklist_fail_damaged_file(err) : rc);
    return store_request(cmd, sl_buf_view(&request), err);
}

/* ---- Writing the trustees' acceptances to the journal ---- */

static bool can_administrator_decrypt(const struct sl_vault *v, struct sl_view text)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_ARMOR_TEXT_MAX);
    struct sl_age_identity *const keys[] = { v->person, v->journal_identity };

    return sl_age_decrypt(text, keys, 2, &plain, NULL) == SL_OK;
}

/* The arguments for `acks`: one in-memory file for each text that the administrator can decrypt. */
struct acceptance_files {
    size_t count;
    char paths[SL_ARMOR_TEXTS_MAX][16];
    const char *path_list[SL_ARMOR_TEXTS_MAX];
    struct sl_buf texts[SL_ARMOR_TEXTS_MAX];
    struct sl_memory_file files[SL_ARMOR_TEXTS_MAX + 1];
    struct sl_ack_imported results[SL_ARMOR_TEXTS_MAX];
    bool for_admin[SL_ARMOR_TEXTS_MAX]; /* indexed by the text's position in the imported file */
};

static void acceptance_files_clear(struct acceptance_files *acks)
{
    for (size_t i = 0; i < acks->count; i++)
        sl_buf_clear(&acks->texts[i]);
}

static sl_rc add_acceptance_as_memory_file(struct acceptance_files *acks, struct sl_view text,
                                           struct sl_err *err)
{
    const size_t i = acks->count++;

    acks->texts[i] = sl_buf_upto(SL_ARMOR_TEXT_MAX);
    SL_TRY(sl_armor_text_write(SL_ARMOR_TEXT_ANSWER, text, &acks->texts[i], err));
    (void)snprintf(acks->paths[i], sizeof acks->paths[i], "text %u", (unsigned)i + 1);
    acks->path_list[i] = acks->paths[i];
    acks->files[i] =
        (struct sl_memory_file){ .path = acks->paths[i], .bytes = sl_buf_view(&acks->texts[i]) };
    return SL_OK;
}

static sl_rc write_acceptances_to_journal(struct sl_checklist_cmd *cmd,
                                          struct acceptance_files *acks, struct sl_err *err)
{
    SL_AUTO_CLEAR(memory_files) registered = sl_memory_files_register(cmd->sl, acks->files);
    const sl_rc rc = sl_import_acknowledgements(registered.sl, &cmd->at, acks->path_list,
                                                acks->count, acks->results, err);

    return rc == SL_E_REFUSED && cmd->journal != NULL ? sl_checklist_fail_foreign_file(err) : rc;
}

/* ---- Storing the trustees' encrypted answers, to forward them to the editor ---- */

/* `from` is the trustee whose acceptance precedes this answer in the file, or NULL if there is
 * none. */
static sl_rc store_trustee_answer(struct sl_checklist_cmd *cmd, struct sl_view text,
                                  struct sl_checklist_person *from, struct sl_err *err)
{
    struct sl_checklist *list = cmd->list;
    bool any_request = false;

    for (size_t i = 0; i < list->answer_count; i++)
        if (memcmp(list->answers[i].bytes, text.at, text.len) == 0) {
            sl_checklist_add_import_to_report(cmd, "answer", list->answers[i].trustee, true);
            return SL_OK;
        }
    for (size_t i = 0; i < list->person_count; i++)
        any_request |= list->people[i].progress.request_bytes > 0;
    if (!any_request)
        return sl_checklist_fail_foreign_file(err);
    if (from == NULL && cmd->job->owner == NULL)
        return sl_checklist_fail_unknown_sender(cmd, "answer", err);
    if (from == NULL)
        from = sl_checklist_find_person(list, cmd->job->owner);
    if (from == NULL || from->role != SL_CHECKLIST_TRUSTEE)
        return sl_checklist_fail_no_row(from != NULL ? from->name : cmd->job->owner, err);
    if (list->answer_count == SL_CHECKLIST_ANSWERS_MAX)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("limit-reached", .code = "too-many"),
                          _("a checklist holds at most %u answers: send this one to the editor "
                            "yourself"),
                          SL_CHECKLIST_ANSWERS_MAX);
    memcpy(list->answers[list->answer_count].trustee, from->name, sizeof from->name);
    memcpy(list->answers[list->answer_count++].bytes, text.at, text.len);
    from->progress.forwarded = from->progress.answered = true;
    /* She cannot read the answers, so this may be the approval that her deputy still lacks. */
    for (size_t i = 0; sl_checklist_is_trust(list) && i < list->person_count; i++)
        if (list->people[i].role == SL_CHECKLIST_EDITOR && list->trust.receipt[0] == '\0')
            list->people[i].progress.equipped = false;
    sl_checklist_add_import_to_report(cmd, "answer", from->name, false);
    return SL_OK;
}

sl_rc sl_checklist_import_replies(struct sl_checklist_cmd *cmd, const struct sl_buf *texts,
                                  size_t count, struct sl_err *err)
{
    __attribute__((cleanup(acceptance_files_clear))) struct acceptance_files acks = { 0 };
    struct sl_checklist_person *from = NULL;

    if (!cmd->list->created)
        return sl_checklist_fail_foreign_file(err);
    for (size_t i = 0; i < count; i++) {
        acks.for_admin[i] = can_administrator_decrypt(cmd->prod.vault, sl_buf_view(&texts[i]));
        if (acks.for_admin[i])
            SL_TRY(add_acceptance_as_memory_file(&acks, sl_buf_view(&texts[i]), err));
        else if (texts[i].len != SL_CHECKLIST_ANSWER_BYTES)
            /* A text of another size is no answer, but part of an acceptance for another
             * administrator. */
            return sl_checklist_fail_foreign_file(err);
    }
    if (acks.count > 0)
        SL_TRY(write_acceptances_to_journal(cmd, &acks, err));
    for (size_t i = 0, next = 0; i < count; i++) {
        if (!acks.for_admin[i]) {
            SL_TRY(store_trustee_answer(cmd, sl_buf_view(&texts[i]), from, err));
            continue;
        }
        const struct sl_ack_imported *ack = &acks.results[next++];
        from = sl_checklist_find_person(cmd->list, ack->alias);
        if (from != NULL)
            from->progress.accepted |= ack->accepted;
        sl_checklist_add_import_to_report(cmd, "acceptance", ack->alias, ack->known);
    }
    return SL_OK;
}
