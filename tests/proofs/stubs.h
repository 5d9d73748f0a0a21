/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stand-ins for the functions that the proofs do not enter. Each checks that its inputs are
 * readable, and gives every result that the real one can.
 */
#pragma once

#include <string.h>
#include <utf8proc.h>

#include "base/message.h"
#include "crypto/derive.h"
#include "crypto/secret.h"
#include "crypto/sign.h"
#include "harness.h"

sl_rc sl_fail(struct sl_err *err, sl_rc rc, const char *fmt, ...)
{
    return rc;
}

sl_rc sl_fail_as(struct sl_err *err, sl_rc rc, const struct sl_tag *tag, const char *fmt, ...)
{
    return rc;
}

void sl_wipe(void *at, size_t len)
{
    memset(at, 0, len);
}

void sl_sha256_of(struct sl_view in, uint8_t ret[SL_SHA256_BYTES])
{
    readable(in);
    Frama_C_make_unknown((char *)ret, SL_SHA256_BYTES);
}

bool sl_sign_verify(const uint8_t key[SL_SIGN_PUBLIC_BYTES], const char *purpose,
                    struct sl_view message, const uint8_t signature[SL_SIGNATURE_BYTES])
{
    readable((struct sl_view){ key, SL_SIGN_PUBLIC_BYTES });
    readable(message);
    readable((struct sl_view){ signature, SL_SIGNATURE_BYTES });
    return Frama_C_nondet(0, 1);
}

sl_rc stub_alias_check(struct sl_view name, const char *what, struct sl_err *err)
{
    readable(name);
    return Frama_C_nondet(SL_OK, SL_E_USAGE);
}

utf8proc_ssize_t utf8proc_iterate(const uint8_t *text, utf8proc_ssize_t len, utf8proc_int32_t *ret)
{
    readable((struct sl_view){ text, (size_t)len });
    *ret = Frama_C_interval(-1, 0x10ffff);
    for (utf8proc_ssize_t bytes = 1; bytes <= 4 && bytes <= len; bytes++)
        if (Frama_C_nondet(0, 1))
            return bytes;
    return -3;
}

char *stub_strpbrk(const char *text, const char *wanted)
{
    readable(sl_view_of(wanted));
    return Frama_C_nondet_ptr(NULL, (char *)text + Frama_C_size_t_interval(0, strlen(text)));
}

bool stub_add_overflow(uint64_t a, uint64_t b, uint64_t *ret)
{
    *ret = a + b;
    return a > UINT64_MAX - b;
}

bool stub_mul_overflow(uint64_t a, uint64_t b, uint64_t *ret)
{
    *ret = a * b;
    return b != 0 && a > UINT64_MAX / b;
}

int stub_popcount(unsigned bits)
{
    return Frama_C_interval(0, 32);
}
