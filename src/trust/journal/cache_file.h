/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * One encrypted file of the journal cache (cache.h). It is written once, sequentially, and read row
 * by row.
 *
 *   bytes   field
 *   8       magic: "SLREAD", a newline and a zero byte
 *   4       version: 1
 *   4       zero
 *   32      random salt
 *   rest    the payload of an age file (docs/format/age.md)
 *
 * The file key is HKDF-SHA-256 of the home's state key, with that salt. The info is
 * "safelight/1 read", a zero byte and the production id. The nonce is the last 16 bytes of the
 * salt.
 *
 * Each 64 KiB chunk holds either rows (cache_row.h) or bodies that are still encrypted to their
 * locker, padded with zeros. The last chunk lists the chunks with rows: a count (4 bytes), then
 * each chunk number (4 bytes). Bodies, which make up most of the file, are therefore read only on
 * demand, and a truncated file fails to open.
 */
#pragma once

#include "base/os.h"
#include "home/home.h"
#include "journal/cache_row.h"

/* ---- writing ---- */

struct sl_cache_file_writer;

/* Starts writing to the empty file `fd`, which the caller still owns. The caller owns *ret. */
sl_rc sl_cache_file_begin(const struct sl_os *os, int fd, const struct sl_vault *v,
                          struct sl_cache_file_writer **ret, struct sl_err *err);
void sl_cache_file_writer_free(struct sl_cache_file_writer *file);
SL_OWNED(cache_file_writer)

/* Adds a row. If `number` is not NULL, it receives the row's index among rows of its kind. For an
 * entry, `body` is stored too, and row->body is set to its location. After a failure, the file is
 * unusable. */
sl_rc sl_cache_file_add_row(struct sl_cache_file_writer *file, struct sl_cache_row *row,
                            struct sl_view body, uint32_t *number, struct sl_err *err);
/* Returns whether a new file should be started, because the last chunk cannot list more chunks. */
bool sl_cache_file_is_full(const struct sl_cache_file_writer *file);
/* Completes the file. It is not synced, because lost entries can be fetched again from the
 * keepers. */
sl_rc sl_cache_file_finish(struct sl_cache_file_writer *file, struct sl_err *err);

/* ---- reading ---- */

struct sl_cache_file;

/* Starts reading the open file `fd`, which the caller still owns. Returns SL_E_BROKEN if it is
 * damaged or belongs to another home or production. The caller owns *ret. */
sl_rc sl_cache_file_open(const struct sl_os *os, int fd, const struct sl_vault *v,
                         struct sl_cache_file **ret, struct sl_err *err);
void sl_cache_file_free(struct sl_cache_file *file);
SL_OWNED(cache_file)

/* Reads the next row. After the last row it yields SL_CACHE_ROW_END, and then starts again. The
 * row's bytes are valid until the next call. If `at` is not NULL, it receives the row's
 * location. */
sl_rc sl_cache_file_next_row(struct sl_cache_file *file, struct sl_cache_row *ret,
                             struct sl_cache_range *at, struct sl_err *err);
/* Reads the row at `at` again, without moving the position of sl_cache_file_next_row(). */
sl_rc sl_cache_file_read_row_at(struct sl_cache_file *file, const struct sl_cache_range *at,
                                struct sl_cache_row *ret, struct sl_err *err);
/* Reads the body of an entry. It is borrowed until the next call. */
sl_rc sl_cache_file_read_body(struct sl_cache_file *file, const struct sl_cache_range *body,
                              struct sl_view *ret, struct sl_err *err);
/* The same for a caller that picks many scattered bodies. It reads only the body, and so cannot
 * authenticate the chunk. sl_stored_entry_decrypt_body() verifies the body by its own hash. */
sl_rc sl_cache_file_read_unverified_body(struct sl_cache_file *file,
                                         const struct sl_cache_range *body, struct sl_view *ret,
                                         struct sl_err *err);
