/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight motion: motions by which the trustees replace the administrator or themselves, when
 * someone is lost or arrested.
 */
#include <safelight.h>

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/cmd_confirm.h"
#include "cli/message_json.h"
#include "cli/work_question.h"

const char *sl_cmd_motion_help(void)
{
    return _("vote to replace the administrator or the trustees\n"
             "\n"
             "usage: safelight motion\n"
             "       safelight motion show ID [--out FILE]\n"
             "       safelight motion maker [ALIAS=]CONTACT [--dry-run]\n"
             "       safelight motion settle [--dry-run]\n"
             "       safelight motion trustees CONTACT... --quorum T [--dealers A,B]\n"
             "                                 [--dry-run]\n"
             "\n"
             "The trustees can replace the administrator, or themselves, by passing a motion.\n"
             "More than half of them must vote for it, each after a telephone call, with\n"
             "`safelight approve ID`. With no arguments, motion lists the motions and their\n"
             "progress. A command that proposes a motion exits with 0 when everything is\n"
             "complete, and with 6 before that.\n"
             "\n"
             "show displays one motion. FILE receives its text, for a trustee who has only the\n"
             "page safelight.html. That page can show a motion, but cannot vote on it. To vote\n"
             "without reaching a keeper, see `safelight mail`.\n"
             "\n"
             "`maker` proposes a new administrator, when the administrator's key folder is\n"
             "lost or seized. Any member can propose one, with that person's contact file\n"
             "(CONTACT). An administrator adds people, kits and keepers, but cannot unlock\n"
             "lockers.\n"
             "\n"
             "settle is run once by the new administrator, and blocks the old key for ever.\n"
             "It asks about the keepers, people and kits that this key added or blocked. If\n"
             "you do not know, press Enter: a blocked key stays blocked for ever, and you\n"
             "answer the rest later with `safelight confirm`.\n"
             "\n"
             "trustees replaces all of the trustees, for example when one is lost or arrested.\n"
             "Every new trustee, including any who stay on, makes a contact file in a new key\n"
             "folder with `safelight trustee new`. When enough old trustees have voted for the\n"
             "motion, some of them (the dealers) pass their shares on by running approve ID\n"
             "again. A member invites the new trustees, they accept, and the old trustees hand\n"
             "over by running approve ID once more. The lockers and the footage do not change,\n"
             "and the old shares are erased.\n"
             "\n"
             "      --out FILE   show: write the motion's text to this new file\n"
             "      --quorum T   trustees: new trustees needed to unlock a locker\n"
             "      --dealers A,B\n"
             "                   trustees: the old trustees who pass their shares on, as many\n"
             "                   as the current quorum (default: the most recently active)\n"
             "      --reply ID=REPLY\n"
             "                   settle, in a script: yes or no to the question with this ID;\n"
             "                   the others get Enter, as all do with --reply none\n"
             "      --answer ID=ANSWER\n"
             "                   settle: yes, no or unsure (see `safelight help seized`)\n"
             "      --answer-file FILE\n"
             "                   the same, with one ID=ANSWER on each line\n"
             "      --dry-run    show what would be proposed or revoked; change nothing\n");
}

/* ---- printing motions ---- */

