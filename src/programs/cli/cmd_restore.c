/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight restore: restores files from the keepers. The JSON output also lists the keepers that
 * lied or lacked data; for people, the library prints those warnings.
 */
#include <string.h>

#include "base/message.h"
#include "base/user_paths.h"
#include "cli/cmd.h"
#include "cli/print_cut.h"
#include "cli/question.h"

const char *sl_cli_restore_page(void)
{
    return _("restore files from the keepers\n"
             "\n"
             "usage: safelight restore WHAT... DEST [--dry-run] [--revoked]\n"
             "       safelight restore [WHAT...] DEST --used-in FILE... [--dry-run]\n"
             "       safelight restore [WHAT...] DEST --proxies [--used-in FILE...]\n"
             "\n"
             "WHAT is a locker, a roll, a path in a roll (camera/A001/CLIP), or the name of a\n"
             "clip in any roll (A001C003.MXF). * and ? are wildcards: 'camera/A001/*.MP4',\n"
             "'camera/A00?'. Put patterns in quotes, or the shell expands them. Files from\n"
             "several rolls go into folders named after the rolls.\n"
             "\n"
             "Before it starts, restore shows the total size and the free space in DEST. It\n"
             "writes only under DEST and never overwrites; files that are already there and\n"
             "correct are left alone. Exit 0 means that every byte is verified. Exit 4 means\n"
             "that some data could not be rebuilt (the rest is restored). After an\n"
             "interruption, run the same command again to resume.\n"
             "\n"
             "      --used-in FILE\n"
             "                    only the clips of a cut: an EDL, XML, FCPXML, OTIO, Kdenlive\n"
             "                    or Shotcut file (may be repeated). Each clip is listed as\n"
             "                    restored, ambiguous or missing. Exit 3: video is missing\n"
             "      --proxies     only proxy clips and sound: each clip goes into a folder\n"
             "                    called Proxy, next to where its original belongs\n"
             "      --dry-run     show the total size; write nothing\n"
             "      --revoked     include data written with a key after it was revoked,\n"
             "                    whether by its owner or by someone who seized it\n");
}

static void show(struct sl_cli *c, const struct sl_restore *job, const struct sl_restored *r)
{
    sl_cli_print(&c->out,
                 job->dry_run ? _("would restore: files %llu, folders %llu, %s to '%s'\n")
                              : _("restored: files %llu, folders %llu, %s to '%s'\n"),
                 (unsigned long long)r->files, (unsigned long long)r->folders,
                 sl_amount_of(r->bytes).text, sl_cli_show(job->dest).text);
    if (job->dry_run && r->free_bytes > 0)
        sl_cli_print(
            &c->out,
            r->bytes <= r->free_bytes
                ? _("  '%s' has %s free\n")
                : _("  '%s' has only %s free: free some space, or restore to another disk\n"),
            sl_cli_show(job->dest).text, sl_amount_of(r->free_bytes).text);
    if (r->kept_files > 0)
        sl_cli_print(&c->out, _("  files that were already there and correct: %llu\n"),
                     (unsigned long long)r->kept_files);
    if (r->made_files > 0)
        sl_cli_print(&c->out,
                     _("  checksum manifests that Safelight generated, in addition to the card's "
                       "files: %llu\n"),
                     (unsigned long long)r->made_files);
    if (r->failed_files > 0)
        sl_cli_print(&c->out, _("  files that could not be restored: %llu\n"),
                     (unsigned long long)r->failed_files);
    struct sl_json_pen *pen = sl_cli_pen(&c->out, "restore");
    sl_cli_pen_name(pen, "dest", "dest64", job->dest);
    sl_json_bool(pen, "dry_run", job->dry_run);
    sl_json_bool(pen, "proxies", job->proxies);
    sl_json_u64(pen, "files", r->files);
    sl_json_u64(pen, "folders", r->folders);
    sl_json_u64(pen, "bytes", r->bytes);
    sl_json_u64(pen, "kept_files", r->kept_files);
    sl_json_u64(pen, "made_files", r->made_files);
    sl_json_u64(pen, "failed_files", r->failed_files);
    sl_json_u64(pen, "free_bytes", r->free_bytes);
    sl_json_u64(pen, "elapsed_ms", r->elapsed_ms);
    sl_cli_keepers_json(pen, r->keepers, r->keeper_count);
}

struct choice {
    struct sl_cli *cli;
    const char *asked, *whole;
};

static sl_rc is_either(void *who, const char *typed, struct sl_err *err)
{
    const struct choice *c = who;

    typed = sl_path_from_user(typed);
    if (strcmp(typed, c->asked) == 0 || strcmp(typed, c->whole) == 0)
        return SL_OK;
    return sl_fail(err, SL_E_USAGE, _("type %s or %s to choose the roll to restore"), c->whole,
                   c->asked);
}

static sl_rc ask_which(void *who, const char *asked, const char *whole, bool *take,
                       struct sl_err *err)
{
    struct choice c = { who, asked, whole };
    char typed[SL_CLI_TYPED];

    sl_cli_explain(&c.cli->out,
                   _("Roll '%s' lacks files that could not be read from its card. The card was "
                     "offloaded again as '%s', which has the same files and the missing ones.\n"),
                   asked, whole);
    SL_TRY(sl_cli_question(c.cli, _("roll to restore"), whole, is_either, &c, typed, err));
    *take = strcmp(sl_path_from_user(typed), whole) == 0;
    return SL_OK;
}

sl_rc sl_cli_restore(struct sl_cli *c, struct sl_err *err)
{
    SL_AUTO_CLEAR(cut_report) report = { 0 };
    struct sl_restored restored = { 0 };
    struct sl_restore job = { 0 };
    const struct sl_cli_option own[] = {
        { "dry-run", .yes = &job.dry_run },
        { "revoked", .yes = &job.revoked },
        { "proxies", .yes = &job.proxies },
        { "used-in", .list = &job.used_in, .count = &job.used_in_count },
        { 0 },
    };
    const char *const *words = NULL;
    size_t count = 0;

    SL_TRY(sl_cli_read(c, own, err));
    SL_TRY(sl_cli_all_words(c, "WHAT DEST", &words, &count, err));
    if (count < 2 && job.used_in_count == 0 && !job.proxies)
        return sl_fail(err, SL_E_USAGE, _("missing arguments: expected %s"), "WHAT DEST");
    job.at = c->at;
    job.words = words;
    job.word_count = count - 1;
    job.dest = words[count - 1];
    job.whole = sl_cli_can_ask(&c->out) ? ask_which : NULL;
    job.who = c;
    sl_rc rc = sl_restore_cut(c->sl, &job, &restored, &report, err);
    sl_cli_bar_off(&c->out);
    if (report.file_count > 0 && rc != SL_E_CANCELLED)
        sl_cli_print_cut(&c->out, sl_cli_pen(&c->out, "restore"), &report, !job.dry_run);
    if (rc == SL_OK || rc == SL_E_BROKEN || report.file_count > 0 || restored.keeper_count > 0)
        show(c, &job, &restored);
    return rc;
}
