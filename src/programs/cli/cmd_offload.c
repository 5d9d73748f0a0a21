/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight offload: backs up cards to the production's keepers, and prints the verdict on whether
 * each is safe to format.
 */
#include <safelight/plugged.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "cli/clear_prompt.h"
#include "cli/cmd.h"
#include "cli/find_card.h"
#include "cli/offload_json.h"
#include "cli/offload_shrink.h"
#include "cli/offload_support.h"
#include "cli/question.h"
#include "cli/rotation_output.h"
#include "cli/unplug_prompt.h"

#define SHOWN_PATH_MAX   60u
#define VERDICT_JSON_MAX (1u << 20)
#define CARD_LABEL_BYTES (SL_ALIAS_MAX + SL_PATH_MAX + 32u)

const char *sl_cmd_offload_help(void)
{
    return _("back up a card, and say whether it is safe to format\n"
             "\n"
             "Plug in the card and the disks, and type `safelight offload`. Format the card\n"
             "only if the last line says \"safe to format\". After an interruption, run the same\n"
             "command again. You can also name the card (with a kit, add --kit FILE):\n"
             "\n"
             "example: safelight offload /media/card --to camera --roll A001\n"
             "\n"
             "usage: safelight offload\n"
             "       safelight offload CARD... --to LOCKER --roll NAME... [--proxies]\n"
             "                         [--kit FILE] [--without KEEPER]... [--dry-run]\n"
             "                         [--leave-out PATH]... [--deleted PATH]... [--clear]\n"
             "       safelight offload CARD --clear\n"
             "       safelight offload --forget ROLL [--kit FILE] [--dry-run]\n"
             "\n"
             "Reads the folder CARD twice, encrypts it, spreads it over the keepers and\n"
             "verifies their copies. Exit 0: every card is safe to format (except after\n"
             "--dry-run or --forget); 7: not yet, and the output says what is missing.\n"
             "\n"
             "      --to LOCKER       the locker to store the roll in\n"
             "      --roll NAME       the name of the roll (A001); once for each card\n"
             "      --kit FILE        write with this kit (see safelight-kit)\n"
             "      --forget ROLL     discard an unfinished roll; needs no card\n"
             "      --without KEEPER  skip this keeper in this run (may be repeated)\n"
             "      --connected-only  spool nothing for disks that are elsewhere; 'send'\n"
             "                        updates them when they return\n"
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
             "                        that have none, as the roll NAME-proxies.\n"
             "      --shrink          after the verdict, make a small proxy of every clip and\n"
             "                        sound file, to send abroad. The card must stay in\n"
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
}

static void print_offload_result(struct sl_cli_out *o, const struct sl_verdict *v)
{
    sl_cli_print_wrapped(o, _("  files %llu, folders %llu, %s in %s\n"),
                         (unsigned long long)v->files, (unsigned long long)v->folders,
                         sl_amount_format_bytes(v->bytes).text,
                         sl_cli_format_duration(v->elapsed_ms / 1000).text);
    if (v->resumed_bytes > 0)
        sl_cli_print_wrapped(o, _("  of this, %s was encrypted by an earlier run\n"),
                             sl_amount_format_bytes(v->resumed_bytes).text);
    if (v->referred_files > 0)
        sl_cli_print_wrapped(
            o, _("  already in earlier rolls, so not sent again: files %llu, %s\n"),
            (unsigned long long)v->referred_files, sl_amount_format_bytes(v->referred_bytes).text);
    if (v->number[0] != '\0')
        sl_cli_print_wrapped(o, _("  roll number, for checking from another machine: %s\n"),
                             v->number);
    sl_cli_print_verdict_details(o, v);
}

/* Implements --forget, which cannot be combined with the options of a real offload. */
static sl_rc forget_unfinished_roll(struct sl_cli *c, const struct sl_offload *job,
                                    const char *roll, struct sl_err *err)
{
    struct sl_verdict_line verdict_line = { 0 };
    unsigned dropped = 0;

    SL_TRY(sl_cli_get_args(c, 0, 0, "", NULL, err));
    SL_TRY(sl_cli_check_option_allowed(job->locker != NULL, false, "--to", "--forget", err));
    SL_TRY(
        sl_cli_check_option_allowed(job->without_count > 0, false, "--without", "--forget", err));
    SL_TRY(sl_cli_check_option_allowed(job->leave_out_count > 0, false, "--leave-out", "--forget",
                                       err));
    SL_TRY(
        sl_cli_check_option_allowed(job->deleted_count > 0, false, "--deleted", "--forget", err));
    SL_TRY(sl_cli_check_option_allowed(job->clear, false, "--clear", "--forget", err));
    SL_TRY(sl_cli_check_option_allowed(job->proxies, false, "--proxies", "--forget", err));
    SL_TRY(sl_cli_check_option_allowed(job->shrink, false, "--shrink", "--forget", err));
    SL_TRY(sl_cli_check_option_allowed(job->unplug != NULL, false, "--unplug", "--forget", err));
    SL_TRY(sl_offload_forget(c->sl, &c->at, roll, job->dry_run, &dropped, err));
    /* The roll will never be finished, so the verdict on its card is "do not format". */
    sl_verdict_line_add_card(&verdict_line, roll, false);
    sl_cli_set_verdict_line(&c->out, &verdict_line);
    sl_cli_print(&c->out,
                 job->dry_run ? _("the unfinished roll '%s' would be discarded on this machine "
                                  "(interrupted offloads: %u)\n")
                              : _("the unfinished roll '%s' was discarded on this machine "
                                  "(interrupted offloads: %u)\n"),
                 sl_cli_escape(roll).text, dropped);
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "offload");
    sl_cli_json_name(writer, "forgot", "forgot64", roll);
    sl_json_put_bool(writer, "dry_run", job->dry_run);
    sl_json_put_u64(writer, "dropped", dropped);
    return SL_OK;
}

