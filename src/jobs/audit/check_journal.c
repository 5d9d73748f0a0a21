/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verifies the entries that belong to no roll (entry_round.h), counts the results for each keeper,
 * and decides whether the damage endangers an entry.
 */
#include "audit/check_journal.h"

#include <stdio.h>
#include <stdlib.h>

#include "audit/entry_round.h"
#include "base/message.h"
#include "home/lost_keepers.h"
#include "journal/newer_entries.h"
#include "journal/remembered.h"
#include "transfer/findings.h"

/* Marks the sessions that hold parts of trusted rolls. They can be skipped, because checking a roll
 * already reads every entry of its sessions. */
static sl_rc flag_sessions_with_trusted_rolls(const struct sl_journal *j, struct sl_table *ret,
                                              struct sl_err *err)
{
    SL_TRY(sl_table_grow_to_row_count(ret, j->session_count, err));
    for (size_t i = 0; i < sl_journal_trusted_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        for (size_t part = 0; part < roll.part_count; part++)
            sl_table_set_number(ret, sl_journal_roll_part(j, &roll, part).session, 1);
    }
    return sl_journal_io_status(j, err);
}

static sl_rc tally_entry_faults(struct audit *audit, void *ctx,
                                const struct sl_entry_copies *copies, struct sl_err *err)
{
    struct sl_checked_journal *ret = ctx;
    const unsigned possible_copies =
        (unsigned)__builtin_popcount(copies->good | copies->unreachable);

    (void)err;
    /* Untrusted entries are ignored, so that a stolen key cannot make every check fail. */
    if (!copies->trusted)
        return SL_OK;
    ret->entries++;
    if (copies->disputed)
        ret->disputed++;
    else if (possible_copies == 0 && !sl_remembered_has_entry(audit->args->journal, &copies->entry))
        ret->lost++;
    else if ((copies->damaged | copies->missing) != 0 &&
             possible_copies <= audit->args->vault->need)
        ret->weak++;
    for (unsigned i = 0; i < ret->keeper_count; i++) {
        ret->keepers[i].unreachable |= (copies->unreachable >> i & 1) != 0;
        ret->keepers[i].lied_entries += copies->damaged >> i & 1;
        ret->keepers[i].missing_entries += copies->missing >> i & 1;
    }
    return SL_OK;
}

static sl_rc verify_non_roll_entries(struct audit *audit, struct sl_checked_journal *ret,
                                     struct sl_err *err)
{
    const struct sl_journal *j = audit->args->journal;
    SL_AUTO_CLEAR(table) roll_sessions = sl_table_new_numbers(j->pager);
    struct sl_entry_round round = { .to = UINT64_MAX,
                                    .budget = UINT64_MAX,
                                    .skipped = &roll_sessions,
                                    .on_entry = tally_entry_faults,
                                    .ctx = ret };
    bool all_answered = true;

    SL_TRY(flag_sessions_with_trusted_rolls(j, &roll_sessions, err));
    SL_TRY(sl_entry_round_verify(audit, &round, err));
    for (unsigned i = 0; i < ret->keeper_count; i++) {
        struct sl_keeper_report *k = &ret->keepers[i];
        (void)snprintf(k->alias, sizeof k->alias, "%s", audit->args->vault->keepers[i].alias);
        SL_SET_FIRST_LINE(k->first_trouble, &audit->first_error[i]);
        k->lost = sl_vault_keeper_is_lost(audit->args->vault, i);
        k->unreachable |= j->keepers[i].unreachable;
        all_answered &= k->lost || !k->unreachable;
    }
    /* An entry that this home has never read is known only from the entries that refer to it. */
    if (all_answered && __builtin_add_overflow(ret->lost, j->missing, &ret->lost))
        ret->lost = UINT64_MAX;
    const uint64_t given_up = sl_findings_given_up_entry_count(j->findings);
    ret->lost -= given_up < ret->lost ? given_up : ret->lost;
    return SL_OK;
}

static sl_rc fail_if_entries_at_risk(const struct sl_checked_journal *found, struct sl_err *err)
{
    if (found->disputed > 0)
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("copy-forged"),
            N_("the keepers disagree about the content of %ju journal entry: somebody "
               "who has the journal key has altered a copy\n"
               "  keep every keeper as it is, and run: safelight repair",
               "the keepers disagree about the content of %ju journal entries: somebody "
               "who has the journal key has altered copies\n"
               "  keep every keeper as it is, and run: safelight repair",
               found->disputed),
            (uintmax_t)found->disputed);
    if (found->lost > 0)
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("journal-incomplete"),
            N_("%ju journal entry is damaged or missing at every keeper\n"
               "  if you have an older copy of a keeper, connect it and run: safelight "
               "repair\n"
               "  if not, stop counting the loss: safelight repair --lost-entries",
               "%ju journal entries are damaged or missing at every keeper\n"
               "  if you have an older copy of a keeper, connect it and run: safelight "
               "repair\n"
               "  if not, stop counting the loss: safelight repair --lost-entries",
               found->lost),
            (uintmax_t)found->lost);
    if (found->weak > 0)
        return sl_fail_as(err, SL_E_UNSAFE, SL_TAG("journal-incomplete"),
                          N_("%ju journal entry has too few good copies left\n"
                             "  to replace the damaged and missing copies, run: safelight repair",
                             "%ju journal entries have too few good copies left\n"
                             "  to replace the damaged and missing copies, run: safelight repair",
                             found->weak),
                          (uintmax_t)found->weak);
    return SL_OK;
}

sl_rc sl_audit_check_journal(const struct sl_audit_args *args, struct sl_checked_journal *ret,
                             struct sl_err *err)
{
    struct sl_checked_journal found = { .checked = true,
                                        .keeper_count = (unsigned)args->vault->keeper_count };
    struct audit *audit = calloc(1, sizeof *audit);

    SL_TRY(sl_check_alloc(audit, err));
    audit->task = "check";
    sl_rc rc = sl_audit_start(audit, args, err);
    if (rc == SL_OK)
        rc = verify_non_roll_entries(audit, &found, err);
    sl_audit_finish(audit);
    free(audit);
    SL_TRY(rc);
    *ret = found;
    if (found.disputed == 0 && sl_newer_entries_affect_health(args->journal))
        return sl_newer_entries_fail(args->journal, err);
    return fail_if_entries_at_risk(ret, err);
}
