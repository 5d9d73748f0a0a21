/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Escapes quotes, control characters and bidi characters in the text of a CSV cell.
 */
#include "base/csv.h"

#include "base/message.h"

#define ESCAPE_BYTES SL_PLAIN_BYTES(4)

static bool belongs_to_prose(uint32_t point)
{
    return point == '\n' || point == 0x200e || point == 0x200f || point == 0x61c;
}

/* Takes one character from *rest. Returns it, or its escape, which is written to `escape`. */
static struct sl_view take_character(struct sl_view *rest, enum sl_csv_kind kind,
                                     char escape[ESCAPE_BYTES])
{
    size_t len = 0;
    const uint32_t point = sl_utf8_point(*rest, &len);
    const struct sl_view one = { rest->at, len > 0 ? len : 1 };

    *rest = (struct sl_view){ rest->at + one.len, rest->len - one.len };
    if ((point >= ' ' && point <= '~') || (kind == SL_CSV_PROSE && belongs_to_prose(point)))
        return one;
    return sl_view_of(sl_plain(one, escape, ESCAPE_BYTES));
}

sl_rc sl_csv_put(struct sl_buf *out, struct sl_view text, enum sl_csv_kind kind, struct sl_err *err)
{
    char escape[ESCAPE_BYTES];

    while (text.len > 0) {
        const struct sl_view one = take_character(&text, kind, escape);
        SL_TRY(sl_buf_put(out, one.at[0] == '"' ? sl_view_of("\"\"") : one, err));
    }
    return SL_OK;
}

bool sl_csv_escapes(struct sl_view name)
{
    char escape[ESCAPE_BYTES];

    while (name.len > 0) {
        const uint8_t first = name.at[0];
        if (take_character(&name, SL_CSV_NAME, escape).at[0] != first)
            return true;
    }
    return false;
}
