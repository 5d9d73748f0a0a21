/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Questions at the terminal: what is typed, in whatever digits, and lines that fit.
 */
#include "cli/question.h"

#include <string.h>

#include "check.h"
#include "cli/cmd.h"

static char said[4096];   /* on standard error */
static const char *typed; /* what is left to be read from standard input */

static ssize_t keep_write(void *self, int fd, const void *from, size_t count)
{
    size_t used = strlen(said);

    (void)self;
    CHECK(fd == 2 && used + count < sizeof said);
    memcpy(said + used, from, count);
    said[used + count] = '\0';
    return (ssize_t)count;
}

static ssize_t type_one(void *self, int fd, void *to, size_t count)
{
    (void)self;
    CHECK(fd == 0 && count == 1);
    if (*typed == '\0')
        return 0;
    *(char *)to = *typed++;
    return 1;
}

static int is_ready(void *self, int fd, bool to_write, unsigned ms)
{
    (void)self;
    (void)ms;
    CHECK(fd == 0 && !to_write);
    return 1;
}

static struct sl_cli fresh(const char *answers)
{
    static struct sl_os os;
    struct sl_cli c = { 0 };

    os = *sl_os_real();
    os.write = keep_write;
    os.read = type_one;
    os.wait_ready = is_ready;
    sl_cli_out_init(&c.out, &os, false);
    c.out.columns = 60;
    said[0] = '\0';
    typed = answers;
    return c;
}

static sl_rc is_short(void *who, const char *answer, struct sl_err *err)
{
    (void)who;
    return strlen(answer) <= 4 ? SL_OK : sl_fail(err, SL_E_USAGE, "'%s' is long", answer);
}

static void question__takes_what_is_typed_without_its_blanks(void)
{
    struct sl_cli c = fresh("  A001 \nrest");
    char got[SL_CLI_ANSWER_BYTES];

    CHECK_EQ(sl_cli_ask(&c, "roll", "A002", NULL, NULL, got, NULL), SL_OK);
    CHECK(strcmp(got, "A001") == 0);
    CHECK(strcmp(typed, "rest") == 0);
    CHECK(strcmp(said, "roll [A002]: ") == 0);
    sl_cli_out_clear(&c.out);
}

static void question__takes_the_proposal_for_enter(void)
{
    struct sl_cli c = fresh("\n");
    char got[SL_CLI_ANSWER_BYTES];

    CHECK_EQ(sl_cli_ask(&c, "roll", "A002", NULL, NULL, got, NULL), SL_OK);
    CHECK(strcmp(got, "A002") == 0);
    sl_cli_out_clear(&c.out);
}

static void question__is_asked_again_until_the_answer_is_right(void)
{
    struct sl_cli c = fresh("longer\nA001\n");
    char got[SL_CLI_ANSWER_BYTES];

    CHECK_EQ(sl_cli_ask(&c, "roll", NULL, is_short, NULL, got, NULL), SL_OK);
    CHECK(strcmp(got, "A001") == 0);
    CHECK(strcmp(said, "roll:   'longer' is long\nroll: ") == 0);
    sl_cli_out_clear(&c.out);
}

static void question__ends_where_the_terminal_does(void)
{
    struct sl_cli c = fresh("A0");
    char got[SL_CLI_ANSWER_BYTES] = "as it was";

    CHECK_EQ(sl_cli_ask(&c, "roll", "A002", NULL, NULL, got, NULL), SL_E_CANCELLED);
    CHECK(strcmp(got, "as it was") == 0);
    sl_cli_out_clear(&c.out);
}

static void sentences__fit_the_terminal_and_keep_their_margin(void)
{
    struct sl_cli c = fresh("");

    sl_cli_print_wrapped_stderr(
        &c.out, "  %s\nshort\n",
        "whoever takes this home reads everything, so it goes on a stick to be carried "
        "away");
    CHECK(strcmp(said, "  whoever takes this home reads everything, so it goes on a\n"
                       "  stick to be carried away\n"
                       "short\n") == 0);
    sl_cli_out_clear(&c.out);
}

static void numbers__are_read_in_every_digit(void)
{
    static const char *const same[] = {
        "1 12 3", " 1, 12,3 ", "\u06f1 \u06f1\u06f2 \u06f3", /* Persian */
        "\u0661\u060c \u0661\u0662 \u0663",                  /* Arabic */
    };
    static const char *const none[] = {
        "", "0", "1 0", "1 1", "13", "1-3", "x", "1 2 3 4", "\xff"
    };
    unsigned got[3];

    for (size_t i = 0; i < sizeof same / sizeof *same; i++) {
        CHECK_EQ(sl_cli_parse_number_list(same[i], 1, 12, got, 3), 3);
        CHECK(got[0] == 1 && got[1] == 12 && got[2] == 3);
    }
    for (size_t i = 0; i < sizeof none / sizeof *none; i++)
        CHECK_EQ(sl_cli_parse_number_list(none[i], 1, 12, got, 3), 0);
}

static void yes__has_a_first_letter_and_capitals(void)
{
    static const struct {
        const char *typed;
        enum sl_cli_answer is;
    } rows[] = {
        { "yes", SL_CLI_ANSWER_YES },         { " Yes ", SL_CLI_ANSWER_YES },
        { "YES", SL_CLI_ANSWER_YES },         { "y", SL_CLI_ANSWER_SHORT_YES },
        { "Y\t", SL_CLI_ANSWER_SHORT_YES },   { "", SL_CLI_ANSWER_OTHER },
        { "n", SL_CLI_ANSWER_OTHER },         { "no", SL_CLI_ANSWER_OTHER },
        { "yesterday", SL_CLI_ANSWER_OTHER }, { "y e s", SL_CLI_ANSWER_OTHER },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
        CHECK_EQ(sl_cli_parse_yes(rows[i].typed), rows[i].is);
}

static void last_yes__takes_its_first_letter_for_it(void)
{
    struct sl_cli c = fresh("y\nn\n");

    CHECK_EQ(sl_cli_require_short_yes(&c, "Found it", NULL), SL_OK);
    CHECK_EQ(sl_cli_require_short_yes(&c, "Found it", NULL), SL_E_CANCELLED);
}

static ssize_t type_secretly(void *self, const char *prompt, void *to, size_t room)
{
    size_t len = strcspn(typed, "\n");

    (void)self;
    CHECK(prompt[0] != '\0' && len < room);
    memcpy(to, typed, len);
    typed += len + 1;
    return (ssize_t)len;
}

static void want_yes__asks_again_for_the_whole_word(void)
{
    static struct sl_os os;
    struct sl_cli c = fresh("y\nyes\ny\nno\n");

    os = *c.out.os;
    os.prompt_secret = type_secretly;
    c.out.os = &os;
    CHECK_EQ(sl_cli_require_full_yes_if_terminal(&c, "Open it?", "left", NULL), SL_OK);
    CHECK(strstr(said, "full word") != NULL);
    CHECK_EQ(sl_cli_require_full_yes_if_terminal(&c, "Open it?", "left", NULL), SL_E_CANCELLED);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(question__takes_what_is_typed_without_its_blanks),
        CASE(question__takes_the_proposal_for_enter),
        CASE(question__is_asked_again_until_the_answer_is_right),
        CASE(question__ends_where_the_terminal_does),
        CASE(sentences__fit_the_terminal_and_keep_their_margin),
        CASE(yes__has_a_first_letter_and_capitals),
        CASE(last_yes__takes_its_first_letter_for_it),
        CASE(want_yes__asks_again_for_the_whole_word),
        CASE(numbers__are_read_in_every_digit),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
