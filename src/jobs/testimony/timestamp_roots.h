/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Saves the root certificate with which this home verified each timestamp reply, so that the reply
 * stays valid here when the root leaves the system's store.
 *
 * A root is saved for one reply and is not trusted for any other: it may have been removed because
 * its key was stolen, and could then sign any past date.
 *
 * The file `roots/HEX` has the root as PEM, encrypted to the journal key. Its name is the first 16
 * bytes of S in DATED-2 (docs/format/timestamps.md), with the reply's SHA-256 as e.
 */
#pragma once

#include "production/production.h"

struct sl_timestamp_roots {
    struct sl *sl;
    const struct sl_production *prod;
    struct sl_filestore *filestore; /* NULL until the folder is needed */
    bool warned;
};
void sl_timestamp_roots_clear(struct sl_timestamp_roots *store);

/* Append this reply's root certificate (PEM) to `root`. SL_E_MISSING: this home has none. */
sl_rc sl_timestamp_roots_find(struct sl_timestamp_roots *store, struct sl_view reply,
                              struct sl_buf *root, struct sl_err *err);
/* Save a reply's root certificate. If the home cannot be written, this warns once; the reply is
 * still valid today. */
void sl_timestamp_roots_save(struct sl_timestamp_roots *store, struct sl_view reply,
                             struct sl_view root);
