/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the layout and the reading direction of a typed recovery phrase. See phrase_sheet.h.
 */
#include "text/phrase_sheet.h"

#include <string.h>

/* ---- layout (WORDS-5) ---- */

/* The parts of one entry: Position, Word, Number. The word itself may be typed as a number, so only
 * the whole text shows which layout it has. */
static const char *const LAYOUTS[] = { "W", "PW", "WN", "PWN", "WP", "NW", "NWP", "PNW" };

#define SCORE_CERTAIN 5 /* a plain phrase begins like this less than once in a billion */

struct entry {
    const struct sl_typed_word *position, *word, *number; /* NULL: left out */
    size_t end;
};

static bool is_position(const struct sl_typed_word *token)
{
    return token->digits && token->number >= 1 && token->number <= SL_PAPER_NUMBERS;
}

static struct entry read_entry(const struct sl_phrase_sheet *s, const char *layout, size_t start)
{
    struct entry e = { .end = start };

    for (const char *part = layout; *part != '\0' && e.end < s->token_count; part++) {
        const struct sl_typed_word *token = &s->tokens[e.end];
        const struct sl_typed_word *next = e.end + 1 < s->token_count ? token + 1 : NULL;
        const struct sl_typed_word *word = e.word != NULL ? e.word : next;
        if (*part == 'W')
            e.word = token;
        else if (*part == 'P' && word != NULL && is_position(token))
            e.position = token;
        else if (*part == 'N' && word != NULL && !word->digits && token->digits &&
                 (token->number == word->number || !is_position(token) || *layout != 'P'))
            e.number = token;
        else
            continue;
        e.end++;
    }
    return e;
}

static bool number_agrees(const struct entry *e)
{
    return e->number != NULL && e->word != NULL && e->word->number == e->number->number;
}

/* A point for each position and number that fits, and one less for each that does not. */
static int score_layout(const struct sl_phrase_sheet *s, const char *layout)
{
    uint32_t seen = 0;
    int score = 0;

    for (struct entry e = { 0 }; e.end < s->token_count;) {
        e = read_entry(s, layout, e.end);
        uint32_t position = e.position != NULL ? 1u << e.position->number : 0;
        if (strchr(layout, 'P') != NULL)
            score += (position & ~seen) != 0 ? 1 : -1;
        if (strchr(layout, 'N') != NULL)
            score += number_agrees(&e) ? 1 : -1;
        seen |= position;
    }
    /* A single small number is a word, unless it is the first position. */
    return score == 1 && seen > 1u << 1 && s->token_count == 2 ? 0 : score;
}

unsigned sl_phrase_next(const struct sl_phrase_sheet *sheet)
{
    unsigned at = 0;

    while (at < SL_PAPER_NUMBERS && sheet->numbers[at] != 0)
        at++;
    return at + 1;
}

static enum sl_phrase_problem place_entry(struct sl_phrase_sheet *s, const struct entry *e)
{
    unsigned position = e->position != NULL ? e->position->number : sl_phrase_next(s);

    if (s->count == SL_PAPER_NUMBERS || e->word == NULL)
        return SL_PHRASE_TOO_MANY;
    const struct sl_typed_word *word = e->word->unknown && e->number != NULL ? e->number : e->word;
    s->problem_position = position;
    s->problem_word = *word;
    if (word->number == 0 && !(word->unknown && s->allow_unknown))
        return SL_PHRASE_NOT_A_WORD;
    if (e->number != NULL && e->number->number != word->number)
        return SL_PHRASE_NUMBER_DIFFERS;
    if (s->numbers[position - 1] != 0)
        return SL_PHRASE_POSITION_TWICE;
    s->numbers[position - 1] = word->number > 0 ? word->number : 1;
    s->count++;
    return SL_PHRASE_FINE;
}

static void clear_words(struct sl_phrase_sheet *s)
{
    sl_wipe(s->numbers, sizeof s->numbers);
    s->count = 0;
}

