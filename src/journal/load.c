/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Loading the journal from keepers. All are asked for their lists at once. Then, for each keeper in
 * turn: names of entries that are known by now are explained, the others are fetched
 * (fetch_ahead.c) and opened, which may explain more. At the end every known entry is looked for at
 * every keeper, so that who lacks or alters one is named. See load.h.
 */
#include "journal/load.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/pages.h"
#include "base/say.h"
#include "fleet/gather.h"
#include "format/pen.h"
#include "journal/inside.h"
#include "journal/seen.h"

#define AT_ONCE 16u /* names that are made before the first is looked for */

void sl_journal_trouble(struct sl_journal_keeper *k, const char *text)
{
    sl_first_line(k->trouble, sizeof k->trouble, text);
}

/* ---- one slip ---- */

sl_rc sl_journal_fetch(struct sl_journal *j, struct sl_journal_keeper *k,
                       const struct sl_object *name, uint8_t *slip, struct sl_buf *plain,
                       struct opened_slip *ret, struct sl_err *err)
{
    sl_rc rc = sl_keeper_get(k->handle, name, 0, SL_SLIP_BYTES, slip, err);

    if (rc == SL_E_SYSTEM) /* once may be chance: who fills it would give it again */
        rc = sl_keeper_get(k->handle, name, 0, SL_SLIP_BYTES, slip, err);
    if (rc == SL_E_SYSTEM) /* a bad sector, say: this slip is gone there, and nobody lied */
        return sl_fail(err, SL_E_MISSING, _("an entry of the journal cannot be read there"));
    SL_TRY(rc);
    return sl_journal_open_slip(j, slip, plain, ret, err);
}

/* Signatures are most of what a slip costs, and each keeper's copy has the same ones. */
static sl_rc known_of(const struct sl_journal *j, const struct opened_slip *s,
                      struct sl_slip_known *ret, struct sl_err *err)
{
    struct sl_record r;

    *ret = (struct sl_slip_known){ 0 };
    if (sl_record_read((struct sl_view){ s->slip.record_bytes, SL_RECORD_BYTES }, &r, NULL) !=
        SL_OK)
        return SL_OK;
    size_t session = sl_journal_session(j, r.session);
    if (session == j->session_count)
        return SL_OK;
    ret->session = j->told->loading != NULL &&
                   sl_same(j->told->loading[session].certified, s->explains, sizeof s->explains);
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
    sl_record_hash(ret->slip.record_bytes, ret->slip.signature, ret->hash);
    sl_sha256_of(ret->slip.session, ret->explains);
    SL_TRY(known_of(j, ret, &known, err));
    SL_TRY(sl_slip_judge_but(&ret->slip, known, &ret->record, &ret->session, err));
    if (memcmp(ret->record.production, j->vault->production, SL_PRODUCTION_BYTES) != 0)
        return sl_fail(err, SL_E_REFUSED, _("this entry is of another production"));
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
                                    .locker = -1 },
                            .row.part = { .first_pack = 0 } }; /* all of the row is zero */

    sl_rc rc = sl_journal_read_entry(j, s, &e, err);
    if (rc == SL_E_SYSTEM)
        return rc;
    e.is.malformed = rc != SL_OK; /* its author's doing, not the keeper's: kept, not believed */
    e.is.readable = e.is.readable && !e.is.malformed;
    SL_TRY(sl_journal_note_heads(j, s, &e.is, err));
    SL_TRY(sl_journal_append(j, &e, err));
    if (e.is.kind == SL_ENTRY_CLOSED)
        j->sessions[session].closed = true;
    return SL_OK;
}

sl_rc sl_journal_take_entry(struct sl_journal *j, size_t session, const struct opened_slip *s,
                            struct sl_err *err)
{
    size_t entry = sl_journal_find(j, session, s->record.number);
    bool same = false;

    if (entry == j->entry_count)
        return add_entry(j, session, s, err);
    SL_TRY(sl_journal_has_hash(j, entry, s->hash, &same, err));
    if (!same)
        j->sessions[session].convicted = true; /* two entries of one number, both signed */
    return SL_OK;
}

/* ---- names ---- */

