/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the layout and the reading direction of a typed recovery phrase. See phrase_sheet.h.
 */
#include "text/phrase_sheet.h"

#include <string.h>

/* ---- detecting positions and numbers that were typed beside the words (WORDS-5) ---- */

/* A layout lists what is typed for each word: P is its position in the phrase, W the word, and N
 * its number in the word list. The word itself may be typed as a number, so only the whole text
 * shows which layout was used. */
static const char *const LAYOUTS[] = { "W", "PW", "WN", "PWN", "WP", "NW", "NWP", "PNW" };

/* A layout with this score is taken as certain. A phrase that was typed without positions or
 * numbers reaches it by chance less than once in a billion times. */
#define SCORE_CERTAIN 5

struct sheet_item {
    const struct sl_phrase_word *position, *word, *number; /* NULL: this part was not typed */
    size_t end;
};

static bool is_number_from_1_to_24(const struct sl_phrase_word *token)
{
    return token->is_numeric && token->number >= 1 && token->number <= SL_RECOVERY_PHRASE_LENGTH;
}

static struct sheet_item match_next_tokens_to_layout(const struct sl_phrase_sheet *sheet,
                                                     const char *layout, size_t start)
{
    struct sheet_item item = { .end = start };

    for (const char *part = layout; *part != '\0' && item.end < sheet->token_count; part++) {
        const struct sl_phrase_word *token = &sheet->tokens[item.end];
        const struct sl_phrase_word *next = item.end + 1 < sheet->token_count ? token + 1 : NULL;
        const struct sl_phrase_word *word = item.word != NULL ? item.word : next;
        if (*part == 'W')
            item.word = token;
        else if (*part == 'P' && word != NULL && is_number_from_1_to_24(token))
            item.position = token;
        else if (*part == 'N' && word != NULL && !word->is_numeric && token->is_numeric &&
                 (token->number == word->number || !is_number_from_1_to_24(token) ||
                  *layout != 'P'))
            item.number = token;
        else
            continue;
        item.end++;
    }
    return item;
}

static bool number_matches_word(const struct sheet_item *item)
{
    return item->number != NULL && item->word != NULL && item->word->number == item->number->number;
}

/* A layout gains a point for each position and number that fits it, and loses one for each that
 * does not. */
static int score_phrase_sheet_layout(const struct sl_phrase_sheet *sheet, const char *layout)
{
    uint32_t seen = 0;
    int score = 0;

    for (struct sheet_item item = { 0 }; item.end < sheet->token_count;) {
        item = match_next_tokens_to_layout(sheet, layout, item.end);
        uint32_t position = item.position != NULL ? 1u << item.position->number : 0;
        if (strchr(layout, 'P') != NULL)
            score += (position & ~seen) != 0 ? 1 : -1;
        if (strchr(layout, 'N') != NULL)
            score += number_matches_word(&item) ? 1 : -1;
        seen |= position;
    }
    /* With only two tokens, a number from 2 to 24 counts as a word and not as a position. */
    return score == 1 && seen > 1u << 1 && sheet->token_count == 2 ? 0 : score;
}

unsigned sl_phrase_first_empty_position(const struct sl_phrase_sheet *sheet)
{
    unsigned at = 0;

    while (at < SL_RECOVERY_PHRASE_LENGTH && sheet->numbers[at] != 0)
        at++;
    return at + 1;
}

static enum sl_phrase_problem store_word_at_position(struct sl_phrase_sheet *sheet,
                                                     const struct sheet_item *item)
{
    unsigned position =
        item->position != NULL ? item->position->number : sl_phrase_first_empty_position(sheet);

    if (sheet->count == SL_RECOVERY_PHRASE_LENGTH || item->word == NULL)
        return SL_PHRASE_TOO_MANY;
    const struct sl_phrase_word *word =
        item->word->unknown && item->number != NULL ? item->number : item->word;
    sheet->problem_position = position;
    sheet->problem_word = *word;
    if (word->number == 0 && !(word->unknown && sheet->allow_unknown))
        return SL_PHRASE_NOT_A_WORD;
    if (item->number != NULL && item->number->number != word->number)
        return SL_PHRASE_NUMBER_DIFFERS;
    if (sheet->numbers[position - 1] != 0)
        return SL_PHRASE_POSITION_TWICE;
    sheet->numbers[position - 1] = word->number > 0 ? word->number : 1;
    sheet->count++;
    return SL_PHRASE_OK;
}

static void clear_words(struct sl_phrase_sheet *sheet)
{
    sl_wipe(sheet->numbers, sizeof sheet->numbers);
    sheet->count = 0;
}

