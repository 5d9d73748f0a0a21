/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The source of parcels on a write-only machine. It takes the rolls from their index, reads shards
 * from the keepers' disks or the spool, and compares them with the listed checksums. It opens only
 * the packing lists of the rolls that are packed.
 */
#include <stdlib.h>
#include <string.h>

#include "base/io_error.h"
#include "base/message.h"
#include "card/digests.h"
#include "home/state.h"
#include "packing/own_entries.h"
#include "packing/unlisted_shards.h"
#include "transfer/spool.h"
#include "update/spot_check.h"

struct list_source {
    struct sl_source base;
    struct sl_roll_index index;
    struct sl_indexed_roll **indexed;      /* for each of base.rolls */
    const struct sl_indexed_roll *current; /* the roll that `parts` describes, or NULL */
    struct sl_roll_parts parts;
    const struct sl_listed_part *loaded; /* the part that `list` describes, or NULL */
    struct sl_packing_list list;
    uint8_t *buffer; /* holds the shard that is being read; its size is SL_SPOOL_BUFFER_BYTES */
};

static bool find_keeper_index(const struct list_source *s, const struct sl_id *id, size_t *ret)
{
    const struct sl_vault *v = s->base.prod->vault;

    for (size_t i = 0; i < v->keeper_count; i++) {
        if (sl_id_equal(&v->keepers[i].id, id)) {
            *ret = i;
            return true;
        }
    }
    return false;
}

/* ---- the rolls ---- */

/* After a failure, the roll counts as one that can still be finished. */
static bool is_forgotten(const struct sl_production *prod, const struct sl_indexed_roll *roll)
{
    bool has_state = true;

    if (!roll->is_finished && !roll->is_noted && !roll->has_gaps && roll->damaged == 0)
        (void)sl_state_exists_for_roll(prod->home, prod->vault, &roll->id, &has_state, NULL);
    return !has_state;
}

static sl_rc take_rolls_from_index(struct list_source *s, struct sl_err *err)
{
    s->base.rolls = calloc(s->index.count + 1, sizeof *s->base.rolls);
    s->indexed = calloc(s->index.count + 1, sizeof(struct sl_indexed_roll *));
    if (s->base.rolls == NULL || s->indexed == NULL)
        return sl_fail_memory(err);
    s->base.unreadable_rolls = s->index.top_damaged;
    for (size_t i = 0; i < s->index.count; i++) {
        struct sl_indexed_roll *from = &s->index.rolls[i];
        s->base.unreadable_rolls += from->damaged;
        if (from->lists == from->damaged && !from->has_top_lists)
            continue;
        s->indexed[s->base.roll_count] = from;
        struct sl_source_roll *to = &s->base.rolls[s->base.roll_count++];
        *to = (struct sl_source_roll){
            .id = from->id,
            .card = { .is_card = !from->is_proxy,
                      .is_finished = from->is_finished || from->is_noted,
                      .is_trusted = true,
                      .is_given_up = from->is_dropped },
            .set = from->set,
            .packs = from->packs,
            .is_proxy = from->goes_early,
            .goes_early = from->goes_early,
            .is_finished = from->is_finished,
            .is_forgotten = is_forgotten(s->base.prod, from),
            .has_gaps = from->has_gaps || (from->is_noted && from->packs < from->noted_packs)
        };
        memcpy(to->number, from->number, sizeof to->number);
        for (size_t k = 0; k < s->index.vault->keeper_count; k++) {
            const struct sl_indexed_copy *copy = &from->copies[k];
            if (sl_holding_is_whole(copy->state) || copy->state == SL_HOLDING_DAMAGED ||
                (copy->was_given && !copy->is_updatable))
                to->keepers |= 1u << k;
        }
    }
    return SL_OK;
}

static void warn_of_incomplete_packing_lists(const struct sl_source *s)
{
    if (s->unreadable_rolls > 0)
        sl_warn(s->sl, SL_TAG("no-packing-list"),
                _("some footage cannot be sent from here: %s\n"
                  "  a member's key folder can send it"),
                _("a packing list in the key folder is damaged"));
    for (size_t i = 0; i < s->roll_count; i++)
        if (s->rolls[i].has_gaps)
            sl_warn(s->sl, SL_TAG("no-packing-list"),
                    _("the packing list of roll %s is incomplete\n"
                      "  a member's key folder can send the whole roll"),
                    s->rolls[i].number);
}

/* ---- reading a pack ---- */

static sl_rc select_roll(struct list_source *s, struct sl_indexed_roll *roll, struct sl_err *err)
{
    if (s->current == roll)
        return SL_OK;
    s->current = NULL;
    s->loaded = NULL;
    sl_roll_parts_clear(&s->parts);
    SL_TRY(sl_roll_index_read_parts(&s->index, roll, &s->parts, err));
    s->current = roll;
    return SL_OK;
}

