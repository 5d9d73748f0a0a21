/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses the dates of HTTP and WebDAV.
 */
#include <string.h>

#include "net/internal.h"

int64_t sl_net_parse_date(struct sl_view text)
{
    char date[64] = "";

    if (text.len == 0 || text.len >= sizeof date)
        return -1;
    memcpy(date, text.at, text.len);
    const time_t seconds = curl_getdate(date, NULL);
    return seconds >= 0 ? seconds : -1;
}
