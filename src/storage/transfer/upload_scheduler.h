/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Schedules uploads on a slow connection. There, parallel uploads all finish late, and a kill or a
 * long outage loses the partial progress of each. So the number of concurrent uploads, across all
 * keepers, is limited to what the connection is measured to need. On a fast connection nothing
 * waits.
 *
 * Uploads run one at a time, in the order in which they would finish if they shared the connection,
 * so no roll reaches a keeper later than with sharing. If keepers lack the same data, the lowest
 * shard number goes first, so a k-of-n roll is restorable after k/n of its upload time.
 */
#pragma once

#include <stdbool.h>
#include <stdint.h>

/* ---- number of concurrent uploads ---- */

#define SL_THIN_BYTES_S 524288u /* a connection with less total throughput counts as slow */

struct sl_width { /* initially all zero */
    unsigned now; /* concurrent uploads allowed; 0: unlimited */
    bool tries;   /* testing one more upload than `carried` was measured with */
    uint64_t carried;
    uint64_t bytes, ns, quiet_ns; /* of the current measurement */
    uint64_t since_ns;            /* time since an extra upload last brought no gain */
};
/* Updates the limit, given that `bytes` were transferred in the last `ns` over `at_work`
 * connections. */
void sl_width_look(struct sl_width *w, uint64_t ns, uint64_t bytes, unsigned at_work);

/* ---- order of uploads ---- */

enum sl_turn_is { SL_TURN_NONE, SL_TURN_WANTS, SL_TURN_SENDS, SL_TURN_RESTS };

struct sl_turn { /* one lane's scheduling state; protected by the mutex */
    enum sl_turn_is is;
    uint64_t since_ns; /* when `is` last changed */
    uint64_t rest_ns;  /* pause between its last two objects, mostly for verification */
    uint64_t sent;     /* objects sent; a lane that rejoins starts at its fair share */
    uint64_t left;     /* objects left of its current roll */
    uint8_t shard;
    bool quick; /* it has a separate or fast connection, so it never waits */
    uint64_t seen_bytes;
};
/* Returns true if x goes before y. */
bool sl_turn_before(const struct sl_turn *x, const struct sl_turn *y);

/* ---- taking turns: call these without the mutex ---- */

struct sl_sending;
struct lane;
/* Waits until this lane may send an object of a roll that has `left` objects remaining. Returns
 * false if stopped. */
bool sl_turn_take(struct sl_sending *s, struct lane *l, uint64_t left);
void sl_turn_sends(struct sl_sending *s, struct lane *l); /* starts sending without waiting */
void sl_turn_rests(struct sl_sending *s, struct lane *l); /* the keeper has received the bytes */
/* nothing more to send, or no connection */
void sl_turn_over(struct sl_sending *s, struct lane *l);

/* Measures the throughput. Call it about once a second, with the mutex held. */
void sl_turns_look(struct sl_sending *s, uint64_t passed_ns);
