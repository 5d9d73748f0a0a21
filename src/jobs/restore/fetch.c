/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Second stage of a restore: rebuilds a pack from any k of its shards (transfer/fetch.h), and
 * decrypts the range that this run needs into the buffer of a `struct pack_job`.
 */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/aligned_memory.h"
#include "base/io_error.h"
#include "base/message.h"
#include "journal/answered.h"
#include "restore/internal.h"
#include "restore/record_damage.h"
#include "transfer/fetch_salvage.h"
#include "transfer/fetch_spool.h"

struct pack_fetch {
    struct restore *r;
    const struct plan *plan;
    struct pack_job *pack_job;
    size_t pack_index;
    struct sl_pipeline *pipeline; /* NULL if the pack is fetched outside the pipeline */
    struct span wanted;
    bool consumes_shards; /* the shards' memory is released while they are decrypted */
    bool leaves_only;     /* only some leaves were fetched, not whole shards */
    /* Decryption failed despite valid tags, or the pack is disputed, so a shard may be forged. */
    bool suspects_forgery;
    struct sl_pack_ref pack;
    /* The encrypted pack, pieced together from damaged shards. If not NULL, it is used instead of
     * the shards. */
    const uint8_t *payload;
};

/* ---- decoding a pack from its shards, and decrypting it ---- */

static sl_rc read_payload_from_slices(void *ctx, uint64_t at, size_t len, uint8_t *scratch,
                                      struct sl_view *ret, struct sl_err *err)
{
    return sl_shard_slices_read_payload(ctx, at, len, scratch, ret, err);
}

sl_rc sl_restore_new_decryptor(const struct sl_restore_pack *p, sl_pack_payload_fn *payload,
                               void *ctx, struct sl_pack_decryptor **ret, struct sl_err *err)
{
    const struct sl_vault *v = p->vault;
    int locker = sl_vault_find_locker_by_id(v, &p->part->locker, p->part->epoch);
    struct sl_pack_header header = { .locker = p->part->locker,
                                     .epoch = p->part->epoch,
                                     .number = p->pack->number };
    struct sl_age_key key = { 0 };

    if (locker < 0 || v->locker_identities[locker] == NULL)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("locker-locked"),
                          _("this key folder does not have the key of that locker"));
    memcpy(header.production, v->production, sizeof header.production);
    memcpy(header.session, p->session->session, sizeof header.session);
    SL_TRY(sl_age_header_unwrap_key(p->pack->header, &v->locker_identities[locker], 1, &key, err));
    sl_rc rc = sl_pack_decryptor_new(p->session->need, &key, p->pack->nonce, &header, payload, ctx,
                                     ret, err);
    sl_secret_free(key.bytes);
    return rc;
}

sl_rc sl_restore_decryptor_for_shards(const struct sl_restore_pack *p, const uint8_t *shard_numbers,
                                      const uint8_t *const *from, struct sl_shard_slices *slices,
                                      struct sl_pack_decryptor **ret, struct sl_err *err)
{
    SL_TRY(sl_shard_slices_init(p->session->need, shard_numbers, from, slices, err));
    return sl_restore_new_decryptor(p, read_payload_from_slices, slices, ret, err);
}

/* Selects the k shards to decode: those that `chosen` indexes, or the first k fetched if it is
 * NULL. Partly fetched shards are always data shards, and keep their own positions. A data shard
 * that was not fetched is never read, so any valid pointer will do for it. */
static void select_shards_to_decode(const struct pack_fetch *fetch, const unsigned *chosen,
                                    uint8_t shard_numbers[SL_NEED_MAX],
                                    const uint8_t *from[SL_NEED_MAX])
{
    const struct sl_fetched_shards *fetched = &fetch->pack_job->fetched;

    if (fetch->payload != NULL) {
        for (unsigned i = 0; i < fetch->plan->need; i++) {
            shard_numbers[i] = (uint8_t)i;
            from[i] = fetch->payload + (size_t)i * SL_SLICE_BYTES;
        }
        return;
    }
    for (unsigned i = 0; i < fetch->plan->need; i++) {
        unsigned at = chosen != NULL ? chosen[i] : i < fetched->count ? i : 0;
        shard_numbers[i] = fetch->leaves_only ? (uint8_t)i : fetched->number[at];
        from[i] = fetched->object[at] + SL_SHARD_HEADER_BYTES;
    }
    for (unsigned i = 0; fetch->leaves_only && i < fetched->count; i++)
        from[fetched->number[i]] = fetched->object[i] + SL_SHARD_HEADER_BYTES;
}

