/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The rules of a production's health. Each pack and entry gets a grade from its copies, and the
 * worst grade decides. If all grades are good, the health depends on how recently the copies were
 * verified.
 */
#include "audit/health.h"

#define CLOCK_SLACK_SECONDS (INT64_C(24) * 3600)

/* ---- Grading one pack or entry ---- */

/* Two keepers with the same shard number hold the same shard, so only the first counts. */
static uint32_t drop_duplicate_shards(const struct sl_health_copies *c, uint32_t keepers)
{
    bool seen[UINT8_MAX + 1] = { false };

    for (unsigned i = 0; !c->is_entry && i < SL_KEEPERS_MAX; i++) {
        if ((keepers >> i & 1) == 0)
            continue;
        keepers &= seen[c->shard[i]] ? ~(1u << i) : UINT32_MAX;
        seen[c->shard[i]] = true;
    }
    return keepers;
}

static unsigned count_distinct_copies(const struct sl_health_copies *c, uint32_t keepers)
{
    return (unsigned)__builtin_popcount(drop_duplicate_shards(c, keepers));
}

static bool has_enough_copies_to_restore(const struct sl_health_copies *c, uint32_t keepers)
{
    return c->has_other_source || count_distinct_copies(c, keepers) >= (c->is_entry ? 1 : c->need);
}

static int count_independent_disks(const struct sl_health_keepers *k,
                                   const struct sl_health_copies *c, uint32_t keepers)
{
    struct sl_domain_keeper domain_keepers[SL_KEEPERS_MAX];
    struct sl_domain_counts counts;
    size_t count = 0;

    keepers = drop_duplicate_shards(c, keepers);
    for (unsigned i = 0; i < k->count; i++)
        if ((keepers >> i & 1) != 0)
            domain_keepers[count++] = k->domain_keepers[i];
    return count > 0 ? (int)sl_domain_count_independent(domain_keepers, count, &counts) : 0;
}

/* A dispute stops affecting the health once every keeper that is known to hold a forged shard is
 * marked lost (REPAIR-5). */
static bool has_unresolved_dispute(const struct sl_health_keepers *k,
                                   const struct sl_health_copies *c)
{
    return c->disputed && (c->forged == 0 || (c->forged & ~k->lost) != 0);
}

uint32_t sl_health_distrusted_keepers(const struct sl_health_keepers *k,
                                      const struct sl_health_copies *c)
{
    /* Nobody knows which of the disputed copies are true, so none counts. */
    if (c->disputed && c->forged == 0)
        return c->eligible;
    return c->eligible & (c->damaged | c->forged | k->overflowed);
}

static void set_next_step(struct sl_health_grade *g, enum sl_health_step step, uint32_t keepers)
{
    g->next_step = step;
    g->keeper = keepers != 0 ? (unsigned)__builtin_ctz(keepers) : 0;
}

/* Returns those of `keepers` that share no disk with the keepers in `good`, so that a new copy
 * there would add a disk. */
static uint32_t keepers_adding_a_disk(const struct sl_health_keepers *k,
                                      const struct sl_health_copies *c, uint32_t good,
                                      uint32_t keepers)
{
    const int disks = count_independent_disks(k, c, good);
    uint32_t found = 0;

    for (unsigned i = 0; i < k->count; i++)
        if (((keepers & ~good) >> i & 1) != 0 &&
            count_independent_disks(k, c, good | 1u << i) > disks)
            found |= 1u << i;
    return found;
}

/* Returns the unreachable keepers for which a repair would wait. */
static uint32_t find_awaited_keepers(const struct sl_health_keepers *k,
                                     const struct sl_health_copies *c)
{
    return k->unreachable & ~k->lost & (c->is_entry ? ~k->put_away : c->eligible);
}

/* Without an extra copy that confirms the others, repair waits until every keeper has answered,
 * unless it `decrypts` them (REPAIR-4). It reads no shard at a keeper that is marked lost. */
static bool repair_would_copy(const struct sl_health_keepers *k, const struct sl_health_copies *c,
                              uint32_t readable, bool decrypts)
{
    const uint32_t sources = readable & ~k->lost;

    if (find_awaited_keepers(k, c) == 0 || c->has_other_source || decrypts)
        return has_enough_copies_to_restore(c, c->is_entry ? readable : sources);
    return count_distinct_copies(c, sources) > (c->is_entry ? 1 : c->need);
}

/* Chooses the user's next step for a pack or entry with too few copies, but never a repair that
 * would only wait or fail again (REPAIR-11). The keepers in `readable` have an undamaged copy;
 * those in `absent` are unreachable and may have one. */
