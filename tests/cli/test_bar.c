/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Sizes, times and the line that moves, as people read them.
 */
#include "cli/progress_bar.h"

#include <stdlib.h>
#include <time.h>

#include "base/own.h"
#include "check.h"

#define SECOND UINT64_C(1000000000)

static void size__reads_as_on_the_box_of_a_disk(void)
{
    static const struct {
        uint64_t bytes;
        const char *text;
    } want[] = {
        { 0, "0 B" },
        { 999, "999 B" },
        { 1000, "1.0 kB" },
        { 999999, "999.9 kB" },
        { 1000000, "1.0 MB" },
        { 1234567890, "1.2 GB" },
        { UINT64_C(64000000000), "64.0 GB" },
        { UINT64_C(100000000000000), "100.0 TB" },
        { UINT64_MAX, "18.4 EB" },
    };

    for (size_t i = 0; i < sizeof want / sizeof *want; i++) {
        CHECK(strcmp(sl_amount_format_bytes(want[i].bytes).text, want[i].text) == 0);
        if (strcmp(sl_amount_format_bytes(want[i].bytes).text, want[i].text) != 0)
            printf("# %s is shown as %s\n", want[i].text,
                   sl_amount_format_bytes(want[i].bytes).text);
    }
}

static void span__has_hours_only_where_there_are_some(void)
{
    CHECK(strcmp(sl_cli_format_duration(0).text, "0:00") == 0);
    CHECK(strcmp(sl_cli_format_duration(59).text, "0:59") == 0);
    CHECK(strcmp(sl_cli_format_duration(3599).text, "59:59") == 0);
    CHECK(strcmp(sl_cli_format_duration(3600 + 61).text, "1:01:01") == 0);
    CHECK(strcmp(sl_cli_format_duration(UINT64_MAX).text, "over 999 h") == 0);
}

static void date__is_local_and_says_how_far_from_utc(void)
{
    CHECK_EQ(setenv("TZ", "XXX-3:30", 1), 0); /* east of Greenwich, by the rules of POSIX */
    tzset();
    CHECK(strcmp(sl_cli_format_local_time(0).text, "1970-01-01 03:30 +0330") == 0);
    CHECK_EQ(setenv("TZ", "UTC0", 1), 0);
    tzset();
    CHECK(strcmp(sl_cli_format_local_time(0).text, "1970-01-01 00:00 +0000") == 0);
}

static void bar__says_share_rate_and_what_is_left(void)
{
    struct sl_cli_bar b = { 0 };
    struct sl_progress p = { .task = "offload", .done_bytes = 0, .all_bytes = 2000000000 };
    struct sl_cli_line l = { .columns = 100 };

    CHECK(sl_cli_bar_update_if_redraw_due(&b, &p, 5 * SECOND, 100));
    p.done_bytes = 1000000000;
    CHECK(sl_cli_bar_update_if_redraw_due(&b, &p, 15 * SECOND, 100));
    sl_cli_bar_format(&b, &p, 15 * SECOND, &l);
    CHECK(strcmp(l.text, "offload [##########..........]  50%  1.0 GB of 2.0 GB  100.0 MB/s"
                         "  0:10 left") == 0);
}

/* A reader that stumbles every other second, around 100 MB/s: the time left counts down all the
 * same, and never goes up. */
static void bar__does_not_let_the_time_left_jump_about(void)
{
    struct sl_cli_bar b = { 0 };
    struct sl_progress p = { .task = "offload", .all_bytes = UINT64_C(60000000000) };
    uint64_t last = 600;

    CHECK(sl_cli_bar_update_if_redraw_due(&b, &p, SECOND, 100));
    for (unsigned s = 2; s < 580; s++) {
        struct sl_cli_line l = { .columns = 100 };
        unsigned minutes = 0, seconds = 0;
        p.done_bytes += s % 2 == 0 ? 150000000 : 50000000;
        (void)sl_cli_bar_update_if_redraw_due(&b, &p, s * SECOND, 100);
        sl_cli_bar_format(&b, &p, s * SECOND, &l);
        const char *at = strstr(l.text, "/s  ");
        if (at == NULL || sscanf(at, "/s  %u:%u left", &minutes, &seconds) != 2)
            continue;
        uint64_t left = minutes * 60 + seconds;
        if (s > 20)
            CHECK(left <= last && last - left <= 1);
        last = left;
    }
    CHECK(last < 30);
}

