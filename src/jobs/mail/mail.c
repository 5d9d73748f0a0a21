/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Makes and opens journal files, and writes reply files. carry.c stores a reply at the
 * keepers.
 */
#include <safelight.h>

#include <assert.h>
#include <string.h>

#include "base/amount.h"
#include "base/message.h"
#include "crypto/verification_code.h"
#include "journal/answered.h"
#include "journal/disk_sets.h"
#include "journal/mail.h"
#include "journal/remembered.h"
#include "journal/rollback_check.h"
#include "keeper_changes/cancelled_keepers.h"
#include "keeper_changes/received.h"
#include "lockers/quorum.h"
#include "members/identity.h"
#include "open_production/mail_copy.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"
#include "user_files/files.h"

/* Nearly every mail server accepts an attachment of this size. */
#define ATTACHMENT_BYTES_MAX 5000000u

static void set_verification_code(const uint8_t digest[SL_SHA256_BYTES], struct sl_mail_report *ret)
{
    sl_verification_code_compute("mail", (struct sl_view){ digest, SL_SHA256_BYTES }, ret->code);
}

static sl_rc write_mail_file(struct sl *sl, const struct sl_vault *v, const char *out,
                             const struct sl_buf *content, struct sl_mail_report *ret,
                             struct sl_err *err)
{
    uint8_t digest[SL_SHA256_BYTES];

    SL_TRY(sl_mail_file_sign_encrypt_write(sl, out, v, sl_buf_view(content), digest, &ret->bytes,
                                           err));
    set_verification_code(digest, ret);
    if (ret->bytes > ATTACHMENT_BYTES_MAX)
        sl_warn(sl, SL_TAG("mail-too-large"),
                _("the file has %s, which some mail servers do not accept"),
                sl_amount_format_bytes(ret->bytes).text);
    return SL_OK;
}

/* ---- making a journal file ---- */

static void count_reachable_keepers(struct sl *sl, const struct sl_journal *j,
                                    struct sl_mail_report *ret)
{
    const uint32_t counted =
        sl_session_slot_mask(j->keeper_count) & ~(j->vault->lost | sl_disk_sets_uncounted(j));

    ret->keepers = (unsigned)__builtin_popcount(counted);
    ret->answered = (unsigned)__builtin_popcount(counted & sl_disk_sets_answering_keepers(j));
    if (ret->answered < ret->keepers)
        sl_warn(sl, SL_TAG("news-may-be-missing"),
                _("only %u of %u keepers answered: the file lacks any entries that only the others "
                  "have"),
                ret->answered, ret->keepers);
}

sl_rc sl_mail_make(struct sl *sl, const struct sl_key_location *at, const char *out,
                   struct sl_mail_report *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_CLEAR(mail_writer) w = { 0 };
    struct sl_mail_header header = { .kind = SL_MAIL_JOURNAL,
                                     .created_at = sl_members_unix_time(sl) };
    struct sl_mail_report report = { .made = header.created_at };
    struct sl_journal_mail_counts counts = { 0 };

    SL_TRY(sl_file_must_be_new(sl, out, err));
    SL_TRY(sl_production_open_requiring_role(sl, at, 0, &prod, err));
    sl_received_allow_reading_copies(sl, &prod, SL_RECEIVED_ALWAYS);
    /* A motion that was proposed from a mailed journal is only in the spool. */
    sl_received_settings_of(prod.vault)->takes_spooled = true;
    SL_TRY(sl_production_sync_journal(sl, &prod, false, &j, err));
    if (sl_production_is_own_key_revoked(prod.vault, j)) {
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("key-revoked", .code = "mail-revoked"),
            _("the key of this key folder is revoked, so nobody would open its file"));
    }
    memcpy(header.production, prod.vault->production, sizeof header.production);
    report.missing = header.missing = j->missing;
    report.newest = sl_journal_newest_entry_time(j, NULL, header.created_at);
    count_reachable_keepers(sl, j, &report);
    SL_TRY(sl_mail_writer_begin(&w, &header, err));
    SL_TRY(sl_journal_export_to_mail(j, &prod.reporter, &w, &counts, err));
    report.entries = counts.entries;
    if (counts.omitted > 0)
        sl_warn(sl, SL_TAG("journal-untrusted"),
                _("untrusted entries that were left out to keep the file small: %ju"),
                (uintmax_t)counts.omitted);
    SL_TRY(write_mail_file(sl, prod.vault, out, &w.content, &report, err));
    *ret = report;
    return SL_OK;
}

