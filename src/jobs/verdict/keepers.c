/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The keeper conditions of the verdict: which keepers count, on how many different disks they are,
 * and why each other keeper does not count (SAFE-9 to SAFE-14).
 */
#include <inttypes.h>

#include "base/amount.h"
#include "base/message.h"
#include "verdict/internal.h"

static const struct sl_keeper_info unsaid; /* a keeper without labels */

/* ---- who counts ---- */

static bool counts(const struct sl_facts *f, const struct sl_standing *k)
{
    return (f->known >> SL_WHY_HOMELESS & 1) == 0 && !k->left_out && k->tie != SL_DISK_ON_CARD &&
           k->sent == SL_HELD_PROVED && k->waits == 0 && k->earlier == SL_HELD_PROVED &&
           (!f->guided || k->pull == SL_PULL_BACK);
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
        sl_verdict_add(v, NULL,
                       N_("not checked: whether %u keeper really is on the disk that you declared "
                          "with device=",
                          "not checked: whether %u keepers really are on the disks that you "
                          "declared with device=",
                          c->words),
                       c->words);
    if (c->against > 0)
        sl_verdict_add(v, NULL,
                       _("this machine detects that %u of these keepers share a disk: if so, "
                         "losing that disk loses all of them"),
                       c->against);
    if (c->shared > 0)
        sl_verdict_add(v, NULL,
                       N_("%u keeper shares a disk or server with another, so both count as one; "
                          "if they are separate, declare device= for each",
                          "%u keepers share a disk or server with another, so they do not count "
                          "separately; if they are separate, declare device= for each",
                          c->shared),
                       c->shared);
    if (c->unknown > 0 && v->proved > 1)
        sl_verdict_add(v, NULL,
                       N_("the disk of %u keeper cannot be identified: it may be shared with any "
                          "other keeper, so it does not count as another disk; declare the disk "
                          "with device= when you add a keeper",
                          "the disks of %u keepers cannot be identified: they may be shared with "
                          "any other keeper, so they do not count as more disks; declare the disk "
                          "with device= when you add a keeper",
                          c->unknown),
                       c->unknown);
}

/* On how many disks it rests that are what they are by the person's word alone; 0: without that
 * word there are enough of them, too. */
static unsigned count_said(const struct sl_facts *f)
{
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

static void remark_together(unsigned disks, struct sl_verdict *v)
{
    if (disks < v->proved)
        sl_verdict_add(v, NULL,
                       _("some keepers are on one disk, or were unplugged together, so they count "
                         "as one: unplug only one disk at a time"));
}

/* PAGE-5 */
static unsigned count_pulled(const struct sl_facts *f, struct sl_verdict *v)
{
    const unsigned disks = sl_verdict_pulled_disks(f, sl_verdict_proved(f));

    v->may_be_lost = disks > f->need ? disks - f->need : 0;
    v->said_disks = 0;
    remark_together(disks, v);
    return disks;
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
        seats[v->proved++] =
            f->went_together ? (struct sl_disk_seat){ &unsaid, k->seat.where } : k->seat;
        v->far += k->seat.where->far ? 1 : 0;
        cache += k->seat.where->word ? 1 : 0;
        card += k->tie == SL_DISK_BY_WORD ? 1 : 0;
    }
    if (f->guided)
        return count_pulled(f, v);
    unsigned disks = sl_disk_count(seats, v->proved, &c);
    v->may_be_lost = disks > f->need ? disks - f->need : 0;
    v->said_disks = disks > f->need ? count_said(f) : 0;
    if (f->went_together)
        remark_together(disks, v);
    else
        remark_disks(&c, v);
    if (cache > 0)
        sl_verdict_add(v, NULL,
                       N_("not checked: whether ZFS really does not cache the files of %u keeper "
                          "in memory, as you declared with primarycache=",
                          "not checked: whether ZFS really does not cache the files of %u keepers "
                          "in memory, as you declared with primarycache=",
                          cache),
                       cache);
    if (card > 0 && f->speaker != SL_SPEAKER_HAD_CARD)
        sl_verdict_add(v, NULL,
                       _("the machine that offloaded the card detected keepers on the card's own "
                         "disk (%u): they count only because of what was declared with device="),
                       card);
    else if (card > 0)
        sl_verdict_add(
            v, NULL,
            N_("this machine detects %u keeper on the card's own disk: it counts only because you "
               "declared (device=) that formatting the card does not erase it",
               "this machine detects %u keepers on the card's own disk: they count only because "
               "you declared (device=) that formatting the card does not erase them",
               card),
            card);
    return disks;
}

