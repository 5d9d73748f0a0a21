/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The journal body of LOCKER_NAME, which announces a locker that was created after setup
 * (docs/format/later-lockers.md).
 */
#pragma once

#include "format/setup.h"

#define SL_LOCKER_NAME_BYTES_MAX 256u

struct sl_locker_name {
    struct sl_id id;
    struct sl_id replaces; /* all zero: it replaces no locker */
    char name[SL_ALIAS_MAX + 1];
    struct sl_age_recipient recipient;
};

/* Only the layout is checked. quorum/later_locker.h computes the id that the locker must have. */
sl_rc sl_locker_name_write(const struct sl_locker_name *n, struct sl_buf *out, struct sl_err *err);
sl_rc sl_locker_name_read(struct sl_view in, struct sl_locker_name *ret, struct sl_err *err);
