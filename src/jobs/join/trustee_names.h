/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Names the trustees to a person who accepts an invitation.
 */
#pragma once

#include "members/invitation_journal_check.h"

void sl_trustee_names_from_setup(const struct sl_vault *v, struct sl_accepted *ret);
/* If the journal shows that the trustees were replaced, lists the new ones instead of the original
 * ones. */
void sl_trustee_names_update(const struct sl_invitation_evidence *evidence,
                             struct sl_accepted *ret);
