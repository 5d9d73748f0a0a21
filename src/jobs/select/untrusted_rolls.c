/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects the untrusted rolls that match what the user asked for, and warns once of each.
 */
#include "select/untrusted_rolls.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/message.h"
#include "journal/decisions.h"

#define REJECTED_NAMES_MAX 10u /* A thief's flood must not fill the screen for ever. */

void sl_left_out_clear(struct sl_left_out *left_out)
{
    free(SL_TAKE(left_out->rolls));
}

sl_rc sl_left_out_add(struct sl_left_out *left_out, const struct sl_journal *j,
                      const struct sl_roll *roll, struct sl_err *err)
{
    if (left_out->rolls == NULL)
        left_out->rolls = calloc(sl_journal_total_roll_count(j), sizeof *left_out->rolls);
    SL_TRY(sl_check_alloc(left_out->rolls, err));
    left_out->rolls[roll->index] = true;
    return SL_OK;
}

struct search {
    struct sl_left_out *left_out;
    const struct sl_journal *j;
};

static sl_rc add_roll_of_match(void *ctx, const struct sl_find_match *found, struct sl_err *err)
{
    const struct search *search = ctx;

    return sl_left_out_add(search->left_out, search->j, found->roll, err);
}

sl_rc sl_left_out_add_matches(struct sl *sl, const struct sl_production *prod, struct sl_journal *j,
                              const struct sl_find_term *terms, size_t count,
                              struct sl_left_out *left_out, struct sl_err *err)
{
    struct sl_find_term *untrusted = calloc(count + 1, sizeof *untrusted);
    struct search search = { left_out, j };
    size_t used = 0;

    SL_TRY(sl_check_alloc(untrusted, err));
    for (size_t i = 0; i < count && j->revoked_count > 0; i++)
        if (terms[i].roll == NULL && terms[i].scope == SL_FIND_IN_TRUSTED)
            untrusted[used++] =
                (struct sl_find_term){ .text = terms[i].text, .scope = SL_FIND_IN_UNTRUSTED };
    const sl_rc rc =
        sl_find_files_by_name(sl, prod, j, untrusted, used, add_roll_of_match, &search, err);
    free(untrusted);
    return rc;
}

sl_rc sl_left_out_warn(struct sl *sl, const struct sl_journal *j, struct sl_left_out *left_out,
                       struct sl_err *err)
{
    char path[SL_ALIAS_MAX + 1 + SL_ROLL_NAME_TEXT];
    uintmax_t rejected = 0;

    for (size_t i = 0; left_out->rolls != NULL && i < sl_journal_total_roll_count(j); i++) {
        struct sl_roll_decision decision;
        if (!left_out->rolls[i])
            continue;
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        SL_TRY(sl_decision_on_roll(j, &roll, &decision, err));
        left_out->undecided += !decision.rejected;
        if (decision.rejected && ++rejected > REJECTED_NAMES_MAX)
            continue;
        (void)snprintf(path, sizeof path, "%s/%s", j->vault->lockers[roll.locker].alias, roll.name);
        sl_warn(sl, SL_TAG("roll-left-out", .roll = roll.name),
                _("roll %s is left out: it was written with a revoked key or an unknown one\n"
                  "  to get it too, add --revoked to restore or hand-over"),
                sl_shell_quoted(path).text);
    }
    if (rejected > REJECTED_NAMES_MAX)
        sl_warn(sl, SL_TAG("untrusted-rolls-skipped", .count = SL_NUMBER(rejected)),
                _("%ju rejected rolls are left out in all\n"
                  "  to see them: safelight status"),
                rejected);
    return SL_OK;
}
