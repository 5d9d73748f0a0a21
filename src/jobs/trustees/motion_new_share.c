/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Combines a new trustee's share from the pieces that the old trustees sent, stores it, and only
 * then confirms it in the journal.
 */
#include <string.h>

#include "base/io_error.h"
#include "base/message.h"
#include "entry_writing/entry_writer.h"
#include "entry_writing/forward_entries.h"
#include "home/keys.h"
#include "lockers/quorum.h"
#include "members/recovery_phrase.h"
#include "members/signers_state.h"
#include "trustees/motion_handover.h"

/* Finds the passed motion that names this person as a new trustee. A key belongs to only one
 * quorum. */
static sl_rc find_appointing_motion(const struct sl_journal *j, const struct sl_vault *v,
                                    struct sl_journal_motion **ret, struct sl_err *err)
{
    const struct sl_journal_quorum *current = sl_journal_current_quorum(j);
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];
    struct sl_journal_trustee_info t;

    sl_sign_get_public_key(&v->sign_key, own_key);
    const bool named = sl_journal_find_elected_trustee(j, own_key, &t);
    /* DEAL-8: once other trustees are in force, the shares for this motion are obsolete. */
    if (named && current->block.epoch >= t.epoch && !sl_journal_is_current_trustee(j, own_key))
        return sl_fail_as(
            err, SL_E_MISSING, SL_TAG("trustee-needed"),
            _("other people are the trustees now: there is no longer a share for this "
              "key folder to accept"));
    if (named)
        SL_TRY(sl_motions_find_by_hash(j, t.motion, ret, err));
    if (*ret == NULL)
        return sl_fail_as(
            err, SL_E_MISSING, SL_TAG("trustee-needed"),
            _("you cannot accept the role of trustee: no motion that the trustees have "
              "passed names this key folder's contact file as a new trustee\n"
              "  see: safelight motion"));
    return SL_OK;
}

/* Once an old trustee has handed over, an already stored share is used. It is not combined again,
 * because a dealer may have published invalid pieces since. */
static sl_rc obtain_share(const struct sl_production *prod,
                          const struct sl_motion_handover *handover, struct sl_quorum *new_quorum,
                          struct sl_share *ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *bytes = NULL;

    if (handover->is_final)
        SL_TRY(sl_only_io_error(
            sl_home_share_load(prod->home, prod->vault, prod->passphrase, &bytes, err)));
    if (bytes == NULL)
        return sl_reshare_compute_share(&handover->reshare, new_quorum, ret, err);
    *new_quorum = handover->new_quorum.block;
    return sl_quorum_share_read(sl_secret_expose(bytes), ret, err);
}

/* DEAL-6: if a share is already stored, it must belong to this new quorum. Otherwise nothing is
 * accepted. */
static sl_rc ensure_share_stored(struct sl_production *prod, const struct sl_quorum *new_quorum,
                                 const struct sl_share *share, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *bytes = NULL;
    SL_AUTO_CLEAR(share) stored = { 0 };

    sl_rc rc = sl_home_share_load(prod->home, prod->vault, prod->passphrase, &bytes, err);
    if (rc == SL_OK) {
        SL_TRY(sl_quorum_share_read(sl_secret_expose(bytes), &stored, err));
        return sl_quorum_verify_share(new_quorum, &stored, err);
    }
    if (rc != SL_E_MISSING)
        return rc;
    SL_TRY(sl_quorum_share_write(share, &bytes, err));
    return sl_home_share_store(prod->home, prod->vault, bytes, prod->passphrase, prod->low_memory,
                               err);
}

static sl_rc accept_share(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                          const struct sl_motion_handover *handover,
                          const struct sl_quorum *new_quorum, const struct sl_share *share,
                          struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_VOTE_BYTES_MAX);
    struct sl_entry_content content = { .kind = SL_ENTRY_VOTE };

    SL_TRY(ensure_share_stored(prod, new_quorum, share, err));
    if ((handover->new_quorum.accepted >> share->number & 1) != 0 &&
        sl_quorum_equal(&handover->new_quorum.block, new_quorum))
        return SL_OK;
    SL_TRY(sl_vote_create(new_quorum, share, &prod->vault->sign_key, handover->motion->parsed.hash,
                          new_quorum, &body, err));
    content.journal_body = sl_buf_view(&body);
    return sl_signers_publish_entry(sl, prod, j, &content, err);
}

sl_rc sl_motion_accept_new_share(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                                 struct sl_accepted *ret, struct sl_err *err)
{
    SL_AUTO_FREE(journal_motion) *motion = NULL;
    SL_AUTO_CLEAR(share) share = { 0 };
    struct sl_motion_shown line = { 0 };
    SL_AUTO_CLEAR(motion_handover) handover = { 0 };
    struct sl_quorum new_quorum;

    SL_TRY(find_appointing_motion(j, prod->vault, &motion, err));
    ret->by_motion = true;
    /* This warning must appear before the user is asked whether to store a recovery record. */
    sl_recovery_phrase_warn_trustee(sl);
    SL_TRY(sl_motion_handover_load(j, motion, prod->vault->person, &handover, err));
    if (handover.dealing_error.rc != SL_OK)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_CAUSE(&handover.dealing_error),
            _("%s\n"
              "  nothing was accepted, so you have no share as a new trustee: tell the "
              "other trustees"),
            handover.dealing_error.text);
    sl_rc rc = obtain_share(prod, &handover, &new_quorum, &share, err);
    if (rc == SL_E_MISSING) {
        SL_TRY(sl_motion_handover_describe(prod->vault, j, motion, &line, err));
        return sl_fail_as(
            err, SL_E_RETRY, SL_TAG("waiting-for-trustees"),
            _("your share as a new trustee is incomplete: waiting for %s\n"
              "  when these old trustees have sent their pieces of your share, run this "
              "again: safelight trustee accept"),
            line.waits_for);
    }
    SL_TRY(rc);
    rc = accept_share(sl, prod, j, &handover, &new_quorum, &share, err);
    if (rc != SL_OK && rc != SL_E_RETRY)
        return rc;
    ret->number = share.number;
    ret->need = new_quorum.need;
    ret->trustees = new_quorum.count;
    return rc;
}
