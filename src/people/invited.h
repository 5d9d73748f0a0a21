/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * An invitation, held against everything that a person's program can know before it accepts: the
 * founding, its quorum, each sealed locker, the share. No I/O: the command and the page accept
 * alike because both ask here.
 */
#pragma once

#include "format/person.h"
#include "home/home.h"
#include "quorum/answer.h"

/* Whose home an empty vault is in: it gets a copy of `me`, and keys of its own. */
sl_rc sl_vault_person(const struct sl_age_identity *me, struct sl_vault *v, struct sl_err *err);
/* Fill an empty vault with what the invitation says, but for its keepers: who accepts reaches them
 * in their own way. It gets a copy of `me`. */
sl_rc sl_invited_vault(const struct sl_invitation *in, const struct sl_founding *f,
                       const struct sl_age_identity *me, struct sl_vault *v, struct sl_err *err);

/* Whether every locker that came is the one that the founding names, and sealed to this quorum; and
 * the test is none of them. */
sl_rc sl_invited_lockers(const struct sl_vault *v, const struct sl_quorum *q, struct sl_err *err);

/* Whether a trustee's share is what the founding promised to them. SL_E_REFUSED: it is not, and
 * `err` says what the other trustees should hear. The caller clears *ret. */
sl_rc sl_invited_share(const struct sl_invitation *in, const struct sl_founding *f,
                       const struct sl_quorum *q, struct sl_share *ret, struct sl_err *err);

/* The signed acknowledgement: an answer for the test locker. And the same as SL_ACK_TEXTS texts for
 * the administrator, with the trustee's signing key; appended. */
#define SL_ACK_TEXTS 3u
sl_rc sl_invited_answer(const struct sl_vault *v, const struct sl_share *share,
                        struct sl_answer *ret, struct sl_err *err);
sl_rc sl_invited_text(const struct sl_vault *v, const struct sl_share *share, struct sl_buf *out,
                      struct sl_err *err);
