/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The editor's request for the packs of a cut, as bytes and as lines of a message
 * (docs/format/cut-request.md). It has only rolls' numbers, so a write-only key can answer.
 */
#pragma once

#include "format/session.h"

#define SL_CUT_REQUEST_ROWS_MAX  100000u
#define SL_CUT_REQUEST_BYTES_MAX (32u + SL_CUT_REQUEST_ROWS_MAX * 12u)

struct sl_requested_packs { /* consecutive packs that one part of a roll stores */
    char roll[SL_ROLL_NUMBER_TEXT];
    uint16_t part, first, count; /* `first` counts from the part's first pack */
    bool is_manifest;            /* it is the one pack that holds the part's manifest */
};

struct sl_cut_request {
    uint32_t asker;  /* random, and the same in all requests of one key folder */
    uint32_t serial; /* rises whenever that key folder asks for something else */
    struct sl_requested_packs *rows;
    size_t count, capacity;
};
void sl_cut_request_clear(struct sl_cut_request *request);

/* Adds packs. Those that overlap or continue the last row are merged into it. */
sl_rc sl_cut_request_add(struct sl_cut_request *request, const struct sl_requested_packs *packs,
                         struct sl_err *err);
/* Sorts the rows by roll, part and position, and merges them. */
void sl_cut_request_normalise(struct sl_cut_request *request);
/* Returns the end of the rows that have the same roll as row `first`. */
size_t sl_cut_request_end_of_roll(const struct sl_cut_request *request, size_t first);
bool sl_cut_request_is_older(const struct sl_cut_request *request,
                             const struct sl_cut_request *than);

sl_rc sl_cut_request_encode(const struct sl_cut_request *request,
                            const uint8_t production[SL_PRODUCTION_BYTES], struct sl_buf *out,
                            struct sl_err *err);
/* SL_E_MISSING says what is wrong with it. The caller clears *ret, even after a failure. */
sl_rc sl_cut_request_decode(struct sl_view bytes, const uint8_t production[SL_PRODUCTION_BYTES],
                            struct sl_cut_request *ret, struct sl_err *err);

/* ---- cut_request_text.c ---- */

/* Appends an encoded request as lines of text. */
sl_rc sl_cut_request_write_lines(struct sl_view encoded, struct sl_buf *out, struct sl_err *err);
/* Finds the newest request in a message without white space. *ret has no rows if there is none.
 * It fails if any request there is unusable. The caller clears *ret, even then. */
sl_rc sl_cut_request_find(struct sl_view message, const uint8_t production[SL_PRODUCTION_BYTES],
                          struct sl_cut_request *ret, struct sl_err *err);
/* Overwrites the digits of a request's lines, so that none is taken for an arrival code. */
void sl_cut_request_hide_digits(char *message);
