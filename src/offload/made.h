/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the program makes of a card while it reads it, and sends with the roll: its generation of
 * the ASC MHL history, a report. The reader goes on with these files after the card's last, so they
 * go into packs, are checked and are listed like any other; `files`, `folders` and `bytes` of a
 * roll count the card's alone.
 *
 * Who makes one names it with sl_made_add() before the end of the walk, writes into its text as
 * read.c and resume.c come to each item (where they tell lists.h), and ends it after the last.
 * The same card, the time at which the roll was begun and the same version of this program give
 * the same bytes, so that a killed run goes on in the middle of one. One that cannot promise this
 * says that it `varies`: it is kept within one part, and a later run does not compare it.
 */
#pragma once

#include "card/card.h"
#include "format/manifest.h"
#include "home/scratch.h"

#define SL_MADE_MAX 16u

struct offload;
struct rescue;

struct made {
    const char *word; /* of its line in the manifest: "mhl" */
    char path[2 * SL_NAME_MAX + 2];
    struct sl_scratch *text; /* NULL: a folder, or: */
    struct rescue *rescue;   /* what there is of a file that cannot be read whole (bad.h) */
    bool varies;
    /* Of a chain of generations: */
    struct sl_manifest_head head;
    bool replaces; /* the card's, of which this is the hash */
    uint8_t instead_of[SL_SHA256_BYTES];
};

struct made_files {
    struct made at[SL_MADE_MAX];
    size_t count, next; /* next: the first that the reader has not come to */
};

/* One more, a folder before what is in it; *ret is the offload's, and its text is there to be
 * written until the walk is over. */
sl_rc sl_made_add(struct offload *o, const char *word, const char *path, bool folder,
                  struct made **ret, struct sl_err *err);
/* Make the next of them the reader's item; false after the last. */
bool sl_made_next(struct offload *o);
/* The reader is within a file that varies, and its part has room for more: that must not end. */
bool sl_made_keeps_part(const struct offload *o);
/* The next file varies, and this part has no room for all of it: it should begin another. */
bool sl_made_wants_part(const struct offload *o);
/* What its line says beside what every line does. */
void sl_made_describe(const struct made *m, struct sl_manifest_line *line);
/* As sl_reading_next(), from a text. */
sl_rc sl_made_read(const struct made *m, uint64_t at, const struct iovec *to, int count,
                   size_t *got, struct sl_err *err);
void sl_made_clear(struct offload *o);
