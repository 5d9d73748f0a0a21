/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes reviews (entries with the field "what=sorted"). Each is first stored durably in this key
 * folder; the caller checks whether the keepers accepted it.
 */
#pragma once

#include "testimony/internal.h"

/* Write a review that replaces every current review of `submission` (TELL-8). `fingerprint` is the
 * testimony's, or SL_CONSENT_EVERY_TEXT. *id receives the id of the last entry written. SL_E_RETRY:
 * it is written, but no keeper has it. */
sl_rc sl_review_write(struct sl *sl, struct sl_testimony_record *record,
                      const struct sl_testimony_entry *submission, const char *fingerprint,
                      const struct sl_record_sorted *review, char id[SL_RECORD_ID_TEXT],
                      struct sl_err *err);

/* Allow at most `consent` for every testimony whose id begins with `prefix` (TELL-15). This needs
 * no journal, and succeeds even if no keeper accepts the entry. */
sl_rc sl_review_write_consent_limit(struct sl *sl, struct sl_production *prod,
                                    struct sl_view prefix, const char *consent, struct sl_err *err);
