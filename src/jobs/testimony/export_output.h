/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The output for exported testimonies and attachments: either a folder, or one tar archive
 * encrypted to a person. Files are written one after another.
 */
#pragma once

#include "base/own.h"
#include "context/production_state.h"
#include "context/stream.h"
#include "crypto/age_stream.h"

struct sl_bundle {
    struct sl *sl;
    const char *dir;              /* NULL: the output is encrypted */
    struct sl_out out;            /* the current file, or the encrypted archive throughout */
    struct sl_age_writer *writer; /* NULL: the output is a folder */
    struct sl_buf sealed;
    uint64_t bytes; /* size of the current file */
    bool borrows;   /* neither folder nor archive: all data goes to `fd` */
    int fd;
};

/* Write to a folder, which is created. With `fresh`, it must not exist. The caller clears *ret,
 * even after a failure; that discards any incomplete file. */
sl_rc sl_bundle_in(struct sl *sl, const char *dir, bool fresh, struct sl_bundle *ret,
                   struct sl_err *err);
/* Write to one new file, encrypted to the person in the contact file `card`. */
sl_rc sl_bundle_for(struct sl *sl, const struct sl_production_state *state, const char *card,
                    const char *path, struct sl_bundle *ret, struct sl_err *err);
/* Write to a file that is already open. The caller still owns `fd`. */
struct sl_bundle sl_bundle_over(struct sl *sl, int fd);
void sl_bundle_clear(struct sl_bundle *b);

/* Start one file. For a name such as "1/text.txt", its folder is created. Exactly `bytes` bytes
 * must be put. */
sl_rc sl_bundle_begin(struct sl_bundle *b, const char *name, uint64_t bytes, struct sl_err *err);
sl_rc sl_bundle_put(struct sl_bundle *b, struct sl_view bytes, struct sl_err *err);
sl_rc sl_bundle_end(struct sl_bundle *b, struct sl_err *err);
/* Write a whole file from memory: begin, put and end. */
sl_rc sl_bundle_file(struct sl_bundle *b, const char *name, struct sl_view bytes,
                     struct sl_err *err);
/* Finish the output after the last file. */
sl_rc sl_bundle_finish(struct sl_bundle *b, struct sl_err *err);
