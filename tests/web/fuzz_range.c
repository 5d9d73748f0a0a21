/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: what a player asks of a clip stays within it. The same bytes are read as the
 * kernel's table of connections.
 */
#include <stdlib.h>

#include "fuzz/fuzz.h"
#include "web/internal.h"

#define CLIP_BYTES 1000u

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct sl_view text = { data, size };
    uint64_t from = 0, count = 0;

    if (sl_web_parse_http_range(text, CLIP_BYTES, &from, &count) &&
        (count == 0 || from >= CLIP_BYTES || count > CLIP_BYTES - from))
        abort();
    (void)sl_httpd_find_uid_in_tcp_table(text, 1, 2);
    return 0;
}