/* Buffers are assigned in pack order. If any pack could take a free one, the pack that all later
 * ones wait for might get none, and the pipeline would deadlock. */
static sl_rc acquire_pack_buffer(struct restore *r, struct pack_job *pack_job,
                                 struct sl_pipeline *pipeline, struct sl_err *err)
{
    size_t at = pipeline != NULL ? pack_job->step % r->pack_buffer_count : 0;

    if (pipeline != NULL)
        SL_TRY(sl_restore_wait_for_earlier_packs(r, pack_job->step, r->pack_buffer_count, pipeline,
                                                 err));
    pack_job->content = r->pack_buffers + at * sl_pack_content_bytes(r->need_max);
    r->buffer_used[at] = true;
    return SL_OK;
}

static void release_shard_memory_range(void *ctx, size_t at, size_t bytes)
{
    const struct sl_fetched_shards *fetched = ctx;

    for (unsigned i = 0; i < fetched->count; i++)
        sl_aligned_release_pages(fetched->object[i] + SL_SHARD_HEADER_BYTES + at, bytes);
}

static sl_rc decrypt_from_shards(struct pack_fetch *fetch, const unsigned *chosen,
                                 struct sl_err *err)
{
    SL_AUTO_FREE(pack_decryptor) *decryptor = NULL;
    const struct sl_part *part = &fetch->plan->part;
    const struct sl_part_pack pack = sl_part_pack_at(part, fetch->pack_index);
    const struct sl_restore_pack p = { fetch->r->args->vault, &fetch->pack.session, part, &pack };
    const uint8_t *from[SL_NEED_MAX];
    uint8_t shard_numbers[SL_NEED_MAX];
    struct sl_shard_slices slices;

    select_shards_to_decode(fetch, chosen, shard_numbers, from);
    SL_TRY(sl_restore_decryptor_for_shards(&p, shard_numbers, from, &slices, &decryptor, err));
    if (fetch->consumes_shards)
        return sl_pack_decrypt_consuming(decryptor, fetch->pack_job->content,
                                         release_shard_memory_range, &fetch->pack_job->fetched,
                                         err);
    return sl_pack_decrypt_into(decryptor, fetch->wanted.from,
                                fetch->wanted.until - fetch->wanted.from,
                                fetch->pack_job->content + fetch->wanted.from, err);
}

/* ---- packs that do not decrypt although every tag is valid ---- */

static bool try_decrypt_with_shards(void *ctx, const struct sl_fetched_shards *fetched,
                                    const unsigned *chosen)
{
    (void)fetched;
    return decrypt_from_shards(ctx, chosen, NULL) == SL_OK;
}

/* Recomputes each fetched shard from the data that decrypted, and blames every keeper whose shard
 * differs. */
static void identify_forged_shards(struct pack_fetch *fetch, const unsigned *chosen)
{
    struct sl_fetched_shards *fetched = &fetch->pack_job->fetched;
    const uint8_t *from[SL_NEED_MAX];
    uint8_t shard_numbers[SL_NEED_MAX], *slice = malloc(SL_SLICE_BYTES);

    select_shards_to_decode(fetch, chosen, shard_numbers, from);
    for (unsigned i = 0; i < fetched->count && slice != NULL; i++) {
        struct sl_shard_result *result = &fetched->results[fetched->keeper_index[i]];
        if (sl_shard_rebuild_slice(fetch->plan->need, shard_numbers, from, fetched->number[i],
                                   slice, NULL) != SL_OK ||
            memcmp(slice, fetched->object[i] + SL_SHARD_HEADER_BYTES, SL_SLICE_BYTES) == 0)
            continue;
        fetch->pack_job->forged_mask |= 1u << fetched->keeper_index[i];
        struct sl_err cause = { 0 };
        (void)sl_fail_as(&cause, SL_E_BROKEN, SL_TAG("copy-forged"),
                         _("a keeper's shard is wrong: it is correctly authenticated, but does not "
                           "fit the other shards of its pack"));
        sl_keep_first_error(&result->first_error, &cause);
        sl_fetcher_demote_keeper(fetch->r->fetcher, fetched->keeper_index[i]);
    }
    free(slice);
}

