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
sl_rc sl_remote_fetch_timestamp(const struct sl_os *os, const struct sl_net_settings *settings,
                                const char *url, struct sl_view request, struct sl_buf *reply,
                                struct sl_err *err);
/* Gets the unverified fingerprint of the server's host key or certificate. The network process
 * gets no credentials. */
sl_rc sl_remote_fetch_fingerprint(const struct sl_keeper_config *config,
                                  char ret[SL_FINGERPRINT_TEXT], struct sl_err *err);
/* Logs in by SFTP, and sets ret->path to the account's own folder. */
sl_rc sl_remote_find_sftp_home_dir(const struct sl_keeper_config *config, struct sl_net_url *ret,
                                   struct sl_err *err);

/* These are sl_ssh_find_known_host_key() and sl_ssh_compact_rsa_private_key(), in a process that
 * cannot connect. */
sl_rc sl_remote_find_known_host_key(struct sl_view known_hosts, const char *url,
                                    char ret[SL_FINGERPRINT_TEXT], struct sl_err *err);
sl_rc sl_remote_compact_ssh_key(struct sl_view key, struct sl_view passphrase,
                                struct sl_secret **ret, struct sl_err *err);
