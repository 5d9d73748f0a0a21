/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight confirm: asks the open questions after an arrest (ASK-1). With IDs, it records one
 * answer for that work (ARREST-2), or closes its key (ARREST-5).
 */
#include "cli/cmd_confirm.h"

#include <safelight.h>

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/question.h"
#include "cli/work_output.h"

#define ID_TEXT_MAX (64u << 20)

const char *sl_cmd_confirm_help(void)
{
    return _("answer the open questions after an arrest\n"
             "\n"
             "usage: safelight confirm [--rejected] [--dry-run]\n"
             "       safelight confirm --reject-all NAME | --reject-unknown\n"
             "       safelight confirm ID... [--reject]\n"
             "\n"
             "Asks the administrator about the keepers, people, kits and rolls that are\n"
             "unconfirmed, because a thief may have added them. Type yes only for what you\n"
             "recognise: a yes is final. If you do not know, press Enter, which changes\n"
             "nothing. Nothing is ever deleted. Other members can read the questions.\n"
             "\n"
             "      --rejected        ask again about what got a no\n"
             "      --reject-all      block all unconfirmed work of this key, now and later\n"
             "      --reject-unknown  the same for all unknown keys\n"
             "      --reply ID=REPLY  in a script: yes or no to the question with this ID\n"
             "      --reject          block the work with these IDs instead of trusting it;\n"
             "                        --verbose shows the IDs\n"
             "      --dry-run         show the questions or the work; change nothing\n");
}

struct confirm_args {
    bool reject, reject_all, reject_unknown, rejected, dry_run;
    struct sl_cli_reply_options reply;
};

/* ---- the questions ---- */

static sl_rc load_work(struct sl_cli *c, bool rejected, struct sl_work_list *ret,
                       struct sl_work_reader *reader, struct sl_err *err)
{
    SL_TRY((rejected ? sl_work_list_rejected : sl_work_list_undecided)(c->sl, &c->at, ret, reader,
                                                                       err));
    sl_cli_erase_progress(&c->out);
    return SL_OK;
}

static sl_rc ask_and_record(struct sl_cli_replies *replies, size_t *count, struct sl_err *err)
{
    SL_AUTO_CLEAR(work_list) list = { 0 };
    struct sl_err cause = { 0 };
    const sl_rc rc = load_work(replies->c, false, &list, NULL, &cause);

    /* All replies so far are stored. A no among them may have blocked the only server in reach. */
    if (rc != SL_OK && sl_meaning_has_kind(&cause.meaning, "no-keeper-reachable")) {
        sl_cli_warn(&replies->c->out, SL_CAUSE(&cause), "%s", cause.text);
        *count = 0;
        return SL_OK;
    }
    if (rc != SL_OK)
        return sl_fail_from(err, rc, &cause);
    SL_TRY(sl_cli_replies_get(replies, &(struct sl_cli_reply_options){ 0 }, &list, count, err));
    return sl_work_record_replies(replies->c->sl, &replies->c->at, &list, err);
}

/* A reply can raise a question: a disk that is confirmed may hold more work. */
sl_rc sl_cli_confirm_ask_new_questions(struct sl_cli_replies *replies, struct sl_err *err)
{
    for (size_t count = 1; count > 0;) {
        const struct sl_cli_replies before = *replies;
        const sl_rc rc = ask_and_record(replies, &count, err);
        if (rc == SL_OK)
            continue;
        for (size_t i = 0; i < sizeof before.names / sizeof *before.names; i++)
            replies->names[i].len = before.names[i].len;
        return rc != SL_E_CANCELLED ? rc
                                    : sl_fail(err, rc,
                                              _("interrupted: your first answers are recorded\n"
                                                "  to answer the rest: safelight confirm"));
    }
    return SL_OK;
}

static void print_work(struct sl_cli *c, const struct sl_work_list *list)
{
    const struct sl_cli_work_view view = { .c = c, .list = list, .style = SL_CLI_WORK_IDS };

    if (c->out.verbose)
        sl_cli_work_print_items(&view, "");
    if (list->question_count == 0)
        sl_cli_print(&c->out, "%s", _("There is nothing to answer.\n"));
}

static void report_limits(struct sl_cli *c, const struct sl_work_reader *reader)
{
    sl_cli_work_print_silent_keepers(&c->out, false, reader->silent, reader->silent_count);
    if (reader->dropped_entries > 0)
        sl_cli_print_wrapped(&c->out,
                             _("the list may be incomplete: a key has written too much to the "
                               "journal, as a thief might (entries that are ignored: %ju)\n"),
                             (uintmax_t)reader->dropped_entries);
}

