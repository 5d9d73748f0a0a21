/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stubs for remote keepers in the builds without network code: the app page and safelight.exe.
 * Remote keepers count as unreachable, so a production that has some can still use its folder
 * keepers.
 */
#include "no_servers.h"

#include <stdlib.h>

#include "keeper/internal.h"
#include "keeper/remote_requests.h"
#include "keeper/server_test.h"
#include "sandbox/confine.h"

static sl_rc refuse_remote_keeper(struct sl_keeper *, const struct sl_keeper_config *,
                                  struct sl_err *err)
{
    return sl_no_servers_fail(SL_E_RETRY, err);
}

static void free_remote_keeper(struct sl_keeper *keeper)
{
    free(keeper);
}

#define REMOTE_KEEPER(name, empties)                                                               \
    const struct sl_keeper_kind sl_keeper_##name = { .scheme = #name,                              \
                                                     .account_can_erase = (empties),               \
                                                     .handle_size = sizeof(struct sl_keeper),      \
                                                     .open = refuse_remote_keeper,                 \
                                                     .free = free_remote_keeper }

REMOTE_KEEPER(dav, true);
REMOTE_KEEPER(davs, true);
REMOTE_KEEPER(keep, false);
REMOTE_KEEPER(s3, true);
REMOTE_KEEPER(sftp, true);

sl_rc sl_server_test_run(const struct sl_keeper_config *, struct sl_pasted_address *,
                         struct sl_server_test_result *, struct sl_err *err)
{
    return sl_no_servers_fail(SL_E_REFUSED, err);
}

sl_rc sl_remote_compact_ssh_key(struct sl_view, struct sl_view, struct sl_secret **,
                                struct sl_err *err)
{
    return sl_no_servers_fail(SL_E_REFUSED, err);
}

sl_rc sl_remote_find_known_host_key(struct sl_view, const char *, char[SL_FINGERPRINT_TEXT],
                                    struct sl_err *err)
{
    return sl_no_servers_fail(SL_E_REFUSED, err);
}

bool sl_landlock_is_missing(void)
{
    return false;
}
