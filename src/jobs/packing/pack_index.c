/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Knows which parcel holds each pack. A pack that several rolls share is sent only once. The
 * record names packs by id, because their positions shift when a member finds more of a roll.
 */
#include <stdlib.h>
#include <string.h>

#include "packing/run.h"

struct identified_pack {
    struct sl_id id;
    uint32_t index;
};

static int compare_ids(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct sl_id));
}

static sl_rc match_known_packs(struct sl_packing *run, struct identified_pack *ids,
                               struct sl_err *err)
{
    uint32_t count = 0;

    for (size_t roll = 0; roll < run->source->roll_count; roll++) {
        SL_TRY(sl_check_cancelled(run->sl, err));
        for (uint64_t pack = 0; pack < run->source->rolls[roll].packs; pack++, count++) {
            ids[count].index = count;
            SL_TRY(sl_source_get_pack_id(run->source, roll, pack, &ids[count].id, err));
        }
    }
    qsort(ids, count, sizeof *ids, compare_ids);
    for (uint32_t i = 0, first = 0; i < count; i++) {
        if (!sl_id_equal(&ids[i].id, &ids[first].id))
            first = i;
        run->packs[ids[i].index].same_as = ids[first].index;
        run->packs[ids[i].index].recorded = SL_PACKING_NO_PACK;
    }
    for (uint32_t i = 0; i < run->record.pack_count; i++) {
        const struct identified_pack *found =
            bsearch(&run->record.packs[i], ids, count, sizeof *ids, compare_ids);
        const uint32_t index =
            found != NULL ? run->packs[found->index].same_as : SL_PACKING_NO_PACK;
        if (found != NULL)
            run->packs[index].recorded = i;
        SL_TRY(sl_number_list_add(&run->pack_of_record, index, err));
    }
    return SL_OK;
}

sl_rc sl_packing_index_packs(struct sl_packing *run, struct sl_err *err)
{
    const struct sl_source *source = run->source;
    size_t count = 0;

    run->rolls = calloc(source->roll_count + 1, sizeof *run->rolls);
    SL_TRY(sl_check_alloc(run->rolls, err));
    for (size_t i = 0; i < source->roll_count; i++) {
        if (source->rolls[i].packs >= UINT32_MAX - count)
            return sl_fail_memory(err);
        SL_TRY(sl_parcel_record_find_or_add_roll(&run->record, source->rolls[i].number,
                                                 &run->rolls[i].recorded, err));
        run->rolls[i].first_pack = count;
        count += (size_t)source->rolls[i].packs;
    }
    run->packs = calloc(count + 1, sizeof *run->packs);
    struct identified_pack *ids = calloc(count + 1, sizeof *ids);
    const sl_rc rc =
        run->packs == NULL || ids == NULL ? sl_fail_memory(err) : match_known_packs(run, ids, err);
    free(ids);
    return rc;
}

struct sl_packing_pack *sl_packing_get_pack_of_roll(const struct sl_packing *run, size_t roll,
                                                    uint32_t pack)
{
    return &run->packs[run->packs[run->rolls[roll].first_pack + pack].same_as];
}

struct sl_packing_pack *sl_packing_find_pack_in_parcel(const struct sl_packing *run,
                                                       const struct sl_recorded_parcel *parcel,
                                                       uint32_t position)
{
    const uint32_t index =
        run->pack_of_record.at[sl_parcel_record_item_at(&run->record, parcel, position)];

    return index != SL_PACKING_NO_PACK ? &run->packs[index] : NULL;
}

size_t sl_packing_roll_of_pack(const struct sl_packing *run, const struct sl_packing_pack *pack,
                               uint64_t *index)
{
    size_t roll = run->source->roll_count - 1;

    while (run->rolls[roll].first_pack > pack->same_as)
        roll--;
    *index = pack->same_as - run->rolls[roll].first_pack;
    return roll;
}

sl_rc sl_packing_add_pack_to_last_parcel(struct sl_packing *run, size_t roll, uint32_t index,
                                         struct sl_err *err)
{
    struct sl_packing_pack *pack = sl_packing_get_pack_of_roll(run, roll, index);
    struct sl_id id;

