/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Counts what each disk holds, what a raid here would take, and how many cards still fit.
 */
#include <stdio.h>
#include <string.h>

#include "keeper/keeper.h"
#include "rotation/internal.h"

/* The largest of this many recent cards stands for the next ones, because a sound card or a short
 * take would promise too much room. */
#define RECENT_CARDS       10u
/* For both rolls' other entries. A card that does not fit is refused in time, but its proxy clips
 * would fail only after the verdict. */
#define PROXY_MARGIN_BYTES (UINT64_C(1) << 20)

uint32_t sl_rotation_keepers_of_set(const struct sl_rotation_facts *facts, unsigned set)
{
    return sl_sets_members(facts->keepers, facts->keeper_count, set) & ~facts->lost;
}

uint32_t sl_rotation_disks_of_set(const struct sl_rotation_facts *facts, unsigned set)
{
    uint32_t disks = sl_rotation_keepers_of_set(facts, set);

    for (size_t i = 0; i < facts->keeper_count; i++)
        if (sl_keeper_is_server_url(facts->keepers[i].url))
            disks &= ~(1u << i);
    return disks;
}

enum sl_survival sl_rotation_roll_survives(const struct sl_rotation_facts *facts,
                                           const struct sl_rotation_roll *roll)
{
    const uint32_t out_of_reach = (sl_rotation_disks_of_set(facts, roll->set) & ~facts->connected) |
                                  (sl_rotation_keepers_of_set(facts, roll->set) & facts->remote);

    if (sl_rotation_count(out_of_reach & ~roll->lacking) < facts->need)
        return SL_SURVIVES_NO;
    return sl_rotation_count(out_of_reach & roll->verified) >= facts->need ? SL_SURVIVES_YES
                                                                           : SL_SURVIVES_UNKNOWN;
}

static void add_roll_number(struct sl_rotation_rolls *list, const char *number)
{
    if (list->count < SL_ROTATION_NUMBERS_MAX)
        memcpy(list->numbers[list->count], number, SL_ROLL_NUMBER_TEXT);
    list->count++;
}

static void count_roll(const struct sl_rotation_facts *facts, const struct sl_rotation_roll *roll,
                       struct sl_rotation *r)
{
    const uint32_t keepers = sl_rotation_keepers_of_set(facts, roll->set);
    const enum sl_survival survival = sl_rotation_roll_survives(facts, roll);

    for (size_t i = 0; i < facts->keeper_count; i++) {
        if ((keepers >> i & 1) == 0)
            continue;
        if ((roll->lacking >> i & 1) != 0)
            r->disks[i].lacks++;
        else if ((roll->verified >> i & 1) != 0)
            r->disks[i].verified++;
        else if ((roll->copied >> i & 1) != 0)
            r->disks[i].copied++;
        else
            r->disks[i].unknown++;
    }
    if (survival != SL_SURVIVES_YES)
        add_roll_number(survival == SL_SURVIVES_NO ? &r->at_risk : &r->uncertain, roll->number);
}

/* Returns the space that the next card may take at each keeper, with its proxy clips. */
static uint64_t estimate_card_bytes(const struct sl_rotation_facts *facts)
{
    uint64_t card = 0, proxies = 0;

    for (size_t i = facts->roll_count, cards = 0; i > 0 && cards < RECENT_CARDS; i--) {
        const struct sl_rotation_roll *roll = &facts->rolls[i - 1];
        uint64_t *largest = roll->is_proxy ? &proxies : &card;
        *largest = roll->bytes_each > *largest ? roll->bytes_each : *largest;
        cards += roll->is_proxy ? 0 : 1;
    }
    return card + (proxies > 0 ? proxies + PROXY_MARGIN_BYTES : 0);
}

uint64_t sl_rotation_missing_bytes(const struct sl_rotation_facts *facts, unsigned set,
                                   size_t keeper)
{
    uint64_t bytes = 0;

    for (size_t i = 0; i < facts->roll_count; i++)
        if (facts->rolls[i].set == set && (facts->rolls[i].lacking >> keeper & 1) != 0)
            bytes += facts->rolls[i].bytes_each;
    return bytes;
}

