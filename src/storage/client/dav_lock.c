/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Locks that let only one writer at a time MOVE a file to a given name. "Overwrite: F" alone is not
 * enough: Apache checks first and renames afterwards, so two simultaneous writers both succeed.
 * Creating a folder is atomic on every server, so the writer that creates t/<object name> may move,
 * and then removes that folder. A lock left by a killed process is removed by the next writer, once
 * it has watched the lock for longer than a live one can last. The server's timestamp is not
 * trusted as an age; it only shows whether the lock is still the same one.
 *
 * A lock is released by moving it into a folder that belongs to this handle and is deleted with it.
 * Some servers (Nextcloud) keep each deleted item, with its name, in a trash bin until a person
 * empties it. This way the bin gets one item for thousands of objects, and that item names none of
 * them.
 */
#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "client/dav.h"

/* A lock is held for one MOVE request without retries, so it lasts at most one connection timeout
 * plus one inactivity timeout. */
static uint64_t max_lock_lifetime_ns(const struct dav_keeper *d)
{
    return UINT64_C(2000000) * sl_net_stall_timeout_ms(d->net);
}
static_assert(SL_NET_CONNECT_MS < SL_NET_STALL_MS);

struct lock_stamp {
    int64_t modified_s;
};

static sl_rc save_lock_modified_time(void *ctx, const struct sl_dav_resource *resource,
                                     struct sl_err *)
{
    struct lock_stamp *stamp = ctx;

    stamp->modified_s = resource->modified_s;
    return SL_OK;
}

static void build_lock_path(const struct dav_keeper *d, const struct sl_object *o,
                            char ret[SL_DAV_PATH_TEXT])
{
    char text[SL_OBJECT_TEXT], rest[SL_OBJECT_TEXT + 8];

    sl_object_name_text(o, text);
    (void)snprintf(rest, sizeof rest, "t/%c-%s/", text[0], text + 5);
    sl_dav_build_path(d, rest, ret);
}

sl_rc sl_dav_try_lock_object_name(struct dav_keeper *d, const struct sl_object *o,
                                  struct sl_dav_lock_wait *lock_wait, bool *ret, struct sl_err *err)
{
    struct lock_stamp stamp = { -1 };
    char path[SL_DAV_PATH_TEXT];
    bool existed = false;

    build_lock_path(d, o, path);
    SL_TRY(sl_dav_make_folder(d, path, &existed, err));
    *ret = !existed;
    if (!existed)
        return SL_OK;
    sl_rc rc = sl_dav_propfind(d, SL_ACCESS_WRITE, path, false, save_lock_modified_time, &stamp,
                               NULL, err);
    if (rc == SL_E_MISSING) /* The other writer has just released the lock. */
        return SL_OK;
    SL_TRY(rc);
    uint64_t now_ns = d->os->monotonic_ns(d->os->self);
    if (lock_wait->holders_seen == 0 || stamp.modified_s != lock_wait->modified_s) {
        *lock_wait =
            (struct sl_dav_lock_wait){ lock_wait->holders_seen + 1, stamp.modified_s, now_ns };
    } else if (now_ns - lock_wait->since_ns > max_lock_lifetime_ns(d)) {
        sl_dav_delete(d, path);
        SL_TRY(sl_dav_make_folder(d, path, &existed, err));
        *ret = !existed;
        /* If the lock still exists, it counts as that of one more writer. */
        lock_wait->holders_seen++;
        lock_wait->since_ns = now_ns;
    }
    return SL_OK;
}

/* Builds the path to which the next released lock is moved. The first released lock becomes the
 * folder for the later ones. */
static void next_trash_path(struct dav_keeper *d, char ret[SL_DAV_PATH_TEXT])
{
    char text[SL_ID_TEXT], rest[SL_ID_TEXT + 8];
    struct sl_id id;

    if (d->trash_path[0] != '\0') {
        (void)snprintf(ret, SL_DAV_PATH_TEXT, "%.100s%u/", d->trash_path, d->trash_count++);
        return;
    }
    sl_id_generate(&id);
    sl_id_text(&id, text);
    (void)snprintf(rest, sizeof rest, "t/b-%s/", text);
    sl_dav_build_path(d, rest, ret);
}

void sl_dav_unlock_object_name(struct dav_keeper *d, const struct sl_object *o)
{
    char path[SL_DAV_PATH_TEXT], to[SL_DAV_PATH_TEXT];
    struct sl_net_response response = { 0 };

    build_lock_path(d, o, path);
    next_trash_path(d, to);
    if (sl_dav_move_without_overwrite(d, path, to, false, &response, NULL) != SL_OK ||
        response.status / 100 != 2) {
        sl_dav_delete(d, path);
        /* Another client may have deleted our trash folder as a stale temporary file, so start a
         * new one next time. */
        d->trash_path[0] = '\0';
    } else if (d->trash_path[0] == '\0') {
        memcpy(d->trash_path, to, sizeof to);
    }
}

void sl_dav_delete_released_locks(struct dav_keeper *d)
{
    /* If the server is unreachable, a later handle removes the folder along with other stale
     * temporary files. */
    if (d->trash_path[0] != '\0' && !d->unreachable)
        sl_dav_delete(d, d->trash_path);
}
