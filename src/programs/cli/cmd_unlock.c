/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight unlock: asks the trustees to unlock a locker, or collects their answers.
 */
#include <fcntl.h>
#include <safelight.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/question.h"

const char *sl_cmd_unlock_help(void)
{
    return _("ask the trustees to unlock a locker; collect their answers\n"
             "\n"
             "usage: safelight unlock LOCKER --reason TEXT [--expires DAYS] [--again]\n"
             "                               [--out FILE]\n"
             "       safelight unlock LOCKER [--in FILE]...\n"
             "       safelight unlock LOCKER --write\n"
             "\n"
             "With a reason, this sends a request. Without one, it collects the answers. The\n"
             "locker is unlocked when enough trustees have approved. Exit 6 means that answers\n"
             "are still missing. The request (--out) and the answers (--in) can also be\n"
             "exchanged as files, and then no keeper is needed.\n"
             "\n"
             "      --reason TEXT       your reason, for the trustees to read. Omit it to be\n"
             "                          asked, which keeps it out of the shell's history\n"
             "      --reason-file FILE  read the reason from FILE (- is standard input)\n"
             "      --expires DAYS      days until the request expires (default: 30; 0: never)\n"
             "      --out FILE          write the request to FILE, not to the keepers\n"
             "      --in FILE           an answer that came as a file (may be repeated)\n"
             "      --again             send a new request although one is pending\n"
             "      --write             write to this unlocked replacement from now on. First\n"
             "                          call the administrator: did they create it?\n");
}

#define EXPIRES_DAYS_MAX 36500u
/* sl_unlock_locker() refuses a request whose reason is longer than this. */
#define REASON_BYTES_MAX 600u

static sl_rc parse_unlock_options(struct sl_cli *c, struct sl_unlock *job, bool *confirm,
                                  struct sl_err *err)
{
    const struct sl_cli_option options[] = {
        { "reason", .text = &job->reason },
        { "reason-file", .text = &job->reason_file, .is_path = true },
        { "expires", .number = &job->expires_days, .max = EXPIRES_DAYS_MAX },
        { "out", .text = &job->out, .is_path = true },
        { "in", .list = &job->in, .count = &job->in_count, .is_path = true },
        { "again", .flag = &job->again },
        { "write", .flag = confirm },
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    if (job->reason != NULL && job->reason_file != NULL)
        return sl_fail(err, SL_E_USAGE, _("--reason and --reason-file cannot be used together"));
    job->at = c->at;
    return sl_cli_get_args(c, 1, 1, "LOCKER", &job->locker, err);
}

static void print_trustee_answers(struct sl_cli_out *o, const struct sl_unlock_result *state)
{
    for (unsigned i = 0; i < state->trustee_count; i++) {
        const struct sl_trustee_answer *t = &state->trustees[i];
        const char *answer = t->lied  ? _("invalid answer")
                             : t->yes ? _("yes")
                             : t->no  ? _("no")
                                      : _("no answer yet");
        sl_cli_print(o, "  %-16s %s\n", sl_cli_escape(t->alias).text, answer);
    }
}

static void print_unlock_state(struct sl_cli_out *o, const struct sl_unlock *job,
                               const struct sl_unlock_result *state, bool request_written)
{
    struct sl_cli_safe_text locker = sl_cli_escape(job->locker);

    if (state->unlocked) {
        sl_cli_print(o,
                     state->was_unlocked ? _("locker '%s' was already unlocked here\n")
                                         : _("locker '%s' is unlocked here\n"),
                     locker.text);
    } else {
        sl_cli_print(o, _("locker '%s' is locked: %u approved, %u needed\n"), locker.text,
                     state->yes, state->need);
    }
    if (!state->was_unlocked)
        print_trustee_answers(o, state);
    if (state->unlocked || state->request[0] == '\0')
        return;
    sl_cli_print(
        o, state->asked ? _("created request %.*s\n") : _("waiting for answers to request %.*s\n"),
        SL_REQUEST_ID_SHOW, state->request);
    sl_cli_print_verification_code(o, _("verification code (request):"), state->code);
    if (request_written)
        sl_cli_print_wrapped(
            o,
            _("  the request is in '%s': send it to the trustees, read its verification code\n"
              "  aloud to them, and import their answers with --in\n"),
            sl_cli_escape(job->out).text);
    else
        sl_cli_print(o, "%s",
                     _("  run this command again without a reason to collect the answers\n"));
}

static void write_unlock_json(struct sl_json_writer *writer, const struct sl_unlock *job,
                              const struct sl_unlock_result *state, bool request_written)
{
    sl_cli_json_name(writer, "locker", "locker64", job->locker);
    sl_json_put_bool(writer, "open", state->unlocked);
    sl_json_put_bool(writer, "was_open", state->was_unlocked);
    sl_json_put_bool(writer, "asked", state->asked);
    sl_json_put_string(writer, "request", state->request);
    sl_cli_json_verification_code(writer, "words", state->code);
    if (request_written)
        sl_cli_json_name(writer, "out", "out64", job->out);
    sl_json_put_u64(writer, "quorum", state->need);
    sl_json_put_u64(writer, "yes", state->yes);
    sl_json_put_u64(writer, "no", state->no);
    sl_json_put_u64(writer, "lied", state->lied);
    sl_json_begin_array(writer, "trustees");
    for (unsigned i = 0; i < state->trustee_count; i++) {
        const struct sl_trustee_answer *t = &state->trustees[i];
        sl_json_begin_object(writer, NULL);
        sl_cli_json_name(writer, "alias", "alias64", t->alias);
        sl_json_put_string(writer, "said",
                           t->lied  ? "lied"
                           : t->yes ? "yes"
                           : t->no  ? "no"
                                    : "nothing");
        sl_json_end(writer);
    }
    sl_json_end(writer);
}

/* Only a new request needs a reason, and only the unlocked key folder shows whether a request is
 * pending. So try without a reason first, and ask the user for one if it is needed. */
static sl_rc unlock_asking_reason(struct sl_cli *c, const struct sl_unlock *job,
                                  struct sl_unlock_result *ret, struct sl_err *err)
{
    char typed[SL_CLI_ANSWER_BYTES];
    struct sl_unlock with_reason = *job;

