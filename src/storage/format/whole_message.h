/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The line that closes the receiver's message, such as "[AB:abfahk...]". It shows that no code
 * before it was lost, and says how safe their rolls are (docs/format/arrival-code.md).
 */
#pragma once

#include "format/arrival_code.h"

#define SL_CLOSING_TAG_BYTES 3u
#define SL_CLOSING_TAGS_MAX  160u  /* all keepers and sets, and over 100 people */
#define SL_CLOSING_TEXT      1000u /* with NUL */

struct sl_closing {
    int64_t time_ms;
    uint8_t spare;      /* every card survives the loss of so many keepers */
    bool lacks_key;     /* no known key opens some roll */
    bool unplugged;     /* `spare` rests on the receiver's claim */
    bool is_of_parcels; /* otherwise the message is a report on keepers */
    size_t tag_count;
    uint8_t tags[SL_CLOSING_TAGS_MAX][SL_CLOSING_TAG_BYTES];
};

/* A report names each keeper that it read, each set of which it read a disk, and each person whose
 * recovery record it found. It does so by tags, which mean nothing without the production's id. */
struct sl_closing_tag {
    uint8_t bytes[SL_CLOSING_TAG_BYTES];
};
struct sl_closing_tag sl_closing_tag_keeper(const uint8_t production[SL_PRODUCTION_BYTES],
                                            const struct sl_id *keeper);
struct sl_closing_tag sl_closing_tag_set(const uint8_t production[SL_PRODUCTION_BYTES],
                                         uint8_t set);
struct sl_closing_tag sl_closing_tag_recovery(const uint8_t production[SL_PRODUCTION_BYTES],
                                              const uint8_t person[SL_SIGN_PUBLIC_BYTES]);
/* Returns false if the line is full. */
bool sl_closing_add_tag(struct sl_closing *c, struct sl_closing_tag tag);
bool sl_closing_has_tag(const struct sl_closing *c, struct sl_closing_tag tag);

/* The fields of the line, without its checksum. `code_count` is the number of codes before it. */
sl_rc sl_closing_encode(const struct sl_closing *c, size_t code_count, struct sl_buf *out,
                        struct sl_err *err);
bool sl_closing_decode(struct sl_view fields, struct sl_closing *ret, size_t *code_count);

/* `codes` has SL_ARRIVAL_CODE_TEXT bytes for each code, and is sorted here. */
sl_rc sl_closing_format(const uint8_t production[SL_PRODUCTION_BYTES], const struct sl_closing *c,
                        struct sl_buf *codes, char ret[SL_CLOSING_TEXT], struct sl_err *err);

/* Counts how often sorted `codes` have this one. */
size_t sl_closing_count_code(struct sl_view codes, const char code[SL_ARRIVAL_CODE_TEXT]);

struct sl_whole_message {
    struct sl_closing closing;
    struct sl_buf codes; /* as for sl_closing_format() */
    size_t begin, end;   /* its place in the text */
};

struct sl_whole_messages {
    struct sl_whole_message *at; /* oldest first, and each only once */
    size_t count, capacity;
    bool has_closing;          /* the text has a closing line, though perhaps no valid one */
    bool has_spoiled_closing;  /* that of another message, which may be newer */
    struct sl_buf loose_codes; /* sorted; they belong to no closing line */
};
void sl_whole_messages_clear(struct sl_whole_messages *found);

/* Finds the whole messages of this production in a text. The caller clears *ret. */
sl_rc sl_whole_messages_find(const uint8_t production[SL_PRODUCTION_BYTES], const char *text,
                             struct sl_whole_messages *ret, struct sl_err *err);
