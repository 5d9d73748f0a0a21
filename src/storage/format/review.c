/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads the fields of a review that decide consent.
 */
#include "format/review.h"

static bool list_contains(struct sl_view list, const char *value)
{
    while (list.len > 0)
        if (sl_view_is(sl_view_until(&list, ','), value))
            return true;
    return false;
}

bool sl_review_field_contains(const struct sl_testimony *review, const char *name,
                              const char *value)
{
    return list_contains(sl_testimony_get_field(review, name), value);
}

unsigned sl_review_parse_consent(struct sl_view list)
{
    return (list_contains(list, "court") ? SL_CONSENT_COURT : 0u) |
           (list_contains(list, "fund") ? SL_CONSENT_FUND : 0u) |
           (list_contains(list, "files") ? SL_CONSENT_FILES : 0u);
}

/* Anyone who seizes a kit can submit a false testimony. A review therefore allows nothing unless
 * the reviewer spoke with the author or a colleague, or the facts are public. A withdrawal by
 * prefix has no such field, and only sets a limit (TELL-15). */
unsigned sl_review_allowed_consent(const struct sl_testimony *review)
{
    if (sl_testimony_get_field(review, "prefix").len == 0 &&
        !sl_review_field_contains(review, "heard", "self") &&
        !sl_review_field_contains(review, "heard", "colleague") &&
        !sl_review_field_contains(review, "heard", "public"))
        return 0;
    return sl_review_parse_consent(sl_testimony_get_field(review, "may"));
}
