/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tracks the delivery of shards and entries. When every shard of a part is at its keeper or in the
 * spool, the part becomes a journal entry (write_entries.c). One thread writes the parts in order,
 * without blocking any upload queue.
 */
#include <stdlib.h>

#include "base/message.h"
#include "offload/internal.h"

/* ---- sending entries ---- */

/* Neither the keeper nor the spool takes what the keeper should hold: this run stops. What was
 * written stays, and the same offload goes on once there is room. With the gate held. */
static sl_rc no_place(const struct offload *o, unsigned seat, struct sl_err *err)
{
    const char *alias = o->seats[seat].info->alias;

    return sl_fail(
        err, SL_E_SYSTEM,
        _("the data for keeper '%s' can be stored neither at the keeper nor in the spool\n"
          "  do not format the card; free some space and run the same offload again, or leave the "
          "keeper out with --without %s\n"
          "  the spool: %s\n"
          "  the keeper: %s"),
        alias, alias, sl_sending_spool_trouble(o->sending),
        sl_sending_lane(o->sending, seat)->trouble);
}

/* Its slips go through the lanes like shards. They are in the state until the next one is saved,
 * and that waits until each is at its keeper or in the spool. */
sl_rc sl_offload_send_entry(struct offload *o, struct sl_entry_out *entry, struct sl_err *err)
{
    struct sl_load l = { .kind = SL_OBJECT_SLIP,
                         .number = entry->number,
                         .names = &o->session->names,
                         .memory = entry->slips };

    for (size_t i = 0; i < o->seat_count; i++)
        l.to[i].pieces[0] = (struct sl_view){ entry->slips + i * SL_SLIP_BYTES, SL_SLIP_BYTES };
    SL_TRY(sl_sending_give(o->sending, &l, err));
    entry->slips = NULL;
    return SL_OK;
}

sl_rc sl_account_settle(struct offload *o, struct sl_err *err)
{
    sl_rc rc = sl_sending_settle(o->sending, err);

    sl_gate_lock(o->gate);
    for (unsigned i = 0; i < o->seat_count && rc == SL_OK; i++)
        if (sl_sending_lane(o->sending, i)->given == SL_HELD_LACKS)
            rc = no_place(o, i, err);
    sl_gate_unlock(o->gate);
    return rc;
}

/* ---- receipts ---- */

static void free_plan(struct part_plan *p)
{
    for (size_t i = 0; i <= SL_PART_PACKS_MAX; i++)
        sl_buf_clear(&p->packs[i].header);
    sl_buf_clear(&p->manifest);
    free(p);
}

static sl_rc all_kept(const struct offload *o, const struct part_plan *p, struct sl_err *err)
{
    for (unsigned i = 0; i < o->seat_count; i++)
        if ((p->kept >> i & 1) == 0)
            return no_place(o, i, err);
    return SL_OK;
}

/* Plans come here with their first pack; packs of different parts may overtake each other. */
void sl_account_line_up(struct offload *o, struct part_plan *p)
{
    struct part_plan **at = &o->plans;

    while (*at != NULL && (*at)->number < p->number)
        at = &(*at)->next;
    if (*at == p)
        return;
    p->next = *at;
    *at = p;
}

/* ---- what the lanes tell ---- */

void sl_account_told(void *who, const struct sl_load *l, size_t seat, const struct sl_object *name,
                     enum sl_held held)
{
    struct offload *o = who;
    struct part_plan *p = l->of;
    struct sl_err why = { 0 };

    if (held == SL_HELD_WAITS && sl_account_owe(o, &o->seats[seat].info->id, name, &why) != SL_OK)
        sl_sending_fail(o->sending, &why);
    /* Entries pass through the spool for a moment whenever a run is resumed. */
    o->spool_grows |= held == SL_HELD_WAITS &&
                      (p != NULL || sl_sending_lane(o->sending, seat)->state == SL_LANE_AWAY);
    if (p == NULL) /* a slip */
        return;
    p->kept &= held == SL_HELD_LACKS ? ~(1u << seat) : UINT32_MAX;
    p->proved &= held != SL_HELD_PROVED ? ~(1u << seat) : UINT32_MAX;
    p->receipts_left--;
}

