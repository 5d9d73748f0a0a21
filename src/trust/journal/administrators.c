/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Determines which keys are or were administrators. Fills the tables of succession.h with the
 * motions that count and no others (AUTH-5), and looks up keys in them.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/internal.h"
#include "journal/roles.h"
#include "signing/signers.h"

/* ---- looking up administrators ---- */

size_t sl_authority_admin_index(const struct sl_quorum_chain *chain,
                                const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    for (size_t i = 0; i < chain->admin_count; i++)
        if (sl_journal_same_key(chain->admins[i], key))
            return i;
    return SL_ADMINS_MAX;
}

static bool is_in_admin_set(const struct sl_quorum_chain *chain,
                            const uint8_t key[SL_SIGN_PUBLIC_BYTES], uint32_t admins)
{
    const size_t i = sl_authority_admin_index(chain, key);

    return i < SL_ADMINS_MAX && (admins >> i & 1) != 0;
}

bool sl_authority_was_ever_admin(const struct sl_journal *j,
                                 const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                                 char alias[SL_ALIAS_MAX + 1])
{
    const struct sl_quorum_chain *chain = sl_journal_quorum_chain(j);

    if (!is_in_admin_set(chain, key, chain->current.admins | chain->current.former_admins))
        return false;
    const size_t admin = sl_authority_admin_index(chain, key);
    (void)snprintf(alias, SL_ALIAS_MAX + 1, "%s", admin > 0 ? chain->aliases[admin] : _("maker"));
    return true;
}

bool sl_journal_is_former_admin(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    return is_in_admin_set(sl_journal_quorum_chain(j), key,
                           sl_journal_quorum_chain(j)->current.former_admins);
}

bool sl_authority_may_be_admin(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    const struct authority *a = &j->tables->authority;

    for (size_t i = 0; i < a->parsed_admin_count; i++)
        if (sl_journal_same_key(a->parsed_admins[i], key))
            return true;
    return sl_journal_same_key(key, j->vault->admin);
}

/* ---- building the input of sl_succession_evaluate() ---- */

/* Gives the administrator an index in the table, unless the key already has one. Returns 1 <<
 * index, or 0 if the table is full. */
static uint32_t find_or_add_admin_bit(struct authority *a, const struct sl_motion_admin *admin)
{
    struct sl_quorum_chain *chain = &a->chain;
    size_t i = sl_authority_admin_index(chain, admin->key);

    if (i == SL_ADMINS_MAX && chain->admin_count == SL_ADMINS_MAX) {
        a->too_many_admins = true;
        return 0;
    }
    if (i == SL_ADMINS_MAX) {
        i = chain->admin_count++;
        memcpy(chain->admins[i], admin->key, sizeof admin->key);
        chain->aliases[i][0] = '\0';
    }
    if (i > 0 && chain->aliases[i][0] == '\0')
        memcpy(chain->aliases[i], admin->alias, sizeof admin->alias);
    return 1u << i;
}

static void add_quorums_to_succession_input(struct authority *a)
{
    struct sl_succession_args *args = &a->chain.approved;

    args->quorum_count = a->chain.quorum_count;
    for (size_t i = 0; i < args->quorum_count; i++) {
        const struct sl_journal_quorum *q = &a->chain.quorums[i];
        args->quorums[i].need = (uint8_t)sl_signers_threshold(q->block.need, q->block.count);
        memcpy(args->quorums[i].handovers, q->handovers, sizeof q->handovers);
        if (q->motion == NULL)
            continue;
        args->quorums[i].motion = (uint8_t)args->motion_count;
        struct sl_succession_motion *row = &args->motions[args->motion_count++];
        row->for_trustees = true;
        for (size_t k = 0; k < q->motion->parsed.admin_count; k++)
            row->admins |= find_or_add_admin_bit(a, &q->motion->parsed.admins[k]);
    }
}

static bool has_revoked_key(const struct sl_journal *j, const uint8_t revoker[SL_SIGN_PUBLIC_BYTES],
                            const uint8_t revoked[SL_SIGN_PUBLIC_BYTES])
{
    for (size_t i = 0; i < j->tables->revocation_count; i++) {
        const struct revocation *revocation = &j->tables->revocations[i];
        if (sl_journal_same_key(revocation->key, revoked) &&
            sl_journal_same_key(
                sl_journal_session_at(j, revocation->position.session).summary.author, revoker))
            return true;
    }
    return false;
}

/* All motions of one quorum for the same administrator share a row, so repeating a motion cannot
 * fill the table. */
static struct sl_succession_motion *find_or_add_motion_row(struct authority *a, size_t admin,
                                                           size_t quorum)
{
    struct sl_succession_args *args = &a->chain.approved;

    for (size_t i = 0; i < args->motion_count; i++)
        if (!args->motions[i].for_trustees && args->motions[i].admin == admin &&
            args->motions[i].votes[quorum] != 0)
            return &args->motions[i];
    if (args->motion_count == SL_MOTIONS_MAX) {
        a->too_many_admins = true;
        return NULL;
    }
    args->motions[args->motion_count].admin = (uint8_t)admin;
    return &args->motions[args->motion_count++];
}

/* Records a passed motion that appoints an administrator. Somebody with copies of a replaced
 * quorum's shares can pass a motion for a real administrator, and list arbitrary keys as the
 * predecessors. Only the keys that this administrator revoked have any effect, so only they get an
 * index. */
