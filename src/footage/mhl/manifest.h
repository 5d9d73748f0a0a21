/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Streaming decoders for the files in an ascmhl folder: manifests (ASC MHL v2.0, urn:ASC:MHL:v2.0;
 * or classic MHL 1.x, without a namespace) and the chain (urn:ASC:MHL:DIRECTORY:v2.0). They pass on
 * one record at a time, do no I/O, and keep no earlier records.
 */
#pragma once

#include "base/bytes.h"
#include "base/os.h"
#include "base/own.h"
#include "card/digests.h"
#include "xml/parser.h"

/* Enough for ten million files with c4 and xxh128. */
#define SL_MHL_MANIFEST_BYTES_MAX (UINT64_C(8) << 30)
#define SL_MHL_CHAIN_BYTES_MAX    (UINT64_C(64) << 20)

enum sl_mhl_action { SL_MHL_NO_ACTION, SL_MHL_ORIGINAL, SL_MHL_VERIFIED, SL_MHL_FAILED };

struct sl_mhl_record { /* a file's record; its views are valid only during the callback */
    struct sl_view path, previous; /* previous.len is 0 unless the file was renamed */
    bool has_size;
    uint64_t size;
    bool existence_only; /* the record requires only that the file exists */
    struct sl_digests digests;
    bool any_byte_order;                      /* the XXH64 is an SL_MHL_XXH64_ANY_ORDER */
    enum sl_mhl_action action[SL_HASH_COUNT]; /* for each digest that is present */
    /* SL_HASH_BIT mask of malformed digests; bit SL_HASH_COUNT is set for an unknown hash type */
    unsigned unparsed_hashes;
};

/* The two hashes of a folder (see write.h). Its views are valid only during the callback. */
struct sl_mhl_folder_record {
    struct sl_view path, previous; /* "." for the history's own folder; `previous` as for a file */
    struct sl_digests content, structure;
};

/* All callbacks except `on_record` may be NULL. */
struct sl_mhl_manifest_callbacks {
    void *ctx;
    sl_rc (*on_record)(void *ctx, const struct sl_mhl_record *r, struct sl_err *err);
    sl_rc (*on_pattern)(void *ctx, struct sl_view pattern, struct sl_err *err);
    /* Receives a reference to a nested history's manifest, with its well-formed hashes. */
    sl_rc (*on_reference)(void *ctx, struct sl_view path, const struct sl_digests *d,
                          struct sl_err *err);
    sl_rc (*on_folder)(void *ctx, const struct sl_mhl_folder_record *r, struct sl_err *err);
};

/* The caller owns *ret. Fails only with SL_E_SYSTEM. */
struct sl_mhl_manifest;
sl_rc sl_mhl_manifest_parser_new(struct sl_xml_parser *parser,
                                 const struct sl_mhl_manifest_callbacks *callbacks,
                                 struct sl_mhl_manifest **ret, struct sl_err *err);
void sl_mhl_manifest_free(struct sl_mhl_manifest *m);
SL_OWNED(mhl_manifest)
/* Call this before the first bytes of a manifest that is not UTF-8; see
 * sl_xml_reader_allow_non_utf8(). */
void sl_mhl_manifest_allow_non_utf8(struct sl_mhl_manifest *m);
/* Pass the next bytes, and then the end. These return SL_E_BROKEN if the input is not XML or not a
 * manifest of a known version, or else a callback's failure. After a failure the decoder may only
 * be freed. Records without a path are skipped. A record with two different digests of one type is
 * passed on as two records. */
sl_rc sl_mhl_manifest_parse(struct sl_mhl_manifest *m, struct sl_view in, struct sl_err *err);
sl_rc sl_mhl_manifest_parse_end(struct sl_mhl_manifest *m, struct sl_err *err);

/* ---- the chain ---- */

#define SL_MHL_GENERATIONS_MAX 100000u

struct sl_mhl_chain_link {
    uint32_t number;
    char path[SL_NAME_MAX + 1]; /* a file name in the chain's folder */
    uint8_t c4[64];
    /* SL_HASH_C4, or the type of `other_digest` if the chain has no C4 for the manifest and it has
     * not been read yet */
    enum sl_digest_kind hash_kind;
    uint8_t other_digest[64];
};
struct sl_mhl_chain {
    struct sl_mhl_chain_link *links; /* in file order */
    size_t count, capacity;
};
void sl_mhl_chain_clear(struct sl_mhl_chain *c);

/* Parses a whole chain file. Returns SL_E_BROKEN if it is not XML or not a chain, if a link has no
 * number, valid name or readable hash, or if a limit is exceeded. The caller checks order and gaps.
 * *ret must be empty, and is unchanged on failure. */
sl_rc sl_mhl_chain_read(struct sl_xml_parser *parser, struct sl_view in, struct sl_mhl_chain *ret,
                        struct sl_err *err);
/* Appends the chain file's text to `out`. Every link's path must be representable in XML. */
sl_rc sl_mhl_chain_write(const struct sl_mhl_chain *c, struct sl_buf *out, struct sl_err *err);
sl_rc sl_mhl_chain_add(struct sl_mhl_chain *c, const struct sl_mhl_chain_link *link,
                       struct sl_err *err);

/* A summary of a history for a signed entry: the number of generations, and SHA-256 over each
 * generation's number (u32), path length (u32), path and 64-byte C4, with integers little-endian.
 * It still matches a chain that was only extended, but not one in which a link was removed or
 * changed. */
struct sl_mhl_chain_head {
    uint32_t generations; /* 0: no history */
    uint8_t sha256[32];
};
/* Computes the head of the first `generations` links. Returns false if the chain has fewer. */
bool sl_mhl_chain_hash_first_links(const struct sl_mhl_chain *c, uint32_t generations,
                                   struct sl_mhl_chain_head *ret);
