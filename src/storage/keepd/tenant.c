/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The runtime state of each invitation (tenant): its tokens, the folder that it is bound to, and
 * its remaining quota. Counters start from what is on disk, and an object is counted before it is
 * stored.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "keepd/internal.h"

void keepd_tenant_free(struct keepd_tenant *t)
{
    if (t == NULL)
        return;
    for (size_t i = 0; i < KEEPD_SHELVES; i++)
        sl_shelf_free(atomic_load(&t->shelves[i]));
    free(t);
}

static struct keepd_tenant *tenant_at(struct sl_keepd *k, size_t i)
{
    return atomic_load_explicit(&k->tenants[i], memory_order_acquire);
}

static bool is_known(struct sl_keepd *k, const char *id)
{
    unsigned count = atomic_load(&k->tenant_count);

    for (unsigned i = 0; i < count; i++) {
        if (strcmp(tenant_at(k, i)->id, id) == 0)
            return true;
    }
    return false;
}

static sl_rc fill_tenant(struct sl_keepd *k, struct keepd_tenant *t, struct sl_err *err)
{
    SL_AUTO_FREE(shelf) *folder = NULL;
    uint64_t objects = 0, bytes = 0;

    sl_rc rc = keepd_bound(&k->root, t->id, &t->folder, err);
    if (rc == SL_E_MISSING)
        return SL_OK;
    SL_TRY(rc);
    SL_TRY(keepd_open_folder(&k->root, t->id, &t->folder, &folder, err));
    SL_TRY(keepd_count(folder, &objects, &bytes, err));
    atomic_store(&t->used, bytes);
    atomic_store(&t->objects, objects);
    atomic_store(&t->bound, true);
    atomic_fetch_add(&k->used, bytes);
    atomic_fetch_add(&k->objects, objects);
    return SL_OK;
}

/* Told of every name in the folder of invitations. What cannot be read is no invitation today, and
 * is tried again; the others are served. */
static sl_rc take_in(void *who, const struct sl_os_entry *entry, struct sl_err *err)
{
    struct sl_keepd *k = who;
    unsigned count = atomic_load(&k->tenant_count);

    if (!keepd_is_id(entry->name) || is_known(k, entry->name) || count >= SL_KEEPD_INVITED_MAX)
        return SL_OK;
    struct keepd_tenant *t = calloc(1, sizeof *t);
    SL_TRY(sl_have(t, err));
    (void)snprintf(t->id, sizeof t->id, "%.32s", entry->name);
    if (keepd_load(&k->root, t->id, &t->says, err) != SL_OK || fill_tenant(k, t, err) != SL_OK) {
        free(t);
        return SL_OK;
    }
    keepd_entry_load(&k->root, t);
    atomic_store_explicit(&k->tenants[count], t, memory_order_release);
    atomic_store(&k->tenant_count, count + 1);
    return SL_OK;
}

static void see_revoked(struct sl_keepd *k)
{
    unsigned count = atomic_load(&k->tenant_count);
    char path[KEEPD_PATH];
    struct stat st;

    for (unsigned i = 0; i < count; i++) {
        struct keepd_tenant *t = tenant_at(k, i);
        keepd_path(path, t->id, "revoked");
        if (k->os->fstatat(k->os->self, sl_shelf_dir(k->root.shelf), path, &st) == 0)
            atomic_store(&t->revoked, true);
    }
}

void keepd_look(struct sl_keepd *k, bool revoked)
{
    struct sl_err ignored;

    sl_latch_take(k->os, &k->looking);
    (void)sl_shelf_list(k->root.shelf, KEEPD_INVITED, take_in, k, &ignored);
    if (revoked)
        see_revoked(k);
    sl_latch_drop(&k->looking);
}

/* When the folder of invitations last changed, in nanoseconds; 0 where there is none. */
static int64_t changed(const struct sl_keepd *k)
{
    struct stat st;

    if (k->os->fstatat(k->os->self, sl_shelf_dir(k->root.shelf), KEEPD_INVITED, &st) != 0)
        return 0;
    return (int64_t)st.st_mtim.tv_sec * 1000000000 + st.st_mtim.tv_nsec;
}

static struct keepd_tenant *match(struct sl_keepd *k, const uint8_t hash[SL_SHA256_BYTES],
                                  enum keepd_right *ret)
{
    unsigned count = atomic_load(&k->tenant_count);
    struct keepd_tenant *found = NULL;

    for (unsigned i = 0; i < count; i++) { /* all of them: the time tells nothing */
        struct keepd_tenant *t = tenant_at(k, i);
        for (size_t right = 0; right < KEEPD_RIGHTS; right++) {
            if (right == KEEPD_ENTRY && !atomic_load(&t->enters))
                continue;
            const uint8_t *have = right < KEEPD_SAID ? t->says.hash[right] : t->entry;
            if (sl_same(hash, have, SL_SHA256_BYTES) && !atomic_load(&t->revoked)) {
                found = t;
                *ret = (enum keepd_right)right;
            }
        }
    }
    return found;
}