    if (job->reason != NULL || job->reason_file != NULL || !sl_cli_can_ask(&c->out))
        return sl_unlock_locker(c->sl, job, ret, err);
    sl_remember_passphrase(c->sl);
    sl_rc rc = sl_unlock_locker(c->sl, job, ret, err);
    if (rc != SL_E_USAGE || strcmp(err->kind, "no-reason") != 0)
        return rc;
    sl_cli_print_wrapped_stderr(&c->out, "%.*s\n", (int)strcspn(err->text, "\n"), err->text);
    SL_TRY(sl_cli_ask_text(c, _("reason for unlocking the locker (the trustees will read this)"),
                           REASON_BYTES_MAX, typed, err));
    with_reason.reason = typed;
    return sl_unlock_locker(c->sl, &with_reason, ret, err);
}

static sl_rc confirm_replacement(struct sl_cli *c, const struct sl_unlock *job, struct sl_err *err)
{
    if (job->reason != NULL || job->reason_file != NULL || job->out != NULL || job->in_count > 0 ||
        job->again || job->expires_days != SL_EXPIRES_DAYS)
        return sl_fail(err, SL_E_USAGE,
                       _("--write takes no other option: unlock the locker first"));
    SL_TRY(sl_locker_confirm_replacement(c->sl, &c->at, job->locker, err));
    sl_cli_print_wrapped(
        &c->out,
        _("this key folder now writes to locker '%s', even if you type the old locker's name\n"),
        sl_cli_escape(job->locker).text);
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, c->command);
    sl_cli_json_name(writer, "locker", "locker64", job->locker);
    sl_json_put_bool(writer, "writable", true);
    return SL_OK;
}

sl_rc sl_cmd_unlock(struct sl_cli *c, struct sl_err *err)
{
    struct sl_unlock job = { .expires_days = SL_EXPIRES_DAYS };
    struct sl_unlock_result state = { 0 };
    bool confirm = false;

    SL_TRY(parse_unlock_options(c, &job, &confirm, err));
    if (confirm)
        return confirm_replacement(c, &job, err);
    SL_TRY(sl_cli_reserve_stdout_if_dash(&c->out, job.out, err));
    sl_rc rc = unlock_asking_reason(c, &job, &state, err);
    bool request_written = rc == SL_OK && job.out != NULL && !state.unlocked;
    sl_cli_erase_progress(&c->out);
    if (rc == SL_OK || (rc != SL_E_USAGE && state.trustee_count > 0)) {
        print_unlock_state(&c->out, &job, &state, request_written);
        struct sl_json_writer *writer = sl_cli_json_begin(&c->out, c->command);
        write_unlock_json(writer, &job, &state, request_written);
    }
    return rc;
}
