/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight motion: motions by which the trustees replace the administrator or themselves, when
 * someone is lost or arrested.
 */
#include <limits.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/message_json.h"
#include "cli/question.h"

const char *sl_cmd_motion_help(void)
{
    return _("vote to replace the administrator or the trustees\n"
             "\n"
             "usage: safelight motion\n"
             "       safelight motion show ID [--out FILE]\n"
             "       safelight motion maker [ALIAS=]CONTACT [--dry-run]\n"
             "       safelight motion settle [--undo N] [--dry-run]\n"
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
             "settle is run once by the new administrator. It lists the previous\n"
             "administrator's changes to people, kits and keepers, one run at a time, starting\n"
             "with those that nobody else had seen. Choose how many to cancel from the top of\n"
             "the list: this undoes what a thief did in the previous administrator's name. The\n"
             "old key is permanently revoked, and all other changes remain valid.\n"
             "\n"
             "trustees replaces all of the trustees, for example when one is lost or arrested.\n"
             "Every new trustee, including any who stay on, makes a contact file in a new key\n"
             "folder with `safelight trustee new`. When enough old trustees have voted for the\n"
             "motion, some of them (the dealers) pass their shares on by running approve ID\n"
             "again. A member invites the new trustees, they accept, and the old trustees hand\n"
             "over by running approve ID once more. The lockers and the footage do not change,\n"
             "and the old shares are erased.\n"
             "\n"
             "`safelight order` is another name for this command.\n"
             "\n"
             "      --out FILE   show: write the motion's text to this new file\n"
             "      --quorum T   trustees: new trustees needed to unlock a locker\n"
             "      --dealers A,B\n"
             "                   trustees: the old trustees who pass their shares on, as many\n"
             "                   as the current quorum (default: the most recently active)\n"
             "      --undo N     settle: cancel the first N without asking; 0 cancels none\n"
             "      --dry-run    show what would be proposed or revoked; change nothing\n");
}

/* ---- printing motions ---- */

