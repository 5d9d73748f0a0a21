/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A decrypted packing list is parsed or refused, and its shards are always inside the input.
 */
#include "home/packing_list.h"

#include <stdlib.h>

#include "fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct sl_packing_list list;

    if (sl_packing_list_parse((struct sl_view){ data, size }, &list, NULL) != SL_OK)
        return 0;
    const uint8_t *end = (const uint8_t *)&list.shards[(size_t)list.pack_count * list.keeper_count];
    if ((const uint8_t *)list.shards < data || end > data + size)
        abort();
    return 0;
}
