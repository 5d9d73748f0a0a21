/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks a motion before it is proposed or approved: the administrators that it names, the keys
 * that it appoints, and the limits of the journal's tables.
 */
#include "trustees/motion_checks.h"

#include <string.h>

#include "base/message.h"
#include "journal/roles.h"

/* ---- the makers that it names ---- */

size_t sl_order_makers(const struct sl_journal *j, struct sl_ordered_maker ret[SL_MAKERS_MAX])
{
    const struct sl_orders *o = sl_journal_orders(j);
    size_t count = 0;

    for (size_t i = 0; i < o->maker_count; i++)
        if ((o->now.makers >> i & 1) != 0)
            memcpy(ret[count++].key, o->makers[i], sizeof ret->key);
    return count;
}

bool sl_order_lacks_maker(const struct sl_journal *j, const struct sl_quorum_order *is)
{
    struct sl_ordered_maker now[SL_MAKERS_MAX] = { 0 };
    size_t count = sl_order_makers(j, now), found = 0;

    for (size_t i = 0; i < is->maker_count; i++)
        for (size_t k = 0; k < count; k++)
            found += sl_same(is->makers[i].key, now[k].key, sizeof now[k].key) ? 1 : 0;
    return found < count;
}

bool sl_order_names_makers(const struct sl_journal *j, const struct sl_quorum_order *is)
{
    return !sl_order_lacks_maker(j, is) &&
           is->maker_count == (size_t)__builtin_popcount(sl_journal_orders(j)->now.makers);
}

/* ---- the keys that it appoints ---- */

/* Whether a quorum has given the key its role. Any other role takes only the administrator's key,
 * or copies of replaced shares. */
static bool has_office(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                       enum sl_role role)
{
    struct sl_named_trustee t;

    return role == SL_ROLE_MAKER ||
           (role == SL_ROLE_TRUSTEE &&
            !(sl_journal_named_trustee(j, key, &t) && t.standing == SL_TRUSTEE_OVERTAKEN));
}

static sl_rc check_maker(const struct sl_journal *j, const struct sl_ordered_maker *maker,
                         bool backed, struct sl_err *err)
{
    char alias[SL_ALIAS_MAX + 1];
    enum sl_role role = sl_journal_role_of(j, maker->key, alias);

    if (backed && !has_office(j, maker->key, role))
        return SL_OK;
    if (role == SL_ROLE_TRUSTEE)
        return sl_fail(err, SL_E_REFUSED,
                       _("this key belongs to trustee '%s', and a trustee's key cannot also be the "
                         "administrator's"),
                       alias);
    if (role == SL_ROLE_MAKER)
        return sl_fail(
            err, SL_E_REFUSED,
            _("the proposed administrator's key has already been an administrator's, and cannot be "
              "appointed again: the person needs a new key, from a new key folder"));
    if (role != 0 && sl_journal_revoked(j, maker->key))
        return sl_fail(err, SL_E_REFUSED,
                       _("the key of '%s' was revoked\n"
                         "  if a thief revoked it, make a new key, and ask a trustee to run: "
                         "safelight motion maker"),
                       alias);
    return SL_OK;
}

/* ORDER-1, ORDER-6: a card is for one quorum alone, and for no other office. */
static sl_rc check_newcomers(const struct sl_journal *j, const struct sl_quorum_order *is,
                             bool backed, struct sl_err *err)
{
    char alias[SL_ALIAS_MAX + 1];

    for (unsigned i = 0; i < is->count; i++) {
        const uint8_t *key = is->trustees[i].card.sign;
        const enum sl_role role = sl_journal_role_of(j, key, alias);
        if (backed ? has_office(j, key, role) : role != 0)
            return sl_fail(
                err, SL_E_REFUSED,
                _("the key in the contact file of '%s' is already in this production, as '%s'\n"
                  "  each new trustee, even one who stays, needs a contact file from a new key "
                  "folder: safelight --home NEW trustee new"),
                is->trustees[i].alias, alias);
    }
    return SL_OK;
}

static sl_rc check_keys(const struct sl_journal *j, const struct sl_quorum_order *is, bool backed,
                        struct sl_err *err)
{
    return is->of_trustees ? check_newcomers(j, is, backed, err)
                           : check_maker(j, &is->maker, backed, err);
}

sl_rc sl_order_check(const struct sl_journal *j, const struct sl_quorum_order *is, bool backed,
                     struct sl_err *err)
{
    const struct sl_journal_quorum *q = sl_journal_trustees(j);

    if (q == NULL)
        return sl_fail(err, SL_E_REFUSED, _("this production has no trustees to vote on a motion"));
    SL_TRY(sl_quorum_order_check(is, &q->is, err));
    if (!sl_order_names_makers(j, is))
        return sl_fail(
            err, SL_E_REFUSED,
            _("the administrators have changed since this motion was proposed: propose it again"));
    return check_keys(j, is, backed, err);
}

void sl_order_warn(struct sl *sl, const struct sl_journal *j, const struct sl_journal_order *order)
{
    struct sl_err why = { 0 };
    char alias[SL_ALIAS_MAX + 1];

    if (order->revoked) {
        (void)sl_journal_role_of(j, order->by, alias);
        sl_tell(sl, SL_SAY_WARNING,
                _("the key of '%s', which proposed this motion, has been revoked: the motion may "
                  "come from a thief"),
                sl_show(alias).text);
    }
    if (check_keys(j, &order->is, false, &why) != SL_OK)
        sl_tell(sl, SL_SAY_WARNING,
                _("%.*s. Approve this motion only if the key's owner confirms, in a call, that "
                  "nobody else has that key"),
                (int)strcspn(why.text, "\n"), why.text);
}

/* ---- the tables of every reader ---- */

struct pending {
    size_t quorum;
    unsigned number;
    size_t makers; /* motions for them that this trustee approved, and that may still pass */
};

static sl_rc count_pending(void *who, const struct sl_journal_order *order, struct sl_err *err)
{
    struct pending *p = who;

    (void)err;
    if (!order->holds && !order->is.of_trustees && (order->yes[p->quorum] >> p->number & 1) != 0)
        p->makers++;
    return SL_OK;
}

sl_rc sl_order_check_capacity(const struct sl_vault *v, const struct sl_journal *j,
                              const struct sl_quorum_order *is, struct sl_err *err)
{
    const struct sl_orders *o = sl_journal_orders(j);
    const struct sl_journal_quorum *today = sl_journal_trustees(j);
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];

    sl_sign_key_public(&v->sign, mine);
    struct pending p = { (size_t)(today - o->quorums), sl_quorum_number(&today->is, mine), 0 };
    SL_TRY(sl_motions_each(j, count_pending, &p, err));
    const bool full = is->of_trustees ? o->quorum_count == SL_QUORUMS_MAX
                                      : o->maker_count + p.makers >= SL_MAKERS_MAX;
    if (!full && o->approved.order_count + p.makers < SL_ORDERS_MAX)
        return SL_OK;
    return sl_fail(err, SL_E_REFUSED,
                   _("nothing was approved: a production can have at most %u administrators and %u "
                     "sets of trustees in total, and this motion could exceed that\n"
                     "  continue in a new production: safelight init"),
                   SL_MAKERS_MAX, SL_QUORUMS_MAX);
}
