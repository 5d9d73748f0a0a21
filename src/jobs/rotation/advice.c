/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses the disks to update, to take away and to bring (SHOOT-6). After the evening's trip, k
 * copies of every roll are away from the set, and k + 1 disks are on it for the next backup. No
 * trip gathers every disk of a set in one place if fewer will do.
 */
#include "rotation/internal.h"

struct disk_set {
    const struct sl_copy_table *table;
    unsigned number;
    uint32_t keepers;    /* with the servers */
    uint32_t here, away; /* its disks */
    uint32_t behind;     /* disks that lack a roll */
    uint32_t doubtful;   /* disks that may lack one */
};

static struct disk_set describe_set(const struct sl_copy_table *table, unsigned number)
{
    const uint32_t disks = sl_copy_table_disks_of_set(table, number);

    return (struct disk_set){ .table = table,
                              .number = number,
                              .keepers = sl_copy_table_keepers_of_set(table, number),
                              .here = disks & table->copies.keepers.here,
                              .away = disks & ~table->copies.keepers.here };
}

/* No trip helps a roll that too few keepers hold, so it must not block the advice for the rest. */
static bool is_relevant(const struct disk_set *s, const struct sl_copies_row *roll)
{
    return roll->set == s->number &&
           sl_rotation_count(s->keepers & ~roll->lacking) >= s->table->need;
}

static bool can_restore(const struct disk_set *s, const struct sl_copies_row *roll,
                        uint32_t keepers)
{
    return sl_rotation_count(keepers & (roll->verified | roll->copied)) >= s->table->need;
}

static bool may_restore(const struct disk_set *s, const struct sl_copies_row *roll,
                        uint32_t keepers)
{
    return sl_rotation_count(keepers & ~roll->lacking) >= s->table->need;
}

/* Returns whether the disks alone cannot update each other, unless all of them are gathered. */
static bool needs_server(const struct disk_set *s, const struct sl_copies_row *roll)
{
    const uint32_t disks = s->here | s->away;

    return sl_rotation_count(disks & ~roll->lacking) < s->table->need ||
           (sl_rotation_count(disks) <= s->table->need + 1 &&
            can_restore(s, roll, s->keepers & ~s->away));
}

static void advise_updates_here(struct disk_set *s, struct sl_rotation *r)
{
    for (size_t i = 0; i < s->table->copies.row_count; i++) {
        const struct sl_copies_row *roll = &s->table->copies.rows[i];
        const uint32_t lacking = roll->lacking & s->here;
        if (!is_relevant(s, roll))
            continue;
        s->behind |= roll->lacking & (s->here | s->away) & ~s->table->abroad;
        s->doubtful |= ~(roll->verified | roll->copied) & (s->here | s->away);
        if (can_restore(s, roll, s->here)) {
            r->update |= lacking & roll->updatable;
            r->fill |= lacking & ~roll->updatable;
        } else if (needs_server(s, roll)) {
            r->fill |= lacking; /* Only a member reads from a server. */
        } else {
            r->blocked |= lacking;
        }
    }
}

/* Returns `count` of the disks in `from`, or all if there are fewer. The search goes backwards from
 * the disks that are away, so the disks take turns, each leaves after its longest stay, and two
 * kits name the same ones. */
static uint32_t pick_in_turn(const struct disk_set *s, uint32_t from, unsigned count)
{
    unsigned start = 0;
    uint32_t picked = 0;

    for (unsigned i = 0; i < SL_KEEPERS_MAX; i++)
        start = (s->away >> i & 1) != 0 ? i : start;
    for (unsigned step = 1; step <= SL_KEEPERS_MAX && sl_rotation_count(picked) < count; step++)
        picked |= from & 1u << (start + SL_KEEPERS_MAX - step) % SL_KEEPERS_MAX;
    return picked;
}

static uint32_t pick_disks_to_take(const struct disk_set *s, unsigned count)
{
    const uint32_t best_first[] = { ~s->doubtful, ~s->behind, UINT32_MAX };
    uint32_t take = 0;

    for (size_t i = 0; i < sizeof best_first / sizeof *best_first; i++)
        take |= pick_in_turn(s, s->here & best_first[i] & ~take, count - sl_rotation_count(take));
    return take;
}

/* The disks that lack the most come first, so that none is left out for the whole shoot. */
static uint32_t pick_disks_to_bring(const struct disk_set *s, uint32_t staying,
                                    const struct sl_rotation *r)
{
    const uint32_t away = s->away & ~s->table->abroad;
    uint32_t bring = 0;

    while (bring != away && sl_rotation_count(staying | bring) <= s->table->need) {
        unsigned best = (unsigned)__builtin_ctz(away & ~bring);
        for (unsigned i = best + 1; i < r->disk_count; i++)
            if (((away & ~bring) >> i & 1) != 0 && r->disks[i].missing > r->disks[best].missing)
                best = i;
        bring |= 1u << best;
    }
    return bring;
}