static void add_admin_motion(struct sl_journal *j, const struct sl_motion_text *motion,
                             size_t quorum, uint32_t votes, bool *changed)
{
    struct authority *a = &j->tables->authority;
    const bool in_force = (a->chain.current.quorums >> quorum & 1) != 0;

    if (!in_force && !is_in_admin_set(&a->chain, motion->new_admin.key,
                                      a->chain.current.valid_appointees[quorum]))
        return; /* A late motion of replaced trustees changes nothing (ORDER-4). */
    const uint32_t admin = find_or_add_admin_bit(a, &motion->new_admin);
    struct sl_succession_motion *row =
        admin != 0 ? find_or_add_motion_row(a, (size_t)__builtin_ctz(admin), quorum) : NULL;
    if (row == NULL)
        return;
    const uint32_t before = row->admins;
    for (size_t i = 0; i < motion->admin_count; i++)
        if (in_force ||
            sl_authority_admin_index(&a->chain, motion->admins[i].key) < SL_ADMINS_MAX ||
            has_revoked_key(j, motion->new_admin.key, motion->admins[i].key))
            row->admins |= find_or_add_admin_bit(a, &motion->admins[i]);
    *changed |= row->votes[quorum] == 0 || row->admins != before;
    row->votes[quorum] |= votes;
}

static sl_rc add_passed_admin_motions(struct sl_journal *j, bool *changed, struct sl_err *err)
{
    const struct authority *a = &j->tables->authority;
    SL_AUTO_FREE(journal_motion) *m = calloc(1, sizeof *m);
    struct sl_tally t;

    SL_TRY(sl_check_alloc(m, err));
    for (size_t row = 0; sl_ballots_next_tally(&a->ballots, &row, &t);) {
        uint32_t quorums = t.for_block ? 0 : sl_authority_passing_quorums(&a->chain, t.voters);
        bool found = false;
        if (quorums != 0)
            SL_TRY(sl_ballots_read_motion(&a->ballots, t.motion, &m->parsed, &found, err));
        for (size_t q = 0; found && !m->parsed.replaces_trustees && q < a->chain.quorum_count; q++)
            if ((quorums >> q & 1) != 0)
                add_admin_motion(j, &m->parsed, q, t.voters[q], changed);
    }
    return SL_OK;
}

/* Records which administrators each administrator revoked. A revocation remains valid even if its
 * author is revoked later (ORDER-5). */
static void add_admin_revocations(const struct sl_journal *j, struct sl_quorum_chain *chain)
{
    for (size_t i = 0; i < j->tables->revocation_count; i++) {
        const struct revocation *revocation = &j->tables->revocations[i];
        const size_t revoked = sl_authority_admin_index(chain, revocation->key);
        if (revoked == SL_ADMINS_MAX)
            continue;
        size_t revoker = sl_authority_admin_index(
            chain, sl_journal_session_at(j, revocation->position.session).summary.author);
        if (revoker < SL_ADMINS_MAX)
            chain->approved.revocations[revoker] |= 1u << revoked;
    }
}

sl_rc sl_authority_derive_admins(struct sl_journal *j, struct sl_err *err)
{
    struct authority *a = &j->tables->authority;
    struct sl_quorum_chain *chain = &a->chain;

    memset(&chain->approved, 0, sizeof chain->approved);
    memcpy(chain->admins[0], j->vault->admin, sizeof chain->admins[0]);
    chain->admin_count = 1;
    a->too_many_admins = false;
    add_quorums_to_succession_input(a);
    /* Repeat until nothing changes, because adding a motion can make an older motion valid. */
    for (bool changed = true; changed;) {
        changed = false;
        sl_succession_evaluate(&chain->approved, &chain->current);
        SL_TRY(add_passed_admin_motions(j, &changed, err));
    }
    add_admin_revocations(j, chain);
    sl_succession_evaluate(&chain->approved, &chain->current);
    return SL_OK;
}

/* ---- entries that were read before their author was known to be an administrator ---- */

static sl_rc parse_entries_of_new_admin(struct sl_journal *j,
                                        const uint8_t key[SL_SIGN_PUBLIC_BYTES], struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) journal_body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct authority *a = &j->tables->authority;
    void *keys = a->parsed_admins;

    SL_TRY(sl_array_grow(&keys, a->parsed_admin_count, &a->parsed_admin_capacity,
                         sizeof *a->parsed_admins, err));
    a->parsed_admins = keys;
    memcpy(a->parsed_admins[a->parsed_admin_count++], key, sizeof *a->parsed_admins);
    for (size_t i = 0; i < a->ballots.pending_admin.count; i++) {
        const struct sl_ballot row = sl_ballots_row_at(&a->ballots.pending_admin, i);
        if (!sl_journal_same_key(sl_journal_session_at(j, row.session).summary.author, key))
            continue;
        const size_t entry = sl_journal_find_entry(j, row.session, row.number);
        SL_TRY(sl_ballots_read_body(&a->ballots, &row, &journal_body, err));
        const struct sl_journal_entry e = sl_journal_entry_at(j, entry);
        SL_TRY(sl_journal_reparse_admin_entry(j, &e, sl_buf_view(&journal_body), err));
    }
    return SL_OK;
}

sl_rc sl_authority_reparse_for_new_admins(struct sl_journal *j, bool *more, struct sl_err *err)
{
    const struct sl_quorum_chain *chain = sl_journal_quorum_chain(j);

    *more = false;
    for (size_t i = 0; i < chain->admin_count; i++) {
        if (sl_authority_may_be_admin(j, chain->admins[i]))
            continue;
        SL_TRY(parse_entries_of_new_admin(j, chain->admins[i], err));
        *more = true;
    }
    return SL_OK;
}
