/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: RELEASE.txt. What is believed is written back the same.
 */
#include <stdlib.h>
#include <string.h>

#include "fuzz/fuzz.h"
#include "signing/letter.h"
#include "signing/release.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    SL_AUTO_CLEAR(buf) back = sl_buf_upto(SL_LETTER_MAX);
    SL_AUTO_FREE(release) *r = NULL;
    struct sl_err err;

    if (sl_release_new(&r, &err) != SL_OK ||
        sl_release_read((struct sl_view){ data, size }, r, &err) != SL_OK)
        return 0;
    if (sl_release_write(r, &back, &err) != SL_OK || back.len != size ||
        memcmp(back.at, data, size) != 0 || r->file_count < 1)
        abort();
    return 0;
}
