/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Code shared by `approve` and `refuse`: parses the arguments, shows the request, asks for
 * confirmation before an approval, and sends the answer.
 */
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"

struct answer_args {
    const char *command;
    bool skip_confirmation; /* set by --yes, and for every refusal */
    bool dry_run;
};

static sl_rc parse_answer_args(struct sl_cli *c, struct answer_args *args,
                               struct sl_answer_job *job, struct sl_err *err)
{
    const struct sl_cli_option options[] = {
        { "in", .text = &job->in, .is_path = true },
        { "out", .text = &job->out, .is_path = true },
        /* For `refuse`, the NULL name ends the table at this row. */
        { job->yes ? "vouch" : NULL, .flag = &job->vouch },
        { "yes", .flag = &args->skip_confirmation },
        { "dry-run", .flag = &args->dry_run, .is_dry_run = true },
        { "now", .flag = &job->now },
        { "watched", .text = &job->watched, .is_path = true },
        { "names", .text = &job->names, .is_path = true },
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    job->at = c->at;
    SL_TRY(sl_cli_get_args(c, 0, 1, "[ID]", &job->id, err));
    if (job->id == NULL && job->in == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("%s needs one request: give its ID, or --in FILE if it came as a file"),
                       args->command);
    if (job->in != NULL && job->out == NULL)
        return sl_fail(
            err, SL_E_USAGE,
            _("--out FILE is missing: a request that came as a file is answered with a file"));
    return sl_cli_reserve_stdout_if_dash(&c->out, job->out, err);
}

/* Shows the unlock request, and asks the trustee to confirm the approval. */
static sl_rc confirm_unlock_request(void *ctx, const struct sl_request_line *request,
                                    const struct sl_request_subject *subject, struct sl_err *err)
{
    struct sl_cli *c = ctx;
    struct sl_cli_request_text text;

    sl_cli_describe_unlock_request(request, subject, &text);
    sl_cli_print_stderr(&c->out, "%s", text.text);
    return sl_cli_require_full_yes_if_terminal(
        c, _("Approve this request? Type yes, or anything else to cancel (typing is hidden): "),
        _("no answer was given"), err);
}

static sl_rc confirm_text_to_sign(void *ctx, const struct sl_text_line *request, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_CLI_TEXT_TO_SIGN_MAX);
    struct sl_cli *c = ctx;

    SL_TRY(sl_cli_describe_text_to_sign(request, &text, err));
    sl_cli_print_stderr(&c->out, "%s", (const char *)text.at);
    return sl_cli_require_full_yes_if_terminal(
        c,
        _("Sign this text? Readers will take it as a statement by the film-makers. Type yes, or "
          "anything else to cancel (typing is hidden): "),
        _("nothing was signed"), err);
}

static sl_rc confirm_motion(void *ctx, const struct sl_motion_shown *motion, struct sl_err *err)
{
    struct sl_cli *c = ctx;

    sl_cli_print_motion(motion, &c->out, true);
    return sl_cli_require_full_yes_if_terminal(
        c,
        _("Have you spoken with each person named above, and do the verification codes match? Type "
          "yes, or anything else to cancel (typing is hidden): "),
        _("no answer was given"), err);
}

/* ---- --dry-run: all checks and warnings, up to the point where the trustee would be asked ---- */

struct preview {
    struct sl_cli *c;
    bool shown;
};

/* Opens a JSON object with the key `subject`, and returns the writer. */
static struct sl_json_writer *begin_preview_json(struct preview *preview, const char *key)
{
    struct sl_json_writer *writer = sl_cli_json_begin(&preview->c->out, "approve");

    preview->shown = true;
    sl_json_begin_object(writer, key);
    return writer;
}

/* Closes the JSON object, and returns SL_E_CANCELLED so that no answer is sent. */
static sl_rc end_preview(struct sl_json_writer *writer, struct sl_err *err)
{
    sl_json_end(writer);
    return sl_fail(err, SL_E_CANCELLED, "%s", _("no answer was given"));
}

static sl_rc preview_unlock_request(void *ctx, const struct sl_request_line *request,
                                    const struct sl_request_subject *subject, struct sl_err *err)
{
    struct preview *preview = ctx;
    struct sl_json_writer *writer = begin_preview_json(preview, "would_approve");
    struct sl_cli_request_text text;

    sl_cli_describe_unlock_request(request, subject, &text);
    sl_cli_print(&preview->c->out, "%s", text.text);
    sl_cli_unlock_request_json(writer, request, subject);
    return end_preview(writer, err);
}

static sl_rc preview_text_to_sign(void *ctx, const struct sl_text_line *request, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_CLI_TEXT_TO_SIGN_MAX);
    struct preview *preview = ctx;

    SL_TRY(sl_cli_describe_text_to_sign(request, &text, err));
    struct sl_json_writer *writer = begin_preview_json(preview, "would_sign");
    sl_cli_print(&preview->c->out, "%s", (const char *)text.at);
    sl_cli_text_to_sign_json(writer, request);
    return end_preview(writer, err);
}

static sl_rc preview_motion(void *ctx, const struct sl_motion_shown *motion, struct sl_err *err)
{
    struct preview *preview = ctx;
    struct sl_json_writer *writer = begin_preview_json(preview, "would_vote");

    sl_cli_print_motion(motion, &preview->c->out, false);
    sl_cli_motion_json(writer, motion);
    return end_preview(writer, err);
}