static void choose_step_for_weak_grade(const struct sl_health_keepers *k,
                                       const struct sl_health_copies *c, uint32_t readable,
                                       uint32_t unreachable_holders, struct sl_health_grade *g)
{
    const uint32_t unreachable = find_awaited_keepers(k, c),
                   present = c->eligible & ~k->unreachable & ~k->lost;
    const uint32_t good = readable & ~k->lost & ~sl_health_distrusted_keepers(k, c);
    const uint32_t targets =
        g->restorable ? keepers_adding_a_disk(k, c, good, present) : present & c->spooled;
    const uint32_t writable = targets & ~k->blocked,
                   fixable = targets & k->blocked & ~k->out_of_names;
    const uint32_t fillable = unreachable != 0 ? writable & (~c->listed | c->damaged) : writable;
    /* A disk that is only behind is filled, because a repair would read every disk for hours. */
    const bool decrypts = c->decryptable && (writable & (c->listed | c->damaged)) != 0;
    const bool repair_may_find_copies =
        (fillable | fixable) == 0 && !g->restorable &&
        has_enough_copies_to_restore(c, readable | (c->unsure & ~c->unsent));

    g->spooled = (targets & c->spooled) != 0;
    if ((writable & c->spooled) != 0 ||
        (writable != 0 && repair_would_copy(k, c, readable, decrypts)) || repair_may_find_copies) {
        set_next_step(g, SL_STEP_REPAIR, 0);
    } else if (fillable != 0) {
        set_next_step(g, SL_STEP_FILL, fillable);
    } else if (fixable != 0) {
        set_next_step(g, SL_STEP_FIX_KEEPER, fixable);
    } else if (!has_enough_copies_to_restore(c, readable | unreachable_holders)) {
        g->spooled = has_enough_copies_to_restore(c, readable | unreachable_holders | c->spooled);
        set_next_step(g, g->spooled ? SL_STEP_SALVAGE : SL_STEP_SEND, 0);
    } else if ((unreachable | unreachable_holders) != 0) {
        const uint32_t best = unreachable & unreachable_holders;
        set_next_step(g, SL_STEP_RECONNECT, best != 0 ? best : unreachable | unreachable_holders);
    } else {
        set_next_step(g, SL_STEP_ADD_KEEPER, 0);
    }
}

struct sl_health_grade sl_health_grade_copies(const struct sl_health_keepers *k,
                                              const struct sl_health_copies *c)
{
    const uint32_t undamaged = c->eligible & ~c->damaged & ~c->forged;
    /* A keeper that is marked lost is still read if it answers. */
    const uint32_t readable = undamaged & c->listed & ~k->unreachable;
    const uint32_t absent = undamaged & k->unreachable & ~k->lost;
    const uint32_t good =
        (readable | (absent & c->remembered)) & ~k->lost & ~sl_health_distrusted_keepers(k, c);
    struct sl_health_grade g = { .margin = count_independent_disks(k, c, good) - (int)c->need,
                                 .is_entry = c->is_entry,
                                 .restorable = has_enough_copies_to_restore(c, readable) };

    g.verified_margin = (good & c->unverified) == 0
                            ? g.margin
                            : count_independent_disks(k, c, good & ~c->unverified) - (int)c->need;
    if (has_unresolved_dispute(k, c)) {
        g.level = SL_HEALTH_DISPUTED;
        g.next_step = c->forged != 0 ? SL_STEP_MARK_LOST
                      : c->is_entry  ? SL_STEP_NONE
                                     : SL_STEP_RESTORE;
        g.keeper = c->forged != 0 ? (unsigned)__builtin_ctz(c->forged & ~k->lost) : 0;
    } else if (!has_enough_copies_to_restore(
                   c, readable | absent | c->spooled |
                          (undamaged & (c->unsent | c->unsure) & ~k->lost))) {
        g.level = SL_HEALTH_DAMAGED;
        g.next_step = SL_STEP_SALVAGE;
    } else if (g.margin < 1) {
        g.level = SL_HEALTH_WEAK;
        choose_step_for_weak_grade(k, c, readable, absent, &g);
    } else {
        g.restorable = true; /* A set that is stored away only has to be plugged in. */
    }
    return g;
}

/* ---- Combining grades ---- */

static bool is_tally_empty(const struct sl_health_tally *t)
{
    return t->packs == 0 && t->entries == 0;
}

