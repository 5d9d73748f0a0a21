/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Describes the copies of every pack and entry, and has audit/health.c grade them. A run of packs
 * with no finding and no missing shard is graded once, so a sound production costs little.
 */
#include "audit/health_survey.h"

#include <stdio.h>
#include <string.h>

#include "audit/roll_coverage.h"
#include "journal/remembered.h"
#include "journal/second_copy.h"
#include "transfer/fetch.h"
#include "transfer/ledger_verified.h"

struct count { /* of one roll, or of the entries that belong to none */
    const struct sl_survey *survey;
    struct sl_tally tally;
    struct sl_roll_health roll;
    struct sl_table *counted; /* for each session: whether a roll has counted it; may be NULL */
    struct sl_copies last;    /* neighbours are mostly alike, and comparing disks is slow */
    struct sl_grade last_grade;
    uint32_t verified;  /* keepers at which somebody has read the whole roll back */
    uint32_t delivered; /* keepers for which no other machine can have any of it left to send */
    uint64_t unreadable, lost; /* entries: see struct sl_survey */
    uint64_t given_up;         /* how many more unreadable entries are left out */
};

static uint32_t all_keepers(const struct sl_survey *s)
{
    return (uint32_t)((UINT64_C(1) << s->keepers.count) - 1);
}

static bool are_alike(const struct sl_copies *a, const struct sl_copies *b)
{
    return a->entry == b->entry && a->disputed == b->disputed && a->need == b->need &&
           a->eligible == b->eligible && a->listed == b->listed && a->damaged == b->damaged &&
           a->forged == b->forged && a->unsent == b->unsent && a->spare == b->spare &&
           a->spooled == b->spooled && a->unverified == b->unverified &&
           memcmp(a->shard, b->shard, sizeof a->shard) == 0;
}

static uint64_t sum_of(uint64_t a, uint64_t b)
{
    return a > UINT64_MAX - b ? UINT64_MAX : a + b;
}

/* Returns how many of these entries still count after `repair --lost-entries`. */
static uint64_t count_unreadable(struct count *c, uint64_t count)
{
    const uint64_t left_out = count < c->given_up ? count : c->given_up;

    c->unreadable = sum_of(c->unreadable, count);
    c->lost = sum_of(c->lost, c->last_grade.level == SL_HEALTH_DAMAGED ? count : 0);
    c->given_up -= left_out;
    return count - left_out;
}

static void add(struct count *c, const struct sl_copies *copies, uint64_t count)
{
    const struct sl_health_keepers *k = &c->survey->keepers;

    if (!are_alike(copies, &c->last)) {
        c->last = *copies;
        c->last_grade = sl_health_grade(k, copies);
    }
    if (copies->entry && !copies->disputed && !c->last_grade.restorable)
        count = count_unreadable(c, count);
    sl_tally_add(&c->tally, c->last_grade, count);
    c->roll.distrusted |= sl_health_distrusted(k, copies);
    for (unsigned i = 0; !copies->entry && i < k->count; i++) {
        if (((copies->damaged | copies->forged) >> i & 1) != 0)
            c->roll.damaged[i] += count;
        else if ((copies->listed >> i & 1) != 0)
            c->roll.held[i] += count;
    }
}

/* ---- packs ---- */

