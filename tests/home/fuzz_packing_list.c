/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A decrypted packing list, supplement, plan or file of entry names is parsed or refused, and
 * never points outside the input.
 */
#include "home/packing_list.h"

#include <stdlib.h>

#include "fuzz/fuzz.h"
#include "home/entry_names.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct sl_packing_list list;
    struct sl_supplement s;
    struct sl_view plan;
    SL_AUTO_CLEAR(entry_names) names = { 0 };

    if (sl_entry_names_parse((struct sl_view){ data, size }, &names, NULL) == SL_OK &&
        (names.keeper_count == 0 || names.rows.len % sl_entry_names_row_bytes(&names) != 0))
        abort();
    if (sl_packing_list_parse_supplement((struct sl_view){ data, size }, &s, NULL) == SL_OK &&
        (s.entry + SL_STORED_ENTRY_BYTES > data + size ||
         (s.is_part && s.heads + (size_t)s.pack_count * SL_PACKING_LIST_HEAD_BYTES > data + size)))
        abort();
    if (sl_packing_list_parse_plan((struct sl_view){ data, size }, &plan, NULL) == SL_OK &&
        (plan.len % SL_PACKING_LIST_PREFIX_BYTES != 0 || plan.len > size))
        abort();
    if (sl_packing_list_parse((struct sl_view){ data, size }, &list, NULL) != SL_OK)
        return 0;
    const uint8_t *end = (const uint8_t *)&list.shards[(size_t)list.pack_count * list.keeper_count];
    if ((const uint8_t *)list.shards < data || end > data + size)
        abort();
    return 0;
}
