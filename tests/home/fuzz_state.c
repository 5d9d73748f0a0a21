/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What is inside the seal of an offload's state, and the slips behind it: any bytes at all must be
 * read or refused. What is read never points outside what was given.
 */
#include "home/state_internal.h"

#include <stdlib.h>

#include "fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    size_t plain = size < STATE_PLAIN_BYTES ? size : STATE_PLAIN_BYTES, count = 0;
    struct sl_state_pending_entry slips[SL_KEEPERS_MAX];
    struct sl_roll_state state;
    struct sl_view rest = { data + plain, size - plain };

    if (sl_state_parse((struct sl_view){ data, plain }, rest, &state, slips, &count, NULL) != SL_OK)
        return 0;
    for (size_t i = 0; i < count; i++)
        if (slips[i].bytes < rest.at || slips[i].bytes + SL_STORED_ENTRY_BYTES > rest.at + rest.len)
            abort();
    sl_secret_free(state.sessions);
    return 0;
}
