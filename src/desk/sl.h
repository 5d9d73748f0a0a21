/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The struct behind `struct sl`: desk/ and api/ alone look into it. How journeys ask whether to
 * stop, and speak to the program that called, stands in desk.h.
 */
#pragma once

#include <safelight.h>
#include <stdatomic.h>

#include "base/err.h"
#include "base/limits.h"
#include "base/os.h"
#include "desk/desk.h"
#include "home/held_files.h"
#include "net/net.h"

struct sl {
    const struct sl_os *os;
    struct sl_talk talk;
    atomic_bool stop;     /* set by sl_stop(), never cleared; lock-free, so a signal may set it */
    atomic_flag *talking; /* several threads may have something to say */
    struct {
        _Atomic uint64_t since_ns, told_ns;
    } quiet[SL_KEEPERS_MAX + 1]; /* from which nothing comes: quiet.c */
    bool swap_told;              /* once in a run is enough */
    bool unlocked_told;
    bool share_told;            /* sl_words_warn_trustee() */
    struct sl_unheard *unheard; /* of an offload, until sl_offload_done(); NULL: nothing */
    bool keeps_words;           /* sl_keep_passphrase() */
    struct sl_secret *words;    /* the last that opened a home, or NULL */
    struct sl_held_files held;
    struct sl_net_sleep sleep; /* not in the vault, which is copied while threads write this */
    bool watches_sleep;
};

/* Note a passphrase (NULL: none) for the next home, where that is wanted. */
void sl_words_keep(struct sl *sl, const struct sl_secret *words);

/* sl_start() on a machine of one's own (tests, simulator). `os` outlives the process's last use
 * of the crypto room. Both callbacks of `talk` may be NULL. */
sl_rc sl_start_on(const struct sl_os *os, const struct sl_talk *talk, struct sl **ret,
                  struct sl_err *err);
