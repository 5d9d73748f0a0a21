/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the names in the keepers' listings that belong to no known entry, fetches these stored
 * entries (fetch_ahead.c), and adds them to the journal. Each new entry identifies its own copies
 * at the other keepers.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"
#include "journal/internal.h"

static sl_rc add_entry(struct sl_journal *j, size_t session, const struct opened_slip *s,
                       struct sl_err *err)
{
    const struct sl_view body = { s->record.body, sizeof s->record.body };
    struct entry_read e = { .is = { .session = (uint32_t)session,
                                    .number = s->record.number,
                                    .kind = s->record.kind,
                                    .claimed = s->record.claimed,
                                    .has_body = !sl_all_zero(body), /* SLIP-10 */
                                    .locker = -1 } };

    memset(&e.row, 0, sizeof e.row);
    sl_rc rc = sl_journal_read_entry(j, s, &e, err);
    if (rc == SL_E_SYSTEM)
        return rc;
    e.is.malformed = rc != SL_OK; /* its author's doing, not the keeper's: kept, not believed */
    e.is.readable = e.is.readable && !e.is.malformed;
    SL_TRY(sl_journal_note_heads(j, s, &e.is, err));
    SL_TRY(sl_spare_note(j, session, s, err));
    return sl_journal_append(j, &e, err);
}

sl_rc sl_journal_take_entry(struct sl_journal *j, size_t session, const struct opened_slip *s,
                            struct sl_err *err)
{
    size_t entry = sl_journal_find(j, session, s->record.number);
    bool same = false;

    if (entry == j->entry_count)
        return add_entry(j, session, s, err);
    SL_TRY(sl_journal_has_hash(j, entry, s->hash, &same, err));
    if (same)
        return SL_OK;
    struct sl_journal_session twice = sl_session_at(j, session);
    twice.convicted = true; /* two entries of one number, both signed */
    sl_session_keep(j, &twice);
    return sl_journal_read_twin(j, session, s, err);
}

/* Which attempt's name this is of that entry; SL_ATTEMPTS_MAX: it is no name of that entry. */
static uint32_t attempt_of(struct sl_journal *j, size_t session, const struct sl_journal_keeper *k,
                           uint64_t number, const uint8_t name[SL_NAME_BYTES])
{
    const struct sl_wrapped_key key = sl_session_at(j, session).names;
    uint32_t attempt = 0;

    for (; attempt < SL_ATTEMPTS_MAX; attempt++) {
        struct sl_object o;
        sl_object_by_wrapped(&key, SL_OBJECT_SLIP, &k->info->id, number, 0, attempt, &o);
        if (memcmp(o.name, name, SL_NAME_BYTES) == 0)
            break;
    }
    return attempt;
}

/* What an opened slip says, taken in. */
static sl_rc take_in(struct sl_journal *j, const struct entry_request *e,
                     const struct opened_slip *s, struct sl_err *err)
{
    size_t session = sl_journal_claim(j, s->session.session, s->explains);
    bool waits = false;

    if (session == j->session_count) {
        struct session_kept kept;
        SL_TRY(sl_journal_keep_session(j, &s->session, s->slip.session, &kept, err));
        SL_TRY(sl_journal_add_session(j, &kept, err));
    }
    const uint32_t attempt = attempt_of(j, session, e->k, s->record.number, e->at.name);
    if (attempt == SL_ATTEMPTS_MAX) {
        sl_journal_trouble(e->k, _("a journal entry is stored under the wrong name at the keeper"));
        return SL_OK;
    }
    if (attempt > 0)
        SL_TRY(sl_journal_note_later(j, e, session, s, attempt, &waits, err));
    if (waits)
        return SL_OK;
    SL_TRY(sl_journal_take_entry(j, session, s, err));
    sl_listing_mark(e->k->listing, &e->at, LISTED_OPENED);
    if (j->memory != NULL)
        sl_memory_learn(j->memory, session, s);
    return SL_OK;
}

/* Open the slip that came under a name that nobody explained. Trouble with one slip is the
 * keeper's, never the journal's: it is noted and passed over. Only a want of memory ends the
 * loading: that is ours, and no keeper may be called a liar for it. */