static sl_rc run_questions(struct sl_cli *c, const struct confirm_args *args, struct sl_err *err)
{
    SL_AUTO_CLEAR(work_list) list = { 0 };
    SL_AUTO_CLEAR(cli_replies) replies = { .c = c };
    struct sl_work_reader reader = { 0 };
    size_t count = 0;

    SL_TRY(load_work(c, args->rejected, &list, &reader, err));
    print_work(c, &list);
    const bool asks =
        args->reply.count == 0 && !args->dry_run && reader.administrator && sl_cli_can_ask(&c->out);
    if (asks || args->reply.count > 0)
        SL_TRY(sl_cli_replies_get(&replies, &args->reply, &list, &count, err));
    else
        sl_cli_replies_print_questions(c, &list);
    if (!args->dry_run)
        SL_TRY(sl_work_record_replies(c->sl, &c->at, &list, err));
    if (asks && count > 0)
        SL_TRY(sl_cli_confirm_ask_new_questions(&replies, err));
    if (!args->dry_run)
        sl_cli_replies_print_result(&replies);
    if (!asks && args->reply.count == 0 && list.question_count > 0)
        sl_cli_print_wrapped(&c->out, _("The administrator answers at a terminal: safelight %s\n"),
                             args->rejected ? "confirm --rejected" : "confirm");
    report_limits(c, &reader);

    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "confirm");
    sl_cli_work_json(writer, args->rejected ? "rejected_work" : "undecided_work", &list, false);
    sl_cli_replies_json(writer, &list);
    sl_cli_work_silent_keepers_json(writer, reader.silent, reader.silent_count);
    sl_json_put_u64(writer, "over_entries", reader.dropped_entries);
    sl_json_put_bool(writer, "administrator", reader.administrator);
    return SL_OK;
}

/* ---- work with IDs: before the answer is written ---- */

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

static sl_rc require_yes(struct sl_cli *c, const char *question, const char *advice,
                         struct sl_err *err)
{
    char typed[SL_CLI_ANSWER_BYTES];

    SL_TRY(sl_cli_ask(c, question, _("no"), validate_full_answer, NULL, typed, err));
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
                                                                _("This command also blocks:\n"));
    sl_cli_work_print_items(&view, _("to see everything, add --verbose"));
}

static sl_rc confirm_decision(void *ctx, const struct sl_work_decided *plan, struct sl_err *err)
{
    const struct decision_run *run = ctx;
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
    if (run->job.decision == SL_DECISION_ACCEPT)
        return require_yes(c, _("Trust this work for ever? yes / no"),
                           _("if a thief did it, run this again with --reject"), err);
    if (plan->silent_count == 0)
        return require_yes(c, _("Did a thief do all of this? yes / no"),
                           _("first answer for the work that may be genuine: safelight confirm"),
                           err);
    sl_cli_print_wrapped_stderr(&c->out, "%s",
                                _("Such work would be blocked without a question, even a real "
                                  "revocation.\n"));
    return require_yes(c, _("Block it without seeing it? yes / no"),
                       _("connect each of those keepers, and run: safelight confirm"), err);
}

/* ---- work with IDs: afterwards ---- */

static void print_closed_keys(struct sl_cli_out *o, const struct sl_work_list *work)
{
    for (size_t i = 0; i < work->count; i++)
        if (i == 0 || strcmp(work->items[i].key, work->items[i - 1].key) != 0)
            sl_cli_print_wrapped(
                o, _("all unconfirmed work by %s is blocked, also work that appears later\n"),
                sl_cli_work_name_author(&work->items[i]).text);
}

static void print_decision(struct sl_cli_out *o, enum sl_decision decision,
                           const struct sl_work_list *work)
{
    const bool accepts = decision == SL_DECISION_ACCEPT;

    if (decision == SL_DECISION_REJECT_UNKNOWN)
        sl_cli_print_wrapped(
            o, "%s",
            _("all unconfirmed work by unknown keys is blocked, also work that appears later\n"));
    else if (decision == SL_DECISION_REJECT_KEY)
        print_closed_keys(o, work);
    else
        sl_cli_print_wrapped(o,
                             accepts ? _("this work is now trusted (items: %zu)\n")
                                     : _("this work is blocked (items: %zu)\n"),
                             work->count);
    if (!accepts)
        sl_cli_print_wrapped(
            o, "%s",
            _("  nothing was deleted; to change an answer: safelight confirm --rejected\n"));
}

