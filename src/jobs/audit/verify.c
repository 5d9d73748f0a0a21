/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verifies selected packs and entries as a check does, but without a roll or a verdict.
 */
#include "audit/verify.h"

#include <stdlib.h>

#include "audit/internal.h"
#include "base/message.h"

struct sl_verifier {
    struct audit audit;
    uint32_t verified_keepers;    /* atomic: keepers whose copy of the current entry is verified */
    sl_verifier_pack_fn *on_pack; /* called for each pack that was verified */
    void *ctx;
};

sl_rc sl_verifier_new(const struct sl_audit_args *args, const char *task, uint64_t packs_total,
                      struct sl_verifier **ret, struct sl_err *err)
{
    SL_AUTO_FREE(verifier) *verifier = calloc(1, sizeof *verifier);

    SL_TRY(sl_check_alloc(verifier, err));
    verifier->audit.args = args;
    verifier->audit.task = task;
    verifier->audit.packs_total = packs_total;
    SL_TRY(sl_audit_start(&verifier->audit, args, err));
    *ret = SL_TAKE(verifier);
    return SL_OK;
}

void sl_verifier_free(struct sl_verifier *verifier)
{
    if (verifier == NULL)
        return;
    sl_audit_finish(&verifier->audit);
    free(verifier);
}

static void mark_keeper_if_entry_verified(struct audit *audit, size_t i,
                                          const struct sl_journal_entry *e, size_t keeper_index,
                                          enum sl_copy_state state)
{
    /* The cast is valid because `audit` is the verifier's first member. */
    struct sl_verifier *verifier = (struct sl_verifier *)audit;

    (void)i;
    (void)e;
    if (state == SL_COPY_VERIFIED)
        (void)__atomic_or_fetch(&verifier->verified_keepers, 1u << keeper_index, __ATOMIC_RELAXED);
}

uint32_t sl_verifier_verify_entry_at_keepers(struct sl_verifier *verifier,
                                             const struct sl_journal_entry *e)
{
    SL_AUTO_CLEAR(table) entries = sl_table_new_numbers(verifier->audit.args->journal->pager);

    verifier->verified_keepers = 0;
    if (sl_table_add_number(&entries, e->index, NULL) != SL_OK)
        return 0;
    return sl_audit_verify_entry_copies(&verifier->audit, &entries, mark_keeper_if_entry_verified,
                                        NULL) == SL_OK
               ? verifier->verified_keepers
               : 0;
}

static sl_rc verify_pack_for_caller(struct audit *audit, struct audit_worker *worker,
                                    struct pack_check *check, struct sl_err *err)
{
    /* The cast is valid because `audit` is the verifier's first member. */
    struct sl_verifier *verifier = (struct sl_verifier *)audit;
    const uint8_t *slices[SL_NEED_MAX];
    struct sl_verified_pack pack = { .session = check->session,
                                     .pack = check->pack.number,
                                     .need = check->pack.session.need,
                                     .shard_numbers = check->fetched.number,
                                     .slices = slices };

    SL_TRY(sl_audit_verify_pack(audit, worker, check, err));
    if (check->too_few_shards)
        return SL_OK;
    for (unsigned i = 0; i < pack.need; i++)
        slices[i] = check->fetched.object[i] + SL_SHARD_HEADER_BYTES;
    for (size_t i = 0; i < audit->args->vault->keeper_count; i++)
        if (check->fetched.results[i].finished &&
            check->fetched.results[i].state == SL_COPY_VERIFIED)
            pack.verified |= 1u << i;
    return verifier->on_pack(verifier->ctx, &pack, err);
}

static sl_rc make_pack_runs(size_t session, const uint64_t *packs, size_t count,
                            struct sl_pack_runs *ret, struct sl_err *err)
{

    for (size_t i = 0; i < count; i++)
        SL_TRY(sl_table_add(&ret->at, &(struct sl_pack_run){ session, packs[i], 1 }, err));
    ret->packs = count;
    return SL_OK;
}

sl_rc sl_verifier_check_packs(struct sl_verifier *verifier, size_t session, const uint64_t *packs,
                              size_t count, sl_verifier_pack_fn *on_pack, void *ctx,
                              struct sl_err *err)
{
    sl_pack_runs_clear(&verifier->audit.packs);
    verifier->audit.packs = sl_pack_runs_new(verifier->audit.args->journal);
    SL_TRY(make_pack_runs(session, packs, count, &verifier->audit.packs, err));
    verifier->audit.process_pack = verify_pack_for_caller;
    verifier->on_pack = on_pack;
    verifier->ctx = ctx;
    return sl_audit_run_workers_on_packs(&verifier->audit, err);
}

unsigned sl_verifier_count_disks(const struct sl_verifier *verifier, uint32_t keepers)
{
    const struct audit *audit = &verifier->audit;
    struct sl_domain_keeper domain_keepers[SL_KEEPERS_MAX];
    struct sl_domain_counts counts;
    unsigned count = 0;

    for (size_t i = 0; i < audit->args->vault->keeper_count; i++)
        if ((keepers >> i & 1) != 0)
            domain_keepers[count++] =
                (struct sl_domain_keeper){ &audit->args->vault->keepers[i], &audit->locations[i] };
    return sl_domain_count_independent(domain_keepers, count, &counts);
}
