/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses the entries for a journal file. Everything about people, keys and keepers goes in whole.
 * Of a roll, only enough goes in for the reader to see that no entry is missing.
 */
#include <stdlib.h>

#include "base/message.h"
#include "journal/internal.h"
#include "journal/mail.h"

/* For each class of untrusted entries, so that a revoked key cannot make the file too large. */
#define UNTRUSTED_BYTES (512u << 10)

enum class { TRUSTED, UNTRUSTED_MOTIONS, UNTRUSTED_OTHERS, CLASSES };

struct dated {
    int64_t claimed;
    size_t session;
};

struct choosing {
    struct sl_journal *j;
    const struct sl_reporter *voice;
    struct sl_mail_writer *writer;
    struct sl_mail_chosen chosen;
    struct sl_slip_room room;
    enum class now;
    size_t limit; /* of the content's length, for this class */
};

/* AUTH-4: the text of a motion and a vote count whoever stored them. */
static enum class class_of(const struct sl_journal_entry *e) {
    if (e->trust == SL_TRUST_YES || e->trust == SL_TRUST_UNKNOWN_KIND) return TRUSTED;
    return e->kind == SL_ENTRY_ORDER || e->kind == SL_ENTRY_YES ? UNTRUSTED_MOTIONS
                                                                : UNTRUSTED_OTHERS;
}

static sl_rc add(struct choosing *c, const struct sl_journal_entry *e, uint32_t skipped,
                 struct sl_err *err)
{
    struct sl_mail_entry one = { .skipped = skipped };
    struct sl_entry_record record;
    struct sl_session session = { 0 };

    if (class_of(e) != c->now)
        return SL_OK;
    if (c->writer->content.len > c->limit) {
        c->chosen.left_out++;
        return SL_OK;
    }
    SL_TRY(sl_reporter_go_on(c->voice, err));
    sl_rc rc = sl_journal_whole(c->j, e, &c->room.plain, &one.slip, &record, &session, err);
    if (sl_mail_omits_body(e->kind))
        one.slip.body = (struct sl_view){ 0 };
    else if (e->has_body && (e->kind == SL_ENTRY_OPENED || e->kind == SL_ENTRY_BUNDLE))
        one.slip.body = sl_view_of("-"); /* the file has the bundle's entries themselves */
    if (rc == SL_OK)
        rc = sl_mail_add(c->writer, &one, err);
    c->chosen.entries++;
    sl_wipe(&session, sizeof session);
    sl_journal_forget_plain(&c->room);
    return rc;
}

/* The number of the session's first entry of a roll; UINT64_MAX if it has none. */
static uint64_t first_of_roll(const struct sl_journal *j, size_t session)
{
    struct sl_journal_entry e;

    for (struct sl_session_walk w = sl_session_walk(j, session); sl_session_next(&w, &e);)
        if (sl_mail_is_of_roll(e.kind))
            return e.number;
    return UINT64_MAX;
}

/* MAIL-6. An entry is skipped only if the next one is there to say so, and is equally trusted. */
static bool may_skip(const struct sl_journal_entry *e, const struct sl_journal_entry *next,
                     uint64_t proof)
{
    return proof != UINT64_MAX && e->number != proof &&
           (sl_mail_is_of_roll(e->kind) || e->kind == SL_ENTRY_OPENED) && next != NULL &&
           next->number == e->number + 1 && class_of(next) == class_of(e);
}

static sl_rc add_session(struct choosing *c, size_t session, struct sl_err *err)
{
    const uint64_t proof = first_of_roll(c->j, session);
    struct sl_session_walk w = sl_session_walk(c->j, session);
    struct sl_journal_entry next;
    uint32_t skipped = 0;

    for (bool more = sl_session_next(&w, &next); more;) {
        const struct sl_journal_entry e = next;
        more = sl_session_next(&w, &next);
        if (may_skip(&e, more ? &next : NULL, proof)) {
            skipped++;
            continue;
        }
        SL_TRY(add(c, &e, skipped, err));
        skipped = 0;
    }
    return SL_OK;
}

static int by_time(const void *a, const void *b)
{
    const struct dated *x = a, *y = b;

    if (x->claimed != y->claimed)
        return x->claimed < y->claimed ? -1 : 1;
    return (x->session > y->session) - (x->session < y->session);
}

/* Sessions of one time have nearly the same heads, and compress well side by side. */
static sl_rc add_all(struct choosing *c, struct dated *order, struct sl_err *err)
{
    const size_t count = c->j->session_count;

    for (size_t i = 0; i < count; i++) {
        struct sl_session_walk w = sl_session_walk(c->j, i);
        struct sl_journal_entry first = { 0 };
        (void)sl_session_next(&w, &first);
        order[i] = (struct dated){ first.claimed, i };
    }
    qsort(order, count, sizeof *order, by_time);
    SL_TRY(sl_slip_room_make(&c->room, err));
    for (c->now = TRUSTED; c->now < CLASSES; c->now++) {
        c->limit = c->now == TRUSTED ? SIZE_MAX : c->writer->content.len + UNTRUSTED_BYTES;
        for (size_t i = 0; i < count; i++)
            SL_TRY(add_session(c, order[i].session, err));
    }
    return sl_journal_sound(c->j, err);
}

sl_rc sl_journal_to_mail(struct sl_journal *j, const struct sl_reporter *voice,
                         struct sl_mail_writer *w, struct sl_mail_chosen *ret, struct sl_err *err)
{
    struct choosing c = { .j = j, .voice = voice, .writer = w };
    struct dated *order = calloc(j->session_count + 1, sizeof *order);

    SL_TRY(sl_have(order, err));
    sl_rc rc = add_all(&c, order, err);
    sl_slip_room_clear(&c.room);
    free(order);
    if (rc == SL_OK)
        *ret = c.chosen;
    return rc;
}
