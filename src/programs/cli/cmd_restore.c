/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight restore: restores files from the keepers. The JSON output also lists the keepers that
 * lied or lacked data; for people, the library prints those warnings.
 */
#include "base/message.h"
#include "cli/cmd.h"
#include "cli/print_cut.h"
#include "cli/restore_all.h"

const char *sl_cmd_restore_help(void)
{
    return _("restore files from the keepers\n"
             "\n"
             "Plug in the disks and your key. Name a roll or a clip, and the folder to put it\n"
             "in. Nothing is overwritten. After an interruption, run the same command again.\n"
             "\n"
             "example: safelight restore camera/A001 restored\n"
             "\n"
             "usage: safelight restore WHAT... DEST [--dry-run] [--revoked]\n"
             "       safelight restore [WHAT...] DEST --used-in FILE... [--dry-run]\n"
             "       safelight restore [WHAT...] DEST --proxies [--used-in FILE...]\n"
             "       safelight restore --all DEST [--new] [--except NUMBER,...] [--revoked]\n"
             "\n"
             "WHAT is a locker, a roll, a path in a roll (camera/A001/CLIP), or the name of a\n"
             "clip in any roll (A001C003.MXF). * and ? are wildcards: 'camera/A001/*.MP4',\n"
             "'camera/A00?'. Put patterns in quotes, or the shell expands them. Files from\n"
             "several rolls go into folders named after the rolls.\n"
             "\n"
             "Exit 0: every byte is verified; 4: some data could not be rebuilt, and the rest\n"
             "is restored; 6: unconfirmed rolls are left out, or keepers are missing.\n"
             "\n"
             "      --used-in FILE\n"
             "                    only the clips of a cut: an EDL, XML, FCPXML, OTIO, Kdenlive\n"
             "                    or Shotcut file (may be repeated). Each clip is listed as\n"
             "                    restored, ambiguous or missing. Exit 3: video is missing\n"
             "      --ask         with --used-in, abroad: write no footage, and only note the\n"
             "                    missing originals, for which 'safelight receive' then asks\n"
             "      --proxies     only proxy clips and sound: each clip goes into a folder\n"
             "                    called Proxy, next to where its original belongs\n"
             "      --files0-from FILE\n"
             "                    read WHAT from a file, in which a zero byte ends each path\n"
             "      --all         every roll; each one that is left out is named\n"
             "      --new         with --all: skip the rolls that it has restored before.\n"
             "                    From parcels, originals still to come are no failure\n"
             "      --except NUMBER,...\n"
             "                    with --all: skip these rolls\n"
             "      --dry-run     show the total size; write nothing\n"
             "      --revoked     include unconfirmed rolls, which a thief may have written;\n"
             "                    without --all, also blocked ones\n");
}

static void show_restore_result(struct sl_cli *c, const struct sl_restore *job,
                                const struct sl_restored *r)
{
    sl_cli_print(&c->out,
                 job->dry_run ? _("would restore: files %llu, folders %llu, %s to '%s'\n")
                              : _("restored: files %llu, folders %llu, %s to '%s'\n"),
                 (unsigned long long)r->files, (unsigned long long)r->folders,
                 sl_amount_format_bytes(r->bytes).text, sl_cli_escape(job->dest).text);
    if (job->dry_run && r->free_bytes > 0)
        sl_cli_print(
            &c->out,
            r->bytes <= r->free_bytes
                ? _("  '%s' has %s free\n")
                : _("  '%s' has only %s free: free some space, or restore to another disk\n"),
            sl_cli_escape(job->dest).text, sl_amount_format_bytes(r->free_bytes).text);
    if (r->kept_files > 0)
        sl_cli_print(&c->out, _("  files that were already there and correct: %llu\n"),
                     (unsigned long long)r->kept_files);
    if (r->made_files > 0)
        sl_cli_print(&c->out,
                     _("  checksum manifests that Safelight generated, in addition to the card's "
                       "files: %llu\n"),
                     (unsigned long long)r->made_files);
    if (r->failed_files > r->awaited_files)
        sl_cli_print(&c->out, _("  files that could not be restored: %llu\n"),
                     (unsigned long long)(r->failed_files - r->awaited_files));
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "restore");
    sl_cli_json_name(writer, "dest", "dest64", job->dest);
    sl_json_put_bool(writer, "dry_run", job->dry_run);
    sl_json_put_bool(writer, "proxies", job->proxies);
    sl_json_put_u64(writer, "files", r->files);
    sl_json_put_u64(writer, "folders", r->folders);
    sl_json_put_u64(writer, "bytes", r->bytes);
    sl_json_put_u64(writer, "kept_files", r->kept_files);
    sl_json_put_u64(writer, "made_files", r->made_files);
    sl_json_put_u64(writer, "failed_files", r->failed_files);
    sl_json_put_u64(writer, "free_bytes", r->free_bytes);
    sl_json_put_u64(writer, "elapsed_ms", r->elapsed_ms);
    sl_cli_keeper_report_array_json(writer, r->keepers, r->keeper_count);
}

