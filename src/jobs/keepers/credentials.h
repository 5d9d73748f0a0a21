/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Replaces a keeper's credentials.
 */
#pragma once

#include "production/production.h"

/* These change a keeper's credentials in three steps.
 *   - sl_keepers_credentials_replace_from_file() reads them from `file` into the production's
 *     settings. If
 *     `url` (a buffer of `capacity` bytes) is not NULL, the file starts with the keeper's address,
 *     which is stored there. *affected_roles says whom the change affects
 *     (members/stale_credentials.h).
 *   - sl_keepers_credentials_test() checks that the keeper accepts them.
 *   - sl_keepers_credentials_save() saves them, in this home only. */
sl_rc sl_keepers_credentials_replace_from_file(struct sl *sl, struct sl_vault *v,
                                               size_t keeper_index, const char *file, char *url,
                                               size_t capacity, unsigned *affected_roles,
                                               struct sl_err *err);
sl_rc sl_keepers_credentials_test(struct sl *sl, const struct sl_vault *v, size_t keeper_index,
                                  struct sl_err *err);
sl_rc sl_keepers_credentials_save(struct sl *sl, const struct sl_production *prod,
                                  size_t keeper_index, unsigned affected_roles, struct sl_err *err);
