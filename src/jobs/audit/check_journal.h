/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The last step of a check of all rolls: verifies the entries that belong to no roll, such as the
 * setup, people, grants, testimony and unknown kinds.
 */
#pragma once

#include "audit/audit.h"

/* Writes nothing to any keeper. *ret is filled in all three cases:
 *   - SL_OK: no entry is in danger, although some copies may be damaged.
 *   - SL_E_UNSAFE: damage has left an entry with too few good copies.
 *   - SL_E_BROKEN: an entry has no good copy, or the keepers disagree about its body. */
sl_rc sl_audit_check_journal(const struct sl_audit_args *args, struct sl_checked_journal *ret,
                             struct sl_err *err);
