/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The `check-in` command: writes a check-in, a journal entry that shows only that this person is
 * still active. Any other entry by the person shows the same.
 */
#include "base/message.h"
#include "format/signing_bodies.h"
#include "members/signers_state.h"

sl_rc sl_say_alive(struct sl *sl, const struct sl_home_at *at, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_SLIP_BYTES);
    SL_AUTO_CLEAR(vault_open) o = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_saying says = { .kind = SL_ENTRY_ALIVE };
    struct sl_alive_deed alive;
    struct sl_err why = { 0 };

    SL_TRY(sl_vault_open_as(sl, at, 0, &o, err));
    sl_rc rc = sl_vault_journal(sl, &o, false, &j, &why);
    if (rc == SL_E_CANCELLED || rc == SL_E_SYSTEM)
        return sl_fail(err, rc, "%s", why.text);
    if (rc == SL_OK && sl_vault_is_revoked(o.vault, j))
        return sl_fail(err, SL_E_REFUSED,
                       _("the administrator revoked the key of this key folder, so your check-in "
                         "would be ignored"));
    sl_random(alive.mark, sizeof alive.mark);
    SL_TRY(sl_alive_deed_write(&alive, &care, err));
    says.care = sl_buf_view(&care);
    return sl_announce_with(sl, &o, j, &says, err);
}
