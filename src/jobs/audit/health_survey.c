/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Describes the copies of every pack and entry, and has audit/health.c grade them. A range of packs
 * with no recorded damage and no missing shard is graded once, so a healthy production costs
 * little.
 */
#include "audit/health_survey.h"

#include <stdio.h>
#include <string.h>

#include "audit/authenticate.h"
#include "format/setup.h"
#include "journal/disk_sets.h"
#include "journal/entry_copy.h"
#include "journal/missing_parts.h"
#include "journal/newer_entries.h"
#include "journal/remembered.h"
#include "journal/second_copy.h"
#include "transfer/fetch.h"
#include "transfer/ledger_seen.h"
#include "transfer/ledger_verified.h"

/* The grades of one roll, or of the entries that belong to no roll. */
struct grade_counter {
    const struct sl_survey *survey;
    struct sl_health_tally tally;
    struct sl_roll_health roll;
    struct sl_table *counted; /* for each session: whether a roll has counted it; may be NULL */
    /* The last input and its grade are cached, because consecutive objects usually have the same
     * copies, and comparing disks is slow. */
    struct sl_health_copies last;
    struct sl_health_grade last_grade;
    uint32_t verified; /* keepers at which somebody has read the whole roll back */
    struct sl_survey_roll found;
    uint32_t assumed; /* unplugged disks that count as last seen, besides the stored ones */
    bool is_proxy;    /* the roll holds proxy clips */
    bool is_readable; /* this key folder has the key of the roll's locker */
    /* keepers for which no part of the roll can still wait on another machine */
    uint32_t delivered;
    /* `unreadable` counts the entries that no reachable keeper returns, and `lost` those that no
     * keeper can have. */
    uint64_t unreadable, lost;
    /* how many more unreadable entries to ignore, because the user gave them up */
    uint64_t given_up;
};

static uint32_t all_keepers_mask(const struct sl_survey *s)
{
    return (uint32_t)((UINT64_C(1) << s->keepers.count) - 1);
}

static bool copies_are_equal(const struct sl_health_copies *a, const struct sl_health_copies *b)
{
    return a->is_entry == b->is_entry && a->disputed == b->disputed && a->need == b->need &&
           a->eligible == b->eligible && a->listed == b->listed && a->damaged == b->damaged &&
           a->forged == b->forged && a->unsent == b->unsent && a->remembered == b->remembered &&
           a->unsure == b->unsure && a->has_other_source == b->has_other_source &&
           a->spooled == b->spooled && a->unverified == b->unverified &&
           a->decryptable == b->decryptable && memcmp(a->shard, b->shard, sizeof a->shard) == 0;
}

static uint64_t add_saturating(uint64_t a, uint64_t b)
{
    return a > UINT64_MAX - b ? UINT64_MAX : a + b;
}

/* Counts unreadable entries. Returns how many of them affect the health, which excludes those that
 * the user gave up with `repair --lost-entries`. */
static uint64_t tally_unreadable_less_given_up(struct grade_counter *c, uint64_t count)
{
    const uint64_t left_out = count < c->given_up ? count : c->given_up;

    c->unreadable = add_saturating(c->unreadable, count);
    c->lost = add_saturating(c->lost, c->last_grade.level == SL_HEALTH_DAMAGED ? count : 0);
    c->given_up -= left_out;
    return count - left_out;
}

static void tally_copies(struct grade_counter *c, const struct sl_health_copies *copies,
                         uint64_t count)
{
    const struct sl_health_keepers *k = &c->survey->keepers;

    if (!copies_are_equal(copies, &c->last)) {
        c->last = *copies;
        c->last_grade = sl_health_grade_copies(k, copies);
    }
    if (copies->is_entry && !copies->disputed && !c->last_grade.restorable)
        count = tally_unreadable_less_given_up(c, count);
    sl_health_tally_add(&c->tally, c->last_grade, count);
    c->roll.distrusted |= sl_health_distrusted_keepers(k, copies);
    for (unsigned i = 0; !copies->is_entry && i < k->count; i++) {
        if (((copies->damaged | copies->forged) >> i & 1) != 0)
            c->roll.damaged[i] += count;
        else if ((copies->listed >> i & 1) != 0)
            c->roll.held[i] += count;
    }
}

/* ---- Grading packs ---- */

