/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Handles a text that is to be signed only after its author has not checked in for a given number
 * of days. Nothing happens automatically (VIGIL-1): the trustees are shown the number of days, and
 * decide.
 */
#pragma once

#include "journal/check_in.h"
#include "production/production.h"

/* Counts this reading of the journal, and fills in the check-in fields of `line`. `hash` is the
 * text's hash. If the count cannot be saved, a warning is printed, and counting continues from the
 * next reading. */
sl_rc sl_trustee_check_in_advance_timer(struct sl *sl, const struct sl_production *prod,
                                        const struct sl_journal *j,
                                        const uint8_t hash[SL_SHA256_BYTES],
                                        const struct sl_check_in_wait *wait,
                                        struct sl_text_line *line, struct sl_err *err);
/* Does the same from the home's record alone, for a text that no keeper shows as waiting. If the
 * home has never seen the text, or the text does not wait, `line` is left unchanged. */
sl_rc sl_trustee_check_in_describe_timer(struct sl *sl, const struct sl_production *prod,
                                         const uint8_t hash[SL_SHA256_BYTES],
                                         struct sl_text_line *line, struct sl_err *err);
/* VIGIL-3: returns SL_E_REFUSED if it is too early to sign. */
sl_rc sl_trustee_check_in_require_wait_over(const struct sl_text_line *line, bool skip_wait,
                                            struct sl_err *err);
