/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Orders the spool for sending: oldest first, by file modification time. Rolls therefore become
 * complete at a keeper one after another, and an entry follows the data that it describes.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "durable/store.h"
#include "transfer/internal.h"
#include "transfer/spool.h"

#define YEAR_2000_S      946684800
/* The objects of one scan of the spool are 64 GiB of shards. The spool is then scanned again for
 * the next ones. */
#define OBJECTS_PER_SCAN 16384u

/* ---- The marker for objects exported to a disk ---- */

static void build_export_marker_path(const struct sl_id *keeper, char ret[SL_ID_TEXT + 16])
{
    char id[SL_ID_TEXT];

    sl_id_text(keeper, id);
    (void)snprintf(ret, SL_ID_TEXT + 16, "%s/by-hand", id);
}

sl_rc sl_spool_set_exported(struct sl_spool *s, const struct sl_id *keeper, bool exported,
                            struct sl_err *err)
{
    const struct sl_view content = { (const uint8_t *)"\n", 1 };
    char path[SL_ID_TEXT + 16];

    build_export_marker_path(keeper, path);
    if (exported)
        return sl_filestore_put_if_absent(s->store, path, &content, 1, err);
    sl_rc rc = sl_filestore_remove(s->store, path, err);
    return rc == SL_E_MISSING ? SL_OK : rc;
}

bool sl_spool_is_exported(struct sl_spool *s, const struct sl_id *keeper)
{
    char path[SL_ID_TEXT + 16];
    uint64_t bytes = 0;

    build_export_marker_path(keeper, path);
    return sl_filestore_file_size(s->store, path, &bytes, NULL) == SL_OK;
}

/* ---- The order of sending ---- */

sl_rc sl_spool_set_queue_time(struct sl_spool *s, const struct sl_id *keeper,
                              const struct sl_object *name, int64_t time_s, struct sl_err *err)
{
    const struct timespec when[2] = { { .tv_sec = time_s }, { .tv_sec = time_s } };
    char id[SL_ID_TEXT], object[SL_OBJECT_TEXT], path[SL_ID_TEXT + SL_OBJECT_TEXT + 2];
    SL_AUTO_FD file = { s->os, -1 };
    uint64_t bytes = 0;

    sl_id_text(keeper, id);
    sl_object_name_text(name, object);
    (void)snprintf(path, sizeof path, "%s/%s", id, object);
    sl_rc rc = sl_filestore_open_file(s->store, path, 0, &bytes, &file.fd, err);
    if (rc != SL_OK)
        return rc == SL_E_MISSING ? SL_OK : rc;
    return s->os->futimens(s->os->self, file.fd, when) == 0
               ? SL_OK
               : sl_fail_errno(err, _("cannot set the modification time of a file in the spool"));
}

struct sl_spool_item {
    struct sl_object name;
    int64_t mtime_s, mtime_ns; /* the file's modification time, which orders the queue */
};

void sl_spool_iter_clear(struct sl_spool_iter *iter)
{
    free(iter->items);
    free(iter->last);
    *iter = (struct sl_spool_iter){ 0 };
}

static int compare_by_age(const void *a, const void *b)
{
    const struct sl_spool_item *x = a, *y = b;

    if (x->mtime_s != y->mtime_s)
        return x->mtime_s < y->mtime_s ? -1 : 1;
    if (x->mtime_ns != y->mtime_ns)
        return x->mtime_ns < y->mtime_ns ? -1 : 1;
    if (x->name.kind != y->name.kind)
        return x->name.kind == SL_OBJECT_SHARD ? -1 : 1;
    return memcmp(x->name.name, y->name.name, sizeof x->name.name);
}

struct queue_scan {
    struct sl_spool *spool;
    struct sl_spool_iter *iter;
};

/* A scan collects twice as many objects as it keeps before it calls this, so that the list is not
 * sorted for every object. */
static void keep_oldest(struct sl_spool_iter *iter)
{
    qsort(iter->items, iter->count, sizeof *iter->items, compare_by_age);
    iter->count = iter->count < OBJECTS_PER_SCAN ? iter->count : OBJECTS_PER_SCAN;
}

