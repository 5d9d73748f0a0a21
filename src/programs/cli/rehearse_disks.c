/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The questions and the output of `rehearse --disks`. The test itself is in disktest/.
 */
#include "cli/rehearse_disks.h"

#include <safelight/plugged.h>

#include <errno.h>
#include <string.h>

#include "base/amount.h"
#include "base/message.h"
#include "cli/question.h"
#include "disktest/disktest.h"

/* ---- questions ---- */

struct menu {
    struct sl_cli_out *out;
    struct sl_buf *folders; /* each NUL-terminated */
    size_t offsets[SL_DISK_TEST_MAX];
    unsigned count, chosen[SL_DISK_TEST_MAX];
    size_t chosen_count;
};

static sl_rc list_disk(void *who, const struct sl_plugged *disk, struct sl_err *err)
{
    struct menu *m = who;

    if (m->count == SL_DISK_TEST_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("name the disks to test: safelight rehearse --disks FOLDER..."));
    m->offsets[m->count++] = m->folders->len;
    if (!m->out->json)
        sl_cli_tell(m->out, "  %u  %s  %s  %s\n", m->count, sl_cli_show(disk->folder).text,
                    sl_amount_of(disk->all_bytes).text, disk->maker);
    return sl_buf_put(m->folders,
                      (struct sl_view){ (const uint8_t *)disk->folder, strlen(disk->folder) + 1 },
                      err);
}

static sl_rc read_choice(void *who, const char *typed, struct sl_err *err)
{
    struct menu *m = who;

    m->chosen_count = sl_cli_numbers(typed, 1, m->count, m->chosen, SL_DISK_TEST_MAX);
    if (m->chosen_count == 0)
        return sl_fail(err, SL_E_USAGE, _("type numbers from the list, with spaces between them"));
    return SL_OK;
}

/* The chosen folders point into `storage`. A dry run takes every disk. */
static sl_rc choose_disks(struct sl_cli *c, bool dry_run, struct sl_buf *storage, const char **ret,
                          struct sl_err *err)
{
    struct menu m = { .out = &c->out, .folders = storage };
    char typed[SL_CLI_TYPED];

    SL_TRY(sl_plugged_list(c->sl, list_disk, &m, err));
    if (m.count == 0)
        return sl_fail(err, SL_E_MISSING,
                       _("there is no disk to test\n"
                         "  plug one in and open it in the file manager, or name its folder"));
    if (!dry_run && !sl_cli_can_ask(&c->out))
        return sl_fail(err, SL_E_USAGE,
                       _("name the disks to test: safelight rehearse --disks FOLDER..."));
    if (!dry_run)
        SL_TRY(sl_cli_question(c, _("Which disks do you want to test? Type their numbers"), NULL,
                               read_choice, &m, typed, err));
    for (size_t i = 0; i < (dry_run ? m.count : m.chosen_count); i++)
        ret[i] = (const char *)storage->at + m.offsets[dry_run ? i : m.chosen[i] - 1];
    return SL_OK;
}

static sl_rc may_pull(void *who, const char *folder, bool *ret, struct sl_err *err)
{
    struct sl_cli *c = who;
    char typed[SL_CLI_TYPED];

    sl_cli_explain(&c->out,
                   _("\n'%s' is empty, so it can take one more test: you pull it out while files "
                     "are written to it. It may need formatting afterwards. Use only a spare USB "
                     "stick, and be sure which one it is.\n"),
                   sl_cli_show(folder).text);
    do
        SL_TRY(sl_cli_question(c, _("Type yes to start this test, or press Enter to skip it"), NULL,
                               NULL, NULL, typed, err));
    while (sl_cli_yes_of(typed) == SL_CLI_YES_SHORT);
    *ret = sl_cli_yes_of(typed) == SL_CLI_YES;
    return SL_OK;
}

static void instruct(void *who, enum sl_disk_step step)
{
    struct sl_cli *c = who;

    sl_cli_explain(&c->out, "\n%s\n",
                   step == SL_DISK_PULL_NOW
                       ? _("Pull the USB stick out now. Do not eject it first.")
                       : _("Plug the USB stick in again, and open it in the file manager. Do not "
                           "let the computer repair or format it yet."));
}

/* ---- results ---- */

static void print_check(struct sl_cli_out *o, const struct sl_disk_facts *f,
                        enum sl_disk_check check)
{
    const char *const results[] = { _("not tested"), _("passed"), _("FAILED"), _("UNKNOWN") };
    const char *const titles[SL_DISK_CHECKS] = {
        [SL_DISK_IDENTITY] = _("identify the physical disk"),
        [SL_DISK_PARTITIONS] = _("list the partitions"),
        [SL_DISK_CREATE] = _("create a file without overwriting another"),
        [SL_DISK_FLUSH] = _("write a file and flush it to the disk"),
        [SL_DISK_RENAME] = _("rename a file"),
        [SL_DISK_LOCK] = _("lock a file"),
        [SL_DISK_READ_BACK] = _("read the same data back"),
        [SL_DISK_UNALIGNED] = _("a direct read of part of a sector is refused"),
        [SL_DISK_UNBUFFERED] = _("direct reads come from the disk"),
        [SL_DISK_BUFFERED] = _("ordinary repeated reads come from memory"),
        [SL_DISK_PULL] = _("flushed files survive when the disk is pulled out"),
        [SL_DISK_REMOVE] = _("remove the test folder"),
    };
    struct sl_err cause = { 0 };

