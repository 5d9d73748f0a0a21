/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Sends control entries that are waiting in this home's spool, and copies entries to keepers that
 * do not have them yet.
 */
#include "context/forward_entries.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "context/entry_writer.h"
#include "home/state.h"
#include "transfer/handle_pool.h"
#include "transfer/put.h"

#define NAMES_ONCE   64u
#define CARRIED_ONCE 256u /* slips in one command: the next goes on */

struct onward {
    const struct sl_vault *vault;
    struct sl_journal *journal;
    struct sl_spool *spool;
    struct sl_push_room *room;
    size_t sent;
    bool rolls; /* some are unfinished here, and count on what waits */
};

/* ---- what waits here ---- */

/* Put, then proved, as when it was said. Somebody else may have carried it there meanwhile. */
static sl_rc send_one(struct onward *w, size_t place, const struct sl_object *name,
                      struct sl_err *err)
{
    const struct sl_id *keeper = &w->vault->keepers[place].id;
    struct sl_keeper *k = w->journal->keepers[place].handle;
    const struct sl_id none = { { 0 } };
    enum sl_held held;
    bool there = false;

    sl_rc rc = sl_push(w->spool, k, keeper, name, w->room, &held, err);
    if (rc == SL_E_REFUSED && held == SL_HELD_WAITS && !w->rolls &&
        w->vault->role != SL_ROLE_MAKER && sl_keeper_holds(k, name, &there, NULL) == SL_OK && there)
        return sl_spool_leave(w->spool, SL_HELD_TAKEN, &none, keeper, name, err);
    w->sent += rc == SL_OK && held != SL_HELD_WAITS ? 1 : 0;
    return rc;
}

/* An entry of this home that another keeper holds: whoever may write carries it on. What does not
 * go now does with the next command. */
static void let_go(struct onward *w, size_t place)
{
    const struct sl_id *keeper = &w->vault->keepers[place].id;
    const struct sl_id none = { { 0 } };
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];

    sl_sign_key_public(&w->vault->sign, mine);
    for (size_t i = 0; i < w->journal->entry_count; i++) {
        const struct sl_journal_entry e = sl_entry_at(w->journal, i);
        const struct sl_journal_session s = sl_session_at(w->journal, e.session);
        struct sl_object name;
        if (!s.said || e.held == 0 || memcmp(s.explained.author, mine, sizeof mine) != 0)
            continue;
        sl_object_by_wrapped(&s.names, SL_OBJECT_SLIP, keeper, e.number, 0, 0, &name);
        if (sl_spool_has(w->spool, keeper, false, &name))
            (void)sl_spool_leave(w->spool, SL_HELD_LACKS, &none, keeper, &name, NULL);
    }
}

/* Where shards wait, entries of a roll do too: these go together, with `send`. */
static sl_rc send_to(struct onward *w, size_t place, struct sl_err *err)
{
    const struct sl_id *keeper = &w->vault->keepers[place].id;
    struct sl_object names[NAMES_ONCE], last;
    size_t count = NAMES_ONCE;

    for (bool first = true; count == NAMES_ONCE; first = false) {
        SL_TRY(sl_spool_names(w->spool, keeper, false, first ? NULL : &last, names, NAMES_ONCE,
                              &count, err));
        if (count > 0 && names[0].kind != SL_OBJECT_SLIP)
            return SL_OK;
        for (size_t i = 0; i < count; i++)
            SL_TRY(send_one(w, place, &names[i], err));
        if (count > 0)
            last = names[count - 1];
    }
    return SL_OK;
}

/* It answered a moment ago, and nothing gets through to it: said at once, as a silence is long. */
static void heard(struct sl *sl, const struct onward *w, size_t place, uint64_t ns,
                  const struct sl_err *why)
{
    if (!sl_way_is_silence(&w->journal->hands->way, ns))
        return;
    sl_quiet_note(sl, place);
    sl_scribe_tell_away(sl, w->vault, place, why);
}

