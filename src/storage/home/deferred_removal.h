/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps files open that are about to be removed. Removing a closed file waits until the disk has
 * freed its blocks; for an open file, that happens only when the process ends. This shortens the
 * time in which an offload has deleted its state but has not yet returned its exit code.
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
void sl_deferred_removal_hold_files_open(struct sl_deferred_removal *deferred, struct sl_home *h,
                                         const struct sl_vault *v, const char *folder);
void sl_deferred_removal_clear(struct sl_deferred_removal *deferred);
