/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as an edit decision list.
 */
#include "cut/contract.h"
#include "fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    check_framed("001 AX V C 0 1 0 1\n", (struct sl_view){ data, size }, "\n*");
    return 0;
}
