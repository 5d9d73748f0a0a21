/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Prints each card's result as soon as it is known, keeps the last line of output up to date, and
 * writes the final JSON.
 */
#include "cli/offload_queue.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "cli/clear_prompt.h"
#include "cli/cmd.h"
#include "cli/offload_json.h"
#include "cli/offload_shrink.h"
#include "cli/question.h"
#include "cli/rotation_output.h"
#include "cli/update_output.h"

#define SHOWN_PATH_MAX   60u
#define VERDICT_JSON_MAX (1u << 20)
#define CARD_LABEL_BYTES (SL_ALIAS_MAX + SL_PATH_MAX + 32u)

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

struct added_card {
    char path[SL_PATH_MAX + 1], roll[SL_ALIAS_MAX + 1];
};

struct card_queue {
    struct sl_cli *cli;
    struct sl_queued *cards;  /* The cards, in the order in which they are offloaded. */
    struct added_card *added; /* holds the names of the cards that a guided offload adds */
    struct card_result *results;
    struct sl_shrink *shrunk; /* one for each card */
    /* The cards that were found plugged in, or NULL if the command line names the cards. */
    struct sl_cli_found_cards *detected;
    size_t count;
    size_t reported; /* no card from this index on has a result yet */
    bool is_evening; /* cards were added, and their verdicts may come in any order */
    /* What the user unplugged during the most recent card's offload. */
    struct sl_unplugged unplugged;
    struct sl_slow_devices slow; /* of the card that is being reported */
    struct sl_rotation rotation; /* after the most recent card, or after the update */
    bool updates_disks;
    struct sl_offload_update update;
};

/* Each verdict is then reported at once, but no disk may leave the set until the end. */
static bool continues_after_verdicts(const struct card_queue *q)
{
    return q->is_evening || q->updates_disks;
}

/* The last line already names what the user declared (P4), and the advice on the disks covers one
 * that is away. A remark of any other kind is always printed. */
static bool is_routine_remark(const struct card_queue *q, const struct sl_meaning *remark)
{
    const char *kind = remark->kinds[0];

    return strcmp(kind, "disks-declared") == 0 || strcmp(kind, "unplugging-claimed") == 0 ||
           strcmp(kind, "mhl-agreed") == 0 || strcmp(kind, "clips-not-needed") == 0 ||
           (strcmp(kind, "keeper-spooled") == 0 &&
            sl_cli_rotation_is_about_absent_disk(&q->rotation, remark));
}

static void print_reused_data(struct sl_cli_out *o, const struct sl_verdict *v)
{
    if (v->resumed_bytes > 0)
        sl_cli_print_wrapped(o, _("  of this, %s was encrypted by an earlier run\n"),
                             sl_amount_format_bytes(v->resumed_bytes).text);
    if (v->referred_files > 0)
        sl_cli_print_wrapped(
            o, _("  already in earlier rolls, so not sent again: files %llu, %s\n"),
            (unsigned long long)v->referred_files, sl_amount_format_bytes(v->referred_bytes).text);
}

static void print_good_result(const struct card_queue *q, const char *roll,
                              const struct sl_verdict *v)
{
    struct sl_cli_out *o = &q->cli->out;

    sl_cli_print_wrapped(o, _("%s: %s, verified at %u keepers (roll number %s)\n"),
                         sl_cli_escape(roll).text, sl_amount_format_bytes(v->bytes).text,
                         v->verified, v->number);
    print_reused_data(o, v);
    for (unsigned i = 0; i < v->remark_count; i++)
        if (!is_routine_remark(q, &v->remark_meanings[i]))
            sl_cli_print_wrapped(o, _("  note: %s\n"), v->remarks[i]);
}

static void print_offload_result(struct sl_cli_out *o, const struct sl_verdict *v)
{
    sl_cli_print_wrapped(o, _("  files %llu, folders %llu, %s in %s\n"),
                         (unsigned long long)v->files, (unsigned long long)v->folders,
                         sl_amount_format_bytes(v->bytes).text,
                         sl_cli_format_duration(v->elapsed_ms / 1000).text);
    print_reused_data(o, v);
    if (v->number[0] != '\0')
        sl_cli_print_wrapped(o, _("  roll number, for checking from another machine: %s\n"),
                             v->number);
    sl_cli_print_verdict_details(o, v);
}

