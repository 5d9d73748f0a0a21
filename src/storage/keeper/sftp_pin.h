/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Selects the credentials of an SFTP keeper. sftp_pin.c also implements
 * sl_keeper_pin_key_from_known_hosts().
 */
#pragma once

#include "crypto/secret.h"

#define SL_SFTP_PORT 22u

/* Which role's credentials to use. A server may give an account write-only keys and keys that
 * read. */
enum sftp_role { SFTP_WRITER, SFTP_READER, SFTP_ROLES };

/* Returns the value of a credential, using another role's if `role` has no login, or "". The view
 * is borrowed. */
struct sl_view sl_sftp_get_credential(const struct sl_secret *credentials, enum sftp_role role,
                                      const char *name);
sl_rc sl_sftp_fail_not_base64(const char *name, struct sl_err *err);
/* Decodes the credential known-hosts into *ret, which is unchanged if there is none. The caller
 * clears it. */
sl_rc sl_sftp_decode_known_hosts(const struct sl_secret *credentials, struct sl_buf *ret,
                                 struct sl_err *err);
