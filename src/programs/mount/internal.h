/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internals of the mount module, which presents a home's footage as a read-only FUSE file system.
 * Its entry point is sl_mount_serve() in safelight/tree.h, and it reads the footage through that
 * header too.
 */
#pragma once

#include <safelight.h>

#include "base/err.h"
#include "base/os.h"

/* mount_point.c: checks that `dir` is an empty folder with nothing mounted on it. Unmounts anything
 * that a killed mount left there. */
sl_rc sl_mount_prepare_dir(const struct sl_os *os, const char *dir, struct sl_err *err);

/* fuse_handlers.c: the handlers for the kernel's FUSE requests. */
struct fuse_lowlevel_ops;
extern const struct fuse_lowlevel_ops sl_mount_fuse_ops;
