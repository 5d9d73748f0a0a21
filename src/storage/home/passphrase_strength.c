/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Scores a passphrase as an attacker would: a repetition, a row of keys or a very common word
 * counts as one character, whatever its length.
 */
#include "home/passphrase_strength.h"

#include <string.h>

#include "base/message.h"

#define PIECE_LEAST 3u  /* signs that make a piece: fewer are in every text */
#define POINTS_MIN  16u /* two for each sign, one for a digit */

/* Rows of keys and letters, also read backwards, and what leads every list of stolen passwords. */
static const char *const KNOWN[] = {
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
    /* Cyrillic */
    "абвгдеёжзийклмнопрстуфхцчшщъыьэюя",
    "йцукенгшщзхъ",
    "фывапролджэ",
    "ячсмитьбю",
    "пароль",
    "привет",
    /* Persian and Arabic */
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

/* As a guesser sees it: small letters, and letters for the signs that stand for them. */
static char plain(char c, bool as_letter)
{
    static const char signs[] = "0134578@$!", letters[] = "oieastbasi";
    const char *at = as_letter && c != '\0' ? strchr(signs, c) : NULL;

    if (at != NULL)
        return letters[at - signs];
    return (char)(c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c);
}

static bool alike(char typed, char known)
{
    return plain(typed, false) == known || plain(typed, true) == known;
}

/* How many bytes of `text` go on as `known` does from `at`, in steps of 1 or -1. */
static size_t run(struct sl_view text, const char *known, size_t len, size_t at, int step)
{
    size_t count = 0;

    while (count < text.len && at < len && alike((char)text.at[count], known[at])) {
        count++;
        at += (size_t)step; /* below 0 it is beyond the end, too */
    }
    return count;
}

static size_t known_piece(struct sl_view text)
{
    size_t longest = 0;

    for (size_t i = 0; i < sizeof KNOWN / sizeof *KNOWN; i++) {
        size_t len = strlen(KNOWN[i]);
        for (size_t at = 0; at < len; at++) {
            size_t on = run(text, KNOWN[i], len, at, 1), back = run(text, KNOWN[i], len, at, -1);
            longest = on > longest ? on : longest;
            longest = back > longest ? back : longest;
        }
    }
    return longest;
}

/* What stood before `from` already; it may reach into itself, as in "aaaa". */
static size_t repeated_piece(struct sl_view all, size_t from)
{
    size_t longest = 0;

    for (size_t at = 0; at < from; at++) {
        size_t count = 0;
        while (from + count < all.len && all.at[at + count] == all.at[from + count])
            count++;
        longest = count > longest ? count : longest;
    }
    return longest;
}

/* UTF-8: letters begin with any byte but these. */
static bool goes_on(uint8_t byte)
{
    return (byte & 0xc0) == 0x80;
}

/* ASCII's, Persian ones or Arabic ones. */
static bool begins_with_digit(struct sl_view text)
{
    unsigned first = text.at[0], second = text.len > 1 ? text.at[1] : 0;

    return (first >= '0' && first <= '9') || (first == 0xdb && second >= 0xb0 && second <= 0xb9) ||
           (first == 0xd9 && second >= 0xa0 && second <= 0xa9);
}

static size_t letters(struct sl_view text)
{
    size_t count = 0;

    for (size_t i = 0; i < text.len; i++)
        count += goes_on(text.at[i]) ? 0 : 1;
    return count;
}

static unsigned points(struct sl_view all)
{
    unsigned sum = 0;
    size_t i = 0;

    while (i < all.len && sum < POINTS_MIN) {
        struct sl_view rest = { all.at + i, all.len - i };
        size_t known = known_piece(rest), repeated = repeated_piece(all, i);
        size_t piece = known > repeated ? known : repeated;
        bool one = letters((struct sl_view){ rest.at, piece }) < PIECE_LEAST;
        sum += goes_on(all.at[i]) ? 0 : one && begins_with_digit(rest) ? 1 : 2;
        i += one ? 1 : piece;
    }
    return sum;
}

const char *sl_passphrase_weakness(struct sl_view words)
{
    if (letters(words) < SL_PASSPHRASE_LETTERS)
        return _("the passphrase has fewer than 10 characters");
    if (points(words) < POINTS_MIN)
        return _("the passphrase consists of what attackers try first: common words, keyboard "
                 "rows, dates, repetitions");
    return NULL;
}
