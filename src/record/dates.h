/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Since when a text is known to exist: pages of lines that authorities have signed
 * (docs/format/dated.md), and who these authorities are.
 */
#pragma once

#include "crypto/stamp.h"
#include "desk/vault.h"
#include "format/dated.h"

#define SL_AUTHORITIES_MAX SL_DATED_PROOFS_MAX
#define SL_AUTHORITY_NAME  33u

struct sl_authority {
    char name[SL_AUTHORITY_NAME];
    char url[512];
};
struct sl_authorities { /* of this home */
    struct sl_authority at[SL_AUTHORITIES_MAX];
    size_t count;
    struct sl_buf roots; /* PEM, of those whom the machine does not know itself */
};
/* As the home's file `authorities` says, lines `NAME URL [ROOT.pem]`; else those that most machines
 * know. The caller clears *ret, after a failure too. */
sl_rc sl_authorities_read(struct sl *sl, const char *home, struct sl_authorities *ret,
                          struct sl_err *err);
void sl_authorities_clear(struct sl_authorities *a);

struct sl_day {
    char text[16]; /* "2026-05-14" in UTC; "" for 0 */
};
struct sl_day sl_day_of(int64_t seconds);

struct sl_dated_page { /* one that at least one authority has signed */
    struct sl_dated d;
    struct sl_buf bytes; /* which d points into */
    int64_t since;       /* the second of them: DATED-5; 0: there is one alone */
};
struct sl_dates {
    struct sl_dated_page *at;
    size_t count, room;
};
/* Judge a page by its proofs. *since as above; SL_E_REFUSED: nobody who is known has signed it. */
sl_rc sl_dated_judge(const struct sl_dated *d, struct sl_view roots, int64_t *since,
                     struct sl_err *err);
/* All of them in the journal, whoever wrote the entries. The caller clears *ret, after a failure
 * too. */
sl_rc sl_dates_read(struct sl *sl, struct sl_journal *j, struct sl_view roots, struct sl_dates *ret,
                    struct sl_err *err);
void sl_dates_clear(struct sl_dates *d);

struct sl_told;
/* The lines of a text: that of its entry, and that of its own body, with the salt of that one. */
struct sl_told_lines {
    uint8_t entry_salt[SL_SHA256_BYTES], entry[SL_SHA256_BYTES];
    uint8_t salt[SL_SHA256_BYTES], text[SL_SHA256_BYTES];
};
sl_rc sl_told_lines_of(const struct sl_vault *v, const struct sl_told *t, struct sl_told_lines *ret,
                       struct sl_err *err);
/* That of an entry that this home cannot read. */
sl_rc sl_entry_line_of(const struct sl_vault *v, const struct sl_journal_entry *e,
                       struct sl_told_lines *ret, struct sl_err *err);
/* The page with the earliest date that has the text's own line, or (`entry`) its entry's; NULL:
 * there is none that two authorities have signed. */
const struct sl_dated_page *sl_dates_of(const struct sl_dates *d, const struct sl_told_lines *l,
                                        bool entry);
