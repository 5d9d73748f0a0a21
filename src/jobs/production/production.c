/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Saves and wipes the keys of an open production, and finds its lockers and keepers by name.
 */
#include "production/production.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "crypto/scrypt_cache.h"
#include "home/locker_keys.h"
#include "journal/roles.h"
#include "keeper/login_guard.h"

/* ---- Home path and network options ---- */

sl_rc sl_production_home_path(const struct sl_key_location *at, char *ret, size_t capacity,
                              struct sl_err *err)
{
    if (at->key_folder == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("no key folder (home) was given: use --home DIR or set SAFELIGHT_HOME"));
    int len = snprintf(ret, capacity, "%s", at->key_folder);
    if (len < 0 || (size_t)len >= capacity)
        return sl_fail(err, SL_E_USAGE, _("the path of the key folder is too long"));
    return SL_OK;
}

void sl_production_set_net_options(struct sl *sl, const struct sl_key_location *at,
                                   struct sl_vault *v)
{
    v->net.up_bytes_s = at->up_bytes_s;
    v->net.down_bytes_s = at->down_bytes_s;
    v->net.rate_limiter = &v->rate_limiter;
    v->net.sleep_record = &sl->sleep;
    if (!sl->watches_sleep)
        sl_net_init_sleep_record(sl_context_os(sl), &sl->sleep);
    sl->watches_sleep = true;
    v->net.connections = at->connections;
    v->net.low_memory = at->low_memory;
    v->net.is_cancelled = sl_context_is_cancelled;
    v->net.ctx = sl;
    v->net.on_stall = sl_production_warn_stalled;
    v->net.stall_ctx = v;
}

/* ---- Keys and roles ---- */

sl_rc sl_production_save_locker_key(struct sl_production *prod, int locker,
                                    const struct sl_age_identity *identity, struct sl_err *err)
{
    SL_TRY(sl_locker_keys_store_unless_locked(prod->home, prod->vault, locker, identity, err));
    if (prod->vault->locker_identities[locker] != NULL)
        return SL_OK;
    return sl_locker_keys_load(prod->home, prod->vault, locker,
                               &prod->vault->locker_identities[locker], err);
}

sl_rc sl_production_require_admin(const struct sl_vault *v, struct sl_err *err)
{
    if (v->role == SL_ROLE_ADMIN)
        return SL_OK;
    if (v->quorum_bytes == 0)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("administrator-needed"),
            _("only the administrator of a production can do this\n"
              "  use their key folder, or a copy that they made with: safelight home abroad\n"
              "  if both are lost, kits and key folders on set can still write, and you\n"
              "  can create a new production: safelight init"));
    return sl_fail_as(
        err, SL_E_REFUSED, SL_TAG("administrator-needed"),
        _("only the administrator of a production can do this\n"
          "  use their key folder, or a copy that they made with: safelight home abroad\n"
          "  if both are lost, kits can still write, and the trustees can unlock lockers for "
          "invited\n"
          "  people (safelight unlock) or appoint a new administrator: safelight motion maker "
          "CONTACT"));
}

void sl_production_wipe_reading_keys(struct sl_production *prod, int kept_locker)
{
    if (kept_locker < 0) /* The journal holds what the lockers' keys have decrypted. */
        sl_journal_free(SL_TAKE(prod->journal));
    sl_secret_free(SL_TAKE(prod->passphrase));
    sl_scrypt_cache_wipe();
    sl_vault_wipe_reading_keys(prod->vault, kept_locker);
}

void sl_production_clear(struct sl_production *prod)
{
    sl_journal_free(prod->journal);
    sl_secret_free(prod->passphrase);
    sl_vault_free(prod->vault);
    sl_keeper_tracker_free(prod->keeper_tracker);
    sl_login_guard_free(prod->login_guard);
    sl_home_free(prod->home);
    *prod = (struct sl_production){ 0 };
}

bool sl_production_is_own_key_revoked(const struct sl_vault *v, const struct sl_journal *j)
{
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    sl_sign_get_public_key(&v->sign_key, own_key);
    return sl_journal_is_key_revoked(j, own_key);
}

sl_rc sl_production_find_locker(const struct sl_vault *v, const char *name, int *ret,
                                struct sl_err *err)
{
    *ret = name != NULL ? sl_vault_find_locker(v, name) : -1;
    if (*ret >= 0)
        return SL_OK;
    char names[400] = "";
    for (size_t i = 0; i < v->locker_count; i++) {
        size_t used = strlen(names);
        (void)snprintf(names + used, sizeof names - used, " %s", v->lockers[i].alias);
    }
    if (name == NULL)
        return sl_fail(err, SL_E_MISSING, _("no locker was given; the lockers are:%s"), names);
    return sl_fail(err, SL_E_MISSING, _("there is no locker '%s' here; the lockers are:%s"),
                   sl_printable(name).text, names);
}

sl_rc sl_production_find_keeper(const struct sl_vault *v, const char *name, size_t *ret,
                                struct sl_err *err)
{
    char names[400] = "";

    for (size_t i = 0; i < v->keeper_count; i++) {
        size_t used = strlen(names);
        if (strcmp(name, v->keepers[i].alias) == 0) {
            *ret = i;
            return SL_OK;
        }
        (void)snprintf(names + used, sizeof names - used, " %s", v->keepers[i].alias);
    }
    return sl_fail(err, SL_E_MISSING, _("this key folder has no keeper '%s'; the keepers are:%s"),
                   sl_printable(name).text, names);
}

sl_rc sl_production_fail_locker_locked(const struct sl_vault *v, const char *alias,
                                       struct sl_err *err)
{
    if (v->quorum_bytes == 0)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("locker-locked"),
                          _("this key folder does not have the key of locker '%s'"), alias);
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("locker-locked"),
                      _("locker '%s' is locked on this machine\n"
                        "  ask the trustees to unlock it: safelight unlock %s --reason TEXT"),
                      alias, sl_shell_quoted(alias).text);
}

sl_rc sl_production_require_unlocked(const struct sl_production *prod, int locker,
                                     struct sl_err *err)
{
    const struct sl_vault *v = prod->vault;

    return v->locker_identities[locker] != NULL
               ? SL_OK
               : sl_production_fail_locker_locked(v, v->lockers[locker].alias, err);
}

uint64_t sl_production_count_locked_parts(const struct sl_journal *j)
{
    uint64_t count = 0;

    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        count += e.kind == SL_ENTRY_PART && e.trust == SL_TRUST_YES && !e.readable ? 1 : 0;
    }
    return count;
}
