/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads a roll back from the disks, and compares it with what was sent: after a guided offload's
 * unplugging (PAGE-3, PAGE-6), and when any other offload resumes (SAFE-35). A kit can decrypt
 * nothing, so each object's name and XXH128 are recorded when it is sent. They go into the ledger,
 * where they outlive a crash, and can be looked up but not listed. A successful read-back is never
 * saved: each run reads everything again (PAGE-11).
 */
#include <stdlib.h>
#include <string.h>

#include "base/aligned_memory.h"
#include "base/message.h"
#include "card/digests.h"
#include "offload/counterfeit.h"
#include "offload/internal.h"
#include "update/roll_parts.h"

#define READERS       4u /* number of reader threads, each with a buffer for one shard */
#define READERS_LOW   2u
#define SCRATCH_BYTES (64u << 10)

struct checksum {
    struct sl_id keeper, id;
};

struct object_ref { /* one object at one keeper */
    const struct sl_name_key *name_key;
    const struct sl_keeper_info *keeper;
    enum sl_object_kind kind;
    uint64_t number;
    bool is_from_earlier_release; /* only the packing lists have its session's checksums */
};

static struct sl_object derive_object_name(const struct object_ref *object, uint32_t attempt)
{
    struct sl_object name;

    sl_object_derive_name(object->name_key, object->kind, &object->keeper->id, object->number,
                          object->kind == SL_OBJECT_SHARD ? object->keeper->shard : 0, attempt,
                          &name);
    return name;
}

static struct checksum make_checksum(const struct sl_id *keeper, const uint8_t name[SL_NAME_BYTES],
                                     const uint8_t xxh128[SL_CONTENT_XXH128_BYTES])
{
    const struct sl_view both[] = { { name, SL_NAME_BYTES }, { xxh128, SL_CONTENT_XXH128_BYTES } };
    struct checksum c = { .keeper = *keeper };
    uint8_t id[SL_SHA256_BYTES];

    sl_sha256_of_pieces(both, 2, id);
    memcpy(c.id.bytes, id, sizeof c.id.bytes);
    return c;
}

/* An object has several possible names, one for each upload attempt. The checksum always covers the
 * first name, so it does not depend on which was used. */
static struct checksum make_object_checksum(const struct object_ref *object,
                                            const uint8_t xxh128[SL_CONTENT_XXH128_BYTES])
{
    return make_checksum(&object->keeper->id, derive_object_name(object, 0).name, xxh128);
}

enum session_mark {
    HAS_CHECKSUMS,     /* all objects of the session have checksums */
    HAS_UNREAD_SHARDS, /* it was guided, so it did not read its shards */
};

/* Returns a special checksum, for no keeper, which records a fact about a session. */
static struct checksum make_session_mark(const struct sl_name_key *name_key, enum session_mark fact)
{
    struct checksum mark = { 0 };
    struct sl_object name;

    sl_object_derive_name(name_key, SL_OBJECT_ENTRY, &mark.keeper, fact, 0, 0, &name);
    memcpy(mark.id.bytes, name.name, sizeof mark.id.bytes);
    return mark;
}

/* Returns a special checksum which records that a read-back found this keeper's copy damaged. */
static struct checksum make_damage_mark(const struct offload *o, size_t slot)
{
    return (struct checksum){ o->slots[slot].info->id, o->state.roll };
}

/* ---- recording the checksums of uploaded objects for the read-back ---- */

static sl_rc queue_checksum_for_ledger(struct offload *o, const struct checksum *c,
                                       struct sl_err *err)
{
    sl_mutex_lock(o->mutex);
    const sl_rc rc =
        sl_buf_put(&o->checksums, (struct sl_view){ (const uint8_t *)c, sizeof *c }, err);
    sl_mutex_unlock(o->mutex);
    return rc;
}

sl_rc sl_unplug_queue_object_checksum(struct offload *o, size_t column, enum sl_object_kind kind,
                                      uint64_t number,
                                      const uint8_t xxh128[SL_CONTENT_XXH128_BYTES],
                                      struct sl_err *err)
{
    const struct sl_keeper_info *keeper =
        column < o->slot_count ? o->slots[column].info : o->absent.disks[column - o->slot_count];
    const struct object_ref object = { &o->session->name_key, keeper, kind, number, false };
    const struct checksum c = make_object_checksum(&object, xxh128);
    return queue_checksum_for_ledger(o, &c, err);
}

