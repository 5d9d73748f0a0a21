/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Records in a trustee's home which requests they were shown and how they answered, in one small
 * file per request, named by its hash. A requester chooses the request's ID and can retract an
 * entry, so only this record distinguishes the request that the trustee read from another whose ID
 * begins the same way.
 */
#pragma once

#include "context/production.h"
#include "quorum/request.h"

enum sl_said { SL_SAID_NOTHING, SL_SAID_YES, SL_SAID_NO };

/* Writes a request's hash in hex, the form in which people and programs refer to it. */
void sl_request_text(const struct sl_request *r, char ret[SL_REQUEST_ID_TEXT]);

/* Makes the placeholder request under which a signed or refused text is recorded: the text's hash,
 * and an ID derived from it. */
void sl_said_text(struct sl_view text, struct sl_request *ret);

sl_rc sl_said_note(const struct sl_vault_open *o, const struct sl_request *r, enum sl_said what,
                   struct sl_err *err);
/* Sets *ret to the earlier answer to a request that is being shown, and records that it was shown
 * if that is new. */
sl_rc sl_said_show(const struct sl_vault_open *o, const struct sl_request *r, enum sl_said *ret,
                   struct sl_err *err);

/* Returns the earlier answer to the request, and records nothing. */
enum sl_said sl_said_before(const struct sl_vault_open *o, const struct sl_request *r);

/* Calls `each` for every request that was shown here, with its hash and the ID that its author
 * chose, both in hex. */
typedef void sl_said_each(void *who, const char *hash, const char *id);
sl_rc sl_said_list(const struct sl_vault_open *o, sl_said_each *each, void *who,
                   struct sl_err *err);
