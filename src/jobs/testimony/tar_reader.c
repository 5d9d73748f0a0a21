/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads a ustar archive as a stream, and passes each file to callbacks.
 */
#include "testimony/tar_reader.h"

#include <string.h>

#include "base/limits.h"
#include "base/message.h"

static bool is_zero_block(const uint8_t block[SL_TAR_BLOCK])
{
    for (size_t i = 0; i < SL_TAR_BLOCK; i++)
        if (block[i] != 0)
            return false;
    return true;
}

static sl_rc consume_header_block(struct sl_tar_reader *reader, struct sl_err *err)
{
    struct sl_tar_header header;

    reader->header_len = 0;
    reader->ended = is_zero_block(reader->header);
    if (reader->ended)
        return SL_OK;
    if (!sl_tar_header_decode((struct sl_view){ reader->header, sizeof reader->header }, &header) ||
        header.bytes > SL_FILE_BYTES_MAX)
        return sl_fail(
            err, SL_E_BROKEN,
            _("this encrypted file is not a testimony: it does not contain a tar archive"));
    reader->content_left = header.bytes;
    reader->padding_left = (SL_TAR_BLOCK - header.bytes % SL_TAR_BLOCK) % SL_TAR_BLOCK;
    reader->in_file = header.is_file;
    if (!header.is_file)
        return SL_OK;
    SL_TRY(reader->sink.begin(reader->sink.ctx, header.name, header.bytes, err));
    reader->in_file = header.bytes > 0;
    return header.bytes > 0 ? SL_OK : reader->sink.end(reader->sink.ctx, err);
}

static struct sl_view consume_bytes(struct sl_view *in, uint64_t max_len)
{
    struct sl_view chunk = { in->at, in->len < max_len ? in->len : (size_t)max_len };

    *in = (struct sl_view){ in->at + chunk.len, in->len - chunk.len };
    return chunk;
}

sl_rc sl_tar_reader_put(struct sl_tar_reader *reader, struct sl_view in, struct sl_err *err)
{
    while (in.len > 0 && !reader->ended) {
        if (reader->content_left > 0) {
            struct sl_view chunk = consume_bytes(&in, reader->content_left);
            reader->content_left -= chunk.len;
            if (reader->in_file)
                SL_TRY(reader->sink.put(reader->sink.ctx, chunk, err));
            if (reader->in_file && reader->content_left == 0)
                SL_TRY(reader->sink.end(reader->sink.ctx, err));
        } else if (reader->padding_left > 0) {
            reader->padding_left -= consume_bytes(&in, reader->padding_left).len;
        } else {
            struct sl_view chunk = consume_bytes(&in, SL_TAR_BLOCK - reader->header_len);
            memcpy(reader->header + reader->header_len, chunk.at, chunk.len);
            reader->header_len += chunk.len;
            if (reader->header_len == SL_TAR_BLOCK)
                SL_TRY(consume_header_block(reader, err));
        }
    }
    return SL_OK;
}

sl_rc sl_tar_reader_finish(const struct sl_tar_reader *reader, struct sl_err *err)
{
    return reader->ended || (reader->header_len == 0 && reader->content_left == 0)
               ? SL_OK
               : sl_fail(
                     err, SL_E_BROKEN,
                     _("this encrypted testimony is incomplete: the archive in it ends too early"));
}
