/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as OpenTimelineIO.
 */
#include "cut/contract.h"
#include "fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    check_framed("{\"OTIO_SCHEMA\":\"Stack.1\",\"children\":[", (struct sl_view){ data, size },
                 "]}");
    return 0;
}
