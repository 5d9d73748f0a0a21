/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the sessions that the administrator must name to mark one roll of a revoked key as trusted,
 * and nothing else by that key: the session in which the roll ends, the sessions that it resumed,
 * and later runs that only added a verdict. Each is pinned by its entry count and last hash, so the
 * key's holder cannot add to it. The journal key is enough for this; no locker key is needed.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/control_bodies.h"
#include "journal/internal.h"

static sl_rc not_all(struct sl_err *err)
{
    return sl_fail(err, SL_E_RETRY,
                   _("some journal entries of this roll are not at any reachable keeper\n"
                     "  run the command again when the other keepers are reachable"));
}

/* Entries below `entries` of that session, by the one that is the last of them. */
static sl_rc name_session(const struct sl_journal *j, size_t session, uint64_t entries,
                          struct sl_revoked_deed *ret, struct sl_err *err)
{
    struct sl_revoked_session *s = &ret->sessions[ret->count];
    size_t last = entries > 0 ? sl_journal_find(j, session, entries - 1) : j->entry_count;

    if (entries == 0)
        return SL_OK; /* nothing of it was gone on with */
    if (last == j->entry_count)
        return not_all(err);
    if (ret->count == SL_REVOKED_SESSIONS_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("this roll was interrupted and resumed more than %u times, which is "
                         "Safelight's limit"),
                       SL_REVOKED_SESSIONS_MAX);
    const struct sl_session_brief brief = sl_session_at(j, session).explained;
    const struct sl_journal_entry e = sl_entry_at(j, last);
    memcpy(s->session, brief.session, sizeof s->session);
    SL_TRY(sl_journal_hash(j, &e, s->hash, err));
    s->entries = entries;
    ret->count++;
    return SL_OK;
}

/* How many entries the session has up to the next part after entry `number`. */
static uint64_t entries_after(const struct sl_journal *j, size_t session, uint64_t number)
{
    for (;;) {
        size_t next = sl_journal_find(j, session, ++number);
        if (next == j->entry_count || sl_entry_at(j, next).kind == SL_ENTRY_PART)
            return number;
    }
}

static bool has_parts(const struct sl_journal *j, size_t session)
{
    struct sl_journal_entry e;

    for (struct sl_session_walk w = sl_session_walk(j, session); sl_session_next(&w, &e);)
        if (e.kind == SL_ENTRY_PART)
            return true;
    return false;
}

/* The run that takes up this one's roll without a part of its own; or session_count. */
static size_t run_after(const struct sl_journal *j, size_t session)
{
    for (size_t i = 0; i < j->session_count; i++)
        if (sl_session_at(j, i).goes_on &&
            (sl_session_at(j, i).revoked || sl_session_at(j, i).role == 0) && !has_parts(j, i) &&
            sl_journal_session_before(j, i) == session)
            return i;
    return j->session_count;
}

static int by_session(const void *a, const void *b)
{
    const struct sl_revoked_session *x = a, *y = b;

    return memcmp(x->session, y->session, sizeof x->session);
}

sl_rc sl_journal_believable(const struct sl_journal *j, const struct sl_journal_entry *last,
                            struct sl_revoked_deed *ret, struct sl_err *err)
{
    uint64_t entries = entries_after(j, last->session, last->number);
    size_t at = last->session;

    ret->count = 0;
    memcpy(ret->key, sl_session_at(j, at).explained.author, sizeof ret->key);
    for (size_t steps = 0; at < j->session_count && steps < j->session_count; steps++) {
        SL_TRY(name_session(j, at, entries, ret, err));
        const struct sl_journal_session s = sl_session_at(j, at);
        entries = s.goes_on ? s.left.entries : 0;
        at = sl_journal_session_before(j, at);
        if (at == j->session_count && entries > 0)
            return not_all(err);
    }
    at = run_after(j, last->session);
    for (size_t steps = 0; at < j->session_count && steps < j->session_count; steps++) {
        SL_TRY(name_session(j, at, entries_after(j, at, 0), ret, err));
        at = run_after(j, at);
    }
    qsort(ret->sessions, ret->count, sizeof ret->sessions[0], by_session); /* DEED-9 */
    return sl_journal_sound(j, err);
}
