/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes each card against each keeper and the copy abroad, and sums that up in a headline.
 */
#include "cli/status_copies.h"

#include <stdio.h>
#include <string.h>

#include "cli/rotation_output.h"

#define CARDS_NAMED_MAX 6u

static const char *const REMAINS[] = {
    [SL_REMAINS_NOWHERE] = "nowhere",     [SL_REMAINS_UNKNOWN] = "unknown",
    [SL_REMAINS_ABROAD] = "abroad",       [SL_REMAINS_AWAY] = "away",
    [SL_REMAINS_REACHABLE] = "reachable",
};

static void write_keeper(struct sl_json_writer *writer, const struct sl_status_disks *disks,
                         unsigned i)
{
    const struct sl_whereabouts *keepers = &disks->copies.keepers;

    sl_json_begin_object(writer, NULL);
    sl_cli_json_message(writer, "name", disks->rotation.disks[i].name);
    sl_json_put_u64(writer, "set", disks->rotation.disks[i].set);
    sl_json_put_bool(writer, "server", (keepers->servers >> i & 1) != 0);
    sl_json_put_string(writer, "place",
                       (keepers->gone >> i & 1) != 0   ? "gone"
                       : (keepers->here >> i & 1) != 0 ? "here"
                                                       : "away");
    sl_json_put_bool(writer, "blank", (keepers->blank >> i & 1) != 0);
    sl_json_end(writer);
}

static void write_cells(struct sl_json_writer *writer, const struct sl_copies_row *row,
                        unsigned keeper_count)
{
    static const char *const ABROAD[] = { [SL_ABROAD_UNKNOWN] = "unknown",
                                          [SL_ABROAD_MISSING] = "missing",
                                          [SL_ABROAD_COPIED] = "copied",
                                          [SL_ABROAD_VERIFIED] = "verified" };

    sl_json_put_string(writer, "number", row->number);
    sl_json_put_u64(writer, "set", row->set);
    sl_json_begin_array(writer, "copies");
    for (unsigned i = 0; i < keeper_count; i++)
        sl_json_put_string(writer, NULL,
                           (row->verified >> i & 1) != 0  ? "verified"
                           : (row->copied >> i & 1) != 0  ? "copied"
                           : (row->lacking >> i & 1) != 0 ? "missing"
                           : (row->unknown >> i & 1) != 0 ? "unknown"
                                                          : "other-set");
    sl_json_end(writer);
    sl_json_put_string(writer, "abroad", ABROAD[row->abroad]);
}

static void write_proxies(struct sl_json_writer *writer, const struct sl_copies_row *row,
                          unsigned keeper_count)
{
    sl_json_begin_object(writer, NULL);
    write_cells(writer, row, keeper_count);
    sl_json_end(writer);
}

static void write_card(struct sl_json_writer *writer, const struct sl_status *status,
                       const struct sl_status_rolls *rolls, const struct sl_copies_row *card)
{
    const struct sl_copies_row *rows = sl_status_get_disks(rolls)->copies.rows;
    struct sl_status_roll roll;

    sl_json_begin_object(writer, NULL);
    write_cells(writer, card, status->keeper_count);
    /* A failure to read the journal's tables recurs in "rolls", and fails the command there. */
    if (card->roll != SL_COPIES_NO_ROW &&
        sl_status_roll_at(rolls, card->roll, &roll, NULL) == SL_OK && roll.readable)
        sl_cli_json_name(writer, "name", "name64", roll.roll);
    sl_json_put_i64(writer, "time", card->time);
    sl_json_put_string(writer, "now", REMAINS[card->now]);
    sl_json_put_string(writer, "after_raid", REMAINS[card->after_raid]);
    sl_json_put_string(writer, "after_dead_disk", REMAINS[card->after_dead_disk]);
    sl_json_begin_array(writer, "proxies");
    for (size_t i = card->next_proxy; i != SL_COPIES_NO_ROW; i = rows[i].next_proxy)
        write_proxies(writer, &rows[i], status->keeper_count);
    sl_json_end(writer);
    sl_json_end(writer);
}

void sl_status_copies_json(struct sl_json_writer *writer, const struct sl_status *status,
                           const struct sl_status_rolls *rolls)
{
    const struct sl_status_disks *disks = sl_status_get_disks(rolls);
    const struct sl_copies *copies = &disks->copies;

    sl_json_begin_array(writer, "keepers");
    for (unsigned i = 0; i < status->keeper_count; i++)
        write_keeper(writer, disks, i);
    sl_json_end(writer);
    sl_json_begin_array(writer, "cards");
    for (size_t i = 0; i < copies->row_count; i++)
        if (!copies->rows[i].is_proxy)
            write_card(writer, status, rolls, &copies->rows[i]);
    sl_json_end(writer);
    sl_json_begin_array(writer, "other_proxies");
    for (size_t i = 0; i < copies->row_count; i++)
        if (copies->rows[i].is_proxy && copies->rows[i].card[0] == '\0')
            write_proxies(writer, &copies->rows[i], status->keeper_count);
    sl_json_end(writer);
    sl_json_put_string(writer, "after_raid", REMAINS[copies->after_raid]);
    sl_json_put_string(writer, "after_dead_disk", REMAINS[copies->after_dead_disk]);
    sl_json_put_bool(writer, "own_cards_only", disks->rotation.own_rolls_only);
    sl_json_put_bool(writer, "incomplete", disks->rotation.incomplete);
}

struct card_names {
    char text[(CARDS_NAMED_MAX + 1) * (sizeof(struct sl_cli_safe_text) + 2)];
};

/* A kit knows only the numbers of its rolls (P1). */
static struct card_names name_cards(const struct sl_status_rolls *rolls, enum sl_remains after_raid)
{
    const struct sl_copies *copies = &sl_status_get_disks(rolls)->copies;
    struct card_names names = { "" };

    for (size_t i = 0, count = 0; i < copies->row_count && count <= CARDS_NAMED_MAX; i++) {
        const struct sl_copies_row *card = &copies->rows[i];
        const size_t used = strlen(names.text);
        struct sl_status_roll roll;
        if (card->is_proxy || card->after_raid != after_raid)
            continue;
        const bool has_name = card->roll != SL_COPIES_NO_ROW &&
                              sl_status_roll_at(rolls, card->roll, &roll, NULL) == SL_OK &&
                              roll.readable;
        (void)snprintf(names.text + used, sizeof names.text - used, "%s%s", used > 0 ? ", " : "",
                       count++ == CARDS_NAMED_MAX
                           ? "..."
                           : sl_cli_escape(has_name ? roll.roll : card->number).text);
    }
    return names;
}

void sl_status_copies_print_headline(struct sl_cli_out *o, const struct sl_status_rolls *rolls)
{
    sl_cli_print_rotation_headline(o, &sl_status_get_disks(rolls)->rotation,
                                   name_cards(rolls, SL_REMAINS_NOWHERE).text,
                                   name_cards(rolls, SL_REMAINS_UNKNOWN).text);
}
