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

#define DISK_ROOM (UINT64_C(2) * SL_FULL_BYTES) /* a disk with less is full */

unsigned keepd_status_of(struct sl_keepd *k, sl_rc rc)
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
    if (k->os->space(k->os->self, sl_shelf_dir(k->root.shelf), &space) == 0 &&
        (space.free_bytes < DISK_ROOM || space.free_files == 0))
        return 507;
    atomic_fetch_add(&k->disk_errors, 1);
    return 500;
}

/* ---- what is held meanwhile ---- */

bool keepd_hold_buffer(struct keepd_object *o)
{
    struct sl_keepd *k = o->keepd;

    if (atomic_fetch_add(&o->tenant->uploads, 1) >= SL_KEEPD_UPLOADS_EACH) {
        atomic_fetch_sub(&o->tenant->uploads, 1);
        return false;
    }
    for (size_t i = 0; i < SL_KEEPD_UPLOADS; i++) {
        struct keepd_buffer *b = &k->buffers[i];
        if (atomic_exchange(&b->taken, true))
            continue;
        if (b->at == NULL)
            b->at = aligned_alloc(4096, SL_FULL_BYTES);
        if (b->at != NULL) {
            o->buffer = b;
            return true;
        }
        atomic_store(&b->taken, false);
        break;
    }
    atomic_fetch_sub(&o->tenant->uploads, 1);
    return false;
}

bool keepd_hold_name(struct keepd_object *o, const struct sl_object *name)
{
    struct sl_keepd *k = o->keepd;
    int free_at = -1;

    sl_latch_take(k->os, &k->storing_latch);
    for (int i = 0; i < (int)SL_KEEPD_UPLOADS; i++) {
        if (k->storing[i].tenant == NULL) {
            free_at = i;
        } else if (k->storing[i].tenant == o->tenant && k->storing[i].name.kind == name->kind &&
                   memcmp(k->storing[i].name.name, name->name, SL_NAME_BYTES) == 0) {
            free_at = -1;
            break;
        }
    }
    if (free_at >= 0) {
        k->storing[free_at].tenant = o->tenant;
        k->storing[free_at].name = *name;
    }
    sl_latch_drop(&k->storing_latch);
    o->storing = free_at;
    return free_at >= 0;
}

static void close_it(struct keepd_object *o)
{
    if (o->fd >= 0)
        (void)o->keepd->os->close(o->keepd->os->self, o->fd);
    o->fd = -1;
}

void keepd_let_go(struct keepd_object *o)
{
    struct sl_keepd *k = o->keepd;

    if (o->storing >= 0) {
        sl_latch_take(k->os, &k->storing_latch);
        k->storing[o->storing].tenant = NULL;
        sl_latch_drop(&k->storing_latch);
    }
    if (o->buffer != NULL) {
        atomic_store(&o->buffer->taken, false);
        atomic_fetch_sub(&o->tenant->uploads, 1);
    }
    close_it(o);
    o->storing = -1;
    o->buffer = NULL;
}

/* ---- put ---- */

/* The same bytes were sent again: from now on they were sent lately (KEEP-16). */
static void touch(struct sl_keepd *k, struct sl_shelf *s, const char *text)
{
    SL_AUTO_FD f = { k->os, -1 };
    struct timespec now[2] = { { .tv_nsec = UTIME_OMIT }, { .tv_nsec = UTIME_NOW } };
    uint64_t bytes = 0;

    if (sl_shelf_open(s, text, 0, &bytes, &f.fd, NULL) == SL_OK)
        (void)k->os->futimens(k->os->self, f.fd, now);
}

static unsigned put_on(struct keepd_object *o, struct sl_shelf *s, const struct sl_object *name)
{
    struct sl_keepd *k = o->keepd;
    size_t size = sl_object_bytes(name->kind);
    struct sl_view all = { o->buffer->at, size };
    char text[SL_OBJECT_TEXT];
    uint64_t bytes = 0;

    sl_object_text(name, text);
    bool there = sl_shelf_bytes(s, text, &bytes, NULL) != SL_E_MISSING;
    if (!there &&
        !(o->enters ? keepd_entry_reserve(k, o->tenant) : keepd_reserve(k, o->tenant, size)))
        return 507; /* KEEP-8, KEEP-23 */
    sl_rc rc = sl_shelf_put(s, text, &all, 1, NULL);
    if (rc != SL_OK) {
        if (!there && sl_shelf_bytes(s, text, &bytes, NULL) == SL_E_MISSING)
            keepd_release(k, o->tenant, size);
        return keepd_status_of(k, rc);
    }
    if (there)
        touch(k, s, text);
    return there ? 200 : 201;
}

