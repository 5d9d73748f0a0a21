/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What goes to standard output and standard error, byte for byte; a filling of the seam catches
 * both.
 */
#include "cli/output.h"

#include <errno.h>

#include "check.h"
#include "cli/cli.h"

static struct {
    char text[3][65536];
    size_t len[3];
    int fails; /* errno for every write to standard output */
} caught;

static ssize_t catch_write(void *self, int fd, const void *from, size_t count)
{
    (void)self;
    if (fd == 1 && caught.fails != 0) {
        errno = caught.fails;
        return -1;
    }
    if (caught.len[fd] + count >= sizeof caught.text[fd])
        return -1;
    memcpy(caught.text[fd] + caught.len[fd], from, count);
    caught.len[fd] += count;
    caught.text[fd][caught.len[fd]] = '\0';
    return (ssize_t)count;
}

static struct sl_os machine;

static struct sl_cli_out begin(void)
{
    struct sl_cli_out o;

    machine = *sl_os_real();
    machine.write = catch_write;
    memset(&caught, 0, sizeof caught);
    sl_cli_out_init(&o, &machine, false);
    o.stderr_is_tty = o.stdout_is_tty = o.both_are_ttys = false;
    o.stderr_colours = false;
    return o;
}

static void out__keeps_results_and_talk_apart(void)
{
    struct sl_cli_out o = begin();

    sl_cli_print(&o, "%d clips\n", 3);
    sl_cli_report_message(&o, SL_LEVEL_INFO, "looking", &(struct sl_meaning){ 0 });
    CHECK_EQ(sl_cli_flush(&o, NULL), SL_OK);
    CHECK(strcmp(caught.text[1], "3 clips\n") == 0);
    CHECK(strcmp(caught.text[2], "safelight: looking\n") == 0);
    sl_cli_out_clear(&o);
}

static void out__says_as_much_as_was_asked_for(void)
{
    for (int mode = 0; mode < 3; mode++) {
        struct sl_cli_out o = begin();

        o.quiet = mode == 1;
        o.verbose = mode == 2;
        sl_cli_report_message(&o, SL_LEVEL_DETAIL, "a", &(struct sl_meaning){ 0 });
        sl_cli_report_message(&o, SL_LEVEL_INFO, "b", &(struct sl_meaning){ 0 });
        sl_cli_report_message(&o, SL_LEVEL_WARNING, "c", &(struct sl_meaning){ 0 });
        CHECK_EQ(strstr(caught.text[2], ": a\n") != NULL, mode == 2);
        CHECK_EQ(strstr(caught.text[2], ": b\n") != NULL, mode != 1);
        CHECK(strstr(caught.text[2], ": c\n") != NULL);
        sl_cli_out_clear(&o);
    }
}

static unsigned times(const char *text, const char *word)
{
    unsigned count = 0;

    while ((text = strstr(text, word)) != NULL) {
        count++;
        text++;
    }
    return count;
}

static void warning__is_said_once_in_a_run(void)
{
    for (int json = 0; json < 2; json++) {
        struct sl_cli_out o = begin();

        o.progress = json ? SL_CLI_PROGRESS_JSON : SL_CLI_PROGRESS_AUTO;
        for (int roll = 0; roll < 17; roll++) {
            sl_cli_report_message(&o, SL_LEVEL_WARNING, "keeper 'c' is away",
                                  &(struct sl_meaning){ 0 });
            sl_cli_report_message(&o, SL_LEVEL_WARNING,
                                  roll % 2 ? "keeper 'c'" : "keeper 'b' is away",
                                  &(struct sl_meaning){ 0 });
            sl_cli_report_message(&o, SL_LEVEL_INFO, "a roll", &(struct sl_meaning){ 0 });
        }
        CHECK_EQ(times(caught.text[2], "'c' is away"), 1);
        CHECK_EQ(times(caught.text[2], "'b' is away"), 1);
        CHECK_EQ(times(caught.text[2], "keeper 'c'"), 2);
        CHECK_EQ(times(caught.text[2], "a roll"), 17);
        sl_cli_out_clear(&o);
    }
}

