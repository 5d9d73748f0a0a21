/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The code by which the receiver of parcels reports that a roll has arrived, such as "48210-93758"
 * (docs/format/arrival-code.md). The sender's side verifies codes, and must never show one.
 */
#pragma once

#include "format/session.h"

#define SL_ARRIVAL_CODE_TEXT 12u /* with NUL */

void sl_arrival_code_compute(const uint8_t production[SL_PRODUCTION_BYTES],
                             const struct sl_id *roll, char ret[SL_ARRIVAL_CODE_TEXT]);

struct sl_typed_arrival_code {
    char text[32];    /* as sl_arrival_code_compute() writes it, if it has ten digits */
    bool is_mistyped; /* no roll of any production has this code */
};

/* Returns whether `typed` is this code with one or two neighbouring digits wrong or left out. */
bool sl_arrival_code_is_slip_of(const struct sl_typed_arrival_code *typed, const char *code);

/* Returns a character as an ASCII digit, '-' for any dash or dot, ' ' for any space, 'a' for a
 * letter of any script, NUL if it is invisible, or '?' for anything else. */
char sl_arrival_code_classify(uint32_t point);

/* Returns whether the text has words, several lines, a colon or a plus sign.
 * Otherwise all of its digits are meant as codes. */
bool sl_arrival_code_is_message(const char *text);

/* Finds the next code in what a person typed or pasted, from *offset, and advances *offset.
 * Returns false if there is none. Words, dates and the numbers of rolls and parcels are skipped. */
bool sl_arrival_code_find_next(const char *text, size_t *offset, struct sl_typed_arrival_code *ret);
