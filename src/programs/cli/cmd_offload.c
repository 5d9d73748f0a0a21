/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight offload: backs up cards to the production's keepers, and prints the verdict on whether
 * each is safe to format.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "cli/clear_prompt.h"
#include "cli/cmd.h"
#include "cli/find_card.h"
#include "cli/offload_json.h"
#include "cli/offload_support.h"
#include "cli/unplug_prompt.h"

#define PLACE_LONG  60u
#define NAMED_BYTES (SL_ALIAS_MAX + SL_PATH_MAX + 32u)

static const char HELP[] = gettext_noop(
    "back up a card, and say whether it is safe to format\n"
    "\n"
    "usage: safelight offload\n"
    "       safelight offload CARD... --to LOCKER --roll NAME... [--proxies]\n"
    "                         [--kit FILE] [--without KEEPER]... [--dry-run]\n"
    "                         [--leave-out PATH]... [--deleted PATH]... [--clear]\n"
    "       safelight offload CARD --clear\n"
    "       safelight offload --forget ROLL [--kit FILE] [--dry-run]\n"
    "\n"
    "With no arguments, at a terminal, offload finds all cards that are plugged in\n"
    "and uses the only locker. If this machine has no production, it looks for a kit\n"
    "in the key folder or on a USB stick, and asks which to use if there are several.\n"
    "It asks for each roll's name: Enter accepts the suggestion, or resumes the roll\n"
    "that this card already has here. If you skip a card (-) and it stays plugged in,\n"
    "the last line shows the location of each offloaded card.\n"
    "\n"
    "Reads the folder CARD twice, encrypts it to LOCKER, spreads it over the keepers\n"
    "and verifies their copies. The last line is the verdict: \"safe to format\" or\n"
    "\"do not format\". Exit 0 means safe to format (except after --dry-run or\n"
    "--forget). Exit 7 means that everything possible was done, but something is\n"
    "still missing; the output says what. After an interruption, run the same command\n"
    "again to resume. A machine on set uses a kit (a write-only key file) instead of\n"
    "the production's keys. --forget discards this machine's record of an unfinished\n"
    "roll.\n"
    "\n"
    "A folder in your own home directory that no camera wrote, such as an edit, is\n"
    "not treated as a card: the last line says \"kept\" instead of \"safe to format\".\n"
    "\n"
    "A clip of 1 MB or more is not sent again if an earlier roll in the locker holds\n"
    "an identical copy, this key folder can read that copy, and it is verified at\n"
    "enough keepers during this run.\n"
    "\n"
    "Several cards are offloaded one after another: give --roll once for each, in the\n"
    "same order. Each card gets its own verdict as soon as it is finished, and one\n"
    "failure does not stop the others. The last line says safe only if every card is\n"
    "safe. The exit code is that of the worst result.\n"
    "\n"
    "Ctrl-C stops within seconds and shows what has been saved. Send SIGUSR1 to see\n"
    "the progress.\n"
    "\n"
    "      --to LOCKER       the locker to store the roll in\n"
    "      --roll NAME       the name of the roll (A001); once for each card\n"
    "      --kit FILE        write with this kit (see safelight-kit)\n"
    "      --forget ROLL     discard an unfinished roll; needs no card\n"
    "      --without KEEPER  skip this keeper in this run (may be repeated)\n"
    "      --leave-out PATH  skip an unreadable file or folder on the card: the rest\n"
    "                        is saved, but the card is not safe to format\n"
    "      --deleted PATH    you deleted this yourself, but a checksum manifest on\n"
    "                        the card still lists it: do not treat it as damage\n"
    "      --clear           once the footage is safe, delete it from the card and\n"
    "                        overwrite the card with zeros, so that it cannot be\n"
    "                        recovered. The same command resumes after an\n"
    "                        interruption; if no clip is left on the card, omit --to\n"
    "                        and --roll\n"
    "      --proxies         after the card is stored, make proxy clips for clips\n"
    "                        that have none, as the roll NAME-proxies. The camera's\n"
    "                        own proxy clips are sent first if a keeper is remote\n"
    "      --send-all        also send clips that earlier rolls already hold\n"
    "      --unplug          guide you through unplugging the card and each disk,\n"
    "                        then read everything back. For systems whose cache\n"
    "                        cannot be bypassed; the verdict depends on your answers\n"
    "      --dry-run         check the card, key folder and keepers; write nothing\n"
    "\n"
    "The roll's ASC MHL history gets a new generation. By default it names nobody:\n"
    "      --mhl-hash c4          write these hashes in addition to xxh128\n"
    "      --mhl-author TEXT      record who offloaded the card\n"
    "      --mhl-location TEXT    record where\n"
    "      --mhl-hostname TEXT    record on which machine\n"
    "      --mhl-comment TEXT     record any other comment\n"
    "\n"
    "A report is stored with the roll. It also names nobody (see safelight-report):\n"
    "      --report DIR           also write a copy, with the verdict, to DIR\n"
    "      --report-pictures      include stills from the clips; they show faces\n"
    "      --report-all-clips     wait until every clip has been examined\n"
    "      --report-host TEXT     name the machine in the report\n"
    "      --report-from TEXT     record where the card was\n");

