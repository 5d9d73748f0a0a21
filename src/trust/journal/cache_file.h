/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * One encrypted file ("sheet") of the journal cache (cache.h). It is written once, sequentially,
 * and read row by row.
 *
 *   bytes   field
 *   8       magic: "SLREAD", a newline and a zero byte
 *   4       version: 1
 *   4       zero
 *   32      random salt
 *   rest    the payload of an age file (docs/format/age.md)
 *
 * The file key is HKDF-SHA-256 of the home's state key, or of the 32 secret bytes of a locker's
 * identity (cache_parts.h), with that salt. The info is "safelight/1 read", a zero byte and the
 * production id. The nonce is the last 16 bytes of the salt.
 *
 * Each 64 KiB chunk holds either rows (cache_row.h) or bodies that are still encrypted to their
 * locker, padded with zeros. A locker's file has part rows, and the home's files have all other
 * rows. The last chunk lists the chunks with rows: a count (4 bytes), then each chunk number (4
 * bytes). Bodies, which make up most of the file, are therefore read only on demand, and a
 * truncated file fails to open.
 */
#pragma once

#include "base/os.h"
#include "home/home.h"
#include "journal/cache_row.h"

/* ---- writing ---- */

struct sl_sheet_out;

#define SL_SHEET_OF_HOME (-1) /* passed instead of the index of an unlocked locker */

/* Starts writing to the empty file `fd`, which the caller still owns. The caller owns *ret. */
sl_rc sl_sheet_begin(const struct sl_os *os, int fd, const struct sl_vault *v, int locker,
                     struct sl_sheet_out **ret, struct sl_err *err);
void sl_sheet_out_free(struct sl_sheet_out *s);
SL_OWNED(sheet_out)

/* Adds a row. If `number` is not NULL, it receives the row's index among rows of its kind. For an
 * entry, `body` is stored too, and row->body is set to its location. After a failure, the file is
 * unusable. */
sl_rc sl_sheet_add(struct sl_sheet_out *s, struct sl_row *row, struct sl_view body,
                   uint32_t *number, struct sl_err *err);
/* Returns whether a new file should be started, because the last chunk cannot list more chunks. */
bool sl_sheet_is_full(const struct sl_sheet_out *s);
/* Completes the file. It is not synced, because lost entries can be fetched again from the
 * keepers. */
sl_rc sl_sheet_end(struct sl_sheet_out *s, struct sl_err *err);

/* ---- reading ---- */

struct sl_sheet;

/* Starts reading the open file `fd`, which the caller still owns. Returns SL_E_BROKEN if it is
 * damaged or belongs to another home or production. The caller owns *ret. */
sl_rc sl_sheet_open(const struct sl_os *os, int fd, const struct sl_vault *v, int locker,
                    struct sl_sheet **ret, struct sl_err *err);
void sl_sheet_free(struct sl_sheet *s);
SL_OWNED(sheet)

/* Reads the next row. After the last row it yields SL_ROW_END, and then starts again. The row's
 * bytes are valid until the next call. If `at` is not NULL, it receives the row's location. */
sl_rc sl_sheet_next(struct sl_sheet *s, struct sl_row *ret, struct sl_row_place *at,
                    struct sl_err *err);
/* Reads the row at `at` again, without moving the position of sl_sheet_next(). */
sl_rc sl_sheet_again(struct sl_sheet *s, const struct sl_row_place *at, struct sl_row *ret,
                     struct sl_err *err);
/* Reads the body of an entry. It is borrowed until the next call. */
sl_rc sl_sheet_body(struct sl_sheet *s, const struct sl_row_place *body, struct sl_view *ret,
                    struct sl_err *err);
