/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight unlock: asks the trustees to unlock a locker, or collects their answers.
 */
#include <fcntl.h>
#include <safelight/plugged.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/question.h"

const char *sl_cli_unlock_page(void)
{
    return _("ask the trustees to unlock a locker; collect their answers\n"
             "\n"
             "usage: safelight unlock LOCKER --reason TEXT [--expires DAYS] [--again]\n"
             "                               [--out FILE]\n"
             "       safelight unlock LOCKER [--in FILE]...\n"
             "\n"
             "With a reason, this sends a request. Without one, it collects the answers. The\n"
             "locker is unlocked when enough trustees have approved. Exit 6 means that answers\n"
             "are still missing. The request (--out) and the answers (--in) can also be\n"
             "exchanged as files, and then no keeper is needed.\n"
             "\n"
             "`safelight open` is another name for this command.\n"
             "\n"
             "      --reason TEXT       your reason, for the trustees to read. Omit it to be\n"
             "                          asked, which keeps it out of the shell's history\n"
             "      --reason-file FILE  read the reason from FILE (- is standard input)\n"
             "      --expires DAYS      days until the request expires (default: 30; 0: never)\n"
             "      --out FILE          write the request to FILE, not to the keepers\n"
             "      --in FILE           an answer that came as a file (may be repeated)\n"
             "      --again             send a new request although one is pending\n");
}

#define EXPIRES_MAX 36500u
#define REASON_MOST 600u /* bytes; see sl_open */

static sl_rc read_words(struct sl_cli *c, struct sl_open *job, struct sl_err *err)
{
    const struct sl_cli_option own[] = {
        { "reason", .word = &job->reason },
        { "reason-file", .word = &job->reason_file },
        { "expires", .number = &job->expires_days, .most = EXPIRES_MAX },
        { "out", .word = &job->out },
        { "in", .list = &job->in, .count = &job->in_count },
        { "again", .yes = &job->again },
        { 0 },
    };

    SL_TRY(sl_cli_read(c, own, err));
    if (job->reason != NULL && job->reason_file != NULL)
        return sl_fail(err, SL_E_USAGE, _("--reason and --reason-file cannot be used together"));
    job->at = c->at;
    return sl_cli_words(c, 1, 1, "LOCKER", &job->locker, err);
}

static void print_answers(struct sl_cli_out *o, const struct sl_opening *s)
{
    for (unsigned i = 0; i < s->trustee_count; i++) {
        const struct sl_trustee_said *t = &s->trustees[i];
        const char *said = t->lied  ? _("invalid answer")
                           : t->yes ? _("yes")
                           : t->no  ? _("no")
                                    : _("no answer yet");
        sl_cli_print(o, "  %-16s %s\n", sl_cli_show(t->alias).text, said);
    }
}

static void print(struct sl_cli_out *o, const struct sl_open *job, const struct sl_opening *s,
                  bool written)
{
    struct sl_cli_shown locker = sl_cli_show(job->locker);

    if (s->open) {
        sl_cli_print(o,
                     s->was_open ? _("locker '%s' was already unlocked here\n")
                                 : _("locker '%s' is unlocked here\n"),
                     locker.text);
    } else {
        sl_cli_print(o, _("locker '%s' is locked: %u approved, %u needed\n"), locker.text, s->yes,
                     s->need);
    }
    if (!s->was_open)
        print_answers(o, s);
    if (s->open || s->request[0] == '\0')
        return;
    sl_cli_print(
        o, s->asked ? _("created request %.*s\n") : _("waiting for answers to request %.*s\n"),
        SL_REQUEST_ID_SHOW, s->request);
    sl_cli_print_words(o, _("verification code (request):"), s->words);
    if (written)
        sl_cli_sentence(
            o,
            _("  the request is in '%s': send it to the trustees, read its verification code\n"
              "  aloud to them, and import their answers with --in\n"),
            sl_cli_show(job->out).text);
    else
        sl_cli_print(o, "%s",
                     _("  run this command again without a reason to collect the answers\n"));
}

static void write_json(struct sl_json_pen *p, const struct sl_open *job, const struct sl_opening *s,
                       bool written)
{
    sl_cli_pen_name(p, "locker", "locker64", job->locker);
    sl_json_bool(p, "open", s->open);
    sl_json_bool(p, "was_open", s->was_open);
    sl_json_bool(p, "asked", s->asked);
    sl_json_word(p, "request", s->request);
    sl_cli_pen_words(p, "words", s->words);
    if (written)
        sl_cli_pen_name(p, "out", "out64", job->out);
    sl_json_u64(p, "quorum", s->need);
    sl_json_u64(p, "yes", s->yes);
    sl_json_u64(p, "no", s->no);
    sl_json_u64(p, "lied", s->lied);
    sl_json_array(p, "trustees");
    for (unsigned i = 0; i < s->trustee_count; i++) {
        const struct sl_trustee_said *t = &s->trustees[i];
        sl_json_object(p, NULL);
        sl_cli_pen_name(p, "alias", "alias64", t->alias);
        sl_json_word(p, "said", t->lied ? "lied" : t->yes ? "yes" : t->no ? "no" : "nothing");
        sl_json_end(p);
    }
    sl_json_end(p);
}

/* Whether anything was asked already is known once the home is open. */
static sl_rc ask_or_collect(struct sl_cli *c, const struct sl_open *job, struct sl_opening *ret,
                            struct sl_err *err)
{
    char typed[SL_CLI_TYPED];
    struct sl_open full = *job;

    if (job->reason != NULL || job->reason_file != NULL || !sl_cli_can_ask(&c->out))
        return sl_open_locker(c->sl, job, ret, err);
    sl_keep_passphrase(c->sl);
    sl_rc rc = sl_open_locker(c->sl, job, ret, err);
    if (rc != SL_E_USAGE || strcmp(err->kind, "no-reason") != 0)
        return rc;
    sl_cli_explain(&c->out, "%.*s\n", (int)strcspn(err->text, "\n"), err->text);
    SL_TRY(sl_cli_ask_text(c, _("reason for unlocking the locker (the trustees will read this)"),
                           REASON_MOST, typed, err));
    full.reason = typed;
    return sl_open_locker(c->sl, &full, ret, err);
}

sl_rc sl_cli_unlock(struct sl_cli *c, struct sl_err *err)
{
    struct sl_open job = { .expires_days = SL_EXPIRES_DAYS };
    struct sl_opening got = { 0 };

    SL_TRY(read_words(c, &job, err));
    SL_TRY(sl_cli_take_stdout(&c->out, job.out, err));
    sl_rc rc = ask_or_collect(c, &job, &got, err);
    bool written = rc == SL_OK && job.out != NULL && !got.open;
    sl_cli_bar_off(&c->out);
    if (rc == SL_OK || (rc != SL_E_USAGE && got.trustee_count > 0)) {
        print(&c->out, &job, &got, written);
        struct sl_json_pen *pen = sl_cli_pen(&c->out, c->command);
        write_json(pen, &job, &got, written);
    }
    return rc;
}
