/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps files open that are about to be removed. Removing a closed file waits for the disk, which
 * frees its blocks; for an open one that happens when the process has already ended. This shortens
 * the moment in which an offload has forgotten its card and has no exit code yet.
 */
#pragma once

#include "base/os.h"

#define SL_DEFERRED_REMOVAL_MAX 64u

struct sl_home;
struct sl_vault;

struct sl_deferred_removal {
    struct sl_fd fds[SL_DEFERRED_REMOVAL_MAX];
    size_t count;
};
/* Opens the files in one folder of a production. Any that cannot be opened or do not fit are merely
 * removed more slowly. */
void sl_deferred_removal_open_files(struct sl_deferred_removal *deferred, struct sl_home *h,
                                    const struct sl_vault *v, const char *folder);
void sl_deferred_removal_clear(struct sl_deferred_removal *deferred);
