/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads "send again" and "last parcel" in a pasted message. Every sender has a parcel 4, so only
 * the series shows which of them must make it again.
 */
#include "packing/requests.h"

#include <string.h>

#include "base/message.h"

struct request {
    struct sl_view numbers;
    char series[SL_PARCEL_SERIES_TEXT];
};

static bool parse_line(const char *text, const char *format, struct request *ret)
{
    const size_t prefix = strcspn(format, "%"), digits = sizeof ret->series - 1;

    if (strncmp(text, format, prefix) != 0)
        return false;
    text += prefix;
    *ret = (struct request){ .numbers = { (const uint8_t *)text, strspn(text, "0123456789,-") } };
    text += ret->numbers.len;
    const char *space = strncmp(text, " (", 2) == 0 ? strchr(text + 2, ' ') : NULL;
    if (ret->numbers.len == 0 || space == NULL || strspn(space + 1, "0123456789abcdef") != digits)
        return false;
    memcpy(ret->series, space + 1, digits);
    return true;
}

static bool is_own_series(const struct sl_packing *run, const struct request *r, bool courier)
{
    const struct sl_parcel_series series = sl_parcel_record_get_series(&run->record, courier);
    char text[SL_PARCEL_SERIES_TEXT];

    sl_parcel_series_text(&series, text);
    return strcmp(text, r->series) == 0;
}

static void explain_missing_parcels(const struct sl_packing *run, const struct request *r)
{
    if (is_own_series(run, r, false) || is_own_series(run, r, true))
        sl_log(run->sl, SL_SAY_INFO,
               _("the receiver lacks parcels of this key\n"
                 "  upload them, or make them again with: --parcels DIR --again %.*s"),
               (int)r->numbers.len, (const char *)r->numbers.at);
    else
        sl_log(run->sl, SL_SAY_INFO,
               _("the receiver lacks parcels of series %s, which another key made: pass the "
                 "message on\n"
                 "  if that key is gone, a member sends its rolls; then ignore this request"),
               r->series);
}

static void explain_last_parcel(const struct sl_packing *run, const struct request *r)
{
    const uint64_t last = sl_view_number(r->numbers);
    bool has_later = false;

    for (size_t i = 0; i < run->record.parcel_count; i++) {
        const struct sl_recorded_parcel *parcel = &run->record.parcels[i];
        has_later |= parcel->label > last && parcel->state == SL_RECORDED_WRITTEN &&
                     !sl_parcel_record_is_for_courier(parcel) &&
                     !sl_parcel_record_is_notice(parcel);
    }
    if (has_later && is_own_series(run, r, false))
        sl_log(run->sl, SL_SAY_INFO,
               _("the parcels after number %u had not come when this message was written\n"
                 "  if they are lost, make them again with: --parcels DIR --again %u-"),
               (unsigned)last, (unsigned)last + 1);
}

bool sl_requests_explain(const struct sl_packing *run, const char *message)
{
    const char *again = _("send again: %s (series %s)\n");
    const char *last = _("last parcel: %u (series %s)\n");
    struct request r;
    bool has_any = false;

    for (const char *at = message; *at != '\0'; at++) {
        if (parse_line(at, "send again: ", &r) || parse_line(at, again, &r))
            explain_missing_parcels(run, &r);
        else if (parse_line(at, "last parcel: ", &r) || parse_line(at, last, &r))
            explain_last_parcel(run, &r);
        else if (!parse_line(at, ": ", &r)) /* The receiver may use another language. */
            continue;
        has_any = true;
    }
    return has_any;
}
