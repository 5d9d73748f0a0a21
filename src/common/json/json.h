/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A small JSON (RFC 8259) API with resource limits. It reads one strictly typed object from a line,
 * and writes one compact line with fields in the given order. Used for the manifest of a part and
 * for all --json output.
 *
 * Jansson does the parsing, behind limits that bound the stack, memory and time that hostile input
 * can use. The writer is our own and writes directly into a buffer, because a card can hold
 * hundreds of thousands of files.
 */
#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/bytes.h"
#include "base/own.h"

#define SL_JSON_DEPTH_MAX  16u   /* nesting of objects and arrays, including the outermost */
#define SL_JSON_FIELDS_MAX 1024u /* total fields in all objects of one text */

/* ---- reading ---- */

/* A parsed object or array. Values returned by the functions below remain valid as long as the root
 * from sl_json_parse(). */
struct sl_json;

/* Parses exactly one object, with optional white space around it. Returns SL_E_BROKEN and leaves
 * *ret unchanged if the input is not JSON, not an object or not UTF-8, or has a duplicate field, a
 * NUL in a string or an integer beyond 64 bits, or exceeds a limit above. The caller frees *ret.
 * The caller must limit in.len, because parsing uses up to about 40 times as much memory. */
sl_rc sl_json_parse(struct sl_view in, struct sl_json **ret, struct sl_err *err);
void sl_json_free(struct sl_json *root);
SL_OWNED(json)

/* Returns whether the object has this field, of any type including null. */
bool sl_json_has_field(const struct sl_json *object, const char *key);

/* Get a field of exactly the given type. If it is missing or has another type, they return
 * SL_E_BROKEN with the field's name and leave *ret unchanged. A string ends with its only NUL,
 * which its length does not count. A number must be an integer in [min, max], written without a
 * fraction or exponent. */
sl_rc sl_json_get_text(const struct sl_json *object, const char *key, struct sl_view *ret,
                       struct sl_err *err);
sl_rc sl_json_get_int(const struct sl_json *object, const char *key, int64_t min, int64_t max,
                      int64_t *ret, struct sl_err *err);
sl_rc sl_json_get_bool(const struct sl_json *object, const char *key, bool *ret,
                       struct sl_err *err);
sl_rc sl_json_get_object(const struct sl_json *object, const char *key, const struct sl_json **ret,
                         struct sl_err *err);
/* Gets exactly `count` bytes from a string of lower-case hex. */
sl_rc sl_json_get_hex(const struct sl_json *object, const char *key, uint8_t *ret, size_t count,
                      struct sl_err *err);
/* Gets at most `capacity` bytes from a string of canonical Base64. */
sl_rc sl_json_get_base64(const struct sl_json *object, const char *key, uint8_t *ret,
                         size_t capacity, size_t *count, struct sl_err *err);
/* Gets an array of at most `count_max` items. */
sl_rc sl_json_get_array(const struct sl_json *object, const char *key, size_t count_max,
                        const struct sl_json **ret, struct sl_err *err);

/* Access array items by index, with the same rules as for fields. `name` identifies the array in
 * errors. */
size_t sl_json_array_length(const struct sl_json *array);
sl_rc sl_json_array_get_int(const struct sl_json *array, size_t index, int64_t min, int64_t max,
                            const char *name, int64_t *ret, struct sl_err *err);
sl_rc sl_json_array_get_text(const struct sl_json *array, size_t index, const char *name,
                             struct sl_view *ret, struct sl_err *err);
sl_rc sl_json_array_get_object(const struct sl_json *array, size_t index, const char *name,
                               const struct sl_json **ret, struct sl_err *err);
sl_rc sl_json_array_get_hex(const struct sl_json *array, size_t index, const char *name,
                            uint8_t *ret, size_t count, struct sl_err *err);
sl_rc sl_json_array_get_array(const struct sl_json *array, size_t index, size_t count_max,
                              const char *name, const struct sl_json **ret, struct sl_err *err);

/* ---- writing ---- */

/* A JSON writer that appends to a buffer that the caller owns. After the first failure it writes
 * nothing more, and sl_json_finish() returns that failure and discards the output. `key` is a plain
 * ASCII constant, or NULL for an array item. */
struct sl_json_writer {
    struct sl_buf *out;
    struct sl_err *err;
    size_t start_len;     /* length of *out when the writer was created */
    uint32_t object_bits; /* bit d: the open container at depth d is an object */
    unsigned depth;
    bool needs_comma; /* the open container already has a member */
    sl_rc rc;
    /* Optional callback between two array items. It may drain the output written so far. */
    void (*between_items)(void *ctx);
    void *ctx;
};

struct sl_json_writer sl_json_writer_new(struct sl_buf *out, struct sl_err *err);
/* `key` is NULL for the outermost object. */
void sl_json_begin_object(struct sl_json_writer *writer, const char *key);
void sl_json_begin_array(struct sl_json_writer *writer, const char *key);
void sl_json_end(struct sl_json_writer *writer); /* closes the innermost object or array */
/* These write a string. The writer fails with SL_E_USAGE if it is not UTF-8 or contains a NUL. */
void sl_json_put_view(struct sl_json_writer *writer, const char *key, struct sl_view text);
void sl_json_put_string(struct sl_json_writer *writer, const char *key, const char *text);
void sl_json_put_i64(struct sl_json_writer *writer, const char *key, int64_t value);
/* 2^63 - 1 at most */
void sl_json_put_u64(struct sl_json_writer *writer, const char *key, uint64_t value);
void sl_json_put_bool(struct sl_json_writer *writer, const char *key, bool value);
void sl_json_put_hex(struct sl_json_writer *writer, const char *key, struct sl_view bytes);
/* Writes a name of arbitrary bytes: under `key` if it is UTF-8, otherwise in Base64 under
 * `base64_key`. */
void sl_json_put_name(struct sl_json_writer *writer, const char *key, const char *base64_key,
                      struct sl_view name);
/* Ends the line with a newline. All objects and arrays must be closed. */
sl_rc sl_json_finish(struct sl_json_writer *writer);
