/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as the error page of an S3 store or a WebDAV server. What is shown of it
 * has no control character.
 */
#include <stdlib.h>

#include "fuzz/fuzz.h"
/* NOLINTNEXTLINE(bugprone-suspicious-include): the parser is private to this file */
#include "client/s3_request.c"
#include "net/internal.h"

static void require_printable(const char *text)
{
    for (; *text != '\0'; text++)
        if ((uint8_t)*text < ' ' || *text == 0x7f)
            abort();
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct sl_net net;
    SL_AUTO_CLEAR(buf) page = sl_buf_upto(size);
    struct s3_response response = { 0 };

    if (sl_buf_put(&page, (struct sl_view){ data, size }, NULL) != SL_OK)
        abort();
    parse_error_body(&(struct s3_call){ 0 }, 0, &page, &response);
    require_printable(response.code);
    require_printable(response.region);
    require_printable(response.endpoint);

    net.attempt.response.status = 403;
    net.attempt.error_page_len =
        size < sizeof net.attempt.error_page ? size : sizeof net.attempt.error_page;
    if (size > 0)
        memcpy(net.attempt.error_page, data, net.attempt.error_page_len);
    const struct sl_server_reason reason =
        sl_server_reason_from_http(&net, 403, sl_view_of("password"));
    require_printable(reason.text);
    return 0;
}
