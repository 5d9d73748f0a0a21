/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tests how the output of a helper program is collected.
 */
#include "base/own.h"
#include "check.h"
#include "media/internal.h"

static void collect_output__does_not_take_a_large_output_for_a_slow_one(void)
{
    const char *const argv[] = { "/usr/bin/head", "-c", "80000000", "/dev/zero", NULL };
    const struct sl_os_start_args args = { .argv = argv, .pipe_stdout = true };
    const struct sl_os *os = sl_os_real();
    const struct sl_reporter reporter = { 0 };
    SL_AUTO_CLEAR(buf) output = sl_buf_upto(80000000);
    SL_AUTO_CHILD child = { 0 };

    CHECK_EQ(sl_child_start(os, &args, &child), 0);
    CHECK_EQ(sl_media_collect_output(os, &reporter, &child, &output, NULL), SL_OK);
    CHECK_EQ(output.len, 80000000);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(collect_output__does_not_take_a_large_output_for_a_slow_one),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
