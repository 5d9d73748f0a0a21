/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Names the unconfirmed and blocked rolls that a command leaves out, and decides its exit code
 * (ASK-7).
 */
#pragma once

#include "select/find.h"

struct sl_left_out {    /* begins as zeros */
    uint8_t *trust;     /* enum sl_roll_trust, by index in the journal; 0: not left out */
    size_t unconfirmed; /* the number of such rolls */
    bool met;           /* an unconfirmed roll was added since the caller last cleared this */
};
void sl_left_out_clear(struct sl_left_out *left_out);

sl_rc sl_left_out_add(struct sl_left_out *left_out, const struct sl_journal *j,
                      const struct sl_roll *roll, struct sl_err *err);
/* Adds the untrusted rolls in which these terms match a file. This is a search of its own, so that
 * a thief's exact match cannot displace a trusted clip. Sets met[i] if term i matches in an
 * unconfirmed roll. */
sl_rc sl_left_out_add_matches(struct sl *sl, const struct sl_production *prod, struct sl_journal *j,
                              const struct sl_find_term *terms, size_t count,
                              struct sl_left_out *left_out, bool *met, struct sl_err *err);
/* Names each unconfirmed roll and the first blocked ones, and counts the rest. */
void sl_left_out_warn(struct sl *sl, const struct sl_journal *j,
                      const struct sl_left_out *left_out);
/* Returns SL_E_RETRY unless the number is zero. Call it after everything else has succeeded. */
sl_rc sl_left_out_fail_if_unconfirmed(size_t unconfirmed, struct sl_err *err);
/* Returns SL_E_RETRY if the limit on sessions may have dropped unconfirmed rolls (ASK-7). */
sl_rc sl_left_out_fail_if_dropped(const struct sl_journal *j, bool with_revoked,
                                  struct sl_err *err);
