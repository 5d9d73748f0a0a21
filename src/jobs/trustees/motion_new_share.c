/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Combines a new trustee's share from the pieces that the old trustees sent, stores it, and only
 * then confirms it in the journal.
 */
#include <string.h>

#include "base/message.h"
#include "context/entry_writer.h"
#include "context/forward_entries.h"
#include "context/quorum.h"
#include "home/keys.h"
#include "members/recovery_phrase.h"
#include "members/signers_state.h"
#include "trustees/motion_handover.h"

/* The order that holds and names this home's card; a card is of one quorum. */
static sl_rc find_order(const struct sl_journal *j, const struct sl_vault *v,
                        struct sl_journal_order **ret, struct sl_err *err)
{
    const struct sl_journal_quorum *today = sl_journal_trustees(j);
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];
    struct sl_named_trustee t;

    sl_sign_key_public(&v->sign, mine);
    const bool named = sl_journal_named_trustee(j, mine, &t);
    if (named && today->is.epoch >= t.epoch && !sl_journal_in_force(j, mine)) /* DEAL-8 */
        return sl_fail(err, SL_E_MISSING,
                       _("other people are the trustees now: there is no longer a share for this "
                         "key folder to accept"));
    if (named)
        SL_TRY(sl_motion_get(j, t.motion, ret, err));
    if (*ret == NULL)
        return sl_fail(err, SL_E_MISSING,
                       _("you cannot accept the role of trustee: no motion that the trustees have "
                         "passed names this key folder's contact file as a new trustee\n"
                         "  see: safelight motion"));
    return SL_OK;
}

/* Once somebody has handed over, a share that is here needs no dealings: a dealer may have spoilt
 * them since. */
static sl_rc find_share(const struct sl_vault_open *o, const struct sl_handing *h,
                        struct sl_quorum *block, struct sl_share *ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *bytes = NULL;

    if (!h->settled || sl_home_share_load(o->home, o->vault, o->words, &bytes, NULL) != SL_OK)
        return sl_dealings_share(&h->dealings, block, ret, err);
    *block = h->heirs.is;
    return sl_share_read(sl_secret_expose(bytes), ret, err);
}

/* DEAL-6: a share that is here already is of this block, or nothing is accepted. */
static sl_rc keep(struct sl_vault_open *o, const struct sl_quorum *block,
                  const struct sl_share *share, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *bytes = NULL;
    SL_AUTO_CLEAR(share) had = { 0 };

    sl_rc rc = sl_home_share_load(o->home, o->vault, o->words, &bytes, err);
    if (rc == SL_OK) {
        SL_TRY(sl_share_read(sl_secret_expose(bytes), &had, err));
        return sl_share_check(block, &had, err);
    }
    if (rc != SL_E_MISSING)
        return rc;
    SL_TRY(sl_share_write(share, &bytes, err));
    return sl_home_share_store(o->home, o->vault, bytes, o->words, o->low_memory, err);
}

static sl_rc keep_and_say(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                          const struct sl_handing *h, const struct sl_quorum *block,
                          const struct sl_share *share, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_YES_BYTES_MAX);
    struct sl_saying says = { .kind = SL_ENTRY_YES };

    SL_TRY(keep(o, block, share, err));
    if ((h->heirs.accepted >> share->number & 1) != 0 && sl_quorum_same(&h->heirs.is, block))
        return SL_OK;
    SL_TRY(sl_yes_write(block, share, &o->vault->sign, h->order->is.hash, block, &body, err));
    says.care = sl_buf_view(&body);
    return sl_announce_with(sl, o, j, &says, err);
}

sl_rc sl_inherit(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                 struct sl_accepted *ret, struct sl_err *err)
{
    SL_AUTO_FREE(journal_order) *order = NULL;
    SL_AUTO_CLEAR(share) share = { 0 };
    struct sl_order_shown line = { 0 };
    SL_AUTO_CLEAR(handing) h = { 0 };
    struct sl_quorum block;

    SL_TRY(find_order(j, o->vault, &order, err));
    ret->ordered = true;
    sl_words_warn_trustee(sl); /* before they are asked about a recovery record */
    SL_TRY(sl_handing_look(j, order, o->vault->person, &h, err));
    if (h.lie[0] != '\0')
        return sl_fail(err, SL_E_REFUSED,
                       _("%s\n"
                         "  nothing was accepted, so you have no share as a new trustee: tell the "
                         "other trustees"),
                       h.lie);
    sl_rc rc = find_share(o, &h, &block, &share, err);
    if (rc == SL_E_MISSING) {
        SL_TRY(sl_handing_show(o->vault, j, order, &line, err));
        return sl_fail(err, SL_E_RETRY,
                       _("your share as a new trustee is incomplete: waiting for %s\n"
                         "  when these old trustees have sent their pieces of your share, run this "
                         "again: safelight trustee accept"),
                       line.waits_for);
    }
    SL_TRY(rc);
    rc = keep_and_say(sl, o, j, &h, &block, &share, err);
    if (rc != SL_OK && rc != SL_E_RETRY)
        return rc;
    ret->number = share.number;
    ret->need = block.need;
    ret->trustees = block.count;
    return rc;
}
