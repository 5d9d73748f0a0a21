/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Records what an offload knows about its roll, and fills the table of copies with this key's
 * rolls.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "format/field_writer.h"
#include "home/kit_notices.h"
#include "home/state.h"
#include "keeper/read_warning.h"
#include "keeper/room.h"
#include "keeper/sets.h"
#include "rotation/copy_table.h"
#include "update/kept_entries.h"
#include "update/stopped_rolls.h"
#include "update/update.h"
#include "update/whereabouts.h"

static sl_rc lock_roll(struct sl_home *h, const struct sl_vault *v, const struct sl_id *id,
                       struct sl_roll_index *index, struct sl_indexed_roll **ret,
                       struct sl_err *err)
{
    SL_TRY(sl_roll_index_open(h, v, true, index, err));
    const struct sl_id folder = sl_packing_lists_folder_of(index->lists, id);
    return sl_roll_index_find_or_add(index, &folder, ret, err);
}

static enum sl_holding get_noted_state(const struct sl_update_note *note, size_t keeper)
{
    if ((note->verified >> keeper & 1) != 0)
        return SL_HOLDING_VERIFIED;
    if ((note->spooled >> keeper & 1) != 0)
        return SL_HOLDING_SPOOLED;
    return (note->copied >> keeper & 1) != 0 ? SL_HOLDING_COPIED : SL_HOLDING_LACKING;
}

sl_rc sl_update_note_roll(struct sl_home *h, const struct sl_vault *v,
                          const struct sl_update_note *note, struct sl_err *err)
{
    SL_AUTO_CLEAR(roll_index) index = { 0 };
    struct sl_indexed_roll *roll = NULL;

    SL_TRY(lock_roll(h, v, &note->roll, &index, &roll, err));
    if (roll->is_noted) /* This run may have added supplements, but no list. */
        SL_TRY(sl_roll_index_summarise(&index, roll, err));
    if (roll->number[0] == '\0')
        memcpy(roll->number, note->number, sizeof roll->number);
    roll->id = note->roll;
    roll->set = (uint8_t)note->set;
    roll->noted_packs = note->packs;
    roll->goes_early = note->goes_early;
    roll->is_proxy = note->is_proxy;
    roll->reuses_packs |= note->reuses_packs;
    roll->is_noted = true;
    for (size_t i = 0; i < v->keeper_count; i++) {
        struct sl_indexed_copy *copy = &roll->copies[i];
        const enum sl_holding state = get_noted_state(note, i);
        if (!sl_view_is_all_zero((struct sl_view){ note->unlisted[i], SL_NAME_BYTES }))
            memcpy(copy->names.unlisted, note->unlisted[i], SL_NAME_BYTES);
        if ((note->unseen >> i & 1) == 0 || copy->state == SL_HOLDING_UNKNOWN)
            sl_roll_index_set_state(sl_home_os(h), v, copy, state);
        /* A guided offload leaves its proxy clips for sl_update_read_back(). */
        copy->is_pending |= note->is_proxy && copy->state == SL_HOLDING_COPIED;
    }
    return sl_roll_index_save(&index, err);
}

sl_rc sl_update_clear_early_flag(struct sl_home *h, const struct sl_vault *v, const char *number,
                                 struct sl_err *err)
{
    SL_AUTO_CLEAR(roll_index) index = { 0 };

    SL_TRY(sl_roll_index_open(h, v, true, &index, err));
    for (size_t i = 0; i < index.count; i++)
        index.rolls[i].goes_early &= strcmp(index.rolls[i].number, number) != 0;
    return sl_roll_index_save(&index, err);
}

sl_rc sl_update_pair_proxies(struct sl_home *h, const struct sl_vault *v,
                             const struct sl_id *proxies, const char *card, struct sl_err *err)
{
    SL_AUTO_CLEAR(roll_index) index = { 0 };

    SL_TRY(sl_roll_index_open(h, v, true, &index, err));
    for (struct sl_indexed_roll *roll = index.rolls; roll < index.rolls + index.count; roll++)
        if (sl_id_equal(&roll->id, proxies)) {
            roll->is_proxy = true;
            (void)snprintf(roll->card, sizeof roll->card, "%s", card);
        }
    return sl_roll_index_save(&index, err);
}

sl_rc sl_update_drop_roll(struct sl_home *h, const struct sl_vault *v, const struct sl_id *id,
                          struct sl_err *err)
{
    SL_AUTO_CLEAR(roll_index) index = { 0 };
    struct sl_indexed_roll *roll = NULL;

