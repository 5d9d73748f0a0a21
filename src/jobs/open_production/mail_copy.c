/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads and writes mail files, keeps the home's copy of the journal, and loads the journal from
 * that copy when no keeper is reachable.
 */
#include "open_production/mail_copy.h"

#include <stdio.h>
#include <string.h>

#include "base/amount.h"
#include "base/message.h"
#include "home/seen_folder.h"
#include "journal/mail.h"
#include "journal/roles.h"
#include "user_files/files.h"
#include "user_files/incoming.h"

#define COPY_NAME "mail.age"
/* maximum size of a mail file, including the header and tags of its age encryption */
#define FILE_MAX  (SL_MAIL_PACKED_MAX + (64u << 10))

/* ---- Journal files and reply files ---- */

static sl_rc fail_damaged_file(const char *path, struct sl_err *err)
{
    return sl_fail_as(err, SL_E_USAGE, SL_TAG("wrong-file", .code = "mail-damaged"),
                      _("'%s' is not a journal file or a reply file, or it was damaged on the way\n"
                        "  ask for it to be sent again, as an attachment"),
                      sl_printable(path).text);
}

static sl_rc fail_other_production(const char *path, const struct sl_vault *v, struct sl_err *err)
{
    return sl_fail_as(
        err, SL_E_REFUSED, SL_TAG("file-for-other", .code = "mail-foreign"),
        _("'%s' is not a mail file of production '%s': it is encrypted to another key\n"
          "  check that you chose the right file and the right production"),
        sl_printable(path).text, v->alias);
}

static sl_rc fail_wrong_mail_kind(const char *path, enum sl_mail_kind actual, struct sl_err *err)
{
    (void)sl_fail_as(err, SL_E_USAGE, SL_TAG("wrong-file"),
                     actual == SL_MAIL_REPLY
                         ? _("'%s' is a reply file\n"
                             "  carry it to the keepers with: safelight mail carry")
                         : _("'%s' is a journal file, not a reply\n"
                             "  open it with: safelight mail open"),
                     sl_printable(path).text);
    return sl_set_error_kind(err, SL_E_USAGE,
                             actual == SL_MAIL_REPLY ? "mail-is-reply" : "mail-is-journal");
}

sl_rc sl_mail_file_load(struct sl *sl, const char *path, const struct sl_vault *v,
                        enum sl_mail_kind kind, struct sl_mail *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(incoming) file = { 0 };
    SL_AUTO_CLEAR(buf) attached = { 0 }, packed = sl_buf_upto(SL_MAIL_PACKED_MAX);
    SL_AUTO_CLEAR(mail) m = { 0 };

    sl_rc rc = sl_incoming_read(sl, path, SL_INCOMING_ENCRYPTED, 0, &file, err);
    if (rc != SL_OK)
        return rc == SL_E_BROKEN ? fail_damaged_file(path, err) : rc;
    SL_TRY(sl_incoming_extract_attachment(file.bytes, SL_INCOMING_ENCRYPTED, &attached, err));
    /* A mail file is a binary age file, encrypted to the journal key (MAIL-1). */
    rc = sl_age_decrypt(attached.len > 0 ? sl_buf_view(&attached) : file.bytes,
                        &v->journal_identity, 1, &packed, err);
    if (rc == SL_E_REFUSED)
        return fail_other_production(path, v, err);
    if (rc != SL_OK)
        return rc == SL_E_SYSTEM ? rc : fail_damaged_file(path, err);
    rc = sl_mail_decode_signed(sl_buf_view(&packed), &m, err);
    /* Keep the decoder's own message, which may say that the file's version is too new. */
    if (rc != SL_OK)
        return sl_note(err, rc, _("reading '%s'"), sl_printable(path).text);
    if (memcmp(m.header.production, v->production, sizeof v->production) != 0)
        return fail_other_production(path, v, err);
    if (m.header.kind != kind)
        return fail_wrong_mail_kind(path, m.header.kind, err);
    *ret = m;
    m = (struct sl_mail){ 0 };
    return SL_OK;
}

