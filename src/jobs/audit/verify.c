/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verifies selected packs and entries as a check does, but without a roll or a verdict.
 */
#include "audit/verify.h"

#include <stdlib.h>

#include "audit/internal.h"
#include "base/message.h"

struct sl_prover {
    struct care care;
    uint32_t entry;       /* who has proved the one at hand; atomic */
    sl_prover_each *each; /* of the packs at hand */
    void *who;
};

sl_rc sl_prover_new(const struct sl_care_in *in, const char *task, uint64_t all,
                    struct sl_prover **ret, struct sl_err *err)
{
    SL_AUTO_FREE(prover) *p = calloc(1, sizeof *p);

    SL_TRY(sl_have(p, err));
    p->care.in = in;
    p->care.task = task;
    p->care.all = all;
    SL_TRY(sl_care_begin(&p->care, in, err));
    *ret = SL_TAKE(p);
    return SL_OK;
}

void sl_prover_free(struct sl_prover *p)
{
    if (p == NULL)
        return;
    sl_care_end(&p->care);
    free(p);
}

static void note_slip(struct care *c, size_t i, const struct sl_journal_entry *e, size_t place,
                      enum sl_held held)
{
    struct sl_prover *p = (struct sl_prover *)c; /* its first member */

    (void)i;
    (void)e;
    if (held == SL_HELD_PROVED)
        (void)__atomic_or_fetch(&p->entry, 1u << place, __ATOMIC_RELAXED);
}

uint32_t sl_prover_entry(struct sl_prover *p, const struct sl_journal_entry *e)
{
    SL_AUTO_CLEAR(table) one = sl_table_of_numbers(p->care.in->journal->pager);

    p->entry = 0;
    if (sl_table_add_number(&one, e->index, NULL) != SL_OK)
        return 0;
    return sl_care_prove_slips(&p->care, &one, note_slip, NULL) == SL_OK ? p->entry : 0;
}

static sl_rc look_at(struct care *c, struct hands *h, struct look *l, struct sl_err *err)
{
    struct sl_prover *p = (struct sl_prover *)c; /* its first member */
    const uint8_t *from[SL_NEED_MAX];
    struct sl_proved_pack pack = { .session = l->session,
                                   .pack = l->pack.number,
                                   .need = l->pack.session.need,
                                   .number = l->got.number,
                                   .from = from };

    SL_TRY(sl_care_prove_pack(c, h, l, err));
    if (l->unbuilt)
        return SL_OK;
    for (unsigned i = 0; i < pack.need; i++)
        from[i] = l->got.object[i] + SL_SHARD_HEAD_BYTES;
    for (size_t i = 0; i < c->in->vault->keeper_count; i++)
        if (l->got.said[i].over && l->got.said[i].held == SL_HELD_PROVED)
            pack.proved |= 1u << i;
    return p->each(p->who, &pack, err);
}

static sl_rc list_packs(size_t session, const uint64_t *packs, size_t count,
                        struct sl_pack_runs *ret, struct sl_err *err)
{

    for (size_t i = 0; i < count; i++)
        SL_TRY(sl_table_add(&ret->at, &(struct sl_pack_run){ session, packs[i], 1 }, err));
    ret->packs = count;
    return SL_OK;
}

sl_rc sl_prover_packs(struct sl_prover *p, size_t session, const uint64_t *packs, size_t count,
                      sl_prover_each *each, void *who, struct sl_err *err)
{
    sl_pack_runs_clear(&p->care.packs);
    p->care.packs = sl_pack_runs_none(p->care.in->journal);
    SL_TRY(list_packs(session, packs, count, &p->care.packs, err));
    p->care.work = look_at;
    p->each = each;
    p->who = who;
    return sl_care_packs(&p->care, err);
}

unsigned sl_prover_disks(const struct sl_prover *p, uint32_t keepers)
{
    const struct care *c = &p->care;
    struct sl_disk_seat seats[SL_KEEPERS_MAX];
    struct sl_disk_counts counts;
    unsigned count = 0;

    for (size_t i = 0; i < c->in->vault->keeper_count; i++)
        if ((keepers >> i & 1) != 0)
            seats[count++] = (struct sl_disk_seat){ &c->in->vault->keepers[i], &c->where[i] };
    return sl_disk_count(seats, count, &counts);
}