    SL_TRY(lock_roll(h, v, id, &index, &roll, err));
    roll->is_dropped = true;
    SL_TRY(sl_roll_index_save(&index, err));
    sl_packing_lists_select(index.lists, &roll->folder);
    for (size_t i = 0; i < v->keeper_count; i++)
        sl_kept_entries_remove(index.lists, &v->keepers[i].id);
    return SL_OK;
}

sl_rc sl_update_note_absent_disks(struct sl_home *h, const struct sl_vault *v,
                                  const struct sl_id *id, uint32_t absent, struct sl_err *err)
{
    SL_AUTO_CLEAR(roll_index) index = { 0 };
    struct sl_indexed_roll *roll = NULL;

    SL_TRY(lock_roll(h, v, id, &index, &roll, err));
    for (size_t i = 0; i < v->keeper_count; i++)
        roll->copies[i].is_pending |= (absent >> i & 1) != 0;
    return sl_roll_index_save(&index, err);
}

static struct sl_copies_row describe_roll(const struct sl_vault *v,
                                          const struct sl_indexed_roll *roll)
{
    const uint64_t packs = roll->is_noted ? roll->noted_packs : roll->packs;
    struct sl_copies_row ret = { .roll = SL_COPIES_NO_ROW,
                                 .set = roll->set,
                                 .is_proxy = roll->is_proxy,
                                 .bytes_each = packs * SL_SHARD_BYTES +
                                               (uint64_t)roll->lists * SL_STORED_ENTRY_BYTES };

    memcpy(ret.number, roll->number, sizeof ret.number);
    memcpy(ret.card, roll->card, sizeof ret.card);
    for (size_t i = 0; i < v->keeper_count; i++) {
        const struct sl_indexed_copy *copy = &roll->copies[i];
        ret.verified |= copy->state == SL_HOLDING_VERIFIED ? 1u << i : 0;
        ret.copied |= copy->state == SL_HOLDING_COPIED ? 1u << i : 0;
        ret.lacking |= sl_holding_is_behind(copy->state) ? 1u << i : 0;
        ret.updatable |= copy->is_updatable || copy->state == SL_HOLDING_SPOOLED ? 1u << i : 0;
    }
    ret.updatable &= ret.lacking;
    return ret;
}

sl_rc sl_update_list_own_rolls(struct sl_home *h, const struct sl_vault *v,
                               struct sl_own_roll **ret, size_t *count, struct sl_err *err)
{
    SL_AUTO_CLEAR(roll_index) index = { 0 };
    size_t used = 0;

    SL_TRY(sl_roll_index_open(h, v, false, &index, err));
    struct sl_own_roll *rolls = calloc(index.count + 1, sizeof *rolls);
    if (rolls == NULL)
        return sl_fail_memory(err);
    for (size_t i = 0; i < index.count; i++) {
        if (!sl_roll_index_counts(&index.rolls[i]))
            continue;
        const struct sl_copies_row from = describe_roll(v, &index.rolls[i]);
        struct sl_own_roll *to = &rolls[used++];
        *to = (struct sl_own_roll){ .roll = index.rolls[i].id,
                                    .set = from.set,
                                    .verified = from.verified,
                                    .copied = from.copied,
                                    .lacking = from.lacking,
                                    .updatable = from.updatable };
        memcpy(to->card, from.card, sizeof to->card);
        for (size_t k = 0; k < v->keeper_count; k++)
            to->verified_at[k] = index.rolls[i].copies[k].verified_at;
    }
    *ret = rolls;
    *count = used;
    return SL_OK;
}

/* A raid also takes the credentials, with which most kinds of server can be erased. Through a
 * network proxy, 127.0.0.1 is another machine. */
static bool survives_raid_here(const struct sl_vault *v, size_t keeper)
{
    const char *address = v->keepers[keeper].url;
    struct sl_net_url url;
    bool can_erase = true;

    (void)sl_keeper_kind_lets_account_erase(address, &can_erase, NULL);
    if (can_erase && v->credentials[keeper] != NULL)
        return false;
    return sl_keeper_is_server_url(address) && sl_net_url_parse(address, &url, NULL) == SL_OK &&
           (!sl_net_url_is_loopback(&url) || v->net.proxy[0] != '\0');
}

static void describe_keepers(struct sl_home *h, const struct sl_open_disks *disks, uint32_t servers,
                             struct sl_copy_table *table)
{
    for (size_t i = 0; i < table->keeper_count; i++) {
        table->remote |= survives_raid_here(disks->vault, i) ? 1u << i : 0;
        table->free_bytes[i] =
            disks->at[i] != NULL ? sl_room_for_footage(disks->os, disks->at[i]) : SL_ROOM_UNKNOWN;
    }
    table->copies.keepers =
        sl_whereabouts_find(disks->os, h, disks->vault, disks->connected | servers);
}

