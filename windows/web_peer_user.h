/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Windows accounts, for the window's guard against other accounts.
 */
#pragma once

#include <winsock2.h>

#include "base/os.h"

union sl_windows_user {
    TOKEN_USER token;
    uint8_t bytes[sizeof(TOKEN_USER) + SECURITY_MAX_SID_SIZE];
};

/* Returns the SID of the account that runs `process`, stored in `buffer`; NULL if it is unknown. */
PSID sl_windows_get_process_user(HANDLE process, union sl_windows_user *buffer);

/* Tests sl_httpd_is_same_user() with two sockets of this process: it must refuse them until they
 * are connected, and accept them afterwards. */
bool sl_windows_peer_user_self_test(const struct sl_os *os);