/* Fetches all remaining shards of the pack, and searches for k that decrypt. */
static sl_rc find_shards_that_decrypt(struct pack_fetch *fetch, struct sl_err *err)
{
    unsigned chosen[SL_NEED_MAX];

    sl_fetcher_get_remaining_shards(fetch->r->fetcher, &fetch->pack, &fetch->pack_job->fetched);
    if (!sl_restore_find_valid_shards(&fetch->pack_job->fetched, fetch->plan->need,
                                      try_decrypt_with_shards, fetch, chosen))
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("cannot-rebuild"),
                          _("pack %" PRIu64
                            " of the footage is damaged: it cannot be decrypted from "
                            "any combination of its shards; run: safelight repair"),
                          fetch->pack.number);
    identify_forged_shards(fetch, chosen);
    return SL_OK;
}

/* ---- rebuilding a pack from valid leaves when too few shards are intact (SHARD-12) ---- */

/* A forged leaf has a valid tag. So if the payload does not decrypt, each keeper is left out in
 * turn. */
static sl_rc decrypt_from_valid_leaves(struct pack_fetch *fetch, uint8_t *payload, bool *decrypted,
                                       struct sl_err *err)
{
    const struct sl_fetched_shards *fetched = &fetch->pack_job->fetched;
    struct sl_pack_ref pack = fetch->pack;
    bool complete = false;

    SL_TRY(sl_fetch_salvage_pack(fetch->r->fetcher, &pack, fetched, payload, &complete, err));
    if (!complete)
        return SL_OK;
    *decrypted = decrypt_from_shards(fetch, NULL, NULL) == SL_OK;
    for (unsigned keeper_index = 0;
         keeper_index < fetch->r->args->vault->keeper_count && !*decrypted; keeper_index++) {
        pack.skip = fetch->pack.skip | 1u << keeper_index;
        SL_TRY(sl_fetch_salvage_pack(fetch->r->fetcher, &pack, fetched, payload, &complete, err));
        *decrypted = complete && decrypt_from_shards(fetch, NULL, NULL) == SL_OK;
    }
    return SL_OK;
}

/* As a last resort, pieces the pack together from the valid leaves of damaged shards. If that fails
 * too, `err` keeps the text of the earlier failure. */
static sl_rc salvage_damaged_pack(struct pack_fetch *fetch, struct sl_err *err)
{
    struct pack_job *pack_job = fetch->pack_job;
    const uint32_t damaged = sl_fetched_shards_damaged_keeper_mask(&pack_job->fetched);
    bool decrypted = false;

    if (fetch->r->args->whole_shards_only || damaged == 0 ||
        pack_job->fetched.count + (unsigned)__builtin_popcount(damaged) < fetch->plan->need)
        return SL_E_BROKEN;
    /* Only one pack is salvaged at a time, because that takes extra memory. */
    if (fetch->pipeline != NULL)
        SL_TRY(
            sl_restore_wait_for_earlier_packs(fetch->r, pack_job->step, 1, fetch->pipeline, err));
    uint8_t *payload = malloc((size_t)fetch->plan->need * SL_SLICE_BYTES);
    SL_TRY(sl_check_alloc(payload, err));
    fetch->payload = payload;
    fetch->consumes_shards = false;
    const sl_rc rc = decrypt_from_valid_leaves(fetch, payload, &decrypted, err);
    if (decrypted) {
        pack_job->salvaged_mask = damaged;
        identify_forged_shards(fetch, NULL);
    }
    fetch->payload = NULL;
    free(payload);
    return rc == SL_OK && !decrypted ? SL_E_BROKEN : rc;
}

void sl_restore_warn_if_salvaged(const struct restore *r)
{
    char keepers[SL_KEEPERS_MAX * (SL_ALIAS_MAX + 4) + 1] = "";

    if (r->salvaged_mask == 0)
        return;
    for (size_t i = 0, at = 0; i < r->args->vault->keeper_count; i++)
        if ((r->salvaged_mask >> i & 1) != 0)
            at += (size_t)snprintf(keepers + at, sizeof keepers - at, "%s'%s'", at > 0 ? ", " : "",
                                   r->args->vault->keepers[i].alias);
    sl_reporter_warn(r->args->reporter, SL_TAG("roll-salvaged", .roll = r->args->roll->name),
                     _("roll '%s' is damaged at %s: too few intact shards were found\n"
                       "  data was recovered from the damaged shards and verified, but safelight "
                       "repair cannot use them\n"
                       "  restore the whole roll now, and offload the restored folder again"),
                     r->args->roll->name, keepers);
}

/* ---- fetching only the needed leaves ---- */

