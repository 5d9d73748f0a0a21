/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds a testimony's entry in the journal, and distinguishes its author from other keys that claim
 * the same session.
 */
#include "lockers/testimony_author.h"

#include <stdio.h>
#include <string.h>

#include "format/testimony.h"
#include "journal/roles.h"
#include "lockers/testimony_keys.h"

/* Fetches the whole entry from a keeper, because the journal cache does not store signatures. */
static sl_rc fetch_signed_statement(struct sl_journal *j, const struct sl_journal_entry *e,
                                    struct sl_locker_text *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_session session;
    struct sl_entry_record record;
    struct sl_stored_entry stored_entry;

    *ret = (struct sl_locker_text){ .is_statement = true };
    sl_rc rc = sl_journal_fetch_full_entry(j, e, &plain, &stored_entry, &record, &session, err);
    if (rc == SL_OK)
        rc = sl_locker_key_read(sl_stored_entry_journal_body(&stored_entry), &ret->key, err);
    if (rc == SL_OK) {
        (void)snprintf(ret->name, sizeof ret->name, "%s",
                       sl_journal_session_at(j, e->session).author);
        memcpy(ret->record, stored_entry.record_bytes, sizeof ret->record);
        memcpy(ret->signature, stored_entry.signature, sizeof ret->signature);
        memcpy(ret->salt, stored_entry.journal_body.at, sizeof ret->salt);
        memcpy(ret->author, session.author, sizeof ret->author);
        memcpy(ret->certificate, session.certificate, sizeof ret->certificate);
        sl_session_block_hash(&session, ret->block);
    }
    /* Both `session` and the decrypted entry contain the session's keys. */
    sl_wipe(&session, sizeof session);
    if (plain.at != NULL)
        sl_wipe(plain.at, plain.len);
    return rc;
}

sl_rc sl_testimony_author_is_false_claim(struct sl_journal *j, const struct sl_journal_entry *e,
                                         bool *ret, struct sl_err *err)
{
    const struct sl_journal_session s = sl_journal_session_at(j, e->session);
    const bool has_other_claims = s.outranked || s.next_same_key > 0 || s.preferred > 0;
    struct sl_locker_text t;

    if (has_other_claims)
        SL_TRY(fetch_signed_statement(j, e, &t, err));
    *ret = has_other_claims && sl_locker_text_match_author(&t) == SL_AUTHOR_MATCH_OTHER_KEY;
    return SL_OK;
}

/* A statement's id is derived from its session (TELL-3). If the session has several statements,
 * only the first counts. */
static sl_rc find_statement_in_session(struct sl_journal *j, size_t session,
                                       struct sl_testimony_author_result *found, struct sl_err *err)
{
    struct sl_journal_entry e;
    struct sl_locker_text t;

    for (struct sl_journal_walk w = sl_journal_begin_session_walk(j, session);
         sl_journal_walk_next(&w, &e);) {
        if (!sl_testimony_key_read_if_statement(j, &e, &t.key))
            continue;
        if (found->has_text && !sl_testimony_key_is_confirmed(&e))
            break;
        SL_TRY(fetch_signed_statement(j, &e, &t, err));
        if (sl_locker_text_match_author(&t) != SL_AUTHOR_MATCH_OTHER_KEY) {
            found->text = t;
            found->has_text = true;
            found->confirmed = sl_testimony_key_is_confirmed(&e);
            found->decision = e.decision;
        }
        break;
    }
    return SL_OK;
}

sl_rc sl_testimony_author_find(struct sl_journal *j, const struct sl_id *id,
                               struct sl_testimony_author_result *ret, struct sl_err *err)
{
    /* Continue after a failed fetch: a forged copy that no keeper returns must not hide the true
     * statement. */
    sl_rc first_error = SL_OK;
    char alias[SL_ALIAS_MAX + 1];

    *ret = (struct sl_testimony_author_result){ 0 };
    for (size_t i = 0; i < j->session_count; i++) {
        const struct sl_journal_session s = sl_journal_session_at(j, i);
        struct sl_id key_id;
        sl_testimony_key_id(s.summary.session, &key_id);
        if (!sl_id_equal(&key_id, id))
            continue;
        ret->is_claimed = true;
        ret->author_count += s.role != 0 ? 1 : 0;
        sl_rc rc = ret->confirmed
                       ? SL_OK
                       : find_statement_in_session(j, i, ret, first_error == SL_OK ? err : NULL);
        first_error = first_error == SL_OK && s.role != 0 ? rc : first_error;
    }
    if (ret->has_text && sl_journal_role_of(j, ret->text.author, alias) == 0)
        ret->author_count++;
    return ret->has_text || first_error == SL_OK ? sl_journal_io_status(j, err) : first_error;
}
