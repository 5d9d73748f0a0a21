/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Functions shared by the source files of the MHL path index (index.h).
 */
#pragma once

#include "mhl/index.h"

/* ---- index.c ---- */

sl_rc sl_mhl_index_fail_too_large(struct sl_err *err);
/* Appends bytes to the storage that holds the paths, and returns their offset in *at. */
sl_rc sl_mhl_index_append_bytes(struct sl_mhl_index *idx, struct sl_view in, uint32_t *at,
                                struct sl_err *err);
/* Reads bytes that sl_mhl_index_append_bytes() stored. *ret is as in sl_mhl_index_get_path(). */
sl_rc sl_mhl_index_read_bytes(const struct sl_mhl_index *idx, uint32_t at, size_t bytes,
                              struct sl_buf *ret, struct sl_err *err);
/* Returns the entry for the file that currently has this path. The entry is created if necessary,
 * or reset if the previous file was renamed. */
sl_rc sl_mhl_index_find_or_add(struct sl_mhl_index *idx, struct sl_view path,
                               struct sl_mhl_entry *ret, struct sl_err *err);
/* Records that the current manifest lists the entry. If it has also listed another spelling, the
 * two are different files. */
sl_rc sl_mhl_index_detect_spelling_clash(struct sl_mhl_index *idx, const struct sl_mhl_entry *entry,
                                         struct sl_err *err);
/* Transfers everything recorded for entry `number` to the file at `path`. */
sl_rc sl_mhl_index_move_entry(struct sl_mhl_index *idx, uint32_t number, struct sl_view path,
                              struct sl_err *err);

/* ---- index_values.c: these modify the copy *entry; write it back, even after a failure ---- */

/* Adds a record's values to those already known. */
sl_rc sl_mhl_index_merge_record(struct sl_mhl_index *idx, struct sl_mhl_entry *entry,
                                const struct sl_mhl_record *r, struct sl_err *err);
/* Copies all values of `from` to `entry`. */
sl_rc sl_mhl_index_copy_values(struct sl_mhl_index *idx, struct sl_mhl_entry *entry,
                               const struct sl_mhl_entry *from, struct sl_err *err);
/* Handles a file that is renamed away from `entry`: moves the values from earlier manifests to
 * *detached. Values that the current manifest records under the old name belong to another file
 * that took that name. */
sl_rc sl_mhl_index_detach_old_hashes(struct sl_mhl_index *idx, struct sl_mhl_entry *entry,
                                     struct sl_mhl_entry *detached, struct sl_err *err);

/* ---- index_renames.c ---- */

/* Queues a record that renames a file, until sl_mhl_index_apply_file_renames() is called. */
sl_rc sl_mhl_index_queue_rename(struct sl_mhl_index *idx, const struct sl_mhl_record *r,
                                struct sl_err *err);
