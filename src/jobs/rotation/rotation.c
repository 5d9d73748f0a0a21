/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Counts what each disk holds, what a raid here would take, and how many cards still fit.
 */
#include <stdio.h>
#include <string.h>

#include "base/limits.h"
#include "format/part.h"
#include "rotation/internal.h"

/* The largest of this many recent cards stands for the next ones, because a sound card or a short
 * take would promise too much room. */
#define RECENT_CARDS       10u
/* For both rolls' other entries. A card that does not fit is refused in time, but its proxy clips
 * would fail only after the verdict. */
#define PROXY_MARGIN_BYTES (UINT64_C(1) << 20)

static void add_if_at_risk(const struct sl_copies_row *row, enum sl_remains remains,
                           struct sl_rotation_rolls *at_risk, struct sl_rotation_rolls *uncertain)
{
    struct sl_rotation_rolls *list = remains == SL_REMAINS_NOWHERE ? at_risk : uncertain;

    if (remains > SL_REMAINS_UNKNOWN)
        return;
    if (list->count < SL_ROTATION_NUMBERS_MAX)
        memcpy(list->numbers[list->count], row->number, SL_ROLL_NUMBER_TEXT);
    list->count++;
}

static void count_roll(const struct sl_copy_table *table, const struct sl_copies_row *row,
                       struct sl_rotation *r)
{
    const uint32_t lacking = row->lacking & ~table->copies.keepers.gone;

    for (size_t i = 0; i < table->keeper_count; i++) {
        r->disks[i].verified += row->verified >> i & 1;
        r->disks[i].copied += row->copied >> i & 1;
        r->disks[i].missing += lacking >> i & 1;
        r->disks[i].unknown += row->unknown >> i & 1;
    }
    add_if_at_risk(row, sl_copy_table_keepers_after_raid(table, row), &r->at_risk, &r->uncertain);
}

static void count_card(const struct sl_copy_table *table, const struct sl_copies_row *card,
                       struct sl_rotation *r)
{
    const struct sl_copies_row *rows = table->copies.rows;
    const uint32_t counted = ~table->copies.keepers.gone;
    uint32_t behind = card->lacking;

    for (size_t i = card->next_proxy; i != SL_COPIES_NO_ROW; i = rows[i].next_proxy)
        behind |= rows[i].lacking;
    for (size_t i = 0; i < table->keeper_count; i++) {
        struct sl_rotation_cards *cards = &r->disks[i].cards;
        cards->verified += card->verified >> i & 1;
        cards->copied += card->copied >> i & 1;
        cards->missing += (card->lacking & counted) >> i & 1;
        cards->unknown += card->unknown >> i & 1;
        cards->behind += (behind & counted) >> i & 1;
    }
    r->cards++;
    add_if_at_risk(card, card->after_raid, &r->cards_at_risk, &r->cards_uncertain);
}

static void count_rows(const struct sl_copy_table *table, struct sl_rotation *r)
{
    for (size_t i = 0; i < table->copies.row_count; i++) {
        count_roll(table, &table->copies.rows[i], r);
        if (!table->copies.rows[i].is_proxy)
            count_card(table, &table->copies.rows[i], r);
    }
    /* The disk may lack only proxy clips whose card is not known. */
    for (size_t i = 0; i < table->keeper_count; i++)
        if (r->disks[i].missing > 0 && r->disks[i].cards.behind == 0)
            r->disks[i].cards.behind = 1;
}

/* Returns the space that the next card may take at each keeper, with its proxy clips. */
static uint64_t estimate_card_bytes(const struct sl_copy_table *table)
{
    uint64_t card = 0, proxies = 0;

    for (size_t i = table->copies.row_count, cards = 0; i > 0 && cards < RECENT_CARDS; i--) {
        const struct sl_copies_row *roll = &table->copies.rows[i - 1];
        uint64_t *largest = roll->is_proxy ? &proxies : &card;
        *largest = roll->bytes_each > *largest ? roll->bytes_each : *largest;
        cards += roll->is_proxy ? 0 : 1;
    }
    return card + (proxies > 0 ? proxies + PROXY_MARGIN_BYTES : 0);
}

uint64_t sl_rotation_missing_bytes(const struct sl_copy_table *table, unsigned set, size_t keeper)
{
    uint64_t bytes = 0;

    for (size_t i = 0; i < table->copies.row_count; i++)
        if (table->copies.rows[i].set == set && (table->copies.rows[i].lacking >> keeper & 1) != 0)
            bytes += table->copies.rows[i].bytes_each;
    return bytes;
}

/* SHOOT-10: the count allows for one killed offload, which abandons the shards of a long part. The
 * last card needs no such margin, because 0 means that the disks are full. */