/* Sets the bits of the leaves that hold this byte range of the encrypted pack. `ret` has one bit
 * mask for each data shard. */
static void mark_leaves_in_range(uint64_t at, uint64_t until, uint64_t ret[SL_NEED_MAX])
{
    while (at < until) {
        uint64_t in_slice = at % SL_SLICE_BYTES, leaf = in_slice / SL_LEAF_BYTES;
        ret[at / SL_SLICE_BYTES] |= UINT64_C(1) << leaf;
        at += sl_shard_leaf_bytes((unsigned)leaf) - in_slice % SL_LEAF_BYTES;
    }
}

/* Always includes the first encrypted chunk, whose header identifies the pack. Returns false if
 * whole shards are the better choice: most of the pack is needed, which the k fastest keepers
 * deliver sooner, or the leaves and their plaintext would not fit in memory. */
static bool select_needed_leaves(const struct pack_fetch *fetch, uint64_t ret[SL_NEED_MAX])
{
    uint64_t first = (fetch->wanted.from + SL_PACK_HEADER_BYTES) / SL_AGE_CHUNK_BYTES;
    uint64_t end = (fetch->wanted.until + SL_PACK_HEADER_BYTES - 1) / SL_AGE_CHUNK_BYTES + 1;
    uint64_t payload_bytes = fetch->plan->need * (uint64_t)SL_SLICE_BYTES;
    unsigned count = 0;

    end *= SL_AGE_ENCRYPTED_CHUNK_BYTES;
    mark_leaves_in_range(0, SL_AGE_ENCRYPTED_CHUNK_BYTES, ret);
    mark_leaves_in_range(first * SL_AGE_ENCRYPTED_CHUNK_BYTES,
                         end < payload_bytes ? end : payload_bytes, ret);
    for (unsigned i = 0; i < fetch->plan->need; i++)
        count += (unsigned)__builtin_popcountll(ret[i]);
    return count < fetch->plan->need * SL_LEAVES * (fetch->r->tight_memory ? 4 : 7) / 8;
}

/* Keeps a keeper's failure from the previous attempt, if the new attempt has no result from that
 * keeper. */
static void keep_earlier_failures(struct sl_fetched_shards *now,
                                  const struct sl_shard_result before[SL_KEEPERS_MAX])
{
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        if (before[i].finished && !sl_shard_result_is_valid(&before[i]) &&
            !now->results[i].finished)
            now->results[i] = before[i];
}

/* Fetches only the leaves of the wanted range, and sets *ret if they decrypt. Otherwise, as when a
 * data shard is unavailable or forged, the caller must fetch whole shards. */
static sl_rc load_needed_leaves(struct pack_fetch *fetch, bool *ret, struct sl_err *err)
{
    struct sl_fetched_shards *fetched = &fetch->pack_job->fetched;
    uint64_t leaves[SL_NEED_MAX] = { 0 };
    struct sl_err cause = { 0 };
    unsigned needed_slices = 0;

    if ((sl_restore_wants_whole_roll(fetch->r) && !fetch->r->manifests_only) ||
        !select_needed_leaves(fetch, leaves))
        return SL_OK;
    for (unsigned i = 0; i < fetch->plan->need; i++)
        needed_slices += leaves[i] != 0 ? 1 : 0;
    sl_rc rc = sl_fetcher_get_leaves(fetch->r->fetcher, &fetch->pack, leaves, fetched, err);
    fetch->leaves_only = true;
    if (rc == SL_OK && fetched->count == needed_slices) {
        rc = acquire_pack_buffer(fetch->r, fetch->pack_job, fetch->pipeline, err);
        *ret = rc == SL_OK && decrypt_from_shards(fetch, NULL, &cause) == SL_OK;
        fetch->suspects_forgery = cause.rc == SL_E_BROKEN;
    }
    fetch->leaves_only = false;
    sl_fetcher_release_shards(fetch->r->fetcher, fetched);
    return rc;
}

/* ---- fetching a whole pack ---- */

/* Returns whether a server refused its shard, and the shards that were not read may be enough. */
static bool is_pack_refused(const struct pack_fetch *fetch)
{
    const struct sl_fetched_shards *fetched = &fetch->pack_job->fetched;
    unsigned unread = 0;
    bool refused = false;

    for (size_t i = 0; i < fetch->r->args->vault->keeper_count; i++) {
        if (!fetched->results[i].finished || fetched->results[i].state != SL_COPY_UNREACHABLE)
            continue;
        unread++;
        refused |= sl_meaning_is_refusal(&fetched->results[i].first_error.meaning);
    }
    return refused && fetched->count + unread >= fetch->plan->need;
}

