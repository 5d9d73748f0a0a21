/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The `check-in` command: writes a check-in, a journal entry that shows only that this person is
 * still active. Any other entry by the person shows the same.
 */
#include "base/message.h"
#include "format/signing_bodies.h"
#include "members/signers_state.h"

/* Writes this person's check-in to the journal. */
sl_rc sl_say_alive(struct sl *sl, const struct sl_home_at *at, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) journal_body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_entry_content content = { .kind = SL_ENTRY_CHECK_IN };
    struct sl_check_in_body check_in;
    struct sl_err cause = { 0 };

    SL_TRY(sl_production_open_requiring_role(sl, at, 0, &prod, err));
    sl_rc rc = sl_production_load_journal(sl, &prod, false, &j, &cause);
    if (rc == SL_E_CANCELLED || rc == SL_E_SYSTEM)
        return sl_fail_from(err, rc, &cause);
    if (rc == SL_OK && sl_production_is_own_key_revoked(prod.vault, j))
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("key-revoked"),
            _("the administrator revoked the key of this key folder, so your check-in "
              "would be ignored"));
    sl_random_bytes(check_in.duress_field, sizeof check_in.duress_field);
    SL_TRY(sl_check_in_body_write(&check_in, &journal_body, err));
    content.journal_body = sl_buf_view(&journal_body);
    return sl_signers_publish_entry(sl, &prod, j, &content, err);
}
