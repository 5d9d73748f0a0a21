/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the saved state of an unfinished roll for this card. Between two runs, the card's
 * timestamps may have shifted (another time zone) and an operating system may have added its own
 * files. The card is then presented as it was when the roll was started, so that the whole roll is
 * consistent.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "offload/internal.h"

static sl_rc open_place(struct offload *o, const uint8_t card[SL_SHA256_BYTES], struct left *ret,
                        struct sl_err *err)
{
    const struct sl_vault *v = o->in->vault;

    return sl_state_open(o->in->home, v, card, &v->lockers[o->in->locker].id, o->in->roll,
                         &o->place, &ret->found, &o->state, ret->bytes, ret->slips,
                         &ret->slip_count, err);
}

/* Is one of these the card of a state? Then that state's place takes the free one's. */
static sl_rc try_formers(struct offload *o, const struct sl_card_former *formers, size_t count,
                         struct left *ret, struct sl_err *err)
{
    const struct sl_id *locker = &o->in->vault->lockers[o->in->locker].id;
    size_t i = 0;

    while (i < count && !sl_state_is_there(o->place, formers[i].card, locker, o->in->roll))
        i++;
    if (i == count)
        return SL_OK;
    sl_state_place_free(SL_TAKE(o->place));
    sl_buf_clear(ret->bytes);
    ret->former = formers[i];
    return open_place(o, formers[i].card, ret, err);
}

/* The walk for it is made only where this roll's name has a state that the card does not open. */
static sl_rc find_former(struct offload *o, struct left *ret, struct sl_err *err)
{
    unsigned others = 0;
    size_t count = 0;

    SL_TRY(sl_state_strangers(o->in->home, o->in->vault, o->in->roll, NULL, NULL, &others, err));
    if (others == 0)
        return SL_OK;
    struct sl_card_former *formers = calloc(SL_CARD_FORMERS_MAX, sizeof *formers);
    SL_TRY(sl_have(formers, err));
    sl_rc rc = sl_card_formers(o->card, formers, &count, err);
    if (rc == SL_OK)
        rc = try_formers(o, formers, count, ret, err);
    sl_wipe(formers, SL_CARD_FORMERS_MAX * sizeof *formers);
    free(formers);
    return rc;
}

/* Two names for one card: one of them is another's, or the card is sent twice. */
static sl_rc find_other_name(struct offload *o, struct sl_err *err)
{
    char text[300];

    SL_TRY(sl_state_other_name(o->in->home, o->in->vault, o->identity.card, o->in->roll,
                               o->other_name, err));
    if (o->other_name[0] == '\0')
        return SL_OK;
    (void)snprintf(text, sizeof text,
                   _("an offload of this card was already started here as '%s', and is not safe "
                     "yet: to continue it, use --roll %s"),
                   o->other_name, o->other_name);
    o->in->voice->say(o->in->voice->who, SL_SAY_WARNING, text);
    return SL_OK;
}

void sl_offload_begun_as(const struct sl_offload_in *in, char ret[SL_ALIAS_MAX + 1])
{
    SL_AUTO_FREE(card) *card = NULL;
    struct sl_card_identity identity;
    unsigned states = 0;

    ret[0] = '\0';
    if (sl_state_count(in->home, in->vault, &states, NULL) == SL_OK && states > 0 &&
        sl_card_open(in->os, in->card, &card, NULL) == SL_OK &&
        sl_card_leave_out(card, in->leave_out, in->leave_out_count, NULL) == SL_OK &&
        sl_card_identify(card, NULL, &identity, NULL) == SL_OK)
        (void)sl_state_other_name(in->home, in->vault, identity.card, in->roll, ret, NULL);
    sl_wipe(&identity, sizeof identity);
}

sl_rc sl_begun_find(struct offload *o, struct left *ret, struct sl_err *err)
{
    SL_TRY(open_place(o, o->identity.card, ret, err));
    if (ret->found == SL_STATE_NONE)
        SL_TRY(find_former(o, ret, err));
    return ret->found == SL_STATE_NONE ? find_other_name(o, err) : SL_OK;
}

static sl_rc see_as(struct offload *o, int64_t later_s, bool without_systems, struct sl_err *err)
{
    sl_card_see_as(o->card, later_s, without_systems);
    o->seen_as_begun = later_s != 0 || without_systems;
    return sl_card_walk_whole(o->card, o->identity.walk, &o->identity.totals, err);
}

sl_rc sl_begun_see(struct offload *o, const struct left *left, bool *fits, struct sl_err *err)
{
    static const uint8_t none[SL_SHA256_BYTES];
    const struct sl_roll_state *s = &o->state;
    int64_t later_s = left->former.later_s;
    bool without = left->former.without_systems;

    *fits = true;
    if (s->steady) {
        bool had_none = memcmp(s->systems, none, sizeof none) == 0;
        later_s = (int64_t)((uint64_t)s->clock_s - (uint64_t)o->identity.clock_s);
        o->systems_came = memcmp(s->systems, o->identity.systems, sizeof s->systems) != 0;
        without = o->systems_came && !s->whole; /* of a whole roll nothing is read to be kept */
        *fits = !without || had_none;           /* else parts may hold some of them as they were */
    }
    o->systems_came |= without;
    return *fits && (later_s != 0 || without) ? see_as(o, later_s, without, err) : SL_OK;
}

sl_rc sl_begun_forget(struct offload *o, struct sl_err *err)
{
    o->systems_came = false;
    return o->seen_as_begun ? see_as(o, 0, false, err) : SL_OK;
}
