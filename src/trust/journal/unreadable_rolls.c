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
#include "journal/missing_parts.h"

size_t sl_journal_find_session_resumed_by(const struct sl_journal *j, size_t session)
{
    const struct sl_journal_session s = sl_journal_session_at(j, session);

    size_t resumed = s.resumes ? sl_journal_session_by_key(j, s.resumed.session) : j->session_count;

    if (resumed < j->session_count && resumed != session &&
        sl_journal_same_key(sl_journal_session_at(j, resumed).summary.author, s.summary.author))
        return resumed;
    return j->session_count;
}

static bool is_locked_part(const struct sl_journal_entry *e, bool revoked)
{
    return !e->readable && sl_journal_is_usable_part(e, revoked);
}

/* A session without trusted entries cannot continue a trusted roll. It counts only when the revoked
 * rolls are assembled. */
static bool validly_resumes_roll(const struct sl_journal_session *s, bool revoked)
{
    return s->resumes && (revoked ? !s->convicted : s->trusted && s->trusted_below > 0);
}

/* Appends the session's parts with entry numbers less than `below` to the roll, in order. Sets
 * *any_untrusted if one of them is untrusted. */
static sl_rc add_session_parts_to_roll(struct sl_journal *j, size_t session, uint64_t below,
                                       struct sl_roll *roll, bool *any_untrusted,
                                       struct sl_err *err)
{
    struct sl_journal_entry e;

    for (struct sl_journal_walk w = sl_journal_begin_session_walk(j, session);
         sl_journal_walk_next(&w, &e);) {
        if (e.number >= below || !is_locked_part(&e, roll->revoked))
            continue;
        SL_TRY(sl_table_add_number(&j->tables->parts, e.index, err));
        roll->part_count++;
        roll->packs += e.pack_count;
        *any_untrusted |= e.trust != SL_TRUST_YES;
    }
    return SL_OK;
}

static void name_roll_after_session(const struct sl_journal *j, size_t first, struct sl_roll *r)
{
    const struct sl_session_summary s = sl_journal_session_at(j, first).summary;

    sl_journal_roll_number(j, first, r->number);
    (void)snprintf(r->name, sizeof r->name, "%02x%02x%02x%02x", s.session[0], s.session[1],
                   s.session[2], s.session[3]);
}

/* Returns the session before this one in its roll, or j->session_count. `proxies` is from
 * sl_journal_link_proxy_sessions(). */
static size_t previous_session_of_roll(const struct sl_journal *j, const struct sl_table *proxies,
                                       size_t session)
{
    const uint32_t link = sl_table_get_number(proxies, session);

    return link > 0 ? link - 1 : sl_journal_find_session_resumed_by(j, session);
}

/* Returns whether an entry before the roll's newest part is missing. It may have been a part. */
static bool may_have_gap(const struct sl_journal *j, const struct sl_roll *roll)
{
    struct sl_journal_entry previous = { .session = UINT32_MAX };

    for (size_t i = 0; i < roll->part_count; i++) {
        const struct sl_journal_entry part = sl_journal_roll_part(j, roll, i);
        const struct sl_journal_session s = sl_journal_session_at(j, part.session);
        if (part.session != previous.session && s.resumes && s.resumed.entries > 0 &&
            sl_journal_find_entry(j, sl_journal_find_session_resumed_by(j, part.session),
                                  s.resumed.entries - 1) == j->entry_count)
            return true;
        for (uint64_t n = part.session == previous.session ? previous.number : 0; n < part.number;
             n++)
            if (sl_journal_find_entry(j, part.session, n) == j->entry_count)
                return true;
        previous = part;
    }
    return false;
}

/* Assembles the roll that ends in `last_session`. The length of the chain is limited, because a
 * stolen key can link sessions in a cycle. */
static sl_rc assemble_locked_roll(struct sl_journal *j, const struct sl_table *proxies,
                                  size_t last_session, bool revoked, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) chain = sl_table_new_numbers(j->pager);
    struct sl_roll r = { .locker = -1, .revoked = revoked, .first_part = j->tables->parts.count };
    /* A revoked roll needs an untrusted part. Without one, it is already listed among the trusted
     * rolls. */
    bool include = !revoked;

    for (size_t at = last_session; at < j->session_count && chain.count < j->session_count;
         at = previous_session_of_roll(j, proxies, at))
        SL_TRY(sl_table_add_number(&chain, at, err));
    for (size_t i = chain.count; i > 0; i--) {
        const size_t next = i > 1 ? sl_table_get_number(&chain, i - 2) : j->session_count;
        uint64_t below = UINT64_MAX;
        /* Only a roll of proxy clips grows over several completed runs. */
        if (next < j->session_count && sl_table_get_number(proxies, next) > 0)
            r.qualification_flags = SL_QUALIFIED_PROXIES;
        else if (next < j->session_count)
            below = sl_journal_session_at(j, next).resumed.entries;
        SL_TRY(add_session_parts_to_roll(j, sl_table_get_number(&chain, i - 1), below, &r, &include,
                                         err));
    }
    if (r.part_count == 0 || !include)
        return SL_OK;
    SL_TRY(sl_journal_set_roll_totals(j, &r, err));
    name_roll_after_session(j, sl_table_get_number(&chain, chain.count - 1), &r);
    const struct sl_journal_entry first = sl_journal_roll_part(j, &r, 0);
    r.claimed_time = first.claimed_time;
    r.author = sl_journal_session_at(j, first.session).author;
    const struct sl_verdict_body verdict = sl_journal_set_latest_verdict_on_roll(j, &r);
    r.id = verdict.roll;
    r.complete = r.has_last_part = (verdict.flags & SL_VERDICT_COMPLETE) != 0;
    if (!r.has_verdict && j->missing > 0 && may_have_gap(j, &r))
        SL_TRY(sl_missing_parts_mark_gap(j, &r, err));
    return sl_journal_append_roll(j, &r, err);
}

enum { HAS_PARTS = 1, WAS_RESUMED = 2 }; /* flags of a session */

static void set_session_flag(struct sl_table *flags, size_t session, uint32_t flag)
{
    sl_table_set_number(flags, session, sl_table_get_number(flags, session) | flag);
}

sl_rc sl_journal_assemble_locked_rolls(struct sl_journal *j, bool revoked, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) flags = sl_table_new_numbers(j->pager);
    SL_AUTO_CLEAR(table) proxies = sl_table_new_numbers(j->pager);

    SL_TRY(sl_journal_link_proxy_sessions(j, revoked, &proxies, err));
    /* The extra row takes the flag when a session's predecessor is not found. */
    SL_TRY(sl_table_grow_to_row_count(&flags, j->session_count + 1, err));
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        if (is_locked_part(&e, revoked))
            set_session_flag(&flags, e.session, HAS_PARTS);
    }
    for (size_t i = 0; i < j->session_count; i++) {
        const struct sl_journal_session s = sl_journal_session_at(j, i);
        if (!validly_resumes_roll(&s, revoked) && sl_table_get_number(&proxies, i) == 0)
            continue;
        /* Even if this session has no parts, the sessions that it resumes may have some. */
        set_session_flag(&flags, i, HAS_PARTS);
        set_session_flag(&flags, previous_session_of_roll(j, &proxies, i), WAS_RESUMED);
    }
    for (size_t i = 0; i < j->session_count; i++)
        if (sl_table_get_number(&flags, i) == HAS_PARTS)
            SL_TRY(assemble_locked_roll(j, &proxies, i, revoked, err));
    return SL_OK;
}