static uint64_t count_cards_in(uint64_t space, uint64_t card)
{
    const uint64_t first_part = (uint64_t)SL_PART_FIRST_PACKS_MAX * SL_SHARD_BYTES;
    const uint64_t long_part = (uint64_t)SL_PART_PACKS_MAX * SL_SHARD_BYTES;
    const uint64_t rest = card > first_part ? card - first_part : 0;
    const uint64_t abandoned = rest < long_part ? rest : long_part;

    return space < card + abandoned ? space / card : (space - abandoned) / card;
}

/* Every disk of a set gets every roll, so the fullest decides, once it has been updated. */
static int64_t count_cards_left(const struct sl_copy_table *table, unsigned set)
{
    const uint32_t here = sl_copy_table_disks_of_set(table, set) & table->copies.keepers.here;
    const uint64_t card = estimate_card_bytes(table);
    uint64_t smallest = UINT64_MAX;

    for (size_t k = 0; k < table->keeper_count; k++) {
        uint64_t space = table->free_bytes[k];
        if ((here >> k & 1) == 0 || space == UINT64_MAX)
            continue;
        const uint64_t missing = sl_rotation_missing_bytes(table, set, k);
        space -= missing < space ? missing : space;
        smallest = space < smallest ? space : smallest;
    }
    return card == 0 || smallest == UINT64_MAX ? -1 : (int64_t)count_cards_in(smallest, card);
}

/* Returns the oldest set after `set` that has disks and is not closed, or 0. */
static unsigned find_next_set(const struct sl_copy_table *table, unsigned set)
{
    while (++set <= SL_SETS_MAX)
        if ((table->closed_sets >> set & 1) == 0 && sl_copy_table_disks_of_set(table, set) != 0)
            return set;
    return 0;
}

static bool is_set_connected(const struct sl_copy_table *table, unsigned set)
{
    return (sl_copy_table_disks_of_set(table, set) & table->copies.keepers.here) != 0;
}

/* That is the newest set with a roll, unless the crew has plainly moved on to a later one. */
static unsigned find_set_in_use(const struct sl_copy_table *table)
{
    unsigned set = 1;

    for (size_t i = 0; i < table->copies.row_count; i++)
        set = table->copies.rows[i].set > set ? table->copies.rows[i].set : set;
    for (unsigned next = find_next_set(table, set); next != 0; next = find_next_set(table, next)) {
        const bool takes_cards = is_set_connected(table, set) && count_cards_left(table, set) != 0;
        if ((table->closed_sets >> set & 1) != 0 || (!takes_cards && is_set_connected(table, next)))
            set = next;
    }
    return set;
}

static enum sl_disk_location find_place(const struct sl_copy_table *table, size_t i,
                                        unsigned set_in_use)
{
    const unsigned set = sl_sets_number_of(&table->keepers[i]);

    if ((table->copies.keepers.gone >> i & 1) != 0)
        return SL_DISK_LOST;
    if ((table->copies.keepers.servers >> i & 1) != 0)
        return SL_DISK_SERVER;
    if ((table->copies.keepers.here >> i & 1) != 0)
        return SL_DISK_CONNECTED;
    if (set == set_in_use)
        return SL_DISK_ELSEWHERE;
    return set < set_in_use ? SL_DISK_STORED : SL_DISK_SPARE;
}

void sl_rotation_evaluate(const struct sl_copy_table *table, struct sl_rotation *ret)
{
    const unsigned in_use = find_set_in_use(table);
    /* An old kit does not know the set that has taken its place. */
    const bool is_closed = (table->closed_sets >> in_use & 1) != 0;

    *ret = (struct sl_rotation){ .disk_count = (unsigned)table->keeper_count,
                                 .own_rolls_only = table->own_rolls_only,
                                 .incomplete = table->incomplete,
                                 .rolls = (unsigned)table->copies.row_count,
                                 .set = in_use,
                                 .cards_left = is_closed ? -1 : count_cards_left(table, in_use),
                                 .next_set = find_next_set(table, in_use),
                                 .blank = table->copies.keepers.blank };
    for (size_t i = 0; i < table->keeper_count; i++) {
        ret->disks[i] = (struct sl_rotation_disk){ .set = sl_sets_number_of(&table->keepers[i]),
                                                   .location = find_place(table, i, in_use),
                                                   .seen_at = table->seen_at[i],
                                                   .verified_at = table->verified_at[i] };
        (void)snprintf(ret->disks[i].name, sizeof ret->disks[i].name, "%s",
                       table->keepers[i].alias);
    }
    count_rows(table, ret);

    const bool changes_set = ret->cards_left == 0 && ret->next_set != 0;
    for (unsigned set = 1; set <= in_use; set++)
        sl_rotation_advise(table, set, set < in_use || changes_set || is_closed, ret);
    if (changes_set)
        sl_rotation_advise_starting(table, ret->next_set, ret);
    ret->brings_all = sl_rotation_brings_all(table, ret);
    ret->if_full = sl_rotation_advise_for_older_kit(table, ret);
}
