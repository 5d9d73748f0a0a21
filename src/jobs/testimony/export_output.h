/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The output for exported testimonies and attachments: either a folder, or one tar archive
 * encrypted to a person. Files are written one after another.
 */
#pragma once

#include "base/own.h"
#include "crypto/age_stream.h"
#include "production/production_state.h"
#include "user_files/stream.h"

struct sl_export_output {
    struct sl *sl;
    const char *dir;              /* NULL: the output is encrypted */
    struct sl_stream_out out;     /* the current file, or the encrypted archive throughout */
    struct sl_age_writer *writer; /* NULL: the output is a folder */
    struct sl_buf ciphertext;
    uint64_t bytes; /* size of the current file */
    bool uses_fd;   /* neither folder nor archive: all data goes to `fd` */
    int fd;
};

/* Write to a folder, which is created. With `must_be_new`, it must not exist. The caller clears
 * *ret, even after a failure; that discards any incomplete file. */
sl_rc sl_export_output_open_folder(struct sl *sl, const char *dir, bool must_be_new,
                                   struct sl_export_output *ret, struct sl_err *err);
/* Write to one new file, encrypted to the person in the contact file. */
sl_rc sl_export_output_open_encrypted_tar(struct sl *sl, const struct sl_production_state *state,
                                          const char *contact_path, const char *path,
                                          struct sl_export_output *ret, struct sl_err *err);
/* Write to a file that is already open. The caller still owns `fd`. */
struct sl_export_output sl_export_output_from_fd(struct sl *sl, int fd);
void sl_export_output_clear(struct sl_export_output *output);

/* Start one file. For a name such as "1/text.txt", its folder is created. Exactly `bytes` bytes
 * must be written. */
sl_rc sl_export_output_begin_file(struct sl_export_output *output, const char *name, uint64_t bytes,
                                  struct sl_err *err);
sl_rc sl_export_output_write(struct sl_export_output *output, struct sl_view bytes,
                             struct sl_err *err);
sl_rc sl_export_output_end_file(struct sl_export_output *output, struct sl_err *err);
/* Write a whole file from memory. */
sl_rc sl_export_output_add_file(struct sl_export_output *output, const char *name,
                                struct sl_view bytes, struct sl_err *err);
/* Finish the output after the last file. */
sl_rc sl_export_output_finish(struct sl_export_output *output, struct sl_err *err);
