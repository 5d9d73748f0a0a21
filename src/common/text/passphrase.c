/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Normalises a passphrase, so that it is the same however it was typed. The decoded characters also
 * stay in guarded memory, because utf8proc works in the buffer that it is given.
 */
#include <assert.h>
#include <string.h>
#include <utf8proc.h>

#include "base/confusables.h"
#include "base/fields.h"
#include "base/message.h"
#include "base/utf8.h"
#include "text/generated_passphrase.h"
#include "text/internal.h"
#include "text/text.h"

#define PERSIAN_ZERO 0x6f0

/* Removes invisible marks and the spaces at either end, and replaces Arabic characters with their
 * Persian look-alikes. Returns the new count. */
static size_t normalise_passphrase_chars(utf8proc_int32_t *points, size_t count)
{
    size_t kept = 0, trimmed_len = 0;

    for (size_t i = 0; i < count; i++) {
        uint32_t point = (uint32_t)points[i];
        bool is_space = text_is_space(point) || point == '\t' || point == '\r';
        if (text_is_invisible_mark(point) || (is_space && kept == 0))
            continue;
        points[kept++] =
            (utf8proc_int32_t)(is_space ? ' ' : sl_confusables_arabic_to_persian(point));
        trimmed_len = is_space ? trimmed_len : kept;
    }
    return trimmed_len;
}

static bool is_persian_numbers(const utf8proc_int32_t *points, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (points[i] != ' ' && (points[i] < PERSIAN_ZERO || points[i] > PERSIAN_ZERO + 9))
            return false;
    return true;
}

static void replace_digits(utf8proc_int32_t *points, size_t count, utf8proc_int32_t old_zero,
                           utf8proc_int32_t new_zero)
{
    for (size_t i = 0; i < count; i++)
        if (points[i] >= old_zero && points[i] <= old_zero + 9)
            points[i] += new_zero - old_zero;
}

/* Encoding in place is safe, because no character needs more than the four bytes of its code
 * point. */
static size_t encode_utf8_in_place(utf8proc_int32_t *points, size_t count)
{
    uint8_t *to = (uint8_t *)points;
    size_t len = 0;

    for (size_t i = 0; i < count; i++)
        len += (size_t)utf8proc_encode_char(points[i], to + len);
    return len;
}

/* Capitals and repeated spaces do not count in a generated passphrase. The other forms keep them,
 * so a file that was encrypted with them still opens. */
static sl_rc copy_respelled(struct sl_view text, struct sl_secret **ret, struct sl_err *err)
{
    char respelled[SL_VERIFICATION_CODE_BYTES];
    const bool is_generated = sl_generated_passphrase_respell(text, respelled);
    const sl_rc rc = sl_secret_copy(is_generated ? sl_view_of(respelled) : text, ret, err);

    sl_wipe(respelled, sizeof respelled);
    return rc;
}

sl_rc sl_text_decode_passphrase(const struct sl_secret *saved, struct sl_secret **ret,
                                struct sl_err *err)
{
    const struct sl_view in = sl_secret_expose(saved);
    const size_t capacity = SL_TEXT_OUTPUT_MAX(in.len);
    SL_AUTO_FREE(secret) *buffer = NULL;

    SL_TRY(sl_secret_new_zeroed(capacity, &buffer, err));
    struct sl_buf utf8 = { .at = sl_secret_fill(buffer), .cap = capacity, .limit = capacity };
    SL_TRY(sl_text_convert_if_utf16(in, &utf8, err));
    struct sl_view text = sl_buf_view(&utf8);
    (void)sl_field_skip_prefix(&text, "\xef\xbb\xbf");
    if (text.len == 0)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("passphrase-needed"),
                          _("the passphrase contains only spaces"));
    if (!sl_utf8_is_valid(text) || memchr(text.at, '\0', text.len) != NULL)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("not-utf8"),
                          _("the passphrase is neither UTF-8 nor UTF-16 with a byte order mark\n"
                            "  save the file again as UTF-8"));
    return sl_secret_copy(text, ret, err);
}

sl_rc sl_text_normalise_passphrase(const struct sl_secret *typed, enum sl_text_form form,
                                   struct sl_secret **ret, struct sl_err *err)
{
    struct sl_view in = sl_secret_expose(typed);
    const utf8proc_option_t composed = UTF8PROC_STABLE | UTF8PROC_COMPOSE;
    const utf8proc_option_t options =
        form != SL_TEXT_FORM_DECOMPOSED ? composed : UTF8PROC_DECOMPOSE;
    SL_AUTO_FREE(secret) *buffer = NULL;
    SL_AUTO_FREE(secret) *text = NULL;

    if (form == SL_TEXT_FORM_TYPED)
        return sl_secret_copy(in, ret, err);
    if (form != SL_TEXT_FORM_DECOMPOSED && sl_text_is_utf16(in)) {
        SL_TRY(sl_secret_new_zeroed(SL_TEXT_OUTPUT_MAX(in.len), &text, err));
        struct sl_buf utf8 = { .at = sl_secret_fill(text),
                               .cap = SL_TEXT_OUTPUT_MAX(in.len),
                               .limit = SL_TEXT_OUTPUT_MAX(in.len) };
        if (sl_text_normalise(in, &utf8, NULL) == SL_OK && utf8.len > 0)
            in = sl_buf_view(&utf8);
    }
    utf8proc_ssize_t count = utf8proc_decompose(in.at, (utf8proc_ssize_t)in.len, NULL, 0, options);
    if (count <= 0) /* A passphrase that is empty or not UTF-8 is used unchanged. */
        return sl_secret_copy(in, ret, err);
    SL_TRY(sl_secret_new_zeroed((size_t)count * sizeof(utf8proc_int32_t), &buffer, err));
    utf8proc_int32_t *points = (utf8proc_int32_t *)(void *)sl_secret_fill(buffer);
    (void)utf8proc_decompose(in.at, (utf8proc_ssize_t)in.len, points, count, options);
    if (form != SL_TEXT_FORM_DECOMPOSED) {
        count = utf8proc_normalize_utf32(points, count, composed);
        assert(count >= 0);
        count = (utf8proc_ssize_t)normalise_passphrase_chars(points, (size_t)count);
    }
    if (form == SL_TEXT_FORM_ASCII_DIGITS ||
        (form == SL_TEXT_FORM_CANONICAL && is_persian_numbers(points, (size_t)count)))
        replace_digits(points, (size_t)count, PERSIAN_ZERO, '0');
    if (form == SL_TEXT_FORM_PERSIAN_DIGITS)
        replace_digits(points, (size_t)count, '0', PERSIAN_ZERO);
    size_t len = encode_utf8_in_place(points, (size_t)count);
    if (len == 0)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("passphrase-needed"),
                          _("the passphrase contains only spaces"));
    const struct sl_view result = { sl_secret_expose(buffer).at, len };
    return form == SL_TEXT_FORM_CANONICAL ? copy_respelled(result, ret, err)
                                          : sl_secret_copy(result, ret, err);
}