/* ---- offloading a queue of cards ---- */

struct card_result {
    bool safe, kept;
    bool clear_refused; /* The user asked to overwrite the card, but it was not overwritten. */
    unsigned labelled_disks;
    struct sl_unplugged unplugged;
    /* The JSON is written at the end, because a verdict can be withdrawn. */
    struct sl_verdict verdict;
    struct sl_slow_devices slow;
    struct sl_err outcome;
};

struct card_queue {
    struct sl_cli *cli;
    struct sl_queued *cards; /* The cards, in the order in which they are offloaded. */
    struct card_result *results;
    struct sl_shrink *shrunk; /* one for each card */
    /* The cards that were found plugged in, or NULL if the command line names the cards. */
    struct sl_cli_found_cards *detected;
    size_t count, reported;
    /* What the user unplugged during the most recent card's offload. */
    struct sl_unplugged unplugged;
    struct sl_slow_devices slow; /* of the card that is being reported */
    struct sl_rotation rotation; /* after the most recent card */
};

/* A long path is shortened to its last component, which best identifies the card. */
static void add_card_to_verdict_line(struct sl_verdict_line *line, const struct card_queue *q,
                                     size_t i, bool with_path)
{
    const struct sl_queued *card = &q->cards[i];
    const char *last_slash = strrchr(card->card, '/'), *path = card->card;
    char name[CARD_LABEL_BYTES];

    if (strlen(path) > SHOWN_PATH_MAX && last_slash != NULL && last_slash[1] != '\0')
        path = last_slash + 1;
    (void)snprintf(name, sizeof name, _("%s (card '%s')"), card->roll, path);
    (q->results[i].kept ? sl_verdict_line_add_folder : sl_verdict_line_add_card)(
        line, with_path ? name : card->roll, q->results[i].safe);
    sl_verdict_line_add_conditions(line, q->results[i].labelled_disks, &q->results[i].unplugged);
    if (q->results[i].clear_refused)
        sl_verdict_line_add_uncleared_card(line, card->roll);
}

/* Sets the last line of output. A card that is not finished yet counts as unsafe. If other cards
 * are plugged in too, the line includes paths, because a roll's name does not show which card to
 * take out. */
static void update_verdict_line(const struct card_queue *q)
{
    bool with_path =
        q->detected != NULL && sl_cli_other_cards_may_be_connected(q->cli, q->detected);
    struct sl_verdict_line line = { 0 };

    for (size_t i = 0; i < q->count; i++)
        add_card_to_verdict_line(&line, q, i, with_path);
    sl_cli_set_verdict_line(&q->cli->out, &line);
}

/* With several cards, each card's verdict is printed as soon as it is known, and again at the
 * end. */
