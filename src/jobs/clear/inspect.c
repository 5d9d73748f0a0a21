/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Inspects a card and its device, and collects the facts that decide whether it may be cleared
 * (defined in verdict/clearing.h). Anything that cannot be determined counts against clearing.
 */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/mounts.h"
#include "card/keeper_folder.h"
#include "card/key_search.h"
#include "clear/internal.h"

struct card_scan {
    const struct sl_clear_args *args;
    struct sl_card *card;
    struct sl_camera_scan *camera_scan;
    struct sl_clear_facts *facts;
    /* These members describe the file or folder in the card's root that is being scanned. */
    size_t top_name_len;
    char top_name[SL_NAME_READ_MAX + 1];
    uint64_t top_size;
    bool has_camera_name; /* the top-level file or folder contains a name that cameras use */
};

/* ---- Inspecting the device ---- */

/* A folder is the root of a mount if its parent is on another file system. */
static bool is_mount_root(const struct sl_os *os, int fd)
{
    SL_AUTO_FD parent_fd = { os, os->open(os->self, fd, "..", O_PATH | O_DIRECTORY, 0, 0) };
    struct stat folder, parent;

    return parent_fd.fd >= 0 && os->fstat(os->self, fd, &folder) == 0 &&
           os->fstat(os->self, parent_fd.fd, &parent) == 0 && folder.st_dev != parent.st_dev;
}

static bool is_only_partition(const struct sl_os *os, int fd)
{
    struct sl_os_volume *volumes = calloc(SL_OS_VOLUMES_MAX, sizeof *volumes);
    ssize_t count = volumes != NULL ? os->volumes(os->self, fd, volumes, SL_OS_VOLUMES_MAX) : -1;

    free(volumes);
    /* The list of the device's volumes includes the card's own, so one volume means no other
     * partition. */
    return count == 0 || count == 1;
}

static sl_rc collect_card_device_facts(const struct card_scan *scan, struct sl_clear_snapshot *ret,
                                       struct sl_err *err)
{
    const struct sl_os *os = scan->args->os;
    int fd = sl_card_fd(scan->card);
    SL_AUTO_CLEAR(mounts) mounts = { 0 };
    struct sl_mounts_summary mount;
    struct sl_os_medium medium;
    struct stat st;

    if (os->medium(os->self, fd, &medium) != 0 || os->fstat(os->self, fd, &st) != 0)
        return sl_fail_errno(err,
                             _("cannot identify the card's device (is the card still inserted?)"));
    SL_TRY(sl_mounts_read(os, &mounts, err));
    sl_mounts_summarise_device(&mounts, st.st_dev, &mount);
    scan->facts->removable =
        medium.card && medium.number != 0 && mount.count == 1 && mount.in_media_folder;
    scan->facts->is_fat = medium.fs_type != SL_OS_FS_OTHER;
    scan->facts->writable = mount.count > 0 && !mount.read_only;
    scan->facts->whole_card =
        mount.root_mounted && is_mount_root(os, fd) && is_only_partition(os, fd);
    ret->medium = medium.number;
    (void)snprintf(ret->device, sizeof ret->device, "%s", mount.source);
    return SL_OK;
}

/* ---- Inspecting the files ---- */

/* Cameras put small files beside their clips, and no list of these is complete, so small unknown
 * files are accepted. A large file or folder without any camera's names is taken for the user's own
 * data. */
static void flag_large_non_camera_item(struct card_scan *scan)
{
    if (!scan->has_camera_name && scan->top_size >= SL_CARD_CLIP_BYTES_MIN)
        scan->facts->from_camera = false;
    scan->has_camera_name = false;
    scan->top_size = 0;
}

static void add_to_top_level_item_totals(struct card_scan *scan, const struct sl_card_item *item)
{
    size_t len = strcspn(item->path, "/");

    if (len != scan->top_name_len || memcmp(item->path, scan->top_name, len) != 0) {
        flag_large_non_camera_item(scan);
        scan->top_name_len = len < sizeof scan->top_name ? len : sizeof scan->top_name;
        memcpy(scan->top_name, item->path, scan->top_name_len);
    }
    scan->has_camera_name |= sl_camera_is_known_name(item);
    scan->top_size += item->type == SL_CARD_FILE ? item->stamp.size : 0;
}

static void update_clear_facts_from_item(struct card_scan *scan, const struct sl_card_item *item)
{
    struct sl_clear_facts *f = scan->facts;

    if (strcmp(item->path, ".") == 0)
        return;
    sl_camera_scan_add_item(scan->camera_scan, item);
    f->whole_card &=
        !item->listing_failed && (item->type == SL_CARD_FILE || item->type == SL_CARD_FOLDER ||
                                  item->type == SL_CARD_FILLER);
    if (item->type == SL_CARD_FOLDER)
        f->no_key_or_keeper &= !sl_card_is_keeper_folder(scan->args->os, scan->card, item->path);
    if (item->type == SL_CARD_FILE) {
        f->files++;
        f->no_key_or_keeper &= !sl_key_search_may_be_key(scan->card, item);
    }
    if (item->type != SL_CARD_FILLER)
        add_to_top_level_item_totals(scan, item);
}

