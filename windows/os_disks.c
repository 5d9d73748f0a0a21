/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Describes drives, volumes and the physical disks that hold them. Devices are opened without read
 * or write access, so the queries need no Windows administrator rights.
 */
#include "os_internal.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/sysmacros.h>
#include <winioctl.h>

#include "os_disk_replies.h"

#define DRIVE_LETTERS  26u
#define MOUNT_LINE_MAX 96u

struct ioctl_reply {
    _Alignas(8) uint8_t bytes[20480]; /* enough for a table of 128 partitions */
};

/* The physical disks that hold a volume. */
struct backing_disks {
    struct nt_extent extents[NT_EXTENTS_MAX];
    /* number of extents; 0 if unknown, as for a network folder, a virtual disk or an encrypted
     * container */
    size_t count;
    bool removable;
};

struct file_system {
    enum sl_os_fs_type type;
    bool read_only;
};

/* ---- asking Windows' drivers for a volume's disks and file system ---- */

/* Sends the IOCTL `code` to a device. Returns a view of the reply, which is empty on failure. */
static struct sl_view send_ioctl_to_device(const wchar_t *name, DWORD code,
                                           struct ioctl_reply *reply)
{
    STORAGE_PROPERTY_QUERY property = { .PropertyId = StorageDeviceProperty,
                                        .QueryType = PropertyStandardQuery };
    const bool has_input = code == IOCTL_STORAGE_QUERY_PROPERTY;
    AUTO_HANDLE device = nt_open_or_create(NULL, name, SYNCHRONIZE, FILE_OPEN, 0);
    DWORD len = 0;

    memset(reply, 0, sizeof *reply);
    if (device == NULL || !DeviceIoControl(device, code, has_input ? &property : NULL,
                                           has_input ? sizeof property : 0, reply->bytes,
                                           sizeof reply->bytes, &len, NULL))
        len = 0;
    return (struct sl_view){ reply->bytes, len };
}

static struct sl_view send_ioctl_to_disk(uint32_t disk, DWORD code, struct ioctl_reply *reply)
{
    wchar_t name[32] = L"\\??\\PhysicalDrive";

    (void)_ultow(disk, name + wcslen(name), 10);
    return send_ioctl_to_device(name, code, reply);
}

static char get_system_drive_letter(void)
{
    wchar_t folder[MAX_PATH] = L"C";

    (void)GetSystemWindowsDirectoryW(folder, ARRAYSIZE(folder));
    return (char)_wcsupr(folder)[0];
}

static bool holds_windows(uint32_t disk)
{
    const wchar_t name[] = { '\\', '?', '?', '\\', (wchar_t)get_system_drive_letter(), ':', 0 };
    struct nt_extent extents[NT_EXTENTS_MAX];
    struct ioctl_reply reply;
    const size_t count = nt_decode_volume_extents(
        send_ioctl_to_device(name, IOCTL_VOLUME_GET_VOLUME_DISK_EXTENTS, &reply), extents);

    for (size_t i = 0; i < count; i++)
        if (extents[i].disk == disk)
            return true;
    return false;
}

static struct backing_disks find_disks_of_volume(const wchar_t *name)
{
    struct backing_disks disks = { 0 };
    struct ioctl_reply reply;

    disks.count = nt_decode_volume_extents(
        send_ioctl_to_device(name, IOCTL_VOLUME_GET_VOLUME_DISK_EXTENTS, &reply), disks.extents);
    for (size_t i = 0; i < disks.count; i++) {
        const struct nt_drive drive = nt_decode_drive_properties(
            send_ioctl_to_disk(disks.extents[i].disk, IOCTL_STORAGE_QUERY_PROPERTY, &reply));
        if (!drive.physical)
            return (struct backing_disks){ 0 };
        /* The soldered eMMC disk of a cheap laptop is on the same bus as a card. */
        disks.removable |= drive.removable && !holds_windows(disks.extents[i].disk);
    }
    return disks;
}

static int find_disks_of_file(int fd, struct backing_disks *ret)
{
    const struct nt_file *file = nt_file_from_fd(fd);
    wchar_t name[NT_PATH_MAX];
    struct stat st;

    /* nt_stat() is called because it fails once the card or disk was removed. */
    if (file == NULL || nt_stat(file->handle, &st) != 0)
        return -1;
    const int len = nt_get_kernel_path(file->handle, name);
    if (len < 0)
        return -1;
    name[len] = L'\0';
    *ret = find_disks_of_volume(name);
    return 0;
}

