/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes what the disks hold, and which to carry, as JSON.
 */
#include "cli/rotation_output.h"

static void write_disk(struct sl_json_writer *writer, const struct sl_rotation_disk *disk)
{
    static const char *const places[] = {
        [SL_DISK_CONNECTED] = "connected", [SL_DISK_ELSEWHERE] = "elsewhere",
        [SL_DISK_STORED] = "stored",       [SL_DISK_SPARE] = "spare",
        [SL_DISK_LOST] = "lost",           [SL_DISK_SERVER] = "server",
    };

    sl_json_begin_object(writer, NULL);
    sl_cli_json_message(writer, "name", disk->name);
    sl_json_put_u64(writer, "set", disk->set);
    sl_json_put_string(writer, "place", places[disk->location]);
    sl_json_put_u64(writer, "verified", disk->verified);
    sl_json_put_u64(writer, "copied", disk->copied);
    sl_json_put_u64(writer, "lacks", disk->missing);
    sl_json_put_u64(writer, "unknown", disk->unknown);
    sl_json_put_i64(writer, "seen_at", disk->seen_at);
    sl_json_put_i64(writer, "verified_at", disk->verified_at);
    sl_json_begin_object(writer, "cards");
    sl_json_put_u64(writer, "verified", disk->cards.verified);
    sl_json_put_u64(writer, "copied", disk->cards.copied);
    sl_json_put_u64(writer, "lacks", disk->cards.missing);
    sl_json_put_u64(writer, "unknown", disk->cards.unknown);
    sl_json_put_u64(writer, "behind", disk->cards.behind);
    sl_json_end(writer);
    sl_json_end(writer);
}

static void write_rolls(struct sl_json_writer *writer, const char *key,
                        const struct sl_rotation_rolls *rolls)
{
    sl_json_begin_object(writer, key);
    sl_json_put_u64(writer, "count", rolls->count);
    sl_json_begin_array(writer, "numbers");
    for (unsigned i = 0; i < rolls->count && i < SL_ROTATION_NUMBERS_MAX; i++)
        sl_cli_json_message(writer, NULL, rolls->numbers[i]);
    sl_json_end(writer);
    sl_json_end(writer);
}

static void write_names(struct sl_json_writer *writer, const char *key, const struct sl_rotation *r,
                        uint32_t disks)
{
    sl_json_begin_array(writer, key);
    for (unsigned i = 0; i < r->disk_count; i++)
        if ((disks >> i & 1) != 0)
            sl_cli_json_message(writer, NULL, r->disks[i].name);
    sl_json_end(writer);
}

void sl_cli_json_rotation(struct sl_json_writer *writer, const struct sl_rotation *r)
{
    if (r->disk_count == 0)
        return;
    sl_json_begin_object(writer, "rotation");
    sl_json_put_bool(writer, "own_rolls_only", r->own_rolls_only);
    sl_json_put_bool(writer, "incomplete", r->incomplete);
    sl_json_put_u64(writer, "rolls", r->rolls);
    sl_json_put_u64(writer, "set", r->set);
    sl_json_put_u64(writer, "next_set", r->next_set);
    sl_json_put_i64(writer, "cards_left", r->cards_left);
    sl_json_put_bool(writer, "few_cards_left",
                     r->cards_left >= 0 && r->cards_left <= SL_ROTATION_FEW_CARDS);
    sl_json_begin_array(writer, "disks");
    for (unsigned i = 0; i < r->disk_count; i++)
        write_disk(writer, &r->disks[i]);
    sl_json_end(writer);
    write_rolls(writer, "at_risk", &r->at_risk);
    write_rolls(writer, "uncertain", &r->uncertain);
    sl_json_begin_object(writer, "cards");
    sl_json_put_u64(writer, "count", r->cards);
    write_rolls(writer, "at_risk", &r->cards_at_risk);
    write_rolls(writer, "uncertain", &r->cards_uncertain);
    sl_json_end(writer);
    write_names(writer, "update", r, r->update);
    write_names(writer, "fill", r, r->fill);
    write_names(writer, "blocked", r, r->blocked);
    write_names(writer, "take", r, r->take);
    write_names(writer, "store", r, r->store);
    write_names(writer, "update_there", r, r->update_there);
    write_names(writer, "keep_apart", r, r->keep_apart);
    sl_json_put_bool(writer, "needs_all", r->needs_all);
    write_names(writer, "bring", r, r->bring);
    sl_json_put_bool(writer, "brings_all", r->brings_all);
    sl_json_put_u64(writer, "disks_short", r->disks_short);
    sl_json_begin_object(writer, "if_full");
    write_names(writer, "take", r, r->if_full.take);
    write_names(writer, "store", r, r->if_full.store);
    write_names(writer, "update_there", r, r->if_full.update_there);
    write_names(writer, "keep_apart", r, r->if_full.keep_apart);
    sl_json_put_bool(writer, "needs_all", r->if_full.needs_all);
    sl_json_end(writer);
    sl_json_end(writer);
}
