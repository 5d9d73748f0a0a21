/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A person's check-ins, and what else the trustees can find of them.
 */
#ifndef SAFELIGHT_CHECK_IN_H
#define SAFELIGHT_CHECK_IN_H

#include <stdbool.h>
#include <stdint.h>

#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>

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
sl_rc sl_read_activity(struct sl *sl, const struct sl_key_location *at, struct sl_activity *ret,
                       struct sl_err *err);

/* Check in: write a journal entry that only says that this person is present. SL_E_RETRY: it has
 * not reached any keeper yet. */
sl_rc sl_check_in(struct sl *sl, const struct sl_key_location *at, struct sl_err *err);

#endif
