/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Distinguishes a server's refusal from a bad copy, for all kinds of remote keeper.
 */
#include "keeper/refusal.h"

#include <string.h>

#include "base/message.h"
#include "base/refusal_text.h"
#include "keeper/remote_protocol.h"

static bool has_kind(const struct sl_err *cause, const char *kind)
{
    return strcmp(cause->kind, kind) == 0;
}

sl_rc sl_refusal_convert_error(const struct sl_remote_call_header *call, sl_rc rc,
                               const struct sl_err *cause, struct sl_err *err)
{
    const bool downloads = call->operation == SL_OP_GET && call->result_bytes > 0;
    const bool queries = call->operation == SL_OP_GET || call->operation == SL_OP_HAS_OBJECT;
    const bool verifies = call->operation == SL_OP_DIGEST || call->operation == SL_OP_READ_BACK;
    const bool denied = has_kind(cause, "wrong-login") || has_kind(cause, "no-permission");

    /* A quota that stops a read limits the traffic, and not the space. */
    if (has_kind(cause, "server-limit") ||
        (has_kind(cause, "cannot-write") && (queries || verifies)))
        return sl_fail_as(err, SL_E_RETRY, SL_CAUSE(cause, .code = "server-limit"), "%s: %s",
                          sl_refusal_text_for_limit(), cause->text);
    /* A query that is merely not permitted keeps its code: write-only credentials expect that. */
    const bool unanswered = downloads
                                ? denied || (rc == SL_E_REFUSED && !has_kind(cause, "not-a-file"))
                                : queries && has_kind(cause, "wrong-login");
    if (denied || unanswered)
        return sl_fail_as(err, unanswered ? SL_E_RETRY : rc, SL_CAUSE(cause), "%s: %s",
                          sl_refusal_text_for_access(), cause->text);
    return sl_fail_from(err, rc, cause);
}
