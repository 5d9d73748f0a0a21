/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores the record of parcels in the key folder, encrypted under the state key.
 */
#include "base/message.h"
#include "home/parcel_files.h"
#include "packing/record.h"

static const struct sl_parcel_file RECORD_FILE = { "record", "safelight/1 parcel record",
                                                   SL_PARCEL_RECORD_BYTES_MAX };

sl_rc sl_parcel_record_load(struct sl_home *home, const struct sl_vault *v,
                            struct sl_parcel_record *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(parcel_file_content) file = { 0 };

    SL_TRY(sl_parcel_file_load(home, v, &RECORD_FILE, &file, err));
    if (file.state == SL_PARCEL_FILE_READ) {
        SL_TRY(sl_parcel_record_decode(file.plain, ret, err));
    } else {
        *ret = (struct sl_parcel_record){ .was_damaged = file.state == SL_PARCEL_FILE_DAMAGED };
        sl_parcel_record_start_new_series(ret);
    }
    SL_TRY(sl_standing_load(home, v, &ret->messages, err));
    if (!sl_parcel_series_equal(&ret->messages.series, &ret->series))
        sl_parcel_record_forget_come_parcels(ret);
    return SL_OK;
}

/* The messages come first, because the next run derives the rolls' arrivals from them again. */
sl_rc sl_parcel_record_save(struct sl_home *home, const struct sl_vault *v,
                            struct sl_parcel_record *r, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_PARCEL_RECORD_BYTES_MAX);

    SL_TRY(sl_parcel_record_encode(r, &text, err));
    sl_rc rc = sl_standing_save(home, v, &r->messages, err);
    if (rc == SL_OK)
        rc = sl_parcel_file_save(home, v, &RECORD_FILE, &text, err);
    return sl_note(err, rc, _("the record of parcels could not be saved in the key folder"));
}
