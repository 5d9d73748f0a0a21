/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The questions and the output of `rehearse --disks`. The test itself is in disktest/.
 */
#include "cli/rehearse_disks.h"

#include <safelight.h>

#include <errno.h>
#include <string.h>

#include "base/amount.h"
#include "base/message.h"
#include "cli/question.h"
#include "disktest/disktest.h"

/* ---- asking which disks to test, and how ---- */

struct disk_menu {
    struct sl_cli_out *out;
    struct sl_buf *folders; /* the disks' paths, each NUL-terminated */
    size_t offsets[SL_DISK_TEST_MAX];
    unsigned count, chosen[SL_DISK_TEST_MAX];
    size_t chosen_count;
};

static sl_rc add_disk_to_menu(void *ctx, const struct sl_plugged *disk, struct sl_err *err)
{
    struct disk_menu *menu = ctx;

    if (menu->count == SL_DISK_TEST_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("name the disks to test: safelight rehearse --disks FOLDER..."));
    menu->offsets[menu->count++] = menu->folders->len;
    if (!menu->out->json)
        sl_cli_print_stderr(menu->out, "  %u  %s  %s  %s\n", menu->count,
                            sl_cli_escape(disk->folder).text,
                            sl_amount_format_bytes(disk->all_bytes).text,
                            disk->built_in ? _("built into this computer") : disk->vendor);
    return sl_buf_put(menu->folders,
                      (struct sl_view){ (const uint8_t *)disk->folder, strlen(disk->folder) + 1 },
                      err);
}

static sl_rc parse_disk_choice(void *ctx, const char *typed, struct sl_err *err)
{
    struct disk_menu *menu = ctx;

    menu->chosen_count =
        sl_cli_parse_number_list(typed, 1, menu->count, menu->chosen, SL_DISK_TEST_MAX);
    if (menu->chosen_count == 0)
        return sl_fail(err, SL_E_USAGE, _("type numbers from the list, with spaces between them"));
    return SL_OK;
}

/* The chosen folders point into `storage`. A dry run takes every disk. */
static sl_rc ask_which_disks_to_test(struct sl_cli *c, bool dry_run, struct sl_buf *storage,
                                     const char **ret, struct sl_err *err)
{
    struct disk_menu menu = { .out = &c->out, .folders = storage };
    char typed[SL_CLI_ANSWER_BYTES];

    SL_TRY(sl_plugged_list(c->sl, add_disk_to_menu, &menu, err));
    if (menu.count == 0)
        return sl_fail(err, SL_E_MISSING,
                       _("there is no disk to test\n"
                         "  plug one in and open it in the file manager, or name its folder"));
    if (!dry_run && !sl_cli_can_ask(&c->out))
        return sl_fail(err, SL_E_USAGE,
                       _("name the disks to test: safelight rehearse --disks FOLDER..."));
    if (!dry_run)
        SL_TRY(sl_cli_ask(c, _("Which disks do you want to test? Type their numbers"), NULL,
                          parse_disk_choice, &menu, typed, err));
    for (size_t i = 0; i < (dry_run ? menu.count : menu.chosen_count); i++)
        ret[i] = (const char *)storage->at + menu.offsets[dry_run ? i : menu.chosen[i] - 1];
    return SL_OK;
}

static sl_rc ask_to_run_unplug_test(void *ctx, const char *folder, bool *ret, struct sl_err *err)
{
    struct sl_cli *c = ctx;
    char typed[SL_CLI_ANSWER_BYTES];

    sl_cli_print_wrapped_stderr(
        &c->out,
        _("\n'%s' is empty, so it can take one more test: you pull it out while files "
          "are written to it. It may need formatting afterwards. Use only a spare USB "
          "stick, and be sure which one it is.\n"),
        sl_cli_escape(folder).text);
    do
        SL_TRY(sl_cli_ask(c, _("Type yes to start this test, or press Enter to skip it"), NULL,
                          NULL, NULL, typed, err));
    while (sl_cli_parse_yes(typed) == SL_CLI_ANSWER_SHORT_YES);
    *ret = sl_cli_parse_yes(typed) == SL_CLI_ANSWER_YES;
    return SL_OK;
}

static void print_disk_prompt(void *ctx, enum sl_disktest_step step)
{
    struct sl_cli *c = ctx;

    sl_cli_print_wrapped_stderr(
        &c->out, "\n%s\n",
        step == SL_DISK_PULL_NOW
            ? _("Pull the USB stick out now. Do not eject it first.")
            : _("Plug the USB stick in again, and open it in the file manager. Do not "
                "let the computer repair or format it yet."));
}

/* ---- printing the results of the disk test ---- */

static void print_check_result(struct sl_cli_out *o, const struct sl_disktest_facts *facts,
                               enum sl_disktest_check check)
{
    const char *const results[] = { _("not tested"), _("passed"), _("FAILED"), _("UNKNOWN") };
    const char *const titles[SL_DISK_CHECK_COUNT] = {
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
        [SL_DISK_CAPACITY] = _("the disk holds as much as it claims"),
        [SL_DISK_PULL] = _("flushed files survive when the disk is pulled out"),
        [SL_DISK_REMOVE] = _("remove the test folder"),
    };
    struct sl_err cause = { 0 };

    errno = facts->errors[check];
    if (errno != 0)
        (void)sl_fail_errno(&cause, "%s", titles[check]);
    sl_cli_print_wrapped(o, "  [%s] %s\n", results[facts->results[check]],
                         facts->errors[check] != 0 ? cause.text : titles[check]);
}

