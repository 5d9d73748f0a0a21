/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What people say, from few slips. One slip explains its session, and with that the names of all
 * its entries: whoever knows them knows which slips in a keeper's list are which, without reading
 * them. A kit says nothing but what became of cards (judge.c). So where requests are asked for,
 * one entry of each of its sessions is read; of the others it is known that they are there.
 *
 * These count as listed: what is hidden or rolled back shows. What they say, and whether a kit
 * contradicts itself in them, is for whoever asks about rolls.
 */
#include <stdlib.h>
#include <string.h>

#include "base/say.h"
#include "journal/inside.h"

#define ONCE_LEAST 8u  /* slips that are under way together: each may be of a new session, */
#define ONCE_MOST  64u /* or of one that another of them explains */

/* ---- names ---- */

/* Does anybody list this entry? Its names are explained. Another attempt's name is not: what lies
 * there is read. */
static sl_rc name_one(struct sl_journal *j, struct sl_mac *names, size_t session, uint64_t number,
                      bool *listed, struct sl_err *err)
{
    struct told *t = j->told;
    void *unread = t->unread;
    bool named = false;

    SL_TRY(sl_grow(&unread, t->unread_count, &t->unread_room, sizeof *t->unread, err));
    t->unread = unread;
    t->unread[t->unread_count] = (struct unread){ (uint32_t)session, (uint32_t)number };
    *listed = false;
    for (size_t i = 0; i < j->keeper_count; i++) {
        struct sl_journal_keeper *k = &j->keepers[i];
        struct sl_object o;
        if (k->away)
            continue;
        sl_object_by(names, SL_OBJECT_SLIP, &k->info->id, number, 0, 0, &o);
        struct listed *at = sl_listing_find(k->listing, o.name);
        if (!sl_listed_may_be_right(at))
            continue;
        *listed = true;
        if (at->state != LISTED_UNKNOWN || at->doubted || t->unread_count == LISTED_ENTRY_MAX)
            continue;
        at->state = LISTED_NAMED;
        at->first = true;
        sl_listed_is(at, t->unread_count);
        named = true;
    }
    t->unread_count += named ? 1 : 0;
    return SL_OK;
}

/* The names around an entry, each way up to one that nobody lists. What lies behind that is not
 * explained: a slip of it is read, and then it is known for sure that one is missing. */
static sl_rc name_around(struct sl_journal *j, struct sl_mac *names, size_t session,
                         uint64_t number, struct sl_err *err)
{
    struct loading_session *s = &j->told->loading[session];
    uint64_t from = number, to = number;
    bool listed = false;

    if ((number >= s->named_from && number < s->named_to) || number >= UINT32_MAX)
        return SL_OK;
    sl_mac_take(names, sl_secret_expose(j->sessions[session].names.bytes));
    SL_TRY(name_one(j, names, session, to++, &listed, err));
    for (listed = true; listed && to < UINT32_MAX; to += listed ? 1 : 0)
        SL_TRY(name_one(j, names, session, to, &listed, err));
    for (listed = true; listed && from > 0; from -= listed ? 1 : 0)
        SL_TRY(name_one(j, names, session, from - 1, &listed, err));
    s->named_from = (uint32_t)from;
    s->named_to = (uint32_t)to;
    return SL_OK;
}

/* ---- one of each session ---- */

/* How many to read together. Of few sessions that are left, most of many slips would be read in
 * vain: their number is guessed by how many names each had so far. */
static size_t how_many(const struct sl_journal *j)
{
    size_t left = 0, explained = 1;

    for (size_t i = 0; i < j->keeper_count; i++)
        for (size_t n = 0; !j->keepers[i].away && n < j->keepers[i].listing->count; n++) {
            bool unknown = j->keepers[i].listing->at[n].state == LISTED_UNKNOWN;
            left += unknown ? 1 : 0;
            explained += unknown ? 0 : 1;
        }
    size_t sessions = left * j->session_count / explained;
    size_t once = sessions / 4 < ONCE_MOST ? sessions / 4 : ONCE_MOST;
    return left == 0 ? 0 : once > ONCE_LEAST ? once : ONCE_LEAST;
}

static sl_rc meet_sessions(struct sl_journal *j, const struct sl_voice *voice, struct sl_err *err)
{
    SL_AUTO_FREE(mac) *names = NULL;
    size_t named = 0, once = 0;

    SL_TRY(sl_mac_new(&names, err));
    do {
        for (; named < j->entry_count; named++)
            SL_TRY(name_around(j, names, j->entries[named].session, j->entries[named].number, err));
        once = how_many(j);
        if (once > 0)
            SL_TRY(sl_journal_ask(j, 0, j->keeper_count, once, voice, err));
    } while (once > 0);
    return SL_OK;
}

