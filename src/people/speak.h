/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The makers' own word: `say` and `voice` without --mine.
 */
#pragma once

#include "desk/vault.h"
#include "format/speech.h"
#include "people/makers.h"

sl_rc sl_makers_say(struct sl *sl, const struct sl_say *job, struct sl_said_letter *ret,
                    struct sl_err *err);
/* Append the page that goes out with a voice, where job->out asks for one: the page that this home
 * handed out before, whatever a newer program makes; else a new one, which is kept (VOICE-6).
 * Nothing is appended where this program was built without it. */
sl_rc sl_voice_page(struct sl *sl, const struct sl_voice_get *job, struct sl_home *home,
                    struct sl_age_identity *person, struct sl_view voice, struct sl_buf *page,
                    struct sl_err *err);

/* ---- any text that the trustees are to sign ---- */

struct sl_speaker { /* a member's home at work */
    struct sl *sl;
    struct sl_vault_open open;
    struct sl_journal *journal; /* NULL: no keeper answered */
    struct sl_makers makers;
};
/* SL_E_REFUSED where the makers have no voice. The caller clears *ret, also after a failure. */
sl_rc sl_speaker_open(struct sl *sl, const struct sl_home_at *at, struct sl_speaker *ret,
                      struct sl_err *err);
void sl_speaker_clear(struct sl_speaker *s);

/* Append the makers' VOICE.txt, and the page for it as sl_voice_page() does. It is made where the
 * trustees in force have none. SL_E_RETRY: *file is what waits for signatures. The caller clears
 * *s, which begins with `sl` and perhaps an open home, also after a failure. */
sl_rc sl_makers_voice(struct sl_speaker *s, const struct sl_voice_get *job, struct sl_buf *file,
                      struct sl_buf *page, struct sl_voice_got *ret, struct sl_err *err);

/* VOICE-15: collect what trustees before these have signed of this voice, beside the VOICE.txt at
 * `path`. */
struct sl_signed_before {
    unsigned need, signers; /* by their own voice; 0 and 0: they had none */
};
sl_rc sl_speaker_hand_on(struct sl_speaker *s, const char *path, bool dry_run,
                         struct sl_signed_before *ret, struct sl_err *err);

/* Speak as the newest of those who have a voice, today's or any before, whose it is as `is_theirs`
 * says. Where it is nobody's, today's go on. */
typedef sl_rc sl_is_theirs(void *who, const struct sl_makers *m, bool *ret, struct sl_err *err);
sl_rc sl_speaker_as(struct sl_speaker *s, sl_is_theirs *is_theirs, void *who, struct sl_err *err);

struct sl_speech {
    struct sl_text_body about;
    const char *path; /* where the text lies: signatures are collected beside it */
    uint32_t against; /* of a withdrawal: bit i: trustee i has objected */
    bool dry_run;
};
/* Collect what was signed; ask the trustees where that is too little, and this person has not.
 * SL_OK: enough have signed, or this run was the first to ask (ret->asked). SL_E_RETRY: signatures
 * are missing. */
sl_rc sl_speaker_say(struct sl_speaker *s, const struct sl_speech *what, struct sl_said_letter *ret,
                     struct sl_err *err);

/* The same for what is of no use before enough have signed: SL_E_RETRY where it was just asked for,
 * too. */
sl_rc sl_speaker_ask(struct sl_speaker *s, const struct sl_speech *what, struct sl_said_letter *ret,
                     struct sl_err *err);

/* Whether somebody asked the trustees for this text, and whether this person did: only that is sure
 * to hold the text it names. And ask them. */
bool sl_text_is_asked(const struct sl_vault *v, const struct sl_journal *j, struct sl_view text,
                      bool *mine);
/* `m`: those who speak; NULL: the trustees in force. */
sl_rc sl_text_ask(struct sl *sl, struct sl_vault_open *o, const struct sl_journal *j,
                  const struct sl_text_body *about, const struct sl_makers *m, struct sl_err *err);