static void bar__notices_that_it_has_become_slower(void)
{
    struct sl_cli_bar b = { 0 };
    struct sl_progress p = { .task = "offload", .all_bytes = 10000000000 };
    struct sl_cli_line l = { .columns = 100 };

    for (unsigned s = 1; s <= 100; s++) {
        p.done_bytes += s <= 50 ? 100000000 : 10000000;
        (void)sl_cli_bar_update_if_redraw_due(&b, &p, s * SECOND, 100);
    }
    sl_cli_bar_format(&b, &p, 100 * SECOND, &l);
    CHECK(strstr(l.text, "  10.") != NULL); /* MB/s; since the start it were 55 */
}

static void bar__never_is_wider_than_the_terminal(void)
{
    struct sl_progress p = { .task = "restore", .done_bytes = 77, .all_bytes = UINT64_MAX };

    for (unsigned columns = 0; columns < 300; columns++) {
        struct sl_cli_bar b = { 0 };
        struct sl_cli_line l = { .columns = columns };

        CHECK(sl_cli_bar_update_if_redraw_due(&b, &p, SECOND, 100));
        sl_cli_bar_format(&b, &p, 9 * SECOND, &l);
        CHECK(sl_cli_line_text_width(l.text) <= columns);
    }
}

/* 60 and 80 columns, less the last one: the panel leaves it free. */
static void bar__says_how_long_wherever_it_says_anything(void)
{
    static const struct {
        const char *roll;
        unsigned columns;
        const char *text;
    } want[] = {
        { "A001", 79, "offload A001 [#####.....]  50%  30.0 GB of 60.0 GB  100.0 MB/s  5:00 left" },
        { "A001", 59, "offload A001  50%  30.0 GB of 60.0 GB  5:00 left" },
        { "2026-12-20-0117", 79,
          "offload 2026-12-20-0117  50%  30.0 GB of 60.0 GB  100.0 MB/s  5:00 left" },
        { "2026-12-20-0117", 59, "offload 2026-12-20-0117  50%  30.0 GB of 60.0 GB  5:00 left" },
        { "the-second-camera-of-the-second-day-behind-the-house", 59,
          "offload the-second-camera-of-the-second-da~  50%  5:00 left" },
    };

    for (size_t i = 0; i < sizeof want / sizeof *want; i++) {
        struct sl_progress p = { .task = "offload",
                                 .roll = want[i].roll,
                                 .all_bytes = UINT64_C(60000000000) };
        struct sl_cli_line l = { .columns = want[i].columns };
        struct sl_cli_bar b = { 0 };
        CHECK(sl_cli_bar_update_if_redraw_due(&b, &p, SECOND, 100));
        p.done_bytes = p.all_bytes / 2;
        CHECK(sl_cli_bar_update_if_redraw_due(&b, &p, 301 * SECOND, 100));
        sl_cli_bar_format(&b, &p, 301 * SECOND, &l);
        CHECK(strcmp(l.text, want[i].text) == 0);
        if (strcmp(l.text, want[i].text) != 0)
            printf("# %s\n", l.text);
    }
}

static void bar__without_a_total_promises_nothing(void)
{
    struct sl_cli_bar b = { 0 };
    struct sl_progress p = { .task = "seal" };
    struct sl_cli_line l = { .columns = 80 };

    CHECK(sl_cli_bar_update_if_redraw_due(&b, &p, SECOND, 100));
    p.done_bytes = 5000;
    CHECK(sl_cli_bar_update_if_redraw_due(&b, &p, 3 * SECOND, 100));
    sl_cli_bar_format(&b, &p, 3 * SECOND, &l);
    CHECK(strcmp(l.text, "seal  5.0 kB  2.5 kB/s") == 0);
}

