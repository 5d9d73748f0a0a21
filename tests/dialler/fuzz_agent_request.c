/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as a request to the SSH agent. An allowed request to sign is a login as
 * one user only, and no part of it is allowed.
 */
#include <stdlib.h>
#include <string.h>

#include "dialler/agent_filter.h"
#include "fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const char login[] = "\062\0\0\0\4film\0\0\0\016ssh-connection\0\0\0\011publickey\1";
    const struct sl_view request = { data, size };

    if (!sl_agent_request_is_allowed(request, "film") || (size == 1 && data[0] == 11))
        return 0;
    if (data[0] != 13 || memmem(data, size, login, sizeof login - 1) == NULL ||
        sl_agent_request_is_allowed(request, "root") ||
        sl_agent_request_is_allowed((struct sl_view){ data, size - 1 }, "film"))
        abort();
    return 0;
}
