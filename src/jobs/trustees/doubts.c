/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects and reports the reasons why an approval needs --vouch.
 */
#include "trustees/doubts.h"

#include <assert.h>
#include <string.h>

#include "base/message.h"
#include "journal/decisions.h"
#include "journal/roles.h"
#include "production/production.h"

struct sl_err *sl_doubts_add(struct sl_doubts *doubts)
{
    assert(doubts->count < SL_DOUBTS_MAX);
    return &doubts->at[doubts->count++];
}

void sl_doubts_add_if_paused(struct sl_doubts *doubts, const struct sl_journal *j,
                             const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    char alias[SL_ALIAS_MAX + 1] = "";

    if (sl_decision_find_pause(j, key) == NULL || sl_journal_role_of(j, key, alias) == 0)
        return;
    (void)sl_fail_as(
        sl_doubts_add(doubts), SL_E_REFUSED, SL_TAG("sender-paused", .name = alias),
        _("the key of '%s' is unconfirmed: a former administrator's key blocked it, so it "
          "may be stolen\n"
          "  call somebody who has seen its owner, never an arrested person's phone\n"
          "  if they are free and their key was never taken, add --vouch"),
        alias);
}

void sl_doubts_add_if_unconfirmed(struct sl_doubts *doubts, unsigned decision, const char *author)
{
    const char *name = author[0] != '\0' ? author : "?";

    if (decision == SL_UNDECIDED)
        (void)sl_fail_as(sl_doubts_add(doubts), SL_E_REFUSED,
                         SL_TAG("author-undecided", .name = name),
                         _("nobody has confirmed that '%s' wrote this: the key is revoked or "
                           "unknown, and a thief may have used it\n"
                           "  ask two people who would know; if it is genuine, add --vouch"),
                         name);
    if (decision == SL_REJECTED)
        (void)sl_fail_as(sl_doubts_add(doubts), SL_E_REFUSED,
                         SL_TAG("author-rejected", .name = name),
                         _("the administrator does not accept that '%s' wrote this: a thief may "
                           "have used the key\n"
                           "  call another trustee, and the administrator unless they may be "
                           "arrested; if you still know that it is genuine, add --vouch"),
                         name);
}

sl_rc sl_doubts_require_vouch(struct sl *sl, const struct sl_doubts *doubts, bool vouch,
                              struct sl_err *err)
{
    for (size_t i = vouch ? 0 : 1; i < doubts->count; i++) {
        const struct sl_err *doubt = &doubts->at[i];
        const size_t shown = vouch ? strcspn(doubt->text, "\n") : strlen(doubt->text);
        sl_warn(sl, SL_CAUSE(doubt), "%.*s", (int)shown, doubt->text);
    }
    return vouch || doubts->count == 0 ? SL_OK : sl_fail_from(err, SL_E_REFUSED, &doubts->at[0]);
}