    if (pack->recorded == SL_PACKING_NO_PACK) {
        SL_TRY(sl_source_get_pack_id(run->source, roll, index, &id, err));
        SL_TRY(sl_parcel_record_add_pack(&run->record, &id, err));
        SL_TRY(sl_number_list_add(&run->pack_of_record, pack->same_as, err));
        pack->recorded = (uint32_t)run->record.pack_count - 1;
    }
    return sl_parcel_record_add_to_last_parcel(&run->record, pack->recorded, err);
}

size_t sl_packing_count_rolls_sharing_number(const struct sl_packing *run, uint32_t recorded_roll)
{
    size_t count = 0;

    for (size_t i = 0; i < run->source->roll_count; i++)
        count += run->rolls[i].recorded == recorded_roll;
    return count;
}

static void set_parcel_number_of_its_packs(struct sl_packing *run, uint32_t number)
{
    const struct sl_recorded_parcel *parcel = &run->record.parcels[number - 1];
    const bool is_on_route = sl_packing_is_on_route(run, number);

    if (parcel->roll == SL_PARCEL_RECORD_NO_ROLL)
        return;
    for (uint32_t i = 0; i < parcel->items; i++) {
        struct sl_packing_pack *pack = sl_packing_find_pack_in_parcel(run, parcel, i);
        if (pack == NULL)
            continue;
        const bool is_omitted = (parcel->omitted[i / 8] & 1u << i % 8) != 0;
        pack->has_failed = is_omitted || parcel->state == SL_RECORDED_UNREADABLE;
        if (!sl_parcel_record_is_written(parcel)) {
            pack->planned = is_on_route ? number : pack->planned;
        } else if (!is_omitted && parcel->state != SL_RECORDED_CANCELLED) {
            pack->written = is_on_route || !pack->is_sent ? number : pack->written;
            pack->is_sent |= is_on_route;
            pack->is_carried |= parcel->state == SL_RECORDED_CARRIED;
        }
    }
}

void sl_packing_map_packs_to_parcels(struct sl_packing *run)
{
    struct sl_packing_pack *pack = run->packs;

    for (size_t roll = 0; roll < run->source->roll_count; roll++)
        for (uint64_t i = 0; i < run->source->rolls[roll].packs; i++, pack++)
            *pack = (struct sl_packing_pack){ .same_as = pack->same_as,
                                              .recorded = pack->recorded,
                                              .urgency = pack->urgency };
    for (uint32_t number = 1; number <= run->record.parcel_count; number++)
        set_parcel_number_of_its_packs(run, number);
}

void sl_packing_set_roll_packed_status(struct sl_packing *run, size_t roll)
{
    const struct sl_source_roll *from = &run->source->rolls[roll];
    struct sl_parcels_roll *to = &run->result->rolls[run->result->roll_count++];
    struct sl_recorded_roll *recorded = &run->record.rolls[run->rolls[roll].recorded];

    *to = (struct sl_parcels_roll){ .is_proxy = from->is_proxy,
                                    .goes_early = from->goes_early,
                                    .is_finished = from->is_finished,
                                    .is_forgotten = from->is_forgotten,
                                    .packs = from->packs };
    memcpy(to->number, from->number, sizeof to->number);
    to->is_confirmed = sl_packing_is_confirmed(&run->record, from->number);
    for (uint32_t i = 0; i < from->packs; i++) {
        const uint32_t number = sl_packing_get_pack_of_roll(run, roll, i)->written;
        if (number == 0)
            continue;
        const uint32_t label = run->record.parcels[number - 1].label;
        if (to->packed++ == 0 || label < to->first_parcel)
            to->first_parcel = label;
        if (label > to->last_parcel)
            to->last_parcel = label;
    }
    /* A roll that reuses packs can have all of them in parcels before its entries are. A roll that
     * the source knows only in part today may have been packed while other disks were here. Nothing
     * is claimed for a number that two rolls share. */
    if (to->packed < to->packs ||
        sl_packing_count_rolls_sharing_number(run, run->rolls[roll].recorded) > 1)
        recorded->is_packed = false;
    else if (from->is_finished && !from->has_gaps && sl_packing_are_roll_entries_packed(run, roll))
        recorded->is_packed = true;
    to->state = sl_packing_roll_state(&run->record, from->number);
}
