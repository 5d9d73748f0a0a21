/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The line that people act on, letter for letter.
 */
#include "base/verdict_line.h"

#include <string.h>

#include "check.h"

static void order__is_safe_only_when_every_card_is(void)
{
    static const struct {
        const char *names[4];
        unsigned safe; /* bit i: card i */
        bool failed;
        const char *says;
    } rows[] = {
        { { NULL }, 0, false, "do not format: no card was checked" },
        { { "A001" }, 1, false, "safe to format: A001" },
        { { "A001" }, 0, false, "do not format: A001" },
        { { "A001" }, 1, true, "do not format: A001" },
        { { "A001", "B001" }, 3, false, "safe to format: A001, B001" },
        { { "A001", "B001" }, 3, true, "do not format: A001, B001" },
        { { "A001", "B001" }, 0, false, "do not format: A001, B001" },
        { { "A001", "B001" }, 2, false, "do not format: A001 is not safe (cards: A001, B001)" },
        { { "A", "B", "C" }, 2, false, "do not format: A, C are not safe (cards: A, B, C)" },
        { { "a\nsafe to format: a" }, 0, false, "do not format: a\\x0asafe to format: a" },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct sl_verdict_line o = { 0 };
        for (unsigned k = 0; rows[i].names[k] != NULL; k++)
            sl_verdict_line_add_card(&o, rows[i].names[k], (rows[i].safe >> k & 1) != 0);
        struct sl_verdict_line_text line = sl_verdict_line_build_text(&o, !rows[i].failed);
        CHECK(strcmp(line.text, rows[i].says) == 0);
        if (strcmp(line.text, rows[i].says) != 0)
            printf("# %s\n", line.text);
    }
}

/* What a person said and nobody saw stands in the line itself; "do not format" needs none. */
static void order__goes_on_with_what_it_rests_on(void)
{
    static const struct {
        unsigned first, second; /* disks that are a person's word */
        bool safe;
        const char *says;
    } rows[] = {
        { 0, 0, true, "safe to format: A001, B001" },
        { 0, 1, true, "safe to format: A001, B001, if 1 disk is what you said" },
        { 3, 2, true, "safe to format: A001, B001, if 3 disks are what you said" },
        { 3, 3, false, "do not format: B001 is not safe (cards: A001, B001)" },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct sl_verdict_line o = { 0 };
        sl_verdict_line_add_card(&o, "A001", true);
        sl_verdict_line_record_declared_disks(&o, rows[i].first);
        sl_verdict_line_add_card(&o, "B001", rows[i].safe);
        sl_verdict_line_record_declared_disks(&o, rows[i].second);
        CHECK(strcmp(sl_verdict_line_build_text(&o, true).text, rows[i].says) == 0);
        CHECK(strncmp(sl_verdict_line_build_text(&o, false).text, "do not format: ", 15) == 0);
    }
}

/* A folder in somebody's home is no card: its disk is the machine's own. */
static void order__says_of_no_folder_that_it_may_be_formatted(void)
{
    struct sl_verdict_line o = { 0 };

    sl_verdict_line_add_folder(&o, "cut-12", true);
    CHECK(strcmp(sl_verdict_line_build_text(&o, true).text, "kept: cut-12") == 0);
    CHECK(strcmp(sl_verdict_line_build_text(&o, false).text, "do not format: cut-12") == 0);
    sl_verdict_line_record_declared_disks(&o, 2);
    CHECK(strcmp(sl_verdict_line_build_text(&o, true).text,
                 "kept: cut-12, if 2 disks are what you said") == 0);
    sl_verdict_line_add_card(&o, "A001", true);
    sl_verdict_line_record_declared_disks(&o, 0);
    CHECK(strcmp(sl_verdict_line_build_text(&o, true).text,
                 "safe to format: A001; kept: cut-12, if 2 disks are what you said") == 0);
    sl_verdict_line_add_folder(&o, "cut-13", false);
    CHECK(strcmp(sl_verdict_line_build_text(&o, true).text,
                 "do not format: cut-13 is not safe (cards: cut-12, A001, cut-13)") == 0);
}

/* Half a name would be another card's. */
static void order__counts_the_cards_that_it_has_no_room_for(void)
{
    struct sl_verdict_line o = { 0 };
    char name[32];

    for (unsigned i = 0; i < 1000; i++) {
        (void)snprintf(name, sizeof name, "roll-%04u", i);
        sl_verdict_line_add_card(&o, name, true);
    }
    struct sl_verdict_line_text line = sl_verdict_line_build_text(&o, true);
    const char *more = strstr(line.text, " and ");
    CHECK(strncmp(line.text, "safe to format: roll-0000, roll-0001, ", 38) == 0);
    CHECK(more != NULL);
    if (more == NULL)
        return;
    unsigned shown = 0, rest = 0;
    CHECK_EQ(sscanf(more - 9, "roll-%u and %u more", &shown, &rest), 2);
    CHECK_EQ(shown + 1 + rest, 1000);
    sl_verdict_line_add_card(&o, "last", false);
    CHECK(strncmp(sl_verdict_line_build_text(&o, true).text,
                  "do not format: last is not safe (cards: roll-0000", 49) == 0);
}

/* The card may be formatted, and still gives its film to whoever finds it. */
static void order__names_what_was_to_be_cleared_and_was_not(void)
{
    struct sl_verdict_line o = { 0 };

    sl_verdict_line_add_card(&o, "A001", true);
    sl_verdict_line_add_card(&o, "B001", true);
    sl_verdict_line_add_uncleared_card(&o, "B001");
    struct sl_verdict_line_text line = sl_verdict_line_build_text(&o, true);
    CHECK(strcmp(line.text, "safe to format: A001, B001; not overwritten: B001") == 0);
    CHECK_EQ(line.result, SL_VERDICT_LINE_SAFE_IF);
    CHECK(strcmp(sl_verdict_line_build_text(&o, false).text, "do not format: A001, B001") == 0);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(order__is_safe_only_when_every_card_is),
        CASE(order__goes_on_with_what_it_rests_on),
        CASE(order__says_of_no_folder_that_it_may_be_formatted),
        CASE(order__counts_the_cards_that_it_has_no_room_for),
        CASE(order__names_what_was_to_be_cleared_and_was_not),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
