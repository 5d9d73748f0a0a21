/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `send --again`: queues the parcels whose numbers the receiver has asked for.
 */
#include <string.h>

#include "packing/run.h"

#define SEPARATORS ", "

/* Parses "7" or "6-9". */
static bool parse_range(struct sl_view text, uint64_t *first, uint64_t *last)
{
    const bool is_range = memchr(text.at, '-', text.len) != NULL;

    *first = sl_view_number(sl_view_until(&text, '-'));
    *last = is_range ? sl_view_number(text) : *first;
    return *first >= 1 && *first <= *last && *last != UINT64_MAX;
}

static sl_rc fail_unknown_parcel_number(const struct sl_packing *run, uint64_t number,
                                        struct sl_err *err)
{
    char series[SL_PARCEL_SERIES_TEXT];

    if (run->first == 1)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("parcel-unknown"),
                          _("no parcels were made here\n"
                            "  use the computer and the kit or key folder that made them"));
    sl_parcel_series_text(&run->record.series, series);
    return sl_fail_as(err, SL_E_MISSING, SL_TAG("parcel-unknown"),
                      _("there is no parcel %llu: series %s ends with number %u\n"
                        "  ask the receiver for the series and the numbers again"),
                      (unsigned long long)number, series, run->first - 1);
}

sl_rc sl_packing_queue_parcels_to_remake(struct sl_packing *run, struct sl_err *err)
{
    const char *text = run->job->again + strspn(run->job->again, SEPARATORS);

    run->available = UINT64_MAX;
    do {
        const struct sl_view range = { (const uint8_t *)text, strcspn(text, SEPARATORS) };
        uint64_t first = 0, last = 0;
        if (!parse_range(range, &first, &last))
            return sl_fail_as(err, SL_E_USAGE, SL_TAG("parcel-unknown"),
                              _("--again needs the numbers of parcels: --again 3,4,6-9"));
        if (last >= run->first)
            return fail_unknown_parcel_number(run, last, err);
        for (uint64_t number = first; number <= last; number++)
            SL_TRY(sl_packing_queue_old_parcel_if_fits(run, (uint32_t)number, err));
        text += range.len;
        text += strspn(text, SEPARATORS);
    } while (*text != '\0');
    return SL_OK;
}
