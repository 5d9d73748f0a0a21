/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses the typed words of a recovery phrase, and suggests corrections for mistyped ones.
 */
#include "text/phrase_input.h"

#include <string.h>
#include <utf8proc.h>

#include "base/message.h"

#define PREFIX_LEN_MIN 4u /* No two words of the word list share their first four letters. */
#define WORD_LEN_MAX   32u

/* ---- looking up a recovery word that was typed as letters ---- */

static bool starts_with(const char *word, const char *typed, size_t len)
{
    return strncmp(word, typed, len) == 0;
}

/* A typo is one letter added, removed or replaced, or two neighbouring letters swapped. */
static bool differs_by_one_typo(const char *a, const char *b)
{
    size_t len_a = strlen(a), len_b = strlen(b), prefix_len = 0;

    while (a[prefix_len] != '\0' && a[prefix_len] == b[prefix_len])
        prefix_len++;
    while (len_a > prefix_len && len_b > prefix_len && a[len_a - 1] == b[len_b - 1]) {
        len_a--;
        len_b--;
    }
    len_a -= prefix_len;
    len_b -= prefix_len;
    return (len_a <= 1 && len_b <= 1) ||
           (len_a == 2 && len_b == 2 && a[prefix_len] == b[prefix_len + 1] &&
            a[prefix_len + 1] == b[prefix_len]);
}

static void suggest_similar_words(const char *typed, struct sl_phrase_word *word)
{
    size_t len = strlen(typed);

    for (unsigned i = 0; i < SL_WORD_COUNT && word->suggestion_count < SL_PHRASE_SUGGESTIONS_MAX;
         i++)
        if (differs_by_one_typo(sl_bip39_get_word(i), typed))
            word->suggestions[word->suggestion_count++] = i + 1;
    if (word->suggestion_count > 0 && len < sizeof word->typed)
        memcpy(word->typed, typed, len + 1);
}

/* A word may be typed in full, or as a prefix of four or more letters (WORDS-1). */
static void look_up_bip39_word(const char *typed, struct sl_phrase_word *word)
{
    size_t len = strlen(typed);

    for (unsigned i = 0; i < SL_WORD_COUNT && word->number == 0; i++)
        if (strcmp(sl_bip39_get_word(i), typed) == 0 ||
            (len >= PREFIX_LEN_MIN && starts_with(sl_bip39_get_word(i), typed, len)))
            word->number = i + 1;
    /* A wrong word is reported with the words that are one typo away (WORDS-2). */
    if (word->number == 0)
        suggest_similar_words(typed, word);
}

/* ---- reading the digits of a recovery word that was typed as a number ---- */

static bool is_digit(utf8proc_int32_t point)
{
    return utf8proc_category(point) == UTF8PROC_CATEGORY_ND;
}

/* In Unicode, the ten digits of every script have consecutive code points, starting with zero. */
static unsigned digit_value(utf8proc_int32_t point)
{
    unsigned value = 0;

    while (is_digit(point - 1 - (utf8proc_int32_t)value))
        value++;
    return value % 10;
}

/* ---- splitting the text into words ---- */

struct phrase_parser {
    struct sl_phrase_word *words;
    size_t capacity, count;
    char letters[WORD_LEN_MAX + 1]; /* letters of the current word */
    size_t letter_count;
    unsigned digit_count, number;
    bool has_invalid_char; /* the current word has a character that no word of the list has */
    /* the current word has a question mark, which means that the user cannot read it */
    bool unknown;
};

static void end_typed_word(struct phrase_parser *parser)
{
    struct sl_phrase_word word = { 0 };
    bool mixed = parser->letter_count > 0 && parser->digit_count > 0;

    if (parser->letter_count + parser->digit_count == 0 && !parser->has_invalid_char &&
        !parser->unknown)
        return;
    parser->letters[parser->letter_count < WORD_LEN_MAX ? parser->letter_count : WORD_LEN_MAX] =
        '\0';
    word.unknown = parser->unknown && parser->letter_count + parser->digit_count == 0 &&
                   !parser->has_invalid_char;
    word.is_numeric = !parser->has_invalid_char && !mixed && parser->digit_count > 0;
    if (!parser->has_invalid_char && !mixed && parser->letter_count > 0 &&
        parser->letter_count <= WORD_LEN_MAX)
        look_up_bip39_word(parser->letters, &word);
    else if (word.is_numeric && parser->number <= SL_WORD_COUNT)
        word.number = parser->number;
    if (parser->count < parser->capacity)
        parser->words[parser->count] = word;
    parser->count++;
    sl_wipe(&word, sizeof word);
    sl_wipe(parser->letters, sizeof parser->letters);
    parser->letter_count = parser->digit_count = parser->number = 0;
    parser->has_invalid_char = parser->unknown = false;
}

static void consume_char(struct phrase_parser *parser, utf8proc_int32_t point)
{
    if (point >= 'a' && point <= 'z') {
        if (parser->letter_count < WORD_LEN_MAX)
            parser->letters[parser->letter_count] = (char)point;
        parser->letter_count++;
    } else if (is_digit(point)) {
        parser->number = parser->number <= SL_WORD_COUNT ? 10 * parser->number + digit_value(point)
                                                         : parser->number;
        parser->digit_count++;
    } else if (point == '?' || point == 0x61f) { /* U+061F is the Arabic question mark. */
        parser->unknown = true;
    } else if (utf8proc_category(point) <= UTF8PROC_CATEGORY_NO) {
        /* Any other letter, mark or number makes the word invalid. */
        parser->has_invalid_char = true;
    } else { /* Spaces, punctuation and symbols separate words. */
        end_typed_word(parser);
    }
}

sl_rc sl_phrase_parse_words(struct sl_view text, size_t capacity, struct sl_phrase_word *ret,
                            size_t *count, struct sl_err *err)
{
    /* Normalise the text to lower case, without accents or invisible marks. */
    const utf8proc_option_t options = UTF8PROC_STABLE | UTF8PROC_COMPAT | UTF8PROC_DECOMPOSE |
                                      UTF8PROC_CASEFOLD | UTF8PROC_IGNORE | UTF8PROC_STRIPMARK;
    SL_AUTO_FREE(secret) *buffer = NULL;
    struct phrase_parser parser = { .words = ret, .capacity = capacity };

    *count = 0;
    if (text.len == 0)
        return SL_OK;
    utf8proc_ssize_t point_count =
        utf8proc_decompose(text.at, (utf8proc_ssize_t)text.len, NULL, 0, options);
    if (point_count < 0)
        return sl_fail_as(
            err, SL_E_USAGE, SL_TAG("phrase-wrong"),
            _("cannot read the recovery phrase: the text that you entered is not valid UTF-8"));
    if (point_count == 0)
        return SL_OK;
    SL_TRY(sl_secret_new_zeroed((size_t)point_count * sizeof(utf8proc_int32_t), &buffer, err));
    utf8proc_int32_t *points = (utf8proc_int32_t *)(void *)sl_secret_fill(buffer);
    (void)utf8proc_decompose(text.at, (utf8proc_ssize_t)text.len, points, point_count, options);
    for (utf8proc_ssize_t i = 0; i < point_count; i++)
        consume_char(&parser, points[i]);
    end_typed_word(&parser);
    *count = parser.count;
    sl_wipe(&parser, sizeof parser);
    return SL_OK;
}
