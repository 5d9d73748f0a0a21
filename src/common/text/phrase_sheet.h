/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads a recovery phrase as people copy it from their sheet, where a word may have its position
 * (1 to 24) and its number in the word list beside it. Also finds the right order of a sheet that
 * was read in the wrong direction.
 */
#pragma once

#include "crypto/recovery_phrase.h"
#include "text/phrase_input.h"

/* The extra token lets the parser notice that there are too many. */
#define SL_PHRASE_TOKENS (3 * SL_RECOVERY_PHRASE_LENGTH + 1)

enum sl_phrase_problem {
    SL_PHRASE_OK,
    SL_PHRASE_NOT_A_WORD,
    SL_PHRASE_NUMBER_DIFFERS, /* a number does not match the word beside it */
    SL_PHRASE_POSITION_TWICE,
    SL_PHRASE_TOO_MANY,
};

/* The recovery phrase as typed so far. Initialise it to zero. It is as secret as the key. */
struct sl_phrase_sheet {
    bool allow_unknown; /* "?" is read as word number 1, for the caller to correct */
    unsigned numbers[SL_RECOVERY_PHRASE_LENGTH], count; /* by position; 0: not typed yet */
    enum sl_phrase_problem problem;                     /* the first one */
    unsigned problem_position;                          /* from 1 */
    struct sl_phrase_word problem_word;
    struct sl_phrase_word tokens[SL_PHRASE_TOKENS];
    size_t token_count;
};

/* Adds typed text. After a problem, the words before it remain, and more can be added; after
 * SL_PHRASE_TOO_MANY, none remain. Returns SL_E_USAGE if `text` is not UTF-8. */
sl_rc sl_phrase_sheet_add_text(struct sl_phrase_sheet *sheet, struct sl_view text,
                               struct sl_err *err);

/* Returns the first position that has no word yet, counting from 1. */
unsigned sl_phrase_first_empty_position(const struct sl_phrase_sheet *sheet);

enum sl_phrase_order { SL_PHRASE_NO_ORDER, SL_PHRASE_COLUMNS, SL_PHRASE_REVERSED };

typedef bool sl_phrase_confirm_fn(void *ctx, const unsigned numbers[SL_RECOVERY_PHRASE_LENGTH]);

/* Tries the other directions in which a sheet can be read, and rearranges `numbers` into the first
 * that passes the checksum and `confirm`. If `confirm` is NULL, the result is only a hint: about
 * one mistyped phrase in nine passes the checksum in some direction. */
enum sl_phrase_order sl_phrase_fix_word_order(unsigned numbers[SL_RECOVERY_PHRASE_LENGTH],
                                              sl_phrase_confirm_fn *confirm, void *ctx);

/* Returns the reason code for a phrase that was refused. */
const char *sl_phrase_order_reason_code(enum sl_phrase_order order);
