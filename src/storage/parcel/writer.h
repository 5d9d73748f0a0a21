/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes one parcel, an object at a time. The file gets its name only when it is complete and
 * durable. Until then it is "SERIES-NUMBER.tmp" in the same folder, and its label is written last.
 */
#pragma once

#include "base/os.h"
#include "base/own.h"
#include "format/parcel.h"

/* The reason code of a failure because the disk is full. */
#define SL_PARCEL_DISK_FULL "disk-full"

struct sl_parcel_writer;

/* Starts a parcel for at most `capacity` objects in the open folder `dir`, which must outlive the
 * writer. The caller must ensure that only one process writes a series at a time. */
sl_rc sl_parcel_writer_new(const struct sl_os *os, int dir, const struct sl_parcel_head *head,
                           size_t capacity, struct sl_parcel_writer **ret, struct sl_err *err);
/* The finished file gets this name in place of that of sl_parcel_file_name(). */
void sl_parcel_writer_set_name(struct sl_parcel_writer *writer, const char *name);
/* Removes the temporary file of a parcel that was not finished. */
void sl_parcel_writer_free(struct sl_parcel_writer *writer);
SL_OWNED(parcel_writer)

/* Appends an object. `content` must have the size of its kind. */
sl_rc sl_parcel_writer_add_object(struct sl_parcel_writer *writer, const struct sl_id *keeper,
                                  const struct sl_object *object, struct sl_view content,
                                  struct sl_err *err);
/* Removes the last `count` objects, such as the shards of a pack that has too few good ones. */
void sl_parcel_writer_drop_last_objects(struct sl_parcel_writer *writer, size_t count);

/* Writes the label, and lets the disk work while the caller begins another parcel. Afterwards no
 * object can be added. */
sl_rc sl_parcel_writer_complete(struct sl_parcel_writer *writer, struct sl_err *err);
/* Completes the file if necessary, and durably names it, replacing an earlier parcel. `bytes`
 * receives the file's size, and may be NULL. Afterwards the writer can only be freed. */
sl_rc sl_parcel_writer_finish(struct sl_parcel_writer *writer, uint64_t *bytes, struct sl_err *err);

/* Removes the temporary files that interrupted writers of this series left in `dir`. Call it before
 * the first writer of a run. A file that cannot be removed only wastes space. */
void sl_parcel_remove_unfinished(const struct sl_os *os, int dir,
                                 const struct sl_parcel_series *series);
