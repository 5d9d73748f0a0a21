/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: a home's record of findings, decrypted. Whatever is accepted encodes to the same
 * bytes.
 */
#include <stdlib.h>
#include <string.h>

#include "fuzz/fuzz.h"
#include "transfer/findings_format.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    SL_AUTO_CLEAR(buf) back = sl_buf_upto(SL_FINDINGS_BYTES_MAX);
    SL_AUTO_CLEAR(finding_list) list = { 0 };
    struct sl_err err;

    if (sl_finding_list_read((struct sl_view){ data, size }, &list, &err) != SL_OK)
        return 0;
    if (sl_finding_list_write(&list, &back, &err) != SL_OK || back.len != size ||
        memcmp(back.at, data, size) != 0)
        abort();
    return 0;
}
