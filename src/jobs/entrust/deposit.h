/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a key folder stores of a deposit, and the receipt for it (docs/format/trust.md).
 */
#pragma once

#include "format/contact.h"
#include "production/production.h"
#include "quorum/locker_key.h"

#define SL_REHEARSAL_LOCKER "rehearsal" /* It has no content. */

/* Files beside the trust's keepers (home/trust.h). */
#define SL_DEPOSIT_BACKUP "backup"
#define SL_DEPOSIT_FILM   "film"

#define SL_DEPOSIT_INVITATION_MAX (2 * (size_t)SL_INVITATION_MAX) /* with its armor */

struct sl_deposit {
    uint8_t film[SL_PRODUCTION_BYTES];
    struct sl_buf backup;
    struct sl_locker_key key; /* the administrator's identity, encrypted to the trustees */
};
void sl_deposit_clear(struct sl_deposit *deposit);

/* Reads the film's id and the backup. SL_E_MISSING: they are not stored. The caller clears *ret. */
sl_rc sl_deposit_read_files(const struct sl_production *trust, struct sl_deposit *ret,
                            struct sl_err *err);
/* Also reads and verifies the encrypted key, and that more trustees have accepted than it needs. */
sl_rc sl_deposit_load(struct sl_production *trust, struct sl_journal *j, struct sl_deposit *ret,
                      struct sl_err *err);
sl_rc sl_deposit_compute_receipt(const struct sl_deposit *deposit,
                                 const uint8_t deputy[SL_SIGN_PUBLIC_BYTES], char ret[SL_CODE_TEXT],
                                 struct sl_err *err);
