/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reports the footage that a write-only key cannot send, because another key offloaded it.
 */
#pragma once

#include "packing/source.h"

struct sl_packing;

/* Sets the run's `unknown_packs`, and warns or reports an omission as PLIST-12 requires. */
sl_rc sl_other_senders_report(struct sl_packing *run, struct sl_err *err);

/* Says for `status` that an earlier kit's rolls may be waiting, if there is a sign of such a kit.
 * It opens no disk. */
void sl_other_senders_mention(struct sl_source *s);
