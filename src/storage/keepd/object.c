/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The keeper daemon's object operations: store once, read, prove possession with a read that
 * bypasses the page cache, and list. Results are HTTP status codes; the cause of a disk failure is
 * not revealed to the client.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "keepd/internal.h"

/* A disk with less free space counts as full. */
#define DISK_FREE_MIN (UINT64_C(2) * SL_SHARD_BYTES)

unsigned sl_keepd_http_status_counting_errors(struct sl_keepd *k, sl_rc rc)
{
    struct sl_os_space space = { 0 };

    switch (rc) {
    case SL_OK: return 200;
    case SL_E_MISSING: return 404;
    case SL_E_REFUSED: return 409;
    case SL_E_RETRY: return 503;
    case SL_E_USAGE:
    case SL_E_BROKEN:
    case SL_E_SYSTEM:
    case SL_E_CANCELLED:
    case SL_E_UNSAFE: break;
    }
    if (k->os->space(k->os->self, sl_filestore_dir_fd(k->root.store), &space) == 0 &&
        (space.free_bytes < DISK_FREE_MIN || space.free_files == 0))
        return 507;
    atomic_fetch_add(&k->disk_errors, 1);
    return 500;
}

/* ---- resources held during a request ---- */

bool sl_keepd_acquire_buffer(struct keepd_operation *op)
{
    struct sl_keepd *k = op->keepd;

    if (atomic_fetch_add(&op->tenant->uploads, 1) >= SL_KEEPD_TENANT_UPLOADS_MAX) {
        atomic_fetch_sub(&op->tenant->uploads, 1);
        return false;
    }
    for (size_t i = 0; i < SL_KEEPD_UPLOADS_MAX; i++) {
        struct keepd_buffer *b = &k->buffers[i];
        if (atomic_exchange(&b->in_use, true))
            continue;
        if (b->at == NULL)
            b->at = aligned_alloc(4096, SL_SHARD_BYTES);
        if (b->at != NULL) {
            op->buffer = b;
            return true;
        }
        atomic_store(&b->in_use, false);
        break;
    }
    atomic_fetch_sub(&op->tenant->uploads, 1);
    return false;
}

bool sl_keepd_lock_object_name(struct keepd_operation *op, const struct sl_object *name)
{
    struct sl_keepd *k = op->keepd;
    int free_slot = -1;

    sl_spinlock_lock(k->os, &k->uploads_lock);
    for (int i = 0; i < (int)SL_KEEPD_UPLOADS_MAX; i++) {
        if (k->uploads[i].tenant == NULL) {
            free_slot = i;
        } else if (k->uploads[i].tenant == op->tenant && k->uploads[i].name.kind == name->kind &&
                   memcmp(k->uploads[i].name.name, name->name, SL_NAME_BYTES) == 0) {
            free_slot = -1;
            break;
        }
    }
    if (free_slot >= 0) {
        k->uploads[free_slot].tenant = op->tenant;
        k->uploads[free_slot].name = *name;
    }
    sl_spinlock_unlock(&k->uploads_lock);
    op->upload_slot = free_slot;
    return free_slot >= 0;
}

static void close_object_file(struct keepd_operation *op)
{
    if (op->fd >= 0)
        (void)op->keepd->os->close(op->keepd->os->self, op->fd);
    op->fd = -1;
}

void sl_keepd_release_request(struct keepd_operation *op)
{
    struct sl_keepd *k = op->keepd;

    if (op->upload_slot >= 0) {
        sl_spinlock_lock(k->os, &k->uploads_lock);
        k->uploads[op->upload_slot].tenant = NULL;
        sl_spinlock_unlock(&k->uploads_lock);
    }
    if (op->buffer != NULL) {
        atomic_store(&op->buffer->in_use, false);
        atomic_fetch_sub(&op->tenant->uploads, 1);
    }
    close_object_file(op);
    op->upload_slot = -1;
    op->buffer = NULL;
}

