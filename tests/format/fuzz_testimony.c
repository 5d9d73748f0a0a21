/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: what somebody told, and pages of dates. What is believed is written back, and says
 * the same.
 */
#include <stdlib.h>
#include <string.h>

#include "crypto/secret.h"
#include "format/testimony.h"
#include "format/timestamps.h"
#include "fuzz/fuzz.h"

static bool same(struct sl_view a, struct sl_view b)
{
    return a.len == b.len && (a.len == 0 || memcmp(a.at, b.at, a.len) == 0);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    SL_AUTO_CLEAR(buf) back = sl_buf_upto(1u << 20);
    static struct sl_timestamp_page dated;
    struct sl_view in = { data, size };
    struct sl_testimony told, again;
    struct sl_err err;
    static bool started;

    if (!started && sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        abort();
    started = true;
    if (sl_testimony_read(in, &told, &err) == SL_OK) {
        if (sl_testimony_write(&told, &back, &err) != SL_OK ||
            sl_testimony_read(sl_buf_view(&back), &again, &err) != SL_OK ||
            !same(told.fields, again.fields) || !same(told.text, again.text))
            abort();
        back.len = 0;
    }
    if (sl_timestamp_page_read(in, &dated, &err) == SL_OK)
        if (sl_timestamp_page_write(&dated, &back, &err) != SL_OK || !same(in, sl_buf_view(&back)))
            abort();
    return 0;
}
