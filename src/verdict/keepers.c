/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The keeper conditions of the verdict: which keepers count, on how many different disks they are,
 * and why each other keeper does not count (SAFE-9 to SAFE-14).
 */
#include <inttypes.h>

#include "base/amount.h"
#include "base/say.h"
#include "verdict/inside.h"

/* ---- who counts ---- */

static bool counts(const struct sl_facts *f, const struct sl_standing *k)
{
    return (f->known >> SL_WHY_HOMELESS & 1) == 0 && !k->left_out && k->tie != SL_DISK_ON_CARD &&
           k->sent == SL_HELD_PROVED && k->waits == 0 && k->earlier == SL_HELD_PROVED;
}

uint32_t sl_verdict_proved(const struct sl_facts *f)
{
    uint32_t proved = 0;

    for (size_t i = 0; i < f->keeper_count; i++)
        proved |= counts(f, &f->keepers[i]) ? 1u << i : 0;
    return proved;
}

/* What the count rests on: what this machine sees of disks, or a person's word. */
static void remark_disks(const struct sl_disk_counts *c, struct sl_verdict *v)
{
    if (c->words > 0)
        sl_verdict_add(
            v, NULL,
            N_("not checked: that %u keeper is on the disk named with device=",
               "not checked: that these %u keepers are on the disks named with device=", c->words),
            c->words);
    if (c->against > 0)
        sl_verdict_add(v, NULL,
                       _("this machine sees %u of these keepers on a disk that they share: if it "
                         "is right, one loss takes them together"),
                       c->against);
    if (c->shared > 0)
        sl_verdict_add(v, NULL,
                       N_("%u keeper shares a disk or a server with another, and both count once; "
                          "device= on each of them says otherwise",
                          "%u keepers share a disk or a server with another and count once; "
                          "device= on each of them says otherwise",
                          c->shared),
                       c->shared);
    if (c->unknown > 0 && v->proved > 1)
        sl_verdict_add(v, NULL,
                       N_("on which disk %u keeper lies cannot be known: it may share one with any "
                          "other, and adds none; a keeper added with device= says which",
                          "on which disk %u keepers lie cannot be known: they may share one with "
                          "any other, and add none; a keeper added with device= says which",
                          c->unknown),
                       c->unknown);
}

/* On how many disks it rests that are what they are by the person's word alone; 0: without that
 * word there are enough of them, too. */
static unsigned count_said(const struct sl_facts *f)
{
    static const struct sl_keeper_info unsaid;
    struct sl_disk_seat seen[SL_KEEPERS_MAX], said[SL_KEEPERS_MAX];
    size_t seen_count = 0, said_count = 0;
    struct sl_disk_counts c;

    for (size_t i = 0; i < f->keeper_count; i++) {
        const struct sl_standing *k = &f->keepers[i];
        char word[SL_DISK_NAME];
        if (!counts(f, k))
            continue;
        sl_keeper_label(k->seat.info->labels, "device", word, sizeof word);
        if (word[0] != '\0' || k->seat.where->word)
            said[said_count++] = k->seat;
        if (k->tie != SL_DISK_BY_WORD && !k->seat.where->word)
            seen[seen_count++] = (struct sl_disk_seat){ &unsaid, k->seat.where };
    }
    return sl_disk_count(seen, seen_count, &c) > f->need ? 0 : sl_disk_count(said, said_count, &c);
}

