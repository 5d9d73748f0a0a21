/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes, decodes and validates the fields and text of a testimony. See docs/format/testimony.md.
 */
#include "format/testimony.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/entry.h"
#include "format/internal.h"
#include "format/object_name.h"

#define MAGIC           "SLRECRD\n"
#define PADDING_UNIT    4096u /* Salt and body together are padded to a multiple of this size. */
#define FIELD_COUNT_MAX 64u   /* A testimony is written with at most this many fields. */

/* ---- validation ---- */

static bool is_control_character(uint32_t code_point)
{
    return code_point < 0x20 || (code_point >= 0x7f && code_point < 0xa0);
}

/* The text must be UTF-8, with no control characters except newlines (TELL-1). */
sl_rc sl_testimony_validate_text(struct sl_view text, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(text);
    unsigned long line = 1;
    size_t len = 0;

    if (text.len > SL_TESTIMONY_TEXT_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("the text of the testimony is %zu bytes long; the limit is %u"), text.len,
                       SL_TESTIMONY_TEXT_MAX);
    while (c.left > 0) {
        uint32_t code_point = sl_utf8_decode_char((struct sl_view){ c.at, c.left }, &len);
        if (len == 0)
            return sl_fail(err, SL_E_USAGE, _("line %lu of the text is not in UTF-8"), line);
        if (is_control_character(code_point) && code_point != '\n')
            return sl_fail(err, SL_E_USAGE, _("line %lu contains an invisible character (U+%04X)"),
                           line, (unsigned)code_point);
        line += code_point == '\n';
        (void)sl_cur_take(&c, len);
    }
    return SL_OK;
}

static bool is_valid_field_name(struct sl_view name)
{
    for (size_t i = 0; i < name.len; i++) {
        const uint8_t c = name.at[i];
        if (!(c >= 'a' && c <= 'z') && (i == 0 || !((c >= '0' && c <= '9') || c == '-')))
            return false;
    }
    return name.len > 0 && name.len <= SL_TESTIMONY_NAME_MAX;
}

static int compare_views(struct sl_view a, struct sl_view b)
{
    int cmp = memcmp(a.at, b.at, a.len < b.len ? a.len : b.len);

    return cmp != 0 ? cmp : a.len < b.len ? -1 : a.len > b.len;
}

/* The id of a testimony is 32 lower-case hex digits (TELL-4). */
static bool is_valid_id(struct sl_view value)
{
    for (size_t i = 0; i < value.len; i++)
        if (!(value.at[i] >= '0' && value.at[i] <= '9') &&
            !(value.at[i] >= 'a' && value.at[i] <= 'f'))
            return false;
    return value.len == SL_TESTIMONY_ID_TEXT - 1;
}

static sl_rc validate_fields(const struct sl_testimony *t, sl_rc failure_code, struct sl_err *err)
{
    struct sl_view rest = t->fields, previous = { 0 }, about = sl_testimony_get_field(t, "about");

    /* All fields together have at most 3072 bytes (TELL-1). */
    if (t->fields.len > SL_TESTIMONY_FIELDS_BYTES_MAX)
        return sl_fail(err, failure_code,
                       _("the details of the testimony are too long: %zu bytes; the limit is %u"),
                       t->fields.len, SL_TESTIMONY_FIELDS_BYTES_MAX);
    while (rest.len > 0) {
        struct sl_view value = sl_view_until(&rest, '\n'), name = sl_view_until(&value, '=');
        if (!is_valid_field_name(name) || value.len == 0 ||
            (previous.len > 0 && compare_views(previous, name) >= 0) ||
            sl_testimony_validate_text(value, NULL) != SL_OK)
            return sl_fail(err, failure_code,
                           _("a testimony has an invalid field: one of its name=value lines is "
                             "malformed, repeated or out of order"));
        previous = name;
    }
    if (t->fields.len == 0 || t->fields.at[t->fields.len - 1] != '\n' ||
        !is_valid_id(sl_testimony_get_field(t, "id")) ||
        !is_valid_field_name(sl_testimony_get_field(t, "what")) ||
        (about.len > 0 && !is_valid_id(about)))
        return sl_fail(err, failure_code, _("a testimony has no valid id or type"));
    return SL_OK;
}

/* ---- encoding and decoding ---- */

