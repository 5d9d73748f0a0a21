/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Processes packs one by one for check and fill: fetches k shards of each from the fastest keepers,
 * local ones first (transfer/fetch.h), and computes the other shards from them.
 */
#include <stdlib.h>
#include <string.h>

#include "audit/internal.h"
#include "base/aligned_memory.h"
#include "base/message.h"
#include "pipeline/threads.h"
#include "transfer/findings.h"

/* ---- keepers ---- */

sl_rc sl_care_reach(struct care *c, struct hands *h, size_t place, struct sl_err *err)
{
    if (c->down[place])
        return sl_fail(err, SL_E_RETRY, "%s",
                       c->trouble[place][0] != '\0' ? c->trouble[place]
                                                    : _("the keeper is unreachable"));
    if (h->keepers[place] != NULL)
        return SL_OK;
    return sl_hands_take(c->ready, place, &h->keepers[place], err);
}

static sl_rc look_at_keeper(void *who, size_t place, unsigned hand, struct sl_err *err)
{
    struct care *c = who;

    (void)hand;
    SL_TRY(sl_care_reach(c, &c->hands[0], place, err));
    sl_keeper_place_of(c->hands[0].keepers[place], &c->where[place]);
    if (c->where[place].far) /* the gathering needs no connection of its own then */
        sl_hands_give(c->ready, place, SL_TAKE(c->hands[0].keepers[place]));
    return SL_OK;
}

static void look_at_keepers(struct care *c)
{
    const struct sl_asking_all all = { .places = UINT32_MAX,
                                       .hands = 1,
                                       .at_once = c->in->one_thread ? 1 : SL_KEEPERS_MAX,
                                       .ask = look_at_keeper,
                                       .who = c };
    struct sl_answers answers;

    sl_way_each(&c->ready->way, &all, &answers);
    for (size_t i = 0; i < c->in->vault->keeper_count; i++) {
        c->down[i] = answers.rc[i] != SL_OK;
        if (c->down[i])
            sl_first_line(c->trouble[i], sizeof c->trouble[i], answers.why[i].text);
    }
}

/* A pack at a time holds k shards that were read, and as many as are made of them to be proved side
 * by side; what the budget leaves is for shards that nobody waits for any more, and for proofs. */
static void share_memory(struct care *c)
{
    size_t budget = c->in->low_memory ? MEMORY_LOW_BYTES : MEMORY_BYTES;
    size_t taken = sl_hands_memory(c->in->vault, SL_GATHER_HANDS) + c->in->beside +
                   c->in->vault->keeper_count * THREADS_BYTES;
    size_t all =
        sl_journal_leaves(c->in->journal, budget > taken ? budget - taken : 0) / SL_FULL_BYTES;
    size_t n = c->in->vault->keeper_count,
           k = c->in->journal->need_most > 0 ? c->in->journal->need_most : 1;
    size_t most = c->in->vault->net.connections;

    c->made = n <= k ? 1 : n - k;
    if (k + c->made >= all)
        c->made = all > k + 2 ? all - k - 1 : 1;
    c->workers = all > n + k + c->made ? (all - n) / (k + c->made) : 1; /* a proof by each */
    if (c->workers > CARE_WORKERS_MAX)
        c->workers = CARE_WORKERS_MAX;
    if (c->in->one_thread || (most > 0 && most < c->workers))
        c->workers = 1;
    size_t held = c->workers * (k + c->made), spare = all > held ? all - held : 1;
    c->rooms = c->workers * k + (spare < SL_GATHER_HANDS * n ? spare : SL_GATHER_HANDS * n);
}

static sl_rc make_hands(const struct care *c, struct hands *h, struct sl_err *err)
{
    h->other = sl_pages_new(c->made * SL_FULL_BYTES + SL_KEEPER_SCRATCH); /* for what is put */
    if (h->other == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("out of memory while transferring shards"));
    return sl_aead_new(&h->tags, err);
}

static void clear_hands(struct hands *h)
{
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        sl_keeper_free(h->keepers[i]);
    sl_aead_free(h->tags);
    sl_secret_free(h->tag_key.bytes);
    sl_secret_free(h->name_key.bytes);
    free(h->other);
}