static bool is_pack_still_to_come(const struct pack_fetch *fetch)
{
    const struct sl_fetched_shards *fetched = &fetch->pack_job->fetched;

    for (size_t i = 0; i < fetch->r->args->vault->keeper_count; i++)
        if (fetched->results[i].finished && fetched->results[i].state == SL_COPY_ALTERED)
            return false;
    return fetch->r->args->is_awaited || sl_journal_is_only_from_parcels(fetch->r->args->journal);
}

static sl_rc decrypt_fetched_shards(struct pack_fetch *fetch, struct sl_err *err)
{
    unsigned count = fetch->pack_job->fetched.count;

    if (count < fetch->plan->need && is_pack_refused(fetch))
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("data-refused"),
                          _("a server refuses to return this data for now"));
    if (count < fetch->plan->need && is_pack_still_to_come(fetch))
        return sl_restore_fail_awaited(fetch->r, err);
    if (count < fetch->plan->need)
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("cannot-rebuild"),
            N_("pack %" PRIu64
               " of the footage cannot be restored: only %u shard is intact, but %u are needed",
               "pack %" PRIu64
               " of the footage cannot be restored: only %u shards are intact, but %u are needed",
               count),
            fetch->pack.number, count, fetch->plan->need);
    sl_rc rc = decrypt_from_shards(fetch, NULL, err);
    /* The shards were released during decryption, so they must be fetched again before another
     * combination is tried. */
    if (rc == SL_E_BROKEN && fetch->consumes_shards)
        fetch->suspects_forgery = true;
    else if (rc == SL_E_BROKEN)
        return find_shards_that_decrypt(fetch, err);
    /* The keeper with the forged shard may not have been asked this time, so fetch and compare all
     * shards. */
    if (rc == SL_OK && fetch->suspects_forgery) {
        sl_fetcher_get_remaining_shards(fetch->r->fetcher, &fetch->pack, &fetch->pack_job->fetched);
        identify_forged_shards(fetch, NULL);
    }
    return rc;
}

static sl_rc add_shards_from_spool(struct pack_fetch *fetch, struct sl_err *unread,
                                   struct sl_err *err)
{
    const struct sl_restore_args *args = fetch->r->args;
    struct pack_job *pack_job = fetch->pack_job;

    if (pack_job->fetched.count >= fetch->plan->need || args->home == NULL ||
        args->whole_shards_only)
        return SL_OK;
    SL_TRY(sl_fetch_shards_from_spool(args->home, args->vault, &fetch->pack, &pack_job->fetched,
                                      unread, err));
    pack_job->used_spool = pack_job->fetched.extra_count > 0;
    /* Shards from the spool cannot be released page by page; only the fetcher's own buffers can. */
    fetch->consumes_shards &= !pack_job->used_spool;
    return SL_OK;
}

static sl_rc load_whole_pack(struct pack_fetch *fetch, struct sl_err *err)
{
    struct pack_job *pack_job = fetch->pack_job;
    struct sl_shard_result before[SL_KEEPERS_MAX];

    memcpy(before, pack_job->fetched.results, sizeof before);
    /* Decrypt the whole pack, so that a forgery anywhere in these shards is noticed. */
    fetch->wanted = (struct span){ 0, sl_pack_content_bytes(fetch->plan->need) };
    fetch->consumes_shards = fetch->r->tight_memory && !fetch->suspects_forgery;
    sl_rc rc = sl_fetcher_get_shards(fetch->r->fetcher, &fetch->pack, &pack_job->fetched, err);
    keep_earlier_failures(&pack_job->fetched, before);
    if (rc == SL_OK)
        rc = acquire_pack_buffer(fetch->r, pack_job, fetch->pipeline, err);
    struct sl_err unread = { 0 };
    if (rc == SL_OK)
        rc = add_shards_from_spool(fetch, &unread, err);
    if (rc == SL_OK)
        rc = decrypt_fetched_shards(fetch, err);
    /* Do not salvage yet if decryption released the shards: the caller first fetches them again. */
    if (rc == SL_E_BROKEN &&
        !(fetch->consumes_shards && pack_job->fetched.count >= fetch->plan->need))
        rc = salvage_damaged_pack(fetch, err);
    if (rc == SL_E_BROKEN && sl_is_io_error(unread.rc))
        rc = sl_note(err, rc, _("the spool may have the missing data: %s"), unread.text);
    sl_fetcher_release_shards(fetch->r->fetcher, &pack_job->fetched);
    return rc;
}

