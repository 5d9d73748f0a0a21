/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A part of a roll (docs/format/part.md): the body of a PART entry, encrypted to the locker. It
 * gives the age header and nonce of each of its packs, and carries the manifest of their contents.
 * The entry's journal body, which the journal key can read, lists the packs by number only.
 */
#pragma once

#include "base/bytes.h"
#include "base/limits.h"
#include "crypto/age.h"
#include "crypto/derive.h"
#include "format/object_name.h"

#define SL_PART_FIRST_PACKS_MAX 64u /* a writer ends part 0 here (PART-20) */
/* maximum size of a pack's age header (hybrid headers are longer) */
#define SL_PART_PACK_HEADER_MAX 8192u
#define SL_PART_SPAN_MAX        8192u /* range of pack numbers in a journal body */
#define SL_PART_SHORT_SPAN_MAX  1024u /* range of the pack numbers that version 1 lists */
/* ranges of packs in earlier parts that one part may refer to */
#define SL_PART_EARLIER_MAX     128u
#define SL_PART_EARLIER_BYTES   44u         /* size of each range in the journal body */
#define SL_MANIFEST_RAW_MAX     (16u << 20) /* maximum uncompressed size of a part's manifest */

struct sl_part_pack {
    uint64_t number;
    uint8_t nonce[SL_AGE_NONCE_BYTES];
    struct sl_view header; /* points into the body that was read, or into the writer's memory */
};

struct sl_part {
    struct sl_id roll;        /* one offload of one card; parts of several sessions may share it */
    struct sl_view roll_name; /* the name that the user gave it, 1..SL_ALIAS_MAX bytes */
    struct sl_id locker;
    uint32_t epoch;
    uint64_t number; /* of the part within the roll, from 0 */
    /* hash of the previous part's entry, zero for part 0; keeps a machine restored from a snapshot
     * from forking a roll */
    uint8_t previous_part[SL_SHA256_BYTES];
    bool last;             /* this part completes the roll */
    uint64_t files, bytes; /* totals for the roll; set only in the last part */
    bool is_long;          /* version 2: the packs are consecutive, and share one age header */
    size_t pack_count;     /* at most one over the version's limit, for the manifest */
    /* Read these with sl_part_pack_at(). A long part has only packs[0], with the base nonce. */
    struct sl_part_pack packs[SL_PART_SHORT_PACKS_MAX + 1];
    /* The compressed manifest. If this is empty, the manifest is at the end of the last pack. */
    struct sl_view inline_manifest;
    uint64_t manifest_offset; /* within the last pack's content; 0 if the manifest is inline */
    uint64_t manifest_bytes;  /* compressed size, never 0 */
    uint8_t manifest_hash[SL_SHA256_BYTES]; /* of the compressed bytes, wherever they are stored */
    uint64_t manifest_raw_bytes;            /* uncompressed size, at most SL_MANIFEST_RAW_MAX */
};

struct sl_part_pack sl_part_pack_at(const struct sl_part *p, size_t index);
/* Returns the index of the pack with this number, or p->pack_count if the part has none. */
size_t sl_part_find_pack(const struct sl_part *p, uint64_t number);
void sl_part_pack_nonce(const uint8_t base[SL_AGE_NONCE_BYTES], uint64_t number,
                        uint8_t ret[SL_AGE_NONCE_BYTES]);

/* Appends the body. Returns SL_E_BROKEN, leaving *out unchanged, for a part that readers would
 * reject (docs/format/part.md). */
sl_rc sl_part_write(const struct sl_part *p, struct sl_buf *out, struct sl_err *err);
/* Parses the body. The views in *ret point into `in`, and *ret is unchanged on failure. `need` is
 * the session's k, used to check the manifest's position. Returns SL_E_BROKEN for anything that the
 * format forbids. */
sl_rc sl_part_read(struct sl_view in, unsigned need, struct sl_part *ret, struct sl_err *err);

/* A range of packs in an earlier part, of any session, that holds files of this part. */
struct sl_part_pack_range {
    uint8_t entry[SL_SHA256_BYTES]; /* hash of that part's entry */
    uint64_t first_pack;
    uint32_t pack_count; /* 1..SL_PART_SPAN_MAX */
};

/* The journal body of a PART entry. A bit set in `verified` means that this keeper of the session
 * has a verified shard of every pack of the part. */
struct sl_part_journal_body {
    uint64_t first_pack, pack_count;
    uint32_t verified; /* bit i: keeper i of the session */
    size_t earlier_count;
    /* sorted; no two ranges overlap or are adjacent */
    struct sl_part_pack_range earlier[SL_PART_EARLIER_MAX];
};
/* Records that files of the part are in this pack of an earlier part. Returns false and changes
 * nothing if the list is full; the part must then end before that file. */
bool sl_part_add_reused_pack(struct sl_part_journal_body *p, const uint8_t entry[SL_SHA256_BYTES],
                             uint64_t pack);
sl_rc sl_part_journal_body_write(const struct sl_part_journal_body *p, struct sl_buf *out,
                                 struct sl_err *err);
sl_rc sl_part_journal_body_read(struct sl_view in, struct sl_part_journal_body *ret,
                                struct sl_err *err);
