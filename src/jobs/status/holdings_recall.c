/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects what this key folder remembers about each roll and each disk (SHOOT-5).
 */
#include <stdlib.h>
#include <string.h>

#include "journal/disk_sets.h"
#include "status/holdings.h"
#include "transfer/ledger_seen.h"
#include "transfer/ledger_verified.h"
#include "update/update.h"
#include "update/whereabouts.h"

static void keep_later_time(int64_t *kept, int64_t time)
{
    *kept = time > *kept ? time : *kept;
}

static int compare_by_roll_id(const void *a, const void *b)
{
    const struct sl_own_roll *x = a, *y = b;

    return memcmp(x->roll.bytes, y->roll.bytes, SL_ID_BYTES);
}

/* The records of this key's own offloads and updates add to the ledger, and never overrule it. */
static void add_own_record(struct sl_held_roll *held, const struct sl_own_roll *own)
{
    struct sl_holders *at = &held->at;
    const uint32_t unknown = at->members & ~(at->once_verified | at->copied | at->lacking);

    held->owed = own->lacking & unknown;
    held->updatable = own->updatable;
    memcpy(held->card, own->card, sizeof held->card);
    at->lacking |= held->owed;
    at->verified |= own->verified & (unknown | at->copied);
    at->copied = (at->copied | (own->copied & unknown)) & ~at->verified;
    at->once_verified |= own->verified;
}

sl_rc sl_holdings_recall(const struct sl_production *prod, const struct sl_journal *j,
                         struct sl_holdings *h, struct sl_err *err)
{
    struct sl_own_roll *own_rolls = NULL;
    struct sl_err cause = { 0 };
    size_t own_count = 0;
    sl_rc rc = SL_OK;

    /* If these records cannot be read, the copies that only they know of stay unknown. */
    if (sl_update_list_own_rolls(prod->home, prod->vault, &own_rolls, &own_count, &cause) != SL_OK)
        sl_reporter_warn(&prod->reporter, SL_CAUSE(&cause), "%s", cause.text);
    if (own_count > 0)
        qsort(own_rolls, own_count, sizeof *own_rolls, compare_by_roll_id);
    h->rolls = sl_table_new(j->pager, sizeof(struct sl_held_roll));
    for (size_t i = 0; rc == SL_OK && i < sl_journal_trusted_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        const struct sl_own_roll wanted = { .roll = roll.id };
        const struct sl_own_roll *own = own_count > 0 ? bsearch(&wanted, own_rolls, own_count,
                                                                sizeof wanted, compare_by_roll_id)
                                                      : NULL;
        struct sl_held_roll held = { .at = sl_holders_recall(prod->home, j, &roll) };
        if (own != NULL)
            add_own_record(&held, own);
        for (size_t k = 0; k < j->keeper_count; k++) {
            keep_later_time(&h->table.verified_at[k],
                            (held.at.once_verified >> k & 1) != 0 ? roll.claimed_time : 0);
            keep_later_time(&h->table.verified_at[k], own != NULL ? own->verified_at[k] : 0);
        }
        rc = sl_table_add(&h->rolls, &held, err);
    }
    free(own_rolls);
    for (size_t k = 0; k < j->keeper_count; k++) {
        keep_later_time(
            &h->table.verified_at[k],
            sl_ledger_keeper_verified_time(prod->home, prod->vault, &prod->vault->keepers[k].id));
        keep_later_time(&h->table.verified_at[k],
                        sl_findings_get_round(j->findings, k).verified_since);
    }
    return rc;
}

static uint32_t find_keepers_sharing_a_disk(const struct sl_survey *survey)
{
    uint32_t sharing = 0;

    for (size_t a = 0; a < survey->journal->keeper_count; a++)
        for (size_t b = 0; b < a; b++)
            if (sl_domain_locations_overlap(survey->locations[a].disk, survey->locations[b].disk))
                sharing |= 1u << a | 1u << b;
    return sharing;
}

/* A set is stored away if it is full. The yearly repair goes set by set, so a set also counts as
 * stored while only disks of other sets are connected (SHOOT-9). */
static void classify_absent_disks(struct sl_survey *survey, struct sl_holdings *h)
{
    const struct sl_vault *v = survey->journal->vault;
    const struct sl_disk_sets sets = sl_disk_sets_read(survey->journal);
    uint32_t used = ~sets.spare, full = v->full_sets;

    for (size_t i = 0; i < h->rolls.count; i++) {
        const unsigned set = sl_holdings_roll_at(h, i).at.set;
        used |= 1u << set;
        full |= (1u << set) - 1;
    }
    const uint32_t put_away = survey->unplugged & (sl_disk_sets_put_away(survey->journal) |
                                                   sl_sets_disks(v->keepers, v->keeper_count,
                                                                 full & ~(1u << SL_SET_EVERY)));
    survey->stored = put_away & sl_sets_disks(v->keepers, v->keeper_count, used);
    survey->spare = put_away & ~survey->stored;
    h->table.incomplete = survey->omits_later_sets =
        (survey->stored & sl_sets_disks(v->keepers, v->keeper_count, 1u << sets.current)) != 0 &&
        sets.current > 1;
    h->disks.has_set_to_close = __builtin_popcount(sets.in_use) > 1;
}

void sl_holdings_locate_disks(const struct sl_status *status, struct sl_survey *survey,
                              struct sl_holdings *h)
{
    const struct sl_journal *j = survey->journal;
    const struct sl_ledger_seen_keepers seen = sl_ledger_seen_get_keepers(survey->home, j->vault);
    int64_t now = 0;

    for (size_t k = 0; k < j->keeper_count; k++) {
        survey->unreachable |= status->lines[k].unreachable ? 1u << k : 0;
        h->table.seen_at[k] = survey->verified_at[k] = h->table.verified_at[k];
        keep_later_time(&h->table.seen_at[k],
                        status->lines[k].unreachable ? seen.at[k] : status->lines[k].counted);
        keep_later_time(&now, status->lines[k].counted);
    }
    sl_ledger_seen_save_keepers(survey->home, j->vault,
                                (uint32_t)((UINT64_C(1) << j->keeper_count) - 1) &
                                    ~survey->unreachable,
                                find_keepers_sharing_a_disk(survey), now);
    const struct sl_whereabouts keepers = h->table.copies.keepers =
        sl_whereabouts_find(j->os, survey->home, j->vault, ~survey->unreachable);
    h->disks.unplugged = survey->unplugged = keepers.away & ~keepers.servers;
    /* A blank volume is only a guess, so the health still asks for the disk itself. */
    survey->lost = keepers.gone & ~keepers.blank;
    classify_absent_disks(survey, h);
    h->disks.stored = survey->stored | survey->spare;
}
