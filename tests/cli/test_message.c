/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The kind, the values and the cause that a message gets in JSON.
 */
#include "cli/message_json.h"

#include <errno.h>

#include "check.h"

static bool json_contains(const struct sl_err *message, const char *part)
{
    SL_AUTO_CLEAR(buf) json = sl_buf_upto(65536);
    struct sl_err err = { 0 };
    struct sl_json_writer writer = sl_json_writer_new(&json, &err);

    sl_cli_message_put(&writer, NULL, message->text, &message->meaning);
    return sl_json_finish(&writer) == SL_OK &&
           memmem(json.at, json.len, part, strlen(part)) != NULL;
}

static struct sl_err disk_full(void)
{
    struct sl_err err;

    errno = ENOSPC;
    (void)sl_fail_errno(&err, "cannot write");
    return err;
}

static void values__are_whole_names_and_numbers(void)
{
    struct sl_err err;

    (void)sl_fail_as(&err, SL_E_USAGE,
                     SL_TAG("k", .roll = "l'été=#1", .count = SL_NUMBER(0), .file = ""), "x");
    CHECK(json_contains(&err, "\"values\":{\"count\":0,\"roll\":\"l'été=#1\",\"file\":\"\"}}"));
}

static void text__gives_no_kind_and_keeps_no_earlier_one(void)
{
    struct sl_err err = disk_full();

    (void)sl_fail(&err, SL_E_USAGE, "wrong passphrase");
    CHECK(json_contains(&err, "{\"text\":\"wrong passphrase\"}"));
    CHECK(err.system_error == 0);
}

static void wrapping__keeps_kind_values_code_and_errno(void)
{
    struct sl_err cause = disk_full(), err;

    (void)sl_fail_as(&cause, SL_E_SYSTEM, SL_TAG("k", .keeper = "a", .cause = &cause, .code = "c"),
                     "x");
    (void)sl_fail_from(&err, SL_E_RETRY, &cause);
    (void)sl_fail_as(&err, err.rc, SL_CAUSE(&err), "y: %s", err.text);
    (void)sl_note(&err, err.rc, "z");
    CHECK(json_contains(&err,
                        "y: x\\u000a  while z\",\"kind\":\"k\",\"values\":{\"keeper\":\"a\"},"));
    CHECK(json_contains(&err, "\"cause\":{\"text\":\"cannot write: "));
    CHECK(json_contains(&err, "\"kind\":\"disk-full\",\"values\":{}}}"));
    CHECK(err.rc == SL_E_RETRY && err.system_error == ENOSPC && strcmp(err.kind, "c") == 0);
}

static void result_field__keeps_the_meaning_of_a_truncated_text(void)
{
    const struct sl_err cause = disk_full();
    struct {
        char note[7];
        struct sl_meaning note_meaning;
    } result;

    SL_SET_FIRST_LINE(result.note, &cause);
    CHECK(json_contains(SL_MESSAGE_AS_ERROR(result.note), "\"cannot\",\"kind\":\"disk-full\""));
}

static void long_names__lose_no_kind_and_give_valid_json(void)
{
    char name[1300] = "\xff";

    for (size_t len = 1; len + 3 < sizeof name; len += 2) {
        struct sl_err err = disk_full();
        memcpy(name + len, "é", sizeof "é");
        for (unsigned i = 1; i < SL_MEANING_DEPTH; i++)
            (void)sl_fail_as(
                &err, err.rc,
                SL_TAG("k", .file = name, .name = name, .address = "end", .cause = &err), "%s",
                name);
        CHECK(json_contains(&err, "é\",\"address\":\"end\"}"));
        CHECK(json_contains(&err, "\"kind\":\"disk-full\""));
    }
}

static void long_chain__keeps_its_first_cause(void)
{
    struct sl_err err = disk_full();

    for (unsigned i = 0; i < 2 * SL_MEANING_DEPTH; i++)
        (void)sl_fail_as(&err, err.rc, SL_TAG("k", .keeper = "a", .cause = &err), "x");
    CHECK(json_contains(&err, "\"kind\":\"disk-full\",\"values\":{}}"));
}

/* A program that was written for an earlier release sets only these members in a callback. */
static void cause__may_have_an_uninitialised_meaning(void)
{
    struct sl_err cause = { .rc = SL_E_USAGE, .text = "x" }, err;

    memset(&cause.meaning, '=', sizeof cause.meaning);
    (void)sl_fail_as(&err, cause.rc, SL_TAG("k", .cause = &cause), "y");
    CHECK(json_contains(&err, "{\"text\":\"y\",\"kind\":\"k\",\"values\":{}"));
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(values__are_whole_names_and_numbers),
        CASE(text__gives_no_kind_and_keeps_no_earlier_one),
        CASE(wrapping__keeps_kind_values_code_and_errno),
        CASE(result_field__keeps_the_meaning_of_a_truncated_text),
        CASE(long_names__lose_no_kind_and_give_valid_json),
        CASE(long_chain__keeps_its_first_cause),
        CASE(cause__may_have_an_uninitialised_meaning),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
