/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * New trustees have their own signers file, and the previous trustees sign it, so that anybody who
 * has the previous file can verify the new one (docs/format/signers.md, VOICE-14 to VOICE-16).
 */
#pragma once

#include "members/signers_state.h"

struct sl_voices {          /* the signers files that a trustee's home knows */
    struct sl_makers mine;  /* of the quorum that this person is or was in */
    struct sl_makers today; /* of the current quorum, if different; else quorum.count is 0 */
    bool next;              /* no other signers file came between the two */
};
/* Loads both signers files. `j` may be NULL. The caller clears *ret, also after a failure. */
sl_rc sl_voices_load(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                     struct sl_voices *ret, struct sl_err *err);
void sl_voices_clear(struct sl_voices *v);

/* Checks whether this home's trustee should sign that VOICE.txt as the successor of their own. With
 * SL_E_REFUSED, `err` gives the reason. */
sl_rc sl_next_voice_judge(const struct sl_vault_open *o, const struct sl_voices *v,
                          struct sl_view file, struct sl_err *err);
/* Records that the trustee signs it. Call this before the signature is sent, so that the trustee
 * never signs a second successor. */
sl_rc sl_next_voice_note(const struct sl_vault_open *o, struct sl_view file, struct sl_err *err);
