/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses the samples of one disk, and reads them. A counterfeit disk overwrites long stretches, so
 * many single pages find more than a few whole shards, and cost less.
 */
#include "transfer/disk_samples.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/openat2.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define STRIDE_BYTES   (512u << 10)
#define FOLDERS_MAX    64u
#define NAMES_PER_CALL 8u
#define OLDEST_EARLIER 2u /* for SL_SAMPLES_ENDS */
#define LAST_EDGE      (SL_PAGE_BYTES - SAMPLE_EDGE_BYTES)

/* ---- reading one sample ---- */

struct reader {
    const struct sl_os *os;
    struct sl_keeper *keeper;
    bool is_direct;
    uint8_t *page;
    struct sl_fd file;
    struct sl_object name; /* of `file` */
};

static struct reader make_reader(const struct sl_os *os, struct sl_keeper *k)
{
    struct sl_os_space space = { 0 };
    const bool is_direct = os->space(os->self, sl_keeper_folder_fd(k), &space) == 0 &&
                           !space.has_lower_cache && !os->cannot_bypass_cache;

    return (struct reader){ os, k, is_direct, sl_aligned_alloc(SL_PAGE_BYTES), .file = { os, -1 } };
}

static void reader_clear(struct reader *r)
{
    sl_fd_clear(&r->file);
    free(r->page);
}

static int open_path(const struct reader *r, const char *path, int flags)
{
    return r->os->open(r->os->self, sl_keeper_folder_fd(r->keeper), path,
                       O_RDONLY | O_NOFOLLOW | O_NONBLOCK | flags, 0,
                       RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS);
}

static bool is_same_object(const struct sl_object *a, const struct sl_object *b)
{
    return a->kind == b->kind && memcmp(a->name, b->name, sizeof a->name) == 0;
}

/* Where the cache cannot be dropped, no copy counts until its disk was unplugged (SAFE-10). */
static bool try_to_read_page(struct reader *r, const struct sl_sample *sample)
{
    char path[SL_OBJECT_TEXT];

    if (r->file.fd < 0 || !is_same_object(&r->name, &sample->name)) {
        sl_fd_clear(&r->file);
        sl_object_name_text(&sample->name, path);
        r->name = sample->name;
        r->file.fd = open_path(r, path, r->is_direct ? O_DIRECT : 0);
        if (r->file.fd >= 0 && !r->is_direct)
            (void)r->os->drop_cache(r->os->self, r->file.fd, 0, sl_object_bytes(r->name.kind));
    }
    return r->file.fd >= 0 && r->page != NULL &&
           sl_os_pread_all(r->os, r->file.fd, r->page, SL_PAGE_BYTES, sample->offset) ==
               SL_PAGE_BYTES;
}

static bool read_page(struct reader *r, const struct sl_sample *sample)
{
    errno = 0;
    if (try_to_read_page(r, sample))
        return true;
    r->is_direct &= errno != EINVAL; /* Some file systems refuse O_DIRECT. */
    sl_fd_clear(&r->file);
    return try_to_read_page(r, sample);
}

/* A page that differs at only one end is damaged, but was not replaced by another. */
static enum sl_sample_result compare_sample(struct reader *r, const struct sl_sample *sample)
{
    if (!read_page(r, sample))
        return SL_SAMPLE_UNREAD;
    const bool has_first = memcmp(r->page, sample->first, SAMPLE_EDGE_BYTES) == 0,
               has_last = memcmp(r->page + LAST_EDGE, sample->last, SAMPLE_EDGE_BYTES) == 0;
    if (has_first != has_last)
        return SL_SAMPLE_UNREAD;
    return has_first ? SL_SAMPLE_SAME : SL_SAMPLE_OVERWRITTEN;
}

/* ---- the data that the disk held before ---- */

void sl_disk_samples_add_earlier(struct sl_disk_samples *d, const struct sl_object *name)
{
    for (size_t i = 0; i < d->earlier_count; i++)
        if (is_same_object(&d->earlier[i].name, name))
            return;
    if (d->earlier_count < SAMPLES_EARLIER_MAX)
        d->earlier[d->earlier_count++].name = *name;
}

/* Takes only the first names of a folder, which on FAT and exFAT are its oldest. Returns their
 * number. */
static size_t add_first_shards(struct sl_disk_samples *d, const struct reader *r,
                               const char *folder)
{
    struct sl_os_entry entries[NAMES_PER_CALL];
    char path[2 * sizeof entries[0].name + sizeof "f//"];
    struct sl_object name;

    (void)snprintf(path, sizeof path, "f/%.2s", folder);
    SL_AUTO_FD dir = { r->os, open_path(r, path, O_DIRECTORY) };
    const ssize_t count =
        dir.fd >= 0 ? r->os->list(r->os->self, dir.fd, entries, NAMES_PER_CALL) : 0;
    for (ssize_t i = 0; i < count; i++) {
        (void)snprintf(path, sizeof path, "f/%.2s/%.64s", folder, entries[i].name);
        if (sl_object_name_parse(sl_view_of(path), &name, NULL) == SL_OK)
            sl_disk_samples_add_earlier(d, &name);
    }
    return count > 0 ? (size_t)count : 0;
}

