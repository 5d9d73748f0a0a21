/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Escapes quotes, control characters and bidi characters in the text of a CSV cell.
 */
#include "base/csv.h"

#include "base/message.h"

#define ESCAPE_BYTES SL_ESCAPED_BYTES(4)

static bool is_layout_control(uint32_t point)
{
    return point == '\n' || point == 0x200e || point == 0x200f || point == 0x61c;
}

/* Consumes one character of *rest. Returns that character, or its escape sequence, which is written
 * to `escape`. */
static struct sl_view escape_next_character(struct sl_view *rest, enum sl_csv_kind kind,
                                            char escape[ESCAPE_BYTES])
{
    size_t len = 0;
    const uint32_t point = sl_utf8_decode_char(*rest, &len);
    const struct sl_view character = { rest->at, len > 0 ? len : 1 };

    *rest = (struct sl_view){ rest->at + character.len, rest->len - character.len };
    if ((point >= ' ' && point <= '~') || (kind == SL_CSV_PROSE && is_layout_control(point)))
        return character;
    return sl_view_of(sl_message_escape(character, escape, ESCAPE_BYTES));
}

sl_rc sl_csv_append_escaped(struct sl_buf *out, struct sl_view text, enum sl_csv_kind kind,
                            struct sl_err *err)
{
    char escape[ESCAPE_BYTES];

    while (text.len > 0) {
        const struct sl_view character = escape_next_character(&text, kind, escape);
        SL_TRY(sl_buf_put(out, character.at[0] == '"' ? sl_view_of("\"\"") : character, err));
    }
    return SL_OK;
}

bool sl_csv_has_unprintable_chars(struct sl_view name)
{
    char escape[ESCAPE_BYTES];

    while (name.len > 0) {
        const uint8_t first = name.at[0];
        if (escape_next_character(&name, SL_CSV_NAME, escape).at[0] != first)
            return true;
    }
    return false;
}
