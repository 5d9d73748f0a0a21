/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads a ustar archive as a stream, and passes each file to callbacks.
 */
#include "testimony/tar_reader.h"

#include <string.h>

#include "base/limits.h"
#include "base/message.h"

#define CHECKSUM_OFFSET  148u
#define CHECKSUM_BYTES   8u
#define MODE_OWNER_BYTES 24u /* The mode, user id and group id are between the name and the size. */

struct tar_header {
    char name[SL_TAR_NAME_TEXT];
    uint64_t bytes;
    bool is_file;
};

/* The field has optional leading spaces and octal digits, and may end with a space or a zero
 * byte. */
static bool parse_octal_field(struct sl_view in, uint64_t *ret)
{
    size_t i = 0, digits = 0;

    *ret = 0;
    while (i < in.len && in.at[i] == ' ')
        i++;
    for (; i < in.len && in.at[i] >= '0' && in.at[i] <= '7'; i++, digits++)
        *ret = *ret << 3 | (uint64_t)(in.at[i] - '0');
    return digits > 0 && (i == in.len || in.at[i] == ' ' || in.at[i] == '\0');
}

/* The checksum is the sum of all header bytes, with the checksum field itself counted as spaces. */
static uint64_t compute_header_checksum(struct sl_view block)
{
    uint64_t sum = (uint64_t)CHECKSUM_BYTES * ' ';

    for (size_t i = 0; i < block.len; i++)
        if (i < CHECKSUM_OFFSET || i >= CHECKSUM_OFFSET + CHECKSUM_BYTES)
            sum += block.at[i];
    return sum;
}

static sl_rc parse_tar_header(struct sl_view block, struct tar_header *ret, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(block);
    struct tar_header header = { 0 };
    uint64_t sum = 0;

    sl_cur_copy(&c, (uint8_t *)header.name, SL_TAR_NAME_TEXT - 1);
    (void)sl_cur_take(&c, MODE_OWNER_BYTES);
    bool valid = parse_octal_field(sl_cur_take(&c, 12), &header.bytes);
    (void)sl_cur_take(&c, 12); /* Skip the modification time. */
    valid &= parse_octal_field(sl_cur_take(&c, CHECKSUM_BYTES), &sum) &&
             sum == compute_header_checksum(block);
    uint8_t type = sl_cur_u8(&c);
    if (c.failed || !valid || header.bytes > SL_FILE_BYTES_MAX)
        return sl_fail(
            err, SL_E_BROKEN,
            _("this encrypted file is not a testimony: it does not contain a tar archive"));
    header.is_file = type == '0' || type == '\0';
    *ret = header;
    return SL_OK;
}

static bool is_zero_block(const uint8_t block[SL_TAR_BLOCK])
{
    for (size_t i = 0; i < SL_TAR_BLOCK; i++)
        if (block[i] != 0)
            return false;
    return true;
}

static sl_rc consume_header_block(struct sl_tar_reader *reader, struct sl_err *err)
{
    struct tar_header header;

    reader->header_len = 0;
    reader->ended = is_zero_block(reader->header);
    if (reader->ended)
        return SL_OK;
    SL_TRY(
        parse_tar_header((struct sl_view){ reader->header, sizeof reader->header }, &header, err));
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
