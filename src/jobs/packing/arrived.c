/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight send --arrived`: records what the receiver has reported. Later runs skip these rolls.
 */
#include "packing/run.h"

static sl_rc set_roll_as_arrived(struct sl_packing *run, const char *typed, struct sl_err *err)
{
    size_t roll = 0;

    SL_TRY(sl_source_find_roll(run->source, typed, &roll, err));
    struct sl_recorded_roll *recorded = &run->record.rolls[run->rolls[roll].recorded];
    if (run->rolls[roll].is_named)
        return SL_OK;
    run->rolls[roll].is_named = true;
    if (!run->source->rolls[roll].is_finished && !run->source->rolls[roll].has_gaps &&
        !recorded->is_packed)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("roll-incomplete", .roll = recorded->number),
                          _("roll %s cannot have arrived: its offload is unfinished"),
                          recorded->number);
    /* This is no error, because another computer may have sent the roll. */
    if (!recorded->is_packed)
        sl_warn(run->sl, SL_TAG("roll-skipped", .roll = recorded->number),
                _("roll %s was not completely packed here, and will now be skipped\n"
                  "  if nobody else has sent it: safelight send --parcels DIR %s"),
                recorded->number, recorded->number);
    recorded->has_arrived = true;
    sl_packing_set_roll_packed_status(run, roll);
    return SL_OK;
}

sl_rc sl_parcels_mark_arrived(struct sl *sl, const struct sl_home_at *at, const char *const *rolls,
                              size_t count, bool dry_run, struct sl_parcels_sent *ret,
                              struct sl_err *err)
{
    const struct sl_parcels_send job = { .at = *at, .dry_run = dry_run };
    SL_AUTO_CLEAR(packing) run = { 0 };

    *ret = (struct sl_parcels_sent){ 0 };
    SL_TRY(sl_packing_open(sl, &job, ret, &run, err));
    SL_TRY(sl_packing_index_packs(&run, err));
    sl_packing_map_packs_to_parcels(&run);
    for (size_t i = 0; i < count; i++)
        SL_TRY(set_roll_as_arrived(&run, rolls[i], err));
    SL_TRY(sl_packing_save_parcel_record(&run, err));
    ret->has_result = true;
    return SL_OK;
}
