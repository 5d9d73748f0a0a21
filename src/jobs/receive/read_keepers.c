/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `receive --report` without a folder: reads every roll at the keepers that answer, and finds out
 * which rolls are whole there, and in how many copies (WRAP-4).
 */
#include <stdlib.h>
#include <string.h>

#include "audit/disk_watch.h"
#include "base/message.h"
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
    struct sl_roll_copies copies;

    SL_TRY(sl_source_describe_card(run->journal, &roll, &facts, err));
    SL_TRY(sl_audit_count_copies(&args, &roll, unplugged, &copies, err));
    *to = (struct sl_received_roll){ .state = classify_roll(run->journal, &roll, &copies),
                                     .packs = copies.packs,
                                     .arrived_packs = copies.rebuilt_packs,
                                     .lacks_entries = roll.lacks_parts };
    memcpy(to->number, roll.number, sizeof to->number);
    if (!sl_receive_has_code(run, index)) {
        const bool is_missing = facts.is_card && facts.is_trusted && !facts.is_given_up;
        run->missing_rolls += is_missing;
        reading->incomplete |= is_missing && facts.is_finished ? copies.incomplete : 0;
        return SL_OK;
    }
    reading->read |= copies.whole;
    if (!facts.is_card)
        return SL_OK;
    reading->incomplete |= copies.incomplete;
    reading->unproved |= copies.whole & ~copies.proved;
    *spare = copies.spare < *spare ? copies.spare : *spare;
    return SL_OK;
}

sl_rc sl_receive_read_keepers(struct sl_receive_run *run, struct sl_err *err)
{
    struct sl_parcels_received *result = run->result;
    const bool is_guided = run->job->unplug != NULL && !run->job->dry_run;
    struct sl_unplugged_disks unplugged = { 0 };
    unsigned spare = SL_KEEPERS_MAX;

    SL_TRY(sl_production_sync_journal(run->sl, &run->prod, false, &run->journal, err));
    if (is_guided)
        SL_TRY(unplug_and_reload(run, &unplugged, err));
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