/* Without a list, the roll's id is unknown. After a failure, the offload counts as resumable. */
static bool may_be_resumed(struct sl_home *h, const struct sl_vault *v,
                           const struct sl_indexed_roll *roll)
{
    bool has_state = true;
    unsigned states = 0;

    if (roll->lists == 0)
        return sl_state_count_resume_files(h, v, &states, NULL) != SL_OK || states > 0;
    return sl_state_exists_for_roll(h, v, &roll->id, &has_state, NULL) != SL_OK || has_state;
}

/* SHOOT-16. A stopped offload is no card. It gets a row for each disk that it leaves behind, like
 * proxy clips without a card. */
static void add_stopped_roll(struct sl_home *h, struct sl_roll_index *index,
                             const struct sl_indexed_roll *roll, const struct sl_open_disks *disks,
                             struct sl_copy_table *table)
{
    SL_AUTO_CLEAR(stopped_roll) s = { 0 };

    if (sl_stopped_roll_examine(h, index, roll, disks, &s, NULL) != SL_OK) {
        table->incomplete = true;
        return;
    }
    const uint32_t sources = s.holders | s.away;
    for (size_t i = 0; i < table->keeper_count; i++) {
        const uint32_t disk = s.lacking & 1u << i;
        if (disk == 0)
            continue;
        /* A member's copy of the newest entry would get in the way of the resumed offload's own. */
        const bool waits_for_card =
            (disk & (s.left_out | s.updatable)) == 0 && may_be_resumed(h, disks->vault, roll);
        struct sl_copies_row *row = &table->copies.rows[table->copies.row_count++];
        *row = (struct sl_copies_row){
            .roll = SL_COPIES_NO_ROW,
            .set = sl_sets_number_of(&table->keepers[i]),
            .is_proxy = true,
            .copied = ((unsigned)__builtin_popcount(sources) < table->need ? UINT32_MAX : sources) &
                      ~disk,
            .lacking = waits_for_card ? 0 : disk,
            .updatable = s.updatable & disk
        };
        memcpy(row->number, roll->number, sizeof row->number);
    }
}

sl_rc sl_update_fill_table(struct sl_home *h, const struct sl_vault *v, uint32_t servers,
                           const struct sl_reporter *reporter, struct sl_copy_table *ret,
                           struct sl_err *err)
{
    SL_AUTO_CLEAR(roll_index) index = { 0 };
    struct sl_err read_errors[SL_KEEPERS_MAX] = { 0 };
    SL_AUTO_CLEAR(open_disks) disks = { .read_errors = read_errors };
    const struct sl_kit_news news = sl_kit_notices_read(h, v, reporter);

    *ret = (struct sl_copy_table){ .keepers = v->keepers,
                                   .keeper_count = v->keeper_count,
                                   .need = v->need,
                                   .closed_sets = v->full_sets | news.full_sets,
                                   .kit_state = sl_kit_notices_sum_up(v, news),
                                   .own_rolls_only = true };
    const bool is_readable = sl_roll_index_open(h, v, false, &index, NULL) == SL_OK;
    sl_open_disks_open(sl_home_os(h), v, UINT32_MAX, &disks);
    sl_spot_check_rolls(h, &index, &disks);
    for (size_t i = 0; i < v->keeper_count; i++)
        sl_keeper_warn_if_unreadable(reporter, v->keepers[i].alias, &read_errors[i]);
    if (is_readable) /* A read-only key folder finds the same again next time. */
        (void)sl_roll_index_save(&index, NULL);
    describe_keepers(h, &disks, servers, ret);
    ret->incomplete = !is_readable || index.top_damaged > 0;
    ret->copies.rows = calloc((v->keeper_count + 1) * index.count + 1, sizeof *ret->copies.rows);
    if (ret->copies.rows == NULL)
        return sl_fail_memory(err);
    for (size_t i = 0; i < index.count; i++) {
        add_stopped_roll(h, &index, &index.rolls[i], &disks, ret);
        if (!sl_roll_index_counts(&index.rolls[i])) {
            ret->incomplete |= index.rolls[i].damaged > 0;
            continue;
        }
        struct sl_copies_row *row = &ret->copies.rows[ret->copies.row_count++];
        *row = describe_roll(v, &index.rolls[i]);
        if (!row->is_proxy) {
            sl_packing_lists_select(index.lists, &index.rolls[i].folder);
            const int64_t time = sl_packing_lists_offloaded_at(index.lists);
            ret->incomplete |= time < 0;
            row->time = time > 0 ? time : 0;
        }
    }
    return SL_OK;
}
