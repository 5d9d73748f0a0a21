/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Splits a pack's payload into shards, and rebuilds it from any `need` of them
 * (docs/format/shard.md). The Reed-Solomon erasure code is zfec's, so the data can be restored
 * without Safelight. Each shard begins with a header of authentication tags, which identify altered
 * shards before decoding. This module does no I/O and never sees plaintext.
 *
 * Writing: pack/ fills a payload of need x SL_SLICE_BYTES, struct sl_shard_coder computes the
 * parity slices, sl_shard_header_make() adds a header to each slice, and the shards go to the
 * keepers. Reading: sl_shard_verify() verifies each shard, and struct sl_shard_slices gives pack/
 * the payload from any `need` valid ones.
 */
#pragma once

#include "base/bytes.h"
#include "base/limits.h"
#include "base/own.h"

struct sl_aead;    /* crypto/aead.h */
struct sl_tag_key; /* crypto/secret.h */

/* ---- the erasure code: slices to slices ---- */

/* Coding tables that compute other shards from `need` given ones. They are immutable, so threads
 * may share them. */
struct sl_shard_coder;

/* Prepares to compute the shards want[0..count) (0..SL_SHARDS_MAX of them, in any order) from the
 * `need` (1..SL_NEED_MAX) distinct shards have[0..need). A NULL `have` means the data slices
 * 0..need-1. A wanted shard that is among the inputs is copied. The caller owns *ret, which is
 * unchanged on failure. Returns SL_E_USAGE for numbers that are out of range or repeated, and
 * SL_E_SYSTEM if out of memory. */
sl_rc sl_shard_coder_new(unsigned need, const uint8_t *have, const uint8_t *want, size_t count,
                         struct sl_shard_coder **ret, struct sl_err *err);
void sl_shard_coder_free(struct sl_shard_coder *c);
SL_OWNED(shard_coder)

/* Computes the shards: from[i] is shard have[i], and to[i] receives shard want[i], `len` bytes
 * each. `len` may be any size, because byte x of each output depends only on byte x of the inputs.
 * Works in cache-sized blocks. No output may overlap an input or another output. Cannot fail. */
void sl_shard_coder_compute(const struct sl_shard_coder *c, const uint8_t *const *from,
                            uint8_t *const *to, size_t len);

/* Like sl_shard_coder_compute(), for a contiguous payload of need x SL_SLICE_BYTES and a coder
 * whose `have` was NULL. Each to[i] receives SL_SLICE_BYTES bytes. */
void sl_shard_coder_encode_payload(const struct sl_shard_coder *c, const uint8_t *payload,
                                   uint8_t *const *to);

/* Rebuilds the slice of shard `want` into `to`, from the shards have[0..need) at from[0..need),
 * each SL_SLICE_BYTES long. Used for repair: the result is identical to the lost bytes. Fails like
 * sl_shard_coder_new(), and then leaves `to` unchanged. */
sl_rc sl_shard_rebuild_slice(unsigned need, const uint8_t *have, const uint8_t *const *from,
                             uint8_t want, uint8_t *to, struct sl_err *err);

/* ---- reading the payload from any `need` shards ---- */

#define SL_SHARD_CODER_TABLE_BYTES 32u /* size of ISA-L's table for one coefficient */

/* A view of a payload through `need` slices, which the caller must keep unchanged while the view is
 * in use. It owns nothing and takes about 8 KiB. It is immutable, so threads may share it. */
struct sl_shard_slices {
    unsigned need;
    const uint8_t *from[SL_NEED_MAX]; /* the slices given, in the order given */
    uint8_t input_index[SL_NEED_MAX]; /* index of data slice i in `from`; SL_NEED_MAX: missing */
    /* decoding tables for the missing slices */
    uint8_t tables[SL_NEED_MAX][SL_SHARD_CODER_TABLE_BYTES * SL_NEED_MAX];
};

/* Creates a view over the shards have[0..need), whose slices (SL_SLICE_BYTES each, without headers)
 * are at from[0..need). Returns SL_E_USAGE and leaves *ret unchanged for numbers that are out of
 * range or repeated. It is cheap enough to call for every pack and every choice of shards. */
sl_rc sl_shard_slices_init(unsigned need, const uint8_t *have, const uint8_t *const *from,
                           struct sl_shard_slices *ret, struct sl_err *err);

/* Gets `len` bytes of the payload from offset `at`. *ret points into a given slice if possible. If
 * the range must be decoded (at a cost that depends only on `len`) or spans two slices, *ret points
 * at `scratch`, which must hold `len` bytes. Returns SL_E_USAGE and leaves `scratch` unchanged if
 * the range passes the payload's end (need x SL_SLICE_BYTES). */
sl_rc sl_shard_slices_read_payload(const struct sl_shard_slices *s, uint64_t at, size_t len,
                                   uint8_t *scratch, struct sl_view *ret, struct sl_err *err);

/* ---- the header: which shard was altered, and where ---- */

