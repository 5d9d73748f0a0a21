/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight setup take`: imports a file or a saved mail that somebody sent back, and recognises
 * each item by its content. If one item is bad, the others are still saved before its error is
 * returned.
 */
#include <safelight.h>
#include <stdio.h>
#include <string.h>

#include "checklist/internal.h"
#include "text/age_scan.h"
#include "text/text.h"
#include "user_files/incoming.h"

void sl_checklist_add_import_to_report(struct sl_checklist_cmd *cmd, const char *kind,
                                       const char *name, bool already_known)
{
    struct sl_checklist_report *report = cmd->report;
    unsigned i = 0;

    while (i < report->imported_count && (strcmp(report->imported[i].kind, kind) != 0 ||
                                          strcmp(report->imported[i].name, name) != 0))
        i++;
    /* A mail may contain the same item twice, as text and as HTML. */
    if (i < report->imported_count) {
        report->imported[i].already_known &= already_known;
    } else if (i < SL_CHECKLIST_IMPORTED_MAX) {
        report->imported[report->imported_count++].kind = kind;
        report->imported[i].already_known = already_known;
        (void)snprintf(report->imported[i].name, sizeof report->imported[i].name, "%s", name);
    }
}

sl_rc sl_checklist_fail_unknown_sender(struct sl_checklist_cmd *cmd, const char *kind,
                                       struct sl_err *err)
{
    if (cmd->report->file_kind == NULL)
        cmd->report->file_kind = kind;
    return sl_fail_as(err, SL_E_USAGE, SL_CODE("whose-file"),
                      _("the file does not show to which row of the checklist it belongs\n"
                        "  say who sent it, with --for NAME"));
}

sl_rc sl_checklist_fail_damaged_file(struct sl_err *err)
{
    return sl_fail_as(err, SL_E_USAGE, SL_TAG("file-damaged", .code = "damaged"),
                      _("the file was cut off or altered on the way\n"
                        "  ask for it again, as an attachment"));
}

sl_rc sl_checklist_fail_foreign_file(struct sl_err *err)
{
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("file-for-other", .code = "foreign"),
                      _("the file belongs to another production or person, or to this setup "
                        "before a restart\n"
                        "  ask the sender to use the newest invitation"));
}

struct file_import {
    struct sl_checklist_cmd *cmd;
    struct sl_view file;
    struct sl_err first_error; /* its rc is SL_OK if nothing has failed */
};

static void keep_first_error_warn_of_rest(struct file_import *import, sl_rc rc,
                                          const struct sl_err *cause)
{
    if (rc == SL_OK ||
        (import->first_error.rc != SL_OK && strcmp(cause->text, import->first_error.text) == 0))
        return;
    if (import->first_error.rc != SL_OK) {
        sl_warn(import->cmd->sl, SL_CAUSE(cause), "%s", cause->text);
        return;
    }
    import->first_error = *cause;
    import->first_error.rc = rc;
}

static size_t extract_texts_of_kind(struct file_import *import, enum sl_armor_text_kind kind,
                                    struct sl_buf ret[SL_ARMOR_TEXTS_MAX])
{
    size_t count = 0;

    for (size_t i = 0; i < SL_ARMOR_TEXTS_MAX; i++) {
        struct sl_err cause = { 0 };
        ret[count] = sl_buf_upto(SL_ARMOR_TEXT_MAX);
        const sl_rc rc = sl_armor_text_extract(kind, import->file, i, &ret[count], &cause);
        if (rc == SL_OK) {
            count++;
            continue;
        }
        sl_buf_clear(&ret[count]);
        if (rc == SL_E_MISSING || rc == SL_E_USAGE) /* The file has no more texts of this kind. */
            break;
        keep_first_error_warn_of_rest(
            import, rc == SL_E_BROKEN ? sl_checklist_fail_damaged_file(&cause) : rc, &cause);
    }
    return count;
}

static void import_texts_of_kind(struct file_import *import, enum sl_armor_text_kind kind)
{
    struct sl_buf texts[SL_ARMOR_TEXTS_MAX];
    struct sl_err cause = { 0 };
    const size_t count = extract_texts_of_kind(import, kind, texts);

    if (kind == SL_ARMOR_TEXT_ANSWER && count > 0)
        keep_first_error_warn_of_rest(
            import, sl_checklist_import_replies(import->cmd, texts, count, &cause), &cause);
    for (size_t i = 0; i < count; i++) {
        if (kind == SL_ARMOR_TEXT_CONTACT)
            keep_first_error_warn_of_rest(import,
                                          sl_checklist_import_contact(import->cmd,
                                                                      sl_buf_view(&texts[i]),
                                                                      count == 1, &cause),
                                          &cause);
        else if (kind == SL_ARMOR_TEXT_REQUEST)
            keep_first_error_warn_of_rest(
                import, sl_checklist_import_request(import->cmd, sl_buf_view(&texts[i]), &cause),
                &cause);
        sl_buf_clear(&texts[i]);
    }
}

static sl_rc import_keeper_invitation(struct file_import *import, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *invitation = NULL;
    const sl_rc rc = sl_text_find_keeper_invitation(import->file, &invitation, err);

    if (rc != SL_OK)
        return rc == SL_E_MISSING ? SL_OK
               : rc == SL_E_USAGE ? sl_checklist_fail_damaged_file(err)
                                  : rc;
    return sl_checklist_import_keeper_invitation(import->cmd, sl_secret_expose(invitation), err);
}

/* A trustee who has a key folder may accept with a reply file of `safelight mail`. */
static sl_rc carry_reply_file_to_keepers(void *ctx, const struct sl_age_scan_file *file,
                                         struct sl_err *err)
{
    struct sl_checklist_cmd *cmd = ctx;
    const struct sl_memory_file files[] = { { .path = "reply", .bytes = file->bytes }, { 0 } };
    struct sl_mail_report result;

    if (!cmd->list->created || file->state == SL_AGE_SCAN_CONTAINER)
        return SL_OK;
    SL_AUTO_CLEAR(memory_files) registered = sl_memory_files_register(cmd->sl, files);
    SL_TRY(sl_mail_carry(registered.sl, &cmd->at, files[0].path, &result, err));
    sl_checklist_add_import_to_report(cmd, "reply", result.sender, result.added == 0);
    return sl_checklist_update_from_journal(cmd, err);
}

static sl_rc import_all_texts(struct sl_checklist_cmd *cmd, struct sl_view file, struct sl_err *err)
{
    struct file_import import = { .cmd = cmd, .file = file };
    const struct sl_age_scanner replies = { carry_reply_file_to_keepers, cmd, .binary_only = true };
    struct sl_err cause = { 0 };

    import_texts_of_kind(&import, SL_ARMOR_TEXT_CONTACT);
    import_texts_of_kind(&import, SL_ARMOR_TEXT_REQUEST);
    import_texts_of_kind(&import, SL_ARMOR_TEXT_ANSWER);
    keep_first_error_warn_of_rest(&import, import_keeper_invitation(&import, &cause), &cause);
    keep_first_error_warn_of_rest(&import, sl_age_scan_each(replies, file, &cause), &cause);
    SL_TRY(sl_checklist_commit(cmd, err));
    if (import.first_error.rc != SL_OK)
        return sl_fail_from(err, import.first_error.rc, &import.first_error);
    return SL_OK;
}

sl_rc sl_checklist_import_file(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    SL_AUTO_CLEAR(incoming) file = { 0 };

    SL_TRY(sl_checklist_check_not_compromised(cmd->list, err));
    sl_rc rc = sl_incoming_read(cmd->sl, cmd->job->subject, SL_INCOMING_ANY, 0, &file, err);
    if (rc == SL_E_BROKEN) /* The file is too large to be anything that setup expects. */
        rc = sl_set_error_kind(err, SL_E_USAGE, "unknown-file");
    SL_TRY(rc);
    if (file.bytes.len > 0)
        rc = import_all_texts(cmd, file.bytes, err);
    if (rc == SL_OK ? cmd->report->imported_count == 0
                    : err != NULL && strcmp(err->kind, "damaged") == 0)
        SL_TRY(sl_incoming_refuse_container(sl_printable(cmd->job->subject).text, file.bytes, err));
    sl_incoming_warn_of_container(cmd->sl, cmd->job->subject, file.bytes);
    if (rc != SL_OK || cmd->report->imported_count > 0)
        return rc;
    return sl_fail_as(err, SL_E_USAGE, SL_TAG("wrong-file", .code = "unknown-file"),
                      _("the file has no contact file, acceptance, request, answer or keeper's "
                        "invitation in it\n"
                        "  if somebody sent you their key file, they must make a new key"));
}
