/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What memory.c and memory_merge.c share of a home's memory.
 */
#pragma once

#include <string.h>

#include "journal/inside.h"
#include "journal/memory.h"

#define READ_FRONT  "read-"
#define NEW_FRONT   "new-"
#define PARTS_FRONT "parts-"                                    /* memory_parts.h */
#define NAME_ROOM   (sizeof PARTS_FRONT + SL_FOLDER_TEXT + 11u) /* with an epoch */

static inline bool begins(const char *name, const char *front)
{
    return strncmp(name, front, strlen(front)) == 0 && strlen(name) < NAME_ROOM;
}

struct held { /* a sheet that is there */
    char name[NAME_ROOM];
    struct sl_fd file;
    uint64_t bytes;
    struct sl_sheet *sheet; /* NULL: given up */
};

struct written { /* of a session of the journal: rows of this sheet, and 1 */
    uint32_t session, heads;
    uint8_t heads_hash[SL_SHA256_BYTES];
};

struct sl_memory {
    const struct sl_os *os;
    const struct sl_vault *vault;
    const struct sl_voice *voice;
    struct sl_fd dir;
    struct held *held;
    size_t held_count, held_room;
    struct sl_table known; /* the front of the hash of each entry that is there */
    bool sorted;
    /* the sheet under way */
    char name[SL_FOLDER_TEXT], into[NAME_ROOM]; /* ""; else what it becomes, in place of another */
    int locker;                                 /* whose key seals it, or SL_SHEET_OF_HOME */
    struct sl_fd file;
    struct sl_sheet_out *out;
    struct sl_table written; /* by session of the journal */
    struct sl_err trouble;   /* nothing more is learned */
};

/* Open what is in the folder. */
sl_rc sl_memory_look(struct sl_memory *m, struct sl_err *err);
/* A sheet to add rows to: the one under way, or a *new one where that is full. */
sl_rc sl_memory_make_ready(struct sl_memory *m, bool *new, struct sl_err *err);
/* It is whole, and gets its name. */
sl_rc sl_memory_end_sheet(struct sl_memory *m, struct sl_err *err);
void sl_memory_leave_sheet(struct sl_memory *m); /* it goes */
/* memory_merge.c: of the smaller sheets one, without what the journal left out. Trouble is no
 * loss. */
void sl_memory_merge(const struct sl_memory *m, const struct sl_journal *j);
