/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Opens a trustee's production, and reads, verifies and describes one request to unlock a locker.
 */
#include "base/message.h"
#include "crypto/verification_code.h"
#include "journal/roles.h"
#include "lockers/quorum.h"
#include "members/identity.h"
#include "members/trusted_entries.h"
#include "open_production/open.h"
#include "open_production/read_state.h"
#include "production/production_state.h"
#include "requests/internal.h"
#include "trustees/request_subject.h"
#include "trustees/requesters.h"
#include "trustees/trustee_history.h"

void sl_requests_clear_context(struct trustee_context *trustee)
{
    sl_requesters_clear(&trustee->requesters);
    sl_testimony_key_ids_clear(&trustee->sources.statements);
    sl_production_state_clear(&trustee->state);
    sl_production_clear(&trustee->prod);
}

sl_rc sl_requests_load_journal(struct trustee_context *trustee, bool offline, struct sl_err *err)
{
    const struct sl_err *cause = &trustee->state.load_error;
    struct sl_err read_error = { 0 };

    trustee->prod.control_only = true;
    const sl_rc rc = sl_production_state_read(trustee->sl, &trustee->prod, SL_READ_OR_MAIL,
                                              &trustee->state, &read_error);
    trustee->journal = trustee->state.journal;
    if (rc != SL_OK && trustee->state.known == NULL)
        return sl_fail_from(err, rc, &read_error);
    if (trustee->journal == NULL && !offline)
        return sl_fail_from(err, cause->rc, cause);
    if (trustee->journal == NULL)
        sl_warn(trustee->sl, SL_CAUSE(cause), "%s", cause->text);
    /* The quorum is read after the journal, which may have shown that the trustees were
     * replaced. */
    SL_TRY(sl_quorum_load_current(trustee->prod.vault, &trustee->quorum, err));
    trustee->sources = (struct sl_subject_sources){ .vault = trustee->prod.vault,
                                                    .quorum = &trustee->quorum,
                                                    .requesters = &trustee->requesters };
    return sl_requesters_load_lookalikes(trustee->journal, &trustee->requesters, err);
}

sl_rc sl_requests_open_trustee_production(struct sl *sl, const struct sl_key_location *at,
                                          bool offline, struct trustee_context *trustee,
                                          struct sl_err *err)
{
    *trustee = (struct trustee_context){ .sl = sl };
    SL_TRY(sl_production_open_requiring_role(sl, at, SL_ROLE_TRUSTEE, &trustee->prod, err));
    return sl_requests_load_journal(trustee, offline, err);
}

/* ---- verifying one request ---- */

/* These checks must pass before the trustee's share is applied to the encrypted locker key: the
 * signature, the locker, the production, the epochs, and the locker's proof. */
sl_rc sl_requests_resolve(struct trustee_context *trustee, struct loaded_request *loaded,
                          struct sl_view file_text, struct sl_err *err)
{
    const struct sl_vault *v = trustee->prod.vault;

    SL_TRY(sl_request_read_and_verify(sl_buf_view(&loaded->bytes), &loaded->request, err));
    if (!sl_constant_time_equal(loaded->request.production, v->production, sizeof v->production))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("file-for-other", .code = "not-for-me"),
                          _("this request to the trustees belongs to another production"));
    SL_TRY(sl_subject_find(&trustee->sources, &loaded->request, file_text, &loaded->subject, err));
    return sl_request_check_matches_locker(&trustee->quorum, &loaded->subject.key, &loaded->request,
                                           err);
}

sl_rc sl_requests_load_entry(struct trustee_context *trustee, const struct sl_journal_entry *e,
                             struct loaded_request *loaded, struct sl_err *err)
{

    loaded->bytes = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    loaded->entry = e;
    SL_TRY(sl_journal_fetch_body(trustee->journal, e, &loaded->bytes, err));
    SL_TRY(sl_requests_resolve(trustee, loaded, (struct sl_view){ 0 }, err));
    if (!sl_constant_time_equal(loaded->request.requester, e->fields->author.key,
                                sizeof e->fields->author.key))
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("may-be-forged"),
            _("this request to the trustees is not valid and may be forged: the request "
              "and its journal entry are signed with different keys"));
    return SL_OK;
}

