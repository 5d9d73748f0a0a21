/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Input files that exist only in memory. A command that runs other commands lends them contact
 * files and credentials in this way, so that these never become temporary files.
 */
#pragma once

#include "base/bytes.h"

struct sl;

struct sl_memory_file {
    const char *path; /* hides a real file with exactly this path; NULL ends a list */
    struct sl_view bytes;
    bool parsed_credentials; /* from sl_credentials_parse(), which must not interpret them again */
};

struct sl_memory_files {
    struct sl *sl;
};
/* sl_stream_in_open() finds `files` until the result is cleared. Registrations do not nest. */
struct sl_memory_files sl_memory_files_register(struct sl *sl, const struct sl_memory_file *files);
void sl_memory_files_clear(struct sl_memory_files *registration);

/* Returns the registered file with this path, or NULL. `path` may be NULL. */
const struct sl_memory_file *sl_memory_files_find(const struct sl *sl, const char *path);
