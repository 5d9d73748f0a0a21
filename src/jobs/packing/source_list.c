/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The source of parcels on a write-only machine. It joins the packing lists of parts into rolls,
 * reads shards from the keepers' disks or the spool, and compares them with the listed checksums.
 * Only a summary of each part stays in memory.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "card/digests.h"
#include "home/packing_list.h"
#include "packing/source.h"
#include "transfer/spool.h"

struct listed_part {
    struct sl_id list_id, roll;
    char roll_number[SL_ROLL_NUMBER_TEXT];
    uint64_t run, number;
    uint64_t first_run; /* the run that began its roll */
    size_t roll_index;
    uint64_t first_pack, pack_count; /* the range of this part's packs within its roll */
    uint32_t keepers;
    bool is_last, is_proxy;
};

struct list_source {
    struct sl_source base;
    struct sl_packing_lists *lists;
    struct listed_part *parts; /* in the order of the rolls, and then of their packs */
    size_t part_count, part_capacity;
    const struct listed_part *loaded; /* the part that `list` describes, or NULL */
    struct sl_packing_list list;
    struct sl_spool *spool; /* opened when a disk first lacks a shard */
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

static int compare_numbers(uint64_t a, uint64_t b)
{
    return (a > b) - (a < b);
}

/* ---- joining parts into rolls ---- */

static sl_rc add_part_from_packing_list(void *ctx, const struct sl_id *id, struct sl_err *err)
{
    struct list_source *s = ctx;
    struct sl_packing_list list;
    struct sl_err cause = { 0 };

    SL_TRY(sl_reporter_check_cancelled(&s->base.prod->reporter, err));
    if (sl_packing_lists_load(s->lists, id, &list, &cause) != SL_OK) {
        if (s->base.unreadable_rolls++ == 0)
            sl_log(s->base.sl, SL_SAY_WARNING,
                   _("some footage cannot be sent from here: %s\n"
                     "  a member's key folder can send it"),
                   cause.text);
        return SL_OK;
    }
    SL_TRY(
        sl_array_grow((void **)&s->parts, s->part_count, &s->part_capacity, sizeof *s->parts, err));
    struct listed_part *p = &s->parts[s->part_count++];
    *p = (struct listed_part){ .list_id = *id,
                               .roll = list.roll,
                               .run = list.run,
                               .number = list.part,
                               .pack_count = list.pack_count,
                               .is_last = list.is_last,
                               .is_proxy = list.is_proxy };
    memcpy(p->roll_number, list.number, sizeof p->roll_number);
    for (size_t i = 0, keeper_index = 0; i < list.keeper_count; i++)
        if (find_keeper_index(s, &list.keepers[i], &keeper_index))
            p->keepers |= 1u << keeper_index;
    return SL_OK;
}

/* A run of proxy clips that starts again repeats part numbers. Its parts come after the earlier
 * ones, so that no pack changes its index. */
static int compare_parts(const void *left, const void *right)
{
    const struct listed_part *a = left, *b = right;

    if (a->first_run != b->first_run)
        return compare_numbers(a->first_run, b->first_run);
    if (!sl_id_equal(&a->roll, &b->roll))
        return memcmp(a->roll.bytes, b->roll.bytes, SL_ID_BYTES);
    return a->run != b->run ? compare_numbers(a->run, b->run)
                            : compare_numbers(a->number, b->number);
}

static bool begins_roll(const struct list_source *s, size_t part)
{
    return part == 0 || !sl_id_equal(&s->parts[part].roll, &s->parts[part - 1].roll);
}

/* The first sort groups the parts by roll, and the second puts the oldest roll first. */
static void sort_parts(struct list_source *s)
{
    qsort(s->parts, s->part_count, sizeof *s->parts, compare_parts);
    for (size_t i = 0; i < s->part_count; i++)
        s->parts[i].first_run = begins_roll(s, i) ? s->parts[i].run : s->parts[i - 1].first_run;
    qsort(s->parts, s->part_count, sizeof *s->parts, compare_parts);
}

static sl_rc join_parts_into_rolls(struct list_source *s, struct sl_err *err)
{
    if (s->part_count == 0)
        return SL_OK;
    sort_parts(s);
    s->base.rolls = calloc(s->part_count, sizeof *s->base.rolls);
    SL_TRY(sl_check_alloc(s->base.rolls, err));
    for (size_t i = 0; i < s->part_count; i++) {
        struct listed_part *p = &s->parts[i];
        const uint64_t expected = begins_roll(s, i) ? 0 : s->parts[i - 1].number + 1;
        if (begins_roll(s, i))
            memcpy(s->base.rolls[s->base.roll_count++].number, p->roll_number, SL_ROLL_NUMBER_TEXT);
        p->roll_index = s->base.roll_count - 1;
        struct sl_source_roll *roll = &s->base.rolls[p->roll_index];
        roll->has_gaps |= p->number > expected;
        roll->keepers |= p->keepers;
        roll->is_proxy = p->is_proxy;
        roll->is_finished = p->is_last;
        p->first_pack = roll->packs;
        roll->packs += roll->has_gaps ? 0 : p->pack_count;
    }
    return SL_OK;
}

static void warn_of_incomplete_packing_lists(const struct sl_source *s)
{
    for (size_t i = 0; i < s->roll_count; i++)
        if (s->rolls[i].has_gaps)
            sl_log(s->sl, SL_SAY_WARNING,
                   _("the packing list of roll %s is incomplete\n"
                     "  a member's key folder can send the whole roll"),
                   s->rolls[i].number);
}

/* ---- reading a pack ---- */

static sl_rc load_packing_list_of_part(struct list_source *s, const struct listed_part *p,
                                       struct sl_err *err)
{
    if (s->loaded == p)
        return SL_OK;
    s->loaded = NULL;
    SL_TRY(sl_packing_lists_load(s->lists, &p->list_id, &s->list, err));
    s->loaded = p;
    return SL_OK;
}

/* Loads the list that has an existing pack, and returns one shard for each keeper of that list. */
static sl_rc find_listed_shards_of_pack(struct list_source *s, size_t roll, uint64_t pack,
                                        const struct sl_listed_shard **ret, struct sl_err *err)
{
    size_t low = 0, high = s->part_count;

    while (high - low > 1) {
        const size_t middle = low + (high - low) / 2;
        const struct listed_part *p = &s->parts[middle];
        if (p->roll_index < roll || (p->roll_index == roll && p->first_pack <= pack))
            low = middle;
        else
            high = middle;
    }
    SL_TRY(load_packing_list_of_part(s, &s->parts[low], err));
    *ret = s->list.shards + (size_t)(pack - s->parts[low].first_pack) * s->list.keeper_count;
    return SL_OK;
}

/* A write-only machine reuses no packs, so the name of any one shard identifies a pack. */
static sl_rc get_pack_id(struct sl_source *base, size_t roll, uint64_t pack, struct sl_id *ret,
                         struct sl_err *err)
{
    const struct sl_listed_shard *shards = NULL;