/* ---- storing an uploaded object within the quota ---- */

/* Marks an object as just uploaded, after the same bytes were sent again. A write token gets proofs
 * only for recent uploads (KEEP-16). */
static void update_mtime(struct sl_keepd *k, struct sl_filestore *store, const char *path)
{
    SL_AUTO_FD f = { k->os, -1 };
    struct timespec now[2] = { { .tv_nsec = UTIME_OMIT }, { .tv_nsec = UTIME_NOW } };
    uint64_t bytes = 0;

    if (sl_filestore_open_file(store, path, 0, &bytes, &f.fd, NULL) == SL_OK)
        (void)k->os->futimens(k->os->self, f.fd, now);
}

static unsigned store_within_quota(struct keepd_operation *op, struct sl_filestore *store,
                                   const struct sl_object *name)
{
    struct sl_keepd *k = op->keepd;
    size_t size = sl_object_bytes(name->kind);
    struct sl_view content = { op->buffer->at, size };
    char text[SL_OBJECT_TEXT];
    uint64_t bytes = 0;

    sl_object_name_text(name, text);
    bool exists = sl_filestore_file_size(store, text, &bytes, NULL) != SL_E_MISSING;
    /* A new object must fit in the quota (KEEP-8), or in the entry token's limit (KEEP-23). */
    if (!exists && !(op->uses_entry_token ? sl_keepd_reserve_entry_quota(k, op->tenant)
                                          : sl_keepd_reserve_quota(k, op->tenant, size)))
        return 507;
    sl_rc rc = sl_filestore_put_if_absent(store, text, &content, 1, NULL);
    if (rc != SL_OK) {
        if (!exists && sl_filestore_file_size(store, text, &bytes, NULL) == SL_E_MISSING)
            sl_keepd_release_quota(k, op->tenant, size);
        return sl_keepd_http_status_counting_errors(k, rc);
    }
    if (exists)
        update_mtime(k, store, text);
    return exists ? 200 : 201;
}

unsigned sl_keepd_put_object(struct keepd_operation *op, const struct sl_object *name)
{
    struct sl_filestore *store = NULL;
    sl_rc rc = sl_keepd_acquire_store(op->keepd, op->tenant, &store, NULL);

    if (rc != SL_OK)
        return sl_keepd_http_status_counting_errors(op->keepd, rc);
    unsigned status = store_within_quota(op, store, name);
    sl_keepd_release_store(op->tenant, store);
    return status;
}

/* ---- opening a stored object for reading ---- */

unsigned sl_keepd_open_object(struct keepd_operation *op, const struct sl_object *name, int flags)
{
    struct sl_filestore *store = NULL;
    char text[SL_OBJECT_TEXT];
    uint64_t bytes = 0;
    sl_rc rc = sl_keepd_acquire_store(op->keepd, op->tenant, &store, NULL);

    if (rc != SL_OK)
        return sl_keepd_http_status_counting_errors(op->keepd, rc);
    sl_object_name_text(name, text);
    rc = sl_filestore_open_file(store, text, flags, &bytes, &op->fd, NULL);
    sl_keepd_release_store(op->tenant, store);
    if (rc == SL_OK && bytes != sl_object_bytes(name->kind)) {
        close_object_file(op);
        return 410; /* A file with the wrong length is not a valid object (KEEP-10). */
    }
    return rc == SL_E_REFUSED ? 410 : sl_keepd_http_status_counting_errors(op->keepd, rc);
}

/* ---- proofs of storage ---- */

static bool was_recently_uploaded(struct keepd_operation *op)
{
    const struct sl_os *os = op->keepd->os;
    struct timespec now = { 0 };
    struct stat st = { 0 };

    return os->fstat(os->self, op->fd, &st) == 0 && os->clock(os->self, &now) == 0 &&
           now.tv_sec - st.st_mtim.tv_sec <= (time_t)SL_KEEPD_PROOF_WINDOW_S;
}

