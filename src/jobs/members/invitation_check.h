/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Validates an invitation against everything that can be checked offline: the setup data, the
 * quorum, each encrypted locker key, and the share. No I/O: the command and the browser page share
 * this code.
 */
#pragma once

#include "format/contact.h"
#include "home/home.h"
#include "quorum/answer.h"

/* Sets the owner of an empty vault. The vault gets a copy of `me`, and keys of its own. */
sl_rc sl_members_set_owner_keys_new_state_key(const struct sl_age_identity *me, struct sl_vault *v,
                                              struct sl_err *err);
/* Fills an empty vault from the invitation, except for the keepers, which each caller reaches in
 * its own way. The vault gets a copy of `me`. */
sl_rc sl_invitation_fill_vault(const struct sl_invitation *invitation,
                               const struct sl_setup_entry *setup, const struct sl_age_identity *me,
                               struct sl_vault *v, struct sl_err *err);

/* Checks that every locker in the invitation matches the setup data and is encrypted to this
 * quorum, and that the test locker is not one of them. */
sl_rc sl_invitation_check_lockers(const struct sl_vault *v, const struct sl_quorum *q,
                                  struct sl_err *err);

/* Checks that a trustee's share matches the commitments published at setup. If not, it returns
 * SL_E_REFUSED, and `err` says what to tell the other trustees. The caller clears *ret. */
sl_rc sl_invitation_verified_share(const struct sl_invitation *invitation,
                                   const struct sl_setup_entry *setup, const struct sl_quorum *q,
                                   struct sl_share *ret, struct sl_err *err);

/* sl_invitation_approve_test_locker_as_ack() makes the signed acknowledgement, which is an answer
 * for the test locker. sl_invitation_write_ack_text() appends the acknowledgement and the trustee's
 * signing key as SL_ACK_TEXTS texts for the administrator. */
#define SL_ACK_TEXTS 2u
sl_rc sl_invitation_approve_test_locker_as_ack(const struct sl_vault *v,
                                               const struct sl_share *share, struct sl_answer *ret,
                                               struct sl_err *err);
sl_rc sl_invitation_write_ack_text(const struct sl_vault *v, const struct sl_share *share,
                                   struct sl_buf *out, struct sl_err *err);
