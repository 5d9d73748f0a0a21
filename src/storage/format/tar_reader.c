/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads a tar archive as a stream, and passes each member to callbacks.
 */
#include "format/tar_reader.h"

#include <stdio.h>
#include <string.h>

#include "base/fields.h"
#include "base/message.h"

static sl_rc fail_invalid(struct sl_err *err)
{
    return sl_fail_as(err, SL_E_BROKEN, SL_TAG("archive-invalid"),
                      _("the encrypted file does not contain a whole and valid tar archive"));
}

static bool is_all_zeros(struct sl_view in)
{
    for (size_t i = 0; i < in.len; i++)
        if (in.at[i] != 0)
            return false;
    return true;
}

/* ---- extra headers, which describe the next member ---- */

static bool set_next_path(struct sl_tar_reader *reader, struct sl_view path)
{
    if (path.len >= sizeof reader->next.path || memchr(path.at, 0, path.len) != NULL)
        return false;
    memcpy(reader->next.path, path.at, path.len);
    reader->next.path[path.len] = '\0';
    return true;
}

static bool apply_pax_record(struct sl_tar_reader *reader, struct sl_view record)
{
    if (sl_field_skip_prefix(&record, "path="))
        return set_next_path(reader, record);
    if (sl_field_skip_prefix(&record, "size=")) {
        reader->next.has_bytes = true;
        reader->next.bytes = sl_view_number(record);
    } else if (sl_field_skip_prefix(&record, "mtime=")) {
        /* A time before 1970 is no number here, and the header's own time is used. */
        const uint64_t seconds = sl_view_number(sl_view_until(&record, '.'));
        reader->next.has_mtime = seconds <= INT64_MAX;
        reader->next.mtime_s = reader->next.has_mtime ? (int64_t)seconds : 0;
    } else if (sl_field_has_prefix(record, "GNU.sparse.")) {
        reader->next.is_sparse = true; /* Its content in the archive is not that of the file. */
    }
    return true;
}

/* Each record is "LENGTH KEY=VALUE\n", where LENGTH counts the whole record. */
static bool apply_pax_header(struct sl_tar_reader *reader)
{
    struct sl_cur c = sl_cur_over((struct sl_view){ reader->extra, reader->extra_len });

    while (c.left > 0) {
        struct sl_view rest = { c.at, c.left };
        const struct sl_view digits = sl_view_until(&rest, ' ');
        const uint64_t len = sl_view_number(digits);
        if (len > c.left || len < digits.len + 2)
            return false;
        (void)sl_cur_take(&c, digits.len + 1);
        if (!apply_pax_record(reader, sl_cur_take(&c, (size_t)len - digits.len - 2)) ||
            sl_cur_u8(&c) != '\n')
            return false;
    }
    return true;
}

/* ---- members ---- */

static bool is_read_extra_header(enum sl_tar_type type)
{
    return type == SL_TAR_PAX || type == SL_TAR_LONG_NAME;
}

static sl_rc end_content(struct sl_tar_reader *reader, struct sl_err *err)
{
    struct sl_view name = { reader->extra, reader->extra_len };

    if (reader->type == SL_TAR_FILE)
        return reader->sink.end(reader->sink.ctx, err);
    if ((reader->type == SL_TAR_PAX && !apply_pax_header(reader)) ||
        (reader->type == SL_TAR_LONG_NAME && !set_next_path(reader, sl_view_until(&name, '\0'))))
        return fail_invalid(err);
    return SL_OK;
}

static sl_rc begin_member(struct sl_tar_reader *reader, const struct sl_tar_header *header,
                          struct sl_err *err)
{
    char *path = reader->next.path;

