/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks an invitation against the journal. Anybody can pass on an invitation, an administrator may
 * have been replaced, and only the journal says who belongs to the production
 * (docs/format/recovery-record.md, BACK-2).
 */
#pragma once

#include "format/contact.h"
#include "format/mail_file.h"
#include "production/production.h"

struct sl_invitation_evidence {
    unsigned keepers, answered; /* counting the keepers named at setup */
    bool in_journal, revoked;   /* about the invited person */
    bool inviter_trusted;       /* the author is a participant and is not revoked */
    /* The current trustees, if they have replaced the original ones. */
    unsigned new_trustee_count;
    char new_trustees[SL_TRUSTEES_MAX][SL_ALIAS_MAX + 1];
    uint64_t missing; /* from a journal file: entries that it lacks */
};
/* Reads the journal from the keepers of `v`, the vault built from the invitation, and from the
 * original keepers at their original addresses. Returns SL_E_RETRY if no keeper answers. Encrypted
 * locker keys that did not fit in the invitation are copied from the journal into `v`. */
sl_rc sl_invitation_get_evidence_from_keepers(struct sl *sl, const struct sl_invitation *invitation,
                                              const struct sl_setup_entry *setup,
                                              struct sl_vault *v,
                                              struct sl_invitation_evidence *ret,
                                              struct sl_err *err);
/* Does the same with a journal file from the invitation's author, and contacts no keeper. */
sl_rc sl_invitation_get_evidence_from_mail(struct sl *sl, const struct sl_invitation *invitation,
                                           const struct sl_setup_entry *setup, struct sl_vault *v,
                                           const struct sl_mail *file,
                                           struct sl_invitation_evidence *ret, struct sl_err *err);
/* For an invitation that was passed on: returns SL_E_REFUSED, with the reason, if the journal does
 * not vouch for it. */
sl_rc sl_invitation_require_both_people_trusted(const struct sl_invitation_evidence *evidence,
                                                struct sl_err *err);
/* Does the same for an invitation by the original administrator, with two exceptions. The entry
 * that names the invited person may be at an unreachable keeper. An invitation with a valid share
 * is accepted even if the administrator has been replaced. */
sl_rc sl_invitation_check_from_admin(struct sl *sl, const struct sl_invitation *invitation,
                                     const struct sl_invitation_evidence *evidence,
                                     struct sl_err *err);
/* Returns whether the journal shows that this key may no longer invite. */
bool sl_invitation_is_author_revoked(const struct sl_journal *j,
                                     const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
