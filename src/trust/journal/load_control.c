/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Loads the control entries while fetching few others. One stored entry reveals its session block,
 * and so the names of all that session's entries in a keeper's listing. A kit writes no control
 * entries (permissions.c), so at most two entries of each kit session are read: an arbitrary one
 * and the first. The first is needed because any reader of the journal can put another session's
 * name key into a session of their own (SESSION-9).
 *
 * The unread entries count as listed, so hiding and rollback are still detected. Their content, and
 * whether a kit contradicts itself, is checked only by a load with rolls.
 */

#include <string.h>

#include "base/message.h"
#include "journal/internal.h"

#define ONCE_LEAST 8u  /* slips that are under way together: each may be of a new session, */
#define ONCE_MOST  64u /* or of one that another of them explains */

/* ---- names ---- */

static struct unread unread_of(const struct sl_journal *j, const struct listed *at)
{
    struct unread u;

    sl_table_get(&j->told->unread, at->entry - 1u, &u);
    return u;
}

/* No session explains this name from here on: its slip is read. */
static void read_anyway(struct sl_journal_keeper *k, struct listed *at)
{
    at->state = LISTED_UNKNOWN;
    at->entry = 0;
    at->doubted = true;
    sl_listing_keep(k->listing, at);
}

/* Does anybody list this entry? Its names are explained. Another attempt's name is not: what lies
 * there is read. */
static sl_rc name_one(struct sl_journal *j, struct sl_mac *names, size_t session, uint64_t number,
                      bool *listed, struct sl_err *err)
{
    struct sl_table *unread = &j->told->unread;
    bool named = false;

    *listed = false;
    for (size_t i = 0; i < j->keeper_count; i++) {
        struct sl_journal_keeper *k = &j->keepers[i];
        struct sl_object o;
        struct listed at;
        if (k->away)
            continue;
        sl_object_by(names, SL_OBJECT_SLIP, &k->info->id, number, 0, 0, &o);
        if (!sl_listing_find(k->listing, o.name, &at) || !sl_listed_may_be_right(&at))
            continue;
        *listed = true;
        if (at.state == LISTED_NAMED && unread_of(j, &at).session != session)
            read_anyway(k, &at);
        if (at.state != LISTED_UNKNOWN || at.doubted || unread->count == LISTED_ENTRY_MAX)
            continue;
        at.state = LISTED_NAMED;
        at.first = true;
        sl_listed_is(&at, unread->count);
        sl_listing_keep(k->listing, &at);
        named = true;
    }
    const struct unread u = { (uint32_t)session, (uint32_t)number };
    return named ? sl_table_add(unread, &u, err) : SL_OK;
}

/* The names around an entry, each way up to one that nobody lists. What lies behind that is not
 * explained: a slip of it is read, and then it is known for sure that one is missing. */
static sl_rc name_around(struct sl_journal *j, struct sl_mac *names, size_t session,
                         uint64_t number, struct sl_err *err)
{
    struct loading_session s = sl_session_loading(j, session);
    uint64_t from = number, to = number;
    bool listed = false;

    if ((number >= s.named_from && number < s.named_to) || number >= UINT32_MAX)
        return SL_OK;
    const struct sl_wrapped_key key = sl_session_at(j, session).names;
    sl_mac_take_wrapped(names, &key);
    SL_TRY(name_one(j, names, session, to++, &listed, err));
    for (listed = true; listed && to < UINT32_MAX; to += listed ? 1 : 0)
        SL_TRY(name_one(j, names, session, to, &listed, err));
    for (listed = true; listed && from > 0; from -= listed ? 1 : 0)
        SL_TRY(name_one(j, names, session, from - 1, &listed, err));
    s.named_from = (uint32_t)from;
    s.named_to = (uint32_t)to;
    sl_table_set(&j->told->loading, session, &s);
    return SL_OK;
}

/* ---- one of each session ---- */

/* How many to read together. Of few sessions that are left, most of many slips would be read in
 * vain: their number is guessed by how many names each had so far. */
