/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The part of utf8proc that base/message.c uses. tests/proofs/stubs.h has its stand-in.
 */
#pragma once

#include <stddef.h>
#include <stdint.h>

typedef int32_t utf8proc_int32_t;
typedef ptrdiff_t utf8proc_ssize_t;

utf8proc_ssize_t utf8proc_iterate(const uint8_t *text, utf8proc_ssize_t len, utf8proc_int32_t *ret);
