/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The disk test's report, which the user may send to strangers. It is made from struct
 * sl_disktest_facts alone, and so has no name, label, path, serial number, disk size or date.
 */
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "disktest/internal.h"

const char *sl_disktest_check_name(enum sl_disktest_check check)
{
    static const char *const names[SL_DISK_CHECK_COUNT] = {
        "identity",  "partitions", "create",   "flush",    "rename", "lock",  "read-back",
        "unaligned", "unbuffered", "buffered", "capacity", "pull",   "remove"
    };

    return names[check];
}

const char *sl_disktest_result_name(enum sl_disktest_result result)
{
    static const char *const names[] = { "skipped", "passed", "failed", "unknown" };

    return names[result];
}

sl_rc sl_disktest_choose_report_path(struct sl *sl, const char *folder, char ret[SL_PATH_MAX],
                                     struct sl_err *err)
{
    const struct sl_os *os = sl->os;
    SL_AUTO_FD dir = { os, -1 };
    struct sl_disktest_contents contents = { 0 };
    struct stat st;
    char name[40] = "disk-test.txt";

    SL_TRY(sl_disktest_open_folder(os, folder, &dir, err));
    /* The contents matter only on a plugged-in disk. Clips or unreadable files in a folder of the
     * built-in disk do not make it a camera card. */
    const bool listed = sl_disktest_scan_contents(sl, folder, dir.fd, &contents, NULL) == SL_OK;
    SL_TRY(sl_check_cancelled(sl, err));
    if (contents.plugged ? !listed || contents.has_footage
                         : sl_card_folder_might_be_on_card(os, dir.fd))
        return sl_fail(err, SL_E_USAGE,
                       _("the report cannot be saved in '%s': it may be on a camera card\n"
                         "  choose another folder with --dir"),
                       sl_printable(folder).text);
    for (unsigned number = 2; os->fstatat(os->self, dir.fd, name, &st) == 0; number++)
        (void)snprintf(name, sizeof name, "disk-test-%u.txt", number);
    if (snprintf(ret, SL_PATH_MAX, "%s/%s", folder, name) >= (int)SL_PATH_MAX) {
        errno = ENAMETOOLONG;
        return sl_fail_errno(err, _("cannot write '%s'"), sl_printable(folder).text);
    }
    return SL_OK;
}

SL_PRINTF(2, 3) static bool write_formatted(const struct sl_fd *file, const char *format, ...)
{
    char text[512];
    va_list arguments;

    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    return sl_os_write_all(file->os, file->fd, text, strlen(text)) == 0;
}

static const char *yes_no(bool value)
{
    return value ? "yes" : "no";
}

static bool write_disk_facts_to_report(const struct sl_fd *file, unsigned number,
                                       const struct sl_disktest_facts *f)
{
    bool written =
        write_formatted(file,
                        "\nFolder %u\n"
                        "  physical disk (0 is unknown): %u\n"
                        "  partitions listed: %u\n"
                        "  file system: %s\n"
                        "  removable: %s\n"
                        "  only read: %s\n"
                        "  cache below the device: %s\n",
                        number, f->physical_disk, f->partitions, f->file_system,
                        yes_no(f->removable), yes_no(f->read_only), yes_no(f->lower_cache));

    for (enum sl_disktest_check check = 0; written && check < SL_DISK_CHECK_COUNT; check++)
        written =
            write_formatted(file, "  check %s: %s\n", sl_disktest_check_name(check),
                            sl_disktest_result_name(f->results[check])) &&
            (f->errors[check] == 0 || write_formatted(file, "    errno %d\n", f->errors[check]));
    return written && write_formatted(file,
                                      "  bytes in each read: %" PRIu64 "\n"
                                      "  counted when buffered: %" PRIu64 "\n"
                                      "  counted when unbuffered: %" PRIu64 ", %" PRIu64 "\n"
                                      "  files flushed before the pull: %u\n"
                                      "  of these, lost or damaged: %u\n",
                                      f->probe_bytes, f->buffered_bytes, f->unbuffered_bytes[0],
                                      f->unbuffered_bytes[1], f->flushed_files, f->lost_files);
}

sl_rc sl_disktest_write_report(struct sl *sl, const struct sl_disktest *test, const char *path,
                               struct sl_err *err)
{
    const struct sl_os *os = sl->os;
    char version[SL_DISK_PROBE_TEXT];

    test->probes->system_version(os, version);
    SL_AUTO_FD file = { os,
                        os->open(os->self, SL_OS_CWD, path, O_WRONLY | O_CREAT | O_EXCL, 0600, 0) };
    bool written = file.fd >= 0 && write_formatted(&file, "Safelight %s disk test\nSystem: %s\n",
                                                   SL_VERSION_TEXT, version);
    for (unsigned i = 0; written && i < test->count; i++)
        written = write_disk_facts_to_report(&file, i + 1, &test->disks[i].facts);
    if (written && os->fsync(os->self, file.fd) == 0)
        return SL_OK;
    const sl_rc rc = sl_fail_errno(err, _("cannot write '%s'"), sl_printable(path).text);
    if (file.fd >= 0) {
        sl_fd_clear(&file);
        (void)os->unlinkat(os->self, SL_OS_CWD, path, 0);
    }
    return rc;
}
