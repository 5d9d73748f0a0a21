/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The disk test's report, which the user may send to strangers. It is made from struct
 * sl_disk_facts alone, and so has no name, label, path, serial number, disk size or date.
 */
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "disktest/internal.h"

const char *sl_disk_check_name(enum sl_disk_check check)
{
    static const char *const names[SL_DISK_CHECKS] = { "identity",  "partitions", "create",
                                                       "flush",     "rename",     "lock",
                                                       "read-back", "unaligned",  "unbuffered",
                                                       "buffered",  "pull",       "remove" };

    return names[check];
}

const char *sl_disk_result_name(enum sl_disk_result result)
{
    static const char *const names[] = { "skipped", "passed", "failed", "unknown" };

    return names[result];
}

sl_rc sl_disk_report_path(struct sl *sl, const char *folder, char ret[SL_PATH_MAX],
                          struct sl_err *err)
{
    const struct sl_os *os = sl->os;
    SL_AUTO_FD dir = { os, -1 };
    struct sl_disk_contents contents = { 0 };
    struct stat st;
    char name[40] = "disk-test.txt";

    SL_TRY(sl_disk_open(os, folder, &dir, err));
    /* Clips or unreadable names in the user's own folders do not make the laptop a card. */
    const bool listed = sl_disk_contents(sl, folder, dir.fd, &contents, NULL) == SL_OK;
    SL_TRY(sl_go_on(sl, err));
    if (contents.plugged ? !listed || contents.footage : sl_card_is_around(os, dir.fd))
        return sl_fail(err, SL_E_USAGE,
                       _("the report cannot be saved in '%s': it may be on a camera card\n"
                         "  choose another folder with --dir"),
                       sl_show(folder).text);
    for (unsigned number = 2; os->fstatat(os->self, dir.fd, name, &st) == 0; number++)
        (void)snprintf(name, sizeof name, "disk-test-%u.txt", number);
    if (snprintf(ret, SL_PATH_MAX, "%s/%s", folder, name) >= (int)SL_PATH_MAX) {
        errno = ENAMETOOLONG;
        return sl_fail_errno(err, _("cannot write '%s'"), sl_show(folder).text);
    }
    return SL_OK;
}

SL_PRINTF(2, 3) static bool put(const struct sl_fd *file, const char *format, ...)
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

static bool put_disk(const struct sl_fd *file, unsigned number, const struct sl_disk_facts *f)
{
    bool written = put(file,
                       "\nFolder %u\n"
                       "  physical disk (0 is unknown): %u\n"
                       "  partitions listed: %u\n"
                       "  file system: %s\n"
                       "  removable: %s\n"
                       "  only read: %s\n"
                       "  cache below the device: %s\n",
                       number, f->physical_disk, f->partitions, f->file_system,
                       yes_no(f->removable), yes_no(f->only_read), yes_no(f->lower_cache));

    for (enum sl_disk_check check = 0; written && check < SL_DISK_CHECKS; check++)
        written = put(file, "  check %s: %s\n", sl_disk_check_name(check),
                      sl_disk_result_name(f->results[check])) &&
                  (f->errors[check] == 0 || put(file, "    errno %d\n", f->errors[check]));
    return written && put(file,
                          "  bytes in each read: %" PRIu64 "\n"
                          "  counted when buffered: %" PRIu64 "\n"
                          "  counted when unbuffered: %" PRIu64 ", %" PRIu64 "\n"
                          "  files flushed before the pull: %u\n"
                          "  of these, lost or damaged: %u\n",
                          f->probe_bytes, f->buffered_bytes, f->unbuffered_bytes[0],
                          f->unbuffered_bytes[1], f->flushed_files, f->lost_files);
}

sl_rc sl_disk_report_write(struct sl *sl, const struct sl_disk_test *test, const char *path,
                           struct sl_err *err)
{
    const struct sl_os *os = sl->os;
    char version[SL_DISK_PROBE_TEXT];

    test->probes->system_version(os, version);
    SL_AUTO_FD file = { os,
                        os->open(os->self, SL_OS_CWD, path, O_WRONLY | O_CREAT | O_EXCL, 0600, 0) };
    bool written = file.fd >= 0 &&
                   put(&file, "Safelight %s disk test\nSystem: %s\n", SL_VERSION_TEXT, version);
    for (unsigned i = 0; written && i < test->count; i++)
        written = put_disk(&file, i + 1, &test->disks[i].facts);
    if (written && os->fsync(os->self, file.fd) == 0)
        return SL_OK;
    const sl_rc rc = sl_fail_errno(err, _("cannot write '%s'"), sl_show(path).text);
    if (file.fd >= 0) {
        sl_fd_clear(&file);
        (void)os->unlinkat(os->self, SL_OS_CWD, path, 0);
    }
    return rc;
}
