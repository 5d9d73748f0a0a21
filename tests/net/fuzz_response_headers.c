/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as the header lines of an HTTP response, as libcurl passes them on. The
 * values that are kept end within their fields.
 */
#include <stdlib.h>

#include "fuzz/fuzz.h"
/* NOLINTNEXTLINE(bugprone-suspicious-include): the parser is private to this file */
#include "net/curl_callbacks.c"

#define IS_TERMINATED(field) (memchr(field, '\0', sizeof(field)) != NULL)

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct sl_net net;
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(1000);
    const struct sl_net_request request = { .method = "GET", .append_to = &body };
    struct sl_net_attempt attempt = { .net = &net, .request = &request };
    const struct sl_net_response *response = &attempt.response;

    net.os = sl_os_real();
    for (struct sl_view rest = { data, size }; rest.len > 0;) {
        const struct sl_view line = sl_view_until(&rest, '\n');
        char *copy = malloc(line.len + 1); /* of its exact size, so that ASan sees an overrun */
        if (copy == NULL)
            abort();
        memcpy(copy, line.at, line.len);
        copy[line.len] = '\n';
        const bool is_aborted = parse_response_header(copy, 1, line.len + 1, &attempt) == 0;
        free(copy);
        if (is_aborted != (attempt.abort_reason != SL_NET_NOT_ABORTED))
            abort();
        if (is_aborted)
            break;
    }
    if (response->status > 999 || !IS_TERMINATED(response->etag) ||
        !IS_TERMINATED(response->location) || !IS_TERMINATED(response->range) ||
        !IS_TERMINATED(response->date) || !IS_TERMINATED(response->expires) ||
        !IS_TERMINATED(response->storage_class) || !IS_TERMINATED(response->sent_md5))
        abort();
    return 0;
}
