/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses the typed words of a recovery phrase, and suggests corrections for mistyped ones.
 */
#include "text/phrase_input.h"

#include <string.h>
#include <utf8proc.h>

#include "base/message.h"

#define LETTERS_LEAST 4u /* no two words have the same four first letters */
#define WORD_MOST     32u

/* ---- letters ---- */

static bool begins(const char *word, const char *typed, size_t letters)
{
    return strncmp(word, typed, letters) == 0;
}

/* A letter more, less or another, or two that changed places. */
static bool is_one_slip(const char *a, const char *b)
{
    size_t la = strlen(a), lb = strlen(b), same = 0;

    while (a[same] != '\0' && a[same] == b[same])
        same++;
    while (la > same && lb > same && a[la - 1] == b[lb - 1]) {
        la--;
        lb--;
    }
    la -= same;
    lb -= same;
    return (la <= 1 && lb <= 1) ||
           (la == 2 && lb == 2 && a[same] == b[same + 1] && a[same + 1] == b[same]);
}

static void find_near(const char *typed, struct sl_typed_word *w)
{
    size_t len = strlen(typed);

    for (unsigned i = 0; i < SL_WORD_COUNT && w->near_count < SL_TYPED_NEAR_MAX; i++)
        if (is_one_slip(sl_word(i), typed))
            w->near[w->near_count++] = i + 1;
    if (w->near_count > 0 && len < sizeof w->typed)
        memcpy(w->typed, typed, len + 1);
}

/* WORDS-1: whole, or by letters that no other word begins with. */
static void read_letters(const char *typed, struct sl_typed_word *w)
{
    size_t letters = strlen(typed);

    for (unsigned i = 0; i < SL_WORD_COUNT && w->number == 0; i++)
        if (strcmp(sl_word(i), typed) == 0 ||
            (letters >= LETTERS_LEAST && begins(sl_word(i), typed, letters)))
            w->number = i + 1;
    if (w->number == 0)
        find_near(typed, w); /* WORDS-2 */
}

/* ---- digits ---- */

static bool is_digit(utf8proc_int32_t point)
{
    return utf8proc_category(point) == UTF8PROC_CATEGORY_ND;
}

/* The digits of every script stand in a row, from zero on. */
static unsigned digit_of(utf8proc_int32_t point)
{
    unsigned value = 0;

    while (is_digit(point - 1 - (utf8proc_int32_t)value))
        value++;
    return value % 10;
}

/* ---- one word ---- */

struct reading {
    struct sl_typed_word *words;
    size_t most, count;
    char letters[WORD_MOST + 1]; /* of the word that is being read */
    size_t letter_count;
    unsigned digit_count, number;
    bool strange; /* a sign that no word has */
    bool unknown; /* a question mark, and nothing else */
};

static void end_word(struct reading *r)
{
    struct sl_typed_word w = { 0 };
    bool mixed = r->letter_count > 0 && r->digit_count > 0;

    if (r->letter_count + r->digit_count == 0 && !r->strange && !r->unknown)
        return;
    r->letters[r->letter_count < WORD_MOST ? r->letter_count : WORD_MOST] = '\0';
    w.unknown = r->unknown && r->letter_count + r->digit_count == 0 && !r->strange;
    w.digits = !r->strange && !mixed && r->digit_count > 0;
    if (!r->strange && !mixed && r->letter_count > 0 && r->letter_count <= WORD_MOST)
        read_letters(r->letters, &w);
    else if (w.digits && r->number <= SL_WORD_COUNT)
        w.number = r->number;
    if (r->count < r->most)
        r->words[r->count] = w;
    r->count++;
    sl_wipe(&w, sizeof w);
    sl_wipe(r->letters, sizeof r->letters);
    r->letter_count = r->digit_count = r->number = 0;
    r->strange = r->unknown = false;
}

static void take_point(struct reading *r, utf8proc_int32_t point)
{
    if (point >= 'a' && point <= 'z') {
        if (r->letter_count < WORD_MOST)
            r->letters[r->letter_count] = (char)point;
        r->letter_count++;
    } else if (is_digit(point)) {
        r->number = r->number <= SL_WORD_COUNT ? 10 * r->number + digit_of(point) : r->number;
        r->digit_count++;
    } else if (point == '?' || point == 0x61f) { /* an Arabic one */
        r->unknown = true;
    } else if (utf8proc_category(point) <= UTF8PROC_CATEGORY_NO) { /* letters, marks, numbers */
        r->strange = true;
    } else { /* blanks, and whatever stands between words */
        end_word(r);
    }
}

sl_rc sl_typed_words(struct sl_view text, size_t most, struct sl_typed_word *ret, size_t *count,
                     struct sl_err *err)
{
    /* One spelling: small letters without accents, no marks that nobody sees. */
    const utf8proc_option_t how = UTF8PROC_STABLE | UTF8PROC_COMPAT | UTF8PROC_DECOMPOSE |
                                  UTF8PROC_CASEFOLD | UTF8PROC_IGNORE | UTF8PROC_STRIPMARK;
    SL_AUTO_FREE(secret) *room = NULL;
    struct reading r = { .words = ret, .most = most };

    *count = 0;
    if (text.len == 0)
        return SL_OK;
    utf8proc_ssize_t points = utf8proc_decompose(text.at, (utf8proc_ssize_t)text.len, NULL, 0, how);
    if (points < 0)
        return sl_fail(
            err, SL_E_USAGE,
            _("cannot read the recovery phrase: the text that you entered is not valid UTF-8"));
    if (points == 0)
        return SL_OK;
    SL_TRY(sl_secret_blank((size_t)points * sizeof(utf8proc_int32_t), &room, err));
    utf8proc_int32_t *at = (utf8proc_int32_t *)(void *)sl_secret_fill(room);
    (void)utf8proc_decompose(text.at, (utf8proc_ssize_t)text.len, at, points, how);
    for (utf8proc_ssize_t i = 0; i < points; i++)
        take_point(&r, at[i]);
    end_word(&r);
    *count = r.count;
    sl_wipe(&r, sizeof r);
    return SL_OK;
}
