/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lines that fit a terminal, and what is never broken up in them.
 */
#include "cli/wrap.h"

#include <string.h>

#include "base/own.h"
#include "check.h"

static const struct sl_cli_wrap_layout TO = { .columns = 30, .extra_indent = 2 };

/* Whether `text` becomes `want` there. */
static bool becomes(const char *text, const char *want)
{
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(4096);

    CHECK_EQ(sl_cli_wrap_text(text, &TO, &out, NULL), SL_OK);
    return out.len == strlen(want) && (out.len == 0 || memcmp(out.at, want, out.len) == 0);
}

static void wrap__breaks_between_words_and_goes_on_further_in(void)
{
    CHECK(becomes("", ""));
    CHECK(becomes("short\n\n  short\n", "short\n\n  short\n"));
    CHECK(becomes("it holds other bytes under this name\n  while it is sent to three keepers",
                  "it holds other bytes under\n  this name\n"
                  "  while it is sent to three\n    keepers"));
    CHECK(becomes("123456789 123456789 123456789 1", "123456789 123456789 123456789\n  1"));
    CHECK(becomes("123456789 123456789 1234567890", "123456789 123456789\n  1234567890"));
}

static void wrap__keeps_names_whole(void)
{
    CHECK(becomes("nobody may read '/media/ana/a card of mine/clip 1.mov': it is shut",
                  "nobody may read\n  '/media/ana/a card of mine/clip 1.mov':\n  it is shut"));
    CHECK(becomes("this folder is '/the makers' disk/it's': it is shut",
                  "this folder is\n  '/the makers' disk/it's':\n  it is shut"));
    CHECK(becomes("is it that of 'ana maria' or 'bea maria'?",
                  "is it that of 'ana maria' or\n  'bea maria'?"));
    CHECK(becomes("the maker's own words, and 'no end", "the maker's own words, and\n  'no end"));
}

static void wrap__keeps_commands_whole(void)
{
    CHECK(becomes("it is not filled yet: safelight keeper fill attic",
                  "it is not filled yet:\n  safelight keeper fill attic"));
    CHECK(becomes("see it there (safelight open 'a; b' --again), then go on with this",
                  "see it there\n  (safelight open 'a; b' --again),\n  then go on with this"));
    CHECK(becomes("or `safelight check ROLL --all` proves it today",
                  "or\n  `safelight check ROLL --all`\n  proves it today"));
    CHECK(becomes("here: ssh-keyscan -p 22 host | ssh-keygen -lf -",
                  "here:\n  ssh-keyscan -p 22 host | ssh-keygen -lf -"));
}

static void wrap__leaves_lines_from_right_to_left_alone(void)
{
    static const char persian[] = "این کارت هنوز پاک نشود: دو نگهدارنده آن را ندارند\n";
    static const char mixed[] = "the roll 'سفر' is held by three keepers, and two are away\n";

    CHECK(becomes(persian, persian));
    CHECK(becomes(mixed, mixed));
}

static void wrap__changes_nothing_where_there_is_no_terminal(void)
{
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(4096);
    const struct sl_cli_wrap_layout to = { .columns = 0, .extra_indent = 2 };
    static const char text[] = "  it holds  other bytes under this name, and more of them\n";

    CHECK_EQ(sl_cli_wrap_text(text, &to, &out, NULL), SL_OK);
    CHECK(out.len == strlen(text) && memcmp(out.at, text, out.len) == 0);
}

static bool codes_become(const char *text, const char *want)
{
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(4096);

    CHECK_EQ(sl_cli_wrap_only_verification_codes(text, &TO, &out, NULL), SL_OK);
    return out.len == strlen(want) && memcmp(out.at, want, out.len) == 0;
}

static void wrap__moves_a_code_that_does_not_fit_to_the_next_line(void)
{
    CHECK(codes_become(" code: act add age aim air all\n", " code: act add age aim air all\n"));
    CHECK(
        codes_become(" code:  act add age aim air all\n", " code:\n   act add age aim air all\n"));
    CHECK(codes_become("in numbers: 1 22 333 2048 5 666", "in numbers:\n  1 22 333 2048 5 666"));
    CHECK(codes_become("is it 0123 4567 89ab cdef 0123 4567 89ab cdef?",
                       "is it\n  0123 4567 89ab cdef 0123\n  4567 89ab cdef?"));
    CHECK(becomes("کد تأیید: abstract accident acoustic announce artefact attitude،",
                  "کد تأیید:\n  abstract accident acoustic\n  announce artefact attitude،"));
}

static void wrap__takes_no_name_command_or_table_for_a_code(void)
{
    static const char text[] = "the folder '/media/day 2027 01 31 12 00 00'\n"
                               "type: safelight restore 1 22 333 2048 5 666\n"
                               "  A001   12   13   14   15   16   17  \n";

    CHECK(codes_become(text, text));
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(wrap__breaks_between_words_and_goes_on_further_in),
        CASE(wrap__keeps_names_whole),
        CASE(wrap__keeps_commands_whole),
        CASE(wrap__leaves_lines_from_right_to_left_alone),
        CASE(wrap__changes_nothing_where_there_is_no_terminal),
        CASE(wrap__moves_a_code_that_does_not_fit_to_the_next_line),
        CASE(wrap__takes_no_name_command_or_table_for_a_code),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
