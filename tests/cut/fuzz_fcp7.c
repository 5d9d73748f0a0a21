/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as Final Cut 7 XML.
 */
#include "cut/contract.h"
#include "fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    check_framed("<xmeml>", (struct sl_view){ data, size }, "</xmeml>");
    return 0;
}
