/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Clears the card after a "safe to format" verdict, if the user wants that. Asks the keepers again,
 * and combines the result with the facts about the card (clear/inspect.c) for the decision in
 * verdict/clearing.c.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "offload/internal.h"

static struct sl_clear_in clear_in(const struct offload *o)
{
    return (struct sl_clear_in){
        .os = o->os, .voice = o->in->voice, .card = o->in->card, .roll = o->in->roll
    };
}

/* By the number of the medium and by the walk: label and serial number do not tell two cards of one
 * maker apart. */
void sl_clearing_begin(struct offload *o)
{
    struct sl_os_medium medium = { 0 };

    if ((o->in->clears == NULL && o->in->clear_ask == NULL) ||
        o->os->medium(o->os->self, sl_card_fd(o->card), &medium) != 0)
        return;
    o->first.medium = medium.number;
    memcpy(o->first.walk, o->identity.walk, sizeof o->first.walk);
}

/* CLEAR-3: what keepers proved, some of it hours ago, they are to have still. All of the roll now
 * counts as given by an earlier run. What they say is the verdict from then on. */
static sl_rc ask_keepers_again(struct offload *o, struct sl_verdict *v, struct sl_err *err)
{
    o->parts_before = o->state.all_parts;
    o->asked = 0;
    if (o->state.referred_bytes > 0)
        o->unproved_again = UINT32_MAX;
    SL_TRY(sl_holds_ask(o, err));
    SL_TRY(sl_refer_again(o, err));
    sl_offload_count(o);
    sl_offload_judge(o, v);
    return SL_OK;
}

/* What is known of the film, and whether it is the card that was read. */
static struct sl_clear_facts facts_of(const struct offload *o, const struct sl_clear_seen *now,
                                      const struct sl_verdict *said, const struct sl_verdict *again)
{
    const struct sl_clear_wish *wish = o->in->clears;
    struct sl_clear_facts f = now->facts;

    f.said = said;
    f.again = again;
    f.deleted = o->in->deleted_count > 0;
    f.same =
        sl_clear_is_same(&o->first, now) && (wish == NULL || sl_clear_is_same(&wish->seen, now));
    f.yes = true;
    return f;
}

struct deed {
    struct sl_verdict said; /* at first; some 25 KiB */
    struct sl_clear_seen now;
    bool begun;
};

/* Nobody said a word of it before: whoever can have it is asked. An answer that does not come is no
 * yes, and takes nothing from the verdict. */
static enum sl_clear_no offer(const struct offload *o, const struct sl_verdict *v, struct deed *d)
{
    const struct sl_clear_in in = clear_in(o);
    bool yes = false;

    if (o->first.medium == 0 || sl_clear_look(&in, &d->now, NULL) != SL_OK)
        return SL_CLEAR_UNASKED;
    const struct sl_clear_facts f = facts_of(o, &d->now, v, v);
    enum sl_clear_no no = sl_clear_judge(&f);
    if (no != SL_CLEAR_MAY)
        return no == SL_CLEAR_CHANGED ? no : SL_CLEAR_UNASKED;
    return sl_clear_put(&in, &d->now, true, o->in->clear_ask, o->in->clear_who, &yes, NULL) ==
                       SL_OK &&
                   yes
               ? SL_CLEAR_MAY
               : SL_CLEAR_UNASKED;
}

/* The last look comes after the keepers, for they may take hours to answer. */
static sl_rc clear(struct offload *o, struct sl_verdict *v, struct deed *d, enum sl_clear_no *no,
                   struct sl_err *err)
{
    const struct sl_clear_in in = clear_in(o);

    d->said = *v;
    SL_TRY(ask_keepers_again(o, v, err));
    SL_TRY(sl_clear_look(&in, &d->now, err));
    const struct sl_clear_facts f = facts_of(o, &d->now, &d->said, v);
    *no = sl_clear_judge(&f);
    if (*no != SL_CLEAR_MAY)
        return SL_OK;
    o->in->voice->say(o->in->voice->who, SL_SAY_INFO,
                      _("the footage is safe, and the card is being overwritten with zeros: leave "
                        "it in the reader"));
    /* A cleared card cannot open its state, and a kill must not leave the roll "unfinished". */
    (void)sl_state_retire(o->place, NULL);
    sl_offload_close_card(o);
    return sl_clear_run(&in, &d->now, &d->begun, err);
}

/* What was seen on the way counts for "safe to format" as well. */
static void take_back(bool half, bool changed, struct sl_verdict *v)
{
    if (half)
        sl_verdict_take_back(v, "half-cleared", _("only partly overwritten"),
                             _("footage can still be recovered from this card, because overwriting "
                               "it did not finish: run the same offload with --clear again"));
    else if (changed)
        sl_verdict_take_back(v, "card-changed", _("the card changed"),
                             sl_clear_words(SL_CLEAR_CHANGED));
}

/* As long as nothing was written a refusal is no failure of the offload. */
sl_rc sl_clearing_end(struct offload *o, struct sl_verdict *v, struct sl_err *err)
{
    const struct sl_clear_wish *wish = o->in->clears;
    struct sl_err why = { 0 };
    sl_rc rc = SL_OK;

    if (wish != NULL && !v->safe)
        sl_clear_refuse(&v->cleared, wish->no != SL_CLEAR_MAY ? wish->no : SL_CLEAR_UNSAFE);
    if (!v->safe || (wish == NULL && o->in->clear_ask == NULL))
        return SL_OK;
    struct deed *d = calloc(1, sizeof *d);
    if (d == NULL) {
        (void)sl_fail_memory(&why);
        sl_clear_failed(&v->cleared, false, &why);
        return SL_OK;
    }
    enum sl_clear_no no = wish != NULL ? wish->no : offer(o, v, d);
    bool wanted = wish != NULL || no == SL_CLEAR_MAY;
    if (no == SL_CLEAR_MAY)
        rc = clear(o, v, d, &no, &why);
    if (rc != SL_OK)
        sl_clear_failed(&v->cleared, d->begun, &why);
    else if (no == SL_CLEAR_MAY)
        v->cleared.end = SL_CLEARED_ALL;
    else if (wanted)
        sl_clear_refuse(&v->cleared, no);
    bool half = v->cleared.end == SL_CLEARED_HALF;
    bool changed = no == SL_CLEAR_CHANGED && !sl_clear_is_same(&o->first, &d->now);
    take_back(half, changed || strcmp(why.kind, "card-changed") == 0, v);
    o->stopped |= half && rc == SL_E_CANCELLED;
    free(d);
    return half ? sl_fail_kind(err, sl_fail(err, rc, "%s", why.text), why.kind) : SL_OK;
}
