/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Bytes that are read and changed at any place, and are too many for memory. A pager holds the
 * pages that were used last, of all that share it, and puts the others aside. Without a place for
 * that, or from where it has no room, all stay in memory. Whatever is freed is wiped.
 *
 * Reading and changing return nothing, as with memory. Once a page could not be had, all that is
 * read is zero and nothing is changed any more: so ask sl_pager_sound() before anything is told
 * that came of reading. For one thread at a time, unless the pager has `turns`.
 */
#pragma once

#include "base/aside.h"

#define SL_PAGER_HELD_BYTES (2u << 20)
#define SL_PAGER_HELD_LOW   128u /* pages, for who has --low-memory and a pack beside them */

struct sl_pager_turns { /* a lock, for a pager that threads share */
    void (*begin)(void *who), (*end)(void *who);
    void *who;
};

struct sl_pager {                 /* zero but for the first three: nothing yet. It is not moved */
    const struct sl_aside *aside; /* or NULL, which may change later; outlives it */
    size_t held_most;             /* pages in memory; 0: SL_PAGER_HELD_BYTES of them */
    const struct sl_pager_turns *turns; /* or NULL; changed while one thread has it alone */
    struct sl_page *pages;
    size_t page_count, page_room;
    uint32_t unused[2]; /* chains of those that nobody has, plain ones and indices: number and 1 */
    uint32_t places;    /* in the file, given out so far */
    struct sl_frame **frames;
    size_t frame_count, frame_room, hand;
    void *file;
    bool full;
    struct sl_err failed;
};
/* SL_E_SYSTEM: some page could not be read back, or there was no memory for it. */
sl_rc sl_pager_sound(const struct sl_pager *p, struct sl_err *err);
/* It holds no more than so many pages from here on; where it has more, all go aside at once. */
void sl_pager_shrink(struct sl_pager *p, size_t held_most);
/* Bytes of memory that it takes, or will once what lies aside is read again. */
size_t sl_pager_memory(const struct sl_pager *p);
void sl_pager_clear(struct sl_pager *p); /* after all that shares it; the first two stay */

struct sl_paged { /* zero but for `pager`: no bytes yet. It may be moved */
    struct sl_pager *pager;
    size_t len;
    uint32_t *pages;
    size_t count, room;
};
/* Append `count` zeroes; append these bytes. They fail where the pager is not sound. */
sl_rc sl_paged_grow(struct sl_paged *b, size_t count, struct sl_err *err);
sl_rc sl_paged_put(struct sl_paged *b, const void *from, size_t count, struct sl_err *err);
/* Of bytes that are there. */
void sl_paged_read(const struct sl_paged *b, size_t at, void *to, size_t count);
void sl_paged_write(struct sl_paged *b, size_t at, const void *from, size_t count);
/* As memcmp() of those at `at` with these; not 0 where the pager is not sound. */
int sl_paged_compare(const struct sl_paged *b, size_t at, struct sl_view bytes);
/* *ret is emptied, and gets them. Fails as appending to it does, or as the pager has. */
sl_rc sl_paged_copy(const struct sl_paged *b, size_t at, size_t count, struct sl_buf *ret,
                    struct sl_err *err);
void sl_paged_cut(struct sl_paged *b, size_t len); /* to so many bytes, no more than it has */
void sl_paged_clear(struct sl_paged *b);           /* `pager` stays */