/* Returns whether every roll can be restored from these disks and the remote servers. */
static bool hold_every_roll(const struct disk_set *s, uint32_t disks)
{
    for (size_t i = 0; i < s->table->copies.row_count; i++)
        if (is_relevant(s, &s->table->copies.rows[i]) &&
            !can_restore(s, &s->table->copies.rows[i], disks | (s->table->remote & s->keepers)))
            return false;
    return true;
}

/* Returns the disks that the safe place must update: those that stay there, and those that would
 * find too few holders on set, as at any 2 of 5. */
static uint32_t find_updates_at_safe_place(const struct disk_set *s, uint32_t take, uint32_t bring)
{
    uint32_t disks = 0;

    for (size_t i = 0; i < s->table->copies.row_count; i++) {
        const struct sl_copies_row *roll = &s->table->copies.rows[i];
        if (is_relevant(s, roll) && can_restore(s, roll, s->away | take))
            disks |= roll->lacking &
                     (can_restore(s, roll, (s->here & ~take) | bring) ? take : take | bring);
    }
    return disks;
}

/* Returns the disks that must not leave before their update. One that is too full for it would
 * otherwise keep the newest rolls on set for ever. */
static uint32_t find_disks_to_wait_for(const struct disk_set *s, const struct sl_rotation *r)
{
    uint32_t disks = s->here & (r->update | r->fill);

    for (size_t k = 0; k < s->table->keeper_count; k++)
        if (sl_rotation_missing_bytes(s->table, s->number, k) > s->table->free_bytes[k])
            disks &= ~(1u << k);
    return disks;
}

/* Returns the disks that can get a roll if only these meet. */
static uint32_t find_updates_among(const struct disk_set *s, uint32_t disks)
{
    uint32_t updated = 0;

    for (size_t i = 0; i < s->table->copies.row_count; i++) {
        const struct sl_copies_row *roll = &s->table->copies.rows[i];
        if (is_relevant(s, roll) && may_restore(s, roll, disks))
            updated |= roll->lacking & disks;
    }
    return updated;
}

/* Returns the candidate without which the most of `behind` can be updated. Among equals, it is one
 * that needs no update, and then one that is away. */
static uint32_t pick_disk_to_keep_apart(const struct disk_set *s, uint32_t candidates,
                                        uint32_t behind)
{
    uint32_t best = 0;
    unsigned best_score = 0;

    for (uint32_t left = candidates; left != 0; left &= left - 1) {
        const uint32_t disk = left & -left;
        const uint32_t updated = behind & find_updates_among(s, (s->here | s->away) & ~disk);
        const unsigned score = 4 * sl_rotation_count(updated) +
                               2 * sl_rotation_count(disk & ~behind) +
                               sl_rotation_count(disk & s->away);
        if (best == 0 || score > best_score) {
            best = disk;
            best_score = score;
        }
    }
    return best;
}

/* The disks that are away may all be at the safe place, so a trip that takes the rest there leaves
 * one disk out. Later advice updates that disk. A full one that is here is simply stored. */
static void avoid_gathering(const struct disk_set *s, uint32_t bring, bool is_full,
                            struct sl_rotation_trip *trip)
{
    const uint32_t disks = s->here | s->away;

    if ((trip->take | trip->update_there) == 0 || (s->here & ~trip->take) != 0 ||
        sl_rotation_count(disks) < 2)
        return;
    const uint32_t candidates = bring != 0 ? s->away & ~bring : disks & ~(trip->take & s->away);
    const uint32_t apart = pick_disk_to_keep_apart(s, candidates, trip->update_there);
    const uint32_t with_all = trip->update_there & find_updates_among(s, disks);
    const uint32_t with_fewer = trip->update_there & find_updates_among(s, disks & ~apart);

    if (apart == 0 || (with_all != 0 && with_fewer == 0)) {
        trip->needs_all = sl_rotation_count(s->keepers & ~disks) < s->table->need;
        return;
    }
    trip->update_there = with_all != 0 ? with_fewer : trip->update_there & ~apart;
    trip->take &= is_full ? ~apart : UINT32_MAX;
    trip->store |= is_full ? apart & s->here : 0;
    trip->keep_apart = apart & ~trip->store;
}

static void add_trip(struct sl_rotation *r, const struct sl_rotation_trip *trip)
{
    r->take |= trip->take;
    r->store |= trip->store;
    r->update_there |= trip->update_there;
    r->keep_apart |= trip->keep_apart;
    r->needs_all |= trip->needs_all;
}

/* The routine takes 2k + 1 disks. With fewer, servers must stand in for some. If that is not enough
 * either, disks only leave: the rolls that exist come before the next backup. */