sl_rc sl_unplug_mark_session_checksummed(struct offload *o, struct sl_err *err)
{
    const struct checksum checksums = make_session_mark(&o->session->name_key, HAS_CHECKSUMS),
                          unread = make_session_mark(&o->session->name_key, HAS_UNREAD_SHARDS);

    SL_TRY(queue_checksum_for_ledger(o, &checksums, err));
    return o->unplug != NULL ? queue_checksum_for_ledger(o, &unread, err) : SL_OK;
}

sl_rc sl_unplug_save_checksums_to_ledger(struct offload *o, struct sl_err *err)
{
    sl_mutex_lock(o->mutex);
    SL_AUTO_CLEAR(buf) unsaved = o->checksums;
    o->checksums = sl_buf_upto(SIZE_MAX / 2);
    sl_mutex_unlock(o->mutex);

    const struct checksum *all = (const struct checksum *)unsaved.at;
    const size_t count = unsaved.len / sizeof *all;
    if (count == 0)
        return SL_OK;
    struct sl_ledger_fact *facts = calloc(count, sizeof *facts);
    SL_TRY(sl_check_alloc(facts, err));
    for (size_t i = 0; i < count; i++)
        facts[i] = (struct sl_ledger_fact){ SL_COPY_ACCEPTED, &all[i].keeper, SL_SUBJECT_OBJECT,
                                            all[i].id.bytes };
    const sl_rc rc = sl_ledger_record(o->ledger, facts, count, err);
    free(facts);
    SL_TRY(rc);
    return sl_ledger_refresh(o->ledger, &o->state.ledger_to, err);
}

static bool is_checksum_recorded(const struct offload *o, const struct checksum *c)
{
    enum sl_copy_state state = SL_COPY_UNREACHABLE;

    return sl_ledger_find_state(o->ledger, SL_STATE_BIT(SL_COPY_ACCEPTED), &c->keeper,
                                SL_SUBJECT_OBJECT, c->id.bytes, &state, NULL) &&
           state == SL_COPY_ACCEPTED;
}

/* Returns whether any session that finished a part has this mark, or lacks it. */
static bool has_session_where(const struct offload *o, enum session_mark fact, bool marked)
{
    bool found = false;

    for (size_t i = 0; i < sl_state_session_count(&o->state) && !found; i++) {
        struct sl_name_key name_key = { NULL };
        uint64_t packs = 0, entries = 0;
        if (sl_state_get_session(&o->state, i, &name_key, &packs, &entries, NULL) != SL_OK)
            return true;
        const struct checksum mark = make_session_mark(&name_key, fact);
        sl_secret_free(name_key.bytes);
        found = entries > 0 && is_checksum_recorded(o, &mark) == marked;
    }
    return found;
}

/* A roll of proxy clips has no verdict, and its state does not list the sessions of all its
 * parts. Where no read is a proof (SAFE-25), it reads only what a guided run left unread. */
bool sl_unplug_is_read_on_resume(const struct offload *o, size_t slot)
{
    return o->unplug == NULL && o->args->proxy_run == NULL &&
           !sl_keeper_is_server_url(o->slots[slot].info->url) &&
           (!o->os->cannot_bypass_cache || has_session_where(o, HAS_UNREAD_SHARDS, true));
}

bool sl_unplug_are_checksums_missing(const struct offload *o)
{
    if (o->unplug != NULL)
        return o->state.reused_bytes > 0 || has_session_where(o, HAS_CHECKSUMS, false);
    for (size_t i = 0; i < o->slot_count; i++)
        if (sl_unplug_is_read_on_resume(o, i))
            return has_session_where(o, HAS_CHECKSUMS, false);
    return false;
}

static sl_rc queue_listed_checksums(struct offload *o, const struct sl_packing_list *list,
                                    struct sl_err *err)
{
    for (size_t i = 0; i < (size_t)list->pack_count * list->keeper_count; i++) {
        const struct checksum c = make_checksum(&list->keepers[i % list->keeper_count],
                                                list->shards[i].name, list->shards[i].xxh128);
        SL_TRY(queue_checksum_for_ledger(o, &c, err));
    }
    return SL_OK;
}

