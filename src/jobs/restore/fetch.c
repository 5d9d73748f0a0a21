/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Second stage of a restore: rebuilds a pack from any k of its shards (transfer/fetch.h), and
 * decrypts the range that this run needs into a `struct cargo`.
 */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/aligned_memory.h"
#include "base/message.h"
#include "restore/internal.h"
#include "restore/record_damage.h"
#include "transfer/fetch_salvage.h"
#include "transfer/fetch_spool.h"

struct opening {
    struct restore *r;
    const struct plan *plan;
    struct cargo *cargo;
    size_t in_part;
    struct sl_line *line; /* or NULL */
    struct span wanted;
    bool spends; /* shards are used up by opening them */
    bool leaves; /* only these were gathered */
    bool unfit;  /* they had right tags, and did not open: somebody's shard is no part of it */
    struct sl_pack_at pack;
    const uint8_t *payload; /* salvaged; used instead of the shards unless NULL */
};

/* ---- opening ---- */

static sl_rc from_slices(void *who, uint64_t at, size_t len, uint8_t *scratch, struct sl_view *ret,
                         struct sl_err *err)
{
    return sl_slices_view(who, at, len, scratch, ret, err);
}

sl_rc sl_restore_opener(const struct sl_restore_pack *p, sl_pack_payload_fn *payload, void *who,
                        struct sl_pack_opener **ret, struct sl_err *err)
{
    const struct sl_vault *v = p->vault;
    int locker = sl_vault_locker_of(v, &p->part->locker, p->part->epoch);
    struct sl_pack_head head = { .locker = p->part->locker,
                                 .epoch = p->part->epoch,
                                 .number = p->named->number };
    struct sl_age_key key = { 0 };

    if (locker < 0 || v->locker_identities[locker] == NULL)
        return sl_fail(err, SL_E_REFUSED,
                       _("this key folder does not have the key of that locker"));
    memcpy(head.production, v->production, sizeof head.production);
    memcpy(head.session, p->session->session, sizeof head.session);
    SL_TRY(sl_age_header_open(p->named->header, &v->locker_identities[locker], 1, &key, err));
    sl_rc rc =
        sl_pack_opener_new(p->session->need, &key, p->named->nonce, &head, payload, who, ret, err);
    sl_secret_free(key.bytes);
    return rc;
}

sl_rc sl_restore_open(const struct sl_restore_pack *p, const uint8_t *have,
                      const uint8_t *const *from, struct sl_slices *slices,
                      struct sl_pack_opener **ret, struct sl_err *err)
{
    SL_TRY(sl_slices_over(p->session->need, have, from, slices, err));
    return sl_restore_opener(p, from_slices, slices, ret, err);
}

/* The first k gathered, or those that `chosen` names; of leaves the slices themselves, and for one
 * of which nothing is wanted any memory. */
static void choose(const struct opening *o, const unsigned *chosen, uint8_t have[SL_NEED_MAX],
                   const uint8_t *from[SL_NEED_MAX])
{
    const struct sl_gathered *g = &o->cargo->got;

    if (o->payload != NULL) {
        for (unsigned i = 0; i < o->plan->need; i++) {
            have[i] = (uint8_t)i;
            from[i] = o->payload + (size_t)i * SL_SLICE_BYTES;
        }
        return;
    }
    for (unsigned i = 0; i < o->plan->need; i++) {
        unsigned at = chosen != NULL ? chosen[i] : i < g->count ? i : 0;
        have[i] = o->leaves ? (uint8_t)i : g->number[at];
        from[i] = g->object[at] + SL_SHARD_HEAD_BYTES;
    }
    for (unsigned i = 0; o->leaves && i < g->count; i++)
        from[g->number[i]] = g->object[i] + SL_SHARD_HEAD_BYTES;
}

