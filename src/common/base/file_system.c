/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Identifies a file system from udev's database or its on-disk signature, and warns about file
 * systems that are unsuitable for a keeper.
 */
#include "base/file_system.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/sysmacros.h>

#include "base/message.h"

#define UDEV_BYTES      16384u
#define SIGNATURE_BYTES 2048u

static void copy_value_if_key_matches(struct sl_view line, const char *key, char *to, size_t size)
{
    if (sl_view_is(sl_view_until(&line, '='), key) && line.len > 0)
        (void)snprintf(to, size, "%.*s", (int)line.len, (const char *)line.at);
}

static void identify_from_udev(const struct sl_os *os, dev_t device, struct sl_file_system *ret)
{
    uint8_t text[UDEV_BYTES];
    char path[64];

    (void)snprintf(path, sizeof path, "/run/udev/data/b%u:%u", major(device), minor(device));
    SL_AUTO_FD f = { os, os->open(os->self, SL_OS_CWD, path, O_RDONLY, 0, 0) };
    ssize_t got = f.fd >= 0 ? sl_os_pread_all(os, f.fd, text, sizeof text, 0) : 0;
    for (struct sl_view rest = { text, got > 0 ? (size_t)got : 0 }; rest.len > 0;) {
        struct sl_view line = sl_view_until(&rest, '\n');
        copy_value_if_key_matches(line, "E:ID_FS_TYPE", ret->type, sizeof ret->type);
        copy_value_if_key_matches(line, "E:ID_FS_LABEL", ret->label, sizeof ret->label);
    }
}

static void identify_from_signature(const struct sl_os *os, const char *device,
                                    struct sl_file_system *ret)
{
    static const struct {
        size_t offset;
        const char *bytes, *type;
    } signatures[] = {
        { 3, "NTFS    ", "ntfs" },
        { 3, "EXFAT   ", "exfat" },
        { 3, "-FVE-FS-", "BitLocker" },
        { 0, "LUKS\xba\xbe", "crypto_LUKS" },
        { 82, "FAT32   ", "vfat" },
        { 54, "FAT16   ", "vfat" },
        /* This also matches ext2 and ext3, which the ext4 driver mounts too. */
        { 1080, "\x53\xef", "ext4" },
    };
    uint8_t start[SIGNATURE_BYTES];
    SL_AUTO_FD f = { os, os->open(os->self, SL_OS_CWD, device, O_RDONLY | O_NONBLOCK, 0, 0) };

    if (f.fd < 0 || sl_os_pread_all(os, f.fd, start, sizeof start, 0) != (ssize_t)sizeof start)
        return;
    for (size_t i = 0; i < sizeof signatures / sizeof *signatures && ret->type[0] == '\0'; i++) {
        const char *bytes = signatures[i].bytes;
        if (memcmp(start + signatures[i].offset, bytes, strlen(bytes)) == 0)
            (void)snprintf(ret->type, sizeof ret->type, "%s", signatures[i].type);
    }
}

void sl_file_system_identify(const struct sl_os *os, const char *device, struct sl_file_system *ret)
{
    SL_AUTO_FD f = { os, os->open(os->self, SL_OS_CWD, device, O_PATH, 0, 0) };
    struct stat st;

    *ret = (struct sl_file_system){ 0 };
    if (f.fd < 0 || os->fstat(os->self, f.fd, &st) != 0)
        return;
    ret->on_block_device = S_ISBLK(st.st_mode);
    if (ret->on_block_device)
        identify_from_udev(os, st.st_rdev, ret);
    if (ret->type[0] == '\0' && (ret->on_block_device || S_ISREG(st.st_mode)))
        identify_from_signature(os, device, ret);
}

struct sl_disk_warning sl_file_system_warning(const struct sl_os *os,
                                              const struct sl_os_space *space)
{
    struct sl_file_system fuse = { 0 };

    if (space->fuse && space->device[0] != '\0')
        sl_file_system_identify(os, space->device, &fuse);
    if (space->ntfs || strcmp(fuse.type, "ntfs") == 0)
        return (struct sl_disk_warning){
            "ntfs", _("the disk is formatted as NTFS, which can stay broken after it is unplugged "
                      "during a write\n"
                      "  use a disk formatted as exFAT, mounted by the kernel and not by "
                      "exfat-fuse; formatting erases a disk")
        };
    if (space->read_only)
        return (struct sl_disk_warning){
            "read-only", _("the disk is mounted read-only, so it cannot store footage\n"
                           "  check its write-protect switch, repair it, or use another disk")
        };
    if (strcmp(fuse.type, "exfat") == 0)
        return (struct sl_disk_warning){
            "exfat-fuse",
            _("the disk is mounted by exfat-fuse, which may be unable to store footage\n"
              "  keep exFAT, remove the package exfat-fuse, and plug the disk in again: the kernel "
              "then mounts it")
        };
    if (fuse.on_block_device && fuse.type[0] == '\0')
        return (struct sl_disk_warning){
            "fuse", _("the disk is mounted through FUSE, probably as NTFS or by exfat-fuse: "
                      "neither is reliable for footage\n"
                      "  use a disk formatted as exFAT, and remove the package exfat-fuse")
        };
    return (struct sl_disk_warning){ "", "" };
}
