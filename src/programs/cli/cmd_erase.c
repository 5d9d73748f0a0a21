/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight erase: erases and tests an empty card or disk.
 */
#include "base/amount.h"
#include "base/message.h"
#include "cli/cmd.h"
#include "cli/progress_bar.h"
#include "cli/question.h"
#include "erase/erase.h"

#define ASSUMED_BYTES_S 100000000u /* for writing, and again for reading */

const char *sl_cmd_erase_help(void)
{
    return _("erase and test an empty card or disk\n"
             "\n"
             "usage: safelight erase [--test] [--size SIZE] [--dry-run] [--yes] FOLDER\n"
             "\n"
             "After formatting, free programs can still recover the footage. erase fills the\n"
             "free space, verifies every byte, and removes its own files. That also finds a\n"
             "counterfeit disk. It needs no key, and continues after an interruption.\n"
             "\n"
             "Format the card first: erase deletes none of your files. FOLDER is its top\n"
             "folder. You may be asked to unplug it once. A laboratory may still find traces\n"
             "in flash memory. Do not erase a card that somebody has demanded.\n"
             "\n"
             "      --test       only test a new disk, with any file system\n"
             "      --size SIZE  the size on its label, such as 64G: fail if much less fits\n"
             "      --dry-run    only check that it is empty, and show the size\n"
             "      --yes        do not ask; footage that was on it is lost for good\n");
}

struct erase_command {
    struct sl_cli *c;
    struct sl_erase job;
    bool yes;
};

static void print_plan(const struct erase_command *command, const struct sl_erase_plan *plan)
{
    struct sl_cli_out *out = &command->c->out;

    sl_cli_print_wrapped_stderr(
        out, _("'%s' is empty. Writing and verifying %s takes about %s at 100 MB/s.\n"),
        sl_cli_escape(command->job.folder).text, sl_amount_format_bytes(plan->bytes).text,
        sl_cli_format_duration(2 * plan->bytes / ASSUMED_BYTES_S).text);
    if (plan->is_resumed)
        sl_cli_print_wrapped_stderr(out, "%s", _("This continues an interrupted run.\n"));
    if (plan->must_unplug)
        sl_cli_print_wrapped_stderr(out, "%s", _("You will be asked to unplug it once.\n"));
}

static sl_rc confirm(void *ctx, const struct sl_erase_plan *plan, struct sl_err *err)
{
    const struct erase_command *command = ctx;

    if (command->yes)
        return SL_OK;
    if (!sl_cli_can_ask(&command->c->out))
        return sl_fail(err, SL_E_USAGE,
                       _("nothing was written, because nobody can be asked\n"
                         "  add --yes if footage that was on it may be lost for good"));
    print_plan(command, plan);
    sl_cli_print_wrapped_stderr(
        &command->c->out, "%s",
        _("If it was formatted by mistake and you continue, its footage is lost for "
          "good. Do not erase a card that somebody has demanded.\n"));
    return sl_cli_require_short_yes(
        command->c, _("type yes if you formatted it, and only one drive appears for it"), err);
}

/* A screen follows the steps as tasks of the progress. */
static void instruct(void *ctx, enum sl_erase_step step)
{
    static const char *const TASKS[] = {
        [SL_ERASE_FIRST_PULL] = "first-pull",
        [SL_ERASE_FIRST_PLUG] = "first-plug",
        [SL_ERASE_LIST] = "list",
        [SL_ERASE_PULL] = "pull",
        [SL_ERASE_PLUG] = "plug",
        [SL_ERASE_REMOVE] = "remove",
    };
    struct sl_cli *c = ((struct erase_command *)ctx)->c;

    if (c->out.progress == SL_CLI_PROGRESS_JSON)
        sl_cli_report_progress(&c->out, &(struct sl_progress){ .task = TASKS[step] });
    else if (step == SL_ERASE_PULL || step == SL_ERASE_PLUG)
        sl_cli_print_wrapped_stderr(
            &c->out, "%s",
            step == SL_ERASE_PULL ? _("Eject the card or disk, and pull it out.\n")
                                  : _("Plug it in again, and open it if it does not appear.\n"));
}

sl_rc sl_cmd_erase(struct sl_cli *c, struct sl_err *err)
{
    struct erase_command command = {
        .c = c, .job = { .confirm = confirm, .instruct = instruct, .ctx = &command }
    };
    struct sl_erase *job = &command.job;
    struct sl_erase_plan plan = { 0 };
    const char *size_text = NULL;
    bool is_dry_run = false;
    const struct sl_cli_option options[] = {
        { "test", .flag = &job->only_test },
        { "size", .text = &size_text },
        { "dry-run", .flag = &is_dry_run, .is_dry_run = true },
        { "yes", .flag = &command.yes },
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    SL_TRY(sl_cli_get_args(c, 1, 1, "FOLDER", &job->folder, err));
    if (size_text != NULL)
        SL_TRY(sl_cli_parse_size(size_text, "--size", &job->label_bytes, err));
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "erase");
    const sl_rc rc = is_dry_run ? sl_erase_inspect(c->sl, job, &plan, err)
                                : sl_erase_volume(c->sl, job, &plan.bytes, err);
    sl_json_put_bool(writer, "erased", rc == SL_OK && !is_dry_run && !job->only_test);
    sl_json_put_bool(writer, "tested", rc == SL_OK && !is_dry_run);
    SL_TRY(rc);
    sl_json_put_u64(writer, "bytes", plan.bytes);
    if (is_dry_run) {
        sl_json_put_bool(writer, "resumed", plan.is_resumed);
        sl_json_put_bool(writer, "unplug", plan.must_unplug);
        if (!c->out.json)
            print_plan(&command, &plan);
        return SL_OK;
    }
    const struct sl_amount size = sl_amount_format_bytes(plan.bytes);
    if (job->only_test)
        sl_cli_print_wrapped(&c->out, _("tested: '%s' really holds %s\n"),
                             sl_cli_escape(job->folder).text, size.text);
    else
        sl_cli_print_wrapped(&c->out,
                             _("erased: %s were written to '%s' and verified\n"
                               "  a laboratory may still find traces in flash memory\n"
                               "  format a card in the camera before you use it\n"),
                             size.text, sl_cli_escape(job->folder).text);
    return SL_OK;
}
