/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Counts the shards that no packing list has. Names are random, so two of a disk's 256 folders are
 * a fair sample, in which a card of 64 GB has over a hundred shards (SHOOT-11).
 */
#include "packing/unlisted_shards.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/io_error.h"
#include "durable/store.h"
#include "keeper/sets.h"

/* A disk with no more shards than this in its sample is small enough to be listed. */
#define SMALL_SAMPLE 8u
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

static sl_rc collect_prefixes_of_roll(struct sl *sl, struct sl_roll_index *index,
                                      const struct sl_indexed_roll *roll,
                                      const struct sl_id *keeper, struct sl_buf *ret,
                                      struct sl_err *err)
{
    SL_AUTO_CLEAR(roll_parts) parts = { 0 };

    SL_TRY(sl_roll_index_read_parts(index, roll, &parts, err));
    if (sl_is_io_error(parts.list_error.rc))
        sl_warn(sl, SL_TAG("no-packing-list", .cause = &parts.list_error), "%s",
                parts.list_error.text);
    for (size_t p = 0, column = 0; p < parts.count; p++) {
        struct sl_packing_list list;
        SL_TRY(sl_roll_parts_load_list(index->lists, &parts.at[p], &list, err));
        if (!sl_roll_parts_find_column(&list, keeper, &column))
            continue;
        for (size_t i = 0; i < list.pack_count; i++)
            SL_TRY(sl_buf_put(
                ret,
                (struct sl_view){ list.shards[i * list.keeper_count + column].name, PREFIX_BYTES },
                err));
    }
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

static sl_rc count_exactly(struct sl_source *source, struct sl_roll_index *index, size_t keeper,
                           uint64_t *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) listed = sl_buf_upto(SIZE_MAX / 2);
    const struct sl_keeper_info *info = &index->vault->keepers[keeper];

    for (size_t i = 0; i < index->count; i++)
        if (index->rolls[i].set == sl_sets_number_of(info))
            SL_TRY(collect_prefixes_of_roll(source->sl, index, &index->rolls[i], &info->id, &listed,
                                            err));
    if (listed.len > 0)
        qsort(listed.at, listed.len / PREFIX_BYTES, PREFIX_BYTES, compare_prefixes);
    struct unknown_count count = { &source->prod->reporter, sl_buf_view(&listed), 0 };
    const sl_rc rc = sl_keeper_list(source->keepers[keeper], SL_OBJECT_SHARD,
                                    count_shard_if_in_no_packing_list, &count, NULL, NULL);
    SL_TRY(sl_reporter_check_cancelled(count.reporter, err));
    if (rc != SL_OK || source->keepers[keeper]->list_error.text[0] != '\0')
        sl_source_warn_of_damaged_keeper(source, keeper);
    *ret = count.shards;
    return SL_OK;
}

struct sample {
    uint8_t prefix;
    uint64_t shards;
};

static sl_rc count_if_shard(void *ctx, const struct sl_os_entry *entry, struct sl_err *)
{
    struct sample *sample = ctx;
    struct sl_object name;

    sample->shards +=
        sl_keeper_parse_object_name(SL_OBJECT_SHARD, sample->prefix, entry->name, &name);
    return SL_OK;
}

/* Returns 0 after an error, so that the full listing reports it. */
static uint64_t count_sample(const struct sl_os *os, struct sl_keeper *k)
{
    SL_AUTO_FREE(filestore) *store = NULL;
    SL_AUTO_FD dir = { os, os->open(os->self, sl_keeper_folder_fd(k), ".", O_RDONLY | O_DIRECTORY,
                                    0, 0) };
    struct sample sample = { 0 };

    if (dir.fd < 0 || sl_filestore_new(os, dir.fd, &store, NULL) != SL_OK)
        return 0;
    dir.fd = -1;
    for (; sample.prefix < SL_ROLL_INDEX_SAMPLE_PREFIXES; sample.prefix++) {
        char folder[8];
        (void)snprintf(folder, sizeof folder, "%c/%02x", (char)SL_OBJECT_SHARD, sample.prefix);
        if (sl_filestore_list(store, folder, count_if_shard, &sample, NULL) != SL_OK)
            return 0;
    }
    return sample.shards;
}

static sl_rc count_at_disk(struct sl_source *source, struct sl_roll_index *index, size_t keeper,
                           uint64_t *ret, struct sl_err *err)
{
    const uint64_t found = count_sample(sl_context_os(source->sl), source->keepers[keeper]);
    uint64_t own = 0;

    for (size_t i = 0; i < index->count; i++) {
        const struct sl_indexed_copy *copy = &index->rolls[i].copies[keeper];
        if (copy->was_given ||
            (copy->state != SL_HOLDING_LACKING && copy->state != SL_HOLDING_UNKNOWN))
            own += copy->sampled;
    }
    if (found <= SMALL_SAMPLE || (found <= own && source->must_find_all))
        return count_exactly(source, index, keeper, ret, err);
    *ret = found > own ? (found - own) * (256 / SL_ROLL_INDEX_SAMPLE_PREFIXES) : 0;
    return SL_OK;
}

/* Every disk of a set has one shard of a pack, so the disk with the most unknown shards decides. */
sl_rc sl_unlisted_shards_count(struct sl_source *source, struct sl_roll_index *index, uint64_t *ret,
                               struct sl_err *err)
{
    uint64_t largest[SL_SETS_MAX + 1] = { 0 };

    for (size_t i = 0; i < index->vault->keeper_count; i++) {
        uint64_t *of_set = &largest[sl_sets_number_of(&index->vault->keepers[i])], count = 0;
        if (sl_source_get_disk_keeper(source, i) != NULL)
            SL_TRY(count_at_disk(source, index, i, &count, err));
        *of_set = count > *of_set ? count : *of_set;
    }
    *ret = 0;
    for (size_t set = 0; set <= SL_SETS_MAX; set++)
        *ret += largest[set];
    return SL_OK;
}
