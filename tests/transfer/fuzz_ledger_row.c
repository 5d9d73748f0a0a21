/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as a row of the ledger, under a MAC key of zeros. A row that is accepted
 * has a number, and must be refused once any byte changes.
 */
#include <stdlib.h>
#include <string.h>

#include "fuzz/fuzz.h"

/* NOLINTNEXTLINE(bugprone-suspicious-include): the decoder is static. */
#include "transfer/ledger.c"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const struct sl_ledger ledger;
    struct ledger_row row;
    uint8_t altered[ROW_BYTES];

    if (!decode_row_with_mac(&ledger, (struct sl_view){ data, size }, &row))
        return 0;
    if (size != ROW_BYTES || row.number == 0)
        abort();
    for (size_t i = 0; i < size; i++) {
        memcpy(altered, data, size);
        altered[i] ^= 1;
        if (decode_row_with_mac(&ledger, (struct sl_view){ altered, size }, &row))
            abort();
    }
    return 0;
}
