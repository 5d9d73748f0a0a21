/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks a motion before it is proposed or approved: the administrators that it names, the keys
 * that it appoints, and the limits of the journal's tables.
 */
#include "trustees/motion_checks.h"

#include <string.h>

#include "base/message.h"
#include "journal/roles.h"

/* ---- the administrators that a motion names ---- */

size_t sl_motion_get_current_admins(const struct sl_journal *j,
                                    struct sl_motion_admin ret[SL_ADMINS_MAX])
{
    const struct sl_quorum_chain *chain = sl_journal_quorum_chain(j);
    size_t count = 0;

    for (size_t i = 0; i < chain->admin_count; i++)
        if ((chain->current.admins >> i & 1) != 0)
            memcpy(ret[count++].key, chain->admins[i], sizeof ret->key);
    return count;
}

bool sl_motion_omits_an_admin(const struct sl_journal *j, const struct sl_motion_text *motion)
{
    struct sl_motion_admin admins[SL_ADMINS_MAX] = { 0 };
    size_t count = sl_motion_get_current_admins(j, admins), found = 0;

    for (size_t i = 0; i < motion->admin_count; i++)
        for (size_t k = 0; k < count; k++)
            found +=
                sl_constant_time_equal(motion->admins[i].key, admins[k].key, sizeof admins[k].key)
                    ? 1
                    : 0;
    return found < count;
}

bool sl_motion_matches_admins(const struct sl_journal *j, const struct sl_motion_text *motion)
{
    return !sl_motion_omits_an_admin(j, motion) &&
           motion->admin_count ==
               (size_t)__builtin_popcount(sl_journal_quorum_chain(j)->current.admins);
}

/* ---- the keys that a motion appoints ---- */

/* Returns true if a quorum gave the key its role. Any other role could have been given by a thief
 * with the administrator's key, or with copies of replaced shares. */
static bool has_role_from_quorum(const struct sl_journal *j,
                                 const uint8_t key[SL_SIGN_PUBLIC_BYTES], enum sl_role role)
{
    struct sl_journal_trustee_info t;

    return role == SL_ROLE_ADMIN ||
           (role == SL_ROLE_TRUSTEE &&
            !(sl_journal_find_elected_trustee(j, key, &t) && t.status == SL_TRUSTEE_SUPERSEDED));
}

static sl_rc check_new_admin_key(const struct sl_journal *j, const struct sl_motion_admin *admin,
                                 bool has_trustee_support, struct sl_err *err)
{
    char alias[SL_ALIAS_MAX + 1];
    enum sl_role role = sl_journal_role_of(j, admin->key, alias);

    if (has_trustee_support && !has_role_from_quorum(j, admin->key, role))
        return SL_OK;
    if (role == SL_ROLE_TRUSTEE)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("key-has-role"),
            _("this key belongs to trustee '%s', and a trustee's key cannot also be the "
              "administrator's"),
            alias);
    if (role == SL_ROLE_ADMIN)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("key-has-role"),
            _("the proposed administrator's key has already been an administrator's, and cannot be "
              "appointed again: the person needs a new key, from a new key folder"));
    if (role != 0 && sl_journal_is_key_revoked(j, admin->key))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("contact-revoked"),
                          _("the key of '%s' was revoked\n"
                            "  if a thief revoked it, make a new key, and ask a trustee to run: "
                            "safelight motion maker"),
                          alias);
    return SL_OK;
}

/* ORDER-1, ORDER-6: a new trustee's key must not be used in another quorum or for another role. */
static sl_rc check_new_trustee_keys(const struct sl_journal *j, const struct sl_motion_text *motion,
                                    bool has_trustee_support, struct sl_err *err)
{
    char alias[SL_ALIAS_MAX + 1];

    for (unsigned i = 0; i < motion->count; i++) {
        const uint8_t *key = motion->trustees[i].contact.sign_key;
        const enum sl_role role = sl_journal_role_of(j, key, alias);
        if (has_trustee_support ? has_role_from_quorum(j, key, role) : role != 0)
            return sl_fail_as(
                err, SL_E_REFUSED, SL_TAG("key-has-role"),
                _("the key in the contact file of '%s' is already in this production, as '%s'\n"
                  "  each new trustee, even one who stays, needs a contact file from a new key "
                  "folder: safelight --home NEW trustee new"),
                motion->trustees[i].alias, alias);
    }
    return SL_OK;
}