/* ---- importing a journal file ---- */

static sl_rc inspect_mail_file(struct sl *sl, const struct sl_production *prod,
                               const struct sl_mail *file, struct sl_journal **j,
                               struct sl_mail_report *ret, struct sl_err *err)
{
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];
    size_t added = 0;

    SL_TRY(sl_mail_load_journal_with_file(prod, file, ret->sender, &added, j, err));
    sl_sign_get_public_key(&prod->vault->sign_key, own_key);
    set_verification_code(file->digest, ret);
    ret->made = file->header.created_at;
    ret->newest = sl_journal_newest_entry_time(*j, own_key, sl_members_unix_time(sl));
    ret->entries = file->count;
    ret->added = added;
    /* The sender may know of missing entries that nothing in the file refers to, so the larger
     * count is used. */
    ret->missing = file->header.missing > (*j)->missing ? file->header.missing : (*j)->missing;
    return sl_journal_io_status(*j, err);
}

sl_rc sl_mail_open(struct sl *sl, const struct sl_mail_open *job, struct sl_mail_report *ret,
                   struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_CLEAR(mail) file = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_mail_report report = { 0 };

    SL_TRY(sl_production_open_requiring_role(sl, &job->at, 0, &prod, err));
    SL_TRY(sl_mail_file_load(sl, job->in, prod.vault, SL_MAIL_JOURNAL, &file, err));
    SL_TRY(inspect_mail_file(sl, &prod, &file, &j, &report, err));
    *ret = report;
    /* MAIL-8: a file is refused if known entries would be missing, unless the user accepts that. */
    if (report.missing > 0 && !job->incomplete) {
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("journal-file-outdated", .code = "mail-incomplete"),
            _("this file lacks journal entries that are known to exist (%ju), and they "
              "may revoke a key or pass a motion: nothing was saved\n"
              "  ask another person for a new file, made with up-to-date keepers\n"
              "  if the others confirm that these entries are lost, add --incomplete"),
            (uintmax_t)report.missing);
    }
    if (job->dry_run)
        return SL_OK;
    if (job->confirm != NULL)
        SL_TRY(job->confirm(job->ctx, &report, err));
    SL_TRY(sl_mail_copy_update(&prod, &file, j->missing, err));
    sl_remembered_save_control_entries(j, prod.home, &prod.reporter);
    SL_TRY(sl_cancelled_keepers_update(sl, &prod, j, NULL, err));
    /* A reachable keeper is preferred to the imported copy of the journal. Recording these entries
     * as seen lets later commands notice a keeper that lacks them. */
    return sl_rollback_reconcile(j, prod.home, &prod.reporter, err);
}

/* ---- writing a reply file ---- */

sl_rc sl_mail_reply(struct sl *sl, const struct sl_key_location *at, const char *out,
                    struct sl_mail_report *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_CLEAR(mail) reply = { 0 };
    struct sl_mail_report report = { .made = sl_members_unix_time(sl) };
    bool has_unsent_rolls = false;

    SL_TRY(sl_file_must_be_new(sl, out, err));
    SL_TRY(sl_production_open_requiring_role(sl, at, 0, &prod, err));
    SL_TRY(sl_mail_build_reply_from_spool(&prod, report.made, &reply, &has_unsent_rolls, err));
    if (has_unsent_rolls)
        sl_warn(sl, SL_TAG("data-waiting"),
                _("footage is waiting in this key folder, and a reply file does not contain it\n"
                  "  connect the keepers, and run: safelight send"));
    if (reply.count == 0) {
        return sl_fail_as(
            err, SL_E_MISSING, SL_TAG("nothing-to-send", .code = "mail-nothing"),
            _("there is nothing to reply: no answer or request is waiting in this key "
              "folder"));
    }
    report.entries = reply.count;
    SL_TRY(write_mail_file(sl, prod.vault, out, &reply.content, &report, err));
    *ret = report;
    return SL_OK;
}

/* ---- deleting the imported journal file, and reporting where the journal comes from ---- */

