/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The JSON in which `motion settle` lists the previous administrator's changes.
 */
#include "check.h"
#include "cli/cmd_motion.c" /* NOLINT(bugprone-suspicious-include) */

#define CHANGE_COUNT 40u

static void run__lists_every_change(void)
{
    static struct sl_work_act acts[CHANGE_COUNT];
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(1u << 20);
    struct sl_json_writer writer = sl_json_writer_new(&out, NULL);
    const struct sl_work_item item = { .act_count = CHANGE_COUNT, .acts = acts };

    for (unsigned i = 0; i < CHANGE_COUNT; i++)
        (void)snprintf(acts[i].text, sizeof acts[i].text,
                       "grants the locker 'interviews-%u' to somebody", i + 1);
    sl_json_begin_object(&writer, NULL);
    CHECK_EQ(write_runs_json(&writer, &item, 1, NULL), SL_OK);
    sl_json_end(&writer);
    CHECK_EQ(sl_json_finish(&writer), SL_OK);
    CHECK_EQ(sl_buf_put(&out, (struct sl_view){ (const uint8_t *)"", 1 }, NULL), SL_OK);
    /* The last change ends both its message object and the text. */
    CHECK(strstr((const char *)out.at, "-40' to somebody\"") != NULL);
    CHECK(strstr((const char *)out.at, "-40' to somebody\\u000a\"") != NULL);
}

int main(void)
{
    static const struct check_case cases[] = { CASE(run__lists_every_change) };

    return check_run(cases, sizeof cases / sizeof *cases);
}
