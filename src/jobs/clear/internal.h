/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * State and helpers shared by the files that inspect, empty and overwrite a card. Internal to this
 * module.
 */
#pragma once

#include <linux/openat2.h>

#include "base/limits.h"
#include "card/card.h"
#include "clear/clear.h"

#define CLEAR_RESOLVE_FLAGS (RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS | RESOLVE_NO_XDEV)
#define CLEAR_WRITE_BYTES   ((size_t)4 << 20) /* bytes per write */

/* Returns the number of used bytes that belong to no walked file or folder, exact to the
 * cluster. */
uint64_t sl_clear_unaccounted_bytes(const struct sl_os_space *space,
                                    const struct sl_card_totals *totals);

struct clear_state { /* the state of one run */
    const struct sl_clear_args *args;
    const struct sl_os *os;
    const struct sl_clear_snapshot *approved;
    bool *modified;
    struct sl_card *card;           /* NULL while unmounted or not yet opened */
    char moved_to[SL_PATH_MAX + 1]; /* its mount point, if that is no longer args->card */
    int root_fd;                    /* descriptor of the root folder; owned by `card` */
    struct sl_buf files, folders;   /* in walk order; `folders` holds NUL-terminated paths */
    /* files before this offset in `files` were deleted to make space for the marker */
    size_t deleted_until;
    uint8_t *zeros;
    uint64_t written_bytes, unsynced_bytes; /* zero bytes written; of these, not yet synced */
};

/* overwrite.c */
/* Requires that the card holds only the marker file. Fills all free space with zeros and every
 * directory slot of the root with a name, then deletes these files, the marker last. */
sl_rc sl_clear_overwrite_remnants(struct clear_state *c, struct sl_err *err);

/* medium.c: every operation on the card goes through these checks first */
/* Fails if the medium is not the one that was approved, or if the user asked to stop. */
sl_rc sl_clear_check_same_card(const struct clear_state *c, struct sl_err *err);
/* Unmounts the card, mounts it and opens it again. Returns SL_E_RETRY with kind "in-use" if a
 * process has a file on it open. */
sl_rc sl_clear_remount_card(struct clear_state *c, struct sl_err *err);
sl_rc sl_clear_unlink_on_card(struct clear_state *c, const char *path, int flags,
                              struct sl_err *err);
/* Flushes everything written so far to the medium. */
sl_rc sl_clear_sync_card(struct clear_state *c, struct sl_err *err);
/* sl_clear_fail_io() reports a failed system call on the card, from errno.
 * sl_clear_fail_card_changed() reports that the card has changed. */
sl_rc sl_clear_fail_io(struct sl_err *err);
sl_rc sl_clear_fail_card_changed(struct sl_err *err);
