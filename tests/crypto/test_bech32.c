/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Bech32: BIP-173's rules, one text for one run of bytes.
 */
#include "crypto/bech32.h"

#include "fixture.h"

/* The example of C2SP age.md: its identity is 32 times "B". */
static const char EXAMPLE[] =
    "AGE-SECRET-KEY-1GFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPQ4EGAEX";
#define PREFIX "AGE-SECRET-KEY-"

static void bech32__knows_the_specifications_example(void)
{
    uint8_t bytes[SL_BECH32_BYTES], want[SL_BECH32_BYTES];
    char text[SL_BECH32_TEXT_MAX];

    memset(want, 'B', sizeof want);
    CHECK_EQ(sl_bech32_decode(text_view(EXAMPLE), PREFIX, bytes), SL_BECH32_OK);
    CHECK(memcmp(bytes, want, sizeof want) == 0);
    CHECK_EQ(sl_bech32_encode(PREFIX, bytes, text), strlen(EXAMPLE));
    CHECK(strcmp(text, EXAMPLE) == 0);
}

static void bech32__refuses_each_damage_by_its_name(void)
{
    static const struct {
        const char *why;
        size_t at;
        char put;
        enum sl_bech32_result want;
    } row[] = {
        { "another prefix", 0, 'B', SL_BECH32_BAD_PREFIX },
        { "no separator", 15, '2', SL_BECH32_BAD_PREFIX },
        { "mixed case", 20, 'y', SL_BECH32_MIXED_CASE },
        { "a foreign letter", 20, 'B', SL_BECH32_BAD_CHARACTER },
        { "a second separator", 20, '1', SL_BECH32_BAD_CHARACTER },
        { "an 8-bit character", 20, (char)0xe9, SL_BECH32_BAD_CHARACTER },
        { "a slip in the data", 20, 'Z', SL_BECH32_BAD_CHECKSUM },
        { "a slip in the checksum", 73, 'Z', SL_BECH32_BAD_CHECKSUM },
        { "cut", 73, 0, SL_BECH32_BAD_LENGTH },
    };
    uint8_t bytes[SL_BECH32_BYTES] = { 55 };
    char text[sizeof EXAMPLE + 1];

    for (size_t i = 0; i < sizeof row / sizeof *row; i++) {
        memcpy(text, EXAMPLE, sizeof EXAMPLE);
        text[row[i].at] = row[i].put;
        if (sl_bech32_decode(text_view(text), PREFIX, bytes) != row[i].want)
            printf("# %s\n", row[i].why);
        CHECK_EQ(sl_bech32_decode(text_view(text), PREFIX, bytes), row[i].want);
    }
    memcpy(text, EXAMPLE, sizeof EXAMPLE);
    memcpy(text + strlen(EXAMPLE), "Q", 2); /* BIP-173's own weakness needs a P before it */
    CHECK_EQ(sl_bech32_decode(text_view(text), PREFIX, bytes), SL_BECH32_BAD_LENGTH);
    CHECK_EQ(sl_bech32_decode(text_view(""), PREFIX, bytes), SL_BECH32_BAD_PREFIX);
    CHECK_EQ(bytes[0], 55);
}

/* The checksum fits, but the last of the four bits behind the last byte is set. */
static void bech32__refuses_bits_that_are_left_over(void)
{
    static const char over[] =
        "AGE-SECRET-KEY-1GFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPPG0UGY5";
    uint8_t bytes[SL_BECH32_BYTES];

    CHECK_EQ(sl_bech32_decode(text_view(over), PREFIX, bytes), SL_BECH32_BAD_LENGTH);
}

static const struct check_case cases[] = {
    CASE(bech32__knows_the_specifications_example),
    CASE(bech32__refuses_each_damage_by_its_name),
    CASE(bech32__refuses_bits_that_are_left_over),
};

READY_MAIN(cases)
