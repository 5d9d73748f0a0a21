/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The decrypted names under a joint letter, and each person's answer when asked to confirm. Names
 * are held in memory only. Answers are stored in the home (docs/format/joint.md) and not with the
 * names, where the collector could forge a confirmation.
 */
#pragma once

#include <safelight.h>

#include "production/production.h"
#include "publish/joint_letter_count.h"
#include "signing/duplicate_names.h"

#define SL_SIGNER_ID_BYTES 6u

struct sl_joint_signer {
    struct sl_joint_line line;
    uint8_t id[SL_SIGNER_ID_BYTES];
    enum sl_joint_answer saved_answer; /* as stored in the home */
    bool given_as_argument;            /* given on this run's command line */
    struct sl_duplicate_traits traits;
    struct sl_buf text; /* name and contact details, each followed by NUL */
};
struct sl_joint_signers { /* sorted by name */
    const struct sl_production *prod;
    uint8_t letter_hash[SL_SHA256_BYTES];
    struct sl_joint_signer *at;
    size_t count;
};
/* Decrypts the names in `collected` with that locker's key, and sets `strange` and `repeated` in
 * *result. Warns about each name that cannot be decrypted. *ret borrows `prod`. The caller clears
 * *ret, also after a failure. */
sl_rc sl_joint_signers_decrypt(struct sl *sl, const struct sl_production *prod, int locker,
                               const struct sl_joint_letter_file *letter,
                               const struct sl_joint_collection *collected,
                               struct sl_joint_signers *ret, struct sl_joint_named *result,
                               struct sl_err *err);
void sl_joint_signers_clear(struct sl_joint_signers *signers);

/* Stores the answers that differ from those in the home. Answers of people whose files are not
 * currently in the folder are kept. */
sl_rc sl_joint_save_signer_confirmations(const struct sl_joint_signers *signers,
                                         struct sl_err *err);
