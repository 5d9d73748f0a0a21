/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The forms of `safelight send` that concern parcels.
 */
#pragma once

#include "cli/cli.h"

struct sl_cli_parcel_options {
    const char *folder, *budget, *parcel_size, *again;
    const char *const *used_in;
    size_t used_in_count;
    bool courier, dry_run, arrived;
};

bool sl_cli_has_parcel_option(const struct sl_cli_parcel_options *options);
sl_rc sl_cli_send_parcels(struct sl_cli *c, const struct sl_cli_parcel_options *options,
                          struct sl_err *err);