sl_rc sl_care_begin(struct care *c, const struct sl_care_in *in, struct sl_err *err)
{
    c->in = in;
    if (!c->recalls)
        sl_journal_make_way(in->journal);
    share_memory(c);
    SL_TRY(make_hands(c, &c->hands[0], err));
    SL_TRY(sl_hands_new(in->os, in->vault, SL_PATIENCE_ANSWER, &c->ready, err));
    c->ready->way.voice = in->voice;
    look_at_keepers(c);
    sl_way_wait(&c->ready->way, SL_PATIENCE_WORK);
    return SL_OK;
}

void sl_care_end(struct care *c)
{
    if (c->in != NULL)
        sl_findings_save_or_warn(c->in->journal->findings);
    sl_gather_free(c->gather);
    sl_gate_free(c->turn);

    sl_pack_runs_clear(&c->packs);
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        free(c->scratch[i]);
    for (size_t i = 0; i < CARE_WORKERS_MAX; i++)
        clear_hands(&c->hands[i]);
    sl_hands_free(c->ready);
}

/* ---- proving ---- */

sl_rc sl_care_gather(struct care *c, struct look *l, struct sl_err *err)
{
    SL_TRY(sl_gather_pack(c->gather, &l->pack, &l->got, err));
    l->unbuilt = l->got.count < l->pack.session.need;
    return SL_OK;
}

sl_rc sl_care_rebuild(struct hands *h, const struct look *l, uint8_t number, uint8_t *to,
                      struct sl_err *err)
{
    struct sl_shard_id id = { &h->tag_key, l->pack.number, number };
    const uint8_t *from[SL_NEED_MAX];

    for (unsigned i = 0; i < l->pack.session.need; i++)
        from[i] = l->got.object[i] + SL_SHARD_HEAD_BYTES;
    SL_TRY(sl_code_rebuild(l->pack.session.need, l->got.number, from, number,
                           to + SL_SHARD_HEAD_BYTES, err));
    sl_shard_head_make(h->tags, &id, to + SL_SHARD_HEAD_BYTES, to);
    return SL_OK;
}

/* A shard that arrived after k others has valid tags, but the pack was not computed from it. */
static bool needs_comparing(const struct look *l, size_t place)
{
    for (unsigned i = 0; i < l->got.count; i++)
        if (l->got.place[i] == place)
            return false;
    return sl_said_right(&l->got.said[place]);
}

/* What was read of far keepers was read past every cache that we know; one at hand may have given
 * it from memory, and proves it like those that nobody had to ask. */
static sl_rc compare_shards(struct care *c, struct hands *h, struct look *l, struct sl_err *err)
{
    const uint8_t *bytes[SL_KEEPERS_MAX] = { NULL };
    struct sl_said *said = l->got.said;
    size_t made = 0;

    SL_TRY(sl_care_gather(c, l, err));
    for (unsigned i = 0; i < l->got.count; i++)
        if (said[l->got.place[i]].held != SL_HELD_PROVED)
            bytes[l->got.place[i]] = l->got.object[i];
    for (size_t i = 0; i < c->in->vault->keeper_count; i++) {
        uint8_t number = 0;
        bool given = false;
        if (said[i].over ? !needs_comparing(l, i) : (l->pack.skip >> i & 1) != 0)
            continue;
        if (!sl_shard_of(&l->pack.session, &c->in->vault->keepers[i], &number, &given)) {
            said[i] = (struct sl_said){ .over = true, .held = SL_HELD_LACKS, .unfilled = true };
            continue;
        }
        if (l->unbuilt) /* nobody can say */
            continue;
        if (made == c->made) {
            SL_TRY(sl_gather_prove(c->gather, &l->pack, bytes, said, err));
            memset(bytes, 0, sizeof bytes);
            made = 0;
        }
        uint8_t *to = h->other + made++ * SL_FULL_BYTES;
        SL_TRY(sl_care_rebuild(h, l, number, to, err));
        bytes[i] = to;
    }
    SL_TRY(sl_gather_prove(c->gather, &l->pack, bytes, said, err));
    l->disputed = false;
    for (size_t i = 0; i < c->in->vault->keeper_count; i++)
        l->disputed |= said[i].contradicts;
    return SL_OK;
}

