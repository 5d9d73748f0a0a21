/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Normalises a file name to Unicode NFC, so that it is the same whichever system wrote it, and
 * respells one for a browser.
 */
#include <stdlib.h>
#include <string.h>
#include <utf8proc.h>

#include "base/message.h"
#include "base/utf8.h"
#include "text/internal.h"
#include "text/text.h"
#include "text/upper_case.h"

uint32_t sl_upper_case(uint32_t point)
{
    return (uint32_t)utf8proc_toupper((utf8proc_int32_t)point);
}

sl_rc sl_text_file_name_to_nfc(struct sl_view name, struct sl_buf *ret, struct sl_err *err)
{
    utf8proc_uint8_t *composed = NULL;
    utf8proc_ssize_t len = utf8proc_map(name.at, (utf8proc_ssize_t)name.len, &composed,
                                        UTF8PROC_STABLE | UTF8PROC_COMPOSE);

    if (len == UTF8PROC_ERROR_NOMEM)
        return sl_fail_memory(err);
    if (len < 0) /* A name that is not UTF-8 is copied unchanged. */
        return sl_buf_put(ret, name, err);
    sl_rc rc = sl_buf_put(ret, (struct sl_view){ composed, (size_t)len }, err);
    free(composed);
    return rc;
}

static bool is_invisible_format_mark(uint32_t point)
{
    const utf8proc_property_t *property = utf8proc_get_property((utf8proc_int32_t)point);

    return property->category == UTF8PROC_CATEGORY_CF && property->ignorable;
}

void sl_text_file_name_for_browser(const char *name, char *ret)
{
    const char *last_dot = strrchr(name, '.');
    size_t len = 0, trimmed_len = 0;
    bool has_gap = false;

    for (size_t bytes = 0; *name != '\0'; name += bytes) {
        uint32_t point = sl_utf8_decode_char(sl_view_of(name), &bytes);
        if (bytes == 0) { /* A byte that is not UTF-8 is copied like a letter. */
            bytes = 1;
            point = 'x';
        }
        const bool is_half_space = point == TEXT_NON_JOINER;
        const bool is_space = is_half_space || text_is_space(point);
        if (point < ' ' || (point < 0x80 && strchr("\"*:<>?|\x7f", (int)point) != NULL)) {
            has_gap = true;
            continue;
        }
        if (is_space ? len == 0 : is_invisible_format_mark(point))
            continue;
        if (has_gap && len > 0 && ret[len - 1] != ' ' && point != ' ' && name != last_dot)
            ret[len++] = ' ';
        has_gap = false;
        memcpy(ret + len, is_half_space ? "\u200a" : name, bytes);
        len += bytes;
        trimmed_len = is_space ? trimmed_len : len;
    }
    ret[trimmed_len] = '\0';
}
