/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A searchable set of a keeper's object names, with bounded memory. Each name becomes a keyed hash,
 * which no keeper can choose. When memory is full, the hashes are written to a temporary file as
 * one sorted run. At the end the runs are merged and appended to the file, one leading byte at a
 * time. The first two bytes of a hash then select a small bucket of hashes to read.
 */
#include "transfer/inventory.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/digest.h"
#include "home/scratch.h"
#include "keeper/object_names.h"
#include "keeper/other_copies.h"

#define HASH_BYTES      SL_NAME_BYTES
#define BYTE_VALUES     256u
#define BUCKETS         (BYTE_VALUES * 256u) /* one for each value of a hash's first two bytes */
#define HASHES_PER_READ 256u /* twice the size of a bucket for a keeper with 100 TB */

/* For each value of the first byte, where its hashes begin in the file, followed by the end of the
 * run. Positions are counted in hashes. */
struct sorted_run {
    uint64_t starts[BYTE_VALUES + 1];
};

struct sl_inventory {
    struct sl_inventory_args args;
    struct sl_secret *key;
    struct sl_object_names in_memory; /* the hashes that are not in the temporary file */
    uint64_t count, wrong_size;
    struct sl_fd file;
    bool cannot_spill; /* the temporary file cannot be written, so new hashes stay in memory */
    struct sorted_run *runs;
    size_t run_count, run_capacity;
    /* after merging: where each bucket begins in the file, and where the last ends */
    uint64_t *bucket_starts;
};

sl_rc sl_inventory_new(const struct sl_inventory_args *args, struct sl_inventory **ret,
                       struct sl_err *err)
{
    SL_AUTO_FREE(inventory) *inv = calloc(1, sizeof *inv);

    SL_TRY(sl_check_alloc(inv, err));
    inv->args = *args;
    if (args->max_names < SL_INVENTORY_NAMES_MIN)
        inv->args.max_names = SL_INVENTORY_NAMES_MIN;
    inv->cannot_spill = args->home == NULL;
    inv->file = (struct sl_fd){ args->home != NULL ? sl_home_os(args->home) : NULL, -1 };
    SL_TRY(sl_secret_new_random(SL_SIPHASH_KEY_BYTES, &inv->key, err));
    *ret = SL_TAKE(inv);
    return SL_OK;
}

void sl_inventory_free(struct sl_inventory *inv)
{
    if (inv == NULL)
        return;
    sl_fd_clear(&inv->file);
    sl_secret_free(inv->key);
    sl_object_names_clear(&inv->in_memory);
    free(inv->runs);
    free(inv->bucket_starts);
    free(inv);
}

static void hash_name(const struct sl_inventory *inv, const struct sl_object *name,
                      bool has_right_size, uint8_t ret[HASH_BYTES])
{
    uint8_t input[SL_NAME_BYTES + 2] = { (uint8_t)name->kind, has_right_size ? 1 : 0 };

    static_assert(HASH_BYTES == SL_SIPHASH128_BYTES);
    memcpy(input + 2, name->name, SL_NAME_BYTES);
    sl_digest_siphash128(sl_secret_expose(inv->key).at, (struct sl_view){ input, sizeof input },
                         ret);
}

/* ---- Writing and reading name hashes in the temporary file ---- */

static bool write_hashes_to_temp_file(const struct sl_inventory *inv,
                                      const struct sl_object_names *hashes, uint64_t at)
{
    return hashes->count == 0 ||
           sl_os_pwrite_all(inv->file.os, inv->file.fd, hashes->at, hashes->count * HASH_BYTES,
                            (off_t)(at * HASH_BYTES)) == 0;
}

/* Reads up to HASHES_PER_READ hashes from the range [from, until) of the file, and sets *got to
 * their number. */
static sl_rc read_hashes_from_temp_file(const struct sl_inventory *inv, uint64_t from,
                                        uint64_t until, uint8_t ret[HASHES_PER_READ][HASH_BYTES],
                                        size_t *got, struct sl_err *err)
{
    *got = until - from < HASHES_PER_READ ? (size_t)(until - from) : HASHES_PER_READ;
    errno = EIO; /* A short read does not set errno. */
    if (sl_os_pread_all(inv->file.os, inv->file.fd, ret, *got * HASH_BYTES,
                        (off_t)(from * HASH_BYTES)) != (ssize_t)(*got * HASH_BYTES))
        return sl_fail_errno(
            err, _("cannot read back a temporary file in the key folder: its disk may be failing"));
    return SL_OK;
}

