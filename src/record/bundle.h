/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Where texts and files go when they leave: a folder of one's own, or one file that is sealed to a
 * person, with a tar in it. File after file.
 */
#pragma once

#include "base/own.h"
#include "crypto/age_stream.h"
#include "desk/stream.h"

struct sl_bundle {
    struct sl *sl;
    const char *dir;              /* NULL: it is sealed */
    struct sl_out out;            /* the file at hand; or the sealed one, to its end */
    struct sl_age_writer *writer; /* NULL: a folder */
    struct sl_buf sealed;
    uint64_t bytes; /* of the file at hand */
    bool borrows;   /* neither: all that is put goes to `fd` */
    int fd;
};

/* A folder, which is made; where `fresh` it must not be there. The caller clears *ret, after a
 * failure too: what is not whole keeps no name. */
sl_rc sl_bundle_in(struct sl *sl, const char *dir, bool fresh, struct sl_bundle *ret,
                   struct sl_err *err);
/* One new file, for the holder of this card. */
sl_rc sl_bundle_for(struct sl *sl, const char *card, const char *path, struct sl_bundle *ret,
                    struct sl_err *err);
/* One file that is open already, and stays the caller's. */
struct sl_bundle sl_bundle_over(struct sl *sl, int fd);
void sl_bundle_clear(struct sl_bundle *b);

/* One file: "1/text.txt" lies in a folder that is made for it. Exactly `bytes` are put. */
sl_rc sl_bundle_begin(struct sl_bundle *b, const char *name, uint64_t bytes, struct sl_err *err);
sl_rc sl_bundle_put(struct sl_bundle *b, struct sl_view bytes, struct sl_err *err);
sl_rc sl_bundle_end(struct sl_bundle *b, struct sl_err *err);
/* The three of them for what is at hand. */
sl_rc sl_bundle_file(struct sl_bundle *b, const char *name, struct sl_view bytes,
                     struct sl_err *err);
/* Nothing comes any more. */
sl_rc sl_bundle_finish(struct sl_bundle *b, struct sl_err *err);
