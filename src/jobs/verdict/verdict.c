/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides "safe to format" or "do not format": checks every condition on the card and roll, in the
 * order in which reasons are reported, and composes the verdict sentence. The conditions on keepers
 * are in keepers.c.
 */
#include "verdict/verdict.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/amount.h"
#include "base/message.h"
#include "format/setup.h"
#include "verdict/internal.h"

/* ---- what is known of the card, and of its roll ---- */

struct row {
    const char *word;
    uint32_t flag;    /* of the word of the machine that had the card, which this breaks */
    const char *says; /* NULL: told by who knows it */
};

static struct row guided_row_of(enum sl_why why)
{
    const struct row rows[SL_WHYS] = {
        [SL_WHY_CARD_NOT_PULLED] = { "card-not-pulled", SL_VERDICT_READING,
                                     _("the card was not pulled out, so nothing was read back: run "
                                       "the same offload again, and do every step") },
        [SL_WHY_CARD_NOT_READ] = { "card-not-read", SL_VERDICT_READING,
                                   _("the same card was not put in and read again: run the same "
                                     "offload again, and do every step") },
        [SL_WHY_CARD_DIFFERS] = { "card-differs", SL_VERDICT_READING, NULL },
    };

    return rows[why];
}

static struct row row_of(enum sl_why why)
{
    const struct row rows[SL_WHYS] = {
        [SL_WHY_REVOKED] = { "revoked", 0,
                             _("this roll was written with a revoked key, and is untrusted until "
                               "the administrator accepts it; for instructions, run: safelight "
                               "status") },
        [SL_WHY_UNSAID] = { "unsaid", 0,
                            _("the machine that offloaded this roll has not recorded the result of "
                              "its checks of the card: run the same offload again on that "
                              "machine") },
        [SL_WHY_UNREAD] = { "reading", SL_VERDICT_READING,
                            _("the machine that offloaded the card reports that its second read "
                              "may have come from a cache, or that a checksum manifest (MHL) on "
                              "the card could not be confirmed") },
        [SL_WHY_CACHED] = { "memory", SL_VERDICT_READING, NULL },
        [SL_WHY_LISTS] = { "lists", SL_VERDICT_READING, NULL },
        [SL_WHY_MHL_UNCHECKED] = { "mhl-unchecked", SL_VERDICT_READING, NULL },
        [SL_WHY_UNCHECKED] = { "unchecked", SL_VERDICT_PACKS,
                               _("the machine that offloaded the card has not checked every "
                                 "pack") },
        [SL_WHY_BESIDE] = { "beside", SL_VERDICT_NOTHING, NULL },
        [SL_WHY_HIDDEN] = { "hidden", SL_VERDICT_NOTHING, NULL },
        [SL_WHY_VOLUMES] = { "partition", SL_VERDICT_NOTHING, NULL },
        [SL_WHY_LEFT_OUT] = { "left-out", SL_VERDICT_NOTHING,
                              _("the machine that offloaded the card reports that part of the card "
                                "was left out") },
        [SL_WHY_UNFINISHED] = { "unfinished", SL_VERDICT_WHOLE,
                                _("the roll is incomplete: its offload did not finish") },
        [SL_WHY_EMPTY] = { "damaged", 0, _("no part of the roll was found") },
        [SL_WHY_DISPUTED] = { "disputed", 0,
                              _("the keepers disagree about this roll, so a shard is forged: "
                                "restore the roll to see which keeper lies") },
        [SL_WHY_LOCKER] = { "locker", 0, NULL },
        [SL_WHY_KEY_IN_MEMORY] = { "key-memory", 0,
                                   _("the only key to this footage is in memory, and will be lost "
                                     "when this computer is switched off: copy it to a disk "
                                     "(safelight home abroad --out DIR), then run the same command "
                                     "again; the card is not sent twice") },
        [SL_WHY_BEGUN] = { "offered-again", 0,
                           _("another offload with this roll name was started on this machine, and "
                             "the keepers have none of it: run it again with its card; if a later "
                             "offload holds all of that card, run: safelight offload --forget "
                             "ROLL") },
        [SL_WHY_AGAIN] = { "offered-again", 0, NULL },
        [SL_WHY_ENTRIES] = { "offered-again", 0,
                             _("this machine has journal entries that no reachable keeper has, and "
                               "they may include a later offload of this card; run: safelight "
                               "send") },
        [SL_WHY_QUALIFICATION] = { "unsaid", 0,
                                   _("a journal entry of this roll is missing or unreadable, and "
                                     "it may show that the backup is not safe: connect the other "
                                     "keepers, or run 'safelight send' on the machine that "
                                     "offloaded the roll") },
        [SL_WHY_HOMELESS] = { "home-away", 0,
                              _("the key folder became unavailable during the offload, together "
                                "with the data that waited there for the keepers: when it is "
                                "available, run the same offload again") },
        [SL_WHY_GOES_ON] = { "unfinished", 0,
                             _("an offload of this roll is unfinished on this machine: run it "
                               "again") },
        [SL_WHY_FORGOTTEN] = { "cannot-prove", 0,
                               _("this machine has no record of an unfinished offload of this "
                                 "roll") },
    };

