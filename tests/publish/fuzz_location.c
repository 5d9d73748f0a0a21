/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as a file of a release. A location tag that is found is inside the file.
 */
#include <stdlib.h>

#include "fuzz/fuzz.h"
#include "fuzz/memory_file.h"
#include "publish/release_location_search.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct sl_location_search search;
    struct memory_file file = { { data, size }, size };
    const struct sl_os os = memory_file_os(&file);

    sl_location_search_start(&search, &os, 0);
    if (!sl_location_search_chunk(&search, file.start, 0) ||
        (search.found && search.offset >= size))
        abort();
    return 0;
}
