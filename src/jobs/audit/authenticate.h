/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks a pack or an entry for a forgery by decrypting it, if no spare copy can confirm it
 * (REPAIR-4). The plaintext is discarded.
 */
#pragma once

#include "audit/internal.h"

enum sl_authenticity {
    SL_AUTHENTICITY_UNKNOWN, /* this key folder cannot decrypt it */
    SL_AUTHENTIC,
    SL_FORGED,
};

/* Returns whether this key folder can decrypt the packs of a session. */
bool sl_authenticate_reads_session(const struct sl_journal *j, size_t session);
/* Decrypts all of a pack from the k shards in check->fetched. Any worker may call it. */
sl_rc sl_authenticate_pack(struct audit *audit, const struct pack_check *check,
                           enum sl_authenticity *ret, struct sl_err *err);

/* Returns whether sl_authenticate_entry() is sure to have an answer. */
bool sl_authenticate_reads_entry(const struct sl_journal_entry *e);
/* Checks the copy that sl_journal_reencrypt_entry() reads. */
sl_rc sl_authenticate_entry(struct sl_journal *j, const struct sl_journal_entry *e,
                            enum sl_authenticity *ret, struct sl_err *err);