bool sl_pack_runs_overlap(const struct sl_pack_runs *settled, struct sl_pack_run run)
{
    size_t from = 0, until = settled->at.count;

    while (from < until) {
        const size_t middle = from + (until - from) / 2;
        const struct sl_pack_run r = sl_pack_run_at(settled, middle);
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
static uint32_t lacking(const struct sl_survey *s, uint32_t keepers, struct sl_pack_run run)
{
    uint32_t found = 0;

    for (unsigned i = 0; i < s->keepers.count; i++)
        if ((keepers >> i & 1) != 0 && sl_pack_runs_overlap(&s->absent[i], run))
            found |= 1u << i;
    return found;
}

/* Returns those of `keepers` whose shard of this pack is in this home's spool. */
static uint32_t in_spool(const struct sl_survey *s, uint32_t keepers,
                         const struct sl_copies *copies, struct sl_pack_run pack)
{
    uint32_t found = 0;

    for (unsigned i = 0; i < s->keepers.count; i++) {
        const struct sl_id *keeper = &s->journal->vault->keepers[i].id;
        struct sl_object name;
        if (((keepers & s->waiting) >> i & 1) == 0)
            continue;
        const struct sl_wrapped_key names = sl_session_at(s->journal, pack.session).names;
        sl_object_by_wrapped(&names, SL_OBJECT_FULL, keeper, pack.first, copies->shard[i], 0,
                             &name);
        if (sl_spool_has(s->spool, keeper, false, &name) ||
            sl_spool_has(s->spool, keeper, true, &name))
            found |= 1u << i;
    }
    return found;
}

static void count_run(struct count *c, struct sl_pack_run run)
{
    const struct sl_survey *s = c->survey;
    struct sl_findings *f = s->journal->findings;
    const struct sl_session_brief session = sl_session_at(s->journal, run.session).explained;
    struct sl_item item = sl_item_of(session.session, run.first);
    struct sl_copies copies = { .need = session.need, .unverified = ~c->verified };
    uint32_t seated = 0;

    for (unsigned i = 0; i < s->keepers.count; i++) {
        bool given = false;
        if (sl_shard_of(&session, &s->journal->vault->keepers[i], &copies.shard[i], &given))
            copies.eligible |= 1u << i;
        seated |= given ? 1u << i : 0;
    }
    const uint32_t reachable = copies.eligible & ~s->away, gaps = lacking(s, reachable, run);
    const bool damage = sl_findings_keepers_in(f, SL_FOUND_DAMAGED_SHARD, item, run.count) != 0;
    const bool dispute = sl_findings_disputed(f, item, run.count);
    copies.listed = reachable;
    const bool stranded = (s->waiting & s->away & s->keepers.lost & seated & ~c->verified) != 0;
    if (gaps == 0 && !damage && !dispute && !stranded) {
        add(c, &copies, run.count);
        return;
    }
    copies.unsent = gaps != 0 ? seated & ~c->delivered : 0;
    for (; item.number - run.first < run.count; item.number++) {
        const struct sl_pack_run one = { run.session, item.number, 1 };
        copies.listed = reachable & ~lacking(s, gaps, one);
        copies.spooled = in_spool(s, seated & ~copies.listed, &copies, one);
        copies.damaged = damage ? sl_findings_keepers(f, SL_FOUND_DAMAGED_SHARD, item) : 0;
        copies.disputed = dispute && sl_findings_disputed(f, item, 1);
        copies.forged = sl_findings_keepers(f, SL_FOUND_FORGED_SHARD, item) &
                        (copies.disputed ? UINT32_MAX : s->keepers.lost);
        add(c, &copies, 1);
    }
}

/* ---- entries ---- */

static struct sl_copies no_copies(const struct sl_survey *s)
{
    return (struct sl_copies){ .entry = true,
                               .need = s->journal->vault->need,
                               .eligible = all_keepers(s) };
}

static void count_session(struct count *c, size_t index)
{
    const struct sl_journal *j = c->survey->journal;
    const struct sl_journal_session session = sl_session_at(j, index);
    const struct sl_item first = sl_item_of(session.explained.session, 0);
    const bool damage =
        sl_findings_keepers_in(j->findings, SL_FOUND_DAMAGED_ENTRY, first, session.entries) != 0;
    struct sl_copies copies = no_copies(c->survey);
    struct sl_journal_entry e;

    if (c->counted != NULL)
        sl_table_set_number(c->counted, index, 1);
    for (struct sl_session_walk walk = sl_session_walk(j, index); sl_session_next(&walk, &e);) {
        const struct sl_item item = sl_item_of(first.session, e.number);
        if (session.role == 0 || (e.trust != SL_TRUST_YES && e.trust != SL_TRUST_UNKNOWN_KIND))
            continue;
        copies.listed = e.held;
        copies.damaged = e.wrong & ~e.held;
        if (damage)
            copies.damaged |= sl_findings_keepers(j->findings, SL_FOUND_DAMAGED_ENTRY, item);
        copies.spare = (e.held & ~copies.damaged) == 0 && sl_journal_has_copy(j, &e);
        copies.disputed = sl_findings_entry_disputed(j->findings, item);
        add(c, &copies, 1);
    }
}

/* ---- rolls ---- */

struct sl_item sl_entry_item(const struct sl_journal *j, const struct sl_journal_entry *e)
{
    return sl_item_of(sl_session_at(j, e->session).explained.session, e->number);
}

struct sl_item sl_roll_item(const struct sl_journal *j, const struct sl_roll *roll)
{
    const struct sl_journal_entry e =
        roll->part_count > 0 ? sl_roll_part(j, roll, 0) : sl_entry_at(j, roll->verdict);

    return sl_entry_item(j, &e);
}

static void recall_verified(struct count *c, const struct sl_roll *roll)
{
    const struct sl_survey *s = c->survey;

    c->delivered = c->verified = sl_roll_coverage(s->home, s->journal->vault, roll).read;
    if ((all_keepers(s) & ~c->verified) == 0)
        return;
    const struct sl_proved_roll here =
        sl_proved_roll_before(s->home, s->journal->vault, roll->last);
    c->verified |= here.all;
    c->delivered |= here.all | here.all_but;
}

static sl_rc count_roll(struct count *c, const struct sl_roll *roll, struct sl_err *err)
{
    const struct sl_journal *j = c->survey->journal;
    const struct sl_copies lost_part = no_copies(c->survey);
    SL_AUTO_CLEAR(pack_runs) packs = { 0 };
    size_t session = SIZE_MAX;

    SL_TRY(sl_journal_packs(j, roll, &packs, err));
    c->tally = (struct sl_tally){ 0 };
    c->roll = (struct sl_roll_health){ .packs = packs.packs + packs.lost };
    recall_verified(c, roll);
    for (size_t i = 0; i < packs.at.count; i++)
        count_run(c, sl_pack_run_at(&packs, i));
    if (packs.lost > 0)
        add(c, &lost_part, 1);
    for (size_t i = 0; i < roll->part_count; i++) {
        const size_t before = session;
        session = sl_roll_part(j, roll, i).session;
        if (session != before)
            count_session(c, session);
    }
    c->roll.level = c->tally.worst.level;
    c->roll.given_up =
        !c->tally.worst.restorable && sl_findings_given_up(j->findings, sl_roll_item(j, roll));
    if (c->tally.worst.next == SL_STEP_SEND && session != SIZE_MAX &&
        sl_session_at(j, session).revoked)
        c->tally.worst.next = SL_STEP_GIVE_UP;
    return sl_journal_sound(j, err);
}

sl_rc sl_survey_roll(const struct sl_survey *s, const struct sl_roll *roll,
                     struct sl_roll_health *ret, struct sl_err *err)
{
    struct count c = { .survey = s };

    SL_TRY(count_roll(&c, roll, err));
    *ret = c.roll;
    return SL_OK;
}

sl_rc sl_survey_is_hopeless(const struct sl_survey *s, const struct sl_roll *roll, bool *ret,
                            struct sl_err *err)
{
    struct count c = { .survey = s };

    SL_TRY(count_roll(&c, roll, err));
    const struct sl_grade g = c.tally.worst;
    const bool never_arrived = (unsigned)__builtin_popcount(c.delivered) < s->journal->vault->need;
    *ret = g.next == SL_STEP_SALVAGE || g.next == SL_STEP_SEND || g.next == SL_STEP_GIVE_UP ||
           (g.next == SL_STEP_RECONNECT && !g.restorable && never_arrived);
    return SL_OK;
}

/* ---- the production ---- */

struct summary {
    struct sl_tally worst;
    size_t worst_roll; /* SIZE_MAX: the entries that belong to no roll */
    int least_margin;
    size_t least_roll; /* the roll that has this margin */
    uint64_t packs, unverified_packs;
    uint64_t rolls[SL_HEALTH_DISPUTED + 1], given_up;
    uint32_t distrusted;
};

static void sum_up(struct summary *sum, const struct count *c, size_t roll)
{
    if (sl_tally_worse(&c->tally, &sum->worst)) {
        sum->worst = c->tally;
        sum->worst_roll = roll;
    }
    if ((c->tally.packs | c->tally.entries) != 0 && c->tally.least_margin < sum->least_margin) {
        sum->least_margin = c->tally.least_margin;
        sum->least_roll = roll;
    }
    sum->packs += c->roll.packs;
    sum->unverified_packs += c->tally.least_margin < 1 ? c->roll.packs : 0;
    sum->rolls[c->tally.worst.level] += roll != SIZE_MAX ? 1 : 0;
    sum->distrusted |= c->roll.distrusted;
}

static sl_rc count_all(struct sl_survey *s, struct summary *sum, struct sl_err *err)
{
    const struct sl_journal *j = s->journal;
    const struct sl_copies missing = no_copies(s);
    SL_AUTO_CLEAR(table) counted = sl_table_of_numbers(j->pager);
    struct count c = { .survey = s, .counted = &counted };

    SL_TRY(sl_table_grow(&counted, j->session_count, err));
    sl_table_clear(&s->distrusted);
    s->distrusted = sl_table_of_numbers(j->pager);
    for (size_t i = 0; i < sl_journal_believed_rolls(j); i++) {
        const struct sl_roll roll = sl_roll_at(j, i);
        SL_TRY(count_roll(&c, &roll, err));
        SL_TRY(sl_table_add_number(&s->distrusted, c.roll.distrusted, err));
        if (c.roll.given_up)
            sum->given_up++;
        else
            sum_up(sum, &c, i);
    }
    c = (struct count){ .survey = s, .given_up = sl_findings_given_up_entries(j->findings) };
    for (size_t i = 0; i < j->session_count; i++)
        if (sl_table_number(&counted, i) == 0)
            count_session(&c, i);
    add(&c, &missing, j->missing);
    sum_up(sum, &c, SIZE_MAX);
    s->unreadable_entries = c.unreadable;
    s->lost_entries = c.lost;
    return SL_OK;
}

sl_rc sl_spool_keepers(struct sl_spool *spool, const struct sl_vault *v, uint32_t *ret,
                       struct sl_err *err)
{
    *ret = 0;
    for (size_t i = 0; i < v->keeper_count; i++) {
        uint64_t waiting = 0, accepted = 0;
        SL_TRY(sl_spool_count(spool, &v->keepers[i].id, &waiting, err));
        SL_TRY(sl_spool_answered(spool, &v->keepers[i].id, &accepted, err));
        *ret |= waiting + accepted > 0 ? 1u << i : 0;
    }
    return SL_OK;
}

static void describe_keepers(struct sl_survey *s)
{
    const struct sl_journal *j = s->journal;
    struct timespec now = { 0 };

    (void)j->os->clock(j->os->self, &now);
    s->keepers = (struct sl_health_keepers){ .count = (unsigned)j->keeper_count,
                                             .away = s->away,
                                             .lost = j->vault->lost,
                                             .overflowed = sl_findings_overflowed(j->findings),
                                             .now = now.tv_sec };
    for (size_t i = 0; i < j->keeper_count; i++) {
        s->keepers.seats[i] = (struct sl_disk_seat){ &j->vault->keepers[i], &s->where[i] };
        s->keepers.rounds[i] = sl_findings_round(j->findings, i);
        const enum sl_repair_obstacle obstacle = sl_findings_obstacle(j->findings, i);
        s->keepers.blocked |=
            obstacle != SL_OBSTACLE_NONE || sl_journal_keeper_is_copied(j, i) ? 1u << i : 0;
        s->keepers.worn |= obstacle == SL_OBSTACLE_NAMES ? 1u << i : 0;
        if (((s->away & ~j->vault->lost) >> i & 1) != 0)
            (void)snprintf(s->detail.unreachable[s->detail.unreachable_count++],
                           sizeof *s->detail.unreachable, "%s", j->vault->keepers[i].alias);
    }
    s->detail.blocked = s->keepers.blocked;
}

/* A home that cannot be written may have no spool, and then has nothing in it. */
static sl_rc open_spool(struct sl_survey *s, struct sl_err *err)
{
    const struct sl_vault *v = s->journal->vault;

    if (s->spool != NULL || sl_spool_open(s->home, v, &s->spool, NULL) != SL_OK)
        return SL_OK;
    return sl_spool_keepers(s->spool, v, &s->waiting, err);
}

static void name_roll(const struct sl_journal *j, size_t index, struct sl_health *ret)
{
    const struct sl_roll roll = sl_roll_at(j, index);

    (void)snprintf(ret->number, sizeof ret->number, "%s", roll.number);
    if (roll.locker >= 0)
        (void)snprintf(ret->roll, sizeof ret->roll, "%s/%s", j->vault->lockers[roll.locker].alias,
                       roll.name);
    else
        (void)snprintf(ret->roll, sizeof ret->roll, "%s", roll.number);
}

static void name_keeper(struct sl_survey *s, size_t place, struct sl_health *ret)
{
    const struct sl_vault *v = s->journal->vault;
    const int64_t proved = sl_proved_when(s->home, v, &v->keepers[place].id);
    const int64_t reached = s->keepers.rounds[place].reached;

    (void)snprintf(ret->keeper, sizeof ret->keeper, "%s", v->keepers[place].alias);
    s->detail.obstacle = (int)sl_findings_obstacle(s->journal->findings, place);
    ret->keeper_reached = proved > reached ? proved : reached;
}

/* Repair neither verifies nor writes a keeper with two connected copies: choosing comes first. */
static void advise_choice(struct sl_survey *s, struct sl_health *h)
{
    if (h->next != SL_STEP_REPAIR && h->next != SL_STEP_ADD_KEEPER && h->next != SL_STEP_FIX_KEEPER)
        return;
    for (size_t i = 0; i < s->keepers.count; i++) {
        if ((s->keepers.lost >> i & 1) != 0 || !sl_journal_keeper_is_copied(s->journal, i))
            continue;
        name_keeper(s, i, h);
        h->next = SL_STEP_FIX_KEEPER;
        s->detail.obstacle = SL_OBSTACLE_NONE;
    }
}

sl_rc sl_survey_production(struct sl_survey *s, struct sl_health *ret, struct sl_err *err)
{
    struct summary sum = { .worst_roll = SIZE_MAX, .least_margin = (int)SL_KEEPERS_MAX };
    struct sl_health h;

    s->detail = (struct sl_health_detail){ 0 };
    describe_keepers(s);
    SL_TRY(open_spool(s, err));
    SL_TRY(count_all(s, &sum, err));
    int keeper = sl_health_judge(&s->keepers, &sum.worst, sum.least_margin, &h);
    size_t roll = h.level >= SL_HEALTH_WEAK ? sum.worst_roll : SIZE_MAX;
    h.rolls = h.level >= SL_HEALTH_WEAK ? sum.rolls[h.level] : 0;
    if (h.level == SL_HEALTH_UNKNOWN && h.unverified_percent == 0 && sum.packs > 0) {
        roll = sum.least_roll;
        h.unverified_percent = (unsigned)((100 * sum.unverified_packs + sum.packs - 1) / sum.packs);
        h.verified_since = 0;
    }
    s->detail.spooled = sum.worst.worst.spooled;
    SL_TRY(sl_survey_undecided(s, &h, &roll, &keeper, err));
    if (keeper >= 0)
        name_keeper(s, (size_t)keeper, &h);
    advise_choice(s, &h);
    if (roll != SIZE_MAX)
        name_roll(s->journal, roll, &h);
    h.given_up = sum.given_up;
    h.distrusted = sum.distrusted;
    SL_TRY(sl_journal_sound(s->journal, err));
    *ret = h;
    return SL_OK;
}

void sl_survey_clear(struct sl_survey *s)
{
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        sl_pack_runs_clear(&s->absent[i]);
    sl_spool_free(SL_TAKE(s->spool));
    sl_table_clear(&s->distrusted);
}
