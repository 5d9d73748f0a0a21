/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The names of pieces (PIECES-3), and the list of those that a receiver has.
 */
#pragma once

#include "base/bytes.h"
#include "context/context.h"

#define SL_PIECE_NAME_TEXT (SL_NAME_READ_MAX + 32u)

void sl_piece_name_format(struct sl_view stem, unsigned number, unsigned count,
                          char ret[SL_PIECE_NAME_TEXT]);

struct sl_piece {
    char *path;
    const char *name;       /* the end of `path` */
    struct sl_view stem;    /* the start of `name`, which all pieces of one age file share */
    unsigned number, count; /* an age file without numbers counts as 1 of 1 */
    bool is_numbered;
    bool is_damaged; /* the caller has found that, and wants another copy */
    uint64_t bytes;
    size_t order; /* in which the user gave it */
};

/* The pieces of one age file are neighbours, in their order. Several copies of a piece are too. */
struct sl_piece_list {
    struct sl_piece *at;
    size_t count, capacity;
};
void sl_piece_list_clear(struct sl_piece_list *list);

/* Lists the given files, and the files *.age in the given folders. SL_E_USAGE: there are none. The
 * caller clears *ret, even after a failure. */
sl_rc sl_piece_list_read(const struct sl *sl, const char *const *paths, size_t count,
                         struct sl_piece_list *ret, struct sl_err *err);
/* Returns the index after the last piece of the age file that begins at index `first`. */
size_t sl_piece_list_end_of_file(const struct sl_piece_list *list, size_t first);
/* Returns the best copy of a piece that is not known to be damaged, or NULL. *cursor begins at the
 * first piece of its age file, and `number` may not fall from call to call. */
struct sl_piece *sl_piece_list_find(const struct sl_piece_list *list, size_t *cursor, size_t end,
                                    unsigned number);
