/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A recovery record names the keepers of the day on which it was written. The folder in which it
 * was found may be a later keeper, or a copy, and may be the only one that is left.
 */
#pragma once

#include "members/invitation_journal_check.h"
#include "members/recovery_record.h"

/* Works like sl_invitation_get_evidence_from_keepers(), and also reads the folder in which the
 * record was found. */
sl_rc sl_recovered_keepers_get_invitation_evidence(
    struct sl *sl, const struct sl_recovery_record *record, const struct sl_invitation *invitation,
    const struct sl_setup_entry *setup, struct sl_vault *v, struct sl_invitation_evidence *ret,
    struct sl_err *err);

/* Makes the stored home use the keepers in the record's folder, and loads the journal, so that the
 * home learns of all later keepers, lockers and revocations. */
sl_rc sl_recovered_keepers_adopt_from_folder(struct sl *sl, struct sl_production *prod,
                                             const struct sl_recovery_record *record,
                                             struct sl_err *err);
