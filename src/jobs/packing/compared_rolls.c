/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A card counts wherever this key has seen it. Otherwise a disk of an old set, or one that is
 * behind, would make a part of the film look like the whole.
 */
#include "packing/compared_rolls.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/disk_sets.h"
#include "journal/missing_parts.h"
#include "packing/roll_state.h"
#include "packing/source_journal.h"
#include "transfer/findings.h"
#include "transfer/spool.h"
#include "update/spot_check.h"

void sl_compared_rolls_clear(struct sl_compared_rolls *rolls)
{
    free(rolls->at);
    *rolls = (struct sl_compared_rolls){ 0 };
}

/* ---- listing the rolls ---- */

static sl_rc add_roll(struct sl_compared_rolls *rolls, const struct sl_vault *v,
                      struct sl_compared_roll *roll, const char *number, struct sl_err *err)
{
    SL_TRY(sl_array_grow((void **)&rolls->at, rolls->count, &rolls->capacity, sizeof *roll, err));
    memcpy(roll->number, number, sizeof roll->number);
    sl_arrival_code_compute(v->production, &roll->id, roll->code);
    for (size_t i = 0; i < rolls->count; i++)
        roll->earlier_twins +=
            rolls->at[i].facts.is_finished && sl_id_equal(&rolls->at[i].id, &roll->id);
    rolls->at[rolls->count++] = *roll;
    return SL_OK;
}

sl_rc sl_compared_rolls_of_lists(const struct sl_source *lists, struct sl_compared_rolls *ret,
                                 struct sl_err *err)
{
    *ret = (struct sl_compared_rolls){ 0 };
    for (size_t i = 0; i < lists->roll_count; i++) {
        const struct sl_source_roll *from = &lists->rolls[i];
        struct sl_compared_roll roll = { .id = from->id, .set = from->set, .facts = from->card };
        SL_TRY(add_roll(ret, lists->prod->vault, &roll, from->number, err));
    }
    return SL_OK;
}

static bool lacks_entries(const struct sl_journal *j)
{
    return j->missing > sl_findings_given_up_entry_count(j->findings);
}

static sl_rc add_rolls_of_journal(const struct sl_journal *j, struct sl_compared_rolls *ret,
                                  struct sl_err *err)
{
    for (size_t i = 0; i < sl_journal_total_roll_count(j); i++) {
        const struct sl_roll from = sl_journal_roll_at(j, i);
        struct sl_compared_roll roll = { .id = from.id, .set = sl_disk_sets_of_roll(j, &from) };
        SL_TRY(sl_source_describe_card(j, &from, &roll.facts, err));
        roll.is_away = sl_journal_roll_part(j, &from, 0).held_by == 0;
        if (from.locker >= 0)
            memcpy(roll.name, from.name, sizeof roll.name);
        SL_TRY(add_roll(ret, j->vault, &roll, from.number, err));
    }
    ret->may_hide_roll = lacks_entries(j) || sl_missing_parts_may_hide_roll(j);
    return sl_journal_io_status(j, err);
}

static bool is_listed(const struct sl_compared_rolls *rolls, const struct sl_indexed_roll *own)
{
    for (size_t i = 0; i < rolls->count; i++)
        if (sl_id_equal(&rolls->at[i].id, &own->id) ||
            strcmp(rolls->at[i].number, own->number) == 0)
            return true;
    return false;
}

static bool is_in_spool(struct sl_spool *spool, const struct sl_vault *v,
                        const struct sl_indexed_roll *own)
{
    for (size_t i = 0; spool != NULL && i < v->keeper_count; i++) {
        const struct sl_object entry =
            sl_spot_check_name(SL_OBJECT_ENTRY, own->copies[i].names.entry);
        if (sl_spool_has(spool, &v->keepers[i].id, false, &entry))
            return true;
    }
    return false;
}

/* The journal has no trace of a card that was copied while no disk was connected. */
static sl_rc add_own_rolls(const struct sl_production *prod, struct sl_compared_rolls *ret,
                           struct sl_err *err)
{
    SL_AUTO_CLEAR(roll_index) index = { 0 };
    SL_AUTO_FREE(spool) *spool = NULL;

    SL_TRY(sl_spool_open_for_reading(prod->home, prod->vault, &spool, err));
    SL_TRY(sl_roll_index_open(prod->home, prod->vault, false, &index, err));
    for (const struct sl_indexed_roll *own = index.rolls; own < index.rolls + index.count; own++) {
        if (own->is_proxy || own->is_dropped || is_listed(ret, own) ||
            !is_in_spool(spool, prod->vault, own))
            continue;
        struct sl_compared_roll roll = { .id = own->id,
                                         .set = own->set,
                                         .facts = { .is_card = true,
                                                    .is_finished = sl_roll_index_counts(own),
                                                    .is_trusted = true,
                                                    .is_in_spool = true } };
        SL_TRY(add_roll(ret, prod->vault, &roll, own->number, err));
    }
    return SL_OK;
}

