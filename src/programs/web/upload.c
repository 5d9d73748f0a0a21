/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Receives the files that a job reads, such as an edit. A request is small, so a window sends them
 * in pieces before it asks for the job. They are then written to the runtime folder,
 * or to the command's standard input if they may hold credentials.
 */
#include <stdio.h>

#include "web/internal.h"

#define UPLOAD_NAME_TEXT (WEB_NAME_TEXT + 12u)
#define PIPE_PIECE       4096u /* a pipe that is ready takes this much without blocking */
#define PIECES_AT_ONCE   512u  /* the latch is held meanwhile */

static void upload_name(const struct web_run *r, unsigned index, char ret[UPLOAD_NAME_TEXT])
{
    char name[WEB_NAME_TEXT];

    web_run_name(r, name);
    (void)snprintf(ret, UPLOAD_NAME_TEXT, "%s.%u", name, index);
}

unsigned web_upload(const struct web_asked *a)
{
    struct sl_buf *upload = &a->window->upload;
    int64_t from = 0;

    if (sl_json_get_int(a->fields, "from", 0, WEB_UPLOAD_MAX, &from, NULL) != SL_OK)
        return 400;
    if (from == 0) {
        sl_buf_clear(upload);
        *upload = sl_buf_upto(WEB_UPLOAD_MAX);
    }
    if ((size_t)from != upload->len)
        return 409;
    return sl_buf_put(upload, a->input, NULL) == SL_OK ? 200 : 413;
}

bool web_upload_take(const struct web_asked *a, struct web_run *r)
{
    const struct sl_json *sizes = NULL;

    if (!sl_json_has(a->fields, "upload"))
        return true;
    const bool piped = (r->errand->is & WEB_PIPED) != 0;
    const struct sl_view all = sl_buf_view(&a->window->upload);
    r->piped = a->window->upload; /* the run wipes it, also if it is refused */
    a->window->upload = sl_buf_upto(0);
    if (sl_json_get_array(a->fields, "upload", WEB_UPLOADS_MAX, &sizes, NULL) != SL_OK)
        return false;
    size_t used = 0;
    for (unsigned i = 0; i < sl_json_count(sizes); i++) {
        char name[UPLOAD_NAME_TEXT];
        int64_t size = 0;
        if (sl_json_item_int(sizes, i, 0, (int64_t)(all.len - used), "upload", &size, NULL) !=
            SL_OK)
            return false;
        const struct sl_view file = { size > 0 ? all.at + used : NULL, (size_t)size };
        used += file.len;
        if (piped)
            continue;
        upload_name(r, r->uploads++, name);
        if (web_place_write(a->web->place, name, file, NULL) != SL_OK)
            return false;
    }
    if (!piped)
        sl_buf_clear(&r->piped);
    return used == all.len;
}

void web_upload_feed(const struct web *w, struct web_run *r)
{
    for (unsigned i = 0; r->piped_sent < r->piped.len; i++) {
        size_t left = r->piped.len - r->piped_sent, piece = left < PIPE_PIECE ? left : PIPE_PIECE;
        if (i == PIECES_AT_ONCE || w->os->ready(w->os->self, r->child.is.in, true, 1) != 1)
            return;
        if (sl_os_write_all(w->os, r->child.is.in, r->piped.at + r->piped_sent, piece) < 0)
            break; /* the command has ended, and its answer says why */
        r->piped_sent += piece;
    }
    sl_buf_clear(&r->piped);
    if ((r->errand->is & WEB_GUIDED) == 0)
        sl_child_close_in(&r->child);
}

void web_upload_remove(const struct web *w, struct web_run *r)
{
    char name[UPLOAD_NAME_TEXT];

    sl_buf_clear(&r->piped);
    for (unsigned i = 0; i < r->uploads; i++) {
        upload_name(r, i, name);
        web_place_remove(w->place, name);
    }
}