    SL_TRY(find_listed_shards_of_pack((struct list_source *)base, roll, pack, &shards, err));
    memcpy(ret->bytes, shards[0].name, sizeof ret->bytes);
    return SL_OK;
}

static sl_rc find_manifest_pack(struct sl_source *base, size_t roll, uint64_t pack, uint64_t *ret,
                                struct sl_err *err)
{
    struct list_source *s = (struct list_source *)base;
    const struct sl_listed_shard *shards = NULL;

    SL_TRY(find_listed_shards_of_pack(s, roll, pack, &shards, err));
    *ret = s->list.manifest_in_pack ? s->loaded->first_pack + s->loaded->pack_count - 1 : pack;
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

static bool read_from_spool(struct list_source *s, const struct sl_source_shard *shard,
                            struct sl_view *ret)
{
    const struct sl_production *prod = s->base.prod;
    struct sl_id group;

    if (s->spool == NULL && sl_spool_open(prod->home, prod->vault, &s->spool, NULL) != SL_OK)
        return false;
    return sl_spool_read_and_verify(s->spool, &shard->keeper, false, &shard->name, s->buffer, ret,
                                    &group, NULL) == SL_OK ||
           sl_spool_read_and_verify(s->spool, &shard->keeper, true, &shard->name, s->buffer, ret,
                                    &group, NULL) == SL_OK;
}

/* Reads a shard from its keeper's disk, or else from the spool. *ret is empty if neither has a copy
 * that matches the list. */
static sl_rc read_verified_shard(struct list_source *s, size_t keeper_index,
                                 const struct sl_source_shard *shard,
                                 const struct sl_listed_shard *listed, struct sl_view *ret,
                                 struct sl_err *err)
{
    struct sl_keeper *k = sl_source_get_or_open_disk_keeper(&s->base, keeper_index);
    struct sl_view bytes = { s->buffer, SL_SHARD_BYTES };
    bool matches = false;

