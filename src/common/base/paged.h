/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Random-access byte arrays that may be too large for memory. A pager caches the most recently used
 * pages of all arrays that share it, and spills the rest to a temporary file. If there is no such
 * file, or once it is full, pages stay in memory. Freed memory is wiped.
 *
 * Reads and writes return no status. Once a page could not be loaded, reads return zeros and writes
 * are ignored, so call sl_pager_sound() before acting on anything read. A pager is not thread-safe
 * unless it has `turns`.
 */
#pragma once

#include "base/spill.h"

#define SL_PAGER_HELD_BYTES (2u << 20)
#define SL_PAGER_HELD_LOW   128u /* pages, with --low-memory while a pack is also in memory */

struct sl_pager_turns { /* a lock, for a pager that threads share */
    void (*begin)(void *who), (*end)(void *who);
    void *who;
};

struct sl_pager { /* to start, set the first three fields and zero the rest; must not be moved */
    const struct sl_aside *aside; /* or NULL; may be set later; must outlive the pager */
    size_t held_most; /* maximum pages in memory; 0: as many as fit SL_PAGER_HELD_BYTES */
    /* or NULL; change it only while a single thread uses the pager */
    const struct sl_pager_turns *turns;
    struct sl_page *pages;
    size_t page_count, page_room;
    uint32_t unused[2]; /* free lists of data pages and of index pages: page number plus 1 */
    uint32_t places;    /* page positions allocated in the file so far */
    struct sl_frame **frames;
    size_t frame_count, frame_room, hand;
    void *file;
    bool full;
    struct sl_err failed;
};
/* Checks for earlier errors. Returns SL_E_SYSTEM if a page could not be read back or allocated. */
sl_rc sl_pager_sound(const struct sl_pager *p, struct sl_err *err);
/* Lowers the limit on pages in memory. If the pager holds more than that, it spills all of them
 * immediately. */
void sl_pager_shrink(struct sl_pager *p, size_t held_most);
/* Returns the bytes of memory that the pager uses, or will use once spilled pages are read
 * again. */
size_t sl_pager_memory(const struct sl_pager *p);
/* call after clearing all its arrays; keeps the first two fields */
void sl_pager_clear(struct sl_pager *p);

struct sl_paged { /* to start empty, set `pager` and zero the rest; may be moved */
    struct sl_pager *pager;
    size_t len;
    uint32_t *pages;
    size_t count, room;
};
/* sl_paged_grow() appends `count` zeros, and sl_paged_put() appends the given bytes. Both fail if
 * the pager has failed. */
sl_rc sl_paged_grow(struct sl_paged *b, size_t count, struct sl_err *err);
sl_rc sl_paged_put(struct sl_paged *b, const void *from, size_t count, struct sl_err *err);
/* Read or write a range, which must be within the array. */
void sl_paged_read(const struct sl_paged *b, size_t at, void *to, size_t count);
void sl_paged_write(struct sl_paged *b, size_t at, const void *from, size_t count);
/* Compares the bytes at `at` with `bytes`, like memcmp(). Returns non-zero if the pager has
 * failed. */
int sl_paged_compare(const struct sl_paged *b, size_t at, struct sl_view bytes);
/* Replaces the content of *ret with `count` bytes from `at`. Fails if appending to *ret fails or
 * the pager has failed. */
sl_rc sl_paged_copy(const struct sl_paged *b, size_t at, size_t count, struct sl_buf *ret,
                    struct sl_err *err);
/* truncates; `len` must not exceed the current length */
void sl_paged_cut(struct sl_paged *b, size_t len);
void sl_paged_clear(struct sl_paged *b); /* keeps `pager` */
