/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Identifies what a file or a saved mail contains, so that the graphical interface can open the
 * right screen.
 */
#include <safelight.h>

#include "base/message.h"
#include "format/parcel.h"
#include "quorum/deposit_file.h"
#include "quorum/request_file.h"
#include "text/age_scan.h"
#include "text/text.h"
#include "trustees/trustee_history.h"
#include "user_files/files.h"
#include "user_files/incoming.h"

struct file_scan {
    struct sl_view file;
    sl_identified *callback;
    void *ctx;
    bool found, damaged;
};

static void report_identified_kind(struct file_scan *scan, const char *kind, const char *name)
{
    scan->found = true;
    scan->callback(scan->ctx, kind, name);
}

static sl_rc compute_id_of_request(struct sl_view bytes, char ret[SL_REQUEST_ID_TEXT])
{
    struct sl_request request;

    SL_TRY(sl_request_file_read_hash(bytes, request.hash, NULL));
    sl_history_request_hash_hex(&request, ret);
    return SL_OK;
}

static void report_armored_texts_of_kind(struct file_scan *scan, enum sl_armor_text_kind kind,
                                         const char *kind_name)
{
    for (size_t n = 0; n < SL_ARMOR_TEXTS_MAX; n++) {
        SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_ARMOR_TEXT_MAX);
        struct sl_contact_info contact = { 0 };
        char id[SL_REQUEST_ID_TEXT] = "";
        sl_rc rc = sl_armor_text_extract(kind, scan->file, n, &bytes, NULL);
        if (rc == SL_E_MISSING || rc == SL_E_USAGE)
            return;
        if (rc == SL_OK && kind == SL_ARMOR_TEXT_CONTACT)
            rc = sl_contact_file_parse(sl_buf_view(&bytes), &contact, NULL);
        if (rc == SL_OK && kind == SL_ARMOR_TEXT_REQUEST)
            rc = compute_id_of_request(sl_buf_view(&bytes), id);
        if (rc == SL_OK)
            report_identified_kind(scan, kind_name,
                                   kind == SL_ARMOR_TEXT_CONTACT ? contact.name
                                   : id[0] != '\0'               ? id
                                                                 : NULL);
        scan->damaged |= rc != SL_OK;
    }
}

/* The content of an age file is encrypted, so its kind is inferred from the header, which shows
 * whether it needs a passphrase or a key. */
static void report_age_file(struct file_scan *scan, const struct sl_age_scan_file *file)
{
    if (file->state != SL_AGE_SCAN_WHOLE)
        scan->damaged = true;
    else if (file->armored)
        report_identified_kind(scan, file->needs_passphrase ? "key-file" : "invitation", NULL);
    else
        report_identified_kind(scan, file->needs_passphrase ? "kit" : "encrypted", NULL);
}

sl_rc sl_identify_file(struct sl *sl, const char *path, sl_identified *callback, void *ctx,
                       struct sl_err *err)
{
    SL_AUTO_CLEAR(incoming) file = { 0 };
    SL_AUTO_CLEAR(age_scan) age = { 0 };
    SL_AUTO_CLEAR(buf) deposit = { 0 };
    SL_AUTO_FREE(secret) *invitation = NULL;

    sl_rc rc = sl_incoming_read(sl, path, SL_INCOMING_ANY, 0, &file, err);
    /* A parcel or a deposit is a tar file, so it was refused as an archive after it was read. */
    const enum sl_parcel_file_type type = sl_parcel_identify(file.bytes);
    if (type == SL_PARCEL_FILE_PARCEL || type == SL_PARCEL_FILE_NEWER) {
        callback(ctx, "parcel", NULL);
        return SL_OK;
    }
    SL_TRY(sl_deposit_file_extract(file.bytes, &deposit, err));
    if (deposit.len > 0) {
        callback(ctx, "deposit", NULL);
        return SL_OK;
    }
    SL_TRY(rc == SL_E_BROKEN ? sl_set_error_kind(err, SL_E_USAGE, "unknown-file") : rc);
    struct file_scan scan = { .file = file.bytes, .callback = callback, .ctx = ctx };
    SL_TRY(sl_age_scan_list(file.bytes, &age, err));
    /* Only the first is reported, because a trustee's key file has its invitation as a second. */
    const struct sl_age_scan_file *armored = sl_age_scan_first_armored(&age);
    if (armored != NULL)
        report_age_file(&scan, armored);
    report_armored_texts_of_kind(&scan, SL_ARMOR_TEXT_CONTACT, "contact");
    report_armored_texts_of_kind(&scan, SL_ARMOR_TEXT_REQUEST, "request");
    report_armored_texts_of_kind(&scan, SL_ARMOR_TEXT_ANSWER, "answer");
    for (size_t i = 0; i < age.count; i++)
        if (!age.files[i].armored && age.files[i].state != SL_AGE_SCAN_CONTAINER)
            report_age_file(&scan, &age.files[i]);
    rc = sl_text_find_keeper_invitation(scan.file, &invitation, NULL);
    if (rc == SL_OK || rc == SL_E_REFUSED)
        report_identified_kind(&scan, "keeper-invitation", NULL);
    if (scan.damaged || rc == SL_E_USAGE) {
        SL_TRY(sl_incoming_refuse_container(sl_printable(path).text, scan.file, err));
        if (armored != NULL && sl_age_scan_check(armored, err) != SL_OK)
            return sl_set_error_kind(err, SL_E_USAGE, "damaged");
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("file-damaged", .code = "damaged"),
                          _("the text was changed in transit: characters are missing or altered\n"
                            "  ask the sender to send it again as an attached file"));
    }
    sl_incoming_warn_of_container(sl, path, scan.file);
    if (scan.found)
        return SL_OK;
    return sl_fail_as(err, SL_E_USAGE, SL_TAG("wrong-file", .code = "unknown-file"),
                      _("Safelight recognises nothing in '%s'"), sl_printable(path).text);
}
