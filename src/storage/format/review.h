/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads the consent that a review of a testimony gives (docs/format/testimony.md).
 */
#pragma once

#include "format/testimony.h"

enum { SL_CONSENT_COURT = 1, SL_CONSENT_FUND = 2, SL_CONSENT_FILES = 4, SL_CONSENT_ALL = 7 };

/* Converts a list such as "court,fund" to these bits. */
unsigned sl_review_parse_consent(struct sl_view list);
unsigned sl_review_allowed_consent(const struct sl_testimony *review);
/* Returns whether a field, which is a list with commas, has this value. */
bool sl_review_field_contains(const struct sl_testimony *review, const char *name,
                              const char *value);