static sl_rc dry_run_approval(struct sl_cli *c, struct sl_answer_job job, struct sl_err *err)
{
    struct preview preview = { .c = c };
    struct sl_answered result = { 0 };

    job.confirm_subject = preview_unlock_request;
    job.confirm_text = preview_text_to_sign;
    job.confirm_motion = preview_motion;
    job.ctx = &preview;
    sl_rc rc = sl_answer_request(c->sl, &job, &result, err);
    if (rc != SL_OK && !preview.shown)
        return rc;
    if (!preview.shown) /* No preview callback ran, because this trustee has already answered. */
        (void)sl_cli_json_begin(&c->out, "approve");
    sl_cli_print(&c->out, "%s\n", _("no answer was given"));
    return SL_OK;
}

static void print_whether_answer_delivered(struct sl_cli *c, bool delivered)
{
    sl_cli_print(&c->out, "%s",
                 delivered ? _("  the answer is recorded in the journal\n")
                           : _("  the answer has not been delivered yet\n"));
}

static void report_motion_answer(struct sl_cli *c, const char *command,
                                 const struct sl_answered *result, bool delivered)
{
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, command);
    bool share_passed_on = strcmp(result->did, "dealt") == 0,
         handed_over = strcmp(result->did, "handed-over") == 0;

    sl_cli_print(&c->out,
                 share_passed_on
                     ? _("motion %.*s: your share has been passed on to the new trustees\n")
                 : handed_over ? _("motion %.*s: you have handed over to the new trustees\n")
                 : strcmp(result->did, "yes") == 0
                     ? _("you voted for motion %.*s\n")
                     : _("motion %.*s: you have completed all of your steps\n"),
                 SL_REQUEST_ID_SHOW, result->line.id);
    print_whether_answer_delivered(c, delivered);
    sl_json_put_string(writer, "did", result->did);
    sl_json_put_bool(writer, "yes", true);
    sl_json_put_string(writer, "order", result->line.id);
}

static void report_signing_answer(struct sl_cli *c, const char *command,
                                  const struct sl_answer_job *job, const struct sl_answered *result,
                                  bool delivered)
{
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, command);

    sl_cli_print(&c->out,
                 job->yes ? _("text %.*s is signed\n") : _("you refused to sign text %.*s\n"),
                 SL_REQUEST_ID_SHOW, result->line.id);
    if (job->out != NULL)
        sl_cli_print(&c->out,
                     _("  the signature is in '%s': send it to the person collecting signatures\n"),
                     sl_cli_escape(job->out).text);
    else
        print_whether_answer_delivered(c, delivered);
    sl_json_put_bool(writer, "yes", job->yes);
    sl_json_put_string(writer, "text", result->line.id);
    sl_cli_json_name(writer, "out", "out64", job->out);
}

static void report_unlock_answer(struct sl_cli *c, const char *command,
                                 const struct sl_answer_job *job, const struct sl_answered *result,
                                 bool delivered)
{
    struct sl_cli_safe_text locker = sl_cli_escape(result->locker);

    sl_cli_print(&c->out,
                 job->yes ? _("you approved request %.*s, locker '%s'\n")
                          : _("you refused request %.*s, locker '%s'\n"),
                 SL_REQUEST_ID_SHOW, result->line.id, locker.text);
    if (job->out == NULL)
        print_whether_answer_delivered(c, delivered);
    else if (strcmp(job->out, "-") != 0)
        sl_cli_print(&c->out, _("  the answer is in '%s': send it to the requester\n"),
                     sl_cli_escape(job->out).text);
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, command);
    sl_json_put_bool(writer, "yes", job->yes);
    sl_cli_json_name(writer, "out", "out64", job->out);
    sl_cli_unlock_request_json(writer, &result->line, &result->subject);
}

sl_rc sl_cli_run_answer_command(struct sl_cli *c, bool approve, struct sl_err *err)
{
    struct answer_args args = { .command = approve ? "approve" : "refuse",
                                .skip_confirmation = !approve };
    struct sl_answer_job job = { .yes = approve };
    struct sl_answered result = { 0 };
    struct sl_cli_request_text text;

    SL_TRY(parse_answer_args(c, &args, &job, err));
    if (args.dry_run)
        return dry_run_approval(c, job, err);
    job.confirm_subject = args.skip_confirmation ? NULL : confirm_unlock_request;
    job.confirm_text = args.skip_confirmation ? NULL : confirm_text_to_sign;
    job.confirm_motion = args.skip_confirmation ? NULL : confirm_motion;
    job.ctx = c;
    sl_rc rc = sl_answer_request(c->sl, &job, &result, err);
    if (rc != SL_OK && (rc != SL_E_RETRY || !result.line.answered))
        return rc;
    if (result.motion) {
        report_motion_answer(c, args.command, &result, rc == SL_OK);
        return rc;
    }
    if (result.text) {
        report_signing_answer(c, args.command, &job, &result, rc == SL_OK);
        return rc;
    }
    sl_cli_describe_unlock_request(&result.line, &result.subject, &text);
    if (args.skip_confirmation && approve)
        sl_cli_print(&c->out, "%s", text.text);
    report_unlock_answer(c, args.command, &job, &result, rc == SL_OK);
    return rc;
}