bool sl_survey_runs_overlap(const struct sl_pack_runs *sorted, struct sl_pack_run run)
{
    size_t from = 0, until = sorted->at.count;

    while (from < until) {
        const size_t middle = from + (until - from) / 2;
        const struct sl_pack_run r = sl_pack_run_at(sorted, middle);
        if (r.session != run.session ? r.session < run.session : r.first + r.count <= run.first)
            from = middle + 1;
        else if (r.session != run.session || r.first >= run.first + run.count)
            until = middle;
        else
            return true;
    }
    return false;
}

/* Returns the keepers, among these, that do not list some pack of the run. */
static uint32_t keepers_missing_packs(const struct sl_survey *s, uint32_t keepers,
                                      struct sl_pack_run run)
{
    uint32_t found = 0;

    for (unsigned i = 0; i < s->keepers.count; i++)
        if ((keepers >> i & 1) != 0 && sl_survey_runs_overlap(&s->absent[i], run))
            found |= 1u << i;
    return found;
}

/* Returns those of `keepers` whose shard of this pack is in this home's spool. */
static uint32_t keepers_with_spooled_shard(const struct sl_survey *s, uint32_t keepers,
                                           const struct sl_health_copies *copies,
                                           struct sl_pack_run pack)
{
    uint32_t found = 0;

    for (unsigned i = 0; i < s->keepers.count; i++) {
        const struct sl_id *keeper = &s->journal->vault->keepers[i].id;
        struct sl_object name;
        if (((keepers & s->waiting) >> i & 1) == 0)
            continue;
        const struct sl_wrapped_key name_key =
            sl_journal_session_at(s->journal, pack.session).name_key;
        sl_object_derive_name_wrapped(&name_key, SL_OBJECT_SHARD, keeper, pack.first,
                                      copies->shard[i], 0, &name);
        if (sl_spool_has(s->spool, keeper, false, &name) ||
            sl_spool_has(s->spool, keeper, true, &name))
            found |= 1u << i;
    }
    return found;
}

static uint32_t remembered_holders(const struct grade_counter *c)
{
    return c->found.holders & (c->survey->stored | c->assumed);
}

static void grade_pack_run(struct grade_counter *c, struct sl_pack_run run)
{
    const struct sl_survey *s = c->survey;
    struct sl_findings *f = s->journal->findings;
    const struct sl_session_summary session =
        sl_journal_session_at(s->journal, run.session).summary;
    struct sl_item_id item = sl_item_id_make(session.session, run.first);
    /* A guided offload does not read its roll of proxy clips back. The card's own roll can replace
     * those clips, so only their damage or absence lowers the film's health. */
    struct sl_health_copies copies = { .need = session.need,
                                       .decryptable = c->is_readable,
                                       .remembered = remembered_holders(c),
                                       .unverified = c->is_proxy ? 0 : ~c->verified };
    uint32_t assigned_keepers = 0;

    for (unsigned i = 0; i < s->keepers.count; i++) {
        bool assigned = false;
        if (sl_fetch_find_shard_number(&session, &s->journal->vault->keepers[i], &copies.shard[i],
                                       &assigned))
            copies.eligible |= 1u << i;
        assigned_keepers |= assigned ? 1u << i : 0;
    }
    const uint32_t reachable = copies.eligible & ~s->unreachable,
                   unlisted = reachable & (c->found.empty | c->found.unsure),
                   gaps = keepers_missing_packs(s, reachable & ~c->found.empty, run);
    const bool damage =
        sl_findings_affected_keepers_in_range(f, SL_FOUND_DAMAGED_SHARD, item, run.count) != 0;
    const bool dispute = sl_findings_has_disputed_pack(f, item, run.count);
    copies.listed = reachable & ~unlisted;
    copies.unsure = reachable & c->found.unsure;
    copies.unsent = (gaps | unlisted) != 0 ? assigned_keepers & ~c->delivered : 0;
    const bool may_be_spooled =
        (s->waiting & assigned_keepers &
         (unlisted | (s->unreachable & s->keepers.lost & ~c->verified))) != 0;
    /* The spool is searched pack by pack, and matters only if there are too few copies. */
    if (gaps == 0 && !damage && !dispute &&
        (!may_be_spooled || sl_health_grade_copies(&s->keepers, &copies).level == SL_HEALTH_GOOD)) {
        tally_copies(c, &copies, run.count);
        return;
    }
    for (; item.number - run.first < run.count; item.number++) {
        const struct sl_pack_run single = { run.session, item.number, 1 };
        const uint32_t possible = reachable & ~keepers_missing_packs(s, gaps, single);
        copies.listed = possible & ~unlisted;
        copies.unsure = possible & c->found.unsure;
        copies.spooled =
            keepers_with_spooled_shard(s, assigned_keepers & ~copies.listed, &copies, single);
        copies.damaged = damage ? sl_findings_affected_keepers(f, SL_FOUND_DAMAGED_SHARD, item) : 0;
        copies.disputed = dispute && sl_findings_has_disputed_pack(f, item, 1);
        copies.forged = sl_findings_affected_keepers(f, SL_FOUND_FORGED_SHARD, item) &
                        (copies.disputed ? UINT32_MAX : s->keepers.lost);
        tally_copies(c, &copies, 1);
    }
}

