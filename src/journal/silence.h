/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * How long authors have been silent, as one home counts it (docs/format/voice.md, VIGIL-2). Days
 * are counted from look to look, so that a clock that jumps adds a week at most, a cut line adds
 * nothing, and who does not look is late and never early. No I/O. A home keeps this of each text
 * that waits:
 *
 *   bytes   what
 *   8       magic, "SLWAIT", a newline and a zero
 *   4       version, 1
 *   4       looks since the author was heard
 *   4       how often they were heard since the first look
 *   4       sessions below, 1024 at most
 *   4       how many days of silence the text waits for
 *   8       the first look, seconds since 1970 by the home's clock
 *   8       the last one
 *   8       seconds of silence
 *   8       fingerprint of the authors' sessions that are not below; 0: there are none
 *   12 each the first 8 bytes of a session, how many entries of it were seen (4)
 */
#pragma once

#include "journal/load.h"

#define SL_SILENCE_SESSIONS_MAX 1024u
#define SL_SILENCE_HEAD_BYTES   60u
#define SL_SILENCE_EACH_BYTES   12u /* a session */
#define SL_SILENCE_BYTES_MAX                                                                       \
    (SL_SILENCE_HEAD_BYTES + SL_SILENCE_EACH_BYTES * SL_SILENCE_SESSIONS_MAX)

struct sl_silence { /* all zero: there was no look yet */
    uint32_t looks, heard;
    uint32_t wait; /* days; known here where no keeper answers */
    int64_t first, last;
    uint64_t seconds;
    /* What was seen of the author: keepers that roll back, and give it again, are no sign of life.
     * Sessions that do not fit here share one fingerprint; any change of it ends the silence. */
    uint64_t rest;
    size_t session_count;
    struct sl_silence_session {
        uint8_t name[8];
        uint32_t entries;
    } sessions[SL_SILENCE_SESSIONS_MAX];
};

/* What the journal says of a text's wait. Each who asked for one has to be silent: nobody's word
 * takes the place of another's (VIGIL-5). */
struct sl_wait {
    unsigned days; /* the longest; 0: it waits for nothing */
    size_t author_count, author_room;
    const uint8_t **authors; /* keys, borrowed from the journal; sorted, each once */
};
sl_rc sl_wait_add(struct sl_wait *w, const uint8_t author[SL_SIGN_PUBLIC_BYTES], unsigned days,
                  struct sl_err *err);
void sl_wait_clear(struct sl_wait *w);

/* A look at the journal, at `now` by this machine's clock. It counts only where that is sound. */
void sl_silence_look(struct sl_silence *s, const struct sl_journal *j, const struct sl_wait *w,
                     int64_t now);
/* Whole days of silence. */
unsigned sl_silence_days(const struct sl_silence *s);

sl_rc sl_silence_write(const struct sl_silence *s, struct sl_buf *out, struct sl_err *err);
sl_rc sl_silence_read(struct sl_view in, struct sl_silence *ret, struct sl_err *err);
