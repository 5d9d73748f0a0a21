/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds out what a disk holds. A disk with footage must only be read, and only an empty disk may be
 * unplugged during a write. Keys and kits can have any name, so every file counts as valuable.
 */
#include <safelight.h>

#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "card/camera.h"
#include "disktest/internal.h"

/* The scan stops after this many items. A card's first clip comes much earlier, and a disk may have
 * millions of files. */
#define ITEMS_MAX 20000u

sl_rc sl_disktest_open_folder(const struct sl_os *os, const char *folder, struct sl_fd *ret,
                              struct sl_err *err)
{
    *ret =
        (struct sl_fd){ os, os->open(os->self, SL_OS_CWD, folder, O_RDONLY | O_DIRECTORY, 0, 0) };
    return ret->fd >= 0 ? SL_OK
                        : sl_fail_errno(err, _("cannot open '%s'"), sl_printable(folder).text);
}

struct root_search {
    const struct sl_os *os;
    struct stat folder;
    struct sl_disktest_contents *contents;
};

static sl_rc record_root_if_same_device(void *ctx, const char *root, struct sl_err *err)
{
    struct root_search *s = ctx;
    const struct sl_os *os = s->os;
    SL_AUTO_FD dir = { os, os->open(os->self, SL_OS_CWD, root, O_PATH | O_DIRECTORY, 0, 0) };
    struct stat st;

    (void)err;
    if (s->contents->is_root || dir.fd < 0 || os->fstat(os->self, dir.fd, &st) != 0 ||
        st.st_dev != s->folder.st_dev)
        return SL_OK;
    s->contents->plugged = true;
    s->contents->is_root = st.st_ino == s->folder.st_ino;
    (void)snprintf(s->contents->root, sizeof s->contents->root, "%s", root);
    return SL_OK;
}

static sl_rc survey_files(struct sl *sl, struct sl_disktest_contents *contents, struct sl_err *err)
{
    SL_AUTO_FREE(card) *card = NULL;
    SL_AUTO_FREE(card_walk) *walk = NULL;
    SL_AUTO_FREE(camera_scan) *camera = NULL;
    struct sl_camera_report report;
    struct sl_card_item item;
    bool more = false, has_files = false;

    SL_TRY(sl_card_open(sl->os, contents->root, &card, err));
    SL_TRY(sl_camera_scan_new(&camera, err));
    SL_TRY(sl_card_walk_new(card, &walk, err));
    sl_card_walk_skip_denied(walk);
    SL_TRY(sl_card_walk_next(walk, &item, &more, err));
    for (unsigned seen = 0; more && seen < ITEMS_MAX; seen++) {
        sl_camera_scan_add_item(camera, &item);
        has_files |= item.type != SL_CARD_FOLDER && !item.is_os_file;
        if (item.stamp.size > contents->largest_bytes) {
            contents->largest_bytes = item.stamp.size;
            memcpy(contents->largest, item.path, item.path_bytes + 1);
        }
        SL_TRY(sl_check_cancelled(sl, err));
        SL_TRY(sl_card_walk_next(walk, &item, &more, err));
    }
    sl_camera_make_report(camera, &report);
    contents->has_footage =
        strcmp(report.id, "unknown") != 0 ||
        (report.clips > 0 && sl_camera_is_card_root(sl->os, sl_card_fd(card), true) != 0);

    /* Used space that belongs to no file may be a clip that the camera did not finish, so such a
     * disk does not count as empty. */
    struct sl_card_totals totals;
    sl_card_walk_get_summary(walk, NULL, &totals);
    contents->empty =
        !more && !has_files && sl_card_find_unread_data(card, &totals).kind == SL_UNREAD_NONE;
    return SL_OK;
}

sl_rc sl_disktest_scan_contents(struct sl *sl, const char *folder, int fd,
                                struct sl_disktest_contents *ret, struct sl_err *err)
{
    struct root_search search = { .os = sl->os, .contents = ret };

    *ret = (struct sl_disktest_contents){ 0 };
    if (sl->os->fstat(sl->os->self, fd, &search.folder) != 0)
        return sl_fail_errno(err, _("cannot open '%s'"), sl_printable(folder).text);
    (void)snprintf(ret->root, sizeof ret->root, "%s", folder);
    SL_TRY(sl_plugged_folders(sl, record_root_if_same_device, &search, err));
    SL_TRY(survey_files(sl, ret, err));
    ret->has_footage |= sl_card_folder_might_be_on_card(sl->os, fd);
    return SL_OK;
}
