/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight split --batch. The library of the window and the app needs a few kilobytes from each of
 * thousands of clips, also where no mount exists. One run serves them all, so the key is unlocked
 * only once.
 */
#include "cli/split_batch.h"

#include <stdlib.h>

#include "base/base64.h"
#include "base/message.h"
#include "cli/message_json.h"
#include "cli/question.h"

#define READ_MAX    (1u << 20)
#define NAMES_MAX   1000u
#define REPLY_MAX   (4u << 20)
#define CACHE_BYTES (4u << 20) /* Few bytes are read twice. */

struct folder_page {
    struct sl_json_writer *writer;
    struct sl_tree_item folder;
    sl_rc rc;
    struct sl_err *err;
    unsigned count;
    uint64_t next;
};

static bool write_entry(void *ctx, uint64_t position, const struct sl_tree_item *entry)
{
    struct folder_page *page = ctx;
    struct sl_tree_clip clip = { 0 };

    if (!entry->folder)
        page->rc = sl_tree_describe_clip(page->folder.name, entry->name, &clip, page->err);
    if (page->rc != SL_OK)
        return false;
    sl_json_begin_object(page->writer, NULL);
    sl_json_put_u64(page->writer, "id", entry->id);
    sl_json_put_string(page->writer, "type", entry->folder ? "folder" : "file");
    sl_cli_json_name(page->writer, "name", "name64", entry->name);
    sl_json_put_u64(page->writer, "bytes", entry->bytes);
    sl_json_put_i64(page->writer, "mtime_s", entry->mtime_s);
    if (clip.key[0] != '\0') {
        sl_cli_json_name(page->writer, "clip", "clip64", clip.key);
        sl_json_put_u64(page->writer, "part", clip.part);
        sl_json_put_bool(page->writer, "proxy", clip.is_proxy);
    }
    sl_json_end(page->writer);
    page->next = position + 1;
    return ++page->count < NAMES_MAX;
}

static sl_rc list_folder(struct sl_tree *reader, uint64_t folder, uint64_t from,
                         struct sl_json_writer *writer, struct sl_err *err)
{
    struct folder_page page = { .writer = writer, .err = err };

    SL_TRY(sl_tree_get_item(reader, folder, &page.folder, err));
    sl_json_begin_array(writer, "entries");
    sl_rc rc = sl_tree_list_folder(reader, folder, from, write_entry, &page, err);
    sl_json_end(writer);
    if (page.count == NAMES_MAX)
        sl_json_put_u64(writer, "next", page.next);
    return rc != SL_OK ? rc : page.rc;
}

static sl_rc read_range(struct sl_tree *reader, uint64_t file, uint64_t from, size_t count,
                        struct sl_json_writer *writer, struct sl_err *err)
{
    uint8_t *data = calloc(1, count + SL_BASE64_PADDED_LEN(count) + 1);
    size_t got = 0;

    SL_TRY(sl_check_alloc(data, err));
    sl_rc rc = sl_tree_read_file(reader, file, NULL, from, count, data, &got, err);
    if (rc == SL_OK) {
        char *text = (char *)data + count;
        (void)sl_base64_encode_padded((struct sl_view){ data, got }, text);
        sl_json_put_string(writer, "data", text);
    }
    free(data);
    return rc;
}

static sl_rc run_request(struct sl_tree *reader, struct sl_view request,
                         struct sl_json_writer *writer, struct sl_err *err)
{
    const struct sl_view action = sl_view_until(&request, ' ');
    const uint64_t id = sl_view_number(sl_view_until(&request, ' '));
    const uint64_t from = sl_view_number(sl_view_until(&request, ' '));
    const uint64_t count = sl_view_number(request);
    const bool has_position = id <= INT64_MAX && from <= INT64_MAX;

    if (has_position && sl_view_is(action, "list") && request.len == 0)
        return list_folder(reader, id, from, writer, err);
    if (has_position && sl_view_is(action, "read") && count > 0 && count <= READ_MAX)
        return read_range(reader, id, from, (size_t)count, writer, err);
    return sl_fail(err, SL_E_USAGE, _("missing arguments: expected %s"),
                   "list ID FROM | read ID FROM COUNT");
}

static sl_rc reply_to_request(struct sl_cli *c, struct sl_tree *reader, const char *request,
                              struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) line = sl_buf_upto(REPLY_MAX);
    struct sl_json_writer writer = sl_json_writer_new(&line, err);
    struct sl_err cause = { 0 };

    sl_json_begin_object(&writer, NULL);
    sl_rc rc = run_request(reader, sl_view_of(request), &writer, &cause);
    sl_json_put_i64(&writer, "exit", sl_cli_exit_code(rc));
    if (rc != SL_OK) {
        sl_cli_json_message(&writer, "error", cause.text);
        sl_cli_message_put(&writer, "error_message", cause.text, &cause.meaning);
    }
    sl_json_end(&writer);
    SL_TRY(sl_json_finish(&writer));
    sl_cli_write_stdout(&c->out, sl_buf_view(&line));
    return sl_cli_flush(&c->out, err);
}

static sl_rc serve_requests(struct sl_cli *c, struct sl_tree *reader, struct sl_err *err)
{
    char request[SL_CLI_ANSWER_BYTES];

    for (;;) {
        SL_TRY(sl_cli_read_line(c, request, err));
        if (request[0] == '\0')
            return SL_OK;
        SL_TRY(reply_to_request(c, reader, request, err));
    }
}

sl_rc sl_cli_split_batch(struct sl_cli *c, struct sl_err *err)
{
    const struct sl_tree_job job = { .at = c->at, .cache_bytes = CACHE_BYTES };
    struct sl_tree *reader = NULL;

    SL_TRY(sl_tree_open(c->sl, &job, &reader, err));
    sl_rc rc = serve_requests(c, reader, err);
    sl_tree_close(reader);
    return rc;
}