unsigned keepd_put(struct keepd_object *o, const struct sl_object *name)
{
    struct sl_shelf *s = NULL;
    sl_rc rc = keepd_shelf_take(o->keepd, o->tenant, &s, NULL);

    if (rc != SL_OK)
        return keepd_status_of(o->keepd, rc);
    unsigned status = put_on(o, s, name);
    keepd_shelf_give(o->tenant, s);
    return status;
}

/* ---- get ---- */

unsigned keepd_open(struct keepd_object *o, const struct sl_object *name, int flags)
{
    struct sl_shelf *s = NULL;
    char text[SL_OBJECT_TEXT];
    uint64_t bytes = 0;
    sl_rc rc = keepd_shelf_take(o->keepd, o->tenant, &s, NULL);

    if (rc != SL_OK)
        return keepd_status_of(o->keepd, rc);
    sl_object_text(name, text);
    rc = sl_shelf_open(s, text, flags, &bytes, &o->fd, NULL);
    keepd_shelf_give(o->tenant, s);
    if (rc == SL_OK && bytes != sl_object_bytes(name->kind)) {
        close_it(o);
        return 410; /* KEEP-10: something stands there, and it is no object any more */
    }
    return rc == SL_E_REFUSED ? 410 : keepd_status_of(o->keepd, rc);
}

/* ---- prove ---- */

static bool is_fresh(struct keepd_object *o)
{
    const struct sl_os *os = o->keepd->os;
    struct timespec now = { 0 };
    struct stat st = { 0 };

    return os->fstat(os->self, o->fd, &st) == 0 && os->clock(os->self, &now) == 0 &&
           now.tv_sec - st.st_mtim.tv_sec <= (time_t)SL_KEEPD_FRESH_S;
}

static unsigned read_whole(struct keepd_object *o, size_t size)
{
    ssize_t got = sl_os_pread_all(o->keepd->os, o->fd, o->buffer->at, size, 0);

    if (got < 0)
        return errno == EINVAL ? 0 : keepd_status_of(o->keepd, SL_E_SYSTEM);
    return (size_t)got == size ? 200 : 410;
}

/* Drop the cached pages, see that they are gone, read. */
static unsigned read_forgotten(struct keepd_object *o, size_t size, bool *medium)
{
    const struct sl_os *os = o->keepd->os;

    if (os->fsync(os->self, o->fd) != 0)
        return keepd_status_of(o->keepd, SL_E_SYSTEM);
    *medium = !o->keepd->in_memory && sl_os_forget_whole(os, o->fd, size);
    unsigned status = read_whole(o, size);
    return status == 0 ? keepd_status_of(o->keepd, SL_E_SYSTEM) : status;
}

/* Read the object past the page cache where that can be (KEEP-15). */
static unsigned read_from_medium(struct keepd_object *o, const struct sl_object *name, bool *medium)
{
    size_t size = sl_object_bytes(name->kind);
    unsigned status = 0;

    close_it(o);
    if (!o->keepd->in_memory && !o->keepd->cached_below && keepd_open(o, name, O_DIRECT) == 200)
        status = read_whole(o, size);
    if (status != 0) {
        *medium = true;
        return status;
    }
    close_it(o); /* no direct reads here */
    status = keepd_open(o, name, 0);
    return status == 200 ? read_forgotten(o, size, medium) : status;
}

unsigned keepd_prove(struct keepd_object *o, const struct sl_keep_target *t, bool fresh_only,
                     const uint8_t nonce[SL_KEEP_NONCE_BYTES], struct sl_buf *ret)
{
    uint8_t mac[SL_SHA256_BYTES];
    char text[SL_KEEP_ANSWER_MAX];
    bool medium = false;

    unsigned status = keepd_open(o, &t->object, 0);
    if (status == 200 && fresh_only && !is_fresh(o))
        return 403; /* KEEP-16 */
    if (status == 200)
        status = read_from_medium(o, &t->object, &medium);
    if (status != 200)
        return status;
    struct sl_view all = { o->buffer->at, sl_object_bytes(t->object.kind) };
    sl_keep_mac(nonce, t, &all, 1, mac);
    size_t len = sl_keep_proof_text(mac, medium, text);
    sl_rc rc = sl_buf_put(ret, (struct sl_view){ (const uint8_t *)text, len }, NULL);
    return rc == SL_OK ? 200 : 500;
}

