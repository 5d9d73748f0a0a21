/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A quick overview of which rolls are safe. It uses the same verdict rules as a check, with earlier
 * verification results for the packs. Nothing is read from any keeper: an entry counts if a keeper
 * lists it, or if a disk that is elsewhere is known to hold its roll (SHOOT-6). The result is
 * therefore not permission to format a card.
 */
#include <stdlib.h>

#include "audit/health_survey.h"
#include "audit/internal.h"
#include "base/message.h"
#include "journal/answered.h"
#include "journal/entry_copy.h"

static enum sl_copy_state copy_state_from_listing(const struct audit *audit,
                                                  const struct sl_journal_entry *e,
                                                  size_t keeper_index)
{
    if (audit->unreachable[keeper_index])
        return (audit->args->incomplete_keepers >> keeper_index & 1) != 0 ? SL_COPY_UNREACHABLE
                                                                          : SL_COPY_VERIFIED;
    if (sl_entry_copy_is_misplaced(audit->args->journal, e, keeper_index))
        return SL_COPY_MISSING;
    return (e->altered_by >> keeper_index & 1) != 0 ? SL_COPY_ALTERED
           : (e->held_by >> keeper_index & 1) != 0  ? SL_COPY_VERIFIED
                                                    : SL_COPY_MISSING;
}

void sl_audit_visit_listed_copies(struct audit *audit, const struct sl_table *entries,
                                  entry_result_fn *on_result)
{
    const struct sl_journal *j = audit->args->journal;

    for (size_t i = 0; i < entries->count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, sl_table_get_number(entries, i));
        for (size_t keeper_index = 0; keeper_index < audit->args->vault->keeper_count;
             keeper_index++)
            on_result(audit, i, &e, keeper_index, copy_state_from_listing(audit, &e, keeper_index));
    }
}

/* Returns the keepers that did not answer. */
static uint32_t load_keeper_locations(struct audit *audit)
{
    const struct sl_journal *j = audit->args->journal;
    uint32_t absent = 0;

    for (size_t i = 0; i < j->keeper_count; i++) {
        audit->unreachable[i] =
            !sl_journal_keeper_answered(&j->keepers[i]) || j->keepers[i].handle == NULL;
        if (!audit->unreachable[i])
            sl_keeper_get_location(j->keepers[i].handle, &audit->locations[i]);
        absent |= audit->unreachable[i] ? 1u << i : 0;
    }
    sl_survey_assume_disks(audit->args->home, j->vault, absent, audit->locations);
    return absent;
}

struct sl_audit_overview {
    struct audit audit;
    struct sl_audit_args args;
    struct sl_checked checked;
    uint32_t absent;
};

sl_rc sl_audit_overview_new(const struct sl_audit_args *args, struct sl_audit_overview **ret,
                            struct sl_err *err)
{
    struct sl_audit_overview *overview = calloc(1, sizeof *overview);

    SL_TRY(sl_check_alloc(overview, err));
    overview->args = *args;
    overview->audit.args = &overview->args;
    overview->audit.uses_past_results = overview->audit.uses_listings = true;
    overview->absent = load_keeper_locations(&overview->audit);
    *ret = overview;
    return SL_OK;
}

void sl_audit_overview_free(struct sl_audit_overview *overview)
{
    if (overview != NULL)
        sl_pack_runs_clear(&overview->audit.packs);
    free(overview);
}

sl_rc sl_audit_summarize_roll(struct sl_audit_overview *overview, const struct sl_roll *roll,
                              uint32_t incomplete_keepers, struct sl_audit_roll_summary *ret,
                              struct sl_err *err)
{
    struct sl_err cause = { 0 };

    /* Keepers that were unplugged together may be one disk. */
    if (roll->unplugged && roll->unplugged_disks <= overview->args.vault->need)
        incomplete_keepers |= overview->absent;
    overview->args.incomplete_keepers = incomplete_keepers;
    const sl_rc rc = sl_audit_assess_roll(&overview->audit, roll, &overview->checked, &cause);
    *ret = (struct sl_audit_roll_summary){ .passed = rc == SL_OK };
    ret->kept = ret->passed && overview->checked.verdict.kept;
    ret->declared_disks = ret->passed ? overview->checked.verdict.declared_disks : 0;
    if (ret->passed)
        ret->unplugged = overview->checked.unplugged;
    return rc == SL_OK || rc == SL_E_UNSAFE || rc == SL_E_BROKEN ? SL_OK
                                                                 : sl_fail_from(err, rc, &cause);
}
