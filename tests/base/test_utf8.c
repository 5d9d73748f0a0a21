/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * UTF-8 is told from other bytes, and from what was cut.
 */
#include "base/utf8.h"

#include "check.h"

static struct sl_view text(const char *s)
{
    return (struct sl_view){ (const uint8_t *)s, strlen(s) };
}

static void utf8__is_told_from_other_bytes(void)
{
    static const char *const good[] = { "", "A001", "\xd9\x81\xdb\x8c\xd9\x84\xd9\x85",
                                        "\xf0\x9f\x8e\xac", "\xf4\x8f\xbf\xbf" };
    static const char *const bad[] = {
        "\x80",         "A\xff",        "\xc0\xaf",         "\xc3",
        "\xe0\x80\x80", "\xed\xa0\x80", "\xf4\x90\x80\x80", "\xf8\x88\x80\x80\x80",
        "ab\xe2\x82"
    };

    for (size_t i = 0; i < sizeof good / sizeof *good; i++)
        CHECK(sl_utf8_is_valid(text(good[i])));
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
        CHECK(!sl_utf8_is_valid(text(bad[i])));
}

static void sentence__ends_with_a_whole_character(void)
{
    static const char clapper[] = "a\xd9\x81\xe2\x82\xac\xf0\x9f\x8e\xac"; /* 1, 2, 3, 4 bytes */
    static const size_t whole[] = { 0, 1, 1, 3, 3, 3, 6, 6, 6, 6, 10 };

    for (size_t len = 0; len < sizeof whole / sizeof *whole; len++) {
        char cut[16] = { 0 };
        memcpy(cut, clapper, len);
        CHECK_EQ(sl_utf8_trim_partial_char(cut).len, whole[len]);
    }
    /* not cut, but wrong: not for us */
    CHECK_EQ(sl_utf8_trim_partial_char("\x80\x80\x80\x80").len, 4);
}

static void fits__says_how_many_letters_are_too_many(void)
{
    static const struct {
        const char *text;
        size_t most;
        const char *says; /* NULL: it fits */
    } cases[] = {
        { "", 0, NULL },
        { "Ana", 3, NULL },
        { "Anna", 3, "a name is 1 character too long: only the first 3 fit" },
        { "\xe1\x83\x90\xe1\x83\x91\xe1\x83\x92", 9, NULL }, /* Georgian, 3 bytes each */
        { "\xe1\x83\x90\xe1\x83\x91\xe1\x83\x92", 8,
          "a name is 1 character too long: only the first 2 fit" },
        { "\xe1\x83\x90\xe1\x83\x91\xe1\x83\x92", 4,
          "a name is 2 characters too long: only the first 1 fit" },
        { "\xff\xff\xff", 2, "a name is 1 character too long: only the first 2 fit" },
    };

    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct sl_err err = { 0 };
        sl_rc rc = sl_utf8_check_length(text(cases[i].text), cases[i].most, "a name", &err);
        CHECK_EQ(rc, cases[i].says == NULL ? SL_OK : SL_E_USAGE);
        CHECK(strcmp(err.text, cases[i].says == NULL ? "" : cases[i].says) == 0);
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(utf8__is_told_from_other_bytes),
        CASE(sentence__ends_with_a_whole_character),
        CASE(fits__says_how_many_letters_are_too_many),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