/* Were it given to whoever comes first, the pack that all others wait for might get none. */
static sl_rc take_content(struct restore *r, struct cargo *c, struct sl_line *line,
                          struct sl_err *err)
{
    size_t at = line != NULL ? c->stop % r->content_count : 0;

    if (line != NULL)
        SL_TRY(sl_restore_await(r, c->stop, r->content_count, line, err));
    c->content = r->contents + at * sl_pack_content_bytes(r->need_max);
    r->opened[at] = true;
    return SL_OK;
}

static void spend(void *who, size_t at, size_t bytes)
{
    const struct sl_gathered *g = who;

    for (unsigned i = 0; i < g->count; i++)
        sl_pages_drop(g->object[i] + SL_SHARD_HEAD_BYTES + at, bytes);
}

static sl_rc open_over(struct opening *a, const unsigned *chosen, struct sl_err *err)
{
    SL_AUTO_FREE(pack_opener) *o = NULL;
    const struct sl_part *part = &a->plan->part;
    const struct sl_restore_pack p = { a->r->in->vault, &a->pack.session, part,
                                       &part->packs[a->in_part] };
    const uint8_t *from[SL_NEED_MAX];
    uint8_t have[SL_NEED_MAX];
    struct sl_slices slices;

    choose(a, chosen, have, from);
    SL_TRY(sl_restore_open(&p, have, from, &slices, &o, err));
    if (a->spends)
        return sl_pack_read_spending(o, a->cargo->content, spend, &a->cargo->got, err);
    return sl_pack_read_into(o, a->wanted.from, a->wanted.until - a->wanted.from,
                             a->cargo->content + a->wanted.from, err);
}

/* ---- every tag is right, and the pack does not open ---- */

static bool opens_whole(void *who, const struct sl_gathered *g, const unsigned *chosen)
{
    (void)g;
    return open_over(who, chosen, NULL) == SL_OK;
}

/* Who does not fit what the right ones give? */
static void name_misfits(struct opening *a, const unsigned *chosen)
{
    struct sl_gathered *g = &a->cargo->got;
    const uint8_t *from[SL_NEED_MAX];
    uint8_t have[SL_NEED_MAX], *slice = malloc(SL_SLICE_BYTES);

    choose(a, chosen, have, from);
    for (unsigned i = 0; i < g->count && slice != NULL; i++) {
        struct sl_said *said = &g->said[g->place[i]];
        if (sl_code_rebuild(a->plan->need, have, from, g->number[i], slice, NULL) != SL_OK ||
            memcmp(slice, g->object[i] + SL_SHARD_HEAD_BYTES, SL_SLICE_BYTES) == 0)
            continue;
        a->cargo->misfits |= 1u << g->place[i];
        sl_first_line(said->trouble, sizeof said->trouble,
                      _("a keeper's shard is wrong: it is correctly authenticated, but does not "
                        "fit the other shards of its pack"));
        sl_gather_doubt(a->r->gather, g->place[i]);
    }
    free(slice);
}

/* Gather every other shard there is and look for a choice that opens. */
static sl_rc search(struct opening *a, struct sl_err *err)
{
    unsigned chosen[SL_NEED_MAX];

    sl_gather_rest(a->r->gather, &a->pack, &a->cargo->got);
    if (!sl_swap_search(&a->cargo->got, a->plan->need, opens_whole, a, chosen))
        return sl_fail(err, SL_E_BROKEN,
                       _("pack %" PRIu64 " of the footage is damaged: it cannot be decrypted from "
                         "any combination of its shards; run: safelight repair"),
                       a->pack.number);
    name_misfits(a, chosen);
    return SL_OK;
}

/* ---- too few whole shards (SHARD-12) ---- */

/* A forged leaf has a valid tag. So if the payload does not decrypt, each keeper is left out in
 * turn. */
