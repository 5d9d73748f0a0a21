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

#define LIST_MAX         (1u << 20)
#define VOLUMES_EVERY_NS UINT64_C(1000000000)

/* ---- lists of a name and an id, with a NUL behind each ---- */

struct item {
    struct sl_view name, id;
};

static bool next_item(struct sl_view *rest, struct item *ret)
{
    if (rest->len == 0)
        return false;
    ret->name = sl_view_until(rest, '\0');
    ret->id = sl_view_until(rest, '\0');
    return true;
}

static sl_rc add_item(void *list, const char *name, struct sl_view id, struct sl_err *err)
{
    SL_TRY(sl_buf_put(list, (struct sl_view){ (const uint8_t *)name, strlen(name) + 1 }, err));
    SL_TRY(sl_buf_put(list, id, err));
    return sl_buf_put(list, (struct sl_view){ (const uint8_t *)"", 1 }, err);
}

static bool has_item(const struct sl_buf *list, const struct item *wanted)
{
    struct sl_view rest = sl_buf_view(list);

    for (struct item one; next_item(&rest, &one);)
        if (sl_view_is(one.name, (const char *)wanted->name.at) &&
            sl_view_is(one.id, (const char *)wanted->id.at))
            return true;
    return false;
}

/* Has `list` an item that `other` lacks? With a `name`, only items of that name count. */
static bool has_more(const struct sl_buf *list, const struct sl_buf *other, const char *name)
{
    struct sl_view rest = sl_buf_view(list);

    for (struct item one; next_item(&rest, &one);)
        if ((name == NULL || sl_view_is(one.name, name)) && !has_item(other, &one))
            return true;
    return false;
}

static bool differ(const struct sl_buf *a, const struct sl_buf *b, const char *name)
{
    return has_more(a, b, name) || has_more(b, a, name);
}

static void swap(struct sl_buf *a, struct sl_buf *b)
{
    const struct sl_buf before = *a;

    *a = *b;
    *b = before;
}

/* ---- what is mounted ---- */

bool web_is_plugged(const struct web *w, const char *folder)
{
    struct sl_view rest = sl_buf_view(&w->plugged);

    for (struct item one; next_item(&rest, &one);)
        if (sl_view_is(one.name, folder))
            return true;
    return false;
}

bool web_lies_on_a_disk(const struct web *w, const char *path)
{
    struct sl_view rest = sl_buf_view(&w->plugged);

    for (struct item one; next_item(&rest, &one);)
        if (strncmp(path, (const char *)one.name.at, one.name.len) == 0 &&
            (path[one.name.len] == '/' || path[one.name.len] == '\0'))
            return true;
    return false;
}

/* ---- changes; both return whether something was put in ---- */

/* The id tells of a card that replaced another on the same folder between two looks. */
static bool look_at_mounts(struct web *w)
{
    SL_AUTO_CLEAR(mounts) mounts = { 0 };
    SL_AUTO_CLEAR(buf) now = sl_buf_upto(LIST_MAX);

    if (sl_mounts_read(w->os, &mounts, NULL) != SL_OK ||
        sl_mounts_plugged_ids(&mounts, add_item, &now, NULL) != SL_OK ||
        !differ(&now, &w->plugged, NULL))
        return false;
    for (struct web_run *r = w->runs; r < w->runs + WEB_RUNS_MAX; r++)
        if (r->id != 0 && (r->errand->is & WEB_CARD) != 0)
            r->pulled |= differ(&now, &w->plugged, r->disk);
    const bool added = has_more(&now, &w->plugged, NULL);
    swap(&now, &w->plugged);
    w->plugs++;
    return added;
}

/* A disk that fails to mount never appears in the mount table. */
static bool look_at_volumes(struct web *w)
{
    SL_AUTO_CLEAR(buf) now = sl_buf_upto(LIST_MAX);
    struct sl_os_removable all[SL_OS_VOLUMES_MAX];
    const size_t count = w->os->removable(w->os->self, all, SL_OS_VOLUMES_MAX);

    w->volumes_ns = w->os->monotonic_ns(w->os->self);
    for (size_t i = 0; i < count; i++) {
        char size[24];
        (void)snprintf(size, sizeof size, "%" PRIu64, all[i].bytes);
        if (add_item(&now, all[i].device, sl_view_of(size), NULL) != SL_OK)
            return false;
    }
    const bool added = has_more(&now, &w->volumes, NULL);
    w->volume_changes += differ(&now, &w->volumes, NULL) ? 1 : 0;
    swap(&now, &w->volumes);
    return added;
}

void web_look_at_disks(struct web *w)
{
    const unsigned plugs = w->plugs;
    bool added = look_at_mounts(w);

    if (w->plugs != plugs || w->os->monotonic_ns(w->os->self) - w->volumes_ns >= VOLUMES_EVERY_NS)
        added |= look_at_volumes(w);
    for (struct web_run *r = w->runs; r < w->runs + WEB_RUNS_MAX; r++)
        r->superseded |= r->pulled && added;
}