bool sl_care_all_answered(const struct care *c, const struct look *l)
{
    for (size_t i = 0; i < c->in->vault->keeper_count; i++) {
        const struct sl_said *said = &l->got.said[i];
        if (((l->pack.skip | c->in->vault->lost) >> i & 1) == 0 &&
            (!said->over || said->held == SL_HELD_UNHEARD))
            return false;
    }
    return true;
}

/* An earlier dispute does not end merely because one side is away or has rotted. If just k shards
 * agree, the forger must be out: known and not among them, or else marked lost. */
static bool is_settled(const struct care *c, const struct look *l, struct sl_item pack)
{
    const uint32_t lost = c->in->vault->lost;
    const uint32_t forgers =
        sl_findings_keepers(c->in->journal->findings, SL_FOUND_FORGED_SHARD, pack);
    uint32_t agreeing = 0;

    if (l->unbuilt || !sl_care_all_answered(c, l))
        return false;
    for (size_t i = 0; i < c->in->vault->keeper_count; i++)
        agreeing |= sl_said_right(&l->got.said[i]) ? 1u << i : 0;
    return sl_care_agreeing(c, l) > l->pack.session.need ||
           (forgers != 0 ? (forgers & agreeing) == 0 : lost != 0 && (lost & agreeing) == 0);
}

sl_rc sl_care_prove_pack(struct care *c, struct hands *h, struct look *l, struct sl_err *err)
{
    const struct sl_item pack = sl_item_of(l->pack.session.session, l->pack.number);
    struct sl_findings *findings = c->in->journal->findings;
    const bool was_disputed = sl_findings_disputed(findings, pack, 1);
    const uint32_t lost = c->in->vault->lost;

    /* A lost keeper's forgery outlives its dispute, and one day no spare shard contradicts it. */
    l->pack.skip |=
        was_disputed ? lost : lost & sl_findings_keepers(findings, SL_FOUND_FORGED_SHARD, pack);
    SL_TRY(compare_shards(c, h, l, err));
    if (l->disputed && (lost & ~l->pack.skip) != 0) { /* `keeper lost` ends a dispute (REPAIR-5) */
        l->pack.skip |= lost;
        sl_gather_done(c->gather, &l->got);
        SL_TRY(compare_shards(c, h, l, err));
    }
    l->disputed |= was_disputed && !is_settled(c, l, pack);
    sl_findings_dispute(findings, pack, l->disputed);
    for (size_t i = 0; l->disputed && i < c->in->vault->keeper_count; i++)
        if (l->got.said[i].contradicts || sl_said_right(&l->got.said[i]))
            l->got.said[i] = (struct sl_said){ .asked = true, .held = SL_HELD_UNHEARD };
    return SL_OK;
}

unsigned sl_care_agreeing(const struct care *c, const struct look *l)
{
    bool seen[UINT8_MAX + 1] = { false };
    unsigned count = 0;

    for (size_t i = 0; i < c->in->vault->keeper_count; i++) {
        uint8_t number = 0;
        bool given = false;
        if (!sl_said_right(&l->got.said[i]) ||
            !sl_shard_of(&l->pack.session, &c->in->vault->keepers[i], &number, &given))
            continue;
        count += seen[number] ? 0 : 1;
        seen[number] = true;
    }
    return count;
}

/* ---- all of them ---- */

sl_rc sl_care_trusted_packs(struct care *c, struct sl_err *err)
{
    const struct sl_journal *j = c->in->journal;

    c->packs = sl_pack_runs_none(j);
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_entry_at(j, i);
        if (e.kind == SL_ENTRY_PART && e.trust == SL_TRUST_YES)
            SL_TRY(sl_pack_runs_add(&c->packs, j, &e, err));
    }
    return sl_pack_runs_settle(&c->packs, err);
}

