/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The part of the health that concerns unconfirmed work. The health is weak while `confirm` has a
 * question: about a roll, which may be the only copy of a card, or about access (REPAIR-8, ASK-1).
 */
#include <stdlib.h>
#include <string.h>

#include "audit/health_survey.h"
#include "format/control_bodies.h"
#include "journal/key_work.h"

static sl_rc can_roll_be_trusted(const struct sl_journal *j,
                                 const struct sl_journal_entry *last_part, bool *ret,
                                 struct sl_err *err)
{
    /* The struct has about 56 KiB, so it is on the heap. */
    struct sl_revocation_body *sessions = calloc(1, sizeof *sessions);

    SL_TRY(sl_check_alloc(sessions, err));
    *ret = sl_journal_list_sessions_to_trust(j, last_part, sessions, NULL) == SL_OK;
    free(sessions);
    return sl_journal_io_status(j, err);
}

static sl_rc lower_health_for_other_work(struct sl_journal *j, struct sl_health *h, size_t *roll,
                                         int *keeper, struct sl_err *err)
{
    SL_AUTO_CLEAR(key_work) work = { 0 };
    bool waits = false;

    SL_TRY(sl_key_work_list_undecided(j, &work, err));
    for (size_t i = 0; i < work.count && !waits; i++)
        waits = sl_key_work_needs_answer(j, &work.items[i]);
    if (!waits)
        return SL_OK;
    h->level = SL_HEALTH_WEAK;
    h->next = SL_STEP_DECIDE;
    *roll = SIZE_MAX;
    *keeper = -1;
    return SL_OK;
}

sl_rc sl_survey_lower_health_if_undecided(struct sl_survey *s, struct sl_health *h, size_t *roll,
                                          int *keeper, struct sl_err *err)
{
    const uint32_t unreachable = s->keepers.unreachable & ~s->keepers.lost & ~s->spare;
    struct sl_roll_decision decision;
    size_t first = 0;

    SL_TRY(sl_decision_count_undecided_rolls(s->journal, &s->detail.undecided, &first, err));
    if ((h->next == SL_STEP_RECONNECT || h->next == SL_STEP_ADD_KEEPER ||
         h->next == SL_STEP_SALVAGE || h->next == SL_STEP_GIVE_UP) &&
        sl_decision_is_keeper_undecided(s->journal)) {
        h->next = SL_STEP_DECIDE;
        *keeper = -1;
    }
    if (h->level >= SL_HEALTH_WEAK)
        return SL_OK;
    if (s->detail.undecided == 0)
        return lower_health_for_other_work(s->journal, h, roll, keeper, err);
    const struct sl_roll undecided = sl_journal_roll_at(s->journal, first);
    SL_TRY(sl_decision_on_roll(s->journal, &undecided, &decision, err));
    SL_TRY(can_roll_be_trusted(s->journal, &decision.part, &h->restorable, err));
    const bool needs_reconnect = !h->restorable && unreachable != 0;
    h->level = SL_HEALTH_WEAK;
    h->next = needs_reconnect ? SL_STEP_RECONNECT : SL_STEP_DECIDE;
    h->may_be_lost = 0;
    h->rolls = s->detail.undecided;
    memcpy(s->detail.entry, decision.id, sizeof s->detail.entry);
    *roll = first;
    *keeper = needs_reconnect ? __builtin_ctz(unreachable) : -1;
    return SL_OK;
}