static void print_card_verdict(const struct card_queue *q, size_t i)
{
    struct sl_verdict_line line = { 0 };

    add_card_to_verdict_line(&line, q, i, true);
    sl_cli_print(&q->cli->out, "%s\n", sl_verdict_line_build_text(&line, true).text);
}

/* SAFE-34: the earlier cards of the queue relied on the same disks. */
static void withdraw_verdicts_if_counterfeit(struct card_queue *q, const char *reason)
{
    if (strcmp(reason, "counterfeit") != 0)
        return;
    for (size_t i = 0; i < q->reported; i++) {
        struct card_result *result = &q->results[i];
        if (!result->safe)
            continue;
        *result = (struct card_result){ .kept = result->kept,
                                        .verdict.cleared = result->verdict.cleared };
        (void)sl_fail_as(&result->outcome, SL_E_UNSAFE, SL_CODE(reason),
                         _("roll %s is no longer safe: a counterfeit disk may have overwritten it"),
                         q->cards[i].roll);
        sl_cli_report_error(&q->cli->out, &result->outcome);
    }
    update_verdict_line(q);
}

/* A screen shows the verdict while the proxies are made, long before the final JSON. */
static void print_early_verdict_json(const struct card_queue *q, size_t i)
{
    SL_AUTO_CLEAR(buf) line = sl_buf_upto(VERDICT_JSON_MAX);
    const struct card_result *r = &q->results[i];
    struct sl_err err = { 0 };
    struct sl_json_writer writer = sl_json_writer_new(&line, &err);

    sl_json_begin_object(&writer, NULL);
    sl_json_begin_object(&writer, "verdict");
    sl_cli_offload_json_card(&writer, &q->cards[i], &r->verdict, &r->unplugged, &r->slow,
                             &r->outcome);
    sl_cli_offload_shrink_json(&writer, &q->shrunk[i]);
    sl_cli_json_rotation(&writer, &q->rotation);
    sl_json_end(&writer);
    sl_json_put_bool(&writer, "card_in_use", true);
    sl_json_end(&writer);
    if (sl_json_finish(&writer) == SL_OK)
        sl_cli_write_stderr(&q->cli->out, (const char *)line.at, line.len);
}

static void announce_card_in_use(const struct card_queue *q, size_t i)
{
    struct sl_cli_out *o = &q->cli->out;

    if (o->json || o->progress == SL_CLI_PROGRESS_JSON)
        print_early_verdict_json(q, i);
    if (q->count == 1)
        print_card_verdict(q, i);
    sl_cli_print_wrapped(o, "%s",
                         _("the card is still in use for its small proxy clips: leave it and the "
                           "disks plugged in, or press Ctrl-C once to stop\n"));
}

/* Records and prints the result of one card. If the queue has only one card, main() prints its
 * error. */
static sl_rc on_card_done(void *ctx, const struct sl_queued *, const struct sl_verdict *v,
                          const struct sl_err *outcome, struct sl_err *err)
{
    struct card_queue *q = ctx;
    struct sl_cli_out *o = &q->cli->out;
    /* A verdict can exist even if the user interrupted the command afterwards. */
    bool has_verdict = v->sentence[0] != '\0';

    /* Output errors are ignored: a closed pipe must not stop the backup of the remaining cards. */
    (void)err;
    sl_cli_erase_progress(o);
    q->results[q->reported++] = (struct card_result){ v->safe && outcome->rc == SL_OK,
                                                      v->kept,
                                                      v->cleared.end == SL_CLEARED_REFUSED,
                                                      v->said_disks,
                                                      q->unplugged,
                                                      *v,
                                                      q->slow,
                                                      *outcome };
    update_verdict_line(q);
    if (q->count > 1)
        print_card_verdict(q, q->reported - 1);
    if (has_verdict)
        print_offload_result(o, v);
    sl_cli_print_rotation(q->cli, &q->rotation);
    sl_cli_print_card_overwrite_result(o, &v->cleared);
    for (unsigned i = 0; i < v->reason_count; i++)
        withdraw_verdicts_if_counterfeit(q, v->reason_kinds[i]);
    if (q->count > 1 && !has_verdict)
        sl_cli_report_error(o, outcome);
    if (q->shrunk[q->reported - 1].card_in_use)
        announce_card_in_use(q, q->reported - 1);
    /* Flush now, so that the user sees this card's verdict without waiting for the next card. */
    (void)sl_cli_flush(o, NULL);
    return SL_OK;
}

