/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Passphrases as they are typed, with a terminal of the test's own; files, descriptors and
 * commands are told by a story (tests/story).
 */
#include "home/passphrase.h"

#include <errno.h>

#include "check.h"
#include "crypto/age.h"

static struct {
    const char *answer[8]; /* NULL: `why` */
    unsigned asked;
    int why;
    char prompt[8][300];
} typed;

static ssize_t ask(void *self, const char *prompt, void *to, size_t room)
{
    const char *answer = typed.answer[typed.asked];

    (void)self;
    (void)snprintf(typed.prompt[typed.asked], sizeof typed.prompt[0], "%s", prompt);
    typed.asked++;
    if (answer == NULL) {
        errno = typed.why;
        return -1;
    }
    if (strlen(answer) > room) {
        errno = EMSGSIZE;
        return -1;
    }
    memcpy(to, answer, strlen(answer));
    return (ssize_t)strlen(answer);
}

static struct sl_os machine;
static const struct sl_passphrase_from NOWHERE = { .fd = -1 };

static void forget(void)
{
    machine = *sl_os_real();
    machine.prompt_secret = ask;
    memset(&typed, 0, sizeof typed);
}

static void check_got(const struct sl_secret *s, const char *want)
{
    CHECK(s != NULL);
    if (s == NULL)
        return;
    CHECK_EQ(sl_secret_expose(s).len, strlen(want));
    CHECK(sl_constant_time_equal(sl_secret_expose(s).at, want, strlen(want)));
}

static void passphrase__typed_once_to_open(void)
{
    SL_AUTO_FREE(secret) *s = NULL;
    struct sl_err err = { 0 };

    forget();
    typed.answer[0] = "green apples";
    CHECK_EQ(sl_passphrase_read(&machine, &NOWHERE, "passphrase", false, &s, &err), SL_OK);
    CHECK_EQ(typed.asked, 1);
    CHECK(strcmp(typed.prompt[0], "passphrase: ") == 0);
    check_got(s, "green apples");
}

static void passphrase__typed_twice_until_both_agree(void)
{
    SL_AUTO_FREE(secret) *s = NULL;
    struct sl_err err = { 0 };

    forget();
    typed.answer[0] = "one";
    typed.answer[1] = "two";
    typed.answer[2] = "three";
    typed.answer[3] = "three";
    CHECK_EQ(sl_passphrase_read(&machine, &NOWHERE, "passphrase", true, &s, &err), SL_OK);
    CHECK_EQ(typed.asked, 4);
    check_got(s, "three");
}

static void passphrase__typed_differently_is_given_up(void)
{
    struct sl_secret *s = NULL;
    struct sl_err err = { 0 };

    forget();
    for (unsigned i = 0; i < 2 * SL_PASSPHRASE_TRIES; i++)
        typed.answer[i] = i % 2 == 0 ? "one" : "two";
    CHECK_EQ(sl_passphrase_read(&machine, &NOWHERE, "passphrase", true, &s, &err), SL_E_USAGE);
    CHECK_EQ(typed.asked, 2 * SL_PASSPHRASE_TRIES);
    CHECK(s == NULL);
    CHECK(strstr(err.text, "one") == NULL);
}

static void passphrase__each_trouble_at_the_terminal_has_its_code(void)
{
    static const struct {
        int why;
        sl_rc rc;
        const char *says;
    } trouble[] = {
        { ENXIO, SL_E_USAGE, "--passphrase-file" },
        { EINTR, SL_E_CANCELLED, "interrupted" },
        { EMSGSIZE, SL_E_USAGE, "4096" },
    };

    for (size_t i = 0; i < sizeof trouble / sizeof *trouble; i++) {
        struct sl_secret *s = NULL;
        struct sl_err err = { 0 };

        forget();
        typed.why = trouble[i].why;
        CHECK_EQ(sl_passphrase_read(&machine, &NOWHERE, "passphrase", true, &s, &err),
                 trouble[i].rc);
        CHECK(strstr(err.text, trouble[i].says) != NULL);
        CHECK(s == NULL);
    }
}

static void passphrase__an_empty_line_is_refused(void)
{
    struct sl_secret *s = NULL;
    struct sl_err err = { 0 };

    forget();
    typed.answer[0] = "";
    CHECK_EQ(sl_passphrase_read(&machine, &NOWHERE, "passphrase", false, &s, &err), SL_E_USAGE);
    CHECK(s == NULL);
}

/* Only the line that asks is said again, and nobody who holds Enter down is asked for ever. */
static void passphrase__enter_alone_asks_again(void)
{
    SL_AUTO_FREE(secret) *s = NULL;
    SL_AUTO_FREE(secret) *none = NULL;

    forget();
    typed.answer[0] = "";
    typed.answer[1] = typed.answer[2] = "green apples";
    CHECK_EQ(sl_passphrase_read(&machine, &NOWHERE, "six words\nnew", true, &s, NULL), SL_OK);
    CHECK_EQ(typed.asked, 3);
    CHECK(strcmp(typed.prompt[1], "new: ") == 0);
    check_got(s, "green apples");
    forget();
    for (unsigned i = 0; i < 8; i++)
        typed.answer[i] = "";
    CHECK_EQ(sl_passphrase_read(&machine, &NOWHERE, "p", false, &none, NULL), SL_E_USAGE);
    CHECK_EQ(typed.asked, SL_PASSPHRASE_TRIES);
}

