/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates further homes for a production: a write-only one for the set (only without trustees;
 * otherwise a kit is used), and a full copy to keep abroad. Also erases what a home has cached, for
 * example before a border crossing.
 */
#include <stdio.h>
#include <string.h>

#include "base/io_error.h"
#include "base/message.h"
#include "entry_writing/entry_writer.h"
#include "home/keys.h"
#include "home/later_lockers.h"
#include "home/locker_keys.h"
#include "home/setup_hold.h"
#include "home/work_factor.h"
#include "journal/cache.h"
#include "journal/remembered.h"
#include "keeper_changes/chosen_paths.h"
#include "keeper_changes/follow_keepers.h"
#include "keeper_changes/moved_keepers.h"
#include "lockers/recipients.h"
#include "members/home_copies.h"
#include "members/identity.h"
#include "members/new_passphrase.h"
#include "open_production/open.h"
#include "open_production/read_state.h"
#include "production/credentials.h"
#include "production/lost_news.h"
#include "production/production.h"
#include "user_files/private_path.h"

static sl_rc build_on_set_vault(struct sl *sl, const struct sl_key_folder_make *job,
                                struct sl_production *from, struct sl_vault *to, struct sl_err *err)
{
    SL_AUTO_CLEAR(production_state) state = { 0 };
    struct sl_kit_lockers lockers;

    SL_TRY(sl_copies_refuse_only_key(from->home, from->vault, err));
    SL_TRY(sl_production_state_read(sl, from, SL_READ_QUICK, &state, err));
    from->journal = SL_TAKE(state.journal);
    SL_TRY(
        sl_recipient_lockers_for_kit(sl, &state, job->lockers, job->locker_count, &lockers, err));
    sl_moved_keepers_set_untested_paths(from->vault, from->journal);
    SL_TRY(sl_members_build_capture_vault(from->vault, from->vault->alias, lockers.names,
                                          lockers.count, to, err));
    sl_chosen_paths_reset_from_journal_for_kit(sl, from, from->journal, to);
    SL_TRY(sl_secret_new_random(SL_SESSION_KEY_BYTES, &to->state_key.bytes, err));
    return sl_sign_key_new(&to->sign_key, err);
}

/* Gives each locker the same state in the copy as in this home: unlocked, granted or locked. The
 * copy can lock them again by itself. */
static sl_rc copy_locker_states(struct sl_production *from, struct sl_home *home,
                                struct sl_err *err)
{
    struct sl_vault *v = from->vault;

    for (int i = 0; i < (int)v->locker_count; i++) {
        if (v->later[i].is_later)
            SL_TRY(sl_later_locker_save(home, v, i, err));
        else if (sl_vault_is_admin_without_trustees(v))
            /* This locker's key is in the vault file, and is copied with it. */
            continue;
        if (v->locker_identities[i] != NULL) {
            SL_TRY(sl_locker_keys_store_unless_locked(home, v, i, v->locker_identities[i], err));
            continue;
        }
        SL_AUTO_FREE(age_identity) *saved = NULL;
        const sl_rc rc = sl_locker_keys_load(from->home, v, i, &saved, err);
        SL_TRY(sl_only_io_error(rc));
        if (rc == SL_OK && saved == NULL)
            SL_TRY(sl_locker_keys_replace_with_lock_mark(home, v, i, err));
    }
    return sl_remembered_copy_to_home(from->home, home, v, &from->reporter, err);
}

/* A spare key may share the passphrase of its original, if that is a generated one. `original` may
 * be NULL. */
static sl_rc ask_passphrase_of_copy(const struct sl *sl, const struct sl_key_folder_make *job,
                                    struct sl_secret *original, struct sl_secret **ret,
                                    struct sl_err *err)
{
    const struct sl_passphrase_reuse reuse = { sl_passphrase_check_same, original,
                                               _("or type the passphrase of this key again") };
    bool may_reuse = false;

    if (original != NULL)
        SL_TRY(sl_passphrase_has_generated_form(original, &may_reuse, err));
    return sl_new_passphrase_ask(sl, &job->new_from, job->new_no_passphrase,
                                 _("passphrase for the new key folder"), may_reuse ? &reuse : NULL,
                                 ret, err);
}

/* A spare key folder gets no personal key file, so it signs no letter. The copy of a key folder in
 * memory is no spare: it takes the original's place when the computer is switched off. */
static sl_rc store_copy_of_keys(const struct sl_production *from, struct sl_home *home,
                                const struct sl_vault *to, const char *name,
                                const struct sl_secret *passphrase, struct sl_err *err)
{
    if (to->person != NULL && sl_home_has_identity(from->home) &&
        sl_home_is_on_ram_disk(from->home, from->vault, "."))
        SL_TRY(sl_home_identity_store(home, name, to->person, passphrase, from->low_memory, err));
    return sl_home_store_new_vault(home, to, passphrase, from->low_memory, err);
}

/* The only key needs this note before it calls a card safe. Other homes merely lose some advice
 * without it, and may be on a write-protected stick. */
static void note_copy_in_original(struct sl *sl, struct sl_production *from, struct sl_home *copy)
{
    struct sl_err cause = { 0 };

    if (!sl_copies_check_durable(sl, copy, from->vault))
        sl_copies_warn_if_key_in_ram(sl, from->home, from->vault);
    else if (sl_copies_note_home_copy(from->home, from->vault, true, &cause) != SL_OK &&
             sl_copies_is_only_key(from->home, from->vault))
        sl_warn(sl, SL_TAG("key-not-updated"),
                _("the copy is complete, but the original could not record that: %s\n"
                  "  use the copy to make kits and to verify cards"),
                cause.text);
}

