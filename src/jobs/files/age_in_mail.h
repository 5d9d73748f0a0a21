/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the one age file that `decrypt` reads from a saved mail, or from text copied from a mail.
 */
#pragma once

#include "base/bytes.h"

/* Sets *ret to the age file without armor, or to an empty buffer if there is no complete one. The
 * caller clears it. Returns SL_E_USAGE if the mail also has another age file. If it sets
 * *copies_differ, *ret may be damaged although the mail has an intact copy. */
sl_rc sl_age_in_mail_extract(struct sl_view mail, struct sl_buf *ret, bool *copies_differ,
                             struct sl_err *err);
