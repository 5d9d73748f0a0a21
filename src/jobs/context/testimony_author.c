/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds a testimony's entry in the journal, and distinguishes its author from other keys that claim
 * the same session.
 */
#include "context/testimony_author.h"

#include <stdio.h>
#include <string.h>

#include "context/testimony_keys.h"
#include "format/testimony.h"

/* The entry as a keeper holds it: the home does not remember signatures. */
static sl_rc fetch(struct sl_journal *j, const struct sl_journal_entry *e,
                   struct sl_locker_text *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_SLIP_BYTES);
    struct sl_session session;
    struct sl_entry_record record;
    struct sl_slip slip;

    *ret = (struct sl_locker_text){ .statement = true };
    sl_rc rc = sl_journal_whole(j, e, &plain, &slip, &record, &session, err);
    if (rc == SL_OK)
        rc = sl_locker_read(sl_slip_care_body(&slip), &ret->key, err);
    if (rc == SL_OK) {
        (void)snprintf(ret->name, sizeof ret->name, "%s", sl_session_at(j, e->session).author);
        memcpy(ret->record, slip.record_bytes, sizeof ret->record);
        memcpy(ret->signature, slip.signature, sizeof ret->signature);
        memcpy(ret->salt, slip.care_body.at, sizeof ret->salt);
        memcpy(ret->author, session.author, sizeof ret->author);
        memcpy(ret->certificate, session.certificate, sizeof ret->certificate);
        sl_session_block_hash(&session, ret->block);
    }
    sl_wipe(&session, sizeof session); /* both hold the session's keys */
    if (plain.at != NULL)
        sl_wipe(plain.at, plain.len);
    return rc;
}

bool sl_statement_is_copy(struct sl_journal *j, const struct sl_journal_entry *e)
{
    const struct sl_journal_session s = sl_session_at(j, e->session);
    struct sl_locker_text t;

    /* Only a session that several keys claim is worth a request to a keeper. */
    return (s.outranked || s.next_claim > 0 || s.preferred > 0) && fetch(j, e, &t, NULL) == SL_OK &&
           sl_statement_signs(&t) == SL_SIGNS_OTHER_KEY;
}

/* An id belongs to one session (TELL-3); of several keys there, the first counts. */
static sl_rc look_in(struct sl_journal *j, size_t session, struct sl_statement_found *found,
                     struct sl_err *err)
{
    struct sl_journal_entry e;
    struct sl_locker_text t;

    for (struct sl_session_walk w = sl_session_walk(j, session); sl_session_next(&w, &e);) {
        if (!sl_texts_is_statement(j, e.index, &t.key))
            continue;
        SL_TRY(fetch(j, &e, &t, err));
        if (sl_statement_signs(&t) != SL_SIGNS_OTHER_KEY) {
            found->text = t;
            found->trusted = true;
        }
        break;
    }
    return SL_OK;
}

sl_rc sl_statement_find(struct sl_journal *j, const struct sl_id *id,
                        struct sl_statement_found *ret, struct sl_err *err)
{
    sl_rc failed = SL_OK; /* a copy that no keeper gives must not hide the statement */

    *ret = (struct sl_statement_found){ 0 };
    for (size_t i = 0; i < j->session_count; i++) {
        const struct sl_journal_session s = sl_session_at(j, i);
        struct sl_id its;
        sl_telling_key_id(s.explained.session, &its);
        if (s.role == 0 || !sl_id_same(&its, id))
            continue;
        ret->authors++;
        sl_rc rc = ret->trusted ? SL_OK : look_in(j, i, ret, failed == SL_OK ? err : NULL);
        failed = failed == SL_OK ? rc : failed;
    }
    return ret->trusted || failed == SL_OK ? sl_journal_sound(j, err) : failed;
}
