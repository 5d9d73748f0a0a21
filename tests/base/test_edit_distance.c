/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * How many slips of the finger lie between two words.
 */
#include "base/edit_distance.h"

#include <string.h>

#include "check.h"

static void edits__are_counted(void)
{
    static const struct {
        const char *typed, *name;
        unsigned edits;
    } rows[] = {
        { "", "", 0 },
        { "restore", "restore", 0 },
        { "restor", "restore", 1 },
        { "resttore", "restore", 1 },
        { "rostore", "restore", 1 },
        { "rsetore", "restore", 1 }, /* two that changed places */
        { "", "ls", 2 },
        { "a001c030", "a001c003", 1 },
        { "c0001.mp4", "c0002.mxf", 3 },
    };
    char longest[SL_EDIT_DISTANCE_WORD_MAX + 1] = { 0 },
                                             longer[SL_EDIT_DISTANCE_WORD_MAX + 2] = { 0 };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        CHECK_EQ(sl_edit_distance(rows[i].typed, rows[i].name), rows[i].edits);
        CHECK_EQ(sl_edit_distance(rows[i].name, rows[i].typed), rows[i].edits);
    }
    memset(longest, 'a', SL_EDIT_DISTANCE_WORD_MAX);
    memset(longer, 'a', SL_EDIT_DISTANCE_WORD_MAX + 1);
    CHECK_EQ(sl_edit_distance(longest, longest), 0);
    /* none is compared */
    CHECK_EQ(sl_edit_distance(longer, longer), SL_EDIT_DISTANCE_WORD_MAX + 1);
}

int main(void)
{
    static const struct check_case cases[] = { CASE(edits__are_counted) };

    return check_run(cases, sizeof cases / sizeof *cases);
}
