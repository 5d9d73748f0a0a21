/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Dates the receiver's message. The sender orders messages by their dates, so a clock that is set
 * back must not make bad news look older than good news (WRAP-1).
 */
#include <string.h>

#include "home/parcel_files.h"
#include "receive/internal.h"
#include "verdict/abroad.h"

/* The time of the previous message, in milliseconds, as a little-endian number. */
static const struct sl_parcel_file TIME_FILE = { "reported", "safelight/1 message time",
                                                 sizeof(int64_t) };

static sl_rc load_previous_time(const struct sl_production *prod, int64_t *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(parcel_file_content) file = { 0 };

    SL_TRY(sl_parcel_file_load(prod->home, prod->vault, &TIME_FILE, &file, err));
    if (file.state == SL_PARCEL_FILE_READ && file.plain.len == sizeof *ret)
        memcpy(ret, file.plain.at, sizeof *ret);
    return SL_OK;
}

static sl_rc save_time(const struct sl_production *prod, int64_t time_ms, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(TIME_FILE.max_bytes);

    SL_TRY(sl_buf_put(&bytes, (struct sl_view){ (const uint8_t *)&time_ms, sizeof time_ms }, err));
    return sl_parcel_file_save(prod->home, prod->vault, &TIME_FILE, &bytes, err);
}

sl_rc sl_receive_date_message(struct sl_receive_run *run, int64_t *ret_ms, struct sl_err *err)
{
    struct timespec now = { 0 };
    struct sl_err cause = { 0 };
    int64_t previous_ms = 0;

    if (run->os->clock(run->os->self, &now) != 0)
        return sl_fail_errno(err, _("cannot read the clock"));
    SL_TRY(load_previous_time(&run->prod, &previous_ms, err));
    *ret_ms = (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000;
    /* A date that is further ahead gives no yes, and must not spoil every later message. */
    if (previous_ms >= *ret_ms && previous_ms / 1000 <= now.tv_sec + SL_WRAP_CLOCK_ERROR_MAX)
        *ret_ms = previous_ms + 1;
    /* A full key disk must not keep bad news from the sender. */
    if (save_time(&run->prod, *ret_ms, &cause) != SL_OK)
        sl_warn(run->sl, SL_CAUSE(&cause), "%s", cause.text);
    return SL_OK;
}
