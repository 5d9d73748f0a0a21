/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Names of rolls, each kept once: every part says that of its roll, and a roll has dozens.
 */
#pragma once

#include "base/bytes.h"
#include "crypto/digest.h"

struct sl_roll_names { /* zero: none */
    char **places;     /* open addressing */
    size_t count, room;
    uint8_t key[SL_SHORT_KEY_BYTES]; /* others choose these names */
};

/* `name` has no NUL. *ret is there until all are cleared. */
sl_rc sl_roll_names_keep(struct sl_roll_names *n, struct sl_view name, const char **ret,
                         struct sl_err *err);
void sl_roll_names_clear(struct sl_roll_names *n);