/* ---- Grading entries ---- */

static struct sl_health_copies entry_without_copies(const struct sl_survey *s)
{
    return (struct sl_health_copies){ .is_entry = true,
                                      .need = s->journal->vault->need,
                                      .eligible = all_keepers_mask(s) };
}

static void grade_session_entries(struct grade_counter *c, size_t index)
{
    const struct sl_journal *j = c->survey->journal;
    const struct sl_journal_session session = sl_journal_session_at(j, index);
    const struct sl_item_id first = sl_item_id_make(session.summary.session, 0);
    const bool damage = sl_findings_affected_keepers_in_range(j->findings, SL_FOUND_DAMAGED_ENTRY,
                                                              first, session.entry_count) != 0;
    struct sl_health_copies copies = entry_without_copies(c->survey);
    struct sl_journal_entry e;

    copies.remembered = remembered_holders(c);
    if (c->counted != NULL)
        sl_table_set_number(c->counted, index, 1);
    for (struct sl_journal_walk walk = sl_journal_begin_session_walk(j, index);
         sl_journal_walk_next(&walk, &e);) {
        const struct sl_item_id item = sl_item_id_make(first.session, e.number);
        if (session.role == 0 || (e.trust != SL_TRUST_YES && e.trust != SL_TRUST_UNKNOWN_KIND))
            continue;
        const uint32_t misplaced = sl_entry_copy_misplaced_at(j, &e);
        copies.listed = e.held_by & ~misplaced;
        copies.damaged = e.altered_by & ~e.held_by;
        if (damage)
            copies.damaged |=
                sl_findings_affected_keepers(j->findings, SL_FOUND_DAMAGED_ENTRY, item);
        copies.has_other_source = (copies.listed & ~copies.damaged) == 0 &&
                                  (misplaced != 0 || sl_remembered_has_entry(j, &e));
        copies.decryptable = sl_authenticate_reads_entry(&e);
        copies.disputed = sl_findings_is_entry_disputed(j->findings, item);
        tally_copies(c, &copies, 1);
    }
}

/* ---- Grading rolls ---- */

struct sl_item_id sl_survey_entry_item_id(const struct sl_journal *j,
                                          const struct sl_journal_entry *e)
{
    return sl_item_id_make(sl_journal_session_at(j, e->session).summary.session, e->number);
}

static void load_verified_keepers(struct grade_counter *c, const struct sl_roll *roll)
{
    const struct sl_survey *s = c->survey;

    sl_table_get(&s->rolls, roll->index, &c->found);
    c->delivered = c->verified = c->found.verified;
    if ((all_keepers_mask(s) & ~c->verified) == 0)
        return;
    const struct sl_ledger_roll_record record =
        sl_ledger_get_roll_keeper_states_cached(s->home, s->journal->vault, roll->last_part_hash);
    c->delivered |= record.pending;
}

/* Comparing files would need the manifests, so here a later roll of that name ends the matter. The
 * margin puts this before all weak copies, which a disk in another place causes every day. */
static void grade_unfinished_roll(struct grade_counter *c, const struct sl_roll *roll)
{
    const struct sl_health_grade unfinished = { .level = SL_HEALTH_WEAK,
                                                .next_step = SL_STEP_GIVE_UP,
                                                .restorable = true,
                                                .margin = -(int)SL_KEEPERS_MAX,
                                                .verified_margin = (int)SL_KEEPERS_MAX };

    if (!sl_is_proxy_roll_name(roll->name) &&
        !sl_missing_parts_has_whole_namesake(c->survey->journal, roll))
        sl_health_tally_add(&c->tally, unfinished, 1);
}