static void show_awaited_originals(struct sl_cli *c, const struct sl_cut_report *report)
{
    sl_json_put_bool(sl_cli_json_begin(&c->out, "restore"), "awaited", report->is_awaited);
    if (report->is_awaited)
        sl_cli_print(&c->out, "%s",
                     _("to ask for the missing originals, send the message of this command:\n"
                       "  safelight receive --report RECEIVED-FOLDER --out message.txt\n"));
}

sl_rc sl_cmd_restore(struct sl_cli *c, struct sl_err *err)
{
    SL_AUTO_CLEAR(cut_report) report = { 0 };
    struct sl_restored restored = { 0 };
    struct sl_restore job = { 0 };
    struct sl_restore_all every = { 0 };
    bool all = false;
    const struct sl_cli_option options[] = {
        { "all", .flag = &all },
        { "new", .flag = &every.only_new },
        { "except", .list = &every.except, .count = &every.except_count },
        { "dry-run", .flag = &job.dry_run, .is_dry_run = true },
        { "files0-from", .text = &job.paths_file, .is_path = true },
        { "ask", .flag = &job.ask },
        { "revoked", .flag = &job.revoked },
        { "proxies", .flag = &job.proxies },
        { "used-in", .list = &job.used_in, .count = &job.used_in_count, .is_path = true },
        { 0 },
    };
    const char *const *operands = NULL;
    size_t count = 0;

    SL_TRY(sl_cli_parse_options(c, options, err));
    if (all ? job.proxies || job.used_in_count > 0 : every.only_new || every.except_count > 0)
        return sl_fail(err, SL_E_USAGE,
                       _("--new and --except need --all, which excludes --used-in and --proxies"));
    if (job.ask && (job.used_in_count == 0 || job.proxies))
        return sl_fail(err, SL_E_USAGE, _("--ask needs --used-in, and excludes --proxies"));
    if (all && job.paths_file != NULL)
        return sl_fail(err, SL_E_USAGE, _("--files0-from excludes --all and WHAT"));
    job.dry_run |= job.ask;
    if (all) {
        every.at = c->at;
        every.dry_run = job.dry_run;
        every.revoked = job.revoked;
        SL_TRY(sl_cli_get_args(c, job.dry_run ? 0 : 1, 1, "DEST", &every.dest, err));
        return sl_cli_restore_all(c, &every, err);
    }
    SL_TRY(sl_cli_get_one_or_more_args(c, "WHAT DEST", &operands, &count, err));
    if (count > 1 && job.paths_file != NULL)
        return sl_fail(err, SL_E_USAGE, _("--files0-from excludes --all and WHAT"));
    if (count < 2 && job.used_in_count == 0 && !job.proxies && job.paths_file == NULL)
        return sl_fail(err, SL_E_USAGE, _("missing arguments: expected %s"), "WHAT DEST");
    job.at = c->at;
    job.paths = operands;
    job.path_count = count - 1;
    job.dest = operands[count - 1];
    sl_rc rc = sl_restore_files(c->sl, &job, &restored, &report, err);
    sl_cli_erase_progress(&c->out);
    if (report.file_count > 0 && rc != SL_E_CANCELLED)
        sl_cli_show_clips_used_in_cut(&c->out, sl_cli_json_begin(&c->out, "restore"), &report,
                                      !job.dry_run);
    if (rc == SL_OK || rc == SL_E_BROKEN || report.file_count > 0 || restored.keeper_count > 0)
        show_restore_result(c, &job, &restored);
    if (report.file_count > 0 && rc != SL_E_CANCELLED)
        show_awaited_originals(c, &report);
    return rc;
}
