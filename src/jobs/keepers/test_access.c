/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight keeper test`: finds out what this machine's credentials allow at each keeper, and
 * measures its speed.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "context/follow_keepers.h"
#include "home/lost_keepers.h"
#include "keepers/list.h"

#define SAMPLES    5u     /* small requests, of which the median counts */
#define FULL_TIMED 4u     /* whole shards read for the rate */
#define TEST_MS    10000u /* without a byte either way: who asks what is wrong is told by then */

struct known { /* objects that are there, to be read in a test */
    struct sl_object at[FULL_TIMED];
    size_t count;
};

static sl_rc note_some(void *who, const struct sl_object *name, uint64_t bytes, struct sl_err *err)
{
    struct known *k = who;

    (void)bytes;
    (void)err;
    if (k->count < FULL_TIMED)
        k->at[k->count++] = *name;
    return SL_OK;
}

static int by_size(const void *a, const void *b)
{
    uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;

    return x < y ? -1 : x > y ? 1 : 0;
}

static uint64_t rate_of(uint64_t bytes, uint64_t ns)
{
    return ns > 0 ? (uint64_t)((double)bytes * 1e9 / (double)ns) : 0;
}

/* The median of a few small requests. */
static void time_small(const struct sl_os *os, struct sl_keeper *k, const struct known *slips,
                       uint8_t *to, struct sl_keeper_tested *ret)
{
    uint64_t ns[SAMPLES];

    for (unsigned i = 0; i < SAMPLES; i++) {
        uint64_t from = os->monotonic_ns(os->self);
        if (slips->count == 0 ||
            sl_keeper_get(k, &slips->at[i % slips->count], 0, 4096, to, NULL) != SL_OK)
            return;
        ns[i] = os->monotonic_ns(os->self) - from;
    }
    qsort(ns, SAMPLES, sizeof *ns, by_size);
    ret->latency_us = ns[SAMPLES / 2] / 1000u;
    ret->timed = true;
}

static void time_whole(const struct sl_os *os, struct sl_keeper *k, const struct known *full,
                       uint8_t *to, struct sl_keeper_tested *ret)
{
    uint64_t bytes = 0, from = os->monotonic_ns(os->self);

    for (size_t i = 0; i < full->count; i++)
        if (sl_keeper_get(k, &full->at[i], 0, SL_FULL_BYTES, to, NULL) == SL_OK)
            bytes += SL_FULL_BYTES;
    ret->read_bytes_s = rate_of(bytes, os->monotonic_ns(os->self) - from);
}

/* Whoever may not write measures with what is there. False where no whole shard is taken: a few
 * bytes say nothing of that. */
static bool time_both(const struct sl_os *os, struct sl_keeper *k, const struct known *full,
                      uint8_t *to, struct sl_keeper_tested *ret)
{
    struct sl_keeper_pace pace = { 0 };
    struct sl_err why = { 0 };

    sl_rc rc = sl_keeper_pace(k, &pace, &why);
    if (rc != SL_OK)
        sl_keepers_copy_first_line(ret->trouble, sizeof ret->trouble, why.text);
    ret->write_bytes_s = rate_of(SL_FULL_BYTES, pace.write_ns);
    ret->read_bytes_s = rate_of(SL_FULL_BYTES, pace.read_ns);
    ret->left = pace.left;
    if (ret->read_bytes_s == 0)
        time_whole(os, k, full, to, ret);
    return rc != SL_E_SYSTEM && rc != SL_E_RETRY; /* full, or swallowed on the way */
}

/* As the verdict of an offload has it, with an entry that lies there: a disk may read and write,
 * and never show that anything left memory. */
static bool proves(struct sl_keeper *k, const struct sl_object *slip, uint8_t *room)
{
    struct sl_pages scratch = { sl_pages_new(SL_KEEPER_SCRATCH), SL_KEEPER_SCRATCH };
    struct sl_view bytes = { room, SL_SLIP_BYTES };
    enum sl_proof proof = SL_PROOF_NONE;

    sl_rc rc =
        scratch.at == NULL ? SL_E_SYSTEM : sl_keeper_get(k, slip, 0, SL_SLIP_BYTES, room, NULL);
    if (rc == SL_OK)
        rc = sl_keeper_prove(k, slip, &bytes, 1, scratch, &proof, NULL);
    free(scratch.at);
    return rc == SL_OK && sl_proof_counts(proof);
}

static sl_rc test_one(const struct sl_os *os, struct sl_keeper *k, struct sl_keeper_tested *ret,
                      struct sl_err *err)
{
    struct known slips = { 0 }, full = { 0 };
    struct sl_keeper_powers p = { 0 };
    uint8_t *to = malloc(SL_FULL_BYTES);
    struct sl_err why = { 0 };

    SL_TRY(sl_have(to, err));
    (void)sl_keeper_list(k, SL_OBJECT_SLIP, note_some, &slips, NULL, NULL);
    (void)sl_keeper_list(k, SL_OBJECT_FULL, note_some, &full, NULL, NULL);
    time_small(os, k, &slips, to, ret);
    bool takes = time_both(os, k, &full, to, ret);
    sl_rc rc = sl_keeper_try(k, &p, &why);
    if (p.prove == SL_CAN_YES && slips.count > 0 && !proves(k, &slips.at[0], to))
        p.prove = SL_CAN_NO;
    free(to);
    if (rc != SL_OK)
        sl_keepers_copy_first_line(ret->trouble, sizeof ret->trouble, why.text);
    if (!takes && p.write == SL_CAN_YES)
        p.write = SL_CAN_NO;
    const enum sl_can from[6] = { p.write, p.read, p.list, p.prove, p.overwrite, p.remove };
    enum sl_power *const into[6] = { &ret->write, &ret->read,      &ret->list,
                                     &ret->prove, &ret->overwrite, &ret->remove };
    for (unsigned i = 0; i < 6; i++)
        *into[i] = from[i] == SL_CAN_YES  ? SL_POWER_YES
                   : from[i] == SL_CAN_NO ? SL_POWER_NO
                                          : SL_POWER_UNKNOWN;
    ret->empties = ret->overwrite == SL_POWER_YES || ret->remove == SL_POWER_YES;
    if (sl_keeper_note(k, ret->note, NULL) != SL_OK)
        ret->note[0] = '\0';
    return SL_OK;
}

/* Its line shows what is wrong; what to do about that follows in the message. */
static void tell_what_helps(struct sl *sl, const struct sl_keeper_info *k, const char *why)
{
    const char *more = strchr(why, '\n');

    if (sl_keeper_is_dialled(k->url))
        sl_tell(sl, SL_SAY_WARNING,
                _("keeper '%s' refuses access%s%s\n"
                  "  if its password or key was changed: safelight keeper move %s --access FILE"),
                k->alias, more != NULL ? ":" : "", more != NULL ? more : "",
                sl_typed(k->alias).text);
    else if (more != NULL)
        sl_tell(sl, SL_SAY_WARNING, _("keeper '%s' refuses access:%s"), k->alias, more);
}

static sl_rc reach_and_test(struct sl *sl, const struct sl_way *way, size_t place,
                            struct sl_keeper_tested *t, struct sl_err *err)
{
    const struct sl_keeper_info *info = &way->vault->keepers[place];
    SL_AUTO_FREE(keeper) *k = NULL;
    struct sl_err why = { 0 };

    *t = (struct sl_keeper_tested){ 0 };
    (void)snprintf(t->alias, sizeof t->alias, "%s", info->alias);
    (void)sl_keeper_account_empties(info->url, &t->account_empties, NULL);
    sl_rc rc = sl_way_reach(way, place, &k, &why);
    t->away = rc != SL_OK;
    if (!t->away)
        return test_one(way->os, k, t, err);
    sl_keepers_copy_first_line(t->trouble, sizeof t->trouble, why.text);
    if (rc == SL_E_REFUSED)
        tell_what_helps(sl, info, why.text);
    return SL_OK;
}

sl_rc sl_keeper_test_all(struct sl *sl, const struct sl_home_at *at, const char *alias,
                         sl_keeper_each_tested *each, void *who, struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    struct sl_way way;
    bool away = false;
    size_t only = 0;

    SL_TRY(sl_vault_open(sl, at, &open, err));
    if (alias != NULL)
        SL_TRY(sl_keepers_find(sl, &open, alias, &only, err));
    sl_way_begin(&way, sl_os_of(sl), open.vault, SL_PATIENCE_ANSWER);
    way.anew = true;
    if (way.net.silence_ms > TEST_MS)
        way.net.silence_ms = TEST_MS;
    sl_rc rc = SL_OK;
    for (size_t i = 0; rc == SL_OK && i < open.vault->keeper_count; i++) {
        struct sl_keeper_tested t;
        if (alias != NULL && i != only)
            continue;
        rc = sl_go_on(sl, err);
        if (rc == SL_OK)
            rc = reach_and_test(sl, &way, i, &t, err);
        if (rc == SL_OK)
            rc = each(who, &t, err);
        away |= rc == SL_OK && t.away && !sl_vault_lost(open.vault, i);
    }
    sl_way_clear(&way);
    SL_TRY(rc);
    return away ? sl_fail(err, SL_E_RETRY, _("a keeper is unreachable")) : SL_OK;
}