static sl_rc learn(struct sl_journal *j, const struct entry_request *e, const uint8_t *slip,
                   const struct sl_err *came, struct sl_err *err)
{
    AUTO_OPENED opened = { 0 };
    struct sl_err why = *came;
    sl_rc rc = SL_OK;

    sl_listing_mark(e->k->listing, &e->at, why.rc == SL_E_SYSTEM ? LISTED_UNREAD : LISTED_WRONG);
    if (why.rc == SL_OK &&
        sl_journal_open_slip(j, slip, &j->room.plain, &opened, &why) == SL_E_SYSTEM)
        rc = sl_fail(err, SL_E_SYSTEM, "%s", why.text);
    else if (why.rc == SL_OK)
        rc = take_in(j, e, &opened, err);
    else
        sl_journal_trouble(e->k, why.text);
    sl_journal_forget_plain(&j->room);
    return rc;
}

/* An entry of the session whose key `names` has. Nearly all stand under the name of the first
 * attempt. */
static void explain_one(struct sl_journal *j, struct sl_journal_keeper *k, struct of_session which,
                        struct sl_mac *names)
{
    struct sl_object first;
    struct entry_request there;

    sl_object_by(names, SL_OBJECT_SLIP, &k->info->id, which.number, 0, 0, &first);
    if (sl_listing_find(k->listing, first.name, &there.at) && sl_listed_may_be_right(&there.at)) {
        there.at.first = true;
    } else {
        const struct sl_journal_entry e = sl_entry_at(j, which.entry);
        if (!sl_journal_where(j, k, &e, names, &there))
            return;
    }
    sl_listed_is(&there.at, which.entry);
    if (there.at.state == LISTED_UNKNOWN && !there.at.doubted)
        there.at.state = LISTED_PRESENT;
    sl_listing_keep(k->listing, &there.at);
}

/* Session by session: to take another key costs as much as two names. */
static sl_rc explain(struct sl_journal *j, struct sl_journal_keeper *k, struct sl_err *err)
{
    SL_AUTO_FREE(mac) *names = NULL;
    size_t session = SIZE_MAX;

    SL_TRY(sl_mac_new(&names, err));
    SL_TRY(sl_journal_sort_entries(j, err));
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct of_session which = sl_journal_sorted(j, i);
        if (which.session != session) {
            const struct sl_wrapped_key key = sl_session_at(j, which.session).names;
            sl_mac_take_wrapped(names, &key);
            session = which.session;
        }
        explain_one(j, k, which, names);
    }
    return sl_journal_sound(j, err);
}

/* Whether row `row` of that keeper's list is one that nobody explained; asked row after row. */
static bool is_unknown(struct sl_journal_keeper *k, size_t row, struct entry_request *ret)
{
    struct listing *l = k->listing;

    if (k->away || l->unknown == 0 || row < l->none_below || row >= l->rows.count)
        return false;
    *ret = (struct entry_request){ k, sl_listing_at(l, row) };
    l->none_below += row == l->none_below && ret->at.state != LISTED_UNKNOWN ? 1 : 0;
    return ret->at.state == LISTED_UNKNOWN;
}

sl_rc sl_journal_ask(struct sl_journal *j, size_t first, size_t last, size_t most,
                     const struct sl_reporter *voice, struct sl_err *err)
{
    struct entry_request *errands = calloc(ERRANDS_ONCE + SL_KEEPERS_MAX, sizeof *errands);
    size_t count = 0, from = SIZE_MAX, longest = 0;
    sl_rc rc = SL_OK;

    SL_TRY(sl_have(errands, err));
    for (size_t i = first; i < last; i++) {
        const struct listing *l = j->keepers[i].listing;
        if (j->keepers[i].away || l->unknown == 0)
            continue;
        from = l->none_below < from ? l->none_below : from;
        longest = l->rows.count > longest ? l->rows.count : longest;
    }
    for (size_t n = from; rc == SL_OK && n < longest && most > 0; n++) {
        for (size_t i = first; i < last && count < most; i++)
            count += is_unknown(&j->keepers[i], n, &errands[count]) ? 1 : 0;
        if (count == 0 || (count < ERRANDS_ONCE && count < most && n + 1 < longest))
            continue;
        rc = sl_journal_ahead(j, errands, count, learn, voice, err);
        most -= count;
        count = 0;
    }
    free(errands);
    return rc;
}

sl_rc sl_journal_fetch_each_once(struct sl_journal *j, const struct sl_reporter *voice,
                                 struct sl_err *err)
{
    for (size_t i = 0; i < j->keeper_count; i++) {
        if (!j->keepers[i].away)
            SL_TRY(explain(j, &j->keepers[i], err));
        SL_TRY(sl_journal_ask(j, i, i + 1, SIZE_MAX, voice, err));
    }
    return SL_OK;
}
