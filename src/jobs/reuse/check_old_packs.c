/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks the old packs that may hold a card's files, part by part. Verifies each keeper's shards
 * and its copy of the part's entry, decodes and decrypts k shards, and compares the content with
 * the card by hash. Then selects the files that one common set of keepers holds.
 */
#include <stdlib.h>
#include <string.h>

#include "audit/verify.h"
#include "base/message.h"
#include "pack/pack.h"
#include "restore/restore.h"
#include "reuse/internal.h"

/* This is an upper bound on the memory that the calling offload holds for the card's clips, names
 * and checksum manifests. */
#define OFFLOAD_BYTES (12u << 20)

/* ---- comparing one old pack with the card's files ---- */

/* The state for checking one part of an earlier roll. */
struct part_check {
    struct reuse_search *search;
    /* indexes of this part's elements in search->ranges, sorted by pack and offset */
    const uint32_t *indexes;
    size_t count;
    uint32_t entry_verified; /* keepers whose copy of the part's entry is verified */
    struct sl_journal_session session;
    struct sl_part part;
};

static sl_rc add_plaintext_to_sha256(void *ctx, uint64_t offset, struct sl_view plain,
                                     struct sl_err *err)
{
    (void)offset;
    (void)err;
    sl_sha256_update(ctx, plain);
    return SL_OK;
}

static sl_rc create_pack_decryptor(const struct part_check *check, const struct sl_verified_pack *p,
                                   struct sl_shard_slices *slices, struct sl_pack_decryptor **ret,
                                   struct sl_err *err)
{
    struct sl_restore_pack pack = { .vault = check->search->args->vault,
                                    .session = &check->session.summary,
                                    .part = &check->part };
    const size_t index = sl_part_find_pack(&check->part, p->pack);

    /* MANIFEST-21: the part that an extent refers to must list the pack as its own. */
    if (index == check->part.pack_count)
        return sl_fail(err, SL_E_BROKEN,
                       _("the roll's file list is invalid: it refers to a pack that does not match "
                         "its description"));
    const struct sl_part_pack found = sl_part_pack_at(&check->part, index);
    pack.pack = &found;
    return sl_restore_decryptor_for_shards(&pack, p->shard_numbers, p->slices, slices, ret, err);
}

/* Returns the position in check->indexes of the first range in this pack or a later one, or
 * check->count if there is none. */
static size_t first_range_in_pack(const struct part_check *check, uint64_t pack)
{
    size_t from = 0, to = check->count;

    while (from < to) {
        size_t middle = from + (to - from) / 2;
        if (check->search->ranges[check->indexes[middle]].extent.pack < pack)
            from = middle + 1;
        else
            to = middle;
    }
    return from;
}

/* If a pack cannot be decrypted or holds other data, its ranges stay unverified, and their files
 * are sent again. */
static sl_rc mark_ranges_matching_card_hash(void *ctx, const struct sl_verified_pack *p,
                                            struct sl_err *err)
{
    const struct part_check *check = ctx;
    SL_AUTO_FREE(pack_decryptor) *decryptor = NULL;
    SL_AUTO_FREE(sha256) *hash = NULL;
    struct sl_shard_slices slices;

    SL_TRY(sl_sha256_new(&hash, err));
    if (create_pack_decryptor(check, p, &slices, &decryptor, NULL) != SL_OK)
        return SL_OK;
    for (size_t i = first_range_in_pack(check, p->pack); i < check->count; i++) {
        struct expected_range *range = &check->search->ranges[check->indexes[i]];
        uint8_t actual[SL_SHA256_BYTES];
        if (range->extent.pack != p->pack)
            break;
        sl_sha256_restart(hash);
        if (sl_pack_decrypt_range(decryptor, range->extent.offset, range->extent.bytes,
                                  add_plaintext_to_sha256, hash, NULL) != SL_OK)
            continue;
        sl_sha256_get_digest(hash, actual);
        if (memcmp(actual, range->sha256, sizeof actual) == 0)
            range->verified = p->verified & check->entry_verified;
    }
    return SL_OK;
}

/* ---- verifying the entry and packs of one earlier part ---- */

static sl_rc verify_part_packs(struct part_check *check, struct sl_verifier *verifier,
                               struct sl_err *err)
{
    uint64_t packs[SL_PART_PACKS_MAX + 1];
    size_t count = 0;

    for (size_t i = 0; i < check->count; i++) {
        uint64_t pack = check->search->ranges[check->indexes[i]].extent.pack;
        if (count > 0 && packs[count - 1] == pack)
            continue;
        /* No valid part has this many packs (PART-5), so nothing in it is reused. */
        if (count == sizeof packs / sizeof *packs)
            return SL_OK;
        packs[count++] = pack;
    }
    return sl_verifier_check_packs(verifier, check->session.index, packs, count,
                                   mark_ranges_matching_card_hash, check, err);
}

static bool part_belongs_to_locker(const struct sl_part *part, const struct sl_locker_info *locker)
{
    return sl_id_equal(&part->locker, &locker->id) && part->epoch == locker->epoch;
}