const char *sl_cli_offload_page(void)
{
    return _(HELP);
}

static void print(struct sl_cli_out *o, const struct sl_verdict *v)
{
    sl_cli_sentence(o, _("  files %llu, folders %llu, %s in %s\n"), (unsigned long long)v->files,
                    (unsigned long long)v->folders, sl_amount_of(v->bytes).text,
                    sl_cli_span(v->elapsed_ms / 1000).text);
    if (v->resumed_bytes > 0)
        sl_cli_sentence(o, _("  of this, %s was encrypted by an earlier run\n"),
                        sl_amount_of(v->resumed_bytes).text);
    if (v->referred_files > 0)
        sl_cli_sentence(o, _("  already in earlier rolls, so not sent again: files %llu, %s\n"),
                        (unsigned long long)v->referred_files,
                        sl_amount_of(v->referred_bytes).text);
    if (v->number[0] != '\0')
        sl_cli_sentence(o, _("  roll number, for checking from another machine: %s\n"), v->number);
    sl_cli_print_verdict(o, v);
}

/* All words of --forget; what else an offload takes does not go with it. */
static sl_rc forget(struct sl_cli *c, const struct sl_offload *job, const char *roll,
                    struct sl_err *err)
{
    struct sl_verdict_line card = { 0 };
    unsigned dropped = 0;

    SL_TRY(sl_cli_words(c, 0, 0, "", NULL, err));
    SL_TRY(sl_cli_fits(job->locker != NULL, false, "--to", "--forget", err));
    SL_TRY(sl_cli_fits(job->without_count > 0, false, "--without", "--forget", err));
    SL_TRY(sl_cli_fits(job->leave_out_count > 0, false, "--leave-out", "--forget", err));
    SL_TRY(sl_cli_fits(job->deleted_count > 0, false, "--deleted", "--forget", err));
    SL_TRY(sl_cli_fits(job->clear, false, "--clear", "--forget", err));
    SL_TRY(sl_cli_fits(job->proxies, false, "--proxies", "--forget", err));
    SL_TRY(sl_cli_fits(job->unplug != NULL, false, "--unplug", "--forget", err));
    SL_TRY(sl_offload_forget(c->sl, &c->at, roll, job->dry_run, &dropped, err));
    sl_verdict_line_add(&card, roll, false); /* nobody will say that it is safe */
    sl_cli_order(&c->out, &card);
    sl_cli_print(&c->out,
                 job->dry_run ? _("the unfinished roll '%s' would be discarded on this machine "
                                  "(interrupted offloads: %u)\n")
                              : _("the unfinished roll '%s' was discarded on this machine "
                                  "(interrupted offloads: %u)\n"),
                 sl_cli_show(roll).text, dropped);
    struct sl_json_pen *pen = sl_cli_pen(&c->out, "offload");
    sl_cli_pen_name(pen, "forgot", "forgot64", roll);
    sl_json_bool(pen, "dry_run", job->dry_run);
    sl_json_u64(pen, "dropped", dropped);
    return SL_OK;
}

