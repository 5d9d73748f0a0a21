/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Sizes and strides for the short form of a test (check_short_form()). A series of injected faults
 * has two strides, one for each form:
 *
 *     for (at = sample_first(1, SHORT_STRIDE); ...; at += sample_step(stride, SHORT_STRIDE))
 *
 * Calls repeat in patterns (open, write, sync, rename, for each keeper), so choose a prime as the
 * short stride. The seed gives the offset: SHORT_STRIDE successive seeds try every point.
 */
#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "check.h"

#define SAMPLE_SHIFT 1000002u /* larger than any stride, so that each stride has its own offset */

static inline unsigned sample_size(unsigned long_form, unsigned short_form)
{
    return check_short_form() ? short_form : long_form;
}

static inline unsigned sample_first(uint64_t first, unsigned short_stride)
{
    static uint64_t seed;

    if (!check_short_form())
        return (unsigned)first;
    if (seed == 0)
        seed = check_seed(1);
    return (unsigned)(first + (seed + SAMPLE_SHIFT) % short_stride);
}

static inline unsigned sample_step(uint64_t stride, unsigned short_stride)
{
    return sample_size((unsigned)stride, short_stride) * CHECK_SPARSE;
}

/* Whether the loop above, which left its counter at `end`, injected a fault in the short form. Its
 * last round injects none, and with a wide stride that round alone passes any small bound on `end`.
 * Always true in the long form. */
static inline bool sample_injected(uint64_t end, uint64_t first, unsigned short_stride)
{
    return !check_short_form() ||
           end > sample_first(first, short_stride) + sample_step(1, short_stride);
}