static ssize_t count_write(void *self, int fd, const void *from, size_t count)
{
    (void)self;
    (void)from;
    caught.len[fd] += count;
    return (ssize_t)count;
}

/* As the rolls of a status are written: one after the other, and nobody thinks of the rest. */
static void json__has_lists_of_any_length(void)
{
    static const char around[] = "{\"verb\":\"v\",\"all\":[],\"exit\":0,\"code\":\"ok\"}";
    static const char item[] = "{\"whole\":true},";
    const size_t count = 1000000;
    struct sl_cli_out o = begin();

    machine.write = count_write;
    o.json = true;
    struct sl_json_writer *pen = sl_cli_json_begin(&o, "v");
    sl_json_begin_array(pen, "all");
    for (size_t i = 0; i < count; i++) {
        sl_json_begin_object(pen, NULL);
        sl_json_put_bool(pen, "whole", true);
        sl_json_end(pen);
    }
    sl_json_end(pen);
    sl_cli_json_finish(&o, SL_OK, &(struct sl_err){ 0 });
    CHECK_EQ(sl_cli_flush(&o, NULL), SL_OK);
    CHECK_EQ(caught.len[1], strlen(around) + count * strlen(item)); /* a line end for a comma */
    sl_cli_out_clear(&o);
}

static void out__a_failed_write_is_told_once_and_for_all(void)
{
    struct sl_cli_out o = begin();
    struct sl_err err = { 0 };

    caught.fails = ENOSPC;
    sl_cli_print(&o, "result\n");
    CHECK_EQ(sl_cli_flush(&o, &err), SL_E_SYSTEM);
    CHECK(strstr(err.text, "No space left") != NULL);
    caught.fails = 0;
    sl_cli_print(&o, "more\n");
    CHECK_EQ(sl_cli_flush(&o, NULL), SL_E_SYSTEM);
    CHECK_EQ(caught.len[1], 0);
    sl_cli_out_clear(&o);
}

static void json__prints_one_object_and_no_sentence(void)
{
    struct sl_cli_out o = begin();
    struct sl_err err = { .rc = SL_E_REFUSED,
                          .text = "wrong passphrase\n  \"quoted\"",
                          .meaning.kinds = { "wrong-passphrase" } };

    o.json = true;
    sl_cli_print(&o, "for people\n");
    struct sl_json_writer *pen = sl_cli_json_begin(&o, "status");
    sl_json_put_u64(pen, "need", 3);
    sl_cli_json_finish(&o, SL_E_REFUSED, &err);
    CHECK_EQ(sl_cli_flush(&o, NULL), SL_OK);
    CHECK(strcmp(caught.text[1],
                 "{\"verb\":\"status\",\"need\":3,\"exit\":5,\"code\":\"refused\","
                 "\"error\":\"wrong passphrase\\u000a  \\\"quoted\\\"\","
                 "\"error_message\":{\"text\":\"wrong passphrase\\u000a  \\\"quoted\\\"\","
                 "\"kind\":\"wrong-passphrase\",\"values\":{}}}\n") == 0);
    sl_cli_out_clear(&o);
}

static void json__is_not_written_unless_it_is_asked_for(void)
{
    struct sl_cli_out o = begin();
    struct sl_err err = { 0 };

    struct sl_json_writer *pen = sl_cli_json_begin(&o, "ls");
    sl_json_begin_array(pen, "entries");
    sl_cli_print(&o, "for people\n");
    sl_cli_json_name(sl_cli_json_begin(&o, "ls"), NULL, NULL, "a");
    CHECK_EQ(sl_cli_flush_if_full(&o, &err), SL_OK);
    sl_json_end(pen);
    sl_cli_json_finish(&o, SL_OK, &err);
    CHECK_EQ(sl_cli_flush(&o, &err), SL_OK);
    CHECK(strcmp(caught.text[1], "for people\n") == 0);
    sl_cli_out_clear(&o);
}

