/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lets a member write to the replacement of a locker, and ends that if the replacement is
 * cancelled.
 */
#include "lockers/member_lockers.h"

#include "base/message.h"
#include "home/later_lockers.h"
#include "lockers/exposure.h"
#include "lockers/later_lockers.h"

bool sl_member_lockers_follows_chain(const struct sl_vault *v, const struct sl_id *chain_root)
{
    const int first = sl_vault_find_locker_by_id(v, chain_root, 0);

    return v->role == SL_ROLE_MEMBER && first >= 0 && !v->later[first].is_later;
}

sl_rc sl_member_lockers_is_candidate(struct sl_journal *j, const struct sl_journal_later_locker *l,
                                     bool *ret, struct sl_err *err)
{
    const struct sl_journal_later_locker *successor = l;

    if (l != NULL && sl_member_lockers_follows_chain(j->vault, &l->chain_root) &&
        sl_journal_is_locker_by_present_admin(j, &l->announced.id))
        SL_TRY(sl_exposure_find_replacement(j, &l->announced.id, &successor, err));
    *ret = l != NULL && successor == NULL;
    return SL_OK;
}

/* After a failure the old locker stays, and the offload stops (NOTICE-4). */
void sl_member_lockers_follow_replacements(struct sl_production *prod, struct sl_journal *j)
{
    if (j == NULL || prod->vault->quorum_bytes > 0 || prod->vault->keys_wiped)
        return;
    for (size_t i = 0; i < j->later_lockers.count; i++) {
        const struct sl_journal_later_locker *l = &j->later_lockers.at[i];
        struct sl_later_locker_copies copies;
        bool candidate = false;
        int locker = -1;
        if (sl_member_lockers_is_candidate(j, l, &candidate, NULL) == SL_OK && candidate &&
            sl_later_lockers_resolve_name(prod, j, l->local_name, false, &locker, NULL) == SL_OK &&
            sl_id_equal(&prod->vault->lockers[locker].id, &l->announced.id) &&
            !prod->vault->later[locker].ready)
            (void)sl_later_locker_verify_mark_ready(prod, j, locker, &copies, NULL);
    }
}

static bool holds_key(const struct sl_vault *v, const struct sl_journal_later_locker *l)
{
    const int locker = sl_vault_find_locker_by_id(v, &l->announced.id, 0);

    return locker >= 0 && sl_vault_owns_locker_key(v, locker);
}

static void describe_next_step(const struct sl_vault *v, const struct sl_journal_later_locker *l,
                               struct sl_err *ret)
{
    const char *name = l->local_name;

    if (v->quorum_bytes == 0)
        (void)sl_fail_as(
            ret, SL_E_REFUSED, SL_TAG("replacement-not-granted", .locker = name),
            _("ask the administrator to grant you locker '%s', or for a new kit or page"), name);
    else if (!holds_key(v, l))
        (void)sl_fail_as(ret, SL_E_REFUSED, SL_TAG("replacement-locked", .locker = name),
                         _("ask the administrator for a new kit or page, or ask the trustees: "
                           "safelight unlock %s --reason TEXT"),
                         sl_shell_quoted(name).text);
    else
        (void)sl_fail_as(ret, SL_E_REFUSED, SL_TAG("replacement-unconfirmed", .locker = name),
                         _("call the administrator '%s'. If they created locker '%s', run: "
                           "safelight unlock %s --write"),
                         sl_printable(l->author).text, name, sl_shell_quoted(name).text);
}

sl_rc sl_member_lockers_format_advice(struct sl_journal *j, const struct sl_id *chain_root,
                                      struct sl_err *ret, struct sl_err *err)
{
    for (size_t i = 0; j != NULL && i < j->later_lockers.count; i++) {
        const struct sl_journal_later_locker *l = &j->later_lockers.at[i];
        const int locker = sl_vault_find_locker_by_id(j->vault, &l->announced.id, 0);
        bool candidate = false;
        if (sl_id_equal(&l->chain_root, chain_root) &&
            (ret->rc == SL_OK || holds_key(j->vault, l)) &&
            (locker < 0 || !sl_later_locker_is_writable(j->vault, locker)))
            SL_TRY(sl_member_lockers_is_candidate(j, l, &candidate, err));
        if (candidate)
            describe_next_step(j->vault, l, ret);
    }
    return SL_OK;
}

static bool is_confirmed(const struct sl_vault *v, int locker)
{
    return v->quorum_bytes > 0 && v->later[locker].ready && !v->later[locker].created_here;
}

/* While the entry is undecided, a member stays with the replacement, because a thief may read the
 * old locker. A member who has become administrator makes another. */
void sl_member_lockers_drop_cancelled(struct sl *sl, struct sl_production *prod,
                                      const struct sl_journal *j)
{
    struct sl_vault *v = prod->vault;

    for (int i = 0; i < (int)v->locker_count; i++) {
        const struct sl_journal_later_locker *l =
            sl_journal_later_locker_by_id(j, &v->lockers[i].id);
        if (!is_confirmed(v, i) || l == NULL || l->trusted ||
            (v->role == SL_ROLE_MEMBER && l->entry->decision == SL_UNDECIDED))
            continue;
        v->later[i].ready = false;
        /* After a failure, the next command comes to the same result. */
        (void)sl_later_locker_save(prod->home, v, i, NULL);
        sl_warn(sl, SL_TAG("replacement-cancelled", .locker = l->local_name),
                _("this key folder no longer writes to locker '%s': the new administrator has not "
                  "accepted it"),
                l->local_name);
    }
}

sl_rc sl_member_lockers_drop_other_confirmations(struct sl_production *prod, int locker,
                                                 struct sl_err *err)
{
    struct sl_vault *v = prod->vault;

    for (int i = 0; i < (int)v->locker_count; i++) {
        if (i == locker || !is_confirmed(v, i) ||
            !sl_id_equal(&v->later[i].chain_root, &v->later[locker].chain_root))
            continue;
        v->later[i].ready = false;
        SL_TRY(sl_later_locker_save(prod->home, v, i, err));
    }
    return SL_OK;
}
