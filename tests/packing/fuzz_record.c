/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: a decrypted record of parcels. Every item of an accepted parcel must exist.
 */
#include <stdlib.h>

#include "fuzz/fuzz.h"
#include "packing/record.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    SL_AUTO_CLEAR(parcel_record) record = { 0 };
    SL_AUTO_CLEAR(parcel_record) again = { 0 };
    SL_AUTO_CLEAR(buf) encoded = sl_buf_upto(SL_PARCEL_RECORD_BYTES_MAX);

    sl_parcel_record_decode_message((struct sl_view){ data, size },
                                    &(struct sl_parcel_record){ 0 });
    if (sl_parcel_record_decode((struct sl_view){ data, size }, &record, NULL) != SL_OK)
        return 0;
    for (size_t i = 0; i < record.parcel_count; i++) {
        const struct sl_recorded_parcel *parcel = &record.parcels[i];
        const size_t end =
            parcel->roll == SL_PARCEL_RECORD_NO_ROLL ? record.entry_count : record.pack_count;
        for (uint32_t position = 0; position < parcel->items; position++)
            if (sl_parcel_record_item_at(&record, parcel, position) >= end)
                abort();
    }
    if (sl_parcel_record_encode(&record, &encoded, NULL) != SL_OK ||
        sl_parcel_record_decode(sl_buf_view(&encoded), &again, NULL) != SL_OK)
        abort();
    return 0;
}