    if (path[0] == '\0')
        (void)snprintf(path, sizeof reader->next.path, "%s%s%s", header->prefix,
                       header->prefix[0] != '\0' ? "/" : "", header->name);
    for (size_t len = strlen(path); len > 1 && path[len - 1] == '/'; len--)
        path[len - 1] = '\0';
    while (strncmp(path, "./", 2) == 0)
        path += 2;
    if (reader->next.is_sparse)
        reader->type = SL_TAR_OTHER;
    const struct sl_tar_member member = {
        .path = path,
        .type = reader->type,
        .mode = header->mode,
        .mtime_s = reader->next.has_mtime ? reader->next.mtime_s : header->mtime_s,
        .bytes = reader->content_left,
        .offset = reader->offset,
    };
    SL_TRY(reader->sink.begin(reader->sink.ctx, &member, err));
    reader->next.is_announced = reader->next.has_bytes = false;
    reader->next.has_mtime = reader->next.is_sparse = false;
    reader->next.path[0] = '\0';
    return SL_OK;
}

static sl_rc consume_header_block(struct sl_tar_reader *reader, struct sl_err *err)
{
    const struct sl_view block = { reader->header, sizeof reader->header };
    struct sl_tar_header header;

    reader->header_len = reader->extra_len = 0;
    reader->ended = is_all_zeros(block);
    if (reader->ended)
        return SL_OK;
    if (!sl_tar_header_decode(block, &header))
        return fail_invalid(err);
    const bool is_extra = is_read_extra_header(header.type);
    const bool is_member = !is_extra && header.type != SL_TAR_IGNORED;
    const uint64_t bytes = is_member && reader->next.has_bytes ? reader->next.bytes : header.bytes;
    if (bytes > (is_extra ? sizeof reader->extra : SL_FILE_BYTES_MAX))
        return fail_invalid(err);
    reader->type = header.type;
    reader->content_left = bytes;
    reader->padding_left = sl_tar_padding(bytes);
    reader->next.is_announced |= is_extra;
    if (is_member)
        SL_TRY(begin_member(reader, &header, err));
    return bytes > 0 ? SL_OK : end_content(reader, err);
}

static sl_rc consume_content(struct sl_tar_reader *reader, struct sl_view chunk, struct sl_err *err)
{
    reader->content_left -= chunk.len;
    if (reader->type == SL_TAR_FILE)
        SL_TRY(reader->sink.put(reader->sink.ctx, chunk, err));
    if (is_read_extra_header(reader->type)) {
        memcpy(reader->extra + reader->extra_len, chunk.at, chunk.len);
        reader->extra_len += chunk.len;
    }
    return reader->content_left > 0 ? SL_OK : end_content(reader, err);
}

static struct sl_view take(struct sl_tar_reader *reader, struct sl_view *in, uint64_t max_len)
{
    struct sl_view chunk = { in->at, in->len < max_len ? in->len : (size_t)max_len };

    *in = (struct sl_view){ in->at + chunk.len, in->len - chunk.len };
    reader->offset += chunk.len;
    return chunk;
}

sl_rc sl_tar_reader_put(struct sl_tar_reader *reader, struct sl_view in, struct sl_err *err)
{
    while (in.len > 0 && !reader->ended) {
        if (reader->content_left > 0) {
            SL_TRY(consume_content(reader, take(reader, &in, reader->content_left), err));
        } else if (reader->padding_left > 0) {
            reader->padding_left -= take(reader, &in, reader->padding_left).len;
        } else {
            struct sl_view chunk = take(reader, &in, SL_TAR_BLOCK - reader->header_len);
            memcpy(reader->header + reader->header_len, chunk.at, chunk.len);
            reader->header_len += chunk.len;
            if (reader->header_len == SL_TAR_BLOCK)
                SL_TRY(consume_header_block(reader, err));
        }
    }
    /* A second archive after the end of the first would otherwise be left out in silence. */
    return is_all_zeros(in) ? SL_OK : fail_invalid(err);
}

sl_rc sl_tar_reader_finish(const struct sl_tar_reader *reader, struct sl_err *err)
{
    return reader->header_len > 0 || reader->content_left > 0 || reader->next.is_announced ||
                   (reader->needs_end_mark && !reader->ended)
               ? fail_invalid(err)
               : SL_OK;
}