static size_t how_many(const struct sl_journal *j)
{
    size_t left = 0, explained = 1;

    for (size_t i = 0; i < j->keeper_count; i++) {
        const struct listing *l = j->keepers[i].listing;
        left += j->keepers[i].away ? 0 : l->unknown;
        explained += j->keepers[i].away ? 0 : l->rows.count - l->unknown;
    }
    size_t sessions = left * j->session_count / explained;
    size_t once = sessions / 4 < ONCE_MOST ? sessions / 4 : ONCE_MOST;
    return left == 0 ? 0 : once > ONCE_LEAST ? once : ONCE_LEAST;
}

/* The names around the first *named entries are explained already. */
static sl_rc meet_sessions(struct sl_journal *j, size_t *named, const struct sl_reporter *voice,
                           struct sl_err *err)
{
    SL_AUTO_FREE(mac) *names = NULL;
    size_t once = 0;

    SL_TRY(sl_mac_new(&names, err));
    do {
        for (; *named < j->entry_count; ++*named)
            SL_TRY(name_around(j, names, sl_entry_at(j, *named).session,
                               sl_entry_at(j, *named).number, err));
        SL_TRY(sl_journal_sound(j, err));
        once = how_many(j);
        if (once > 0)
            SL_TRY(sl_journal_ask(j, 0, j->keeper_count, once, voice, err));
    } while (once > 0);
    return SL_OK;
}

/* ---- what people say ---- */

static bool is_wanted(const struct sl_journal *j, struct unread u, bool all)
{
    if (j->told->later_attempts && sl_session_loading(j, u.session).later_attempt)
        return true; /* what is known under this number may not be what the name holds */
    return (all || u.number == 0 || sl_journal_is_person(sl_session_at(j, u.session).role)) &&
           sl_journal_find(j, u.session, u.number) == j->entry_count;
}

/* Each keeper gives its share of the entries, and in later turns what others could not give. */
static bool choose(struct sl_journal *j, size_t turn, bool all)
{
    bool any = false;

    for (size_t i = 0; i < j->keeper_count; i++)
        for (size_t n = 0; !j->keepers[i].away && n < j->keepers[i].listing->rows.count; n++) {
            struct listed at = sl_listing_at(j->keepers[i].listing, n);
            if (at.state != LISTED_NAMED)
                continue;
            const struct unread u = unread_of(j, &at);
            if ((u.session + u.number + turn) % j->keeper_count != i || !is_wanted(j, u, all))
                continue;
            at.state = LISTED_UNKNOWN;
            at.entry = 0;
            sl_listing_keep(j->keepers[i].listing, &at);
            any = true;
        }
    return any;
}

static sl_rc read_wanted(struct sl_journal *j, bool all, const struct sl_reporter *voice,
                         bool *more, struct sl_err *err)
{
    for (size_t turn = 0; turn < j->keeper_count; turn++) {
        if (!choose(j, turn, all))
            continue;
        SL_TRY(sl_journal_ask(j, 0, j->keeper_count, SIZE_MAX, voice, err));
        *more = true;
    }
    return SL_OK;
}

/* The maker's words say who the others are. */
sl_rc sl_journal_ask_people(struct sl_journal *j, const struct sl_reporter *voice,
                            struct sl_err *err)
{
    size_t named = 0;
    bool more = true;

    while (more) {
        more = false;
        SL_TRY(meet_sessions(j, &named, voice, err));
        SL_TRY(sl_journal_judge_authors(j, err));
        SL_TRY(read_wanted(j, false, voice, &more, err));
        if (!more) {
            SL_TRY(sl_spare_take(j, voice, err));
            more = named < j->entry_count;
        }
        if (!more && sl_journal_lacks_motion(j)) /* AUTH-4: whoever wrote its text */
            SL_TRY(read_wanted(j, true, voice, &more, err));
    }
    return SL_OK;
}

/* ---- what is not read ---- */

static sl_rc append_unread(struct sl_journal *j, const struct unread *u, struct sl_err *err)
{
    const struct entry_read e = {
        .is = { .session = u->session, .number = u->number, .unread = true, .locker = -1 }
    };

    return sl_journal_append(j, &e, err);
}

