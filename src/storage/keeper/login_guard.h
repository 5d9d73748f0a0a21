/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stops Safelight from repeating a login that a server has rejected. Servers block an address after
 * a few failures: Nextcloud after ten in 30 minutes, and then also for the right password.
 *
 * A command does not repeat a rejected login for SL_LOGIN_PAUSE_MINUTES. After three rejections in
 * a row, later commands pause too, because the window runs commands unasked. Other credentials, or
 * another address, are tried at once. The guard is thread-safe, and may be NULL in every call.
 */
#pragma once

#include "keeper/keeper.h"

#define SL_LOGIN_PAUSE_MINUTES 10u

/* Each use is judged separately. It may have its own credentials, and Apache also rejects the login
 * for a request that the account merely may not make. */
enum sl_login_use {
    SL_LOGIN_CONNECT,
    SL_LOGIN_WRITE,
    SL_LOGIN_READ,
    SL_LOGIN_LIST,
    SL_LOGIN_QUERY
};

struct sl_login_guard;

/* Rejections are saved in `folder`, relative to `dir`, under names that are derived from `key`.
 * `dir` must outlive the guard. The caller owns *ret. */
sl_rc sl_login_guard_new(const struct sl_os *os, int dir, const char *folder,
                         const struct sl_secret *key, struct sl_login_guard **ret,
                         struct sl_err *err);
void sl_login_guard_free(struct sl_login_guard *guard);
SL_OWNED(login_guard)

/* Ends the pauses that earlier commands began, because the user has asked for another attempt.
 * It does not affect the logins that this command has already used. */
void sl_login_guard_allow_retry(struct sl_login_guard *guard);

/* Fails as the server did (SL_E_REFUSED, "wrong-login") if the request must not be sent. Otherwise
 * send it, and record its result. Parallel connections wait briefly for the first one's result. */
sl_rc sl_login_guard_admit(struct sl_login_guard *guard, const struct sl_keeper_config *config,
                           enum sl_login_use use, struct sl_err *err);
void sl_login_guard_record(struct sl_login_guard *guard, const struct sl_keeper_config *config,
                           enum sl_login_use use, sl_rc rc, const struct sl_err *cause);

/* Returns whether this command has found that it cannot log in to store data at the keeper. */
bool sl_login_guard_blocks_uploads(struct sl_login_guard *guard, const struct sl_id *keeper);