static sl_rc try_salvage(struct opening *a, uint8_t *payload, bool *opened, struct sl_err *err)
{
    const struct sl_gathered *got = &a->cargo->got;
    struct sl_pack_at pack = a->pack;
    bool complete = false;

    SL_TRY(sl_gather_salvage(a->r->gather, &pack, got, payload, &complete, err));
    if (!complete)
        return SL_OK;
    *opened = open_over(a, NULL, NULL) == SL_OK;
    for (unsigned place = 0; place < a->r->in->vault->keeper_count && !*opened; place++) {
        pack.skip = a->pack.skip | 1u << place;
        SL_TRY(sl_gather_salvage(a->r->gather, &pack, got, payload, &complete, err));
        *opened = complete && open_over(a, NULL, NULL) == SL_OK;
    }
    return SL_OK;
}

/* The last resort for a pack that is broken. If it fails too, `err` keeps its text. */
static sl_rc salvage(struct opening *a, struct sl_err *err)
{
    struct cargo *c = a->cargo;
    const uint32_t damaged = sl_gathered_damaged(&c->got);
    bool opened = false;

    if (a->r->in->whole_shards_only || damaged == 0 ||
        c->got.count + (unsigned)__builtin_popcount(damaged) < a->plan->need)
        return SL_E_BROKEN;
    if (a->line != NULL) /* one pack at a time, because its payload takes extra memory */
        SL_TRY(sl_restore_await(a->r, c->stop, 1, a->line, err));
    uint8_t *payload = malloc((size_t)a->plan->need * SL_SLICE_BYTES);
    SL_TRY(sl_have(payload, err));
    a->payload = payload;
    a->spends = false;
    const sl_rc rc = try_salvage(a, payload, &opened, err);
    if (opened) {
        c->salvaged = damaged;
        name_misfits(a, NULL);
    }
    a->payload = NULL;
    free(payload);
    return rc == SL_OK && !opened ? SL_E_BROKEN : rc;
}

void sl_fetch_tell_salvaged(const struct restore *r)
{
    char keepers[SL_KEEPERS_MAX * (SL_ALIAS_MAX + 4) + 1] = "", text[sizeof keepers + 600];

    if (r->salvaged == 0)
        return;
    for (size_t i = 0, at = 0; i < r->in->vault->keeper_count; i++)
        if ((r->salvaged >> i & 1) != 0)
            at += (size_t)snprintf(keepers + at, sizeof keepers - at, "%s'%s'", at > 0 ? ", " : "",
                                   r->in->vault->keepers[i].alias);
    (void)snprintf(text, sizeof text,
                   _("roll '%s' is damaged at %s: too few intact shards were found\n"
                     "  data was recovered from the damaged shards and verified, but safelight "
                     "repair cannot use them\n"
                     "  restore the whole roll now, and offload the restored folder again"),
                   r->in->roll->name, keepers);
    r->in->voice->say(r->in->voice->who, SL_SAY_WARNING, text);
}

/* ---- only what is wanted ---- */

/* The leaves that have these bytes of the payload. */
static void add_leaves(uint64_t at, uint64_t until, uint64_t ret[SL_NEED_MAX])
{
    while (at < until) {
        uint64_t in_slice = at % SL_SLICE_BYTES, leaf = in_slice / SL_LEAF_BYTES;
        ret[at / SL_SLICE_BYTES] |= UINT64_C(1) << leaf;
        at += sl_shard_leaf_bytes((unsigned)leaf) - in_slice % SL_LEAF_BYTES;
    }
}

/* Chunk 0 says which pack it is. False: it takes most of the pack, which is had sooner from whoever
 * answers; or leaves and their content would take more memory than a lean restore has. */
