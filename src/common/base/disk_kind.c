/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Compares the disks under a folder with those under the running system.
 */
#include "base/disk_kind.h"

#include <fcntl.h>
#include <string.h>

#include "base/message.h"

static bool have_common_disk(const char *names, const char *other_names)
{
    for (struct sl_view rest = sl_view_of(names); rest.len > 0;) {
        const struct sl_view name = sl_view_until(&rest, '+');
        for (struct sl_view others = sl_view_of(other_names); others.len > 0;) {
            const struct sl_view other = sl_view_until(&others, '+');
            if (name.len == other.len && memcmp(name.at, other.at, name.len) == 0)
                return true;
        }
    }
    return false;
}

/* A soldered eMMC disk is on the same bus as the card slot. */
static bool is_emmc(const struct sl_os *os, int fd, const char *disks)
{
    struct sl_os_medium medium = { 0 };

    return strncmp(disks, "mmcblk", 6) == 0 && os->medium(os->self, fd, &medium) == 0 &&
           !medium.card;
}

struct sl_disk_kind sl_disk_kind_of(const struct sl_os *os, int fd)
{
    char disks[SL_OS_DISK_TEXT] = "", system_disks[SL_OS_DISK_TEXT] = "";
    struct sl_os_space space = { 0 };

    if (os->space(os->self, fd, &space) != 0 || space.in_browser ||
        os->disk_names(os->self, fd, disks) != 0 || strncmp(disks, "net:", 4) == 0)
        return (struct sl_disk_kind){ 0 };
    SL_AUTO_FD root = { os, os->open(os->self, SL_OS_CWD, SL_DISK_KIND_SYSTEM_PATH,
                                     O_PATH | O_DIRECTORY, 0, 0) };
    if (root.fd >= 0)
        (void)os->disk_names(os->self, root.fd, system_disks);
    /* A missing name means nothing on a system that does not even name its own disk. */
    if (disks[0] == '\0')
        return (struct sl_disk_kind){ .no_disk = space.windows && system_disks[0] != '\0' };
    const bool is_system = have_common_disk(disks, system_disks);
    const bool built_in = is_system || !space.removable || is_emmc(os, fd, disks);
    return (struct sl_disk_kind){ .built_in = built_in, .system = is_system };
}

bool sl_disk_kind_never_counts(const struct sl_os *os, const char *folder)
{
    if (!os->cannot_bypass_cache)
        return false;
    SL_AUTO_FD dir = { os, os->open(os->self, SL_OS_CWD, folder, O_PATH | O_DIRECTORY, 0, 0) };
    return dir.fd >= 0 && sl_disk_kind_of(os, dir.fd).built_in;
}

struct sl_disk_warning sl_disk_kind_never_counts_warning(void)
{
    return sl_disk_warning(
        SL_TAG("disk-built-in", .code = "built-in"),
        _("a built-in disk cannot be unplugged, so it does not count for 'safe to format'"));
}

struct sl_disk_warning sl_disk_kind_no_disk_warning(void)
{
    return sl_disk_warning(
        SL_TAG("disk-not-physical", .code = "no-disk"),
        _("this drive has no physical disk: it may be a cloud drive that uploads its files\n"
          "  use a USB disk instead"));
}