static void print_proposed_trustees(const struct sl_order_shown *motion, struct sl_cli_out *out,
                                    void (*print)(struct sl_cli_out *, const char *, ...))
{
    char numbers[SL_WORDS_TEXT];

    print(out, _("  THESE %u PEOPLE WILL REPLACE ALL CURRENT TRUSTEES\n"), motion->newcomer_count);
    for (unsigned i = 0; i < motion->newcomer_count; i++) {
        const struct sl_order_newcomer *trustee = &motion->newcomers[i];
        sl_words_numbers(trustee->words, numbers);
        print(out,
              _("    '%s'%s: %s\n"
                "      the same verification code in numbers: %s\n"),
              sl_cli_escape(trustee->alias).text, trustee->accepted ? _(", has accepted") : "",
              trustee->words, numbers);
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
static void print_next_handover_step(const struct sl_order_shown *motion, struct sl_cli_out *out,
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

void sl_cli_print_motion(const struct sl_order_shown *motion, struct sl_cli_out *out,
                         bool to_stderr)
{
    void (*print)(struct sl_cli_out *, const char *, ...) =
        to_stderr ? sl_cli_print_stderr : sl_cli_print;
    char numbers[SL_WORDS_TEXT];
    struct sl_cli_safe_text alias = sl_cli_escape(motion->alias);

    print(out, _("motion %.*s\n"), SL_REQUEST_ID_SHOW, motion->id);
    if (strcmp(motion->what, "maker") == 0) {
        sl_words_numbers(motion->words, numbers);
        print(out,
              _("  '%s' WILL REPLACE EVERY CURRENT ADMINISTRATOR\n"
                "  an administrator adds people, kits and keepers, but cannot unlock lockers\n"),
              alias.text);
        print(out,
              _("  call '%s', and compare this verification code aloud: %s\n"
                "    the same code in numbers: %s\n"),
              alias.text, motion->words, numbers);
        print(out, "%s",
              _("    they see the key's code with their own contact file: safelight person show "
                "CONTACT\n"));
    }
    if (motion->next != NULL)
        print_proposed_trustees(motion, out, print);
    if (motion->who[0] != '\0' && motion->claimed != 0)
        print(out, _("  proposed by '%s' on %s (by their own clock)\n"),
              sl_cli_escape(motion->who).text, sl_cli_format_local_time(motion->claimed).text);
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
    if (motion->said_yes)
        print(out, "%s", _("  you voted for this motion\n"));
    if (motion->holds && motion->next != NULL)
        print_next_handover_step(motion, out, print);
}

void sl_cli_motion_json(struct sl_json_writer *writer, const struct sl_order_shown *motion)
{
    sl_json_put_string(writer, "order", motion->id);
    sl_json_put_string(writer, "what", motion->what);
    sl_cli_json_name(writer, "who", "who64", motion->who);
    sl_cli_json_name(writer, "alias", "alias64", motion->alias);
    sl_json_put_string(writer, "key", motion->key);
    sl_cli_json_verification_code(writer, "words", motion->words);
    sl_json_put_i64(writer, "claimed", motion->claimed);
    sl_json_put_u64(writer, "yes", motion->yes);
    sl_json_put_u64(writer, "need", motion->need);
    sl_json_put_u64(writer, "trustees", motion->trustees);
    sl_json_put_bool(writer, "said_yes", motion->said_yes);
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
        sl_cli_json_verification_code(writer, "words", motion->newcomers[i].words);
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

static sl_rc show_listed_motion(void *ctx, const struct sl_order_shown *motion, struct sl_err *err)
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
    sl_rc rc = sl_order_list(c->sl, &c->at, show_listed_motion, &listing, err);
    sl_json_end(listing.writer);
    SL_TRY(rc);
    if (listing.count == 0)
        sl_cli_print(&c->out, "%s", _("there are no motions\n"));
    return SL_OK;
}

static sl_rc export_motion(struct sl_cli *c, const char *id, const char *out, struct sl_err *err)
{
    struct sl_order_shown motion = { 0 };

    SL_TRY(sl_cli_reserve_stdout_if_dash(&c->out, out, err));
    SL_TRY(sl_order_write(c->sl, &c->at, id, out, &motion, err));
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
    struct sl_order_maker job = { .at = c->at, .card = contact, .dry_run = dry_run };
    struct sl_order_shown motion = { 0 };

    sl_rc rc = sl_order_maker(c->sl, &job, &motion, err);
    if (rc != SL_OK && (rc != SL_E_RETRY || motion.id[0] == '\0'))
        return rc;
    sl_cli_print_motion(&motion, &c->out, false);
    sl_cli_motion_json(sl_cli_json_begin(&c->out, c->command), &motion);
    return rc;
}

/* ---- proposing new trustees ---- */

static sl_rc propose_new_trustees(struct sl_cli *c, const struct sl_order_trustees *job,
                                  struct sl_err *err)
{
    struct sl_order_shown motion = { 0 };

    sl_rc rc = sl_order_trustees(c->sl, job, &motion, err);
    if (rc != SL_OK && (rc != SL_E_RETRY || motion.id[0] == '\0'))
        return rc;
    sl_cli_print_motion(&motion, &c->out, false);
    sl_cli_motion_json(sl_cli_json_begin(&c->out, c->command), &motion);
    return rc;
}

/* ---- `motion settle`: revoking the previous administrator ---- */

struct settle_output {
    struct sl_cli *c;
    struct sl_json_writer *writer;
    unsigned session_count;
};

static sl_rc show_previous_admin_changes(void *ctx, const struct sl_order_run *session,
                                         struct sl_err *err)
{
    struct settle_output *s = ctx;

    sl_cli_print(&s->c->out, _("%u  '%s', %s%s\n"), ++s->session_count,
                 sl_cli_escape(session->who).text, sl_cli_format_local_time(session->claimed).text,
                 session->unseen ? _("; nobody else had seen these changes yet") : "");
    for (const char *line = session->text; *line != '\0';) {
        size_t len = strcspn(line, "\n");
        sl_cli_print(&s->c->out, "     %.*s\n", (int)len, line);
        line += len + (line[len] == '\n' ? 1 : 0);
    }
    sl_json_begin_object(s->writer, NULL);
    sl_cli_json_name(s->writer, "who", "who64", session->who);
    sl_json_put_i64(s->writer, "claimed", session->claimed);
    sl_json_put_bool(s->writer, "unseen", session->unseen);
    sl_cli_json_name(s->writer, "said", "said64", session->text);
    sl_cli_message_put_list(s->writer, "said_messages", sl_view_of(session->text), '\n',
                            session->meanings);
    sl_json_end(s->writer);
    return sl_cli_flush_if_full(&s->c->out, err);
}

static sl_rc validate_undo_count(void *ctx, const char *typed, struct sl_err *err)
{
    const struct settle_output *s = ctx;
    unsigned number = 0;

    return sl_cli_parse_number_list(typed, 0, s->session_count, &number, 1) == 1
               ? SL_OK
               : sl_fail(err, SL_E_USAGE, _("enter a number from 0 to %u"), s->session_count);
}

static sl_rc ask_how_many_changes_to_cancel(void *ctx, unsigned session_count, unsigned *undo_count,
                                            struct sl_err *err)
{
    char typed[SL_CLI_ANSWER_BYTES];
    struct settle_output *s = ctx;

    s->session_count = session_count;
    if (!sl_cli_can_ask(&s->c->out))
        return sl_fail(err, SL_E_USAGE,
                       _("--undo N is missing: how many of the previous administrator's changes to "
                         "cancel, from the top of the list (0: none)"));
    sl_cli_print_wrapped_stderr(
        &s->c->out, "%s",
        _("Cancelling a change by the previous administrator undoes it for everyone, "
          "with all later changes from the same command. The previous administrator's "
          "key will be permanently revoked.\n"));
    SL_TRY(sl_cli_ask(
        s->c,
        _("how many of the previous administrator's changes to cancel, from the top of the list"),
        NULL, validate_undo_count, s, typed, err));
    (void)sl_cli_parse_number_list(typed, 0, session_count, undo_count, 1);
    return SL_OK;
}

static sl_rc revoke_previous_admin(struct sl_cli *c, unsigned undo_count, bool dry_run,
                                   struct sl_err *err)
{
    struct settle_output s = { .c = c, .writer = sl_cli_json_begin(&c->out, c->command) };
    struct sl_order_settled result = { 0 };
    struct sl_order_settle job = { .at = c->at,
                                   .undone = undo_count,
                                   .dry_run = dry_run,
                                   .each = show_previous_admin_changes,
                                   .choose = undo_count == UINT_MAX ? ask_how_many_changes_to_cancel
                                                                    : NULL,
                                   .who = &s };

    sl_json_begin_array(s.writer, "runs");
    sl_rc rc = sl_order_settle(c->sl, &job, &result, err);
    sl_json_end(s.writer);
    if (rc != SL_OK)
        return rc;
    sl_json_put_u64(s.writer, "ended", result.makers);
    sl_json_put_u64(s.writer, "undone", result.undone);
    if (dry_run)
        sl_cli_print(&c->out, "%s", _("nothing was revoked, because you used --dry-run\n"));
    else if (result.makers == 0)
        sl_cli_print(&c->out, "%s", _("the previous administrators' keys are already revoked\n"));
    else if (result.undone == 0)
        sl_cli_print_wrapped(
            &c->out, "%s",
            _("you are now the administrator: the previous administrator's key is "
              "revoked, and their changes to people, kits and keepers remain valid\n"));
    else
        sl_cli_print_wrapped(&c->out,
                             _("you are now the administrator: the previous administrator's key is "
                               "revoked, and %u of their %u changes above are cancelled\n"),
                             result.undone, result.runs);
    if (!dry_run && result.makers > 0)
        sl_cli_print_wrapped(
            &c->out, "%s",
            _("if the previous administrator's key folder was seized, replace the lockers\n"
              "that it could read:\n"
              "  safelight seized NAME\n"
              "you cannot make kits for a locker that they created after setup; replace it:\n"
              "  safelight locker new --instead-of LOCKER\n"));
    return SL_OK;
}

sl_rc sl_cmd_motion(struct sl_cli *c, struct sl_err *err)
{
    struct sl_order_trustees trustees_job = { 0 };
    const char *const *operands = NULL, *out = NULL;
    unsigned undo_count = UINT_MAX;
    size_t count = 0;
    bool dry_run = false;
    const struct sl_cli_option options[] = { { "dry-run", .flag = &dry_run },
                                             { "undo", .number = &undo_count, .max = 1000000 },
                                             { "quorum", .number = &trustees_job.quorum,
                                               .max = 16 },
                                             { "dealers", .text = &trustees_job.dealers },
                                             { "out", .text = &out },
                                             { 0 } };

    SL_TRY(sl_cli_parse_options(c, options, err));
    if (sl_cli_get_one_or_more_args(c, "[show ID | maker CONTACT | settle | trustees CONTACT...]",
                                    &operands, &count, NULL) != SL_OK)
        return list_motions(c, err);
    bool replaces_trustees = strcmp(operands[0], "trustees") == 0;
    SL_TRY(sl_cli_check_option_allowed(trustees_job.quorum > 0, replaces_trustees, "--quorum",
                                       operands[0], err));
    SL_TRY(sl_cli_check_option_allowed(trustees_job.dealers != NULL, replaces_trustees, "--dealers",
                                       operands[0], err));
    SL_TRY(sl_cli_check_option_allowed(out != NULL, strcmp(operands[0], "show") == 0, "--out",
                                       operands[0], err));
    if (strcmp(operands[0], "show") == 0 && count == 2 && undo_count == UINT_MAX && !dry_run)
        return export_motion(c, operands[1], out, err);
    if (strcmp(operands[0], "settle") == 0 && count == 1)
        return revoke_previous_admin(c, undo_count, dry_run, err);
    if (strcmp(operands[0], "maker") == 0 && count == 2 && undo_count == UINT_MAX)
        return propose_new_admin(c, operands[1], dry_run, err);
    trustees_job.at = c->at;
    trustees_job.cards = operands + 1;
    trustees_job.card_count = count - 1;
    trustees_job.dry_run = dry_run;
    if (replaces_trustees && undo_count == UINT_MAX)
        return propose_new_trustees(c, &trustees_job, err);
    return sl_fail(err, SL_E_USAGE,
                   _("`safelight motion`, which lists or proposes motions, takes no arguments, or "
                     "one of: show ID, maker CONTACT, settle, trustees CONTACT...\n"
                     "  see: safelight help motion"));
}
