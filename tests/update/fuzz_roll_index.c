/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A decrypted index of rolls is parsed or refused, and what was parsed can be stored and read
 * again.
 */
#include "update/roll_index.h"

#include <stdlib.h>

#include "fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct sl_vault vault; /* Its one keeper has an id of zeros. */
    SL_AUTO_CLEAR(roll_index) index = { .vault = &vault }, again = { .vault = &vault };
    SL_AUTO_CLEAR(buf) encoded = sl_buf_upto(SL_ROLL_INDEX_BYTES_MAX);

    vault.keeper_count = 1;
    if (sl_roll_index_parse((struct sl_view){ data, size }, &index, NULL) != SL_OK &&
        index.count > 0)
        abort();
    if (sl_roll_index_encode(&index, &encoded, NULL) != SL_OK ||
        sl_roll_index_parse(sl_buf_view(&encoded), &again, NULL) != SL_OK ||
        again.count != index.count)
        abort();
    return 0;
}
