/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Connects to a production's keepers with timeouts and cancellation. A keeper that stays silent for
 * a whole timeout counts as unreachable for the rest of the command. A server that accepts
 * connections and never responds therefore costs one timeout, however many operations use it.
 */
#pragma once

#include "base/own.h"
#include "base/reporter.h"
#include "home/home.h"
#include "keeper/keeper.h"

/* Timeout policies, from longest to shortest:
 *   - WORK: a transfer is in progress, on a connection that may be down for minutes.
 *   - ANSWER: the user is waiting; one attempt, with at most SL_ANSWER_MS of silence.
 *   - GLANCE: once enough keepers have responded, a much slower one is not waited for. */
enum sl_patience {
    SL_PATIENCE_WORK,
    SL_PATIENCE_ANSWER,
    SL_PATIENCE_GLANCE,
};
#define SL_ANSWER_MS    10000u
#define SL_GLANCE_MS    2000u /* a keeper is late after this time, if it is also ... */
#define SL_GLANCE_TIMES 3u    /* ... this many times slower than the slowest of the others */

/* Remembers which keepers were unreachable during one command. `vault->fleet` points to it; if that
 * is NULL, nothing is remembered. Thread-safe. */
struct sl_fleet;
sl_rc sl_fleet_new(struct sl_fleet **ret, struct sl_err *err);
void sl_fleet_free(struct sl_fleet *f);
SL_OWNED(fleet)

/* connection settings; must not move, and must outlive every handle opened through it */
struct sl_way {
    const struct sl_os *os;
    const struct sl_vault *vault;
    enum sl_patience patience;
    struct sl_net_rules net; /* the vault's, with this timeout and our own cancellation callback */
    const struct sl_reporter *voice; /* can also cancel; NULL: none */
    bool anew;                       /* also try keepers that were unreachable in this command */
    bool hurry;                      /* atomic */
};

void sl_way_begin(struct sl_way *w, const struct sl_os *os, const struct sl_vault *v,
                  enum sl_patience patience);
void sl_way_clear(struct sl_way *w); /* wipes it, because the network proxy may have a password */
/* Changes the timeout policy, for open handles too. No handle may be in use during the call. */
void sl_way_wait(struct sl_way *w, enum sl_patience patience);
/* While `hurry` is set, every wait on these handles is cancelled. Thread-safe. */
void sl_way_hurry(struct sl_way *w, bool hurry);

/* Opens keeper `place` of the vault, like sl_keeper_open(). Also returns SL_E_RETRY if the keeper
 * was already unreachable in this command with at least the current timeout. The caller owns
 * *ret. */
sl_rc sl_way_reach(const struct sl_way *w, size_t place, struct sl_keeper **ret,
                   struct sl_err *err);
/* Tests whether the keeper accepts a whole shard (sl_keeper_must_take()), with
 * SL_PATIENCE_ANSWER. */
sl_rc sl_way_try_out(const struct sl_os *os, const struct sl_vault *v, size_t place,
                     struct sl_err *err);
/* Records the result of a request to keeper `place`. SL_E_RETRY marks it unreachable; any other
 * result clears the mark. */
void sl_way_heard(const struct sl_way *w, size_t place, sl_rc rc, const struct sl_err *why);
/* Like sl_way_heard(), for a caller that knows the duration. The other two functions report whether
 * a keeper was silent: accepting a connection without responding costs a full timeout, unlike
 * refusing it. */
void sl_way_heard_after(const struct sl_way *w, size_t place, uint64_t ns, sl_rc rc,
                        const struct sl_err *why);
bool sl_way_is_silence(const struct sl_way *w, uint64_t ns);
bool sl_way_was_silent(const struct sl_way *w, size_t place);

/* ---- all keepers in parallel ---- */

typedef sl_rc sl_way_ask(void *who, size_t place, unsigned hand, struct sl_err *err);
struct sl_asking_all {
    uint32_t places; /* bit i: keeper i of the vault */
    /* workers per keeper; only the first one's result counts, the others may connect too */
    unsigned hands;
    size_t at_once; /* most workers in total; 1: only this thread, in order */
    sl_way_ask *ask;
    void *who;
};
struct sl_answers {
    sl_rc rc[SL_KEEPERS_MAX]; /* SL_OK for keepers that were not asked */
    struct sl_err why[SL_KEEPERS_MAX];
};
/* Runs the request for each keeper, and waits according to the timeout policy of `w`. A keeper that
 * did not respond gets SL_E_RETRY. */
void sl_way_each(struct sl_way *w, const struct sl_asking_all *a, struct sl_answers *ret);
