/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight offload`: sets up the destination, and offloads one card or a queue of cards.
 * Duplicate cards or roll names are refused before anything starts. Each card then gets its own
 * verdict, whatever happened to the earlier ones.
 */
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "api/clear_confirm.h"
#include "api/sibling_partitions.h"
#include "base/message.h"
#include "context/files.h"
#include "context/forward_entries.h"
#include "context/production.h"
#include "context/quorum.h"
#include "context/recipients.h"
#include "home/state.h"
#include "members/home_copies.h"
#include "offload/proxies.h"
#include "reporting/report.h"
#include "transfer/spool.h"

/* ---- what an offload goes to ---- */

/* Who is lost for good is left out of every run. */
static sl_rc without_bits(const struct sl_vault *v, const struct sl_offload *job, uint32_t *ret,
                          struct sl_err *err)
{
    *ret = v->lost;
    for (size_t i = 0; i < job->without_count; i++) {
        size_t place = 0;
        SL_TRY(sl_vault_find_keeper(v, job->without[i], &place, err));
        *ret |= 1u << place;
    }
    return SL_OK;
}

/* An offload that does not depend on the journal only looks for changes. If the key has no known
 * copy, nobody else should have made any, so it does not wait for a server. */
static enum sl_reading reading_for(const struct sl_vault_open *o)
{
    if (!sl_vault_holds_lockers(o->vault))
        return SL_READ_GLANCE;
    return sl_copies_key(o->home, o->vault) == SL_KEY_HERE ? SL_READ_LOCAL_CHANGES
                                                           : SL_READ_CHANGES;
}

/* Footage that is sealed to a key which nobody can put together is lost with the card, and nobody
 * looks for what a revoked key wrote. Kits cannot ask: who makes one is asked then. */
static const char *doubt_offload(const struct sl_production_state *s, int locker)
{
    const struct sl_vault *v = s->open->vault;

    if (s->known != NULL && sl_vault_is_revoked(v, s->known))
        return _("the key of this key folder is revoked: its offloads are untrusted until the "
                 "administrator accepts them");
    if (v->care_identity == NULL || v->quorum_bytes == 0 || v->locker_identities[locker] != NULL)
        return NULL;
    if (s->journal == NULL)
        return _("cannot check that enough trustees can unlock the locker: no keeper answers");
    sl_vault_doubt(v, s->journal, s->open->doubt);
    return s->open->doubt;
}

static sl_rc choose_locker(struct sl *sl, struct sl_vault_open *o, const char *name,
                           struct sl_offload_in *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(production_state) state = { 0 };
    struct sl_err why = { 0 }, warning = { 0 };

    /* A journal that cannot be read must not keep a card from being copied. */
    const sl_rc rc = sl_production_read(sl, o, reading_for(o), &state, &why);
    if (rc != SL_OK && rc != SL_E_CANCELLED)
        sl_tell(sl, SL_SAY_WARNING, _("cannot check whether the locker was replaced: %s"),
                why.text);
    SL_TRY(sl_locker_target_or_old(sl, &state, name != NULL ? name : sl_locker_only(o->vault),
                                   &ret->locker, &warning, err));
    ret->exposed = warning.rc != SL_OK;
    if (ret->exposed)
        sl_tell(sl, SL_SAY_WARNING, "%s", warning.text);
    ret->doubt = doubt_offload(&state, ret->locker);
    if (state.journal != NULL && !state.journal->people) {
        sl_onward_carry(sl, state.journal);
        o->journal = SL_TAKE(state.journal);
    }
    return SL_OK;
}

/* Fill in all but card and roll; *ret borrows from *open, which the caller clears, also after a
 * failure. */
static sl_rc prepare(struct sl *sl, const struct sl_offload *job, struct sl_vault_open *open,
                     struct sl_offload_in *ret, struct sl_err *err)
{
    *ret = (struct sl_offload_in){ .os = sl_os_of(sl),
                                   .mhl = job->mhl,
                                   .report = job->report,
                                   .send_all = job->send_all,
                                   .leave_out = job->leave_out,
                                   .leave_out_count = job->leave_out_count,
                                   .deleted = job->deleted,
                                   .deleted_count = job->deleted_count,
                                   .dry_run = job->dry_run,
                                   .one_thread = job->one_thread,
                                   .low_memory = job->at.low_memory,
                                   .clear_ask = job->clear ? NULL : job->clear_ask,
                                   .clear_who = job->clear_who,
                                   .unplug = job->unplug,
                                   .unplug_who = job->unplug_who,
                                   .unplugged = job->unplugged };
    if (job->unplugged != NULL)
        *job->unplugged = (struct sl_unplugged){ 0 };
    if (job->unplug != NULL && (job->clear || job->proxies)) /* PAGE-9 */
        return sl_fail(err, SL_E_USAGE, _("--unplug cannot be used with --clear or --proxies"));
    SL_TRY(sl_vault_open(sl, &job->at, open, err));
    if (open->vault->role == SL_ROLE_TRUSTEE)
        return sl_fail(err, SL_E_REFUSED,
                       _("a trustee's key folder cannot offload: its footage would not be trusted\n"
                         "  use a kit, or a member's key folder"));
    SL_TRY(choose_locker(sl, open, job->locker, ret, err));
    SL_TRY(without_bits(open->vault, job, &ret->without, err));
    ret->key_in_memory = sl_copies_key_in_memory(open->home, open->vault);
    if (job->dry_run) /* a real run gives it as a reason */
        sl_copies_warn(sl, open->home, open->vault);
    ret->voice = &open->voice;
    ret->home = open->home;
    ret->vault = open->vault;
    ret->journal = &open->journal;
    ret->kit = open->kit;
    return SL_OK;
}

static bool is_own(struct sl *sl, const struct sl_offload *job, const char *card)
{
    return job->person != NULL && sl_folder_within(sl_os_of(sl), card, job->person);
}

sl_rc sl_offload_card(struct sl *sl, const struct sl_offload *job, struct sl_verdict *verdict,
                      struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    const struct sl_queued card = { job->card, job->roll };
    struct sl_clear_wish *wish = NULL;
    struct sl_offload_in in;

    *verdict = (struct sl_verdict){ 0 };
    if (job->card == NULL || job->roll == NULL)
        return sl_fail(err, SL_E_USAGE, _("an offload needs a card and the name of a roll"));
    SL_TRY(sl_alias_check(sl_view_of(job->roll), _("roll"), err));
    SL_TRY(prepare(sl, job, &open, &in, err));
    SL_TRY(sl_clear_wishes(sl, job, &card, 1, &wish, err));
    in.card = job->card;
    in.roll = job->roll;
    in.own = is_own(sl, job, job->card);
    in.clears = wish;
    sl_rc rc = sl_report_offload(sl, &in, verdict, err);
    free(wish);
    return rc == SL_OK || rc == SL_E_UNSAFE
               ? rc
               : sl_note(err, rc, _("offloading '%s'"), sl_show(job->card).text);
}

sl_rc sl_offload_forget(struct sl *sl, const struct sl_home_at *at, const char *roll, bool dry_run,
                        unsigned *dropped, struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };

    *dropped = 0;
    SL_TRY(sl_alias_check(sl_view_of(roll), _("roll"), err));
    SL_TRY(sl_vault_open(sl, at, &open, err));
    SL_TRY(sl_state_forget(open.home, open.vault, roll, dry_run, dropped, err));
    if (*dropped == 0)
        return sl_fail(err, SL_E_MISSING, _("this machine has no unfinished roll '%s'"), roll);
    return SL_OK;
}

/* ---- before anything begins ---- */

/* Which folder it is, whatever its path; false: it cannot be said, and its turn will tell why. */
static bool folder_of(const struct sl_os *os, const char *card, struct stat *ret)
{
    SL_AUTO_FD dir = { os, os->open(os->self, SL_OS_CWD, card, O_PATH | O_DIRECTORY, 0, 0) };

    return dir.fd >= 0 && os->fstat(os->self, dir.fd, ret) == 0;
}

static sl_rc differ(const struct sl_os *os, const struct sl_queued *a, const struct sl_queued *b,
                    struct sl_err *err)
{
    struct stat one, other;

    if (strcmp(a->roll, b->roll) == 0)
        return sl_fail(err, SL_E_USAGE, _("two cards cannot both become roll '%s'"), a->roll);
    if (folder_of(os, a->card, &one) && folder_of(os, b->card, &other) &&
        one.st_dev == other.st_dev && one.st_ino == other.st_ino)
        return sl_fail(err, SL_E_USAGE, _("'%s' and '%s' are the same card"), sl_show(a->card).text,
                       sl_show(b->card).text);
    return SL_OK;
}

static sl_rc look_over(const struct sl_os *os, const struct sl_queued *cards, size_t count,
                       struct sl_err *err)
{
    if (count == 0)
        return sl_fail(err, SL_E_USAGE, _("an offload needs a card and the name of a roll"));
    for (size_t i = 0; i < count; i++) {
        struct sl_view roll = sl_view_of(cards[i].roll);
        SL_TRY(sl_alias_check(roll, _("roll"), err));
        for (size_t k = 0; k < i; k++)
            SL_TRY(differ(os, &cards[k], &cards[i], err));
    }
    return SL_OK;
}

/* ---- one after the other ---- */

static unsigned gravity(sl_rc rc)
{
    static const sl_rc order[] = { SL_OK,        SL_E_UNSAFE,  SL_E_RETRY,
                                   SL_E_USAGE,   SL_E_MISSING, SL_E_SYSTEM,
                                   SL_E_REFUSED, SL_E_BROKEN,  SL_E_CANCELLED };
    unsigned at = 0;

    while (order[at] != rc && at + 1 < sizeof order / sizeof *order)
        at++;
    return at;
}

static void offload_one(struct sl *sl, struct sl_offload_in *in, const struct sl_queued *which,
                        struct sl_verdict *verdict, struct sl_err *outcome)
{
    in->card = which->card;
    in->roll = which->roll;
    *verdict = (struct sl_verdict){ 0 };
    *outcome = (struct sl_err){ 0 };
    if (sl_go_on(sl, NULL) != SL_OK) {
        (void)sl_fail(outcome, SL_E_CANCELLED, _("the offload of '%s' was not started"),
                      sl_show(which->card).text);
        return;
    }
    sl_rc rc = sl_report_offload(sl, in, verdict, outcome);
    if (rc == SL_OK)
        *outcome = (struct sl_err){ 0 }; /* what went wrong on the way was cured */
    else if (verdict->sentence[0] == '\0')
        (void)sl_note(outcome, rc, _("offloading '%s'"), sl_show(which->card).text);
}

/* ---- what safe rolls left here, until somebody has heard of them ---- */

struct sl_unheard {
    struct sl_vault_open open;
    struct sl_state_place **states; /* room for one of each card; NULL: it was not safe */
    struct sl_small **smalls;       /* likewise; NULL: it has no proxy clips */
    size_t count;
    bool stopped; /* before every card was safe: the user will probably repeat the command */
};

static void sl_unheard_free(struct sl_unheard *r)
{
    if (r == NULL)
        return;
    for (size_t i = 0; r->states != NULL && i < r->count; i++)
        sl_state_place_free(r->states[i]);
    for (size_t i = 0; r->smalls != NULL && i < r->count; i++)
        sl_small_free(r->smalls[i]);
    free(r->states);
    free(r->smalls);
    sl_vault_open_clear(&r->open);
    free(r);
}
SL_OWNED(unheard)

static sl_rc sl_unheard_new(size_t count, struct sl_unheard **ret, struct sl_err *err)
{
    SL_AUTO_FREE(unheard) *r = calloc(1, sizeof *r);

    SL_TRY(sl_have(r, err));
    r->count = count;
    r->states = calloc(count, sizeof(struct sl_state_place *));
    SL_TRY(sl_have(r->states, err));
    r->smalls = calloc(count, sizeof(struct sl_small *));
    SL_TRY(sl_have(r->smalls, err));
    *ret = SL_TAKE(r);
    return SL_OK;
}

/* A caller that waits for the exit code does not have the verdict yet. So everything that waits for
 * the disk comes first, while a repeated command still finds the states. */
void sl_offload_done(struct sl *sl)
{
    SL_AUTO_FREE(unheard) *r = SL_TAKE(sl->unheard);
    SL_AUTO_FREE(spool) *spool = NULL;
    bool any = false;

    for (size_t i = 0; r != NULL && i < r->count; i++) {
        if (r->smalls[i] != NULL)
            sl_small_forget(r->smalls[i], true);
        if (r->states[i] != NULL)
            (void)sl_state_retire(r->states[i], NULL);
        any |= r->states[i] != NULL;
    }
    if (!any || r->stopped)
        return;
    (void)sl_spool_open(r->open.home, r->open.vault, &spool, NULL);
    sl_held_files_clear(&sl->held);
    sl_held_files_add(&sl->held, r->open.home, r->open.vault, "state");
    sl_held_files_add(&sl->held, r->open.home, r->open.vault, "ledger");
    (void)sl_state_drop_retired(r->open.home, r->open.vault, NULL);
    if (spool != NULL)
        (void)sl_spool_tidy(spool, NULL);
}

/* ---- several, one after the other ---- */

/* Under which other names they were begun here; whoever is told may change those in the queue. */
static sl_rc tell_begun(struct sl_offload_in *in, const struct sl_offload *job,
                        const struct sl_queued *cards, size_t count, void *who, struct sl_err *err)
{
    char name[SL_ALIAS_MAX + 1];

    if (job->begun == NULL || job->dry_run) /* looking for it may make a folder */
        return SL_OK;
    for (size_t i = 0; i < count; i++) {
        in->card = cards[i].card;
        in->roll = cards[i].roll;
        sl_offload_begun_as(in, name);
        if (name[0] != '\0')
            SL_TRY(job->begun(who, i, name, err));
    }
    return look_over(in->os, cards, count, err);
}

/* Whoever shares a disk with a later card is told of when that is read; so is who comes after. */
static sl_rc tell_ready(struct sl_card_result *turns, size_t count, size_t read, size_t *told,
                        sl_queue_each *each, void *who, struct sl_err *err)
{
    for (; *told < read && turns[*told].last < read; ++*told) {
        struct sl_card_result *t = &turns[*told];
        sl_turn_end(turns, count, *told);
        SL_TRY(each(who, t->card, &t->verdict, &t->outcome, err));
    }
    return SL_OK;
}

/* ---- their small copies ---- */

static sl_rc small_first(const struct sl_offload *job, struct sl_offload_in *in,
                         const struct sl_queued *which, struct sl_small **ret, struct sl_err *err)
{
    in->card = which->card;
    in->roll = which->roll;
    if (in->unplug != NULL) /* proxy clips go first only for the sake of a server */
        return SL_OK;
    SL_TRY(sl_small_new(in, job->proxies, ret, err));
    if (*ret != NULL)
        sl_small_first(*ret);
    return SL_OK;
}

/* Every verdict is spoken, and nothing changes it any more. */
static void small_last(struct sl_small **smalls, const struct sl_card_result *turns, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        const sl_rc rc = turns[i].outcome.rc;
        if (smalls[i] != NULL && (rc == SL_OK || rc == SL_E_UNSAFE))
            sl_small_make(smalls[i]);
        if (smalls[i] != NULL)
            sl_small_end(smalls[i], rc == SL_OK);
    }
}

static sl_rc offload_all(struct sl *sl, const struct sl_offload *job, struct sl_offload_in *in,
                         struct sl_card_result *turns, struct sl_small **smalls, size_t count,
                         sl_queue_each *each, void *who, struct sl_err *err)
{
    sl_rc rc = SL_OK;
    size_t told = 0;

    for (size_t i = 0; i < count && rc == SL_OK; i++) {
        if (count > 1 && sl_go_on(sl, NULL) == SL_OK)
            sl_tell(sl, SL_SAY_INFO, _("card %zu of %zu: '%s' becomes roll %s"), i + 1, count,
                    sl_show(turns[i].card->card).text, turns[i].card->roll);
        sl_turn_begin(turns, count, i, in);
        in->own = is_own(sl, job, turns[i].card->card);
        in->clears = turns[i].clears;
        rc = small_first(job, in, turns[i].card, &smalls[i], err);
        if (rc == SL_OK) {
            offload_one(sl, in, turns[i].card, &turns[i].verdict, &turns[i].outcome);
            rc = tell_ready(turns, count, i + 1, &told, each, who, err);
        }
    }
    small_last(smalls, turns, count);
    for (size_t i = 0; i < count && !job->remember; i++)
        if (smalls[i] != NULL)
            sl_small_forget(smalls[i], false);
    return rc;
}

/* The gravest failure is the queue's. */
static sl_rc sum_up(const struct sl_card_result *turns, size_t count, struct sl_err *err)
{
    const struct sl_err *gravest = &turns[0].outcome;
    size_t bad = 0;

    for (size_t i = 0; i < count; i++) {
        bad += turns[i].outcome.rc != SL_OK ? 1 : 0;
        if (gravity(turns[i].outcome.rc) > gravity(gravest->rc))
            gravest = &turns[i].outcome;
    }
    if (gravest->rc == SL_OK)
        return SL_OK;
    if (count == 1)
        return sl_fail(err, gravest->rc, "%s", gravest->text);
    return sl_fail(err, gravest->rc, _("do not format yet: cards that are not safe: %zu of %zu"),
                   bad, count);
}

/* Whoever hears the order formats all cards of the queue, and what lies on any of them. */
static sl_rc find_cards(const struct sl_queued *cards, size_t count, struct sl_offload_in *in,
                        struct sl_disk_card **ret, struct sl_err *err)
{
    struct sl_disk_card *all = calloc(count, sizeof *all);

    SL_TRY(sl_have(all, err));
    in->cards = *ret = all;
    for (size_t i = 0; i < count; i++)
        if (sl_offload_place(in->os, cards[i].card, &all[in->card_count]))
            in->card_count++;
    return SL_OK;
}

sl_rc sl_offload_queue(struct sl *sl, const struct sl_offload *job, const struct sl_queued *cards,
                       size_t count, sl_queue_each *each, void *who, struct sl_err *err)
{
    SL_AUTO_FREE(unheard) *r = NULL;
    struct sl_card_result *turns = NULL;
    struct sl_disk_card *places = NULL;
    struct sl_clear_wish *wishes = NULL;
    struct sl_offload_in in;

    SL_TRY(look_over(sl_os_of(sl), cards, count, err));
    if (job->unplug != NULL && count > 1)
        return sl_fail(err, SL_E_USAGE, _("--unplug works with only one card: name that card"));
    SL_TRY(sl_unheard_new(count, &r, err));
    SL_TRY(prepare(sl, job, &r->open, &in, err));
    for (size_t i = 0; i < count; i++)
        SL_TRY(sl_report_place(sl, &in, cards[i].card, err));
    SL_TRY(tell_begun(&in, job, cards, count, who, err));
    if (count > 1) /* a question would hold up the cards behind it */
        in.clear_ask = NULL;
    SL_TRY(sl_clear_wishes(sl, job, cards, count, &wishes, err));
    sl_rc rc = find_cards(cards, count, &in, &places, err);
    if (rc == SL_OK)
        rc = sl_turns_new(sl_os_of(sl), cards, count, &turns, err);
    for (size_t i = 0; rc == SL_OK && job->remember && i < count; i++)
        turns[i].kept = &r->states[i];
    for (size_t i = 0; rc == SL_OK && wishes != NULL && i < count; i++)
        turns[i].clears = &wishes[i];
    if (rc == SL_OK)
        rc = offload_all(sl, job, &in, turns, r->smalls, count, each, who, err);
    bool remembers = rc == SL_OK && job->remember;
    if (rc == SL_OK)
        rc = sum_up(turns, count, err);
    if (remembers) {
        sl_offload_done(sl); /* of an earlier queue */
        r->stopped = rc == SL_E_CANCELLED;
        sl->unheard = SL_TAKE(r);
    }
    sl_turns_free(turns, count);
    free(places);
    free(wishes);
    return rc;
}
