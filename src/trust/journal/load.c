/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Loads the journal from the keepers. All are asked for their listings at once. Then, for each
 * keeper in turn, the names of known entries are matched, and the rest are fetched (fetch_ahead.c)
 * and decrypted, which may identify more names. Finally, every known entry is looked up at every
 * keeper, to report any keeper that lacks or altered one.
 */
#include "journal/load.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/aligned_memory.h"
#include "base/message.h"
#include "format/field_writer.h"
#include "journal/internal.h"
#include "journal/later_lockers.h"
#include "journal/remembered.h"
#include "journal/rollback_check.h"
#include "journal/second_copy.h"
#include "transfer/fetch.h"
#include "transfer/findings.h"

void sl_journal_trouble(struct sl_journal_keeper *k, const char *text)
{
    sl_first_line(k->trouble, sizeof k->trouble, text);
}

/* ---- one slip ---- */

sl_rc sl_journal_fetch(struct sl_journal *j, struct sl_journal_keeper *k,
                       const struct sl_object *name, uint8_t *slip, struct sl_buf *plain,
                       struct opened_slip *ret, struct sl_err *err)
{
    sl_rc rc = sl_journal_get_entry(j, k->handle, name, slip, err);

    if (rc == SL_E_SYSTEM) /* once may be chance: who fills it would give it again */
        rc = sl_keeper_get(k->handle, name, 0, SL_SLIP_BYTES, slip, err);
    if (rc == SL_E_SYSTEM) /* a bad sector, say: this slip is gone there, and nobody lied */
        return sl_fail(err, SL_E_MISSING, _("a journal entry cannot be read at this keeper"));
    SL_TRY(rc);
    return sl_journal_open_slip(j, slip, plain, ret, err);
}

/* Signatures are most of what a slip costs, and each keeper's copy has the same ones. */
static sl_rc known_of(const struct sl_journal *j, const struct opened_slip *s,
                      struct sl_slip_known *ret, struct sl_err *err)
{
    struct sl_entry_record r;

    *ret = (struct sl_slip_known){ 0 };
    if (sl_entry_record_read((struct sl_view){ s->slip.record_bytes, SL_ENTRY_RECORD_BYTES }, &r,
                             NULL) != SL_OK)
        return SL_OK;
    size_t session = sl_journal_claim(j, r.session, s->explains);
    if (session == j->session_count)
        return SL_OK;
    ret->session = true;
    return sl_journal_has_hash(j, sl_journal_find(j, session, r.number), s->hash, &ret->record,
                               err);
}

sl_rc sl_journal_open_slip(struct sl_journal *j, const uint8_t *bytes, struct sl_buf *plain,
                           struct opened_slip *ret, struct sl_err *err)
{
    struct sl_age_identity *const care[] = { j->vault->care_identity };
    struct sl_view in = { bytes, SL_SLIP_BYTES };
    struct sl_slip_known known;

    plain->len = 0;
    SL_TRY(sl_slip_open(in, care, 1, plain, &ret->slip, err));
    sl_entry_record_hash(ret->slip.record_bytes, ret->slip.signature, ret->hash);
    sl_sha256_of(ret->slip.session, ret->explains);
    SL_TRY(known_of(j, ret, &known, err));
    SL_TRY(sl_slip_judge_but(&ret->slip, known, &ret->record, &ret->session, err));
    if (memcmp(ret->record.production, j->vault->production, SL_PRODUCTION_BYTES) != 0)
        return sl_fail(err, SL_E_REFUSED, _("this journal entry belongs to another production"));
    return SL_OK;
}

void sl_journal_forget_plain(struct sl_slip_room *r)
{
    sl_wipe(r->plain.at, r->plain.len);
    r->plain.len = 0;
}

sl_rc sl_slip_room_make(struct sl_slip_room *ret, struct sl_err *err)
{
    SL_TRY(sl_secret_blank(SL_SLIP_BYTES, &ret->guarded, err));
    ret->plain = sl_buf_fixed(sl_secret_fill(ret->guarded), SL_SLIP_BYTES);
    ret->slip = malloc(SL_SLIP_BYTES);
    return sl_have(ret->slip, err);
}

