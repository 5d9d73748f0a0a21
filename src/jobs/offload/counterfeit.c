/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The steps with which an offload finds counterfeit disks, and avoids known ones (SAFE-34).
 */
#include "offload/counterfeit.h"

#include "offload/internal.h"
#include "update/listed_samples.h"

sl_rc sl_counterfeit_leave_out_disks(struct sl_offload_args *args, struct sl_err *err)
{
    const struct sl_vault *v = args->vault;
    const uint32_t disks = sl_samples_counterfeit_disks(v) & ~args->without;

    if (disks == 0)
        return SL_OK;
    args->without |= disks;
    const struct disk_survey survey = sl_offload_survey_disks(args);
    const unsigned set = sl_offload_choose_set(args, &survey, SL_SHARD_BYTES);
    if (sl_offload_can_take_card(args, sl_offload_keepers_of_set(args, set)))
        return SL_OK;
    return sl_samples_refuse_counterfeit(v, disks, err);
}

/* Without the index, the samples come only from the disks' folders. */
void sl_counterfeit_suggest_samples(const struct offload *o)
{
    SL_AUTO_CLEAR(roll_index) index = { 0 };

    if (sl_roll_index_open(o->args->home, o->args->vault, false, &index, NULL) == SL_OK)
        sl_listed_samples_suggest(&index);
}

uint32_t sl_counterfeit_reread_samples(const struct offload *o, uint32_t keepers,
                                       enum sl_samples_extent extent)
{
    return sl_samples_reread(o->args->vault, keepers, extent,
                             o->args->one_thread || o->args->low_memory, o->args->reporter);
}
