/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores the record of parcels in the key folder, encrypted under the state key.
 */
#include <errno.h>
#include <fcntl.h>

#include "base/message.h"
#include "home/parcel_files.h"
#include "packing/record.h"

#define LOCK_FILE "lock"

static const struct sl_parcel_file RECORD_FILE = { "record", "safelight/1 parcel record",
                                                   SL_PARCEL_RECORD_BYTES_MAX };
static const struct sl_parcel_file MESSAGE_FILE = { "message", "safelight/1 latest message", 256 };

/* Without the file, `status` shows no count until the next whole message. */
static sl_rc load_message(struct sl_home *home, const struct sl_vault *v,
                          struct sl_parcel_record *record, struct sl_err *err)
{
    SL_AUTO_CLEAR(parcel_file_content) file = { 0 };

    SL_TRY(sl_parcel_file_load(home, v, &MESSAGE_FILE, &file, err));
    sl_parcel_record_decode_message(file.plain, record);
    return SL_OK;
}

sl_rc sl_parcel_record_save_message(struct sl_home *home, const struct sl_vault *v,
                                    const struct sl_parcel_record *r, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(MESSAGE_FILE.max_bytes);

    SL_TRY(sl_parcel_record_encode_message(r, &text, err));
    return sl_note(err, sl_parcel_file_save(home, v, &MESSAGE_FILE, &text, err),
                   _("the record of parcels could not be saved in the key folder"));
}

sl_rc sl_parcel_record_load(struct sl_home *home, const struct sl_vault *v,
                            struct sl_parcel_record *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(parcel_file_content) file = { 0 };

    SL_TRY(sl_parcel_file_load(home, v, &RECORD_FILE, &file, err));
    if (file.state == SL_PARCEL_FILE_READ) {
        SL_TRY(sl_parcel_record_decode(file.plain, ret, err));
        return load_message(home, v, ret, err);
    }
    *ret = (struct sl_parcel_record){ .was_damaged = file.state == SL_PARCEL_FILE_DAMAGED };
    sl_parcel_record_start_new_series(ret);
    return SL_OK;
}

sl_rc sl_parcel_record_lock(struct sl_home *home, const struct sl_vault *v, struct sl_fd *ret,
                            struct sl_err *err)
{
    const struct sl_os *os = sl_home_os(home);
    SL_AUTO_FD dir = { os, -1 };
    SL_AUTO_FD lock = { os, -1 };

    SL_TRY(sl_home_open_or_create_subfolder(home, v, SL_PARCEL_FILES_FOLDER, &dir.fd, err));
    lock.fd = os->open(os->self, dir.fd, LOCK_FILE, O_RDWR | O_CREAT | O_NOFOLLOW, 0600, 0);
    if (lock.fd < 0)
        return sl_fail_errno(err, _("cannot write to the key folder"));
    if (os->lock(os->self, lock.fd) != 0)
        return errno != EWOULDBLOCK
                   ? sl_fail_errno(err, _("cannot lock a file in the key folder"))
                   : sl_fail_as(err, SL_E_RETRY, SL_TAG("busy", .code = "parcels-busy"),
                                _("another command is making parcels on this computer\n"
                                  "  run this one again when it has finished"));
    *ret = lock;
    lock.fd = -1;
    return SL_OK;
}

sl_rc sl_parcel_record_save(struct sl_home *home, const struct sl_vault *v,
                            const struct sl_parcel_record *r, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_PARCEL_RECORD_BYTES_MAX);

    SL_TRY(sl_parcel_record_encode(r, &text, err));
    return sl_note(err, sl_parcel_file_save(home, v, &RECORD_FILE, &text, err),
                   _("the record of parcels could not be saved in the key folder"));
}
