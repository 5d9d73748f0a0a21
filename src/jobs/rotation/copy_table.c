/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides where each card is, and where it would remain after a loss.
 */
#include "rotation/copy_table.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "rotation/internal.h"

void sl_copy_table_clear(struct sl_copy_table *table)
{
    free(SL_TAKE(table->copies.rows));
    table->copies.row_count = 0;
}

uint32_t sl_copy_table_keepers_of_set(const struct sl_copy_table *table, unsigned set)
{
    return sl_sets_members(table->keepers, table->keeper_count, set) & ~table->copies.keepers.gone;
}

uint32_t sl_copy_table_disks_of_set(const struct sl_copy_table *table, unsigned set)
{
    return sl_copy_table_keepers_of_set(table, set) & ~table->copies.keepers.servers;
}

/* ---- what a loss would leave ---- */

static enum sl_remains worse(enum sl_remains a, enum sl_remains b)
{
    return a < b ? a : b;
}

/* `left` has the keepers of the roll's set that the loss leaves, and `holders` those whose copies
 * count. */
static enum sl_remains find_at_keepers(const struct sl_copy_table *table,
                                       const struct sl_copies_row *row, uint32_t left,
                                       uint32_t holders)
{
    const struct sl_whereabouts *keepers = &table->copies.keepers;

    if (sl_rotation_count(left & holders & keepers->answering) >= table->need)
        return SL_REMAINS_REACHABLE;
    if (sl_rotation_count(left & holders & (keepers->answering | keepers->away)) >= table->need)
        return SL_REMAINS_AWAY;
    return sl_rotation_count(left & ~row->lacking) >= table->need ? SL_REMAINS_UNKNOWN
                                                                  : SL_REMAINS_NOWHERE;
}

static enum sl_remains add_copy_abroad(const struct sl_copies_row *row, enum sl_remains at_keepers)
{
    const enum sl_remains abroad = row->abroad == SL_ABROAD_VERIFIED ? SL_REMAINS_ABROAD
                                   : row->abroad == SL_ABROAD_COPIED ? SL_REMAINS_UNKNOWN
                                                                     : SL_REMAINS_NOWHERE;

    return abroad > at_keepers ? abroad : at_keepers;
}

enum sl_remains sl_copy_table_keepers_after_raid(const struct sl_copy_table *table,
                                                 const struct sl_copies_row *row)
{
    const uint32_t out_of_reach =
        (sl_copy_table_disks_of_set(table, row->set) & table->copies.keepers.away) |
        (sl_copy_table_keepers_of_set(table, row->set) & table->remote);

    return find_at_keepers(table, row, out_of_reach, row->verified);
}

static void evaluate_row(const struct sl_copy_table *table, struct sl_copies_row *row)
{
    const uint32_t members = sl_sets_members(table->keepers, table->keeper_count, row->set);
    const uint32_t left = members & ~table->copies.keepers.gone;

    row->lacking = members & (row->lacking | ~left);
    row->verified &= members & ~row->lacking;
    row->copied &= members & ~(row->lacking | row->verified);
    row->unknown = members & ~(row->lacking | row->verified | row->copied);

    row->now = add_copy_abroad(row, find_at_keepers(table, row, left, row->verified | row->copied));
    row->after_raid = add_copy_abroad(row, sl_copy_table_keepers_after_raid(table, row));
    row->after_dead_disk = row->now;
    for (size_t k = 0; k < table->keeper_count; k++) {
        const uint32_t others = left & ~(1u << k | table->same_disk[k]);
        row->after_dead_disk =
            worse(row->after_dead_disk,
                  add_copy_abroad(row, find_at_keepers(table, row, others, row->verified)));
    }
}

/* ---- joining proxy clips to their cards ---- */

struct card_number {
    char text[SL_ROLL_NUMBER_TEXT];
    size_t row;
};

static int compare_numbers(const void *a, const void *b)
{
    return strcmp(((const struct card_number *)a)->text, ((const struct card_number *)b)->text);
}

static sl_rc join_proxies(struct sl_copies *copies, struct sl_err *err)
{
    struct card_number *cards = calloc(copies->row_count + 1, sizeof *cards);
    size_t count = 0;

    if (cards == NULL)
        return sl_fail_memory(err);
    for (size_t i = 0; i < copies->row_count; i++) {
        copies->rows[i].next_proxy = SL_COPIES_NO_ROW;
        if (copies->rows[i].is_proxy)
            continue;
        memcpy(cards[count].text, copies->rows[i].number, sizeof cards->text);
        cards[count++].row = i;
    }
    qsort(cards, count, sizeof *cards, compare_numbers);
    for (size_t i = copies->row_count; i-- > 0;) {
        struct sl_copies_row *row = &copies->rows[i];
        struct card_number wanted = { 0 };
        memcpy(wanted.text, row->card, sizeof wanted.text);
        const struct card_number *card =
            row->is_proxy && row->card[0] != '\0'
                ? bsearch(&wanted, cards, count, sizeof wanted, compare_numbers)
                : NULL;
        if (card == NULL) {
            row->card[0] = '\0';
            continue;
        }
        row->next_proxy = copies->rows[card->row].next_proxy;
        copies->rows[card->row].next_proxy = i;
    }
    free(cards);
    return SL_OK;
}

/* ---- the whole table ---- */

/* An empty table must not promise more than the first card will get. */
static struct sl_copies_row imagine_first_card(const struct sl_copy_table *table, uint32_t lacking)
{
    const unsigned newest = sl_sets_newest(table->keepers, table->keeper_count);
    struct sl_copies_row row = { .set = 1, .verified = ~lacking, .lacking = lacking };

    while (row.set < newest && ((table->closed_sets >> row.set & 1) != 0 ||
                                sl_copy_table_disks_of_set(table, row.set) == 0))
        row.set++;
    evaluate_row(table, &row);
    return row;
}

sl_rc sl_copy_table_evaluate(struct sl_copy_table *table, struct sl_err *err)
{
    struct sl_copies *copies = &table->copies;
    bool has_cards = false;

    SL_TRY(join_proxies(copies, err));
    copies->after_raid = copies->after_dead_disk = SL_REMAINS_REACHABLE;
    for (size_t i = 0; i < copies->row_count; i++) {
        struct sl_copies_row *row = &copies->rows[i];
        evaluate_row(table, row);
        if (row->is_proxy)
            continue;
        has_cards = true;
        copies->after_raid = worse(copies->after_raid, row->after_raid);
        copies->after_dead_disk = worse(copies->after_dead_disk, row->after_dead_disk);
    }
    if (!has_cards) {
        const uint32_t absent_disks = copies->keepers.away & ~copies->keepers.servers;
        copies->after_raid = imagine_first_card(table, absent_disks).after_raid;
        copies->after_dead_disk = imagine_first_card(table, 0).after_dead_disk;
    }
    return SL_OK;
}