static void send_all(struct sl *sl, struct onward *w)
{
    const struct sl_os *os = sl_os_of(sl);

    for (size_t i = 0; i < w->vault->keeper_count && sl_go_on(sl, NULL) == SL_OK; i++) {
        struct sl_err why = { 0 };
        uint64_t from = os->monotonic_ns(os->self);
        struct sl_keeper *k = w->journal->keepers[i].handle;
        if (k == NULL)
            continue;
        k->says = true;
        sl_rc rc = send_to(w, i, &why); /* what stays here is counted by status, and told by send */
        k->says = false;
        if (rc == SL_E_RETRY)
            heard(sl, w, i, os->monotonic_ns(os->self) - from, &why);
        else if (rc != SL_OK)
            let_go(w, i);
    }
}

static bool anything_waits(const struct sl_vault *v, struct sl_spool *spool)
{
    struct sl_object one;
    size_t all = 0;

    for (size_t i = 0; i < v->keeper_count && all == 0; i++)
        if (sl_spool_names(spool, &v->keepers[i].id, false, NULL, &one, 1, &all, NULL) != SL_OK)
            all = 0;
    return all > 0;
}

bool sl_onward_send(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j)
{
    SL_AUTO_FREE(spool) *spool = NULL;
    struct onward w = { .vault = o->vault, .journal = j };
    struct sl_err why = { 0 };
    unsigned unfinished = 0;

    if (sl_spool_open(o->home, o->vault, &spool, NULL) != SL_OK)
        return false;
    if (sl_spool_lay_out(spool, &why) != SL_OK)
        sl_tell(sl, SL_SAY_WARNING,
                _("journal entries that were written on this machine earlier cannot be sent to the "
                  "keepers yet: %s"),
                why.text);
    if (!anything_waits(o->vault, spool))
        return false;
    w.spool = spool;
    w.rolls = sl_state_count(o->home, o->vault, &unfinished, NULL) != SL_OK || unfinished > 0;
    w.room = sl_push_room_new();
    if (w.room == NULL)
        return false;
    sl_way_wait(&j->hands->way, SL_PATIENCE_ANSWER);
    send_all(sl, &w);
    sl_way_wait(&j->hands->way, SL_PATIENCE_WORK);
    free(w.room);
    o->sent += w.sent;
    return w.sent > 0;
}

/* ---- what others wait for ---- */

static void carry_all(struct sl *sl, struct sl_journal *j)
{
    size_t carried = 0;

    for (size_t place = 0; place < j->keeper_count; place++) {
        const struct sl_journal_keeper *k = &j->keepers[place];
        bool may = k->handle != NULL && !k->handle->reads_only && !sl_quiet_lately(sl, place);
        for (size_t i = 0; i < j->entry_count && may && k->behind > 0; i++) {
            struct sl_journal_entry e = sl_entry_at(j, i);
            if ((e.behind >> place & 1) == 0)
                continue;
            if (carried++ == CARRIED_ONCE || sl_go_on(sl, NULL) != SL_OK)
                return;
            /* A keeper that takes nothing of us is asked once: another home may. */
            may = sl_journal_carry(j, place, &e, NULL) == SL_OK;
        }
    }
}

void sl_onward_carry(struct sl *sl, struct sl_journal *j)
{
    sl_way_wait(&j->hands->way, SL_PATIENCE_ANSWER);
    carry_all(sl, j);
    sl_way_wait(&j->hands->way, SL_PATIENCE_WORK);
}

/* ---- what reached nobody ---- */

sl_rc sl_onward_by_hand(sl_rc rc, const char *how, struct sl_err *err)
{
    if (rc != SL_E_RETRY || err == NULL || strcmp(err->kind, "mail-reply-due") == 0)
        return rc;
    struct sl_err was = *err;
    return sl_fail(err, rc, _("%s\n  %s"), was.text, how);
}