static bool named_right(struct sl_journal *j, size_t session, const struct sl_journal_keeper *k,
                        uint64_t number, const uint8_t name[SL_NAME_BYTES])
{
    for (uint32_t attempt = 0; attempt < SL_ATTEMPTS_MAX; attempt++) {
        struct sl_object o;
        sl_object_of(&j->sessions[session].names, SL_OBJECT_SLIP, &k->info->id, number, 0, attempt,
                     &o);
        if (memcmp(o.name, name, SL_NAME_BYTES) == 0)
            return true;
    }
    return false;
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
static sl_rc take_in(struct sl_journal *j, const struct errand *e, const struct opened_slip *s,
                     struct sl_err *err)
{
    size_t session = sl_journal_session(j, s->session.session);

    if (session == j->session_count) {
        struct session_kept kept;
        SL_TRY(sl_journal_keep_session(j, &s->session, &kept, err));
        SL_TRY(sl_journal_add_session(j, &kept, err));
    }
    assert(j->told->loading != NULL); /* a session is there, and entries still come */
    memcpy(j->told->loading[session].certified, s->explains, sizeof s->explains);
    if (!named_right(j, session, e->k, s->record.number, e->name)) {
        sl_journal_trouble(e->k, _("a slip stands under a name that is not its own"));
        return SL_OK;
    }
    SL_TRY(sl_journal_take_entry(j, session, s, err));
    e->at->state = LISTED_OPENED;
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
static sl_rc learn(struct sl_journal *j, const struct errand *e, const uint8_t *slip,
                   const struct sl_err *came, struct sl_err *err)
{
    AUTO_OPENED opened = { 0 };
    struct sl_err why = *came;
    sl_rc rc = SL_OK;

    e->at->state = why.rc == SL_E_SYSTEM ? LISTED_UNREAD : LISTED_WRONG;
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

/* At most AT_ONCE entries, of the session whose key `names` has. Nearly all stand under the name of
 * the first attempt. */
static void explain_some(struct sl_journal *j, struct sl_journal_keeper *k, const uint32_t *entries,
                         size_t count, struct sl_mac *names)
{
    struct sl_object first[AT_ONCE];

    for (size_t i = 0; i < count; i++)
        __builtin_prefetch(&j->entries[entries[i]].number);
    for (size_t i = 0; i < count; i++) {
        sl_object_by(names, SL_OBJECT_SLIP, &k->info->id, j->entries[entries[i]].number, 0, 0,
                     &first[i]);
        sl_listing_foresee(k->listing, first[i].name);
    }
    for (size_t i = 0; i < count; i++) {
        struct listed *at = sl_listing_find(k->listing, first[i].name);
        struct errand other;
        if (sl_listed_may_be_right(at))
            at->first = true;
        else if (sl_journal_where(j, k, &j->entries[entries[i]], names, &other))
            at = other.at;
        else
            continue;
        sl_listed_is(at, entries[i]);
        if (at->state == LISTED_UNKNOWN && !at->doubted)
            at->state = LISTED_PRESENT;
    }
}

/* Session by session: to take another key costs as much as two names. */
static sl_rc explain(struct sl_journal *j, struct sl_journal_keeper *k, struct sl_err *err)
{
    SL_AUTO_FREE(mac) *names = NULL;

    SL_TRY(sl_mac_new(&names, err));
    SL_TRY(sl_journal_sort_entries(j, err));
    for (size_t session = 0; session < j->session_count; session++) {
        size_t count = 0;
        const uint32_t *entries = sl_journal_entries_of(j, session, &count);
        sl_mac_take(names, sl_secret_expose(j->sessions[session].names.bytes));
        for (size_t i = 0; i < count; i += AT_ONCE)
            explain_some(j, k, entries + i, count - i < AT_ONCE ? count - i : AT_ONCE, names);
    }
    return SL_OK;
}

sl_rc sl_journal_ask(struct sl_journal *j, size_t first, size_t last, size_t most,
                     const struct sl_voice *voice, struct sl_err *err)
{
    struct errand *errands = calloc(ERRANDS_ONCE + SL_KEEPERS_MAX, sizeof *errands);
    size_t count = 0, longest = 0;
    sl_rc rc = SL_OK;

    SL_TRY(sl_have(errands, err));
    for (size_t i = first; i < last; i++) {
        size_t listed = j->keepers[i].away ? 0 : j->keepers[i].listing->count;
        longest = listed > longest ? listed : longest;
    }
    for (size_t n = 0; rc == SL_OK && n < longest; n++) {
        for (size_t i = first; rc == SL_OK && i < last && count < most; i++) {
            struct sl_journal_keeper *k = &j->keepers[i];
            if (k->away || n >= k->listing->count || k->listing->at[n].state != LISTED_UNKNOWN)
                continue;
            errands[count] = (struct errand){ .k = k, .at = &k->listing->at[n] };
            rc = sl_listing_name(k->listing, n, errands[count++].name, err);
        }
        if (rc != SL_OK || count == 0 || (count < ERRANDS_ONCE && n + 1 < longest))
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
    return sl_listing_read(k->handle, &k->listing, err);
}

static void ask_for_lists(struct sl_journal *j, bool thorough)
{
    bool more = thorough && j->vault->net.connections == 0;
    const struct sl_asking_all all = { .places = UINT32_MAX,
                                       .hands = more ? 1 + SL_HANDS_READY : 1,
                                       .at_once = more ? j->keeper_count * (1 + SL_HANDS_READY)
                                                       : sl_journal_hands(j),
                                       .ask = reach,
                                       .who = j };
    struct sl_answers answers;

    sl_way_each(&j->hands->way, &all, &answers);
    for (size_t i = 0; i < j->keeper_count; i++) {
        struct sl_journal_keeper *k = &j->keepers[i];
        if (answers.rc[i] == SL_OK)
            continue;
        k->away = true;
        sl_journal_trouble(k, answers.why[i].text);
        sl_keeper_free(k->handle);
        k->handle = NULL;
    }
}

/* As many lists stay in memory as the home holds there. */
static void put_lists_aside(struct sl_journal *j, struct sl_home *home)
{
    size_t left = sl_home_names_room(home);

    for (size_t i = 0; i < j->keeper_count; i++) {
        struct listing *l = j->keepers[i].listing;
        if (l != NULL && l->count * SL_NAME_BYTES > left)
            sl_listing_put_aside(l, home, j->vault);
        else if (l != NULL)
            left -= l->count * SL_NAME_BYTES;
    }
}

/* Our own disk may be why a name was not found: then no keeper is said to lack it. */
static sl_rc lists_were_read(const struct sl_journal *j, struct sl_err *err)
{
    for (size_t i = 0; i < j->keeper_count; i++) {
        const struct listing *l = j->keepers[i].listing;
        if (l != NULL && l->failed.rc != SL_OK)
            return sl_fail(err, l->failed.rc, "%s", l->failed.text);
    }
    return SL_OK;
}

/* ---- who holds what ---- */

/* Names cost a hash each, and most were found before. By entry: its row + 1, or 0. */
static uint32_t *found_before(const struct sl_journal *j, const struct listing *l)
{
    uint32_t *found = calloc(j->entry_count + 1, sizeof *found);

    for (uint32_t i = 0; found != NULL && i < l->count && i < UINT32_MAX; i++)
        if (l->at[i].entry > 0 && sl_listed_may_be_right(&l->at[i]))
            found[l->at[i].entry - 1] = i + 1;
    return found;
}

static void compare_keeper(struct sl_journal *j, size_t place, struct sl_mac *names)
{
    struct sl_journal_keeper *k = &j->keepers[place];
    uint32_t *found = found_before(j, k->listing);

    for (size_t i = 0; i < j->entry_count; i++) {
        struct sl_journal_entry *e = &j->entries[i];
        const struct sl_journal_session *s = &j->sessions[e->session];
        struct listed *at = found != NULL && found[i] > 0 ? &k->listing->at[found[i] - 1] : NULL;
        struct errand there;
        if (at == NULL) {
            sl_mac_take(names, sl_secret_expose(s->names.bytes));
            at = sl_journal_where(j, k, e, names, &there) ? there.at : NULL;
        }
        bool known = s->role != 0; /* a stranger's word accuses nobody */
        if (at == NULL && !has_seat(&s->explained, &k->info->id))
            continue; /* added later: it was never given this one, unless care did */
        if (at == NULL || at->state == LISTED_UNREAD) {
            k->lacks += known ? 1 : 0;
        } else if (at->state == LISTED_WRONG || at->odd_size) {
            at->state = LISTED_WRONG;
            e->wrong |= 1u << place;
            k->lied += known ? 1 : 0;
        } else {
            at->state = LISTED_OPENED;
            sl_listed_is(at, i);
            e->held |= 1u << place;
        }
    }
    for (size_t i = 0; i < k->listing->count; i++)
        k->foreign += k->listing->at[i].state == LISTED_WRONG ? 1 : 0;
    free(found);
    k->foreign -= k->lied; /* a name of ours with wrong bytes is a lie, not a foreign slip */
}

static sl_rc compare_keepers(struct sl_journal *j, struct sl_err *err)
{
    SL_AUTO_FREE(mac) *names = NULL;

    SL_TRY(sl_mac_new(&names, err));
    for (size_t i = 0; i < j->keeper_count; i++)
        if (!j->keepers[i].away)
            compare_keeper(j, i, names);
    j->compared = true;
    sl_journal_settle_put_off(j);
    for (size_t i = 0; i < j->keeper_count; i++)
        if (j->keepers[i].listing != NULL)
            SL_TRY(sl_listing_thin(j->keepers[i].listing, j->entry_count, err));
    return SL_OK;
}

/* Of each entry one copy. */
static sl_rc ask_in_turn(struct sl_journal *j, const struct sl_voice *voice, struct sl_err *err)
{
    for (size_t i = 0; i < j->keeper_count; i++) {
        if (!j->keepers[i].away)
            SL_TRY(explain(j, &j->keepers[i], err));
        SL_TRY(sl_journal_ask(j, i, i + 1, SIZE_MAX, voice, err));
    }
    return SL_OK;
}

/* Who is named, and what is seen, is known once the others were read. */
static sl_rc ask_for_put_off(struct sl_journal *j, const struct sl_voice *voice, struct sl_err *err)
{
    bool more = false;

    SL_TRY(sl_journal_take_up(j, &more, err));
    return more ? sl_journal_ask(j, 0, j->keeper_count, SIZE_MAX, voice, err) : SL_OK;
}

/* What is passed over there may be missed here: nobody would look for the reason. */
static void tell_shut(struct sl_journal *j, const struct sl_voice *voice)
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
                     const struct sl_voice *voice, struct sl_err *err)
{
    size_t away = 0;

    ask_for_lists(j, thorough);
    if (past->home != NULL)
        put_lists_aside(j, past->home);
    tell_shut(j, voice);
    if (voice != NULL)
        SL_TRY(sl_voice_go_on(voice, err));
    SL_TRY(sl_journal_put_off(j, &past->passed, err));
    sl_journal_doubt(j, &past->doubted);
    SL_TRY(sl_journal_remember(j, thorough, err));
    if (thorough)
        SL_TRY(sl_journal_ask(j, 0, j->keeper_count, SIZE_MAX, voice, err));
    else if (j->people)
        SL_TRY(sl_journal_ask_people(j, voice, err));
    else
        SL_TRY(ask_in_turn(j, voice, err));
    SL_TRY(ask_for_put_off(j, voice, err));
    SL_TRY(sl_journal_take_named(j, err));
    for (size_t i = 0; i < j->keeper_count; i++) {
        if (!j->keepers[i].away)
            continue;
        sl_keeper_free(j->keepers[i].handle); /* one that went away while it was asked */
        j->keepers[i].handle = NULL;
        away++;
    }
    if (away == j->keeper_count)
        return sl_fail(err, SL_E_RETRY, _("none of the %zu keepers answers: %s"), away,
                       j->keepers[0].trouble);
    return SL_OK;
}

static sl_rc read_and_compare(struct sl_journal *j, const struct sl_past *past, bool thorough,
                              const struct sl_voice *voice, struct sl_err *err)
{
    SL_TRY(ask_all(j, past, thorough, voice, err));
    sl_parts_free(SL_TAKE(j->parts));
    SL_TRY(sl_journal_judge(j, err));
    sl_journal_count_put_off(j);
    SL_TRY(sl_journal_compare_heads(j, err));
    return compare_keepers(j, err);
}

sl_rc sl_journal_load(const struct sl_os *os, const struct sl_vault *v, bool thorough,
                      const struct sl_voice *voice, struct sl_journal **ret, struct sl_err *err)
{
    struct sl_past nothing = { 0 };

    return sl_journal_load_but(os, v, &nothing, thorough, SL_PATIENCE_ANSWER, voice, ret, err);
}

sl_rc sl_journal_load_but(const struct sl_os *os, const struct sl_vault *v, struct sl_past *past,
                          bool thorough, enum sl_patience patience, const struct sl_voice *voice,
                          struct sl_journal **ret, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = calloc(1, sizeof *j);

    if (v->care_identity == NULL)
        return sl_fail(err, SL_E_REFUSED,
                       _("this home can only write: it holds no key that reads the journal\n"
                         "  use a home that does, abroad"));
    SL_TRY(sl_have(j, err));
    j->os = os;
    j->vault = v;
    j->memory = SL_TAKE(past->memory);
    j->parts = SL_TAKE(past->parts);
    j->people = past->people && !thorough;
    SL_TRY(sl_slip_room_make(&j->room, err));
    j->told = calloc(1, sizeof *j->told);
    SL_TRY(sl_have(j->told, err));
    SL_TRY(sl_rows_new(past->home, v, sizeof(union entry_row), &j->told->rows, err));
    sl_random(j->told->factors, sizeof j->told->factors);
    j->told->factors[0] |= 1; /* an even one would waste places */
    j->told->factors[1] |= 1;
    j->keeper_count = v->keeper_count;
    for (size_t i = 0; i < v->keeper_count; i++)
        j->keepers[i].info = &v->keepers[i];
    SL_TRY(sl_hands_new(os, v, patience, &j->hands, err));
    sl_rc rc = read_and_compare(j, past, thorough, voice, err);
    SL_TRY(lists_were_read(j, err));
    SL_TRY(rc);
    free(SL_TAKE(j->told->loading));
    sl_journal_excuse(j);
    SL_TRY(sl_journal_limit(j, err));
    if (!thorough)
        sl_journal_forget_heads(j->told);
    SL_TRY(sl_journal_settle_entries(j, err));
    SL_TRY(sl_journal_sort_parts(j, err));
    SL_TRY(sl_journal_sort_verdicts(j, err));
    if (!j->people) {
        SL_TRY(sl_journal_make_rolls(j, err));
        SL_TRY(sl_journal_make_shut(j, err));
    }
    sl_journal_forget_verdicts(j->told);
    sl_journal_weigh(j);
    if (v->net.low_memory) /* their connections would lie idle beside the packs */
        sl_hands_let_go(j->hands);
    sl_way_wait(&j->hands->way, SL_PATIENCE_WORK);
    *ret = SL_TAKE(j);
    return SL_OK;
}

static sl_rc load_at(struct sl_home *home, const struct sl_vault *v, bool thorough, bool people,
                     enum sl_patience patience, const struct sl_voice *voice,
                     struct sl_journal **ret, struct sl_err *err)
{
    struct sl_past past = { .people = people };

    sl_past_open(&past, home, v, thorough, voice);
    sl_rc rc = sl_journal_load_but(sl_home_os(home), v, &past, thorough, patience, voice, ret, err);
    if (rc == SL_OK)
        sl_past_keep(&past, home, *ret, voice);
    sl_past_clear(&past);
    sl_pages_return();
    return rc;
}

sl_rc sl_journal_load_at(struct sl_home *home, const struct sl_vault *v, bool thorough,
                         enum sl_patience patience, const struct sl_voice *voice,
                         struct sl_journal **ret, struct sl_err *err)
{
    return load_at(home, v, thorough, false, patience, voice, ret, err);
}

sl_rc sl_journal_load_people(struct sl_home *home, const struct sl_vault *v,
                             enum sl_patience patience, const struct sl_voice *voice,
                             struct sl_journal **ret, struct sl_err *err)
{
    return load_at(home, v, false, true, patience, voice, ret, err);
}

sl_rc sl_journal_load_first(const struct sl_os *os, const struct sl_vault *v,
                            const struct sl_voice *voice, struct sl_journal **ret,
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
    sl_memory_free(j->memory);
    sl_parts_free(j->parts);
    for (size_t i = 0; i < j->roll_count; i++)
        free(j->rolls[i].parts);
    for (size_t i = 0; i < j->shut_count; i++)
        free(j->shut[i].parts);
    for (size_t i = 0; i < j->revoked_count; i++)
        free(j->revoked[i].parts);
    free(j->shut);
    free(j->revoked);
    sl_journal_free_told(j->told);
    sl_slip_room_clear(&j->room);
    free(j->places);
    free(j->earlier);
    for (size_t i = 0; i < j->session_count; i++)
        free(j->sessions[i].left);
    free(j->sessions);
    free(j->entries);
    free(j->rolls);
    free(j);
    sl_pages_return();
}
