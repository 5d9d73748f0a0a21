/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes the members of an untrusted archive into a folder, by the rules of a restore: no path
 * leaves the folder, no file is replaced, and a file has its name only when it is whole. A file
 * that is there already is compared. A member that cannot be written is reported and counted, and
 * the others follow.
 */
#pragma once

#include "base/os.h"
#include "base/own.h"
#include "base/reporter.h"
#include "format/tar_reader.h"

struct sl_unpacker;

/* Creates the folder `dest` if it is missing. The arguments must outlive *ret. */
sl_rc sl_unpacker_new(const struct sl_os *os, const struct sl_reporter *reporter, const char *dest,
                      struct sl_unpacker **ret, struct sl_err *err);
/* Keeps the files that are whole. */
void sl_unpacker_free(struct sl_unpacker *u);
SL_OWNED(unpacker)

/* As in struct sl_tar_reader_sink. A file may turn out to have another size than `member` says. A
 * new member discards a file that has not ended. Only a failure of the disk is returned. */
sl_rc sl_unpacker_begin(struct sl_unpacker *u, const struct sl_tar_member *member,
                        struct sl_err *err);
sl_rc sl_unpacker_put(struct sl_unpacker *u, struct sl_view bytes, struct sl_err *err);
sl_rc sl_unpacker_end(struct sl_unpacker *u, struct sl_err *err);

/* Gives all whole files their names. */
void sl_unpacker_commit(struct sl_unpacker *u);
/* Sets the times of the folders, and makes everything durable. Fails if any member has failed. */
sl_rc sl_unpacker_finish(struct sl_unpacker *u, struct sl_err *err);
