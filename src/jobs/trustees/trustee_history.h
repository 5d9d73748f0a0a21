/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Records in a trustee's home which requests they were shown and how they answered, in one small
 * file per request, named by its hash. A requester chooses the request's ID and can retract an
 * entry, so only this record distinguishes the request that the trustee read from another whose ID
 * begins the same way.
 */
#pragma once

#include "production/production.h"
#include "quorum/request.h"

enum sl_history_answer { SL_HISTORY_UNANSWERED, SL_HISTORY_APPROVED, SL_HISTORY_REFUSED };

/* Writes a request's hash in hex, the form in which people and programs refer to it. */
void sl_history_request_hash_hex(const struct sl_request *r, char ret[SL_REQUEST_ID_TEXT]);

/* Makes the placeholder request under which a signed or refused text is recorded: the text's hash,
 * and an ID derived from it. */
void sl_history_key_for_text(struct sl_view text, struct sl_request *ret);

sl_rc sl_history_record_answer(const struct sl_production *prod, const struct sl_request *r,
                               enum sl_history_answer answer, struct sl_err *err);
/* Sets *ret to the earlier answer to a request that is being shown, and records that it was shown
 * if that is new. */
sl_rc sl_history_note_shown(const struct sl_production *prod, const struct sl_request *r,
                            enum sl_history_answer *ret, struct sl_err *err);

/* Reads the earlier answer, and records nothing. SL_E_MISSING: the request was never shown. */
sl_rc sl_history_get_answer(const struct sl_production *prod, const struct sl_request *r,
                            enum sl_history_answer *ret, struct sl_err *err);

/* Calls `each` for every request that was shown here, with its hash in hex. */
typedef void sl_history_each(void *ctx, const char *hash);
sl_rc sl_history_list_requests(const struct sl_production *prod, sl_history_each *each, void *ctx,
                               struct sl_err *err);