static sl_rc load_hash_range(const struct sl_inventory *inv, uint64_t from, uint64_t until,
                             struct sl_object_names *to, struct sl_err *err)
{
    uint8_t chunk[HASHES_PER_READ][HASH_BYTES];

    for (size_t got = 0; from < until; from += got) {
        SL_TRY(read_hashes_from_temp_file(inv, from, until, chunk, &got, err));
        for (size_t i = 0; i < got; i++)
            SL_TRY(sl_object_names_add(to, chunk[i], err));
    }
    return SL_OK;
}

static uint64_t spilled_hash_count(const struct sl_inventory *inv)
{
    return inv->run_count > 0 ? inv->runs[inv->run_count - 1].starts[BYTE_VALUES] : 0;
}

/* For each value of byte number `byte`, finds where its hashes will begin when the sorted `hashes`
 * are written at position `at`. */
static void index_sorted_hashes_by_byte(const struct sl_object_names *hashes, unsigned byte,
                                        uint64_t at, uint64_t ret[BYTE_VALUES + 1])
{
    size_t i = 0;

    for (unsigned value = 0; value <= BYTE_VALUES; value++) {
        while (i < hashes->count && hashes->at[i][byte] < value)
            i++;
        ret[value] = at + i;
    }
}

/* ---- Adding names ---- */

static bool spill_sorted_run(struct sl_inventory *inv)
{
    uint64_t at = spilled_hash_count(inv);
    void *runs = inv->runs;

    if (inv->file.fd < 0 && sl_scratch_create_unnamed_file(inv->args.home, inv->args.vault,
                                                           &inv->file.fd, NULL) != SL_OK)
        return false;
    if (sl_array_grow(&runs, inv->run_count, &inv->run_capacity, sizeof *inv->runs, NULL) != SL_OK)
        return false;
    inv->runs = runs;
    sl_object_names_sort(&inv->in_memory);
    if (!write_hashes_to_temp_file(inv, &inv->in_memory, at))
        return false;
    index_sorted_hashes_by_byte(&inv->in_memory, 0, at, inv->runs[inv->run_count++].starts);
    inv->in_memory.count = 0;
    return true;
}

sl_rc sl_inventory_add(struct sl_inventory *inv, const struct sl_object *name, bool has_right_size,
                       struct sl_err *err)
{
    uint8_t hash[HASH_BYTES];

    if (inv->in_memory.count == inv->args.max_names && !inv->cannot_spill)
        inv->cannot_spill = !spill_sorted_run(inv);
    hash_name(inv, name, has_right_size, hash);
    SL_TRY(sl_object_names_add(&inv->in_memory, hash, err));
    inv->count++;
    inv->wrong_size += has_right_size ? 0 : 1;
    return SL_OK;
}

static int compare_second_byte(const void *a, const void *b)
{
    return ((const uint8_t *)a)[1] - ((const uint8_t *)b)[1];
}

/* Sets inv->cannot_spill if the home has no space for the merged hashes. */
static sl_rc merge_sorted_runs_into_buckets(struct sl_inventory *inv,
                                            uint64_t bucket_starts[BUCKETS + 1], struct sl_err *err)
{
    __attribute__((cleanup(sl_object_names_clear))) struct sl_object_names merged = { 0 };
    uint64_t at = spilled_hash_count(inv);

    for (size_t first = 0; first < BYTE_VALUES && !inv->cannot_spill; first++) {
        merged.count = 0;
        for (size_t r = 0; r < inv->run_count; r++)
            SL_TRY(load_hash_range(inv, inv->runs[r].starts[first], inv->runs[r].starts[first + 1],
                                   &merged, err));
        /* All these hashes have the same first byte, so sorting by the second puts them into their
         * buckets. */
        if (merged.count > 0)
            qsort(merged.at, merged.count, HASH_BYTES, compare_second_byte);
        index_sorted_hashes_by_byte(&merged, 1, at, bucket_starts + first * BYTE_VALUES);
        inv->cannot_spill = !write_hashes_to_temp_file(inv, &merged, at);
        at += merged.count;
    }
    return SL_OK;
}