/* Returns an HTTP status, or 0 if the file system rejects a read with O_DIRECT. */
static unsigned read_into_buffer(struct keepd_operation *op, size_t size)
{
    ssize_t got = sl_os_pread_all(op->keepd->os, op->fd, op->buffer->at, size, 0);

    if (got < 0)
        return errno == EINVAL ? 0 : sl_keepd_http_status_counting_errors(op->keepd, SL_E_SYSTEM);
    return (size_t)got == size ? 200 : 410;
}

/* Drops the file's cached pages, and then reads it. *from_disk is set only if the pages were really
 * gone. */
static unsigned read_after_cache_drop(struct keepd_operation *op, size_t size, bool *from_disk)
{
    const struct sl_os *os = op->keepd->os;

    if (os->fsync(os->self, op->fd) != 0)
        return sl_keepd_http_status_counting_errors(op->keepd, SL_E_SYSTEM);
    *from_disk = !op->keepd->in_memory && sl_os_drop_file_cache(os, op->fd, size);
    unsigned status = read_into_buffer(op, size);
    return status == 0 ? sl_keepd_http_status_counting_errors(op->keepd, SL_E_SYSTEM) : status;
}

/* Reads the object, bypassing the page cache if possible (KEEP-15). */
static unsigned read_uncached(struct keepd_operation *op, const struct sl_object *name,
                              bool *from_disk)
{
    size_t size = sl_object_bytes(name->kind);
    unsigned status = 0;

    close_object_file(op);
    if (!op->keepd->in_memory && !op->keepd->has_lower_cache &&
        sl_keepd_open_object(op, name, O_DIRECT) == 200)
        status = read_into_buffer(op, size);
    if (status != 0) {
        *from_disk = true;
        return status;
    }
    close_object_file(op); /* Direct I/O cannot be used on this file system. */
    status = sl_keepd_open_object(op, name, 0);
    return status == 200 ? read_after_cache_drop(op, size, from_disk) : status;
}

unsigned sl_keepd_prove_storage(struct keepd_operation *op, const struct sl_keep_target *t,
                                bool recent_only, const uint8_t nonce[SL_KEEP_NONCE_BYTES],
                                struct sl_buf *ret)
{
    uint8_t mac[SL_SHA256_BYTES];
    char text[SL_KEEP_ANSWER_MAX];
    bool from_disk = false;

    unsigned status = sl_keepd_open_object(op, &t->object, 0);
    if (status == 200 && recent_only && !was_recently_uploaded(op))
        return 403; /* A write token gets proofs only for recent uploads (KEEP-16). */
    if (status == 200)
        status = read_uncached(op, &t->object, &from_disk);
    if (status != 200)
        return status;
    struct sl_view content = { op->buffer->at, sl_object_bytes(t->object.kind) };
    sl_keep_compute_proof(nonce, t, &content, 1, mac);
    size_t len = sl_keep_proof_text(mac, from_disk, text);
    sl_rc rc = sl_buf_put(ret, (struct sl_view){ (const uint8_t *)text, len }, NULL);
    return rc == SL_OK ? 200 : 500;
}

/* ---- listing stored objects, one sorted page at a time ---- */

/* Collects the lowest names above `after`. It holds up to two pages of names before they are sorted
 * and truncated. */
struct page {
    const uint8_t *after;
    size_t count;
    bool truncated; /* more names exist than fit on the page */
    uint8_t names[2 * SL_KEEP_PAGE_NAMES][SL_NAME_BYTES];
};

static int compare_names(const void *a, const void *b)
{
    return memcmp(a, b, SL_NAME_BYTES);
}

static void keep_first_names(struct page *p, size_t max)
{
    qsort(p->names, p->count, SL_NAME_BYTES, compare_names);
    if (p->count > max) {
        p->count = max;
        p->truncated = true;
    }
}

