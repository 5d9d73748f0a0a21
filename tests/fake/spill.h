/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A place to put things aside (base/spill.h) that lies in memory, may run out of room, and may fail
 * at one reading. It sees that a page is asked for as it was last written.
 */
#pragma once

#include <stdlib.h>

#include "base/spill.h"
#include "check.h"

static struct spill_disk {
    size_t room;       /* bytes of one file; 0: any number */
    unsigned fails_at; /* this reading fails; 0: none */
    unsigned open, reads, writes;
} spill_disk;

struct spill_page {
    uint64_t stamp;
    uint8_t bytes[SL_SPILL_PAGE_BYTES];
};

static inline sl_rc spill_open(void *who, void **file, struct sl_err *err)
{
    struct sl_buf *b = malloc(sizeof *b);

    (void)who;
    SL_TRY(sl_check_alloc(b, err));
    *b = sl_buf_upto(spill_disk.room > 0 ? spill_disk.room : SIZE_MAX / 2);
    spill_disk.open++;
    *file = b;
    return SL_OK;
}

static inline void spill_close(void *file)
{
    sl_buf_clear(file);
    free(file);
    spill_disk.open--;
}

static inline sl_rc spill_put(void *file, struct sl_view bytes, struct sl_err *err)
{
    spill_disk.writes++;
    return sl_buf_put(file, bytes, err);
}

static inline sl_rc spill_read(void *file, uint64_t at, uint8_t *to, size_t count,
                               struct sl_err *err)
{
    const struct sl_buf *b = file;

    if (++spill_disk.reads == spill_disk.fails_at)
        return sl_fail(err, SL_E_SYSTEM, "a bad sector");
    CHECK(at + count <= b->len);
    memcpy(to, b->at + at, count);
    return SL_OK;
}

static inline sl_rc spill_put_page(void *file, uint32_t number, const uint8_t *page,
                                   uint64_t *stamp, struct sl_err *err)
{
    struct spill_page p = { 0 };
    struct sl_buf *b = file;

    while (b->len <= number * sizeof p)
        SL_TRY(sl_buf_put(b, (struct sl_view){ (const uint8_t *)&p, sizeof p }, err));
    p.stamp = *stamp = ++spill_disk.writes;
    memcpy(p.bytes, page, sizeof p.bytes);
    memcpy(b->at + number * sizeof p, &p, sizeof p);
    return SL_OK;
}

static inline sl_rc spill_read_page(void *file, uint32_t number, uint64_t stamp, uint8_t *page,
                                    struct sl_err *err)
{
    struct spill_page p;

    SL_TRY(spill_read(file, number * sizeof p, (uint8_t *)&p, sizeof p, err));
    CHECK(p.stamp == stamp);
    memcpy(page, p.bytes, sizeof p.bytes);
    return SL_OK;
}

static const struct sl_spill SPILL = { .open = spill_open,
                                       .close = spill_close,
                                       .append = spill_put,
                                       .read = spill_read,
                                       .write_page = spill_put_page,
                                       .read_page = spill_read_page };
