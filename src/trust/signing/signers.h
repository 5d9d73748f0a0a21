/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The signers file, VOICE.txt (docs/format/signers.md): the keys whose signatures make a text a
 * statement of the film-makers, or of one person. The file explains this in plain language, and is
 * also an "allowed signers" file for `ssh-keygen -Y verify`. No I/O.
 */
#pragma once

#include "base/bytes.h"
#include "base/limits.h"
#include "crypto/age.h"
#include "crypto/sign.h"

#define SL_SIGNERS_FILE_MAX         4096u /* bytes of VOICE.txt */
#define SL_SIGNERS_FINGERPRINT_TEXT 40u   /* 32 digits in groups of four, and NUL */

struct sl_signers_file {
    bool is_personal;     /* belongs to one person, not to a film */
    unsigned need, count; /* `need` of `count` keys must sign; 1 of 1 for a person */
    uint32_t present;     /* bit i: key i is present. `count` includes absent keys */
    uint8_t keys[SL_TRUSTEES_MAX][SL_SIGN_PUBLIC_BYTES]; /* key i at index i - 1 */
};

/* Returns how many of `count` trustees must sign a statement, given that `quorum` of them can
 * unlock a locker (VOICE-2). */
unsigned sl_signers_threshold(unsigned quorum, unsigned count);

/* Appends the file. Returns SL_E_USAGE if there are fewer keys than needed, or if a key appears
 * twice. */
sl_rc sl_signers_file_write(const struct sl_signers_file *signers, struct sl_buf *out,
                            struct sl_err *err);
/* Parses a signers file, which must be all of `in`. Returns SL_E_BROKEN if any byte differs from
 * what Safelight writes. */
sl_rc sl_signers_file_read(struct sl_view in, struct sl_signers_file *ret, struct sl_err *err);

/* Writes the fingerprint of any file, for people to compare aloud. It is the beginning of the
 * file's SHA-256 (VOICE-5). */
void sl_signers_fingerprint(struct sl_view file, char ret[SL_SIGNERS_FINGERPRINT_TEXT]);

/* Derives a person's key for signing texts, either for one production (32 bytes) or, if
 * `production` is empty, for personal use. The caller frees ret->bytes. */
sl_rc sl_signers_derive_signing_key(const struct sl_age_identity *person, struct sl_view production,
                                    struct sl_sign_key *ret, struct sl_err *err);
