/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The only three ways to hold bytes: a view (borrowed), a buffer (owned, with a hard limit set at
 * creation) and a cursor (a read position that cannot leave its view).
 */
#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/err.h"

struct sl_view {
    const uint8_t *at;
    size_t len;
};

/* sl_view_of() returns a view of a C string without its NUL. sl_view_is() tests whether a view
 * equals a C string. */
struct sl_view sl_view_of(const char *text);
bool sl_view_is(struct sl_view in, const char *text);

/* Parses a view that consists only of decimal digits. Returns UINT64_MAX for anything else. */
uint64_t sl_view_number(struct sl_view in);

/* Returns the part of *in before the next `stop`, or all of it, and advances *in past the
 * `stop`. */
struct sl_view sl_view_until(struct sl_view *in, uint8_t stop);

struct sl_buf {
    uint8_t *at;
    size_t len, cap, limit;
};

/* A read past the end sets `failed` permanently, and every later read returns zeros. A decoder can
 * therefore read its fields one per line and call sl_cur_done() once, before it trusts any of
 * them. */
struct sl_cur {
    const uint8_t *at;
    size_t left;
    bool failed;
};

struct sl_cur sl_cur_over(struct sl_view in);
struct sl_view sl_cur_take(struct sl_cur *c, size_t len);
struct sl_cur sl_cur_part(struct sl_cur *c, size_t len);
void sl_cur_copy(struct sl_cur *c, uint8_t *out, size_t len);
uint8_t sl_cur_u8(struct sl_cur *c);
uint16_t sl_cur_u16(struct sl_cur *c);
uint32_t sl_cur_u32(struct sl_cur *c);
uint64_t sl_cur_u64(struct sl_cur *c);
bool sl_cur_done(const struct sl_cur *c); /* no read failed, and no bytes remain */

struct sl_buf sl_buf_upto(size_t limit);
sl_rc sl_buf_put(struct sl_buf *b, struct sl_view in, struct sl_err *err);
struct sl_view sl_buf_view(const struct sl_buf *b);
void sl_buf_clear(struct sl_buf *b);

/* Ensures capacity for one more element of `size` bytes in an array of `count` elements. When count
 * == *capacity, reallocates *array and doubles *capacity. On failure (SL_E_SYSTEM), both are
 * unchanged. */
sl_rc sl_array_grow(void **array, size_t count, size_t *capacity, size_t size, struct sl_err *err);
