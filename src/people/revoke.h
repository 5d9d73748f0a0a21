/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Taking back the key of a kit, a member or a maker: one entry of a maker's for all of them.
 */
#pragma once

#include "desk/vault.h"

/* `name`: an alias or the beginning of a key. *key: whose it was. What was written until now stays
 * believed. SL_E_MISSING: nobody is called so in that role; SL_E_USAGE: several are; SL_E_REFUSED:
 * taken back already, without `again`. In kit.c. */
sl_rc sl_take_back(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j, enum sl_role role,
                   const char *name, bool again, uint8_t key[SL_SIGN_PUBLIC_BYTES],
                   struct sl_kit_revoked *ret, struct sl_err *err);
struct
    sl_revoke_most { /* of these sessions, by their index, so many entries at most stay believed */
    struct sl_revoke_until {
        size_t session;
        uint64_t entries;
    } * at;
    size_t count;
};
/* The same for a key that is at hand. `most` NULL: all that was written until now stays. */
sl_rc sl_take_back_key(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                       const uint8_t key[SL_SIGN_PUBLIC_BYTES], const struct sl_revoke_most *most,
                       struct sl_kit_revoked *ret, struct sl_err *err);
