/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Revokes the key of a kit, a member or an administrator. All three use the same kind of entry,
 * written by an administrator.
 */
#pragma once

#include "context/production.h"

/* Revokes the key that `name` identifies (an alias or the beginning of a key), and copies it to
 * `ret_key`. Everything written so far remains trusted. Returns SL_E_MISSING if nobody in that role
 * has the name, SL_E_USAGE if several do, and SL_E_REFUSED if the key is already revoked and
 * `revoke_again` is false. Defined in kit.c. */
sl_rc sl_revoke_by_name(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                        enum sl_role role, const char *name, bool revoke_again,
                        uint8_t ret_key[SL_SIGN_PUBLIC_BYTES], struct sl_kit_revoked *ret,
                        struct sl_err *err);
/* The maximum number of entries that remain trusted, by session index. */
struct sl_revoke_limits {
    struct sl_revoke_limit {
        size_t session;
        uint64_t entries;
    } * at;
    size_t count;
};
/* Does the same for a known key. If `limits` is NULL, everything written so far remains trusted. */
sl_rc sl_revoke_key(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                    const uint8_t key[SL_SIGN_PUBLIC_BYTES], const struct sl_revoke_limits *limits,
                    struct sl_kit_revoked *ret, struct sl_err *err);
