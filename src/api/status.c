/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight status: what each keeper is and holds, what rolls there are, and what of a raid would
 * be left.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "api/holdings.h"
#include "api/verbs.h"
#include "base/say.h"
#include "care/care.h"
#include "desk/namesakes.h"
#include "desk/quorum.h"
#include "desk/vault.h"
#include "fleet/spool.h"
#include "home/lost.h"
#include "home/state.h"
#include "journal/orders.h"
#include "people/home_copies.h"
#include "people/revoked.h"

/* ---- every roll: how much it is, and whether it is safe; no locker is opened for it ---- */
/* A home that cannot read the roll knows only its packs, and those of earlier rolls that it refers
 * to. */
static sl_rc measure(const struct sl_journal *j, const struct sl_roll *r, struct sl_status_roll *to,
                     struct sl_err *err)
{
    SL_AUTO_CLEAR(pack_runs) packs = { 0 };

    if (r->whole && r->locker >= 0)
        return SL_OK;
    SL_TRY(sl_journal_packs(j, r->parts, r->part_count, &packs, err));
    for (size_t i = 0; i < packs.count; i++)
        to->at_most += packs.at[i].count * j->sessions[packs.at[i].session].explained.need *
                       (uint64_t)SL_SLICE_BYTES;
    return SL_OK;
}

static sl_rc judge(const struct sl_care_in *in, const struct sl_roll *rolls, size_t count,
                   struct sl_status_roll *to, struct sl_err *err)
{
    uint32_t *lacking = calloc(count + 1, sizeof *lacking);
    bool *safe = calloc(count + 1, sizeof *safe);
    sl_rc rc = lacking != NULL && safe != NULL ? SL_OK : sl_fail_memory(err);

    for (size_t i = 0; rc == SL_OK && i < count; i++) {
        lacking[i] = ~to[i].full;
        rc = measure(in->journal, &rolls[i], &to[i], err);
    }
    if (rc == SL_OK)
        rc = sl_care_glance(in, rolls, lacking, count, safe, err);
    for (size_t i = 0; rc == SL_OK && i < count; i++)
        to[i].safe_by_lists = safe[i];
    free(lacking);
    free(safe);
    return rc;
}

/* Fill in how much each of s->rolls is, and whether it is safe; they stand there as in the journal,
 * first those that this home can read. */
static sl_rc judge_rolls(struct sl *sl, const struct sl_vault_open *o, struct sl_journal *j,
                         struct sl_status *s, struct sl_err *err)
{
    char doubt[SL_VAULT_DOUBT];
    const struct sl_care_in in = { .os = sl_os_of(sl),
                                   .doubt = doubt,
                                   .voice = &o->voice,
                                   .home = o->home,
                                   .vault = o->vault,
                                   .journal = j,
                                   .in_cards = sl_vault_in_cards };

    sl_vault_doubt(o->vault, j, doubt);
    SL_TRY(judge(&in, j->rolls, j->roll_count, s->rolls, err));
    return judge(&in, j->shut, j->shut_count, s->rolls + j->roll_count, err);
}

static sl_rc count_spool(const struct sl_vault_open *o, struct sl_status *s, struct sl_err *err)
{
    SL_AUTO_FREE(spool) *spool = NULL;

    SL_TRY(sl_spool_open(o->home, o->vault, &spool, err));
    for (size_t i = 0; i < o->vault->keeper_count; i++) {
        const struct sl_id *keeper = &o->vault->keepers[i].id;
        if (sl_vault_lost(o->vault, i))
            continue;
        SL_TRY(sl_spool_count(spool, keeper, &s->lines[i].waiting, err));
        SL_TRY(sl_spool_answered(spool, keeper, &s->lines[i].answered, err));
        s->waiting_objects += s->lines[i].waiting;
    }
    return sl_state_count(o->home, o->vault, &s->unfinished, err);
}

