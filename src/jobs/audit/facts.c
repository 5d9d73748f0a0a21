/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects the facts for a check's verdict: each keeper's state, and what the journal says about
 * the roll.
 */
#include "audit/facts.h"

#include "base/message.h"
#include "home/lost_keepers.h"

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

static void tell_keepers(const struct care *c, const struct sl_roll *roll,
                         const struct sl_checked *checked, struct sl_facts *f)
{
    f->speaker = c->recalls ? SL_SPEAKER_RECALLS : SL_SPEAKER_ASKED;
    for (size_t i = 0; i < checked->keeper_count; i++) {
        const struct sl_check_keeper *k = &checked->keepers[i];
        bool lied = k->lied_shards + k->lied_slips > 0;
        const enum sl_disk_tie tie =
            (roll->declared_apart >> i & 1) != 0 ? SL_DISK_BY_WORD : SL_DISK_APART;
        if (k->lost)
            continue;
        f->keepers[f->keeper_count++] =
            (struct sl_standing){ .seat = { &c->in->vault->keepers[i], &c->where[i] },
                                  .tie = k->on_card ? SL_DISK_ON_CARD : tie,
                                  .sent = held_by(k),
                                  .earlier = SL_HELD_PROVED, /* `sent` covers reused packs too */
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

/* BODY-27: earlier versions stored no qualification for proxy clips. */
static bool may_be_old_proxies(const struct sl_roll *roll)
{
    return roll->has_verdict && roll->qualified == 0 &&
           (roll->verdict_flags & SL_VERDICT_NOTHING) == 0;
}

static enum sl_source source_of(const struct sl_roll *roll)
{
    if ((roll->qualified & SL_QUALIFIED_PROXIES) != 0 ||
        (may_be_old_proxies(roll) && sl_name_is_of_proxies(roll->name)))
        return SL_SOURCE_PROXIES;
    return (roll->qualified & SL_QUALIFIED_FOLDER) != 0 ? SL_SOURCE_FOLDER : SL_SOURCE_CARD;
}

/* Whoever offloaded them says that the card's clips are not among them. */
static void tell_copies(const struct sl_roll *roll, struct sl_facts *f)
{
    sl_facts_take_word(f, roll->verdict_flags | SL_VERDICT_NOTHING);
    sl_facts_tell(
        f, SL_WHY_BESIDE,
        _("this roll holds only proxy clips: the card's original clips are in another roll"));
}

static void tell_qualification(const struct sl_roll *roll, struct sl_facts *f)
{
    if (roll->qualification_unknown)
        sl_facts_know(f, SL_WHY_QUALIFICATION);
    if ((roll->qualified & SL_QUALIFIED_DELETED) != 0)
        sl_facts_tell(f, SL_REMARK,
                      _("the card's checksum manifest (MHL) lists missing files: the person who "
                        "offloaded it declared them deleted on purpose (--deleted)"));
    if (roll->locker < 0 && may_be_old_proxies(roll))
        sl_facts_tell(f, SL_REMARK_UNSAFE,
                      _("this roll may hold only low-resolution proxy clips, not the originals, if "
                        "an earlier version of Safelight stored it: check it with a key folder "
                        "that can unlock its locker"));
}

static void tell_roll(const struct care *c, const struct sl_roll *roll, struct sl_facts *f)
{
    const struct sl_care_in *in = c->in;

    if (roll->revoked)
        sl_facts_know(f, SL_WHY_REVOKED);
    if (roll->misread)
        sl_facts_tell(f, SL_WHY_CARD_DIFFERS,
                      _("this roll is misread: the card gave different data when it was read "
                        "again; unless a later roll of the card is safe, offload the card with "
                        "another reader"));
    if (!roll->has_verdict)
        sl_facts_know(f, SL_WHY_UNSAID);
    else if (f->source == SL_SOURCE_PROXIES)
        tell_copies(roll, f);
    else
        sl_facts_take_word(f, roll->verdict_flags | (roll->unplugged ? roll->declared_flags : 0));
    f->was_guided = roll->unplugged;
    f->pulled_disks = roll->pulled_disks;
    f->went_together = roll->pulled_disks < (unsigned)__builtin_popcount(roll->read_back);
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
    struct sl_facts f = { .source = source_of(roll),
                          .proves_nothing = c->in->os->proves_nothing,
                          .need = need_of(c),
                          .unbuilt_packs = ret->unbuilt,
                          .lost_entries = ret->lost };

    tell_keepers(c, roll, ret, &f);
    tell_roll(c, roll, &f);
    if (ret->disputed > 0)
        sl_facts_know(&f, SL_WHY_DISPUTED);
    tell_qualification(roll, &f);
    sl_care_tell_others(c, roll, &f);
    if (c->by_word)
        sl_facts_tell(&f, SL_REMARK,
                      _("some keepers' copies were not verified from here: they count because the "
                        "machine that offloaded the card reported that it verified them"));
    ret->unplugged = sl_verdict_judge(&f, &ret->verdict);
    ret->verdict.packs = sl_care_wanted(c);
    ret->verdict.parts = roll->part_count;
}
