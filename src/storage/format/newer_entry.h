/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds out who wrote a stored entry whose own layout is of a later version (ENTRY-15).
 */
#pragma once

#include "format/session.h"

struct sl_newer_entry {
    uint8_t production[SL_PRODUCTION_BYTES];
    uint8_t session[SL_SESSION_BYTES];
    uint8_t author[SL_SIGN_PUBLIC_BYTES];
    uint64_t number;
};

/* Reads the fields that every version keeps from the decrypted content. Returns false unless the
 * session has signed the record, and the author has certified the session. */
bool sl_newer_entry_read(struct sl_view plain, struct sl_newer_entry *ret);