static void print_proposed_trustees(const struct sl_motion_shown *motion, struct sl_cli_out *out,
                                    void (*print)(struct sl_cli_out *, const char *, ...))
{
    char numbers[SL_CODE_TEXT];

    print(out, _("  THESE %u PEOPLE WILL REPLACE ALL CURRENT TRUSTEES\n"), motion->newcomer_count);
    for (unsigned i = 0; i < motion->newcomer_count; i++) {
        const struct sl_motion_newcomer *trustee = &motion->newcomers[i];
        sl_code_as_numbers(trustee->code, numbers);
        print(out,
              _("    '%s'%s: %s\n"
                "      the same verification code in numbers: %s\n"),
              sl_cli_escape(trustee->alias).text, trustee->accepted ? _(", has accepted") : "",
              trustee->code, numbers);
    }
    if (strcmp(motion->next, "yes") == 0 || strcmp(motion->next, "deal") == 0)
        print(out,
              _("  YOUR VOTE GIVES THESE %u PEOPLE EVERY LOCKER, PERMANENTLY: any %u of them can "
                "unlock any locker. Have you spoken with each one?\n"),
              motion->newcomer_count, motion->quorum);
    if (motion->quorum < motion->quorum_before)
        print(
            out,
            _("  any %u new trustees will be able to unlock a locker; at present %u are needed\n"),
            motion->quorum, motion->quorum_before);
    if (motion->newcomer_count < 2 * motion->quorum - 1)
        print(out,
              _("  if %u of the new trustees lose their shares, no locker can ever be unlocked "
                "again\n"),
              motion->newcomer_count - motion->quorum + 1);
}

/* Prints who must do what next, after a motion to replace the trustees has passed. */
static void print_next_handover_step(const struct sl_motion_shown *motion, struct sl_cli_out *out,
                                     void (*print)(struct sl_cli_out *, const char *, ...))
{
    struct sl_cli_safe_text awaited = sl_cli_escape(motion->waits_for);

    if (motion->why_not[0] != '\0')
        print(out,
              _("  %s\n"
                "  propose the new trustees again, and choose other trustees to pass their shares "
                "on, with --dealers\n"),
              sl_cli_escape(motion->why_not).text);
    else if (strcmp(motion->next, "deal") == 0)
        print(
            out,
            _("  these trustees must pass their shares on: %s; command: safelight approve %.*s\n"),
            awaited.text, SL_REQUEST_ID_SHOW, motion->id);
    else if (strcmp(motion->next, "accept") == 0)
        print(
            out,
            _("  these new trustees must still accept: %s; command: safelight trustee accept\n"
              "  any member can invite those who have no invitation yet: safelight invite CONTACT "
              "(their contact file)\n"),
            awaited.text);
    else if (strcmp(motion->next, "hand-over") == 0)
        print(out,
              _("  all new trustees have accepted. These old trustees must still hand over their "
                "role: %s; command: safelight approve %.*s\n"),
              awaited.text, SL_REQUEST_ID_SHOW, motion->id);
    else
        print(out, "%s", _("  complete: the new trustees have taken over\n"));
}

void sl_cli_print_motion(const struct sl_motion_shown *motion, struct sl_cli_out *out,
                         bool to_stderr)
{
    void (*print)(struct sl_cli_out *, const char *, ...) =
        to_stderr ? sl_cli_print_stderr : sl_cli_print;
    char numbers[SL_CODE_TEXT];
    struct sl_cli_safe_text alias = sl_cli_escape(motion->alias);

    print(out, _("motion %.*s\n"), SL_REQUEST_ID_SHOW, motion->id);
    if (strcmp(motion->what, "maker") == 0) {
        sl_code_as_numbers(motion->code, numbers);
        print(out,
              _("  '%s' WILL REPLACE EVERY CURRENT ADMINISTRATOR\n"
                "  an administrator adds people, kits and keepers, but cannot unlock lockers\n"),
              alias.text);
        print(out,
              _("  call '%s', and compare this verification code aloud: %s\n"
                "    the same code in numbers: %s\n"),
              alias.text, motion->code, numbers);
        print(out, "%s",
              _("    they see the key's code with their own contact file: safelight person show "
                "CONTACT\n"));
    }
    if (motion->next != NULL)
        print_proposed_trustees(motion, out, print);
    if (motion->proposer[0] != '\0' && motion->claimed != 0)
        print(out, _("  proposed by '%s' on %s (by their own clock)\n"),
              sl_cli_escape(sl_message_key_owner(motion->proposer, motion->revoked)).text,
              sl_cli_format_local_time(motion->claimed).text);
    if (motion->revoked && !motion->holds)
        print(out, "%s", _("  THE KEY THAT PROPOSED THIS MOTION HAS BEEN REVOKED\n"));
    if (motion->holds)
        print(out, _("  passed: %u of %u trustees voted for it\n"), motion->yes, motion->trustees);
    else if (motion->why_not[0] != '\0')
        print(out, _("  this motion can no longer be voted on: %s\n"), motion->why_not);
    else
        print(
            out,
            _("  %u of %u trustees voted for it; %u are needed: safelight approve %.*s\n"
              "  anyone who unlocks any key folder of this production can see who voted for it\n"),
            motion->yes, motion->trustees, motion->need, SL_REQUEST_ID_SHOW, motion->id);
    if (motion->approved)
        print(out, "%s", _("  you voted for this motion\n"));
    if (motion->holds && motion->next != NULL)
        print_next_handover_step(motion, out, print);
}