/* An entry needs only one copy, so a weak pack is in more danger than a weak entry. */
static bool is_grade_worse(struct sl_health_grade a, struct sl_health_grade b)
{
    if (a.level != b.level)
        return a.level > b.level;
    if (a.restorable != b.restorable)
        return b.restorable;
    if (a.is_entry != b.is_entry)
        return b.is_entry;
    return a.margin != b.margin ? a.margin < b.margin : a.next_step < b.next_step;
}

void sl_health_tally_add(struct sl_health_tally *t, struct sl_health_grade g, uint64_t count)
{
    if (count == 0)
        return;
    if (is_tally_empty(t))
        *t = (struct sl_health_tally){ .worst = g, .min_margin = g.verified_margin };
    if (g.level > t->worst.level)
        t->packs = t->entries = 0;
    if (is_grade_worse(g, t->worst))
        t->worst = g;
    if (g.verified_margin < t->min_margin)
        t->min_margin = g.verified_margin;
    uint64_t *sum = g.is_entry ? &t->entries : &t->packs;
    if (g.level == t->worst.level && __builtin_add_overflow(*sum, count, sum))
        *sum = UINT64_MAX;
}

bool sl_health_tally_is_worse(const struct sl_health_tally *a, const struct sl_health_tally *b)
{
    return !is_tally_empty(a) && (is_tally_empty(b) || is_grade_worse(a->worst, b->worst));
}

/* ---- Health of the whole production ---- */

/* A verification time in the future comes from a wrong clock. It is rejected, because it would
 * count as recent for too long. */
static bool is_within_verification_period(int64_t time, int64_t now)
{
    return time > 0 && time <= now + CLOCK_SLACK_SECONDS && time >= now - SL_HEALTH_ROUND_SECONDS;
}

static unsigned round_percent_left(const struct sl_verify_round *r, int64_t now)
{
    if (!is_within_verification_period(r->began, now) || r->total == 0)
        return 100;
    return r->done >= r->total ? 1 : 100 - (unsigned)(100.0 * (double)r->done / (double)r->total);
}

/* Returns the keepers without a recent complete round of verification, and fills in the figures
 * about rounds in *ret. */
static uint32_t find_overdue_keepers(const struct sl_health_keepers *k, struct sl_health *ret)
{
    uint32_t stale = 0;
    unsigned percent = 0;

    for (unsigned i = 0; i < k->count; i++) {
        const struct sl_verify_round *r = &k->rounds[i];
        if (((k->lost | k->spare) >> i & 1) != 0)
            continue;
        if (ret->keepers++ == 0 || r->verified_since < ret->verified_since)
            ret->verified_since = r->verified_since;
        if (!is_within_verification_period(r->verified_since, k->now)) {
            stale |= 1u << i;
            percent += round_percent_left(r, k->now);
        }
    }
    ret->unverified_percent = ret->keepers > 0 ? (percent + ret->keepers - 1) / ret->keepers : 0;
    return stale;
}

static bool is_step_about_one_keeper(enum sl_health_step step)
{
    return step == SL_STEP_RECONNECT || step == SL_STEP_MARK_LOST || step == SL_STEP_FILL ||
           step == SL_STEP_FIX_KEEPER;
}

int sl_health_evaluate(const struct sl_health_keepers *k, const struct sl_health_tally *worst,
                       int min_margin, struct sl_health *ret)
{
    const struct sl_health_grade *g = &worst->worst;

    *ret = (struct sl_health){ .may_be_lost = min_margin > 0 ? (unsigned)min_margin : 0,
                               .restorable = true };
    const uint32_t stale = find_overdue_keepers(k, ret);
    if (g->level != SL_HEALTH_GOOD) {
        ret->level = g->level;
        ret->next = g->next_step;
        ret->packs = worst->packs;
        ret->entries = worst->entries;
        ret->restorable = g->restorable;
        return is_step_about_one_keeper(g->next_step) ? (int)g->keeper : -1;
    }
    if (stale == 0 && min_margin >= 1)
        return -1;
    ret->level = SL_HEALTH_UNKNOWN;
    ret->next =
        (stale & ~k->unreachable) != 0 || min_margin < 1 ? SL_STEP_REPAIR : SL_STEP_RECONNECT;
    return ret->next == SL_STEP_RECONNECT ? __builtin_ctz(stale) : -1;
}

sl_rc sl_health_rc(const struct sl_health *h)
{
    return h->level == SL_HEALTH_GOOD      ? SL_OK
           : h->level >= SL_HEALTH_DAMAGED ? SL_E_BROKEN
                                           : SL_E_UNSAFE;
}
