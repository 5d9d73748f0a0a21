/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes a packing list (home/packing_list.h) for each part that a write-only machine offloads. The
 * list is prepared before the part's state is saved, and committed afterwards. So after a kill, no
 * finished part lacks a list, and no visible list describes a part that will be written again. A
 * failure is only a warning, because the verdict does not depend on parcels.
 */
#include <stdio.h>

#include "base/message.h"
#include "format/field_writer.h"
#include "offload/internal.h"

static void warn_packing_list_not_saved(struct offload *o, const char *cause)
{
    char text[1200];

    if (o->packing.has_warned)
        return;
    o->packing.has_warned = true;
    (void)snprintf(text, sizeof text,
                   _("cannot save this roll's packing list: %.400s\n"
                     "  the keepers' copies are not affected, but sending the whole roll in "
                     "parcels needs a member's key folder"),
                   cause);
    o->args->reporter->report(o->args->reporter->ctx, SL_SAY_WARNING, text);
}

static sl_rc increment_packing_list_count(void *ctx, const struct sl_id *id, struct sl_err *err)
{
    uint64_t *count = ctx;

    (void)id;
    (void)err;
    ++*count;
    return SL_OK;
}

void sl_offload_open_packing_lists(struct offload *o)
{
    SL_AUTO_FREE(packing_lists) *lists = NULL;
    struct sl_err cause = { 0 };

    /* A member finds the shards through the journal. The attachments of testimony get no list,
     * because it would show that, and when, this machine submitted some. */
    if (o->args->vault->journal_identity != NULL || o->args->date_only)
        return;
    if (sl_packing_lists_open(o->args->home, o->args->vault, true, &lists, &cause) != SL_OK ||
        sl_packing_lists_each_committed_id(lists, increment_packing_list_count, &o->packing.run,
                                           &cause) != SL_OK) {
        warn_packing_list_not_saved(o, cause.text);
        return;
    }
    o->packing.lists = SL_TAKE(lists);
    /* The previous run may have been killed just after it saved its state. */
    if (!o->state.complete)
        sl_offload_commit_packing_list(o);
}

struct sl_listed_shard *sl_offload_shard_in_packing_list(const struct offload *o,
                                                         const struct sl_upload_request *upload,
                                                         size_t slot)
{
    struct pending_part *p = upload->user_data;

    return &p->listed[(size_t)(upload->number - p->first_pack) * o->slot_count + slot];
}

void sl_offload_save_pending_packing_list(struct offload *o, const struct pending_part *p)
{
    struct sl_packing_list list = { .roll = o->state.roll,
                                    .run = o->packing.run,
                                    .part = p->number,
                                    .is_last = p->last,
                                    .is_proxy = o->args->proxy_run != NULL,
                                    .manifest_in_pack = p->manifest_in_pack,
                                    .keeper_count = (uint8_t)o->slot_count,
                                    .pack_count = (uint8_t)p->pack_count,
                                    .shards = p->listed };
    const struct sl_view first = { o->state.first_session, sizeof o->state.first_session };
    struct sl_err cause = { 0 };

    if (o->packing.lists == NULL)
        return;
    if (sl_view_is_all_zero(first)) {
        warn_packing_list_not_saved(o, _("an earlier version of Safelight began the roll"));
        return;
    }
    sl_session_roll_number(first.at, list.number);
    for (size_t i = 0; i < o->slot_count; i++)
        list.keepers[i] = o->slots[i].info->id;
    if (sl_packing_lists_store_uncommitted(o->packing.lists, o->state.last_part, &list, &cause) !=
        SL_OK)
        warn_packing_list_not_saved(o, cause.text);
}

void sl_offload_commit_packing_list(struct offload *o)
{
    struct sl_err cause = { 0 };

    if (o->packing.lists == NULL || o->state.next_part == 0)
        return;
    const sl_rc rc = sl_packing_lists_commit(o->packing.lists, o->state.last_part, &cause);
    if (rc != SL_OK)
        warn_packing_list_not_saved(
            o, rc == SL_E_MISSING ? _("an earlier run did not list its data") : cause.text);
}
