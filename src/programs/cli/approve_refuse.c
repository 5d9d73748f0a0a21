/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Code shared by `approve` and `refuse`: parses the arguments, shows the request, asks for
 * confirmation before an approval, and sends the answer.
 */
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"

struct words {
    const char *verb;
    bool sure; /* nothing is asked: --yes, or a refusal */
    bool dry_run;
};

static sl_rc read_words(struct sl_cli *c, struct words *w, struct sl_answer_job *job,
                        struct sl_err *err)
{
    const struct sl_cli_option own[] = {
        { "in", .word = &job->in },
        { "out", .word = &job->out },
        { job->yes ? "vouch" : NULL, .yes = &job->vouch }, /* a refusal has no more */
        { "yes", .yes = &w->sure },
        { "dry-run", .yes = &w->dry_run },
        { "now", .yes = &job->now },
        { "watched", .word = &job->watched },
        { "names", .word = &job->names },
        { 0 },
    };

    SL_TRY(sl_cli_read(c, own, err));
    job->at = c->at;
    SL_TRY(sl_cli_words(c, 0, 1, "[ID]", &job->id, err));
    if (job->id == NULL && job->in == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("%s needs one request: give its ID, or --in FILE if it came as a file"),
                       w->verb);
    if (job->in != NULL && job->out == NULL)
        return sl_fail(
            err, SL_E_USAGE,
            _("--out FILE is missing: a request that came as a file is answered with a file"));
    return sl_cli_take_stdout(&c->out, job->out, err);
}

/* Show what would be answered, and ask. */
static sl_rc confirm(void *who, const struct sl_request_line *line,
                     const struct sl_request_subject *subject, struct sl_err *err)
{
    struct sl_cli *c = who;
    struct sl_cli_request_text text;

    sl_cli_request_text(line, subject, &text);
    sl_cli_tell(&c->out, "%s", text.text);
    return sl_cli_want_yes(
        c, _("Approve this request? Type yes, or anything else to cancel (typing is hidden): "),
        _("no answer was given"), err);
}

static sl_rc confirm_text(void *who, const struct sl_text_line *line, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_CLI_TEXT_ROOM);
    struct sl_cli *c = who;

    SL_TRY(sl_cli_text_line(line, &text, err));
    sl_cli_tell(&c->out, "%s", (const char *)text.at);
    return sl_cli_want_yes(
        c,
        _("Sign this text? Readers will take it as a statement by the film-makers. Type yes, or "
          "anything else to cancel (typing is hidden): "),
        _("nothing was signed"), err);
}