static void print_disk_advice(const struct card_queue *q)
{
    sl_cli_print_rotation_headline(&q->cli->out, &q->rotation, "", "");
    sl_cli_print_rotation(q->cli, &q->rotation);
}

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
    bool with_path = !q->is_evening && q->detected != NULL &&
                     sl_cli_other_cards_may_be_connected(q->cli, q->detected);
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

    /* With one reader, a path does not identify a card. */
    add_card_to_verdict_line(&line, q, i, !q->is_evening);
    sl_cli_print(&q->cli->out, "%s\n", sl_verdict_line_build_text(&line, true).text);
}

/* A screen shows the verdict long before the final JSON, if proxies or other cards follow. */
static void print_early_verdict_json(const struct card_queue *q, size_t i, bool card_in_use)
{
    SL_AUTO_CLEAR(buf) line = sl_buf_upto(VERDICT_JSON_MAX);
    const struct card_result *r = &q->results[i];
    struct sl_err err = { 0 };
    struct sl_json_writer writer = sl_json_writer_new(&line, &err);

    if (!q->cli->out.json && q->cli->out.progress != SL_CLI_PROGRESS_JSON)
        return;
    sl_json_begin_object(&writer, NULL);
    sl_json_begin_object(&writer, "verdict");
    sl_cli_offload_json_card(&writer, &q->cards[i], &r->verdict, &r->unplugged, &r->slow,
                             &r->outcome);
    sl_cli_offload_shrink_json(&writer, &q->shrunk[i]);
    sl_cli_json_rotation(&writer, &q->rotation);
    sl_json_end(&writer);
    sl_json_put_bool(&writer, "card_in_use", card_in_use);
    sl_json_end(&writer);
    if (sl_json_finish(&writer) == SL_OK)
        sl_cli_write_stderr(&q->cli->out, (const char *)line.at, line.len);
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
        if (continues_after_verdicts(q))
            print_early_verdict_json(q, i, false);
    }
    update_verdict_line(q);
}

static void announce_card_in_use(const struct card_queue *q, size_t i)
{
    struct sl_cli_out *o = &q->cli->out;

    print_early_verdict_json(q, i, true);
    sl_cli_print_wrapped(o, "%s",
                         _("the card is still in use for its small proxy clips: leave it and the "
                           "disks plugged in, or press Ctrl-C once to stop\n"));
}

static void on_card_event(void *ctx, enum sl_card_event event, size_t which,
                          const struct sl_queued *card)
{
    struct card_queue *q = ctx;
    struct added_card *added = &q->added[which];

    if (event == SL_CARD_RELEASED && continues_after_verdicts(q))
        print_early_verdict_json(q, which, false);
    if (event != SL_CARD_ADDED || which == 0)
        return;
    (void)snprintf(added->path, sizeof added->path, "%s", card->card);
    (void)snprintf(added->roll, sizeof added->roll, "%s", card->roll);
    q->cards[which] = (struct sl_queued){ added->path, added->roll };
    if (which == q->count)
        q->count++;
    q->is_evening = true;
    update_verdict_line(q);
}

/* No two cards of a queue have the same roll name. */
static size_t index_of_card(const struct card_queue *q, const struct sl_queued *card)
{
    size_t i = 0;

    while (strcmp(q->cards[i].roll, card->roll) != 0)
        i++;
    return i;
}

/* Records and prints the result of one card. If the queue has only one card, main() prints its
 * error. */
