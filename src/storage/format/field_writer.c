/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes binary layouts field by field, and provides the checks that all decoders share: magic,
 * version, reserved bytes, end of input and text fields.
 */
#include "format/field_writer.h"

#include <assert.h>
#include <string.h>

#include "base/message.h"
#include "base/utf8.h"

#define ZEROS_MAX 64u

struct sl_writer sl_writer_to(struct sl_buf *out, struct sl_err *err)
{
    return (struct sl_writer){ .out = out, .err = err, .begin = out->len };
}

void sl_writer_bytes(struct sl_writer *writer, const void *at, size_t len)
{
    if (writer->rc == SL_OK)
        writer->rc = sl_buf_put(writer->out, (struct sl_view){ at, len }, writer->err);
}

void sl_writer_view(struct sl_writer *writer, struct sl_view in)
{
    sl_writer_bytes(writer, in.at, in.len);
}

void sl_writer_with_length(struct sl_writer *writer, struct sl_view in)
{
    sl_writer_u16(writer, (uint16_t)in.len);
    sl_writer_view(writer, in);
}

void sl_writer_zeros(struct sl_writer *writer, size_t len)
{
    static const uint8_t zeros[ZEROS_MAX];

    assert(len <= sizeof zeros);
    sl_writer_bytes(writer, zeros, len);
}

static void write_little_endian(struct sl_writer *writer, uint64_t value, size_t width)
{
    uint8_t bytes[8];

    for (size_t i = 0; i < width; i++)
        bytes[i] = (uint8_t)(value >> (8 * i));
    sl_writer_bytes(writer, bytes, width);
}

void sl_writer_u8(struct sl_writer *writer, uint8_t value)
{
    write_little_endian(writer, value, 1);
}

void sl_writer_u16(struct sl_writer *writer, uint16_t value)
{
    write_little_endian(writer, value, 2);
}

void sl_writer_u32(struct sl_writer *writer, uint32_t value)
{
    write_little_endian(writer, value, 4);
}

void sl_writer_u64(struct sl_writer *writer, uint64_t value)
{
    write_little_endian(writer, value, 8);
}

sl_rc sl_writer_finish(struct sl_writer *writer)
{
    if (writer->rc != SL_OK)
        writer->out->len = writer->begin;
    return writer->rc;
}

struct sl_buf sl_buf_fixed(uint8_t *at, size_t len)
{
    return (struct sl_buf){ .at = at, .cap = len, .limit = len };
}

void sl_writer_versioned_magic(struct sl_writer *writer, const char *magic, uint32_t version)
{
    sl_writer_bytes(writer, magic, SL_MAGIC_BYTES);
    sl_writer_u32(writer, version);
}

/* Writes the magic, followed by SL_FORMAT_VERSION. */
void sl_writer_magic(struct sl_writer *writer, const char *magic)
{
    sl_writer_versioned_magic(writer, magic, SL_FORMAT_VERSION);
}

sl_rc sl_field_read_magic_upto(struct sl_cur *c, const char *magic, uint32_t newest,
                               const char *what, uint32_t *version, struct sl_err *err)
{
    uint8_t found[SL_MAGIC_BYTES];

    sl_cur_copy(c, found, sizeof found);
    *version = sl_cur_u32(c);
    /* Data that does not begin with the expected magic bytes is refused (FORMAT-2). */
    if (c->failed || memcmp(found, magic, sizeof found) != 0)
        return sl_fail(
            err, SL_E_BROKEN,
            _("%s is damaged or of another kind: it does not begin with the expected header"),
            what);
    /* An unknown version is refused before any other field is checked, and the message names it
     * (FORMAT-3). */
    if (*version > newest)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("newer-version"),
                          _("%s is from a newer Safelight (format version %u)\n"
                            "  update Safelight, and try again"),
                          what, *version);
    if (*version == 0)
        return sl_fail(err, SL_E_BROKEN, _("%s is damaged: it has format version 0"), what);
    return SL_OK;
}

sl_rc sl_field_read_magic(struct sl_cur *c, const char *magic, const char *what, struct sl_err *err)
{
    uint32_t version = 0;

    return sl_field_read_magic_upto(c, magic, SL_FORMAT_VERSION, what, &version, err);
}

sl_rc sl_field_read_zeros(struct sl_cur *c, size_t len, const char *what, struct sl_err *err)
{
    if (!sl_view_is_all_zero(sl_cur_take(c, len)))
        return sl_fail(err, SL_E_BROKEN, _("%s is invalid: its reserved bytes are not zero"), what);
    return SL_OK;
}

sl_rc sl_cur_end(const struct sl_cur *c, const char *what, struct sl_err *err)
{
    if (c->failed)
        return sl_fail(err, SL_E_BROKEN, _("%s is incomplete"), what);
    if (c->left > 0)
        return sl_fail(err, SL_E_BROKEN, _("%s is invalid: it has %zu extra bytes at the end"),
                       what, c->left);
    return SL_OK;
}

bool sl_view_is_all_zero(struct sl_view in)
{
    uint64_t set_bits = 0, word = 0;
    size_t i = 0;

    /* This loop compares eight bytes at a time for speed, because most of every stored entry is
     * zero padding. */
    for (; in.len - i >= sizeof word; i += sizeof word) {
        memcpy(&word, in.at + i, sizeof word);
        set_bits |= word;
    }
    for (; i < in.len; i++)
        set_bits |= in.at[i];
    return set_bits == 0;
}

sl_rc sl_field_read_text(struct sl_cur *c, size_t len, size_t min, size_t max, char *ret,
                         const char *what, struct sl_err *err)
{
    struct sl_view in = sl_cur_take(c, len);

    if (c->failed)
        return sl_fail(err, SL_E_BROKEN, _("%s is incomplete"), what);
    if (len < min || len > max)
        return sl_fail(err, SL_E_BROKEN, _("%s has the wrong size: %zu bytes; expected %zu to %zu"),
                       what, len, min, max);
    if (!sl_utf8_is_valid(in) || (len > 0 && memchr(in.at, 0, len) != NULL))
        return sl_fail(err, SL_E_BROKEN, _("%s contains a NUL byte, or is not UTF-8"), what);
    if (len > 0)
        memcpy(ret, in.at, len);
    ret[len] = '\0';
    return SL_OK;
}
