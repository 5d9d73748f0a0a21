/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as a scrubbed copy. What is taken for one has no other part: a byte behind
 * its end is refused.
 */
#include <stdlib.h>
#include <string.h>

#include "fuzz/fuzz.h"
#include "media/scrub_allowlist.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct sl_view in = { data, size };
    bool (*const judges[])(struct sl_view) = { scrub_allowlist_accepts_jpeg,
                                               scrub_allowlist_accepts_png,
                                               scrub_allowlist_accepts_mp4_index };

    if (size == 0 || size > 1u << 20)
        return 0;
    uint8_t *more = malloc(size + 1);
    if (more == NULL)
        return 0;
    memcpy(more, data, size);
    more[size] = 0;
    for (size_t i = 0; i < sizeof judges / sizeof *judges; i++)
        if (judges[i](in) && judges[i]((struct sl_view){ more, size + 1 }))
            abort();
    free(more);
    return 0;
}
