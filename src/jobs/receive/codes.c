/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Computes the code of every roll that is here, and the line that closes the message (WRAP-1).
 */
#include "receive/internal.h"
#include "receive/last_result.h"

/* Keepers hold a misread roll as well as the sender's disks do, and it may be all that is left of
 * its card. In parcels, the sender is expected to replace it. */
bool sl_receive_has_code(const struct sl_receive_run *run, size_t index)
{
    const enum sl_arrival state = run->result->rolls[index].state;

    if (state != SL_ARRIVAL_MISREAD || run->job->to != NULL)
        return state == SL_ARRIVAL_ARRIVED;
    const struct sl_roll roll = sl_journal_roll_at(run->journal, index);
    return roll.complete && !roll.revoked;
}

/* A roll is among the latest arrivals until others come. If parcels were missing, it stays there,
 * because the receiver may have fetched them instead of answering (RECEIVED-6). */
static void find_new_rolls(struct sl_receive_run *run)
{
    SL_AUTO_CLEAR(last_result) last = { 0 };
    const struct sl_parcels_received *result = run->result;
    bool is_any_new = false, is_any_recent = false;

    sl_last_result_load(run->sl, &run->prod, &last);
    for (size_t i = 0; i < result->roll_count; i++) {
        const struct sl_roll roll = sl_journal_roll_at(run->journal, i);
        struct sl_arrival_report *report = &result->reports[i];
        enum sl_arrival was = SL_ARRIVAL_ABSENT;
        if (!sl_receive_has_code(run, i))
            continue;
        (void)sl_last_result_find_roll(&last, run->prod.vault, &roll, &was);
        report->is_new = was != SL_ARRIVAL_ARRIVED;
        report->in_message =
            report->is_new || sl_last_result_is_recent(&last, run->prod.vault, &roll);
        is_any_new |= report->is_new;
        is_any_recent |= report->in_message;
    }
    /* The result of an earlier release does not say which rolls came last. */
    for (size_t i = 0; i < result->roll_count && !is_any_recent; i++)
        result->reports[i].in_message = sl_receive_has_code(run, i);
    for (size_t i = 0; i < result->roll_count && is_any_new && last.late_count == 0; i++)
        result->reports[i].in_message = result->reports[i].is_new;
}

sl_rc sl_receive_compute_codes(struct sl_receive_run *run, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) codes = sl_buf_upto(SIZE_MAX / 2);
    struct sl_parcels_received *result = run->result;
    const struct sl_vault *v = run->prod.vault;
    struct sl_closing closing = { .spare = (uint8_t)result->keepers.spare,
                                  .unplugged = result->keepers.unplugged,
                                  .is_of_parcels = run->job->to != NULL };

    if (run->journal == NULL)
        return SL_OK;
    if (run->job->to != NULL)
        find_new_rolls(run);
    for (size_t i = 0; i < result->roll_count; i++) {
        const struct sl_roll roll = sl_journal_roll_at(run->journal, i);
        struct sl_arrival_report *report = &result->reports[i];
        if (!sl_receive_has_code(run, i))
            continue;
        closing.lacks_key |= report->decrypted_by == SL_DECRYPTED_BY_NOBODY;
        sl_arrival_code_compute(v->production, &roll.id, report->code);
        SL_TRY(sl_buf_put(
            &codes, (struct sl_view){ (const uint8_t *)report->code, sizeof report->code }, err));
    }
    SL_TRY(sl_journal_io_status(run->journal, err));
    if (run->job->dry_run) /* It does not know which keys are here. */
        return SL_OK;
    SL_TRY(sl_receive_date_message(run, &closing.time_ms, err));
    if (!closing.is_of_parcels)
        SL_TRY(sl_receive_name_what_was_read(run, &closing, err));
    return sl_closing_format(v->production, &closing, &codes, result->closing, err);
}