static bool find_leaves(const struct opening *a, uint64_t ret[SL_NEED_MAX])
{
    uint64_t first = (a->wanted.from + SL_PACK_HEAD_BYTES) / SL_AGE_CHUNK_BYTES;
    uint64_t end = (a->wanted.until + SL_PACK_HEAD_BYTES - 1) / SL_AGE_CHUNK_BYTES + 1;
    uint64_t all = a->plan->need * (uint64_t)SL_SLICE_BYTES;
    unsigned count = 0;

    end *= SL_AGE_SEALED_CHUNK;
    add_leaves(0, SL_AGE_SEALED_CHUNK, ret);
    add_leaves(first * SL_AGE_SEALED_CHUNK, end < all ? end : all, ret);
    for (unsigned i = 0; i < a->plan->need; i++)
        count += (unsigned)__builtin_popcountll(ret[i]);
    return count < a->plan->need * SL_LEAVES * (a->r->lean ? 4 : 7) / 8;
}

/* What was wrong with a keeper stays said where it is not asked again. */
static void keep_said(struct sl_gathered *now, const struct sl_said before[SL_KEEPERS_MAX])
{
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        if (before[i].over && !sl_said_right(&before[i]) && !now->said[i].over)
            now->said[i] = before[i];
}

/* *ret: it is there. Else the pack is wanted whole: a slice is not to be had, or does not fit. */
static sl_rc open_leaves(struct opening *a, bool *ret, struct sl_err *err)
{
    struct sl_gathered *got = &a->cargo->got;
    uint64_t leaves[SL_NEED_MAX] = { 0 };
    struct sl_err why = { 0 };
    unsigned want = 0;

    if ((sl_plan_is_all(a->r) && !a->r->looks) || !find_leaves(a, leaves))
        return SL_OK;
    for (unsigned i = 0; i < a->plan->need; i++)
        want += leaves[i] != 0 ? 1 : 0;
    sl_rc rc = sl_gather_leaves(a->r->gather, &a->pack, leaves, got, err);
    a->leaves = true;
    if (rc == SL_OK && got->count == want) {
        rc = take_content(a->r, a->cargo, a->line, err);
        *ret = rc == SL_OK && open_over(a, NULL, &why) == SL_OK;
        a->unfit = why.rc == SL_E_BROKEN;
    }
    a->leaves = false;
    sl_gather_done(a->r->gather, got);
    return rc;
}

/* ---- one pack ---- */

static sl_rc open_gathered(struct opening *a, struct sl_err *err)
{
    unsigned count = a->cargo->got.count;

    if (count < a->plan->need)
        return sl_fail(
            err, SL_E_BROKEN,
            N_("pack %" PRIu64
               " of the footage cannot be restored: only %u shard is intact, but %u are needed",
               "pack %" PRIu64
               " of the footage cannot be restored: only %u shards are intact, but %u are needed",
               count),
            a->pack.number, count, a->plan->need);
    sl_rc rc = open_over(a, NULL, err);
    if (rc == SL_E_BROKEN && a->spends) /* no other choice can be tried with what is left */
        a->unfit = true;
    else if (rc == SL_E_BROKEN)
        return search(a, err);
    if (rc == SL_OK && a->unfit) { /* it was perhaps not asked again */
        sl_gather_rest(a->r->gather, &a->pack, &a->cargo->got);
        name_misfits(a, NULL);
    }
    return rc;
}

static sl_rc add_spooled(struct opening *a, struct sl_err *err)
{
    const struct sl_restore_in *in = a->r->in;
    struct cargo *c = a->cargo;

    if (c->got.count >= a->plan->need || in->home == NULL || in->whole_shards_only)
        return SL_OK;
    SL_TRY(sl_gather_from_spool(in->home, in->vault, &a->pack, &c->got, err));
    c->spooled = c->got.more > 0;
    a->spends &= !c->spooled; /* only the gatherer's own pages can be dropped */
    return SL_OK;
}

