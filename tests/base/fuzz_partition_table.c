/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as the beginning of a card, with a partition at the first sectors.
 */
#include "base/os_volumes.h"
#include "fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char kind[40];

    for (uint64_t sector = 0; sector < 64; sector++) {
        sl_os_volumes_find_partition_type((struct sl_view){ data, size }, sector * 512, kind);
        (void)sl_os_volumes_is_reserved_type(kind);
    }
    return 0;
}
