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

void sl_keepd_tenant_free(struct keepd_tenant *t)
{
    if (t == NULL)
        return;
    for (size_t i = 0; i < KEEPD_IDLE_STORES_MAX; i++)
        sl_filestore_free(atomic_load(&t->idle_stores[i]));
    free(t);
}

static struct keepd_tenant *tenant_at(struct sl_keepd *k, size_t i)
{
    return atomic_load_explicit(&k->tenants[i], memory_order_acquire);
}

static bool is_tenant_loaded(struct sl_keepd *k, const char *id)
{
    unsigned count = atomic_load(&k->tenant_count);

    for (unsigned i = 0; i < count; i++) {
        if (strcmp(tenant_at(k, i)->id, id) == 0)
            return true;
    }
    return false;
}

static void note_read_error(struct sl_keepd *k, const char *id, const struct sl_err *cause)
{
    k->read_error = *cause;
    (void)sl_note(&k->read_error, cause->rc, _("reading the invitation in '%s/%s'"),
                  KEEPD_INVITATIONS_DIR, id);
}

static sl_rc load_tenant_usage(struct sl_keepd *k, struct keepd_tenant *t, struct sl_err *err)
{
    SL_AUTO_FREE(filestore) *folder = NULL;
    uint64_t objects = 0, bytes = 0;

    sl_rc rc = sl_keepd_load_folder_id(&k->root, t->id, &t->folder, err);
    if (rc == SL_E_MISSING)
        return SL_OK;
    SL_TRY(rc);
    SL_TRY(sl_keepd_open_production_folder(&k->root, t->id, &t->folder, &folder, err));
    /* One bad folder must not withhold the rest of the film. */
    if (sl_keepd_count_objects(folder, &objects, &bytes, err) != SL_OK) {
        note_read_error(k, t->id, err);
        atomic_fetch_add(&k->disk_errors, 1);
    }
    atomic_store(&t->used, bytes);
    atomic_store(&t->objects, objects);
    atomic_store(&t->bound, true);
    atomic_fetch_add(&k->used, bytes);
    atomic_fetch_add(&k->objects, objects);
    return SL_OK;
}

struct scan {
    struct sl_keepd *keepd;
    unsigned failures;
};

/* Loads one invitation, unless it is already loaded. An unreadable invitation is skipped until the
 * next scan, so that the others are still served. */
static sl_rc load_new_tenant(void *ctx, const struct sl_os_entry *entry, struct sl_err *err)
{
    struct scan *scan = ctx;
    struct sl_keepd *k = scan->keepd;
    unsigned count = atomic_load(&k->tenant_count);

    if (!sl_keepd_is_hex_id(entry->name) || is_tenant_loaded(k, entry->name) ||
        count >= SL_KEEPD_INVITATIONS_MAX)
        return SL_OK;
    struct keepd_tenant *t = calloc(1, sizeof *t);
    SL_TRY(sl_check_alloc(t, err));
    (void)snprintf(t->id, sizeof t->id, "%.32s", entry->name);
    sl_rc rc = sl_keepd_invitation_load(&k->root, t->id, &t->invitation, err);
    /* `keep invite` writes this file last. */
    const bool is_unfinished = rc == SL_E_MISSING;
    if (rc == SL_OK)
        rc = sl_keepd_load_entry_token(&k->root, t, err);
    if (rc == SL_OK)
        rc = load_tenant_usage(k, t, err);
    if (rc != SL_OK && !is_unfinished) {
        note_read_error(k, t->id, err);
        scan->failures++;
    }
    if (rc != SL_OK) {
        free(t);
        return SL_OK;
    }
    atomic_store_explicit(&k->tenants[count], t, memory_order_release);
    atomic_store(&k->tenant_count, count + 1);
    return SL_OK;
}

/* A tenant is served only while it is known not to be revoked (KEEP-5). */
static void admit_unless_revoked(struct scan *scan, struct keepd_tenant *t)
{
    struct sl_err cause = { 0 };

    if (!t->revoked &&
        sl_keepd_is_revoked(&scan->keepd->root, t->id, &t->revoked, &cause) != SL_OK) {
        note_read_error(scan->keepd, t->id, &cause);
        scan->failures++;
    }
    atomic_store(&t->admitted, !t->revoked && cause.rc == SL_OK);
}

