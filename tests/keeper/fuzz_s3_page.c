/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as a page of a store's list; what is believed are names of ours, and a
 * page that goes on says where.
 */
#include <stdlib.h>
#include <string.h>

#include "client/s3.h"
#include "fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct s3_page p = { 0 };
    struct sl_err err = { 0 };

    if (size > 1u << 20)
        return 0;
    sl_rc rc = sl_s3_page_parse((struct sl_view){ data, size }, "p/", SL_OBJECT_SHARD, &p, &err);
    if (rc == SL_OK && p.has_more && p.next_token[0] == '\0')
        abort();
    if (rc != SL_OK && (p.entries != NULL || p.count > 0 || err.text[0] == '\0'))
        abort();
    for (size_t i = 0; i < p.count; i++)
        if (p.entries[i].name.kind != SL_OBJECT_SHARD)
            abort();
    sl_s3_page_clear(&p);
    return 0;
}
