/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads a byte range of a file for the MP4, Matroska and picture header parsers.
 */
#include "media/headers.h"

#include "base/message.h"

sl_rc media_read_range(const struct sl_os *os, int file, uint64_t at, uint64_t bytes,
                       struct sl_buf *ret, struct sl_err *err)
{
    uint8_t piece[65536];

    while (bytes > 0 && at < INT64_MAX - sizeof piece) {
        size_t want = bytes < sizeof piece ? (size_t)bytes : sizeof piece;
        ssize_t got = sl_os_pread_all(os, file, piece, want, (off_t)at);
        if (got < 0)
            return sl_fail_errno(err, _("the file cannot be read"));
        if (got == 0)
            break;
        SL_TRY(sl_buf_put(ret, (struct sl_view){ piece, (size_t)got }, err));
        at += (uint64_t)got;
        bytes -= (uint64_t)got;
    }
    return SL_OK;
}