void sl_keepd_scan_invitations(struct sl_keepd *k)
{
    struct scan scan = { .keepd = k };
    struct sl_err cause = { 0 };

    sl_spinlock_lock(k->os, &k->scan_lock);
    if (sl_filestore_list(k->root.store, KEEPD_INVITATIONS_DIR, load_new_tenant, &scan, &cause) !=
        SL_OK) {
        k->read_error = cause;
        scan.failures++;
    }
    for (unsigned i = 0; i < atomic_load(&k->tenant_count); i++)
        admit_unless_revoked(&scan, tenant_at(k, i));
    /* An error that lasts is counted once, not at every scan. */
    if (atomic_exchange(&k->scan_failures, scan.failures) < scan.failures)
        atomic_fetch_add(&k->disk_errors, 1);
    sl_spinlock_unlock(&k->scan_lock);
}

sl_rc sl_keepd_take_read_error(struct sl_keepd *k, struct sl_err *err)
{
    sl_spinlock_lock(k->os, &k->scan_lock);
    *err = k->read_error;
    k->read_error.rc = SL_OK;
    sl_spinlock_unlock(&k->scan_lock);
    return err->rc;
}

/* Returns the modification time of the folder of invitations, or 0 if it does not exist. */
static int64_t invitations_mtime_ns(const struct sl_keepd *k)
{
    struct stat st;

    if (k->os->fstatat(k->os->self, sl_filestore_dir_fd(k->root.store), KEEPD_INVITATIONS_DIR,
                       &st) != 0)
        return 0;
    return (int64_t)st.st_mtim.tv_sec * 1000000000 + st.st_mtim.tv_nsec;
}

static struct keepd_tenant *find_tenant_by_token_hash(struct sl_keepd *k,
                                                      const uint8_t hash[SL_SHA256_BYTES],
                                                      enum keepd_role *ret)
{
    unsigned count = atomic_load(&k->tenant_count);
    struct keepd_tenant *found = NULL;

    /* Every token is compared, even after a match, so that the timing reveals nothing. */
    for (unsigned i = 0; i < count; i++) {
        struct keepd_tenant *t = tenant_at(k, i);
        for (size_t role = 0; role < KEEPD_ROLES; role++) {
            if (role == KEEPD_ENTRY && !atomic_load(&t->has_entry_token))
                continue;
            const uint8_t *stored =
                role < KEEPD_STORED_ROLES ? t->invitation.hash[role] : t->entry_token_hash;
            if (sl_constant_time_equal(hash, stored, SL_SHA256_BYTES) &&
                atomic_load(&t->admitted)) {
                found = t;
                *ret = (enum keepd_role)role;
            }
        }
    }
    return found;
}

struct keepd_tenant *sl_keepd_authenticate(struct sl_keepd *k, struct sl_view token,
                                           enum keepd_role *ret)
{
    uint8_t bytes[SL_KEEP_TOKEN_BYTES], hash[SL_SHA256_BYTES];

    if (!sl_keep_token_read(token, bytes))
        return NULL;
    sl_sha256_of((struct sl_view){ bytes, sizeof bytes }, hash);
    sl_wipe(bytes, sizeof bytes);
    struct keepd_tenant *t = find_tenant_by_token_hash(k, hash, ret);
    int64_t mtime = invitations_mtime_ns(k);
    if (t != NULL || atomic_exchange(&k->scanned_mtime, mtime) == mtime)
        return t;
    /* The invitation may have been created since the last scan. */
    sl_keepd_scan_invitations(k);
    return find_tenant_by_token_hash(k, hash, ret);
}

/* ---- binding an invitation to a folder ---- */

