/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Hex: one spelling, and no other is read where a text is to mean one thing.
 */
#include "base/hex.h"

#include "check.h"

static struct sl_view text(const char *s)
{
    return (struct sl_view){ (const uint8_t *)s, strlen(s) };
}

static void hex__reads_lower_case_of_the_right_length_only(void)
{
    uint8_t out[2] = { 0 };
    char back[4];

    CHECK(sl_hex_decode(text("0aff"), out, 2) && out[0] == 10 && out[1] == 255);
    sl_hex_encode((struct sl_view){ out, 2 }, back);
    CHECK(memcmp(back, "0aff", 4) == 0);
    CHECK(!sl_hex_decode(text("0aF0"), out, 2));
    CHECK(!sl_hex_decode(text("0af"), out, 2));
    CHECK(!sl_hex_decode(text("0aff0"), out, 2));
    CHECK(!sl_hex_decode(text("0aff"), out, 1));
    CHECK(!sl_hex_decode(text("0ag0"), out, 2));
    CHECK(!sl_hex_decode(text("0a:0"), out, 2));
    CHECK(!sl_hex_decode(text("0a f"), out, 2));
}

static void hex__of_others_may_have_both_cases(void)
{
    uint8_t out[2] = { 0 };

    CHECK(sl_hex_decode_any_case(text("0aFf"), out, 2) && out[0] == 10 && out[1] == 255);
    CHECK(!sl_hex_decode_any_case(text("0aF"), out, 2));
    CHECK(!sl_hex_decode_any_case(text("0aFg"), out, 2));
    CHECK(!sl_hex_decode_any_case(text("0a@0"), out, 2)); /* the character before 'A' */
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(hex__reads_lower_case_of_the_right_length_only),
        CASE(hex__of_others_may_have_both_cases),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
