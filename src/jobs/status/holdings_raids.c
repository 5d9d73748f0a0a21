/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Turns the holdings into the facts for rotation/, and counts the keepers that each raid would
 * leave. Both use the same masks, so they cannot contradict each other (SHOOT-5).
 */
#include <stdlib.h>
#include <string.h>

#include "audit/given_up.h"
#include "keeper/room.h"
#include "keepers/list.h"
#include "keepers/raids.h"
#include "status/holdings.h"
#include "transfer/samples.h"
#include "update/update.h"

/* A damaged copy is lacking. Nothing is known of a keeper that fails or lies. */
static struct sl_rotation_roll get_roll_facts(const struct sl_holdings *h,
                                              const struct sl_survey *survey,
                                              const struct sl_status *status, size_t roll_index)
{
    const struct sl_roll roll = sl_journal_roll_at(survey->journal, roll_index);
    const struct sl_held_roll held = sl_holdings_roll_at(h, roll_index);
    const uint32_t members = held.at.members & ~h->facts.lost,
                   damaged = sl_table_get_number(&survey->distrusted, roll_index);
    const uint32_t counted = (status->here | h->disks.unplugged) & members & ~damaged;
    struct sl_rotation_roll facts = {
        .verified = held.at.verified & counted,
        .copied = held.at.copied & counted,
        .lacking = (held.at.lacking | damaged) & members,
        .updatable = held.at.lacking & held.updatable,
        .set = held.at.set,
        .bytes_each =
            roll.packs * SL_SHARD_BYTES + roll.part_count * (uint64_t)SL_STORED_ENTRY_BYTES,
        .is_proxy = (roll.qualification_flags & SL_QUALIFIED_PROXIES) != 0
    };

    memcpy(facts.number, roll.number, sizeof facts.number);
    return facts;
}

struct sl_roll_holders sl_holdings_describe_roll(const struct sl_holdings *h,
                                                 const struct sl_survey *survey,
                                                 const struct sl_status *status, size_t roll_index)
{
    const struct sl_rotation_roll r = get_roll_facts(h, survey, status, roll_index);
    const enum sl_survival survival = sl_rotation_roll_survives(&h->facts, &r);

    return (struct sl_roll_holders){ .set = r.set,
                                     .verified = r.verified,
                                     .copied = r.copied,
                                     .lacking = r.lacking,
                                     .unknown =
                                         sl_holdings_roll_at(h, roll_index).at.members &
                                         ~(h->facts.lost | r.verified | r.copied | r.lacking),
                                     .raid = survival == SL_SURVIVES_YES  ? SL_RAID_SURVIVED
                                             : survival == SL_SURVIVES_NO ? SL_RAID_DESTROYS
                                                                          : SL_RAID_UNKNOWN };
}

static void fill_keeper_facts(struct sl_holdings *h, const struct sl_journal *j,
                              const struct sl_status *status)
{
    struct sl_rotation_facts *f = &h->facts;

    f->keepers = j->vault->keepers;
    f->keeper_count = j->keeper_count;
    f->need = j->vault->need;
    f->lost = j->vault->lost | sl_samples_counterfeit_disks(j->vault);
    f->closed_sets = j->vault->full_sets;
    f->incomplete |= status->missing_entries > sl_findings_given_up_entry_count(j->findings);
    for (size_t k = 0; k < j->keeper_count; k++) {
        const bool is_disk = !sl_keeper_is_server_url(f->keepers[k].url),
                   answers = !status->lines[k].away;
        /* A raid also takes a disk that is plugged in but fails. */
        f->connected |= (is_disk ? (h->disks.unplugged >> k & 1) == 0 : answers) ? 1u << k : 0;
        f->remote |= sl_keepers_can_machine_erase(j->vault, k, &status->lines[k]) ? 0 : 1u << k;
        f->free_bytes[k] =
            is_disk && answers ? sl_room_for_footage(j->os, j->keepers[k].handle) : SL_ROOM_UNKNOWN;
    }
}

struct dated_roll {
    int64_t time;
    size_t index;
};

static int compare_by_time(const void *a, const void *b, void *unused)
{
    const struct dated_roll *x = a, *y = b;

    (void)unused;
    return x->time != y->time ? (x->time > y->time) - (x->time < y->time)
                              : (x->index > y->index) - (x->index < y->index);
}

