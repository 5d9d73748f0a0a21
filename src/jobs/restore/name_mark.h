/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The mark that a restore puts into a name that it changes: '~' and a hash of the stored name.
 * Editors keep such files for years, so the mark of a name must never change.
 */
#pragma once

#include "base/bytes.h"

#define SL_NAME_MARK_BYTES 17u

void sl_name_mark_of(struct sl_view name, char ret[SL_NAME_MARK_BYTES + 1]);
/* Returns the last text in `name` that has the form of a mark, or NULL. */
const char *sl_name_mark_find(struct sl_view name);
