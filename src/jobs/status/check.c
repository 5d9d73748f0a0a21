/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight check`: finds the rolls that the user named, and verifies each one at the keepers.
 * A check of all rolls first verifies the rest of the journal, because each verdict depends on it.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "audit/check_journal.h"
#include "audit/given_up.h"
#include "base/message.h"
#include "context/misplaced_files.h"
#include "context/production.h"
#include "context/quorum.h"
#include "home/state.h"
#include "keeper/keeper.h"
#include "members/home_copies.h"
#include "restore/restore.h"
#include "select/misread.h"
#include "status/holdings.h"
#include "status/roll_lookup.h"
#include "status/same_card.h"
#include "transfer/spool.h"
#include "verdict/verdict.h"

/* "camera/A001", and A001~2 with it; of one that cannot be read here its own word. */
struct path {
    char text[2 * SL_ALIAS_MAX + 32];
};
static struct path path_of(const struct sl_journal *j, const struct sl_roll *r)
{
    struct path p;

    (void)snprintf(p.text, sizeof p.text, "%s%s%.*s",
                   r->locker >= 0 ? j->vault->lockers[r->locker].alias : "",
                   r->locker >= 0 ? "/" : "", (int)strcspn(r->name, "~"), r->name);
    return p;
}

static bool is_called(const struct sl_journal *j, const char *word)
{
    for (size_t i = 0; i < sl_journal_all_rolls(j); i++) {
        const struct sl_roll roll = sl_roll_at(j, i);
        if (sl_vault_means(j, &roll, word))
            return true;
    }
    return false;
}

/* The rolls of the card whose number somebody said on the telephone; none: `word` is a name. Who
 * may write could name a roll by another's number: then nobody is told "safe" of the wrong one. */
static sl_rc understand(const struct sl_care_in *in, const char *word, struct sl_one_card *ret,
                        struct sl_err *err)
{
    const struct sl_journal *j = in->journal;
    struct sl_roll both[2];
    const struct sl_roll *roll = &both[0], *other = &both[1];
    const unsigned found = sl_journal_numbered(j, word, both);

    if (found == 0)
        return SL_OK;
    if (is_called(j, word))
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' is the name of one roll and the number of another\n"
                         "  give the roll that you mean as LOCKER/ROLL"),
                       sl_show(word).text);
    if (found == 1)
        return sl_vault_one_card(in, roll, ret, err);
    return sl_fail(err, SL_E_USAGE,
                   _("two rolls have the number %s: '%s' by %s, and '%s' by %s\n"
                     "  find out which roll is meant, and give its name"),
                   roll->number, path_of(j, roll).text, sl_show(roll->author).text,
                   path_of(j, other).text, sl_show(other->author).text);
}

struct checking {
    struct sl *sl;
    const struct sl_vault_open *open;
    struct sl_err journal; /* what is wrong with the entries that belong to no roll */
    const struct sl_care_in *in;
    bool recall;
    const char *word;
    struct sl_one_card card; /* of the roll whose number the word is; else empty */
    sl_check_each *each;
    void *who;
    struct sl_checked *one;
    size_t found;
    size_t bad;       /* of those found */
    uint32_t lacking; /* bit i: keeper i has not, or alters, what it should have */
    sl_rc worst;
    struct sl_err why; /* of the worst */
    char which[160];   /* locker/roll of it */
};

/* Damage is worse than doubt. */
static bool is_worse(sl_rc a, sl_rc b)
{
    return b == SL_OK || (a == SL_E_BROKEN && b == SL_E_UNSAFE);
}

static void note_lacking(struct checking *k)
{
    for (unsigned i = 0; i < k->one->keeper_count; i++)
        if (k->one->keepers[i].lacks_shards + k->one->keepers[i].lied_shards > 0)
            k->lacking |= 1u << i;
}

static void note_bad(struct checking *k, sl_rc rc)
{
    const struct sl_checked *one = k->one;

    k->bad++;
    if (!is_worse(rc, k->worst))
        return;
    k->worst = rc;
    (void)sl_fail(&k->why, rc, "%s", one->verdict.sentence);
    (void)snprintf(k->which, sizeof k->which, "%s%s%s", one->readable ? one->locker : "",
                   one->readable ? "/" : "", one->roll);
}

static bool is_asked_for(const struct checking *k, const struct sl_roll *roll)
{
    return k->card.count > 0 ? sl_one_card_has(&k->card, roll)
                             : sl_vault_means(k->in->journal, roll, k->word);
}

static bool has_passed(const struct sl_checked *one)
{
    return one->verdict.safe || one->verdict.kept;
}

static void withdraw_verdict(struct sl_checked *one, const char *kind, const char *reason)
{
    if (!has_passed(one))
        return;
    sl_verdict_take_back(&one->verdict, kind, _("not yet safe"), reason);
    one->unplugged = (struct sl_unplugged){ 0 };
}

/* Fills k->one. Fails only if there is no verdict. */
static sl_rc check_one(struct checking *k, const struct sl_roll *roll, struct sl_err *err)
{
    struct sl_misread misread = { 0 };
    struct sl_err why = { 0 };

    const sl_rc rc = (k->recall ? sl_vault_recall : sl_care_check)(k->in, roll, k->one, &why);
    if (rc != SL_OK && rc != SL_E_UNSAFE && rc != SL_E_BROKEN)
        return sl_fail(err, rc, "%s", why.text);
    if (rc == SL_E_BROKEN && sl_roll_is_given_up(k->in->journal, roll))
        sl_verdict_take_back(&k->one->verdict, "given-up", _("damaged, and given up as lost"),
                             _("this roll was given up as lost; unless a later roll of the card is "
                               "safe, offload the card again"));
    if (k->journal.rc != SL_OK)
        withdraw_verdict(k->one, "journal",
                         _("other journal entries are damaged, and restoring this roll may need "
                           "them; run: safelight repair"));
    if (!k->recall && has_passed(k->one)) /* its offload need not be resumed */
        (void)sl_state_settle(k->in->home, k->in->vault, &roll->id, NULL);
    if (roll->misread || !k->recall)
        SL_TRY(sl_misread_assess(k->sl, k->open, k->in->journal, roll, &misread, err));
    if (misread.is && !roll->misread) /* it may be of another card, so it keeps its own verdict */
        sl_misread_warn(k->sl, roll, &misread);
    if (roll->misread && misread.same_card) {
        const struct sl_roll good = sl_roll_at(k->in->journal, misread.good);
        if (is_asked_for(k, &good))
            (void)snprintf(k->one->good_roll, sizeof k->one->good_roll, "%s", misread.good_path);
    }
    return SL_OK;
}

static bool endangers_card(const struct sl_checked *one)
{
    return !has_passed(one) && one->good_roll[0] == '\0';
}

static sl_rc report_one(struct checking *k, struct sl_err *err)
{
    SL_TRY(sl_journal_sound(k->in->journal, err));
    k->found++;
    if (endangers_card(k->one))
        note_bad(k, k->one->unbuilt + k->one->lost > 0 ? SL_E_BROKEN : SL_E_UNSAFE);
    note_lacking(k);
    k->one->namesakes = k->card.others > 0;
    return k->each(k->who, k->one, err);
}

/* `results` has the verdicts of the rolls from `first` to the one before `later`. */
static sl_rc withdraw_earlier(struct checking *k, struct sl_paged *results, size_t first,
                              const struct sl_roll *later, struct sl_err *err)
{
    SL_AUTO_CLEAR(one_card) card = { 0 };
    char reason[SL_REASON_TEXT];

    (void)snprintf(reason, sizeof reason,
                   _("the card was offloaded again, and its roll '%s' is not safe yet"),
                   later->name);
    SL_TRY(sl_vault_one_card(k->in, later, &card, err));
    for (size_t i = 0; i < card.count; i++) {
        if (card.rolls[i] < first || card.rolls[i] >= later->index)
            continue;
        const size_t at = (card.rolls[i] - first) * sizeof *k->one;
        sl_paged_read(results, at, k->one, sizeof *k->one);
        withdraw_verdict(k->one, "offered-again", reason);
        sl_paged_write(results, at, k->one, sizeof *k->one);
    }
    return SL_OK;
}

/* A card is not safe while a later offload of it is not, so these are reported together. */
static sl_rc check_namesakes(struct checking *k, size_t first, size_t end, struct sl_err *err)
{
    SL_AUTO_CLEAR(paged) results = { .pager = k->in->journal->pager };
    bool any_safe = false;

    for (size_t i = first; i < end; i++) {
        const struct sl_roll roll = sl_roll_at(k->in->journal, i);
        SL_TRY(check_one(k, &roll, err));
        SL_TRY(sl_paged_put(&results, k->one, sizeof *k->one, err));
        any_safe |= k->one->verdict.safe && !k->one->verdict.kept;
        if (any_safe && endangers_card(k->one))
            SL_TRY(withdraw_earlier(k, &results, first, &roll, err));
    }
    for (size_t at = 0; at < results.len; at += sizeof *k->one) {
        sl_paged_read(&results, at, k->one, sizeof *k->one);
        SL_TRY(report_one(k, err));
    }
    return SL_OK;
}

static size_t end_of_namesakes(const struct sl_journal *j, const struct sl_roll *roll)
{
    size_t end = roll->index + 1;

    for (; end < j->roll_count; end++) {
        const struct sl_roll next = sl_roll_at(j, end);
        if (!sl_journal_one_name(roll, &next))
            break;
    }
    return end;
}

static sl_rc check_some(struct checking *k, size_t count, struct sl_err *err)
{
    for (size_t i = 0, end = 0; i < count; i = end) {
        const struct sl_roll roll = sl_roll_at(k->in->journal, i);
        end = k->word == NULL ? end_of_namesakes(k->in->journal, &roll) : i + 1;
        SL_TRY(sl_journal_sound(k->in->journal, err));
        if (end > i + 1) {
            SL_TRY(check_namesakes(k, i, end, err));
        } else if (is_asked_for(k, &roll)) {
            SL_TRY(check_one(k, &roll, err));
            SL_TRY(report_one(k, err));
        }
    }
    return SL_OK;
}

static sl_rc check_all(struct checking *k, struct sl_checked_journal *rest, struct sl_err *err)
{
    const struct sl_journal *j = k->in->journal;

    if (k->word == NULL && !k->recall) {
        k->journal.rc = sl_care_check_journal(k->in, rest, &k->journal);
        if (k->journal.rc != SL_OK && !rest->checked)
            return sl_fail(err, k->journal.rc, "%s", k->journal.text);
    }
    /* Whoever took a kit must not make every check end badly. */
    SL_TRY(check_some(k, k->word != NULL ? sl_journal_all_rolls(j) : sl_journal_believed_rolls(j),
                      err));
    if (k->journal.rc != SL_OK && k->worst != SL_E_BROKEN)
        return sl_fail(err, k->journal.rc, "%s", k->journal.text);
    if (k->journal.rc != SL_OK)
        k->in->voice->say(k->in->voice->who, SL_SAY_WARNING, k->journal.text);
    if (k->found == 0 && k->word != NULL)
        return sl_fail_kind(err,
                            sl_fail(err, SL_E_MISSING,
                                    _("this key folder knows of no roll '%s'\n"
                                      "  to list the rolls: safelight status"),
                                    sl_show(k->word).text),
                            "no-roll");
    if (k->found == 0) /* "safe to format" is what a good end of a check means */
        return sl_fail(err, SL_E_MISSING, _("there are no rolls to check yet"));
    if (k->worst != SL_OK && k->found > 1) /* "this card" is one of several */
        return sl_fail(err, k->worst,
                       _("%s\n"
                         "  this is about the card of roll '%s'; rolls that are not safe to "
                         "format: %zu of %zu"),
                       k->why.text, sl_show(k->which).text, k->bad, k->found);
    if (k->worst != SL_OK)
        return sl_fail(err, k->worst, "%s", k->why.text);
    return SL_OK;
}

/* ---- by a machine that may only write ---- */

/* What waits in the spool, of whatever roll: nobody can tell them apart there. */
static sl_rc look_at_spool(const struct sl_vault_open *o, struct sl_facts *f, struct sl_err *err)
{
    SL_AUTO_FREE(spool) *spool = NULL;

    SL_TRY(sl_spool_open(o->home, o->vault, &spool, err));
    for (size_t i = 0; i < o->vault->keeper_count; i++) {
        struct sl_standing *k = &f->keepers[f->keeper_count++];
        *k = (struct sl_standing){ .seat.info = &o->vault->keepers[i],
                                   .sent = SL_HELD_UNHEARD,
                                   .earlier = SL_HELD_PROVED };
        SL_TRY(sl_spool_count(spool, &k->seat.info->id, &k->waits, err));
    }
    return SL_OK;
}

/* It forgets a roll that is safe, and an unfinished one opens only with its card. */
static sl_rc recall_here(const struct sl_vault_open *o, const char *word, sl_check_each *each,
                         void *who, struct sl_err *err)
{
    const char *slash = strrchr(word, '/'), *name = slash != NULL ? slash + 1 : word;
    struct sl_facts f = { .speaker = SL_SPEAKER_WRITES, .kit = o->kit, .need = o->vault->need };
    struct sl_view roll = sl_view_of(name);
    struct sl_checked *one = NULL;
    unsigned unfinished = 0;

    SL_TRY(sl_alias_check(roll, _("roll"), err));
    SL_TRY(look_at_spool(o, &f, err));
    SL_TRY(sl_state_forget(o->home, o->vault, name, true, &unfinished, err));
    sl_facts_know(&f, unfinished > 0 ? SL_WHY_GOES_ON : SL_WHY_FORGOTTEN);
    one = calloc(1, sizeof *one);
    SL_TRY(sl_have(one, err));
    (void)snprintf(one->roll, sizeof one->roll, "%s", name);
    one->unplugged = sl_verdict_judge(&f, &one->verdict);
    sl_rc rc = each(who, one, err);
    if (rc == SL_OK)
        rc = sl_fail(err, SL_E_UNSAFE, "%s", one->verdict.sentence);
    free(one);
    return rc;
}

sl_rc sl_check_rolls(struct sl *sl, const struct sl_check *job, sl_check_each *each, void *who,
                     struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct checking k = { .word = job->roll, .recall = job->recall, .each = each, .who = who };
    struct sl_checked_journal rest = { 0 };
    char doubt[SL_VAULT_DOUBT];

    SL_TRY(sl_vault_open(sl, &job->at, &open, err));
    if (job->recall && job->roll != NULL && open.vault->care_identity == NULL)
        return recall_here(&open, job->roll, each, who, err);
    SL_TRY(sl_vault_journal(sl, &open, false, &j, err));
    sl_vault_doubt(open.vault, j, doubt);
    if (!job->recall)
        sl_misplaced_tell(sl, j);
    if (job->roll == NULL && j->revoked_count > 0)
        sl_tell(sl, SL_SAY_WARNING,
                N_("%zu roll was written with a revoked key and is not checked\n"
                   "  for details: safelight status",
                   "%zu rolls were written with a revoked key and are not checked\n"
                   "  for details: safelight status",
                   j->revoked_count),
                j->revoked_count);
    struct sl_care_in in = { .os = sl_os_of(sl),
                             .doubt = doubt,
                             .key_in_memory = sl_copies_key_in_memory(open.home, open.vault),
                             .voice = &open.voice,
                             .home = open.home,
                             .vault = open.vault,
                             .journal = j,
                             .in_cards = sl_vault_in_cards,
                             .one_thread = job->one_thread,
                             .low_memory = job->at.low_memory };
    k.in = &in;
    k.sl = sl;
    k.open = &open;
    k.one = calloc(1, sizeof *k.one); /* some 20 KiB */
    SL_TRY(sl_have(k.one, err));
    sl_rc rc = k.word != NULL ? understand(&in, k.word, &k.card, err) : SL_OK;
    if (rc == SL_OK)
        rc = check_all(&k, &rest, err);
    if (job->journal != NULL)
        *job->journal = rest;
    if (k.lacking != 0)
        sl_holdings_doubt(&open, j, k.lacking);
    sl_one_card_clear(&k.card);
    free(k.one);
    return sl_journal_unless_lost(j, rc, err);
}
