/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Serves a clip from `safelight mount`, or a page that a run has written. A video player or a link
 * cannot send the window's key, so it gets a ticket: a random token for one file, which expires
 * when its run or its session ends.
 */
#include <fcntl.h>
#include <inttypes.h>
#include <linux/openat2.h>
#include <stdio.h>
#include <string.h>

#include "web/internal.h"

#define UNIT "bytes="

bool sl_web_range_read(struct sl_view text, uint64_t size, uint64_t *from, uint64_t *count)
{
    struct sl_cur c = sl_cur_over(text);

    if (!sl_view_is(sl_cur_take(&c, strlen(UNIT)), UNIT) || size == 0)
        return false;
    struct sl_view behind = sl_cur_take(&c, c.left);
    if (behind.len < 2 || memchr(behind.at, '-', behind.len) == NULL)
        return false;
    struct sl_view before = sl_view_until(&behind, '-');
    uint64_t first = before.len > 0 ? sl_view_number(before) : 0;
    uint64_t last = behind.len > 0 ? sl_view_number(behind) : size - 1;
    if (first >= size || last == UINT64_MAX || first > last || (before.len == 0 && last == 0))
        return false;
    if (before.len == 0) /* the last so many */
        first = last < size ? size - last : 0;
    if (before.len == 0 || last >= size)
        last = size - 1;
    *from = first;
    *count = last - first + 1;
    return true;
}

static int open_beneath(const struct web *w, const char *path, struct stat *ret)
{
    const struct sl_os *os = w->os;
    SL_AUTO_FD f = { os, os->open(os->self, w->place->dir.fd, path, O_RDONLY, 0,
                                  RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS) };
    int fd = f.fd;

    if (fd < 0 || os->fstat(os->self, fd, ret) != 0 || !S_ISREG(ret->st_mode))
        return -1;
    f.fd = -1;
    return fd;
}

static bool is_mounted(const struct web *w, const char *name)
{
    struct stat above, here;

    return w->os->fstat(w->os->self, w->place->dir.fd, &above) == 0 &&
           w->os->fstatat(w->os->self, w->place->dir.fd, name, &here) == 0 &&
           above.st_dev != here.st_dev;
}

/* 202: the mount is not there yet. 410: it has ended, and its answer says why. */
unsigned web_ticket(const struct web_asked *a)
{
    struct web *w = a->web;
    struct web_ticket t = { 0 };
    char name[WEB_NAME_TEXT] = "", path[SL_PATH_MAX + 1] = "";
    struct stat st;

    sl_latch_take(w->os, &w->latch);
    const struct web_run *r = web_run_of(a);
    bool mount = r != NULL && (r->errand->is & WEB_MOUNT) != 0 && !r->ended;
    if (mount || (r != NULL && (r->errand->is & WEB_PAGE) != 0)) {
        t.run = r->id;
        web_run_name(r, name);
    }
    sl_latch_drop(&w->latch);
    if (t.run == 0)
        return 410;
    if (mount && (!web_field(a->fields, "path", path) || !web_path_descends(path)))
        return 400;
    if (mount && !is_mounted(w, name))
        return 202;
    (void)snprintf(t.path, sizeof t.path, "%s%s%s", name, mount ? "/" : "", path);
    SL_AUTO_FD file = { w->os, open_beneath(w, t.path, &st) };
    if (file.fd < 0)
        return 404;
    web_token_draw(t.token);
    sl_json_word(a->pen, "ticket", t.token);
    sl_latch_take(w->os, &w->latch);
    bool still = web_run_of(a) != NULL;
    if (still)
        w->tickets[w->tickets_drawn++ % WEB_TICKETS_MAX] = t;
    sl_latch_drop(&w->latch);
    return still ? 200 : 410;
}

/* What comes from a card is film whatever it says of itself: no browser runs it. Our own pages
 * bring their policy along. */
unsigned web_clip_open(struct web *w, struct sl_view ticket, struct sl_view range,
                       struct web_clip *ret, struct sl_httpd_reply *r)
{
    struct web_ticket found = { 0 };
    struct stat st;

    sl_latch_take(w->os, &w->latch);
    for (const struct web_ticket *t = w->tickets; t < w->tickets + WEB_TICKETS_MAX; t++)
        if (web_token_is(ticket, t->token))
            found = *t;
    sl_latch_drop(&w->latch);
    ret->file = (struct sl_fd){ w->os, found.run != 0 ? open_beneath(w, found.path, &st) : -1 };
    if (found.run == 0 || ret->file.fd < 0)
        return 404;
    uint64_t size = (uint64_t)st.st_size, count = size;
    if (range.len > 0 && !sl_web_range_read(range, size, &ret->from, &count)) {
        (void)snprintf(r->range, sizeof r->range, "bytes */%" PRIu64, size);
        return 416;
    }
    bool page = strchr(found.path, '/') == NULL;
    r->type = page ? "text/html; charset=utf-8" : "video/mp4";
    r->policy = page ? "frame-ancestors 'none'" : NULL;
    r->streams = r->seeks = true;
    r->stream = count;
    if (range.len == 0)
        return 200;
    (void)snprintf(r->range, sizeof r->range, "bytes %" PRIu64 "-%" PRIu64 "/%" PRIu64, ret->from,
                   ret->from + count - 1, size);
    return 206;
}