void sl_cli_motion_json(struct sl_json_writer *writer, const struct sl_motion_shown *motion)
{
    sl_json_put_string(writer, "order", motion->id);
    sl_json_put_string(writer, "what", motion->what);
    sl_cli_json_name(writer, "who", "who64", motion->proposer);
    sl_cli_json_name(writer, "alias", "alias64", motion->alias);
    sl_json_put_string(writer, "key", motion->key);
    sl_cli_json_verification_code(writer, "words", motion->code);
    sl_json_put_i64(writer, "claimed", motion->claimed);
    sl_json_put_u64(writer, "yes", motion->yes);
    sl_json_put_u64(writer, "need", motion->need);
    sl_json_put_u64(writer, "trustees", motion->trustees);
    sl_json_put_bool(writer, "said_yes", motion->approved);
    sl_json_put_bool(writer, "holds", motion->holds);
    sl_json_put_bool(writer, "revoked", motion->revoked);
    sl_cli_json_name(writer, "why_not", "why_not64", motion->why_not);
    sl_cli_message_put(writer, "why_not_message", motion->why_not, &motion->why_not_meaning);
    if (motion->next == NULL)
        return;
    sl_json_put_string(writer, "next", motion->next);
    sl_json_put_bool(writer, "mine", motion->mine);
    sl_cli_json_name(writer, "waits_for", "waits_for64", motion->waits_for);
    sl_json_put_u64(writer, "quorum", motion->quorum);
    sl_json_put_u64(writer, "quorum_before", motion->quorum_before);
    sl_json_begin_array(writer, "newcomers");
    for (unsigned i = 0; i < motion->newcomer_count; i++) {
        sl_json_begin_object(writer, NULL);
        sl_cli_json_name(writer, "alias", "alias64", motion->newcomers[i].alias);
        sl_cli_json_verification_code(writer, "words", motion->newcomers[i].code);
        sl_json_put_bool(writer, "accepted", motion->newcomers[i].accepted);
        sl_json_end(writer);
    }
    sl_json_end(writer);
}

struct listing {
    struct sl_cli *c;
    struct sl_json_writer *writer;
    unsigned count;
};

static sl_rc show_listed_motion(void *ctx, const struct sl_motion_shown *motion, struct sl_err *err)
{
    struct listing *listing = ctx;

    listing->count++;
    sl_cli_print_motion(motion, &listing->c->out, false);
    sl_json_begin_object(listing->writer, NULL);
    sl_cli_motion_json(listing->writer, motion);
    sl_json_end(listing->writer);
    return sl_cli_flush_if_full(&listing->c->out, err);
}

static sl_rc list_motions(struct sl_cli *c, struct sl_err *err)
{
    struct listing listing = { .c = c, .writer = sl_cli_json_begin(&c->out, c->command) };

    sl_json_begin_array(listing.writer, "orders");
    sl_rc rc = sl_list_motions(c->sl, &c->at, show_listed_motion, &listing, err);
    sl_json_end(listing.writer);
    SL_TRY(rc);
    if (listing.count == 0)
        sl_cli_print(&c->out, "%s", _("there are no motions\n"));
    return SL_OK;
}