static sl_rc fill_rolls(struct sl_status *s, const struct sl_journal *j, struct sl_err *err)
{
    s->rolls = calloc(sl_journal_believed_rolls(j) + 1, sizeof *s->rolls);
    SL_TRY(sl_have(s->rolls, err));
    s->roll_count = sl_journal_believed_rolls(j);
    for (size_t i = 0; i < s->roll_count; i++)
        sl_status_roll_fill(&s->rolls[i], j, sl_journal_believed_roll(j, i));
    return SL_OK;
}

/* A home that only writes can tell who answers, and no more. */
static void tell_who_answers(struct sl_status *s)
{
    for (unsigned i = 0; i < s->keeper_count; i++) {
        s->keepers[i].away = s->lines[i].away;
        memcpy(s->keepers[i].first_trouble, s->lines[i].trouble, sizeof s->lines[i].trouble);
    }
    sl_keepers_left(s);
}

static bool is_for_me(struct sl_journal *j, const struct sl_journal_entry *e)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_SLIP_BYTES);

    return sl_journal_body(j, e, &body, NULL) != SL_E_REFUSED;
}

/* Requests that wait: for this trustee's answer, or for answers to this person. */
static unsigned count_requests(const struct sl_vault *v, struct sl_journal *j)
{
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];
    unsigned count = 0;

    sl_sign_key_public(&v->sign, mine);
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry *e = &j->entries[i];
        bool answered = false;
        if (e->kind != SL_ENTRY_REQUEST || e->belief != SL_BELIEF_YES ||
            j->sessions[e->session].revoked)
            continue;
        for (size_t k = 0; k < j->entry_count && v->role == SL_ROLE_TRUSTEE; k++)
            answered |=
                j->entries[k].kind == SL_ENTRY_ANSWER &&
                sl_same(j->entries[k].says->request, e->says->request, sizeof e->says->request) &&
                sl_same(j->sessions[j->entries[k].session].explained.author, mine, sizeof mine);
        if (v->role == SL_ROLE_TRUSTEE && !answered && v->heirs.quorum_bytes > 0)
            answered = !is_for_me(j, e); /* the trustees before, or after, were asked */
        bool own = sl_same(j->sessions[e->session].explained.author, mine, sizeof mine) &&
                   e->locker >= 0 && v->locker_identities[e->locker] == NULL;
        count += v->role == SL_ROLE_TRUSTEE ? !answered : own;
    }
    return count;
}

static void name_torn(const struct sl_journal *j, struct sl_status *s)
{
    const struct sl_orders *all = sl_journal_orders(j);
    const unsigned most = sizeof s->torn / sizeof *s->torn;

    for (size_t q = 0; q < all->quorum_count; q++) {
        uint32_t torn = sl_journal_torn(j, q);
        for (unsigned i = 0; i < all->quorums[q].is.count && s->torn_count < most; i++)
            if ((torn >> (i + 1) & 1) != 0)
                (void)snprintf(s->torn[s->torn_count++], sizeof *s->torn, "%s",
                               all->quorums[q].aliases[i]);
    }
}

static sl_rc look_at_trustees(const struct sl_vault_open *o, struct sl_journal *j,
                              struct sl_status *s, struct sl_err *err)
{
    struct sl_acceptances have;
    size_t count = 0;
    const struct sl_trustee_info *trustees = sl_vault_trustees(o->vault, &count);

    if (o->vault->quorum_bytes == 0)
        return SL_OK;
    SL_TRY(sl_vault_acceptances(o->vault, j, &have, err));
    s->quorum = have.quorum.need;
    s->trustee_count = have.quorum.count;
    s->accepted = have.count;
    s->test_opened = have.opened;
    s->heirs = o->vault->heirs.quorum_bytes > 0;
    name_torn(j, s);
    for (unsigned i = 0; i < s->trustee_count; i++) {
        (void)snprintf(s->trustees[i].alias, sizeof s->trustees[i].alias, "%s", trustees[i].alias);
        s->trustees[i].accepted = (have.accepted >> (i + 1) & 1) != 0;
        s->trustees[i].lied = (have.lied >> (i + 1) & 1) != 0;
    }
    s->requests = count_requests(o->vault, j);
    return SL_OK;
}