static sl_rc grade_roll(struct grade_counter *c, const struct sl_roll *roll, struct sl_err *err)
{
    const struct sl_journal *j = c->survey->journal;
    const struct sl_health_copies lost_part = entry_without_copies(c->survey);
    SL_AUTO_CLEAR(pack_runs) packs = { 0 };
    size_t session = SIZE_MAX;

    SL_TRY(sl_journal_list_roll_packs(j, roll, &packs, err));
    c->tally = (struct sl_health_tally){ 0 };
    c->roll = (struct sl_roll_health){ .packs = packs.packs + packs.lost };
    c->is_proxy = (roll->qualification_flags & SL_QUALIFIED_PROXIES) != 0;
    c->is_readable = roll->locker >= 0 && sl_vault_owns_locker_key(j->vault, roll->locker);
    load_verified_keepers(c, roll);
    for (size_t i = 0; i < packs.at.count; i++)
        grade_pack_run(c, sl_pack_run_at(&packs, i));
    /* A part that this version cannot read is not lost. */
    if (packs.lost > 0 || (roll->lacks_parts && !sl_newer_entries_affect_health(j)))
        tally_copies(c, &lost_part, 1);
    for (size_t i = 0; i < roll->part_count; i++) {
        const size_t before = session;
        session = sl_journal_roll_part(j, roll, i).session;
        if (session != before)
            grade_session_entries(c, session);
    }
    if (sl_missing_parts_is_unfinished(roll))
        grade_unfinished_roll(c, roll);
    c->roll.level = c->tally.worst.level;
    c->roll.given_up = c->tally.worst.restorable ? sl_missing_parts_is_unfinished(roll) &&
                                                       sl_missing_parts_are_given_up(j, roll)
                                                 : sl_missing_parts_is_damage_accepted(j, roll);
    if (c->tally.worst.next_step == SL_STEP_SEND && session != SIZE_MAX &&
        sl_journal_session_at(j, session).revoked)
        c->tally.worst.next_step = SL_STEP_GIVE_UP;
    return sl_journal_io_status(j, err);
}

sl_rc sl_survey_roll_health(const struct sl_survey *s, const struct sl_roll *roll,
                            struct sl_roll_health *ret, struct sl_err *err)
{
    struct grade_counter c = { .survey = s };

    SL_TRY(grade_roll(&c, roll, err));
    *ret = c.roll;
    return SL_OK;
}

sl_rc sl_survey_find_roll_loss(const struct sl_survey *s, const struct sl_roll *roll,
                               struct sl_roll_loss *ret, struct sl_err *err)
{
    struct grade_counter c = { .survey = s };

    SL_TRY(grade_roll(&c, roll, err));
    const struct sl_health_grade g = c.tally.worst;
    const bool never_arrived = (unsigned)__builtin_popcount(c.delivered) < s->journal->vault->need;
    ret->is_restorable = g.restorable;
    ret->is_beyond_repair = g.next_step == SL_STEP_SALVAGE || g.next_step == SL_STEP_SEND ||
                            g.next_step == SL_STEP_GIVE_UP ||
                            (g.next_step == SL_STEP_RECONNECT && !g.restorable && never_arrived);
    return SL_OK;
}

/* ---- Grading the whole production ---- */

struct summary {
    struct sl_health_tally worst;
    size_t worst_roll; /* SIZE_MAX if the entries that belong to no roll have the worst grade */
    int min_margin;
    size_t min_margin_roll; /* the roll with the fewest spare copies */
    uint64_t packs, unverified_packs;
    uint64_t rolls[SL_HEALTH_DISPUTED + 1], given_up;
    uint32_t distrusted;
};

static void add_roll_grades_to_summary(struct summary *sum, const struct grade_counter *c,
                                       size_t roll)
{
    if (sl_health_tally_is_worse(&c->tally, &sum->worst)) {
        sum->worst = c->tally;
        sum->worst_roll = roll;
    }
    if ((c->tally.packs | c->tally.entries) != 0 && c->tally.min_margin < sum->min_margin) {
        sum->min_margin = c->tally.min_margin;
        sum->min_margin_roll = roll;
    }
    sum->packs += c->roll.packs;
    sum->unverified_packs += c->tally.min_margin < 1 ? c->roll.packs : 0;
    sum->rolls[c->tally.worst.level] += roll != SIZE_MAX ? 1 : 0;
    sum->distrusted |= c->roll.distrusted;
}

