/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The details of a release that its user types: title, cut, date and contacts, or the reason for a
 * withdrawal. They come from arguments, or from a file, which keeps them out of the process list.
 */
#pragma once

#include "context/library_state.h"
#include "signing/release.h"

/* Fills in the header of a new list. */
sl_rc sl_release_details_set(struct sl_release *r, const struct sl_release_make *job,
                             struct sl_err *err);

struct sl_release_details {
    char film[SL_RELEASE_VALUE_MAX + 1], cut[SL_RELEASE_VALUE_MAX + 1];
    char contacts[SL_RELEASE_CONTACTS_MAX][SL_RELEASE_VALUE_MAX + 1];
    const char *contact_list[SL_RELEASE_CONTACTS_MAX];
};
/* Reads the file into *details, and points the title, cut and contacts of *job there. */
sl_rc sl_release_details_read(struct sl *sl, const char *path, struct sl_release_details *details,
                              struct sl_release_make *job, struct sl_err *err);
sl_rc sl_release_details_read_reason(struct sl *sl, const char *path,
                                     char ret[SL_RELEASE_VALUE_MAX + 1], struct sl_err *err);