static sl_rc export_motion(struct sl_cli *c, const char *id, const char *out, struct sl_err *err)
{
    struct sl_motion_shown motion = { 0 };

    SL_TRY(sl_cli_reserve_stdout_if_dash(&c->out, out, err));
    SL_TRY(sl_show_trustees_motion(c->sl, &c->at, id, out, &motion, err));
    sl_cli_print_motion(&motion, &c->out, false);
    if (out != NULL && strcmp(out, "-") != 0)
        sl_cli_print(
            &c->out,
            _("  the motion's text is in '%s': send it to the trustee who reads it offline\n"),
            sl_cli_escape(out).text);
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, c->command);
    sl_cli_motion_json(writer, &motion);
    sl_cli_json_name(writer, "out", "out64", out);
    return SL_OK;
}

/* ---- proposing a new administrator ---- */

static sl_rc propose_new_admin(struct sl_cli *c, const char *contact, bool dry_run,
                               struct sl_err *err)
{
    struct sl_propose_admin job = { .at = c->at, .contact = contact, .dry_run = dry_run };
    struct sl_motion_shown motion = { 0 };

    sl_rc rc = sl_propose_admin(c->sl, &job, &motion, err);
    if (rc != SL_OK && (rc != SL_E_RETRY || motion.id[0] == '\0'))
        return rc;
    sl_cli_print_motion(&motion, &c->out, false);
    sl_cli_motion_json(sl_cli_json_begin(&c->out, c->command), &motion);
    return rc;
}

/* ---- proposing new trustees ---- */

static sl_rc propose_new_trustees(struct sl_cli *c, const struct sl_propose_trustees *job,
                                  struct sl_err *err)
{
    struct sl_motion_shown motion = { 0 };

    sl_rc rc = sl_propose_trustees(c->sl, job, &motion, err);
    if (rc != SL_OK && (rc != SL_E_RETRY || motion.id[0] == '\0'))
        return rc;
    sl_cli_print_motion(&motion, &c->out, false);
    sl_cli_motion_json(sl_cli_json_begin(&c->out, c->command), &motion);
    return rc;
}

/* ---- `motion settle`: revoking the previous administrator ---- */

static sl_rc write_run_json(struct sl_json_writer *writer, const struct sl_work_item *item,
                            struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) lines = sl_buf_upto(item->act_count * sizeof item->acts->text);

    sl_json_begin_object(writer, NULL);
    sl_cli_json_name(writer, "who", "who64", item->author);
    sl_json_put_i64(writer, "claimed", item->claimed);
    sl_json_put_bool(writer, "unseen", item->unseen);
    sl_json_begin_array(writer, "said_messages");
    for (size_t i = 0; i < item->act_count; i++) {
        SL_TRY(sl_buf_put(&lines, sl_view_of(item->acts[i].text), err));
        SL_TRY(sl_buf_put(&lines, sl_view_of("\n"), err));
        sl_cli_message_put(writer, NULL, item->acts[i].text, &item->acts[i].meaning);
    }
    sl_json_end(writer);
    sl_json_put_name(writer, "said", "said64", sl_buf_view(&lines));
    sl_json_end(writer);
    return SL_OK;
}

static sl_rc write_runs_json(struct sl_json_writer *writer, const struct sl_work_item *items,
                             size_t count, struct sl_err *err)
{
    sl_json_begin_array(writer, "runs");
    for (size_t i = 0; i < count; i++)
        SL_TRY(write_run_json(writer, &items[i], err));
    sl_json_end(writer);
    return SL_OK;
}

struct takeover {
    struct sl_cli_work_question question;
    unsigned name_count;
    char names[32][SL_ALIAS_MAX + 1]; /* of the previous administrators */
};