sl_rc sl_mail_file_sign_encrypt_write(struct sl *sl, const char *path, const struct sl_vault *v,
                                      struct sl_view content, uint8_t digest[SL_SHA256_BYTES],
                                      uint64_t *bytes, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(FILE_MAX), packed = sl_buf_upto(SL_MAIL_PACKED_MAX);

    SL_TRY(sl_mail_encode_signed(content, &v->sign_key, &packed, digest, err));
    SL_TRY(sl_age_encrypt(&v->journal_recipient, 1, sl_buf_view(&packed), &file, err));
    SL_TRY(sl_file_write_new(sl, path, sl_buf_view(&file), err));
    *bytes = file.len;
    return SL_OK;
}

/* The sender must be the administrator, a member or a trustee, with a key that is not revoked
 * (MAIL-4). */
sl_rc sl_mail_check_sender(const struct sl_journal *j, const struct sl_mail *file,
                           char alias[SL_ALIAS_MAX + 1], struct sl_err *err)
{
    const enum sl_role role = sl_journal_role_of(j, file->sender, alias);

    if (role == 0 || role == SL_ROLE_CAPTURE) {
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("may-be-forged", .code = "mail-stranger"),
            _("the sender of this file is not a member or trustee, as far as the journal "
              "shows: nothing was saved\n"
              "  call the person who should have sent it"));
    }
    if (!sl_journal_is_key_revoked(j, file->sender))
        return SL_OK;
    return sl_fail_as(
        err, SL_E_REFUSED, SL_TAG("sender-revoked", .code = "mail-revoked"),
        _("this file was made with the key of '%s', which is revoked: nothing was saved\n"
          "  somebody else may have that key: warn the others"),
        sl_printable(alias).text);
}

/* ---- Reading and saving the home's copy of the journal that came by mail ---- */

static sl_rc read_saved_journal_copy(const struct sl_seen_folder *f, struct sl_mail *ret,
                                     struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) packed = sl_buf_upto(SL_MAIL_PACKED_MAX);
    SL_AUTO_CLEAR(mail) copy = { 0 };
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    sl_sign_get_public_key(&f->vault->sign_key, own_key);
    sl_rc rc = sl_seen_folder_load(f, COPY_NAME, &packed, err);
    if (rc == SL_E_MISSING)
        return SL_OK;
    if (rc == SL_OK)
        rc = sl_mail_decode_signed(sl_buf_view(&packed), &copy, err);
    if (rc == SL_E_SYSTEM || rc == SL_E_RETRY)
        return rc;
    if (rc != SL_OK || !sl_constant_time_equal(copy.sender, own_key, sizeof own_key)) {
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("journal-copy-damaged", .code = "mail-bad-copy"),
            _("the copy of the journal in this key folder is damaged\n"
              "  delete it with `safelight mail forget`, and open a new journal file"));
    }
    *ret = copy;
    copy = (struct sl_mail){ 0 };
    return SL_OK;
}

sl_rc sl_mail_copy_read(const struct sl_production *prod, struct sl_mail *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(seen_folder) f = { 0 };

    sl_rc rc = sl_seen_folder_open(&f, prod->home, prod->vault, false, err);
    if (rc != SL_OK)
        return rc == SL_E_MISSING ? SL_OK : rc;
    return read_saved_journal_copy(&f, ret, err);
}

/* Entries are only ever added to the copy, so an old or incomplete journal file cannot remove any
 * (MAIL-7). */
sl_rc sl_mail_copy_update(const struct sl_production *prod, const struct sl_mail *file,
                          uint64_t accepted_missing_entries, struct sl_err *err)
{
    SL_AUTO_CLEAR(seen_folder) f = { 0 };
    SL_AUTO_CLEAR(mail) old = { 0 }, merged = { 0 };
    SL_AUTO_CLEAR(buf) packed = sl_buf_upto(SL_MAIL_PACKED_MAX);
    struct sl_mail new = *file; /* This shallow copy borrows the entries of `file`. */
    uint8_t digest[SL_SHA256_BYTES];

    new.header.missing = accepted_missing_entries;
    SL_TRY(sl_seen_folder_open(&f, prod->home, prod->vault, true, err));
    SL_TRY(sl_seen_folder_lock(&f, err));
    SL_TRY(read_saved_journal_copy(&f, &old, err));
    SL_TRY(sl_mail_merge(&new, &old, &merged, NULL, err));
    SL_TRY(sl_mail_encode_signed(sl_buf_view(&merged.content), &prod->vault->sign_key, &packed,
                                 digest, err));
    return sl_seen_folder_save(&f, COPY_NAME, sl_buf_view(&packed), err);
}

