/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The film-makers' signers file as a home knows it: which signing key each trustee announced, the
 * first valid VOICE.txt of these trustees (which is never replaced), and who has signed a text
 * (docs/format/signers.md). New trustees have their own signers file, which succeeds the previous
 * one.
 */
#pragma once

#include "crypto/ssh_sign.h"
#include "entry_writing/entry_writer.h"
#include "lockers/quorum.h"
#include "signing/signers.h"

struct sl_signers_state {
    struct sl_quorum quorum; /* the quorum that the signers file belongs to */
    struct sl_trustee_info trustees[SL_TRUSTEES_MAX]; /* trustee i at index i - 1 */
    unsigned own_number;           /* this home's trustee number; 0 if it has none */
    struct sl_signers_file parsed; /* count is 0 if this home has seen none */
    struct sl_buf file;            /* VOICE.txt */
    /* If this home had seen no signers file and then found several at once (VOICE-4), this is one
     * of them. Otherwise its count is 0. A trustee's signature is the same for each of them. */
    struct sl_signers_file ambiguous;
    /* a signers file that was ignored because it lacks this trustee */
    struct sl_signers_file without_me;
};
/* Loads what the home and the journal (may be NULL) know about the newest trustees who have a
 * signers file. Returns SL_E_REFUSED if there are no trustees. If exactly one signers file is
 * found, it is stored; several cause a warning. The caller clears *ret, also after a failure.
 * Defined in signers_load.c. */
sl_rc sl_signers_load_newest_available(struct sl *sl, struct sl_production *prod,
                                       struct sl_journal *j, struct sl_signers_state *ret,
                                       struct sl_err *err);
/* Does the same for the current trustees, who may have no signers file yet. */
sl_rc sl_signers_load_for_current_quorum(struct sl *sl, struct sl_production *prod,
                                         struct sl_journal *j, struct sl_signers_state *ret,
                                         struct sl_err *err);
/* Does the same for the newest trustees before that epoch who have a signers file. quorum.count is
 * 0 if there are none. */
sl_rc sl_signers_load_newest_before_epoch(struct sl *sl, struct sl_production *prod,
                                          struct sl_journal *j, uint32_t epoch,
                                          struct sl_signers_state *ret, struct sl_err *err);
/* Does the same for the trustees among whom this home's person is or was. If there are none, it
 * works like sl_signers_load_newest_available(). */
sl_rc sl_signers_load_for_own_quorum(struct sl *sl, struct sl_production *prod,
                                     struct sl_journal *j, struct sl_signers_state *ret,
                                     struct sl_err *err);
void sl_signers_state_clear(struct sl_signers_state *state);

/* Returns true if that trustee announced that key. The key is derived from an identity, so it is
 * always the same. Somebody who has the identity could announce other keys: each counts as that
 * trustee's, and none replaces another. */
bool sl_signers_has_announced(const struct sl_journal *j, const struct sl_quorum *q,
                              unsigned trustee_number, const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
/* Returns true if this home's trustee has announced their signing key. */
bool sl_signers_is_own_key_announced(const struct sl_signers_state *state, const struct sl_vault *v,
                                     const struct sl_journal *j);
/* Fills *ret with the keys that the trustees announced, the number of trustees and the number of
 * signatures needed. */
void sl_signers_get_announced_keys(const struct sl_signers_state *state, const struct sl_journal *j,
                                   struct sl_signers_file *ret);
/* Returns the trustees in the signers file who announced several keys, or the same key as another
 * trustee (VOICE-18). Bit i is trustee i. A trustee's home knows its own key, and puts it into
 * `signers_file`. */
uint32_t sl_signers_find_key_conflicts(const struct sl_signers_state *state,
                                       const struct sl_vault *v, const struct sl_journal *j,
                                       struct sl_signers_file *signers_file);
/* Checks a signers file against the quorum and, if `j` is not NULL, against the keys that the
 * trustees announced. With SL_E_REFUSED, `err` says which line is wrong. */
sl_rc sl_signers_validate_file(const struct sl_signers_state *state, const struct sl_journal *j,
                               const struct sl_signers_file *signers_file, struct sl_err *err);
/* Returns true if this trustee's signing key is not in the signers file. */
bool sl_signers_omits_own_key(const struct sl_signers_state *state, const struct sl_vault *v,
                              const struct sl_signers_file *signers_file);
/* Stores a signers file as the first that this home has seen for these trustees. */
sl_rc sl_signers_save_file(struct sl_signers_state *state, const struct sl_production *prod,
                           struct sl_view file, struct sl_err *err);

/* Gets the key with which this home's person signs texts. The caller frees ret->bytes. */
sl_rc sl_signers_get_own_private_key(const struct sl_vault *v, struct sl_sign_key *ret,
                                     struct sl_err *err);
/* Does the same, but returns SL_E_REFUSED if the signers file has no line with that key
 * (VOICE-4). */
sl_rc sl_signers_get_own_private_key_if_listed(const struct sl_signers_state *state,
                                               const struct sl_vault *v,
                                               const struct sl_signers_file *signers_file,
                                               struct sl_sign_key *ret, struct sl_err *err);

/* The trustees who have signed a text, according to the journal. */
struct sl_signers_tally {
    /* bit i: trustee i signed; answered without a valid signature */
    uint32_t signed_mask, refused_mask;
    struct sl_ssh_signature signatures[SL_TRUSTEES_MAX]; /* signature i at index i - 1 */
};
sl_rc sl_signers_collect_signatures(struct sl_journal *j, const struct sl_quorum *q,
                                    const struct sl_signers_file *signers_file, struct sl_view text,
                                    struct sl_signers_tally *ret, struct sl_err *err);

/* ---- Announcing signing keys (trustee_signing_key.c) ---- */

#define SL_ANNOUNCEMENT_BYTES 256u

/* Writes an entry. For a trustee, it also announces the signing key unless the journal already has
 * it. */
sl_rc sl_signers_publish_entry(struct sl *sl, struct sl_production *prod,
                               const struct sl_journal *j, const struct sl_entry_content *entry,
                               struct sl_err *err);
/* Does the same, and also returns the keepers that took the entry. `stored` may be NULL. */
sl_rc sl_signers_publish_entry_counted(struct sl *sl, struct sl_production *prod,
                                       const struct sl_journal *j,
                                       const struct sl_entry_content *entry, uint32_t *stored,
                                       struct sl_err *err);
/* Appends a text for `acks`, which writes it to the journal. It is encrypted to the journal key,
 * because a trustee who is offline cannot know who the administrator is now. */
sl_rc sl_signers_encrypt_for_administrator(const struct sl_vault *v, struct sl_view bytes,
                                           struct sl_buf *out, struct sl_err *err);
/* Appends such a text that announces this trustee's signing key. */
sl_rc sl_signers_write_encrypted_key_announcement(const struct sl_vault *v, struct sl_buf *out,
                                                  struct sl_err *err);
/* Checks whether `body` is such an announcement, and sets *trustee_number to its trustee. Returns
 * SL_E_MISSING if it is something else. Sets *known if the journal already has it. */
sl_rc sl_signers_verify_announcement(const struct sl_vault *v, const struct sl_journal *j,
                                     struct sl_view body, unsigned *trustee_number, bool *known,
                                     struct sl_err *err);