sl_rc sl_restore_load_pack(struct restore *r, const struct plan_step *step,
                           struct pack_job *pack_job, struct sl_pipeline *pipeline,
                           struct sl_err *err)
{
    const struct plan *p = step->owner;
    struct pack_fetch fetch = { .r = r,
                                .plan = p,
                                .pack_job = pack_job,
                                .pack_index = step->pack_index,
                                .pipeline = pipeline,
                                .wanted = step->wanted,
                                .pack = sl_journal_make_pack_ref(
                                    &p->session,
                                    sl_part_pack_at(&p->part, step->pack_index).number) };
    bool done = false;

    fetch.pack.sequence = pipeline != NULL ? pack_job->step : r->finished_steps;

    pack_job->forged_mask = pack_job->salvaged_mask = 0;
    pack_job->used_spool = false;
    pack_job->fetched = (struct sl_fetched_shards){ 0 };
    if (r->tight_memory)
        sl_restore_wipe_pack_buffers(r);
    /* Only decryption shows which keeper lies about a disputed pack, so all shards are compared
     * with the data that decrypts. */
    fetch.suspects_forgery = sl_restore_is_pack_disputed(r->args->journal, &fetch.pack);
    sl_rc rc = fetch.suspects_forgery ? SL_OK : load_needed_leaves(&fetch, &done, err);
    if (rc == SL_OK && !done) {
        rc = load_whole_pack(&fetch, err);
        if (rc == SL_E_BROKEN && fetch.consumes_shards && fetch.suspects_forgery)
            rc = load_whole_pack(&fetch, err);
    }
    sl_restore_record_bad_shards(r->args->journal, &fetch.pack, &pack_job->fetched,
                                 pack_job->forged_mask, rc == SL_OK && fetch.suspects_forgery);
    return rc;
}

void sl_restore_add_pack_to_keeper_reports(struct restore *r, const struct pack_job *pack_job)
{
    r->salvaged_mask |= pack_job->salvaged_mask;
    r->used_spool |= pack_job->used_spool;
    for (size_t i = 0; i < r->args->vault->keeper_count; i++) {
        struct sl_keeper_report *k = &r->result->keepers[i];
        const struct sl_shard_result *result = &pack_job->fetched.results[i];
        if (!result->finished)
            continue;
        k->gave_shards += sl_copy_matches(result->state) ? 1 : 0;
        k->lied_shards +=
            result->state == SL_COPY_ALTERED || (pack_job->forged_mask >> i & 1) != 0 ? 1 : 0;
        k->unreachable |= result->state == SL_COPY_UNREACHABLE;
        /* A read error, such as a bad sector, counts as a missing shard and not as a lie. */
        k->missing_shards += result->unreadable ? 1 : 0;
        r->missing[i] +=
            result->state == SL_COPY_MISSING && !result->unfilled && !result->unreadable ? 1 : 0;
        /* An earlier error may be about a copy that a repair has replaced. */
        if (k->first_trouble[0] == '\0' || (k->lied_shards + k->lied_entries == 0 &&
                                            sl_meaning_is_refusal(&result->first_error.meaning)))
            SL_SET_FIRST_LINE(k->first_trouble, &result->first_error);
    }
}

/* ---- the pipeline's fetch stage ---- */

sl_rc sl_restore_fetch_stage(void *ctx, void *item, struct sl_pipeline *pipeline,
                             struct sl_err *err)
{
    struct restore *r = ctx;
    struct pack_job *pack_job = item;
    struct sl_err cause = { 0 };
    sl_rc rc = sl_reporter_check_cancelled(r->args->reporter, err);

    if (rc != SL_OK)
        return rc;
    rc = sl_restore_load_pack(r, &r->plan->steps[pack_job->step], pack_job, pipeline, &cause);
    /* A local error or a cancellation stops the restore. A keeper's failure affects only this
     * pack. */
    if (rc == SL_E_SYSTEM || rc == SL_E_CANCELLED)
        return sl_fail_from(err, rc, &cause);
    pack_job->failed = rc != SL_OK;
    if (pack_job->failed)
        pack_job->failure = cause;
    return sl_pipeline_push(pipeline, pack_job, err);
}
