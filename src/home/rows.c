/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Those that are held, with a gap where some are put aside. See rows.h.
 */
#include "home/rows.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/say.h"
#include "home/scratch.h"

#define TOGETHER 4u /* sealed as one: they are read in no order, and all of these are opened */

struct sl_rows {
    size_t row_bytes;
    uint8_t *held;
    size_t held_count, held_room;
    struct sl_scratch *aside; /* rows from `first_aside` on; NULL: there is no home */
    size_t first_aside, aside_count;
    bool full; /* the home: no more is put aside */
};

sl_rc sl_rows_new(struct sl_home *home, const struct sl_vault *v, size_t row_bytes,
                  struct sl_rows **ret, struct sl_err *err)
{
    SL_AUTO_FREE(rows) *r = calloc(1, sizeof *r);

    SL_TRY(sl_have(r, err));
    r->row_bytes = row_bytes;
    r->first_aside = home != NULL ? sl_home_rows_room(home) / row_bytes : SIZE_MAX;
    if (home != NULL)
        SL_TRY(sl_scratch_new_for_rows(home, v, TOGETHER * row_bytes, &r->aside, err));
    *ret = SL_TAKE(r);
    return SL_OK;
}

void sl_rows_free(struct sl_rows *r)
{
    if (r == NULL)
        return;
    sl_scratch_free(r->aside);
    free(r->held);
    free(r);
}

/* One that could not be written still waits there for it, and is read like any other. */
static bool put_aside(struct sl_rows *r, const void *row)
{
    r->full = sl_scratch_put(r->aside, (struct sl_view){ row, r->row_bytes }, NULL) != SL_OK;
    if (sl_scratch_bytes(r->aside) == (uint64_t)r->aside_count * r->row_bytes)
        return false;
    r->aside_count++;
    return true;
}

sl_rc sl_rows_add(struct sl_rows *r, const void *row, uint32_t *number, struct sl_err *err)
{
    const size_t count = r->held_count + r->aside_count;
    void *at = r->held;

    if (count == UINT32_MAX)
        return sl_fail_memory(err);
    *number = (uint32_t)count;
    if (count >= r->first_aside && !r->full && put_aside(r, row))
        return SL_OK;
    SL_TRY(sl_grow(&at, r->held_count, &r->held_room, r->row_bytes, err));
    r->held = at;
    memcpy(r->held + r->held_count++ * r->row_bytes, row, r->row_bytes);
    return SL_OK;
}

sl_rc sl_rows_get(const struct sl_rows *r, uint32_t number, void *ret, struct sl_err *err)
{
    assert(number < r->held_count + r->aside_count);
    if (number >= r->first_aside && number - r->first_aside < r->aside_count)
        return sl_scratch_read(r->aside, (uint64_t)(number - r->first_aside) * r->row_bytes, ret,
                               r->row_bytes, err);
    size_t at = number < r->first_aside ? number : number - r->aside_count;
    memcpy(ret, r->held + at * r->row_bytes, r->row_bytes);
    return SL_OK;
}

size_t sl_rows_memory(const struct sl_rows *r)
{
    return r->held_count * r->row_bytes;
}
