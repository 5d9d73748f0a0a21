/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * When an unfinished roll resumes, verifies again the packs that it reuses from earlier rolls, and
 * the entries needed to decrypt them, because the previous run's verification is out of date. Their
 * content was already compared with the card, and a shard with a valid tag is the same one that was
 * compared.
 */
#include <string.h>

#include "audit/verify.h"
#include "reuse/internal.h"

#define PACKS_PER_CALL 64u

struct reverify_state {
    const struct sl_journal *journal;
    struct sl_verifier *verifier;
    uint32_t verified; /* keepers at which everything so far is verified */
    uint64_t packs;    /* number of packs that could be rebuilt */
};

/* Several threads call this concurrently, so it uses atomic operations. */
static sl_rc intersect_verified_keepers(void *ctx, const struct sl_verified_pack *p,
                                        struct sl_err *err)
{
    struct reverify_state *state = ctx;

    (void)err;
    (void)__atomic_and_fetch(&state->verified, p->verified, __ATOMIC_RELAXED);
    (void)__atomic_add_fetch(&state->packs, 1, __ATOMIC_RELAXED);
    return SL_OK;
}

/* Verifies consecutive packs of one earlier part, and that part's entry. */
static sl_rc verify_pack_sequence(struct reverify_state *state, struct sl_part_pack_range run,
                                  struct sl_err *err)
{
    struct sl_journal_entry e = { 0 };
    bool found = false;
    uint64_t packs[PACKS_PER_CALL];

    SL_TRY(sl_journal_find_part_by_hash(state->journal, run.entry, &e, &found, err));
    state->verified &= found && e.trust == SL_TRUST_YES
                           ? sl_verifier_verify_entry_at_keepers(state->verifier, &e)
                           : 0;
    for (uint32_t done = 0, count = 0; done < run.pack_count && state->verified != 0;
         done += count) {
        uint64_t before = state->packs;
        for (count = 0; count < PACKS_PER_CALL && done + count < run.pack_count; count++)
            packs[count] = run.first_pack + done + count;
        SL_TRY(sl_verifier_check_packs(state->verifier, e.session, packs, count,
                                       intersect_verified_keepers, state, err));
        if (state->packs != before + count)
            state->verified = 0;
    }
    return SL_OK;
}

static sl_rc count_reused_packs(const struct sl_journal *j, const struct sl_roll *roll,
                                uint64_t *ret, struct sl_err *err)
{
    for (size_t i = 0; i < roll->part_count; i++) {
        struct sl_part_fields fields;
        const struct sl_journal_entry part = sl_journal_roll_part(j, roll, i);
        SL_TRY(sl_journal_part_fields(j, &part, &fields, err));
        for (size_t n = 0; n < fields.earlier_count; n++)
            *ret += sl_journal_part_reference_at(j, &fields, n).pack_count;
    }
    return SL_OK;
}

static sl_rc verify_reused_packs(const struct sl_reuse_args *args, struct sl_journal *j,
                                 const struct sl_roll *roll, uint32_t *verified, struct sl_err *err)
{
    const struct sl_audit_args audit_args = { .os = args->os,
                                              .reporter = args->reporter,
                                              .home = args->home,
                                              .vault = args->vault,
                                              .journal = j,
                                              .one_thread = args->one_thread,
                                              .low_memory = args->low_memory };
    /* This is declared after `audit_args`, which it borrows, so that it is freed first. */
    SL_AUTO_FREE(verifier) *verifier = NULL;
    struct reverify_state state = { .journal = j, .verified = UINT32_MAX };
    uint64_t packs = 0;

    SL_TRY(count_reused_packs(j, roll, &packs, err));
    SL_TRY(sl_verifier_new(&audit_args, "check", packs, &verifier, err));
    state.verifier = verifier;
    for (size_t i = 0; i < roll->part_count; i++) {
        struct sl_part_fields fields;
        const struct sl_journal_entry part = sl_journal_roll_part(j, roll, i);
        SL_TRY(sl_journal_part_fields(j, &part, &fields, err));
        for (size_t n = 0; n < fields.earlier_count && state.verified != 0; n++)
            SL_TRY(verify_pack_sequence(&state, sl_journal_part_reference_at(j, &fields, n), err));
    }
    SL_TRY(sl_journal_io_status(j, err));
    *verified = state.verified;
    return SL_OK;
}

sl_rc sl_reuse_reverify_packs_reused_by_roll(const struct sl_reuse_args *args,
                                             const uint8_t last_part[SL_SHA256_BYTES],
                                             uint64_t parts, uint32_t *verified_keepers,
                                             struct sl_err *err)
{
    const struct sl_reporter quiet = { .ctx = args->reporter->ctx,
                                       .is_cancelled = args->reporter->is_cancelled };
    SL_AUTO_FREE(journal) *j = NULL;

    *verified_keepers = 0;
    SL_TRY(sl_journal_load_with_home(args->home, args->vault, false, SL_TIMEOUT_SKIP_SLOW, &quiet,
                                     &j, err));
    for (size_t i = 0; i < sl_journal_trusted_roll_count(j); i++) {
        const struct sl_roll r = sl_journal_roll_at(j, i);
        if (r.part_count >= parts && (sl_id_equal(&r.id, &args->roll) ||
                                      memcmp(r.last_part_hash, last_part, SL_SHA256_BYTES) == 0))
            return verify_reused_packs(args, j, &r, verified_keepers, err);
    }
    return sl_journal_io_status(j, err);
}
