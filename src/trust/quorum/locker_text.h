/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The LOCKER text that goes with a request's file (docs/format/locker-text.md). It carries an
 * encrypted key that is in no invitation: that of a testimony, or of a locker created after setup.
 * A trustee can then answer without the journal. The requester writes the text, so nothing in it is
 * used or shown before it has been verified.
 */
#pragma once

#include "format/session.h"
#include "quorum/later_locker.h"
#include "quorum/request.h"

struct sl_locker_text {
    char name[SL_ALIAS_MAX + 1]; /* name of the locker; for a testimony, its author's name or "" */
    struct sl_locker_key key;
    bool is_statement; /* a testimony; the fields below then prove its entry, as in ENTRY-10 */
    uint8_t record[SL_ENTRY_RECORD_BYTES], signature[SL_SIGNATURE_BYTES], salt[SL_SALT_BYTES];
    uint8_t author[SL_SIGN_PUBLIC_BYTES], block[SL_SHA256_BYTES], certificate[SL_SIGNATURE_BYTES];
};

/* Append the encoding, and parse one that fills `in` exactly. Only the layout is checked. */
sl_rc sl_locker_text_write(const struct sl_locker_text *t, struct sl_buf *out, struct sl_err *err);
sl_rc sl_locker_text_read(struct sl_view in, struct sl_locker_text *ret, struct sl_err *err);

/* Finds, in a message, the text with the key that `r` asks for, and verifies it. Returns
 * SL_E_MISSING if there is none, SL_E_BROKEN if there is none but a text was damaged in transit,
 * and SL_E_REFUSED if it is forged. */
sl_rc sl_locker_text_find_verified(struct sl_view message, const struct sl_quorum *q,
                                   const struct sl_request *r, struct sl_locker_text *ret,
                                   struct sl_err *err);

/* ---- The author of a testimony ---- */

/* Computes the salt of a testimony's key. Anyone can certify another author's session (SESSION-8),
 * so a testimony names its author in this salt, which the session signs (TELL-16). `name` is "" if
 * the author knows no name. */
void sl_locker_text_make_author_salt(const struct sl_locker_key *key,
                                     const uint8_t author[SL_SIGN_PUBLIC_BYTES], const char *name,
                                     uint8_t ret[SL_SALT_BYTES]);

enum sl_author_match {
    SL_AUTHOR_MATCH_UNSTATED,   /* the salt is random and names no author */
    SL_AUTHOR_MATCH_OTHER_KEY,  /* t->author did not write it */
    SL_AUTHOR_MATCH_KEY,        /* t->author, and no name */
    SL_AUTHOR_MATCH_OTHER_NAME, /* t->author, and a name other than t->name */
    SL_AUTHOR_MATCH_NAME,       /* t->author and t->name */
};
enum sl_author_match sl_locker_text_match_author(const struct sl_locker_text *t);
/* Returns the day on which the author claims to have written the testimony, in seconds since 1970,
 * or 0 if it is not stated. */
int64_t sl_locker_text_claimed_day(const struct sl_locker_text *t);
