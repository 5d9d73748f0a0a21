/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads the files that `receive` keeps beside the received copies of a keeper.
 */
#pragma once

#include "keeper/received.h"

struct sl_received_notes {
    const char *path; /* relative to the folder that has the copy */
    size_t max_bytes;
    sl_rc (*each)(void *ctx, struct sl_view content, struct sl_err *err);
    void *ctx;
};

/* Calls `each` for every copy that has the file beside it, beginning with `folders`. */
sl_rc sl_received_notes_read(const struct sl_keeper_config *config,
                             const struct sl_received_folders *folders,
                             const struct sl_received_notes *notes, struct sl_err *err);
