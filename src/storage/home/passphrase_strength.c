/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Scores a passphrase as an attacker would: a repetition, a row of keys or a very common word
 * counts as one character, whatever its length.
 */
#include "home/passphrase_strength.h"

#include <string.h>

#include "base/message.h"

/* A match needs this many characters to count as a pattern, because shorter matches occur in any
 * text. */
#define PATTERN_CHARS_MIN 3u
/* A digit scores one point. Any other character, or a whole pattern, scores two. */
#define SCORE_MIN         16u

/* These are alphabets, keyboard rows, and the most common words in lists of stolen passwords. They
 * are also matched backwards. */
static const char *const COMMON_PATTERNS[] = {
    "abcdefghijklmnopqrstuvwxyz",
    "01234567890",
    "qwertyuiop",
    "qwertzuiop",
    "azertyuiop",
    "asdfghjkl",
    "yxcvbnm",
    "zxcvbnm",
    "1q2w3e4r5t6y7u8i9o0p",
    "1qaz2wsx3edc4rfv5tgb",
    "password",
    "passwort",
    "passwd",
    "motdepasse",
    "contrasena",
    "iloveyou",
    "letmein",
    "welcome",
    "changeme",
    "administrator",
    "trustno",
    "default",
    "secret",
    "master",
    "login",
    "hello",
    "monkey",
    "dragon",
    "shadow",
    "sunshine",
    "princess",
    "football",
    "baseball",
    "superman",
    "batman",
    "starwars",
    "pokemon",
    "freedom",
    "whatever",
    "computer",
    "internet",
    "safelight",
    "summer",
    "sommer",
    "winter",
    "spring",
    /* The following patterns are in Cyrillic. */
    "абвгдеёжзийклмнопрстуфхцчшщъыьэюя",
    "йцукенгшщзхъ",
    "фывапролджэ",
    "ячсмитьбю",
    "пароль",
    "привет",
    /* The following patterns are in Persian and Arabic. */
    "۰۱۲۳۴۵۶۷۸۹۰",
    "٠١٢٣٤٥٦٧٨٩٠",
    "ابپتثجچحخدذرزژسشصضطظعغفقکگلمنوهی",
    "ابتثجحخدذرزسشصضطظعغفقكلمنهوي",
    "ضصثقفغعهخحجچ",
    "شسیبلاتنمکگ",
    "شسيبلاتنمكط",
    "رمز",
    "عبور",
    "کلمه",
    "كلمة",
    "المرور",
    "السر",
    "سلام",
};

/* Converts to lower case, as a password cracker would. With `as_letter`, it also undoes
 * substitutions such as '0' for 'o'. */
static char fold_char(char c, bool as_letter)
{
    static const char symbols[] = "0134578@$!", letters[] = "oieastbasi";
    const char *at = as_letter && c != '\0' ? strchr(symbols, c) : NULL;

    if (at != NULL)
        return letters[at - symbols];
    return (char)(c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c);
}

static bool matches_when_folded(char typed, char expected)
{
    return fold_char(typed, false) == expected || fold_char(typed, true) == expected;
}

/* Returns how many leading bytes of `text` match `pattern`, which is read from index `at` in steps
 * of 1 or -1. */
static size_t pattern_match_length(struct sl_view text, const char *pattern, size_t len, size_t at,
                                   int step)
{
    size_t count = 0;

    while (count < text.len && at < len && matches_when_folded((char)text.at[count], pattern[at])) {
        count++;
        at += (size_t)step; /* A step below 0 wraps to a huge index, which also ends the loop. */
    }
    return count;
}

static size_t longest_guessable_prefix(struct sl_view text)
{
    size_t longest = 0;

    for (size_t i = 0; i < sizeof COMMON_PATTERNS / sizeof *COMMON_PATTERNS; i++) {
        size_t len = strlen(COMMON_PATTERNS[i]);
        for (size_t at = 0; at < len; at++) {
            size_t forward = pattern_match_length(text, COMMON_PATTERNS[i], len, at, 1),
                   backward = pattern_match_length(text, COMMON_PATTERNS[i], len, at, -1);
            longest = forward > longest ? forward : longest;
            longest = backward > longest ? backward : longest;
        }
    }
    return longest;
}

/* Returns the length of the longest sequence at `from` that also starts earlier in the text. The
 * two may overlap, as in "aaaa". */
static size_t longest_repetition(struct sl_view text, size_t from)
{
    size_t longest = 0;

    for (size_t at = 0; at < from; at++) {
        size_t count = 0;
        while (from + count < text.len && text.at[at + count] == text.at[from + count])
            count++;
        longest = count > longest ? count : longest;
    }
    return longest;
}

static bool is_utf8_continuation(uint8_t byte)
{
    return (byte & 0xc0) == 0x80;
}

/* Returns whether the text begins with an ASCII, Persian or Arabic digit. */
static bool begins_with_digit(struct sl_view text)
{
    unsigned first = text.at[0], second = text.len > 1 ? text.at[1] : 0;

    return (first >= '0' && first <= '9') || (first == 0xdb && second >= 0xb0 && second <= 0xb9) ||
           (first == 0xd9 && second >= 0xa0 && second <= 0xa9);
}

static size_t count_characters(struct sl_view text)
{
    size_t count = 0;

    for (size_t i = 0; i < text.len; i++)
        count += is_utf8_continuation(text.at[i]) ? 0 : 1;
    return count;
}

static unsigned score_passphrase(struct sl_view text)
{
    unsigned sum = 0;
    size_t i = 0;

    while (i < text.len && sum < SCORE_MIN) {
        struct sl_view rest = { text.at + i, text.len - i };
        size_t common = longest_guessable_prefix(rest), repeated = longest_repetition(text, i);
        size_t match_len = common > repeated ? common : repeated;
        bool is_single_char =
            count_characters((struct sl_view){ rest.at, match_len }) < PATTERN_CHARS_MIN;
        sum += is_utf8_continuation(text.at[i])            ? 0
               : is_single_char && begins_with_digit(rest) ? 1
                                                           : 2;
        i += is_single_char ? 1 : match_len;
    }
    return sum;
}

const char *sl_passphrase_describe_weakness(struct sl_view passphrase)
{
    if (count_characters(passphrase) < SL_PASSPHRASE_CHARS_MIN)
        return _("the passphrase has fewer than 10 characters");
    if (score_passphrase(passphrase) < SCORE_MIN)
        return _("the passphrase consists of what attackers try first: common words, keyboard "
                 "rows, dates, repetitions");
    return NULL;
}
