/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Timestamps, which prove that a testimony existed by a date. Declares the pages of hashes (lines)
 * that RFC 3161 timestamp authorities have signed (docs/format/timestamps.md), and the list of
 * those authorities.
 */
#pragma once

#include "crypto/timestamp_root.h"
#include "format/timestamps.h"
#include "production/production.h"
#include "testimony/timestamp_roots.h"

#define SL_AUTHORITIES_MAX     SL_TIMESTAMP_PROOFS_MAX
#define SL_AUTHORITY_NAME_TEXT 33u

struct sl_timestamps_authority {
    char name[SL_AUTHORITY_NAME_TEXT];
    char url[512];
};
struct sl_timestamps_authorities { /* the timestamp authorities that this home uses */
    struct sl_timestamps_authority at[SL_AUTHORITIES_MAX];
    size_t count;
    struct sl_buf roots; /* PEM root certificates, in addition to the system's */
};
/* Read the home's file `authorities`, with lines `NAME URL [ROOT.pem]`. Without that file, use
 * default authorities that most systems trust. The caller clears *ret, even after a failure. */
sl_rc sl_timestamps_read_authorities(struct sl *sl, const char *home,
                                     struct sl_timestamps_authorities *ret, struct sl_err *err);
void sl_timestamps_authorities_clear(struct sl_timestamps_authorities *list);

struct sl_timestamps_day {
    char text[16]; /* "2026-05-14" in UTC; "" for 0 */
};
struct sl_timestamps_day sl_timestamps_format_day(int64_t seconds);

struct sl_timestamps_reply { /* this home's result for one proof of a page */
    /* A reply is verified if its certificate chain ends in a trusted root (DATED-7). */
    enum { SL_REPLY_NONE, SL_REPLY_UNVERIFIED, SL_REPLY_VERIFIED } state;
    struct sl_timestamp stamp; /* set unless the state is NONE */
    struct sl_buf root;        /* PEM, or empty; for an unverified reply it comes from the entry */
};
struct sl_timestamps_entry {
    struct sl_timestamp_page data;
    struct sl_buf bytes; /* the storage that `data` points into */
    uint8_t hash[SL_SHA256_BYTES];
    struct sl_timestamps_reply replies[SL_TIMESTAMP_PROOFS_MAX]; /* one for each of data.proofs */
    int64_t verified_time; /* time of the second verified authority (DATED-5); 0: fewer than two */
    /* if `verified_time` is 0: the same, counting unverified replies too */
    int64_t unverified_time;
    bool trusted; /* its journal entry is trusted */
};
void sl_timestamps_entry_clear(struct sl_timestamps_entry *page);
/* Verify the replies in page->data and fill in the rest. The key folder saves the root of each
 * valid one. */
sl_rc sl_timestamps_verify_page(struct sl_timestamps_entry *page, struct sl_view roots,
                                struct sl_timestamp_roots *saved_roots, struct sl_err *err);
void sl_timestamps_hash_page(const struct sl_timestamp_page *page, uint8_t ret[SL_SHA256_BYTES]);
/* The page's timestamp, verified or not; 0 if it has none. */
int64_t sl_timestamps_verified_or_claimed_time(const struct sl_timestamps_entry *page);
bool sl_timestamps_page_has_root_certificate(const struct sl_timestamp_page *page,
                                             struct sl_view root);

struct sl_timestamps {
    struct sl_timestamps_entry *at;
    size_t count, capacity;
    /* An untrusted entry was left out, because only its signatures could justify it (DATED-7). */
    bool needs_verifier;
};
/* Read all timestamped pages from the journal. The caller clears *ret, even after a failure. */
sl_rc sl_timestamps_load(struct sl_journal *j, struct sl_view roots,
                         struct sl_timestamp_roots *saved_roots, struct sl_timestamps *ret,
                         struct sl_err *err);
void sl_timestamps_clear(struct sl_timestamps *timestamps);

struct sl_testimony_entry;
/* A testimony's two lines (salted hashes) and their salts: one for its journal entry, and one for
 * its own body. */
struct sl_timestamps_hashes {
    uint8_t entry_salt[SL_SHA256_BYTES], entry[SL_SHA256_BYTES];
    uint8_t text_salt[SL_SHA256_BYTES], text[SL_SHA256_BYTES];
};
sl_rc sl_timestamps_hash_testimony(const struct sl_vault *v, const struct sl_testimony_entry *item,
                                   struct sl_timestamps_hashes *ret, struct sl_err *err);
/* Compute only the entry's line, for an entry that this home cannot read. */
sl_rc sl_timestamps_hash_entry(const struct sl_vault *v, const struct sl_journal_entry *e,
                               struct sl_timestamps_hashes *ret, struct sl_err *err);

struct sl_timestamps_match {
    const struct sl_timestamps_entry *verified;   /* the earliest; NULL: none */
    const struct sl_timestamps_entry *unverified; /* the earliest, unless `verified` is earlier */
};
enum { SL_BY_TEXT_HASH = 1, SL_BY_ENTRY_HASH = 2 };
/* Find the pages that timestamp a testimony, using the hashes that `hash_kinds` selects. */
struct sl_timestamps_match sl_timestamps_find_earliest(const struct sl_timestamps *timestamps,
                                                       const struct sl_timestamps_hashes *hashes,
                                                       unsigned hash_kinds);
