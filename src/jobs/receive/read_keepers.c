/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `receive --report` without a folder: reads every roll at the keepers that answer, and finds out
 * which rolls are whole there, and in how many copies (WRAP-4).
 */
#include <stdlib.h>
#include <string.h>

#include "audit/disk_watch.h"
#include "base/message.h"
#include "journal/disk_sets.h"
#include "open_production/sync_journal.h"
#include "packing/source_journal.h"
#include "receive/internal.h"

static uint32_t find_disks(const struct sl_vault *v)
{
    uint32_t disks = 0;

    for (size_t i = 0; i < v->keeper_count; i++)
        disks |= sl_keeper_is_server_url(v->keepers[i].url) ? 0 : 1u << i;
    return disks & ~v->lost;
}

/* The first load may store entries, which must reach the disks before these are unplugged. */
static sl_rc unplug_and_reload(struct sl_receive_run *run, struct sl_unplugged_disks *ret,
                               struct sl_err *err)
{
    const struct sl_vault *v = run->prod.vault;

    sl_journal_free(SL_TAKE(run->journal));
    SL_TRY(
        sl_receive_unplug_disks(run, sl_disk_watch_connected(run->os, v, find_disks(v)), ret, err));
    return sl_journal_load_with_home(run->prod.home, v, false, SL_TIMEOUT_INTERACTIVE,
                                     &run->prod.reporter, &run->journal, err);
}

static enum sl_arrival classify_roll(const struct sl_journal *j, const struct sl_roll *roll,
                                     const struct sl_roll_copies *copies)
{
    if (!copies->is_whole || roll->lacks_parts)
        return copies->rebuilt_packs > 0 ? SL_ARRIVAL_PARTIAL : SL_ARRIVAL_ABSENT;
    return sl_receive_classify_whole_roll(j, roll);
}

static sl_rc read_roll(struct sl_receive_run *run, const struct sl_unplugged_disks *unplugged,
                       size_t index, unsigned *spare, struct sl_err *err)
{
    const struct sl_audit_args args = { .os = run->os,
                                        .reporter = &run->prod.reporter,
                                        .home = run->prod.home,
                                        .vault = run->prod.vault,
                                        .journal = run->journal,
                                        .low_memory = run->job->at.low_memory };
    const struct sl_roll roll = sl_journal_roll_at(run->journal, index);
    struct sl_received_roll *to = &run->result->rolls[index];
    struct sl_wrap_reading *reading = &run->result->keepers;
    struct sl_wrap_roll_facts facts;
    struct sl_roll_copies copies = { .packs = roll.packs };
    const uint32_t set = 1u << sl_disk_sets_of_roll(run->journal, &roll);
    /* A server may have the rolls of other sets, but its one copy must not count for this set. */
    const bool is_covered = run->read_sets == 0 || (run->read_sets & set) != 0;

    SL_TRY(sl_source_describe_card(run->journal, &roll, &facts, err));
    if (is_covered)
        SL_TRY(sl_audit_count_copies(&args, &roll, unplugged, &copies, err));
    *to = (struct sl_received_roll){ .state = classify_roll(run->journal, &roll, &copies),
                                     .packs = copies.packs,
                                     .arrived_packs = copies.rebuilt_packs,
                                     .lacks_entries = roll.lacks_parts };
    memcpy(to->number, roll.number, sizeof to->number);
    if (!sl_receive_has_code(run, index)) {
        const bool is_missing = facts.is_card && facts.is_trusted && !facts.is_given_up;
        run->missing_rolls += is_missing && is_covered;
        run->absent_rolls += is_missing && !is_covered;
        reading->incomplete |= is_missing && facts.is_finished ? copies.incomplete : 0;
        return SL_OK;
    }
    reading->read |= copies.whole;
    if (!facts.is_card)
        return SL_OK;
    reading->incomplete |= copies.incomplete;
    reading->unverified |= copies.whole & ~copies.proved;
    *spare = copies.spare < *spare ? copies.spare : *spare;
    return SL_OK;
}

static void note_answering_keepers(struct sl_receive_run *run)
{
    const struct sl_vault *v = run->prod.vault;

    for (size_t i = 0; i < run->journal->keeper_count; i++) {
        if (run->journal->keepers[i].unreachable || (v->lost >> i & 1) != 0)
            continue;
        run->read_keepers |= 1u << i;
        run->read_sets |= 1u << sl_sets_number_of(&v->keepers[i]);
    }
    run->read_sets &= ~(1u << SL_SET_EVERY);
    const struct sl_disk_sets sets = sl_disk_sets_read(run->journal);
    if (run->read_sets != 0)
        run->result->keepers.other_sets =
            ~v->lost & sl_sets_disks(v->keepers, v->keeper_count,
                                     (sets.closed | sets.in_use) & ~run->read_sets);
}