/* Loads the list that has an existing pack, and returns one shard for each keeper of that list. */
static sl_rc find_listed_shards_of_pack(struct list_source *s, size_t roll, uint64_t pack,
                                        const struct sl_listed_shard **ret, struct sl_err *err)
{
    SL_TRY(select_roll(s, s->indexed[roll], err));
    if (pack >= s->parts.packs && sl_is_io_error(s->parts.list_error.rc)) {
        (void)sl_fail_from(err, SL_E_SYSTEM, &s->parts.list_error);
        return SL_E_SYSTEM;
    }
    if (pack >= s->parts.packs) { /* A list was damaged after the roll was indexed. */
        (void)sl_fail_as(err, SL_E_MISSING, SL_TAG("no-packing-list"),
                         _("the packing list of roll %s is incomplete\n"
                           "  a member's key folder can send the whole roll"),
                         s->current->number);
        return SL_E_MISSING;
    }
    const struct sl_listed_part *part = sl_roll_parts_find_pack(&s->parts, pack);
    if (s->loaded != part) {
        s->loaded = NULL;
        SL_TRY(sl_roll_parts_load_list(s->index.lists, part, &s->list, err));
        s->loaded = part;
    }
    *ret = s->list.shards + (size_t)(pack - part->first_pack) * s->list.keeper_count;
    return SL_OK;
}

/* A write-only machine reuses no packs, so the roll and the position identify a pack. For lists of
 * version 1, the record of parcels has the name of the first shard instead. */
static sl_rc get_pack_id(struct sl_source *base, size_t roll, uint64_t pack, struct sl_id *ret,
                         struct sl_err *err)
{
    struct list_source *s = (struct list_source *)base;
    const struct sl_listed_shard *shards = NULL;

    *ret = s->indexed[roll]->id;
    for (size_t i = 0; i < sizeof pack; i++)
        ret->bytes[i] ^= (uint8_t)(pack >> 8 * i);
    if (s->indexed[roll]->has_top_lists) {
        SL_TRY(select_roll(s, s->indexed[roll], err));
        if (pack >= s->parts.packs) /* read_pack() reports the damaged list. */
            return SL_OK;
        SL_TRY(find_listed_shards_of_pack(s, roll, pack, &shards, err));
        memcpy(ret->bytes, shards[0].name, sizeof ret->bytes);
    }
    return SL_OK;
}

static sl_rc find_manifest_pack(struct sl_source *base, size_t roll, uint64_t pack, uint64_t *ret,
                                struct sl_err *)
{
    struct list_source *s = (struct list_source *)base;
    const struct sl_listed_shard *shards = NULL;

    /* A damaged list must not stop the planning of other rolls. read_pack() reports it. */
    const bool is_in_pack = find_listed_shards_of_pack(s, roll, pack, &shards, NULL) == SL_OK &&
                            s->list.manifest_in_pack;
    *ret = is_in_pack ? s->loaded->first_pack + s->loaded->pack_count - 1 : pack;
    return SL_OK;
}

/* If a resumed offload wrote a part again, the later list describes the stored one. */
static sl_rc find_part(struct sl_source *base, size_t roll, size_t number,
                       struct sl_source_part *ret, struct sl_err *err)
{
    struct list_source *s = (struct list_source *)base;

    SL_TRY(select_roll(s, s->indexed[roll], err));
    for (size_t i = 0; i < s->parts.count; i++) {
        const struct sl_listed_part *part = &s->parts.at[i];
        if (part->number == number && part->first_pack + part->pack_count <= s->parts.packs)
            *ret = (struct sl_source_part){ part->first_pack, part->pack_count };
    }
    return SL_OK;
}

static sl_rc compare_checksum(struct sl_view bytes, const struct sl_listed_shard *listed,
                              bool *matches, struct sl_err *err)
{
    uint8_t xxh128[sizeof listed->xxh128];

    SL_TRY(sl_digest_xxh128_of_pieces(&bytes, 1, xxh128, err));
    *matches = memcmp(xxh128, listed->xxh128, sizeof xxh128) == 0;
    return SL_OK;
}

/* Reads a shard from its keeper's disk, or else from the spool. *ret is empty if neither has a copy
 * that matches the list. */
static sl_rc read_verified_shard(struct list_source *s, size_t keeper_index,
                                 const struct sl_source_shard *shard,
                                 const struct sl_listed_shard *listed, struct sl_view *ret,
                                 struct sl_err *err)
{
    struct sl_keeper *k = sl_source_get_disk_keeper(&s->base, keeper_index);
    struct sl_view bytes = { s->buffer, SL_SHARD_BYTES };
    bool matches = false;

    if (k != NULL && sl_keeper_get(k, &shard->name, 0, bytes.len, s->buffer, NULL) == SL_OK)
        SL_TRY(compare_checksum(bytes, listed, &matches, err));
    if (!matches &&
        sl_source_read_spooled_object(&s->base, &shard->keeper, &shard->name, s->buffer, &bytes))
        SL_TRY(compare_checksum(bytes, listed, &matches, err));
    *ret = matches ? bytes : (struct sl_view){ 0 };
    return SL_OK;
}

