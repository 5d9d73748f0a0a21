/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Looks up and adds rolls, entries, packs and parcels in the sender's in-memory record of parcels.
 */
#include "packing/record.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"

void sl_parcel_record_clear(struct sl_parcel_record *r)
{
    sl_standing_clear(&r->messages);
    free(r->rolls);
    free(r->entries);
    free(r->packs);
    free(r->spans);
    free(r->parcels);
    *r = (struct sl_parcel_record){ 0 };
}

struct sl_recorded_roll *sl_parcel_record_find_roll(const struct sl_parcel_record *r,
                                                    const char *number)
{
    for (size_t i = 0; i < r->roll_count; i++)
        if (strcmp(r->rolls[i].number, number) == 0)
            return &r->rolls[i];
    return NULL;
}

sl_rc sl_parcel_record_find_or_add_roll(struct sl_parcel_record *r, const char *number,
                                        uint32_t *ret, struct sl_err *err)
{
    struct sl_recorded_roll *roll = sl_parcel_record_find_roll(r, number);

    if (roll == NULL) {
        SL_TRY(
            sl_array_grow((void **)&r->rolls, r->roll_count, &r->roll_capacity, sizeof *roll, err));
        roll = &r->rolls[r->roll_count++];
        *roll = (struct sl_recorded_roll){ .first_run = (uint32_t)r->parcel_count + 1 };
        (void)snprintf(roll->number, sizeof roll->number, "%s", number);
    }
    *ret = (uint32_t)(roll - r->rolls);
    return SL_OK;
}

sl_rc sl_parcel_record_add_entry(struct sl_parcel_record *r, const struct sl_recorded_entry *entry,
                                 struct sl_err *err)
{
    SL_TRY(sl_array_grow((void **)&r->entries, r->entry_count, &r->entry_capacity, sizeof *entry,
                         err));
    r->entries[r->entry_count++] = *entry;
    return SL_OK;
}

sl_rc sl_parcel_record_add_pack(struct sl_parcel_record *r, const struct sl_id *id,
                                struct sl_err *err)
{
    SL_TRY(sl_array_grow((void **)&r->packs, r->pack_count, &r->pack_capacity, sizeof *id, err));
    r->packs[r->pack_count++] = *id;
    return SL_OK;
}

struct sl_parcel_series sl_parcel_record_get_series(const struct sl_parcel_record *r, bool courier)
{
    struct sl_parcel_series series = r->series;

    for (size_t i = 0; courier && i < sizeof series.bytes; i++)
        series.bytes[i] ^= 0xff;
    return series;
}

uint32_t sl_parcel_record_last_label(const struct sl_parcel_record *r, bool courier)
{
    return courier ? SL_PARCEL_COURIER_BASE + r->courier_parcels
                   : (uint32_t)r->parcel_count - r->courier_parcels;
}

sl_rc sl_parcel_record_add_parcel(struct sl_parcel_record *r, uint32_t roll, bool courier,
                                  struct sl_err *err)
{
    const uint32_t label = sl_parcel_record_last_label(r, courier) + 1;

    if (label > (courier ? SL_PARCEL_NUMBER_MAX : SL_PARCEL_COURIER_BASE))
        return sl_fail(err, SL_E_USAGE, _("this series of parcels has no numbers left"));
    SL_TRY(sl_array_grow((void **)&r->parcels, r->parcel_count, &r->parcel_capacity,
                         sizeof *r->parcels, err));
    r->parcels[r->parcel_count++] = (struct sl_recorded_parcel){
        .label = label, .roll = roll, .first_span = (uint32_t)r->span_count
    };
    r->courier_parcels += courier;
    return SL_OK;
}

sl_rc sl_parcel_record_add_to_last_parcel(struct sl_parcel_record *r, uint32_t item,
                                          struct sl_err *err)
{
    struct sl_recorded_parcel *parcel = &r->parcels[r->parcel_count - 1];
    struct sl_recorded_span *last = parcel->span_count > 0 ? &r->spans[r->span_count - 1] : NULL;

    if (last != NULL && last->start + last->count == item) {
        last->count++;
    } else {
        SL_TRY(
            sl_array_grow((void **)&r->spans, r->span_count, &r->span_capacity, sizeof *last, err));
        r->spans[r->span_count++] = (struct sl_recorded_span){ item, 1 };
        parcel->span_count++;
    }
    parcel->items++;
    return SL_OK;
}

uint32_t sl_parcel_record_item_at(const struct sl_parcel_record *r,
                                  const struct sl_recorded_parcel *parcel, uint32_t position)
{
    const struct sl_recorded_span *span = &r->spans[parcel->first_span];

    for (; position >= span->count; span++)
        position -= span->count;
    return span->start + position;
}

struct sl_parcel_head sl_parcel_record_get_series_position(const struct sl_parcel_record *r,
                                                           uint32_t number)
{
    const struct sl_recorded_parcel *parcel = &r->parcels[number - 1];

    return (struct sl_parcel_head){ .series = sl_parcel_record_get_series(
                                        r, sl_parcel_record_is_for_courier(parcel)),
                                    .number = parcel->label,
                                    .first = parcel->first,
                                    .count = parcel->count,
                                    .since = parcel->since,
                                    .twin = parcel->twin };
}

void sl_parcel_record_forget_come_parcels(struct sl_parcel_record *r)
{
    r->messages.series = r->series;
    r->messages.last_come[0] = r->messages.last_come[1] = 0;
}

void sl_parcel_record_start_new_series(struct sl_parcel_record *r)
{
    sl_random_bytes(r->series.bytes, sizeof r->series.bytes);
    sl_parcel_record_forget_come_parcels(r);
    r->entry_count = r->span_count = r->parcel_count = 0;
    r->trip_first = r->courier_parcels = 0;
    r->trip_is_open = false;
    for (size_t i = 0; i < r->roll_count; i++) {
        r->rolls[i].first_run = 1;
        r->rolls[i].is_packed = false;
    }
}
