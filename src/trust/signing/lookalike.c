/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Detects lines that imitate a marker line of Safelight's own formats, such as "# SAFELIGHT RELEASE
 * 1". A line is reduced to its letters, digits and '#', and matched against a table of patterns. No
 * table of look-alike letters is complete, so a few unknown characters may replace letters of a
 * pattern.
 */
#include "signing/lookalike.h"

#include <ctype.h>
#include <string.h>

#include "base/confusables.h"
#include "base/message.h"

#define PATTERN_MAX 48u
#define NO_MATCH    UINT8_MAX
#define IGNORED     ' ' /* the symbol for spaces, punctuation and invisible characters */
/* The symbol for any other non-ASCII character, which may be invisible or look like any letter. */
#define UNKNOWN     '?'

/* A pattern matches from the start of a line. N is a number, X a hex digit, * anything, and $ the
 * end of the line. Patterns without '#' require more of the marker, so that ordinary prose does not
 * match. */
static const struct {
    const char *marker;
    const char *patterns[5];
} MARKERS[] = {
    { "# SAFELIGHT RELEASE 1", { "#safelightrelease", "safelightreleaseN$" } },
    { "# SAFELIGHT WITHDRAWAL 1", { "#safelightwithdrawal", "safelightwithdrawalN$" } },
    { "# SAFELIGHT OBJECTION 1", { "#safelightobjection", "safelightobjectionN$" } },
    { "# SAFELIGHT ORDER 1", { "#safelightorder", "safelightorderN$" } },
    { "# SAFELIGHT OWN VOICE 1", { "#safelightownvoice", "safelightownvoiceN$" } },
    { "# SAFELIGHT VOICE 1", { "#safelightvoice", "safelightvoiceN$" } },
    { "# SAFELIGHT ... 1", { "#safelight*N$" } },
    { "1 namespaces=\"safelight\" ssh-ed25519 ...", { "Nnamespacessafelightsshed" } },
    { "# names: ..., promised: ..., letter: ...",
      { "#names*promised*letter", "#names*letterXXXXXXXXXXXXXXXX", "#namesNpromised",
        "namesNpromisedN", "*promisedNletterXXXXXXXXXXXXXXXX" } },
    { "# printed with ... names or more: age1...",
      { "#printedwithNnames", "#printedwith*namesormore", "*namesormoreage1" } },
    { "# original: ...", { "#originalXXXXXXXXXXXXXXXX" } },
};

/* ---- Normalising one character ---- */

/* Maps a full-width, mathematical, circled or small-capital character to ASCII. Any other character
 * is returned unchanged. */
static uint32_t styled_to_ascii(uint32_t code_point)
{
    static const uint16_t small_capitals[26] = { 0x1d00, 0x299,  0x1d04, 0x1d05, 0x1d07, 0xa730,
                                                 0x262,  0x29c,  0x26a,  0x1d0a, 0x1d0b, 0x29f,
                                                 0x1d0d, 0x274,  0x1d0f, 0x1d18, 0xa7af, 0x280,
                                                 0xa731, 0x1d1b, 0x1d1c, 0x1d20, 0x1d21, 'x',
                                                 0x28f,  0x1d22 };

    if (code_point >= 0xff01 && code_point <= 0xff5e) /* These are the full-width forms of ASCII. */
        return code_point - 0xfee0;
    if (code_point >= 0x1d400 && code_point <= 0x1d6a3)
        return 'a' + (code_point - 0x1d400) % 26;
    if (code_point >= 0x1d7ce && code_point <= 0x1d7ff)
        return '0' + (code_point - 0x1d7ce) % 10;
    if (code_point >= 0x24b6 && code_point <= 0x24e9)
        return 'a' + (code_point - 0x24b6) % 26;
    /* These characters look like '#'. */
    if (code_point == 0x266f || code_point == 0xfe5f || code_point == 0x2317 ||
        code_point == 0x22d5)
        return '#';
    for (uint32_t i = 0; code_point >= 0x80 && i < 26; i++)
        if (code_point == small_capitals[i])
            return 'a' + i;
    return code_point;
}

/* Consumes one character of *line, and returns a lower-case letter, a digit, '#', IGNORED or
 * UNKNOWN. */