static sl_rc on_card_done(void *ctx, const struct sl_queued *card, const struct sl_verdict *v,
                          const struct sl_err *outcome, struct sl_err *err)
{
    struct card_queue *q = ctx;
    struct sl_cli_out *o = &q->cli->out;
    const size_t index = index_of_card(q, card);
    /* A verdict can exist even if the user interrupted the command afterwards. */
    bool has_verdict = v->sentence[0] != '\0';

    /* Output errors are ignored: a closed pipe must not stop the backup of the remaining cards. */
    (void)err;
    sl_cli_erase_progress(o);
    if (index >= q->reported)
        q->reported = index + 1;
    q->results[index] = (struct card_result){ v->safe && outcome->rc == SL_OK,
                                              v->kept,
                                              v->cleared.end == SL_CLEARED_REFUSED,
                                              v->declared_disks,
                                              q->unplugged,
                                              *v,
                                              q->slow,
                                              *outcome };
    update_verdict_line(q);
    if (q->count > 1)
        print_card_verdict(q, index);
    /* Without a report on the disks, only the full result says what a raid would take. */
    if (q->results[index].safe && v->reason_count == 0 && q->rotation.disk_count > 0 && !o->verbose)
        print_good_result(q, card->roll, v);
    else if (has_verdict)
        print_offload_result(o, v);
    if (!continues_after_verdicts(q))
        print_disk_advice(q);
    sl_cli_print_card_overwrite_result(o, &v->cleared);
    for (unsigned i = 0; i < v->reason_count; i++)
        withdraw_verdicts_if_counterfeit(q, v->reason_kinds[i]);
    if (q->count > 1 && !has_verdict)
        sl_cli_report_error(o, outcome);
    if (q->count == 1 && has_verdict && (q->shrunk[index].card_in_use || q->updates_disks))
        print_card_verdict(q, index);
    if (q->shrunk[index].card_in_use)
        announce_card_in_use(q, index);
    else if (continues_after_verdicts(q))
        print_early_verdict_json(q, index, false);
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
 * stick. After the first cards, it takes --verbose. */
static void print_restore_hint(const struct card_queue *q, const struct sl_offload *job)
{
    struct sl_cli *c = q->cli;
    char command[SL_CLI_COMMAND_BYTES];
    size_t first_safe = 0;

    while (first_safe < q->reported && !q->results[first_safe].safe)
        first_safe++;
    if (first_safe == q->reported || c->out.quiet || !sl_cli_can_ask(&c->out) ||
        (q->rotation.cards > q->reported && !c->out.verbose))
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
    sl_rc rc = sl_offload_cards(q->cli->sl, job, q->cards, q->count, on_card_done, q, err);
    sl_cli_erase_progress(&q->cli->out);
    if (rc != SL_OK)
        withdraw_verdicts_if_counterfeit(q, err->kind);
    for (size_t i = 0; i < q->reported; i++)
        sl_cli_offload_shrink_print(&q->cli->out, q->cards[i].roll, &q->shrunk[i]);
    sl_cli_update_print_after_offload(q->cli, &q->update);
    if (continues_after_verdicts(q))
        print_disk_advice(q);
    write_results_as_json(q, writer);
    sl_cli_update_json_after_offload(writer, &q->update);
    if (q->update.has_unfinished_times)
        sl_cli_offload_json_unfinished_times(writer, q->update.unfinished_times,
                                             q->update.unfinished);
    sl_cli_json_rotation(writer, &q->rotation);
    if (!job->dry_run)
        print_restore_hint(q, job);
    if (q->count > 1 && q->reported > 0 && !job->dry_run)
        print_all_card_verdicts(q);
    return rc == SL_OK ? fail_if_card_not_overwritten(q, err) : rc;
}

/* Many cameras' clips never give a picture. */
static bool is_about_report_pictures(enum sl_level level, const struct sl_meaning *meaning)
{
    return level == SL_LEVEL_INFO && strcmp(meaning->kinds[0], "report-incomplete") == 0;
}

sl_rc sl_cli_offload_queue_run(struct sl_cli *c, const struct sl_offload *job,
                               const struct sl_cli_offload_queue *queue, struct sl_err *err)
{
    struct card_queue q = { .cli = c,
                            .count = queue->count,
                            .detected = queue->detected,
                            .updates_disks = queue->update_disks && !job->dry_run };
    const bool has_events = queue->more_cards || queue->update_disks;
    const size_t capacity = q.count + (has_events ? SL_UNPLUG_CARDS_MAX : 1);
    struct sl_offload full_job = *job;

    if (job->report.dir == NULL && !job->report.pictures && !job->report.all_clips)
        c->out.is_routine = is_about_report_pictures;
    full_job.unplugged = &q.unplugged;
    full_job.slow = &q.slow;
    full_job.rotation = &q.rotation;
    full_job.begun = q.detected != NULL ? adopt_resumed_roll_name : NULL;
    full_job.more_cards = has_events ? on_card_event : NULL;
    full_job.one_card = !queue->more_cards;
    full_job.update = queue->update_disks ? &q.update : NULL;
    q.cards = calloc(capacity, sizeof *q.cards);
    q.added = calloc(capacity, sizeof *q.added);
    q.results = calloc(capacity, sizeof *q.results);
    full_job.shrunk = q.shrunk = calloc(capacity, sizeof *q.shrunk);
    sl_rc rc = q.shrunk != NULL && q.cards != NULL && q.added != NULL && q.results != NULL
                   ? SL_OK
                   : sl_fail_memory(err);
    for (size_t i = 0; i < q.count && rc == SL_OK; i++)
        q.cards[i] = (struct sl_queued){ queue->cards[i], queue->rolls[i] };
    if (rc == SL_OK)
        rc = run_offload_queue(&q, &full_job, err);
    for (size_t i = 0; q.shrunk != NULL && i < capacity; i++)
        sl_shrink_clear(&q.shrunk[i]);
    free(q.update.unfinished_times);
    free(q.shrunk);
    free(q.cards);
    free(q.added);
    free(q.results);
    return rc;
}