static sl_rc confirm_order(void *who, const struct sl_order_shown *line, struct sl_err *err)
{
    struct sl_cli *c = who;

    sl_cli_order_text(line, &c->out, true);
    return sl_cli_want_yes(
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

/* Returns the JSON writer, inside the object that describes the subject. */
static struct sl_json_pen *begin_preview(struct preview *p, const char *subject)
{
    struct sl_json_pen *pen = sl_cli_pen(&p->c->out, "approve");

    p->shown = true;
    sl_json_object(pen, subject);
    return pen;
}

static sl_rc end_preview(struct sl_json_pen *pen, struct sl_err *err)
{
    sl_json_end(pen);
    return sl_fail(err, SL_E_CANCELLED, "%s", _("no answer was given"));
}

static sl_rc preview_request(void *who, const struct sl_request_line *line,
                             const struct sl_request_subject *subject, struct sl_err *err)
{
    struct preview *p = who;
    struct sl_json_pen *pen = begin_preview(p, "would_approve");
    struct sl_cli_request_text text;

    sl_cli_request_text(line, subject, &text);
    sl_cli_print(&p->c->out, "%s", text.text);
    sl_cli_request_json(pen, line, subject);
    return end_preview(pen, err);
}

static sl_rc preview_text(void *who, const struct sl_text_line *line, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_CLI_TEXT_ROOM);
    struct preview *p = who;

    SL_TRY(sl_cli_text_line(line, &text, err));
    struct sl_json_pen *pen = begin_preview(p, "would_sign");
    sl_cli_print(&p->c->out, "%s", (const char *)text.at);
    sl_cli_text_json(pen, line);
    return end_preview(pen, err);
}

static sl_rc preview_order(void *who, const struct sl_order_shown *line, struct sl_err *err)
{
    struct preview *p = who;
    struct sl_json_pen *pen = begin_preview(p, "would_vote");

    sl_cli_order_text(line, &p->c->out, false);
    sl_cli_order_json(pen, line);
    return end_preview(pen, err);
}

static sl_rc preview(struct sl_cli *c, struct sl_answer_job job, struct sl_err *err)
{
    struct preview p = { .c = c };
    struct sl_answered got = { 0 };

    job.confirm_subject = preview_request;
    job.confirm_text = preview_text;
    job.confirm_order = preview_order;
    job.who = &p;
    sl_rc rc = sl_answer_request(c->sl, &job, &got, err);
    if (rc != SL_OK && !p.shown)
        return rc;
    if (!p.shown) /* this trustee has answered already */
        (void)sl_cli_pen(&c->out, "approve");
    sl_cli_print(&c->out, "%s\n", _("no answer was given"));
    return SL_OK;
}

static void show_where(struct sl_cli *c, bool arrived)
{
    sl_cli_print(&c->out, "%s",
                 arrived ? _("  the answer is recorded in the journal\n")
                         : _("  the answer has not been delivered yet\n"));
}

static void show_order(struct sl_cli *c, const char *verb, const struct sl_answered *got,
                       bool arrived)
{
    struct sl_json_pen *pen = sl_cli_pen(&c->out, verb);
    bool dealt = strcmp(got->did, "dealt") == 0, handed = strcmp(got->did, "handed-over") == 0;

    sl_cli_print(&c->out,
                 dealt    ? _("motion %.*s: your share has been passed on to the new trustees\n")
                 : handed ? _("motion %.*s: you have handed over to the new trustees\n")
                 : strcmp(got->did, "yes") == 0
                     ? _("you voted for motion %.*s\n")
                     : _("motion %.*s: you have completed all of your steps\n"),
                 SL_REQUEST_ID_SHOW, got->line.id);
    show_where(c, arrived);
    sl_json_word(pen, "did", got->did);
    sl_json_bool(pen, "yes", true);
    sl_json_word(pen, "order", got->line.id);
}

static void show_text(struct sl_cli *c, const char *verb, const struct sl_answer_job *job,
                      const struct sl_answered *got, bool arrived)
{
    struct sl_json_pen *pen = sl_cli_pen(&c->out, verb);

    sl_cli_print(&c->out,
                 job->yes ? _("text %.*s is signed\n") : _("you refused to sign text %.*s\n"),
                 SL_REQUEST_ID_SHOW, got->line.id);
    if (job->out != NULL)
        sl_cli_print(&c->out,
                     _("  the signature is in '%s': send it to the person collecting signatures\n"),
                     sl_cli_show(job->out).text);
    else
        show_where(c, arrived);
    sl_json_bool(pen, "yes", job->yes);
    sl_json_word(pen, "text", got->line.id);
    sl_cli_pen_name(pen, "out", "out64", job->out);
}

static void show(struct sl_cli *c, const char *verb, const struct sl_answer_job *job,
                 const struct sl_answered *got, bool arrived)
{
    struct sl_cli_shown locker = sl_cli_show(got->locker);

    sl_cli_print(&c->out,
                 job->yes ? _("you approved request %.*s, locker '%s'\n")
                          : _("you refused request %.*s, locker '%s'\n"),
                 SL_REQUEST_ID_SHOW, got->line.id, locker.text);
    if (job->out == NULL)
        show_where(c, arrived);
    else if (strcmp(job->out, "-") != 0)
        sl_cli_print(&c->out, _("  the answer is in '%s': send it to the requester\n"),
                     sl_cli_show(job->out).text);
    struct sl_json_pen *pen = sl_cli_pen(&c->out, verb);
    sl_json_bool(pen, "yes", job->yes);
    sl_cli_pen_name(pen, "out", "out64", job->out);
    sl_cli_request_json(pen, &got->line, &got->subject);
}

sl_rc sl_cli_answer(struct sl_cli *c, bool yes, struct sl_err *err)
{
    struct words w = { .verb = yes ? "approve" : "refuse", .sure = !yes };
    struct sl_answer_job job = { .yes = yes };
    struct sl_answered got = { 0 };
    struct sl_cli_request_text text;

    SL_TRY(read_words(c, &w, &job, err));
    if (w.dry_run)
        return preview(c, job, err);
    job.confirm_subject = w.sure ? NULL : confirm;
    job.confirm_text = w.sure ? NULL : confirm_text;
    job.confirm_order = w.sure ? NULL : confirm_order;
    job.who = c;
    sl_rc rc = sl_answer_request(c->sl, &job, &got, err);
    if (rc != SL_OK && (rc != SL_E_RETRY || !got.line.answered))
        return rc;
    if (got.order) {
        show_order(c, w.verb, &got, rc == SL_OK);
        return rc;
    }
    if (got.text) {
        show_text(c, w.verb, &job, &got, rc == SL_OK);
        return rc;
    }
    sl_cli_request_text(&got.line, &got.subject, &text);
    if (w.sure && yes)
        sl_cli_print(&c->out, "%s", text.text);
    show(c, w.verb, &job, &got, rc == SL_OK);
    return rc;
}