/* ---- looking up this trustee's earlier answer to a request ---- */

/* Answers are encrypted to the requester, so only the record in the key folder shows how this
 * trustee answered. */
static void sync_with_history(struct trustee_context *trustee, const struct loaded_request *loaded,
                              struct sl_request_line *line)
{
    enum sl_history_answer earlier = SL_HISTORY_UNANSWERED;
    struct sl_err cause = { 0 };

    if (sl_history_note_shown(&trustee->prod, &loaded->request, &earlier, &cause) != SL_OK)
        sl_warn(trustee->sl, SL_TAG("key-not-updated", .cause = &cause),
                _("cannot record in the key folder that you have seen this request: %s"),
                cause.text);
    line->approved = earlier == SL_HISTORY_APPROVED;
    line->refused = earlier == SL_HISTORY_REFUSED;
    line->answered = earlier != SL_HISTORY_UNANSWERED ||
                     sl_trusted_has_own_entry(trustee->journal, trustee->prod.vault,
                                              SL_ENTRY_ANSWER, loaded->request.hash);
}

/* ---- describing one request ---- */

static unsigned count_other_requests_for_locker(const struct trustee_context *trustee,
                                                const struct loaded_request *loaded)
{
    const struct sl_journal_entry *e = NULL;
    unsigned count = 0;

    while ((e = sl_trusted_next_entry(trustee->journal, SL_ENTRY_REQUEST, e)) != NULL)
        count += e != loaded->entry && (e->locker >= 0 || loaded->subject.shown.later) &&
                         e->locker == loaded->subject.locker &&
                         sl_id_equal(&e->fields->locker, &loaded->request.locker)
                     ? 1
                     : 0;
    return count;
}

void sl_requests_present(struct trustee_context *trustee, const struct loaded_request *loaded,
                         struct sl_request_line *line)
{
    struct sl_requester requester;

    *line = (struct sl_request_line){ 0 };
    sl_history_request_hash_hex(&loaded->request, line->id);
    (void)sl_requester_is_member(trustee->journal, trustee->prod.vault, &loaded->request,
                                 line->requester);
    sl_requester_look_up(&trustee->requesters, loaded->request.requester, &requester);
    line->same_name_keys = requester.lookalike_count;
    line->named = requester.named_at;
    line->revoked = trustee->state.known != NULL &&
                    sl_journal_is_key_revoked(trustee->state.known, loaded->request.requester);
    sl_verification_code_compute("request", sl_buf_view(&loaded->bytes), line->code);
    line->locker = loaded->subject.name;
    line->reason = loaded->request.reason;
    line->epoch = loaded->request.locker_epoch;
    if (loaded->entry != NULL)
        line->claimed = loaded->entry->claimed_time;
    line->expires = loaded->request.expires;
    /* Expiry is only advice, because it depends on this machine's clock. Without a clock, no
     * request expires. */
    line->expired = sl_request_check_not_expired(&loaded->request,
                                                 sl_members_unix_time(trustee->sl), NULL) != SL_OK;
    line->others = count_other_requests_for_locker(trustee, loaded);
    line->need = trustee->quorum.need;
    line->trustees = trustee->quorum.count;
    sync_with_history(trustee, loaded, line);
}

void sl_requests_warn_if_entrusted_key(struct sl *sl, const struct loaded_request *loaded,
                                       const struct sl_request_line *line)
{
    if (sl_subject_is_entrusted_key(&loaded->subject))
        sl_warn(sl, SL_TAG("entrusted-key"),
                _("request %.*s is for the director's key\n"
                  "  This person will read everything and act as the director, for ever. Never "
                  "approve for somebody in the country, or because she asks from there."),
                SL_REQUEST_ID_SHOW, line->id);
}