/* ---- the cards ---- */

struct fate { /* of one card */
    bool safe, kept;
    bool uncleared; /* though that was wanted */
    unsigned said_disks;
    struct sl_unplugged unplugged;
};

struct queue {
    struct sl_cli *cli;
    struct sl_queued *cards; /* in the order they are offloaded */
    struct fate *fates;
    struct sl_cli_found *found; /* where nobody named them; or NULL */
    size_t count, told;
    struct sl_unplugged unplugged; /* belongs to the newest verdict */
};

/* Of a long path its end tells most. */
static void add(struct sl_verdict_line *to, const struct queue *q, size_t i, bool with_place)
{
    const struct sl_queued *card = &q->cards[i];
    const char *last = strrchr(card->card, '/'), *place = card->card;
    char name[NAMED_BYTES];

    if (strlen(place) > PLACE_LONG && last != NULL && last[1] != '\0')
        place = last + 1;
    (void)snprintf(name, sizeof name, _("%s (card '%s')"), card->roll, place);
    (q->fates[i].kept ? sl_verdict_line_keep
                      : sl_verdict_line_add)(to, with_place ? name : card->roll, q->fates[i].safe);
    sl_verdict_line_conditions(to, q->fates[i].said_disks, &q->fates[i].unplugged);
    if (q->fates[i].uncleared)
        sl_verdict_line_not_cleared(to, card->roll);
}

/* Whoever was not told of yet is not safe. Beside a card that is none of these a name alone does
 * not say which one to take. */
static void order(const struct queue *q)
{
    bool with_place = q->found != NULL && sl_cli_others_are_in(q->cli, q->found);
    struct sl_verdict_line all = { 0 };

    for (size_t i = 0; i < q->count; i++)
        add(&all, q, i, with_place);
    sl_cli_order(&q->cli->out, &all);
}

/* Several cards: each gets its order as soon as it is there, and once more at the end. */
static void print_card(const struct queue *q, size_t i)
{
    struct sl_verdict_line one = { 0 };

    add(&one, q, i, true);
    sl_cli_print(&q->cli->out, "%s\n", sl_verdict_line_text(&one, true).text);
}

/* What there is to say of one card. Of a single one, main says what went wrong. */
static sl_rc tell(void *who, const struct sl_queued *card, const struct sl_verdict *v,
                  const struct sl_err *outcome, struct sl_err *err)
{
    struct queue *q = who;
    struct sl_cli_out *o = &q->cli->out;
    struct sl_json_pen *pen = sl_cli_pen(o, "offload");
    bool over = v->sentence[0] != '\0'; /* also where somebody stopped it then */

    (void)err; /* a reader who left is no reason to leave a card behind */
    sl_cli_bar_off(o);
    q->fates[q->told++] =
        (struct fate){ v->safe && outcome->rc == SL_OK, v->kept,
                       v->cleared.end == SL_CLEARED_REFUSED, v->said_disks, q->unplugged };
    order(q);
    if (q->count > 1)
        print_card(q, q->told - 1);
    if (over)
        print(o, v);
    sl_cli_clear_print_result(o, &v->cleared);
    if (q->count > 1)
        sl_cli_offload_json_card(pen, card, v, &q->unplugged, outcome);
    else
        sl_cli_offload_json_result(pen, v, &q->unplugged, outcome);
    if (q->count > 1 && !over)
        sl_cli_say_error(o, outcome);
    (void)sl_cli_flush(o, NULL); /* whoever waits for this card need not wait for the next */
    return SL_OK;
}

/* Which to format, and which not: no line says both. What is safe is forgotten here, and a machine
 * that may only write would send all of it again. */