static struct file_system describe_file_system(HANDLE handle)
{
    struct file_system fs = { SL_OS_FS_OTHER, false };
    wchar_t name[MAX_PATH + 1];
    DWORD flags = 0;

    if (!GetVolumeInformationByHandleW(handle, NULL, 0, NULL, NULL, &flags, name, ARRAYSIZE(name)))
        return fs;
    fs.read_only = (flags & FILE_READ_ONLY_VOLUME) != 0;
    if (_wcsicmp(name, L"exFAT") == 0)
        fs.type = SL_OS_FS_EXFAT;
    else if (_wcsnicmp(name, L"FAT", 3) == 0)
        fs.type = SL_OS_FS_FAT;
    return fs;
}

enum sl_os_fs_type nt_get_fs_type(HANDLE handle)
{
    return describe_file_system(handle).type;
}

static struct backing_disks find_disks_of_drive(char letter)
{
    return find_disks_of_volume((const wchar_t[]){ '\\', '?', '?', '\\', (wchar_t)letter, ':', 0 });
}

/* ---- describing the volume and disks that hold an open file ---- */

/* exFAT's allocation bitmap uses clusters but is not a listed file, so it is subtracted from the
 * used space. */
static void compute_fat_usage(const FILE_FS_FULL_SIZE_INFORMATION *size, enum sl_os_fs_type type,
                              struct sl_os_space *ret)
{
    const uint32_t cluster = size->SectorsPerAllocationUnit * size->BytesPerSector;
    const uint64_t total = (uint64_t)size->TotalAllocationUnits.QuadPart;
    const uint64_t used = total - (uint64_t)size->ActualAvailableAllocationUnits.QuadPart;

    if (type == SL_OS_FS_OTHER || cluster == 0)
        return;
    ret->has_upcase_table = type == SL_OS_FS_EXFAT;
    const uint64_t bitmap = ret->has_upcase_table ? ((total + 7) / 8 + cluster - 1) / cluster : 0;
    ret->used_bytes = used > bitmap ? (used - bitmap) * cluster : 0;
    ret->cluster_bytes = cluster;
}

int nt_describe_file_system(void *, int fd, struct sl_os_space *ret)
{
    HANDLE handle = sl_windows_handle_from_fd(fd);
    FILE_FS_FULL_SIZE_INFORMATION size;
    IO_STATUS_BLOCK io;
    struct backing_disks disks;

    if (find_disks_of_file(fd, &disks) != 0 ||
        nt_set_errno_if_status_failed(NtQueryVolumeInformationFile(handle, &io, &size, sizeof size,
                                                                   FileFsFullSizeInformation)) != 0)
        return -1;
    const uint64_t cluster = (uint64_t)size.SectorsPerAllocationUnit * size.BytesPerSector;
    const struct file_system fs = describe_file_system(handle);
    *ret = (struct sl_os_space){
        .free_bytes = (uint64_t)size.CallerAvailableAllocationUnits.QuadPart * cluster,
        .total_bytes = (uint64_t)size.TotalAllocationUnits.QuadPart * cluster,
        .free_files = UINT64_MAX,
        .has_lower_cache = disks.count == 0,
        .removable = disks.removable,
        .keeps_atime = fs.read_only,
        .read_only = fs.read_only,
        .windows = true,
        .cloud_synced = nt_is_cloud_synced(handle),
    };
    /* Count clusters only on a physical disk, because some cloud drives claim to be FAT32. */
    if (disks.count > 0)
        compute_fat_usage(&size, fs.type, ret);
    return 0;
}

int nt_disk_names(void *, int fd, char ret[SL_OS_DISK_TEXT])
{
    struct backing_disks disks;

    if (find_disks_of_file(fd, &disks) != 0)
        return -1;
    ret[0] = '\0';
    for (size_t i = 0; i < disks.count; i++) {
        const size_t len = strlen(ret);
        size_t first = 0;
        while (disks.extents[first].disk != disks.extents[i].disk)
            first++;
        if (first == i)
            (void)snprintf(ret + len, SL_OS_DISK_TEXT - len, "%sdisk%u", i > 0 ? "+" : "",
                           disks.extents[i].disk);
    }
    return 0;
}

/* Other partitions matter on any disk that the user might format. A CFexpress card in a Thunderbolt
 * reader looks like a built-in disk, so only the disk that holds Windows is exempt. */
