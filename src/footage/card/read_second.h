/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The second read: reads any range of a file on a card while bypassing the page cache, so that the
 * compared data comes from the medium and not from memory filled by the first read. Each worker has
 * its own reader. card.h lists the error codes.
 *
 * It tries three methods in order. First, O_DIRECT, after evicting the range from the cache,
 * because compressed and encrypted file systems silently serve O_DIRECT from the cache. Second, an
 * ordinary read just after the range was evicted and confirmed absent. Third, an ordinary read that
 * may come from the cache. A card on an in-memory file system always counts as the third.
 */
#pragma once

#include "card/card.h"

enum sl_cache_bypass { /* from strongest to weakest: a larger value is weaker */
                       SL_BYPASS_DIRECT,
                       SL_BYPASS_EVICTED,
                       SL_BYPASS_NONE, /* may have come from the cache, which the verdict reports */
};

struct sl_second_read;

/* The caller owns *ret; `card` must outlive it. */
sl_rc sl_second_read_new(struct sl_card *card, struct sl_second_read **ret, struct sl_err *err);
void sl_second_read_free(struct sl_second_read *s);
SL_OWNED(second_read)

/* Reads from `path` at offset `at`. `len` must be nonzero and within stamp->size. Request the whole
 * range needed, because no more than that is read, rounded to 4096 bytes. *piece points into the
 * internal buffer and is valid until the next call. *got is 1..len; if it is less than `len`, call
 * again from at + *got. The file stays open until another path is requested, and is checked against
 * the stamp when it is opened and when its end is reached. */
sl_rc sl_second_read_range(struct sl_second_read *s, struct sl_view path,
                           const struct sl_card_stamp *stamp, uint64_t at, uint64_t len,
                           const uint8_t **piece, size_t *got, struct sl_err *err);

/* Wipes the buffered data and the path, and closes the file, so that nothing of the card remains in
 * memory. Pointers returned earlier become invalid. The reader can be used again. */
void sl_second_read_wipe(struct sl_second_read *s);

/* Returns the weakest method used so far, or SL_BYPASS_DIRECT before the first read. */
enum sl_cache_bypass sl_second_read_weakest_bypass(const struct sl_second_read *s);
