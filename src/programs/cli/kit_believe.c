/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists undecided work (ARREST-1), and records answers. At a terminal it asks before the two
 * answers that are final: a Yes (ARREST-2), and closing a key (ARREST-5).
 */
#include "cli/kit_believe.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/question.h"
#include "cli/work_output.h"

#define ID_TEXT_MAX (64u << 20)

sl_rc sl_cli_kit_believe_list(struct sl_cli *c, bool rejected, struct sl_err *err)
{
    SL_AUTO_CLEAR(work_list) list = { 0 };
    struct sl_work_reader reader = { 0 };

    SL_TRY((rejected ? sl_work_list_rejected : sl_work_list_undecided)(c->sl, &c->at, &list,
                                                                       &reader, err));
    sl_cli_erase_progress(&c->out);
    const struct sl_cli_work_view view = { .c = c,
                                           .list = &list,
                                           .style = SL_CLI_WORK_BOTH_COMMANDS,
                                           .administrator = reader.administrator };
    if (rejected)
        sl_cli_work_print_items(&view, _("to see everything, add --verbose"));
    else
        sl_cli_work_print_undecided(&view);
    if (list.count == 0)
        sl_cli_print(&c->out, "%s",
                     rejected ? _("no rejected work was found\n")
                              : _("no undecided work was found\n"));
    sl_cli_work_print_silent_keepers(&c->out, false, reader.silent, reader.silent_count);
    if (reader.dropped_entries > 0)
        sl_cli_print_wrapped(&c->out,
                             _("the list may be incomplete: a key has written too much to the "
                               "journal, as a thief might (entries that are ignored: %ju)\n"),
                             (uintmax_t)reader.dropped_entries);
    struct sl_json_writer *writer = sl_cli_json_begin_subcommand(&c->out, "kit", "believe");
    sl_cli_work_json(writer, rejected ? "rejected_work" : "undecided_work", &list, false);
    sl_cli_work_silent_keepers_json(writer, reader.silent, reader.silent_count);
    sl_json_put_u64(writer, "over_entries", reader.dropped_entries);
    sl_json_put_bool(writer, "administrator", reader.administrator);
    return SL_OK;
}

/* ---- before the answer is written ---- */

struct decision_run {
    struct sl_cli *c;
    struct sl_work_decide job;
};

static sl_rc validate_full_answer(void *ctx, const char *typed, struct sl_err *err)
{
    (void)ctx;
    return sl_cli_parse_yes(typed) == SL_CLI_ANSWER_SHORT_YES
               ? sl_fail(err, SL_E_USAGE, _("this answer is final, so type it in full"))
               : SL_OK;
}

static sl_rc require_yes(struct sl_cli *c, const char *question, const char *default_answer,
                         const char *advice, struct sl_err *err)
{
    char typed[SL_CLI_ANSWER_BYTES];

    SL_TRY(sl_cli_ask(c, question, default_answer, validate_full_answer, NULL, typed, err));
    if (sl_cli_parse_yes(typed) == SL_CLI_ANSWER_YES)
        return SL_OK;
    return sl_fail(err, SL_E_CANCELLED, _("nothing was written: you did not type yes\n  %s"),
                   advice);
}

static void print_also_rejected(struct sl_cli *c, const struct sl_work_list *list, bool asks)
{
    const struct sl_cli_work_view view = { .c = c, .list = list, .is_question = asks };

    if (list->count == 0)
        return;
    (asks ? sl_cli_print_wrapped_stderr : sl_cli_print_wrapped)(&c->out, "%s",
                                                                _("This command also rejects:\n"));
    sl_cli_work_print_items(&view, _("to see everything, add --verbose"));
}

static sl_rc confirm_decision(void *who, const struct sl_work_decided *plan, struct sl_err *err)
{
    const struct decision_run *run = who;
    struct sl_cli *c = run->c;
    const bool asks =
        run->job.decision != SL_DECISION_REJECT && !run->job.dry_run && sl_cli_can_ask(&c->out);
    const struct sl_cli_work_view view = {
        .c = c, .list = &plan->work, .is_question = asks, .complete = true
    };

    sl_cli_erase_progress(&c->out);
    sl_cli_work_print_items(&view, "");
    print_also_rejected(c, plan->also_rejected, asks);
    sl_cli_work_print_silent_keepers(&c->out, asks, plan->silent, plan->silent_count);
    if (!asks)
        return SL_OK;
    if (run->job.decision == SL_DECISION_ACCEPT) {
        sl_cli_work_print_question(&view);
        return require_yes(c, _("Your answer"), _("not sure"),
                           _("if the answer is no, run this again with --reject"), err);
    }
    if (plan->silent_count == 0 && plan->also_rejected->count == 0)
        return SL_OK;
    if (plan->silent_count == 0)
        return require_yes(
            c, _("Did a thief do all of this? yes / no"), _("no"),
            _("first answer for the work that may be genuine: safelight kit believe"), err);
    sl_cli_print_wrapped_stderr(&c->out, "%s",
                                _("Such work would be rejected without a question, even a real "
                                  "revocation or withdrawal of consent.\n"));
    return require_yes(
        c, _("Reject it without seeing it? yes / no"), _("no"),
        _("connect each of those keepers, and see what it holds: safelight kit believe"), err);
}

/* ---- afterwards ---- */

