/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Memory from which a disk is read and written past the page cache. The kernel splits such a call
 * wherever physical memory does not hang together, 254 pages at most to a request on many disks:
 * shards out of large pages reach the disk in a fifth of the requests.
 */
#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define SL_PAGE_BYTES 4096u /* what O_DIRECT wants of addresses and lengths, anywhere */

struct sl_pages { /* such memory, lent */
    uint8_t *at;
    size_t bytes; /* a multiple of SL_PAGE_BYTES */
};

/* `bytes` of memory, aligned to SL_PAGE_BYTES at least, in large pages where the system has some.
 * The caller gives it to free(). NULL when there is none. */
void *sl_pages_new(size_t bytes);

/* The same in small pages only: it takes room, and gives it up, by 4 KiB and not by 2 MiB. */
void *sl_pages_new_small(size_t bytes);

/* Any memory of the heap that held no secret: what was in it may be gone, and takes no room. */
void sl_pages_drop(uint8_t *at, size_t bytes);
/* Any memory of the heap: it is zero from here on, and takes no room until it is used again. */
void sl_pages_forget(uint8_t *at, size_t bytes);

/* How the heap deals with the system from now on, for a program's main(). `little`: it gives back
 * all that it can, and asks more often. */
void sl_pages_thrift(bool little);
/* After much was freed in small pieces: the system gets it back, for packs that need it. */
void sl_pages_return(void);
