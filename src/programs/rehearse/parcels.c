/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The rehearsal's parcels. The laptop on set packs them after the offload, and the editor receives
 * them after the last raid.
 */
#include <safelight.h>

#include "base/err.h"
#include "base/message.h"
#include "base/own.h"
#include "rehearse/folder_tree.h"
#include "rehearse/internal.h"
#include "rehearse/story.h"

sl_rc sl_rehearse_send_parcels(struct sl_rehearsal *r, struct sl_err *err)
{
    SL_AUTO_CLEAR(parcels_sent) sent = { 0 };
    char size[32];

    /* Nobody has read the journal since the kit was made. The last raid returns to this state. */
    SL_TRY(sl_tree_copy(r->os, r->work_dir.fd, SL_WORK_PEOPLE, SL_WORK_EARLY_PEOPLE, false, err));
    const struct sl_work_path folder = sl_rehearse_work_path(r, SL_WORK_PARCELS);
    /* A courier has no budget, which the user's own card could exceed. */
    const struct sl_parcels_send job = {
        .at = r->on_set, .folder = folder.path, .courier = true, .disk_stays = true
    };
    sl_rc rc = sl_write_parcels(r->sl, &job, &sent, err);
    SL_TRY(sl_note(err, rc, _("packing the parcels")));
    r->parcels_sent = sent.parcel_count;
    sl_log(r->sl, SL_LEVEL_INFO,
           _("the laptop on set packs %s of parcels (numbered, encrypted files) with only its "
             "kit, and a courier takes them abroad"),
           sl_rehearse_format_size(sent.bytes, size));
    sl_story_print_parcels_sent(r);
    return SL_OK;
}

sl_rc sl_rehearse_receive_parcels(struct sl_rehearsal *r, struct sl_err *err)
{
    SL_AUTO_CLEAR(parcels_received) received = { 0 };

    const struct sl_work_path from = sl_rehearse_work_path(r, SL_WORK_PARCELS);
    const struct sl_work_path to = sl_rehearse_work_path(r, SL_WORK_RECEIVED);
    const struct sl_parcels_receive job = { .at = r->at[SL_ACTOR_EDITOR],
                                            .from = from.path,
                                            .to = to.path };
    sl_rc rc = sl_parcels_receive(r->sl, &job, &received, err);
    SL_TRY(sl_note(err, rc, _("receiving the parcels")));
    for (size_t i = 0; i < received.roll_count; i++) {
        const struct sl_received_roll *roll = &received.rolls[i];
        if (roll->state != SL_ARRIVAL_ARRIVED)
            return sl_fail(err, SL_E_BROKEN, _("the rehearsal failed: roll %s has not arrived"),
                           roll->number);
        sl_log(r->sl, SL_LEVEL_INFO, _("the editor verifies the parcels: roll %s has arrived"),
               roll->number);
    }
    r->parcels_received = received.parcels - received.damaged;
    sl_story_print_parcels_received(r);
    return SL_OK;
}