/* ---- list ---- */

struct page { /* the smallest names behind `after`, at most twice a page's */
    const uint8_t *after;
    size_t count;
    bool cut; /* some were left out */
    uint8_t names[2 * SL_KEEP_PAGE_NAMES][SL_NAME_BYTES];
};

static int by_name(const void *a, const void *b)
{
    return memcmp(a, b, SL_NAME_BYTES);
}

static void cut(struct page *p, size_t most)
{
    qsort(p->names, p->count, SL_NAME_BYTES, by_name);
    if (p->count > most) {
        p->count = most;
        p->cut = true;
    }
}

struct walk {
    struct page *page;
    const struct sl_shelf *shelf;
    enum sl_object_kind kind;
    char folder[8];
};

static sl_rc see_name(void *who, const struct sl_os_entry *entry, struct sl_err *err)
{
    struct walk *w = who;
    struct page *p = w->page;
    struct sl_object o = { 0 };
    char text[sizeof w->folder + SL_NAME_MAX + 2];

    (void)err;
    int len = snprintf(text, sizeof text, "%s/%s", w->folder, entry->name);
    if (len < 0 ||
        sl_object_read((struct sl_view){ (const uint8_t *)text, (size_t)len }, &o, NULL) != SL_OK)
        return SL_OK;
    if (p->after != NULL && memcmp(o.name, p->after, SL_NAME_BYTES) <= 0)
        return SL_OK;
    if (p->count == 2 * (size_t)SL_KEEP_PAGE_NAMES)
        cut(p, SL_KEEP_PAGE_NAMES);
    memcpy(p->names[p->count++], o.name, SL_NAME_BYTES);
    return SL_OK;
}

static sl_rc write_page(const struct walk *w, struct sl_buf *ret, struct sl_err *err)
{
    const struct page *p = w->page;

    for (size_t i = 0; i < p->count; i++) {
        struct sl_object o = { .kind = w->kind };
        char text[SL_OBJECT_TEXT];
        uint64_t bytes = 0;
        memcpy(o.name, p->names[i], SL_NAME_BYTES);
        sl_object_text(&o, text);
        sl_rc rc = sl_shelf_bytes(w->shelf, text, &bytes, err);
        if (rc == SL_E_REFUSED ||
            rc == SL_E_MISSING) /* a link, say: its name is there, it is not */
            bytes = 0;
        else
            SL_TRY(rc);
        SL_TRY(sl_keep_line_write(ret, o.name, bytes, err));
    }
    return sl_keep_page_end(ret, p->count, p->cut, err);
}

/* Folders stand in the order of their names, so a page is full once one of them has filled it. */
static sl_rc list_on(struct walk *w, struct sl_buf *ret, struct sl_err *err)
{
    unsigned first = w->page->after != NULL ? w->page->after[0] : 0;

    for (unsigned folder = first; folder <= 0xff && !w->page->cut; folder++) {
        if (w->page->count > SL_KEEP_PAGE_NAMES)
            break;
        (void)snprintf(w->folder, sizeof w->folder, "%c/%02x", (char)w->kind, folder);
        sl_rc rc = sl_shelf_list(w->shelf, w->folder, see_name, w, err);
        if (rc != SL_E_REFUSED) /* a link where a folder should be holds nothing of ours */
            SL_TRY(rc);
    }
    cut(w->page, SL_KEEP_PAGE_NAMES);
    return write_page(w, ret, err);
}

unsigned keepd_list(struct keepd_object *o, const struct sl_keep_target *t, struct sl_buf *ret)
{
    struct sl_shelf *s = NULL;
    struct page *p = calloc(1, sizeof *p);
    sl_rc rc = p != NULL ? keepd_shelf_take(o->keepd, o->tenant, &s, NULL) : SL_E_SYSTEM;

    if (rc == SL_OK) {
        struct walk w = { .page = p, .shelf = s, .kind = t->object.kind };
        p->after = t->after ? t->object.name : NULL;
        rc = list_on(&w, ret, NULL);
        keepd_shelf_give(o->tenant, s);
    }
    free(p);
    return rc == SL_OK ? 200 : keepd_status_of(o->keepd, rc);
}
