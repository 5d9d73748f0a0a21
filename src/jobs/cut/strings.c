/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * String helpers for the parsers of edited timelines: comparison, and conversion to UTF-8.
 */
#include <string.h>

#include "base/message.h"
#include "cut/internal.h"

struct sl_view sl_cut_skip_bytes(struct sl_view text, size_t count)
{
    return count < text.len ? (struct sl_view){ text.at + count, text.len - count }
                            : sl_view_of("");
}

bool sl_cut_starts_with_nocase(struct sl_view text, const char *prefix)
{
    size_t len = strlen(prefix);

    return text.len >= len && strncasecmp((const char *)text.at, prefix, len) == 0;
}

bool sl_cut_is_one_of_nocase(struct sl_view text, const char *list)
{
    for (struct sl_view rest = sl_view_of(list); rest.len > 0 && text.len > 0;) {
        struct sl_view item = sl_view_until(&rest, '|');
        if (item.len == text.len &&
            strncasecmp((const char *)item.at, (const char *)text.at, text.len) == 0)
            return true;
    }
    return false;
}

bool sl_cut_contains(struct sl_view text, const char *part)
{
    return text.len > 0 && memmem(text.at, text.len, part, strlen(part)) != NULL;
}

size_t sl_cut_count_leading_digits(struct sl_view text)
{
    size_t count = 0;

    while (count < text.len && text.at[count] >= '0' && text.at[count] <= '9')
        count++;
    return count;
}

struct sl_view sl_cut_first_nonempty(struct sl_view preferred, struct sl_view other)
{
    return preferred.len > 0 ? preferred : other;
}

bool sl_cut_is_unreadable(const char *name)
{
    return strstr(name, "\xef\x9e") != NULL || strstr(name, "\xef\x9f") != NULL;
}

static sl_rc append_unreadable(struct sl_buf *out, uint8_t byte, struct sl_err *err)
{
    const uint8_t encoded[] = { 0xef, byte < 0xc0 ? 0x9e : 0x9f, (uint8_t)(byte & 0xbf) };

    return sl_buf_put(out, (struct sl_view){ encoded, sizeof encoded }, err);
}

sl_rc sl_cut_append_as_utf8(struct sl_buf *out, struct sl_view text, struct sl_err *err)
{
    while (text.len > 0) {
        size_t len = 0;
        uint32_t point = sl_utf8_decode_char(text, &len);
        if (len == 0)
            SL_TRY(append_unreadable(out, text.at[0], err));
        else if (point < ' ' && point != '\t' && point != '\n' && point != '\r')
            SL_TRY(sl_buf_put(out, sl_view_of(" "), err));
        else
            SL_TRY(sl_buf_put(out, (struct sl_view){ text.at, len }, err));
        text = sl_cut_skip_bytes(text, len > 0 ? len : 1);
    }
    return SL_OK;
}
