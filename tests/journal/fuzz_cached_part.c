/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as a part's fields in the journal cache. Accepted fields fit the record
 * that they are copied into, and the roll's name is terminated.
 */
#include <stdlib.h>
#include <string.h>

#include "fuzz/fuzz.h"

/* NOLINTNEXTLINE(bugprone-suspicious-include): the decoder is static. */
#include "journal/cache_parts.c"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct sl_part_body body;

    if (decode_part_fields((struct sl_view){ data, size }, &body, NULL) != SL_OK)
        return 0;
    if (size > FIELDS_BYTES_MAX || size > UINT8_MAX ||
        memchr(body.roll_name, 0, sizeof body.roll_name) == NULL)
        abort();
    return 0;
}