static void json__closes_its_object_also_after_a_drained_listing(void)
{
    struct sl_cli_out o = begin();
    struct sl_err err = { 0 };

    o.json = true;
    struct sl_json_writer *pen = sl_cli_json_begin(&o, "ls");
    sl_json_begin_array(pen, "entries");
    sl_json_put_string(pen, NULL, "a");
    CHECK_EQ(sl_cli_flush(&o, NULL), SL_OK);
    sl_json_put_string(pen, NULL, "b");
    sl_json_end(pen);
    sl_cli_json_finish(&o, SL_OK, &err);
    CHECK_EQ(sl_cli_flush(&o, NULL), SL_OK);
    CHECK(strcmp(caught.text[1],
                 "{\"verb\":\"ls\",\"entries\":[\"a\",\"b\"],\"exit\":0,\"code\":\"ok\"}\n") == 0);
    sl_cli_out_clear(&o);
}

/* An error's text has a limit, and may have been cut within a character. */
static void json__survives_a_sentence_cut_within_a_character(void)
{
    static const char *const whole = "\xd9\x86\xda\xaf\xd8\xa7\xe2\x80\x8c\xf0\x9f\x8e\xac!";

    for (size_t len = 0; len <= strlen(whole); len++) {
        struct sl_cli_out o = begin();
        struct sl_err err = { .rc = SL_E_BROKEN };

        memcpy(err.text, whole, len);
        o.json = true;
        (void)sl_cli_json_begin(&o, "ls");
        sl_cli_json_finish(&o, SL_E_BROKEN, &err);
        CHECK_EQ(sl_cli_flush(&o, NULL), SL_OK);
        CHECK(strstr(caught.text[1], "\"code\":\"broken\"") != NULL);
        if (len == strlen(whole))
            CHECK(strstr(caught.text[1], whole) != NULL);
        sl_cli_out_clear(&o);
    }
}

static void progress__leaves_no_trace_of_the_bar_before_a_message(void)
{
    struct sl_cli_out o = begin();
    struct sl_progress p = { .task = "seal", .done_bytes = 1, .all_bytes = 2 };

    o.progress = SL_CLI_PROGRESS_BAR;
    o.columns = 40;
    sl_cli_report_progress(&o, &p);
    sl_cli_report_message(&o, SL_LEVEL_INFO, "hello", &(struct sl_meaning){ 0 });
    const char *message = strstr(caught.text[2], "\rsafelight: hello\n");
    CHECK(message != NULL);
    CHECK(message != NULL && message - caught.text[2] >= 2 * (long)strlen("seal  50%  1 B of 2 B"));
    CHECK(message != NULL && message[-1] == ' ');
    sl_cli_out_clear(&o);
}

static void progress__as_json_makes_messages_json_too(void)
{
    struct sl_cli_out o = begin();

    o.progress = SL_CLI_PROGRESS_JSON;
    sl_cli_report_message(&o, SL_LEVEL_WARNING, "a \"b\"", &(struct sl_meaning){ 0 });
    CHECK(strcmp(caught.text[2], "{\"say\":\"warning\",\"text\":\"a \\\"b\\\"\"}\n") == 0);
    sl_cli_out_clear(&o);
}

static void exit_codes__are_those_of_the_manual(void)
{
    static const int want[] = {
        [SL_OK] = 0,        [SL_E_SYSTEM] = 1, [SL_E_USAGE] = 2,
        [SL_E_MISSING] = 3, [SL_E_BROKEN] = 4, [SL_E_REFUSED] = 5,
        [SL_E_RETRY] = 6,   [SL_E_UNSAFE] = 7, [SL_E_CANCELLED] = 130,
    };

    for (size_t rc = 0; rc < sizeof want / sizeof *want; rc++) {
        CHECK_EQ(sl_cli_exit_code((sl_rc)rc), want[rc]);
        CHECK(sl_cli_rc_name((sl_rc)rc)[0] != '\0');
    }
}

static void number__takes_digits_up_to_its_limit_and_nothing_else(void)
{
    static const char *const bad[] = { "",    "-1", "+1",
                                       " 1",  "1 ", "0x1",
                                       "1.0", "17", "99999999999999999999999999" };
    unsigned got = 77;

    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
        CHECK_EQ(sl_cli_parse_number(bad[i], 16, "--need", &got, NULL), SL_E_USAGE);
    CHECK_EQ(got, 77);
    CHECK_EQ(sl_cli_parse_number("16", 16, "--need", &got, NULL), SL_OK);
    CHECK_EQ(got, 16);
    CHECK_EQ(sl_cli_parse_number("0", 16, "--need", &got, NULL), SL_OK);
    CHECK_EQ(got, 0);
}

