/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Registers buffers in memory that the commands of one library context then read as input files.
 */
#include "context/memory_files.h"

#include <assert.h>
#include <string.h>

#include "context/library_state.h"

struct sl_memory_files sl_memory_files_register(struct sl *sl, const struct sl_memory_file *files)
{
    assert(sl->memory_files == NULL);
    sl->memory_files = files;
    return (struct sl_memory_files){ sl };
}

void sl_memory_files_clear(struct sl_memory_files *registration)
{
    registration->sl->memory_files = NULL;
}

const struct sl_memory_file *sl_memory_files_find(const struct sl *sl, const char *path)
{
    for (const struct sl_memory_file *f = sl->memory_files; f != NULL && f->path != NULL; f++)
        if (path != NULL && strcmp(f->path, path) == 0)
            return f;
    return NULL;
}