static sl_rc check_appointed_keys(const struct sl_journal *j, const struct sl_motion_text *motion,
                                  bool has_trustee_support, struct sl_err *err)
{
    return motion->replaces_trustees
               ? check_new_trustee_keys(j, motion, has_trustee_support, err)
               : check_new_admin_key(j, &motion->new_admin, has_trustee_support, err);
}

sl_rc sl_motion_check_approvable(const struct sl_journal *j, const struct sl_motion_text *motion,
                                 bool has_trustee_support, struct sl_err *err)
{
    const struct sl_journal_quorum *q = sl_journal_current_quorum(j);

    if (q == NULL)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("no-trustees"),
                          _("this production has no trustees to vote on a motion"));
    SL_TRY(sl_motion_text_check_fits_quorum(motion, &q->block, err));
    if (!sl_motion_matches_admins(j, motion))
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("motion-outdated"),
            _("the administrators have changed since this motion was proposed: propose it again"));
    return check_appointed_keys(j, motion, has_trustee_support, err);
}

void sl_motion_warn_of_suspect_keys(struct sl *sl, const struct sl_journal *j,
                                    const struct sl_journal_motion *motion)
{
    struct sl_err cause = { 0 };
    char alias[SL_ALIAS_MAX + 1];

    if (motion->proposer_revoked) {
        (void)sl_journal_role_of(j, motion->proposer, alias);
        sl_warn(sl, SL_TAG("sender-revoked"),
                _("the key of '%s', which proposed this motion, has been revoked: the motion may "
                  "come from a thief"),
                sl_printable(alias).text);
    }
    if (check_appointed_keys(j, &motion->parsed, false, &cause) != SL_OK)
        sl_warn(sl, SL_TAG("candidate-revoked", .cause = &cause),
                _("%.*s. Approve this motion only if the key's owner confirms, in a call, that "
                  "nobody else has that key"),
                (int)strcspn(cause.text, "\n"), cause.text);
}

/* ---- limits of the journal's fixed-size tables ---- */

struct pending_votes {
    size_t quorum_index;
    unsigned trustee_number;
    /* motions for a new administrator that this trustee voted for, and that may still pass */
    size_t admin_motions;
};

static sl_rc count_pending_admin_vote(void *ctx, const struct sl_journal_motion *motion,
                                      struct sl_err *err)
{
    struct pending_votes *pending = ctx;

    (void)err;
    if (!motion->passed && !motion->parsed.replaces_trustees &&
        (motion->votes[pending->quorum_index] >> pending->trustee_number & 1) != 0)
        pending->admin_motions++;
    return SL_OK;
}

sl_rc sl_motion_check_journal_tables_not_full(const struct sl_vault *v, const struct sl_journal *j,
                                              const struct sl_motion_text *motion,
                                              struct sl_err *err)
{
    const struct sl_quorum_chain *chain = sl_journal_quorum_chain(j);
    const struct sl_journal_quorum *current = sl_journal_current_quorum(j);
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    sl_sign_get_public_key(&v->sign_key, own_key);
    struct pending_votes pending = { (size_t)(current - chain->quorums),
                                     sl_quorum_trustee_number(&current->block, own_key), 0 };
    SL_TRY(sl_motions_each_newest_first(j, count_pending_admin_vote, &pending, err));
    const bool full = motion->replaces_trustees
                          ? chain->quorum_count == SL_QUORUMS_MAX
                          : chain->admin_count + pending.admin_motions >= SL_ADMINS_MAX;
    if (!full && chain->approved.motion_count + pending.admin_motions < SL_MOTIONS_MAX)
        return SL_OK;
    return sl_fail_as(
        err, SL_E_REFUSED, SL_TAG("limit-reached"),
        _("nothing was approved: a production can have at most %u administrators and %u "
          "sets of trustees in total, and this motion could exceed that\n"
          "  continue in a new production: safelight init"),
        SL_ADMINS_MAX, SL_QUORUMS_MAX);
}
