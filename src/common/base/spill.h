/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Interface to temporary files for data that does not fit in memory, for modules that know nothing
 * about keys or key folders. Nobody else can read these files, and they are deleted on close.
 * home/scratch.h implements it.
 */
#pragma once

#include "base/bytes.h"

#define SL_SPILL_PAGE_BYTES (4u << 10)

struct sl_spill { /* each file holds either appended bytes or pages, never both */
    void *ctx;
    sl_rc (*open)(void *ctx, void **file, struct sl_err *err);
    void (*close)(void *file);
    sl_rc (*append)(void *file, struct sl_view bytes, struct sl_err *err);
    sl_rc (*read)(void *file, uint64_t at, uint8_t *to, size_t count, struct sl_err *err);
    /* Sets *stamp to a non-zero value that identifies this write of the page. Only the latest write
     * can be read back. After a failure the page is lost. */
    sl_rc (*write_page)(void *file, uint32_t number, const uint8_t *page, uint64_t *stamp,
                        struct sl_err *err);
    sl_rc (*read_page)(void *file, uint32_t number, uint64_t stamp, uint8_t *page,
                       struct sl_err *err);
    size_t run_bytes; /* bytes that external_sort.h buffers before it spills; 0: its default */
};
