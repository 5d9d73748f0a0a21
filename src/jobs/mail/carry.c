/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Carries a reply file to the keepers. Each keeper receives exactly the bytes that wait for it in
 * the author's spool, so the author, or a second carrier, can send them again without a conflict.
 */
#include <safelight.h>

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/verification_code.h"
#include "entry_writing/entry_writer.h"
#include "journal/answered.h"
#include "journal/roles.h"
#include "keeper_changes/received.h"
#include "open_production/mail_copy.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"

/* New entries are limited, because each takes 64 KiB at every keeper. */
#define NEW_ENTRIES_MAX 1024u

struct sl_mail_carrier {
    struct sl_production prod;
    struct sl_mail reply;
    struct sl_journal *journal;
    struct sl_entry_writer *writer;
    struct sl_session session; /* session of the entry that was verified last */
    struct sl_entry_record record;
    bool *is_new; /* for each entry of the reply: no keeper has it yet */
};

static void sl_mail_carrier_clear(struct sl_mail_carrier *carrier)
{
    free(carrier->is_new);
    sl_wipe(&carrier->session, sizeof carrier->session);
    sl_entry_writer_free(carrier->writer);
    sl_journal_free(carrier->journal);
    sl_mail_clear(&carrier->reply);
    sl_production_clear(&carrier->prod);
}

static sl_rc fail_invalid_reply(struct sl_err *err)
{
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("may-be-forged", .code = "mail-invalid"),
                      _("this reply file contains an entry that Safelight would not put in one: "
                        "nothing was stored\n"
                        "  call the person who should have sent it"));
}

static sl_rc verify_reply_entry(struct sl_mail_carrier *carrier, size_t index, struct sl_err *err)
{
    const struct sl_mail_entry *e = &carrier->reply.entries[index];

    return sl_mail_verify_entry(&carrier->reply, e, index > 0 ? e - 1 : NULL, &carrier->record,
                                &carrier->session, err);
}

/* Sets *ret if no keeper has the entry. Fails if the journal has a different entry with the same
 * number, because storing both would make the session untrusted. */
static sl_rc is_entry_new(const struct sl_mail_carrier *carrier, const struct sl_mail_entry *e,
                          bool *ret, struct sl_err *err)
{
    const struct sl_journal *j = carrier->journal;
    uint8_t hash[SL_SHA256_BYTES];

    *ret = true;
    for (size_t i = 0; i < j->session_count; i++) {
        const struct sl_journal_session s = sl_journal_session_at(j, i);
        if (memcmp(s.block_hash, e->block, sizeof s.block_hash) != 0)
            continue;
        const size_t index = sl_journal_entry_index(j, i, carrier->record.number);
        if (index == j->entry_count)
            break;
        const struct sl_journal_entry stored = sl_journal_entry_at(j, index);
        SL_TRY(sl_journal_entry_hash(j, &stored, hash, err));
        *ret = false;
        return memcmp(hash, e->hash, sizeof hash) == 0 ? SL_OK : fail_invalid_reply(err);
    }
    return SL_OK;
}

/* MAIL-10: every entry of the reply is checked before any is stored. */
static sl_rc screen_reply_entries(struct sl_mail_carrier *carrier, uint64_t *added,
                                  struct sl_err *err)
{
    carrier->is_new = calloc(carrier->reply.count + 1, sizeof *carrier->is_new);
    SL_TRY(sl_check_alloc(carrier->is_new, err));
    for (size_t i = 0; i < carrier->reply.count; i++) {
        const struct sl_entry_record previous = carrier->record;
        SL_TRY(verify_reply_entry(carrier, i, err));
        const int cmp = memcmp(previous.session, carrier->record.session, sizeof previous.session);
        if ((i > 0 && (cmp > 0 || (cmp == 0 && previous.number >= carrier->record.number))) ||
            !sl_constant_time_equal(carrier->session.author, carrier->reply.sender,
                                    sizeof carrier->reply.sender) ||
            sl_mail_is_offload_entry_kind(carrier->record.kind))
            return fail_invalid_reply(err);
        SL_TRY(is_entry_new(carrier, &carrier->reply.entries[i], &carrier->is_new[i], err));
        *added += carrier->is_new[i] ? 1 : 0;
    }
    return *added > NEW_ENTRIES_MAX ? fail_invalid_reply(err)
                                    : sl_journal_io_status(carrier->journal, err);
}