/* Prints one line for each card, so that no line mixes safe and unsafe cards. It advises against
 * offloading a safe card again: this machine keeps no record of a safe roll, so a write-only
 * machine would send all of it again. */
static void print_all_card_verdicts(const struct card_queue *q)
{
    size_t safe_count = 0;

    sl_cli_print(&q->cli->out, "%s", _("\nall cards:\n"));
    for (size_t i = 0; i < q->reported; i++) {
        print_card_verdict(q, i);
        safe_count += q->results[i].safe ? 1 : 0;
    }
    if (safe_count > 0 && safe_count < q->reported)
        sl_cli_print_wrapped(
            &q->cli->out, "%s",
            _("offload only the unsafe cards again: a safe card might be sent a second time\n"));
    /* An empty line separates this list from the final verdict. */
    sl_cli_print(&q->cli->out, "\n");
}

/* Called when this machine already has an unfinished roll of the card under another name. If the
 * user only pressed Enter at the suggested name, that roll is resumed. If the user typed a name,
 * the offload itself asks whether it is right. */
static sl_rc adopt_resumed_roll_name(void *ctx, size_t card_index, const char *roll,
                                     struct sl_err *err)
{
    struct card_queue *q = ctx;
    struct sl_cli_found_card *card = &q->detected->cards[card_index];

    if (!card->default_name_used)
        return SL_OK;
    for (size_t i = 0; i < q->count; i++)
        if (i != card_index && strcmp(q->cards[i].roll, roll) == 0)
            return sl_fail_as(err, SL_E_USAGE, SL_TAG("roll-name-used", .roll = roll),
                              _("the cards '%s' and '%s' are both roll '%s' on this machine\n"
                                "  unplug one of them, and offload them one at a time"),
                              sl_cli_escape(q->cards[i].card).text,
                              sl_cli_escape(card->folder).text, roll);
    /* The queue points to this buffer, so it gets the new name too. */
    (void)snprintf(card->roll, sizeof card->roll, "%s", roll);
    sl_cli_print_wrapped_stderr(
        &q->cli->out,
        _("card '%s' was started here as roll '%s', which is not safe yet: resuming that roll\n"),
        sl_cli_escape(card->folder).text, roll);
    update_verdict_line(q);
    return SL_OK;
}

/* Shows a user at a terminal, once in each run, the command that restores the first safe roll. A
 * kit cannot read, so with a kit the command names no key folder: `restore` finds one on a USB
 * stick. */
static void print_restore_hint(const struct card_queue *q, const struct sl_offload *job)
{
    struct sl_cli *c = q->cli;
    char command[SL_CLI_COMMAND_BYTES];
    size_t first_safe = 0;

    while (first_safe < q->reported && !q->results[first_safe].safe)
        first_safe++;
    if (first_safe == q->reported || c->out.quiet || !sl_cli_can_ask(&c->out))
        return;
    const struct sl_shell_quoted roll = sl_shell_quoted(q->cards[first_safe].roll);
    if (job->at.kit == NULL)
        sl_cli_format_suggested_command(c, "restore ", roll.text, command);
    else
        (void)snprintf(command, sizeof command, "safelight restore %s", roll.text);
    sl_cli_print_wrapped_stderr(
        &c->out,
        job->at.kit == NULL
            ? _("to restore it: %s DIR\n")
            : _("to restore it, plug in a USB stick with the film's key folder: %s DIR\n"),
        command);
}

/* Fails if a card should have been overwritten but was not, even though all cards are safe. The
 * person who carries that card must know that its footage can still be recovered. */
static sl_rc fail_if_card_not_overwritten(const struct card_queue *q, struct sl_err *err)
{
    for (size_t i = 0; i < q->reported; i++)
        if (q->results[i].clear_refused) {
            q->cli->out.verdict_remains_valid = true;
            return sl_fail_as(err, SL_E_REFUSED, SL_TAG("card-half-cleared", .code = "not-cleared"),
                              _("footage can still be recovered from the card of roll "
                                "'%s': it was not overwritten"),
                              q->cards[i].roll);
        }
    return SL_OK;
}

