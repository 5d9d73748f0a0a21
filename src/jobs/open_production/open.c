/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Opens a production or kit for a command.
 */
#include "open_production/open.h"

#include <string.h>

#include "base/message.h"
#include "home/keys.h"
#include "home/later_lockers.h"
#include "home/locker_keys.h"
#include "home/rejected_logins.h"
#include "home/request_notes.h"
#include "home/standing_messages.h"
#include "home/swap.h"
#include "keeper_changes/cancelled_keepers.h"
#include "open_production/sync_journal.h"
#include "production/production.h"
#include "production/set_state.h"
#include "transfer/samples.h"
#include "user_files/incoming.h"

#define PATH_SIZE 4096u

static sl_rc open_kit(struct sl *sl, const struct sl_key_location *at, struct sl_secret *file,
                      struct sl_production *ret, struct sl_err *err)
{
    sl_rc rc = sl_home_unlock_kit(sl_context_os(sl), sl_secret_expose(file), &at->from,
                                  &ret->passphrase, &ret->vault, err);
    /* People copy kit files around, so a damaged one is a usage error: the user must obtain it
     * again. */
    if (rc == SL_E_BROKEN)
        rc = SL_E_USAGE;
    return rc == SL_OK ? SL_OK : sl_note(err, rc, _("reading '%s'"), sl_printable(at->kit).text);
}

/* Loads the keys of the lockers that were unlocked or granted in this home. A locker with a damaged
 * key stays locked, with a warning; it can be requested or granted again. */
static void load_saved_locker_keys(struct sl *sl, struct sl_production *prod)
{
    struct sl_vault *v = prod->vault;
    struct sl_err cause = { 0 };

    if (sl_locker_keys_migrate_legacy(prod->home, v, prod->passphrase, &cause) != SL_OK)
        sl_warn(sl, SL_TAG("key-not-updated", .cause = &cause),
                _("cannot remove locker keys from this key folder's production file, where an "
                  "earlier version of Safelight stored them: %s"),
                cause.text);
    if (sl_later_locker_load_all(prod->home, v, &cause) != SL_OK)
        sl_warn(sl, SL_TAG("locker-exposed", .cause = &cause),
                _("this key folder's record of a locker cannot be used, so new footage may go to "
                  "an older locker that it replaced: %s"),
                cause.text);
    /* Converting the old request notes may fail: a read-only home is used as it is. */
    (void)sl_request_notes_migrate_legacy(prod->home, v, NULL);
    for (size_t i = 0; i < v->locker_count && v->person != NULL; i++) {
        if (v->locker_identities[i] != NULL)
            continue;
        sl_rc rc = sl_locker_keys_load(prod->home, v, (int)i, &v->locker_identities[i], &cause);
        if (rc != SL_OK && rc != SL_E_MISSING)
            sl_warn(sl, SL_TAG("key-damaged", .cause = &cause),
                    _("the saved key of locker '%s' in this key folder is damaged: %s"),
                    v->lockers[i].alias, cause.text);
    }
}

static void warn_once_of_unencrypted_swap(struct sl *sl)
{
    if (sl->warned_of_swap || !sl_swap_may_be_unencrypted(sl_context_os(sl)))
        return;
    sl->warned_of_swap = true;
    sl_warn(sl, SL_TAG("swap-unencrypted"),
            _("this machine uses unencrypted swap: data that you work on may be left on its disk\n"
              "  turn off swap (swapoff -a), or encrypt it"));
}

/* First tries the passphrase that unlocked another production of this home, and otherwise asks for
 * one. */
static sl_rc load_vault_from_home(const struct sl_key_location *at,
                                  const struct sl_secret *passphrase, struct sl_production *ret,
                                  struct sl_err *err)
{
    if (passphrase != NULL && sl_home_load_vault_no_prompt(ret->home, at->production, passphrase,
                                                           &ret->vault, NULL) == SL_OK)
        return sl_secret_copy(sl_secret_expose(passphrase), &ret->passphrase, err);
    return sl_home_load_vault(ret->home, at->production, &at->from, &ret->passphrase, &ret->vault,
                              err);
}

