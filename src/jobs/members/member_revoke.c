/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Revokes the key of a member or a kit, and replaces the lockers that a member may be able to
 * read (LATER-9).
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "journal/duplicate_names.h"
#include "journal/roles.h"
#include "members/new_locker.h"
#include "members/revoke.h"
#include "members/seized.h"
#include "members/trusted_entries.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"

/* The keys in the setup entry (the administrator's and the trustees') cannot be revoked
 * (DEED-11). */
static sl_rc refuse_revoking_setup_key(const struct sl_vault *v, const char *name,
                                       struct sl_err *err)
{
    if (strcmp(name, _("maker")) == 0)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("vote-needed"),
                          _("the administrator's key cannot be revoked"));
    for (size_t i = 0; i < v->trustee_count; i++)
        if (strcmp(v->trustees[i].alias, name) == 0)
            return sl_fail_as(err, SL_E_REFUSED, SL_TAG("vote-needed"),
                              _("'%s' is a trustee: their share and key were fixed at setup, and "
                                "cannot be revoked\n"
                                "  tell the other trustees: a thief who has that share needs one "
                                "approval fewer to unlock a locker"),
                              v->trustees[i].alias);
    return SL_OK;
}

static sl_rc refuse_revoking_later_trustee(const struct sl_vault *v, const struct sl_journal *j,
                                           const char *name, struct sl_err *err)
{
    struct sl_journal_author member;

    for (size_t i = 0; i < v->successors.count; i++)
        if (strcmp(v->successors.trustees[i].alias, name) == 0 &&
            sl_journal_find_authors_by_name(j, name, SL_ROLE_MEMBER, &member, 1) == 0)
            return sl_fail_as(err, SL_E_REFUSED, SL_TAG("vote-needed"),
                              _("'%s' is a trustee, and only the trustees can replace one\n"
                                "  see: safelight help motion"),
                              v->successors.trustees[i].alias);
    return SL_OK;
}

/* Lists the lockers that were granted to the key or that it requested. Offline approvals are not in
 * the journal, so any requested locker may have been unlocked. */
static sl_rc list_accessible_lockers(struct sl *sl, const struct sl_journal *j,
                                     const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                                     struct sl_member_revoked *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(locker_access_list) all = { 0 };

    SL_TRY(sl_trusted_list_locker_access(j, key, true, &all, err));
    for (size_t i = 0; i < all.count && i < SL_LOCKERS_MAX; i++)
        (void)snprintf(ret->lockers[ret->locker_count++], sizeof ret->lockers[0], "%s",
                       all.at[i].name);
    if (all.count > SL_LOCKERS_MAX)
        sl_warn(sl, SL_TAG("lockers-not-listed"),
                _("only %u of this person's %zu lockers are listed, because the list is full: the "
                  "person had access to the others too"),
                SL_LOCKERS_MAX, all.count);
    return SL_OK;
}

/* A second `person revoke` is refused, so the advice names the command that continues. */
static sl_rc replace_lockers(struct sl *sl, struct sl_production *prod,
                             const struct sl_key_revoke *job,
                             const uint8_t key[SL_SIGN_PUBLIC_BYTES], struct sl_err *err)
{
    SL_AUTO_CLEAR(seized_done) unreported = { 0 };
    struct sl_err cause = { 0 };
    const sl_rc rc = sl_seized_replace_lockers_of_member(
        sl, prod, key, job->replaced != NULL ? job->replaced : &unreported, &cause);

    if (rc == SL_OK)
        return SL_OK;
    return sl_fail_as(err, rc, SL_CAUSE(&cause),
                      _("the key is blocked, but its lockers are not replaced yet: %s\n"
                        "  to finish, run: safelight seized %s"),
                      cause.text, sl_shell_quoted(job->name).text);
}

sl_rc sl_key_revoke(struct sl *sl, const struct sl_key_revoke *job, struct sl_member_revoked *ret,
                    struct sl_err *err)
{
    SL_DRY_RUN_IF(sl, job->dry_run);
    SL_AUTO_FD lock = { sl_context_os(sl), -1 };
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    uint8_t key[SL_SIGN_PUBLIC_BYTES];
    struct sl_kit_revoked result = { 0 };
    const bool replaces_lockers = !job->kit && !job->again && !job->dry_run;

    *ret = (struct sl_member_revoked){ 0 };
    if (replaces_lockers)
        SL_TRY(sl_new_locker_lock_home(sl, &job->at, &lock, err));
    SL_TRY(sl_production_open_requiring_role(sl, &job->at, SL_ROLE_ADMIN, &prod, err));
    if (!job->kit)
        SL_TRY(refuse_revoking_setup_key(prod.vault, job->name, err));
    SL_TRY(sl_production_sync_journal(sl, &prod, true, &j, err));
    if (!job->kit)
        SL_TRY(refuse_revoking_later_trustee(prod.vault, j, job->name, err));
    SL_TRY(sl_revoke_by_name(sl, &prod, j, job, key, &result, err));
    ret->sessions = result.sessions;
    ret->parts = result.parts;
    SL_TRY(list_accessible_lockers(sl, j, key, ret, err));
    sl_journal_free(SL_TAKE(j));
    return replaces_lockers ? replace_lockers(sl, &prod, job, key, err) : SL_OK;
}