static void write_results_as_json(const struct card_queue *q, struct sl_json_writer *writer)
{
    if (q->count > 1)
        sl_json_begin_array(writer, "cards");
    for (size_t i = 0; i < q->reported; i++) {
        const struct card_result *r = &q->results[i];
        if (q->count > 1) {
            sl_json_begin_object(writer, NULL);
            sl_cli_offload_json_card(writer, &q->cards[i], &r->verdict, &r->unplugged, &r->slow,
                                     &r->outcome);
            sl_cli_offload_shrink_json(writer, &q->shrunk[i]);
            sl_json_end(writer);
        } else {
            sl_cli_offload_json_result(writer, &r->verdict, &r->unplugged, &r->slow, &r->outcome);
            sl_cli_offload_shrink_json(writer, &q->shrunk[i]);
        }
    }
    if (q->count > 1)
        sl_json_end(writer);
}

static sl_rc run_offload_queue(struct card_queue *q, const struct sl_offload *job,
                               struct sl_err *err)
{
    struct sl_json_writer *writer = sl_cli_json_begin(&q->cli->out, "offload");

    update_verdict_line(q);
    sl_rc rc = sl_offload_queue(q->cli->sl, job, q->cards, q->count, on_card_done, q, err);
    sl_cli_erase_progress(&q->cli->out);
    if (rc != SL_OK)
        withdraw_verdicts_if_counterfeit(q, err->kind);
    for (size_t i = 0; i < q->reported; i++)
        sl_cli_offload_shrink_print(&q->cli->out, q->cards[i].roll, &q->shrunk[i]);
    write_results_as_json(q, writer);
    sl_cli_json_rotation(writer, &q->rotation);
    if (!job->dry_run)
        print_restore_hint(q, job);
    if (q->count > 1 && q->reported > 0 && !job->dry_run)
        print_all_card_verdicts(q);
    return rc == SL_OK ? fail_if_card_not_overwritten(q, err) : rc;
}

/* The arguments that are not part of struct sl_offload. */
struct offload_args {
    const char *const *cards, *const *rolls;
    size_t card_count, roll_count;
    const char *roll_to_forget;
    struct sl_cli_found_cards *detected;
};

/* A warning alone would come too late, because hidden files are copied first. A guided offload
 * has its own question before it starts. */
static sl_rc confirm_storing_trash(struct sl_cli *c, const struct sl_offload *job,
                                   const struct offload_args *args, struct sl_err *err)
{
    if (job->dry_run || job->unplug != NULL || !sl_cli_can_ask(&c->out))
        return SL_OK;
    for (size_t i = 0; i < args->card_count; i++) {
        char question[SL_REASON_TEXT];
        uint64_t trashed = 0;
        /* If a card cannot be listed, its own offload reports why, and the others still run. */
        if (sl_offload_preview(c->sl, job, args->cards[i], &trashed, NULL) != SL_OK || trashed == 0)
            continue;
        (void)snprintf(question, sizeof question,
                       _("store the deleted files in roll %s too? Type yes or no"),
                       sl_cli_escape(args->rolls[i]).text);
        SL_TRY(sl_cli_require_short_yes(c, question, err));
    }
    return SL_OK;
}

static sl_rc offload_cards(struct sl_cli *c, const struct sl_offload *job,
                           const struct offload_args *args, struct sl_err *err)
{
    struct card_queue q = { .cli = c, .count = args->card_count, .detected = args->detected };
    struct sl_offload full_job = *job;

    /* On Windows a read may come from the cache, and so cannot verify a copy. An offload at a
     * terminal therefore guides the user through unplugging the card and the disks, and takes only
     * one card (SAFE-26). */
    if (c->out.os->cannot_bypass_cache && sl_cli_can_ask(&c->out) && !job->dry_run && !job->clear &&
        !job->proxies) {
        if (q.count > 1)
            return sl_fail(
                err, SL_E_USAGE,
                _("on Windows, offload one card at a time: each must be unplugged and read again"));
        full_job.unplug = sl_cli_unplug_ask_step;
    }
    if (sl_cli_can_ask(&c->out))
        full_job.unplug_offer = sl_cli_unplug_ask_step;
    SL_TRY(confirm_storing_trash(c, &full_job, args, err));
    full_job.unplugged = &q.unplugged;
    full_job.slow = &q.slow;
    full_job.rotation = &q.rotation;
    q.cards = calloc(q.count + 1, sizeof *q.cards);
    q.results = calloc(q.count + 1, sizeof *q.results);
    full_job.shrunk = q.shrunk = calloc(q.count + 1, sizeof *q.shrunk);
    sl_rc rc =
        q.shrunk != NULL && q.cards != NULL && q.results != NULL ? SL_OK : sl_fail_memory(err);
    for (size_t i = 0; i < q.count && rc == SL_OK; i++)
        q.cards[i] = (struct sl_queued){ args->cards[i], args->rolls[i] };
    if (rc == SL_OK)
        rc = run_offload_queue(&q, &full_job, err);
    for (size_t i = 0; q.shrunk != NULL && i < q.count; i++)
        sl_shrink_clear(&q.shrunk[i]);
    free(q.shrunk);
    free(q.cards);
    free(q.results);
    return rc;
}