ssize_t nt_list_partitions_of_disk(void *, int fd, struct sl_os_volume *ret, size_t max)
{
    struct backing_disks disks;
    struct ioctl_reply reply;

    if (find_disks_of_file(fd, &disks) != 0)
        return -1;
    if (disks.count != 1)
        return nt_fail_with_errno(EOPNOTSUPP);
    const struct nt_extent file_extent = disks.extents[0];
    if (holds_windows(file_extent.disk))
        return 0;
    const ssize_t count = nt_decode_partition_layout(
        send_ioctl_to_disk(file_extent.disk, IOCTL_DISK_GET_DRIVE_LAYOUT_EX, &reply), file_extent,
        ret, max);
    return count < 0 ? nt_fail_with_errno(EOPNOTSUPP) : count;
}

/* The medium's identifying number is left unknown, so --clear can never overwrite a card on
 * Windows. */
int nt_get_medium_type(void *, int fd, struct sl_os_medium *ret)
{
    struct backing_disks disks;

    if (find_disks_of_file(fd, &disks) != 0)
        return -1;
    *ret = (struct sl_os_medium){ .fs_type = nt_get_fs_type(sl_windows_handle_from_fd(fd)),
                                  .card = disks.removable };
    return 0;
}

/* ---- listing all drives ---- */

/* Network drives are listed without being opened, because a server that is down would block the
 * listing. */
static bool is_network_drive(char letter)
{
    return GetDriveTypeW((const wchar_t[]){ (wchar_t)letter, ':', '\\', 0 }) == DRIVE_REMOTE;
}

static HANDLE open_drive_root(char letter)
{
    const wchar_t root[] = { '\\', '?', '?', '\\', (wchar_t)letter, ':', '\\', 0 };

    return nt_open_or_create(NULL, root, SYNCHRONIZE, FILE_OPEN, FILE_DIRECTORY_FILE);
}

HANDLE nt_open_system_drive(void)
{
    return open_drive_root(get_system_drive_letter());
}

static void format_mount_line(char letter, uint64_t system_device, char ret[MOUNT_LINE_MAX])
{
    /* The volume's serial number serves as the mount ID, so that a new card in the same reader
     * looks like a new mount. */
    DWORD serial = 0;

    if (is_network_drive(letter)) {
        (void)snprintf(ret, MOUNT_LINE_MAX, "0 0 0:0 / /media/%c rw - cifs %c: rw\n", letter,
                       letter);
        return;
    }
    AUTO_HANDLE root = open_drive_root(letter);
    const uint64_t device = root != NULL ? nt_get_device_id(root) : 0;
    if (device == 0 || device == system_device)
        return;
    (void)GetVolumeInformationByHandleW(root, NULL, 0, &serial, NULL, NULL, NULL, 0);
    (void)snprintf(ret, MOUNT_LINE_MAX, "%lu 0 %u:%u / /media/%c %s - disk %c: rw\n", serial,
                   major(device), minor(device), letter,
                   describe_file_system(root).read_only ? "ro" : "rw", letter);
}

char *nt_generate_mount_table(void)
{
    AUTO_HANDLE system_root = nt_open_system_drive();
    const uint64_t system_device = system_root != NULL ? nt_get_device_id(system_root) : 0;
    char *table = calloc(DRIVE_LETTERS, MOUNT_LINE_MAX);

    for (char letter = 'A'; table != NULL && letter <= 'Z'; letter++)
        format_mount_line(letter, system_device, table + strlen(table));
    return table;
}

/* Only volumes with a drive letter are listed, because Windows mounts every volume that it can
 * read. */
size_t nt_list_removable(void *, struct sl_os_removable *ret, size_t max)
{
    size_t count = 0;

    for (char letter = 'A'; letter <= 'Z' && count < max; letter++) {
        if (letter == get_system_drive_letter() || is_network_drive(letter))
            continue;
        const struct backing_disks disks = find_disks_of_drive(letter);
        if (!disks.removable)
            continue;
        AUTO_HANDLE root = open_drive_root(letter);
        struct sl_os_removable *volume = &ret[count++];
        *volume = (struct sl_os_removable){ .device = { letter, ':' },
                                            .number = root != NULL ? nt_get_device_id(root) : 0,
                                            .bytes = disks.extents[0].bytes };
        (void)snprintf(volume->disk, sizeof volume->disk, "disk%u", disks.extents[0].disk);
    }
    return count;
}