/* Every disk of a set gets every roll, so the fullest decides, once it has been updated. */
static int64_t count_cards_left(const struct sl_rotation_facts *facts, unsigned set)
{
    const uint32_t here = sl_rotation_disks_of_set(facts, set) & facts->connected;
    const uint64_t card = estimate_card_bytes(facts);
    uint64_t smallest = UINT64_MAX;

    for (size_t k = 0; k < facts->keeper_count; k++) {
        uint64_t space = facts->free_bytes[k];
        if ((here >> k & 1) == 0 || space == UINT64_MAX)
            continue;
        const uint64_t missing = sl_rotation_missing_bytes(facts, set, k);
        space -= missing < space ? missing : space;
        smallest = space < smallest ? space : smallest;
    }
    return card == 0 || smallest == UINT64_MAX ? -1 : (int64_t)(smallest / card);
}

/* Returns the oldest set after `set` that has disks and is not closed, or 0. */
static unsigned find_next_set(const struct sl_rotation_facts *facts, unsigned set)
{
    while (++set <= SL_SETS_MAX)
        if ((facts->closed_sets >> set & 1) == 0 && sl_rotation_disks_of_set(facts, set) != 0)
            return set;
    return 0;
}

static bool is_set_connected(const struct sl_rotation_facts *facts, unsigned set)
{
    return (sl_rotation_disks_of_set(facts, set) & facts->connected) != 0;
}

/* That is the newest set with a roll, unless the crew has plainly moved on to a later one. */
static unsigned find_set_in_use(const struct sl_rotation_facts *facts)
{
    unsigned set = 1;

    for (size_t i = 0; i < facts->roll_count; i++)
        set = facts->rolls[i].set > set ? facts->rolls[i].set : set;
    for (unsigned next = find_next_set(facts, set); next != 0; next = find_next_set(facts, next)) {
        const bool takes_cards = is_set_connected(facts, set) && count_cards_left(facts, set) != 0;
        if ((facts->closed_sets >> set & 1) != 0 || (!takes_cards && is_set_connected(facts, next)))
            set = next;
    }
    return set;
}

static enum sl_disk_place find_place(const struct sl_rotation_facts *facts, size_t i,
                                     unsigned set_in_use)
{
    const unsigned set = sl_sets_number_of(&facts->keepers[i]);

    if ((facts->lost >> i & 1) != 0)
        return SL_DISK_LOST;
    if (sl_keeper_is_server_url(facts->keepers[i].url))
        return SL_DISK_SERVER;
    if ((facts->connected >> i & 1) != 0)
        return SL_DISK_CONNECTED;
    if (set == set_in_use)
        return SL_DISK_ELSEWHERE;
    return set < set_in_use ? SL_DISK_STORED : SL_DISK_SPARE;
}

void sl_rotation_evaluate(const struct sl_rotation_facts *facts, struct sl_rotation *ret)
{
    const unsigned in_use = find_set_in_use(facts);

    *ret = (struct sl_rotation){ .disk_count = (unsigned)facts->keeper_count,
                                 .own_rolls_only = facts->own_rolls_only,
                                 .incomplete = facts->incomplete,
                                 .rolls = (unsigned)facts->roll_count,
                                 .set = in_use,
                                 .cards_left = count_cards_left(facts, in_use),
                                 .next_set = find_next_set(facts, in_use) };
    for (size_t i = 0; i < facts->keeper_count; i++) {
        ret->disks[i] = (struct sl_rotation_disk){ .set = sl_sets_number_of(&facts->keepers[i]),
                                                   .place = find_place(facts, i, in_use),
                                                   .seen_at = facts->seen_at[i],
                                                   .verified_at = facts->verified_at[i] };
        (void)snprintf(ret->disks[i].name, sizeof ret->disks[i].name, "%s",
                       facts->keepers[i].alias);
    }
    for (size_t i = 0; i < facts->roll_count; i++)
        count_roll(facts, &facts->rolls[i], ret);

    const bool changes_set = ret->cards_left == 0 && ret->next_set != 0;
    for (unsigned set = 1; set <= in_use; set++)
        sl_rotation_advise(facts, set, set < in_use || changes_set, ret);
    if (changes_set)
        sl_rotation_advise_starting(facts, ret->next_set, ret);
}
