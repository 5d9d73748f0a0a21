/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Seeded random recovery phrases, typed in every layout and reading direction.
 */
#include "base/os.h"
#include "check.h"
#include "text/phrase_sheet.h"

#define WORDS SL_RECOVERY_PHRASE_LENGTH

static const unsigned WIDTHS[] = { 2, 3, 4, 6, 8, 12, 1, 24 };
static uint64_t seed;

static unsigned below(unsigned limit)
{
    seed = (seed * 48271) % 2147483647;
    return (unsigned)(seed % limit);
}

static void random_phrase(unsigned ret[WORDS])
{
    uint8_t key[SL_AGE_X25519_BYTES];

    for (size_t i = 0; i < sizeof key; i++)
        key[i] = (uint8_t)below(256);
    sl_recovery_phrase_encode(key, ret);
}

/* Scripts: Latin, Arabic, Persian. */
static size_t put_number(char *to, unsigned number, unsigned script)
{
    char digits[12];
    size_t used = 0;

    (void)snprintf(digits, sizeof digits, "%u", number);
    for (const char *digit = digits; *digit != '\0'; digit++) {
        if (script > 0)
            to[used++] = script == 1 ? '\xd9' : '\xdb';
        to[used++] = (char)(*digit + (script == 0 ? 0 : script == 1 ? 0x70 : 0x80));
    }
    return used;
}

static size_t put_entry(char *to, const char *layout, unsigned position, unsigned number)
{
    size_t used = 0;

    for (const char *part = layout; *part != '\0'; part++) {
        used += *part == 'W' ? (size_t)snprintf(to + used, 9, "%s", sl_bip39_get_word(number - 1))
                             : put_number(to + used, *part == 'P' ? position : number, below(3));
        to[used++] = " .),\t-"[below(6)];
    }
    return used;
}

/* WORDS-5: complete with the last line and no earlier, so a reader knows where to stop. */
static void sheet__is_read_in_every_layout(void)
{
    static const char *const layouts[] = { "W",  "N",  "PW", "PN",  "WN", "PWN",
                                           "WP", "NP", "NW", "NWP", "PNW" };

    for (unsigned round = 0; round < 2200; round++) {
        const char *layout = layouts[round % 11];
        unsigned phrase[WORDS], width = WIDTHS[below(8)];
        bool across = strchr(layout, 'P') != NULL && below(2) == 0;
        struct sl_phrase_sheet sheet = { 0 };
        char line[1024];

        random_phrase(phrase);
        for (unsigned n = below(4); n > 0; n--) { /* words that look like positions */
            unsigned at = below(WORDS);
            phrase[at] = 1 + below(WORDS);
        }
        for (unsigned row = 0; row < WORDS / width; row++) {
            size_t used = 0;
            for (unsigned column = 0; column < width; column++) {
                unsigned at = across ? column * (WORDS / width) + row : row * width + column;
                used += put_entry(line + used, layout, at + 1, phrase[at]);
            }
            CHECK(sheet.count < WORDS);
            CHECK_EQ(
                sl_phrase_sheet_add_text(&sheet, (struct sl_view){ (uint8_t *)line, used }, NULL),
                SL_OK);
            CHECK_EQ(sheet.problem, SL_PHRASE_OK);
        }
        CHECK(sheet.count == WORDS && memcmp(sheet.numbers, phrase, sizeof phrase) == 0);
    }
}

static void sheet__names_a_mistake_and_continues_from_it(void)
{
    static const struct {
        const char *text;
        enum sl_phrase_problem problem;
        unsigned position;
    } steps[] = {
        { "1. zoo 2048 2. able 3 3. zone 2047 4. aple 86", SL_PHRASE_NOT_A_WORD, 4 },
        { "4. zoo 2047", SL_PHRASE_NUMBER_DIFFERS, 4 },
        { "2. zoo 2048", SL_PHRASE_POSITION_TWICE, 2 },
    };
    struct sl_phrase_sheet sheet = { 0 };

    for (size_t i = 0; i < sizeof steps / sizeof *steps; i++) {
        CHECK_EQ(sl_phrase_sheet_add_text(&sheet, sl_view_of(steps[i].text), NULL), SL_OK);
        CHECK_EQ(sheet.problem, steps[i].problem);
        CHECK(sheet.problem_position == steps[i].position &&
              sl_phrase_first_empty_position(&sheet) == 4);
    }
    CHECK_EQ(sl_phrase_sheet_add_text(&sheet, sl_view_of("zoo 5. ? 2047"), NULL), SL_OK);
    CHECK(sheet.count == 5 && sheet.numbers[3] == 2048 && sheet.numbers[4] == 2047);
}

static bool is_phrase(void *who, const unsigned numbers[WORDS])
{
    return memcmp(who, numbers, WORDS * sizeof *numbers) == 0;
}

/* The cell that is visited `i`th. Bit 0 of `way`: from the right; bit 1: down the columns. */
static unsigned cell(unsigned way, unsigned width, unsigned i)
{
    unsigned height = WORDS / width, column = (way & 2) != 0 ? i / height : i % width;

    return ((way & 2) != 0 ? i % height : i / width) * width +
           ((way & 1) != 0 ? width - 1 - column : column);
}

/* WORDS-6 */
static void sheet__that_was_read_in_another_direction_is_reordered(void)
{
    unsigned passed_checksum = 0;

    for (unsigned round = 0; round < 3000; round++) {
        unsigned phrase[WORDS], paper[WORDS], typed[WORDS], width = WIDTHS[below(6)];
        unsigned written = below(4), mistake = 1 + below(3);
        uint8_t key[SL_AGE_X25519_BYTES];

        random_phrase(phrase);
        for (unsigned i = 0; i < WORDS; i++)
            paper[cell(written, width, i)] = phrase[i];
        for (unsigned i = 0; i < WORDS; i++)
            typed[i] = paper[cell(written ^ mistake, width, i)];
        passed_checksum += sl_recovery_phrase_decode(typed, key) ? 1 : 0;
        CHECK_EQ(sl_phrase_fix_word_order(typed, is_phrase, phrase),
                 mistake == 1 ? SL_PHRASE_REVERSED : SL_PHRASE_COLUMNS);
        CHECK(is_phrase(phrase, typed));
        CHECK_EQ(sl_phrase_fix_word_order(typed, is_phrase, phrase), SL_PHRASE_NO_ORDER);
    }
    CHECK(passed_checksum > 0);
}

static const struct check_case cases[] = {
    CASE(sheet__is_read_in_every_layout),
    CASE(sheet__names_a_mistake_and_continues_from_it),
    CASE(sheet__that_was_read_in_another_direction_is_reordered),
};

int main(void)
{
    CHECK_EQ(sl_crypto_init(sl_os_real(), NULL), SL_OK);
    seed = check_seed(53);
    return check_run(cases, sizeof cases / sizeof *cases);
}
