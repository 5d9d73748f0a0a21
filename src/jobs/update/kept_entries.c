/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds and removes the entries that a guided offload has kept. See kept_entries.h.
 */
#include "update/kept_entries.h"

#include "update/roll_index.h"

struct sl_id sl_kept_entries_owner(const struct sl_id *keeper)
{
    struct sl_id owner = *keeper;

    owner.bytes[0] ^= 0xff;
    return owner;
}

void sl_kept_entries_remove(struct sl_packing_lists *lists, const struct sl_id *keeper)
{
    SL_AUTO_CLEAR(buf) ids = sl_buf_upto(SIZE_MAX / 2);
    const struct sl_id owner = sl_kept_entries_owner(keeper);

    (void)sl_packing_lists_list_supplements(lists, &owner, &ids, NULL);
    for (size_t at = 0; at < ids.len; at += SL_ID_BYTES)
        (void)sl_packing_lists_remove_supplement(lists, (const struct sl_id *)(ids.at + at), &owner,
                                                 NULL);
}

sl_rc sl_kept_entries_request_verification(struct sl_home *h, const struct sl_vault *v,
                                           struct sl_err *err)
{
    SL_AUTO_CLEAR(roll_index) index = { 0 };

    SL_TRY(sl_roll_index_open(h, v, true, &index, err));
    for (size_t r = 0; r < index.count; r++) {
        struct sl_indexed_roll *roll = &index.rolls[r];
        sl_packing_lists_select(index.lists, &roll->folder);
        for (size_t i = 0; i < v->keeper_count; i++) {
            SL_AUTO_CLEAR(buf) ids = sl_buf_upto(SIZE_MAX / 2);
            const struct sl_id owner = sl_kept_entries_owner(&v->keepers[i].id);
            if (!sl_roll_index_counts(roll) || roll->copies[i].state == SL_HOLDING_VERIFIED)
                continue;
            SL_TRY(sl_packing_lists_list_supplements(index.lists, &owner, &ids, err));
            roll->copies[i].is_pending |= ids.len > 0;
        }
    }
    return sl_roll_index_save(&index, err);
}
