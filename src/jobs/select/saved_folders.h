/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps each card in the folder that it has at the destination. A roll's name can change: when an
 * older A001 turns up, the saved one becomes A001~2. Its folder A001 must still mean that card.
 */
#pragma once

#include "select/selection.h"

struct sl_saved_folders_job {
    const char *dest;
    /* For `restore --all`: returns whether the roll with this index in the journal will be written.
     * NULL in any other restore. */
    bool (*is_due)(const void *ctx, size_t roll);
    const void *ctx;
};

/* Changes the folders of the finished selection: a card goes where its files or its proxy clips
 * are already, and never into the folder of another card. It writes nothing. */
sl_rc sl_saved_folders_choose(struct sl *sl, const struct sl_production *prod,
                              const struct sl_saved_folders_job *job,
                              struct sl_selection *selection, struct sl_err *err);