sl_rc sl_compared_rolls_of_journal(const struct sl_production *prod, const struct sl_journal *j,
                                   bool recall, struct sl_compared_rolls *ret, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *recalled = NULL;

    *ret = (struct sl_compared_rolls){ 0 };
    if (j == NULL || (recall && lacks_entries(j))) {
        SL_TRY(sl_journal_load_all_ever_seen(prod->home, prod->vault, &prod->reporter, &recalled,
                                             err));
        j = recalled;
    }
    ret->lacks_newest_set = (sl_disk_sets_answering_keepers(j) &
                             sl_sets_members(j->vault->keepers, j->vault->keeper_count,
                                             sl_disk_sets_read(j).current)) == 0;
    SL_TRY(add_rolls_of_journal(j, ret, err));
    return recall ? add_own_rolls(prod, ret, err) : SL_OK;
}

/* ---- what the messages say ---- */

static uint32_t slots_of(const struct sl_compared_roll *roll)
{
    return roll->set != 0 ? 1u << roll->set | 1u << SL_STANDING_PARCELS : SL_STANDING_ALL_SLOTS;
}

static const struct sl_standing_message *find_report(const struct sl_standing *messages,
                                                     const struct sl_compared_roll *roll)
{
    return roll->set != 0 ? sl_standing_find(messages, roll->set) : NULL;
}

static bool has_code(const struct sl_standing_message *m, const struct sl_compared_roll *roll)
{
    return sl_closing_count_code(sl_buf_view(&m->codes), roll->code) > roll->earlier_twins;
}

static bool is_in_any_message(const struct sl_standing *messages,
                              const struct sl_compared_roll *roll)
{
    for (size_t i = 0; i < messages->count; i++)
        if ((messages->at[i].slots & slots_of(roll)) != 0 && has_code(&messages->at[i], roll))
            return true;
    return false;
}

static bool is_withdrawn_unless_reported(const struct sl_parcel_record *record,
                                         const struct sl_compared_roll *roll,
                                         const struct sl_recorded_roll *recorded,
                                         uint32_t entered_slots)
{
    const struct sl_standing_message *report = find_report(&record->messages, roll);

    return recorded->is_reported ||
           ((entered_slots & slots_of(roll)) != 0 && (report == NULL || !report->lacks_codes));
}

/* Rolls can share a number, so the arrivals come after all withdrawals. */
sl_rc sl_compared_rolls_update_record(const struct sl_compared_rolls *rolls, uint32_t entered_slots,
                                      struct sl_parcel_record *record, uint64_t *withdrawn,
                                      struct sl_err *err)
{
    for (const struct sl_compared_roll *roll = rolls->at; roll < rolls->at + rolls->count; roll++) {
        struct sl_recorded_roll *recorded = sl_parcel_record_find_roll(record, roll->number);
        if (recorded == NULL || !recorded->has_arrived ||
            is_in_any_message(&record->messages, roll) ||
            !is_withdrawn_unless_reported(record, roll, recorded, entered_slots))
            continue;
        recorded->has_arrived = recorded->is_confirmed = recorded->is_reported = false;
        *withdrawn += 1;
    }
    for (const struct sl_compared_roll *roll = rolls->at; roll < rolls->at + rolls->count; roll++) {
        uint32_t index = 0;
        if (!is_in_any_message(&record->messages, roll))
            continue;
        SL_TRY(sl_parcel_record_find_or_add_roll(record, roll->number, &index, err));
        struct sl_recorded_roll *recorded = &record->rolls[index];
        recorded->has_arrived = recorded->is_confirmed = recorded->is_reported = true;
    }
    return SL_OK;
}

static void complete_facts(struct sl_compared_roll *roll, const struct sl_parcel_record *record,
                           int64_t now)
{
    const struct sl_standing *messages = &record->messages;
    const struct sl_standing_message *report = find_report(messages, roll);
    const bool is_typed = sl_packing_is_confirmed(record, roll->number) &&
                          !sl_parcel_record_find_roll(record, roll->number)->is_reported;

    roll->facts.has_code = is_typed || is_in_any_message(messages, roll);
    roll->has_report = report != NULL;
    if (report != NULL)
        roll->facts.report = (struct sl_wrap_report_facts){
            .has_code = report->lacks_codes ? is_typed : has_code(report, roll),
            .spare = report->closing.spare,
            .lacks_key = report->closing.lacks_key,
            .is_doubted =
                report->lacks_codes || report->closing.time_ms <= messages->doubted_ms[roll->set],
            .age = now - report->closing.time_ms / 1000
        };
}

struct sl_wrap_count sl_compared_rolls_count(struct sl_compared_rolls *rolls,
                                             const struct sl_parcel_record *record, int64_t now)
{
    struct sl_wrap_count count = { .lacks_newest_set = rolls->lacks_newest_set };

    for (size_t i = 0; i < record->messages.count; i++)
        if (record->messages.at[i].closing.time_ms / 1000 > count.time)
            count.time = record->messages.at[i].closing.time_ms / 1000;
    for (size_t i = 0; i < rolls->count; i++) {
        complete_facts(&rolls->at[i], record, now);
        sl_verdict_count_roll_abroad(&rolls->at[i].facts, &count);
    }
    return count;
}