    return why >= SL_WHYS           ? (struct row){ 0 }
           : rows[why].word != NULL ? rows[why]
                                    : guided_row_of(why);
}

void sl_facts_know(struct sl_facts *f, enum sl_why why)
{
    f->known |= why < SL_WHYS ? 1u << why : 0;
}

void sl_facts_tell(struct sl_facts *f, enum sl_why why, const char *fmt, ...)
{
    va_list ap;

    sl_facts_know(f, why);
    if (f->told_count == SL_TOLD_MAX)
        return;
    f->told[f->told_count].why = why;
    va_start(ap, fmt);
    (void)vsnprintf(f->told[f->told_count++].text, sizeof f->told[0].text, fmt, ap);
    va_end(ap);
}

uint32_t sl_verdict_word(const struct sl_facts *f)
{
    uint32_t flags = SL_VERDICT_ALL;

    if (f->proves_nothing && !f->guided) /* SAFE-25 holds for a later check on Linux too */
        flags &= ~SL_VERDICT_READING;
    for (unsigned why = 0; why < SL_WHYS; why++)
        flags &= (f->known >> why & 1) != 0 ? ~row_of(why).flag : SL_VERDICT_ALL;
    return flags;
}

void sl_facts_take_word(struct sl_facts *f, uint32_t flags)
{
    static const enum sl_why whys[] = { SL_WHY_UNREAD, SL_WHY_UNCHECKED, SL_WHY_LEFT_OUT,
                                        SL_WHY_UNFINISHED };

    for (size_t i = 0; i < sizeof whys / sizeof *whys; i++)
        if ((flags & row_of(whys[i]).flag) == 0)
            sl_facts_know(f, whys[i]);
}

/* ---- sentences ---- */

SL_PRINTF(4, 0)
static void add(char texts[SL_REASON_MAX][SL_REASON_TEXT], unsigned *count, unsigned *more,
                const char *fmt, va_list ap)
{
    if (*count < SL_REASON_MAX) {
        (void)vsnprintf(texts[(*count)++], sizeof texts[0], fmt, ap);
        return;
    }
    ++*more; /* and the one whose place this takes */
    (void)snprintf(texts[SL_REASON_MAX - 1], sizeof texts[0], _("and %u more"), *more + 1);
}

void sl_verdict_add(struct sl_verdict *v, const char *word, const char *fmt, ...)
{
    va_list ap;

    va_start(ap, fmt);
    if (word == NULL) {
        add(v->remarks, &v->remark_count, &v->more_remarks, fmt, ap);
    } else {
        add(v->reasons, &v->reason_count, &v->more_reasons, fmt, ap);
        (void)snprintf(v->reason_kinds[v->reason_count - 1], sizeof v->reason_kinds[0], "%s",
                       v->more_reasons > 0 ? "more" : word);
    }
    va_end(ap);
}

/* What was told of it, or else the sentence that there is for it. */
static void say(const struct sl_facts *f, enum sl_why why, struct sl_verdict *v)
{
    const struct row row = row_of(why);
    bool told = false;

    for (unsigned i = 0; i < f->told_count; i++)
        if (f->told[i].why == why) {
            sl_verdict_add(v, row.word, "%s", f->told[i].text);
            told = true;
        }
    if (!told && row.word != NULL)
        sl_verdict_add(v, row.word, "%s", row.says != NULL ? row.says : row.word);
}

/* Keepers on other machines may stand on the same table: only the person knows that. */
static void say_place(struct sl_verdict *v)
{
    if (v->far == 0)
        (void)snprintf(
            v->place, sizeof v->place, "%s",
            _("all copies are on this machine or its disks: one raid here would take them all"));
    else if (v->far < v->need)
        (void)snprintf(v->place, sizeof v->place,
                       N_("only %u of the %u keepers needed to restore is on another machine: one "
                          "raid here would take the footage",
                          "only %u of the %u keepers needed to restore are on other machines: one "
                          "raid here would take the footage",
                          v->far),
                       v->far, v->need);
    else
        (void)snprintf(v->place, sizeof v->place,
                       N_("%u of these keepers is on another machine",
                          "%u of these keepers are on other machines", v->far),
                       v->far);
}

/* Is the whole roll on this machine's own disk, sealed: with the keepers for whom it waits, or who
 * cannot prove, as many as suffice? */
static bool is_copied_here(const struct sl_facts *f)
{
    const uint32_t gone = 1u << SL_WHY_UNFINISHED | 1u << SL_WHY_HOMELESS;
    unsigned kept = 0;

    for (size_t i = 0; i < f->keeper_count; i++)
        kept += f->keepers[i].here ? 1 : 0;
    return (f->known & gone) == 0 && kept >= f->need;
}

