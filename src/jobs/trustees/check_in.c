/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The `check-in` command: writes a check-in, a journal entry that shows only that this person is
 * still active. Any other entry by the person shows the same.
 */
#include "base/message.h"
#include "format/signing_bodies.h"
#include "journal/disk_sets.h"
#include "keeper_changes/follow_keepers.h"
#include "members/signers_state.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"
#include "production/news_advice.h"

/* A trustee counts a day after reading more than half of the keepers, so half of them must have the
 * check-in (AWAY-3). `j` may be NULL. */
static sl_rc require_enough_keepers(struct sl *sl, const struct sl_production *prod,
                                    const struct sl_journal *j, uint32_t stored, struct sl_err *err)
{
    const struct sl_news_count count = sl_news_count_keepers(prod->vault, j, stored, SL_NEWS_HALF);
    const struct sl_news_advice advice = sl_news_advice_make(prod->vault, count);

    sl_news_advice_warn_of_writing(sl, prod->vault, count, stored,
                                   j != NULL ? sl_disk_sets_answering_keepers(j) : 0);
    if (count.enough) /* The trustees may already count a server that was added just now. */
        return prod->has_deferred_keepers ? sl_keepers_check_none_deferred(prod, err) : SL_OK;
    return sl_fail_as(
        err, SL_E_RETRY,
        SL_TAG("check-in-unseen", .keepers = advice.names.text, .code = "check-in-unseen"),
        _("the trustees may miss this check-in: only %u of %u keepers have it, and %u are needed\n"
          "  %s\n"
          "  call the trustees, and check in again when more keepers answer"),
        count.count, count.total, count.needed, advice.text);
}

/* Writes this person's check-in to the journal. */
sl_rc sl_check_in(struct sl *sl, const struct sl_key_location *at, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) journal_body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_entry_content content = { .kind = SL_ENTRY_CHECK_IN };
    struct sl_check_in_body check_in;
    struct sl_err cause = { 0 };
    uint32_t stored = 0;

    SL_TRY(sl_production_open_requiring_role(sl, at, 0, &prod, err));
    sl_rc rc = sl_production_sync_journal(sl, &prod, false, &j, &cause);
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
    SL_TRY(sl_signers_publish_entry_counted(sl, &prod, j, &content, &stored, err));
    return require_enough_keepers(sl, &prod, j, stored, err);
}