static void out__talks_elsewhere_where_standard_output_is_a_file(void)
{
    struct sl_cli_out o = begin();

    CHECK_EQ(sl_cli_reserve_stdout_if_dash(&o, NULL, NULL), SL_OK);
    CHECK_EQ(sl_cli_reserve_stdout_if_dash(&o, "ans.txt", NULL), SL_OK);
    sl_cli_print(&o, "one\n");
    CHECK_EQ(sl_cli_flush(&o, NULL), SL_OK);
    CHECK(strcmp(caught.text[1], "one\n") == 0);
    CHECK_EQ(sl_cli_reserve_stdout_if_dash(&o, "-", NULL), SL_OK);
    sl_cli_print(&o, "two\n");
    CHECK_EQ(sl_cli_flush(&o, NULL), SL_OK);
    CHECK(strcmp(caught.text[1], "one\n") == 0);
    CHECK(strcmp(caught.text[2], "two\n") == 0);
    sl_cli_out_clear(&o);
}

static void json__does_not_share_standard_output_with_a_file(void)
{
    struct sl_cli_out o = begin();
    struct sl_err err = { 0 };

    o.json = true;
    CHECK_EQ(sl_cli_reserve_stdout_if_dash(&o, "-", &err), SL_E_USAGE);
    CHECK(strstr(err.text, "the JSON output and the file cannot both") != NULL);
    sl_cli_out_clear(&o);
}

static void out__what_must_be_read_before_an_answer_is_told_in_any_mode(void)
{
    struct sl_cli_out o = begin();

    o.json = o.quiet = true;
    sl_cli_print_stderr(&o, "request %d\n", 7);
    CHECK(strcmp(caught.text[2], "request 7\n") == 0);
    CHECK_EQ(o.stdout_buffer.len, 0);
    sl_cli_out_clear(&o);
}

/* On one screen it has just been read; elsewhere results and errors have readers of their own. */
static void verdict__is_said_once_on_one_screen(void)
{
    struct sl_err unsafe = { .rc = SL_E_UNSAFE, .text = "not yet safe" };
    struct sl_err other = { .rc = SL_E_SYSTEM, .text = "disk full" };

    for (int screen = 0; screen <= 1; screen++) {
        struct sl_cli_out o = begin();
        o.both_are_ttys = screen == 1;
        sl_cli_mark_verdict_printed(&o, "not yet safe");
        sl_cli_report_final_error(&o, &unsafe);
        CHECK(strcmp(caught.text[2], o.both_are_ttys ? "" : "safelight: not yet safe\n") == 0);
        sl_cli_report_final_error(&o, &other);
        CHECK(strstr(caught.text[2], "safelight: disk full\n") != NULL);
        sl_cli_out_clear(&o);
    }
}

/* After the error, wherever both go; a "safe" that could not be said is none. */
static void order__is_the_last_that_is_said(void)
{
    static const struct {
        bool json, taken;
        int fails;
        sl_rc rc, left;
        const char *out, *end; /* standard output; how standard error ends */
    } rows[] = {
        { false, false, 0, SL_OK, SL_OK, "safe to format: A001\n", "" },
        { false, false, 0, SL_E_SYSTEM, SL_E_SYSTEM, "do not format: A001\n", "disk full\n" },
        { false, true, 0, SL_OK, SL_OK, "", "safe to format: A001\n" },
        { false, false, ENOSPC, SL_OK, SL_E_SYSTEM, "", "do not format: A001\n" },
        { false, false, EPIPE, SL_E_UNSAFE, SL_E_UNSAFE, "", "do not format: A001\n" },
        { true, false, 0, SL_OK, SL_OK, "", "" },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct sl_cli_out o = begin();
        struct sl_err err = { .rc = rows[i].rc, .text = "disk full" };
        struct sl_verdict_line card = { 0 };
        sl_verdict_line_add_card(&card, "A001", true);
        CHECK_EQ(sl_cli_print_verdict_line(&o, rows[i].rc), rows[i].rc); /* none is due */
        CHECK(caught.len[1] + caught.len[2] == 0);
        o.json = rows[i].json;
        o.stdout_reserved = rows[i].taken;
        caught.fails = rows[i].fails;
        sl_cli_set_verdict_line(&o, &card);
        if (rows[i].rc != SL_OK)
            sl_cli_report_final_error(&o, &err);
        CHECK_EQ(sl_cli_print_verdict_line(&o, rows[i].rc), rows[i].left);
        CHECK(strcmp(caught.text[1], rows[i].out) == 0);
        size_t len = strlen(rows[i].end);
        CHECK(caught.len[2] >= len &&
              strcmp(caught.text[2] + caught.len[2] - len, rows[i].end) == 0);
        sl_cli_out_clear(&o);
    }
}

