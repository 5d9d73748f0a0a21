/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The contract of each cursor function. A cursor holds only the bytes that remain, and each
 * function leaves a cursor over a suffix of them. One call therefore covers any series of calls.
 */
#pragma once

#include "harness.h"

static struct sl_cur any_cursor(struct sl_view in)
{
    if (Frama_C_nondet(0, 1))
        return (struct sl_cur){ in.at, in.len, true };
    return (struct sl_cur){ in.at, in.len, false };
}

/* Any length up to `max`. Eva follows each one up to `split` separately. */
static size_t any_length(size_t split, size_t max)
{
    size_t len = Frama_C_size_t_interval(0, max);

    if (len > split)
        return len;
    /*@ split len; */
    return len;
}

/* A read advances by `len`, or sets `failed` and stays. Returns whether it advanced. */
static bool advanced(struct sl_cur before, struct sl_cur after, size_t len)
{
    const bool fits = !before.failed && len <= before.left;
    const size_t step = fits ? len : 0;

    assert(after.failed == !fits);
    assert(after.left == before.left - step);
    assert(after.at == before.at + step);
    return fits;
}

static bool call_sl_cur_over(struct sl_view in)
{
    return advanced((struct sl_cur){ in.at, in.len, false }, sl_cur_over(in), 0);
}

static bool call_sl_cur_take(struct sl_view in)
{
    struct sl_cur before = any_cursor(in), c = before;
    const size_t len = any_length(in.len, SIZE_MAX);
    const struct sl_view taken = sl_cur_take(&c, len);

    assert(taken.len == (c.failed ? 0 : len));
    assert(taken.len == 0 || taken.at == in.at);
    return advanced(before, c, len);
}

static bool call_sl_cur_part(struct sl_view in)
{
    struct sl_cur before = any_cursor(in), c = before;
    const size_t len = any_length(in.len, SIZE_MAX);
    const struct sl_cur part = sl_cur_part(&c, len);

    assert(part.failed == c.failed && part.left == (c.failed ? 0 : len));
    assert(part.left == 0 || part.at == in.at);
    return advanced(before, c, len);
}

static bool call_sl_cur_copy(struct sl_view in)
{
    struct sl_cur before = any_cursor(in), c = before;
    const size_t len = any_length(in.len + 2, in.len + 2);
    uint8_t *out = malloc(len);

    sl_cur_copy(&c, out, len);
    readable((struct sl_view){ out, len });
    if (c.failed && len > 0)
        assert(out[Frama_C_size_t_interval(0, len - 1)] == 0);
    free(out);
    return advanced(before, c, len);
}

#define INTEGER(function, width)                                                                   \
    static bool call_##function(struct sl_view in)                                                 \
    {                                                                                              \
        struct sl_cur before = any_cursor(in), c = before;                                         \
        const uint64_t value = function(&c);                                                       \
        assert(!c.failed || value == 0);                                                           \
        return advanced(before, c, width);                                                         \
    }

INTEGER(sl_cur_u8, 1)
INTEGER(sl_cur_u16, 2)
INTEGER(sl_cur_u32, 4)
INTEGER(sl_cur_u64, 8)

static bool call_sl_cur_done(struct sl_view in)
{
    const struct sl_cur c = any_cursor(in);
    const bool done = sl_cur_done(&c);

    assert(done == (!c.failed && in.len == 0));
    return done;
}

static bool call_sl_cur_end(struct sl_view in)
{
    const struct sl_cur c = any_cursor(in);
    const bool done = sl_cur_end(&c, "", NULL) == SL_OK;

    assert(done == (!c.failed && in.len == 0));
    return done;
}
