/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Serves a clip from `safelight mount`, or a file that a run has written. A video player or a link
 * cannot send the window's key, so it gets a ticket: a random token for one file, which expires
 * when its run or its session ends.
 */
#include <fcntl.h>
#include <inttypes.h>
#include <linux/openat2.h>
#include <stdio.h>
#include <string.h>

#include "web/internal.h"

#define RANGE_PREFIX "bytes="

bool sl_web_parse_http_range(struct sl_view text, uint64_t size, uint64_t *from, uint64_t *count)
{
    struct sl_cur c = sl_cur_over(text);

    if (!sl_view_is(sl_cur_take(&c, strlen(RANGE_PREFIX)), RANGE_PREFIX) || size == 0)
        return false;
    struct sl_view last_text = sl_cur_take(&c, c.left);
    if (last_text.len < 2 || memchr(last_text.at, '-', last_text.len) == NULL)
        return false;
    struct sl_view first_text = sl_view_until(&last_text, '-');
    uint64_t first = first_text.len > 0 ? sl_view_number(first_text) : 0;
    uint64_t last = last_text.len > 0 ? sl_view_number(last_text) : size - 1;
    if (first >= size || last == UINT64_MAX || first > last || (first_text.len == 0 && last == 0))
        return false;
    if (first_text.len == 0) /* The form "bytes=-N" asks for the last N bytes. */
        first = last < size ? size - last : 0;
    if (first_text.len == 0 || last >= size)
        last = size - 1;
    *from = first;
    *count = last - first + 1;
    return true;
}

static int open_file_in_runtime_dir(const struct web_server *server, const char *path,
                                    struct stat *ret)
{
    const struct sl_os *os = server->os;
    SL_AUTO_FD f = { os, os->open(os->self, server->runtime->dir.fd, path, O_RDONLY, 0,
                                  RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS) };
    int fd = f.fd;

    if (fd < 0 || os->fstat(os->self, fd, ret) != 0 || !S_ISREG(ret->st_mode))
        return -1;
    f.fd = -1;
    return fd;
}

static bool is_mounted(const struct web_server *server, const char *name)
{
    struct stat parent, folder;

    return server->os->fstat(server->os->self, server->runtime->dir.fd, &parent) == 0 &&
           server->os->fstatat(server->os->self, server->runtime->dir.fd, name, &folder) == 0 &&
           parent.st_dev != folder.st_dev;
}

/* Returns HTTP 202 if the mount is not ready yet, and 410 if its run has ended; the run's result
 * then gives the reason. */
unsigned web_handle_issue_file_access_ticket(const struct web_request *request)
{
    struct web_server *server = request->server;
    struct web_ticket ticket = { 0 };
    char name[WEB_NAME_TEXT] = "", path[SL_PATH_MAX + 1] = "";
    struct stat st;

    sl_spinlock_lock(server->os, &server->spinlock);
    const struct web_run *run = web_run_find_requested(request);
    bool is_mount = run != NULL && (run->job->flags & WEB_MOUNT) != 0 && !run->ended;
    if (is_mount || (run != NULL && (run->job->flags & WEB_PAGE) != 0)) {
        ticket.run_id = run->id;
        web_run_temp_file_name(run, name);
    }
    sl_spinlock_unlock(&server->spinlock);
    if (ticket.run_id == 0)
        return 410;
    if (is_mount &&
        (!web_decode_base64_field(request->fields, "path", path) || !web_path_has_no_dotdot(path)))
        return 400;
    if (is_mount && !is_mounted(server, name))
        return 202;
    (void)snprintf(ticket.path, sizeof ticket.path, "%s%s%s", name, is_mount ? "/" : "", path);
    SL_AUTO_FD file = { server->os, open_file_in_runtime_dir(server, ticket.path, &st) };
    if (file.fd < 0)
        return 404;
    web_token_generate(ticket.token);
    sl_json_put_string(request->writer, "ticket", ticket.token);
    sl_spinlock_lock(server->os, &server->spinlock);
    bool still_visible = web_run_find_requested(request) != NULL;
    if (still_visible)
        server->tickets[server->tickets_issued++ % WEB_TICKETS_MAX] = ticket;
    sl_spinlock_unlock(&server->spinlock);
    return still_visible ? 200 : 410;
}

/* A file from a card is always served as video, whatever it contains, so that no browser executes
 * it. Our own pages include their own Content Security Policy. */
unsigned web_open_file_for_ticket(struct web_server *server, struct sl_view ticket,
                                  struct sl_view range, struct web_clip *ret,
                                  struct sl_httpd_reply *reply)
{
    struct web_ticket found = { 0 };
    struct stat st;

    sl_spinlock_lock(server->os, &server->spinlock);
    for (const struct web_ticket *t = server->tickets; t < server->tickets + WEB_TICKETS_MAX; t++)
        if (web_token_matches(ticket, t->token))
            found = *t;
    sl_spinlock_unlock(&server->spinlock);
    ret->file = (struct sl_fd){ server->os, found.run_id != 0
                                                ? open_file_in_runtime_dir(server, found.path, &st)
                                                : -1 };
    if (found.run_id == 0 || ret->file.fd < 0)
        return 404;
    uint64_t size = (uint64_t)st.st_size, count = size;
    if (range.len > 0 && !sl_web_parse_http_range(range, size, &ret->offset, &count)) {
        (void)snprintf(reply->range, sizeof reply->range, "bytes */%" PRIu64, size);
        return 416;
    }
    bool is_page = strchr(found.path, '/') == NULL;
    reply->content_type = is_page ? "text/html; charset=utf-8" : "video/mp4";
    reply->policy = is_page ? "frame-ancestors 'none'" : NULL;
    reply->is_streamed = reply->accepts_ranges = true;
    reply->stream_bytes = count;
    if (range.len == 0)
        return 200;
    (void)snprintf(reply->range, sizeof reply->range, "bytes %" PRIu64 "-%" PRIu64 "/%" PRIu64,
                   ret->offset, ret->offset + count - 1, size);
    return 206;
}
