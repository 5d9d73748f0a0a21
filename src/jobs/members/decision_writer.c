/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes answers as entries, and sends them in sessions of limited size.
 */
#include "members/decision_writer.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/decision.h"

/* A session stays in memory until it is sent, with a copy of each entry for each keeper. */
#define SESSION_ENTRIES_MAX 32u

void sl_decision_writer_clear(struct sl_decision_writer *w)
{
    sl_entry_writer_free(SL_TAKE(w->session));
    w->entries = 0;
}

sl_rc sl_decision_writer_send(struct sl_decision_writer *w, struct sl_err *err)
{
    if (w->session == NULL)
        return SL_OK;
    /* After a read error, the entries could name the wrong work. */
    SL_TRY(sl_journal_io_status(w->journal, err));
    SL_TRY(sl_entry_writer_commit(w->session, err));
    SL_TRY(sl_entry_writer_send(w->session, err));
    SL_TRY(sl_entry_writer_check_delivered(w->session, err));
    w->lacking = sl_entry_writer_lacking_keepers(w->session);
    sl_decision_writer_clear(w);
    return SL_OK;
}

static sl_rc add_entry(struct sl_decision_writer *w, uint32_t kind, const struct sl_buf *body,
                       struct sl_err *err)
{
    const struct sl_entry_content content = { .kind = kind, .journal_body = sl_buf_view(body) };

    /* Half of a revocation would take the trust from work that has a Yes. */
    if (w->entries >= SESSION_ENTRIES_MAX && kind != SL_ENTRY_REVOKED)
        SL_TRY(sl_decision_writer_send(w, err));
    if (w->session == NULL)
        SL_TRY(sl_entry_writer_open(w->sl, w->prod->home, w->prod->vault, w->journal, false,
                                    &w->session, err));
    w->entries++;
    return sl_entry_writer_add(w->session, &content, err);
}

sl_rc sl_decision_writer_add(struct sl_decision_writer *w, enum sl_decision decision,
                             const uint8_t *key, const uint8_t *entry, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) encoded = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_decision_body d = { .decision = (uint16_t)decision };

    if (key != NULL)
        memcpy(d.key, key, sizeof d.key);
    if (entry != NULL)
        memcpy(d.entry, entry, sizeof d.entry);
    SL_TRY(sl_decision_write(&d, &encoded, err));
    return add_entry(w, SL_ENTRY_DECISION, &encoded, err);
}

static int compare_session_keys(const void *a, const void *b)
{
    const struct sl_revoked_session *x = a, *y = b;

    return memcmp(x->session, y->session, sizeof x->session);
}

/* A revocation must list sessions in order and without duplicates (DEED-9). Two sessions of one
 * author have the same key if a thief certified that key again (SESSION-8). */
static void normalise_sessions(struct sl_revocation_body *body)
{
    size_t kept = 0;

    qsort(body->sessions, body->count, sizeof body->sessions[0], compare_session_keys);
    for (size_t i = 0; i < body->count; i++)
        if (kept == 0 || compare_session_keys(&body->sessions[kept - 1], &body->sessions[i]) != 0)
            body->sessions[kept++] = body->sessions[i];
        else if (body->sessions[i].entries > body->sessions[kept - 1].entries)
            body->sessions[kept - 1] = body->sessions[i];
    body->count = kept;
}

sl_rc sl_decision_writer_add_sessions(struct sl_decision_writer *w, uint32_t kind,
                                      struct sl_revocation_body *body, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) encoded = sl_buf_upto(SL_STORED_ENTRY_BYTES);

    normalise_sessions(body);
    SL_TRY((kind == SL_ENTRY_REVOKED ? sl_revocation_body_write
                                     : sl_trusted_body_write)(body, &encoded, err));
    body->count = 0;
    return add_entry(w, kind, &encoded, err);
}