/* The keeper is opened again, so that a disk that was just unplugged is not called damaged. */
static bool is_still_connected(const struct sl_source *s, size_t keeper_index)
{
    SL_AUTO_FREE(keeper) *k = NULL;

    return s->keepers[keeper_index] != NULL &&
           sl_vault_open_keeper(sl_context_os(s->sl), s->prod->vault, keeper_index, false, &k,
                                NULL) == SL_OK;
}

static sl_rc read_pack(struct sl_source *base, size_t roll, uint64_t pack, sl_source_shard_fn *each,
                       void *ctx, struct sl_err *err)
{
    struct list_source *s = (struct list_source *)base;
    const struct sl_listed_shard *listed = NULL;
    const unsigned need = base->prod->vault->need;
    unsigned good = 0;
    uint32_t absent = 0;

    if (s->buffer == NULL)
        s->buffer = malloc(SL_SPOOL_BUFFER_BYTES);
    SL_TRY(sl_check_alloc(s->buffer, err));
    SL_TRY(find_listed_shards_of_pack(s, roll, pack, &listed, err));
    for (size_t i = 0, keeper_index = 0; i < s->list.keeper_count && good < need; i++) {
        struct sl_source_shard shard = { s->list.keepers[i], { .kind = SL_OBJECT_SHARD } };
        struct sl_view bytes = { 0 };
        SL_TRY(sl_reporter_check_cancelled(&base->prod->reporter, err));
        if (!find_keeper_index(s, &shard.keeper, &keeper_index))
            continue;
        /* A disk that was away is not damaged. It may have got the shard since (SHOOT-3). */
        const bool is_behind =
            (s->list.absent >> i & 1) != 0 && (base->rolls[roll].keepers >> keeper_index & 1) == 0;
        if (is_behind && s->current->copies[keeper_index].state != SL_HOLDING_PARTIAL)
            continue;
        memcpy(shard.name.name, listed[i].name, SL_NAME_BYTES);
        SL_TRY(read_verified_shard(s, keeper_index, &shard, &listed[i], &bytes, err));
        if (bytes.len > 0) {
            SL_TRY(each(ctx, &shard, bytes, err));
            good++;
        } else if (is_behind) {
            continue;
        } else if (is_still_connected(base, keeper_index)) {
            sl_source_warn_of_damaged_keeper(base, keeper_index);
        } else {
            absent |= 1u << keeper_index;
        }
    }
    return good == need ? SL_OK : sl_source_fail_too_few_shards(base, roll, good, absent, err);
}

static sl_rc describe_entries(struct sl_source *base, sl_source_entry_fn *each, void *ctx,
                              struct sl_err *err)
{
    struct list_source *s = (struct list_source *)base;

    s->loaded = NULL;
    return sl_own_entries_describe(base, &s->index, s->indexed, each, ctx, err);
}

static sl_rc count_unknown_packs(struct sl_source *base, uint64_t *ret, struct sl_err *err)
{
    struct list_source *s = (struct list_source *)base;

    s->loaded = NULL;
    return sl_unlisted_shards_count(base, &s->index, ret, err);
}

/* ---- opening and freeing the source that reads packing lists ---- */

static void free_list_source(struct sl_source *base)
{
    struct list_source *s = (struct list_source *)base;

    sl_roll_index_clear(&s->index);
    sl_roll_parts_clear(&s->parts);
    free(s->indexed);
    free(s->buffer);
}

static const struct sl_source_kind LIST_SOURCE = { .describe_entries = describe_entries,
                                                   .get_pack_id = get_pack_id,
                                                   .find_manifest_pack = find_manifest_pack,
                                                   .find_part = find_part,
                                                   .read_pack = read_pack,
                                                   .count_unknown_packs = count_unknown_packs,
                                                   .free = free_list_source };

static sl_rc open_source(struct sl *sl, struct sl_production *prod, bool check_disks,
                         struct sl_source **ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(open_disks) disks = { 0 };
    struct list_source *s = calloc(1, sizeof *s);

    if (s == NULL)
        return sl_fail_memory(err);
    SL_AUTO_FREE(source) *base = &s->base;
    *base = (struct sl_source){ .kind = &LIST_SOURCE, .sl = sl, .prod = prod };
    SL_TRY(sl_roll_index_open(prod->home, prod->vault, false, &s->index, err));
    if (check_disks) {
        sl_open_disks_open(sl_context_os(sl), prod->vault, UINT32_MAX, &disks);
        sl_spot_check_rolls(prod->home, &s->index, &disks);
    }
    SL_TRY(take_rolls_from_index(s, err));
    warn_of_incomplete_packing_lists(base);
    *ret = SL_TAKE(base);
    return SL_OK;
}

sl_rc sl_source_open_from_packing_lists(struct sl *sl, struct sl_production *prod,
                                        struct sl_source **ret, struct sl_err *err)
{
    return open_source(sl, prod, false, ret, err);
}

sl_rc sl_source_open_surveying_disks(struct sl *sl, struct sl_production *prod,
                                     struct sl_source **ret, struct sl_err *err)
{
    return open_source(sl, prod, true, ret, err);
}
