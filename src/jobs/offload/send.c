/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fourth pipeline stage: passes a checked pack to the keepers' upload queues, one shard each. The
 * flight becomes free again when no queue needs its memory.
 */
#include <string.h>

#include "base/message.h"
#include "offload/internal.h"

/* Everything that the entry says of a pack is fixed when it leaves. */
static sl_rc describe_pack(struct part_plan *p, const struct flight *f, struct sl_err *err)
{
    SL_TRY(sl_buf_put(&p->packs[f->in_plan].header, sl_buf_view(&f->pack->header), err));
    memcpy(p->packs[f->in_plan].nonce, f->pack->nonce, sizeof f->pack->nonce);
    return SL_OK;
}

/* Its part waits for as many receipts as there are keepers. */
static void line_up(struct offload *o, struct flight *f, struct part_plan *p)
{
    sl_gate_lock(o->gate);
    sl_account_line_up(o, p);
    f->plan = NULL;
    p->closed |= f->closes;
    if (!f->bare) {
        o->checked_bytes += f->content;
        p->posted++;
        p->receipts_left += (unsigned)o->seat_count;
    } else {
        sl_account_land(o, f);
    }
    sl_gate_wake(o->gate);
    sl_gate_unlock(o->gate);
}

static sl_rc give(struct offload *o, struct flight *f, struct part_plan *p, struct sl_err *err)
{
    struct sl_load l = { .kind = SL_OBJECT_FULL,
                         .number = f->pack->head.number,
                         .names = &o->session->names,
                         .memory = f,
                         .of = p };

    for (size_t i = 0; i < o->seat_count; i++) {
        l.to[i].shard = o->session->session.seats[i].shard;
        if (f->slices[i] == NULL)
            continue;
        l.to[i].pieces[0] =
            (struct sl_view){ f->heads + i * SL_SHARD_HEAD_BYTES, SL_SHARD_HEAD_BYTES };
        l.to[i].pieces[1] = (struct sl_view){ f->slices[i], SL_SLICE_BYTES };
        SL_TRY(sl_checksum_note(o, i, SL_OBJECT_FULL, l.number, l.to[i].pieces, 2, err));
    }
    return sl_sending_give(o->sending, &l, err);
}

sl_rc sl_offload_hand(void *job, void *item, struct sl_line *line, struct sl_err *err)
{
    struct offload *o = job;
    struct flight *f = item;
    struct part_plan *p = f->plan;
    bool bare = f->bare;

    (void)line;
    SL_TRY(sl_reporter_go_on(o->in->voice, err));
    SL_TRY(sl_unplug_want_keepers(o, err));
    if (!bare)
        SL_TRY(describe_pack(p, f, err));
    line_up(o, f, p);
    if (!bare)
        SL_TRY(give(o, f, p, err));
    return o->in->one_thread ? sl_account_finish(o, err) : SL_OK;
}

sl_rc sl_flight_borrow(struct offload *o, struct sl_line *line, struct flight **ret,
                       struct sl_err *err)
{
    sl_rc rc = SL_OK;

    sl_gate_lock(o->gate);
    while (o->idle_count == 0 && rc == SL_OK) {
        rc = sl_sending_wait(o->sending, SL_WANTED_ROOM, err);
        if (rc == SL_OK && sl_line_failed(line))
            rc = sl_fail(err, SL_E_CANCELLED, _("stopped"));
    }
    if (rc == SL_OK)
        *ret = o->idle[--o->idle_count];
    sl_gate_unlock(o->gate);
    return rc;
}