static sl_rc collect_queued_object(void *ctx, const struct sl_object *name, const char *path,
                                   struct sl_err *err)
{
    struct queue_scan *scan = ctx;
    struct sl_spool_iter *iter = scan->iter;
    const struct sl_os *os = scan->spool->os;
    /* An object that cannot be examined comes last, and reading it reports the error. */
    struct stat st = { .st_mtim.tv_sec = INT32_MAX };

    if (os->fstatat(os->self, sl_filestore_dir_fd(scan->spool->store), path, &st) != 0 &&
        errno == ENOENT)
        return SL_OK; /* Another run has already sent the object. */
    struct sl_spool_item item = { *name, st.st_mtim.tv_sec, st.st_mtim.tv_nsec };
    if (iter->last != NULL && compare_by_age(&item, iter->last) <= 0)
        return SL_OK;
    void *at = iter->items;
    SL_TRY(sl_array_grow(&at, iter->count, &iter->capacity, sizeof *iter->items, err));
    iter->items = at;
    iter->items[iter->count++] = item;
    if (iter->count == 2 * (size_t)OBJECTS_PER_SCAN)
        keep_oldest(iter);
    return SL_OK;
}

static sl_rc load_oldest_objects(struct sl_spool *s, const struct sl_id *keeper,
                                 struct sl_spool_iter *iter, struct sl_err *err)
{
    struct queue_scan scan = { s, iter };

    iter->count = iter->next = 0;
    SL_TRY(sl_spool_for_each_object(s, keeper, collect_queued_object, &scan, err));
    if (iter->count > 0)
        keep_oldest(iter);
    return SL_OK;
}

sl_rc sl_spool_iter_next(struct sl_spool *s, const struct sl_id *keeper, struct sl_spool_iter *iter,
                         struct sl_object *ret, struct sl_err *err)
{
    if (iter->next == iter->count)
        SL_TRY(load_oldest_objects(s, keeper, iter, err));
    if (iter->count == 0) {
        sl_spool_iter_clear(iter);
        return SL_E_MISSING;
    }
    if (iter->last == NULL)
        iter->last = malloc(sizeof *iter->last);
    SL_TRY(sl_check_alloc(iter->last, err));
    *iter->last = iter->items[iter->next++];
    *ret = iter->last->name;
    return SL_OK;
}

uint64_t sl_spool_iter_shards_left_in_roll(const struct sl_spool_iter *iter)
{
    uint64_t count = 0;

    for (size_t i = iter->next > 0 ? iter->next - 1 : 0;
         i < iter->count && iter->items[i].mtime_s == iter->last->mtime_s; i++)
        count += iter->items[i].name.kind == SL_OBJECT_SHARD ? 1 : 0;
    return count;
}

/* ---- Counting the waiting bytes ---- */

struct backlog_totals {
    struct sl_spool *spool;
    uint64_t proxy_bytes, total_bytes;
};

static sl_rc add_size_to_backlog_totals(void *ctx, const struct sl_object *name, const char *path,
                                        struct sl_err *)
{
    struct backlog_totals *totals = ctx;
    const struct sl_os *os = totals->spool->os;
    struct stat st = { .st_mtim.tv_sec = YEAR_2000_S };

    if (os->fstatat(os->self, sl_filestore_dir_fd(totals->spool->store), path, &st) != 0 &&
        errno == ENOENT)
        return SL_OK;
    totals->total_bytes += sl_object_bytes(name->kind);
    totals->proxy_bytes += st.st_mtim.tv_sec < YEAR_2000_S ? sl_object_bytes(name->kind) : 0;
    return SL_OK;
}

sl_rc sl_spool_measure_backlog(struct sl_spool *s, const struct sl_id *keeper,
                               uint64_t *proxy_bytes, uint64_t *total_bytes, struct sl_err *err)
{
    struct backlog_totals totals = { .spool = s };

    SL_TRY(sl_spool_for_each_object(s, keeper, add_size_to_backlog_totals, &totals, err));
    *proxy_bytes = totals.proxy_bytes;
    *total_bytes = totals.total_bytes;
    return SL_OK;
}
