/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Handles case-insensitive destinations (exFAT, and disks formatted by Windows and macOS), where
 * 'a.mov' equals 'A.mov'. An existing name that differs only in case is not the requested name, and
 * its file is left untouched.
 */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"

/* Finds out whether the destination ignores case, by looking up the temporary folder's name in
 * capitals. That name is random, so no other file can match. */
void sl_restore_probe_case_folding(struct restore *r)
{
    char upper[sizeof r->temp_dir_name];
    struct stat st;

    (void)snprintf(upper, sizeof upper, "%s", r->temp_dir_name);
    for (char *c = upper; *c != '\0'; c++)
        if (*c >= 'a' && *c <= 'z')
            *c = (char)(*c - 'a' + 'A');
    r->ignores_case = r->os->fstatat(r->os->self, r->dest.fd, upper, &st) == 0;
}

/* ---- the exact case of existing names ---- */

struct folder_listing { /* the names of one folder */
    char folder[SL_PATH_MAX + SL_ALIAS_MAX + 32];
    struct sl_pager pager;
    struct sl_name_index names;
};

static bool listing_has_name(const struct folder_listing *listing, const char *name)
{
    return sl_name_index_has(&listing->names, 0, sl_view_of(name));
}

/* Returns false if the listing could not be read completely. */
static bool read_folder_listing(const struct restore *r, int parent_fd,
                                struct folder_listing *listing)
{
    const struct sl_os *os = r->os;
    struct sl_os_entry e[32];
    struct sl_err cause = { 0 };
    ssize_t count = 0;
    bool ok = true;
    SL_AUTO_FD list = { os, sl_restore_open_beneath(r, parent_fd, ".", O_RDONLY | O_DIRECTORY) };

    sl_name_index_clear(&listing->names);
    sl_pager_clear(&listing->pager); /* Clearing the pager also resets any earlier I/O error. */
    (void)snprintf(listing->folder, sizeof listing->folder, "%s", r->parent_path);
    while (list.fd >= 0 && ok && (count = os->list(os->self, list.fd, e, 32)) > 0)
        for (ssize_t i = 0; i < count && ok; i++)
            ok =
                sl_name_index_add(&listing->names, 0, sl_view_of(e[i].name), NULL, &cause) == SL_OK;
    return list.fd >= 0 && ok && count == 0 &&
           sl_name_index_build(&listing->names, &cause) == SL_OK;
}

void sl_restore_free_folder_listing(struct restore *r)
{
    if (r->listing == NULL)
        return;
    sl_name_index_clear(&r->listing->names);
    sl_pager_clear(&r->listing->pager);
    free(SL_TAKE(r->listing));
}

/* Only the folder's listing shows the exact case of a name. The listing is cached, and is read
 * again if it lacks the name, because the file may have been created since. */
bool sl_restore_exists_in_other_case(struct restore *r, int parent_fd, const char *name)
{
    struct stat st;

    if (!r->ignores_case || r->os->fstatat(r->os->self, parent_fd, name, &st) != 0)
        return false;
    if (r->listing == NULL) {
        r->listing = calloc(1, sizeof *r->listing);
        if (r->listing == NULL)
            return false;
        r->listing->pager.spill = r->folders.spill;
        r->listing->names = sl_name_index_new(&r->listing->pager, 0);
    }
    if (strcmp(r->listing->folder, r->parent_path) == 0 && listing_has_name(r->listing, name))
        return false;
    return read_folder_listing(r, parent_fd, r->listing) && !listing_has_name(r->listing, name) &&
           sl_name_index_check_io_error(&r->listing->names, NULL) == SL_OK;
}

sl_rc sl_restore_fail_case_collision(const struct restore *r, const char *path, struct sl_err *err)
{
    char text[DISPLAY_PATH_TEXT];

    /* On Windows, names that collide within the roll were already changed, so the existing file is
     * from elsewhere. The advice to use ext4 would not help either. */
    if (r->windows)
        return sl_restore_fail_path_occupied(path, err);
    return sl_fail_as(err, SL_E_SYSTEM,
                      SL_TAG("name-not-storable", .file = sl_restore_display_path(path, text)),
                      _("'%s': a name that differs only in upper or lower case already exists, and "
                        "this disk treats both as the same; nothing is overwritten\n"
                        "  restore to a case-sensitive disk (ext4)"),
                      sl_restore_display_path(path, text));
}
