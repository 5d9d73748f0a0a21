/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the files of the book share. See book.h.
 */
#pragma once

#include "mhl/book.h"

/* ---- book.c ---- */

sl_rc sl_mhl_book_too_large(struct sl_err *err);
/* Bytes more, between the paths; *at is where they stand. */
sl_rc sl_mhl_book_put(struct sl_mhl_book *b, struct sl_view in, uint32_t *at, struct sl_err *err);
/* These bytes again; *ret as in sl_mhl_book_path(). */
sl_rc sl_mhl_book_text(const struct sl_mhl_book *b, uint32_t at, size_t bytes, struct sl_buf *ret,
                       struct sl_err *err);
/* The entry of a path, for a file that has it now: a new one, or made new if another one left. */
sl_rc sl_mhl_book_enter(struct sl_mhl_book *b, struct sl_view path, struct sl_mhl_entry *ret,
                        struct sl_err *err);
/* The list at hand names the entry: where it has named another spelling, they are two files. */
sl_rc sl_mhl_book_named(struct sl_mhl_book *b, const struct sl_mhl_entry *e, struct sl_err *err);
/* Entry `number` is of the file at `path`, and so is all that is said of it. */
sl_rc sl_mhl_book_hand_over(struct sl_mhl_book *b, uint32_t number, struct sl_view path,
                            struct sl_err *err);

/* ---- book_words.c: these change the copy *e, which the caller keeps, after a failure too ---- */

/* What a record says besides what was said before. */
sl_rc sl_mhl_words_merge(struct sl_mhl_book *b, struct sl_mhl_entry *e,
                         const struct sl_mhl_record *r, struct sl_err *err);
/* Everything that was said of `from` is said of `e` as well. */
sl_rc sl_mhl_words_take_over(struct sl_mhl_book *b, struct sl_mhl_entry *e,
                             const struct sl_mhl_entry *from, struct sl_err *err);
/* A file leaves its old name `e`, with what lists before this one said of it. What this one says of
 * that name is of another file, which has come there. */
sl_rc sl_mhl_words_leave(struct sl_mhl_book *b, struct sl_mhl_entry *e, struct sl_mhl_entry *leaves,
                         struct sl_err *err);

/* ---- book_renames.c ---- */

/* A record that has a previous path. */
sl_rc sl_mhl_book_rename(struct sl_mhl_book *b, const struct sl_mhl_record *r, struct sl_err *err);
