/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What release 0.1 noted of keepers: a time of eight bytes or nothing, and the words of one roll.
 */
#include <stdlib.h>

#include "fuzz/fuzz.h"
#include "transfer/internal.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct sl_view in = { data, size };
    struct sl_legacy_roll r = { .count = 77 };
    int64_t when = -1;

    if (sl_legacy_roll_parse_keeper_states(in, &r, NULL) != SL_OK
            ? r.count != 77
            : r.count * (1 + SL_ID_BYTES) != size)
        abort();
    for (size_t i = 0; i < r.count && r.count != 77; i++)
        if (r.keepers[i].status == 0 || r.keepers[i].status >= SL_LEGACY_STATUS_COUNT)
            abort();
    if (sl_legacy_time_parse(in, &when, NULL) != SL_OK ? when != -1 : size != 8 || when < 0)
        abort();
    return 0;
}
