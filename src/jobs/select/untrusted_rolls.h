/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Names the rolls of revoked and unknown keys that a command leaves out (ARREST-1).
 */
#pragma once

#include "select/find.h"

struct sl_left_out {  /* begins as zeros */
    bool *rolls;      /* by index in the journal */
    size_t undecided; /* how many of them; counted by sl_left_out_warn() */
};
void sl_left_out_clear(struct sl_left_out *left_out);

sl_rc sl_left_out_add(struct sl_left_out *left_out, const struct sl_journal *j,
                      const struct sl_roll *roll, struct sl_err *err);
/* Adds the untrusted rolls in which these terms match a file. This is a search of its own, so that
 * a thief's exact match cannot displace a trusted clip. */
sl_rc sl_left_out_add_matches(struct sl *sl, const struct sl_production *prod, struct sl_journal *j,
                              const struct sl_find_term *terms, size_t count,
                              struct sl_left_out *left_out, struct sl_err *err);
/* Names each undecided roll and the first rejected ones, and counts the rest. */
sl_rc sl_left_out_warn(struct sl *sl, const struct sl_journal *j, struct sl_left_out *left_out,
                       struct sl_err *err);
