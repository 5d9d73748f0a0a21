/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Looks up current, former and elected trustees: the keys in the setup entry, and those named by
 * passed motions.
 */
#include <stdlib.h>
#include <string.h>

#include "journal/internal.h"
#include "journal/roles.h"

const struct sl_journal_quorum *sl_journal_current_quorum(const struct sl_journal *j)
{
    const struct sl_quorum_chain *chain = sl_journal_quorum_chain(j);

    for (size_t i = 0; i < chain->quorum_count; i++)
        if ((chain->current.quorums >> i & 1) != 0)
            return &chain->quorums[i];
    return NULL;
}

bool sl_journal_is_current_trustee(const struct sl_journal *j,
                                   const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    const struct sl_quorum_chain *chain = sl_journal_quorum_chain(j);

    for (size_t i = 0; i < chain->quorum_count; i++)
        if ((chain->current.quorums >> i & 1) != 0 &&
            sl_quorum_trustee_number(&chain->quorums[i].block, key) > 0)
            return true;
    return false;
}

/* ---- trustees elected by motions ---- */

bool sl_authority_motion_elects_trustees(const struct sl_quorum_chain *chain,
                                         const struct sl_motion_text *motion,
                                         const uint32_t votes[SL_QUORUMS_MAX],
                                         enum sl_trustee_status *ret)
{
    const uint32_t passed = sl_authority_passing_quorums(chain, votes);
    uint32_t electing_quorums = 0;

    *ret = SL_TRUSTEE_IN_CHAIN;
    for (size_t i = 0; i < chain->quorum_count; i++) {
        const struct sl_journal_quorum *q = &chain->quorums[i];
        if (q->motion != NULL &&
            memcmp(q->motion->parsed.hash, motion->hash, sizeof motion->hash) == 0)
            return true;
        electing_quorums |= q->block.epoch == motion->epoch ? passed & 1u << i : 0;
    }
    *ret = (electing_quorums & chain->current.quorums) != 0 ? SL_TRUSTEE_ELECTED
                                                            : SL_TRUSTEE_SUPERSEDED;
    return motion->replaces_trustees && electing_quorums != 0;
}

static int compare_by_key_then_status(const void *a, const void *b, void *unused)
{
    const struct sl_journal_trustee_info *x = a, *y = b;
    const int cmp = memcmp(x->key, y->key, sizeof x->key);

    (void)unused;
    if (cmp != 0)
        return cmp;
    if (x->status != y->status)
        return x->status < y->status ? -1 : 1;
    return memcmp(x->motion, y->motion, sizeof x->motion);
}

static sl_rc add_trustees_of_motion(struct sl_table *to, const struct sl_motion_text *motion,
                                    enum sl_trustee_status status, struct sl_err *err)
{
    for (uint8_t i = 0; i < motion->count; i++) {
        struct sl_journal_trustee_info row = { .epoch = motion->epoch + 1,
                                               .number = (uint8_t)(i + 1),
                                               .status = status };
        memcpy(row.key, motion->trustees[i].contact.sign_key, sizeof row.key);
        memcpy(row.motion, motion->hash, sizeof row.motion);
        memcpy(row.alias, motion->trustees[i].alias, sizeof row.alias);
        SL_TRY(sl_table_add(to, &row, err));
    }
    return SL_OK;
}

sl_rc sl_authority_index_trustees(struct sl_journal *j, struct sl_err *err)
{
    struct authority *a = &j->tables->authority;
    SL_AUTO_FREE(journal_motion) *m = calloc(1, sizeof *m);
    struct sl_tally t;

    SL_TRY(sl_check_alloc(m, err));
    sl_table_clear(&a->trustees);
    for (size_t row = 0; sl_ballots_next_tally(&a->ballots, &row, &t);) {
        enum sl_trustee_status status = SL_TRUSTEE_SUPERSEDED;
        bool found = false;
        if (!t.for_block && sl_authority_passing_quorums(&a->chain, t.voters) != 0)
            SL_TRY(sl_ballots_read_motion(&a->ballots, t.motion, &m->parsed, &found, err));
        if (found && sl_authority_motion_elects_trustees(&a->chain, &m->parsed, t.voters, &status))
            SL_TRY(add_trustees_of_motion(&a->trustees, &m->parsed, status, err));
    }
    return sl_table_sort(&a->trustees, compare_by_key_then_status, NULL, err);
}

bool sl_journal_find_elected_trustee(const struct sl_journal *j,
                                     const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                                     struct sl_journal_trustee_info *ret)
{
    const struct sl_table *all = &j->tables->authority.trustees;
    struct sl_journal_trustee_info wanted = { 0 };

    memcpy(wanted.key, key, sizeof wanted.key);
    const size_t at = sl_table_lower_bound(all, &wanted, compare_by_key_then_status, NULL);
    if (at == all->count)
        return false;
    sl_table_get(all, at, ret);
    return sl_journal_same_key(ret->key, key);
}

/* ---- all trustees, including those of the setup entry ---- */

bool sl_authority_find_trustee(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                               struct sl_journal_trustee_info *ret)
{
    const struct sl_vault *v = j->vault;

    *ret = (struct sl_journal_trustee_info){ .status = SL_TRUSTEE_IN_CHAIN };
    for (uint8_t i = 0; i < v->trustee_count; i++) {
        if (sl_setup_entry_trustee_key(v->quorum, v->quorum_bytes, i + 1u, ret->key, NULL) !=
                SL_OK ||
            !sl_journal_same_key(ret->key, key))
            continue;
        ret->number = (uint8_t)(i + 1);
        memcpy(ret->alias, v->trustees[i].alias, sizeof ret->alias);
        return true;
    }
    return sl_journal_find_elected_trustee(j, key, ret);
}

unsigned sl_journal_trustee_number(const struct sl_journal *j,
                                   const uint8_t key[SL_SIGN_PUBLIC_BYTES], uint32_t *epoch)
{
    struct sl_journal_trustee_info t;
    const bool found = sl_authority_find_trustee(j, key, &t);

    *epoch = found ? t.epoch : 0;
    return found ? t.number : 0;
}

bool sl_journal_is_former_trustee(const struct sl_journal *j,
                                  const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    char alias[SL_ALIAS_MAX + 1];
    struct sl_journal_trustee_info t;

    return sl_authority_find_trustee(j, key, &t) && t.status != SL_TRUSTEE_ELECTED &&
           !sl_journal_is_current_trustee(j, key) &&
           sl_journal_role_of(j, key, alias) == SL_ROLE_TRUSTEE;
}