static void passphrase__a_named_source_asks_nobody(void)
{
    SL_AUTO_FREE(secret) *s = NULL;
    struct sl_passphrase_from from = { .fd = -1, .command = "printf 'from a command\\n'" };
    struct sl_err err = { 0 };

    forget();
    CHECK(sl_passphrase_is_noninteractive(&from));
    CHECK(!sl_passphrase_is_noninteractive(&NOWHERE));
    CHECK_EQ(sl_passphrase_read(&machine, &from, "passphrase", true, &s, &err), SL_OK);
    CHECK_EQ(typed.asked, 0);
    check_got(s, "from a command");
}

static sl_rc opens_apples(void *who, const struct sl_secret *words, struct sl_err *err)
{
    unsigned *tried = who;
    struct sl_view got = sl_secret_expose(words);

    (*tried)++;
    return got.len == 6 && sl_constant_time_equal(got.at, "apples", 6)
               ? SL_OK
               : sl_fail(err, SL_E_REFUSED, "wrong");
}

static void passphrase__a_wrong_one_may_be_typed_again(void)
{
    SL_AUTO_FREE(secret) *s = NULL;
    unsigned tried = 0;

    forget();
    typed.answer[0] = "aples";
    typed.answer[1] = "apples";
    CHECK_EQ(sl_passphrase_read_verified(&machine, &NOWHERE, sl_passphrase_home_prompt(),
                                         opens_apples, &tried, &s, NULL),
             SL_OK);
    CHECK(strcmp(typed.prompt[0], "your passphrase: ") == 0);
    CHECK(strcmp(typed.prompt[1],
                 "Check the keyboard layout and Caps Lock.\nwrong passphrase; your passphrase: ") ==
          0);
    CHECK_EQ(typed.asked, 2);
    CHECK_EQ(tried, 2);
    check_got(s, "apples");
}

static void passphrase__is_not_asked_for_without_end(void)
{
    struct sl_secret *s = NULL;
    unsigned tried = 0;

    forget();
    for (unsigned i = 0; i < 8; i++)
        typed.answer[i] = "pears";
    CHECK_EQ(sl_passphrase_read_verified(&machine, &NOWHERE, "p", opens_apples, &tried, &s, NULL),
             SL_E_REFUSED);
    CHECK_EQ(tried, SL_PASSPHRASE_TRIES);
    CHECK(s == NULL);
}

static void passphrase__a_named_source_is_tried_once(void)
{
    struct sl_passphrase_from from = { .fd = -1, .command = "echo pears" };
    struct sl_secret *s = NULL;
    unsigned tried = 0;

    forget();
    CHECK_EQ(sl_passphrase_read_verified(&machine, &from, "p", opens_apples, &tried, &s, NULL),
             SL_E_REFUSED);
    CHECK_EQ(tried, 1);
    CHECK_EQ(typed.asked, 0);
    CHECK(s == NULL);
}

static void passphrase__saved_by_any_program_is_one_line(void)
{
    static const struct {
        const char *command, *want; /* NULL: refused */
    } saved[] = {
        { "printf 'a b\\r\\n'", "a b" },
        { "printf 'a b\\r'", "a b\r" }, /* older homes were sealed with it */
        { "printf 'a b\\n\\n  \\n'", "a b" },
        { "printf 'a b '", "a b " }, /* bytes are kept: older homes were sealed with them */
        { "printf '\\377\\376a\\0b\\0\\r\\0\\n\\0'", "ab" },
        { "printf 'a\\nb\\n'", NULL },
    };

    for (size_t i = 0; i < sizeof saved / sizeof *saved; i++) {
        SL_AUTO_FREE(secret) *s = NULL;
        struct sl_passphrase_from from = { .fd = -1, .command = saved[i].command };
        forget();
        sl_rc rc = sl_passphrase_read(&machine, &from, "passphrase", false, &s, NULL);
        CHECK_EQ(rc, saved[i].want != NULL ? SL_OK : SL_E_USAGE);
        if (saved[i].want != NULL)
            check_got(s, saved[i].want);
    }
}

static void passphrase__is_taken_up_to_its_limit(void)
{
    static char longest[SL_AGE_PASSPHRASE_MAX + 2];

    memset(longest, 'x', SL_AGE_PASSPHRASE_MAX);
    for (unsigned over = 0; over < 2; over++) {
        SL_AUTO_FREE(secret) *s = NULL;
        struct sl_err err = { 0 };

        forget();
        longest[SL_AGE_PASSPHRASE_MAX] = over ? 'x' : '\0';
        typed.answer[0] = longest;
        CHECK_EQ(sl_passphrase_read(&machine, &NOWHERE, "passphrase", false, &s, &err),
                 over ? SL_E_USAGE : SL_OK);
        CHECK_EQ(s != NULL, !over);
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(passphrase__typed_once_to_open),
        CASE(passphrase__typed_twice_until_both_agree),
        CASE(passphrase__typed_differently_is_given_up),
        CASE(passphrase__each_trouble_at_the_terminal_has_its_code),
        CASE(passphrase__an_empty_line_is_refused),
        CASE(passphrase__enter_alone_asks_again),
        CASE(passphrase__a_named_source_asks_nobody),
        CASE(passphrase__a_wrong_one_may_be_typed_again),
        CASE(passphrase__is_not_asked_for_without_end),
        CASE(passphrase__a_named_source_is_tried_once),
        CASE(passphrase__saved_by_any_program_is_one_line),
        CASE(passphrase__is_taken_up_to_its_limit),
    };
    struct sl_err err = { 0 };

    if (sl_crypto_init(sl_os_real(), &err) != SL_OK)
        return EXIT_FAILURE;
    return check_run(cases, sizeof cases / sizeof *cases);
}