static void bar__of_a_run_that_goes_on_counts_only_what_it_did_itself(void)
{
    struct sl_cli_bar b = { 0 };
    struct sl_progress p = { .task = "offload", .done_bytes = 5000, .all_bytes = 10000 };
    struct sl_cli_line l = { .columns = 60 };

    CHECK(sl_cli_bar_update_if_redraw_due(&b, &p, SECOND, 100));
    p.done_bytes = 6000;
    CHECK(sl_cli_bar_update_if_redraw_due(&b, &p, 2 * SECOND, 100));
    sl_cli_bar_format(&b, &p, 2 * SECOND, &l);
    CHECK(strstr(l.text, "  1.0 kB/s  0:04 left") != NULL);
}

static void bar__starts_afresh_when_a_task_begins_again(void)
{
    struct sl_cli_bar b = { 0 };
    struct sl_progress p = { .task = "read-back", .all_bytes = 100000 };

    for (unsigned s = 0; s <= 50; s++, p.done_bytes += 1000)
        (void)sl_cli_bar_update_if_redraw_due(&b, &p, s * SECOND, 100);
    p.done_bytes = 0; /* The user needed ten minutes to plug the disk in again. */
    CHECK(sl_cli_bar_update_if_redraw_due(&b, &p, 650 * SECOND, 100) && !b.has_estimate);
    p.done_bytes = 4000;
    CHECK(sl_cli_bar_update_if_redraw_due(&b, &p, 652 * SECOND, 100));
    CHECK_EQ(b.remaining_s, 48);
}

static void bar__does_not_take_skipped_bytes_for_speed(void)
{
    struct sl_cli_bar b = { 0 };
    struct sl_progress p = { .task = "restore", .all_bytes = 100000 };

    CHECK(sl_cli_bar_update_if_redraw_due(&b, &p, SECOND, 100));
    p.skipped_bytes = 50000;
    p.done_bytes = 52000;
    CHECK(sl_cli_bar_update_if_redraw_due(&b, &p, 3 * SECOND, 100));
    CHECK_EQ(b.remaining_s, 48);
}

/* A card at 35 kB/s, beside disks that finish long before it. */
static void bar__waits_for_the_device_that_finishes_last(void)
{
    struct sl_cli_bar b = { 0 };
    struct sl_progress p = { .task = "read-back", .all_bytes = 7000000, .last_all_bytes = 3500000 };

    CHECK(sl_cli_bar_update_if_redraw_due(&b, &p, SECOND, 100));
    p.last_done_bytes = 70000;
    p.done_bytes = 700000;
    CHECK(sl_cli_bar_update_if_redraw_due(&b, &p, 3 * SECOND, 100));
    CHECK_EQ(b.remaining_s, 98);
}

static void words__have_files_and_who_is_away(void)
{
    struct sl_cli_bar b = { 0 };
    const struct sl_progress_keeper keepers[] = { { .alias = "a" },
                                                  { .alias = "b", .unreachable = true } };
    struct sl_progress p = { .task = "offload",
                             .roll = "A001",
                             .done_bytes = 1,
                             .all_bytes = 4,
                             .done_files = 2,
                             .all_files = 7,
                             .keeper_count = 2,
                             .keepers = keepers };
    struct sl_cli_line l = { .columns = 200 };

    CHECK(sl_cli_bar_update_if_redraw_due(&b, &p, SECOND, 100));
    sl_cli_bar_format_for_log(&b, &p, SECOND, &l);
    CHECK(strcmp(l.text, "offload A001  25%  1 B of 4 B  files 2 of 7  unreachable keepers: 1") ==
          0);
}