static unsigned count_disks(const struct sl_facts *f, struct sl_verdict *v)
{
    struct sl_disk_seat seats[SL_KEEPERS_MAX];
    unsigned cache = 0, card = 0;
    struct sl_disk_counts c;

    v->keepers = v->proved = v->far = 0;
    for (size_t i = 0; i < f->keeper_count; i++) {
        const struct sl_standing *k = &f->keepers[i];
        v->keepers += k->left_out ? 0 : 1;
        if (!counts(f, k))
            continue;
        seats[v->proved++] = k->seat;
        v->far += k->seat.where->far ? 1 : 0;
        cache += k->seat.where->word ? 1 : 0;
        card += k->tie == SL_DISK_BY_WORD ? 1 : 0;
    }
    unsigned disks = sl_disk_count(seats, v->proved, &c);
    v->may_be_lost = disks > f->need ? disks - f->need : 0;
    v->said_disks = disks > f->need ? count_said(f) : 0;
    remark_disks(&c, v);
    if (cache > 0)
        sl_verdict_add(v, NULL,
                       N_("not checked: that ZFS keeps no file of %u keeper in memory "
                          "(primarycache=)",
                          "not checked: that ZFS keeps no file of these %u keepers in memory "
                          "(primarycache=)",
                          cache),
                       cache);
    if (card > 0 && f->speaker != SL_SPEAKER_HAD_CARD)
        sl_verdict_add(v, NULL,
                       _("the offloading machine saw keepers on the card's disk (%u): they count "
                         "only because of device="),
                       card);
    else if (card > 0)
        sl_verdict_add(v, NULL,
                       N_("this machine sees %u keeper on the card's disk: that formatting the "
                          "card leaves it alone is your word (device=)",
                          "this machine sees %u keepers on the card's disk: that formatting the "
                          "card leaves them alone is your word (device=)",
                          card),
                       card);
    return disks;
}

/* SAFE-9: one different disk more than suffices, so that any may be lost. */
static void want_disks(unsigned disks, struct sl_verdict *v)
{
    if (disks == 0)
        sl_verdict_add(v, "too-few",
                       _("no keeper has proved its shards; %u on different disks are needed for "
                         "any loss to be survived"),
                       v->need + 1);
    else if (disks <= v->need)
        sl_verdict_add(v, "too-few",
                       N_("%u keeper on a disk of its own has proved its shards; %u are needed "
                          "for any loss to be survived",
                          "%u keepers on different disks have proved their shards; %u are needed "
                          "for any loss to be survived",
                          disks),
                       disks, v->need + 1);
}

/* ---- what is in the way of the others ---- */

static const char *word_for(enum sl_held held, bool away)
{
    switch (held) {
    case SL_HELD_MEMORY: return "keeper-memory";
    case SL_HELD_TAKEN: return "cannot-prove";
    case SL_HELD_WAITS: return away ? "keepers-away" : "waits";
    case SL_HELD_LACKS: return "keeper-lacks";
    case SL_HELD_LIES: return "keeper-lies";
    default: return away ? "keepers-away" : "unproved";
    }
}

/* SAFE-13: who did not prove is in nobody's way where enough others did. That something is lost is,
 * for a machine that can send it again (SAFE-14). NULL: a remark. */
static const char *withholds(const struct sl_facts *f, const struct sl_standing *k,
                             enum sl_held held, bool enough)
{
    bool mends = f->speaker == SL_SPEAKER_HAD_CARD && held >= SL_HELD_LACKS;

    return !enough || mends ? word_for(held, k->away) : NULL;
}

static void say_unheard(const struct sl_facts *f, const struct sl_standing *k, const char *word,
                        struct sl_verdict *v)
{
    if (f->speaker == SL_SPEAKER_HAD_CARD)
        sl_verdict_add(v, word,
                       word == NULL ? _("keeper '%s' did not say whether it still has what an "
                                        "earlier run gave it: safelight check ROLL asks it")
                                    : _("keeper '%s' did not say whether it still has what an "
                                        "earlier run gave it: run the same offload again"),
                       k->seat.info->alias);
    else if (f->speaker != SL_SPEAKER_WRITES) /* who asks nobody */
        sl_verdict_add(v, word,
                       k->away ? _("keeper '%s' is away: nothing could be proved")
                               : _("keeper '%s' has not proved its shards, as far as anybody here "
                                   "knows"),
                       k->seat.info->alias);
}

static void say_lacks(const struct sl_facts *f, const struct sl_standing *k, const char *word,
                      struct sl_verdict *v)
{
    const char *alias = k->seat.info->alias;

    if (f->speaker == SL_SPEAKER_HAD_CARD)
        sl_verdict_add(v, word,
                       _("keeper '%s' lacks something of this roll: it lost what it had, an "
                         "earlier run left it out, neither it nor the spool had room, or what "
                         "waited in the spool is gone"),
                       alias);
    else if (k->shards + k->slips > 0)
        sl_verdict_add(v, word, _("keeper '%s' lacks %s: safelight keeper fill %s"), alias,
                       sl_shards_of(k->shards, k->slips).text, sl_typed(alias).text);
    else
        sl_verdict_add(v, word,
                       _("keeper '%s' was added later and not filled yet: safelight keeper fill "
                         "%s"),
                       alias, sl_typed(alias).text);
}

