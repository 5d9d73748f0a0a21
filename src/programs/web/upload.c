/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Receives the files that a job reads, such as an edit. A request is small, so a window sends them
 * in pieces before it asks for the job. They are then written to the runtime folder, in memory.
 */
#include <stdio.h>

#include "web/internal.h"

#define UPLOAD_NAME_TEXT (WEB_NAME_TEXT + 12u)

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
    SL_AUTO_CLEAR(buf) all = a->window->upload;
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
        upload_name(r, r->uploads++, name);
        if (web_place_write(a->web->place, name, file, NULL) != SL_OK)
            return false;
        used += file.len;
    }
    return used == all.len;
}

void web_upload_remove(const struct web *w, const struct web_run *r)
{
    char name[UPLOAD_NAME_TEXT];

    for (unsigned i = 0; i < r->uploads; i++) {
        upload_name(r, i, name);
        web_place_remove(w->place, name);
    }
}