struct listing {
    struct page *page;
    const struct sl_filestore *store;
    enum sl_object_kind kind;
    char folder[8];
};

static sl_rc add_name_if_after_page_start(void *ctx, const struct sl_os_entry *entry,
                                          struct sl_err *)
{
    struct listing *listing = ctx;
    struct page *p = listing->page;
    struct sl_object o = { 0 };
    char text[sizeof listing->folder + SL_NAME_MAX + 2];

    int len = snprintf(text, sizeof text, "%s/%s", listing->folder, entry->name);
    if (len < 0 || sl_object_name_parse((struct sl_view){ (const uint8_t *)text, (size_t)len }, &o,
                                        NULL) != SL_OK)
        return SL_OK;
    if (p->after != NULL && memcmp(o.name, p->after, SL_NAME_BYTES) <= 0)
        return SL_OK;
    if (p->count == 2 * (size_t)SL_KEEP_PAGE_NAMES)
        keep_first_names(p, SL_KEEP_PAGE_NAMES);
    memcpy(p->names[p->count++], o.name, SL_NAME_BYTES);
    return SL_OK;
}

static sl_rc write_listing_page(const struct listing *listing, struct sl_buf *ret,
                                struct sl_err *err)
{
    const struct page *p = listing->page;

    for (size_t i = 0; i < p->count; i++) {
        struct sl_object o = { .kind = listing->kind };
        char text[SL_OBJECT_TEXT];
        uint64_t bytes = 0;
        memcpy(o.name, p->names[i], SL_NAME_BYTES);
        sl_object_name_text(&o, text);
        sl_rc rc = sl_filestore_file_size(listing->store, text, &bytes, err);
        /* A name that is not a regular file, such as a link, is listed with size 0. */
        if (rc == SL_E_REFUSED || rc == SL_E_MISSING)
            bytes = 0;
        else
            SL_TRY(rc);
        SL_TRY(sl_keep_listing_add_line(ret, o.name, bytes, err));
    }
    return sl_keep_listing_end_page(ret, p->count, p->truncated, err);
}

/* The subfolders are visited in the order of their names, so later ones can be skipped once the
 * page is full. */
static sl_rc build_listing_page(struct listing *listing, struct sl_buf *ret, struct sl_err *err)
{
    unsigned first = listing->page->after != NULL ? listing->page->after[0] : 0;

    for (unsigned folder = first; folder <= 0xff && !listing->page->truncated; folder++) {
        if (listing->page->count > SL_KEEP_PAGE_NAMES)
            break;
        (void)snprintf(listing->folder, sizeof listing->folder, "%c/%02x", (char)listing->kind,
                       folder);
        sl_rc rc = sl_filestore_list(listing->store, listing->folder, add_name_if_after_page_start,
                                     listing, err);
        /* A link in place of a folder holds none of our objects, and is skipped. */
        if (rc != SL_E_REFUSED)
            SL_TRY(rc);
    }
    keep_first_names(listing->page, SL_KEEP_PAGE_NAMES);
    return write_listing_page(listing, ret, err);
}

unsigned sl_keepd_list_objects(struct keepd_operation *op, const struct sl_keep_target *t,
                               struct sl_buf *ret)
{
    struct sl_filestore *store = NULL;
    struct page *p = calloc(1, sizeof *p);
    sl_rc rc =
        p != NULL ? sl_keepd_acquire_store(op->keepd, op->tenant, &store, NULL) : SL_E_SYSTEM;

    if (rc == SL_OK) {
        struct listing listing = { .page = p, .store = store, .kind = t->object.kind };
        p->after = t->has_after ? t->object.name : NULL;
        rc = build_listing_page(&listing, ret, NULL);
        sl_keepd_release_store(op->tenant, store);
    }
    free(p);
    return rc == SL_OK ? 200 : sl_keepd_http_status_counting_errors(op->keepd, rc);
}