static sl_rc open_whole(struct opening *a, struct sl_err *err)
{
    struct cargo *c = a->cargo;
    struct sl_said before[SL_KEEPERS_MAX];

    memcpy(before, c->got.said, sizeof before);
    a->wanted =
        (struct span){ 0, sl_pack_content_bytes(a->plan->need) }; /* who does not fit is seen */
    a->spends = a->r->lean && !a->unfit;
    sl_rc rc = sl_gather_pack(a->r->gather, &a->pack, &c->got, err);
    keep_said(&c->got, before);
    if (rc == SL_OK)
        rc = take_content(a->r, c, a->line, err);
    if (rc == SL_OK)
        rc = add_spooled(a, err);
    if (rc == SL_OK)
        rc = open_gathered(a, err);
    /* Shards that were used up are fetched again first, by the caller. */
    if (rc == SL_E_BROKEN && !(a->spends && c->got.count >= a->plan->need))
        rc = salvage(a, err);
    sl_gather_done(a->r->gather, &c->got);
    return rc;
}

sl_rc sl_fetch_pack(struct restore *r, const struct plan_stop *s, struct cargo *c,
                    struct sl_line *line, struct sl_err *err)
{
    const struct plan *p = s->from;
    struct opening a = { .r = r,
                         .plan = p,
                         .cargo = c,
                         .in_part = s->in_part,
                         .line = line,
                         .wanted = s->wanted,
                         .pack = sl_session_pack(&p->session, p->part.packs[s->in_part].number) };
    bool there = false;

    a.pack.turn = line != NULL ? c->stop : r->landed;

    c->misfits = c->salvaged = 0;
    c->spooled = false;
    c->got = (struct sl_gathered){ 0 };
    if (r->lean)
        sl_restore_forget_contents(r);
    /* Only decryption shows who lies about a disputed pack, so all shards are compared with it. */
    a.unfit = sl_restore_is_disputed(r->in->journal, &a.pack);
    sl_rc rc = a.unfit ? SL_OK : open_leaves(&a, &there, err);
    if (rc == SL_OK && !there) {
        rc = open_whole(&a, err);
        if (rc == SL_E_BROKEN && a.spends && a.unfit)
            rc = open_whole(&a, err);
    }
    sl_restore_record(r->in->journal, &a.pack, &c->got, c->misfits, rc == SL_OK && a.unfit);
    return rc;
}

void sl_fetch_tell(struct restore *r, const struct cargo *c)
{
    r->salvaged |= c->salvaged;
    r->spooled |= c->spooled;
    for (size_t i = 0; i < r->in->vault->keeper_count; i++) {
        struct sl_keeper_report *k = &r->ret->keepers[i];
        const struct sl_said *said = &c->got.said[i];
        if (!said->over)
            continue;
        k->gave_shards += sl_copy_matches(said->held) ? 1 : 0;
        k->lied_shards += said->held == SL_HELD_LIES || (c->misfits >> i & 1) != 0 ? 1 : 0;
        k->away |= said->held == SL_HELD_UNHEARD;
        k->lacks_shards += said->unread ? 1 : 0; /* a bad sector is no lie */
        r->missing[i] += said->held == SL_HELD_LACKS && !said->unfilled && !said->unread ? 1 : 0;
        sl_first_line(k->first_trouble, sizeof k->first_trouble, said->trouble);
    }
}

/* ---- the stage ---- */

sl_rc sl_restore_fetch(void *job, void *item, struct sl_line *line, struct sl_err *err)
{
    struct restore *r = job;
    struct cargo *c = item;
    struct sl_err why = { 0 };
    sl_rc rc = sl_reporter_go_on(r->in->voice, err);

    if (rc != SL_OK)
        return rc;
    rc = sl_fetch_pack(r, &r->plan->stops[c->stop], c, line, &why);
    if (rc == SL_E_SYSTEM || rc == SL_E_CANCELLED)
        return sl_fail(err, rc, "%s", why.text); /* our own trouble, not a keeper's */
    c->failed = rc != SL_OK;
    if (c->failed)
        (void)snprintf(c->why, sizeof c->why, "%.*s", (int)sizeof c->why - 1, why.text);
    return sl_line_pass(line, c, err);
}
