/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decrypts one stored entry into guarded memory, verifies its signatures, and checks that it
 * belongs to this production.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"
#include "journal/internal.h"
#include "journal/second_copy.h"

sl_rc sl_journal_fetch_decrypted(struct sl_journal *j, struct sl_journal_keeper *k,
                                 const struct sl_object *name, uint8_t *stored,
                                 struct sl_buf *plain, struct decrypted_entry *ret,
                                 struct sl_err *err)
{
    sl_rc rc = sl_journal_get_entry_trying_duplicates(j, k->handle, name, stored, err);

    /* Retry once, because the error may be temporary, and a repair would then store the entry again
     * needlessly. */
    if (rc == SL_E_SYSTEM)
        rc = sl_keeper_get(k->handle, name, 0, SL_STORED_ENTRY_BYTES, stored, err);
    /* After a read error, such as a bad sector, the entry counts as missing at this keeper. The
     * keeper has not lied. */
    if (rc == SL_E_SYSTEM)
        return sl_fail(err, SL_E_MISSING, _("a journal entry cannot be read at this keeper"));
    SL_TRY(rc);
    return sl_journal_decrypt_verified_entry(j, stored, plain, ret, err);
}

/* Finds out whether the session's certificate and the entry's signature were already verified.
 * Every keeper's copy has the same signatures, and verifying them is most of the cost of reading an
 * entry. */
static sl_rc find_already_verified_signatures(const struct sl_journal *j,
                                              const struct decrypted_entry *decrypted,
                                              struct sl_verified_signatures *ret,
                                              struct sl_err *err)
{
    struct sl_entry_record r;

    *ret = (struct sl_verified_signatures){ 0 };
    if (sl_entry_record_read(
            (struct sl_view){ decrypted->stored.record_bytes, SL_ENTRY_RECORD_BYTES }, &r, NULL) !=
        SL_OK)
        return SL_OK;
    size_t session = sl_journal_session_by_block(j, r.session, decrypted->block_hash);
    if (session == j->session_count)
        return SL_OK;
    ret->session = true;
    return sl_journal_entry_has_hash(j, sl_journal_find_entry(j, session, r.number),
                                     decrypted->hash, &ret->record, err);
}

sl_rc sl_journal_decrypt_verified_entry(struct sl_journal *j, const uint8_t *bytes,
                                        struct sl_buf *plain, struct decrypted_entry *ret,
                                        struct sl_err *err)
{
    struct sl_age_identity *const journal_key[] = { j->vault->journal_identity };
    struct sl_view in = { bytes, SL_STORED_ENTRY_BYTES };
    struct sl_verified_signatures known;

    plain->len = 0;
    SL_TRY(sl_stored_entry_decrypt(in, journal_key, 1, plain, &ret->stored, err));
    sl_entry_record_hash(ret->stored.record_bytes, ret->stored.signature, ret->hash);
    sl_sha256_of(ret->stored.session, ret->block_hash);
    SL_TRY(find_already_verified_signatures(j, ret, &known, err));
    SL_TRY(sl_stored_entry_verify_except(&ret->stored, known, &ret->record, &ret->session, err));
    if (memcmp(ret->record.production, j->vault->production, SL_PRODUCTION_BYTES) != 0)
        return sl_fail(err, SL_E_REFUSED, _("this journal entry belongs to another production"));
    return SL_OK;
}

void sl_journal_wipe_plaintext(struct sl_journal_buffers *buffers)
{
    sl_wipe(buffers->plain.at, buffers->plain.len);
    buffers->plain.len = 0;
}

sl_rc sl_journal_buffers_init(struct sl_journal_buffers *ret, struct sl_err *err)
{
    SL_TRY(sl_secret_new_zeroed(SL_STORED_ENTRY_BYTES, &ret->guarded, err));
    ret->plain = sl_buf_fixed(sl_secret_fill(ret->guarded), SL_STORED_ENTRY_BYTES);
    ret->stored = malloc(SL_STORED_ENTRY_BYTES);
    return sl_check_alloc(ret->stored, err);
}

void sl_journal_buffers_clear(struct sl_journal_buffers *buffers)
{
    sl_secret_free(buffers->guarded);
    free(buffers->stored);
}

void sl_journal_clear_decrypted(struct decrypted_entry *decrypted)
{
    sl_wipe(&decrypted->session, sizeof decrypted->session);
}
