/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Repairs a production (repair.c). The journal key is enough for that.
 */
#pragma once

#include "audit/audit.h"

/* Fills *ret, except for its health. Damage, disputes and keepers that are unreachable or full are
 * results, not failures. */
sl_rc sl_audit_repair(const struct sl_audit_args *args, const struct sl_repair *request,
                      struct sl_repaired *ret, struct sl_err *err);
