/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: a decrypted record of parcels, or of the receiver's messages. Every item of an
 * accepted parcel must exist.
 */
#include <stdlib.h>

#include "fuzz/fuzz.h"
#include "packing/record.h"

static void read_back_messages(struct sl_view in)
{
    static const struct sl_vault vault = { .keeper_count = SL_KEEPERS_MAX };
    SL_AUTO_CLEAR(standing) messages = { 0 };
    SL_AUTO_CLEAR(standing) again = { 0 };
    SL_AUTO_CLEAR(buf) encoded = sl_buf_upto(SL_PARCEL_RECORD_BYTES_MAX);

    if (sl_standing_decode(in, &vault, &messages, NULL) == SL_OK &&
        (sl_standing_encode(&messages, &encoded, NULL) != SL_OK ||
         sl_standing_decode(sl_buf_view(&encoded), &vault, &again, NULL) != SL_OK ||
         again.count != messages.count))
        abort();
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    SL_AUTO_CLEAR(parcel_record) record = { 0 };
    SL_AUTO_CLEAR(parcel_record) again = { 0 };
    SL_AUTO_CLEAR(buf) encoded = sl_buf_upto(SL_PARCEL_RECORD_BYTES_MAX);

    read_back_messages((struct sl_view){ data, size });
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
