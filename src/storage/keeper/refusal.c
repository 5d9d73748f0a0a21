/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Distinguishes a server's refusal from a bad copy, for all kinds of remote keeper.
 */
#include "keeper/refusal.h"

#include <string.h>

#include "base/message.h"
#include "keeper/remote_protocol.h"

static bool has_code(const struct sl_err *cause, const char *code)
{
    return strcmp(cause->kind, code) == 0;
}

sl_rc sl_refusal_convert_error(const struct sl_remote_call_header *call, sl_rc rc,
                               const struct sl_err *cause, struct sl_err *err)
{
    const bool downloads = call->operation == SL_OP_GET && call->result_bytes > 0;
    const bool queries = call->operation == SL_OP_GET || call->operation == SL_OP_HAS_OBJECT;
    const bool verifies = call->operation == SL_OP_DIGEST || call->operation == SL_OP_READ_BACK;
    const bool denied = has_code(cause, "wrong-login") || has_code(cause, "no-permission");

    /* A quota that stops a read limits the traffic, and not the space. */
    if (has_code(cause, "server-limit") ||
        (has_code(cause, "cannot-write") && (queries || verifies)))
        return sl_fail_as(err, SL_E_RETRY,
                          SL_TAG("server-limit", .cause = cause, .code = "server-limit"), "%s: %s",
                          _("the provider's limit is reached; try again later"), cause->text);
    /* A query that is merely not permitted keeps its code: write-only credentials expect that. */
    const bool unanswered = downloads
                                ? denied || (rc == SL_E_REFUSED && !has_code(cause, "not-a-file"))
                                : queries && has_code(cause, "wrong-login");
    if (denied || unanswered)
        return sl_fail_as(err, unanswered ? SL_E_RETRY : rc,
                          SL_TAG("server-refuses", .cause = cause, .code = cause->kind), "%s: %s",
                          _("the server refuses access"), cause->text);
    return sl_fail_from(err, rc, cause);
}
