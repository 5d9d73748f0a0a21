/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A request as a trustee reads it: nothing in it can rewrite what stands around it, and it says
 * that yeses add up.
 */
#include "check.h"
#include "cli/cmd.h"

static struct sl_request_line plain(void)
{
    return (struct sl_request_line){ .id = "0123456789abcdef0123456789abcdef",
                                     .requester = "Editor",
                                     .code = "abandon ability able about above zoo",
                                     .locker = "camera",
                                     .reason = "the cut",
                                     .epoch = 7,
                                     .need = 2,
                                     .trustees = 3 };
}

static bool says(const struct sl_request_line *line, const char *what)
{
    static struct sl_cli_request_text text;

    sl_cli_describe_unlock_request(line, &(struct sl_request_subject){ 0 }, &text);
    return strstr(text.text, what) != NULL;
}

static void request_text__says_who_asks_for_what_and_why(void)
{
    struct sl_request_line line = plain();

    CHECK(says(&line, "'Editor' asks to unlock locker 'camera'\n"));
    CHECK(says(&line, "reason: the cut\n"));
    CHECK(says(&line, "call 'Editor', unless they may be arrested"));
    CHECK(says(&line, "verification code (request): abandon ability able about above zoo\n"));
    CHECK(says(&line, "in numbers: 1 2 3 4 5 2048\n"));
    CHECK(says(&line, "the request has no date; it does not expire\n"));
    line.claimed = 1700000000;
    CHECK(says(&line, "requested on 2023-11-1"));
    line.expires = 1800000000;
    CHECK(says(&line, "; expires 2027-01-1"));
    CHECK(!says(&line, "has expired"));
    line.expired = true;
    CHECK(says(&line, "this request has expired, by this machine's clock\n"));
}

static void request_text__says_that_a_yes_adds_up(void)
{
    struct sl_request_line line = plain();

    CHECK(says(&line, "all approvals for the same version of a locker's key add up"));
    CHECK(says(&line, "once 2 of 3 trustees have approved any such request,\n  version 7 "));
    CHECK(!says(&line, "other request"));
    line.others = 2;
    CHECK(says(&line, "there are 2 other requests for this locker\n"));
}

static void request_text__says_what_was_answered(void)
{
    struct sl_request_line line = plain();

    CHECK(!says(&line, "you have approved") && !says(&line, "you have refused"));
    line.approved = true;
    CHECK(says(&line, "you have approved this request\n"));
    line.approved = false;
    line.refused = true;
    CHECK(says(&line, "you have refused this request\n"));
}

static void request_text__names_nobody_whom_the_home_does_not_know(void)
{
    struct sl_request_line line = plain();

    line.requester[0] = '\0';
    CHECK(says(&line, "someone whose key is unknown here asks"));
}

static void request_text__begins_with_a_second_key_of_that_name(void)
{
    struct sl_request_line line = plain();
    static struct sl_cli_request_text text;

    CHECK(!says(&line, "ANOTHER KEY"));
    line.same_name_keys = 1;
    line.named = 1700000000;
    sl_cli_describe_unlock_request(&line, &(struct sl_request_subject){ 0 }, &text);
    CHECK(strncmp(text.text, "ANOTHER KEY IS ALSO CALLED 'Editor'", 35) == 0);
    CHECK(says(&line, "WAS ADDED ON 2023-11-1"));
}

static void request_text__says_that_the_key_was_taken_back(void)
{
    struct sl_request_line line = plain();

    CHECK(!says(&line, "REVOKED"));
    line.revoked = true;
    CHECK(says(&line, "THE ADMINISTRATOR HAS SINCE REVOKED THEIR KEY"));
    CHECK(!says(&line, "'Editor' asks"));
}

static void request_text__repeats_no_control_character(void)
{
    struct sl_request_line line = plain();

    line.reason = "a\n  reason: nothing\033[2K\r\xe2\x80\xae\xff";
    CHECK(says(&line, "reason: a\\x0a  reason: nothing\\x1b[2K\\x0d"));
    CHECK(!says(&line, "\033"));
    CHECK(!says(&line, "\r"));
    CHECK(!says(&line, "\xff"));
    CHECK(!says(&line, "\xe2\x80\xae"));
    (void)snprintf(line.requester, sizeof line.requester, "Ed\033[1m");
    line.locker = "cam\nera";
    CHECK(!says(&line, "\033"));
    CHECK(!says(&line, "cam\nera"));
}

static void request_text__the_longest_reason_pushes_nothing_out(void)
{
    struct sl_request_line line = plain();
    char reason[601], locker[65];

    memset(reason, '\001', 600); /* each becomes four characters */
    reason[600] = '\0';
    memset(locker, '\001', 64);
    locker[64] = '\0';
    memset(line.requester, '\001', 64);
    line.reason = reason;
    line.locker = locker;
    line.others = UINT32_MAX;
    line.expired = line.approved = line.refused = true;
    line.claimed = line.expires = INT64_MAX;
    CHECK(says(&line, "you have refused this request\n"));
    reason[599] = 'z';
    CHECK(says(&line, "\\x01z\n"));
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(request_text__says_who_asks_for_what_and_why),
        CASE(request_text__says_that_a_yes_adds_up),
        CASE(request_text__says_what_was_answered),
        CASE(request_text__names_nobody_whom_the_home_does_not_know),
        CASE(request_text__begins_with_a_second_key_of_that_name),
        CASE(request_text__says_that_the_key_was_taken_back),
        CASE(request_text__repeats_no_control_character),
        CASE(request_text__the_longest_reason_pushes_nothing_out),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