sl_rc sl_mail_forget(struct sl *sl, const struct sl_key_location *at, bool *had_copy,
                     struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };

    SL_TRY(sl_production_open_requiring_role(sl, at, 0, &prod, err));
    sl_rc rc = sl_mail_copy_delete(&prod, err);
    if (rc != SL_OK && rc != SL_E_MISSING)
        return rc;
    *had_copy = rc == SL_OK;
    return SL_OK;
}

static sl_rc count_unsent_entries(const struct sl_production *prod, uint64_t *ret,
                                  struct sl_err *err)
{
    SL_AUTO_CLEAR(mail) outbox = { 0 }, copy = { 0 }, merged = { 0 };
    size_t only_in_outbox = 0;

    SL_TRY(sl_mail_build_reply_from_spool(prod, 0, &outbox, NULL, err));
    SL_TRY(sl_mail_copy_read(prod, &copy, err));
    SL_TRY(sl_mail_merge(&outbox, &copy, &merged, &only_in_outbox, err));
    *ret = only_in_outbox;
    return SL_OK;
}

static sl_rc detect_journal_source(struct sl *sl, struct sl_production *prod,
                                   struct sl_mail_state *ret, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];
    struct sl_err cause = { 0 };

    prod->control_only = true;
    sl_rc rc = sl_production_sync_journal_or_mail(sl, prod, &j, &cause);
    if (rc == SL_E_RETRY) {
        ret->source =
            strcmp(cause.kind, "mail-outdated") == 0 ? SL_MAIL_FROM_OUTDATED : SL_MAIL_FROM_NOWHERE;
        return SL_OK;
    }
    if (rc != SL_OK) {
        (void)sl_fail_from(err, rc, &cause);
        return sl_set_error_kind(err, rc, cause.kind);
    }
    sl_sign_get_public_key(&prod->vault->sign_key, own_key);
    ret->source = sl_journal_is_from_mail(j)           ? SL_MAIL_FROM_COPY
                  : sl_journal_is_only_from_parcels(j) ? SL_MAIL_FROM_PARCELS
                                                       : SL_MAIL_FROM_KEEPERS;
    ret->newest = sl_journal_newest_entry_time(j, own_key, sl_members_unix_time(sl));
    return sl_journal_io_status(j, err);
}

static sl_rc describe_membership(const struct sl_vault *v, struct sl_mail_state *ret,
                                 struct sl_err *err)
{
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];
    struct sl_quorum q;
    size_t count = 0;
    const struct sl_trustee_info *trustees = sl_vault_current_trustees(v, &count);

    static_assert(sizeof ret->trustees / sizeof *ret->trustees >= SL_TRUSTEES_MAX,
                  "the result has space for every trustee");
    ret->role = v->role == SL_ROLE_ADMIN     ? "maker"
                : v->role == SL_ROLE_TRUSTEE ? "trustee"
                                             : "member";
    sl_sign_get_public_key(&v->sign_key, own_key);
    sl_verification_code_compute("key", (struct sl_view){ own_key, sizeof own_key }, ret->key_code);
    if (v->quorum_bytes == 0)
        return SL_OK;
    SL_TRY(sl_quorum_load_current(v, &q, err));
    ret->quorum = q.need;
    ret->trustee_count = (unsigned)count;
    for (size_t i = 0; i < count; i++)
        memcpy(ret->trustees[i], trustees[i].alias, sizeof trustees[i].alias);
    return SL_OK;
}

sl_rc sl_mail_state(struct sl *sl, const struct sl_key_location *at, struct sl_mail_state *ret,
                    struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    struct sl_mail_state state = { 0 };

    SL_TRY(sl_production_open_requiring_role(sl, at, 0, &prod, err));
    SL_TRY(detect_journal_source(sl, &prod, &state, err));
    if (state.source != SL_MAIL_FROM_KEEPERS && sl_received_is_any_copy_available(sl, &prod))
        state.disks_needed = prod.vault->need + 1u;
    /* If the keepers answered, loading the journal has just sent the waiting entries to them. What
     * is stored in a received copy reaches the others in a journal file, and not in a reply. */
    if (state.source != SL_MAIL_FROM_KEEPERS && state.source != SL_MAIL_FROM_PARCELS)
        SL_TRY(count_unsent_entries(&prod, &state.waiting, err));
    SL_TRY(describe_membership(prod.vault, &state, err));
    *ret = state;
    return SL_OK;
}
