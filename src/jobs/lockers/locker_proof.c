/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides when a locker that was created after setup can be used: once one keeper has returned its
 * entries (LATER-6). Each roll's bundle takes them to the others.
 */
#include "base/message.h"
#include "home/later_lockers.h"
#include "home/lost_keepers.h"
#include "journal/answered.h"
#include "journal/later_lockers.h"
#include "lockers/later_lockers.h"
#include "production/set_state.h"
#include "transfer/received_reads.h"

static struct sl_later_locker_copies count_locker_copies(const struct sl_journal *j,
                                                         uint32_t holders)
{
    struct sl_later_locker_copies copies = { .verified = (unsigned)__builtin_popcount(holders) };

    for (size_t i = 0; i < j->keeper_count; i++) {
        const bool missing =
            ((j->vault->lost | sl_set_state_resting_disks(j->vault) | holders) >> i & 1) == 0;
        copies.missing += missing ? 1 : 0;
        /* A disk of a full set is not waited for, but it may be the only one at hand. */
        const bool is_wanted = missing || (holders == 0 && (j->vault->lost >> i & 1) == 0);
        copies.unsent |= is_wanted && sl_journal_keeper_answered(&j->keepers[i]);
    }
    return copies;
}

static sl_rc update_readiness(struct sl_production *prod, struct sl_journal *j, int locker,
                              bool replicate, struct sl_later_locker_copies *ret,
                              struct sl_err *err)
{
    const struct sl *sl = prod->reporter.ctx;
    struct sl_later_locker *l = &prod->vault->later[locker];
    uint32_t copies = 0;

    SL_TRY(sl_journal_keepers_with_locker_entries(j, &l->announced.id, !l->ready, &copies, err));
    if (!l->ready && replicate && !sl_context_is_dry_run(sl))
        SL_TRY(sl_journal_replicate_locker_entries(j, &l->announced.id, &copies, err));
    *ret = count_locker_copies(j, copies & ~sl_received_keepers_with_copy_in_use(prod->vault));
    if (l->ready || ret->verified == 0)
        return SL_OK;
    l->ready = true;
    const sl_rc rc = sl_later_locker_save(prod->home, prod->vault, locker, err);
    /* The locker is ready only once that is saved, because the next command must choose the same
     * locker. */
    l->ready = rc == SL_OK;
    return rc;
}

/* The key folder that created the locker has its entries in the spool for the remaining keepers.
 * Any other key folder copies the entries to those keepers here. */
sl_rc sl_later_locker_verify_mark_ready(struct sl_production *prod, struct sl_journal *j,
                                        int locker, struct sl_later_locker_copies *ret,
                                        struct sl_err *err)
{
    return update_readiness(prod, j, locker, !prod->vault->later[locker].created_here, ret, err);
}

void sl_later_lockers_replicate_own_mark_ready(struct sl_production *prod, struct sl_journal *j)
{
    struct sl_later_locker_copies copies;

    for (int i = 0; i < (int)prod->vault->locker_count; i++)
        if (prod->vault->later[i].created_here && !prod->vault->later[i].ready)
            (void)update_readiness(prod, j, i, true, &copies, NULL);
}