static sl_rc grade_production(struct sl_survey *s, uint32_t assumed, struct summary *sum,
                              struct sl_err *err)
{
    const struct sl_journal *j = s->journal;
    const struct sl_health_copies missing = entry_without_copies(s);
    SL_AUTO_CLEAR(table) counted = sl_table_new_numbers(j->pager);
    struct grade_counter c = { .survey = s, .counted = &counted, .assumed = assumed };

    SL_TRY(sl_table_grow_to_row_count(&counted, j->session_count, err));
    sl_table_clear(&s->distrusted);
    s->distrusted = sl_table_new_numbers(j->pager);
    for (size_t i = 0; i < sl_journal_trusted_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        SL_TRY(grade_roll(&c, &roll, err));
        SL_TRY(sl_table_add_number(&s->distrusted, c.roll.distrusted, err));
        if (c.roll.given_up)
            sum->given_up++;
        else
            add_roll_grades_to_summary(sum, &c, i);
    }
    c = (struct grade_counter){ .survey = s,
                                .given_up = sl_findings_given_up_entry_count(j->findings) };
    for (size_t i = 0; i < j->session_count; i++)
        if (sl_table_get_number(&counted, i) == 0)
            grade_session_entries(&c, i);
    /* A full disk does not get the entries of later sets. */
    c.given_up = s->omits_later_sets ? UINT64_MAX : c.given_up;
    tally_copies(&c, &missing, j->missing);
    add_roll_grades_to_summary(sum, &c, SIZE_MAX);
    s->unreadable_entries = c.unreadable;
    s->lost_entries = c.lost;
    return SL_OK;
}

sl_rc sl_survey_keepers_with_data_in_spool(struct sl_spool *spool, const struct sl_vault *v,
                                           uint32_t *ret, struct sl_err *err)
{
    *ret = 0;
    for (size_t i = 0; i < v->keeper_count; i++) {
        uint64_t waiting = 0, accepted = 0;
        SL_TRY(sl_spool_count_waiting(spool, &v->keepers[i].id, &waiting, err));
        SL_TRY(sl_spool_count_unverified(spool, &v->keepers[i].id, &accepted, err));
        *ret |= waiting + accepted > 0 ? 1u << i : 0;
    }
    return SL_OK;
}

/* A browser names no disk, so all keepers would count as one, and adding more would never help.
 * There, each folder that the user chose counts as a disk, and the app says so. No verdict uses
 * these locations. */
static void assume_disk_in_browser(const struct sl_os *os, struct sl_keeper *keeper,
                                   struct sl_keeper_location *location)
{
    struct sl_os_space space = { 0 };

    if (keeper == NULL || location->disk[0] != '\0' || location->ancestor_count == 0)
        return;
    if (os->space(os->self, sl_keeper_folder_fd(keeper), &space) == 0 && space.in_browser)
        (void)snprintf(location->disk, sizeof location->disk, "chosen-%llu",
                       (unsigned long long)location->ancestors[0].device);
}

void sl_survey_assume_disks(struct sl_home *home, const struct sl_vault *v, uint32_t unplugged,
                            struct sl_keeper_location locations[SL_KEEPERS_MAX])
{
    const uint32_t sharing = unplugged != 0 ? sl_ledger_seen_get_keepers(home, v).sharing : 0;

    for (unsigned i = 0; i < v->keeper_count; i++) {
        char device[2];
        /* A declared disk stays a declaration, which every verdict must mention (P4). */
        sl_keeper_get_label(v->keepers[i].labels, "device", device, sizeof device);
        if (((unplugged & ~sharing) >> i & 1) != 0 && device[0] == '\0')
            (void)snprintf(locations[i].disk, sizeof locations[i].disk, "unplugged-%u", i);
    }
}

static void name_absent_keeper(struct sl_survey *s, size_t i)
{
    const char *name = s->journal->vault->keepers[i].alias;
    struct sl_health_detail *d = &s->detail;

    if ((s->stored >> i & 1) != 0) {
        d->stored[d->stored_count].verified_at = s->verified_at[i];
        (void)snprintf(d->stored[d->stored_count++].name, sizeof d->stored->name, "%s", name);
    } else {
        d->elsewhere |= (s->unplugged >> i & 1) << d->unreachable_count;
        (void)snprintf(d->unreachable[d->unreachable_count++], sizeof *d->unreachable, "%s", name);
    }
}

