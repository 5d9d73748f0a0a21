/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Buffers for plaintext that is too large for guarded memory. They are allocated at their full
 * size, because growing one would leave copies in freed memory, and are wiped when they are freed.
 */
#pragma once

#include "base/bytes.h"

sl_rc sl_wiped_buf_new(size_t bytes, struct sl_buf *ret, struct sl_err *err);
void sl_wiped_buf_clear(struct sl_buf *b);
#define SL_AUTO_WIPED __attribute__((cleanup(sl_wiped_buf_clear))) struct sl_buf
