/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Looks up current, former and elected trustees: the keys in the setup entry, and those named by
 * passed motions.
 */
#include <stdlib.h>
#include <string.h>

#include "journal/internal.h"
#include "journal/roles.h"

const struct sl_journal_quorum *sl_journal_trustees(const struct sl_journal *j)
{
    const struct sl_orders *o = sl_journal_orders(j);

    for (size_t i = 0; i < o->quorum_count; i++)
        if ((o->now.quorums >> i & 1) != 0)
            return &o->quorums[i];
    return NULL;
}

bool sl_journal_in_force(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    const struct sl_orders *o = sl_journal_orders(j);

    for (size_t i = 0; i < o->quorum_count; i++)
        if ((o->now.quorums >> i & 1) != 0 && sl_quorum_number(&o->quorums[i].is, key) > 0)
            return true;
    return false;
}

/* ---- named by motions ---- */

bool sl_authority_elects(const struct sl_orders *o, const struct sl_quorum_order *is,
                         const uint32_t yes[SL_QUORUMS_MAX], enum sl_trustee_standing *ret)
{
    const uint32_t passed = sl_authority_passed_by(o, yes);
    uint32_t by = 0;

    *ret = SL_TRUSTEE_IN_CHAIN;
    for (size_t i = 0; i < o->quorum_count; i++) {
        const struct sl_journal_quorum *q = &o->quorums[i];
        if (q->by != NULL && memcmp(q->by->is.hash, is->hash, sizeof is->hash) == 0)
            return true;
        by |= q->is.epoch == is->epoch ? passed & 1u << i : 0;
    }
    *ret = (by & o->now.quorums) != 0 ? SL_TRUSTEE_ELECTED : SL_TRUSTEE_OVERTAKEN;
    return is->of_trustees && by != 0;
}

static int by_key(const void *a, const void *b, void *nobody)
{
    const struct sl_named_trustee *x = a, *y = b;
    const int order = memcmp(x->key, y->key, sizeof x->key);

    (void)nobody;
    if (order != 0)
        return order;
    if (x->standing != y->standing)
        return x->standing < y->standing ? -1 : 1;
    return memcmp(x->motion, y->motion, sizeof x->motion);
}

static sl_rc add_trustees(struct sl_table *to, const struct sl_quorum_order *is,
                          enum sl_trustee_standing standing, struct sl_err *err)
{
    for (uint8_t i = 0; i < is->count; i++) {
        struct sl_named_trustee row = { .epoch = is->epoch + 1,
                                        .number = (uint8_t)(i + 1),
                                        .standing = standing };
        memcpy(row.key, is->trustees[i].card.sign, sizeof row.key);
        memcpy(row.motion, is->hash, sizeof row.motion);
        memcpy(row.alias, is->trustees[i].alias, sizeof row.alias);
        SL_TRY(sl_table_add(to, &row, err));
    }
    return SL_OK;
}

sl_rc sl_authority_name_trustees(struct sl_journal *j, struct sl_err *err)
{
    struct authority *a = &j->told->authority;
    SL_AUTO_FREE(journal_order) *m = calloc(1, sizeof *m);
    struct sl_tally t;

    SL_TRY(sl_have(m, err));
    sl_table_clear(&a->trustees);
    for (size_t row = 0; sl_tally_next(&a->ballots, &row, &t);) {
        enum sl_trustee_standing standing = SL_TRUSTEE_OVERTAKEN;
        bool found = false;
        if (!t.to_block && sl_authority_passed_by(&a->orders, t.by) != 0)
            SL_TRY(sl_ballots_text(&a->ballots, t.motion, &m->is, &found, err));
        if (found && sl_authority_elects(&a->orders, &m->is, t.by, &standing))
            SL_TRY(add_trustees(&a->trustees, &m->is, standing, err));
    }
    return sl_table_sort(&a->trustees, by_key, NULL, err);
}

bool sl_journal_named_trustee(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                              struct sl_named_trustee *ret)
{
    const struct sl_table *all = &j->told->authority.trustees;
    struct sl_named_trustee wanted = { 0 };

    memcpy(wanted.key, key, sizeof wanted.key);
    const size_t at = sl_table_seek(all, &wanted, by_key, NULL);
    if (at == all->count)
        return false;
    sl_table_get(all, at, ret);
    return sl_journal_same_key(ret->key, key);
}

/* ---- the founding's, too ---- */

bool sl_journal_trustee(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                        struct sl_named_trustee *ret)
{
    const struct sl_vault *v = j->vault;

    *ret = (struct sl_named_trustee){ .standing = SL_TRUSTEE_IN_CHAIN };
    for (uint8_t i = 0; i < v->trustee_count; i++) {
        if (sl_founding_trustee_key(v->quorum, v->quorum_bytes, i + 1u, ret->key, NULL) != SL_OK ||
            !sl_journal_same_key(ret->key, key))
            continue;
        ret->number = (uint8_t)(i + 1);
        memcpy(ret->alias, v->trustees[i].alias, sizeof ret->alias);
        return true;
    }
    return sl_journal_named_trustee(j, key, ret);
}

unsigned sl_journal_number_of(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                              uint32_t *epoch)
{
    struct sl_named_trustee t;
    const bool found = sl_journal_trustee(j, key, &t);

    *epoch = found ? t.epoch : 0;
    return found ? t.number : 0;
}

bool sl_journal_former_trustee(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    char alias[SL_ALIAS_MAX + 1];
    struct sl_named_trustee t;

    return sl_journal_trustee(j, key, &t) && t.standing != SL_TRUSTEE_ELECTED &&
           !sl_journal_in_force(j, key) && sl_journal_role_of(j, key, alias) == SL_ROLE_TRUSTEE;
}