static void load_keeper_states_for_grading(struct sl_survey *s)
{
    const struct sl_journal *j = s->journal;
    struct timespec now = { 0 };

    (void)j->os->clock(j->os->self, &now);
    s->keepers =
        (struct sl_health_keepers){ .count = (unsigned)j->keeper_count,
                                    .unreachable = s->unreachable,
                                    .lost = s->lost,
                                    .put_away = (s->stored | s->spare) & sl_disk_sets_put_away(j),
                                    .spare = s->spare,
                                    .overflowed =
                                        sl_findings_keepers_with_dropped_findings(j->findings),
                                    .now = now.tv_sec };
    for (size_t i = 0; i < j->keeper_count; i++) {
        assume_disk_in_browser(j->os, j->keepers[i].handle, &s->locations[i]);
        s->keepers.domain_keepers[i] =
            (struct sl_domain_keeper){ &j->vault->keepers[i], &s->locations[i] };
        s->keepers.rounds[i] = sl_findings_get_round(j->findings, i);
        const enum sl_repair_obstacle obstacle = sl_findings_get_obstacle(j->findings, i);
        s->keepers.blocked |=
            obstacle != SL_OBSTACLE_NONE || sl_journal_keeper_has_duplicate_folder(j, i) ? 1u << i
                                                                                         : 0;
        s->keepers.out_of_names |= obstacle == SL_OBSTACLE_NAMES ? 1u << i : 0;
        if (((s->unreachable & ~j->vault->lost & ~s->spare) >> i & 1) != 0)
            name_absent_keeper(s, i);
    }
    sl_survey_assume_disks(s->home, j->vault, s->unplugged, s->locations);
    s->detail.blocked = s->keepers.blocked;
}

/* A home that cannot be written may have no spool, and then has nothing in it. */
static sl_rc find_waiting_keepers(struct sl_survey *s, struct sl_err *err)
{
    const struct sl_vault *v = s->journal->vault;

    if (s->spool != NULL)
        return SL_OK;
    SL_TRY(sl_spool_open_for_reading(s->home, v, &s->spool, err));
    if (s->spool == NULL)
        return SL_OK;
    return sl_survey_keepers_with_data_in_spool(s->spool, v, &s->waiting, err);
}

static void copy_roll_name_to_health(const struct sl_journal *j, size_t index,
                                     struct sl_health *ret)
{
    const struct sl_roll roll = sl_journal_roll_at(j, index);

    (void)snprintf(ret->number, sizeof ret->number, "%s", roll.number);
    if (roll.locker >= 0)
        (void)snprintf(ret->roll, sizeof ret->roll, "%s/%s", j->vault->lockers[roll.locker].alias,
                       roll.name);
    else
        (void)snprintf(ret->roll, sizeof ret->roll, "%s", roll.number);
}

static void set_keeper_to_act_on(struct sl_survey *s, size_t keeper_index, struct sl_health *ret)
{
    const struct sl_vault *v = s->journal->vault;
    const int64_t verified = s->verified_at[keeper_index];
    const int64_t reached = s->keepers.rounds[keeper_index].reached;

    (void)snprintf(ret->keeper, sizeof ret->keeper, "%s", v->keepers[keeper_index].alias);
    s->detail.obstacle = (int)sl_findings_get_obstacle(s->journal->findings, keeper_index);
    ret->keeper_reached = verified > reached ? verified : reached;
}

/* If two copies of a keeper's folder are connected, repair neither verifies nor writes that keeper.
 * The user must first choose one copy. */
static void set_fix_step_if_keeper_duplicated(struct sl_survey *s, struct sl_health *h)
{
    if (h->next != SL_STEP_REPAIR && h->next != SL_STEP_ADD_KEEPER && h->next != SL_STEP_FIX_KEEPER)
        return;
    for (size_t i = 0; i < s->keepers.count; i++) {
        if ((s->keepers.lost >> i & 1) != 0 ||
            !sl_journal_keeper_has_duplicate_folder(s->journal, i))
            continue;
        set_keeper_to_act_on(s, i, h);
        h->next = SL_STEP_FIX_KEEPER;
        s->detail.obstacle = SL_OBSTACLE_NONE;
    }
}