static void add_listed_shards(struct sl_disk_samples *d, const struct reader *r)
{
    SL_AUTO_FD dir = { r->os, open_path(r, "f", O_DIRECTORY) };
    struct sl_os_entry entries[NAMES_PER_CALL];
    size_t folders = 0, names = 0;

    while (dir.fd >= 0 && folders < FOLDERS_MAX && names < SAMPLES_LISTED_MAX) {
        const ssize_t count = r->os->list(r->os->self, dir.fd, entries, NAMES_PER_CALL);
        if (count <= 0)
            return;
        for (ssize_t i = 0; i < count && names < SAMPLES_LISTED_MAX; i++, folders++)
            names += add_first_shards(d, r, entries[i].name);
    }
}

void sl_disk_samples_read_earlier(struct sl_disk_samples *d, const struct sl_os *os,
                                  struct sl_keeper *k)
{
    __attribute__((cleanup(reader_clear))) struct reader r = make_reader(os, k);

    add_listed_shards(d, &r);
    for (size_t i = 0; i < d->earlier_count; i++) {
        struct sl_sample sample = { .name = d->earlier[i].name, .offset = SL_SHARD_BYTES / 2 };
        if (!read_page(&r, &sample))
            continue;
        memcpy(sample.first, r.page, SAMPLE_EDGE_BYTES);
        memcpy(sample.last, r.page + LAST_EDGE, SAMPLE_EDGE_BYTES);
        d->earlier[i] = sample;
    }
    d->has_read_earlier = true;
}

void sl_disk_samples_forget_earlier(struct sl_disk_samples *d, const struct sl_object *name)
{
    for (size_t i = 0; i < d->earlier_count; i++)
        if (is_same_object(&d->earlier[i].name, name))
            d->earlier[i].offset = 0;
}

/* ---- the data that this command writes ---- */

static void copy_edge(const struct sl_view *pieces, size_t count, size_t offset,
                      uint8_t ret[SAMPLE_EDGE_BYTES])
{
    for (size_t i = 0, done = 0; i < count && done < SAMPLE_EDGE_BYTES; offset -= pieces[i++].len)
        while (offset < pieces[i].len && done < SAMPLE_EDGE_BYTES)
            ret[done++] = pieces[i].at[offset++];
}

static struct sl_sample *take_next_place(struct sl_sample_series *series)
{
    const uint64_t number = series->count++;
    const int level = __builtin_ctzll(number | 1u << (SAMPLE_LEVELS - 1));

    return number == 0 ? &series->oldest
                       : &series->levels[level][(number >> (level + 1)) % SAMPLES_PER_LEVEL];
}

/* The first page is skipped, because it begins alike in all objects. */
void sl_disk_samples_add_written(struct sl_disk_samples *d, const struct sl_object *name,
                                 const struct sl_view *pieces, size_t count)
{
    for (uint32_t at = SL_PAGE_BYTES; at < sl_object_bytes(name->kind); at += STRIDE_BYTES) {
        struct sl_sample *sample =
            take_next_place(name->kind == SL_OBJECT_SHARD ? &d->shards : &d->entries);
        *sample = (struct sl_sample){ .name = *name, .offset = at };
        copy_edge(pieces, count, at, sample->first);
        copy_edge(pieces, count, at + LAST_EDGE, sample->last);
    }
}

/* ---- reading them again ---- */

static void compare_samples(struct reader *r, const struct sl_sample *samples, size_t count,
                            enum sl_sample_result *worst)
{
    for (size_t i = 0; i < count && *worst != SL_SAMPLE_OVERWRITTEN; i++) {
        if (samples[i].offset == 0 || compare_sample(r, &samples[i]) == SL_SAMPLE_SAME)
            continue;
        /* One misread, through a bad cable, must not bar the disk. */
        sl_fd_clear(&r->file);
        const enum sl_sample_result result = compare_sample(r, &samples[i]);
        *worst = result > *worst ? result : *worst;
    }
}

enum sl_sample_result sl_disk_samples_compare(const struct sl_disk_samples *d,
                                              const struct sl_os *os, struct sl_keeper *k,
                                              enum sl_samples_extent extent)
{
    __attribute__((cleanup(reader_clear))) struct reader r = make_reader(os, k);
    const struct sl_sample_series *both[] = { &d->shards, &d->entries };
    const bool is_all = extent == SL_SAMPLES_ALL;
    enum sl_sample_result worst = SL_SAMPLE_SAME;

    compare_samples(&r, d->earlier, is_all ? d->earlier_count : OLDEST_EARLIER, &worst);
    for (size_t i = 0; i < 2; i++) {
        compare_samples(&r, &both[i]->oldest, 1, &worst);
        for (size_t level = 0; level < (is_all ? SAMPLE_LEVELS : 1); level++)
            compare_samples(&r, both[i]->levels[level], SAMPLES_PER_LEVEL, &worst);
    }
    return worst;
}