void sl_slip_room_clear(struct sl_slip_room *r)
{
    sl_secret_free(r->guarded);
    free(r->slip);
}

void sl_opened_slip_clear(struct opened_slip *s)
{
    sl_wipe(&s->session, sizeof s->session);
}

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

/* ---- names ---- */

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

static bool has_seat(const struct sl_session_brief *s, const struct sl_id *keeper)
{
    for (size_t i = 0; i < s->seat_count; i++)
        if (sl_id_same(&s->seats[i].keeper, keeper))
            return true;
    return false;
}

/* ---- one keeper ---- */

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

void sl_journal_went_away(struct sl_journal *j, struct sl_journal_keeper *k,
                          const struct sl_err *why)
{
    k->away = true;
    sl_journal_trouble(k, why->text);
    sl_way_heard(&j->hands->way, (size_t)(k - j->keepers), why->rc, why);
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

/* The first hand of each keeper asks it for its list; others are there for what follows. */
static sl_rc reach(void *who, size_t place, unsigned hand, struct sl_err *err)
{
    struct sl_journal *j = who;
    struct sl_journal_keeper *k = &j->keepers[place];

    if (hand > 0) {
        SL_AUTO_FREE(keeper) *more = NULL;
        if (sl_keeper_is_dialled(k->info->url) &&
            sl_way_reach(&j->hands->way, place, &more, NULL) == SL_OK)
            sl_hands_give(j->hands, place, SL_TAKE(more));
        return SL_OK;
    }
    SL_TRY(sl_way_reach(&j->hands->way, place, &k->handle, err));
    return sl_listing_read(k->handle, j->pager, &k->listing, err);
}

static sl_rc ask_for_lists(struct sl_journal *j, bool thorough, struct sl_err *err)
{
    bool more = thorough && j->vault->net.connections == 0;
    const struct sl_asking_all all = { .places = UINT32_MAX,
                                       .hands = more ? 1 + SL_HANDS_READY : 1,
                                       .at_once = more ? j->keeper_count * (1 + SL_HANDS_READY)
                                                       : sl_journal_hands(j),
                                       .ask = reach,
                                       .who = j };
    struct sl_answers answers;

    sl_journal_share(j, true);
    sl_way_each(&j->hands->way, &all, &answers);
    sl_journal_share(j, false);
    for (size_t i = 0; i < j->keeper_count; i++) {
        struct sl_journal_keeper *k = &j->keepers[i];
        if (k->listing != NULL)
            SL_TRY(sl_listing_order(k->listing, err));
        if (answers.rc[i] == SL_OK)
            continue;
        k->away = true;
        sl_journal_trouble(k, answers.why[i].text);
        sl_keeper_free(k->handle);
        k->handle = NULL;
    }
    return sl_journal_sound(j, err);
}

/* ---- who holds what ---- */

/* Names cost a hash each, and most were found before. By entry: its row + 1, or 0. */
static sl_rc find_again(const struct sl_journal *j, const struct listing *l, struct sl_table *ret,
                        struct sl_err *err)
{
    SL_TRY(sl_table_grow(ret, j->entry_count, err));
    for (size_t i = 0; i < l->rows.count; i++) {
        const struct listed at = sl_listing_at(l, i);
        if (at.entry > 0 && sl_listed_may_be_right(&at))
            sl_table_set_number(ret, at.entry - 1u, i + 1);
    }
    return SL_OK;
}

/* `at` NULL: the keeper does not list it. */
static void compare_entry(struct sl_journal *j, size_t place, struct sl_journal_entry *e,
                          struct listed *at)
{
    struct sl_journal_keeper *k = &j->keepers[place];

    if (at != NULL && at->state != LISTED_UNREAD && sl_listed_may_be_right(at)) {
        at->state = LISTED_OPENED;
        sl_listed_is(at, e->index);
        sl_listing_keep(k->listing, at);
        e->held |= 1u << place;
        return;
    }
    const struct sl_journal_session s = sl_session_at(j, e->session);
    const bool known = s.role != 0; /* a stranger's word accuses nobody */
    if (at == NULL && !has_seat(&s.explained, &k->info->id))
        return; /* added later: it was never given this one, unless care did */
    if (at == NULL || at->state == LISTED_UNREAD) {
        k->lacks += known ? 1 : 0;
    } else {
        sl_listing_mark(k->listing, at, LISTED_WRONG);
        e->wrong |= 1u << place;
        k->lied += known ? 1 : 0;
    }
}

static sl_rc compare_keeper(struct sl_journal *j, size_t place, struct sl_mac *names,
                            struct sl_err *err)
{
    SL_AUTO_CLEAR(table) found = sl_table_of_numbers(j->pager);
    struct sl_journal_keeper *k = &j->keepers[place];

    SL_TRY(find_again(j, k->listing, &found, err));
    for (size_t i = 0; i < j->entry_count; i++) {
        struct sl_journal_entry e = sl_entry_at(j, i);
        const uint32_t row = sl_table_number(&found, i);
        struct entry_request there;
        if (row > 0) {
            there.at = sl_listing_at(k->listing, row - 1);
        } else {
            const struct sl_wrapped_key key = sl_session_at(j, e.session).names;
            sl_mac_take_wrapped(names, &key);
        }
        const bool listed = row > 0 || sl_journal_where(j, k, &e, names, &there);
        compare_entry(j, place, &e, listed ? &there.at : NULL);
        sl_entry_keep(j, &e);
    }
    return SL_OK;
}

/* A name of ours with wrong bytes is a lie, not a foreign slip. */
static void count_foreign(struct sl_journal_keeper *k)
{
    for (size_t i = 0; k->listing != NULL && i < k->listing->rows.count; i++) {
        const struct listed l = sl_listing_at(k->listing, i);
        k->foreign += l.state == LISTED_WRONG ? 1 : 0;
    }
    k->foreign -= k->lied;
}

static sl_rc compare_keepers(struct sl_journal *j, struct sl_err *err)
{
    SL_AUTO_FREE(mac) *names = NULL;

    SL_TRY(sl_mac_new(&names, err));
    for (size_t i = 0; i < j->keeper_count; i++) {
        struct sl_journal_keeper *k = &j->keepers[i];
        if (!k->away)
            SL_TRY(compare_keeper(j, i, names, err));
        sl_journal_settle_put_off(j, i);
        if (k->listing != NULL)
            SL_TRY(sl_listing_thin(k->listing, j->entry_count, err));
        if (!k->away)
            count_foreign(k);
    }
    j->compared = true;
    return SL_OK;
}

/* Of each entry one copy. */
static sl_rc ask_in_turn(struct sl_journal *j, const struct sl_reporter *voice, struct sl_err *err)
{
    for (size_t i = 0; i < j->keeper_count; i++) {
        if (!j->keepers[i].away)
            SL_TRY(explain(j, &j->keepers[i], err));
        SL_TRY(sl_journal_ask(j, i, i + 1, SIZE_MAX, voice, err));
    }
    return SL_OK;
}

/* Who is named, and what is seen, is known once the others were read. */
static sl_rc ask_for_put_off(struct sl_journal *j, const struct sl_reporter *voice,
                             struct sl_err *err)
{
    bool more = false;

    SL_TRY(sl_journal_take_up(j, &more, err));
    return more ? sl_journal_ask(j, 0, j->keeper_count, SIZE_MAX, voice, err) : SL_OK;
}

/* What is passed over there may be missed here: nobody would look for the reason. */
static void tell_shut(struct sl_journal *j, const struct sl_reporter *voice)
{
    char text[400];

    for (size_t i = 0; i < j->keeper_count; i++) {
        struct sl_journal_keeper *k = &j->keepers[i];
        if (k->away || k->handle == NULL || k->handle->shut[0] == '\0')
            continue;
        sl_journal_trouble(k, k->handle->shut);
        (void)snprintf(text, sizeof text, _("keeper '%s': %s"), k->info->alias, k->handle->shut);
        if (voice != NULL && voice->say != NULL)
            voice->say(voice->who, SL_SAY_WARNING, text);
    }
}

static sl_rc ask_all(struct sl_journal *j, const struct sl_past *past, bool thorough,
                     const struct sl_reporter *voice, struct sl_err *err)
{
    size_t away = 0;

    SL_TRY(ask_for_lists(j, thorough, err));
    tell_shut(j, voice);
    if (voice != NULL)
        SL_TRY(sl_reporter_go_on(voice, err));
    SL_TRY(sl_journal_put_off(j, &past->passed, err));
    sl_journal_doubt(j, &past->doubted);
    SL_TRY(sl_journal_remember(j, thorough, err));
    if (thorough)
        SL_TRY(sl_journal_ask(j, 0, j->keeper_count, SIZE_MAX, voice, err));
    else if (j->people)
        SL_TRY(sl_journal_ask_people(j, voice, err));
    else
        SL_TRY(ask_in_turn(j, voice, err));
    SL_TRY(sl_spare_take(j, voice, err)); /* they may authorise what was put off */
    SL_TRY(ask_for_put_off(j, voice, err));
    SL_TRY(sl_journal_ask_later(j, voice, err));
    SL_TRY(sl_spare_take(j, voice, err));
    SL_TRY(sl_journal_take_named(j, err));
    for (size_t i = 0; i < j->keeper_count; i++) {
        if (!j->keepers[i].away)
            continue;
        sl_keeper_free(j->keepers[i].handle); /* one that went away while it was asked */
        j->keepers[i].handle = NULL;
        away++;
    }
    if (away == j->keeper_count)
        return sl_fail(err, SL_E_RETRY, _("none of the %zu keepers is reachable: %s"), away,
                       j->keepers[0].trouble);
    return SL_OK;
}

sl_rc sl_journal_judge_offline(struct sl_journal *j, struct sl_err *err)
{
    for (size_t i = 0; i < j->keeper_count; i++) {
        j->keepers[i].away = true;
        sl_journal_trouble(&j->keepers[i], _("the keeper is unreachable"));
    }
    SL_TRY(sl_spare_take(j, NULL, err));
    SL_TRY(sl_journal_judge(j, err));
    j->compared = true;
    return sl_journal_compare_heads(j, err);
}

static sl_rc read_and_compare(struct sl_journal *j, const struct sl_past *past, bool thorough,
                              const struct sl_reporter *voice, struct sl_err *err)
{
    if (past->mail != NULL)
        return sl_journal_read_mail(j, past->mail, err);
    if (past->offline)
        return sl_journal_judge_offline(j, err);
    SL_TRY(ask_all(j, past, thorough, voice, err));
    sl_parts_free(SL_TAKE(j->parts));
    SL_TRY(sl_journal_judge(j, err));
    sl_journal_count_put_off(j);
    SL_TRY(sl_journal_compare_heads(j, err));
    return compare_keepers(j, err);
}

sl_rc sl_journal_load(const struct sl_os *os, const struct sl_vault *v, bool thorough,
                      const struct sl_reporter *voice, struct sl_journal **ret, struct sl_err *err)
{
    struct sl_past nothing = { 0 };

    return sl_journal_load_but(os, v, &nothing, thorough, SL_PATIENCE_ANSWER, voice, ret, err);
}

/* Once all was read and compared: what is asked of it from here on. */
static sl_rc put_together(struct sl_journal *j, bool thorough, struct sl_err *err)
{
    sl_table_clear(&j->told->loading);
    sl_journal_excuse(j);
    SL_TRY(sl_journal_limit(j, err));
    if (!thorough)
        sl_journal_forget_heads(j->told);
    SL_TRY(sl_journal_settle_entries(j, err));
    SL_TRY(sl_journal_sort_parts(j, err));
    if (!j->people)
        SL_TRY(sl_journal_make_rolls(j, err));
    SL_TRY(sl_words_read(j, ~SL_KINDS_MANY, &j->words, err));
    SL_TRY(sl_journal_mark_misread(j, err)); /* needs the decisions among them */
    return sl_journal_list_later(j, err);
}

sl_rc sl_journal_load_but(const struct sl_os *os, const struct sl_vault *v, struct sl_past *past,
                          bool thorough, enum sl_patience patience, const struct sl_reporter *voice,
                          struct sl_journal **ret, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = calloc(1, sizeof *j);

    if (v->care_identity == NULL)
        return sl_fail(err, SL_E_REFUSED,
                       _("this key folder is write-only: it has no key for reading the journal\n"
                         "  use a key folder that can decrypt, such as the one kept abroad"));
    SL_TRY(sl_have(j, err));
    j->os = os;
    j->vault = v;
    j->people = past->people && !thorough;
    SL_TRY(sl_slip_room_make(&j->room, err));
    SL_TRY(sl_journal_make_told(j, past->home, err));
    j->later.parsed = sl_table_new(j->pager, sizeof(struct sl_locker_name));
    sl_past_give(past, j);
    j->keeper_count = v->keeper_count;
    for (size_t i = 0; i < v->keeper_count; i++)
        j->keepers[i].info = &v->keepers[i];
    SL_TRY(sl_hands_new(os, v, patience, &j->hands, err));
    /* Our own disk may be why a name was not found: then no keeper is said to lack it. */
    SL_TRY(sl_journal_unless_lost(j, read_and_compare(j, past, thorough, voice, err), err));
    SL_TRY(put_together(j, thorough, err));
    if (past->home != NULL && past->mail == NULL && !past->offline)
        sl_remember_journal(j, past->home, voice);
    if (v->net.low_memory) /* their connections would lie idle beside the packs */
        sl_hands_let_go(j->hands);
    sl_way_wait(&j->hands->way, SL_PATIENCE_WORK);
    sl_journal_share(j, true);
    *ret = SL_TAKE(j);
    return SL_OK;
}

static sl_rc load_at(struct sl_home *home, const struct sl_vault *v, bool thorough, bool people,
                     enum sl_patience patience, const struct sl_reporter *voice,
                     struct sl_journal **ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(entry_set) remembered = { 0 };
    struct sl_past past = { .people = people, .spare = &remembered };
    SL_AUTO_FREE(journal) *j = NULL;

    sl_past_open(&past, home, v, thorough, voice);
    sl_remembered_try(home, v, voice, &remembered);
    sl_rc rc = sl_journal_load_but(sl_home_os(home), v, &past, thorough, patience, voice, &j, err);
    if (rc == SL_OK)
        sl_past_keep(&past, home, j, voice);
    sl_past_clear(&past);
    sl_pages_return();
    SL_TRY(sl_journal_unless_lost(j, rc, err));
    SL_TRY(sl_findings_new(home, v, voice, &j->findings, err));
    *ret = SL_TAKE(j);
    return SL_OK;
}

sl_rc sl_journal_load_at(struct sl_home *home, const struct sl_vault *v, bool thorough,
                         enum sl_patience patience, const struct sl_reporter *voice,
                         struct sl_journal **ret, struct sl_err *err)
{
    return load_at(home, v, thorough, false, patience, voice, ret, err);
}

sl_rc sl_journal_load_people(struct sl_home *home, const struct sl_vault *v,
                             enum sl_patience patience, const struct sl_reporter *voice,
                             struct sl_journal **ret, struct sl_err *err)
{
    return load_at(home, v, false, true, patience, voice, ret, err);
}

sl_rc sl_journal_load_first(const struct sl_os *os, const struct sl_vault *v,
                            const struct sl_reporter *voice, struct sl_journal **ret,
                            struct sl_err *err)
{
    struct sl_past nothing = { .people = true };

    return sl_journal_load_but(os, v, &nothing, false, SL_PATIENCE_ANSWER, voice, ret, err);
}

void sl_journal_free(struct sl_journal *j)
{
    if (j == NULL)
        return;
    for (size_t i = 0; i < j->keeper_count; i++) {
        sl_keeper_free(j->keepers[i].handle);
        sl_listing_free(j->keepers[i].listing);
    }
    sl_hands_free(j->hands);
    sl_findings_free(j->findings);
    sl_memory_free(j->memory);
    sl_parts_free(j->parts);
    sl_words_clear(&j->words);
    free(j->later.at);
    sl_table_clear(&j->later.parsed);
    sl_journal_free_told(j->told);
    sl_slip_room_clear(&j->room);
    free(j);
    sl_pages_return();
}
