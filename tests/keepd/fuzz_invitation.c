/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: an invitation's file as the daemon keeps it. What is believed is written back the
 * same.
 */
#include <stdlib.h>
#include <string.h>

#include "fuzz/fuzz.h"
#include "keepd/internal.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    SL_AUTO_CLEAR(buf) again = sl_buf_upto(KEEPD_TEXT_MAX);
    struct keepd_invitation i;

    if (sl_keepd_invitation_parse((struct sl_view){ data, size }, &i, NULL) != SL_OK)
        return 0;
    if (sl_keepd_invitation_format(&i, &again, NULL) != SL_OK || again.len != size ||
        memcmp(again.at, data, size) != 0)
        abort();
    return 0;
}
