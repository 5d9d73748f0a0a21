/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internal structures of the journal cache, shared by cache.c, cache_merge.c and the other cache
 * files.
 */
#pragma once

#include <string.h>

#include "journal/cache.h"
#include "journal/internal.h"

#define READ_FRONT  "read-"
#define NEW_FRONT   "new-"
#define PARTS_FRONT "parts-"                                    /* cache_parts.h */
#define NAME_ROOM   (sizeof PARTS_FRONT + SL_FOLDER_TEXT + 11u) /* with an epoch */

static inline bool begins(const char *name, const char *front)
{
    return strncmp(name, front, strlen(front)) == 0 && strlen(name) < NAME_ROOM;
}

struct held { /* an existing cache file */
    char name[NAME_ROOM];
    struct sl_fd file;
    uint64_t bytes;
    struct sl_sheet *sheet; /* NULL: abandoned as unusable */
};

struct written { /* a session's rows in the file being written: row number + 1 */
    uint32_t session, heads;
    uint8_t heads_hash[SL_SHA256_BYTES];
};

struct sl_memory {
    const struct sl_os *os;
    const struct sl_vault *vault;
    const struct sl_reporter *voice;
    struct sl_fd dir;
    struct held *held;
    size_t held_count, held_room;
    struct sl_table known; /* hash prefix of each cached entry */
    bool sorted;
    /* The file being written: */
    /* `into` is "", or the name of the file that this one replaces */
    char name[SL_FOLDER_TEXT], into[NAME_ROOM];
    int locker; /* the locker whose key encrypts it, or SL_SHEET_OF_HOME */
    struct sl_fd file;
    struct sl_sheet_out *out;
    struct sl_table written; /* indexed by the journal's session index */
    struct sl_err trouble;   /* once set, nothing more is cached */
};

/* Opens the cache files in the folder. */
sl_rc sl_memory_look(struct sl_memory *m, struct sl_err *err);
/* Ensures that there is a file to add rows to. Sets *new if it had to start one, because there was
 * none or the current one was full. */
sl_rc sl_memory_make_ready(struct sl_memory *m, bool *new, struct sl_err *err);
/* Completes the current file and gives it its final name. */
sl_rc sl_memory_end_sheet(struct sl_memory *m, struct sl_err *err);
void sl_memory_leave_sheet(struct sl_memory *m); /* discards the current file */
/* Merges the smaller files into one, omitting entries that the journal dropped. A failure loses
 * nothing (cache_merge.c). */
void sl_memory_merge(const struct sl_memory *m, const struct sl_journal *j);
