/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The film-makers' signers file as a home knows it: which signing key each trustee announced, the
 * first valid VOICE.txt of these trustees (which is never replaced), and who has signed a text
 * (docs/format/signers.md). New trustees have their own signers file, which succeeds the previous
 * one.
 */
#pragma once

#include "context/entry_writer.h"
#include "context/quorum.h"
#include "crypto/ssh_sign.h"
#include "signing/signers.h"

struct sl_makers {
    struct sl_quorum quorum; /* the quorum that the signers file belongs to */
    struct sl_trustee_info trustees[SL_TRUSTEES_MAX]; /* trustee i at index i - 1 */
    unsigned number;            /* this home's trustee number; 0 if it has none */
    struct sl_voice_file voice; /* count is 0 if this home has seen none */
    struct sl_buf file;         /* VOICE.txt */
    /* If this home had seen no signers file and then found several at once (VOICE-4), this is one
     * of them. Otherwise its count is 0. A trustee's signature is the same for each of them. */
    struct sl_voice_file met;
    /* a signers file that was ignored because it lacks this trustee */
    struct sl_voice_file without_me;
};
/* Loads what the home and the journal (may be NULL) know about the newest trustees who have a
 * signers file. Returns SL_E_REFUSED if there are no trustees. If exactly one signers file is
 * found, it is stored; several cause a warning. The caller clears *ret, also after a failure.
 * Defined in signers_load.c. */
sl_rc sl_makers_load(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                     struct sl_makers *ret, struct sl_err *err);
/* Does the same for the current trustees, who may have no signers file yet. */
sl_rc sl_makers_today(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                      struct sl_makers *ret, struct sl_err *err);
/* Does the same for the newest trustees before that epoch who have a signers file. quorum.count is
 * 0 if there are none. */
sl_rc sl_makers_before(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j, uint32_t epoch,
                       struct sl_makers *ret, struct sl_err *err);
/* Does the same for the trustees among whom this home's person is or was. If there are none, it
 * works like sl_makers_load(). */
sl_rc sl_makers_mine(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                     struct sl_makers *ret, struct sl_err *err);
void sl_makers_clear(struct sl_makers *m);

/* Returns true if that trustee announced that key. The key is derived from an identity, so it is
 * always the same. Somebody who has the identity could announce other keys: each counts as that
 * trustee's, and none replaces another. */
bool sl_makers_has_announced(const struct sl_journal *j, const struct sl_quorum *q, unsigned number,
                             const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
/* Returns true if this home's trustee has announced their signing key. */
bool sl_makers_is_announced(const struct sl_makers *m, const struct sl_vault *v,
                            const struct sl_journal *j);
/* Fills *ret with the keys that the trustees announced (`keys` and `has`), the number of trustees
 * and the number of signatures needed. */
void sl_makers_announced(const struct sl_makers *m, const struct sl_journal *j,
                         struct sl_voice_file *ret);
/* VOICE-18: returns the trustees in `voice` who announced several keys, or the same key as another
 * trustee. Bit i is trustee i. A trustee's home knows its own key, and puts it into `voice`. */
uint32_t sl_makers_key_conflicts(const struct sl_makers *m, const struct sl_vault *v,
                                 const struct sl_journal *j, struct sl_voice_file *voice);
/* Checks a signers file against the quorum and, if `j` is not NULL, against the keys that the
 * trustees announced. With SL_E_REFUSED, `err` says which line is wrong. */
sl_rc sl_makers_judge(const struct sl_makers *m, const struct sl_journal *j,
                      const struct sl_voice_file *voice, struct sl_err *err);
/* Returns true if this trustee's signing key is not in the signers file. */
bool sl_makers_leaves_me_out(const struct sl_makers *m, const struct sl_vault *v,
                             const struct sl_voice_file *voice);
/* Stores a signers file as the first that this home has seen for these trustees. */
sl_rc sl_makers_keep(struct sl_makers *m, const struct sl_vault_open *o, struct sl_view file,
                     struct sl_err *err);

/* Gets the key with which this home's person signs texts. The caller frees ret->bytes. */
sl_rc sl_makers_own_key(const struct sl_vault *v, struct sl_sign_key *ret, struct sl_err *err);
/* Does the same, but returns SL_E_REFUSED if the signers file has no line with that key
 * (VOICE-4). */
sl_rc sl_makers_key(const struct sl_makers *m, const struct sl_vault *v,
                    const struct sl_voice_file *voice, struct sl_sign_key *ret, struct sl_err *err);

/* The trustees who have signed a text, according to the journal. */
struct sl_signers {
    uint32_t yes, no; /* bit i: trustee i signed; answered without a valid signature */
    struct sl_ssh_signature by[SL_TRUSTEES_MAX]; /* signature i at index i - 1 */
};
sl_rc sl_makers_signers(struct sl_journal *j, const struct sl_quorum *q,
                        const struct sl_voice_file *voice, struct sl_view text,
                        struct sl_signers *ret, struct sl_err *err);

/* ---- announcing signing keys (trustee_signing_key.c) ---- */

#define SL_ANNOUNCEMENT_BYTES 256u

/* Writes an entry. For a trustee, it also announces the signing key unless the journal already has
 * it. */
sl_rc sl_announce_with(struct sl *sl, struct sl_vault_open *o, const struct sl_journal *j,
                       const struct sl_saying *what, struct sl_err *err);
/* Appends an encrypted text for `acks`, which writes it to the journal. A trustee who is offline
 * cannot know about an appointed administrator, so such an administrator decrypts the text with the
 * journal key. */
enum { SL_FOR_FOUNDER = 1, SL_FOR_JOURNAL_KEY = 2 };
sl_rc sl_text_for_maker(const struct sl_vault *v, struct sl_view bytes, unsigned readers,
                        struct sl_buf *out, struct sl_err *err);
/* Appends such a text that announces this trustee's signing key. */
sl_rc sl_announce_text(const struct sl_vault *v, struct sl_buf *out, struct sl_err *err);
/* Checks whether `body` is such an announcement, and sets *number to its trustee. Returns
 * SL_E_MISSING if it is something else. Sets *known if the journal already has it. */
sl_rc sl_announced(const struct sl_vault *v, const struct sl_journal *j, struct sl_view body,
                   unsigned *number, bool *known, struct sl_err *err);