/* "runs" is the list up to its last change. */
static sl_rc ask_about_previous_admin(void *ctx, struct sl_work_list *list, struct sl_err *err)
{
    struct takeover *t = ctx;
    struct sl_cli_work_question *q = &t->question;
    size_t runs = list->count;

    _Static_assert(sizeof t->names == sizeof list->owners, "one name for each owner");
    memcpy(t->names, list->owners, sizeof t->names);
    t->name_count = list->owner_count;
    while (runs > 0 && list->items[runs - 1].kind > SL_WORK_DECISION)
        runs--;
    SL_TRY(write_runs_json(q->writer, list->items, runs, err));
    q->needs_answers = runs > 0;
    const sl_rc rc = sl_cli_work_ask(q, list, err);
    sl_cli_replies_json(q->writer, list);
    return rc;
}

static void write_takeover_json(const struct takeover *t, const struct sl_settled *result)
{
    struct sl_json_writer *writer = t->question.writer;

    if (!t->question.asked)
        sl_cli_replies_json(writer, &(struct sl_work_list){ 0 });
    sl_json_begin_array(writer, "replaced");
    for (unsigned i = 0; i < t->name_count; i++) {
        sl_json_begin_object(writer, NULL);
        sl_cli_json_name(writer, "alias", "alias64", t->names[i]);
        sl_json_end(writer);
    }
    sl_json_end(writer);
    sl_json_put_u64(writer, "ended", result->admins);
    sl_json_put_u64(writer, "undone", result->undone);
    sl_json_put_bool(writer, "closed", result->closed);
    sl_json_put_u64(writer, "undecided", result->undecided);
    sl_json_put_u64(writer, "missing", result->missing);
    sl_cli_work_silent_keepers_json(writer, result->silent, result->silent_count);
}

static void print_takeover(const struct takeover *t, const struct sl_settled *result)
{
    struct sl_cli *c = t->question.c;
    char command[SL_CLI_COMMAND_BYTES];

    sl_cli_print(&c->out, "%s", _("You are the administrator.\n"));
    for (unsigned i = 0; i < t->name_count; i++)
        if (sl_message_is_first_administrator(t->names[i]))
            sl_cli_print(&c->out, "%s\n", _("The previous administrator's key is blocked."));
        else
            sl_cli_print_wrapped(&c->out, _("The key of '%s' is blocked.\n"),
                                 sl_cli_escape(t->names[i]).text);
    sl_cli_replies_print_result(t->question.replies);
    sl_cli_work_print_silent_keepers(&c->out, false, result->silent, result->silent_count);
    if (result->missing > 0)
        sl_cli_print_wrapped(&c->out, "%s",
                             _("Part of the journal is missing. Ask the others which keys were "
                               "blocked.\n"));
    for (unsigned i = 0; i < t->name_count; i++) {
        sl_cli_format_suggested_command(c, "seized ", sl_shell_quoted(t->names[i]).text, command);
        sl_cli_print(&c->out, _("Next, if that key was taken: %s\n"), command);
    }
}

static sl_rc revoke_previous_admin(struct sl_cli *c, const struct sl_cli_work_options *options,
                                   const struct sl_cli_reply_options *reply, bool dry_run,
                                   struct sl_err *err)
{
    SL_AUTO_CLEAR(cli_replies) replies = { .c = c };
    struct takeover t = { .question = { .c = c,
                                        .writer = sl_cli_json_begin(&c->out, c->command),
                                        .options = *options,
                                        .reply = *reply,
                                        .replies = &replies,
                                        .dry_run = dry_run } };
    const struct sl_work_question question = { ask_about_previous_admin, &t };
    const struct sl_settle_former_admins job = { .at = c->at,
                                                 .dry_run = dry_run,
                                                 .question = &question };
    struct sl_settled result = { 0 };

