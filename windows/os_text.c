/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Converts names and arguments for Windows. A name there may contain half of a surrogate pair,
 * which UTF-8 cannot express. WTF-8 encodes it like any other code point, so that every file can be
 * listed and opened.
 */
#include "os_internal.h"

#include <string.h>
#include <utf8proc.h>

static bool starts_with_surrogate(const uint8_t *at, size_t len)
{
    return len >= 3 && at[0] == 0xed && (at[1] & 0xe0) == 0xa0 && (at[2] & 0xc0) == 0x80;
}

int nt_to_wide(struct sl_view text, wchar_t *ret, size_t capacity)
{
    size_t len = 0;

    for (size_t i = 0; i < text.len;) {
        const uint8_t *at = text.at + i;
        utf8proc_int32_t point = 0;
        utf8proc_ssize_t used = 3;
        if (starts_with_surrogate(at, text.len - i))
            point = 0xd000 | (at[1] & 0x3f) << 6 | (at[2] & 0x3f);
        else
            used = utf8proc_iterate(at, (utf8proc_ssize_t)(text.len - i), &point);
        /* A surrogate pair that is encoded as two halves is refused, because it would give one name
         * two encodings. */
        if (used < 0 || (len > 0 && IS_SURROGATE_PAIR(ret[len - 1], point)))
            return nt_fail_with_errno(EINVAL);
        if (len + (point > 0xffff ? 2 : 1) >= capacity)
            return nt_fail_with_errno(ENAMETOOLONG);
        if (point > 0xffff) {
            ret[len++] = (wchar_t)(HIGH_SURROGATE_START + ((point - 0x10000) >> 10));
            point = LOW_SURROGATE_START + (point & 0x3ff);
        }
        ret[len++] = (wchar_t)point;
        i += (size_t)used;
    }
    ret[len] = L'\0';
    return (int)len;
}

int nt_from_wide(const wchar_t *text, size_t len, char *ret, size_t capacity)
{
    size_t done = 0;

    for (size_t i = 0; i < len; i++) {
        utf8proc_int32_t point = text[i];
        uint8_t bytes[4];
        if (i + 1 < len && IS_SURROGATE_PAIR(text[i], text[i + 1]))
            point = 0x10000 + ((point & 0x3ff) << 10 | (text[++i] & 0x3ff));
        /* utf8proc also encodes a lone surrogate, as WTF-8 requires. */
        const size_t count = (size_t)utf8proc_encode_char(point, bytes);
        if (done + count >= capacity)
            return nt_fail_with_errno(ENAMETOOLONG);
        memcpy(ret + done, bytes, count);
        done += count;
    }
    ret[done] = '\0';
    return (int)done;
}

static bool append_repeated(struct sl_buf *line, char byte, size_t times)
{
    for (; times > 0; times--)
        if (sl_buf_put(line, (struct sl_view){ (const uint8_t *)&byte, 1 }, NULL) != SL_OK)
            return false;
    return true;
}

/* Backslashes are special only before a quotation mark, where they must be doubled. */
static bool append_quoted_argument(struct sl_buf *line, const char *argument)
{
    size_t backslashes = 0;

    if (argument[0] != '\0' && strpbrk(argument, " \t\n\v\"*?") == NULL)
        return sl_buf_put(line, sl_view_of(argument), NULL) == SL_OK;
    bool fits = append_repeated(line, '"', 1);
    for (const char *at = argument; fits && *at != '\0'; at++) {
        fits = append_repeated(line, '\\', *at == '"' ? backslashes + 1 : 0) &&
               append_repeated(line, *at, 1);
        backslashes = *at == '\\' ? backslashes + 1 : 0;
    }
    return fits && append_repeated(line, '\\', backslashes) && append_repeated(line, '"', 1);
}

int nt_build_command_line(const char *const *argv, wchar_t ret[NT_COMMAND_LINE_MAX])
{
    SL_AUTO_CLEAR(buf) line = sl_buf_upto(3 * NT_COMMAND_LINE_MAX);

    for (size_t i = 0; argv[i] != NULL; i++)
        if (!append_repeated(&line, ' ', i > 0 ? 1 : 0) || !append_quoted_argument(&line, argv[i]))
            return nt_fail_with_errno(E2BIG);
    if (nt_to_wide(sl_buf_view(&line), ret, NT_COMMAND_LINE_MAX) < 0)
        return nt_fail_with_errno(errno == ENAMETOOLONG ? E2BIG : errno);
    return 0;
}