static sl_rc finish_spilled_runs(struct sl_inventory *inv, struct sl_err *err)
{
    uint64_t *bucket_starts = calloc(BUCKETS + 1, sizeof *bucket_starts);

    SL_TRY(sl_check_alloc(bucket_starts, err));
    sl_rc rc = merge_sorted_runs_into_buckets(inv, bucket_starts, err);
    if (rc == SL_OK && !inv->cannot_spill) {
        inv->bucket_starts = bucket_starts;
        return SL_OK;
    }
    free(bucket_starts);
    if (rc == SL_OK)
        rc = load_hash_range(inv, 0, spilled_hash_count(inv), &inv->in_memory, err);
    /* Close the temporary file now, because other data may need its disk space. */
    sl_fd_clear(&inv->file);
    return rc;
}

sl_rc sl_inventory_sort_for_lookup(struct sl_inventory *inv, struct sl_err *err)
{
    sl_rc rc = inv->run_count > 0 ? finish_spilled_runs(inv, err) : SL_OK;

    sl_object_names_sort(&inv->in_memory);
    return rc;
}

struct keeper_listing {
    struct sl_inventory *inventory;
    struct sl_keeper *keeper;
};

static sl_rc add_listed_object_to_inventory(void *ctx, const struct sl_object *name,
                                            bool has_right_size, struct sl_err *err)
{
    const struct keeper_listing *listing = ctx;

    if (listing->inventory->args.reporter != NULL)
        SL_TRY(sl_reporter_check_cancelled(listing->inventory->args.reporter, err));
    if (sl_keeper_is_misplaced(listing->keeper, name))
        return SL_OK;
    return sl_inventory_add(listing->inventory, name, has_right_size, err);
}

sl_rc sl_inventory_fill_from_keeper(struct sl_inventory *inv, struct sl_keeper *k,
                                    enum sl_object_kind kind, struct sl_err *err)
{
    struct keeper_listing listing = { inv, k };
    sl_rc rc = sl_object_names_list_checked(k, kind, add_listed_object_to_inventory, &listing, err);
    sl_rc finish_rc = sl_inventory_sort_for_lookup(inv, rc == SL_OK ? err : NULL);

    return rc != SL_OK ? rc : finish_rc;
}

/* ---- Looking up names ---- */

uint64_t sl_inventory_count(const struct sl_inventory *inv)
{
    return inv->count;
}

static sl_rc contains_name(const struct sl_inventory *inv, const struct sl_object *name,
                           bool has_right_size, bool *ret, struct sl_err *err)
{
    uint8_t hash[HASH_BYTES], chunk[HASHES_PER_READ][HASH_BYTES];

    hash_name(inv, name, has_right_size, hash);
    *ret = sl_object_names_contain(&inv->in_memory, hash);
    if (inv->bucket_starts == NULL)
        return SL_OK;
    const uint64_t *bucket = &inv->bucket_starts[hash[0] * BYTE_VALUES + hash[1]];
    size_t got = 0;
    for (uint64_t from = bucket[0]; from < bucket[1] && !*ret; from += got) {
        SL_TRY(read_hashes_from_temp_file(inv, from, bucket[1], chunk, &got, err));
        for (size_t i = 0; i < got && !*ret; i++)
            *ret = memcmp(chunk[i], hash, HASH_BYTES) == 0;
    }
    return SL_OK;
}

sl_rc sl_inventory_find(const struct sl_inventory *inv, const struct sl_object *name,
                        enum sl_inventory_presence *ret, struct sl_err *err)
{
    bool has_right_size = false, wrong_size = false;

    SL_TRY(contains_name(inv, name, true, &has_right_size, err));
    if (!has_right_size && inv->wrong_size > 0)
        SL_TRY(contains_name(inv, name, false, &wrong_size, err));
    *ret = has_right_size ? SL_INVENTORY_PRESENT
           : wrong_size   ? SL_INVENTORY_WRONG_SIZE
                          : SL_INVENTORY_ABSENT;
    return SL_OK;
}