static void sum_up(const struct queue *q)
{
    size_t safe = 0;

    sl_cli_print(&q->cli->out, "%s", _("\nall cards:\n"));
    for (size_t i = 0; i < q->told; i++) {
        print_card(q, i);
        safe += q->fates[i].safe ? 1 : 0;
    }
    if (safe > 0 && safe < q->told)
        sl_cli_sentence(
            &q->cli->out, "%s",
            _("offload only the unsafe cards again: a safe card might be sent a second time\n"));
    sl_cli_print(&q->cli->out, "\n"); /* the last line stands alone */
}

/* Enter was pressed at the name of a card that has another one here already: that is meant. Of a
 * typed name the offload itself asks whether it is right. */
static sl_rc go_on_as(void *who, size_t which, const char *roll, struct sl_err *err)
{
    struct queue *q = who;
    struct sl_cli_found_card *card = &q->found->cards[which];

    if (!card->proposed)
        return SL_OK;
    for (size_t i = 0; i < q->count; i++)
        if (i != which && strcmp(q->cards[i].roll, roll) == 0)
            return sl_fail(err, SL_E_USAGE,
                           _("the cards '%s' and '%s' are both roll '%s' on this machine\n"
                             "  unplug one of them, and offload them one at a time"),
                           sl_cli_show(q->cards[i].card).text, sl_cli_show(card->folder).text,
                           roll);
    (void)snprintf(card->roll, sizeof card->roll, "%s", roll); /* the queue has it from there */
    sl_cli_explain(
        &q->cli->out,
        _("card '%s' was started here as roll '%s', which is not safe yet: resuming that roll\n"),
        sl_cli_show(card->folder).text, roll);
    order(q);
    return SL_OK;
}

/* Whoever sits there hears once a run how the film is seen again. A kit cannot read; a home that is
 * plugged in is found. */
static void tell_way_back(const struct queue *q, const struct sl_offload *job)
{
    struct sl_cli *c = q->cli;
    char command[SL_CLI_COMMAND_BYTES];
    size_t first = 0;

    while (first < q->told && !q->fates[first].safe)
        first++;
    if (first == q->told || c->out.quiet || !sl_cli_can_ask(&c->out))
        return;
    const struct sl_typed roll = sl_typed(q->cards[first].roll);
    if (job->at.kit == NULL)
        sl_cli_command(c, "restore ", roll.text, command);
    else
        (void)snprintf(command, sizeof command, "safelight restore %s", roll.text);
    sl_cli_explain(
        &c->out,
        job->at.kit == NULL
            ? _("to restore it: %s DIR\n")
            : _("to restore it, plug in a USB stick with the film's key folder: %s DIR\n"),
        command);
}

/* All cards are safe, and one that was to be cleared as well was not: whoever carries it away must
 * not take this for a good end. */
static sl_rc want_cleared(const struct queue *q, struct sl_err *err)
{
    for (size_t i = 0; i < q->told; i++)
        if (q->fates[i].uncleared) {
            q->cli->out.stands = true;
            return sl_fail_kind(err,
                                sl_fail(err, SL_E_REFUSED,
                                        _("footage can still be recovered from the card of roll "
                                          "'%s': it was not overwritten"),
                                        q->cards[i].roll),
                                "not-cleared");
        }
    return SL_OK;
}

static sl_rc run_queue(struct queue *q, const struct sl_offload *job, struct sl_err *err)
{
    struct sl_json_pen *pen = sl_cli_pen(&q->cli->out, "offload");

    order(q);
    if (q->count > 1)
        sl_json_array(pen, "cards");
    sl_rc rc = sl_offload_queue(q->cli->sl, job, q->cards, q->count, tell, q, err);
    sl_cli_bar_off(&q->cli->out);
    if (q->count > 1)
        sl_json_end(pen);
    if (!job->dry_run)
        tell_way_back(q, job);
    if (q->count > 1 && q->told > 0 && !job->dry_run)
        sum_up(q);
    return rc == SL_OK ? want_cleared(q, err) : rc;
}

struct words { /* besides the job */
    const char *const *cards, *const *rolls;
    size_t card_count, roll_count;
    const char *forgets;
    struct sl_cli_found *found;
};

