/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The first read of a file on a card: sequential, directly into the caller's buffers (the chunk
 * slots of a pack). It fails if the file differs from what the walk saw, or changes during the
 * read. card.h lists the error codes.
 */
#pragma once

#include "card/card.h"

struct sl_first_read;

/* Opens the file `path`, as returned by the walk, and checks it against its stamp. The caller owns
 * *ret; `card` must outlive it. */
sl_rc sl_first_read_open(struct sl_card *card, struct sl_view path,
                         const struct sl_card_stamp *stamp, struct sl_first_read **ret,
                         struct sl_err *err);
void sl_first_read_free(struct sl_first_read *r);
SL_OWNED(first_read)

/* Reads the next bytes into `count` buffers, filling them in order; only the end of the file leaves
 * them partly empty. *got is the number of bytes read, and is 0 after stamp.size bytes. No more
 * than stamp.size bytes are ever returned. The call that reaches the end, and every later call,
 * checks that the size and time still match the stamp. If not, it returns SL_E_BROKEN, and the data
 * read from this file must not be trusted. */
sl_rc sl_first_read_next(struct sl_first_read *r, const struct iovec *to, int count, size_t *got,
                         struct sl_err *err);

/* Skips to offset `to`, for a file whose beginning an earlier run sent and this run has already
 * checked. Returns SL_E_USAGE if `to` is beyond stamp.size. */
sl_rc sl_first_read_seek(struct sl_first_read *r, uint64_t to, struct sl_err *err);