/* SAFE-9: one different disk more than suffices, so that any may be lost. */
static void want_disks(unsigned disks, struct sl_verdict *v)
{
    if (disks == 0)
        sl_verdict_add(v, "too-few",
                       _("no keeper's copy is verified; %u keepers on different disks are needed, "
                         "so that one can be lost"),
                       v->need + 1);
    else if (disks <= v->need)
        sl_verdict_add(v, "too-few",
                       N_("the copies are verified on only %u disk; %u keepers on different disks "
                          "are needed, so that one can be lost",
                          "the copies are verified on only %u different disks; %u keepers on "
                          "different disks are needed, so that one can be lost",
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
    bool mends = f->speaker == SL_SPEAKER_HAD_CARD && sl_copy_lost(held);

    return !enough || mends ? word_for(held, k->away) : NULL;
}

static void say_unheard(const struct sl_facts *f, const struct sl_standing *k, const char *word,
                        struct sl_verdict *v)
{
    if (f->speaker == SL_SPEAKER_HAD_CARD)
        sl_verdict_add(v, word,
                       word == NULL
                           ? _("keeper '%s' did not confirm that it still has the data from an "
                               "earlier run; to verify it, run: safelight check ROLL")
                           : _("keeper '%s' did not confirm that it still has the data from an "
                               "earlier run: run the same offload again"),
                       k->seat.info->alias);
    else if (f->speaker != SL_SPEAKER_WRITES) /* who asks nobody */
        sl_verdict_add(
            v, word,
            k->away
                ? _("keeper '%s' is unreachable, so its copy could not be verified")
                : _("the copy at keeper '%s' has not been verified, as far as this machine knows"),
            k->seat.info->alias);
}

static void say_lacks(const struct sl_facts *f, const struct sl_standing *k, const char *word,
                      struct sl_verdict *v)
{
    const char *alias = k->seat.info->alias;

    if (f->speaker == SL_SPEAKER_HAD_CARD)
        sl_verdict_add(
            v, word,
            _("keeper '%s' is missing part of this roll: it lost data, an earlier run left it out, "
              "both it and the spool were full, or data that waited in the spool is gone"),
            alias);
    else if (f->unbuilt_packs > 0) /* a fill would fail */
        sl_verdict_add(v, word, _("keeper '%s' is missing part of this roll"), alias);
    else if (k->shards + k->slips > 0)
        sl_verdict_add(v, word,
                       _("keeper '%s' is missing %s; to refill it, run: safelight keeper fill %s"),
                       alias, sl_shards_of(k->shards, k->slips).text, sl_typed(alias).text);
    else
        sl_verdict_add(v, word,
                       _("keeper '%s' was added later and has not been filled yet; run: safelight "
                         "keeper fill %s"),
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
            k->before ? _("an earlier run could not verify the copy at keeper '%s', because it was "
                          "on a RAM disk or was read from a cache: verify it with `safelight check "
                          "ROLL`, or leave the keeper out with --without")
            : k->seat.where->zfs
                ? _("keeper '%s' is on ZFS, which reads from its own cache, so its copy cannot be "
                    "verified; it counts if you run 'zfs set primarycache=metadata' on its dataset "
                    "and declare primarycache=metadata when you add the keeper")
                : _("keeper '%s' is on a RAM disk, or its cache cannot be bypassed, so its copy "
                    "cannot be verified; for a container file, run as root: losetup --direct-io=on "
                    "/dev/loopN"),
            alias);
        break;
    case SL_HELD_TAKEN:
        sl_verdict_add(v, word,
                       _("keeper '%s' accepted the data, but this write-only machine cannot verify "
                         "it: a member can verify it with `safelight check ROLL`"),
                       alias);
        break;
    case SL_HELD_UNKNOWN:
    case SL_HELD_UNHEARD: say_unheard(f, k, word, v); break;
    case SL_HELD_LACKS: say_lacks(f, k, word, v); break;
    case SL_HELD_LIES:
        sl_verdict_add(v, word, _("keeper '%s' holds altered data: %s"), alias,
                       sl_shards_of(k->shards, k->slips).text);
        break;
    }
}

static void say_waits(const struct sl_facts *f, const struct sl_standing *k, const char *word,
                      struct sl_verdict *v)
{
    bool again = word != NULL && f->speaker == SL_SPEAKER_HAD_CARD;

    sl_verdict_add(v, word,
                   N_("%" PRIu64 " object waits in the spool until its copy at keeper '%s' is "
                      "verified; when the keeper works again,%s run: safelight send%s",
                      "%" PRIu64 " objects wait in the spool until their copies at keeper '%s' are "
                      "verified; when the keeper works again,%s run: safelight send%s",
                      k->waits),
                   k->waits, k->seat.info->alias, again ? _(" repeat this offload, or") : "",
                   f->kit ? _(" --kit FILE") : "");
}

static void say_standing(const struct sl_facts *f, const struct sl_standing *k, bool enough,
                         struct sl_verdict *v)
{
    const char *alias = k->seat.info->alias;

    if (k->left_out || k->tie == SL_DISK_ON_CARD) {
        sl_verdict_add(v, NULL,
                       k->left_out ? _("keeper '%s' was left out, as you requested")
                                   : _("keeper '%s' does not count: it is on the same disk as the "
                                       "card, so formatting may erase it"),
                       alias);
        return;
    }
    if (k->waits > 0)
        say_waits(f, k, withholds(f, k, SL_HELD_WAITS, enough), v);
    if (f->guided && (k->pull == SL_PULL_BACK || !sl_copy_lost(k->sent)))
        sl_verdict_say_pull(f, k, enough, v);
    else if (f->proves_nothing && k->sent == SL_HELD_MEMORY)
        sl_verdict_add(v, NULL,
                       _("the copy at keeper '%s' was read back and matches, but Windows may have "
                         "read it from its cache"),
                       alias);
    else if (k->waits == 0 || k->sent != SL_HELD_UNHEARD)
        say_sent(f, k, withholds(f, k, k->sent, enough), v);
    if (k->earlier != SL_HELD_PROVED)
        sl_verdict_add(
            v, withholds(f, k, k->earlier, enough),
            _("part of this card is stored in earlier rolls, and that part is not verified at "
              "keeper '%s'; when the keeper works again, run: safelight check ROLL"),
            alias);
}

/* SAFE-25 already withholds the verdict, and more keepers would not help. */
static bool has_enough_unproved(const struct sl_facts *f)
{
    unsigned copies = 0;

    if (!f->proves_nothing || f->guided)
        return false;
    for (size_t i = 0; i < f->keeper_count; i++) {
        const struct sl_standing *k = &f->keepers[i];
        if (!k->left_out && k->tie != SL_DISK_ON_CARD && k->sent == SL_HELD_MEMORY && k->waits == 0)
            copies++;
    }
    return copies > f->need;
}

unsigned sl_verdict_keepers(const struct sl_facts *f, struct sl_verdict *v)
{
    unsigned disks = count_disks(f, v);
    const bool copied = has_enough_unproved(f);

    if (f->speaker <= SL_SPEAKER_RECALLS && !copied)
        want_disks(disks, v);
    for (size_t i = 0; i < f->keeper_count && f->speaker != SL_SPEAKER_LOOKED; i++)
        say_standing(f, &f->keepers[i], copied || disks > f->need, v);
    return disks;
}