static sl_rc check_single_card_options(const struct sl_offload *job,
                                       const struct offload_args *args, struct sl_err *err)
{
    if (args->card_count > 1 && job->leave_out_count > 0)
        return sl_fail(err, SL_E_USAGE, _("--leave-out works with only one card: name that card"));
    if (args->card_count > 1 && job->deleted_count > 0)
        return sl_fail(err, SL_E_USAGE, _("--deleted works with only one card: name that card"));
    return SL_OK;
}

static sl_rc check_offload_args(const struct sl_offload *job, const struct offload_args *args,
                                struct sl_err *err)
{
    if (job->locker == NULL || args->roll_count == 0)
        return sl_fail(err, SL_E_USAGE, _("offload needs --to LOCKER and --roll NAME"));
    if (args->roll_count != args->card_count)
        return sl_fail(err, SL_E_USAGE,
                       _("the number of cards (%zu) and of roll names (%zu) differ\n"
                         "  give --roll once for each card, in the same order as the cards"),
                       args->card_count, args->roll_count);
    return check_single_card_options(job, args, err);
}

static sl_rc parse_mhl_hash_option(const char *value, struct sl_mhl_wish *ret, struct sl_err *err)
{
    ret->c4 = strcmp(value, "c4") == 0;
    return ret->c4 || strcmp(value, "xxh128") == 0
               ? SL_OK
               : sl_fail(err, SL_E_USAGE,
                         _("--mhl-hash, the extra checksum type for manifests, must be c4 (xxh128 "
                           "is always included)"));
}

static sl_rc parse_offload_options(struct sl_cli *c, struct sl_offload *job,
                                   struct offload_args *args, struct sl_err *err)
{
    const char *hash = NULL;
    bool unplug = false;
    const struct sl_cli_option options[] = {
        { "to", .text = &job->locker },
        { "roll", .list = &args->rolls, .count = &args->roll_count },
        { "without", .list = &job->without, .count = &job->without_count },
        { "leave-out", .list = &job->leave_out, .count = &job->leave_out_count },
        { "deleted", .list = &job->deleted, .count = &job->deleted_count },
        { "kit", .text = &c->at.kit },
        { "forget", .text = &args->roll_to_forget },
        { "dry-run", .flag = &job->dry_run },
        { "connected-only", .flag = &job->connected_only },
        { "send-all", .flag = &job->send_all },
        { "clear", .flag = &job->clear },
        { "proxies", .flag = &job->proxies },
        { "shrink", .flag = &job->shrink },
        { "unplug", .flag = &unplug },
        { "mhl-hash", .text = &hash },
        { "mhl-author", .text = &job->mhl.author },
        { "mhl-location", .text = &job->mhl.location },
        { "mhl-hostname", .text = &job->mhl.hostname },
        { "mhl-comment", .text = &job->mhl.comment },
        { "report", .text = &job->report.dir },
        { "report-pictures", .flag = &job->report.pictures },
        { "report-all-clips", .flag = &job->report.all_clips },
        { "report-host", .text = &job->report.host },
        { "report-from", .text = &job->report.from },
        { 0 },
    };

    c->accepts_kit = true;
    SL_TRY(sl_cli_parse_options(c, options, err));
    SL_TRY(sl_cli_offload_check_supported(job, err));
    if (hash != NULL)
        SL_TRY(parse_mhl_hash_option(hash, &job->mhl, err));
    job->unplug = unplug ? sl_cli_unplug_ask_step : NULL;
    job->unplug_who = c;
    job->at = c->at;
    job->person = c->user_dir;
    return SL_OK;
}

/* Offers to offload every card that is plugged in. This is for a user at a terminal who named no
 * card. */