sl_rc sl_unplug_take_checksums_from_packing_lists(struct offload *o, struct sl_err *err)
{
    SL_AUTO_FREE(packing_lists) *lists = NULL;
    SL_AUTO_CLEAR(roll_parts) parts = { 0 };
    struct sl_packing_list list;

    SL_TRY(sl_packing_lists_open(o->args->home, o->args->vault, false, &lists, err));
    const struct sl_id folder = sl_packing_lists_folder_of(lists, &o->state.roll);
    SL_TRY(sl_roll_parts_read(lists, &folder, &(struct sl_roll_parts){ 0 }, &parts, err));
    if (parts.count < o->state.total_parts)
        return sl_fail(err, SL_E_MISSING, _("a packing list is missing"));
    for (size_t i = 0; i < parts.count; i++) {
        SL_TRY(sl_roll_parts_load_list(lists, &parts.at[i], &list, err));
        SL_TRY(queue_listed_checksums(o, &list, err));
    }
    return sl_unplug_save_checksums_to_ledger(o, err);
}

bool sl_unplug_was_copy_damaged(const struct offload *o, size_t slot)
{
    const struct checksum mark = make_damage_mark(o, slot);

    return is_checksum_recorded(o, &mark);
}

/* ---- reading the roll back from the keepers, and comparing checksums ---- */

void sl_unplug_report_progress(struct offload *o, uint64_t added_bytes)
{
    /* The mutex guards the counter, and also ensures that only one thread reports at a time. */
    sl_mutex_lock(o->mutex);
    o->read_back.done_bytes += added_bytes;
    const uint64_t done = o->read_back.done_bytes, all = o->read_back.all_bytes;
    const struct sl_progress p = { .task = "read-back",
                                   .roll = o->args->roll,
                                   .done_bytes = done < all ? done : all,
                                   .all_bytes = all,
                                   .last_done_bytes = o->read_back.card_done_bytes,
                                   .last_all_bytes = o->read_back.card_all_bytes };
    if (o->args->reporter->progress != NULL)
        o->args->reporter->progress(o->args->reporter->ctx, &p);
    sl_mutex_unlock(o->mutex);
}

struct keeper_reader {
    struct offload *o;
    size_t slot;
    struct sl_keeper *keeper;
    uint8_t *buffer;      /* for one shard, and SCRATCH_BYTES after it */
    bool only_entries;    /* it reads no shard, and reports no progress */
    bool read_from_cache; /* at least one read did not bypass the cache */
};

static bool reopen_keeper(struct keeper_reader *r)
{
    const struct offload *o = r->o;

    sl_keeper_free(SL_TAKE(r->keeper));
    return sl_vault_open_keeper(o->os, o->args->vault, o->slots[r->slot].queue.keeper_index, false,
                                &r->keeper, NULL) == SL_OK &&
           r->keeper->duplicate_path[0] == '\0';
}

/* Without unplugging, only a read past the cache counts. This run's writes may still overwrite the
 * object, so it is sampled as if this run had written it (SAFE-34). */
static enum sl_copy_state
prove_without_unplugging(struct keeper_reader *r, const struct sl_object *name, enum sl_proof proof)
{
    const struct sl_view bytes = { r->buffer, sl_object_bytes(name->kind) };
    const struct sl_aligned_memory scratch = { r->buffer + SL_SHARD_BYTES, SCRATCH_BYTES };

    /* Where direct reads are impossible, a verification drops the cache. */
    if (!sl_proof_is_sufficient(proof) &&
        sl_keeper_verify(r->keeper, name, &bytes, 1, scratch, &proof, NULL) != SL_OK)
        return SL_COPY_MISSING;
    r->read_from_cache |= !sl_proof_is_sufficient(proof);
    sl_samples_add_written(r->o->args->vault, r->o->slots[r->slot].queue.keeper_index, name, &bytes,
                           1);
    return SL_COPY_VERIFIED;
}

/* A packing list has a shard under its actual name, and has no checksum of an entry. */
static bool is_as_sent(const struct keeper_reader *r, const struct object_ref *object,
                       const struct sl_object *name, const uint8_t *xxh128)
{
    static const char AGE[] = "age-encryption.org/v1\n";

    if (object->is_from_earlier_release && object->kind == SL_OBJECT_ENTRY)
        return memcmp(r->buffer, AGE, sizeof AGE - 1) == 0;
    const struct checksum c = object->is_from_earlier_release
                                  ? make_checksum(&object->keeper->id, name->name, xxh128)
                                  : make_object_checksum(object, xxh128);
    return is_checksum_recorded(r->o, &c);
}