static sl_rc verify_part(struct part_check *check, struct sl_verifier *verifier, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct reuse_search *search = check->search;
    uint32_t part = search->ranges[check->indexes[0]].extent.part;
    struct sl_journal_entry e = { 0 };
    bool found = false;

    SL_TRY(sl_journal_find_part_by_hash(search->journal, search->parts[part], &e, &found, err));
    if (!found || e.trust != SL_TRUST_YES)
        return SL_OK;
    sl_rc rc = sl_journal_decrypt_part(search->journal, &e, &body, NULL);
    check->session = sl_journal_session_at(search->journal, e.session);
    SL_TRY(sl_journal_io_status(search->journal, err));
    unsigned need = check->session.summary.need;
    /* The verdict assumes that the production's k keepers are enough to restore, so packs that need
     * more cannot be reused. */
    if (rc != SL_OK || sl_part_read(sl_buf_view(&body), need, &check->part, NULL) != SL_OK ||
        !part_belongs_to_locker(&check->part,
                                &search->args->vault->lockers[search->args->locker]) ||
        need > search->args->vault->need)
        return SL_OK;
    check->entry_verified = sl_verifier_verify_entry_at_keepers(verifier, &e);
    return verify_part_packs(check, verifier, err);
}

/* ---- selecting the files to reuse ---- */

/* Returns the keepers at which every range of the file is verified. */
static uint32_t keepers_holding_file(const struct reuse_search *search,
                                     const struct sl_reuse_file *file)
{
    uint32_t keepers = ~search->args->unverified;

    for (size_t i = 0; i < file->count; i++)
        keepers &= search->ranges[file->first + i].verified;
    return keepers;
}

/* A keeper counts for a roll only if it has all of it, so one common set of keepers must hold every
 * reused file. A file that would make this set too small is sent again instead. Returns the set. */
static uint32_t keep_files_on_common_keepers(struct reuse_search *search,
                                             const struct sl_verifier *verifier)
{
    uint32_t common = ~search->args->unverified;
    size_t kept = 0;

    if (sl_verifier_count_disks(verifier, common) <= search->args->vault->need)
        search->file_count = 0;
    for (size_t i = 0; i < search->file_count; i++) {
        uint32_t narrowed = common & keepers_holding_file(search, &search->files[i]);
        if (narrowed != common &&
            sl_verifier_count_disks(verifier, narrowed) <= search->args->vault->need)
            continue;
        common = narrowed;
        search->files[kept++] = search->files[i];
    }
    search->file_count = kept;
    return common;
}

/* ---- verifying all earlier parts that may hold the card's files ---- */

static int compare_part_pack_then_offset(const void *a, const void *b, void *ctx)
{
    const struct reuse_search *search = ctx;
    const struct sl_reuse_extent *x = &search->ranges[*(const uint32_t *)a].extent;
    const struct sl_reuse_extent *y = &search->ranges[*(const uint32_t *)b].extent;

    if (x->part != y->part)
        return x->part < y->part ? -1 : 1;
    if (x->pack != y->pack)
        return x->pack < y->pack ? -1 : 1;
    return x->offset < y->offset ? -1 : x->offset > y->offset ? 1 : 0;
}

static uint64_t count_distinct_packs(const struct reuse_search *search, const uint32_t *indexes)
{
    uint64_t count = 0;

    for (size_t i = 0; i < search->range_count; i++) {
        const struct sl_reuse_extent *x = &search->ranges[indexes[i]].extent;
        const struct sl_reuse_extent *previous =
            i > 0 ? &search->ranges[indexes[i - 1]].extent : NULL;
        count += previous == NULL || previous->part != x->part || previous->pack != x->pack ? 1 : 0;
    }
    return count;
}

static sl_rc verify_all_parts(struct reuse_search *search, struct sl_verifier *verifier,
                              const uint32_t *indexes, struct sl_err *err)
{
    struct part_check *check = calloc(1, sizeof *check);
    sl_rc rc = sl_check_alloc(check, err);

    for (size_t from = 0, to = 0; from < search->range_count && rc == SL_OK; from = to) {
        while (to < search->range_count &&
               search->ranges[indexes[to]].extent.part == search->ranges[indexes[from]].extent.part)
            to++;
        *check =
            (struct part_check){ .search = search, .indexes = indexes + from, .count = to - from };
        rc = verify_part(check, verifier, err);
    }
    free(check);
    return rc;
}

sl_rc sl_reuse_select_verified_files(struct reuse_search *search, uint32_t *verified_keepers,
                                     struct sl_err *err)
{
    uint32_t *indexes = calloc(search->range_count + 1, sizeof *indexes);
    struct sl_audit_args args = {
        .os = search->args->os,
        .reporter = search->args->reporter,
        .home = search->args->home,
        .vault = search->args->vault,
        .journal = search->journal,
        .one_thread = search->args->one_thread,
        .low_memory = search->args->low_memory,
        .reserved_bytes = OFFLOAD_BYTES + search->file_count * sizeof *search->files +
                          search->range_count * (sizeof *search->ranges + sizeof *indexes)
    };
    /* This is declared after `args`, which it borrows, so that it is freed first. */
    SL_AUTO_FREE(verifier) *verifier = NULL;

    SL_TRY(sl_check_alloc(indexes, err));
    for (size_t i = 0; i < search->range_count; i++)
        indexes[i] = (uint32_t)i;
    qsort_r(indexes, search->range_count, sizeof *indexes, compare_part_pack_then_offset, search);
    sl_rc rc =
        sl_verifier_new(&args, "check", count_distinct_packs(search, indexes), &verifier, err);
    if (rc == SL_OK)
        rc = verify_all_parts(search, verifier, indexes, err);
    free(indexes);
    SL_TRY(rc);
    *verified_keepers = keep_files_on_common_keepers(search, verifier);
    return SL_OK;
}
