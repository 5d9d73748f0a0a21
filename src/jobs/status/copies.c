/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fills the table of copies, and derives the rotation and the raids from it, so that they cannot
 * contradict each other (AWAY-8).
 */
#include "status/copies.h"

#include <stdlib.h>
#include <string.h>

#include "journal/missing_parts.h"
#include "keeper/room.h"
#include "keepers/raids.h"
#include "packing/roll_state.h"
#include "packing/source_journal.h"
#include "rotation/rotation.h"
#include "select/proxies.h"
#include "update/update.h"

/* ---- what every table gets ---- */

static enum sl_abroad find_copy_abroad(const struct sl_parcel_record *parcels, const char *number)
{
    if (parcels == NULL)
        return SL_ABROAD_UNKNOWN;
    const enum sl_parcels_state state = sl_packing_roll_state(parcels, number);
    if (state == SL_PARCELS_ARRIVED)
        return sl_packing_is_confirmed(parcels, number) ? SL_ABROAD_VERIFIED : SL_ABROAD_COPIED;
    return state == SL_PARCELS_PACKED ? SL_ABROAD_UNKNOWN : SL_ABROAD_MISSING;
}

static void note_shared_disks(struct sl_copy_table *table, const struct sl_status *status)
{
    for (unsigned i = 0; i < status->raid_count; i++)
        for (size_t k = 0; k < table->keeper_count; k++)
            if (strcmp(status->raids[i].what, "device") == 0 &&
                (status->raids[i].keepers >> k & 1) != 0)
                table->same_disk[k] |= status->raids[i].keepers;
}

static sl_rc evaluate_table(struct sl_holdings *h, const struct sl_vault *v,
                            const struct sl_parcel_record *parcels, const struct sl_status *status,
                            struct sl_err *err)
{
    struct sl_copies *copies = &h->table.copies;

    for (size_t i = 0; i < copies->row_count; i++)
        copies->rows[i].abroad = find_copy_abroad(parcels, copies->rows[i].number);
    h->table.abroad = parcels != NULL ? sl_standing_all_keepers(&parcels->messages, v) : 0;
    note_shared_disks(&h->table, status);
    SL_TRY(sl_copy_table_evaluate(&h->table, err));
    sl_rotation_evaluate(&h->table, &h->disks.rotation);
    h->disks.copies = *copies;
    return SL_OK;
}

/* ---- a member's table ---- */

/* A damaged copy is lacking. Nothing is known of a keeper that fails or lies. */
static struct sl_copies_row make_row(const struct sl_holdings *h, const struct sl_survey *survey,
                                     const struct sl_status *status, size_t roll_index)
{
    const struct sl_roll roll = sl_journal_roll_at(survey->journal, roll_index);
    const struct sl_held_roll held = sl_holdings_roll_at(h, roll_index);
    const uint32_t members = held.at.members & ~h->table.copies.keepers.gone,
                   damaged = sl_table_get_number(&survey->distrusted, roll_index);
    const uint32_t counted = (status->here | h->disks.unplugged) & members & ~damaged;
    struct sl_copies_row row = { .roll = roll_index,
                                 .verified = held.at.verified & counted,
                                 .copied = held.at.copied & counted,
                                 .lacking = (held.at.lacking | damaged) & members,
                                 .updatable = held.at.lacking & held.updatable,
                                 .set = held.at.set,
                                 .time = roll.claimed_time,
                                 .bytes_each = roll.packs * SL_SHARD_BYTES +
                                               roll.part_count * (uint64_t)SL_STORED_ENTRY_BYTES,
                                 .is_proxy =
                                     held.card[0] != '\0' || sl_source_holds_proxy_clips(&roll) };

    row.unknown = members & ~(row.verified | row.copied | row.lacking);
    memcpy(row.number, roll.number, sizeof row.number);
    memcpy(row.card, held.card, sizeof row.card);
    return row;
}

/* Rolls are sorted by name, so the card is among the neighbours that begin with its name. Of
 * several cards with one name, the nearest in time is theirs. */
static void find_card_by_name(const struct sl_journal *j, struct sl_copies_row *row)
{
    const struct sl_roll proxies = sl_journal_roll_at(j, row->roll);
    char name[SL_ROLL_NAME_TEXT];
    uint64_t best = UINT64_MAX;

    sl_proxies_original_roll_name(proxies.name, name);
    const size_t len = strcspn(name, "~"), count = sl_journal_trusted_roll_count(j);
    size_t first = row->roll;
    while (first > 0 && strncmp(sl_journal_roll_at(j, first - 1).name, name, len) == 0)
        first--;
    for (size_t i = first; i < count && proxies.locker >= 0; i++) {
        const struct sl_roll card = sl_journal_roll_at(j, i);
        if (strncmp(card.name, name, len) != 0)
            break;
        const uint64_t a = (uint64_t)card.claimed_time, b = (uint64_t)proxies.claimed_time;
        const uint64_t apart = card.claimed_time > proxies.claimed_time ? a - b : b - a;
        if (sl_proxies_belong_to_roll(&proxies, &card) && apart <= best) {
            best = apart;
            memcpy(row->card, card.number, sizeof row->card);
        }
    }
}

