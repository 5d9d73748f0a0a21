/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decrypts packs and the bodies of entries, only to learn whether they are authentic.
 */
#include "audit/authenticate.h"

#include "format/field_writer.h"
#include "pack/pack.h"
#include "pipeline/threads.h"
#include "restore/restore.h"

/* Only a local error ends the repair. */
static sl_rc judge_decryption(sl_rc rc, const struct sl_err *cause, enum sl_authenticity *ret,
                              struct sl_err *err)
{
    if (rc == SL_E_SYSTEM)
        return sl_fail_from(err, rc, cause);
    *ret = rc == SL_OK ? SL_AUTHENTIC : rc == SL_E_BROKEN ? SL_FORGED : SL_AUTHENTICITY_UNKNOWN;
    return SL_OK;
}

/* ---- Packs ---- */

bool sl_authenticate_reads_session(const struct sl_journal *j, size_t session)
{
    struct sl_journal_entry e;

    for (struct sl_journal_walk walk = sl_journal_begin_session_walk(j, session);
         sl_journal_walk_next(&walk, &e);)
        if (e.kind == SL_ENTRY_PART && e.readable)
            return true;
    return false;
}

/* Finds the readable part that has the pack's age header. *ret points into *body. */
static sl_rc read_part_of_pack(struct sl_journal *j, const struct pack_check *check,
                               struct sl_buf *body, struct sl_part *ret, bool *found,
                               struct sl_err *err)
{
    const uint64_t number = check->pack.number;
    struct sl_journal_entry e;

    *found = false;
    for (struct sl_journal_walk walk = sl_journal_begin_session_walk(j, check->session);
         !*found && sl_journal_walk_next(&walk, &e);) {
        struct sl_part_fields fields;
        struct sl_err cause = { 0 };
        if (e.kind != SL_ENTRY_PART || !e.readable)
            continue;
        SL_TRY(sl_journal_part_fields(j, &e, &fields, err));
        if (number < fields.first_pack || number - fields.first_pack >= e.pack_count)
            continue;
        body->len = 0;
        const sl_rc rc = sl_journal_decrypt_part(j, &e, body, &cause);
        if (rc == SL_E_SYSTEM)
            return sl_fail_from(err, rc, &cause);
        *found = rc == SL_OK &&
                 sl_part_read(sl_buf_view(body), check->pack.session.need, ret, NULL) == SL_OK &&
                 sl_part_find_pack(ret, number) < ret->pack_count;
    }
    return sl_journal_io_status(j, err);
}

static sl_rc discard_plaintext(void *ctx, uint64_t offset, struct sl_view plain, struct sl_err *err)
{
    (void)ctx, (void)offset, (void)plain, (void)err;
    return SL_OK;
}

static sl_rc decrypt_whole_pack(const struct sl_vault *v, const struct pack_check *check,
                                const struct sl_part *part, struct sl_err *err)
{
    const unsigned need = check->pack.session.need;
    const struct sl_part_pack pack =
        sl_part_pack_at(part, sl_part_find_pack(part, check->pack.number));
    const struct sl_restore_pack description = { v, &check->pack.session, part, &pack };
    const uint8_t *from[SL_NEED_MAX];
    struct sl_shard_slices slices;
    SL_AUTO_FREE(pack_decryptor) *decryptor = NULL;

    for (unsigned i = 0; i < need; i++)
        from[i] = check->fetched.object[i] + SL_SHARD_HEADER_BYTES;
    SL_TRY(sl_restore_decryptor_for_shards(&description, check->fetched.number, from, &slices,
                                           &decryptor, err));
    return sl_pack_decrypt_range(decryptor, 0, sl_pack_content_bytes(need), discard_plaintext, NULL,
                                 err);
}

sl_rc sl_authenticate_pack(struct audit *audit, const struct pack_check *check,
                           enum sl_authenticity *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_err cause = { 0 };
    struct sl_part part;
    bool found = false;

    /* The journal has only one set of buffers and connections. */
    sl_mutex_lock(audit->mutex);
    const sl_rc rc = read_part_of_pack(audit->args->journal, check, &body, &part, &found, err);
    sl_mutex_unlock(audit->mutex);
    SL_TRY(rc);
    return judge_decryption(found ? decrypt_whole_pack(audit->args->vault, check, &part, &cause)
                                  : SL_E_REFUSED,
                            &cause, ret, err);
}

/* ---- Entries ---- */

static bool holds_bundle(const struct sl_journal_entry *e)
{
    return e->kind == SL_ENTRY_OPENED || e->kind == SL_ENTRY_BUNDLE;
}

bool sl_authenticate_reads_entry(const struct sl_journal_entry *e)
{
    return !e->has_body || holds_bundle(e) || (e->kind == SL_ENTRY_PART && e->readable);
}

/* Only a body with one recipient can be checked. Of several, a forger could have left out all but
 * this key. */
static struct sl_age_identity *find_sole_recipient(const struct sl_vault *v,
                                                   const struct sl_journal_entry *e)
{
    if (e->kind == SL_ENTRY_PART)
        return e->readable ? v->locker_identities[e->locker] : NULL;
    if (e->kind == SL_ENTRY_RECOVERY_RECORD || e->kind == SL_ENTRY_GRANT)
        return v->person;
    return holds_bundle(e) ? v->journal_identity : NULL;
}

sl_rc sl_authenticate_entry(struct sl_journal *j, const struct sl_journal_entry *e,
                            enum sl_authenticity *ret, struct sl_err *err)
{
    struct sl_age_identity *const identity = find_sole_recipient(j->vault, e);
    SL_AUTO_FREE(secret) *guarded = NULL; /* An entry holds session keys, and a grant a key too. */
    struct sl_session session = { 0 };
    struct sl_err cause = { 0 };
    struct sl_entry_record record;
    struct sl_stored_entry stored;

    /* The signature covers all of an entry that has no encrypted body. */
    if (!e->has_body || identity == NULL) {
        *ret = e->has_body ? SL_AUTHENTICITY_UNKNOWN : SL_AUTHENTIC;
        return SL_OK;
    }
    SL_TRY(sl_secret_new_zeroed((size_t)2 * SL_STORED_ENTRY_BYTES, &guarded, err));
    uint8_t *const memory = sl_secret_fill(guarded);
    struct sl_buf plain = sl_buf_fixed(memory, SL_STORED_ENTRY_BYTES);
    struct sl_buf body = sl_buf_fixed(memory + SL_STORED_ENTRY_BYTES, SL_STORED_ENTRY_BYTES);
    sl_rc rc = sl_journal_fetch_full_entry(j, e, &plain, &stored, &record, &session, &cause);
    sl_wipe(&session, sizeof session);
    if (rc == SL_E_BROKEN) /* The copy has disappeared since it was verified. */
        rc = SL_E_MISSING;
    if (rc == SL_OK)
        rc = sl_stored_entry_decrypt_body(&stored, &record, &identity, 1, &body, &cause);
    /* The recipient of a part or a bundle is known, so a body for any other is forged too. */
    if (rc == SL_E_REFUSED && sl_authenticate_reads_entry(e))
        rc = SL_E_BROKEN;
    return judge_decryption(rc, &cause, ret, err);
}