/* No command can complete a roll that was given up as lost, so its missing shards must not lead to
 * advice (REPAIR-12). */
static sl_rc list_rolls_not_given_up(const struct sl_holdings *h, const struct sl_survey *survey,
                                     struct sl_status *status, struct sl_table *ret,
                                     struct sl_err *err)
{
    uint32_t lacking = 0;

    for (size_t i = 0; i < h->rolls.count; i++) {
        const struct sl_roll roll = sl_journal_roll_at(survey->journal, i);
        struct sl_roll_health health = { 0 };
        if (sl_given_up_has_roll(survey->journal, &roll))
            SL_TRY(sl_survey_roll_health(survey, &roll, &health, err));
        if (health.given_up)
            continue;
        lacking |= sl_holdings_roll_at(h, i).at.lacking;
        SL_TRY(sl_table_add(ret, &(struct dated_roll){ roll.claimed_time, i }, err));
    }
    for (unsigned k = 0; k < status->keeper_count; k++)
        if ((lacking >> k & 1) == 0)
            status->keepers[k].lacks_shards = 0;
    return sl_table_sort(ret, compare_by_time, NULL, err);
}

sl_rc sl_holdings_evaluate_raids(struct sl_holdings *h, const struct sl_survey *survey,
                                 struct sl_status *status, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) by_time = sl_table_new(survey->journal->pager, sizeof(struct dated_roll));

    fill_keeper_facts(h, survey->journal, status);
    SL_TRY(list_rolls_not_given_up(h, survey, status, &by_time, err));
    struct sl_rotation_facts facts = h->facts;
    struct sl_rotation_roll *rolls = calloc(by_time.count + 1, sizeof *rolls);
    SL_TRY(sl_check_alloc(rolls, err));
    status->have_all = status->here = sl_keepers_find_usable(status);
    for (facts.rolls = rolls; facts.roll_count < by_time.count; facts.roll_count++) {
        struct dated_roll roll;
        sl_table_get(&by_time, facts.roll_count, &roll);
        rolls[facts.roll_count] = get_roll_facts(h, survey, status, roll.index);
        status->have_all &= ~rolls[facts.roll_count].lacking;
    }
    sl_rotation_evaluate(&facts, &h->disks.rotation);
    sl_keepers_count_raid_survivors(status, &h->disks, rolls, facts.roll_count);
    free(rolls);
    return sl_journal_io_status(survey->journal, err);
}

sl_rc sl_holdings_evaluate_raids_on_own_rolls(struct sl_holdings *h,
                                              const struct sl_production *prod,
                                              struct sl_status *status, struct sl_err *err)
{
    const struct sl_os *os = sl_home_os(prod->home);
    struct sl_own_roll *own = NULL;
    size_t count = 0;

    SL_TRY(sl_update_report_rotation(os, prod->home, prod->vault, 0, &prod->reporter,
                                     &h->disks.rotation, err));
    h->disks.unplugged = sl_keepers_find_unplugged(os, prod->vault, status->lines);
    status->have_all = status->here = sl_keepers_find_usable(status);
    for (unsigned k = 0; k < h->disks.rotation.disk_count; k++) {
        const struct sl_rotation_disk *disk = &h->disks.rotation.disks[k];
        h->disks.stored |=
            disk->place == SL_DISK_STORED || disk->place == SL_DISK_SPARE ? 1u << k : 0;
        h->disks.behind |= disk->place == SL_DISK_CONNECTED && disk->lacks > 0 ? 1u << k : 0;
    }
    if (sl_update_list_own_rolls(prod->home, prod->vault, &own, &count, NULL) != SL_OK)
        h->disks.rotation.incomplete = true;
    struct sl_rotation_roll *rolls = calloc(count + 1, sizeof *rolls);
    const sl_rc rc = sl_check_alloc(rolls, err);
    for (size_t i = 0; rolls != NULL && i < count; i++)
        rolls[i] =
            (struct sl_rotation_roll){ .verified = own[i].verified, .copied = own[i].copied };
    if (rolls != NULL)
        sl_keepers_count_raid_survivors(status, &h->disks, rolls, count);
    free(rolls);
    free(own);
    return rc;
}