static void write_decision_json(const struct decision_run *run, const struct sl_work_decided *done)
{
    static const char *const DECISION_NAMES[] = { "", "accept", "reject", "reject-all",
                                                  "reject-unknown" };
    struct sl_json_writer *writer = sl_cli_json_begin(&run->c->out, "confirm");
    const struct sl_work_item first =
        done->work.count > 0 ? done->work.items[0] : (struct sl_work_item){ 0 };

    sl_cli_json_name(writer, "alias", "alias64", first.author);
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

/* Any work of a key stands for that key, so its name is replaced by an ID from `list`. */
static sl_rc find_id_of_named_key(struct sl_cli *c, struct sl_work_list *list, const char **name,
                                  struct sl_err *err)
{
    const struct sl_work_item *found = NULL;

    if (strlen(*name) >= sizeof found->id - 1 && strspn(*name, "0123456789abcdef") == strlen(*name))
        return SL_OK;
    if (list->items == NULL)
        SL_TRY(load_work(c, false, list, NULL, err));
    for (const struct sl_work_item *item = list->items; item < list->items + list->count; item++) {
        if (item->author[0] == '\0' || strcmp(item->author, *name) != 0)
            continue;
        if (found != NULL && strcmp(found->key, item->key) != 0)
            return sl_fail(err, SL_E_USAGE,
                           _("more than one key is called '%s': give an ID of its work instead\n"
                             "  to see the IDs: safelight confirm --verbose"),
                           sl_cli_escape(*name).text);
        found = item;
    }
    if (found == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("no key called '%s' has unconfirmed work\n"
                         "  to see that work: safelight confirm --verbose"),
                       sl_cli_escape(*name).text);
    *name = found->id;
    return SL_OK;
}

static sl_rc decide_by_ids(struct sl_cli *c, enum sl_decision decision, const char *const *args,
                           size_t count, bool dry_run, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(ID_TEXT_MAX);
    SL_AUTO_CLEAR(work_list) named = { 0 };
    struct decision_run run = { c,
                                { .at = c->at,
                                  .decision = decision,
                                  .dry_run = dry_run,
                                  .confirm = confirm_decision,
                                  .ctx = &run } };
    sl_rc rc = SL_OK;

    SL_TRY(split_ids(args, count, &text, &run.job.id_count, err));
    const char **ids = calloc(run.job.id_count + 1, sizeof *ids);
    SL_TRY(sl_check_alloc(ids, err));
    for (size_t i = 0; i < run.job.id_count; i++)
        ids[i] = i == 0 ? (const char *)text.at : strchr(ids[i - 1], '\0') + 1;
    for (size_t i = 0; decision == SL_DECISION_REJECT_KEY && rc == SL_OK && i < run.job.id_count;
         i++)
        rc = find_id_of_named_key(c, &named, &ids[i], err);
    run.job.ids = ids;
    if (rc == SL_OK)
        rc = record_decision(&run, err);
    free(ids);
    return rc;
}

/* ---- the command ---- */

static sl_rc run_confirm(struct sl_cli *c, const struct confirm_args *args, const char *const *ids,
                         size_t id_count, struct sl_err *err)
{
    const enum sl_decision decision = args->reject_unknown ? SL_DECISION_REJECT_UNKNOWN
                                      : args->reject_all   ? SL_DECISION_REJECT_KEY
                                      : args->reject       ? SL_DECISION_REJECT
                                                           : SL_DECISION_ACCEPT;

    sl_remember_passphrase(c->sl); /* Each round of questions opens the key folder again. */
    SL_TRY(sl_cli_replies_check_options(&args->reply, err));
    if (args->reject + args->reject_all + args->reject_unknown > 1)
        return sl_fail(err, SL_E_USAGE,
                       _("give only one of --reject, --reject-all and --reject-unknown"));
    if (decision == SL_DECISION_ACCEPT && id_count == 0)
        return run_questions(c, args, err);
    if (args->rejected || args->reply.count > 0)
        return sl_fail(err, SL_E_USAGE,
                       _("--rejected and --reply are for the questions, so they take no ID of work "
                         "and no other answer"));
    if (decision == SL_DECISION_REJECT_UNKNOWN && id_count > 0)
        return sl_fail(err, SL_E_USAGE,
                       _("--reject-unknown takes no ID: it applies to every unknown key"));
    if (decision != SL_DECISION_REJECT_UNKNOWN && id_count == 0)
        return sl_fail(err, SL_E_USAGE,
                       _("--reject needs the ID of some work, and --reject-all the name of a key\n"
                         "  see: safelight confirm --verbose"));
    return decide_by_ids(c, decision, ids, id_count, args->dry_run, err);
}

sl_rc sl_cmd_confirm(struct sl_cli *c, struct sl_err *err)
{
    struct confirm_args args = { 0 };
    const struct sl_cli_option options[] = {
        { "reject", .flag = &args.reject },
        { "reject-all", .flag = &args.reject_all },
        { "reject-unknown", .flag = &args.reject_unknown },
        { "rejected", .flag = &args.rejected },
        { "dry-run", .flag = &args.dry_run, .is_dry_run = true },
        SL_CLI_REPLY_OPTION(&args.reply),
        { 0 },
    };
    const char *const *ids = NULL;
    size_t id_count = 0;

    SL_TRY(sl_cli_parse_options(c, options, err));
    if (sl_cli_get_one_or_more_args(c, "[ID...]", &ids, &id_count, NULL) != SL_OK)
        id_count = 0;
    return run_confirm(c, &args, ids, id_count, err);
}