/* Whoever sees no colours has the sign; scripts have neither. */
static void order__stands_out_at_a_terminal_and_nowhere_else(void)
{
    static const struct {
        bool seen, colours, safe;
        unsigned said_disks;
        const char *out;
    } rows[] = {
        { false, true, true, 0, "safe to format: A001\n" },
        { true, false, true, 0, "safe to format: A001  [OK]\n" },
        { true, false, false, 0, "do not format: A001  [!!]\n" },
        { true, true, true, 0, "\033[1m\033[32msafe to format: A001  [OK]\033[0m\n" },
        { true, true, false, 0, "\033[1m\033[31mdo not format: A001  [!!]\033[0m\n" },
        { true, true, true, 2,
          "\033[1m\033[33msafe to format: A001, if 2 disks are what you said  [OK?]\033[0m\n" },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct sl_cli_out o = begin();
        struct sl_verdict_line card = { 0 };
        sl_verdict_line_add_card(&card, "A001", rows[i].safe);
        sl_verdict_line_record_declared_disks(&card, rows[i].said_disks);
        o.dumb_terminal = false;
        o.stdout_is_tty = rows[i].seen;
        o.colours = rows[i].colours;
        sl_cli_set_verdict_line(&o, &card);
        CHECK_EQ(sl_cli_print_verdict_line(&o, SL_OK), SL_OK);
        CHECK(strcmp(caught.text[1], rows[i].out) == 0);
        sl_cli_out_clear(&o);
    }
}

static void words__the_first_says_what_is_meant(void)
{
    static const char *const names[] = { "new", "accept", NULL };
    char verb[] = "trustee", accept[] = "accept", file[] = "x", other[] = "fly";
    char *good[] = { verb, accept, file, NULL }, *bad[] = { verb, other, NULL };
    const struct sl_cli a = { .argc = 3, .argv = good }, b = { .argc = 2, .argv = bad };
    struct sl_err err = { 0 };
    const char *word = NULL;
    unsigned what = 77;

    optind = 1;
    CHECK_EQ(sl_cli_parse_subcommand(&a, names, &what, NULL), SL_OK);
    CHECK_EQ(what, 1);
    CHECK_EQ(sl_cli_get_args(&a, 1, 1, "FILE", &word, NULL), SL_OK);
    CHECK(word == file);
    optind = 1;
    CHECK_EQ(sl_cli_parse_subcommand(&b, names, &what, &err), SL_E_USAGE);
    CHECK(strcmp(err.text, "'fly' is not one of: new, accept") == 0);
    optind = 2;
    CHECK_EQ(sl_cli_parse_subcommand(&b, names, &what, &err), SL_E_USAGE);
    CHECK(strcmp(err.text, "trustee needs one of these subcommands: new, accept") == 0);
    CHECK_EQ(what, 1);
}

