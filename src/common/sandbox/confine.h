/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Restricts what the calling process can do, for the rest of its life. It must have one thread.
 * docs/security/sandbox.md explains the design.
 */
#pragma once

#include <stdbool.h>
#include <stddef.h>

#ifndef SL_SANITIZED /* meson.build sets it in builds with a sanitizer, which are not confined */
#define SL_SANITIZED 0
#endif

#define SL_SANDBOX_MEMORY_MAX (512u << 20) /* of address space, with the libraries */

/* Afterwards the process can only compute, and use the descriptors that it has or is sent. It is
 * not dumpable. Returns false if the kernel has no seccomp filters; the process must then end. */
bool sl_sandbox_enter(void);

struct sl_landlock_path {
    const char *path; /* a file, or a folder with all that is in it; skipped if it is absent */
    bool executable;  /* it may be executed as well as read */
};

/* Whether helper programs have to run without Landlock. False on systems that have no helpers. */
bool sl_landlock_is_missing(void);
/* Sets no_new_privs, and forbids access to all other files. Succeeds without the second step if
 * the kernel has no Landlock. */
bool sl_landlock_restrict(const struct sl_landlock_path *allowed, size_t count);
