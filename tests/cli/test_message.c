/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The kind, the values and the cause that a message gets in JSON.
 */
#include "cli/message_json.h"

#include <errno.h>

#include "check.h"
#include "cli/message_kinds.h"

static bool has_kind(const char *text, const char *kind)
{
    const char *found = sl_cli_message_identify(sl_view_of(text)).kind;

    return strcmp(found != NULL ? found : "", kind) == 0;
}

static bool json_contains(const char *text, const char *part)
{
    SL_AUTO_CLEAR(buf) json = sl_buf_upto(65536);
    struct sl_err err = { 0 };
    struct sl_json_writer writer = sl_json_writer_new(&json, &err);

    sl_cli_message_put(&writer, NULL, text);
    return sl_json_finish(&writer) == SL_OK &&
           memmem(json.at, json.len, part, strlen(part)) != NULL;
}

static void pattern__is_never_hidden_by_another_kind(void)
{
    const struct sl_cli_message_pattern *const tables[] = {
        sl_cli_message_patterns_backup,  sl_cli_message_patterns_footage,
        sl_cli_message_patterns_keepers, sl_cli_message_patterns_people,
        sl_cli_message_patterns_system,  NULL,
    };

    for (size_t i = 0; tables[i] != NULL; i++)
        for (const struct sl_cli_message_pattern *row = tables[i]; row->kind != NULL; row++) {
            char text[300] = "", *end = text;
            for (const char *at = row->pattern; *at != '\0'; at++) {
                *end++ = (char)(*at == '{' ? '7' : *at);
                at = *at == '{' ? strchr(at, '}') : at;
            }
            if (!has_kind(text, row->kind))
                printf("# %s\n", row->pattern);
            CHECK(has_kind(text, row->kind));
        }
}

static void values__are_names_and_numbers(void)
{
    CHECK(json_contains("too few keepers are connected: 1 of the 3 that an offload needs",
                        "\"values\":{\"count\":1,\"needed\":3}"));
    CHECK(json_contains("'l'été/{a}.mov' was left out: a socket", "\"file\":\"l'été/{a}.mov\""));
    CHECK(json_contains("clip numbers are missing: C1 to C3, C7 and 2 more; these clips were "
                        "deleted in the camera, or are on another card",
                        "\"clips\":\"C1 .. C3, C7 ...\""));
    CHECK(has_kind("and 99999999999999999999 more", ""));
}

static void cause__is_a_system_error_or_a_later_line(void)
{
    struct sl_err err;

    errno = ENOSPC;
    (void)sl_fail_errno(&err, "keeper 'a': cannot write 'x'");
    CHECK(has_kind(err.text, "keeper-failed"));
    CHECK(json_contains(err.text, "\"kind\":\"disk-full\""));
    CHECK(json_contains("something new\n  wrong passphrase",
                        "\"cause\":{\"text\":\"wrong passphrase\",\"kind\":\"wrong-passphrase\""));
}

static void kind__is_that_of_the_outer_message(void)
{
    CHECK(has_kind("'a' was not restored: 'b' is not a regular file", "file-failed"));
    CHECK(has_kind("'wrong passphrase' was left out: a socket", "file-left-out"));
    CHECK(has_kind("cannot open 'No space left on device': ?", ""));
}

static void json__stays_valid_for_any_text(void)
{
    const char whole[] = "keeper 'é': keeper 'b': keeper 'c': keeper 'd': keeper '\xff': x\n  \n";

    CHECK(json_contains("something new", "{\"text\":\"something new\"}"));
    for (int len = 1; len < (int)sizeof whole; len++) {
        char text[sizeof whole];
        (void)snprintf(text, sizeof text, "%.*s", len, whole);
        CHECK(json_contains(text, "\"text\""));
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(pattern__is_never_hidden_by_another_kind), CASE(values__are_names_and_numbers),
        CASE(cause__is_a_system_error_or_a_later_line), CASE(kind__is_that_of_the_outer_message),
        CASE(json__stays_valid_for_any_text),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
