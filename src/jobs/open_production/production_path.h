/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Resolves a path that the user typed, such as "camera/A001/CLIP", in the journal.
 */
#pragma once

#include "production/production.h"

/* The components of a path such as "camera/A001/CLIP", each of which may be empty. Reading one
 * returns SL_E_MISSING if the locker or roll does not exist. */
struct sl_production_path {     /* must not be moved, because `roll` points into it */
    int locker;                 /* -1: none was named */
    const struct sl_roll *roll; /* NULL if none was named; otherwise points to `roll_storage` */
    struct sl_roll roll_storage;
    struct sl_view subpath;
};
sl_rc sl_production_resolve_path(const struct sl_production *prod, const struct sl_journal *j,
                                 const char *path, struct sl_production_path *ret,
                                 struct sl_err *err);
/* Loads the journal and resolves `path`, for a command that depends on its content. The parts are
 * read again from the keepers (sl_journal_reverify_parts()); if a keeper returns altered data, the
 * whole journal is loaded thoroughly. The caller owns *j, even after a failure. */
sl_rc sl_production_sync_journal_for_path(struct sl *sl, struct sl_production *prod,
                                          const char *path, struct sl_journal **j,
                                          struct sl_production_path *ret, struct sl_err *err);
