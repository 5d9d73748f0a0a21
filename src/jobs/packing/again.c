/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `send --again`: queues the parcels that the receiver has asked for, by label or by roll.
 */
#include <string.h>

#include "packing/run.h"

#define SEPARATORS ", "
#define OPEN_END   UINT64_MAX

/* Parses "7", "6-9" or "7-". */
static bool parse_range(struct sl_view text, uint64_t *first, uint64_t *last)
{
    const bool is_range = memchr(text.at, '-', text.len) != NULL;

    *first = sl_view_number(sl_view_until(&text, '-'));
    *last = !is_range ? *first : text.len == 0 ? OPEN_END : sl_view_number(text);
    return *first >= 1 && *first <= SL_PARCEL_NUMBER_MAX && *first <= *last &&
           (*last != OPEN_END || text.len == 0);
}

static sl_rc fail_unknown_label(const struct sl_packing *run, uint64_t label, struct sl_err *err)
{
    const bool courier = run->labelled[0].count == 0 ||
                         (label > SL_PARCEL_COURIER_BASE && run->labelled[1].count > 0);
    const struct sl_parcel_series series = sl_parcel_record_get_series(&run->record, courier);
    char text[SL_PARCEL_SERIES_TEXT];

    if (run->first == 1)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("parcel-unknown"),
                          _("no parcels were made here\n"
                            "  use the computer and the kit or key folder that made them"));
    sl_parcel_series_text(&series, text);
    return sl_fail_as(err, SL_E_MISSING, SL_TAG("parcel-unknown"),
                      _("there is no parcel %llu: series %s ends with number %u\n"
                        "  ask the receiver for the series and the numbers again"),
                      (unsigned long long)label, text,
                      sl_parcel_record_last_label(&run->record, courier));
}

static bool has_only_notices(const struct sl_packing *run, uint64_t first, uint64_t last)
{
    for (uint64_t label = first; label <= last; label++)
        if (!sl_parcel_record_is_notice(
                &run->record.parcels[sl_packing_find_label(run, label) - 1]))
            return false;
    return !run->has_later_label;
}

/* A receiver cannot tell a lost batch from one that was never packed, so an open range may begin
 * just after the end. Then it queues nothing. */
static sl_rc queue_range(struct sl_packing *run, uint64_t first, uint64_t last, struct sl_err *err)
{
    const bool is_open = last == OPEN_END;

    if (is_open)
        last = sl_parcel_record_last_label(&run->record, first > SL_PARCEL_COURIER_BASE);
    if (sl_packing_find_label(run, last) == 0 || first > last + !run->has_later_label)
        return fail_unknown_label(run, is_open ? first : last, err);
    if (first > last && first > SL_PARCEL_COURIER_BASE)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("never-packed"),
                          _("no later parcels were made for a courier\n"
                            "  to pack them, use --courier instead of --again"));
    if (is_open && has_only_notices(run, first, last))
        return SL_OK;
    for (uint64_t label = first; label <= last; label++) {
        const uint32_t number = sl_packing_find_label(run, label);
        if (number != 0)
            SL_TRY(sl_packing_queue_old_parcel_if_fits(run, number, err));
    }
    return SL_OK;
}

static sl_rc queue_entries(struct sl_packing *run, const struct sl_number_list *entries,
                           struct sl_err *err)
{
    for (size_t i = 0; i < entries->count; i++) {
        const uint32_t number = run->listing.entries[entries->at[i]].written;
        if (number == 0)
            continue;
        const uint32_t twin = sl_packing_find_label(run, run->record.parcels[number - 1].twin);
        if (twin != 0)
            SL_TRY(sl_packing_queue_old_parcel_if_fits(run, twin, err));
        SL_TRY(sl_packing_queue_old_parcel_if_fits(run, number, err));
    }
    return SL_OK;
}

static sl_rc queue_roll(struct sl_packing *run, const char *roll_number, struct sl_err *err)
{
    size_t index = 0;
    uint64_t packed = 0;

    SL_TRY(sl_source_find_roll(run->source, roll_number, &index, err));
    const struct sl_source_roll *roll = &run->source->rolls[index];
    SL_TRY(queue_entries(run, &run->rolls[index].entries, err));
    if (roll->has_undescribed_entries)
        SL_TRY(queue_entries(run, &run->other_entries, err));
    for (uint32_t i = 0; i < roll->packs; i++) {
        const uint32_t number = sl_packing_get_pack_of_roll(run, index, i)->written;
        if (number != 0)
            SL_TRY(sl_packing_queue_old_parcel_if_fits(run, number, err));
        packed += number != 0;
    }
    if (packed == roll->packs && run->queue.count > 0)
        return SL_OK;
    struct sl_err cause = { 0 };
    (void)sl_fail_as(&cause, SL_E_RETRY, SL_TAG("never-packed"),
                     _("some or all of roll %s was never packed here\n"
                       "  to pack it, give its number without --again"),
                     roll->number);
    sl_packing_report_roll_omission_once(run, index, &cause);
    return SL_OK;
}

static sl_rc queue_request(struct sl_packing *run, struct sl_view text, struct sl_err *err)
{
    char typed[4 * SL_ROLL_NUMBER_TEXT] = "", roll_number[SL_ROLL_NUMBER_TEXT];
    uint64_t first = 0, last = 0;

    if (parse_range(text, &first, &last))
        return queue_range(run, first, last, err);
    if (text.len < sizeof typed)
        memcpy(typed, text.at, text.len);
    if (sl_session_parse_roll_number(typed, roll_number))
        return queue_roll(run, roll_number, err);
    return sl_fail_as(err, SL_E_USAGE, SL_TAG("parcel-unknown"),
                      _("--again needs the numbers of parcels: --again 3,4,6-9"));
}

sl_rc sl_packing_queue_parcels_to_remake(struct sl_packing *run, struct sl_err *err)
{
    const char *text = run->job->again + strspn(run->job->again, SEPARATORS);

    run->available = UINT64_MAX;
    sl_packing_map_packs_to_parcels(run);
    sl_packing_map_entries_to_parcels(run);
    do {
        const struct sl_view request = { (const uint8_t *)text, strcspn(text, SEPARATORS) };
        SL_TRY(queue_request(run, request, err));
        text += request.len;
        text += strspn(text, SEPARATORS);
    } while (*text != '\0');
    if (run->queue.count > 0 || run->result->left_out > 0)
        return SL_OK;
    return sl_packing_plan_parcels_to_write(run,
                                            err); /* Nothing was lost: the next ones are due. */
}
