/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Runs the packs of a plan through the stages of a restore or a stream, and limits how many packs
 * are in progress at once.
 */
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"

struct turn {
    const struct restore *r;
    size_t stop, count;
};

static bool has_come(const void *turn)
{
    const struct turn *t = turn;

    return t->stop - t->r->landed < t->count;
}

sl_rc sl_restore_await(struct restore *r, size_t stop, size_t count, struct sl_line *line,
                       struct sl_err *err)
{
    const struct turn turn = { r, stop, count };

    sl_gate_lock(r->gate);
    while (!has_come(&turn) && !sl_line_failed(line))
        sl_gate_await(r->gate, has_come, &turn, LOOK_MS);
    bool mine = has_come(&turn);
    sl_gate_unlock(r->gate);
    return mine ? SL_OK : sl_fail(err, SL_E_CANCELLED, _("stopped"));
}

sl_rc sl_restore_want(void *job, void *item, struct sl_line *line, struct sl_err *err)
{
    struct restore *r = job;

    (void)item;
    SL_TRY(sl_reporter_go_on(r->in->voice, err));
    if (r->next_stop == r->plan->stop_count) {
        sl_line_end(line);
        return SL_OK;
    }
    SL_TRY(sl_restore_await(r, r->next_stop, r->cargo_count, line, err));
    struct cargo *c = &r->cargoes[r->next_stop % r->cargo_count];
    c->stop = r->next_stop++;
    return sl_line_pass(line, c, err);
}

sl_rc sl_restore_go(struct restore *r, const struct sl_stage *stages, size_t count,
                    struct sl_err *err)
{
    r->next_stop = r->next_write = r->landed = 0;
    sl_gather_turn(r->gather, 0);
    memset(r->early_write, 0, sizeof r->early_write);
    return sl_line_run(stages, count, r->in->one_thread, r, err);
}

void sl_restore_land(struct restore *r)
{
    sl_gate_lock(r->gate);
    r->landed++;
    sl_gate_unlock(r->gate);
    sl_gather_turn(r->gather, r->landed); /* the last stage alone moves it */
}