static void bar__is_drawn_first_last_and_now_and_then(void)
{
    struct sl_cli_bar b = { 0 };
    struct sl_progress p = { .task = "seal", .done_bytes = 1, .all_bytes = 10 };

    CHECK(sl_cli_bar_update_if_redraw_due(&b, &p, SECOND, 100));
    CHECK(!sl_cli_bar_update_if_redraw_due(&b, &p, SECOND + SECOND / 20, 100));
    CHECK(sl_cli_bar_update_if_redraw_due(&b, &p, SECOND + SECOND / 10, 100));
    p.done_bytes = 10;
    CHECK(sl_cli_bar_update_if_redraw_due(&b, &p, SECOND + SECOND / 10 + 1, 100));
    p = (struct sl_progress){ .task = "restore", .done_bytes = 0, .all_bytes = 10 };
    CHECK(sl_cli_bar_update_if_redraw_due(&b, &p, SECOND + SECOND / 10 + 2, 100)); /* a new task */
}

static void bar__as_json_keeps_a_name_of_any_bytes(void)
{
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(4096);
    struct sl_cli_bar b = { 0 };
    struct sl_progress p = { .task = "restore", .done_files = 1, .all_files = 2, .name = "a\xff" };
    struct sl_err err = { 0 };
    static const char want[] = "{\"task\":\"restore\",\"done_bytes\":0,\"all_bytes\":0,"
                               "\"done_files\":1,\"all_files\":2,\"name64\":\"Yf8=\","
                               "\"bytes_s\":0}\n";

    CHECK_EQ(sl_cli_bar_json(&b, &p, 0, &out, &err), SL_OK);
    CHECK_EQ(out.len, sizeof want - 1);
    CHECK(out.len == sizeof want - 1 && memcmp(out.at, want, out.len) == 0);
}

static void bar__as_json_tells_stages_and_keepers(void)
{
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(4096);
    struct sl_cli_bar b = { 0 };
    const struct sl_progress_keeper k = { "lab", 1, 4, 3, true, false };
    struct sl_progress p = { .task = "offload",
                             .roll = "A001",
                             .read_bytes = 3,
                             .checked_bytes = 2,
                             .held_bytes = 1,
                             .keeper_count = 1,
                             .keepers = &k };
    static const char want[] =
        "\"roll\":\"A001\",\"read_bytes\":3,\"checked_bytes\":2,\"held_bytes\":1,"
        "\"keepers\":[{\"name\":\"lab\",\"done_bytes\":1,\"all_bytes\":4,\"waiting_bytes\":3,"
        "\"away\":true,\"unproved\":false}]}\n";

    CHECK_EQ(sl_cli_bar_json(&b, &p, 0, &out, NULL), SL_OK);
    CHECK(out.len > sizeof want &&
          memcmp(out.at + out.len - (sizeof want - 1), want, sizeof want - 1) == 0);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(size__reads_as_on_the_box_of_a_disk),
        CASE(span__has_hours_only_where_there_are_some),
        CASE(date__is_local_and_says_how_far_from_utc),
        CASE(bar__says_share_rate_and_what_is_left),
        CASE(bar__does_not_let_the_time_left_jump_about),
        CASE(bar__notices_that_it_has_become_slower),
        CASE(bar__never_is_wider_than_the_terminal),
        CASE(bar__says_how_long_wherever_it_says_anything),
        CASE(bar__without_a_total_promises_nothing),
        CASE(bar__of_a_run_that_goes_on_counts_only_what_it_did_itself),
        CASE(bar__starts_afresh_when_a_task_begins_again),
        CASE(bar__does_not_take_skipped_bytes_for_speed),
        CASE(bar__waits_for_the_device_that_finishes_last),
        CASE(words__have_files_and_who_is_away),
        CASE(bar__is_drawn_first_last_and_now_and_then),
        CASE(bar__as_json_keeps_a_name_of_any_bytes),
        CASE(bar__as_json_tells_stages_and_keepers),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