sl_rc sl_receive_read_keepers(struct sl_receive_run *run, struct sl_err *err)
{
    struct sl_parcels_received *result = run->result;
    const bool is_guided = run->job->unplug != NULL && !run->job->dry_run;
    struct sl_unplugged_disks unplugged = { 0 };
    unsigned spare = SL_KEEPERS_MAX;

    /* An older set need not have a later one's entries, and the sender notices any missing card. */
    run->prod.expects_missing_entries =
        sl_sets_newest(run->prod.vault->keepers, run->prod.vault->keeper_count) > 1;
    SL_TRY(sl_production_sync_journal(run->sl, &run->prod, false, &run->journal, err));
    if (is_guided)
        SL_TRY(unplug_and_reload(run, &unplugged, err));
    note_answering_keepers(run);
    const size_t count = sl_journal_total_roll_count(run->journal);
    result->rolls = calloc(count + 1, sizeof *result->rolls);
    result->reports = calloc(count + 1, sizeof *result->reports);
    if (result->rolls == NULL || result->reports == NULL)
        return sl_fail_memory(err);
    for (; result->roll_count < count; result->roll_count++)
        SL_TRY(read_roll(run, is_guided ? &unplugged : NULL, result->roll_count, &spare, err));
    result->keepers.spare = spare < SL_KEEPERS_MAX ? spare : 0;
    result->keepers.unplugged = is_guided && result->keepers.spare > 0;
    sl_packing_name_keepers(run->prod.vault, &result->keepers.names);
    return sl_journal_io_status(run->journal, err);
}

/* ---- the closing line ---- */

/* A listing proves nothing, so each copy is read. */
static sl_rc read_recovery_record(struct sl_receive_run *run, const struct sl_journal_entry *e,
                                  uint32_t *holders, struct sl_err *err)
{
    struct sl_journal *j = run->journal;

    for (size_t i = 0; i < j->keeper_count; i++) {
        struct sl_err cause = { 0 };
        struct sl_object name;
        struct sl_view bytes;
        if ((run->read_keepers >> i & 1) == 0)
            continue;
        const sl_rc rc = sl_journal_fetch_from_keeper(j, i, e, &j->buffers, &name, &bytes, &cause);
        if (rc == SL_E_CANCELLED)
            return sl_fail_from(err, rc, &cause);
        *holders |= rc == SL_OK ? 1u << i : 0;
        if (rc != SL_OK && e->held_by != 0)
            run->result->keepers.incomplete |= 1u << i;
    }
    return SL_OK;
}

/* It must survive the loss of a keeper, and a recovery phrase finds it only in a folder. */
static bool is_record_safe(const struct sl_receive_run *run, uint32_t holders)
{
    const uint32_t disks = find_disks(run->prod.vault) & run->read_keepers;

    return __builtin_popcount(holders) >= 2 && (disks == 0 || (holders & disks) != 0);
}

sl_rc sl_receive_name_what_was_read(struct sl_receive_run *run, struct sl_closing *closing,
                                    struct sl_err *err)
{
    const struct sl_journal *j = run->journal;
    const struct sl_vault *v = run->prod.vault;

    /* The line has space for all keepers and sets. */
    for (size_t i = 0; i < v->keeper_count; i++)
        if (((run->read_keepers | run->result->keepers.read) >> i & 1) != 0)
            (void)sl_closing_add_tag(closing,
                                     sl_closing_tag_keeper(v->production, &v->keepers[i].id));
    for (unsigned set = 1; set <= SL_SETS_MAX; set++)
        if ((run->read_sets >> set & 1) != 0)
            (void)sl_closing_add_tag(closing, sl_closing_tag_set(v->production, (uint8_t)set));
    for (const struct sl_journal_entry *e = j->control.at; e < j->control.at + j->control.count;
         e++) {
        uint32_t holders = 0;
        if (!sl_source_is_usable_recovery_record(j, e))
            continue;
        const struct sl_closing_tag tag =
            sl_closing_tag_recovery(v->production, e->fields->author.key);
        if (sl_closing_has_tag(closing, tag))
            continue;
        SL_TRY(read_recovery_record(run, e, &holders, err));
        if (is_record_safe(run, holders) && !sl_closing_add_tag(closing, tag))
            return sl_fail(err, SL_E_USAGE,
                           _("too many people have a recovery record for one message"));
    }
    return SL_OK;
}