static void print_closed_keys(struct sl_cli_out *o, const struct sl_work_list *work)
{
    for (size_t i = 0; i < work->count; i++)
        if (i == 0 || strcmp(work->items[i].key, work->items[i - 1].key) != 0)
            sl_cli_print_wrapped(
                o, _("all undecided work by %s is rejected, also work that appears later\n"),
                sl_cli_work_name_author(&work->items[i]).text);
}

static void print_decision(struct sl_cli_out *o, enum sl_decision decision,
                           const struct sl_work_list *work)
{
    const bool accepts = decision == SL_DECISION_ACCEPT;

    if (decision == SL_DECISION_REJECT_UNKNOWN)
        sl_cli_print_wrapped(
            o, "%s",
            _("all undecided work by unknown keys is rejected, also work that appears later\n"));
    else if (decision == SL_DECISION_REJECT_KEY)
        print_closed_keys(o, work);
    else if (work->count == 1 && work->items->kind == SL_WORK_ROLL)
        sl_cli_print_wrapped(o,
                             accepts ? _("one roll by %s is now trusted\n")
                                     : _("one roll by %s is rejected, and will not be repaired\n"),
                             sl_cli_work_name_author(work->items).text);
    else
        sl_cli_print_wrapped(o,
                             accepts ? _("this work is now trusted (items: %zu)\n")
                                     : _("this work is rejected (items: %zu)\n"),
                             work->count);
    if (!accepts)
        sl_cli_print_wrapped(
            o, "%s",
            _("  nothing was deleted; to accept an item after all: safelight kit believe ID\n"
              "  to see the IDs: safelight kit believe --rejected\n"));
}

static void write_decision_json(const struct decision_run *run, const struct sl_work_decided *done)
{
    static const char *const DECISION_NAMES[] = { "", "accept", "reject", "reject-all",
                                                  "reject-unknown" };
    struct sl_json_writer *writer = sl_cli_json_begin_subcommand(&run->c->out, "kit", "believe");
    const struct sl_work_item first =
        done->work.count > 0 ? done->work.items[0] : (struct sl_work_item){ 0 };

    sl_cli_json_name(writer, "alias", "alias64", first.who);
    sl_json_put_i64(writer, "claimed", first.claimed);
    sl_json_put_u64(writer, "sessions", done->sessions);
    sl_json_put_string(writer, "decision", DECISION_NAMES[run->job.decision]);
    sl_json_put_bool(writer, "withdrawal",
                     first.kind == SL_WORK_WITHDRAWAL || first.kind == SL_WORK_ENCRYPTED);
    sl_json_put_bool(writer, "dry_run", run->job.dry_run);
    sl_cli_work_json(writer, "work", &done->work, false);
    sl_cli_work_silent_keepers_json(writer, done->silent, done->silent_count);
}

static sl_rc record_decision(const struct decision_run *run, struct sl_err *err)
{
    struct sl_work_decided done = { 0 };
    const sl_rc rc = sl_work_decide_items(run->c->sl, &run->job, &done, err);
    SL_AUTO_CLEAR(work_list) work = done.work;

    SL_TRY(rc);
    if (run->job.dry_run)
        sl_cli_print(&run->c->out, "%s", _("Nothing was changed, because you used --dry-run\n"));
    else
        print_decision(&run->c->out, run->job.decision, &work);
    write_decision_json(run, &done);
    return SL_OK;
}

/* `text` receives the IDs, each with a NUL after it. */
static sl_rc split_ids(const char *const *args, size_t count, struct sl_buf *text, size_t *id_count,
                       struct sl_err *err)
{
    for (size_t i = 0; i < count; i++)
        SL_TRY(sl_buf_put(text, (struct sl_view){ (const uint8_t *)args[i], strlen(args[i]) + 1 },
                          err));
    for (size_t i = 0; i < text->len; i++)
        if (text->at[i] == ',' || text->at[i] == '\0') {
            text->at[i] = '\0';
            ++*id_count;
        }
    return SL_OK;
}

sl_rc sl_cli_kit_believe(struct sl_cli *c, enum sl_decision decision, const char *const *args,
                         size_t count, bool dry_run, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(ID_TEXT_MAX);
    struct decision_run run = { c,
                                { .at = c->at,
                                  .decision = decision,
                                  .dry_run = dry_run,
                                  .confirm = confirm_decision,
                                  .who = &run } };

    if (decision == SL_DECISION_ACCEPT && count == 0)
        return sl_cli_kit_believe_list(c, false, err);
    if (decision == SL_DECISION_REJECT_UNKNOWN && count > 0)
        return sl_fail(err, SL_E_USAGE,
                       _("--reject-unknown takes no ID: it applies to every unknown key"));
    if (decision != SL_DECISION_REJECT_UNKNOWN && count == 0)
        return sl_fail(err, SL_E_USAGE,
                       _("--reject and --reject-all need the ID of some work\n"
                         "  see: safelight kit believe"));
    SL_TRY(split_ids(args, count, &text, &run.job.id_count, err));
    const char **ids = calloc(run.job.id_count + 1, sizeof *ids);
    SL_TRY(sl_check_alloc(ids, err));
    for (size_t i = 0; i < run.job.id_count; i++)
        ids[i] = i == 0 ? (const char *)text.at : strchr(ids[i - 1], '\0') + 1;
    run.job.ids = ids;
    const sl_rc rc = record_decision(&run, err);
    free(ids);
    return rc;
}