static enum sl_copy_state read_back_object(struct keeper_reader *r, const struct object_ref *object)
{
    const struct sl_view bytes = { r->buffer, sl_object_bytes(object->kind) };
    enum sl_copy_state state = SL_COPY_MISSING;

    for (uint32_t attempt = 0; attempt < SL_ATTEMPTS_MAX; attempt++) {
        const struct sl_object name = derive_object_name(object, attempt);
        enum sl_proof proof = SL_PROOF_NONE;
        uint8_t xxh128[SL_CONTENT_XXH128_BYTES];
        if (sl_keeper_get_uncached_if_possible(r->keeper, &name, r->buffer, &proof, NULL) != SL_OK)
            continue;
        if (sl_digest_xxh128_of_pieces(&bytes, 1, xxh128, NULL) != SL_OK)
            return SL_COPY_UNREACHABLE;
        if (is_as_sent(r, object, &name, xxh128))
            return r->o->unplug != NULL ? SL_COPY_VERIFIED
                                        : prove_without_unplugging(r, &name, proof);
        state = SL_COPY_ALTERED;
    }
    return state;
}

static bool is_object_in_spool(const struct offload *o, const struct object_ref *object)
{
    SL_AUTO_FREE(spool) *spool = NULL;
    bool found = false;

    if (sl_spool_open(o->args->home, o->args->vault, &spool, NULL) != SL_OK)
        return false;
    for (uint32_t attempt = 0; attempt < SL_ATTEMPTS_MAX && !found; attempt++) {
        const struct sl_object name = derive_object_name(object, attempt);
        found = sl_spool_has(spool, &object->keeper->id, false, &name);
    }
    return found;
}

/* If the object is not found, the keeper is reopened and asked again, so that an unplugged disk is
 * not mistaken for missing data. */
static enum sl_copy_state verify_object_retry_if_missing(struct keeper_reader *r,
                                                         const struct object_ref *object)
{
    if (sl_reporter_check_cancelled(r->o->args->reporter, NULL) != SL_OK)
        return SL_COPY_UNREACHABLE;
    /* An ordinary offload verifies a spooled object when it sends it. The spool is asked first,
     * because the object may be leaving it. */
    enum sl_copy_state state = r->o->unplug == NULL && is_object_in_spool(r->o, object)
                                   ? SL_COPY_VERIFIED
                                   : read_back_object(r, object);
    if (state == SL_COPY_MISSING)
        state = reopen_keeper(r) ? read_back_object(r, object) : SL_COPY_UNREACHABLE;
    if (!r->only_entries)
        sl_unplug_report_progress(r->o, sl_object_bytes(object->kind));
    return state;
}

/* Verifies the shards of the session's finished parts, and its entries up to the last of these
 * parts. */
static enum sl_copy_state verify_session_objects(struct keeper_reader *r, size_t session)
{
    struct sl_name_key name_key = { NULL };
    struct object_ref object = { .name_key = &name_key, .keeper = r->o->slots[r->slot].info };
    enum sl_copy_state state = SL_COPY_VERIFIED;
    uint64_t packs = 0, entries = 0;

    if (sl_state_get_session(&r->o->state, session, &name_key, &packs, &entries, NULL) != SL_OK)
        return SL_COPY_UNREACHABLE;
    const struct checksum mark = make_session_mark(&name_key, HAS_CHECKSUMS);
    object.is_from_earlier_release =
        r->o->has_listed_checksums && !is_checksum_recorded(r->o, &mark);
    object.kind = SL_OBJECT_ENTRY;
    for (object.number = 0; object.number < entries && state == SL_COPY_VERIFIED; object.number++)
        state = verify_object_retry_if_missing(r, &object);
    object.kind = SL_OBJECT_SHARD;
    packs = r->only_entries ? 0 : packs;
    for (object.number = 0; object.number < packs && state == SL_COPY_VERIFIED; object.number++)
        state = verify_object_retry_if_missing(r, &object);
    sl_secret_free(name_key.bytes);
    return state;
}

/* A guided offload has seen the disk unplugged. Any other must sync it, and bypass its cache. */
static enum sl_copy_state verify_roll_at_keeper(struct offload *o, size_t slot, bool only_entries)
{
    struct keeper_reader r = { .o = o,
                               .slot = slot,
                               .buffer = sl_aligned_alloc(SL_SHARD_BYTES + SCRATCH_BYTES),
                               .only_entries = only_entries };
    enum sl_copy_state state =
        r.buffer != NULL && reopen_keeper(&r) ? SL_COPY_VERIFIED : SL_COPY_UNREACHABLE;

