/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: WITHDRAWAL.txt and OBJECTION.txt. What is believed is written back the same.
 */
#include <stdlib.h>
#include <string.h>

#include "fuzz/fuzz.h"
#include "signing/letter.h"
#include "signing/withdrawal.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    SL_AUTO_CLEAR(buf) back = sl_buf_upto(SL_LETTER_MAX);
    struct sl_withdrawal w;
    struct sl_err err;

    if (sl_withdrawal_read((struct sl_view){ data, size }, &w, &err) != SL_OK)
        return 0;
    if (sl_withdrawal_write(&w, &back, &err) != SL_OK || back.len != size ||
        memcmp(back.at, data, size) != 0)
        abort();
    return 0;
}
