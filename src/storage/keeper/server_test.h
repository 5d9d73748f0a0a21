/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tests a server that is not a keeper yet, in a temporary folder with a random name.
 */
#pragma once

#include "keeper/keeper.h"
#include "keeper/pasted_address.h"

struct sl_server_test {
    bool written;         /* a file of a shard's size was written, and read back */
    bool left;            /* the account could not remove that file */
    char fingerprint[96]; /* of an unknown host key or certificate; no credential was sent */
};

/* Uses `os`, `net` and `access` of `with`. An SFTP path that begins with SL_SFTP_HOME is made
 * absolute in *place. *ret is also filled on failure. */
sl_rc sl_server_test(const struct sl_keeper_at *with, struct sl_pasted *place,
                     struct sl_server_test *ret, struct sl_err *err);
