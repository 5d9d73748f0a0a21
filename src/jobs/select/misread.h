/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides whether a roll is a misread copy of its card, and finds the good roll of that card.
 * docs/format/misread.md has the rules.
 */
#pragma once

#include "production/production.h"

#define SL_ROLL_PATH_TEXT (SL_ALIAS_MAX + SL_ROLL_NAME_TEXT + 4)

struct sl_misread {
    /* the roll is marked, or a better verified roll of the same name contradicts it */
    bool is_misread;
    bool same_card;    /* a good roll was found, and is known to be of the same card */
    size_t good_index; /* index of the good roll; SIZE_MAX: there is none */
    char good_path[SL_ROLL_PATH_TEXT]; /* "camera/A001~2", a locked roll's number, or "" */
};

/* Reads manifests only if a better verified roll has the same name. */
sl_rc sl_misread_assess(struct sl *sl, const struct sl_production *prod, struct sl_journal *j,
                        const struct sl_roll *roll, struct sl_misread *ret, struct sl_err *err);
/* For a misread roll: fails with SL_E_BROKEN, and says which roll to use. */
sl_rc sl_misread_fail_with_advice(struct sl *sl, const struct sl_production *prod,
                                  struct sl_journal *j, const struct sl_roll *roll,
                                  struct sl_err *err);
/* Warns that the roll is misread, and names the good roll. */
void sl_misread_warn(struct sl *sl, const struct sl_roll *roll, const struct sl_misread *m);
/* Sets `withheld` in every trusted roll that is misread, with a warning. */
sl_rc sl_misread_withhold_rolls(struct sl *sl, const struct sl_production *prod,
                                struct sl_journal *j, struct sl_err *err);
