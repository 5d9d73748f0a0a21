/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A disk that is not found is away, unless it is marked, or a blank volume is mounted in its place.
 */
#include "update/whereabouts.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "base/mounts.h"
#include "card/camera.h"
#include "home/replaced_keepers.h"
#include "keeper/keeper.h"
#include "transfer/samples.h"

#define NAMES_AT_ONCE 32u

/* ---- a blank volume in a disk's place ---- */

struct place {
    const char *path;
    char volume[PATH_MAX]; /* the innermost mount point above the path, or "" */
};

static bool is_below(const char *path, const char *folder)
{
    return strncmp(path, folder, strlen(folder)) == 0 && path[strlen(folder)] == '/';
}

static sl_rc note_volume_above(void *ctx, const char *folder, struct sl_err *)
{
    struct place *place = ctx;

    if ((strcmp(place->path, folder) == 0 || is_below(place->path, folder)) &&
        strlen(folder) > strlen(place->volume))
        (void)snprintf(place->volume, sizeof place->volume, "%s", folder);
    return SL_OK;
}

/* A volume above the places of several keepers only holds their mount points. */
static bool holds_mount_points(const struct sl_vault *v, const struct place *place)
{
    for (size_t i = 0; i < v->keeper_count && is_below(place->path, place->volume); i++)
        if (is_below(v->keepers[i].url, place->volume) &&
            strcmp(v->keepers[i].url, place->path) != 0)
            return true;
    return false;
}

/* A write-only key cannot distinguish another film's keeper from one of a newer set. */
static bool may_be_our_keeper(const struct sl_vault *v, const char *name)
{
    struct sl_id id;

    if (sl_id_parse(sl_view_of(name), &id, NULL) != SL_OK)
        return false;
    for (size_t i = 0; i < v->keeper_count; i++)
        if (sl_id_equal(&v->keepers[i].id, &id))
            return true;
    return v->journal_identity == NULL;
}

/* On Windows the stick with the key takes the letter of whichever disk is away. */
static bool is_key(const char *name)
{
    const char *extension = strrchr(name, '.');

    return strcmp(name, "safelight") == 0 || strcmp(name, "safelight-state") == 0 ||
           (extension != NULL && strcmp(extension, ".kit") == 0);
}

/* A folder that cannot be listed to its end may hold anything. */
static bool may_hold_keeper_or_key(const struct sl_os *os, const struct sl_vault *v, int folder)
{
    struct sl_os_entry names[NAMES_AT_ONCE];
    ssize_t count = 0;

    while ((count = os->list(os->self, folder, names, NAMES_AT_ONCE)) > 0)
        for (ssize_t i = 0; i < count; i++)
            if (may_be_our_keeper(v, names[i].name) || is_key(names[i].name))
                return true;
    return count < 0;
}

/* Looks where keeper/dir_find.c would find a keeper of this production in a subfolder. */
static bool has_keeper_in_subfolder(const struct sl_os *os, const struct sl_vault *v, int top)
{
    char path[SL_KEEPER_URL_MAX + SL_ID_TEXT + 1], id[SL_ID_TEXT];

    for (size_t i = 0; i < v->keeper_count; i++) {
        const char *url = v->keepers[i].url;
        sl_id_text(&v->keepers[i].id, id);
        for (const char *at = url[0] == '/' ? url : NULL; at != NULL; at = strchr(at + 1, '/')) {
            (void)snprintf(path, sizeof path, "%s/%s", at + 1, id);
            if (path[0] != '/' && os->fstatat(os->self, top, path, &(struct stat){ 0 }) == 0)
                return true;
        }
    }
    return false;
}

static bool is_place_blank(const struct sl_os *os, const struct sl_vault *v, size_t keeper)
{
    SL_AUTO_CLEAR(mounts) mounts = { 0 };
    struct place place = { .path = v->keepers[keeper].url };

    if (sl_mounts_read(os, &mounts, NULL) != SL_OK ||
        sl_mounts_each_removable(&mounts, note_volume_above, &place, NULL) != SL_OK ||
        place.volume[0] == '\0' || holds_mount_points(v, &place))
        return false;
    SL_AUTO_FD top = { os,
                       os->open(os->self, SL_OS_CWD, place.volume, O_RDONLY | O_DIRECTORY, 0, 0) };
    SL_AUTO_FD folder = { os,
                          os->open(os->self, SL_OS_CWD, place.path, O_RDONLY | O_DIRECTORY, 0, 0) };
    return top.fd >= 0 && !may_hold_keeper_or_key(os, v, top.fd) &&
           (folder.fd < 0 || !may_hold_keeper_or_key(os, v, folder.fd)) &&
           !has_keeper_in_subfolder(os, v, top.fd) && sl_camera_is_card_root(os, top.fd, true) == 0;
}

/* ---- all keepers ---- */

bool sl_whereabouts_is_unplugged(const struct sl_os *os, const struct sl_vault *v, size_t keeper,
                                 struct sl_err *cause)
{
    SL_AUTO_FREE(keeper) *k = NULL;
    struct sl_keeper_config config;

    if (sl_keeper_is_server_url(v->keepers[keeper].url))
        return false;
    sl_vault_keeper_config(os, v, keeper, &config);
    const sl_rc rc = sl_keeper_open(&config, &k, cause);
    return rc == SL_E_RETRY || rc == SL_E_MISSING;
}

struct sl_whereabouts sl_whereabouts_find(const struct sl_os *os, struct sl_home *h,
                                          const struct sl_vault *v, uint32_t answering)
{
    struct sl_whereabouts ret = { .gone = v->lost | sl_replaced_keepers_load(h, v) |
                                          sl_samples_counterfeit_disks(v) };

    for (size_t i = 0; i < v->keeper_count; i++) {
        const uint32_t keeper = 1u << i;
        const bool is_server = sl_keeper_is_server_url(v->keepers[i].url);
        ret.servers |= is_server ? keeper : 0;
        if ((ret.gone & keeper) != 0)
            continue;
        /* A disk that is plugged in but fails is here too, within the reach of a raid. */
        if ((answering & keeper) != 0 ||
            (!is_server && !sl_whereabouts_is_unplugged(os, v, i, NULL)))
            ret.here |= keeper;
        else if (!is_server && is_place_blank(os, v, i))
            ret.blank |= keeper;
        else
            ret.away |= keeper;
    }
    ret.gone |= ret.blank;
    ret.answering = ret.here & answering;
    return ret;
}
