/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the objects in a folder keeper: f/ab/abcd... and s/ab/abcd.... Names that Safelight never
 * creates (a file manager's files, a stranger's links) are counted and skipped. Objects that are
 * only in another copy of the folder, or misplaced (other_copies.h), are listed too, each once.
 */
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "base/system_files.h"
#include "keeper/internal.h"

struct listing {
    struct dir_keeper *keeper;
    unsigned copy; /* index in keeper->copies */
    enum sl_object_kind kind;
    uint8_t prefix; /* number of the current subfolder, 00 to ff */
    char folder[8]; /* path of the current subfolder, such as "f/ab" */
    int dir;        /* descriptor of the current subfolder */
    sl_keeper_object_fn each;
    void *ctx;
    uint64_t foreign_count;
    bool stopped; /* the callback `each` returned an error */
};

static sl_rc list_file_if_object(void *ctx, const struct sl_os_entry *entry, struct sl_err *err)
{
    struct listing *listing = ctx;
    struct sl_object name = { 0 };
    const struct sl_os *os = listing->keeper->os;
    struct dir_file other;
    struct stat st;

    if (!sl_keeper_parse_object_name(listing->kind, listing->prefix, entry->name, &name)) {
        listing->foreign_count++;
        if (!sl_system_files_match_name(entry->name))
            sl_keeper_dir_find_misplaced_in_prefix(listing->keeper, listing->kind, listing->prefix);
        return SL_OK;
    }
    if (sl_keeper_dir_is_in_first_folder_copies(listing->keeper, listing->copy, &name))
        return SL_OK;
    /* The file is examined without opening it, because a keeper has one file for every entry and
     * pack. */
    if (os->fstatat(os->self, listing->dir, entry->name, &st) != 0)
        return errno == ENOENT
                   ? SL_OK
                   : sl_fail_errno(err, _("cannot examine '%s/%s'"), listing->folder, entry->name);
    /* A link, folder or pipe is not an object, even if its name is valid. */
    if (!S_ISREG(st.st_mode)) {
        listing->foreign_count++;
        return SL_OK;
    }
    uint64_t bytes = (uint64_t)st.st_size;
    if (bytes != sl_object_bytes(listing->kind) &&
        sl_keeper_dir_find_nth_other_object_copy(listing->keeper, &name, 0, &other))
        bytes = sl_object_bytes(listing->kind);
    const sl_rc rc = listing->each(listing->ctx, &name, bytes, err);
    listing->stopped = rc != SL_OK;
    return rc;
}

/* A folder may be unreadable after a run as root, or on another user's disk. That error is only
 * recorded, so that the other folders are still listed. */
static sl_rc tolerate_access_denied(struct dir_keeper *k, sl_rc rc, const struct sl_err *cause,
                                    struct sl_err *err)
{
    if (rc == SL_OK)
        return SL_OK;
    if (rc != SL_E_SYSTEM || errno != EACCES) {
        if (err != NULL)
            *err = *cause;
        return rc;
    }
    k->keeper.list_error = *cause;
    return SL_OK;
}

/* Lists one subfolder. A link or a file in its position holds none of our objects, and is counted
 * as foreign. */
static sl_rc list_prefix_folder(void *ctx, const struct sl_os_entry *entry, struct sl_err *err)
{
    struct listing *listing = ctx;
    const struct sl_os *os = listing->keeper->os;
    const struct sl_filestore *store = listing->keeper->copies[listing->copy].store;
    struct sl_view hex = sl_view_of(entry->name);
    struct stat st = { 0 };

    (void)snprintf(listing->folder, sizeof listing->folder, "%c/%.2s", (char)listing->kind,
                   entry->name);
    if (sl_hex_decode(hex, &listing->prefix, 1) &&
        os->fstatat(os->self, sl_filestore_dir_fd(store), listing->folder, &st) != 0)
        return sl_fail_errno(err, _("cannot examine folder '%s'"), listing->folder);
    if (!S_ISDIR(st.st_mode)) {
        listing->foreign_count++;
        return SL_OK;
    }
    struct sl_err cause = { 0 };
    return tolerate_access_denied(listing->keeper,
                                  sl_filestore_list_with_fd(store, listing->folder, &listing->dir,
                                                            list_file_if_object, listing, &cause),
                                  &cause, err);
}

/* An error in a second copy of the keeper's folder is recorded, but must not make the first copy
 * unreachable. */
static sl_rc list_other_copy(struct listing *listing, const char *top, struct sl_err *err)
{
    struct sl_keeper *k = &listing->keeper->keeper;
    struct sl_err cause = { 0 };

    const sl_rc rc = sl_filestore_list(listing->keeper->copies[listing->copy].store, top,
                                       list_prefix_folder, listing, &cause);
    if (rc != SL_OK && listing->stopped)
        return sl_fail_from(err, rc, &cause);
    if (rc != SL_OK)
        (void)sl_fail_as(&k->list_error, rc, SL_CAUSE(&cause),
                         _("a second copy cannot be read: %.200s"), cause.text);
    return SL_OK;
}

sl_rc sl_keeper_dir_list(struct sl_keeper *k, enum sl_object_kind kind, sl_keeper_object_fn each,
                         void *ctx, uint64_t *foreign_count, struct sl_err *err)
{
    struct dir_keeper *d = (struct dir_keeper *)k;
    struct listing listing = { .keeper = d, .kind = kind, .each = each, .ctx = ctx };
    char top[2] = { (char)kind, '\0' };

    struct sl_err cause = { 0 };
    sl_keeper_dir_forget_misplaced(d, kind);
    sl_rc rc = tolerate_access_denied(
        d, sl_filestore_list(d->store, top, list_prefix_folder, &listing, &cause), &cause, err);
    if (rc == SL_OK)
        sl_keeper_dir_scan_sync_conflict_folders(d, kind);
    for (listing.copy = 1; rc == SL_OK && listing.copy < d->copy_count; listing.copy++)
        rc = list_other_copy(&listing, top, err);
    if (rc == SL_OK)
        rc = sl_keeper_dir_list_misplaced(d, kind, each, ctx, err);
    if (rc != SL_OK)
        return sl_note(err, rc, _("listing keeper '%s'"), k->display_name);
    *foreign_count = listing.foreign_count;
    return SL_OK;
}