    sl_remember_passphrase(c->sl); /* Each round of questions opens the key folder again. */
    sl_rc rc = sl_settle_former_admins(c->sl, &job, &result, err);
    if (!t.question.asked)
        SL_TRY(write_runs_json(t.question.writer, NULL, 0, err));
    SL_TRY(rc);
    sl_cli_work_report_answers(&t.question);
    write_takeover_json(&t, &result);
    if (dry_run) {
        sl_cli_work_print_silent_keepers(&c->out, false, result.silent, result.silent_count);
        sl_cli_print(&c->out, "%s", _("nothing was revoked, because you used --dry-run\n"));
        return SL_OK;
    }
    if (result.admins == 0) {
        sl_cli_print(&c->out, "%s",
                     _("You are already the administrator. To answer any open questions: safelight "
                       "confirm\n"));
        return SL_OK;
    }
    /* What the predecessor rejected has only now become a question again (ASK-3). */
    if (t.question.asked_at_terminal)
        rc = sl_cli_confirm_ask_new_questions(&replies, err);
    print_takeover(&t, &result);
    return rc;
}

sl_rc sl_cmd_motion(struct sl_cli *c, struct sl_err *err)
{
    struct sl_propose_trustees trustees_job = { 0 };
    const char *const *operands = NULL, *out = NULL;
    struct sl_cli_work_options work = { 0 };
    struct sl_cli_reply_options reply = { 0 };
    size_t count = 0;
    bool dry_run = false;
    const struct sl_cli_option options[] = { { "dry-run", .flag = &dry_run, .is_dry_run = true },
                                             SL_CLI_WORK_OPTIONS(&work),
                                             SL_CLI_REPLY_OPTION(&reply),
                                             { "quorum", .number = &trustees_job.quorum,
                                               .max = 16 },
                                             { "dealers", .text = &trustees_job.dealers },
                                             { "out", .text = &out, .is_path = true },
                                             { 0 } };

    SL_TRY(sl_cli_parse_options(c, options, err));
    if (sl_cli_get_one_or_more_args(c, "[show ID | maker CONTACT | settle | trustees CONTACT...]",
                                    &operands, &count, NULL) != SL_OK) {
        SL_TRY(sl_cli_work_check_options(&work, false, c->command, err));
        SL_TRY(sl_cli_check_option_allowed(reply.count > 0, false, "--reply", c->command, err));
        return list_motions(c, err);
    }
    const bool settles = strcmp(operands[0], "settle") == 0;
    SL_TRY(sl_cli_work_check_options(&work, settles, operands[0], err));
    SL_TRY(sl_cli_check_option_allowed(reply.count > 0, settles, "--reply", operands[0], err));
    SL_TRY(sl_cli_replies_check_options(&reply, err));
    bool replaces_trustees = strcmp(operands[0], "trustees") == 0;
    SL_TRY(sl_cli_check_option_allowed(trustees_job.quorum > 0, replaces_trustees, "--quorum",
                                       operands[0], err));
    SL_TRY(sl_cli_check_option_allowed(trustees_job.dealers != NULL, replaces_trustees, "--dealers",
                                       operands[0], err));
    SL_TRY(sl_cli_check_option_allowed(out != NULL, strcmp(operands[0], "show") == 0, "--out",
                                       operands[0], err));
    if (strcmp(operands[0], "show") == 0 && count == 2 && !dry_run)
        return export_motion(c, operands[1], out, err);
    if (settles && count == 1)
        return revoke_previous_admin(c, &work, &reply, dry_run, err);
    if (strcmp(operands[0], "maker") == 0 && count == 2)
        return propose_new_admin(c, operands[1], dry_run, err);
    trustees_job.at = c->at;
    trustees_job.contacts = operands + 1;
    trustees_job.contact_count = count - 1;
    trustees_job.dry_run = dry_run;
    if (replaces_trustees)
        return propose_new_trustees(c, &trustees_job, err);
    return sl_fail(err, SL_E_USAGE,
                   _("`safelight motion`, which lists or proposes motions, takes no arguments, or "
                     "one of: show ID, maker CONTACT, settle, trustees CONTACT...\n"
                     "  see: safelight help motion"));
}
