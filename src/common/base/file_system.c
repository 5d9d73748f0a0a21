/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Identifies a file system from udev's database or its on-disk signature, warns about file
 * systems that are unsuitable for a keeper, and explains why one cannot be written to.
 */
#include "base/file_system.h"

#include <errno.h>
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
        { 1024, "H+", "hfsplus" },
        { 1024, "HX", "hfsplus" },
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

/* Returns true only if the kernel says that the device itself accepts writes. */
static bool is_device_writable(const struct sl_os *os, const char *device)
{
    SL_AUTO_FD node = { os, os->open(os->self, SL_OS_CWD, device, O_PATH, 0, 0) };
    char path[64], flag = '1';
    struct stat st;

    if (node.fd < 0 || os->fstat(os->self, node.fd, &st) != 0 || !S_ISBLK(st.st_mode))
        return false;
    (void)snprintf(path, sizeof path, "/sys/dev/block/%u:%u/ro", major(st.st_rdev),
                   minor(st.st_rdev));
    SL_AUTO_FD f = { os, os->open(os->self, SL_OS_CWD, path, O_RDONLY, 0, 0) };
    return f.fd >= 0 && sl_os_pread_all(os, f.fd, &flag, 1, 0) == 1 && flag == '0';
}

struct sl_disk_warning sl_disk_warning(const struct sl_tag *tag, const char *text)
{
    return (struct sl_disk_warning){ tag->code, text, sl_meaning_of(tag) };
}

static struct sl_disk_warning why_read_only(const struct sl_os *os, const struct sl_os_space *space)
{
    struct sl_file_system fs = { 0 };

    if (space->device[0] != '\0' && !space->windows)
        sl_file_system_identify(os, space->device, &fs);
    if (strcmp(fs.type, "hfsplus") == 0 || strcmp(fs.type, "apfs") == 0)
        return sl_disk_warning(
            SL_TAG("read-only-mac", .code = "read-only"),
            _("the disk is formatted for a Mac, as Mac OS Extended (HFS+) with a journal or as "
              "APFS, so it is read-only on Linux\n"
              "  use a disk formatted as exFAT; formatting erases a disk"));
    if (strcmp(fs.type, "iso9660") == 0 || strcmp(fs.type, "squashfs") == 0)
        return sl_disk_warning(SL_TAG("read-only-format", .code = "read-only"),
                               _("the disk has a read-only format, like a DVD or an installer\n"
                                 "  use a disk formatted as exFAT; formatting erases a disk"));
    if (!fs.on_block_device || !is_device_writable(os, space->device))
        return sl_disk_warning(
            SL_TAG("read-only", .code = "read-only"),
            _("the disk is mounted read-only, so it cannot store footage\n"
              "  check its write-protect switch, repair it, or use another disk"));
    if (space->ntfs || strcmp(fs.type, "ntfs") == 0)
        return sl_disk_warning(
            SL_TAG("read-only-ntfs", .code = "read-only"),
            _("this NTFS disk is read-only, probably because Windows was hibernated or did not "
              "eject it\n"
              "  on Windows, repair it with chkdsk /f, and eject it; or use another disk"));
    return sl_disk_warning(
        SL_TAG("read-only-errors", .code = "read-only"),
        _("the disk is read-only because its file system has errors, or because it was mounted so\n"
          "  repair its file system (in Disks, or with fsck), and plug it in again"));
}

struct sl_disk_warning sl_file_system_warning(const struct sl_os *os,
                                              const struct sl_os_space *space)
{
    struct sl_file_system fuse = { 0 };

    if (space->read_only)
        return why_read_only(os, space);
    if (space->fuse && space->device[0] != '\0')
        sl_file_system_identify(os, space->device, &fuse);
    if (space->ntfs || strcmp(fuse.type, "ntfs") == 0)
        return sl_disk_warning(
            SL_TAG("disk-ntfs", .code = "ntfs"),
            _("the disk is formatted as NTFS, which can stay broken after it is unplugged "
              "during a write\n"
              "  use a disk formatted as exFAT, mounted by the kernel and not by "
              "exfat-fuse; formatting erases a disk"));
    if (strcmp(fuse.type, "exfat") == 0)
        return sl_disk_warning(
            SL_TAG("disk-driver", .code = "exfat-fuse"),
            _("the disk is mounted by exfat-fuse, which may be unable to store footage\n"
              "  keep exFAT, remove the package exfat-fuse, and plug the disk in again: the kernel "
              "then mounts it"));
    if (fuse.on_block_device && fuse.type[0] == '\0')
        return sl_disk_warning(
            SL_TAG("disk-driver", .code = "fuse"),
            _("the disk is mounted through FUSE, probably as NTFS or by exfat-fuse: "
              "neither is reliable for footage\n"
              "  use a disk formatted as exFAT, and remove the package exfat-fuse"));
    return sl_disk_warning(SL_CODE(""), "");
}

bool sl_file_system_needs_unplugging(const struct sl_os *os, int folder)
{
    struct sl_os_space space = { 0 };

    /* An empty range leaves only the disk's own cache to drop. Without a disk, as for a phone or a
     * server, the error is another one. */
    return os->space(os->self, folder, &space) == 0 && space.fuse &&
           os->drop_cache(os->self, folder, 0, 0) < 0 && (errno == EACCES || errno == EPERM);
}

bool sl_file_system_is_disk_error(const struct sl_err *err)
{
#ifdef EUCLEAN
    if (err->system_error == EUCLEAN)
        return true;
#endif
    return err->system_error == EIO || err->system_error == EBADMSG || err->system_error == EROFS;
}

sl_rc sl_file_system_explain_write_error(const struct sl_os *os, int folder, sl_rc rc,
                                         struct sl_err *err)
{
    struct sl_os_space space = { 0 };

    if (rc != SL_E_SYSTEM || err == NULL || os->cannot_bypass_cache ||
        !sl_file_system_is_disk_error(err))
        return rc;
    /* A share, or a folder in a browser, has no disk that the user could repair. */
    if (os->space(os->self, folder, &space) == 0 && space.device[0] == '\0')
        return rc;
    const struct sl_err cause = *err;
    if (err->system_error != EROFS)
        return sl_fail_as(
            err, rc, SL_TAG("io-error", .cause = &cause),
            _("the disk failed: check its cable, and repair its file system (in Disks, "
              "or with fsck or chkdsk); %s"),
            cause.text);
    const struct sl_disk_warning why = why_read_only(os, &space);
    const char *advice = why.text + strcspn(why.text, "\n");
    return sl_fail_as(err, rc, SL_CAUSE(SL_MESSAGE_AS_ERROR(why.text)), _("%.*s; %s (%s)"),
                      (int)(advice - why.text), why.text, advice + strspn(advice, "\n "),
                      strerrordesc_np(EROFS));
}
