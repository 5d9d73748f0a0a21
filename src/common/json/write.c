/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes compact, single-line JSON directly into a buffer, with fields in the given order.
 */
#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/base64.h"
#include "base/hex.h"
#include "base/message.h"
#include "base/utf8.h"
#include "json/json.h"

#define NUMBER_TEXT 24u /* enough for the longest number, "-9223372036854775808" */
/* bytes that are encoded at a time; a multiple of 3, so that Base64 pads only the last piece */
#define PIECE_BYTES 3072u

static void append_bytes(struct sl_json_writer *writer, const void *at, size_t len)
{
    if (writer->rc == SL_OK)
        writer->rc = sl_buf_put(writer->out, (struct sl_view){ at, len }, writer->err);
}

static void append_text(struct sl_json_writer *writer, const char *text)
{
    append_bytes(writer, text, strlen(text));
}

struct sl_json_writer sl_json_writer_new(struct sl_buf *out, struct sl_err *err)
{
    return (struct sl_json_writer){ .out = out, .err = err, .start_len = out->len };
}

static void begin_value(struct sl_json_writer *writer, const char *key)
{
    bool in_object = writer->depth > 0 && (writer->object_bits >> writer->depth & 1) != 0;

    /* Fields of an object need a key, and array items must not have one. */
    assert(in_object == (key != NULL));
    assert(writer->depth > 0 || !writer->needs_comma); /* A line holds only one top-level value. */
    if (writer->needs_comma && !in_object && writer->between_items != NULL)
        writer->between_items(writer->ctx);
    if (writer->needs_comma)
        append_bytes(writer, ",", 1);
    writer->needs_comma = true;
    if (key == NULL)
        return;
    append_bytes(writer, "\"", 1);
    append_text(writer, key);
    append_bytes(writer, "\":", 2);
}

static void begin_container(struct sl_json_writer *writer, const char *key, bool is_object)
{
    begin_value(writer, key);
    assert(writer->depth < SL_JSON_DEPTH_MAX);
    writer->depth++;
    writer->object_bits = (writer->object_bits & ~(UINT32_C(1) << writer->depth)) |
                          (uint32_t)is_object << writer->depth;
    writer->needs_comma = false;
    append_bytes(writer, is_object ? "{" : "[", 1);
}

void sl_json_begin_object(struct sl_json_writer *writer, const char *key)
{
    begin_container(writer, key, true);
}

void sl_json_begin_array(struct sl_json_writer *writer, const char *key)
{
    begin_container(writer, key, false);
}

void sl_json_end(struct sl_json_writer *writer)
{
    assert(writer->depth > 0);
    append_bytes(writer, (writer->object_bits >> writer->depth & 1) != 0 ? "}" : "]", 1);
    writer->depth--;
    writer->needs_comma = true;
}

static bool needs_json_escape(uint8_t c)
{
    return c < 0x20 || c == '"' || c == '\\' || c == 0x7f;
}

static void append_escape_sequence(struct sl_json_writer *writer, uint8_t c)
{
    char text[8];

    if (c == '"' || c == '\\')
        (void)snprintf(text, sizeof text, "\\%c", c);
    else
        (void)snprintf(text, sizeof text, "\\u%04x", c);
    append_text(writer, text);
}

static void append_quoted_string(struct sl_json_writer *writer, struct sl_view text)
{
    /* `unescaped` counts the bytes before `i` that need no escaping and are not written yet. */
    size_t unescaped = 0;

    append_bytes(writer, "\"", 1);
    for (size_t i = 0; i < text.len; i++) {
        if (!needs_json_escape(text.at[i])) {
            unescaped++;
            continue;
        }
        append_bytes(writer, text.at + i - unescaped, unescaped);
        append_escape_sequence(writer, text.at[i]);
        unescaped = 0;
    }
    if (unescaped > 0)
        append_bytes(writer, text.at + text.len - unescaped, unescaped);
    append_bytes(writer, "\"", 1);
}

void sl_json_put_view(struct sl_json_writer *writer, const char *key, struct sl_view text)
{
    begin_value(writer, key);
    /* Some JSON parsers reject a NUL in a string. */
    bool has_nul = text.len > 0 && memchr(text.at, 0, text.len) != NULL;
    if (writer->rc == SL_OK && (has_nul || !sl_utf8_is_valid(text)))
        writer->rc = sl_fail(writer->err, SL_E_USAGE,
                             _("cannot write JSON: a string contains a NUL or is not UTF-8"));
    append_quoted_string(writer, text);
}

void sl_json_put_string(struct sl_json_writer *writer, const char *key, const char *text)
{
    sl_json_put_view(writer, key, sl_view_of(text));
}

void sl_json_put_i64(struct sl_json_writer *writer, const char *key, int64_t value)
{
    char text[NUMBER_TEXT];

    begin_value(writer, key);
    int len = snprintf(text, sizeof text, "%lld", (long long)value);
    append_bytes(writer, text, (size_t)len);
}

void sl_json_put_u64(struct sl_json_writer *writer, const char *key, uint64_t value)
{
    if (writer->rc == SL_OK && value > INT64_MAX)
        writer->rc = sl_fail(writer->err, SL_E_USAGE, _("number %llu is too large for JSON"),
                             (unsigned long long)value);
    sl_json_put_i64(writer, key, (int64_t)(value & INT64_MAX));
}

void sl_json_put_bool(struct sl_json_writer *writer, const char *key, bool value)
{
    begin_value(writer, key);
    append_text(writer, value ? "true" : "false");
}

void sl_json_put_hex(struct sl_json_writer *writer, const char *key, struct sl_view bytes)
{
    begin_value(writer, key);
    append_bytes(writer, "\"", 1);
    for (size_t i = 0; i < bytes.len; i += PIECE_BYTES) {
        char text[SL_HEX_LEN(PIECE_BYTES)];
        size_t len = bytes.len - i < PIECE_BYTES ? bytes.len - i : PIECE_BYTES;
        sl_hex_encode((struct sl_view){ bytes.at + i, len }, text);
        append_bytes(writer, text, SL_HEX_LEN(len));
    }
    append_bytes(writer, "\"", 1);
}

static void write_base64_value(struct sl_json_writer *writer, const char *key, struct sl_view bytes)
{
    begin_value(writer, key);
    append_bytes(writer, "\"", 1);
    for (size_t i = 0; i < bytes.len; i += PIECE_BYTES) {
        char text[SL_BASE64_PADDED_LEN(PIECE_BYTES)];
        size_t len = bytes.len - i < PIECE_BYTES ? bytes.len - i : PIECE_BYTES;
        (void)sl_base64_encode_padded((struct sl_view){ bytes.at + i, len }, text);
        append_bytes(writer, text, SL_BASE64_PADDED_LEN(len));
    }
    append_bytes(writer, "\"", 1);
}

void sl_json_put_name(struct sl_json_writer *writer, const char *key, const char *base64_key,
                      struct sl_view name)
{
    if (sl_utf8_is_valid(name))
        sl_json_put_view(writer, key, name);
    else
        write_base64_value(writer, base64_key, name);
}

sl_rc sl_json_finish(struct sl_json_writer *writer)
{
    append_bytes(writer, "\n", 1);
    /* The caller must close every object and array, even after a failed write. */
    assert(writer->depth == 0);
    if (writer->rc != SL_OK)
        writer->out->len = writer->start_len;
    return writer->rc;
}