#define SL_SHARD_VERSION   1u
#define SL_SHARD_TAG_BYTES 16u
#define SL_LEAF_BYTES      65536u /* bytes of the slice per tag; the last leaf is shorter */
#define SL_LEAVES          64u    /* per slice */

/* The expected identity of a shard. It follows from the shard's location (keeper and name), and is
 * not stored in the shard. */
struct sl_shard_id {
    const struct sl_tag_key *key; /* the session's tag key; 32 bytes */
    uint64_t pack;                /* number within the session */
    uint8_t number;               /* shard number, 0..255 */
};

/* The leaf tags of a header that sl_shard_header_verify() verified. */
struct sl_shard_header {
    uint8_t tags[SL_LEAVES][SL_SHARD_TAG_BYTES];
};

/* Return the size of leaf `leaf` (< SL_LEAVES), and its offset in the shard. */
uint32_t sl_shard_leaf_bytes(unsigned leaf);
uint32_t sl_shard_leaf_offset(unsigned leaf);

/* The following functions take the worker's own AEAD context, and replace its key. */

/* Writes the header for `slice` (SL_SLICE_BYTES bytes). An id must never be used for two different
 * slices, so the number of an abandoned pack must not be reused. Cannot fail. */
void sl_shard_header_make(struct sl_aead *aead, const struct sl_shard_id *id, const uint8_t *slice,
                          uint8_t ret[SL_SHARD_HEADER_BYTES]);

/* sl_shard_build_all() combines sl_shard_coder_encode_payload() into `parity` with
 * sl_shard_header_make() for each of `shards`. It works leaf by leaf, so that each leaf is tagged
 * while it is in the core's cache. */
struct sl_shard_output {
    struct sl_shard_id id;
    const uint8_t *slice; /* in the payload, or one of `parity` */
    uint8_t *header;
};
void sl_shard_build_all(struct sl_aead *aead, const struct sl_shard_coder *c,
                        const uint8_t *payload, uint8_t *const *parity,
                        const struct sl_shard_output *shards, size_t count);
/* The two functions above, computed by the calling thread. The app uses another worker instead. */
void sl_shard_header_make_here(struct sl_aead *aead, const struct sl_shard_id *id,
                               const uint8_t *slice, uint8_t ret[SL_SHARD_HEADER_BYTES]);
void sl_shard_build_all_here(struct sl_aead *aead, const struct sl_shard_coder *c,
                             const uint8_t *payload, uint8_t *const *parity,
                             const struct sl_shard_output *shards, size_t count);

/* Computes only the headers, for when there is no memory for the parity slices; `slice` is ignored.
 * Before tagging, it decodes the data from `need` of the shards, starting at index `first` and
 * wrapping around. Returns SL_E_BROKEN if the result differs from the payload. */
sl_rc sl_shard_make_verified_headers(struct sl_aead *aead, unsigned need, const uint8_t *payload,
                                     const struct sl_shard_output *shards, size_t count,
                                     size_t first, struct sl_err *err);
/* After sl_shard_make_verified_headers(), recomputes one complete shard (SL_SHARD_BYTES)
 * into `to`. Returns SL_E_BROKEN if it does not match the earlier tags. */
sl_rc sl_shard_recompute(unsigned need, const uint8_t *payload, const struct sl_shard_output *shard,
                         uint8_t *to, struct sl_err *err);

/* Verifies only a header (the first SL_SHARD_HEADER_BYTES bytes of a shard). SL_E_BROKEN describes
 * the defect, and names an unknown version. *ret is unchanged on failure. */
sl_rc sl_shard_header_verify(struct sl_aead *aead, const struct sl_shard_id *id, struct sl_view in,
                             struct sl_shard_header *ret, struct sl_err *err);

/* Verifies one leaf against a verified header, for audits. `in` must be exactly the leaf's bytes.
 * Returns SL_E_BROKEN if they differ from what was written, and SL_E_USAGE if there is no such
 * leaf. */
sl_rc sl_shard_verify_leaf(struct sl_aead *aead, const struct sl_shard_id *id,
                           const struct sl_shard_header *header, unsigned leaf, struct sl_view in,
                           struct sl_err *err);

/* Verifies a complete shard: its length (exactly SL_SHARD_BYTES), its header and every leaf.
 * SL_E_BROKEN describes the first defect. In *altered_leaves (may be NULL), bit i is set for each
 * altered leaf i, and all bits are set if the length or header is wrong. It is 0 on success. */
sl_rc sl_shard_verify(struct sl_aead *aead, const struct sl_shard_id *id, struct sl_view object,
                      uint64_t *altered_leaves, struct sl_err *err);

/* Returns those of `leaves` (bit i: leaf i) that match their tags in `object` (SL_SHARD_BYTES),
 * whether or not its header is valid. Only for SHARD-12. */
uint64_t sl_shard_find_valid_leaves_mask(struct sl_aead *aead, const struct sl_shard_id *id,
                                         const uint8_t *object, uint64_t leaves);