/* A new disk joins the set in use, unless it replaces one of the weak roll's set (SHOOT-7). */
static int find_disk_to_replace(const struct sl_survey *s, size_t roll_index)
{
    const struct sl_vault *v = s->journal->vault;
    const struct sl_roll roll = sl_journal_roll_at(s->journal, roll_index);
    const uint32_t disks =
        sl_sets_disks(v->keepers, v->keeper_count, 1u << sl_disk_sets_of_roll(s->journal, &roll)) &
        (v->lost | s->keepers.blocked);

    return disks != 0 && sl_sets_newest(v->keepers, v->keeper_count) > 1 ? __builtin_ctz(disks)
                                                                         : -1;
}

/* A disk that a raid has taken looks like one that is elsewhere, so the level does not count such
 * disks. But the advice must not be to gather them if they only make up the numbers. */
static sl_rc check_for_copies_elsewhere(struct sl_survey *s, struct sl_err *err)
{
    struct summary sum = { 0 };

    SL_TRY(grade_production(s, s->unplugged, &sum, err));
    s->detail.has_copies_elsewhere = sum.rolls[SL_HEALTH_WEAK] == 0 && sum.worst.worst.restorable;
    return SL_OK;
}

/* What looks like a loss may only be unreadable for this version, so no other repair is advised. */
static void advise_update_if_newer_entries(const struct sl_journal *j, struct sl_health *h)
{
    if (h->level == SL_HEALTH_DISPUTED || h->next == SL_STEP_DECIDE ||
        !sl_newer_entries_affect_health(j))
        return;
    h->level = h->level == SL_HEALTH_GOOD ? SL_HEALTH_UNKNOWN : h->level;
    h->next = SL_STEP_UPDATE;
    h->keeper[0] = '\0';
}

sl_rc sl_survey_production_health(struct sl_survey *s, struct sl_health *ret, struct sl_err *err)
{
    struct summary sum = { .worst_roll = SIZE_MAX, .min_margin = (int)SL_KEEPERS_MAX };
    struct sl_health h;

    s->detail = (struct sl_health_detail){ .omits_later_sets = s->omits_later_sets };
    load_keeper_states_for_grading(s);
    SL_TRY(find_waiting_keepers(s, err));
    SL_TRY(grade_production(s, 0, &sum, err));
    int keeper = sl_health_evaluate(&s->keepers, &sum.worst, sum.min_margin, &h);
    size_t roll = h.level >= SL_HEALTH_WEAK ? sum.worst_roll : SIZE_MAX;
    h.rolls = h.level >= SL_HEALTH_WEAK ? sum.rolls[h.level] : 0;
    if (h.level == SL_HEALTH_UNKNOWN && h.unverified_percent == 0 && sum.packs > 0) {
        roll = sum.min_margin_roll;
        h.unverified_percent = (unsigned)((100 * sum.unverified_packs + sum.packs - 1) / sum.packs);
        h.verified_since = 0;
    }
    if (h.level == SL_HEALTH_WEAK && h.next == SL_STEP_RECONNECT && s->unplugged != 0)
        SL_TRY(check_for_copies_elsewhere(s, err));
    s->detail.spooled = sum.worst.worst.spooled;
    SL_TRY(sl_survey_lower_health_if_undecided(s, &h, &roll, &keeper, err));
    if (h.next == SL_STEP_ADD_KEEPER && roll != SIZE_MAX)
        keeper = find_disk_to_replace(s, roll);
    if (keeper >= 0)
        set_keeper_to_act_on(s, (size_t)keeper, &h);
    set_fix_step_if_keeper_duplicated(s, &h);
    if (roll != SIZE_MAX)
        copy_roll_name_to_health(s->journal, roll, &h);
    advise_update_if_newer_entries(s->journal, &h);
    h.given_up = sum.given_up;
    h.distrusted = sum.distrusted;
    SL_TRY(sl_journal_io_status(s->journal, err));
    *ret = h;
    return SL_OK;
}

void sl_survey_clear(struct sl_survey *s)
{
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        sl_pack_runs_clear(&s->absent[i]);
    sl_table_clear(&s->rolls);
    sl_spool_free(SL_TAKE(s->spool));
    sl_table_clear(&s->distrusted);
}