static void describe(const struct sl_vault_open *o, struct sl_status *s)
{
    (void)snprintf(s->production, sizeof s->production, "%s", o->vault->alias);
    s->need = o->vault->need;
    s->keeper_count = (unsigned)o->vault->keeper_count;
    s->locker_count = (unsigned)o->vault->locker_count;
    s->can_read = o->vault->care_identity != NULL;
    s->maker = o->vault->role == SL_ROLE_MAKER;
    s->only_key = sl_copies_key(o->home, o->vault);
    for (size_t i = 0; i < o->vault->keeper_count; i++) {
        (void)snprintf(s->keepers[i].alias, sizeof s->keepers[i].alias, "%s",
                       o->vault->keepers[i].alias);
        sl_keepers_describe(o, i, &s->lines[i]);
        s->keepers[i].lost = s->lines[i].lost;
    }
}

static void look_at_journal(const struct sl_journal *j, struct sl_status *s)
{
    s->entries = j->entry_count;
    for (size_t i = 0; i < j->session_count; i++)
        s->sessions += j->sessions[i].left_out ? 0 : 1;
    s->unknown_entries = j->unknown_kinds;
    s->shut_parts = sl_vault_shut_parts(j);
    s->unbelieved = j->unbelieved;
    s->missing_entries = j->missing;
    s->convicted = j->convicted;
    s->over_sessions = j->over_sessions;
    s->over_entries = j->over_entries;
    s->over_heads = j->heads_over;
    (void)snprintf(s->over_by, sizeof s->over_by, "%s", j->over_text);
    for (size_t i = 0; i < j->keeper_count; i++)
        s->foreign_slips += j->keepers[i].foreign;
}

static sl_rc read_all(struct sl *sl, struct sl_vault_open *o, bool all, struct sl_status *s,
                      struct sl_keeper_place where[SL_KEEPERS_MAX], struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;

    SL_TRY(sl_vault_journal(sl, o, all, &j, err));
    look_at_journal(j, s);
    SL_TRY(sl_namesakes_count(j, &s->namesakes, err));
    SL_TRY(look_at_trustees(o, j, s, err));
    SL_TRY(fill_rolls(s, j, err));
    SL_TRY(sl_revoked_fill(j, s, err));
    SL_TRY(sl_holdings_look(o, j, all, s, where, err));
    SL_TRY(sl_go_on(sl, err));
    sl_keepers_raids(o->vault, s->lines, where, s->raids, &s->raid_count);
    sl_keepers_left(s);
    return judge_rolls(sl, o, j, s, err);
}

static sl_rc look(struct sl *sl, const struct sl_home_at *at, bool all, struct sl_status *ret,
                  struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    struct sl_keeper_place where[SL_KEEPERS_MAX] = { 0 };

    *ret = (struct sl_status){ 0 };
    SL_TRY(sl_vault_open(sl, at, &open, err));
    describe(&open, ret);
    if (ret->can_read) {
        SL_TRY(read_all(sl, &open, all, ret, where, err));
        return count_spool(&open, ret, err);
    }
    sl_keepers_look(sl, &open, false, ret->lines, where);
    SL_TRY(sl_go_on(sl, err));
    sl_keepers_raids(open.vault, ret->lines, where, ret->raids, &ret->raid_count);
    tell_who_answers(ret);
    return count_spool(&open, ret, err);
}

sl_rc sl_status_of(struct sl *sl, const struct sl_home_at *at, struct sl_status *ret,
                   struct sl_err *err)
{
    return look(sl, at, true, ret, err);
}

sl_rc sl_status_known(struct sl *sl, const struct sl_home_at *at, struct sl_status *ret,
                      struct sl_err *err)
{
    return look(sl, at, false, ret, err);
}

void sl_status_clear(struct sl_status *s)
{
    free(s->rolls);
    free(s->revoked);
    *s = (struct sl_status){ 0 };
}
