/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Applies passed motions to this home. Its owner may have become or ceased to be the administrator,
 * or the trustees may have been replaced, so that a share must be wiped (docs/format/motions.md).
 */
#pragma once

#include "production/production.h"

/* Called for every journal that is loaded. A newly appointed administrator is told once, and the
 * home's role changes. A former administrator is warned every time. New trustees are saved in the
 * vault, and an old share that is not needed any more is wiped. */
void sl_role_changes_apply(struct sl *sl, struct sl_production *prod, const struct sl_journal *j);
