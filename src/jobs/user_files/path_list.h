/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads a list of paths from a file, in which a zero byte ends each path. A command line is too
 * short for the frames of a timelapse, and a line break can be part of a name.
 */
#pragma once

#include "base/bytes.h"
#include "context/library_state.h"

#define SL_PATH_LIST_MAX 100000u

struct sl_path_list {
    const char **paths; /* they point into `text` */
    size_t count;
    struct sl_buf text;
};

/* The caller clears *ret, even after a failure. SL_E_USAGE: the list is empty, its last path has no
 * end, or it has more than SL_PATH_LIST_MAX paths. */
sl_rc sl_path_list_read(struct sl *sl, const char *file, struct sl_path_list *ret,
                        struct sl_err *err);
void sl_path_list_clear(struct sl_path_list *list);
