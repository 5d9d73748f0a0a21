/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Counts the days since the authors of a waiting text last checked in, as seen by one home
 * (docs/format/signers.md, VIGIL-2). Time is added from one check of the journal to the next. A
 * clock jump therefore adds at most a week, a network outage adds nothing, and a home that checks
 * rarely is late, never early. There is no I/O here. A home stores this for each waiting text:
 *
 *   bytes    field
 *   8        magic: "SLWAIT", a newline and a zero byte
 *   4        version: 1
 *   4        checks since the author was last active
 *   4        times that the author was found active since the first check
 *   4        number of sessions below, at most 1024
 *   4        days without a check-in that the text waits for
 *   8        time of the first check, in seconds since 1970 by the home's clock
 *   8        time of the last check
 *   8        seconds without a check-in
 *   8        fingerprint of the authors' sessions not listed below; 0: there are none
 *   12 each  first 8 bytes of a session, number of its entries seen (4)
 */
#pragma once

#include "journal/load.h"

#define SL_CHECK_IN_SESSIONS_MAX  1024u
#define SL_CHECK_IN_HEADER_BYTES  60u
#define SL_CHECK_IN_SESSION_BYTES 12u
#define SL_CHECK_IN_BYTES_MAX                                                                      \
    (SL_CHECK_IN_HEADER_BYTES + SL_CHECK_IN_SESSION_BYTES * SL_CHECK_IN_SESSIONS_MAX)

struct sl_check_in_timer { /* all zero before the first check */
    uint32_t checks, resets;
    uint32_t wait_days; /* stored so that it is known when no keeper is reachable */
    int64_t first_check, last_check;
    uint64_t seconds;
    /* The author's entries seen so far, so that a keeper that rolls back and then restores entries
     * does not fake a check-in. Sessions that do not fit in the table share `overflow_hash`; any
     * change to it resets the count. */
    uint64_t overflow_hash;
    size_t session_count;
    struct sl_check_in_session {
        uint8_t key_prefix[8];
        uint32_t entries;
    } sessions[SL_CHECK_IN_SESSIONS_MAX];
};

/* The waiting condition of a text, according to the journal. Everyone who asked for a wait must
 * have stopped checking in; no author's request replaces another's (VIGIL-5). */
struct sl_check_in_wait {
    unsigned days; /* the longest wait requested; 0: no wait */
    size_t author_count, author_capacity;
    const uint8_t **authors; /* keys, borrowed from the journal; sorted, without duplicates */
};
sl_rc sl_check_in_wait_add_author(struct sl_check_in_wait *w,
                                  const uint8_t author[SL_SIGN_PUBLIC_BYTES], unsigned days,
                                  struct sl_err *err);
void sl_check_in_wait_clear(struct sl_check_in_wait *w);

/* Updates the count from the journal, at time `now` by this machine's clock. The result is valid
 * only if sl_journal_io_status() succeeds. */
void sl_check_in_timer_update(struct sl_check_in_timer *timer, const struct sl_journal *j,
                              const struct sl_check_in_wait *w, int64_t now);
/* Returns the number of whole days without a check-in. */
unsigned sl_check_in_days_inactive(const struct sl_check_in_timer *timer);

sl_rc sl_check_in_timer_write(const struct sl_check_in_timer *timer, struct sl_buf *out,
                              struct sl_err *err);
sl_rc sl_check_in_timer_read(struct sl_view in, struct sl_check_in_timer *ret, struct sl_err *err);
