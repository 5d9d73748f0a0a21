/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Runs `seized` in the production of trustee_production.h, where the editor was granted the locker
 * "sound".
 */
#pragma once

#include <safelight.h>

#include "api/dishonest_member.h"
#include "journal/later_lockers.h"
#include "open_production/sync_journal.h"

/* The caller clears *ret. */
static inline sl_rc team_seized(struct team *c, const struct sl_os *os, const char *name,
                                struct sl_seized_done *ret)
{
    struct sl *sl = world_start(&c->w, os);
    const struct sl_seized job = { .at = world_at(&c->w, "maker"), .name = name };

    sl_seized_done_clear(ret);
    return sl == NULL ? c->w.rc
                      : world_finish(&c->w, sl, sl_seized_respond(sl, &job, ret, &c->w.err));
}

/* Counts the later lockers that the keepers show to a trustee. */
static inline size_t team_later_lockers(struct team *c)
{
    struct sl_journal *j = NULL;
    struct inside in;

    inside_enter(&in, c, "t1");
    inside_must(&in, sl_production_sync_journal(in.sl, &in.o, false, &j, &in.err), "journal");
    const size_t count = j->later_lockers.count;
    sl_journal_free(j);
    inside_leave(&in);
    return count;
}
