/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Detects when a card or disk is plugged in, removed or swapped, without reading it. A verdict
 * applies to the card as it was: once it has been removed and something is plugged in, that may be
 * the same card with new clips.
 */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/mounts.h"
#include "web/internal.h"

#define LIST_MAX       (1u << 20)
#define VOLUME_POLL_NS UINT64_C(1000000000)

/* ---- lists of disks: each item is a name and an id, both NUL-terminated ---- */

struct disk_item {
    struct sl_view name, id;
};

static bool read_next_listed_disk(struct sl_view *rest, struct disk_item *ret)
{
    if (rest->len == 0)
        return false;
    ret->name = sl_view_until(rest, '\0');
    ret->id = sl_view_until(rest, '\0');
    return true;
}

static sl_rc append_disk_to_list(void *list, const char *name, struct sl_view id,
                                 struct sl_err *err)
{
    SL_TRY(sl_buf_put(list, (struct sl_view){ (const uint8_t *)name, strlen(name) + 1 }, err));
    SL_TRY(sl_buf_put(list, id, err));
    return sl_buf_put(list, (struct sl_view){ (const uint8_t *)"", 1 }, err);
}

static bool list_has_disk(const struct sl_buf *list, const struct disk_item *wanted)
{
    struct sl_view rest = sl_buf_view(list);

    for (struct disk_item item; read_next_listed_disk(&rest, &item);)
        if (sl_view_is(item.name, (const char *)wanted->name.at) &&
            sl_view_is(item.id, (const char *)wanted->id.at))
            return true;
    return false;
}

/* Returns whether `list` has an item that is missing from `other`. With a `name`, only items of
 * that name count. */
static bool has_disk_not_in_other_list(const struct sl_buf *list, const struct sl_buf *other,
                                       const char *name)
{
    struct sl_view rest = sl_buf_view(list);

    for (struct disk_item item; read_next_listed_disk(&rest, &item);)
        if ((name == NULL || sl_view_is(item.name, name)) && !list_has_disk(other, &item))
            return true;
    return false;
}

static bool lists_differ(const struct sl_buf *a, const struct sl_buf *b, const char *name)
{
    return has_disk_not_in_other_list(a, b, name) || has_disk_not_in_other_list(b, a, name);
}

static void swap_buffers(struct sl_buf *a, struct sl_buf *b)
{
    const struct sl_buf before = *a;

    *a = *b;
    *b = before;
}

/* ---- queries about the mounted disks ---- */

bool web_is_connected_disk(const struct web_server *server, const char *folder)
{
    struct sl_view rest = sl_buf_view(&server->mounts);

    for (struct disk_item item; read_next_listed_disk(&rest, &item);)
        if (sl_view_is(item.name, folder))
            return true;
    return false;
}

bool web_is_on_connected_disk(const struct web_server *server, const char *path)
{
    struct sl_view rest = sl_buf_view(&server->mounts);

    for (struct disk_item item; read_next_listed_disk(&rest, &item);)
        if (strncmp(path, (const char *)item.name.at, item.name.len) == 0 &&
            (path[item.name.len] == '/' || path[item.name.len] == '\0'))
            return true;
    return false;
}

/* ---- detecting disks that were plugged in or removed ---- */

/* Returns whether a disk was mounted. Comparing the ids also detects a card that replaced another
 * at the same folder between two polls. */
static bool poll_new_mounts(struct web_server *server)
{
    SL_AUTO_CLEAR(mounts) mounts = { 0 };
    SL_AUTO_CLEAR(buf) current = sl_buf_upto(LIST_MAX);

    if (sl_mounts_read(server->os, &mounts, NULL) != SL_OK ||
        sl_mounts_each_removable_with_id(&mounts, append_disk_to_list, &current, NULL) != SL_OK ||
        !lists_differ(&current, &server->mounts, NULL))
        return false;
    for (struct web_run *run = server->runs; run < server->runs + WEB_RUNS_MAX; run++)
        if (run->id != 0 && (run->job->flags & WEB_CARD) != 0)
            run->disk_removed |= lists_differ(&current, &server->mounts, run->disk);
    const bool added = has_disk_not_in_other_list(&current, &server->mounts, NULL);
    swap_buffers(&current, &server->mounts);
    server->mount_changes++;
    return added;
}

/* Returns whether a removable volume was plugged in. This finds disks that fail to mount, which
 * never appear in the mount table. */
static bool poll_new_volumes(struct web_server *server)
{
    SL_AUTO_CLEAR(buf) current = sl_buf_upto(LIST_MAX);
    struct sl_os_removable volumes[SL_OS_VOLUMES_MAX];
    const size_t count = server->os->removable(server->os->self, volumes, SL_OS_VOLUMES_MAX);

    server->volumes_ns = server->os->monotonic_ns(server->os->self);
    for (size_t i = 0; i < count; i++) {
        char size[24];
        (void)snprintf(size, sizeof size, "%" PRIu64, volumes[i].bytes);
        if (append_disk_to_list(&current, volumes[i].device, sl_view_of(size), NULL) != SL_OK)
            return false;
    }
    const bool added = has_disk_not_in_other_list(&current, &server->volumes, NULL);
    server->volume_changes += lists_differ(&current, &server->volumes, NULL) ? 1 : 0;
    swap_buffers(&current, &server->volumes);
    return added;
}

void web_detect_disk_changes(struct web_server *server)
{
    const unsigned changes_before = server->mount_changes;
    bool added = poll_new_mounts(server);

    if (server->mount_changes != changes_before ||
        server->os->monotonic_ns(server->os->self) - server->volumes_ns >= VOLUME_POLL_NS)
        added |= poll_new_volumes(server);
    /* Of several cards, all but one have been removed by the end of their run. */
    for (struct web_run *run = server->runs; run < server->runs + WEB_RUNS_MAX; run++)
        run->superseded |= added && (run->has_more_cards ? run->ended : run->disk_removed);
}