sl_rc sl_production_open(struct sl *sl, const struct sl_key_location *at, struct sl_production *ret,
                         struct sl_err *err)
{
    return sl_production_open_with_passphrase(sl, at, NULL, ret, err);
}

sl_rc sl_production_open_with_passphrase(struct sl *sl, const struct sl_key_location *at,
                                         const struct sl_secret *passphrase,
                                         struct sl_production *ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *kit = NULL;
    char path[PATH_SIZE];

    *ret = (struct sl_production){ .reporter = sl_context_reporter(sl) };
    warn_once_of_unencrypted_swap(sl);
    SL_TRY(sl_production_home_path(at, path, sizeof path, err));
    if (at->kit != NULL && at->production != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("use either --kit or --production: a kit belongs to one production"));
    ret->is_kit = at->kit != NULL;
    /* The state may belong beside the kit, and a card may have taken that stick's drive letter. */
    if (ret->is_kit)
        SL_TRY(sl_incoming_read_kit(sl, at->kit, &kit, NULL, err));
    SL_TRY(sl_home_open(sl_context_os(sl), path, ret->is_kit, &ret->home, err));
    if (at->low_memory)
        sl_home_set_journal_memory_limit(ret->home, SL_JOURNAL_MEMORY_LOW);
    SL_TRY(at->kit != NULL ? open_kit(sl, at, kit, ret, err)
                           : load_vault_from_home(
                                 at, passphrase != NULL ? passphrase : sl->passphrase, ret, err));
    if (!ret->is_kit)
        sl_library_cache_passphrase(sl, ret->passphrase);
    SL_TRY(sl_keeper_tracker_new(&ret->keeper_tracker, err));
    ret->vault->keeper_tracker = ret->keeper_tracker;
    SL_TRY(sl_samples_start(ret->home, ret->vault, err));
    SL_TRY(sl_home_new_login_guard(ret->home, ret->vault, &ret->login_guard, err));
    ret->vault->net.login_guard = ret->login_guard;
    sl_warn_if_memory_unlocked(sl);
    ret->low_memory = at->low_memory;
    sl_production_set_net_options(sl, at, ret->vault);
    SL_TRY(sl_cancelled_keepers_load(sl, ret, err));
    sl_set_state_load(ret);
    sl_standing_save_cancellations(ret->home, ret->vault, &ret->reporter);
    load_saved_locker_keys(sl, ret);
    return SL_OK;
}

/* A member's home learns from the journal that the trustees have appointed it administrator. */
static sl_rc adopt_admin_role_if_appointed(struct sl *sl, struct sl_production *prod,
                                           struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_err cause = { 0 };

    if (prod->vault->role != SL_ROLE_MEMBER || prod->vault->quorum_bytes == 0)
        return SL_OK;
    sl_rc rc = sl_production_sync_journal(sl, prod, false, &j, &cause);
    if (rc == SL_E_SYSTEM || rc == SL_E_CANCELLED)
        return sl_fail_from(err, rc, &cause);
    if (rc != SL_OK)
        sl_warn(sl, SL_CAUSE(&cause), "%s", cause.text);
    return SL_OK;
}

sl_rc sl_production_require_role(struct sl *sl, struct sl_production *prod, enum sl_role role,
                                 struct sl_err *err)
{
    if (role == SL_ROLE_ADMIN) {
        SL_TRY(adopt_admin_role_if_appointed(sl, prod, err));
        SL_TRY(sl_production_require_admin(prod->vault, err));
    }
    if (role == SL_ROLE_TRUSTEE && prod->vault->role != role)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("trustee-needed"),
                          _("only a trustee can do this"));
    if (prod->vault->person == NULL)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("member-needed"),
            _("this command needs a person's own key, and this key folder has no personal key: it "
              "is a kit, a key folder on set, or from an older version\n"
              "  run this command with a person's own key folder: --home DIR"));
    return SL_OK;
}

sl_rc sl_production_open_requiring_role(struct sl *sl, const struct sl_key_location *at,
                                        enum sl_role role, struct sl_production *ret,
                                        struct sl_err *err)
{
    SL_TRY(sl_production_open(sl, at, ret, err));
    return sl_production_require_role(sl, ret, role, err);
}
