/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A place for what does not fit in memory, as rooms see it that know neither keys nor homes: files
 * that nobody else can read, and that go when they are closed (home/scratch.h makes them).
 */
#pragma once

#include "base/bytes.h"

#define SL_ASIDE_PAGE_BYTES (4u << 10)

struct sl_aside { /* a file is a text that grows at its end, or pages; never both */
    void *who;
    sl_rc (*open)(void *who, void **file, struct sl_err *err);
    void (*close)(void *file);
    sl_rc (*put)(void *file, struct sl_view bytes, struct sl_err *err);
    sl_rc (*read)(void *file, uint64_t at, uint8_t *to, size_t count, struct sl_err *err);
    /* *stamp, never 0, tells this writing of the page from all others: only the last is read. After
     * a failure the page is lost. */
    sl_rc (*put_page)(void *file, uint32_t number, const uint8_t *page, uint64_t *stamp,
                      struct sl_err *err);
    sl_rc (*read_page)(void *file, uint32_t number, uint64_t stamp, uint8_t *page,
                       struct sl_err *err);
    size_t run_bytes; /* that sorted.h holds before it puts them here; 0: as it says itself */
};
