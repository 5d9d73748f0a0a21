/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the objects on a WebDAV server, with one request for f/ (or s/) and one for each subfolder,
 * and cleans up old temporary files. The HTTP client limits the size of each response. URLs in a
 * response are never followed.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "client/dav.h"

#define TEMP_MAX_AGE_S   86400 /* No upload to one temporary file lasts longer than a day. */
/* One handle removes at most this many temporary files, so that its first upload is not delayed. */
#define TEMP_CLEANUP_MAX 64u
#define PREFIX_COUNT     256u
#define SERVER_PATH_TEXT (SL_DAV_PATH_TEXT + sizeof((struct dav_keeper *)0)->path)

static void build_server_path(const struct dav_keeper *d, const char *path,
                              char ret[SERVER_PATH_TEXT])
{
    (void)snprintf(ret, SERVER_PATH_TEXT, "%s%s", d->path, path);
}

/* ---- listing the objects on the WebDAV server ---- */

struct listing {
    const struct dav_keeper *dav;
    enum sl_object_kind kind;
    char server_path[SERVER_PATH_TEXT]; /* the folder being listed, ending in '/' */
    unsigned prefix;                    /* number of the current subfolder, 00 to ff */
    bool has_prefix[PREFIX_COUNT];      /* which subfolders exist */
    bool saw_folder;                    /* The response includes the requested folder itself. */
    sl_keeper_object_fn each;
    void *ctx;
    uint64_t foreign_count;
};

/* Gets a resource's name within the folder being listed. Returns false for the folder itself, and
 * for a resource that is not directly in it. */
static bool get_child_name(struct listing *l, const struct sl_dav_resource *resource, char *name,
                           size_t capacity)
{
    if (!sl_dav_child_name_from_href(resource->href, l->dav->keeper.host, l->server_path, name,
                                     capacity)) {
        l->foreign_count++;
        return false;
    }
    l->saw_folder |= name[0] == '\0';
    return name[0] != '\0';
}

static sl_rc note_prefix_folder_exists(void *ctx, const struct sl_dav_resource *resource,
                                       struct sl_err *)
{
    struct listing *l = ctx;
    char name[64];

    if (!get_child_name(l, resource, name, sizeof name))
        return SL_OK;
    uint8_t prefix = 0;
    if (!sl_hex_decode(sl_view_of(name), &prefix, 1) || !resource->is_folder)
        l->foreign_count++;
    else
        l->has_prefix[prefix] = true;
    return SL_OK;
}

static sl_rc list_file_if_object(void *ctx, const struct sl_dav_resource *resource,
                                 struct sl_err *err)
{
    struct listing *l = ctx;
    char name[64];
    struct sl_object o;

    if (!get_child_name(l, resource, name, sizeof name))
        return SL_OK;
    if (resource->is_folder ||
        !sl_keeper_parse_object_name(l->kind, (uint8_t)l->prefix, name, &o)) {
        l->foreign_count++;
        return SL_OK;
    }
    return l->each(l->ctx, &o, resource->bytes, err);
}

/* Calls `each` for every resource in one folder. A missing folder counts as empty. */
static sl_rc list_folder(struct dav_keeper *d, struct listing *l, const char *relative_path,
                         sl_dav_resource_fn *each, struct sl_err *err)
{
    char path[SL_DAV_PATH_TEXT];
    struct sl_err cause;

    l->saw_folder = false;
    sl_dav_build_path(d, relative_path, path);
    build_server_path(d, path, l->server_path);
    sl_rc rc = sl_dav_propfind(d, SL_ACCESS_READ, path, true, each, l, NULL, &cause);
    if (rc == SL_E_MISSING)
        return SL_OK;
    if (rc != SL_OK) {
        if (err != NULL)
            *err = cause;
        return rc;
    }
    if (!l->saw_folder)
        return sl_fail(err, SL_E_BROKEN,
                       _("the server was asked to list '%s' but listed a different folder"),
                       relative_path);
    return SL_OK;
}

