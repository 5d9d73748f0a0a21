/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides which stalled or unreachable keepers are still worth waiting for, after all other lanes
 * have finished. Every case has a deadline, so a keeper that is really gone ends the command too.
 */
#include "transfer/upload_queue.h"

#define MS UINT64_C(1000000)

/* A connection that is only slow to recover gets SL_STALL_MAX_MS. An unreachable keeper is probed
 * once more, because nobody probes it while the other lanes finish, and that can take hours. */
static bool may_recover(const struct sl_sending *s, const struct lane *l, uint64_t now)
{
    uint64_t moved = __atomic_load_n(&l->moved_ns, __ATOMIC_RELAXED);

    if (s->in.needs_more == NULL || !sl_keeper_is_dialled(l->info->url))
        return false;
    if (l->now.state == SL_LANE_AWAY)
        return l->away_ns + SOON_MS * MS < s->retry_ns;
    return now < (moved > l->stuck_ns ? moved : l->stuck_ns) + SL_STALL_MAX_MS * MS;
}

uint32_t sl_lanes_to_retry(const struct sl_sending *s)
{
    uint32_t lanes = 0;

    for (size_t i = 0; i < s->in.lane_count && !s->failed; i++) {
        const struct lane *l = &s->lanes[i];
        if (!sl_lane_has_work(l) || (l->now.state != SL_LANE_AWAY && !l->stuck))
            continue;
        if (sl_net_just_woke(s->in.os, &s->in.vault->net) ||
            may_recover(s, l, s->in.os->monotonic_ns(s->in.os->self)))
            lanes |= 1u << i;
    }
    return lanes;
}
