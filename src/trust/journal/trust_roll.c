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

static sl_rc fail_entries_missing(struct sl_err *err)
{
    return sl_fail(err, SL_E_RETRY,
                   _("some journal entries of this roll are not at any reachable keeper\n"
                     "  run the command again when the other keepers are reachable"));
}

sl_rc sl_journal_add_session_to_trust(const struct sl_journal *j, size_t session, uint64_t entries,
                                      struct sl_revocation_body *ret, struct sl_err *err)
{
    struct sl_revoked_session *s = &ret->sessions[ret->count];
    size_t last = entries > 0 ? sl_journal_find_entry(j, session, entries - 1) : j->entry_count;

    if (entries == 0)
        return SL_OK; /* The resumed roll uses no entry of this session. */
    if (last == j->entry_count)
        return fail_entries_missing(err);
    if (ret->count == SL_REVOKED_SESSIONS_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("this roll was interrupted and resumed more than %u times, which is "
                         "Safelight's limit"),
                       SL_REVOKED_SESSIONS_MAX);
    const struct sl_session_summary summary = sl_journal_session_at(j, session).summary;
    const struct sl_journal_entry e = sl_journal_entry_at(j, last);
    memcpy(s->session, summary.session, sizeof s->session);
    SL_TRY(sl_journal_entry_hash(j, &e, s->hash, err));
    s->entries = entries;
    ret->count++;
    return SL_OK;
}

/* Returns the number of the first entry after `number` that is a part or does not exist. This
 * equals the count of the session's entries before it. */
static uint64_t count_entries_to_next_part(const struct sl_journal *j, size_t session,
                                           uint64_t number)
{
    for (;;) {
        size_t next = sl_journal_find_entry(j, session, ++number);
        if (next == j->entry_count || sl_journal_entry_at(j, next).kind == SL_ENTRY_PART)
            return number;
    }
}

static bool session_has_parts(const struct sl_journal *j, size_t session)
{
    struct sl_journal_entry e;

    for (struct sl_journal_walk w = sl_journal_begin_session_walk(j, session);
         sl_journal_walk_next(&w, &e);)
        if (e.kind == SL_ENTRY_PART)
            return true;
    return false;
}

/* Returns the untrusted session that resumes this session's roll without adding a part, or
 * j->session_count if there is none. */
static size_t find_untrusted_partless_resumer(const struct sl_journal *j, size_t session)
{
    for (size_t i = 0; i < j->session_count; i++)
        if (sl_journal_session_at(j, i).resumes &&
            (sl_journal_session_at(j, i).revoked || sl_journal_session_at(j, i).role == 0) &&
            !session_has_parts(j, i) && sl_journal_find_session_resumed_by(j, i) == session)
            return i;
    return j->session_count;
}

static int compare_by_session(const void *a, const void *b)
{
    const struct sl_revoked_session *x = a, *y = b;

    return memcmp(x->session, y->session, sizeof x->session);
}

sl_rc sl_journal_list_sessions_to_trust(const struct sl_journal *j,
                                        const struct sl_journal_entry *last,
                                        struct sl_revocation_body *ret, struct sl_err *err)
{
    uint64_t entries = count_entries_to_next_part(j, last->session, last->number);
    size_t at = last->session;

    ret->count = 0;
    memcpy(ret->key, sl_journal_session_at(j, at).summary.author, sizeof ret->key);
    for (size_t steps = 0; at < j->session_count && steps < j->session_count; steps++) {
        SL_TRY(sl_journal_add_session_to_trust(j, at, entries, ret, err));
        const struct sl_journal_session s = sl_journal_session_at(j, at);
        entries = s.resumes ? s.resumed.entries : 0;
        at = sl_journal_find_session_resumed_by(j, at);
        if (at == j->session_count && entries > 0)
            return fail_entries_missing(err);
    }
    at = find_untrusted_partless_resumer(j, last->session);
    for (size_t steps = 0; at < j->session_count && steps < j->session_count; steps++) {
        SL_TRY(
            sl_journal_add_session_to_trust(j, at, count_entries_to_next_part(j, at, 0), ret, err));
        at = find_untrusted_partless_resumer(j, at);
    }
    /* The format requires the sessions in ascending order of public key (DEED-9). */
    qsort(ret->sessions, ret->count, sizeof ret->sessions[0], compare_by_session);
    return sl_journal_io_status(j, err);
}
