/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Guides the receiver through unplugging each disk once, so that what is read afterwards cannot
 * come from a cache. The steps and their rules are those of a guided offload, without a card.
 */
#include "audit/disk_watch.h"
#include "base/message.h"
#include "receive/internal.h"

struct unplugging {
    const struct sl_receive_run *run;
    const struct sl_vault *vault;
    uint32_t usable; /* the disks that can still count */
    bool needs_claim, gave_up;
    struct sl_unplugged_disks *result;
};

static enum sl_unplug_reply ask(struct unplugging *u, enum sl_unplug_step step, uint32_t keepers,
                                bool again)
{
    const struct sl_parcels_receive *job = u->run->job;
    const char *names[SL_KEEPERS_MAX];
    struct sl_unplug_request request = {
        .step = step, .again = again, .keepers = names, .need = u->vault->need, .roll = ""
    };
    struct sl_unplug_answer answer = { .reply = SL_UNPLUG_STOP };
    struct sl_err ignored = { 0 };

    for (size_t i = 0; i < u->vault->keeper_count; i++)
        if ((keepers >> i & 1) != 0)
            names[request.keeper_count++] = u->vault->keepers[i].alias;
    u->gave_up = u->gave_up || sl_check_cancelled(u->run->sl, NULL) != SL_OK ||
                 job->unplug(job->unplug_ctx, &request, &answer, &ignored) != SL_OK ||
                 answer.reply == SL_UNPLUG_STOP;
    return u->gave_up ? SL_UNPLUG_STOP : answer.reply;
}

static void pause_between_polls(const struct unplugging *u)
{
    u->run->os->sleep_ms(u->run->os->self, SL_DISK_POLL_MS);
}

static uint32_t find_missing(const struct unplugging *u, uint32_t among)
{
    return among & ~sl_disk_watch_connected(u->run->os, u->vault, among);
}

static void drop_disks_failing_write_test(struct unplugging *u, uint32_t among)
{
    u->usable &= ~sl_disk_watch_failing_write_test(u->run->os, u->vault, among);
}

/* An ejected disk may be pulled out at any moment, so `retested` are tested meanwhile (PAGE-15). */
static void ask_to_reconnect(struct unplugging *u, uint32_t keepers, uint32_t retested)
{
    for (bool again = false;
         keepers != 0 && ask(u, SL_UNPLUG_RETURN_DISK, keepers, again) == SL_UNPLUG_YES;
         again = true)
        for (unsigned ms = 0; (keepers = find_missing(u, keepers)) != 0 && ms < SL_DISK_RETURN_MS;
             ms += SL_DISK_POLL_MS) {
            if (ms % SL_DISK_RETEST_MS == 0)
                drop_disks_failing_write_test(u, retested);
            pause_between_polls(u);
        }
    u->usable &= ~keepers;
}

static uint32_t confirm_absent(const struct unplugging *u, uint32_t keepers)
{
    for (unsigned ms = 0;; ms += SL_DISK_POLL_MS) {
        keepers = sl_disk_watch_absent(u->run->os, u->vault, keepers);
        if (ms >= SL_DISK_GONE_MS || keepers == 0)
            return keepers;
        pause_between_polls(u);
    }
}

static void ask_to_unplug_each_disk(struct unplugging *u)
{
    for (bool again = false;;) {
        /* A disk that is missing already would seem to be the one that is unplugged next. */
        ask_to_reconnect(u, find_missing(u, u->usable), 0);
        const uint32_t before = u->usable, remaining = before & ~u->result->returned;
        if (remaining == 0)
            return;
        const enum sl_unplug_reply reply = ask(u, SL_UNPLUG_PULL_DISK, remaining, again);
        if (reply != SL_UNPLUG_YES && reply != SL_UNPLUG_GONE)
            return;
        const uint32_t gone = confirm_absent(u, before);
        again = (gone & remaining) == 0;
        if (gone == 0)
            continue;
        for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
            u->result->together[i] |= (gone >> i & 1) != 0 ? gone : 0;
        drop_disks_failing_write_test(u, before & ~gone);
        u->result->returned |= gone;
        u->needs_claim |= reply == SL_UNPLUG_GONE;
        ask_to_reconnect(u, gone, reply == SL_UNPLUG_GONE ? before & ~gone : 0);
    }
}

sl_rc sl_receive_unplug_disks(const struct sl_receive_run *run, uint32_t disks,
                              struct sl_unplugged_disks *ret, struct sl_err *err)
{
    struct unplugging u = { .run = run, .vault = run->prod.vault, .usable = disks, .result = ret };

    *ret = (struct sl_unplugged_disks){ 0 };
    do {
        ret->returned = 0;
        u.needs_claim = false;
        ask_to_unplug_each_disk(&u);
        ret->returned &= u.usable;
    } while (u.needs_claim && ret->returned != 0 &&
             ask(&u, SL_UNPLUG_CLAIM, ret->returned, false) == SL_UNPLUG_NO);
    return u.gave_up ? sl_fail(err, SL_E_CANCELLED,
                               _("stopped before the disks were read, so there is no message"))
                     : SL_OK;
}