/* Returns the number of tokens before the first problem. */
static size_t place_entries(struct sl_phrase_sheet *s, const char *layout)
{
    size_t start = 0;

    clear_words(s);
    s->problem = SL_PHRASE_FINE;
    while (start < s->token_count) {
        struct entry e = read_entry(s, layout, start);
        s->problem = place_entry(s, &e);
        if (s->problem != SL_PHRASE_FINE)
            break;
        start = e.end;
    }
    return start;
}

sl_rc sl_phrase_add(struct sl_phrase_sheet *sheet, struct sl_view text, struct sl_err *err)
{
    size_t capacity = SL_PHRASE_TOKENS - sheet->token_count, added = 0;
    const char *layout = LAYOUTS[0];
    int best = 0;

    SL_TRY(sl_typed_words(text, capacity, sheet->tokens + sheet->token_count, &added, err));
    sheet->token_count += added < capacity ? added : capacity;
    for (size_t i = 1; i < sizeof LAYOUTS / sizeof *LAYOUTS; i++) {
        int score = score_layout(sheet, LAYOUTS[i]);
        if (score > best) {
            best = score;
            layout = LAYOUTS[i];
        }
    }
    size_t good = place_entries(sheet, layout);
    if (sheet->problem == SL_PHRASE_TOO_MANY) {
        clear_words(sheet);
        sheet->token_count = 0;
    } else if (sheet->problem == SL_PHRASE_NOT_A_WORD || best >= SCORE_CERTAIN ||
               sheet->token_count >= SL_PAPER_NUMBERS) {
        sheet->token_count = good;
    } else { /* more text may still change the layout */
        sheet->problem = SL_PHRASE_FINE;
    }
    return SL_OK;
}

/* ---- direction (WORDS-6) ---- */

static const unsigned WIDTHS[] = { 4, 6, 2, 12, 3, 8, 24 }; /* our own sheets first */

enum direction {
    DOWN,
    FROM_RIGHT,
    DOWN_FROM_RIGHT,
    TYPED_DOWN_FROM_RIGHT,
    MIRRORED_DOWN,
    DIRECTIONS
};

/* Where word `i` of the phrase is among the typed words, if they form rows of `width`. */
static unsigned typed_index(enum direction direction, unsigned width, unsigned i)
{
    unsigned height = SL_PAPER_NUMBERS / width, row = i % height, column = i / height;

    if (direction == FROM_RIGHT)
        return i / width * width + (width - 1 - i % width);
    if (direction == MIRRORED_DOWN) /* written and typed in columns, from opposite sides */
        return (width - 1 - column) * height + row;
    return (direction == TYPED_DOWN_FROM_RIGHT ? height - 1 - row : row) * width +
           (direction == DOWN_FROM_RIGHT ? width - 1 - column : column);
}

enum sl_phrase_order sl_phrase_reorder(unsigned numbers[SL_PAPER_NUMBERS], sl_phrase_proof *proof,
                                       void *who)
{
    const size_t widths = sizeof WIDTHS / sizeof *WIDTHS;
    enum sl_phrase_order found = SL_PHRASE_NO_ORDER;
    unsigned tried[SL_PAPER_NUMBERS];
    uint8_t key[SL_AGE_X25519_BYTES];

    for (size_t n = 0; n < DIRECTIONS * widths && found == SL_PHRASE_NO_ORDER; n++) {
        enum direction direction = (enum direction)(n / widths);
        for (unsigned i = 0; i < SL_PAPER_NUMBERS; i++)
            tried[i] = numbers[typed_index(direction, WIDTHS[n % widths], i)];
        if (memcmp(tried, numbers, sizeof tried) == 0 || !sl_paper_read(tried, key) ||
            (proof != NULL && !proof(who, tried)))
            continue;
        memcpy(numbers, tried, sizeof tried);
        found = direction == FROM_RIGHT || direction == MIRRORED_DOWN ? SL_PHRASE_REVERSED
                                                                      : SL_PHRASE_COLUMNS;
    }
    sl_wipe(tried, sizeof tried);
    sl_wipe(key, sizeof key);
    return found;
}

const char *sl_phrase_order_code(enum sl_phrase_order order)
{
    if (order == SL_PHRASE_NO_ORDER)
        return "phrase-wrong";
    return order == SL_PHRASE_COLUMNS ? "phrase-columns" : "phrase-reversed";
}