static void words__go_where_the_table_says(void)
{
    char verb[] = "seal", r[] = "-ra", long_r[] = "--recipient=b", f[] = "--force", n[] = "--need",
         three[] = "3", in[] = "film", four[] = "4";
    char *good[] = { verb, r, in, long_r, f, n, three, NULL }, *bad[] = { verb, n, four, NULL };
    static struct sl_cli c;
    const char *const *to = NULL;
    size_t count = 0;
    bool force = false, armor = false;
    unsigned need = 0;
    const struct sl_cli_option own[] = {
        { "recipient", .letter = 'r', .list = &to, .count = &count },
        { "force", .flag = &force },
        { "armor", .flag = &armor, .letter = 'a' },
        { "need", .number = &need, .max = 3 },
        { 0 },
    };
    struct sl_err err = { 0 };

    c.argc = 7;
    c.argv = good;
    CHECK_EQ(sl_cli_parse_options(&c, own, NULL), SL_OK);
    CHECK(count == 2 && strcmp(to[0], "a") == 0 && strcmp(to[1], "b") == 0);
    CHECK(force && !armor);
    CHECK_EQ(need, 3);
    CHECK(optind == 6 && good[optind] == in);
    c.argc = 3;
    c.argv = bad;
    CHECK_EQ(sl_cli_parse_options(&c, own, &err), SL_E_USAGE);
    free(c.option_values);
    CHECK(strcmp(err.text, "--need needs a whole number from 0 to 3, not '4'") == 0);
}

static sl_rc read_new(char *first, char *second, struct sl_passphrase_new *job)
{
    char verb[] = "passphrase";
    char *words[] = { verb, first, second, NULL };
    const struct sl_cli_option own[] = { SL_CLI_NEW_PASSPHRASE_OPTIONS(job), { 0 } };
    struct sl_cli c = { .argc = second != NULL ? 3 : 2, .argv = words };

    *job = (struct sl_passphrase_new){ .new_from.fd = -1 };
    sl_rc rc = sl_cli_parse_options(&c, own, NULL);
    free(c.option_values);
    SL_TRY(rc);
    return sl_cli_check_new_passphrase_args(&job->new_from, job->new_no_passphrase, NULL);
}

static void words__a_new_passphrase_and_none_are_not_both_meant(void)
{
    char file[] = "--new-passphrase-file=pw", fd[] = "--new-passphrase-fd=3",
         none[] = "--new-no-passphrase";
    struct sl_passphrase_new job;

    CHECK_EQ(read_new(file, NULL, &job), SL_OK);
    CHECK(strcmp(job.new_from.file, "pw") == 0 && job.new_from.fd == -1);
    CHECK_EQ(read_new(fd, NULL, &job), SL_OK);
    CHECK_EQ(job.new_from.fd, 3);
    CHECK_EQ(read_new(none, NULL, &job), SL_OK);
    CHECK(job.new_no_passphrase);
    CHECK_EQ(read_new(file, none, &job), SL_E_USAGE);
    CHECK_EQ(read_new(none, fd, &job), SL_E_USAGE);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(out__keeps_results_and_talk_apart),
        CASE(out__says_as_much_as_was_asked_for),
        CASE(warning__is_said_once_in_a_run),
        CASE(json__has_lists_of_any_length),
        CASE(out__a_failed_write_is_told_once_and_for_all),
        CASE(json__prints_one_object_and_no_sentence),
        CASE(json__is_not_written_unless_it_is_asked_for),
        CASE(json__closes_its_object_also_after_a_drained_listing),
        CASE(json__survives_a_sentence_cut_within_a_character),
        CASE(progress__leaves_no_trace_of_the_bar_before_a_message),
        CASE(progress__as_json_makes_messages_json_too),
        CASE(exit_codes__are_those_of_the_manual),
        CASE(out__talks_elsewhere_where_standard_output_is_a_file),
        CASE(json__does_not_share_standard_output_with_a_file),
        CASE(out__what_must_be_read_before_an_answer_is_told_in_any_mode),
        CASE(verdict__is_said_once_on_one_screen),
        CASE(order__is_the_last_that_is_said),
        CASE(order__stands_out_at_a_terminal_and_nowhere_else),
        CASE(words__the_first_says_what_is_meant),
        CASE(words__go_where_the_table_says),
        CASE(words__a_new_passphrase_and_none_are_not_both_meant),
        CASE(number__takes_digits_up_to_its_limit_and_nothing_else),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