sl_rc sl_key_folder_make(struct sl *sl, const struct sl_key_folder_make *job, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(vault) *to = NULL;
    SL_AUTO_FREE(home) *home = NULL;
    SL_AUTO_FREE(secret) *passphrase = NULL;
    enum sl_setup_hold hold = SL_SETUP_HOLD_NONE;
    bool on_set = job->kind == SL_KEY_FOLDER_ON_SET;
    const char *alias = job->alias != NULL ? job->alias : on_set ? "on-set" : "abroad";

    if (job->out == NULL || job->out[0] == '\0')
        return sl_fail(err, SL_E_USAGE, _("specify where to create the new key folder: --out DIR"));
    SL_TRY(sl_alias_check(sl_view_of(alias), _("key folder"), err));
    SL_TRY(sl_production_open(sl, &job->at, &prod, err));
    SL_TRY(sl_setup_hold_get(prod.home, prod.vault->alias, &hold, err));
    /* The checklist lifts the setup hold only in this home, so a copy would stay on hold for
     * ever. */
    if (hold == SL_SETUP_HOLD_UNCONFIRMED)
        return sl_setup_hold_refuse_if_set(prod.home, prod.vault, err);
    if (on_set)
        SL_TRY(sl_production_require_admin(prod.vault, err));
    if (on_set && prod.vault->quorum_bytes > 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("this production has trustees, so a machine on set needs a kit instead of "
                         "a key folder\n"
                         "  make one with: safelight kit LOCKER... --out FILE"));
    if (prod.vault->role == SL_ROLE_TRUSTEE)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("member-needed"),
                          _("a trustee's key folder cannot be copied, because it holds a share"));
    if (on_set) {
        SL_TRY(sl_vault_new(&to, err));
        SL_TRY(build_on_set_vault(sl, job, &prod, to, err));
        sl_credentials_warn_if_same_for_all_roles(sl, to);
    } else {
        SL_TRY(sl_keepers_update_from_journal(sl, &prod, SL_TIMEOUT_SKIP_SLOW, err));
        SL_TRY(sl_copies_clone_with_new_state_key(prod.vault, &to, err));
    }
    SL_TRY(sl_keepers_check_none_deferred(&prod, err));
    SL_TRY(sl_private_path_check(sl, job->out, err));
    SL_TRY(sl_home_open(sl_context_os(sl), job->out, true, &home, err));
    SL_TRY(sl_home_check_empty(home, err));
    SL_TRY(ask_passphrase_of_copy(sl, job, on_set ? NULL : prod.passphrase, &passphrase, err));
    /* Record the new key in the journal before storing the home, because nobody would trust rolls
     * from an unknown key. */
    if (on_set)
        SL_TRY(sl_entry_writer_authorise_kit(sl, &prod, prod.journal, to, alias, err));
    else
        SL_TRY(copy_locker_states(&prod, home, err));
    if (!on_set)
        SL_TRY(sl_copies_save_notes(home, to, sl_copies_is_only_key_in_ram(prod.home, prod.vault),
                                    err));
    if (!on_set && to->person != NULL)
        SL_TRY(sl_lost_news_copy_to_home(&prod, home, err));
    if (!on_set && passphrase != NULL) {
        unsigned work_factor = 0;
        SL_TRY(sl_home_choose_work_factor(prod.home, job->at.low_memory, &work_factor, err));
        sl_home_set_min_work_factor(home, work_factor);
    }
    SL_TRY(sl_setup_hold_set(home, to->alias, hold, err));
    SL_TRY(store_copy_of_keys(&prod, home, to, alias, passphrase, err));
    sl_identity_warn_weak_home_kdf(sl, passphrase, home);
    if (!on_set)
        note_copy_in_original(sl, &prod, home);
    return SL_OK;
}

/* ---- Deleting the journal cache ---- */

struct cache_deletion {
    struct sl_home *home;
    const char *only_alias; /* NULL: all productions */
    struct sl_forgotten_cache *totals;
};

static sl_rc delete_journal_cache(void *ctx, const char *alias, struct sl_err *err)
{
    struct cache_deletion *deletion = ctx;
    struct sl_cache_deleted deleted = { 0 };
    SL_AUTO_FREE(vault) *v = NULL;

    if (deletion->only_alias != NULL && strcmp(deletion->only_alias, alias) != 0)
        return SL_OK;
    SL_TRY(sl_vault_new(&v, err));
    (void)snprintf(v->alias, sizeof v->alias, "%s", alias);
    sl_rc rc = sl_cache_delete_all(deletion->home, v, &deleted, err);
    deletion->totals->productions++;
    deletion->totals->files += deleted.files;
    deletion->totals->bytes += deleted.bytes;
    return rc;
}

sl_rc sl_forget_journal_cache(struct sl *sl, const struct sl_key_location *at,
                              struct sl_forgotten_cache *ret, struct sl_err *err)
{
    SL_AUTO_FREE(home) *home = NULL;

    *ret = (struct sl_forgotten_cache){ 0 };
    if (at->kit != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("a kit keeps no copy of the journal, so there is nothing to delete\n"
                         "  to use this command on a key folder, leave out --kit"));
    SL_TRY(sl_identity_open_home(sl, at, false, &home, err));
    struct cache_deletion deletion = { home, at->production, ret };
    SL_TRY(sl_home_list_productions(home, delete_journal_cache, &deletion, err));
    if (at->production != NULL && ret->productions == 0)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("key-not-found"),
                          _("this key folder has no production '%s'"),
                          sl_printable(at->production).text);
    return SL_OK;
}
