/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: the text of an order. What is believed is written back the same.
 */
#include "fixture.h"
#include "fuzz/fuzz.h"

#include "quorum/motion.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    SL_AUTO_CLEAR(buf) back = sl_buf_upto(SL_MOTION_TEXT_MAX);
    struct sl_motion_text o;
    struct sl_err err;

    fixed_start();
    if (sl_motion_text_read(view_of(data, size), &o, &err) != SL_OK)
        return 0;
    if (sl_motion_text_write(&o, &back, &err) != SL_OK || back.len != size ||
        memcmp(back.at, data, size) != 0)
        abort();
    return 0;
}