static sl_rc rebuild_entry_for_each_keeper(const struct sl_mail_carrier *carrier,
                                           const struct sl_mail_entry *e,
                                           const struct sl_name_key *name_key,
                                           struct sl_encrypted_entry *out,
                                           uint32_t *skipped_keepers, struct sl_err *err)
{
    const struct sl_vault *v = carrier->prod.vault;

    out->count = v->keeper_count;
    out->copies = calloc(out->count, SL_STORED_ENTRY_BYTES);
    SL_TRY(sl_check_alloc(out->copies, err));
    for (size_t i = 0; i < out->count; i++) {
        const struct sl_id *keeper = &v->keepers[i].id;
        sl_object_derive_name(name_key, SL_OBJECT_ENTRY, keeper, carrier->record.number, 0, 0,
                              &out->names[i]);
        sl_rc rc = sl_mail_rebuild_stored_entry(e, keeper, v->journal_identity,
                                                out->copies + i * SL_STORED_ENTRY_BYTES, err);
        /* The reply has no copy for a keeper that its author does not know yet. */
        if (rc == SL_E_MISSING)
            *skipped_keepers |= 1u << i;
        else
            SL_TRY(rc);
    }
    return SL_OK;
}

static sl_rc forward_reply_entry(struct sl_mail_carrier *carrier, size_t index, struct sl_err *err)
{
    SL_AUTO_CLEAR(encrypted_entry) out = { 0 };
    struct sl_name_key name_key = { 0 };
    uint32_t absent_keepers = 0;

    SL_TRY(verify_reply_entry(carrier, index, err));
    SL_TRY(sl_secret_copy(
        (struct sl_view){ carrier->session.name_key, sizeof carrier->session.name_key },
        &name_key.bytes, err));
    sl_rc rc = rebuild_entry_for_each_keeper(carrier, &carrier->reply.entries[index], &name_key,
                                             &out, &absent_keepers, err);
    sl_secret_free(name_key.bytes);
    SL_TRY(rc);
    if ((size_t)__builtin_popcount(absent_keepers) == out.count)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("file-for-other"),
                          _("this reply file was made for other keepers than this key folder has\n"
                            "  give it to somebody who has the production's earlier keepers"));
    return sl_entry_writer_queue_forwarded(carrier->writer, &out, absent_keepers, err);
}

static sl_rc store_new_entries(struct sl *sl, struct sl_mail_carrier *carrier, struct sl_err *err)
{
    SL_TRY(sl_entry_writer_open(sl, carrier->prod.home, carrier->prod.vault, NULL, true,
                                &carrier->writer, err));
    for (size_t i = 0; i < carrier->reply.count; i++)
        if (carrier->is_new[i])
            SL_TRY(forward_reply_entry(carrier, i, err));
    SL_TRY(sl_entry_writer_commit_to_spool(carrier->writer, err));
    SL_TRY(sl_entry_writer_send(carrier->writer, err));
    return sl_entry_writer_check_delivered(carrier->writer, err);
}

/* Many commands read no received copy. So the key folder learns now what the reply decides, such as
 * its owner's appointment. */
static sl_rc read_reply_in_received_copy(struct sl *sl, struct sl_mail_carrier *carrier,
                                         struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;

    if (!sl_journal_is_only_from_parcels(carrier->journal))
        return SL_OK;
    return sl_production_sync_journal(sl, &carrier->prod, false, &j, err);
}

sl_rc sl_mail_carry(struct sl *sl, const struct sl_key_location *at, const char *in,
                    struct sl_mail_report *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(mail_carrier) carrier = { 0 };
    struct sl_mail_report report = { 0 };

    SL_TRY(sl_production_open_requiring_role(sl, at, 0, &carrier.prod, err));
    SL_TRY(sl_mail_file_load(sl, in, carrier.prod.vault, SL_MAIL_REPLY, &carrier.reply, err));
    carrier.prod.control_only = true;
    sl_received_allow_reading_copies(sl, &carrier.prod, SL_RECEIVED_IF_AWAY);
    SL_TRY(sl_production_sync_journal(sl, &carrier.prod, false, &carrier.journal, err));
    SL_TRY(sl_mail_check_sender(carrier.journal, &carrier.reply, report.sender, err));
    SL_TRY(screen_reply_entries(&carrier, &report.added, err));
    if (report.added > 0) {
        SL_TRY(store_new_entries(sl, &carrier, err));
        sl_entry_writer_free(SL_TAKE(carrier.writer));
        SL_TRY(read_reply_in_received_copy(sl, &carrier, err));
    }
    sl_verification_code_compute(
        "mail", (struct sl_view){ carrier.reply.digest, sizeof carrier.reply.digest }, report.code);
    report.made = carrier.reply.header.created_at;
    report.entries = carrier.reply.count;
    *ret = report;
    return SL_OK;
}
