/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Rollback detection. A home records how far every session of a known author had got when it last
 * read the journal. This record alone is enough to catch keepers that hide or roll back those
 * entries. It is the file seen/seen.age, encrypted to the journal key:
 *
 *   bytes    field
 *   8        magic: "SLSEEN", a newline and a zero byte
 *   4        version: 1
 *   4        number of sessions, at most 65536; in the order first seen
 *   32       production id
 *   72 each  session (32), number of entries (8, at least 1), hash of the last entry (32)
 *
 * An older copy, as on a machine restored from a snapshot, knows less and makes no false
 * accusation.
 *
 * For sessions whose newest entries are known only by name (load_control.c), seen/listed.age
 * records the number of entries. It has the same layout, with zero hashes.
 */
#pragma once

#include "base/reporter.h"
#include "home/home.h"
#include "journal/load.h"
#include "transfer/connector.h"

/* Beyond this limit, the oldest sessions of the authors with the most sessions are forgotten. */
#define SL_ROLLBACK_SESSIONS_MAX 65536u
#define SL_ROLLBACK_BYTES_MAX    (48u + 72u * SL_ROLLBACK_SESSIONS_MAX)

/* Adds to j->missing, and describes, the entries that this home saw before and no keeper returned.
 * Then it records the new entries in this journal. Nothing is forgotten or lowered, except beyond
 * the limit. A damaged record is renamed to seen/damaged.age, and one that cannot be saved is lost.
 * Both are reported through `reporter`, which may be NULL, and the journal remains valid. The only
 * failure is SL_E_SYSTEM, for a local error. */
sl_rc sl_rollback_reconcile(struct sl_journal *j, struct sl_home *home,
                            const struct sl_reporter *reporter, struct sl_err *err);

/* ---- the decrypted file, for tests and the fuzz target ---- */

struct sl_rollback_record { /* in each row, `number` is a count of entries */
    struct sl_session_head *rows;
    size_t count;
};
void sl_rollback_record_clear(struct sl_rollback_record *record);
sl_rc sl_rollback_record_write(const struct sl_rollback_record *record,
                               const uint8_t production[SL_PRODUCTION_BYTES], struct sl_buf *out,
                               struct sl_err *err);
/* Parses the file. Returns SL_E_BROKEN if it is malformed, and SL_E_REFUSED if it belongs to
 * another production. The caller clears *ret. */
sl_rc sl_rollback_record_read(struct sl_view in, const uint8_t production[SL_PRODUCTION_BYTES],
                              struct sl_rollback_record *ret, struct sl_err *err);