void sl_account_land(struct offload *o, struct flight *f)
{
    if (!f->bare) {
        o->packs++;
        sl_show_has_left(o, f);
    }
    sl_flight_forget(f);
    o->idle[o->idle_count++] = f;
}

void sl_account_freed(void *who, const struct sl_load *l)
{
    if (l->kind == SL_OBJECT_SLIP)
        free(l->memory);
    else
        sl_account_land(who, l->memory);
}

/* ---- the clerk ---- */

static bool part_is_ready(const struct offload *o)
{
    const struct part_plan *p = o->plans;

    return p != NULL && p->number == o->state.next_part && p->closed &&
           p->posted == p->pack_count && p->receipts_left == 0;
}

static bool is_due(const struct offload *o)
{
    return part_is_ready(o) || sl_sending_has_news(o->sending) || sl_show_is_due(o);
}

/* One part, if one is ready; what there is to say in any case. */
static sl_rc look_through(struct offload *o, struct sl_err *err)
{
    struct part_plan *p = NULL;
    sl_rc rc = SL_OK;

    sl_sending_say(o->sending);
    sl_offload_warn_of_spool(o);
    sl_gate_lock(o->gate);
    bool show = sl_show_is_due(o);
    if (part_is_ready(o)) {
        p = o->plans;
        o->plans = p->next;
        rc = all_kept(o, p, err);
    }
    sl_gate_unlock(o->gate);
    if (show)
        sl_offload_show(o);
    if (p == NULL)
        return SL_OK;
    if (rc == SL_OK)
        rc = sl_offload_write_part(o, p, err);
    free_plan(p);
    return rc;
}

static void keep_accounts(void *job, size_t number)
{
    struct offload *o = job;
    struct sl_err err = { 0 };
    sl_rc rc = SL_OK;

    (void)number;
    sl_gate_lock(o->gate);
    while (rc == SL_OK && !o->was_read) {
        if (!is_due(o)) {
            sl_gate_wait(o->gate, SL_SHOW_MS);
            continue;
        }
        sl_gate_unlock(o->gate);
        rc = look_through(o, &err);
        sl_wipe_stack_deep(); /* of names that were shown: this thread mostly waits */
        sl_gate_lock(o->gate);
    }
    if (rc != SL_OK)
        sl_sending_fail(o->sending, &err);
    sl_gate_unlock(o->gate);
}

static void dismiss(void *job)
{
    struct offload *o = job;

    sl_gate_lock(o->gate);
    o->was_read = true;
    sl_gate_wake(o->gate);
    sl_gate_unlock(o->gate);
}

sl_rc sl_account_begin(struct offload *o, struct sl_err *err)
{
    return o->in->one_thread ? SL_OK : sl_crew_start(1, keep_accounts, dismiss, o, &o->clerk, err);
}

void sl_account_end(struct offload *o)
{
    if (o->clerk == NULL)
        return;
    dismiss(o);
    sl_crew_join(SL_TAKE(o->clerk));
}

sl_rc sl_account_finish(struct offload *o, struct sl_err *err)
{
    sl_rc rc = SL_OK;

    while (o->in->one_thread && rc == SL_OK && is_due(o))
        rc = look_through(o, err);
    if (o->in->one_thread)
        return rc;
    sl_gate_lock(o->gate);
    while (rc == SL_OK && o->plans != NULL)
        rc = sl_sending_wait(o->sending, SL_WANTED_END, err);
    sl_gate_unlock(o->gate);
    return rc;
}

void sl_offload_drop_plans(struct offload *o)
{
    for (size_t i = 0; i < o->flight_count; i++)
        if (o->flights[i].plan != NULL)
            sl_account_line_up(o, o->flights[i].plan);
    if (o->reader.plan != NULL)
        sl_account_line_up(o, o->reader.plan);
    o->reader.plan = NULL;
    while (o->plans != NULL) {
        struct part_plan *p = o->plans;
        o->plans = p->next;
        free_plan(p);
    }
}
