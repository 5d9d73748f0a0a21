/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Single tasks that need libcurl or libssh, but no open keeper. Each runs in a network process of
 * its own, and can fail like sl_remote_call().
 */
#pragma once

#include "keeper/keeper.h"
#include "net/net.h"

#define SL_FINGERPRINT_TEXT 96u /* "SHA256:... ssh-ed25519" or 64 hex digits, with NUL */

/* Posts an RFC 3161 request to `url`, and appends the response to *reply, up to its limit. */
sl_rc sl_remote_timestamp(const struct sl_os *os, const struct sl_net_rules *rules, const char *url,
                          struct sl_view request, struct sl_buf *reply, struct sl_err *err);
/* Gets the unverified fingerprint of the server's host key or certificate. The network process
 * gets no credentials. */
sl_rc sl_remote_fingerprint(const struct sl_keeper_at *at, char ret[SL_FINGERPRINT_TEXT],
                            struct sl_err *err);
/* Logs in by SFTP, and sets ret->path to the account's own folder. */
sl_rc sl_remote_sftp_home(const struct sl_keeper_at *at, struct sl_url *ret, struct sl_err *err);

/* These are sl_ssh_known_key() and sl_ssh_shorten(), in a process that cannot connect. */
sl_rc sl_remote_known_key(struct sl_view known_hosts, const char *url,
                          char ret[SL_FINGERPRINT_TEXT], struct sl_err *err);
sl_rc sl_remote_shorten_key(struct sl_view key, struct sl_view passphrase, struct sl_secret **ret,
                            struct sl_err *err);
