/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Receives the files that a job reads, such as an edit. A request is small, so a window sends them
 * in pieces before it asks for the job. They are then written to the runtime folder,
 * or to the command's standard input if they may hold credentials.
 */
#include <stdio.h>

#include "web/internal.h"

#define UPLOAD_NAME_TEXT (WEB_NAME_TEXT + 12u)
/* A pipe that is ready accepts this many bytes without blocking. */
#define PIPE_CHUNK_BYTES 4096u
/* The spinlock is held during the writes, so their number is limited. */
#define CHUNKS_PER_POLL  512u

static void format_upload_name(const struct web_run *run, unsigned index,
                               char ret[UPLOAD_NAME_TEXT])
{
    char name[WEB_NAME_TEXT];

    web_run_temp_file_name(run, name);
    (void)snprintf(ret, UPLOAD_NAME_TEXT, "%s.%u", name, index);
}

unsigned web_receive_upload_chunk(const struct web_request *request)
{
    struct sl_buf *upload = &request->window->upload;
    int64_t offset = 0;

    if (sl_json_get_int(request->fields, "from", 0, WEB_UPLOAD_MAX, &offset, NULL) != SL_OK)
        return 400;
    if (offset == 0) {
        sl_buf_clear(upload);
        *upload = sl_buf_upto(WEB_UPLOAD_MAX);
    }
    if ((size_t)offset != upload->len)
        return 409;
    return sl_buf_put(upload, request->input, NULL) == SL_OK ? 200 : 413;
}

bool web_upload_move_to_run(const struct web_request *request, struct web_run *run)
{
    const struct sl_json *sizes = NULL;

    if (!sl_json_has_field(request->fields, "upload"))
        return true;
    const bool piped = (run->job->flags & WEB_PIPED) != 0;
    const struct sl_view data = sl_buf_view(&request->window->upload);
    /* The run now owns the buffer, and wipes it even if the request is refused. */
    run->piped_upload = request->window->upload;
    request->window->upload = sl_buf_upto(0);
    if (sl_json_get_array(request->fields, "upload", WEB_UPLOADS_MAX, &sizes, NULL) != SL_OK)
        return false;
    size_t used = 0;
    for (unsigned i = 0; i < sl_json_array_length(sizes); i++) {
        char name[UPLOAD_NAME_TEXT];
        int64_t size = 0;
        if (sl_json_array_get_int(sizes, i, 0, (int64_t)(data.len - used), "upload", &size, NULL) !=
            SL_OK)
            return false;
        const struct sl_view file = { size > 0 ? data.at + used : NULL, (size_t)size };
        used += file.len;
        if (piped)
            continue;
        format_upload_name(run, run->upload_count++, name);
        if (web_runtime_write_file(request->server->runtime, name, file, NULL) != SL_OK)
            return false;
    }
    if (!piped)
        sl_buf_clear(&run->piped_upload);
    return used == data.len;
}

void web_upload_feed_stdin(const struct web_server *server, struct web_run *run)
{
    for (unsigned i = 0; run->piped_sent < run->piped_upload.len; i++) {
        size_t left = run->piped_upload.len - run->piped_sent,
               chunk = left < PIPE_CHUNK_BYTES ? left : PIPE_CHUNK_BYTES;
        if (i == CHUNKS_PER_POLL ||
            server->os->wait_ready(server->os->self, run->child.process.stdin_fd, true, 1) != 1)
            return;
        if (sl_os_write_all(server->os, run->child.process.stdin_fd,
                            run->piped_upload.at + run->piped_sent, chunk) < 0)
            break; /* The command has exited, and its result gives the reason. */
        run->piped_sent += chunk;
    }
    sl_buf_clear(&run->piped_upload);
    if ((run->job->flags & (WEB_GUIDED | WEB_STREAM)) == 0)
        sl_child_close_stdin(&run->child);
}

void web_upload_remove(const struct web_server *server, struct web_run *run)
{
    char name[UPLOAD_NAME_TEXT];

    sl_buf_clear(&run->piped_upload);
    for (unsigned i = 0; i < run->upload_count; i++) {
        format_upload_name(run, i, name);
        web_runtime_remove_item(server->runtime, name);
    }
}