    for (size_t i = 0; i < sl_state_session_count(&o->state) && state == SL_COPY_VERIFIED; i++)
        state = verify_session_objects(&r, i);
    if (state == SL_COPY_VERIFIED && o->unplug == NULL &&
        (r.read_from_cache || sl_keeper_sync_deferred(r.keeper, NULL) != SL_OK))
        state = SL_COPY_CACHED;
    sl_keeper_free(r.keeper);
    free(r.buffer);
    return state;
}

enum sl_copy_state sl_unplug_compare_entries(struct offload *o, size_t slot)
{
    return verify_roll_at_keeper(o, slot, true);
}

void sl_unplug_set_read_back_result(struct offload *o, size_t slot, enum sl_copy_state result)
{
    const struct checksum mark = make_damage_mark(o, slot);

    o->unplug->slots[slot].read_back = result;
    /* Without the mark, the next run merely finds the damage again. */
    if (sl_copy_is_lost(result))
        (void)queue_checksum_for_ledger(o, &mark, NULL);
}

struct read_back_job {
    struct offload *o;
    bool card;
    uint32_t slots;
    enum sl_copy_state results[SL_KEEPERS_MAX];
};

/* Task 0 is the card, which takes longest. */
static void run_read_back_task(void *ctx, size_t task)
{
    struct read_back_job *job = ctx;

    if (task == 0 && job->card)
        sl_unplug_verify_card(job->o);
    else if (task > 0 && (job->slots >> (task - 1) & 1) != 0)
        job->results[task - 1] = verify_roll_at_keeper(job->o, task - 1, false);
}

static void read_back_in_parallel(struct read_back_job *job)
{
    struct offload *o = job->o;
    const uint64_t bytes_each =
        o->state.total_packs * SL_SHARD_BYTES + o->state.total_parts * SL_STORED_ENTRY_BYTES;
    const size_t readers = o->args->one_thread ? 1 : o->args->low_memory ? READERS_LOW : READERS;

    o->read_back.done_bytes = 0;
    o->read_back.all_bytes = bytes_each * (unsigned)__builtin_popcount(job->slots) +
                             (job->card ? o->identity.totals.bytes : 0);
    sl_offload_expect_card_read_back(o, job->card);
    sl_unplug_report_progress(o, 0);
    sl_threads_parallel_for(o->slot_count + 1, readers, run_read_back_task, job);
}

void sl_unplug_read_back(struct offload *o, uint32_t slots)
{
    struct read_back_job job = { .o = o, .card = o->unplug->card == CARD_PULLED, .slots = slots };

    read_back_in_parallel(&job);
    for (size_t i = 0; i < o->slot_count; i++) {
        if ((slots >> i & 1) == 0)
            continue;
        /* SAFE-34: the roll may be whole at the cost of an earlier one. */
        if (job.results[i] != SL_COPY_UNREACHABLE &&
            sl_counterfeit_reread_samples(o, 1u << o->slots[i].queue.keeper_index,
                                          SL_SAMPLES_ALL) != 0)
            job.results[i] = sl_copy_worse_state(job.results[i], SL_COPY_UNREACHABLE);
        sl_unplug_set_read_back_result(o, i, job.results[i]);
    }
}

void sl_unplug_verify_earlier_runs(struct offload *o, uint32_t slots)
{
    struct read_back_job job = { .o = o, .slots = slots };
    /* PAGE-12. What an ordinary run could read only from a cache may never have been synced. */
    const bool was_guided = has_session_where(o, HAS_UNREAD_SHARDS, true);

    read_back_in_parallel(&job);
    o->stopped |=
        o->uploader != NULL && sl_reporter_check_cancelled(o->args->reporter, NULL) != SL_OK;
    for (size_t i = 0; i < o->slot_count; i++) {
        const uint32_t keeper_bit = 1u << o->slots[i].queue.keeper_index;
        if ((slots >> i & 1) == 0 || job.results[i] == SL_COPY_UNREACHABLE)
            continue;
        o->answered_slots |= 1u << i;
        if (job.results[i] == SL_COPY_VERIFIED && was_guided)
            o->state.read_from_cache &= ~keeper_bit;
        else if (job.results[i] == SL_COPY_CACHED)
            o->state.read_from_cache |= keeper_bit;
        else if (sl_copy_is_lost(job.results[i]))
            o->state.held_or_spooled &= ~keeper_bit;
    }
}
