/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds out whether a disk holds footage, and so must only be read, or holds nothing, and so may be
 * pulled. Keys and kits can have any name, so every file counts as valuable.
 */
#include <safelight/plugged.h>

#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "card/camera.h"
#include "disktest/internal.h"

#define ITEMS_MAX 20000u /* a card has its first clip long before; a disk may have millions */

sl_rc sl_disk_open(const struct sl_os *os, const char *folder, struct sl_fd *ret,
                   struct sl_err *err)
{
    *ret =
        (struct sl_fd){ os, os->open(os->self, SL_OS_CWD, folder, O_RDONLY | O_DIRECTORY, 0, 0) };
    return ret->fd >= 0 ? SL_OK : sl_fail_errno(err, _("cannot open '%s'"), sl_show(folder).text);
}

struct root_search {
    const struct sl_os *os;
    struct stat folder;
    struct sl_disk_contents *contents;
};

static sl_rc match_root(void *who, const char *root, struct sl_err *err)
{
    struct root_search *s = who;
    const struct sl_os *os = s->os;
    SL_AUTO_FD dir = { os, os->open(os->self, SL_OS_CWD, root, O_PATH | O_DIRECTORY, 0, 0) };
    struct stat st;

    (void)err;
    if (s->contents->is_root || dir.fd < 0 || os->fstat(os->self, dir.fd, &st) != 0 ||
        st.st_dev != s->folder.st_dev)
        return SL_OK;
    s->contents->plugged = true;
    s->contents->is_root = st.st_ino == s->folder.st_ino;
    (void)snprintf(s->contents->top, sizeof s->contents->top, "%s", root);
    return SL_OK;
}

static sl_rc walk_names(struct sl *sl, struct sl_disk_contents *c, struct sl_err *err)
{
    SL_AUTO_FREE(card) *card = NULL;
    SL_AUTO_FREE(card_walk) *walk = NULL;
    SL_AUTO_FREE(maker) *camera = NULL;
    struct sl_maker_report report;
    struct sl_card_item item;
    bool more = false, has_files = false;

    SL_TRY(sl_card_open(sl->os, c->top, &card, err));
    SL_TRY(sl_maker_new(&camera, err));
    SL_TRY(sl_card_walk_new(card, &walk, err));
    sl_card_walk_pass_closed(walk);
    SL_TRY(sl_card_next(walk, &item, &more, err));
    for (unsigned seen = 0; more && seen < ITEMS_MAX; seen++) {
        sl_maker_see(camera, &item);
        has_files |= item.type != SL_CARD_FOLDER && !item.of_system;
        if (item.stamp.size > c->largest_bytes) {
            c->largest_bytes = item.stamp.size;
            memcpy(c->largest, item.path, item.path_bytes + 1);
        }
        SL_TRY(sl_go_on(sl, err));
        SL_TRY(sl_card_next(walk, &item, &more, err));
    }
    sl_maker_tell(camera, &report);
    c->footage = report.clips > 0 || strcmp(report.id, "unknown") != 0;

    /* Space that no file accounts for may be a clip that the camera did not finish. */
    struct sl_card_totals totals;
    sl_card_walk_now(walk, NULL, &totals);
    c->empty = !more && !has_files && sl_card_rest(card, &totals).kind == SL_CARD_ALONE;
    return SL_OK;
}

sl_rc sl_disk_contents(struct sl *sl, const char *folder, int fd, struct sl_disk_contents *ret,
                       struct sl_err *err)
{
    struct root_search search = { .os = sl->os, .contents = ret };

    *ret = (struct sl_disk_contents){ 0 };
    if (sl->os->fstat(sl->os->self, fd, &search.folder) != 0)
        return sl_fail_errno(err, _("cannot open '%s'"), sl_show(folder).text);
    (void)snprintf(ret->top, sizeof ret->top, "%s", folder);
    SL_TRY(sl_plugged_folders(sl, match_root, &search, err));
    SL_TRY(walk_names(sl, ret, err));
    ret->footage |= sl_card_is_around(sl->os, fd);
    return SL_OK;
}
