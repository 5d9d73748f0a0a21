/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The definition of `struct sl`, the library context. Only context/ and api/ may access its
 * members. Other code uses context.h to check for cancellation and to send messages to the calling
 * program.
 */
#pragma once

#include <safelight.h>
#include <stdatomic.h>

#include "base/err.h"
#include "base/limits.h"
#include "base/os.h"
#include "context/context.h"
#include "context/memory_files.h"
#include "home/deferred_removal.h"
#include "net/net.h"

struct sl {
    const struct sl_os *os;
    struct sl_talk talk;
    atomic_bool stop;     /* set by sl_stop(), never cleared; lock-free, so a signal may set it */
    atomic_flag *talking; /* serialises messages from several threads */
    struct {
        _Atomic uint64_t since_ns, told_ns;
    } quiet[SL_KEEPERS_MAX + 1]; /* stalled keepers: stall_warning.c */
    bool swap_told;              /* warn only once per run */
    bool unlocked_told;
    bool warned_of_work_factor;
    bool share_told;            /* sl_words_warn_trustee() */
    struct sl_unheard *unheard; /* held from an offload until sl_offload_done(); may be NULL */
    bool keeps_words;           /* sl_keep_passphrase() */
    struct sl_secret *words;    /* the last passphrase that unlocked a home, or NULL */
    struct sl_held_files held;
    struct sl_net_sleep sleep; /* not in the vault, which is copied while threads write this */
    bool watches_sleep;
    const struct sl_memory_file *memory_files; /* see memory_files.h; or NULL */
};

/* Remembers a passphrase (NULL: none) for the next home, if sl_keep_passphrase() was called. */
void sl_words_keep(struct sl *sl, const struct sl_secret *words);

/* Works like sl_start() with a custom OS abstraction, for tests and the simulator. `os` must
 * outlive the process's last use of the crypto module. Both callbacks in `talk` may be NULL. */
sl_rc sl_start_on(const struct sl_os *os, const struct sl_talk *talk, struct sl **ret,
                  struct sl_err *err);
