/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes reviews (entries with the field "what=sorted"). Each is first stored durably in this key
 * folder; the caller checks whether the keepers accepted it.
 */
#pragma once

#include "testimony/internal.h"

struct sl_review_target {
    const struct sl_testimony_item *testimony;
    bool every_text; /* the review is for all testimonies with that id */
    /* The reviewer has chosen the consent. Otherwise it is a copy, and answers no doubt (ASK-5). */
    bool consent_chosen;
};

/* Write a review that replaces the testimony's current reviews (TELL-8). *id receives the id of the
 * last entry written. SL_E_RETRY: it is written, but no keeper has it. */
sl_rc sl_review_write(struct sl *sl, struct sl_testimony_record *record,
                      const struct sl_review_target *target, const struct sl_review *review,
                      char id[SL_TESTIMONY_HEX_TEXT], struct sl_err *err);

/* Allow at most `consent` for every testimony whose id begins with `prefix` (ASK-6). The record's
 * journal may be NULL. It succeeds even if no keeper accepts the entries. */
sl_rc sl_review_write_consent_limit(struct sl *sl, struct sl_testimony_record *record,
                                    struct sl_view prefix, const char *consent, struct sl_err *err);
