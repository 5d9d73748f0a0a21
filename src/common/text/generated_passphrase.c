/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses a generated passphrase. It is stricter than the parser of recovery phrases, because its
 * result changes the bytes that a file is encrypted with.
 */
#include "text/generated_passphrase.h"

#include <stdio.h>
#include <string.h>

#include "crypto/secret.h"

#define WORD_COUNT    SL_VERIFICATION_CODE_WORDS
/* Fewer than one generated passphrase in five million falls below either limit. */
#define DIFFERENT_MIN 4u  /* different words */
#define SPREAD_MIN    64u /* the highest number minus the lowest */

struct parsed_passphrase {
    unsigned numbers[WORD_COUNT]; /* from 1 */
    bool is_numeric;
};

/* Returns 0 for anything but a number of the word list, without leading zeros. */
static unsigned parse_number(struct sl_view word)
{
    unsigned number = 0;

    for (size_t i = 0; i < word.len; i++) {
        if (word.at[i] < '0' || word.at[i] > '9')
            return 0;
        number = 10 * number + (unsigned)(word.at[i] - '0');
        if (number == 0 || number > SL_WORD_COUNT)
            return 0;
    }
    return number;
}

/* Returns the word's number, or 0 if it is not in the list. Case is ignored. */
static unsigned look_up_word(struct sl_view word)
{
    for (unsigned index = 0; index < SL_WORD_COUNT; index++) {
        const char *listed = sl_bip39_get_word(index);
        size_t same = 0;

        while (same < word.len && listed[same] == (word.at[same] | 0x20))
            same++;
        if (same == word.len && listed[same] == '\0')
            return index + 1;
    }
    return 0;
}

static bool parse_passphrase(struct sl_view text, struct parsed_passphrase *ret)
{
    unsigned count = 0;

    while (text.len > 0) {
        const struct sl_view word = sl_view_until(&text, ' ');

        if (word.len == 0)
            continue;
        if (count == WORD_COUNT)
            return false;
        if (count == 0)
            ret->is_numeric = parse_number(word) != 0;
        ret->numbers[count] = ret->is_numeric ? parse_number(word) : look_up_word(word);
        if (ret->numbers[count++] == 0)
            return false;
    }
    return count == WORD_COUNT;
}

bool sl_generated_passphrase_respell(struct sl_view text, char ret[SL_VERIFICATION_CODE_BYTES])
{
    struct parsed_passphrase parsed = { 0 };
    const bool has_form = parse_passphrase(text, &parsed);

    ret[0] = '\0';
    for (unsigned i = 0; has_form && i < WORD_COUNT; i++) {
        const size_t used = strlen(ret), capacity = SL_VERIFICATION_CODE_BYTES - used;
        const char *space = i > 0 ? " " : "";

        if (parsed.is_numeric)
            (void)snprintf(ret + used, capacity, "%s%u", space, parsed.numbers[i]);
        else
            (void)snprintf(ret + used, capacity, "%s%s", space,
                           sl_bip39_get_word(parsed.numbers[i] - 1));
    }
    sl_wipe(&parsed, sizeof parsed);
    return has_form;
}

static bool looks_random(const unsigned numbers[WORD_COUNT])
{
    unsigned different = 0, lowest = SL_WORD_COUNT, highest = 1;

    for (unsigned i = 0; i < WORD_COUNT; i++) {
        unsigned first = 0;

        while (numbers[first] != numbers[i])
            first++;
        different += first == i ? 1 : 0;
        lowest = numbers[i] < lowest ? numbers[i] : lowest;
        highest = numbers[i] > highest ? numbers[i] : highest;
    }
    return different >= DIFFERENT_MIN && highest - lowest >= SPREAD_MIN;
}

bool sl_generated_passphrase_is_plausible(struct sl_view text)
{
    struct parsed_passphrase parsed = { 0 };
    const bool is_plausible = parse_passphrase(text, &parsed) && looks_random(parsed.numbers);

    sl_wipe(&parsed, sizeof parsed);
    return is_plausible;
}