    errno = f->errors[check];
    if (errno != 0)
        (void)sl_fail_errno(&cause, "%s", titles[check]);
    sl_cli_sentence(o, "  [%s] %s\n", results[f->results[check]],
                    f->errors[check] != 0 ? cause.text : titles[check]);
}

static void print_disk(struct sl_cli_out *o, const struct sl_disk_test *test,
                       const struct sl_tested_disk *disk)
{
    const struct sl_disk_facts *f = &disk->facts;

    sl_cli_print(o, "%s\n", sl_cli_show(disk->folder).text);
    if (f->physical_disk > 0)
        sl_cli_print(o, _("  physical disk %u (%s)\n"), f->physical_disk,
                     sl_cli_show(disk->devices).text);
    if (f->partitions > 0)
        sl_cli_print(o, _("  partitions on that disk: %u\n"), f->partitions);
    if (f->only_read)
        sl_cli_sentence(
            o,
            _("  It is only read, because it looks like a camera card or is write-protected.\n"));
    else if (test->dry_run)
        sl_cli_sentence(o, _("  The test would write %s to a new folder, and then remove it.\n"),
                        sl_amount_of(test->bytes).text);
    for (enum sl_disk_check check = 0; check < SL_DISK_CHECKS; check++)
        if (!test->dry_run || f->results[check] != SL_DISK_SKIPPED)
            print_check(o, f, check);
    if (f->results[SL_DISK_PULL] == SL_DISK_PASSED || f->lost_files > 0)
        sl_cli_sentence(o, _("  Files flushed before the pull: %u. Lost or damaged: %u.\n"),
                        f->flushed_files, f->lost_files);
    if (!f->only_read && (!f->spare || test->may_pull == NULL))
        sl_cli_sentence(o, _("  The pull test is offered only at a terminal, for an empty USB "
                             "stick with one partition.\n"));
    sl_cli_print(o, "\n");
}

static void disk_json(struct sl_json_pen *p, const struct sl_tested_disk *disk)
{
    const struct sl_disk_facts *f = &disk->facts;

    sl_json_object(p, NULL);
    sl_cli_pen_name(p, "folder", "folder64", disk->folder);
    sl_json_u64(p, "physical_disk", f->physical_disk);
    sl_json_u64(p, "partitions", f->partitions);
    sl_json_word(p, "file_system", f->file_system);
    sl_json_bool(p, "only_read", f->only_read);
    sl_json_bool(p, "spare", f->spare);
    sl_json_object(p, "checks");
    for (enum sl_disk_check check = 0; check < SL_DISK_CHECKS; check++)
        sl_json_word(p, sl_disk_check_name(check), sl_disk_result_name(f->results[check]));
    sl_json_end(p);
    sl_json_end(p);
}

sl_rc sl_cli_rehearse_disks(struct sl_cli *c, const char *report_folder, unsigned megabytes,
                            bool dry_run, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) storage = sl_buf_upto((size_t)SL_DISK_TEST_MAX * (SL_PATH_MAX + 1));
    const char *folders[SL_DISK_TEST_MAX + 1] = { 0 };
    struct sl_tested_disk disks[SL_DISK_TEST_MAX] = { 0 };
    struct sl_disk_test test = {
        .probes = sl_disk_probes_real(),
        .disks = disks,
        .bytes = megabytes > 0 ? megabytes * UINT64_C(1000000) : SL_DISK_TEST_BYTES,
        .dry_run = dry_run,
        .may_pull = sl_cli_can_ask(&c->out) ? may_pull : NULL,
        .instruct = instruct,
        .who = c,
    };
    char report[SL_PATH_MAX];

    SL_TRY(sl_cli_words(c, 0, SL_DISK_TEST_MAX, "FOLDER...", folders, err));
    SL_TRY(sl_disk_report_path(c->sl, report_folder, report, err));
    if (folders[0] == NULL)
        SL_TRY(choose_disks(c, dry_run, &storage, folders, err));
    for (; folders[test.count] != NULL; test.count++)
        disks[test.count].folder = folders[test.count];
    SL_TRY(sl_disk_test_run(c->sl, &test, err));

    struct sl_json_pen *pen = sl_cli_pen_what(&c->out, "rehearse", "disks");
    sl_json_bool(pen, "dry_run", dry_run);
    sl_json_array(pen, "disks");
    for (size_t i = 0; i < test.count; i++) {
        print_disk(&c->out, &test, &disks[i]);
        disk_json(pen, &disks[i]);
    }
    sl_json_end(pen);
    if (dry_run)
        return SL_OK;
    SL_TRY(sl_disk_report_write(c->sl, &test, report, err));
    sl_cli_pen_name(pen, "report", "report64", report);
    sl_cli_sentence(&c->out,
                    _("The report is in '%s'. It has no names or serial numbers, and was not sent "
                      "anywhere. This test does not decide whether a card can be formatted.\n"),
                    sl_cli_show(report).text);
    return sl_disk_test_outcome(&test, err);
}