sl_rc sl_journal_take_named(struct sl_journal *j, struct sl_err *err)
{
    for (size_t i = 0; i < j->keeper_count && j->told->unread.count > 0; i++)
        for (size_t n = 0; !j->keepers[i].away && n < j->keepers[i].listing->rows.count; n++) {
            struct listed at = sl_listing_at(j->keepers[i].listing, n);
            if (at.state != LISTED_NAMED)
                continue;
            const struct unread u = unread_of(j, &at);
            size_t entry = sl_journal_find(j, u.session, u.number);
            if (entry == j->entry_count)
                SL_TRY(append_unread(j, &u, err));
            at.state = LISTED_PRESENT;
            sl_listed_is(&at, entry);
            sl_listing_keep(j->keepers[i].listing, &at);
        }
    sl_table_clear(&j->told->unread);
    return SL_OK;
}

/* ---- what others may be told ---- */

static sl_rc note_newest(struct sl_journal *j, const struct entry_request *e,
                         const struct opened_slip *s, struct sl_err *err)
{
    const size_t session = sl_journal_claim(j, s->session.session, s->explains);
    size_t at = sl_journal_find(j, session, s->record.number);
    union entry_row row = { .other = { .epoch = 0 } };

    if (at == j->entry_count)
        return SL_OK;
    struct sl_journal_entry named = sl_entry_at(j, at);
    if (!named.unread || !sl_journal_is_at(j, e, &named))
        return SL_OK;
    memcpy(row.other.hash, s->hash, sizeof s->hash);
    SL_TRY(sl_entry_keep_row(j, &named, &row, err));
    named.claimed = s->record.claimed;
    sl_entry_keep(j, &named);
    struct sl_journal_session its = sl_session_at(j, named.session);
    its.newest = at;
    sl_session_keep(j, &its);
    return SL_OK;
}

static sl_rc take_newest(struct sl_journal *j, const struct entry_request *e, const uint8_t *slip,
                         const struct sl_err *came, struct sl_err *err)
{
    AUTO_OPENED s = { 0 };
    struct sl_err why = *came;

    if (why.rc == SL_OK && sl_journal_open_slip(j, slip, &j->room.plain, &s, &why) == SL_OK)
        (void)note_newest(j, e, &s, &why);
    sl_journal_forget_plain(&j->room);
    return came->rc == SL_OK && why.rc == SL_E_SYSTEM ? sl_fail(err, why.rc, "%s", why.text)
                                                      : SL_OK;
}

/* Of the sessions that would be named, the newest entries that were not read. */
static sl_rc read_some_newest(struct sl_journal *j, size_t turn, const struct sl_reporter *voice,
                              struct sl_err *err)
{
    struct entry_request errands[SL_HEADS_MAX];
    struct sl_head heads[SL_HEADS_MAX];
    size_t count = 0, found = 0;

    SL_TRY(sl_journal_heads(j, heads, &count, err));
    for (size_t i = 0; i < count; i++) {
        struct sl_journal_keeper *k = &j->keepers[(i + turn) % j->keeper_count];
        size_t session = sl_journal_session(j, heads[i].session);
        SL_TRY(sl_journal_sound(j, err));
        const struct sl_journal_session s = sl_session_at(j, session);
        uint64_t entries = s.entries < s.believed_below ? s.entries : s.believed_below;
        size_t newest = sl_journal_find(j, session, entries - 1);
        if (k->away || newest == j->entry_count || newest == s.newest)
            continue;
        const struct sl_journal_entry e = sl_entry_at(j, newest);
        found += sl_journal_where(j, k, &e, NULL, &errands[found]) ? 1 : 0;
    }
    return found > 0 ? sl_journal_ahead(j, errands, found, take_newest, voice, err) : SL_OK;
}

sl_rc sl_journal_read_newest(struct sl_journal *j, const struct sl_reporter *voice,
                             struct sl_err *err)
{
    sl_rc rc = SL_OK;

    sl_way_wait(&j->hands->way, SL_PATIENCE_ANSWER); /* as when it was loaded */
    for (size_t turn = 0; j->people && rc == SL_OK && turn < j->keeper_count; turn++)
        rc = read_some_newest(j, turn, voice, err);
    sl_way_wait(&j->hands->way, SL_PATIENCE_WORK);
    return sl_journal_unless_lost(j, rc, err);
}
