/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Looks up a file's extension in a list such as "mov|mp4".
 */
#include "base/extensions.h"

#include <string.h>
#include <strings.h>

#include "base/bytes.h"

bool sl_extensions_include(const char *list, const char *extension)
{
    const size_t len = strlen(extension);

    for (struct sl_view rest = sl_view_of(list); rest.len > 0;) {
        const struct sl_view item = sl_view_until(&rest, '|');
        if (item.len == len && strncasecmp((const char *)item.at, extension, len) == 0)
            return true;
    }
    return false;
}