static sl_rc list_objects(struct dav_keeper *d, struct listing *l, struct sl_err *err)
{
    char rest[8];

    (void)snprintf(rest, sizeof rest, "%c/", (char)l->kind);
    SL_TRY(list_folder(d, l, rest, note_prefix_folder_exists, err));
    for (l->prefix = 0; l->prefix < PREFIX_COUNT; l->prefix++) {
        if (!l->has_prefix[l->prefix])
            continue;
        (void)snprintf(rest, sizeof rest, "%c/%02x/", (char)l->kind, l->prefix);
        SL_TRY(list_folder(d, l, rest, list_file_if_object, err));
    }
    return SL_OK;
}

sl_rc sl_dav_list(struct sl_keeper *k, enum sl_object_kind kind, sl_keeper_object_fn each,
                  void *ctx, uint64_t *foreign_count, struct sl_err *err)
{
    struct dav_keeper *d = (struct dav_keeper *)k;
    struct listing l = { .dav = d, .kind = kind, .each = each, .ctx = ctx };

    sl_rc rc = list_objects(d, &l, err);
    if (rc != SL_OK)
        return rc;
    *foreign_count = l.foreign_count;
    return SL_OK;
}

/* ---- naming temporary files, and deleting stale ones ---- */

void sl_dav_random_temp_path(const struct dav_keeper *d, char ret[SL_DAV_PATH_TEXT])
{
    char rest[SL_KEEPER_TEMP_TEXT];

    sl_keeper_random_temp_name(rest);
    sl_dav_build_path(d, rest, ret);
}

struct temp_scan {
    const struct dav_keeper *dav;
    char server_path[SERVER_PATH_TEXT];
    struct {
        char name[SL_ID_TEXT + 4]; /* a temporary file, or a lock folder "f-<32 hex>/" */
        int64_t modified_s;
        /* Temporary files that do not fit in this array are removed by a later connection. */
    } found[TEMP_CLEANUP_MAX];
    size_t count;
};

static sl_rc collect_temp_item(void *ctx, const struct sl_dav_resource *resource, struct sl_err *)
{
    struct temp_scan *scan = ctx;
    char name[SL_ID_TEXT + 2];
    struct sl_id id;

    if (scan->count == TEMP_CLEANUP_MAX || resource->modified_s < 0 ||
        !sl_dav_child_name_from_href(resource->href, scan->dav->keeper.host, scan->server_path,
                                     name, sizeof name))
        return SL_OK;
    const char *hex = resource->is_folder && name[0] != '\0' && name[1] == '-' ? name + 2 : name;
    struct sl_view text = sl_view_of(hex);
    if ((hex == name) == resource->is_folder || sl_id_parse(text, &id, NULL) != SL_OK)
        return SL_OK;
    (void)snprintf(scan->found[scan->count].name, sizeof scan->found[0].name, "%s%s", name,
                   resource->is_folder ? "/" : "");
    scan->found[scan->count++].modified_s = resource->modified_s;
    return SL_OK;
}

/* Ages are measured by the server's clock alone, because ours may be wrong. Files that cannot be
 * listed or deleted remain. */
void sl_dav_remove_stale_temps(struct dav_keeper *d)
{
    struct temp_scan scan = { .dav = d };
    char path[SL_DAV_PATH_TEXT], rest[SL_ID_TEXT + 8];
    int64_t now_s = -1;

    sl_dav_build_path(d, "t/", path);
    build_server_path(d, path, scan.server_path);
    if (sl_dav_propfind(d, SL_ACCESS_WRITE, path, true, collect_temp_item, &scan, &now_s, NULL) !=
        SL_OK)
        return;
    for (size_t i = 0; i < scan.count; i++) {
        if (now_s < 0 || now_s - scan.found[i].modified_s <= TEMP_MAX_AGE_S)
            continue;
        (void)snprintf(rest, sizeof rest, "t/%s", scan.found[i].name);
        sl_dav_build_path(d, rest, path);
        sl_dav_delete(d, path);
    }
}

sl_rc sl_dav_prepare_temp_dir(struct dav_keeper *d, struct sl_err *err)
{
    char path[SL_DAV_PATH_TEXT];
    bool existed = false;

    if (d->has_temp_dir)
        return SL_OK;
    sl_dav_build_path(d, "t/", path);
    SL_TRY(sl_dav_make_folder(d, path, &existed, err));
    d->has_temp_dir = true;
    if (existed)
        sl_dav_remove_stale_temps(d);
    return SL_OK;
}
