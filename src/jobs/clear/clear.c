/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The steps of clearing a card. medium.c checks and remounts the card; overwrite.c writes the
 * zeros.
 *
 *   remount   shows that remounting works and no clip is open, before anything is deleted
 *   marker    an empty file in the root records that the card is being cleared
 *   delete    each clip, only if it is still the one that was read; then the folders
 *   remount   a clip that was opened meanwhile would keep its data on the card
 *   fill      free space and the root's directory slots; then delete the fillers, marker last
 *
 * Clips are deleted one by one, so every clip that is still listed is intact. No file is
 * overwritten in place: filling the free space does that, also for clips that were deleted earlier.
 * The root's slots still hold names, and are filled more than once. TRIM is not used, because it
 * needs root and proves nothing.
 *
 * udisks does the remounting, and may choose another path (EOS_DIGITAL for EOS_DIGITAL1). We follow
 * the device and print its new path. A card that has taken the old path is left alone.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "base/aligned_memory.h"
#include "base/amount.h"
#include "base/message.h"
#include "clear/internal.h"

#define LIST_BYTES_MAX ((size_t)1 << 30) /* limit for the list of all paths on a card */

/* ---- Listing the files to delete ---- */

/* A record in c->files. The file's path and a NUL follow it. */
struct listed_file {
    struct sl_card_stamp stamp;
    uint32_t path_bytes;
    bool is_filler; /* a file of zeros that an interrupted run left */
};

static sl_rc add_to_delete_list(struct clear_state *c, const struct sl_card_item *item,
                                struct sl_err *err)
{
    struct listed_file f = { .stamp = item->stamp,
                             .path_bytes = (uint32_t)item->path_bytes,
                             .is_filler = item->type == SL_CARD_FILLER };
    struct sl_view path = { (const uint8_t *)item->path, item->path_bytes + 1 };

    if (item->type == SL_CARD_FOLDER)
        return strcmp(item->path, ".") != 0 ? sl_buf_put(&c->folders, path, err) : SL_OK;
    SL_TRY(sl_buf_put(&c->files, (struct sl_view){ (const uint8_t *)&f, sizeof f }, err));
    return sl_buf_put(&c->files, path, err);
}

/* Reads the record at offset *at of the list, and moves *at past it. Returns the file's path, or
 * NULL at the end. */
static const char *next_file_to_delete(const struct clear_state *c, size_t *at,
                                       struct listed_file *ret)
{
    if (*at == c->files.len)
        return NULL;
    memcpy(ret, c->files.at + *at, sizeof *ret);
    const char *path = (const char *)c->files.at + *at + sizeof *ret;
    *at += sizeof *ret + ret->path_bytes + 1;
    return path;
}

/* Fails unless the card holds exactly the files that it held when clearing was approved
 * (CLEAR-8). */
static sl_rc build_delete_list_if_unchanged(struct clear_state *c, struct sl_err *err)
{
    SL_AUTO_FREE(card_walk) *walk = NULL;
    uint8_t hash[SL_SHA256_BYTES];
    struct sl_card_item item;
    bool more = true;

    SL_TRY(sl_card_walk_new(c->card, &walk, err));
    for (;;) {
        SL_TRY(sl_card_walk_next(walk, &item, &more, err));
        if (!more)
            break;
        SL_TRY(add_to_delete_list(c, &item, err));
    }
    sl_card_walk_get_summary(walk, hash, NULL);
    return memcmp(hash, c->approved->listing_hash, sizeof hash) == 0
               ? SL_OK
               : sl_clear_fail_card_changed(err);
}

/* ---- Deleting clips and folders ---- */

/* A file whose size or time has changed since it was read is kept, and clearing stops
 * (CLEAR-12). */
static sl_rc remove_file_if_unchanged(struct clear_state *c, const char *path,
                                      const struct listed_file *f, struct sl_err *err)
{
    struct stat st = { 0 };

    if (c->os->fstatat(c->os->self, c->root_fd, path, &st) != 0)
        return errno == ENOENT ? sl_clear_fail_card_changed(err) : sl_clear_fail_io(err);
    if (!S_ISREG(st.st_mode) || (!f->is_filler && ((uint64_t)st.st_size != f->stamp.size ||
                                                   st.st_mtim.tv_sec != f->stamp.mtime_s ||
                                                   st.st_mtim.tv_nsec != (long)f->stamp.mtime_ns)))
        return sl_clear_fail_card_changed(err);
    *c->modified = true;
    return sl_clear_unlink_on_card(c, path, 0, err);
}

static sl_rc delete_listed_card_files(struct clear_state *c, struct sl_err *err)
{
    char marker[SL_FILLER_NAME_BYTES];
    const char *path = NULL;
    struct listed_file f;

    sl_card_filler_name(SL_FILLER_MARKER, marker);
    for (size_t at = c->deleted_until; (path = next_file_to_delete(c, &at, &f)) != NULL;)
        if (!f.is_filler || strcasecmp(path, marker) != 0)
            SL_TRY(remove_file_if_unchanged(c, path, &f, err));
    return sl_clear_sync_card(c, err);
}

