/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as FCPXML.
 */
#include "cut/contract.h"
#include "fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    check_framed("<fcpxml>", (struct sl_view){ data, size }, "</fcpxml>");
    return 0;
}
