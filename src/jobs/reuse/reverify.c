/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * When an unfinished roll resumes, verifies again the packs that it reuses from earlier rolls, and
 * the entries needed to decrypt them, because the previous run's verification is out of date. Their
 * content was already compared with the card, and a shard with a valid tag is the same one that was
 * compared.
 */
#include "audit/verify.h"
#include "reuse/internal.h"

struct again {
    const struct sl_journal *journal;
    struct sl_prover *prover;
    uint32_t proved; /* keepers that have proved all so far */
    uint64_t packs;  /* that could be rebuilt */
};

/* From several threads. */
static sl_rc see_pack(void *who, const struct sl_proved_pack *p, struct sl_err *err)
{
    struct again *a = who;

    (void)err;
    (void)__atomic_and_fetch(&a->proved, p->proved, __ATOMIC_RELAXED);
    (void)__atomic_add_fetch(&a->packs, 1, __ATOMIC_RELAXED);
    return SL_OK;
}

/* Packs of one part that follow one another. */
static sl_rc prove_run(struct again *a, struct sl_part_earlier run, struct sl_err *err)
{
    struct sl_journal_entry e = { 0 };
    bool found = false;
    uint64_t packs[SL_PART_PACKS_MAX];

    SL_TRY(sl_journal_part_of(a->journal, run.entry, &e, &found, err));
    a->proved &= found && e.trust == SL_TRUST_YES ? sl_prover_entry(a->prover, &e) : 0;
    for (uint32_t done = 0, some = 0; done < run.pack_count && a->proved != 0; done += some) {
        uint64_t before = a->packs;
        for (some = 0; some < SL_PART_PACKS_MAX && done + some < run.pack_count; some++)
            packs[some] = run.first_pack + done + some;
        SL_TRY(sl_prover_packs(a->prover, e.session, packs, some, see_pack, a, err));
        if (a->packs != before + some)
            a->proved = 0;
    }
    return SL_OK;
}

static sl_rc count_packs(const struct sl_journal *j, const struct sl_roll *roll, uint64_t *ret,
                         struct sl_err *err)
{
    for (size_t i = 0; i < roll->part_count; i++) {
        struct sl_part_says says;
        const struct sl_journal_entry part = sl_roll_part(j, roll, i);
        SL_TRY(sl_journal_part_says(j, &part, &says, err));
        for (size_t n = 0; n < says.earlier_count; n++)
            *ret += sl_part_refers_to(j, &says, n).pack_count;
    }
    return SL_OK;
}

static sl_rc prove_roll(const struct sl_earlier_in *in, struct sl_journal *j,
                        const struct sl_roll *roll, uint32_t *proved, struct sl_err *err)
{
    const struct sl_care_in care = { .os = in->os,
                                     .voice = in->voice,
                                     .home = in->home,
                                     .vault = in->vault,
                                     .journal = j,
                                     .one_thread = in->one_thread,
                                     .low_memory = in->low_memory };
    SL_AUTO_FREE(prover) *prover = NULL; /* goes before what it borrows */
    struct again a = { .journal = j, .proved = UINT32_MAX };
    uint64_t packs = 0;

    SL_TRY(count_packs(j, roll, &packs, err));
    SL_TRY(sl_prover_new(&care, "check", packs, &prover, err));
    a.prover = prover;
    for (size_t i = 0; i < roll->part_count; i++) {
        struct sl_part_says says;
        const struct sl_journal_entry part = sl_roll_part(j, roll, i);
        SL_TRY(sl_journal_part_says(j, &part, &says, err));
        for (size_t n = 0; n < says.earlier_count && a.proved != 0; n++)
            SL_TRY(prove_run(&a, sl_part_refers_to(j, &says, n), err));
    }
    SL_TRY(sl_journal_sound(j, err));
    *proved = a.proved;
    return SL_OK;
}

sl_rc sl_earlier_again(const struct sl_earlier_in *in, const struct sl_id *roll, uint64_t parts,
                       uint32_t *proved, struct sl_err *err)
{
    const struct sl_reporter quiet = { .who = in->voice->who,
                                       .stopped = in->voice->stopped,
                                       .say = sl_earlier_hush };
    SL_AUTO_FREE(journal) *j = NULL;

    *proved = 0;
    SL_TRY(sl_journal_load_at(in->home, in->vault, false, SL_PATIENCE_GLANCE, &quiet, &j, err));
    for (size_t i = 0; i < j->roll_count; i++) {
        const struct sl_roll r = sl_roll_at(j, i);
        if (sl_id_same(&r.id, roll) && r.part_count >= parts)
            return prove_roll(in, j, &r, proved, err);
    }
    return sl_journal_sound(j, err);
}
