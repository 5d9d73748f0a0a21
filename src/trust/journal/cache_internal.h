/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internal structures of the journal cache, shared by cache.c, cache_merge.c and the other cache
 * files.
 */
#pragma once

#include <string.h>

#include "journal/cache.h"
#include "journal/internal.h"

#define READ_PREFIX      "read-"
#define NEW_PREFIX       "new-"
/* Earlier releases wrote such files. They hold the names of rolls, and are only removed. */
#define PARTS_PREFIX     "parts-"
#define CACHE_NAME_BYTES (sizeof PARTS_PREFIX + SL_ID_TEXT + 11u) /* includes a locker's epoch */

static inline bool name_has_prefix(const char *name, const char *prefix)
{
    return strncmp(name, prefix, strlen(prefix)) == 0 && strlen(name) < CACHE_NAME_BYTES;
}

struct open_cache_file { /* an existing cache file */
    char name[CACHE_NAME_BYTES];
    struct sl_fd file;
    uint64_t bytes;
    struct sl_cache_file *reader; /* NULL: abandoned as unusable */
};

struct written_rows { /* a session's rows in the file being written: row number + 1 */
    uint32_t session, heads;
    uint8_t heads_hash[SL_SHA256_BYTES];
};

struct sl_cache {
    const struct sl_os *os;
    const struct sl_vault *vault;
    const struct sl_reporter *reporter;
    struct sl_fd dir;
    struct open_cache_file *files;
    size_t file_count, file_capacity;
    struct sl_table cached_hashes; /* hash prefix of each cached entry */
    bool hashes_sorted;
    /* The file being written: */
    char name[SL_ID_TEXT];
    struct sl_fd file;
    struct sl_cache_file_writer *writer;
    struct sl_table written; /* indexed by the journal's session index */
    struct sl_err error;     /* once set, nothing more is cached */
};

/* Opens the cache files in the folder. */
sl_rc sl_cache_open_files(struct sl_cache *cache, struct sl_err *err);
/* Ensures that there is a file to add rows to. Sets *started if it had to start one, because there
 * was none or the current one was full. */
sl_rc sl_cache_ensure_writer(struct sl_cache *cache, bool *started, struct sl_err *err);
/* Completes the current file and gives it its final name. */
sl_rc sl_cache_commit_file(struct sl_cache *cache, struct sl_err *err);
/* Removes the file that is being written. */
void sl_cache_delete_unfinished_file(struct sl_cache *cache);
/* Merges the smaller files into one, omitting entries that the journal dropped. A failure loses
 * nothing (cache_merge.c). */
void sl_cache_merge_files(const struct sl_cache *cache, const struct sl_journal *j);
