/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * New trustees have their own signers file, and the previous trustees sign it, so that anybody who
 * has the previous file can verify the new one (docs/format/signers.md, VOICE-14 to VOICE-16).
 */
#pragma once

#include "members/signers_state.h"

struct sl_signers_handover {     /* the signers files that a trustee's home knows */
    struct sl_signers_state own; /* of the quorum that this person is or was in */
    /* of the current quorum, if different; else quorum.count is 0 */
    struct sl_signers_state current;
    bool is_direct_successor; /* no other signers file came between the two */
};
/* Loads both signers files. `j` may be NULL. The caller clears *ret, also after a failure. */
sl_rc sl_signers_handover_load(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                               struct sl_signers_handover *ret, struct sl_err *err);
void sl_signers_handover_clear(struct sl_signers_handover *handover);

/* Checks whether this home's trustee should sign that VOICE.txt as the successor of their own. With
 * SL_E_REFUSED, `err` gives the reason. */
sl_rc sl_signers_handover_check_may_sign(const struct sl_production *prod,
                                         const struct sl_signers_handover *handover,
                                         struct sl_view successor, struct sl_err *err);
/* Records that the trustee signs it. Call this before the signature is sent, so that the trustee
 * never signs a second successor. */
sl_rc sl_signers_handover_save_successor(const struct sl_production *prod, struct sl_view successor,
                                         struct sl_err *err);