struct keepd_tenant *keepd_whose(struct sl_keepd *k, struct sl_view token, enum keepd_right *ret)
{
    uint8_t bytes[SL_KEEP_TOKEN_BYTES], hash[SL_SHA256_BYTES];

    if (!sl_keep_token_read(token, bytes))
        return NULL;
    sl_sha256_of((struct sl_view){ bytes, sizeof bytes }, hash);
    sl_wipe(bytes, sizeof bytes);
    struct keepd_tenant *t = match(k, hash, ret);
    int64_t now = changed(k);
    if (t != NULL || atomic_exchange(&k->looked_sig, now) == now)
        return t;
    keepd_look(k, false); /* invited a moment ago */
    return match(k, hash, ret);
}

/* ---- binding ---- */

static sl_rc bind_now(struct sl_keepd *k, struct keepd_tenant *t, const struct sl_id *folder,
                      struct sl_err *err)
{
    char path[KEEPD_PATH], text[SL_FOLDER_TEXT];
    struct sl_view bytes = { (const uint8_t *)text, SL_FOLDER_TEXT - 1 };

    if (atomic_load(&t->bound))
        return sl_id_same(&t->folder, folder)
                   ? SL_OK
                   : sl_fail(err, SL_E_REFUSED,
                             _("this keeper's invitation is already in use by another production"));
    sl_id_text(folder, text);
    /* The folder first: what `folder` names is there. A kill in between leaves one that is empty
     * and that nothing names. */
    keepd_path(path, t->id, text);
    SL_TRY(sl_shelf_make_folder(k->root.shelf, path, err));
    keepd_path(path, t->id, "folder");
    SL_TRY(sl_shelf_put(k->root.shelf, path, &bytes, 1, err));
    t->folder = *folder;
    atomic_store(&t->bound, true);
    return SL_OK;
}

sl_rc keepd_bind(struct sl_keepd *k, struct keepd_tenant *t, const struct sl_id *folder,
                 struct sl_err *err)
{
    sl_latch_take(k->os, &k->root_latch);
    sl_rc rc = bind_now(k, t, folder, err);
    sl_latch_drop(&k->root_latch);
    return rc;
}

/* ---- handles ---- */

sl_rc keepd_shelf_take(struct sl_keepd *k, struct keepd_tenant *t, struct sl_shelf **ret,
                       struct sl_err *err)
{
    for (size_t i = 0; i < KEEPD_SHELVES; i++) {
        struct sl_shelf *s = atomic_exchange(&t->shelves[i], NULL);
        if (s != NULL) {
            *ret = s;
            return SL_OK;
        }
    }
    return keepd_open_folder(&k->root, t->id, &t->folder, ret, err);
}

void keepd_shelf_give(struct keepd_tenant *t, struct sl_shelf *s)
{
    for (size_t i = 0; i < KEEPD_SHELVES; i++) {
        struct sl_shelf *none = NULL;
        if (atomic_compare_exchange_strong(&t->shelves[i], &none, s))
            return;
    }
    sl_shelf_free(s);
}

/* ---- room ---- */

static bool add_within(atomic_uint_least64_t *used, uint64_t bytes, uint64_t most)
{
    uint_least64_t now = atomic_load(used);

    do {
        if (most != 0 && (now > most || bytes > most - now))
            return false;
    } while (!atomic_compare_exchange_weak(used, &now, now + bytes));
    return true;
}

bool keepd_reserve(struct sl_keepd *k, struct keepd_tenant *t, uint64_t bytes)
{
    if (!add_within(&k->used, bytes, k->quota))
        return false;
    if (!add_within(&t->used, bytes, t->says.quota)) {
        atomic_fetch_sub(&k->used, bytes);
        return false;
    }
    atomic_fetch_add(&k->objects, 1);
    atomic_fetch_add(&t->objects, 1);
    return true;
}

void keepd_release(struct sl_keepd *k, struct keepd_tenant *t, uint64_t bytes)
{
    atomic_fetch_sub(&k->used, bytes);
    atomic_fetch_sub(&t->used, bytes);
    atomic_fetch_sub(&k->objects, 1);
    atomic_fetch_sub(&t->objects, 1);
}

static uint64_t left(uint64_t used, uint64_t most)
{
    return most == 0 ? UINT64_MAX : used >= most ? 0 : most - used;
}

uint64_t keepd_space(struct sl_keepd *k, const struct keepd_tenant *t)
{
    struct sl_os_space space = { 0 };
    uint64_t free_bytes = UINT64_MAX;

    if (k->os->space(k->os->self, sl_shelf_dir(k->root.shelf), &space) == 0)
        free_bytes = space.free_bytes;
    uint64_t own = left(atomic_load(&t->used), t->says.quota);
    uint64_t all = left(atomic_load(&k->used), k->quota);
    own = own < all ? own : all;
    return own < free_bytes ? own : free_bytes;
}
