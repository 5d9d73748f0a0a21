/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The names under a joint letter once they are open, and what each person answered when they were
 * asked once more. Names lie in memory only. Answers lie in the home (docs/format/joint.md), and
 * not beside the names, where whoever collects could write a yes.
 */
#pragma once

#include <safelight/joint.h>

#include "desk/vault.h"
#include "people/joint_pile.h"
#include "voice/twins.h"

#define SL_SIGNER_ID_BYTES 6u

struct sl_joint_signer {
    struct sl_joint_line line;
    uint8_t id[SL_SIGNER_ID_BYTES];
    enum sl_joint_answer noted; /* in the home */
    bool named;                 /* by the words of this run */
    struct sl_traits traits;
    struct sl_buf text; /* name and reach, each with a NUL */
};
struct sl_joint_signers { /* sorted by name */
    const struct sl_vault_open *open;
    uint8_t letter[SL_SHA256_BYTES];
    struct sl_joint_signer *at;
    size_t count;
};
/* Open the pile with that locker; fills in `strange` and `repeated` of *named. What does not open
 * is told of. *ret borrows `o`; the caller clears it, also after a failure. */
sl_rc sl_joint_signers_open(struct sl *sl, const struct sl_vault_open *o, int locker,
                            const struct sl_pile_letter *letter, const struct sl_pile *pile,
                            struct sl_joint_signers *ret, struct sl_joint_named *named,
                            struct sl_err *err);
void sl_joint_signers_clear(struct sl_joint_signers *s);

/* Write down the answers that differ from those in the home. Those of people whose files do not lie
 * in the folder today stay. */
sl_rc sl_joint_answers_keep(const struct sl_joint_signers *s, struct sl_err *err);
