/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as a WebDAV server's answer; names that are believed are one step.
 */
#include <stdlib.h>
#include <string.h>

#include "client/dav_multistatus.h"
#include "fuzz/fuzz.h"
#include "net/net.h"

static sl_rc note(void *who, const struct sl_dav_resource *thing, struct sl_err *err)
{
    char name[64];

    (void)err;
    if (strnlen(thing->href, sizeof thing->href) == sizeof thing->href)
        abort();
    if (sl_dav_child_name_from_href(thing->href, "127.0.0.1", "/dav/f/", name, sizeof name) &&
        (strchr(name, '/') != NULL || strlen(name) >= sizeof name))
        abort();
    ++*(size_t *)who;
    return SL_OK;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct sl_view in = { data, size };
    struct sl_err err = { 0 };
    size_t things = 0;

    if (size > 1u << 20)
        return 0;
    sl_rc rc = sl_dav_multistatus_parse(in, note, &things, &err);
    if (rc != SL_OK && err.rc != rc)
        abort();
    (void)sl_net_parse_date(in);
    return 0;
}
