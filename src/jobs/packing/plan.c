/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Plans one run: its limits, its entries, its packs and its labels. Only parcels that fit get a
 * number, so tomorrow's proxy clips never wait behind today's footage.
 */
#include "packing/other_senders.h"
#include "packing/run.h"

static unsigned megabytes_rounded_up(uint64_t bytes)
{
    return (unsigned)((bytes + 999999) / 1000000);
}

static sl_rc fail_small_budget(uint64_t needed, struct sl_err *err)
{
    return sl_fail_as(err, SL_E_USAGE, SL_TAG("small-budget", .code = "small-budget"),
                      _("the budget is too small for the next parcel\n"
                        "  use at least: --budget %uM"),
                      megabytes_rounded_up(needed));
}

static sl_rc set_size_limits(struct sl_packing *run, struct sl_err *err)
{
    const struct sl_parcels_send *job = run->job;
    const uint64_t pack_content = (uint64_t)run->prod.vault->need * SL_SHARD_BYTES;
    const uint64_t default_budget = job->courier ? UINT64_MAX : SL_PARCELS_BUDGET_DEFAULT;
    const uint64_t budget = job->budget != 0 ? job->budget : default_budget;

    run->parcel_bytes = job->parcel_bytes != 0 ? job->parcel_bytes : SL_PARCEL_CONTENT_DEFAULT;
    if (run->parcel_bytes < pack_content || run->parcel_bytes > SL_PARCEL_CONTENT_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("--parcel-size must be between %uMiB and 1GiB in this production"),
                       (unsigned)(pack_content >> 20));
    if (budget < sl_packing_parcel_bytes_for_packs(run, 1))
        return fail_small_budget(sl_packing_parcel_bytes_for_packs(run, 1), err);
    const uint64_t free_bytes = sl_packing_free_space(run);
    run->is_limited_by_disk = free_bytes < budget;
    run->available = run->is_limited_by_disk ? free_bytes : budget;
    return SL_OK;
}

/* A member knows only the rolls that the connected keepers know, but the record remembers more. */
static void report_absent_rolls(struct sl_packing *run)
{
    for (uint32_t i = 0; i < run->record.roll_count; i++) {
        const struct sl_recorded_roll *roll = &run->record.rolls[i];
        struct sl_err cause = { 0 };
        if (roll->has_arrived || (roll->is_packed && !run->job->courier) ||
            sl_packing_count_rolls_sharing_number(run, i) > 0)
            continue;
        (void)sl_fail_as(&cause, SL_E_RETRY, SL_TAG("roll-needs-disks", .roll = roll->number),
                         _("roll %s cannot be found here, and is not sent\n"
                           "  plug in the disks that hold it"),
                         roll->number);
        sl_packing_report_omission(run, &cause);
    }
}

static void warn_of_omitted_rolls(struct sl_packing *run)
{
    struct sl_err cause = { 0 };

    if (run->prod.vault->journal_identity != NULL)
        report_absent_rolls(run);
    if (run->source->newer.rc != SL_OK)
        sl_packing_report_omission(run, &run->source->newer);
    if (run->source->lacks_entries) {
        (void)sl_fail_as(&cause, SL_E_RETRY, SL_TAG("journal-incomplete"),
                         _("the connected disks lack part of the journal, so rolls may be missing\n"
                           "  plug in another disk, and run the command again"));
        sl_packing_report_omission(run, &cause);
    }
    if (run->source->unreadable_rolls > 0) {
        (void)sl_fail_as(
            &cause, SL_E_MISSING, SL_TAG("no-packing-list"),
            _("this computer has no usable packing list for some of the footage\n"
              "  send it from the computer and kit that offloaded it, or with a member's "
              "key folder"));
        sl_packing_report_omission(run, &cause);
    }
}

/* A requested roll may be on a stored set, whose disks must not all come to one place. */
static sl_rc fail_without_disks(const struct sl_packing *run, struct sl_err *err)
{
    for (size_t i = 0; i < run->source->roll_count; i++)
        if (run->rolls[i].is_unreachable_requested)
            return sl_fail_as(err, SL_E_RETRY,
                              SL_CAUSE(&run->rolls[i].read_error, .code = "no-keeper"), "%s",
                              run->rolls[i].read_error.text);
    return sl_fail_as(err, SL_E_RETRY, SL_TAG("no-keeper-reachable", .code = "no-keeper"),
                      _("no keeper's disk is connected: parcels are made from the disks\n"
                        "  plug them in, and run the command again"));
}

static bool has_every_roll_arrived(const struct sl_packing *run)
{
    const struct sl_source *s = run->source;

    for (size_t i = 0; i < s->roll_count; i++)
        if (!s->rolls[i].only_on_request &&
            !sl_packing_is_confirmed(&run->record, s->rolls[i].number))
            return false;
    return s->roll_count > 0 && run->order.count == 0;
}

sl_rc sl_packing_plan_parcels_to_write(struct sl_packing *run, struct sl_err *err)
{
    SL_TRY(set_size_limits(run, err));
    if (run->job->courier)
        sl_packing_choose_courier_trip(run);
    sl_packing_map_entries_to_parcels(run);
    if (run->named.count == 0)
        SL_TRY(sl_packing_apply_stored_request(run, err));
    SL_TRY(sl_packing_list_unsent(run, err));
    run->result->all_arrived = has_every_roll_arrived(run);
    if (!run->result->all_arrived)
        sl_packing_warn_of_earlier_couriers(run);
    if (!run->listing.has_source)
        return fail_without_disks(run, err);
    sl_packing_find_interrupted_run(run);
    SL_TRY(sl_packing_choose_by_urgency(run, err));
    /* Footage that no earlier parcel holds must not affect the labels, so they come first. */
    if (run->queue.count > 0)
        SL_TRY(sl_packing_finish_route(run, err));
    SL_TRY(sl_other_senders_report(run, err));
    if (run->named_end == 0)
        warn_of_omitted_rolls(run);
    run->result->all_arrived &= run->result->left_out == 0;
    run->result->full = run->refused_bytes > 0 && run->is_limited_by_disk;
    if (run->queue.count == 0)
        return run->refused_bytes == 0 || run->result->full
                   ? SL_OK
                   : fail_small_budget(run->refused_bytes, err);
    if (run->job->courier) {
        run->record.trip_first = run->trip_first;
        run->record.trip_is_open = true;
    }
    return SL_OK;
}
