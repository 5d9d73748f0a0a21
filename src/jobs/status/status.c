/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight status`: reports each keeper's details and contents, the rolls, and what each possible
 * raid would leave.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "audit/audit.h"
#include "base/message.h"
#include "context/duplicate_names.h"
#include "context/misplaced_files.h"
#include "context/production.h"
#include "context/quorum.h"
#include "home/lost_keepers.h"
#include "home/state.h"
#include "journal/later_lockers.h"
#include "journal/motions.h"
#include "journal/remembered.h"
#include "keepers/list.h"
#include "keepers/raids.h"
#include "members/home_copies.h"
#include "members/old_kits.h"
#include "members/revoked_rolls.h"
#include "status/health.h"
#include "status/holdings.h"
#include "status/roll_lookup.h"
#include "transfer/spool.h"

/* ---- every roll: how much it is, and whether it is safe; no locker is opened for it ---- */

struct judged { /* of a roll */
    uint64_t at_most;
    struct sl_care_glanced verdict;
};

struct sl_status_rolls {
    const struct sl_status *status;
    struct sl_journal *journal; /* NULL: this home only writes */
    struct sl_table full;       /* see sl_holdings_look() */
    struct sl_table judged;
    struct sl_survey survey;
    struct sl_health health;
};

static void sl_status_rolls_clear(struct sl_status_rolls *r)
{
    sl_table_clear(&r->full);
    sl_table_clear(&r->judged);
    sl_survey_clear(&r->survey);
    sl_journal_free(r->journal);
}

/* Returns the keepers that list all of a roll, and at which none of it was found damaged. */
static uint32_t intact(const struct sl_status_rolls *r, size_t roll)
{
    return sl_table_number(&r->full, roll) & ~sl_table_number(&r->survey.distrusted, roll);
}

/* A home that cannot read the roll knows only its packs, and those of earlier rolls that it refers
 * to. */
static sl_rc measure(const struct sl_journal *j, const struct sl_roll *r, uint64_t *at_most,
                     struct sl_err *err)
{
    SL_AUTO_CLEAR(pack_runs) packs = { 0 };

    if (r->whole && r->locker >= 0)
        return SL_OK;
    SL_TRY(sl_journal_packs(j, r, &packs, err));
    for (size_t i = 0; i < packs.at.count; i++) {
        const struct sl_pack_run run = sl_pack_run_at(&packs, i);
        *at_most +=
            run.count * sl_session_at(j, run.session).explained.need * (uint64_t)SL_SLICE_BYTES;
    }
    return SL_OK;
}

static sl_rc judge_rolls(struct sl *sl, const struct sl_vault_open *o, struct sl_status_rolls *all,
                         struct sl_err *err)
{
    struct sl_journal *j = all->journal;
    char doubt[SL_VAULT_DOUBT];
    const struct sl_care_in in = { .os = sl_os_of(sl),
                                   .doubt = doubt,
                                   .key_in_memory = sl_copies_key_in_memory(o->home, o->vault),
                                   .voice = &o->voice,
                                   .home = o->home,
                                   .vault = o->vault,
                                   .journal = j,
                                   .in_cards = sl_vault_in_cards };
    SL_AUTO_FREE(glancing) *g = NULL;

    sl_vault_doubt(o->vault, j, doubt);
    SL_TRY(sl_glancing_new(&in, &g, err));
    all->judged = sl_table_new(j->pager, sizeof(struct judged));
    for (size_t i = 0; i < all->full.count; i++) {
        const struct sl_roll roll = sl_roll_at(j, i);
        const uint32_t full = intact(all, i) & all->status->here;
        struct judged is = { 0 };
        SL_TRY(measure(j, &roll, &is.at_most, err));
        SL_TRY(sl_care_glance(g, &roll, ~full, &is.verdict, err));
        SL_TRY(sl_table_add(&all->judged, &is, err));
    }
    return sl_journal_sound(j, err);
}

static sl_rc no_such_roll(size_t number, struct sl_err *err)
{
    return sl_fail(err, SL_E_USAGE, _("the production's status lists no roll at position %zu"),
                   number);
}

sl_rc sl_status_roll_at(const struct sl_status_rolls *rolls, size_t number,
                        struct sl_status_roll *ret, struct sl_err *err)
{
    const struct sl_status *s = rolls->status;
    struct sl_status_roll r = { 0 };
    struct judged is;

    if (number >= s->roll_count)
        return no_such_roll(number, err);
    const struct sl_roll roll = sl_roll_at(rolls->journal, number);
    const uint32_t full = sl_table_number(&rolls->full, number);
    sl_table_get(&rolls->judged, number, &is);
    SL_TRY(sl_journal_sound(rolls->journal, err));
    sl_status_roll_fill(&r, rolls->journal, &roll);
    for (unsigned i = 0; i < s->keeper_count; i++)
        r.keepers_full += (full >> i & 1) != 0 && !s->keepers[i].lost;
    r.full = intact(rolls, number) & s->here;
    const unsigned left = (unsigned)__builtin_popcount(r.full);
    r.may_be_lost = left > s->need ? left - s->need : 0;
    r.at_most = is.at_most;
    r.safe_by_lists = is.verdict.passed;
    r.kept = is.verdict.kept;
    r.said_disks = is.verdict.said_disks;
    *ret = r;
    return SL_OK;
}

sl_rc sl_status_roll_unplugged(const struct sl_status_rolls *rolls, size_t number,
                               struct sl_unplugged *ret, struct sl_err *err)
{
    struct judged is;

    if (number >= rolls->status->roll_count)
        return no_such_roll(number, err);
    sl_table_get(&rolls->judged, number, &is);
    SL_TRY(sl_journal_sound(rolls->journal, err));
    *ret = is.verdict.unplugged;
    return SL_OK;
}

sl_rc sl_status_roll_misread(const struct sl_status_rolls *rolls, size_t number, bool *ret,
                             struct sl_err *err)
{
    if (number >= rolls->status->roll_count + rolls->status->revoked_count)
        return no_such_roll(number, err);
    *ret = sl_roll_at(rolls->journal, number).misread;
    return sl_journal_sound(rolls->journal, err);
}

const struct sl_health *sl_status_health(const struct sl_status_rolls *rolls)
{
    return rolls->journal != NULL ? &rolls->health : NULL;
}

const struct sl_health_detail *sl_status_health_detail(const struct sl_status_rolls *rolls)
{
    return rolls->journal != NULL ? &rolls->survey.detail : NULL;
}

sl_rc sl_status_roll_health(const struct sl_status_rolls *rolls, size_t number,
                            struct sl_roll_health *ret, struct sl_err *err)
{
    if (number >= rolls->status->roll_count)
        return no_such_roll(number, err);
    const struct sl_roll roll = sl_roll_at(rolls->journal, number);
    return sl_survey_roll(&rolls->survey, &roll, ret, err);
}

sl_rc sl_status_revoked_at(const struct sl_status_rolls *rolls, size_t number,
                           struct sl_revoked_roll *ret, struct sl_err *err)
{
    if (number >= rolls->status->revoked_count)
        return no_such_roll(number, err);
    const struct sl_roll roll = sl_roll_at(rolls->journal, rolls->status->roll_count + number);
    SL_TRY(sl_journal_sound(rolls->journal, err));
    sl_revoked_fill(ret, rolls->journal, &roll);
    return SL_OK;
}

sl_rc sl_status_old_key_use(const struct sl_status_rolls *rolls, struct sl_old_key_use *ret,
                            struct sl_err *err)
{
    *ret = (struct sl_old_key_use){ 0 };
    return rolls->journal != NULL ? sl_old_key_use_find(rolls->journal, ret, err) : SL_OK;
}

sl_rc sl_status_exposure(const struct sl_status_rolls *rolls, struct sl_exposure *ret,
                         struct sl_err *err)
{
    *ret = (struct sl_exposure){ 0 };
    return rolls->journal != NULL ? sl_exposure_find(rolls->journal, ret, err) : SL_OK;
}

/* ---- all else ---- */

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

/* A home that only writes can tell who answers, and no more. */
static void tell_who_answers(struct sl_status *s)
{
    for (unsigned i = 0; i < s->keeper_count; i++) {
        s->keepers[i].away = s->lines[i].away;
        memcpy(s->keepers[i].first_trouble, s->lines[i].trouble, sizeof s->lines[i].trouble);
    }
    sl_keepers_left(s, &(struct sl_table){ 0 });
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
    for (size_t i = 0; i < j->words.count; i++) {
        const struct sl_journal_entry *e = &j->words.at[i];
        bool answered = false;
        if (e->kind != SL_ENTRY_REQUEST || e->trust != SL_TRUST_YES || e->says->by.revoked)
            continue;
        for (size_t k = 0; k < j->words.count && v->role == SL_ROLE_TRUSTEE; k++)
            answered |=
                j->words.at[k].kind == SL_ENTRY_ANSWER &&
                sl_same(j->words.at[k].says->request, e->says->request, sizeof e->says->request) &&
                sl_same(j->words.at[k].says->by.key, mine, sizeof mine);
        if (v->role == SL_ROLE_TRUSTEE && !answered && v->heirs.quorum_bytes > 0)
            answered = !is_for_me(j, e); /* the trustees before, or after, were asked */
        bool own = sl_same(e->says->by.key, mine, sizeof mine) && e->locker >= 0 &&
                   v->locker_identities[e->locker] == NULL;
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
    s->locker_count = (unsigned)j->vault->locker_count;
    for (size_t i = 0; i < j->later.count; i++)
        s->locker_count += sl_vault_locker_of(j->vault, &j->later.at[i].said.id, 0) < 0 ? 1 : 0;
    s->roll_count = sl_journal_believed_rolls(j);
    s->revoked_count = j->revoked_count;
    s->entries = j->entry_count;
    for (size_t i = 0; i < j->session_count; i++)
        s->sessions += sl_session_at(j, i).left_out ? 0 : 1;
    s->unknown_entries = j->unknown_kinds;
    s->shut_parts = sl_vault_shut_parts(j);
    s->unbelieved = j->unbelieved;
    if (__builtin_add_overflow(j->missing, sl_journal_unstored(j), &s->missing_entries))
        s->missing_entries = UINT64_MAX;
    s->convicted = j->convicted;
    s->over_sessions = j->over_sessions;
    s->over_entries = j->over_entries;
    s->over_heads = j->heads_over;
    (void)snprintf(s->over_by, sizeof s->over_by, "%s", j->over_text);
    for (size_t i = 0; i < j->keeper_count; i++)
        s->foreign_slips += j->keepers[i].foreign;
}

/* What a raid would leave is the same for all rolls that the same keepers have. No command
 * can complete a roll that was given up, so its gaps must not lead to advice (REPAIR-12). */
static sl_rc count_left(struct sl_status *s, const struct sl_status_rolls *rolls,
                        struct sl_err *err)
{
    SL_AUTO_CLEAR(table) sets = sl_table_of_numbers(rolls->journal->pager);
    uint32_t complete = UINT32_MAX;

    for (size_t i = 0; i < rolls->full.count; i++) {
        struct sl_roll_health health = { 0 };
        if (rolls->health.given_up > 0)
            SL_TRY(sl_status_roll_health(rolls, i, &health, err));
        if (health.given_up)
            continue;
        complete &= sl_table_number(&rolls->full, i);
        SL_TRY(sl_table_add_number(&sets, intact(rolls, i), err));
    }
    for (unsigned i = 0; i < s->keeper_count && rolls->health.given_up > 0; i++)
        if ((complete >> i & 1) != 0)
            s->keepers[i].lacks_shards = 0;
    SL_TRY(sl_table_settle_numbers(&sets, err));
    sl_keepers_left(s, &sets);
    return SL_OK;
}

static sl_rc read_all(struct sl *sl, struct sl_vault_open *o, bool all, struct sl_status *s,
                      struct sl_status_rolls *rolls, struct sl_err *err)
{
    SL_TRY(sl_vault_journal(sl, o, all, &rolls->journal, err));
    describe(o, s); /* the journal may have added or moved keepers */
    look_at_journal(rolls->journal, s);
    SL_TRY(sl_namesakes_count(rolls->journal, &s->namesakes, err));
    SL_TRY(look_at_trustees(o, rolls->journal, s, err));
    SL_TRY(sl_holdings_look(o, rolls->journal, all, s, &rolls->survey, &rolls->full, err));
    SL_TRY(sl_go_on(sl, err));
    SL_TRY(sl_survey_production(&rolls->survey, &rolls->health, err));
    sl_health_expect_keepers(o, &rolls->health);
    if (all || rolls->health.level == SL_HEALTH_DAMAGED)
        sl_misplaced_tell(sl, rolls->journal);
    sl_keepers_raids(o->vault, s->lines, rolls->survey.where, s->raids, &s->raid_count);
    SL_TRY(count_left(s, rolls, err));
    return judge_rolls(sl, o, rolls, err);
}

static sl_rc ask_keepers(struct sl *sl, struct sl_vault_open *o, struct sl_status *s,
                         struct sl_err *err)
{
    struct sl_keeper_place where[SL_KEEPERS_MAX] = { 0 };

    sl_keepers_look(sl, o, false, s->lines, where);
    SL_TRY(sl_go_on(sl, err));
    sl_keepers_raids(o->vault, s->lines, where, s->raids, &s->raid_count);
    tell_who_answers(s);
    return SL_OK;
}

static sl_rc look(struct sl *sl, const struct sl_home_at *at, bool all, struct sl_status *s,
                  sl_status_shown *show, void *who, struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    SL_AUTO_CLEAR(status_rolls) rolls = { .status = s };

    *s = (struct sl_status){ 0 };
    SL_TRY(sl_vault_open(sl, at, &open, err));
    describe(&open, s);
    sl_copies_warn(sl, open.home, open.vault);
    SL_TRY(s->can_read ? read_all(sl, &open, all, s, &rolls, err) : ask_keepers(sl, &open, s, err));
    SL_TRY(count_spool(&open, s, err));
    if (s->waiting_objects > 0)
        sl_spool_warn_memory(open.home, open.vault, &open.voice);
    return show(who, s, &rolls, err);
}

sl_rc sl_status_show(struct sl *sl, const struct sl_home_at *at, bool all, sl_status_shown *show,
                     void *who, struct sl_err *err)
{
    struct sl_status s;

    return look(sl, at, all, &s, show, who, err);
}

/* ---- with all rolls at once ---- */

static sl_rc take_rolls(void *who, const struct sl_status *s, const struct sl_status_rolls *rolls,
                        struct sl_err *err)
{
    struct sl_status *to = who;

    if (!s->can_read)
        return SL_OK;
    to->rolls = calloc(s->roll_count + 1, sizeof *to->rolls);
    to->revoked = calloc(s->revoked_count + 1, sizeof *to->revoked);
    if (to->rolls == NULL || to->revoked == NULL)
        return sl_fail_memory(err);
    for (size_t i = 0; i < s->roll_count; i++)
        SL_TRY(sl_status_roll_at(rolls, i, &to->rolls[i], err));
    for (size_t i = 0; i < s->revoked_count; i++)
        SL_TRY(sl_status_revoked_at(rolls, i, &to->revoked[i], err));
    return SL_OK;
}

static sl_rc look_at_once(struct sl *sl, const struct sl_home_at *at, bool all,
                          struct sl_status *ret, struct sl_err *err)
{
    const sl_rc rc = look(sl, at, all, ret, take_rolls, ret, err);

    if (rc != SL_OK)
        sl_status_clear(ret);
    return rc;
}

sl_rc sl_status_of(struct sl *sl, const struct sl_home_at *at, struct sl_status *ret,
                   struct sl_err *err)
{
    return look_at_once(sl, at, true, ret, err);
}

sl_rc sl_status_known(struct sl *sl, const struct sl_home_at *at, struct sl_status *ret,
                      struct sl_err *err)
{
    return look_at_once(sl, at, false, ret, err);
}

void sl_status_clear(struct sl_status *s)
{
    free(s->rolls);
    free(s->revoked);
    *s = (struct sl_status){ 0 };
}