static sl_rc bind_folder_under_lock(struct sl_keepd *k, struct keepd_tenant *t,
                                    const struct sl_id *folder, struct sl_err *err)
{
    char path[KEEPD_PATH_TEXT], text[SL_ID_TEXT];
    struct sl_view bytes = { (const uint8_t *)text, SL_ID_TEXT - 1 };

    if (atomic_load(&t->bound))
        return sl_id_equal(&t->folder, folder)
                   ? SL_OK
                   : sl_fail(err, SL_E_REFUSED,
                             _("this keeper's invitation is already in use by another production"));
    sl_id_text(folder, text);
    /* The folder is created before the file that refers to it. A crash in between leaves only an
     * empty, unused folder. */
    sl_keepd_invitation_path(path, t->id, text);
    SL_TRY(sl_filestore_make_folder(k->root.store, path, err));
    sl_keepd_invitation_path(path, t->id, "folder");
    SL_TRY(sl_filestore_put_if_absent(k->root.store, path, &bytes, 1, err));
    t->folder = *folder;
    atomic_store(&t->bound, true);
    return SL_OK;
}

sl_rc sl_keepd_create_folder_for_invitation(struct sl_keepd *k, struct keepd_tenant *t,
                                            const struct sl_id *folder, struct sl_err *err)
{
    sl_spinlock_lock(k->os, &k->root_lock);
    sl_rc rc = bind_folder_under_lock(k, t, folder, err);
    sl_spinlock_unlock(&k->root_lock);
    return rc;
}

/* ---- pool of file store handles ---- */

sl_rc sl_keepd_acquire_store(struct sl_keepd *k, struct keepd_tenant *t, struct sl_filestore **ret,
                             struct sl_err *err)
{
    for (size_t i = 0; i < KEEPD_IDLE_STORES_MAX; i++) {
        struct sl_filestore *store = atomic_exchange(&t->idle_stores[i], NULL);
        if (store != NULL) {
            *ret = store;
            return SL_OK;
        }
    }
    return sl_keepd_open_production_folder(&k->root, t->id, &t->folder, ret, err);
}

void sl_keepd_release_store(struct keepd_tenant *t, struct sl_filestore *store)
{
    for (size_t i = 0; i < KEEPD_IDLE_STORES_MAX; i++) {
        struct sl_filestore *none = NULL;
        if (atomic_compare_exchange_strong(&t->idle_stores[i], &none, store))
            return;
    }
    sl_filestore_free(store);
}

/* ---- reserving space within the server's and the invitation's quotas ---- */

static bool add_within_quota(atomic_uint_least64_t *used, uint64_t bytes, uint64_t quota)
{
    uint_least64_t current = atomic_load(used);

    do {
        if (quota != 0 && (current > quota || bytes > quota - current))
            return false;
    } while (!atomic_compare_exchange_weak(used, &current, current + bytes));
    return true;
}

bool sl_keepd_reserve_quota(struct sl_keepd *k, struct keepd_tenant *t, uint64_t bytes)
{
    if (!add_within_quota(&k->used, bytes, k->quota))
        return false;
    if (!add_within_quota(&t->used, bytes, t->invitation.quota)) {
        atomic_fetch_sub(&k->used, bytes);
        return false;
    }
    atomic_fetch_add(&k->objects, 1);
    atomic_fetch_add(&t->objects, 1);
    return true;
}

void sl_keepd_release_quota(struct sl_keepd *k, struct keepd_tenant *t, uint64_t bytes)
{
    atomic_fetch_sub(&k->used, bytes);
    atomic_fetch_sub(&t->used, bytes);
    atomic_fetch_sub(&k->objects, 1);
    atomic_fetch_sub(&t->objects, 1);
}

static uint64_t remaining_quota(uint64_t used, uint64_t quota)
{
    return quota == 0 ? UINT64_MAX : used >= quota ? 0 : quota - used;
}

uint64_t sl_keepd_available_space(struct sl_keepd *k, const struct keepd_tenant *t)
{
    struct sl_os_space space = { 0 };
    uint64_t free_bytes = UINT64_MAX;

    if (k->os->space(k->os->self, sl_filestore_dir_fd(k->root.store), &space) == 0)
        free_bytes = space.free_bytes;
    uint64_t tenant_left = remaining_quota(atomic_load(&t->used), t->invitation.quota);
    uint64_t server_left = remaining_quota(atomic_load(&k->used), k->quota);
    tenant_left = tenant_left < server_left ? tenant_left : server_left;
    return tenant_left < free_bytes ? tenant_left : free_bytes;
}