sl_rc sl_testimony_write(const struct sl_testimony *t, struct sl_buf *out, struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    SL_TRY(validate_fields(t, SL_E_USAGE, err));
    SL_TRY(sl_testimony_validate_text(t->text, err));
    if (t->text.len > 0 && t->text.at[t->text.len - 1] == '\n')
        return sl_fail(err, SL_E_USAGE,
                       _("the text of a testimony must not end with an empty line"));
    sl_writer_magic(&writer, MAGIC);
    sl_writer_view(&writer, t->fields);
    sl_writer_u8(&writer, '\n');
    sl_writer_view(&writer, t->text);
    /* The padding hides the length of the text from holders of the journal key (TELL-2). */
    while (writer.rc == SL_OK && (out->len - writer.begin + SL_SALT_BYTES) % PADDING_UNIT != 0)
        sl_writer_u8(&writer, '\n');
    return sl_writer_finish(&writer);
}

sl_rc sl_testimony_read(struct sl_view in, struct sl_testimony *ret, struct sl_err *err)
{
    const char *what = _("a testimony");
    struct sl_cur c = sl_cur_over(in);

    SL_TRY(sl_field_read_magic(&c, MAGIC, what, err));
    /* Salt and body together must be a multiple of 4096 bytes, and within the limit (TELL-2). */
    if ((in.len + SL_SALT_BYTES) % PADDING_UNIT != 0 ||
        in.len + SL_SALT_BYTES > SL_TESTIMONY_BYTES_MAX)
        return sl_fail(
            err, SL_E_BROKEN,
            _("%s is invalid: it is %zu bytes long, which is not one of the allowed sizes"), what,
            in.len);
    struct sl_view rest = sl_cur_take(&c, c.left);
    const uint8_t *empty_line = memmem(rest.at, rest.len, "\n\n", 2);
    if (empty_line == NULL)
        return sl_fail(
            err, SL_E_BROKEN,
            _("%s is invalid: it has no empty line between its header fields and its text"), what);
    struct sl_testimony t = { .fields = { rest.at, (size_t)(empty_line + 1 - rest.at) } };
    t.text = (struct sl_view){ empty_line + 2, rest.len - t.fields.len - 1 };
    while (t.text.len > 0 && t.text.at[t.text.len - 1] == '\n')
        t.text.len--;
    SL_TRY(validate_fields(&t, SL_E_BROKEN, err));
    if (sl_testimony_validate_text(t.text, NULL) != SL_OK)
        return sl_fail(err, SL_E_BROKEN,
                       _("%s contains text that is not allowed: invisible characters, or bytes "
                         "that are not UTF-8"),
                       what);
    *ret = t;
    return SL_OK;
}

void sl_testimony_key_id(const uint8_t session[SL_SIGN_PUBLIC_BYTES], struct sl_id *ret)
{
    static const char purpose[] = "safelight/1 text"; /* The terminating NUL is hashed too. */
    uint8_t hash[SL_SHA256_BYTES];
    const struct sl_view pieces[] = { { (const uint8_t *)purpose, sizeof purpose },
                                      { session, SL_SIGN_PUBLIC_BYTES } };

    sl_sha256_of_pieces(pieces, 2, hash);
    memcpy(ret->bytes, hash, sizeof ret->bytes);
}

/* ---- name=value fields ---- */

struct sl_view sl_testimony_get_field(const struct sl_testimony *t, const char *name)
{
    struct sl_view rest = t->fields;

    while (rest.len > 0) {
        struct sl_view value = sl_view_until(&rest, '\n');
        if (sl_view_is(sl_view_until(&value, '='), name))
            return value;
    }
    return (struct sl_view){ 0 };
}

static int compare_field_names(const void *a, const void *b)
{
    const struct sl_testimony_field *const *x = a, *const *y = b;

    return strcmp((*x)->name, (*y)->name);
}

sl_rc sl_testimony_encode_fields(const struct sl_testimony_field *fields, size_t count,
                                 struct sl_buf *out, struct sl_err *err)
{
    const struct sl_testimony_field *sorted[FIELD_COUNT_MAX];
    struct sl_writer writer = sl_writer_to(out, err);

    if (count > FIELD_COUNT_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("a testimony has too many fields (name=value lines before its text)"));
    for (size_t i = 0; i < count; i++)
        sorted[i] = &fields[i];
    qsort(sorted, count, sizeof(void *), compare_field_names);
    for (size_t i = 0; i < count; i++) {
        if (sorted[i]->value.len == 0)
            continue;
        sl_writer_view(&writer, sl_view_of(sorted[i]->name));
        sl_writer_u8(&writer, '=');
        sl_writer_view(&writer, sorted[i]->value);
        sl_writer_u8(&writer, '\n');
    }
    return sl_writer_finish(&writer);
}
