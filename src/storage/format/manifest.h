/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The manifest of a part (docs/format/manifest.md): one JSON object per line, compressed with zstd.
 * It lists the card's files and folders in traversal order, and where their bytes are stored. It is
 * written and read line by line, so memory use does not grow with the roll.
 */
#pragma once

#include "base/bytes.h"
#include "base/limits.h"
#include "base/own.h"
#include "crypto/derive.h"
#include "format/part.h"

#define SL_MANIFEST_LINE_MAX           (1u << 20) /* bytes per line */
#define SL_MANIFEST_EXTENTS_MAX        130u       /* per line */
#define SL_MANIFEST_WINDOW_LOG         23         /* zstd windows up to 8 MiB */
#define SL_XXH128_BYTES                16u
#define SL_MANIFEST_REPORT             "report" /* value of `generated_kind` for a roll's report */
/* value of `generated_kind` for the readable pieces of files with gaps */
#define SL_MANIFEST_PARTLY_READ        "partly"
#define SL_MANIFEST_GENERATED_KIND_MAX 16u /* maximum length of `generated_kind` */

_Static_assert(SL_MANIFEST_EXTENTS_MAX == 2u * (SL_PART_SHORT_PACKS_MAX + 1u),
               "two in every pack of a short part");

enum sl_manifest_type { SL_MANIFEST_FILE, SL_MANIFEST_FOLDER };

/* Identifies the chain file of an ASC MHL history in the signed entry (mhl/manifest.h). */
struct sl_manifest_chain {
    uint32_t generations; /* 0: this file is not a chain file */
    uint8_t sha256[SL_SHA256_BYTES];
};

struct sl_extent {
    uint64_t pack;   /* number of the pack within the session */
    uint64_t offset; /* within the pack's content, not counting its header */
    uint64_t bytes;  /* never 0 */
    /* Hash of the entry whose part contains this pack, in any session. Zero means this part. */
    uint8_t entry[SL_SHA256_BYTES];
};
/* Returns whether the extent is in a pack of an earlier part (MANIFEST-21). */
bool sl_extent_is_in_earlier_part(const struct sl_extent *x);

struct sl_manifest_line {
    enum sl_manifest_type type;
    /* any bytes except NUL; relative to the card; "." for the card itself */
    uint8_t path[SL_PATH_MAX];
    size_t path_bytes;
    uint32_t mode; /* permission bits, 07777 at most */
    int64_t mtime_s;
    uint32_t mtime_ns;
    /* Files only: */
    uint64_t size;  /* of the whole file */
    uint64_t from;  /* first byte in this part; 0 unless the file began in an earlier part */
    uint64_t until; /* one past the last byte in this part; `size` unless the file continues */
    uint8_t sha256[SL_SHA256_BYTES]; /* of the whole file; if until < size, of [0, until) */
    /* Hash of the whole file, in canonical form. Set only if until == size. */
    uint8_t xxh128[SL_XXH128_BYTES];
    size_t extent_count; /* their sizes add up to until - from */
    struct sl_extent extents[SL_MANIFEST_EXTENTS_MAX];
    /* In a long part, the size of a pack's content: an extent may run on through the following
     * packs. If this is 0, each extent is in one pack. */
    uint64_t pack_bytes;
    /* Kind of a file that Safelight generated and added to the roll, such as "mhl". Empty for the
     * card's own files. Its JSON key is "made". */
    char generated_kind[SL_MANIFEST_GENERATED_KIND_MAX + 1];
    bool replaced; /* a card file that a generated file replaces in a complete roll */
    bool replaces; /* that generated file; `replaced_hash` is the hash of the card's file */
    uint8_t replaced_hash[SL_SHA256_BYTES];
    struct sl_manifest_chain chain; /* for a generated file */
};

/* Returns whether `piece`, which is in one pack, directly follows the line's last extent. */
bool sl_manifest_line_continues_with(const struct sl_manifest_line *l,
                                     const struct sl_extent *piece);
/* Adds such a piece to the last extent if it can, and otherwise as a new one, which must fit. */
void sl_manifest_line_add_extent(struct sl_manifest_line *l, const struct sl_extent *piece);

/* Gives a line's extents pack by pack. Start with a zeroed cursor. Returns false at the end. */
struct sl_manifest_cursor {
    size_t extent;
    uint64_t done; /* bytes of that extent */
};
bool sl_manifest_next_piece(const struct sl_manifest_line *l, struct sl_manifest_cursor *cursor,
                            struct sl_extent *ret);

/* ---- writing: lines are collected, then compressed at the end ---- */
struct sl_manifest_writer;
sl_rc sl_manifest_writer_new(struct sl_manifest_writer **ret, struct sl_err *err);
/* Creates a writer with the lines that `from` has so far. */
sl_rc sl_manifest_writer_copy(const struct sl_manifest_writer *from,
                              struct sl_manifest_writer **ret, struct sl_err *err);
void sl_manifest_writer_free(struct sl_manifest_writer *w);
SL_OWNED(manifest_writer)
/* Adds a line. Returns SL_E_USAGE if the manifest would exceed SL_MANIFEST_RAW_MAX; the caller must
 * end the part first. */
sl_rc sl_manifest_add_line(struct sl_manifest_writer *w, const struct sl_manifest_line *line,
                           struct sl_err *err);
uint64_t sl_manifest_uncompressed_bytes(const struct sl_manifest_writer *w); /* so far */
/* Appends all lines to *out as one zstd frame, and resets the writer. */
sl_rc sl_manifest_compress(struct sl_manifest_writer *w, struct sl_buf *out, struct sl_err *err);

/* ---- reading ---- */
/* A path must be relative, and no component may be empty, "." or ".." (MANIFEST-7). */
bool sl_manifest_path_is_safe(struct sl_view in);

/* Decompresses a part's manifest and calls `each` for every line, after these checks:
 *   - The path is relative, and has no NUL, no leading or trailing '/', and no "", "." or ".."
 *     component (except the folder "." itself).
 *   - Lengths and sizes are within their limits, and hashes have the right length.
 *   - Extents in the packs of `part` ascend over the whole manifest, do not overlap, and add up.
 *     They are inside the content of a pack of `need` slices, and before the manifest if that is
 *     in the last pack.
 *
 * Code that opens an earlier part must check that it has the packs referred to. Unknown JSON
 * fields are ignored. A known field that is missing, duplicated or of the wrong type gives
 * SL_E_BROKEN with the line number. Decompressing to more than part->manifest_raw_bytes or the
 * limit also gives SL_E_BROKEN. `each` can stop the walk by failing. Memory use is one line plus
 * the zstd window (at most 8 MiB). */
typedef sl_rc sl_manifest_line_fn(void *ctx, const struct sl_manifest_line *line,
                                  struct sl_err *err);
sl_rc sl_manifest_walk(struct sl_view compressed, const struct sl_part *part, unsigned need,
                       sl_manifest_line_fn *each, void *ctx, struct sl_err *err);
