/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Functions shared by the source files of the MHL path index (index.h).
 */
#pragma once

#include "mhl/index.h"

/* ---- index.c ---- */

sl_rc sl_mhl_book_too_large(struct sl_err *err);
/* Appends bytes to the storage that holds the paths, and returns their offset in *at. */
sl_rc sl_mhl_book_put(struct sl_mhl_book *b, struct sl_view in, uint32_t *at, struct sl_err *err);
/* Reads such bytes back. *ret is as in sl_mhl_book_path(). */
sl_rc sl_mhl_book_text(const struct sl_mhl_book *b, uint32_t at, size_t bytes, struct sl_buf *ret,
                       struct sl_err *err);
/* Returns the entry for the file that currently has this path. The entry is created if necessary,
 * or reset if the previous file was renamed. */
sl_rc sl_mhl_book_enter(struct sl_mhl_book *b, struct sl_view path, struct sl_mhl_entry *ret,
                        struct sl_err *err);
/* Records that the current manifest lists the entry. If it has also listed another spelling, the
 * two are different files. */
sl_rc sl_mhl_book_named(struct sl_mhl_book *b, const struct sl_mhl_entry *e, struct sl_err *err);
/* Transfers everything recorded for entry `number` to the file at `path`. */
sl_rc sl_mhl_book_hand_over(struct sl_mhl_book *b, uint32_t number, struct sl_view path,
                            struct sl_err *err);

/* ---- index_values.c: these modify the copy *e; write it back, even after a failure ---- */

/* Adds a record's values to those already known. */
sl_rc sl_mhl_words_merge(struct sl_mhl_book *b, struct sl_mhl_entry *e,
                         const struct sl_mhl_record *r, struct sl_err *err);
/* Copies all values of `from` to `e`. */
sl_rc sl_mhl_words_take_over(struct sl_mhl_book *b, struct sl_mhl_entry *e,
                             const struct sl_mhl_entry *from, struct sl_err *err);
/* Handles a file that is renamed away from `e`: moves the values from earlier manifests to *leaves.
 * Values that the current manifest records under the old name belong to another file that took that
 * name. */
sl_rc sl_mhl_words_leave(struct sl_mhl_book *b, struct sl_mhl_entry *e, struct sl_mhl_entry *leaves,
                         struct sl_err *err);

/* ---- index_renames.c ---- */

/* Adds a record that has a previous path. */
sl_rc sl_mhl_book_rename(struct sl_mhl_book *b, const struct sl_mhl_record *r, struct sl_err *err);