static void print_disk_results(struct sl_cli_out *o, const struct sl_disktest *test,
                               const struct sl_disktest_disk *disk)
{
    const struct sl_disktest_facts *facts = &disk->facts;

    sl_cli_print(o, "%s\n", sl_cli_escape(disk->folder).text);
    if (facts->physical_disk > 0)
        sl_cli_print(o, _("  physical disk %u (%s)\n"), facts->physical_disk,
                     sl_cli_escape(disk->devices).text);
    if (facts->partitions > 0)
        sl_cli_print(o, _("  partitions on that disk: %u\n"), facts->partitions);
    if (facts->read_only)
        sl_cli_print_wrapped(
            o,
            _("  It is only read, because it looks like a camera card or is write-protected.\n"));
    else if (test->dry_run)
        sl_cli_print_wrapped(
            o, _("  The test would write %s to a new folder, and then remove it.\n"),
            sl_amount_format_bytes(test->capacity ? disk->capacity_bytes : test->bytes).text);
    for (enum sl_disktest_check check = 0; check < SL_DISK_CHECK_COUNT; check++)
        if (!test->dry_run || facts->results[check] != SL_DISK_SKIPPED)
            print_check_result(o, facts, check);
    if (facts->results[SL_DISK_PULL] == SL_DISK_PASSED || facts->lost_files > 0)
        sl_cli_print_wrapped(o, _("  Files flushed before the pull: %u. Lost or damaged: %u.\n"),
                             facts->flushed_files, facts->lost_files);
    if (facts->results[SL_DISK_CAPACITY] == SL_DISK_FAILED)
        sl_cli_print_wrapped(o,
                             _("  This disk lost data or stopped working while it was filled. It "
                               "may be counterfeit. Do not use it for footage or keys.\n"));
    if (!facts->read_only && !test->capacity)
        sl_cli_print_wrapped(
            o, _("  To find out whether a new, empty disk is counterfeit, add "
                 "--capacity. That fills the whole disk, and can take many hours.\n"));
    if (!facts->read_only && !test->capacity && (!facts->spare || test->may_pull == NULL))
        sl_cli_print_wrapped(o, _("  The pull test is offered only at a terminal, for an empty USB "
                                  "stick with one partition.\n"));
    sl_cli_print(o, "\n");
}

static void write_disk_json(struct sl_json_writer *writer, const struct sl_disktest_disk *disk)
{
    const struct sl_disktest_facts *facts = &disk->facts;

    sl_json_begin_object(writer, NULL);
    sl_cli_json_name(writer, "folder", "folder64", disk->folder);
    sl_json_put_u64(writer, "physical_disk", facts->physical_disk);
    sl_json_put_u64(writer, "partitions", facts->partitions);
    sl_json_put_string(writer, "file_system", facts->file_system);
    sl_json_put_bool(writer, "only_read", facts->read_only);
    sl_json_put_bool(writer, "spare", facts->spare);
    sl_json_begin_object(writer, "checks");
    for (enum sl_disktest_check check = 0; check < SL_DISK_CHECK_COUNT; check++)
        sl_json_put_string(writer, sl_disktest_check_name(check),
                           sl_disktest_result_name(facts->results[check]));
    sl_json_end(writer);
    sl_json_end(writer);
}

sl_rc sl_cli_rehearse_disks(struct sl_cli *c, const char *report_folder, unsigned megabytes,
                            bool capacity, bool dry_run, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) storage = sl_buf_upto((size_t)SL_DISK_TEST_MAX * (SL_PATH_MAX + 1));
    const char *folders[SL_DISK_TEST_MAX + 1] = { 0 };
    struct sl_disktest_disk disks[SL_DISK_TEST_MAX] = { 0 };
    struct sl_disktest test = {
        .probes = sl_disktest_probes_native(),
        .disks = disks,
        .bytes = megabytes > 0 ? megabytes * UINT64_C(1000000) : SL_DISK_TEST_BYTES,
        .dry_run = dry_run,
        .capacity = capacity,
        .may_pull = sl_cli_can_ask(&c->out) ? ask_to_run_unplug_test : NULL,
        .instruct = print_disk_prompt,
        .ctx = c,
    };
    char report[SL_PATH_MAX];

    SL_TRY(sl_cli_get_args(c, 0, SL_DISK_TEST_MAX, "FOLDER...", folders, err));
    SL_TRY(sl_disktest_choose_report_path(c->sl, report_folder, report, err));
    if (folders[0] == NULL)
        SL_TRY(ask_which_disks_to_test(c, dry_run, &storage, folders, err));
    for (; folders[test.count] != NULL; test.count++)
        disks[test.count].folder = folders[test.count];
    SL_TRY(sl_disktest_run(c->sl, &test, err));

    struct sl_json_writer *writer = sl_cli_json_begin_subcommand(&c->out, "rehearse", "disks");
    sl_json_put_bool(writer, "dry_run", dry_run);
    sl_json_begin_array(writer, "disks");
    for (size_t i = 0; i < test.count; i++) {
        print_disk_results(&c->out, &test, &disks[i]);
        write_disk_json(writer, &disks[i]);
    }
    sl_json_end(writer);
    if (dry_run)
        return SL_OK;
    SL_TRY(sl_disktest_write_report(c->sl, &test, report, err));
    sl_cli_json_name(writer, "report", "report64", report);
    sl_cli_print_wrapped(
        &c->out,
        _("The report is in '%s'. It has no names or serial numbers, and was not sent "
          "anywhere. This test does not decide whether a card can be formatted.\n"),
        sl_cli_escape(report).text);
    return sl_disktest_require_checks_passed(&test, err);
}
