/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Counts the shards that no packing list has, except those that this key abandoned (PLIST-14).
 * Names are random, so two of a disk's 256 folders are a fair sample, in which a card of 64 GB has
 * over a hundred shards (SHOOT-11).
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
/* The names take 4 MB for a disk of 2 TB. */
#define PREFIX_BYTES SL_PACKING_LIST_PREFIX_BYTES

struct unlisted_search {
    const struct sl_reporter *reporter;
    struct sl_view listed; /* the first bytes of each shard name in the packing lists, sorted */
    struct sl_buf *unlisted;
};

static int compare_prefixes(const void *a, const void *b)
{
    return memcmp(a, b, PREFIX_BYTES);
}

static void sort_prefixes(struct sl_buf *names)
{
    if (names->len > 0)
        qsort(names->at, names->len / PREFIX_BYTES, PREFIX_BYTES, compare_prefixes);
}

static const uint8_t *find_prefix(struct sl_view sorted, const uint8_t *name)
{
    if (sorted.len == 0)
        return NULL;
    return bsearch(name, sorted.at, sorted.len / PREFIX_BYTES, PREFIX_BYTES, compare_prefixes);
}

static sl_rc append_prefix(struct sl_buf *names, const uint8_t *name, struct sl_err *err)
{
    return sl_buf_put(names, (struct sl_view){ name, PREFIX_BYTES }, err);
}

struct plan_search {
    struct sl_view sorted;
    uint64_t planned;
};

/* No name is in two plans, because each session has its own name key. */
static void count_planned(void *ctx, struct sl_view plan)
{
    struct plan_search *search = ctx;

    for (size_t at = 0; at < plan.len; at += PREFIX_BYTES)
        search->planned += find_prefix(search->sorted, plan.at + at) != NULL;
}

static sl_rc count_unplanned(struct sl_roll_index *index, struct sl_buf *names, uint64_t *ret,
                             struct sl_err *err)
{
    struct plan_search search = { sl_buf_view(names), 0 };

    sort_prefixes(names);
    if (index->lists != NULL && names->len > 0)
        SL_TRY(sl_packing_lists_each_plan(index->lists, count_planned, &search, err));
    *ret = names->len / PREFIX_BYTES - search.planned;
    return SL_OK;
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
            SL_TRY(append_prefix(ret, list.shards[i * list.keeper_count + column].name, err));
    }
    return SL_OK;
}

static sl_rc collect_if_unlisted(void *ctx, const struct sl_object *name, uint64_t,
                                 struct sl_err *err)
{
    const struct unlisted_search *search = ctx;

    if (find_prefix(search->listed, name->name) == NULL)
        SL_TRY(append_prefix(search->unlisted, name->name, err));
    return sl_reporter_check_cancelled(search->reporter, err);
}

static sl_rc count_exactly(struct sl_source *source, struct sl_roll_index *index, size_t keeper,
                           uint64_t *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) listed = sl_buf_upto(SIZE_MAX / 2), unlisted = sl_buf_upto(SIZE_MAX / 2);
    const struct sl_keeper_info *info = &index->vault->keepers[keeper];

    for (size_t i = 0; i < index->count; i++)
        if (index->rolls[i].set == sl_sets_number_of(info))
            SL_TRY(collect_prefixes_of_roll(source->sl, index, &index->rolls[i], &info->id, &listed,
                                            err));
    sort_prefixes(&listed);
    struct unlisted_search search = { &source->prod->reporter, sl_buf_view(&listed), &unlisted };
    const sl_rc rc = sl_keeper_list(source->keepers[keeper], SL_OBJECT_SHARD, collect_if_unlisted,
                                    &search, NULL, NULL);
    SL_TRY(sl_reporter_check_cancelled(search.reporter, err));
    if (rc != SL_OK || source->keepers[keeper]->list_error.text[0] != '\0')
        sl_source_warn_of_damaged_keeper(source, keeper);
    return count_unplanned(index, &unlisted, ret, err);
}

struct sample {
    uint8_t prefix;
    struct sl_buf *names;
};

static sl_rc collect_if_shard(void *ctx, const struct sl_os_entry *entry, struct sl_err *err)
{
    struct sample *sample = ctx;
    struct sl_object name;

    if (!sl_keeper_parse_object_name(SL_OBJECT_SHARD, sample->prefix, entry->name, &name))
        return SL_OK;
    return append_prefix(sample->names, name.name, err);
}

static bool list_sample(const struct sl_os *os, struct sl_keeper *k, struct sl_buf *names)
{
    SL_AUTO_FREE(filestore) *store = NULL;
    SL_AUTO_FD dir = { os, os->open(os->self, sl_keeper_folder_fd(k), ".", O_RDONLY | O_DIRECTORY,
                                    0, 0) };
    struct sample sample = { .names = names };

    if (dir.fd < 0 || sl_filestore_new(os, dir.fd, &store, NULL) != SL_OK)
        return false;
    dir.fd = -1;
    for (; sample.prefix < SL_ROLL_INDEX_SAMPLE_PREFIXES; sample.prefix++) {
        char folder[8];
        (void)snprintf(folder, sizeof folder, "%c/%02x", (char)SL_OBJECT_SHARD, sample.prefix);
        if (sl_filestore_list(store, folder, collect_if_shard, &sample, NULL) != SL_OK)
            return false;
    }
    return true;
}

static sl_rc count_at_disk(struct sl_source *source, struct sl_roll_index *index, size_t keeper,
                           uint64_t *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) sample = sl_buf_upto(SIZE_MAX / 2);
    uint64_t found = 0, own = 0;

    /* After an error nothing is found, so the full listing reports it. */
    if (list_sample(sl_context_os(source->sl), source->keepers[keeper], &sample))
        SL_TRY(count_unplanned(index, &sample, &found, err));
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