/* The list has each folder before its subfolders, so the folders are removed in reverse order. */
static sl_rc delete_listed_card_folders(struct clear_state *c, struct sl_err *err)
{
    const char *from = (const char *)c->folders.at;

    for (size_t end = c->folders.len; end > 0;) {
        const char *before = end > 1 ? memrchr(from, '\0', end - 1) : NULL;
        end = before != NULL ? (size_t)(before - from) + 1 : 0;
        SL_TRY(sl_clear_unlink_on_card(c, from + end, AT_REMOVEDIR, err));
    }
    return sl_clear_sync_card(c, err);
}

/* ---- Creating the file that marks the card as being cleared ---- */

static bool create_marker_file(struct clear_state *c)
{
    int flags = O_CREAT | O_WRONLY | (c->approved->facts.marked ? 0 : O_EXCL);
    char name[SL_FILLER_NAME_BYTES];

    sl_card_filler_name(SL_FILLER_MARKER, name);
    SL_AUTO_FD marker = { c->os, c->os->open(c->os->self, c->root_fd, name, flags, 0600,
                                             CLEAR_RESOLVE_FLAGS) };
    return marker.fd >= 0;
}

/* The marker file must exist before the last clip is deleted (CLEAR-11). If both the card and its
 * root folder are full, one file is deleted first to make space. The other files keep the card from
 * looking empty meanwhile. */
static sl_rc mark_card_as_clearing(struct clear_state *c, struct sl_err *err)
{
    struct listed_file f = { 0 };

    SL_TRY(sl_clear_check_same_card(c, err));
    bool marked = create_marker_file(c);
    if (!marked && errno == ENOSPC && c->approved->facts.files > 1) {
        const char *path = next_file_to_delete(c, &c->deleted_until, &f);
        if (path == NULL)
            return sl_clear_fail_card_changed(err);
        SL_TRY(remove_file_if_unchanged(c, path, &f, err));
        marked = create_marker_file(c);
    }
    if (!marked)
        return sl_clear_fail_io(err);
    *c->modified = true;
    return sl_clear_sync_card(c, err);
}

/* ---- Clearing the whole card ---- */

/* Only the marker file and the root folder may still use space. Any other used space may hold
 * footage, and filling the free space would not overwrite it. This happens if a card was pulled out
 * during a write. */
static sl_rc check_card_is_empty(struct clear_state *c, struct sl_err *err)
{
    struct sl_card_totals totals;
    struct sl_os_space space;
    uint8_t hash[SL_SHA256_BYTES];

    SL_TRY(sl_card_hash_listing(c->card, hash, &totals, err));
    /* An emptied card lists exactly two names: the marker file and the root folder. */
    if (totals.fillers != 1 || totals.names != 2)
        return sl_clear_fail_card_changed(err);
    if (c->os->space(c->os->self, c->root_fd, &space) != 0)
        return sl_clear_fail_io(err);
    uint64_t unaccounted = sl_clear_unaccounted_bytes(&space, &totals);
    if (unaccounted == 0 && space.cluster_bytes > 0)
        return SL_OK;
    (void)sl_fail(
        err, SL_E_SYSTEM,
        _("%s of data on the card belongs to no file and may be footage: format the card on this "
          "computer, create an empty file FILL0000.BIN on it, and run the same command again"),
        sl_amount_format_bytes(unaccounted).text);
    return sl_set_error_kind(err, SL_E_SYSTEM, "astray");
}

static sl_rc erase_card_contents(struct clear_state *c, struct sl_err *err)
{
    *c->modified = c->approved->facts.marked;
    SL_TRY(sl_clear_remount_card(c, err));
    SL_TRY(build_delete_list_if_unchanged(c, err));
    SL_TRY(mark_card_as_clearing(c, err));
    SL_TRY(delete_listed_card_files(c, err));
    SL_TRY(delete_listed_card_folders(c, err));
    /* A deleted clip that is still open would keep its data. In that case unmounting fails
     * (CLEAR-13). */
    SL_TRY(sl_clear_remount_card(c, err));
    SL_TRY(check_card_is_empty(c, err));
    return sl_clear_overwrite_remnants(c, err);
}

sl_rc sl_clear_erase_card(const struct sl_clear_args *args,
                          const struct sl_clear_snapshot *approved, bool *modified,
                          struct sl_err *err)
{
    struct clear_state c = { .args = args,
                             .os = args->os,
                             .approved = approved,
                             .modified = modified,
                             .files = sl_buf_upto(LIST_BYTES_MAX),
                             .folders = sl_buf_upto(LIST_BYTES_MAX),
                             .zeros = sl_aligned_alloc(CLEAR_WRITE_BYTES) };

    *modified = false;
    SL_TRY(sl_check_alloc(c.zeros, err));
    memset(c.zeros, 0, CLEAR_WRITE_BYTES);
    sl_rc rc = erase_card_contents(&c, err);
    sl_card_free(c.card);
    free(c.zeros);
    sl_buf_clear(&c.files);
    sl_buf_clear(&c.folders);
    return rc;
}
