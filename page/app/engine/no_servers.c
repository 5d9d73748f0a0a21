/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Remote keepers in a build without network code: the app page and safelight.exe. They count as
 * away, so a production that has some stays usable with its folders.
 */
#include "no_servers.h"

#include <stdlib.h>

#include "keeper/internal.h"
#include "keeper/remote_requests.h"
#include "keeper/server_test.h"
#include "sandbox/confine.h"

static sl_rc open_remote(struct sl_keeper *, const struct sl_keeper_at *, struct sl_err *err)
{
    return sl_no_servers(SL_E_RETRY, err);
}

static void free_remote(struct sl_keeper *k)
{
    free(k);
}

#define REMOTE_KEEPER(name, empties)                                                               \
    const struct sl_keeper_kind sl_keeper_##name = { .scheme = #name,                              \
                                                     .account_empties = (empties),                 \
                                                     .bytes = sizeof(struct sl_keeper),            \
                                                     .open = open_remote,                          \
                                                     .free = free_remote }

REMOTE_KEEPER(dav, true);
REMOTE_KEEPER(davs, true);
REMOTE_KEEPER(keep, false);
REMOTE_KEEPER(s3, true);
REMOTE_KEEPER(sftp, true);

sl_rc sl_server_test(const struct sl_keeper_at *, struct sl_pasted *, struct sl_server_test *,
                     struct sl_err *err)
{
    return sl_no_servers(SL_E_REFUSED, err);
}

sl_rc sl_remote_shorten_key(struct sl_view, struct sl_view, struct sl_secret **, struct sl_err *err)
{
    return sl_no_servers(SL_E_REFUSED, err);
}

sl_rc sl_remote_known_key(struct sl_view, const char *, char[SL_FINGERPRINT_TEXT],
                          struct sl_err *err)
{
    return sl_no_servers(SL_E_REFUSED, err);
}

bool sl_landlock_is_missing(void)
{
    return false;
}
