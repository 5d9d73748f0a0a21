/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as a Kdenlive or Shotcut project.
 */
#include "cut/contract.h"
#include "fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    check_framed("<mlt>", (struct sl_view){ data, size }, "</mlt>");
    return 0;
}