static char next_normalised_symbol(struct sl_view *line)
{
    char character[5] = "", skeleton[5];
    size_t len = 0;
    uint32_t code_point = styled_to_ascii(sl_utf8_decode_char(*line, &len));

    len = len > 0 ? len : 1;
    memcpy(character, line->at, len);
    *line = (struct sl_view){ line->at + len, line->len - len };
    if (sl_confusables_digit_value(code_point) <= 9)
        return (char)('0' + sl_confusables_digit_value(code_point));
    if (code_point < 0x80)
        return (char)(isalpha((int)code_point) ? tolower((int)code_point)
                      : code_point == '#'      ? '#'
                                               : IGNORED);
    sl_confusables_skeleton(character, skeleton);
    return (char)(skeleton[0] == '\0'         ? IGNORED
                  : (skeleton[0] & 0x80) != 0 ? UNKNOWN
                                              : skeleton[0]);
}

static char fold_confusable_char(char c)
{
    return (char)(c == 'i' || c == '1' ? 'l' : c == '0' ? 'o' : c);
}

static bool symbol_matches(char symbol, char pattern_char)
{
    if (pattern_char == 'N')
        return isdigit((unsigned char)symbol) != 0;
    if (pattern_char == 'X')
        return isxdigit((unsigned char)symbol) != 0;
    return fold_confusable_char(symbol) == fold_confusable_char(pattern_char);
}

/* ---- Matching a line against one pattern ---- */

static void keep_lower_cost(uint8_t *cost, unsigned candidate)
{
    if (candidate < *cost)
        *cost = (uint8_t)candidate;
}

/* cost[i] is the minimum number of substitutions with which the line so far matches the first i
 * characters of the pattern. Each call updates the costs for one more symbol, so the time is linear
 * in the line's length. */
static void advance_fuzzy_match(const char *pattern, size_t len, char symbol,
                                uint8_t cost[PATTERN_MAX + 1])
{
    uint8_t next[PATTERN_MAX + 1];
    bool may_skip = symbol == UNKNOWN || symbol == '#';
    bool may_substitute = symbol == UNKNOWN || isdigit((unsigned char)symbol);

    memset(next, NO_MATCH, sizeof next);
    for (size_t i = 0; i <= len; i++) {
        if (cost[i] == NO_MATCH)
            continue;
        bool in_number = i > 0 && pattern[i - 1] == 'N' && symbol_matches(symbol, 'N');
        if (may_skip || in_number || pattern[i] == '*')
            keep_lower_cost(&next[i], cost[i]);
        size_t at = pattern[i] == '*' ? i + 1 : i;
        if (at < len && symbol_matches(symbol, pattern[at]))
            keep_lower_cost(&next[at + 1], cost[i]);
        else if (at < len && may_substitute && pattern[at] != '#' && pattern[at + 1] != '$')
            keep_lower_cost(&next[at + 1], cost[i] + 1u);
    }
    memcpy(cost, next, sizeof next);
}

static bool line_fuzzily_matches_pattern(struct sl_view line, const char *pattern)
{
    size_t len = strcspn(pattern, "$"), max_cost = len / 6;
    bool anchored = pattern[len] == '$', can_match = true;
    uint8_t cost[PATTERN_MAX + 1];

    memset(cost, NO_MATCH, sizeof cost);
    cost[0] = 0;
    while (can_match && line.len > 0 && (anchored || cost[len] == NO_MATCH)) {
        char symbol = next_normalised_symbol(&line);
        if (symbol == IGNORED)
            continue;
        advance_fuzzy_match(pattern, len, symbol, cost);
        can_match = false;
        for (size_t i = 0; i <= len; i++) {
            cost[i] = cost[i] <= max_cost ? cost[i] : NO_MATCH;
            can_match |= cost[i] != NO_MATCH;
        }
    }
    return cost[len] != NO_MATCH;
}

const char *sl_lookalike_find_imitated_marker(struct sl_view line)
{
    const size_t pattern_count = sizeof MARKERS->patterns / sizeof *MARKERS->patterns;

    for (size_t i = 0; i < sizeof MARKERS / sizeof *MARKERS; i++)
        for (size_t k = 0; k < pattern_count && MARKERS[i].patterns[k] != NULL; k++)
            if (line_fuzzily_matches_pattern(line, MARKERS[i].patterns[k]))
                return MARKERS[i].marker;
    return NULL;
}
