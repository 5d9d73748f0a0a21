/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: a checklist that can be read is written back as the same bytes.
 */
#include <stdlib.h>
#include <string.h>

#include "checklist/list.h"
#include "fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    SL_AUTO_CLEAR(buf) again = sl_buf_upto(SL_CHECKLIST_BYTES_MAX);
    SL_AUTO_FREE(checklist) *list = NULL;

    if (sl_checklist_decode((struct sl_view){ data, size }, &list, NULL) != SL_OK)
        return 0;
    if (sl_checklist_encode(list, &again, NULL) != SL_OK || again.len != size ||
        memcmp(again.at, data, size) != 0)
        abort();
    return 0;
}
