/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates further homes for a production: a write-only one for the set (only without trustees;
 * otherwise a kit is used), and a full copy to keep abroad. Also erases what a home has cached, for
 * example before a border crossing.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "context/chosen_paths.h"
#include "context/credentials.h"
#include "context/entry_writer.h"
#include "context/follow_keepers.h"
#include "context/moved_keepers.h"
#include "context/production.h"
#include "context/recipients.h"
#include "home/later_lockers.h"
#include "home/locker_keys.h"
#include "home/setup_hold.h"
#include "home/work_factor.h"
#include "journal/cache.h"
#include "journal/remembered.h"
#include "members/home_copies.h"
#include "members/identity.h"

static sl_rc fill_on_set(struct sl *sl, const struct sl_home_make *job, struct sl_vault_open *from,
                         struct sl_vault *to, struct sl_err *err)
{
    SL_AUTO_CLEAR(production_state) state = { 0 };
    struct sl_kit_lockers lockers;

    SL_TRY(sl_production_read(sl, from, SL_READ_GLANCE, &state, err));
    from->journal = SL_TAKE(state.journal);
    SL_TRY(sl_locker_targets(sl, &state, job->lockers, job->locker_count, &lockers, err));
    sl_moved_assume(from->vault, from->journal);
    SL_TRY(
        sl_people_on_set(from->vault, from->vault->alias, lockers.names, lockers.count, to, err));
    sl_chosen_paths_replace_on_set(sl, from, from->journal, to);
    SL_TRY(sl_secret_new(SL_SESSION_KEY_BYTES, &to->state.bytes, err));
    return sl_sign_key_new(&to->sign, err);
}

/* Lockers that were opened, granted or closed here are so there, and can be closed there. */
static sl_rc copy_opened(struct sl_vault_open *from, struct sl_home *home, struct sl_err *err)
{
    struct sl_vault *v = from->vault;

    for (int i = 0; i < (int)v->locker_count; i++) {
        if (v->later[i].is)
            SL_TRY(sl_later_save(home, v, i, err));
        else if (sl_vault_holds_lockers(v)) /* its key is in the vault file */
            continue;
        if (v->locker_identities[i] != NULL)
            SL_TRY(sl_opened_keep(home, v, i, v->locker_identities[i], err));
        else if (sl_opened_is_closed(from->home, v, i))
            SL_TRY(sl_opened_close(home, v, i, err));
    }
    return sl_remember_in_copy(from->home, home, v, &from->voice, err);
}

sl_rc sl_home_make_one(struct sl *sl, const struct sl_home_make *job, struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    SL_AUTO_FREE(vault) *to = NULL;
    SL_AUTO_FREE(home) *home = NULL;
    SL_AUTO_FREE(secret) *passphrase = NULL;
    enum sl_hold hold = SL_HOLD_NONE;
    bool on_set = job->kind == SL_HOME_ON_SET;
    const char *alias = job->alias != NULL ? job->alias : on_set ? "on-set" : "abroad";

    if (job->out == NULL || job->out[0] == '\0')
        return sl_fail(err, SL_E_USAGE, _("specify where to create the new key folder: --out DIR"));
    SL_TRY(sl_alias_check(sl_view_of(alias), _("key folder"), err));
    SL_TRY(sl_vault_open(sl, &job->at, &open, err));
    SL_TRY(sl_hold_get(open.home, open.vault->alias, &hold, err));
    if (hold == SL_HOLD_UNCONFIRMED) /* nothing would ever lift the copy's hold */
        return sl_hold_check(open.home, open.vault, err);
    if (on_set)
        SL_TRY(sl_vault_is_maker(open.vault, err));
    if (on_set && open.vault->quorum_bytes > 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("this production has trustees, so a machine on set needs a kit instead of "
                         "a key folder\n"
                         "  make one with: safelight kit LOCKER... --out FILE"));
    if (open.vault->role == SL_ROLE_TRUSTEE)
        return sl_fail(err, SL_E_REFUSED,
                       _("a trustee's key folder cannot be copied, because it holds a share"));
    if (on_set) {
        SL_TRY(sl_vault_new(&to, err));
        SL_TRY(fill_on_set(sl, job, &open, to, err));
        sl_access_warn(sl, to);
    } else {
        SL_TRY(sl_keepers_update(sl, &open, SL_PATIENCE_GLANCE, err));
        SL_TRY(sl_copies_draw(open.vault, &to, err));
    }
    SL_TRY(sl_keepers_must_be_complete(&open, err));
    SL_TRY(sl_home_open(sl_os_of(sl), job->out, true, &home, err));
    SL_TRY(sl_home_must_be_new(home, err));
    SL_TRY(sl_people_new_passphrase(sl, &job->new_from, job->new_no_passphrase,
                                    _("passphrase for the new key folder"), &passphrase, err));
    if (on_set) /* first: a home that writes and was never named would be believed by nobody */
        SL_TRY(sl_scribe_announce(sl, &open, open.journal, to, alias, err));
    else
        SL_TRY(copy_opened(&open, home, err));
    if (!on_set)
        SL_TRY(sl_copies_tell(home, to, sl_copies_key_in_memory(open.home, open.vault), err));
    if (!on_set && passphrase != NULL) {
        unsigned work = 0;
        SL_TRY(sl_home_work_factor(open.home, job->at.low_memory, &work, err));
        sl_home_inherit_work_factor(home, work);
    }
    SL_TRY(sl_hold_set(home, to->alias, hold, err));
    SL_TRY(sl_home_store(home, to, passphrase, job->at.low_memory, err));
    sl_warn_home_work_factor(sl, passphrase, home);
    if (!on_set && sl_copies_counts(sl, home, to)) /* else it goes on saying it is the only one */
        (void)sl_copies_note(open.home, open.vault, true, NULL);
    sl_copies_warn(sl, open.home, open.vault);
    return SL_OK;
}

/* ---- forgetting ---- */

struct forgetting {
    struct sl_home *home;
    const char *only; /* NULL: all */
    struct sl_home_forgotten *done;
};

static sl_rc forget_one(void *who, const char *alias, struct sl_err *err)
{
    struct forgetting *f = who;
    struct sl_forgotten gone = { 0 };
    SL_AUTO_FREE(vault) *v = NULL;

    if (f->only != NULL && strcmp(f->only, alias) != 0)
        return SL_OK;
    SL_TRY(sl_vault_new(&v, err));
    (void)snprintf(v->alias, sizeof v->alias, "%s", alias);
    sl_rc rc = sl_memory_forget(f->home, v, &gone, err);
    f->done->productions++;
    f->done->files += gone.files;
    f->done->bytes += gone.bytes;
    return rc;
}

sl_rc sl_home_forget(struct sl *sl, const struct sl_home_at *at, struct sl_home_forgotten *ret,
                     struct sl_err *err)
{
    SL_AUTO_FREE(home) *home = NULL;

    *ret = (struct sl_home_forgotten){ 0 };
    if (at->kit != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("a kit keeps no copy of the journal, so there is nothing to delete\n"
                         "  to use this command on a key folder, leave out --kit"));
    SL_TRY(sl_people_home(sl, at, false, &home, err));
    struct forgetting f = { home, at->production, ret };
    SL_TRY(sl_home_productions(home, forget_one, &f, err));
    if (at->production != NULL && ret->productions == 0)
        return sl_fail(err, SL_E_MISSING, _("this key folder has no production '%s'"),
                       sl_show(at->production).text);
    return SL_OK;
}
