/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: what an SFTP server may answer. Whatever is believed lies within the packet, and a
 * reader that says no has left its output alone.
 */
#include <stdlib.h>
#include <string.h>

#include "ssh/sftp_wire.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void within(struct sl_view part, const uint8_t *data, size_t size)
{
    if (part.len > size || part.at < data || part.at > data + size - part.len)
        abort();
}

static void names(struct sl_cur body, const uint8_t *data, size_t size)
{
    struct sftp_name n;
    uint32_t count = 0;

    if (!sftp_parse_name_count(&body, &count))
        return;
    for (uint32_t i = 0; i < count && sftp_parse_dir_entry(&body, &n); i++) {
        if (n.name.len > 0)
            within(n.name, data, size);
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct sftp_response a;
    struct sftp_status status;
    struct sftp_handle h = { .len = 77 };
    struct sftp_attrs attrs;
    struct sl_view part;
    uint64_t left = 5;

    if (!sftp_parse_response((struct sl_view){ data, size }, &a))
        return 0;
    if (sftp_parse_status(a.body, &status) && strlen(status.message) >= SFTP_MESSAGE_BYTES)
        abort();
    if (sftp_parse_handle(a.body, &h) ? h.len == 0 || h.len > SFTP_HANDLE_MAX : h.len != 77)
        abort();
    if (sftp_parse_data(a.body, &part))
        within(part, data, size);
    (void)sftp_parse_attrs(a.body, &attrs);
    if (!sftp_parse_free_space(a.body, &left) && left != 5)
        abort();
    names(a.body, data, size);
    (void)sftp_has_extension(a.body, "fsync@openssh.com");
    return 0;
}
