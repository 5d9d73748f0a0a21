/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Assembles the rolls in lockers that this home cannot read. The journal key reveals neither roll
 * names nor part numbers. However, every offload is a session, a resuming session names the
 * interrupted one, and parts are in sequence within a session. That is enough to distinguish rolls
 * and list their packs.
 */
#include <stdio.h>

#include "base/message.h"
#include "journal/internal.h"

size_t sl_journal_session_before(const struct sl_journal *j, size_t session)
{
    const struct sl_journal_session s = sl_session_at(j, session);

    size_t left = s.goes_on ? sl_journal_session(j, s.left.session) : j->session_count;

    if (left < j->session_count && left != session &&
        sl_journal_same_key(sl_session_at(j, left).explained.author, s.explained.author))
        return left;
    return j->session_count;
}

static bool is_shut_part(const struct sl_journal_entry *e, bool revoked)
{
    return !e->readable && sl_journal_counts_part(e, revoked);
}

/* A session of which nothing is believed takes up nobody's roll, unless that roll is no more than
 * revoked itself. */
static bool takes_up(const struct sl_journal_session *s, bool revoked)
{
    return s->goes_on && (revoked ? !s->convicted : s->believed && s->believed_below > 0);
}

/* Append the session's parts below `below`, in their order. *revoked: one of them is. */
static sl_rc add_parts(struct sl_journal *j, size_t session, uint64_t below, struct sl_roll *roll,
                       bool *revoked, struct sl_err *err)
{
    struct sl_journal_entry e;

    for (struct sl_session_walk w = sl_session_walk(j, session); sl_session_next(&w, &e);) {
        if (e.number >= below || !is_shut_part(&e, roll->revoked))
            continue;
        SL_TRY(sl_table_add_number(&j->told->parts, e.index, err));
        roll->part_count++;
        roll->packs += e.pack_count;
        *revoked |= e.trust != SL_TRUST_YES;
    }
    return SL_OK;
}

static void call_by_session(const struct sl_journal *j, size_t first, struct sl_roll *r)
{
    const struct sl_session_brief s = sl_session_at(j, first).explained;

    sl_journal_number(j, first, r->number);
    (void)snprintf(r->name, sizeof r->name, "%02x%02x%02x%02x", s.session[0], s.session[1],
                   s.session[2], s.session[3]);
}

/* The session before this one in its roll. `proxies` is from sl_journal_link_proxies(). */
static size_t predecessor(const struct sl_journal *j, const struct sl_table *proxies,
                          size_t session)
{
    const uint32_t link = sl_table_number(proxies, session);

    return link > 0 ? link - 1 : sl_journal_session_before(j, session);
}

/* The roll that ends in session `leaf`. A thief's chain may be a ring. */
static sl_rc follow(struct sl_journal *j, const struct sl_table *proxies, size_t leaf, bool revoked,
                    struct sl_err *err)
{
    SL_AUTO_CLEAR(table) chain = sl_table_of_numbers(j->pager);
    struct sl_roll r = { .locker = -1, .revoked = revoked, .first_part = j->told->parts.count };
    bool wanted = !revoked; /* else it may stand among those that are believed */

    for (size_t at = leaf; at < j->session_count && chain.count < j->session_count;
         at = predecessor(j, proxies, at))
        SL_TRY(sl_table_add_number(&chain, at, err));
    for (size_t i = chain.count; i > 0; i--) {
        const size_t next = i > 1 ? sl_table_number(&chain, i - 2) : j->session_count;
        uint64_t below = UINT64_MAX;
        if (next < j->session_count && sl_table_number(proxies, next) > 0)
            r.qualified = SL_QUALIFIED_PROXIES; /* no other roll grows so */
        else if (next < j->session_count)
            below = sl_session_at(j, next).left.entries;
        SL_TRY(add_parts(j, sl_table_number(&chain, i - 1), below, &r, &wanted, err));
    }
    if (r.part_count == 0 || !wanted)
        return SL_OK;
    SL_TRY(sl_journal_roll_ends(j, &r, err));
    call_by_session(j, sl_table_number(&chain, chain.count - 1), &r);
    const struct sl_journal_entry first = sl_roll_part(j, &r, 0);
    r.claimed = first.claimed;
    r.author = sl_session_at(j, first.session).author;
    const struct sl_verdict_care said = sl_journal_hear_verdicts(j, &r);
    r.id = said.roll;
    r.whole = (said.flags & SL_VERDICT_WHOLE) != 0;
    return sl_journal_list_roll(j, &r, err);
}

enum { HAS_PARTS = 1, TAKEN_UP = 2 }; /* of a session */

static void mark(struct sl_table *marks, size_t session, uint32_t what)
{
    sl_table_set_number(marks, session, sl_table_number(marks, session) | what);
}

sl_rc sl_journal_make_shut(struct sl_journal *j, bool revoked, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) marks = sl_table_of_numbers(j->pager);
    SL_AUTO_CLEAR(table) proxies = sl_table_of_numbers(j->pager);

    SL_TRY(sl_journal_link_proxies(j, revoked, &proxies, err));
    SL_TRY(sl_table_grow(&marks, j->session_count + 1, err)); /* the last: where there is none */
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_entry_at(j, i);
        if (is_shut_part(&e, revoked))
            mark(&marks, e.session, HAS_PARTS);
    }
    for (size_t i = 0; i < j->session_count; i++) {
        const struct sl_journal_session s = sl_session_at(j, i);
        if (!takes_up(&s, revoked) && sl_table_number(&proxies, i) == 0)
            continue;
        mark(&marks, i, HAS_PARTS); /* those before it may */
        mark(&marks, predecessor(j, &proxies, i), TAKEN_UP);
    }
    for (size_t i = 0; i < j->session_count; i++)
        if (sl_table_number(&marks, i) == HAS_PARTS)
            SL_TRY(follow(j, &proxies, i, revoked, err));
    return SL_OK;
}
