/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Escapes and indents a message from a sandboxed process.
 */
#include "sandbox/untrusted_text.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/verdict_line.h"

bool sl_untrusted_text_sanitise(struct sl_view text, char *ret, size_t size)
{
    size_t used = 0;

    ret[0] = '\0';
    for (size_t at = 0, length = 0; at < text.len; at += length) {
        char piece[16];
        uint32_t point =
            sl_utf8_decode_char((struct sl_view){ text.at + at, text.len - at }, &length);
        length = length > 0 ? length : 1;
        if (point == '\n') {
            (void)snprintf(piece, sizeof piece, "\n  ");
            while (at + length < text.len && text.at[at + length] == ' ')
                length++;
        } else if (point == '\\') {
            /* Backslashes are kept, because the sender has already escaped the names in its
             * message. */
            (void)snprintf(piece, sizeof piece, "\\");
        } else {
            (void)sl_message_escape((struct sl_view){ text.at + at, length }, piece, sizeof piece);
        }
        if (strlen(piece) >= size - used)
            break;
        used += (size_t)snprintf(ret + used, size - used, "%s", piece);
    }
    return !sl_verdict_line_has_safe_to_format(ret);
}
