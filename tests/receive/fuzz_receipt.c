/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: a receipt, to which the right MAC is appended. Whatever decodes must also give
 * numbers to ask for, and encode again.
 */
#include <stdlib.h>

#include "fuzz/fuzz.h"
#include "receive/again.h"
#include "receive/receipt.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const uint8_t production[SL_PRODUCTION_BYTES];
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_RECEIPT_BYTES_MAX);
    SL_AUTO_CLEAR(parcels_received) result = { 0 };
    SL_AUTO_CLEAR(catalogue) catalogue = { 0 };
    const struct sl_view in = { data, size };
    uint8_t mac[SL_SHA256_BYTES];

    sl_catalogue_init(&catalogue);
    sl_hmac_sha256((struct sl_view){ production, sizeof production }, in, mac);
    if (sl_buf_put(&file, in, NULL) != SL_OK ||
        sl_buf_put(&file, (struct sl_view){ mac, sizeof mac }, NULL) != SL_OK ||
        sl_receipt_decode(sl_buf_view(&file), production, &catalogue, NULL) != SL_OK)
        return 0;
    file.len = 0;
    if (sl_again_list_parcels_to_resend(&catalogue, &result, NULL) != SL_OK ||
        sl_receipt_encode(&catalogue, production, &file, NULL) != SL_OK)
        abort();
    return 0;
}
