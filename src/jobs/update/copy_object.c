/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Brings one shard or entry to the disk that is being updated: verifies what is there, or else
 * rebuilds, stores and verifies it. The erasure code needs no key (SHOOT-2).
 */
#include <fcntl.h>
#include <string.h>

#include "card/digests.h"
#include "format/field_writer.h"
#include "shard/shard.h"
#include "transfer/put.h"
#include "update/internal.h"

#define DAMAGED_FOLDER "damaged"
#define AGE_START      "age-encryption.org/v1\n"
#define COMPARED_BYTES 64u

static struct sl_aligned_memory get_scratch(const struct update_worker *w)
{
    return (struct sl_aligned_memory){ w->buffer + SL_SHARD_BYTES, SL_KEEPER_SCRATCH_BYTES };
}

static bool matches_checksum(const uint8_t *shard, const struct sl_listed_shard *listed)
{
    uint8_t xxh128[sizeof listed->xxh128];

    return sl_digest_xxh128_of_pieces(&(struct sl_view){ shard, SL_SHARD_BYTES }, 1, xxh128,
                                      NULL) == SL_OK &&
           memcmp(xxh128, listed->xxh128, sizeof xxh128) == 0;
}

/* ---- the target ---- */

/* Reads an object into w->buffer. */
static sl_rc read_target(const struct update *u, struct update_worker *w,
                         const struct sl_object *name, struct sl_err *err)
{
    struct sl_keeper *k = w->disks.at[u->target];
    const struct sl_view bytes = { w->buffer, sl_object_bytes(name->kind) };
    enum sl_proof proof = SL_PROOF_NONE;

    SL_TRY(sl_keeper_get_uncached_if_possible(k, name, w->buffer, &proof, err));
    if (u->is_read_back)
        return SL_OK;
    if (!sl_proof_is_sufficient(proof)) /* This can also drop a cache that no read bypasses. */
        SL_TRY(sl_keeper_verify(k, name, &bytes, 1, get_scratch(w), &proof, err));
    w->result.is_unverified |= !sl_proof_is_sufficient(proof);
    return SL_OK;
}

/* The records have only one name for each object, and nothing at a keeper is deleted (P3). So a
 * damaged file moves to a folder of its own. */
static sl_rc move_damaged_file(const struct update *u, struct update_worker *w,
                               const struct sl_object *name, struct sl_err *err)
{
    const struct sl_os *os = u->args->os;
    struct sl_keeper *k = w->disks.at[u->target];
    const int root = sl_keeper_folder_fd(k);
    char from[SL_OBJECT_TEXT], to[SL_ID_TEXT];
    struct sl_id random;

    sl_object_name_text(name, from);
    sl_random_bytes(random.bytes, sizeof random.bytes);
    sl_id_text(&random, to);
    sl_keeper_remove_leftovers(k);
    (void)os->mkdirat(os->self, root, DAMAGED_FOLDER, 0700);
    SL_AUTO_FD folder = { os, os->open(os->self, root, DAMAGED_FOLDER,
                                       O_RDONLY | O_DIRECTORY | O_NOFOLLOW, 0, 0) };
    if (folder.fd < 0 || os->renameat(os->self, root, from, folder.fd, to, true) != 0)
        return sl_fail_errno(err, _("cannot move the damaged file %s"), from);
    w->result.moved_damaged = true;
    return SL_OK;
}

static sl_rc store_verified_copy(const struct update *u, struct update_worker *w,
                                 const struct sl_object *name, const uint8_t *content,
                                 struct sl_err *err)
{
    const struct sl_view bytes = { content, sl_object_bytes(name->kind) };
    struct sl_put_args put = { .name = *name,
                               .pieces = &bytes,
                               .count = 1,
                               .scratch = get_scratch(w),
                               .is_new_shard = name->kind == SL_OBJECT_SHARD,
                               .defer_sync = true,
                               .skip_verify = u->reads_are_cached };
    enum sl_copy_state state = SL_COPY_UNKNOWN;

    const sl_rc rc =
        sl_put_sampled(u->args->vault, u->target, w->disks.at[u->target], &put, &state, err);
    /* A file that came back wrong must not pass the next spot check. */
    if (rc == SL_E_BROKEN)
        (void)move_damaged_file(u, w, name, NULL);
    SL_TRY(rc);
    w->result.bytes += bytes.len;
    w->result.is_unverified |= state != SL_COPY_VERIFIED;
    return SL_OK;
}

/* ---- shards ---- */

/* Rebuilds the target's shard in w->buffer. With k = 1, it is the source's shard with another
 * head. Returns false if fewer than k sources have an intact shard. */
