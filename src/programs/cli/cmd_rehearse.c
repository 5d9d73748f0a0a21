/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight rehearse: simulates a production and three raids on this machine, with sample footage.
 * With --disks it tests the user's own disks instead.
 */
#include <stdio.h>

#include "base/message.h"
#include "base/user_paths.h"
#include "cli/cmd.h"
#include "cli/rehearse_disks.h"
#include "cli/wrap.h"
#include "rehearse/rehearse.h"

#define CLIP_MB_MAX       100000u
#define LABEL_COLUMNS     10u
#define ROW_BYTES         1024u
#define WRAPPED_ROW_BYTES 8192u

struct story_output {
    struct sl_cli_out *out;
    bool started;
};

const char *sl_cmd_rehearse_help(void)
{
    return _("simulate a production and three raids on this machine\n"
             "\n"
             "usage: safelight rehearse [--card DIR] [--dir DIR] [--keep] [-v]\n"
             "       safelight rehearse --disks [FOLDER...] [--capacity] [--dir DIR]\n"
             "                          [--dry-run]\n"
             "\n"
             "Creates a production with five folders as keepers (any three can restore it), an\n"
             "administrator, three trustees (any two can unlock a locker), an editor and a\n"
             "kit. It offloads a sample card made with ffmpeg, and restores every byte after\n"
             "each of two raids. The film is released, and its director is forced to ask for\n"
             "its withdrawal. A last raid takes every disk, and the footage comes back from\n"
             "parcels. It writes only to its own folder, and removes that folder at the end.\n"
             "\n"
             "      --card DIR   use a copy of this card; the card is only read\n"
             "      --dir DIR    work in DIR (default: a folder in $TMPDIR or /var/tmp)\n"
             "      --keep       do not remove the folder at the end\n"
             "      --clip-mb N  size of the one large clip in MB (default: 300)\n"
             "  -v, --verbose    show every step and measurement, as after a failure\n"
             "\n"
             "With --disks it tests your own disks and card reader instead. It only reads a\n"
             "camera card. It saves a report without names in the current folder, or in DIR.\n"
             "\n"
             "      --disks      test each FOLDER's disk (default: ask which disks)\n"
             "      --capacity   with --disks: fill each disk and read it back, to find a\n"
             "                   counterfeit; the disks must be empty, and it takes hours\n"
             "      --dry-run    with --disks: show what would be tested; write nothing\n");
}

static void print_story_heading(void *ctx, const char *text)
{
    struct story_output *story = ctx;
    bool bold = story->out->stderr_colours;

    sl_cli_print_stderr(story->out, "%s%s%s%s\n", story->started ? "\n" : "", bold ? "\033[1m" : "",
                        text, bold ? "\033[0m" : "");
    story->started = true;
}

/* On a narrow terminal, the text wraps within its own column. */
static void print_story_row(void *ctx, const char *label, const char *text)
{
    SL_AUTO_CLEAR(buf) lines = sl_buf_upto(WRAPPED_ROW_BYTES);
    const struct story_output *story = ctx;
    struct sl_cli_out *out = story->out;
    const struct sl_cli_wrap_layout layout = { out->stderr_is_tty ? out->columns : 0,
                                               label[0] != '\0' ? LABEL_COLUMNS : 0 };
    char row[ROW_BYTES];

    (void)snprintf(row, sizeof row, "  %-*s %s\n", (int)LABEL_COLUMNS - 1, label, text);
    sl_user_paths_convert_message(row);
    (void)sl_cli_wrap_text(row, &layout, &lines, NULL);
    sl_cli_erase_progress(out);
    sl_cli_write_stderr(out, (const char *)lines.at, lines.len);
}

/* The short summary (the story) is for people. A script that reads JSON lines receives every
 * message instead. */
static sl_rc run_rehearsal(struct sl_cli *c, const struct sl_rehearse *job, struct sl_err *err)
{
    struct story_output story = { .out = &c->out };
    const struct sl_story_printer printer = { &story, print_story_heading, print_story_row,
                                              c->out.verbose };

    if (c->out.quiet || c->out.progress == SL_CLI_PROGRESS_JSON)
        return sl_rehearse_production(c->sl, job, err);
    return sl_rehearse_all_with_summary(c->sl, job, &printer, err);
}

sl_rc sl_cmd_rehearse(struct sl_cli *c, struct sl_err *err)
{
    struct sl_rehearse job = { .tmp = c->tmp_dir };
    struct sl_verdict_line verdict_line = { 0 };
    bool disks = false, capacity = false, dry_run = false;
    const struct sl_cli_option options[] = {
        { "card", .text = &job.card, .is_path = true },
        { "dir", .text = &job.dir, .is_path = true },
        { "keep", .flag = &job.keep },
        { "clip-mb", .number = &job.clip_mb, .max = CLIP_MB_MAX },
        { "disks", .flag = &disks },
        { "capacity", .flag = &capacity },
        { "dry-run", .flag = &dry_run, .is_dry_run = true },
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    SL_TRY(sl_cli_check_option_allowed(job.card != NULL, !disks, "--card", "--disks", err));
    SL_TRY(sl_cli_check_option_allowed(job.keep, !disks, "--keep", "--disks", err));
    if (disks)
        return sl_cli_rehearse_disks(c, job.dir != NULL ? job.dir : ".", job.clip_mb, capacity,
                                     dry_run, err);
    if (dry_run || capacity)
        return sl_fail(err, SL_E_USAGE, _("%s needs --disks"),
                       dry_run ? "--dry-run" : "--capacity");
    SL_TRY(sl_cli_get_args(c, 0, 0, "", NULL, err));
    /* The rehearsal keeps no backup of the user's real card, so the last line says "do not
     * format". */
    if (job.card != NULL) {
        sl_verdict_line_add_card(&verdict_line, job.card, false);
        sl_cli_set_verdict_line(&c->out, &verdict_line);
    }
    return run_rehearsal(c, &job, err);
}
