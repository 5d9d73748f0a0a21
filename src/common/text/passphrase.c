/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Normalises a passphrase, so that it is the same however it was typed. The decoded characters also
 * stay in guarded memory, because utf8proc works in the buffer that it is given.
 */
#include <assert.h>
#include <string.h>
#include <utf8proc.h>

#include "base/confusables.h"
#include "base/message.h"
#include "text/internal.h"
#include "text/text.h"

/* Leaves out marks, and blanks at either end. Returns how many characters are left. */
static size_t tidy(utf8proc_int32_t *points, size_t count)
{
    size_t left = 0, solid = 0;

    for (size_t i = 0; i < count; i++) {
        uint32_t point = (uint32_t)points[i];
        bool blank = text_is_blank(point) || point == '\t' || point == '\r';
        if (text_is_mark(point) || (blank && left == 0))
            continue;
        points[left++] = (utf8proc_int32_t)(blank ? ' ' : sl_persian(point));
        solid = blank ? solid : left;
    }
    return solid;
}

/* To UTF-8 in the same room: no character takes more than the four bytes it had. */
static size_t encode(utf8proc_int32_t *points, size_t count)
{
    uint8_t *to = (uint8_t *)points;
    size_t len = 0;

    for (size_t i = 0; i < count; i++)
        len += (size_t)utf8proc_encode_char(points[i], to + len);
    return len;
}

sl_rc sl_text_passphrase(const struct sl_secret *typed, enum sl_spelling spelling,
                         struct sl_secret **ret, struct sl_err *err)
{
    struct sl_view in = sl_secret_expose(typed);
    const utf8proc_option_t composed = UTF8PROC_STABLE | UTF8PROC_COMPOSE;
    const utf8proc_option_t how = spelling == SL_SPELLING_ONE ? composed : UTF8PROC_DECOMPOSE;
    SL_AUTO_FREE(secret) *room = NULL;
    SL_AUTO_FREE(secret) *text = NULL;

    if (spelling == SL_SPELLING_TYPED)
        return sl_secret_copy(in, ret, err);
    if (spelling == SL_SPELLING_ONE && text_points_over(in).how != TEXT_UTF8) {
        SL_TRY(sl_secret_blank(SL_TEXT_ROOM(in.len), &text, err));
        struct sl_buf plain = { .at = sl_secret_fill(text),
                                .cap = SL_TEXT_ROOM(in.len),
                                .limit = SL_TEXT_ROOM(in.len) };
        if (sl_text_saved(in, &plain, NULL) == SL_OK && plain.len > 0)
            in = sl_buf_view(&plain);
    }
    utf8proc_ssize_t count = utf8proc_decompose(in.at, (utf8proc_ssize_t)in.len, NULL, 0, how);
    if (count <= 0) /* no UTF-8 */
        return sl_secret_copy(in, ret, err);
    SL_TRY(sl_secret_blank((size_t)count * sizeof(utf8proc_int32_t), &room, err));
    utf8proc_int32_t *points = (utf8proc_int32_t *)(void *)sl_secret_fill(room);
    (void)utf8proc_decompose(in.at, (utf8proc_ssize_t)in.len, points, count, how);
    if (spelling == SL_SPELLING_ONE) {
        count = utf8proc_normalize_utf32(points, count, composed);
        assert(count >= 0);
        count = (utf8proc_ssize_t)tidy(points, (size_t)count);
    }
    size_t len = encode(points, (size_t)count);
    if (len == 0)
        return sl_fail(err, SL_E_USAGE, _("the passphrase contains only spaces"));
    return sl_secret_copy((struct sl_view){ sl_secret_expose(room).at, len }, ret, err);
}
