/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The makers' voice as a home knows it: which key each trustee announced, the first VOICE.txt of
 * these trustees that was right and stays, and who has signed a text (docs/format/voice.md). Later
 * trustees have one of their own, which takes the place of the one before.
 */
#pragma once

#include "crypto/ssh_sign.h"
#include "desk/quorum.h"
#include "desk/scribe.h"
#include "voice/voice.h"

struct sl_makers {
    struct sl_quorum quorum;                          /* whose voice it is */
    struct sl_trustee_info trustees[SL_TRUSTEES_MAX]; /* number i at i - 1 */
    unsigned number;            /* of the trustee whose home this is; 0: nobody's */
    struct sl_voice_file voice; /* count 0: this home has seen none */
    struct sl_buf file;         /* VOICE.txt */
    /* Count 0, or this home had seen none, and met several at once (VOICE-4): one of them. A
     * trustee signs the same for each. */
    struct sl_voice_file met;
    struct sl_voice_file without_me; /* or one that was passed over, for it lacks this trustee */
};
/* What home and journal (may be NULL) know, of the newest trustees who have a voice. SL_E_REFUSED:
 * there are no trustees. The one voice that was found is kept; that there are several is said. The
 * caller clears *ret, also after a failure. In makers_found.c. */
sl_rc sl_makers_load(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                     struct sl_makers *ret, struct sl_err *err);
/* The same of the trustees in force, who may have none yet. */
sl_rc sl_makers_today(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                      struct sl_makers *ret, struct sl_err *err);
/* The same of the newest below that epoch who have one; quorum.count is 0 where nobody has. */
sl_rc sl_makers_before(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j, uint32_t epoch,
                       struct sl_makers *ret, struct sl_err *err);
/* The same of those among whom this home's person is or was a trustee; else sl_makers_load(). */
sl_rc sl_makers_mine(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                     struct sl_makers *ret, struct sl_err *err);
void sl_makers_clear(struct sl_makers *m);

/* Whether a trustee announced that key. Made from an identity, it is always the same. One who has
 * that identity could announce others: each is that trustee's, and none takes another's place. */
bool sl_makers_has_announced(const struct sl_journal *j, const struct sl_quorum *q, unsigned number,
                             const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
/* Whether this home's trustee announced theirs. */
bool sl_makers_is_announced(const struct sl_makers *m, const struct sl_vault *v,
                            const struct sl_journal *j);
/* The keys that trustees announced: fills keys and `has` of *ret, and counts who is wanted. */
void sl_makers_announced(const struct sl_makers *m, const struct sl_journal *j,
                         struct sl_voice_file *ret);
/* VOICE-18: the trustees in `voice` who announced several keys, or the same key as another; bit i
 * is number i. A trustee's home knows its own key, and puts it into `voice`. */
uint32_t sl_makers_key_conflicts(const struct sl_makers *m, const struct sl_vault *v,
                                 const struct sl_journal *j, struct sl_voice_file *voice);
/* Hold a voice against the quorum and (`j` not NULL) against what trustees announced. SL_E_REFUSED
 * says which line is wrong. */
sl_rc sl_makers_judge(const struct sl_makers *m, const struct sl_journal *j,
                      const struct sl_voice_file *voice, struct sl_err *err);
/* Whether this trustee signs with a key that the voice lacks. */
bool sl_makers_leaves_me_out(const struct sl_makers *m, const struct sl_vault *v,
                             const struct sl_voice_file *voice);
/* Keep a voice as the first that this home has seen of these trustees. */
sl_rc sl_makers_keep(struct sl_makers *m, const struct sl_vault_open *o, struct sl_view file,
                     struct sl_err *err);

/* The key by which this home's person signs texts. The caller frees ret->bytes. */
sl_rc sl_makers_own_key(const struct sl_vault *v, struct sl_sign_key *ret, struct sl_err *err);
/* The same, and SL_E_REFUSED where the voice has no such line: VOICE-4. */
sl_rc sl_makers_key(const struct sl_makers *m, const struct sl_vault *v,
                    const struct sl_voice_file *voice, struct sl_sign_key *ret, struct sl_err *err);

/* Who has signed a text, as the journal has it. */
struct sl_signers {
    uint32_t yes, no; /* bit i: trustee i signed it; said something else */
    struct sl_ssh_signature by[SL_TRUSTEES_MAX]; /* number i at i - 1 */
};
sl_rc sl_makers_signers(struct sl_journal *j, const struct sl_quorum *q,
                        const struct sl_voice_file *voice, struct sl_view text,
                        struct sl_signers *ret, struct sl_err *err);

/* ---- announcing (trustee_voice.c) ---- */

#define SL_ANNOUNCEMENT_BYTES 256u

/* Say something, and with it a trustee's voice key, unless the journal has that. */
sl_rc sl_announce_with(struct sl *sl, struct sl_vault_open *o, const struct sl_journal *j,
                       const struct sl_saying *what, struct sl_err *err);
/* Append a text for `acks`, which puts it into the journal. A trustee who is offline cannot know of
 * an appointed administrator, so that one opens it with the journal key. */
enum { SL_FOR_FOUNDER = 1, SL_FOR_JOURNAL_KEY = 2 };
sl_rc sl_text_for_maker(const struct sl_vault *v, struct sl_view bytes, unsigned readers,
                        struct sl_buf *out, struct sl_err *err);
/* Append such a text with this trustee's signing key. */
sl_rc sl_announce_text(const struct sl_vault *v, struct sl_buf *out, struct sl_err *err);
/* Whether `body` is such an announcement, and whose. SL_E_MISSING: it is something else. *known:
 * the journal has it. */
sl_rc sl_announced(const struct sl_vault *v, const struct sl_journal *j, struct sl_view body,
                   unsigned *number, bool *known, struct sl_err *err);
