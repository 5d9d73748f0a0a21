/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Allocates and wipes buffers for plaintext.
 */
#include "crypto/wiped_buffer.h"

#include <stdlib.h>

#include "base/message.h"
#include "crypto/secret.h"

sl_rc sl_wiped_buf_new(size_t bytes, struct sl_buf *ret, struct sl_err *err)
{
    struct sl_buf b = { .at = malloc(bytes), .cap = bytes, .limit = bytes };

    SL_TRY(sl_check_alloc(b.at, err));
    *ret = b;
    return SL_OK;
}

void sl_wiped_buf_clear(struct sl_buf *b)
{
    if (b->at != NULL)
        sl_wipe(b->at, b->cap);
    sl_buf_clear(b);
}
