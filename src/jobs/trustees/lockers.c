/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists a production's lockers and which of them this home can read, and locks an unlocked locker
 * again.
 */
#include "base/message.h"
#include "home/later_lockers.h"
#include "home/locker_keys.h"
#include "journal/later_lockers.h"
#include "journal/rollback_check.h"
#include "journal/unread.h"
#include "lockers/exposure.h"
#include "lockers/later_lockers.h"
#include "lockers/member_lockers.h"
#include "members/identity.h"
#include "members/trusted_entries.h"
#include "open_production/mail_copy.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"
#include "trustees/unlock_answers.h"

static bool is_locker_granted_to_me(const struct sl_vault *v, const struct sl_journal *j,
                                    int locker)
{
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    sl_sign_get_public_key(&v->sign_key, own_key);
    return sl_trusted_has_grant(j, locker, own_key);
}

static enum sl_locker_state get_locker_state(const struct sl_vault *v, const struct sl_journal *j,
                                             int locker)
{
    if (v->locker_identities[locker] == NULL)
        return SL_LOCKER_LOCKED;
    if (is_locker_granted_to_me(v, j, locker) &&
        !(v->later[locker].is_later && sl_vault_is_admin_without_trustees(v)))
        return SL_LOCKER_GRANTED;
    return v->quorum_bytes > 0 ? SL_LOCKER_UNLOCKED : SL_LOCKER_HELD;
}

static sl_rc list_vault_locker(const struct sl_vault *v, struct sl_journal *j, int locker,
                               sl_locker_each *each, void *ctx, struct sl_err *err)
{
    const struct sl_locker_info *l = &v->lockers[locker];
    const struct sl_later_locker *later = &v->later[locker];
    const struct sl_journal_later_locker *announced = sl_journal_later_locker_by_id(j, &l->id);
    const struct sl_journal_later_locker *replacement = NULL;
    const int own_replacement = sl_later_lockers_newest_writable(
        v, sl_later_locker_original_locker_id(v, locker), later->depth, false);
    const bool may_write = sl_later_locker_is_writable(v, locker);
    char recipient[SL_AGE_RECIPIENT_TEXT];
    bool unconfirmed = false;

    SL_TRY(sl_exposure_find_replacement(j, &l->id, &replacement, err));
    if (!may_write && v->locker_identities[locker] != NULL)
        SL_TRY(sl_member_lockers_is_candidate(j, announced, &unconfirmed, err));
    sl_age_recipient_to_text(&l->recipient, recipient);
    const struct sl_locker_line line = {
        .alias = l->alias,
        .recipient = recipient,
        .epoch = l->epoch,
        .state = get_locker_state(v, j, locker),
        .quorum = v->quorum_bytes > 0,
        .later = later->is_later,
        .untrusted = announced != NULL && !announced->trusted,
        .writable = may_write && (!later->is_later || later->ready),
        .waiting = may_write && later->is_later && !later->ready,
        .paused = sl_journal_find_locker_pause(j, &l->id) != NULL,
        .confirm_with = announced != NULL && unconfirmed ? announced->author : NULL,
        .first = later->depth > 0 ? later->root_name : NULL,
        .replaced_by = own_replacement >= 0  ? v->lockers[own_replacement].alias
                       : replacement != NULL ? replacement->local_name
                                             : NULL,
    };
    return each(ctx, &line, err);
}

static sl_rc list_journal_locker(const struct sl_journal *j,
                                 const struct sl_journal_later_locker *l, sl_locker_each *each,
                                 void *ctx, struct sl_err *err)
{
    const struct sl_journal_later_locker *replacement =
        sl_journal_newest_replacement_locker(j, &l->announced.id);
    char recipient[SL_AGE_RECIPIENT_TEXT];

    sl_age_recipient_to_text(&l->announced.recipient, recipient);
    const struct sl_locker_line line = {
        .alias = l->local_name,
        .recipient = recipient,
        .state = SL_LOCKER_LOCKED,
        .quorum = j->vault->quorum_bytes > 0,
        .later = true,
        .untrusted = !l->trusted,
        .paused = sl_journal_find_locker_pause(j, &l->announced.id) != NULL,
        .first = l->depth > 0 ? sl_journal_locker_name(j, &l->chain_root) : NULL,
        .replaced_by = replacement != NULL ? replacement->local_name : NULL,
    };
    return each(ctx, &line, err);
}

