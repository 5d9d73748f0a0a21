/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: VOICE.txt. What is believed is written back the same, and can speak.
 */
#include <stdlib.h>
#include <string.h>

#include "fuzz/fuzz.h"
#include "signing/signers.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    SL_AUTO_CLEAR(buf) back = sl_buf_upto(SL_SIGNERS_FILE_MAX);
    struct sl_signers_file v;
    struct sl_err err;

    if (sl_signers_file_read((struct sl_view){ data, size }, &v, &err) != SL_OK)
        return 0;
    if (sl_signers_file_write(&v, &back, &err) != SL_OK || back.len != size ||
        memcmp(back.at, data, size) != 0 || v.need < 1 ||
        (unsigned)__builtin_popcount(v.present) < v.need)
        abort();
    return 0;
}