static void advise_trip(const struct disk_set *s, struct sl_rotation *r)
{
    const unsigned need = s->table->need, keepers = sl_rotation_count(s->keepers);
    const uint32_t disks = s->here | s->away;
    const uint32_t servers = sl_rotation_count(disks) > 2 * need ? 0 : s->keepers & ~disks;
    const bool can_swap = keepers > 2 * need || (servers != 0 && keepers > need + 1);
    const unsigned take_max = can_swap && keepers <= 2 * need ? keepers - need - 1 : need;
    uint32_t take = 0, bring = 0;

    for (unsigned count = 1; count <= take_max && !hold_every_roll(s, (s->away & ~bring) | take);
         count++) {
        take = pick_disks_to_take(s, count);
        bring = can_swap ? pick_disks_to_bring(s, (s->here & ~take) | servers, r) : 0;
    }
    if (take == 0 || (take & find_disks_to_wait_for(s, r)) != 0)
        return;
    /* The last disks do not leave the set to join the others. Those that a backup lacks come first,
     * and the next advice is an ordinary swap. */
    const uint32_t lacking = can_swap ? pick_disks_to_bring(s, s->here | servers, r) : 0;
    if (take == s->here && lacking != 0) {
        r->bring |= lacking;
        return;
    }
    if ((take & (r->update | r->fill)) != 0)
        bring = 0; /* The disk that is away may hold what this one has no room for. */
    struct sl_rotation_trip trip = { .take = take,
                                     .update_there = find_updates_at_safe_place(s, take, bring) };
    avoid_gathering(s, bring, false, &trip);
    add_trip(r, &trip);
    r->bring |= bring;
    const unsigned left = sl_rotation_count((s->keepers & ~take & ~s->away) | bring);
    r->disks_short = left > need ? 0 : need + 1 - left;
}

/* No disk of a full set returns to the set. Those that are away are updated where they are. */
static void advise_storing(const struct disk_set *s, struct sl_rotation *r)
{
    if (find_disks_to_wait_for(s, r) != 0)
        return;
    const bool needs_sources = (s->away & s->behind) != 0 ||
                               (s->behind != 0 && sl_rotation_count(s->away) < s->table->need);
    const uint32_t sources = needs_sources ? pick_disks_to_take(s, s->table->need) : 0;
    const uint32_t take = sources | (s->here & s->behind);
    struct sl_rotation_trip trip = { .take = take,
                                     .store = s->here & ~take,
                                     .update_there = s->behind };

    avoid_gathering(s, 0, true, &trip);
    add_trip(r, &trip);
}

void sl_rotation_advise(const struct sl_copy_table *table, unsigned set, bool is_full,
                        struct sl_rotation *rotation)
{
    struct disk_set s = describe_set(table, set);

    advise_updates_here(&s, rotation);
    if (is_full)
        advise_storing(&s, rotation);
    else
        advise_trip(&s, rotation);
}

void sl_rotation_advise_starting(const struct sl_copy_table *table, unsigned set,
                                 struct sl_rotation *rotation)
{
    const struct disk_set s = describe_set(table, set);

    rotation->bring |= pick_disks_to_bring(&s, s.here, rotation);
}

/* After a loss, no trip may be advised, but a backup still needs k + 1 disks. */
bool sl_rotation_brings_all(const struct sl_copy_table *table, const struct sl_rotation *rotation)
{
    struct disk_set s = describe_set(table, rotation->set);
    const uint32_t lost =
        sl_sets_members(table->keepers, table->keeper_count, s.number) & ~s.keepers;
    const uint32_t remote = table->remote & s.keepers;
    bool loses_copy = false;

    s.away |= s.here & (rotation->take | rotation->store);
    const uint32_t bring = rotation->bring != 0 || lost == 0
                               ? rotation->bring
                               : pick_disks_to_bring(&s, s.keepers & ~s.away, rotation);
    for (size_t i = 0; i < table->copies.row_count; i++) {
        const struct sl_copies_row *roll = &table->copies.rows[i];
        if (!is_relevant(&s, roll) || roll->abroad == SL_ABROAD_VERIFIED)
            continue;
        if (may_restore(&s, roll, (s.away & ~bring) | remote))
            return false;
        loses_copy |= may_restore(&s, roll, s.away | remote);
    }
    return loses_copy;
}

/* The new set needs the sockets, so a complete disk may be on set without being plugged in. */
struct sl_rotation_trip sl_rotation_advise_for_older_kit(const struct sl_copy_table *table,
                                                         const struct sl_rotation *rotation)
{
    const struct disk_set s = describe_set(table, rotation->set);
    uint32_t behind = 0, sources = 0;

    for (unsigned i = 0; i < rotation->disk_count; i++)
        behind |= rotation->disks[i].missing > 0 ? (s.here | s.away) & 1u << i : 0;
    for (unsigned step = 0; step < 2 * SL_KEEPERS_MAX && behind != 0; step++)
        if (sl_rotation_count(sources) < table->need)
            sources |=
                (step < SL_KEEPERS_MAX ? s.here : s.away) & ~behind & 1u << step % SL_KEEPERS_MAX;
    const uint32_t take = sources | (s.here & behind);
    struct sl_rotation_trip trip = { .take = take,
                                     .store = s.here & ~take,
                                     .update_there = behind };

    avoid_gathering(&s, 0, true, &trip);
    return trip;
}
