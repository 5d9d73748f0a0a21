/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight testimony add: submits testimony. Warns the witness what not to write, and which traces
 * remain on this machine.
 */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/message.h"
#include "base/user_paths.h"
#include "cli/question.h"
#include "cli/testimony.h"

struct submission_printer {
    struct sl_cli_out *out;
    struct sl_json_writer *writer;
};

static sl_rc print_submitted_testimony(void *ctx, const struct sl_testimony_added *testimony,
                                       struct sl_err *err)
{
    struct submission_printer *printer = ctx;

    sl_cli_print(printer->out,
                 testimony->waits ? _("testimony %.12s is encrypted, and waiting here to be sent\n")
                                  : _("testimony %.12s was submitted\n"),
                 testimony->id);
    sl_json_begin_object(printer->writer, NULL);
    sl_json_put_string(printer->writer, "id", testimony->id);
    sl_json_put_u64(printer->writer, "text_bytes", testimony->text_bytes);
    sl_json_put_u64(printer->writer, "files", testimony->files);
    sl_json_put_bool(printer->writer, "waits", testimony->waits);
    sl_json_end(printer->writer);
    return sl_cli_flush_if_full(printer->out, err);
}

static bool reads_from_terminal(const struct sl_testimony_submit *job)
{
    bool uses_stdin = job->file_count == 0;

    for (size_t i = 0; i < job->file_count; i++)
        uses_stdin |= strcmp(job->files[i], "-") == 0;
    return uses_stdin && isatty(0) == 1;
}

static void print_witness_instructions(struct sl_cli *c)
{
    sl_cli_print_wrapped_stderr(
        &c->out, _("Are you safe now? If not, this can wait. What happened? Write as much or as "
                   "little as you like. Do not write any names, not even your own, or where "
                   "anyone lives or hides. To finish, press Ctrl-D on an empty line.\n"));
    if (sl_on_windows)
        sl_cli_print_wrapped_stderr(&c->out, _("After Ctrl-D, press Enter.\n"));
}

/* Safelight leaves no readable copy itself, but the terminal and the input files still hold the
 * testimony. */
static void warn_about_plaintext_traces(struct sl_cli *c, const struct sl_testimony_submit *job,
                                        bool typed)
{
    if (typed)
        sl_cli_print_wrapped(&c->out, "%s",
                             _("What you typed is still visible in this window: close it.\n"));
    for (size_t i = 0; i < job->file_count; i++)
        if (strcmp(job->files[i], "-") != 0)
            sl_cli_print_wrapped(
                &c->out,
                _("'%s' is still on this machine: delete it yourself. A phone or an "
                  "SSD may keep a copy.\n"),
                sl_cli_escape(job->files[i]).text);
}

/* Warns before the statement is written, because an adversary could use it as a confession. */
static sl_rc confirm_statement_risk(struct sl_cli *c, const char *reader, struct sl_err *err)
{
    sl_cli_print_wrapped_stderr(
        &c->out,
        _("Anyone who gets this statement by force can use it as your own admission that you knew "
          "about the film. The safest statement is one that is never written.\n"));
    if (strcmp(reader, "trustees") != 0 || !sl_cli_can_ask(&c->out))
        return SL_OK;
    return sl_cli_require_short_yes(
        c, _("if you are silenced, may the trustees show your statement? Type yes"), err);
}

/* $XDG_RUNTIME_DIR is preferred, because it is private to this user. */
const char *sl_cli_testimony_ram_temp_dir(void)
{
    const char *runtime_dir = getenv("XDG_RUNTIME_DIR");

    return runtime_dir != NULL && runtime_dir[0] == '/' ? runtime_dir : "/dev/shm";
}

sl_rc sl_cli_testimony_add(struct sl_cli *c, const struct sl_cli_testimony_args *args,
                           struct sl_err *err)
{
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, c->command);
    struct submission_printer printer = { &c->out, writer };
    struct sl_testimony_submit job = { .at = c->at,
                                       .locker = args->to,
                                       .about = args->about,
                                       .reader = args->reader,
                                       .memory = sl_cli_testimony_ram_temp_dir() };

    if (optind < c->argc)
        SL_TRY(sl_cli_get_one_or_more_args(c, "FILE...", &job.files, &job.file_count, err));
    job.typed = reads_from_terminal(&job);
    if (job.reader != NULL && c->at.kit == NULL)
        SL_TRY(confirm_statement_risk(c, job.reader, err));
    if (job.typed)
        print_witness_instructions(c);
    sl_json_begin_array(writer, "told");
    sl_rc rc = sl_testimony_submit(c->sl, &job, print_submitted_testimony, &printer, err);
    sl_json_end(writer);
    if (rc == SL_OK || rc == SL_E_UNSAFE)
        warn_about_plaintext_traces(c, &job, job.typed);
    return rc;
}
