/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Normalises a file name to Unicode NFC, so that it is the same whichever system wrote it.
 */
#include <stdlib.h>
#include <utf8proc.h>

#include "base/message.h"
#include "text/text.h"
#include "text/upper_case.h"

uint32_t sl_upper_case(uint32_t point)
{
    return (uint32_t)utf8proc_toupper((utf8proc_int32_t)point);
}

sl_rc sl_text_file_name_to_nfc(struct sl_view name, struct sl_buf *ret, struct sl_err *err)
{
    utf8proc_uint8_t *composed = NULL;
    utf8proc_ssize_t len = utf8proc_map(name.at, (utf8proc_ssize_t)name.len, &composed,
                                        UTF8PROC_STABLE | UTF8PROC_COMPOSE);

    if (len == UTF8PROC_ERROR_NOMEM)
        return sl_fail_memory(err);
    if (len < 0) /* A name that is not UTF-8 is copied unchanged. */
        return sl_buf_put(ret, name, err);
    sl_rc rc = sl_buf_put(ret, (struct sl_view){ composed, (size_t)len }, err);
    free(composed);
    return rc;
}
