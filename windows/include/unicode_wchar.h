/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Included before the files that keep a code point in a wchar_t, which has 16 bits on Windows.
 */
#pragma once

#include <string.h>
#include <time.h>
#include <utf8proc.h>
#include <wchar.h>
#include <wctype.h>

static inline int utf8_mbtowc(int32_t *ret, const char *text, size_t len)
{
    const ptrdiff_t used =
        utf8proc_iterate((const uint8_t *)text, (ptrdiff_t)strnlen(text, len), ret);

    return used > 0 ? (int)used : -1;
}

/* Like glibc and exFAT, and unlike utf8proc, this leaves the German sharp s as it is. */
static inline int32_t unicode_towupper(int32_t point)
{
    return point == 0xdf ? point : utf8proc_toupper(point);
}

#undef MB_CUR_MAX
#define MB_CUR_MAX                4
#define wchar_t                   int32_t
#define wint_t                    int32_t
#define mbtowc                    utf8_mbtowc
#define wcwidth                   utf8proc_charwidth
#define towlower                  utf8proc_tolower
#define towupper                  unicode_towupper
#define towupper_l(point, locale) unicode_towupper(point)
