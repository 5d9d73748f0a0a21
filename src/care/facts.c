/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * See facts.h.
 */
#include "care/facts.h"

#include <string.h>

#include "base/say.h"
#include "home/lost.h"

static enum sl_held held_by(const struct sl_check_keeper *k)
{
    return k->proved                              ? SL_HELD_PROVED
           : k->lied_shards + k->lied_slips > 0   ? SL_HELD_LIES
           : k->lacks_shards + k->lacks_slips > 0 ? SL_HELD_LACKS
           : k->away || k->unasked                ? SL_HELD_UNHEARD
           : k->unfilled > 0                      ? SL_HELD_LACKS
           : k->weak_shards + k->weak_slips > 0   ? SL_HELD_MEMORY
                                                  : SL_HELD_UNHEARD;
}

static void tell_keepers(const struct care *c, const struct sl_checked *checked, struct sl_facts *f)
{
    f->speaker = c->recalls ? SL_SPEAKER_RECALLS : SL_SPEAKER_ASKED;
    for (size_t i = 0; i < checked->keeper_count; i++) {
        const struct sl_check_keeper *k = &checked->keepers[i];
        bool lied = k->lied_shards + k->lied_slips > 0;
        if (k->lost)
            continue;
        f->keepers[f->keeper_count++] =
            (struct sl_standing){ .seat = { &c->in->vault->keepers[i], &c->where[i] },
                                  .tie = k->on_card ? SL_DISK_ON_CARD : SL_DISK_APART,
                                  .sent = held_by(k),
                                  .shards = lied ? k->lied_shards : k->lacks_shards,
                                  .slips = lied ? k->lied_slips : k->lacks_slips,
                                  .away = k->away };
    }
}

static unsigned need_of(const struct care *c)
{
    const struct sl_journal *j = c->in->journal;
    unsigned need = c->in->vault->need;

    for (size_t i = 0; i < c->packs.at.count; i++) { /* every session could have its own */
        unsigned own = sl_session_at(j, sl_pack_run_at(&c->packs, i).session).explained.need;
        need = own > need ? own : need;
    }
    return need;
}

/* Who has the locker's key needs no trustee. */
static bool is_open(const struct sl_vault *v, const struct sl_roll *roll)
{
    return roll->locker >= 0 && v->locker_identities[roll->locker] != NULL;
}

/* Small copies of a card, by the roll's name: "A001-proxies", "A001-proxies~2". */
static bool are_copies(const struct sl_roll *roll)
{
    const size_t end = sizeof SL_PROXIES_END - 1, len = strcspn(roll->name, "~");

    return len > end && memcmp(roll->name + len - end, SL_PROXIES_END, end) == 0;
}

/* Whoever offloaded them says that the card's clips are not among them. */
static void tell_copies(const struct sl_roll *roll, struct sl_facts *f)
{
    sl_facts_take_word(f, roll->verdict_flags | SL_VERDICT_NOTHING);
    sl_facts_tell(f, SL_WHY_BESIDE,
                  _("these are small copies: the clips of the card are another roll"));
}

/* Only that they are no card stands in the way. */
static bool lacks_nothing_else(const struct sl_verdict *v)
{
    for (unsigned i = 0; i < v->reason_count; i++)
        if (strcmp(v->reason_kinds[i], "beside") != 0 &&
            strcmp(v->reason_kinds[i], "repeated") != 0)
            return false;
    return true;
}

static void tell_roll(const struct care *c, const struct sl_roll *roll, struct sl_facts *f)
{
    const struct sl_care_in *in = c->in;

    if (roll->revoked)
        sl_facts_know(f, SL_WHY_REVOKED);
    if (!roll->has_verdict)
        sl_facts_know(f, SL_WHY_UNSAID);
    else if (are_copies(roll))
        tell_copies(roll, f);
    else
        sl_facts_take_word(f, roll->verdict_flags);
    if (!roll->has_verdict && roll->locker >= 0 && !roll->whole)
        sl_facts_know(f, SL_WHY_UNFINISHED);
    if (roll->part_count == 0)
        sl_facts_know(f, SL_WHY_EMPTY);
    if (in->doubt != NULL && in->doubt[0] != '\0' && !is_open(in->vault, roll))
        sl_facts_tell(f, SL_WHY_LOCKER, "%s", in->doubt);
    if (in->key_in_memory)
        sl_facts_know(f, SL_WHY_KEY_IN_MEMORY);
    for (size_t i = 0; i < in->again_count; i++)
        sl_facts_tell(f, SL_WHY_AGAIN,
                      _("the card was offloaded again, and its roll '%s' is not safe yet"),
                      in->again[i]);
}

void sl_care_judge(const struct care *c, const struct sl_roll *roll, struct sl_checked *ret)
{
    struct sl_facts f = { .need = need_of(c),
                          .unbuilt_packs = ret->unbuilt,
                          .lost_entries = ret->lost };

    tell_keepers(c, ret, &f);
    tell_roll(c, roll, &f);
    sl_care_tell_others(c, roll, &f);
    if (c->by_word)
        sl_facts_tell(&f, SL_REMARK,
                      _("some keepers have proved it to the machine that offloaded it, by that "
                        "machine's word"));
    sl_verdict_judge(&f, &ret->verdict);
    ret->verdict.kept = are_copies(roll) && roll->has_verdict && lacks_nothing_else(&ret->verdict);
    ret->verdict.packs = sl_care_wanted(c);
    ret->verdict.parts = roll->part_count;
}
