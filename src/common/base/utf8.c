/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Validates UTF-8, trims truncated characters, and checks the length of user-chosen text.
 */
#include "base/utf8.h"

#include <string.h>

#include "base/message.h"

bool sl_utf8_is_valid(struct sl_view in)
{
    while (in.len > 0) {
        size_t len = 1;

        if (in.at[0] >= 0x80)
            (void)sl_utf8_decode_char(in, &len);
        if (len == 0)
            return false;
        in.at += len;
        in.len -= len;
    }
    return true;
}

struct sl_view sl_utf8_trim_partial_char(const char *text)
{
    size_t len = strlen(text), trailing = 0;
    const uint8_t *at = (const uint8_t *)text;

    /* Find the first byte of the last character, and drop that character if it is incomplete. */
    while (trailing < len && trailing < 4 && at[len - trailing - 1] >> 6 == 2)
        trailing++;
    if (trailing < len && trailing < 4) {
        uint8_t first = at[len - trailing - 1];
        size_t expected = first < 0x80 ? 0 : first < 0xe0 ? 1 : first < 0xf0 ? 2 : 3;
        if (expected != trailing)
            len -= trailing + 1;
    }
    return (struct sl_view){ at, len };
}

sl_rc sl_utf8_check_length(struct sl_view text, size_t max_bytes, const char *what,
                           struct sl_err *err)
{
    size_t fit = 0, excess = 0;

    for (size_t at = 0, len = 0; at < text.len; at += len) {
        (void)sl_utf8_decode_char((struct sl_view){ text.at + at, text.len - at }, &len);
        /* An invalid byte counts as one character; only the length is checked here. */
        len = len > 0 ? len : 1;
        fit += at + len <= max_bytes ? 1 : 0;
        excess += at + len > max_bytes ? 1 : 0;
    }
    if (excess == 0)
        return SL_OK;
    return sl_fail_as(err, SL_E_USAGE, SL_TAG("text-too-long"),
                      N_("%s is %zu character too long: only the first %zu fit",
                         "%s is %zu characters too long: only the first %zu fit", excess),
                      what, excess, fit);
}