static sl_rc offload(struct sl_cli *c, const struct sl_offload *job, const struct words *w,
                     struct sl_err *err)
{
    struct queue q = { .cli = c, .count = w->card_count, .found = w->found };
    struct sl_offload asked = *job;

    if (c->out.os->proves_nothing && sl_cli_can_ask(&c->out) && !job->dry_run && !job->clear &&
        !job->proxies) { /* SAFE-26 */
        if (q.count > 1)
            return sl_fail(
                err, SL_E_USAGE,
                _("on Windows, offload one card at a time: each must be unplugged and read again"));
        asked.unplug = sl_cli_unplug_ask;
    }
    asked.unplugged = &q.unplugged;
    q.cards = calloc(q.count + 1, sizeof *q.cards);
    q.fates = calloc(q.count + 1, sizeof *q.fates);
    sl_rc rc = q.cards != NULL && q.fates != NULL ? SL_OK : sl_fail_memory(err);
    for (size_t i = 0; i < q.count && rc == SL_OK; i++)
        q.cards[i] = (struct sl_queued){ w->cards[i], w->rolls[i] };
    if (rc == SL_OK)
        rc = run_queue(&q, &asked, err);
    free(q.cards);
    free(q.fates);
    return rc;
}

static sl_rc fits_cards(const struct sl_offload *job, const struct words *w, struct sl_err *err)
{
    if (w->card_count > 1 && job->leave_out_count > 0)
        return sl_fail(err, SL_E_USAGE, _("--leave-out works with only one card: name that card"));
    if (w->card_count > 1 && job->deleted_count > 0)
        return sl_fail(err, SL_E_USAGE, _("--deleted works with only one card: name that card"));
    return SL_OK;
}

static sl_rc check_words(const struct sl_offload *job, const struct words *w, struct sl_err *err)
{
    if (job->locker == NULL || w->roll_count == 0)
        return sl_fail(err, SL_E_USAGE, _("offload needs --to LOCKER and --roll NAME"));
    if (w->roll_count != w->card_count)
        return sl_fail(err, SL_E_USAGE,
                       _("the number of cards (%zu) and of roll names (%zu) differ\n"
                         "  give --roll once for each card, in the same order as the cards"),
                       w->card_count, w->roll_count);
    return fits_cards(job, w, err);
}

static sl_rc read_hash(const char *word, struct sl_mhl_wish *ret, struct sl_err *err)
{
    ret->c4 = strcmp(word, "c4") == 0;
    return ret->c4 || strcmp(word, "xxh128") == 0
               ? SL_OK
               : sl_fail(err, SL_E_USAGE,
                         _("--mhl-hash, the extra checksum type for manifests, must be c4 (xxh128 "
                           "is always included)"));
}

static sl_rc read_words(struct sl_cli *c, struct sl_offload *job, struct words *w,
                        struct sl_err *err)
{
    const char *hash = NULL;
    bool unplug = false;
    const struct sl_cli_option own[] = {
        { "to", .word = &job->locker },
        { "roll", .list = &w->rolls, .count = &w->roll_count },
        { "without", .list = &job->without, .count = &job->without_count },
        { "leave-out", .list = &job->leave_out, .count = &job->leave_out_count },
        { "deleted", .list = &job->deleted, .count = &job->deleted_count },
        { "kit", .word = &c->at.kit },
        { "forget", .word = &w->forgets },
        { "dry-run", .yes = &job->dry_run },
        { "send-all", .yes = &job->send_all },
        { "clear", .yes = &job->clear },
        { "proxies", .yes = &job->proxies },
        { "unplug", .yes = &unplug },
        { "mhl-hash", .word = &hash },
        { "mhl-author", .word = &job->mhl.author },
        { "mhl-location", .word = &job->mhl.location },
        { "mhl-hostname", .word = &job->mhl.hostname },
        { "mhl-comment", .word = &job->mhl.comment },
        { "report", .word = &job->report.dir },
        { "report-pictures", .yes = &job->report.pictures },
        { "report-all-clips", .yes = &job->report.all_clips },
        { "report-host", .word = &job->report.host },
        { "report-from", .word = &job->report.from },
        { 0 },
    };