static sl_rc offload_detected_cards(struct sl_cli *c, const struct sl_offload *base_job,
                                    const struct offload_args *given, struct sl_err *err)
{
    SL_AUTO_CLEAR(cli_found_cards) detected = { 0 };
    struct sl_offload job = *base_job;
    const char *cards[SL_CLI_CARDS_MAX], *rolls[SL_CLI_CARDS_MAX];

    SL_TRY(sl_cli_choose_cards(c, given->roll_count > 0 ? given->rolls[0] : NULL, &detected, err));
    for (unsigned i = 0; i < detected.count; i++) {
        cards[i] = detected.cards[i].folder;
        rolls[i] = detected.cards[i].roll;
    }
    if (detected.kit[0] != '\0')
        job.at.kit = detected.kit;
    job.connected_only = true;
    job.begun = adopt_resumed_roll_name;
    const struct offload_args args = { .cards = cards,
                                       .rolls = rolls,
                                       .card_count = detected.count,
                                       .roll_count = detected.count,
                                       .detected = &detected };
    SL_TRY(check_single_card_options(&job, &args, err));
    /* The commands that the advice suggests must name the kit that was found. */
    c->at.kit = job.at.kit;
    const sl_rc rc = offload_cards(c, &job, &args, err);
    c->at.kit = base_job->at.kit;
    return rc;
}

/* Finishes overwriting a card that has no clips left, and therefore nothing to offload. */
static sl_rc resume_overwriting_card(struct sl_cli *c, const char *card, struct sl_err *err)
{
    struct sl_verdict_line unsafe_line = { 0 }, safe_line = { 0 };
    struct sl_cleared cleared;

    sl_verdict_line_add_card(&unsafe_line, card, false);
    sl_cli_set_verdict_line(&c->out, &unsafe_line);
    sl_rc rc = sl_clear_rest(c->sl, card, sl_cli_confirm_card_overwrite, c, &cleared, err);
    sl_cli_erase_progress(&c->out);
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "offload");
    sl_cli_json_name(writer, "card", "card64", card);
    sl_cli_offload_json_card_overwrite(writer, &cleared);
    SL_TRY(rc);
    sl_cli_print_card_overwrite_result(&c->out, &cleared);
    sl_verdict_line_add_card(&safe_line, card, true);
    sl_cli_set_verdict_line(&c->out, &safe_line);
    return SL_OK;
}

sl_rc sl_cmd_offload(struct sl_cli *c, struct sl_err *err)
{
    struct sl_offload job = { .remember = true, .clear_who = c };
    struct offload_args args = { 0 };

    sl_cli_set_verdict_line(&c->out, &(struct sl_verdict_line){ 0 });
    SL_TRY(parse_offload_options(c, &job, &args, err));
    if (args.roll_to_forget != NULL) {
        SL_TRY(sl_cli_check_option_allowed(args.roll_count > 0, false, "--roll", "--forget", err));
        return forget_unfinished_roll(c, &job, args.roll_to_forget, err);
    }
    SL_TRY(sl_cli_check_option_allowed(job.clear, !job.proxies, "--clear", "--proxies", err));
    SL_TRY(sl_cli_check_option_allowed(job.clear, !job.shrink, "--clear", "--shrink", err));
    SL_TRY(sl_cli_check_option_allowed(job.clear, job.unplug == NULL, "--clear", "--unplug", err));
    /* Proxy clips are made from the card, so with --proxies there is no offer to overwrite it. */
    if (job.clear || (sl_cli_can_ask(&c->out) && !job.proxies))
        job.clear_ask = sl_cli_confirm_card_overwrite;
    if (optind == c->argc && args.roll_count < 2 && sl_cli_can_ask(&c->out))
        return offload_detected_cards(c, &job, &args, err);
    SL_TRY(sl_cli_get_one_or_more_args(c, "CARD", &args.cards, &args.card_count, err));
    /* sl_clear_rest() has no dry run, so --dry-run always needs --to and --roll. */
    if (job.clear && !job.dry_run && args.card_count == 1 && job.locker == NULL &&
        args.roll_count == 0)
        return resume_overwriting_card(c, args.cards[0], err);
    if (job.shrink && job.dry_run && args.card_count == 1 && job.locker == NULL &&
        args.roll_count == 0)
        return sl_cli_offload_shrink_preview(c, &job, args.cards[0], err);
    SL_TRY(check_offload_args(&job, &args, err));
    return offload_cards(c, &job, &args, err);
}