/* Returns the number of tokens before the first problem. */
static size_t store_words_by_layout(struct sl_phrase_sheet *sheet, const char *layout)
{
    size_t start = 0;

    clear_words(sheet);
    sheet->problem = SL_PHRASE_OK;
    while (start < sheet->token_count) {
        struct sheet_item item = match_next_tokens_to_layout(sheet, layout, start);
        sheet->problem = store_word_at_position(sheet, &item);
        if (sheet->problem != SL_PHRASE_OK)
            break;
        start = item.end;
    }
    return start;
}

sl_rc sl_phrase_sheet_add_text(struct sl_phrase_sheet *sheet, struct sl_view text,
                               struct sl_err *err)
{
    size_t capacity = SL_PHRASE_TOKENS - sheet->token_count, added = 0;
    const char *layout = LAYOUTS[0];
    int best = 0;

    SL_TRY(sl_phrase_parse_words(text, capacity, sheet->tokens + sheet->token_count, &added, err));
    sheet->token_count += added < capacity ? added : capacity;
    for (size_t i = 1; i < sizeof LAYOUTS / sizeof *LAYOUTS; i++) {
        int score = score_phrase_sheet_layout(sheet, LAYOUTS[i]);
        if (score > best) {
            best = score;
            layout = LAYOUTS[i];
        }
    }
    size_t valid_tokens = store_words_by_layout(sheet, layout);
    if (sheet->problem == SL_PHRASE_TOO_MANY) {
        clear_words(sheet);
        sheet->token_count = 0;
    } else if (sheet->problem == SL_PHRASE_NOT_A_WORD || best >= SCORE_CERTAIN ||
               sheet->token_count >= SL_RECOVERY_PHRASE_LENGTH) {
        sheet->token_count = valid_tokens;
    } else { /* Report no problem yet, because more text may show that another layout was meant. */
        sheet->problem = SL_PHRASE_OK;
    }
    return SL_OK;
}

/* ---- detecting a sheet that was read in the wrong direction (WORDS-6) ---- */

/* The possible numbers of columns. Those of Safelight's own sheets are tried first. */
static const unsigned WIDTHS[] = { 4, 6, 2, 12, 3, 8, 24 };

enum direction {
    DOWN,
    FROM_RIGHT,
    DOWN_FROM_RIGHT,
    TYPED_DOWN_FROM_RIGHT,
    MIRRORED_DOWN,
    DIRECTIONS
};

/* Returns the index of word `i` of the phrase among the typed words, if they form rows of `width`
 * words. */
static unsigned typed_index_of_word(enum direction direction, unsigned width, unsigned i)
{
    unsigned height = SL_RECOVERY_PHRASE_LENGTH / width, row = i % height, column = i / height;

    if (direction == FROM_RIGHT)
        return i / width * width + (width - 1 - i % width);
    /* The words were both written and typed in columns, but starting from opposite sides. */
    if (direction == MIRRORED_DOWN)
        return (width - 1 - column) * height + row;
    return (direction == TYPED_DOWN_FROM_RIGHT ? height - 1 - row : row) * width +
           (direction == DOWN_FROM_RIGHT ? width - 1 - column : column);
}

enum sl_phrase_order sl_phrase_fix_word_order(unsigned numbers[SL_RECOVERY_PHRASE_LENGTH],
                                              sl_phrase_confirm_fn *confirm, void *ctx)
{
    const size_t widths = sizeof WIDTHS / sizeof *WIDTHS;
    enum sl_phrase_order found = SL_PHRASE_NO_ORDER;
    unsigned candidate[SL_RECOVERY_PHRASE_LENGTH];
    uint8_t key[SL_AGE_X25519_BYTES];

    for (size_t n = 0; n < DIRECTIONS * widths && found == SL_PHRASE_NO_ORDER; n++) {
        enum direction direction = (enum direction)(n / widths);
        for (unsigned i = 0; i < SL_RECOVERY_PHRASE_LENGTH; i++)
            candidate[i] = numbers[typed_index_of_word(direction, WIDTHS[n % widths], i)];
        if (memcmp(candidate, numbers, sizeof candidate) == 0 ||
            !sl_recovery_phrase_decode(candidate, key) ||
            (confirm != NULL && !confirm(ctx, candidate)))
            continue;
        memcpy(numbers, candidate, sizeof candidate);
        found = direction == FROM_RIGHT || direction == MIRRORED_DOWN ? SL_PHRASE_REVERSED
                                                                      : SL_PHRASE_COLUMNS;
    }
    sl_wipe(candidate, sizeof candidate);
    sl_wipe(key, sizeof key);
    return found;
}

const char *sl_phrase_order_reason_code(enum sl_phrase_order order)
{
    if (order == SL_PHRASE_NO_ORDER)
        return "phrase-wrong";
    return order == SL_PHRASE_COLUMNS ? "phrase-columns" : "phrase-reversed";
}
