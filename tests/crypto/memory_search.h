/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Looks through this program's own memory, as a debugger does, for a key that should be gone.
 */
#pragma once

#include <fcntl.h>
#include <unistd.h>

#include "check.h"
#include "crypto/secret.h"

#define DEEP    (64u << 10) /* of the stack is looked through */
#define SHALLOW 4096u       /* what the looking itself may write over */

static int memory = -1;

static inline bool can_look(void)
{
#ifdef CHECK_SANITIZED
    check_skip("a sanitizer has stacks of its own");
#else
    if (memory < 0)
        memory = open("/proc/self/mem", O_RDONLY | O_CLOEXEC);
    if (memory < 0)
        check_skip("no /proc here");
#endif
    return memory >= 0;
}

/* Does `what` stand somewhere in these bytes of memory? They need not be there any more. */
static inline bool holds(uintptr_t from, size_t count, struct sl_view what)
{
    static uint8_t seen[DEEP];
    ssize_t got = pread(memory, seen, count < DEEP ? count : DEEP, (off_t)from);

    return got > 0 && memmem(seen, (size_t)got, what.at, what.len) != NULL;
}

/* Run it far down on a stack without traces, then look for the key there. */
__attribute__((noinline, unused)) static void run_below(void (*run)(void *who), void *who)
{
    volatile uint8_t above[SHALLOW];

    above[0] = above[SHALLOW - 1] = 0;
    run(who);
    above[0] = above[SHALLOW - 1] = 0;
}

static inline bool leaves(struct sl_view key, void (*run)(void *who), void *who)
{
    uintptr_t here = (uintptr_t)__builtin_frame_address(0);

    sl_wipe_stack_deep();
    run_below(run, who);
    return holds(here - DEEP, DEEP, key);
}