/* ---- what people say ---- */

/* Each keeper gives its share of the entries, and in later turns what others could not give. */
static bool choose(struct sl_journal *j, size_t turn)
{
    bool any = false;

    for (size_t i = 0; i < j->keeper_count; i++)
        for (size_t n = 0; !j->keepers[i].away && n < j->keepers[i].listing->count; n++) {
            struct listed *at = &j->keepers[i].listing->at[n];
            if (at->state != LISTED_NAMED)
                continue;
            const struct unread *u = &j->told->unread[at->entry - 1];
            if ((u->session + u->number + turn) % j->keeper_count != i ||
                !sl_journal_is_person(j->sessions[u->session].role) ||
                sl_journal_find(j, u->session, u->number) < j->entry_count)
                continue;
            at->state = LISTED_UNKNOWN;
            at->entry = 0;
            any = true;
        }
    return any;
}

/* The maker's words say who the others are. */
sl_rc sl_journal_ask_people(struct sl_journal *j, const struct sl_voice *voice, struct sl_err *err)
{
    bool more = true;

    SL_TRY(meet_sessions(j, voice, err));
    while (more) {
        more = false;
        SL_TRY(sl_journal_judge_authors(j, err));
        for (size_t turn = 0; turn < j->keeper_count; turn++) {
            if (!choose(j, turn))
                continue;
            SL_TRY(sl_journal_ask(j, 0, j->keeper_count, SIZE_MAX, voice, err));
            more = true;
        }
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
    for (size_t i = 0; i < j->keeper_count; i++)
        for (size_t n = 0; !j->keepers[i].away && n < j->keepers[i].listing->count; n++) {
            struct listed *at = &j->keepers[i].listing->at[n];
            if (at->state != LISTED_NAMED)
                continue;
            const struct unread *u = &j->told->unread[at->entry - 1];
            size_t entry = sl_journal_find(j, u->session, u->number);
            if (entry == j->entry_count)
                SL_TRY(append_unread(j, u, err));
            at->state = LISTED_PRESENT;
            sl_listed_is(at, entry);
        }
    free(SL_TAKE(j->told->unread));
    return SL_OK;
}

/* ---- what others may be told ---- */

static sl_rc note_newest(struct sl_journal *j, const struct errand *e, const struct opened_slip *s,
                         struct sl_err *err)
{
    size_t session = sl_journal_session(j, s->session.session);
    size_t at = sl_journal_find(j, session, s->record.number);

    if (at == j->entry_count || !j->entries[at].unread || !sl_journal_is_at(j, e, &j->entries[at]))
        return SL_OK;
    SL_TRY(sl_entry_has_now(j->told, &j->entries[at], s->hash, err));
    j->entries[at].claimed = s->record.claimed;
    j->sessions[session].newest = at;
    return SL_OK;
}

static sl_rc take_newest(struct sl_journal *j, const struct errand *e, const uint8_t *slip,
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
static sl_rc read_some_newest(struct sl_journal *j, size_t turn, const struct sl_voice *voice,
                              struct sl_err *err)
{
    struct errand errands[SL_HEADS_MAX];
    struct sl_head heads[SL_HEADS_MAX];
    size_t count = 0, found = 0;

    SL_TRY(sl_journal_heads(j, heads, &count, err));
    for (size_t i = 0; i < count; i++) {
        struct sl_journal_keeper *k = &j->keepers[(i + turn) % j->keeper_count];
        size_t session = sl_journal_session(j, heads[i].session);
        const struct sl_journal_session *s = &j->sessions[session];
        uint64_t entries = s->entries < s->believed_below ? s->entries : s->believed_below;
        size_t newest = sl_journal_find(j, session, entries - 1);
        if (k->away || newest == j->entry_count || newest == s->newest)
            continue;
        found += sl_journal_where(j, k, &j->entries[newest], NULL, &errands[found]) ? 1 : 0;
    }
    return found > 0 ? sl_journal_ahead(j, errands, found, take_newest, voice, err) : SL_OK;
}

sl_rc sl_journal_read_newest(struct sl_journal *j, const struct sl_voice *voice, struct sl_err *err)
{
    sl_rc rc = SL_OK;

    sl_way_wait(&j->hands->way, SL_PATIENCE_ANSWER); /* as when it was loaded */
    for (size_t turn = 0; j->people && rc == SL_OK && turn < j->keeper_count; turn++)
        rc = read_some_newest(j, turn, voice, err);
    sl_way_wait(&j->hands->way, SL_PATIENCE_WORK);
    return rc;
}
