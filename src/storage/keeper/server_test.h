/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tests a server that is not a keeper yet, in a temporary folder with a random name.
 */
#pragma once

#include "keeper/keeper.h"
#include "keeper/pasted_address.h"

struct sl_server_test_result {
    bool written;         /* a file of a shard's size was written, and read back */
    bool probe_remains;   /* the account could not remove that file */
    char fingerprint[96]; /* of an unknown host key or certificate; no credential was sent */
};

/* Uses `os`, `net` and `credentials` of `config`. An SFTP path that begins with SL_SFTP_HOME is
 * made absolute in *address. *ret is also filled on failure. */
sl_rc sl_server_test_run(const struct sl_keeper_config *config, struct sl_pasted_address *address,
                         struct sl_server_test_result *ret, struct sl_err *err);