struct sl_roll_holders sl_copies_describe_roll(const struct sl_holdings *h,
                                               const struct sl_survey *survey,
                                               const struct sl_status *status, size_t roll_index)
{
    const struct sl_copies_row row = make_row(h, survey, status, roll_index);
    const enum sl_remains remains = sl_copy_table_keepers_after_raid(&h->table, &row);

    return (struct sl_roll_holders){ .set = row.set,
                                     .verified = row.verified,
                                     .copied = row.copied,
                                     .lacking = row.lacking,
                                     .unknown = row.unknown,
                                     .raid = remains == SL_REMAINS_NOWHERE   ? SL_RAID_DESTROYS
                                             : remains == SL_REMAINS_UNKNOWN ? SL_RAID_UNKNOWN
                                                                             : SL_RAID_SURVIVED };
}

static void describe_keepers(struct sl_copy_table *table, const struct sl_journal *j,
                             const struct sl_status *status)
{
    table->keepers = j->vault->keepers;
    table->keeper_count = j->keeper_count;
    table->need = j->vault->need;
    table->closed_sets = j->vault->full_sets;
    table->incomplete |= status->missing_entries > sl_findings_given_up_entry_count(j->findings);
    for (size_t k = 0; k < j->keeper_count; k++) {
        const bool is_disk = (table->copies.keepers.servers >> k & 1) == 0;
        table->remote |= sl_keepers_can_machine_erase(j->vault, k, &status->lines[k]) ? 0 : 1u << k;
        table->free_bytes[k] = is_disk && !status->lines[k].unreachable
                                   ? sl_room_for_footage(j->os, j->keepers[k].handle)
                                   : SL_ROOM_UNKNOWN;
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
        if (sl_missing_parts_are_given_up(survey->journal, &roll))
            SL_TRY(sl_survey_roll_health(survey, &roll, &health, err));
        if (health.given_up)
            continue;
        lacking |= sl_holdings_roll_at(h, i).at.lacking;
        SL_TRY(sl_table_add(ret, &(struct dated_roll){ roll.claimed_time, i }, err));
    }
    for (unsigned k = 0; k < status->keeper_count; k++)
        if ((lacking >> k & 1) == 0)
            status->keepers[k].missing_shards = 0;
    return sl_table_sort(ret, compare_by_time, NULL, err);
}

sl_rc sl_copies_from_holdings(struct sl_holdings *h, const struct sl_survey *survey,
                              const struct sl_parcel_record *parcels, struct sl_status *status,
                              struct sl_err *err)
{
    SL_AUTO_CLEAR(table) by_time = sl_table_new(survey->journal->pager, sizeof(struct dated_roll));
    struct sl_copies *copies = &h->table.copies;

    describe_keepers(&h->table, survey->journal, status);
    SL_TRY(list_rolls_not_given_up(h, survey, status, &by_time, err));
    copies->rows = calloc(by_time.count + 1, sizeof *copies->rows);
    if (copies->rows == NULL)
        return sl_fail_memory(err);
    status->have_all = status->here = sl_keepers_find_usable(status);
    for (; copies->row_count < by_time.count; copies->row_count++) {
        struct sl_copies_row *row = &copies->rows[copies->row_count];
        struct dated_roll roll;
        sl_table_get(&by_time, copies->row_count, &roll);
        *row = make_row(h, survey, status, roll.index);
        if (row->is_proxy && row->card[0] == '\0')
            find_card_by_name(survey->journal, row);
        status->have_all &= ~row->lacking;
    }
    SL_TRY(evaluate_table(h, survey->journal->vault, parcels, status, err));
    sl_keepers_count_raid_survivors(status, &h->disks);
    return sl_journal_io_status(survey->journal, err);
}

/* ---- the table of a key's own rolls ---- */

sl_rc sl_copies_from_own_records(struct sl_holdings *h, const struct sl_production *prod,
                                 const struct sl_parcel_record *parcels, struct sl_status *status,
                                 struct sl_err *err)
{
    const struct sl_whereabouts *keepers = &h->table.copies.keepers;
    uint32_t servers = 0;

    status->have_all = status->here = sl_keepers_find_usable(status);
    for (unsigned k = 0; k < status->keeper_count; k++)
        servers |=
            sl_keeper_is_server_url(prod->vault->keepers[k].url) ? status->here & 1u << k : 0;
    SL_TRY(sl_update_fill_table(prod->home, prod->vault, servers, &prod->reporter, &h->table, err));
    h->disks.kit_state = h->table.kit_state;
    SL_TRY(evaluate_table(h, prod->vault, parcels, status, err));
    h->disks.unplugged = keepers->away & ~keepers->servers;
    for (unsigned k = 0; k < h->disks.rotation.disk_count; k++) {
        const struct sl_rotation_disk *disk = &h->disks.rotation.disks[k];
        h->disks.stored |=
            disk->location == SL_DISK_STORED || disk->location == SL_DISK_SPARE ? 1u << k : 0;
        h->disks.behind |= disk->location == SL_DISK_CONNECTED && disk->missing > 0 ? 1u << k : 0;
    }
    sl_keepers_count_raid_survivors(status, &h->disks);
    return SL_OK;
}