static sl_rc next_pack(struct care *c, struct look *l, bool *end, struct sl_err *err)
{
    *end = c->next_run == c->packs.at.count;
    if (*end)
        return SL_OK;
    const struct sl_pack_run r = sl_pack_run_at(&c->packs, c->next_run);
    const struct sl_journal_session s = sl_session_at(c->in->journal, r.session);
    SL_TRY(sl_journal_sound(c->in->journal, err));
    *l = (struct look){ .session = r.session, .pack = sl_session_pack(&s, r.first + c->next_pack) };
    if (++c->next_pack == r.count) {
        c->next_run++;
        c->next_pack = 0;
    }
    return sl_reporter_go_on(c->in->voice, err);
}

/* A missing shard is not recorded: the keeper's list shows that. */
static void record_damage(const struct care *c, const struct look *l)
{
    const struct sl_item pack = sl_item_of(l->pack.session.session, l->pack.number);

    for (size_t i = 0; i < c->in->vault->keeper_count; i++) {
        const struct sl_said *said = &l->got.said[i];
        if (sl_said_right(said) || (said->over && (said->held == SL_HELD_LIES || said->unread)))
            sl_findings_damage(c->in->journal->findings, SL_FOUND_DAMAGED_SHARD, i, pack,
                               !sl_said_right(said));
    }
}

static void tell(struct care *c, const struct look *l)
{
    struct sl_progress p = { .task = c->task,
                             .done_bytes = ++c->done * SL_FULL_BYTES,
                             .all_bytes = (c->all > 0 ? c->all : c->packs.packs) * SL_FULL_BYTES };

    for (size_t i = 0; i < c->in->vault->keeper_count; i++)
        sl_first_line(c->trouble[i], sizeof c->trouble[i], l->got.said[i].trouble);
    record_damage(c, l);
    if (c->in->voice->progress != NULL)
        c->in->voice->progress(c->in->voice->who, &p);
    if (c->tell != NULL)
        c->tell(c, l);
}

/* One worker: the next pack is taken, and what came of it told, by one at a time. */
static void look_at_packs(void *job, size_t worker)
{
    struct care *c = job;
    struct hands *h = &c->hands[worker];
    struct look *l = &h->look;
    bool end = false;

    sl_gate_lock(c->turn);
    while (c->rc == SL_OK && (c->rc = next_pack(c, l, &end, &c->why)) == SL_OK && !end) {
        struct sl_err why = { 0 };
        sl_gate_unlock(c->turn);
        sl_rc rc = sl_keyring_secret(&l->pack.tags, &h->tag_key.bytes, &why);
        if (rc == SL_OK)
            rc = c->work(c, h, l, &why);
        sl_gather_done(c->gather, &l->got);
        sl_gate_lock(c->turn);
        if (rc == SL_OK) {
            tell(c, l);
        } else if (c->rc == SL_OK) {
            c->rc = rc;
            c->why = why;
        }
    }
    sl_gate_unlock(c->turn);
}

static sl_rc start_gathering(struct care *c, struct sl_err *err)
{
    struct sl_gather_in in = { .hands = c->ready,
                               .voice = c->in->voice,
                               .rooms = c->rooms,
                               .never = c->filled != NULL ? 1u << c->fill_place : 0,
                               .one_thread = c->in->one_thread,
                               .uncached = c->uncached };

    for (size_t i = 0; i < c->in->vault->keeper_count; i++) {
        in.away |= c->down[i] ? 1u << i : 0;
        in.last |= c->where[i].far ? 1u << i : 0;
    }
    for (size_t i = 1; i < c->workers; i++)
        SL_TRY(make_hands(c, &c->hands[i], err));
    SL_TRY(sl_gate_new(&c->turn, err));
    return sl_gather_new(&in, &c->gather, err);
}

sl_rc sl_care_packs(struct care *c, struct sl_err *err)
{
    if (c->gather == NULL)
        SL_TRY(start_gathering(c, err));
    c->next_run = 0;
    c->next_pack = 0;

    sl_crew_each(c->workers, c->workers, look_at_packs, c);

    return c->rc == SL_OK ? SL_OK : sl_fail(err, c->rc, "%s", c->why.text);
}
