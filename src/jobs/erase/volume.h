/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides whether a volume may be filled, and finds it again by its work folder.
 */
#pragma once

#include "base/limits.h"
#include "base/os.h"
#include "erase/erase.h"

/* Everything is written below this folder, whose name ends with 16 random digits. Another disk at
 * the same path lacks it. It is removed last, so an interrupted card does not look erased. */
#define SL_ERASE_FOLDER_PREFIX "UNFINISHED-"
#define SL_ERASE_FOLDER_TEXT   (sizeof SL_ERASE_FOLDER_PREFIX + 16)
/* In that folder. It is empty, because a small file would keep old data in its cluster. */
#define SL_ERASE_MARKER        "MARKER"

struct sl_erase_volume {
    struct sl *sl;
    char root[SL_PATH_MAX + 1];
    char work_name[SL_ERASE_FOLDER_TEXT]; /* "" if it has no work folder */
    struct sl_os_space space;
    uint64_t filled_bytes; /* in the work folder */
};

/* Checks ERASE-1 to ERASE-3 for `root`, and sets the other members. */
sl_rc sl_erase_volume_inspect(struct sl_erase_volume *volume, bool only_test, struct sl_err *err);
/* Checks ERASE-2 in `root`, which shows the same volume. */
sl_rc sl_erase_volume_require_empty(struct sl_erase_volume *volume, const char *root,
                                    struct sl_err *err);

bool sl_erase_volume_has_marker(const struct sl_erase_volume *volume, const char *root);
/* Looks for the marker on all mounted volumes. In a browser, `as_list` chooses between a list of
 * files and a handle. *ret is "" if none has it. */
sl_rc sl_erase_volume_find(const struct sl_erase_volume *volume, bool as_list,
                           char ret[SL_PATH_MAX + 1], struct sl_err *err);

sl_rc sl_erase_fail_locked(const struct sl_erase_volume *volume, struct sl_err *err);