sl_rc sl_locker_list(struct sl *sl, const struct sl_key_location *at, sl_locker_each *each,
                     void *ctx, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_err cause = { 0 };

    SL_TRY(sl_production_open(sl, at, &prod, err));
    /* Without a keeper, the key folder still knows which lockers it can read, but not which of them
     * were granted. */
    if (prod.vault->journal_identity != NULL &&
        sl_production_sync_journal_or_mail(sl, &prod, &j, &cause) != SL_OK)
        sl_warn(sl, SL_CAUSE(&cause), "%s", cause.text);
    for (int i = 0; i < (int)prod.vault->locker_count; i++)
        SL_TRY(list_vault_locker(prod.vault, j, i, each, ctx, err));
    for (size_t i = 0; j != NULL && i < j->later_lockers.count; i++)
        if (sl_vault_find_locker_by_id(prod.vault, &j->later_lockers.at[i].announced.id, 0) < 0)
            SL_TRY(list_journal_locker(j, &j->later_lockers.at[i], each, ctx, err));
    return SL_OK;
}

/* Finds the grants, approvals and pending requests at the keepers with which a thief of this key
 * folder could unlock the locker again. */
static sl_rc find_ways_to_unlock_again(struct sl *sl, struct sl_production *prod, int locker,
                                       struct sl_closed_locker *ret, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_CLEAR(unlock_state) unlock = { .sl = sl, .prod = prod, .locker = locker };

    SL_TRY(sl_journal_load_with_home(prod->home, prod->vault, false, SL_TIMEOUT_INTERACTIVE,
                                     &prod->reporter, &j, err));
    ret->still_granted = is_locker_granted_to_me(prod->vault, j, locker);
    unlock.journal = j;
    if (prod->vault->quorum_bytes > 0) {
        SL_TRY(sl_unlock_load(&unlock, err));
        ret->still_answered = sl_combiner_count_missing_approvals(&unlock.answers) == 0;
        ret->still_asked = !ret->still_answered && sl_unlock_find_pending_request(
                                                       &unlock, sl_members_unix_time(sl)) != NULL;
    }
    ret->unknown = sl_unread_may_hide_entries(j);
    return SL_OK;
}

/* Locks a locker again: deletes its key, and the keys of its requests, from this key folder. */
sl_rc sl_close_locker(struct sl *sl, const struct sl_key_location *at, const char *locker,
                      struct sl_closed_locker *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    struct sl_err cause = { 0 };
    int index = -1;

    *ret = (struct sl_closed_locker){ 0 };
    SL_TRY(sl_production_open_requiring_role(sl, at, 0, &prod, err));
    if (sl_later_lockers_resolve_name(&prod, NULL, locker, false, &index, NULL) != SL_OK) {
        /* The journal may grant a locker that this key folder has not seen yet. */
        SL_AUTO_FREE(journal) *j = NULL;
        if (sl_production_sync_journal(sl, &prod, false, &j, &cause) != SL_OK)
            sl_warn(sl, SL_CAUSE(&cause), "%s", cause.text);
        SL_TRY(sl_later_lockers_resolve_name(&prod, j, locker, false, &index, err));
    }
    if (sl_vault_is_admin_without_trustees(prod.vault))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("no-trustees"),
                          _("locker '%s' cannot be locked: the production has no trustees, so this "
                            "key folder holds its key"),
                          locker);
    ret->was_unlocked = prod.vault->locker_identities[index] != NULL;
    sl_rc rc = sl_locker_keys_replace_with_lock_mark(prod.home, prod.vault, index, err);
    sl_rc delete_rc = sl_unlock_delete_requests_answers_keys(&prod, index, &ret->requests,
                                                             rc == SL_OK ? err : NULL);
    SL_TRY(rc != SL_OK ? rc : delete_rc);
    if (find_ways_to_unlock_again(sl, &prod, index, ret, &cause) != SL_OK) {
        ret->unknown = true;
        sl_warn(sl, SL_CAUSE(&cause), "%s", cause.text);
    }
    return SL_OK;
}