static bool rebuild_shard(const struct update *u, struct update_worker *w, size_t pack)
{
    const struct sl_vault *v = u->args->vault;
    const struct sl_listed_shard *row = &u->list.shards[pack * u->list.keeper_count];
    const uint8_t *slices[SL_NEED_MAX];
    uint8_t numbers[SL_NEED_MAX];
    size_t found = 0;

    for (size_t i = 0, column = 0; i < v->keeper_count && found < v->need; i++) {
        if (((u->sources & w->disks.connected) >> i & 1) == 0 ||
            !sl_roll_parts_find_column(&u->list, &v->keepers[i].id, &column) ||
            (found > 0 && memchr(numbers, v->keepers[i].shard, found) != NULL))
            continue;
        const struct sl_object name = sl_spot_check_name(SL_OBJECT_SHARD, row[column].name);
        uint8_t *shard = w->buffer + (v->need == 1 ? 0 : (found + 1) * SL_SHARD_BYTES);
        if (sl_keeper_get(w->disks.at[i], &name, 0, SL_SHARD_BYTES, shard, NULL) != SL_OK ||
            !matches_checksum(shard, &row[column])) {
            w->result.bad_sources |= 1u << i;
            continue;
        }
        numbers[found] = v->keepers[i].shard;
        slices[found++] = shard + SL_SHARD_HEADER_BYTES;
    }
    if (found < v->need ||
        (v->need > 1 &&
         sl_shard_rebuild_slice(v->need, numbers, slices, v->keepers[u->target].shard,
                                w->buffer + SL_SHARD_HEADER_BYTES, NULL) != SL_OK))
        return false;
    memset(w->buffer, 0, SL_SHARD_HEADER_BYTES);
    memcpy(w->buffer, u->heads + pack * SL_PACKING_LIST_HEAD_BYTES, SL_PACKING_LIST_HEAD_BYTES);
    return matches_checksum(w->buffer, &row[u->column]);
}

sl_rc sl_update_copy_shard(const struct update *u, struct update_worker *w, size_t pack,
                           struct sl_err *err)
{
    const struct sl_listed_shard *listed = &u->list.shards[pack * u->list.keeper_count + u->column];
    const struct sl_object name = sl_spot_check_name(SL_OBJECT_SHARD, listed->name);
    const enum sl_presence presence = sl_spot_check_object(&w->disks, u->target, name);

    if (presence == SL_PRESENCE_WHOLE) {
        if (u->was_verified)
            return SL_OK;
        if (u->reads_are_cached && !u->is_read_back) {
            w->result.is_unverified = true;
            return SL_OK;
        }
        SL_TRY(read_target(u, w, &name, err));
        if (matches_checksum(w->buffer, listed))
            return SL_OK;
    }
    if (presence != SL_PRESENCE_MISSING)
        SL_TRY(move_damaged_file(u, w, &name, err));
    const bool has_head =
        u->heads != NULL &&
        !sl_view_is_all_zero((struct sl_view){ u->heads + pack * SL_PACKING_LIST_HEAD_BYTES,
                                               SL_PACKING_LIST_HEAD_BYTES });
    if (has_head && !u->is_read_back && rebuild_shard(u, w, pack))
        return store_verified_copy(u, w, &name, w->buffer, err);
    w->result.has_gaps = true;
    w->result.needs_member |= !has_head;
    return SL_OK;
}

/* ---- entries ---- */

/* A member's commands copy entries to a disk, encrypt them anew, and verify them. Such a copy is an
 * age file that has nothing in common with ours, whereas a damaged one has parts of ours, or
 * zeros. */
static bool is_copy_by_member(const uint8_t *stored, const uint8_t *ours)
{
    for (size_t at = 0; at < SL_STORED_ENTRY_BYTES; at += COMPARED_BYTES)
        if (memcmp(stored + at, ours + at, COMPARED_BYTES) == 0 ||
            sl_view_is_all_zero((struct sl_view){ stored + at, COMPARED_BYTES }))
            return false;
    return memcmp(stored, AGE_START, sizeof AGE_START - 1) == 0;
}

sl_rc sl_update_copy_entry(const struct update *u, struct update_worker *w,
                           const struct sl_supplement *supplement, struct sl_err *err)
{
    const struct sl_object name = sl_spot_check_name(SL_OBJECT_ENTRY, supplement->entry_name);
    const enum sl_presence presence = sl_spot_check_object(&w->disks, u->target, name);

    if (presence == SL_PRESENCE_WHOLE) {
        SL_TRY(read_target(u, w, &name, err));
        if (memcmp(w->buffer, supplement->entry, SL_STORED_ENTRY_BYTES) == 0 ||
            is_copy_by_member(w->buffer, supplement->entry))
            return SL_OK;
    }
    if (presence != SL_PRESENCE_MISSING)
        SL_TRY(move_damaged_file(u, w, &name, err));
    if (!sl_view_is_all_zero((struct sl_view){ supplement->entry, SL_STORED_ENTRY_BYTES }))
        return store_verified_copy(u, w, &name, supplement->entry, err);
    w->result.has_gaps = w->result.needs_member = true;
    return SL_OK;
}
