/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The definition of `struct sl`, the library context. Only the modules from context/ to
 * open_production/, and api/, may access its members. Other code uses context.h to check for
 * cancellation and to send messages to the calling program.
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
    struct sl_callbacks callbacks;
    atomic_bool stop; /* set by sl_stop(), never cleared; lock-free, so a signal may set it */
    struct sl_running_callback {
        atomic_flag lock; /* serialises messages from several threads */
        const struct sl_meaning *meaning;
    } * callback;
    struct {
        _Atomic uint64_t since_ns, warned_ns;
    } stalls[SL_KEEPERS_MAX + 1]; /* stalled keepers: production/stall_warning.c */
    bool warned_of_swap;          /* warn only once per run */
    bool warned_of_memory_lock;
    bool warned_of_work_factor;
    bool warned_of_share; /* set by sl_recovery_phrase_warn_trustee() */
    /* held from an offload until sl_offload_done(); may be NULL */
    struct sl_offload_cleanup *offload_cleanup;
    bool dry_run;                 /* set by sl_set_dry_run() and SL_DRY_RUN_IF() */
    bool caches_passphrase;       /* set by sl_remember_passphrase() */
    struct sl_secret *passphrase; /* the last passphrase that unlocked a home, or NULL */
    struct sl_deferred_removal held_files;
    /* not in the vault, which is copied while threads write this */
    struct sl_net_sleep_record sleep;
    bool watches_sleep;
    const struct sl_memory_file *memory_files; /* see memory_files.h; or NULL */
};

/* Remembers a passphrase (NULL: none) for the next home, if sl_remember_passphrase() was called. */
void sl_library_cache_passphrase(struct sl *sl, const struct sl_secret *passphrase);

/* Works like sl_start() with a custom OS abstraction, for tests and the simulator. `os` must
 * outlive the process's last use of the crypto module. Both callbacks may be NULL. */
sl_rc sl_library_start_with_os(const struct sl_os *os, const struct sl_callbacks *callbacks,
                               struct sl **ret, struct sl_err *err);
