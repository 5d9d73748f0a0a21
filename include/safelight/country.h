/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Public API: recording where a keeper is. Include this file in addition to safelight.h.
 */
#ifndef SAFELIGHT_COUNTRY_H
#define SAFELIGHT_COUNTRY_H

#include <safelight.h>

/* Sets a keeper's label country= in this home only; "" removes it. The keeper need not be
 * reachable. No journal entry is written, so no kit becomes outdated. */
sl_rc sl_keeper_set_country(struct sl *sl, const struct sl_home_at *at, const char *alias,
                            const char *country, struct sl_err *err);

#endif
