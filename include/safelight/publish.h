/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Public API: a person's check-ins, statements and texts, as the trustees can find them.
 */
#ifndef SAFELIGHT_PUBLISH_H
#define SAFELIGHT_PUBLISH_H

#include <safelight.h>

/* This person's entries of one kind, at the keepers that answer. */
struct sl_own_entries {
    unsigned count;
    int64_t newest; /* in seconds since 1970, by this person's clock */
    bool at_server; /* a remote keeper has the newest */
};
struct sl_activity {
    struct sl_own_entries check_ins, statements, texts;
    /* the film-makers' signers file: "none", "current", or "outdated" if only replaced trustees
     * have one */
    const char *signers;
};
/* Read what this person has left for the trustees. Writes no entry. */
sl_rc sl_read_activity(struct sl *sl, const struct sl_home_at *at, struct sl_activity *ret,
                       struct sl_err *err);

#endif
