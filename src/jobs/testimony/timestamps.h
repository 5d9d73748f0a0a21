/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Timestamps, which prove that a testimony existed by a date. Declares the pages of hashes (lines)
 * that RFC 3161 timestamp authorities have signed (docs/format/timestamps.md), and the list of
 * those authorities.
 */
#pragma once

#include "context/production.h"
#include "crypto/timestamp_root.h"
#include "format/timestamps.h"
#include "testimony/timestamp_roots.h"

#define SL_AUTHORITIES_MAX SL_DATED_PROOFS_MAX
#define SL_AUTHORITY_NAME  33u

struct sl_authority {
    char name[SL_AUTHORITY_NAME];
    char url[512];
};
struct sl_authorities { /* the timestamp authorities that this home uses */
    struct sl_authority at[SL_AUTHORITIES_MAX];
    size_t count;
    struct sl_buf roots; /* PEM root certificates, in addition to the system's */
};
/* Read the home's file `authorities`, with lines `NAME URL [ROOT.pem]`. Without that file, use
 * default authorities that most systems trust. The caller clears *ret, even after a failure. */
sl_rc sl_authorities_read(struct sl *sl, const char *home, struct sl_authorities *ret,
                          struct sl_err *err);
void sl_authorities_clear(struct sl_authorities *a);

struct sl_day {
    char text[16]; /* "2026-05-14" in UTC; "" for 0 */
};
struct sl_day sl_day_of(int64_t seconds);

struct sl_dated_reply { /* this home's result for one proof of a page */
    enum { SL_REPLY_NONE, SL_REPLY_UNCHECKED, SL_REPLY_CHECKED } state; /* DATED-7 */
    struct sl_stamp stamp; /* set unless the state is NONE */
    struct sl_buf root;    /* PEM, or empty; for an unchecked reply it comes from the entry */
};
struct sl_dated_page {
    struct sl_dated d;
    struct sl_buf bytes; /* the storage that `d` points into */
    uint8_t hash[SL_SHA256_BYTES];
    struct sl_dated_reply replies[SL_DATED_PROOFS_MAX]; /* one for each of d.proofs */
    int64_t since;     /* time of the second verified authority (DATED-5); 0: fewer than two */
    int64_t unchecked; /* if `since` is 0: the same, counting unchecked replies too */
    bool trusted;      /* its journal entry is trusted */
};
void sl_dated_page_clear(struct sl_dated_page *page);
/* Verify the replies in page->d and fill in the rest. The home keeps the root of each valid one. */
sl_rc sl_dated_judge(struct sl_dated_page *page, struct sl_view roots, struct sl_kept_roots *kept,
                     struct sl_err *err);
void sl_dated_hash(const struct sl_dated *d, uint8_t ret[SL_SHA256_BYTES]);
/* The page's timestamp, verified or not; 0 if it has none. */
int64_t sl_dated_time(const struct sl_dated_page *page);
bool sl_dated_has_root(const struct sl_dated *d, struct sl_view root);

struct sl_dates {
    struct sl_dated_page *at;
    size_t count, room;
};
/* Read all timestamped pages from the journal. The caller clears *ret, even after a failure. */
sl_rc sl_dates_read(struct sl_journal *j, struct sl_view roots, struct sl_kept_roots *kept,
                    struct sl_dates *ret, struct sl_err *err);
void sl_dates_clear(struct sl_dates *d);

struct sl_told;
/* A testimony's two lines (salted hashes) and their salts: one for its journal entry, and one for
 * its own body. */
struct sl_told_lines {
    uint8_t entry_salt[SL_SHA256_BYTES], entry[SL_SHA256_BYTES];
    uint8_t salt[SL_SHA256_BYTES], text[SL_SHA256_BYTES];
};
sl_rc sl_told_lines_of(const struct sl_vault *v, const struct sl_told *t, struct sl_told_lines *ret,
                       struct sl_err *err);
/* Compute only the entry's line, for an entry that this home cannot read. */
sl_rc sl_entry_line_of(const struct sl_vault *v, const struct sl_journal_entry *e,
                       struct sl_told_lines *ret, struct sl_err *err);

struct sl_text_date {
    const struct sl_dated_page *checked;   /* the earliest; NULL: none */
    const struct sl_dated_page *unchecked; /* the earliest, unless `checked` is earlier */
};
enum { SL_BY_TEXT = 1, SL_BY_ENTRY = 2 };
/* Find the pages that timestamp a testimony, using the lines that `by` selects. */
struct sl_text_date sl_dates_of(const struct sl_dates *d, const struct sl_told_lines *l,
                                unsigned by);
