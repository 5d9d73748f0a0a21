/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Confirms a trustee's share in the journal, or claims a new share from it.
 */
#include "join/trustee_share.h"

#include "base/message.h"
#include "entry_writing/entry_writer.h"
#include "entry_writing/forward_entries.h"
#include "format/control_bodies.h"
#include "members/invitation_check.h"
#include "members/signers_state.h"
#include "open_production/mail_copy.h"
#include "open_production/sync_journal.h"
#include "trustees/motion_handover.h"

sl_rc sl_trustee_share_publish_acceptance(struct sl *sl, struct sl_production *prod,
                                          const struct sl_share *share, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);
    struct sl_answer answer;
    struct sl_acceptance_body accepted = { { answer.bytes, sizeof answer.bytes } };
    struct sl_entry_content content = { .kind = SL_ENTRY_ACCEPTED };
    struct sl_err cause = { 0 };

    SL_TRY(sl_invitation_approve_test_locker_as_ack(prod->vault, share, &answer, err));
    SL_TRY(sl_acceptance_body_write(&accepted, &body, err));
    content.journal_body = sl_buf_view(&body);
    /* If the journal cannot be loaded, the entry is still written, without references to earlier
     * entries. */
    if (sl_production_sync_journal_or_mail(sl, prod, &j, &cause) != SL_OK)
        sl_warn(sl, SL_CAUSE(&cause), "%s", cause.text);
    return sl_forward_append_advice_to_retry_error(
        sl_signers_publish_entry(sl, prod, j, &content, err),
        _("or offline: safelight trustee accept INVITATION --out FILE, and "
          "send FILE to the administrator"),
        err);
}

sl_rc sl_trustee_share_accept_from_dealers(struct sl *sl, struct sl_production *prod,
                                           struct sl_accepted *ret, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;

    SL_TRY(sl_production_sync_journal_or_mail(sl, prod, &j, err));
    return sl_motion_accept_new_share(sl, prod, j, ret, err);
}
