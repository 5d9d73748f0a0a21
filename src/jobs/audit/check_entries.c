/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verifies journal entries at their keepers by reading each stored copy, bypassing caches. Keepers
 * are asked in parallel, each for one entry at a time, because a remote keeper takes half a second
 * per entry.
 */

#include "audit/entry_round.h"
#include "audit/health_survey.h"
#include "base/aligned_memory.h"
#include "base/message.h"
#include "pipeline/threads.h"
#include "transfer/findings.h"

struct slips {
    struct care *c;
    const struct sl_table *entries;
    slip_told *tell;
};

enum sl_held sl_care_prove_one(struct care *c, struct hands *h, size_t place,
                               const struct sl_object *name, struct sl_view bytes,
                               struct sl_err *why)
{
    enum sl_held held = SL_HELD_UNHEARD;
    sl_rc rc = sl_care_reach(c, h, place, why);

    if (c->scratch[place] == NULL)
        c->scratch[place] = sl_pages_new(SL_SLIP_BYTES);
    if (rc == SL_OK && c->scratch[place] == NULL)
        rc = sl_fail(why, SL_E_RETRY, _("out of memory"));
    if (rc == SL_OK) {
        struct sl_pages scratch = { c->scratch[place], SL_SLIP_BYTES };
        rc = sl_prove_held(h->keepers[place], name, bytes, scratch, &held, why);
        held = rc == SL_OK ? held : sl_held_of(rc);
    }
    c->down[place] |= held == SL_HELD_UNHEARD;
    return held;
}

/* A copy that the keeper lists but cannot return is damaged too. */
static void record_damage(const struct sl_journal *j, const struct sl_journal_entry *e,
                          size_t place, enum sl_held held)
{
    const bool damaged =
        held == SL_HELD_LIES || (held == SL_HELD_LACKS && (e->held >> place & 1) != 0);

    if (damaged || sl_copy_matches(held))
        sl_findings_damage(j->findings, SL_FOUND_DAMAGED_ENTRY, place, sl_entry_item(j, e),
                           damaged);
}

enum sl_held sl_care_prove_copy(struct care *c, const struct sl_journal_entry *e, size_t place,
                                struct sl_slip_room *room, struct sl_entry_copy *copy)
{
    struct sl_err why = { 0 };
    enum sl_held held = SL_HELD_LACKS;

    switch (sl_journal_copy_at(c->in->journal, place, e, room, copy, &why)) {
    case SL_OK:
        held = c->where[place].far
                   ? SL_HELD_PROVED
                   : sl_care_prove_one(c, &c->hands[0], place, &copy->name, copy->bytes, &why);
        break;
    case SL_E_BROKEN: held = SL_HELD_LIES; break;
    case SL_E_SYSTEM: /* a want of memory here: nothing was learnt of the keeper */
    case SL_E_RETRY: held = SL_HELD_UNHEARD; break;
    default: break;
    }
    if (!sl_copy_matches(held))
        sl_first_line(c->trouble[place], sizeof c->trouble[place], why.text);
    record_damage(c->in->journal, e, place, held);
    return held;
}

static void ask_keeper(void *job, size_t place)
{
    struct slips *s = job;
    struct sl_slip_room room = { 0 };
    const struct sl_journal *j = s->c->in->journal;

    bool ready = sl_slip_room_make(&room, NULL) == SL_OK;
    for (size_t i = 0; i < s->entries->count && sl_reporter_go_on(s->c->in->voice, NULL) == SL_OK;
         i++) {
        const struct sl_journal_entry e = sl_entry_at(j, sl_table_number(s->entries, i));
        struct sl_entry_copy copy;
        s->tell(s->c, i, &e, place,
                ready ? sl_care_prove_copy(s->c, &e, place, &room, &copy) : SL_HELD_UNHEARD);
    }
    sl_slip_room_clear(&room);
}

sl_rc sl_care_prove_slips(struct care *c, const struct sl_table *entries, slip_told *tell,
                          struct sl_err *err)
{
    size_t n = c->in->vault->keeper_count, most = c->in->vault->net.connections;
    struct slips s = { c, entries, tell };

    sl_crew_each(n, c->in->one_thread ? 1 : most > 0 && most < n ? most : n, ask_keeper, &s);
    SL_TRY(sl_journal_sound(c->in->journal, err));
    return sl_reporter_go_on(c->in->voice, err);
}
