/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes a request into a message, and finds it there. Each line has its own marks, because a
 * messenger splits a long message, and puts a name and a time between the pieces.
 */
#include <string.h>

#include "base/base64.h"
#include "base/message.h"
#include "format/cut_request.h"

#define MARK       "[CQ"
#define HEADING    ']' /* shows that a request was there, even if none of its lines is */
#define FIRST_LINE ':'
#define NEXT_LINE  '+'
#define END        "]"
#define LINE_BYTES 45u

sl_rc sl_cut_request_write_lines(struct sl_view encoded, struct sl_buf *out, struct sl_err *err)
{
    SL_TRY(sl_buf_put(out, sl_view_of(MARK END "\n"), err));
    for (struct sl_cur c = sl_cur_over(encoded); c.left > 0;) {
        char text[1 + SL_BASE64_LEN(LINE_BYTES) + 1] = { c.left == encoded.len ? FIRST_LINE
                                                                               : NEXT_LINE };
        (void)sl_base64_encode(sl_cur_take(&c, c.left < LINE_BYTES ? c.left : LINE_BYTES),
                               text + 1);
        SL_TRY(sl_buf_put(out, sl_view_of(MARK), err));
        SL_TRY(sl_buf_put(out, sl_view_of(text), err));
        SL_TRY(sl_buf_put(out, sl_view_of(END "\n"), err));
    }
    return SL_OK;
}

struct line {
    uint8_t kind;
    uint8_t bytes[LINE_BYTES + 3];
    size_t count;
};

/* A line that is no base64 keeps its length, so that the checksum calls it a mistake. Without its
 * end it is empty, and the request is too short. */
static bool take_next_line(struct sl_view *message, struct line *ret)
{
    const size_t skip = strlen(MARK) + 1;
    const uint8_t *at = NULL;

    while (at == NULL ||
           (at[skip - 1] != HEADING && at[skip - 1] != FIRST_LINE && at[skip - 1] != NEXT_LINE)) {
        at = message->len > 0 ? memmem(message->at, message->len - 1, MARK, strlen(MARK)) : NULL;
        if (at == NULL)
            return false;
        *message = (struct sl_view){ at + skip, message->len - (size_t)(at + skip - message->at) };
    }
    const size_t max = SL_BASE64_LEN(LINE_BYTES), window = max + 8;
    const uint8_t *end = memchr(message->at, END[0], message->len < window ? message->len : window);
    *ret = (struct line){ .kind = at[skip - 1] };
    if (end == NULL || ret->kind == HEADING)
        return true;
    const struct sl_view text = { message->at, (size_t)(end - message->at) };
    if (text.len > max || !sl_base64_decode(text, ret->bytes, &ret->count))
        *ret = (struct line){ .kind = ret->kind, .count = LINE_BYTES };
    return true;
}

static sl_rc keep_if_newest(struct sl_buf *encoded, const uint8_t production[SL_PRODUCTION_BYTES],
                            struct sl_cut_request *newest, struct sl_err *err)
{
    SL_AUTO_CLEAR(cut_request) request = { 0 };

    SL_TRY(sl_cut_request_decode(sl_buf_view(encoded), production, &request, err));
    encoded->len = 0;
    if (!sl_cut_request_is_older(&request, newest)) {
        sl_cut_request_clear(newest);
        *newest = request;
        request.rows = NULL;
    }
    return SL_OK;
}

sl_rc sl_cut_request_find(struct sl_view message, const uint8_t production[SL_PRODUCTION_BYTES],
                          struct sl_cut_request *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) encoded = sl_buf_upto(SL_CUT_REQUEST_BYTES_MAX);
    struct line line;
    uint8_t previous = 0;

    *ret = (struct sl_cut_request){ 0 };
    for (; take_next_line(&message, &line); previous = line.kind) {
        const bool begins =
            line.kind == HEADING || (line.kind == FIRST_LINE && previous != HEADING);
        const bool lacks_start = line.kind == NEXT_LINE && (previous == 0 || previous == HEADING);
        if ((begins && previous != 0) || lacks_start) /* An empty request is cut off. */
            SL_TRY(keep_if_newest(&encoded, production, ret, err));
        SL_TRY(sl_buf_put(&encoded, (struct sl_view){ line.bytes, line.count }, err));
    }
    return previous != 0 ? keep_if_newest(&encoded, production, ret, err) : SL_OK;
}

void sl_cut_request_hide_digits(char *message)
{
    for (char *at = strstr(message, MARK); at != NULL; at = strstr(at, MARK))
        for (at += strlen(MARK); *at != '\0' && *at != END[0] && *at != '\n'; at++)
            if (*at >= '0' && *at <= '9')
                *at = 'x';
}
