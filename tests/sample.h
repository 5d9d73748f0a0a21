/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Divides a long series of injected faults into interleaved parts, so that successive commits can
 * share it. With SL_SAMPLE_PARTS=5 and SL_SAMPLE_PART=2, a series tries its points 2, 7, 12 and so
 * on, counted from 0. Without these variables it tries every point.
 *
 *     for (at = sample_first(1, stride); ...; at += sample_step(stride))
 */
#pragma once

#include <stdint.h>

#include "check.h"

static inline uint64_t sample_setting(const char *name, uint64_t otherwise)
{
    const char *text = getenv(name);

    return text == NULL ? otherwise : strtoull(text, NULL, 10);
}

static inline uint64_t sample_parts(void)
{
    uint64_t parts = sample_setting("SL_SAMPLE_PARTS", 1);

    if (parts == 0) /* the series would never end */
        abort();
    return parts;
}

static inline uint64_t sample_part(void)
{
    return sample_setting("SL_SAMPLE_PART", 0) % sample_parts();
}

static inline uint64_t sample_first(uint64_t first, uint64_t stride)
{
    return first + sample_part() * stride;
}

static inline uint64_t sample_step(uint64_t stride)
{
    return stride * sample_parts() * CHECK_SPARSE;
}
