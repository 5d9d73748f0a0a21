/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Works out which parcels the receiver must ask for again. It does no I/O.
 */
#pragma once

#include <safelight.h>

#include "receive/catalogue.h"

/* Fills in the series of *result, whose rolls must have been judged. It also marks the catalogue's
 * complete parcels and superfluous files, and sorts the parcels. */
sl_rc sl_again_list_parcels_to_resend(struct sl_catalogue *c, struct sl_parcels_received *result,
                                      struct sl_err *err);
bool sl_again_is_any_asked_for(const struct sl_parcels_received *result);
