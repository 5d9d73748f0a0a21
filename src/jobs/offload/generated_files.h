/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Files that the program generates while it reads a card and stores with the roll: the ASC MHL
 * generation and the report. The reader continues with them after the card's last file, so they are
 * packed, checked and listed like any other file. A roll's `files`, `folders` and `bytes` count
 * only the card's own.
 *
 * A producer registers a file with sl_generated_files_add() before the walk ends, appends to its
 * text as read.c and resume.c reach each item (at the points where they call mhl_manifests.h), and
 * completes it after the last item. The same card, start time and program version must give the
 * same bytes, so that an interrupted run can resume in the middle of such a file. A file that
 * cannot guarantee this sets `varies`: it is kept within one part, and a later run does not compare
 * it.
 */
#pragma once

#include "card/card.h"
#include "format/manifest.h"
#include "home/scratch.h"

#define SL_GENERATED_FILES_MAX 16u

struct offload;
struct rescue;

struct generated_file {
    const char *kind; /* its kind in the manifest line, such as "mhl" */
    char path[2 * SL_NAME_MAX + 2];
    struct sl_scratch *content; /* NULL for a folder, or if `rescue` is set */
    struct rescue *rescue; /* the recoverable data of a partly unreadable file (unreadable.h) */
    bool varies;
    /* For an MHL chain file only: */
    struct sl_manifest_chain chain_head;
    bool replaces; /* it replaces the card's chain file, whose hash is `replaced_hash` */
    uint8_t replaced_hash[SL_SHA256_BYTES];
};

struct generated_files {
    struct generated_file at[SL_GENERATED_FILES_MAX];
    size_t count, next; /* `next` is the first that the reader has not reached */
};

/* Registers a generated file or folder; a folder must come before its content. The offload owns
 * *ret, and its text may be written until the walk ends. */
sl_rc sl_generated_files_add(struct offload *o, const char *kind, const char *path, bool is_folder,
                             struct generated_file **ret, struct sl_err *err);
/* Makes the next generated file the reader's current item. Returns false after the last. */
bool sl_generated_files_select_next(struct offload *o);
/* Returns whether the current part must not end: the reader is inside a file that varies, and the
 * part has space for more. */
bool sl_generated_forbids_part_end(const struct offload *o);
/* Returns whether a new part should begin: the next file varies and does not fit in the current
 * part. */
bool sl_generated_needs_new_part(const struct offload *o);
/* Fills the fields of a manifest line that are specific to generated files. */
void sl_generated_fill_manifest_line(const struct generated_file *file,
                                     struct sl_manifest_line *line);
/* Like sl_first_read_next(), for a generated file. */
sl_rc sl_generated_file_read(const struct generated_file *file, uint64_t at, const struct iovec *to,
                             int count, size_t *got, struct sl_err *err);
void sl_generated_files_clear(struct offload *o);