sl_rc sl_mail_copy_delete(const struct sl_production *prod, struct sl_err *err)
{
    SL_AUTO_CLEAR(seen_folder) f = { 0 };

    SL_TRY(sl_seen_folder_open(&f, prod->home, prod->vault, false, err));
    SL_TRY(sl_seen_folder_lock(&f, err));
    return sl_filestore_remove(f.store, COPY_NAME, err);
}

/* ---- Loading the journal from mailed entries instead of the keepers ---- */

sl_rc sl_mail_load_journal(const struct sl_production *prod, const struct sl_mail *entries,
                           struct sl_journal **ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(mail) own = { 0 }, all = { 0 };

    SL_TRY(sl_mail_build_reply_from_spool(prod, 0, &own, NULL, err));
    SL_TRY(sl_mail_merge(&own, entries, &all, NULL, err));
    return sl_journal_load_mail(sl_home_os(prod->home), prod->home, prod->vault, &all, ret, err);
}

sl_rc sl_mail_load_journal_with_file(const struct sl_production *prod, const struct sl_mail *file,
                                     char sender[SL_ALIAS_MAX + 1], size_t *added,
                                     struct sl_journal **ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(mail) copy = { 0 }, merged = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;

    SL_TRY(sl_mail_copy_read(prod, &copy, err));
    SL_TRY(sl_mail_merge(file, &copy, &merged, added, err));
    SL_TRY(sl_mail_load_journal(prod, &merged, &j, err));
    SL_TRY(sl_mail_check_sender(j, file, sender, err));
    *ret = SL_TAKE(j);
    return SL_OK;
}

static void report_using_mailed_journal(struct sl *sl, const struct sl_journal *j)
{
    const struct sl_os *os = sl_context_os(sl);
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];
    struct timespec now = { 0 };
    struct sl_utc day = { 0 };

    (void)os->clock(os->self, &now);
    sl_sign_get_public_key(&j->vault->sign_key, own_key);
    (void)sl_utc_from_unix(sl_journal_newest_entry_time(j, own_key, now.tv_sec), &day);
    sl_log(sl, SL_LEVEL_INFO,
           _("no keeper is reachable, so the journal that came by mail is used: its newest entry "
             "is from %04u-%02u-%02u\n"
             "  a key may have been revoked, or a motion passed, since then: ask before you "
             "approve"),
           day.year, day.month, day.day);
}

sl_rc sl_mail_load_saved_journal_as_fallback(struct sl *sl, const struct sl_production *prod,
                                             struct sl_journal **ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(mail) copy = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_err cause = { 0 };

    sl_rc rc = sl_mail_copy_read(prod, &copy, &cause);
    if (rc == SL_OK && copy.header.kind == 0)
        return sl_set_error_kind(err, SL_E_RETRY, "no-keeper");
    if (rc == SL_OK)
        rc = sl_mail_load_journal(prod, &copy, &j, &cause);
    if (rc != SL_OK) {
        (void)sl_fail_from(err, rc, &cause);
        return sl_set_error_kind(err, rc, cause.kind);
    }
    /* The copy is out of date once more entries are missing than the user accepted (MAIL-8). */
    if (j->missing > copy.header.missing) {
        return sl_fail_as(
            err, SL_E_RETRY, SL_TAG("journal-file-outdated", .code = "mail-outdated"),
            _("no keeper is reachable, and the journal that came by mail is out of date: "
              "this key folder has seen newer entries\n"
              "  connect a keeper, or ask for a new journal file: safelight mail open"));
    }
    report_using_mailed_journal(sl, j);
    *ret = SL_TAKE(j);
    return SL_OK;
}