    c->takes_kit = true;
    SL_TRY(sl_cli_read(c, own, err));
    SL_TRY(sl_cli_check_offload_supported(job, err));
    if (hash != NULL)
        SL_TRY(read_hash(hash, &job->mhl, err));
    job->unplug = unplug ? sl_cli_unplug_ask : NULL;
    job->unplug_who = c;
    job->at = c->at;
    job->person = c->person;
    return SL_OK;
}

/* Nobody named a card, and somebody sits there: all that are plugged in are proposed. */
static sl_rc offload_found(struct sl_cli *c, const struct sl_offload *how, const struct words *said,
                           struct sl_err *err)
{
    SL_AUTO_CLEAR(cli_found) found = { 0 };
    struct sl_offload job = *how;
    const char *cards[SL_CLI_CARDS_MAX], *rolls[SL_CLI_CARDS_MAX];

    SL_TRY(sl_cli_find_cards(c, said->roll_count > 0 ? said->rolls[0] : NULL, &found, err));
    for (unsigned i = 0; i < found.count; i++) {
        cards[i] = found.cards[i].folder;
        rolls[i] = found.cards[i].roll;
    }
    if (found.kit[0] != '\0')
        job.at.kit = found.kit;
    job.begun = go_on_as;
    const struct words w = { .cards = cards,
                             .rolls = rolls,
                             .card_count = found.count,
                             .roll_count = found.count,
                             .found = &found };
    SL_TRY(fits_cards(&job, &w, err));
    return offload(c, &job, &w, err);
}

/* No clip is left on it, and so there is nothing to offload. */
static sl_rc clear_rest(struct sl_cli *c, const char *card, struct sl_err *err)
{
    struct sl_verdict_line order = { 0 }, ended = { 0 };
    struct sl_cleared cleared;

    sl_verdict_line_add(&order, card, false);
    sl_cli_order(&c->out, &order);
    sl_rc rc = sl_clear_rest(c->sl, card, sl_cli_clear_ask, c, &cleared, err);
    sl_cli_bar_off(&c->out);
    struct sl_json_pen *pen = sl_cli_pen(&c->out, "offload");
    sl_cli_pen_name(pen, "card", "card64", card);
    sl_cli_offload_json_cleared(pen, &cleared);
    SL_TRY(rc);
    sl_cli_clear_print_result(&c->out, &cleared);
    sl_verdict_line_add(&ended, card, true);
    sl_cli_order(&c->out, &ended);
    return SL_OK;
}

sl_rc sl_cli_offload(struct sl_cli *c, struct sl_err *err)
{
    struct sl_offload job = { .remember = true, .clear_who = c };
    struct words w = { 0 };

    sl_cli_order(&c->out, &(struct sl_verdict_line){ 0 });
    SL_TRY(read_words(c, &job, &w, err));
    if (w.forgets != NULL) {
        SL_TRY(sl_cli_fits(w.roll_count > 0, false, "--roll", "--forget", err));
        return forget(c, &job, w.forgets, err);
    }
    SL_TRY(sl_cli_fits(job.clear, !job.proxies, "--clear", "--proxies", err));
    SL_TRY(sl_cli_fits(job.clear, job.unplug == NULL, "--clear", "--unplug", err));
    if (job.clear || (sl_cli_can_ask(&c->out) && !job.proxies)) /* they are made from the card */
        job.clear_ask = sl_cli_clear_ask;
    if (optind == c->argc && w.roll_count < 2 && sl_cli_can_ask(&c->out))
        return offload_found(c, &job, &w, err);
    SL_TRY(sl_cli_all_words(c, "CARD", &w.cards, &w.card_count, err));
    if (job.clear && w.card_count == 1 && job.locker == NULL && w.roll_count == 0)
        return clear_rest(c, w.cards[0], err);
    SL_TRY(check_words(&job, &w, err));
    return offload(c, &job, &w, err);
}
