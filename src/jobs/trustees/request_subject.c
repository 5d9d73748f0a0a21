/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the locker or statement that a request asks to unlock, in the home, the journal or the
 * request's file.
 */
#include "trustees/request_subject.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "crypto/verification_code.h"
#include "journal/later_lockers.h"
#include "lockers/quorum.h"
#include "lockers/testimony_author.h"
#include "quorum/later_locker.h"

/* LTEXT-5: the trustee is shown a statement's author only as far as that can be verified.
 * `claim_count` is the number of keys that claim the statement in the journal, or 0 if it was
 * attached to the request. */
static void describe_statement_author(const struct sl_subject_sources *sources,
                                      const struct sl_locker_text *text, unsigned claim_count,
                                      struct sl_request_subject *ret)
{
    const enum sl_author_match match = sl_locker_text_match_author(text);
    const bool is_first_admin =
        sl_constant_time_equal(text->author, sources->vault->admin, sizeof text->author);
    struct sl_requester author;

    ret->statement = true;
    ret->written = sl_locker_text_claimed_day(text);
    if (match == SL_AUTHOR_MATCH_UNSTATED && claim_count != 1) {
        ret->disputed = claim_count > 1;
        return;
    }
    sl_verification_code_compute("key", (struct sl_view){ text->author, sizeof text->author },
                                 ret->author_code);
    sl_requester_look_up(sources->requesters, text->author, &author);
    ret->revoked = author.revoked;
    ret->same_name_keys = author.lookalike_count;
    ret->named = author.named_at;
    ret->name_signed =
        match == SL_AUTHOR_MATCH_NAME || (is_first_admin && match == SL_AUTHOR_MATCH_KEY);
    ret->disputed = match == SL_AUTHOR_MATCH_OTHER_NAME && claim_count > 0;
    if (!ret->disputed)
        (void)snprintf(ret->author, sizeof ret->author, "%s",
                       is_first_admin ? _("maker") : text->name);
}

static sl_rc set_subject_from_journal(struct sl_subject_sources *sources,
                                      const struct sl_testimony_author_result *found,
                                      struct sl_subject *ret, struct sl_err *err)
{
    if (!found->has_text)
        return sl_fail(err, SL_E_REFUSED,
                       _("the journal has no trusted testimony with this id: its author's key had "
                         "been revoked, or another key claims to have written it"));
    if (sources->statements.count == 0)
        SL_TRY(sl_testimony_key_ids_read(sources->requesters->journal, &sources->statements, err));
    ret->key = found->text.key;
    ret->decision = found->decision;
    sl_testimony_key_short_name(&sources->statements, &ret->key.locker, ret->name);
    describe_statement_author(sources, &found->text, found->author_count, &ret->shown);
    return SL_OK;
}

static void set_subject_from_attachment(const struct sl_subject_sources *sources,
                                        const struct sl_locker_text *text, struct sl_subject *ret)
{
    ret->key = text->key;
    ret->shown.from_request = true;
    if (text->is_statement) {
        /* The statement's full name is shown, because a shortened one could also match another
         * statement. */
        sl_testimony_key_full_name(&text->key.locker, ret->name);
        describe_statement_author(sources, text, 0, &ret->shown);
    } else {
        (void)snprintf(ret->name, sizeof ret->name, "%s", text->name);
        ret->shown.later = true;
    }
}

static sl_rc find_request_subject(struct sl_subject_sources *sources, const struct sl_request *r,
                                  struct sl_view file_text, struct sl_subject *ret,
                                  struct sl_err *err)
{
    const struct sl_vault *v = sources->vault;
    struct sl_journal *j = sources->requesters->journal;
    struct sl_testimony_author_result found = { 0 };
    struct sl_err cause = { 0 };
    struct sl_locker_text text;

    const sl_rc attachment_rc =
        file_text.len > 0
            ? sl_locker_text_find_verified(file_text, sources->quorum, r, &text, &cause)
            : SL_E_MISSING;
    if (attachment_rc == SL_E_REFUSED || attachment_rc == SL_E_SYSTEM)
        return sl_fail_from(err, attachment_rc, &cause);
    const struct sl_journal_later_locker *later = sl_journal_later_locker_by_id(j, &r->locker);
    if (later != NULL) {
        (void)snprintf(ret->name, sizeof ret->name, "%s", later->local_name);
        ret->shown.later = true;
        ret->shown.revoked = !later->trusted;
        return sl_quorum_find_encrypted_locker_key(v, j, &r->locker, r->locker_epoch, &ret->key,
                                                   err);
    }
    if (ret->locker >= 0) {
        (void)snprintf(ret->name, sizeof ret->name, "%s", v->lockers[ret->locker].alias);
        return sl_quorum_find_encrypted_locker_key(v, j, &r->locker, r->locker_epoch, &ret->key,
                                                   err);
    }
    if (j != NULL)
        SL_TRY(sl_testimony_author_find(j, &r->locker, &found, err));
    if (found.author_count > 0 || (found.is_claimed && attachment_rc != SL_OK))
        return set_subject_from_journal(sources, &found, ret, err);
    if (attachment_rc == SL_OK) {
        set_subject_from_attachment(sources, &text, ret);
        return SL_OK;
    }
    sl_rc rc =
        sl_quorum_find_encrypted_locker_key(v, j, &r->locker, r->locker_epoch, &ret->key, err);
    return rc == SL_E_MISSING && file_text.len > 0 ? sl_fail_from(err, rc, &cause) : rc;
}

bool sl_subject_is_entrusted_key(const struct sl_subject *subject)
{
    return sl_later_locker_matches_name(&subject->key, SL_ENTRUSTED_KEY_LOCKER);
}

sl_rc sl_subject_find(struct sl_subject_sources *sources, const struct sl_request *r,
                      struct sl_view file_text, struct sl_subject *ret, struct sl_err *err)
{
    *ret = (struct sl_subject){
        .name = "?",
        .locker = sl_vault_find_locker_by_id(sources->vault, &r->locker, r->locker_epoch),
    };
    SL_TRY(find_request_subject(sources, r, file_text, ret, err));
    /* A keeper or a journal file may leave out the entry that has the name. */
    if (!ret->shown.later && sl_subject_is_entrusted_key(ret)) {
        (void)snprintf(ret->name, sizeof ret->name, "%s", SL_ENTRUSTED_KEY_LOCKER);
        ret->shown.later = true;
    }
    return sl_locker_key_verify(sources->quorum, &ret->key, err);
}
