/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A parcel that a whole message reports as lost becomes unwritten, as after an interrupted run. The
 * next run then packs its content again, in the order of urgency (WRAP-3).
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "packing/run.h"

/* Sets lost[i] for the parcel at index i, if "3,4,6-9" has its label. */
static void find_lost_parcels(const struct sl_parcel_record *record, const char *numbers,
                              bool *lost)
{
    for (struct sl_view rest = sl_view_of(numbers); rest.len > 0;) {
        struct sl_view range = sl_view_until(&rest, ',');
        const uint64_t first = sl_view_number(sl_view_until(&range, '-'));
        const uint64_t last = range.len > 0 ? sl_view_number(range) : first;
        for (size_t i = 0; i < record->parcel_count; i++)
            lost[i] |= record->parcels[i].label >= first && record->parcels[i].label <= last;
    }
}

/* No run would pack the content of any other parcel, so only --again closes its gap. */
static bool has_wanted_content(const struct sl_parcel_record *record,
                               const struct sl_recorded_parcel *parcel)
{
    if (parcel->state == SL_RECORDED_CANCELLED || sl_parcel_record_is_notice(parcel))
        return false;
    return parcel->roll == SL_PARCEL_RECORD_NO_ROLL || !record->rolls[parcel->roll].has_arrived;
}

/* Clears lost[i] for each parcel that the next run replaces. The numbers at the end of a series may
 * still be on their way. */
static void forget_parcels(struct sl_packing *run, bool is_new_message, bool *lost)
{
    bool is_at_end[2] = { true, true };

    for (size_t i = run->record.parcel_count; i-- > 0;) {
        struct sl_recorded_parcel *parcel = &run->record.parcels[i];
        const bool courier = sl_parcel_record_is_for_courier(parcel);
        if (!lost[i] && !sl_parcel_record_is_notice(parcel))
            is_at_end[courier] = false;
        if (!lost[i] || is_at_end[courier] || !has_wanted_content(&run->record, parcel) ||
            (!is_new_message && sl_parcel_record_is_written(parcel)))
            continue;
        lost[i] = false;
        run->result->abroad.lost_parcels++;
        parcel->state = SL_RECORDED_PLANNED;
        memset(parcel->omitted, 0, sizeof parcel->omitted);
        if (parcel->roll != SL_PARCEL_RECORD_NO_ROLL)
            run->record.rolls[parcel->roll].is_packed = false;
    }
}

static sl_rc list_labels(const struct sl_parcel_record *record, const bool *lost,
                         struct sl_buf *ret, struct sl_err *err)
{
    for (size_t first = 0; first < record->parcel_count; first++) {
        char text[24];
        size_t last = first;
        if (!lost[first])
            continue;
        while (last + 1 < record->parcel_count && lost[last + 1] &&
               record->parcels[last + 1].label == record->parcels[last].label + 1)
            last++;
        (void)snprintf(text, sizeof text, last > first ? ",%u-%u" : ",%u",
                       record->parcels[first].label, record->parcels[last].label);
        SL_TRY(sl_buf_put(ret, sl_view_of(ret->len > 0 ? text : text + 1), err));
        first = last;
    }
    return SL_OK;
}

sl_rc sl_packing_forget_lost_parcels(struct sl_packing *run, bool is_new_message,
                                     struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) labels = sl_buf_upto(SIZE_MAX / 2);
    struct sl_parcels_sent *result = run->result;

    if (result->lost_parcels == NULL)
        return SL_OK;
    bool *lost = calloc(run->record.parcel_count + 1, sizeof *lost);
    SL_TRY(sl_check_alloc(lost, err));
    find_lost_parcels(&run->record, result->lost_parcels, lost);
    forget_parcels(run, is_new_message, lost);
    const sl_rc rc = list_labels(&run->record, lost, &labels, err);
    free(lost);
    SL_TRY(rc);
    free(result->lost_by_hand);
    result->lost_by_hand = labels.len > 0 ? strndup((const char *)labels.at, labels.len) : NULL;
    return labels.len > 0 ? sl_check_alloc(result->lost_by_hand, err) : SL_OK;
}