    if (k != NULL && sl_keeper_get(k, &shard->name, 0, bytes.len, s->buffer, NULL) == SL_OK)
        SL_TRY(compare_checksum(bytes, listed, &matches, err));
    if (!matches && read_from_spool(s, shard, &bytes))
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
        memcpy(shard.name.name, listed[i].name, SL_NAME_BYTES);
        SL_TRY(read_verified_shard(s, keeper_index, &shard, &listed[i], &bytes, err));
        if (bytes.len > 0) {
            SL_TRY(each(ctx, &shard, bytes, err));
            good++;
        } else if (is_still_connected(base, keeper_index)) {
            sl_source_warn_of_damaged_keeper(base, keeper_index);
        } else {
            absent |= 1u << keeper_index;
        }
    }
    return good == need ? SL_OK : sl_source_fail_too_few_shards(base, roll, good, absent, err);
}

/* ---- counting the shards that are in no packing list ---- */

/* Names are random, so their first bytes distinguish them. These take 4 MB for a disk of 2 TB. */
#define PREFIX_BYTES 8u

struct unknown_count {
    const struct sl_reporter *reporter;
    struct sl_view listed; /* the first bytes of each shard name in the packing lists, sorted */
    uint64_t shards;
};

static int compare_prefixes(const void *a, const void *b)
{
    return memcmp(a, b, PREFIX_BYTES);
}

static sl_rc collect_shard_name_prefixes(struct list_source *s, const struct sl_id *keeper,
                                         struct sl_buf *ret, struct sl_err *err)
{
    const struct sl_packing_list *list = &s->list;

    for (size_t part = 0; part < s->part_count; part++) {
        SL_TRY(load_packing_list_of_part(s, &s->parts[part], err));
        for (size_t i = 0; i < (size_t)list->pack_count * list->keeper_count; i++)
            if (sl_id_equal(&list->keepers[i % list->keeper_count], keeper))
                SL_TRY(
                    sl_buf_put(ret, (struct sl_view){ list->shards[i].name, PREFIX_BYTES }, err));
    }
    if (ret->len > 0)
        qsort(ret->at, ret->len / PREFIX_BYTES, PREFIX_BYTES, compare_prefixes);
    return SL_OK;
}

static sl_rc count_shard_if_in_no_packing_list(void *ctx, const struct sl_object *name,
                                               uint64_t bytes, struct sl_err *err)
{
    struct unknown_count *count = ctx;
    const size_t listed = count->listed.len / PREFIX_BYTES;

    (void)bytes;
    if (listed == 0 ||
        bsearch(name->name, count->listed.at, listed, PREFIX_BYTES, compare_prefixes) == NULL)
        count->shards++;
    return sl_reporter_check_cancelled(count->reporter, err);
}

/* Every keeper has one shard of a pack, so the keeper with the most unknown shards decides. */
static sl_rc count_unknown_packs(struct sl_source *base, uint64_t *ret, struct sl_err *err)
{
    const struct sl_vault *v = base->prod->vault;
    uint64_t max = 0;

    for (size_t i = 0; i < v->keeper_count; i++) {
        SL_AUTO_CLEAR(buf) listed = sl_buf_upto(SIZE_MAX / 2);
        struct sl_keeper *k = sl_source_get_or_open_disk_keeper(base, i);
        if (k == NULL)
            continue;
        SL_TRY(collect_shard_name_prefixes((struct list_source *)base, &v->keepers[i].id, &listed,
                                           err));
        struct unknown_count count = { &base->prod->reporter, sl_buf_view(&listed), 0 };
        const sl_rc rc = sl_keeper_list(k, SL_OBJECT_SHARD, count_shard_if_in_no_packing_list,
                                        &count, NULL, NULL);
        SL_TRY(sl_reporter_check_cancelled(count.reporter, err));
        if (rc != SL_OK)
            sl_source_warn_of_damaged_keeper(base, i);
        max = count.shards > max ? count.shards : max;
    }
    *ret = max;
    return SL_OK;
}

/* ---- opening and freeing the source that reads packing lists ---- */

static void free_list_source(struct sl_source *base)
{
    struct list_source *s = (struct list_source *)base;

    sl_packing_lists_free(s->lists);
    sl_spool_free(s->spool);
    free(s->parts);
    free(s->buffer);
}

static const struct sl_source_kind LIST_SOURCE = { .get_pack_id = get_pack_id,
                                                   .find_manifest_pack = find_manifest_pack,
                                                   .read_pack = read_pack,
                                                   .count_unknown_packs = count_unknown_packs,
                                                   .free = free_list_source };

sl_rc sl_source_open_from_packing_lists(struct sl *sl, struct sl_production *prod,
                                        struct sl_source **ret, struct sl_err *err)
{
    struct list_source *s = calloc(1, sizeof *s);
    struct sl_err cause = { 0 };

    if (s == NULL)
        return sl_fail_memory(err);
    SL_AUTO_FREE(source) *base = &s->base;
    *base = (struct sl_source){ .kind = &LIST_SOURCE, .sl = sl, .prod = prod };
    const sl_rc rc = sl_packing_lists_open(prod->home, prod->vault, false, &s->lists, &cause);
    if (rc == SL_OK)
        SL_TRY(sl_packing_lists_each_committed_id(s->lists, add_part_from_packing_list, s, err));
    else if (rc != SL_E_MISSING)
        return sl_fail(err, rc, "%s", cause.text);
    SL_TRY(join_parts_into_rolls(s, err));
    warn_of_incomplete_packing_lists(base);
    *ret = SL_TAKE(base);
    return SL_OK;
}