static void say_margin(const struct sl_facts *f, struct sl_verdict *v)
{
    char *to = v->margin;
    const size_t room = sizeof v->margin;

    if (f->speaker == SL_SPEAKER_LOOKED)
        (void)snprintf(
            to, room,
            f->at_most
                ? _("nothing was offloaded: each of the %u keepers would receive up to about %s")
                : _("nothing was offloaded: each of the %u keepers would receive about %s"),
            v->keepers, sl_amount_of(f->bytes_each).text);
    else if (f->speaker == SL_SPEAKER_WRITES)
        (void)snprintf(
            to, room, "%s",
            _("this machine can only encrypt, so it cannot check the backup without the card"));
    else if (f->unbuilt_packs + f->lost_entries > 0)
        (void)snprintf(to, room, _("damaged: %s cannot be rebuilt from the reachable keepers"),
                       sl_packs_of(f->unbuilt_packs, f->lost_entries).text);
    else if (v->safe || v->kept)
        (void)snprintf(to, room,
                       _("the footage survives the loss of any %u of the %u verified keepers"),
                       v->may_be_lost, v->proved);
    else if (v->proved > 0)
        (void)snprintf(to, room, _("verified at %u of %u keepers, not yet safe"), v->proved,
                       v->keepers);
    else
        (void)snprintf(to, room, "%s",
                       is_copied_here(f) ? _("copied to this machine, not yet safe")
                                         : _("not yet safe"));
}

static void say_sentence(struct sl_verdict *v, bool unplugged)
{
    (void)snprintf(v->sentence, sizeof v->sentence,
                   unplugged && v->kept ? _("kept, if everything was really unplugged: %s; %s")
                   : unplugged ? _("safe to format, if everything was really unplugged and "
                                   "the card is one drive: %s; %s")
                   : v->kept   ? _("kept: %s; %s")
                   : v->safe   ? _("safe to format: %s; %s")
                               : _("%s: do not format this card"),
                   v->margin, v->place);
}

void sl_verdict_take_back(struct sl_verdict *v, const char *word, const char *margin,
                          const char *says)
{
    v->safe = v->kept = false;
    v->said_disks = 0;
    v->place[0] = '\0';
    sl_verdict_add(v, word, "%s", says);
    (void)snprintf(v->margin, sizeof v->margin, "%s", margin);
    say_sentence(v, false);
}

/* ---- the judge ---- */

static void judge_card(const struct sl_facts *f, struct sl_verdict *v)
{
    for (unsigned why = 0; why < SL_WHYS; why++)
        if ((f->known >> why & 1) != 0)
            say(f, why, v);
    if (f->unbuilt_packs > 0)
        sl_verdict_add(v, "damaged", _("%s cannot be rebuilt from the reachable keepers"),
                       sl_packs_of(f->unbuilt_packs, 0).text);
    if (f->lost_entries > 0)
        sl_verdict_add(v, "damaged", _("%s cannot be read from any reachable keeper"),
                       sl_packs_of(0, f->lost_entries).text);
}

/* Proxy clips are not the whole card, and that is no fault of theirs. */
static bool only_lacks_the_card(const struct sl_verdict *v)
{
    for (unsigned i = 0; i < v->reason_count; i++)
        if (strcmp(v->reason_kinds[i], "beside") != 0 &&
            strcmp(v->reason_kinds[i], "repeated") != 0)
            return false;
    return true;
}

struct sl_unplugged sl_verdict_judge(const struct sl_facts *f, struct sl_verdict *v)
{
    const bool may_say = f->speaker <= SL_SPEAKER_RECALLS;

    v->reason_count = v->more_reasons = v->remark_count = v->more_remarks = 0;
    v->need = f->need;
    v->left_out = f->speaker == SL_SPEAKER_LOOKED;
    judge_card(f, v);
    sl_verdict_want_proof(f, v);
    say(f, SL_REMARK, v);
    const unsigned disks = sl_verdict_keepers(f, v);
    const bool enough = disks > f->need;
    if (f->speaker == SL_SPEAKER_WRITES)
        sl_verdict_add(v, "cannot-prove",
                       _("to learn whether the card may be formatted, run the same offload again "
                         "with the card, or ask a member to run: safelight check"));
    if (f->speaker == SL_SPEAKER_RECALLS && v->reason_count > 0 && !f->proves_nothing)
        sl_verdict_add(v, "repeated",
                       _("this result is based on earlier verification; to verify what the keepers "
                         "hold now, run: safelight check"));
    if (v->reason_count > 0)
        say(f, SL_REMARK_UNSAFE, v);
    say(f, SL_REMARK_ON_CARD, v);
    v->safe = may_say && enough && v->reason_count == 0;
    v->kept = f->source == SL_SOURCE_PROXIES ? may_say && enough && only_lacks_the_card(v)
                                             : f->source == SL_SOURCE_FOLDER && v->safe;
    v->said_disks = v->safe ? v->said_disks : 0;
    const struct sl_unplugged unplugged = sl_verdict_note_unplugged(f, disks, v);
    say_margin(f, v);
    v->place[0] = '\0';
    if (v->safe || v->kept)
        say_place(v);
    say_sentence(v, unplugged.card);
    return unplugged;
}