/* An interrupted clearing may have deleted the last clip, so a card with the marker file counts as
 * a camera's card. */
static void decide_if_card_is_from_camera(struct card_scan *scan, struct sl_clear_snapshot *ret)
{
    sl_camera_make_report(scan->camera_scan, &ret->camera);
    flag_large_non_camera_item(scan);
    scan->facts->from_camera &= scan->facts->marked || strcmp(ret->camera.id, "unknown") != 0;
}

/* The used space may be a little larger than the files. A recorder that lost power leaves extra
 * clusters attached to a clip, and they are freed when the clip is deleted. */
#define UNACCOUNTED_SLACK (UINT64_C(2) << 20)
/* The file system's tables grow with the card, so this fraction of the capacity is allowed too. */
#define SLACK_DIVISOR     524288u

static bool files_explain_used_space(const struct sl_os_space *space,
                                     const struct sl_card_totals *totals)
{
    uint64_t capacity = space->used_bytes + space->free_bytes;

    return space->cluster_bytes > 0 && space->used_bytes < totals->allocated_bytes +
                                                               UNACCOUNTED_SLACK +
                                                               capacity / SLACK_DIVISOR;
}

static sl_rc collect_card_file_facts(struct card_scan *scan, struct sl_clear_snapshot *ret,
                                     struct sl_err *err)
{
    SL_AUTO_FREE(card_walk) *walk = NULL;
    struct sl_card_totals totals;
    struct sl_os_space space;
    struct sl_card_item item;
    bool more = true;

    SL_TRY(sl_card_walk_new(scan->card, &walk, err));
    scan->facts->no_key_or_keeper = scan->facts->from_camera = true;
    while (more) {
        SL_TRY(sl_reporter_check_cancelled(scan->args->reporter, err));
        SL_TRY(sl_card_walk_next(walk, &item, &more, err));
        if (more)
            update_clear_facts_from_item(scan, &item);
    }
    sl_card_walk_get_summary(walk, ret->listing_hash, &totals);
    scan->facts->marked = totals.fillers > 0;
    decide_if_card_is_from_camera(scan, ret);
    if (scan->args->os->space(scan->args->os->self, sl_card_fd(scan->card), &space) != 0)
        return sl_fail_errno(err,
                             _("cannot identify the card's device (is the card still inserted?)"));
    /* After an interrupted clearing, the used space is checked only once the files are deleted,
     * because a half-written file of zeros uses more space than its size says. */
    scan->facts->accounted = scan->facts->marked || files_explain_used_space(&space, &totals);
    ret->bytes = space.used_bytes + space.free_bytes;
    return SL_OK;
}

/* The sizes of exFAT's up-case table: compressed as in the specification, and uncompressed. */
static const uint32_t UPCASE_TABLE_BYTES[] = { 5836, 131072 };

uint64_t sl_clear_unaccounted_bytes(const struct sl_os_space *space,
                                    const struct sl_card_totals *totals)
{
    uint64_t cluster = space->cluster_bytes;
    uint64_t excess = space->used_bytes > totals->allocated_bytes
                          ? space->used_bytes - totals->allocated_bytes
                          : 0;

    for (size_t i = 0;
         space->has_upcase_table && i < sizeof UPCASE_TABLE_BYTES / sizeof *UPCASE_TABLE_BYTES; i++)
        if (excess == (UPCASE_TABLE_BYTES[i] + cluster - 1) / cluster * cluster)
            return 0;
    return excess;
}

sl_rc sl_clear_inspect_card(const struct sl_clear_args *args, struct sl_clear_snapshot *ret,
                            struct sl_err *err)
{
    SL_AUTO_FREE(card) *card = NULL;
    SL_AUTO_FREE(camera_scan) *camera_scan = NULL;
    struct sl_clear_snapshot snapshot = { 0 };

    SL_TRY(sl_card_open(args->os, args->card, &card, err));
    SL_TRY(sl_camera_scan_new(&camera_scan, err));
    struct card_scan scan = {
        .args = args, .card = card, .camera_scan = camera_scan, .facts = &snapshot.facts
    };
    SL_TRY(collect_card_device_facts(&scan, &snapshot, err));
    SL_TRY(collect_card_file_facts(&scan, &snapshot, err));
    *ret = snapshot;
    return SL_OK;
}

bool sl_clear_is_same_card(const struct sl_clear_snapshot *one,
                           const struct sl_clear_snapshot *other)
{
    return one->medium != 0 && one->medium == other->medium &&
           memcmp(one->listing_hash, other->listing_hash, sizeof one->listing_hash) == 0;
}
