/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: what a home keeps of somebody's silence. What is read is written back the same.
 */
#include <stdlib.h>
#include <string.h>

#include "fuzz/fuzz.h"
#include "journal/check_in.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    SL_AUTO_CLEAR(buf) back = sl_buf_upto(SL_CHECK_IN_BYTES_MAX);
    struct sl_view in = { data, size };
    struct sl_check_in_timer s = { 0 };
    struct sl_err err;

    if (sl_check_in_timer_read(in, &s, &err) != SL_OK)
        return 0;
    if (sl_check_in_timer_write(&s, &back, &err) != SL_OK || back.len != size ||
        memcmp(back.at, data, size) != 0)
        abort();
    return 0;
}
