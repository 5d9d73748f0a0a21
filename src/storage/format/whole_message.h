/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The line that closes the receiver's message, such as "[AB:abfahk...]". It shows that no code
 * before it was lost, and says how safe their rolls are (docs/format/arrival-code.md).
 */
#pragma once

#include "format/arrival_code.h"

#define SL_CLOSING_TAG_BYTES 3u
#define SL_CLOSING_TEXT      240u /* with NUL */

struct sl_closing {
    int64_t time_ms;
    uint8_t spare;  /* every card survives the loss of so many keepers */
    bool lacks_key; /* no known key opens some roll */
    bool unplugged; /* `spare` rests on the receiver's claim */
    size_t keeper_count;
    uint8_t keepers[SL_KEEPERS_MAX][SL_CLOSING_TAG_BYTES]; /* those that were read */
};

void sl_closing_add_keeper(const uint8_t production[SL_PRODUCTION_BYTES], struct sl_closing *c,
                           const struct sl_id *keeper);
bool sl_closing_has_keeper(const uint8_t production[SL_PRODUCTION_BYTES],
                           const struct sl_closing *c, const struct sl_id *keeper);

/* `codes` has SL_ARRIVAL_CODE_TEXT bytes for each code, and is sorted here. */
sl_rc sl_closing_format(const uint8_t production[SL_PRODUCTION_BYTES], const struct sl_closing *c,
                        struct sl_buf *codes, char ret[SL_CLOSING_TEXT], struct sl_err *err);

struct sl_whole_message {
    bool is_found;
    bool has_closing; /* the text has a closing line, though perhaps no valid one */
    bool has_remnant; /* it also has a piece of another message, which may be newer */
    struct sl_closing closing;
    struct sl_buf codes; /* as for sl_closing_format() */
    size_t begin, end;   /* its place in the text */
};
void sl_whole_message_clear(struct sl_whole_message *m);

/* Finds the newest whole message of this production in a text. The caller clears *ret. */
sl_rc sl_whole_message_find(const uint8_t production[SL_PRODUCTION_BYTES], const char *text,
                            struct sl_whole_message *ret, struct sl_err *err);