static void say_sent(const struct sl_facts *f, const struct sl_standing *k, const char *word,
                     struct sl_verdict *v)
{
    const char *alias = k->seat.info->alias;

    switch (k->sent) {
    case SL_HELD_PROVED:
    case SL_HELD_WAITS: break; /* said by how much waits */
    case SL_HELD_MEMORY:       /* of a container file only who may read it can empty the cache */
        sl_verdict_add(
            v, word,
            k->before ? _("keeper '%s' proved nothing to an earlier run, for it lay in memory or "
                          "was read from a cache: `safelight check ROLL` proves it now, or go on "
                          "--without it")
            : k->seat.where->zfs
                ? _("keeper '%s' lies on ZFS, which reads from its own memory: it proves nothing; "
                    "after 'zfs set primarycache=metadata' on its dataset, a keeper added with "
                    "primarycache=metadata counts on your word")
                : _("keeper '%s' lies in memory or cannot be read past the cache: it proves "
                    "nothing; for a container file run, as root: losetup --direct-io=on "
                    "/dev/loopN"),
            alias);
        break;
    case SL_HELD_TAKEN:
        sl_verdict_add(v, word,
                       _("keeper '%s' answered, and cannot prove to a machine that may only write: "
                         "a member's `safelight check ROLL` proves it"),
                       alias);
        break;
    case SL_HELD_UNHEARD: say_unheard(f, k, word, v); break;
    case SL_HELD_LACKS: say_lacks(f, k, word, v); break;
    case SL_HELD_LIES:
        sl_verdict_add(v, word, _("keeper '%s' holds other bytes than it was given: %s"), alias,
                       sl_shards_of(k->shards, k->slips).text);
        break;
    }
}

static void say_waits(const struct sl_facts *f, const struct sl_standing *k, const char *word,
                      struct sl_verdict *v)
{
    bool again = word != NULL && f->speaker == SL_SPEAKER_HAD_CARD;

    sl_verdict_add(v, word,
                   N_("%" PRIu64 " object waits in the spool until keeper '%s' has proved it; when "
                      "it is back%s: safelight send%s",
                      "%" PRIu64 " objects wait in the spool until keeper '%s' has proved them; "
                      "when it is back%s: safelight send%s",
                      k->waits),
                   k->waits, k->seat.info->alias, again ? _(" run the same offload again, or") : "",
                   f->kit ? _(" --kit FILE") : "");
}

static void say_standing(const struct sl_facts *f, const struct sl_standing *k, bool enough,
                         struct sl_verdict *v)
{
    const char *alias = k->seat.info->alias;

    if (k->left_out || k->tie == SL_DISK_ON_CARD) {
        sl_verdict_add(v, NULL,
                       k->left_out ? _("keeper '%s' was left out by your own word")
                                   : _("keeper '%s' lies on the card's own disk, which formatting "
                                       "may empty: it does not count"),
                       alias);
        return;
    }
    if (k->waits > 0)
        say_waits(f, k, withholds(f, k, SL_HELD_WAITS, enough), v);
    if (k->waits == 0 || k->sent != SL_HELD_UNHEARD)
        say_sent(f, k, withholds(f, k, k->sent, enough), v);
    if (k->earlier != SL_HELD_PROVED)
        sl_verdict_add(v, withholds(f, k, k->earlier, enough),
                       _("keeper '%s' has not proved what earlier rolls hold of this card: when it "
                         "is back, `safelight check ROLL` proves it"),
                       alias);
}

unsigned sl_verdict_keepers(const struct sl_facts *f, struct sl_verdict *v)
{
    unsigned disks = count_disks(f, v);

    if (f->speaker <= SL_SPEAKER_RECALLS)
        want_disks(disks, v);
    for (size_t i = 0; i < f->keeper_count && f->speaker != SL_SPEAKER_LOOKED; i++)
        say_standing(f, &f->keepers[i], disks > f->need, v);
    return disks;
}
