/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keys of a recovery record (docs/format/recovery-record.md). They are derived from a person's
 * identity alone, so the recovery phrase and one keeper's folder are enough to find the record and
 * decrypt it.
 */
#pragma once

#include "base/own.h"
#include "crypto/age.h"
#include "crypto/secret.h"

#define SL_RECOVERY_RECORDS_MAX  16u /* per person */
#define SL_RECOVERY_ENTRY_NUMBER 1u  /* number of the record's entry, which has its own session */

struct sl_recovery_keys {
    struct sl_name_key name_key; /* name key of the session */
    struct sl_age_key file_key;  /* file key of the stored entry, the same at every keeper */
};
/* Derives the keys of recovery record `n` (below SL_RECOVERY_RECORDS_MAX). The caller clears *ret,
 * even after a failure. */
sl_rc sl_recovery_keys_derive(const struct sl_age_identity *person, uint8_t n,
                              struct sl_recovery_keys *ret, struct sl_err *err);
void sl_recovery_keys_clear(struct sl_recovery_keys *k);
