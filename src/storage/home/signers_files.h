/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The film-makers' signers files that this home has accepted: one VOICE.txt for each quorum that
 * issued one, indexed by the quorum's epoch. They are stored in the folder "asked"
 * (secret_files.h).
 */
#pragma once

#include "home/home.h"

/* maximum number of successive quorums whose signers files are kept */
#define SL_SIGNERS_FILES_MAX 64u

/* Used instead of an epoch, for another quorum's signers file that this home's trustee has signed
 * as the successor. */
#define SL_SIGNERS_FILES_NEXT UINT32_MAX

sl_rc sl_signers_files_store(struct sl_home *h, const struct sl_vault *v, uint32_t epoch,
                             struct sl_view file, struct sl_err *err);
/* SL_E_MISSING: this home has accepted none for this epoch. The caller owns *ret. */
sl_rc sl_signers_files_load(struct sl_home *h, const struct sl_vault *v, uint32_t epoch,
                            struct sl_secret **ret, struct sl_err *err);

/* Re-encrypts all stored signers files up to `last_epoch`, so that the home's `next_owner` can also
 * decrypt them. After an interrupted run they are readable whichever of the two keys the vault
 * has. */
sl_rc sl_signers_files_add_recipient(struct sl_home *h, const struct sl_vault *v,
                                     const struct sl_age_identity *next_owner, uint32_t last_epoch,
                                     struct sl_err *err);
