/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses a server's address as its provider shows it. Unlike a keeper's URL, such an address may be
 * incomplete. Nothing here makes a connection.
 */
#pragma once

#include "format/setup.h"
#include "net/net.h"

#define SL_PASTED_ADDRESS_MAX 2048u /* bytes of an address */
#define SL_SFTP_HOME          "/~"  /* begins a path that is relative to the account's own folder */

struct sl_pasted_address {
    /* its scheme is a keeper's, or "" if the address does not show the kind */
    struct sl_net_url url;
    char labels[SL_KEEPER_LABELS_MAX + 1];
};

/* `default_protocol` is "sftp", "webdav", "s3" or "", and applies only if the address does not show
 * its kind. Errors never repeat the text, which may contain a password. */
sl_rc sl_pasted_address_parse(struct sl_view text, const char *default_protocol,
                              struct sl_pasted_address *ret, struct sl_err *err);
/* Sets the account, and appends a folder or bucket to the path. Either may be "". */
sl_rc sl_pasted_address_complete(struct sl_pasted_address *p, const char *account,
                                 const char *folder, struct sl_err *err);
/* Writes the address as a keeper's URL and labels. */
sl_rc sl_pasted_address_to_keeper(const struct sl_pasted_address *p, struct sl_keeper_info *ret,
                                  struct sl_err *err);
