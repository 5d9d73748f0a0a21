/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Wire format of the keep:// protocol (docs/format/keep.md): request targets, ranges, listing
 * pages, proofs and free space. Client and server both use this file. It does no I/O.
 */
#pragma once

#include "base/bytes.h"
#include "crypto/derive.h"
#include "format/object_name.h"

#define SL_KEEP_NONCE_BYTES 32u
#define SL_KEEP_TOKEN_BYTES 32u
#define SL_KEEP_TOKEN_TEXT  65u   /* in hex, with NUL */
#define SL_KEEP_TARGET_TEXT 80u   /* the longest target, with NUL */
#define SL_KEEP_PAGE_NAMES  4096u /* names per page of a listing */
#define SL_KEEP_LINE_MAX    54u   /* one listing line: 32 hex digits, space, 20 digits, line feed */
#define SL_KEEP_PAGE_BYTES  ((SL_KEEP_PAGE_NAMES + (size_t)1) * SL_KEEP_LINE_MAX)
#define SL_KEEP_ANSWER_MAX  96u /* a proof, or free space, as text */

/* An entry token may add this many bytes, and at most 1/16 of the invitation's quota (KEEP-23). */
#define SL_KEEP_ENTRY_BYTES_MAX     (UINT64_C(1) << 30)
#define SL_KEEP_ENTRY_QUOTA_DIVISOR 16u

enum sl_keep_target_kind {
    SL_KEEP_OWNER_PAGE,  /* "/SECRET": the owner's page */
    SL_KEEP_FOLDER,      /* "/1/FOLDER" */
    SL_KEEP_LIST,        /* "/1/FOLDER/K", "/1/FOLDER/K/after/NAME" */
    SL_KEEP_OBJECT,      /* "/1/FOLDER/K/HH/NAME" */
    SL_KEEP_ENTRY_TOKEN, /* "/1/FOLDER/entry": the token for adding entries */
};

struct sl_keep_target {
    enum sl_keep_target_kind kind;
    struct sl_id folder;
    struct sl_object object; /* for a listing: the kind, and the name after which it continues */
    bool has_after;
    uint8_t page_secret[SL_KEEP_TOKEN_BYTES]; /* the secret in the address of the owner's page */
};

/* Parses a request target as received. Returns SL_E_BROKEN if it is not a valid target. */
sl_rc sl_keep_target_read(struct sl_view text, struct sl_keep_target *ret, struct sl_err *err);
void sl_keep_target_text(const struct sl_keep_target *t, char ret[SL_KEEP_TARGET_TEXT]);

/* Parses a Range header value, "bytes=FIRST-LAST", which must be within `size` bytes. Returns
 * SL_E_BROKEN for anything else. */
sl_rc sl_keep_range_read(struct sl_view text, uint64_t size, uint64_t *from, uint64_t *count,
                         struct sl_err *err);

/* Parses a token as sent and stored: 64 lower-case hex digits. Returns false for anything else. */
bool sl_keep_token_read(struct sl_view text, uint8_t ret[SL_KEEP_TOKEN_BYTES]);

/* Derives the token that only allows adding entries. Every holder of both the write and the read
 * token derives the same value, and nobody else can (KEEP-21). */
void sl_keep_derive_entry_token(const uint8_t write[SL_KEEP_TOKEN_BYTES],
                                const uint8_t read[SL_KEEP_TOKEN_BYTES],
                                uint8_t ret[SL_KEEP_TOKEN_BYTES]);

/* ---- listings ---- */

sl_rc sl_keep_listing_add_line(struct sl_buf *page, const uint8_t name[SL_NAME_BYTES],
                               uint64_t bytes, struct sl_err *err);
/* Appends the last line of a page that has `count` lines before it. `more` means that another page
 * follows. */
sl_rc sl_keep_listing_end_page(struct sl_buf *page, size_t count, bool more, struct sl_err *err);

typedef sl_rc sl_keep_listing_fn(void *ctx, const struct sl_object *name, uint64_t bytes,
                                 struct sl_err *err);
/* Parses a whole page that answers the listing `request`. The page is validated first, and then
 * `on_object` is called for every line. *next is the request for the next page, and *more says
 * whether there is one. Returns SL_E_BROKEN, without calling `on_object`, if the page is truncated,
 * unsorted or malformed. */
sl_rc sl_keep_listing_read_page(struct sl_view page, const struct sl_keep_target *request,
                                sl_keep_listing_fn *on_object, void *ctx,
                                struct sl_keep_target *next, bool *more, struct sl_err *err);

/* ---- proofs ---- */

/* Computes the MAC of an object's bytes, keyed with the caller's nonce (KEEP-14). */
void sl_keep_compute_proof(const uint8_t nonce[SL_KEEP_NONCE_BYTES],
                           const struct sl_keep_target *object, const struct sl_view *pieces,
                           size_t count, uint8_t ret[SL_SHA256_BYTES]);
/* Writes "HEX medium\n" or "HEX memory\n", and returns its length. */
size_t sl_keep_proof_text(const uint8_t mac[SL_SHA256_BYTES], bool from_medium,
                          char ret[SL_KEEP_ANSWER_MAX]);
sl_rc sl_keep_proof_read(struct sl_view text, uint8_t ret[SL_SHA256_BYTES], bool *from_medium,
                         struct sl_err *err);

/* ---- free space ---- */

/* Writes "free BYTES\n", and returns its length. */
size_t sl_keep_free_space_text(uint64_t bytes, char ret[SL_KEEP_ANSWER_MAX]);
sl_rc sl_keep_free_space_read(struct sl_view text, uint64_t *ret, struct sl_err *err);
