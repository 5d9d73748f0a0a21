/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Describes drives, volumes and the disks below them. A device that is opened without the right to
 * read or write answers these queries for a standard user.
 */
#include "os_internal.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/sysmacros.h>
#include <winioctl.h>

#include "os_disk_replies.h"

#define LETTERS        26u
#define MOUNT_LINE_MAX 96u

struct reply {
    _Alignas(8) uint8_t bytes[20480]; /* a layout of 128 partitions fits */
};

struct storage { /* the disks below a volume */
    struct nt_extent extents[NT_EXTENTS_MAX];
    size_t count; /* 0: unknown, as for a share, a virtual disk or an encrypted container */
    bool unplugs;
};

struct file_system {
    enum sl_os_system type;
    bool read_only;
};

/* ---- asking the drivers ---- */

/* Returns an empty view on failure. */
static struct sl_view query(const wchar_t *name, DWORD code, struct reply *reply)
{
    STORAGE_PROPERTY_QUERY property = { .PropertyId = StorageDeviceProperty,
                                        .QueryType = PropertyStandardQuery };
    const bool has_input = code == IOCTL_STORAGE_QUERY_PROPERTY;
    AUTO_HANDLE device = nt_create(NULL, name, SYNCHRONIZE, FILE_OPEN, 0);
    DWORD len = 0;

    memset(reply, 0, sizeof *reply);
    if (device == NULL || !DeviceIoControl(device, code, has_input ? &property : NULL,
                                           has_input ? sizeof property : 0, reply->bytes,
                                           sizeof reply->bytes, &len, NULL))
        len = 0;
    return (struct sl_view){ reply->bytes, len };
}

static struct sl_view query_disk(uint32_t disk, DWORD code, struct reply *reply)
{
    wchar_t name[32] = L"\\??\\PhysicalDrive";

    (void)_ultow(disk, name + wcslen(name), 10);
    return query(name, code, reply);
}

static struct storage storage_of_volume(const wchar_t *name)
{
    struct storage storage = { 0 };
    struct reply reply;

    storage.count = nt_decode_extents(query(name, IOCTL_VOLUME_GET_VOLUME_DISK_EXTENTS, &reply),
                                      storage.extents);
    for (size_t i = 0; i < storage.count; i++) {
        const struct nt_drive drive = nt_decode_drive(
            query_disk(storage.extents[i].disk, IOCTL_STORAGE_QUERY_PROPERTY, &reply));
        if (!drive.physical)
            return (struct storage){ 0 };
        storage.unplugs |= drive.unplugs;
    }
    return storage;
}

static int storage_of(int fd, struct storage *ret)
{
    const struct nt_file *file = nt_file(fd);
    wchar_t name[NT_PATH_MAX];
    struct stat st;

    if (file == NULL || nt_stat(file->handle, &st) != 0) /* fails once the medium is gone */
        return -1;
    const int len = nt_kernel_name(file->handle, name);
    if (len < 0)
        return -1;
    name[len] = L'\0';
    *ret = storage_of_volume(name);
    return 0;
}

static struct file_system file_system_of(HANDLE handle)
{
    struct file_system system = { SL_OS_SYSTEM_OTHER, false };
    wchar_t name[MAX_PATH + 1];
    DWORD flags = 0;

    if (!GetVolumeInformationByHandleW(handle, NULL, 0, NULL, NULL, &flags, name, ARRAYSIZE(name)))
        return system;
    system.read_only = (flags & FILE_READ_ONLY_VOLUME) != 0;
    if (_wcsicmp(name, L"exFAT") == 0)
        system.type = SL_OS_SYSTEM_EXFAT;
    else if (_wcsnicmp(name, L"FAT", 3) == 0)
        system.type = SL_OS_SYSTEM_FAT;
    return system;
}

enum sl_os_system nt_file_system(HANDLE handle)
{
    return file_system_of(handle).type;
}

static char system_letter(void)
{
    wchar_t folder[MAX_PATH] = L"C";

    (void)GetSystemWindowsDirectoryW(folder, ARRAYSIZE(folder));
    return (char)_wcsupr(folder)[0];
}

static struct storage storage_of_drive(char letter)
{
    return storage_of_volume((const wchar_t[]){ '\\', '?', '?', '\\', (wchar_t)letter, ':', 0 });
}

/* ---- the volume of a file ---- */

/* exFAT's allocation bitmap uses clusters but has no name. */
static void count_clusters(const FILE_FS_FULL_SIZE_INFORMATION *size, enum sl_os_system type,
                           struct sl_os_space *ret)
{
    const uint32_t cluster = size->SectorsPerAllocationUnit * size->BytesPerSector;
    const uint64_t all = (uint64_t)size->TotalAllocationUnits.QuadPart;
    const uint64_t used = all - (uint64_t)size->ActualAvailableAllocationUnits.QuadPart;

    if (type == SL_OS_SYSTEM_OTHER || cluster == 0)
        return;
    ret->letters = type == SL_OS_SYSTEM_EXFAT;
    const uint64_t bitmap = ret->letters ? ((all + 7) / 8 + cluster - 1) / cluster : 0;
    ret->used_bytes = used > bitmap ? (used - bitmap) * cluster : 0;
    ret->cluster_bytes = cluster;
}

int nt_space(void *, int fd, struct sl_os_space *ret)
{
    HANDLE handle = sl_windows_handle(fd);
    FILE_FS_FULL_SIZE_INFORMATION size;
    IO_STATUS_BLOCK io;
    struct storage storage;

    if (storage_of(fd, &storage) != 0 ||
        nt_status(NtQueryVolumeInformationFile(handle, &io, &size, sizeof size,
                                               FileFsFullSizeInformation)) != 0)
        return -1;
    const uint64_t cluster = (uint64_t)size.SectorsPerAllocationUnit * size.BytesPerSector;
    const struct file_system system = file_system_of(handle);
    *ret = (struct sl_os_space){
        .free_bytes = (uint64_t)size.CallerAvailableAllocationUnits.QuadPart * cluster,
        .all_bytes = (uint64_t)size.TotalAllocationUnits.QuadPart * cluster,
        .free_files = UINT64_MAX,
        .cached_below = storage.count == 0,
        .unplugs = storage.unplugs,
        .keeps_atime = system.read_only,
        .read_only = system.read_only,
        .windows = true,
        .synced = nt_is_synced(handle),
    };
    if (storage.count > 0) /* some cloud drives call themselves FAT32 */
        count_clusters(&size, system.type, ret);
    return 0;
}

int nt_disk(void *, int fd, char ret[SL_OS_DISK_TEXT])
{
    struct storage storage;

    if (storage_of(fd, &storage) != 0)
        return -1;
    ret[0] = '\0';
    for (size_t i = 0; i < storage.count; i++) {
        const size_t len = strlen(ret);
        size_t first = 0;
        while (storage.extents[first].disk != storage.extents[i].disk)
            first++;
        if (first == i)
            (void)snprintf(ret + len, SL_OS_DISK_TEXT - len, "%sdisk%u", i > 0 ? "+" : "",
                           storage.extents[i].disk);
    }
    return 0;
}

/* A CFexpress card in a Thunderbolt reader looks like a built-in disk. So only the disk that holds
 * Windows counts as one that nobody formats. */
ssize_t nt_volumes(void *, int fd, struct sl_os_volume *ret, size_t max)
{
    const struct storage system = storage_of_drive(system_letter());
    struct storage storage;
    struct reply reply;

    if (storage_of(fd, &storage) != 0)
        return -1;
    if (storage.count != 1)
        return nt_fail(EOPNOTSUPP);
    const struct nt_extent mine = storage.extents[0];
    if (system.count > 0 && system.extents[0].disk == mine.disk)
        return 0;
    const ssize_t count = nt_decode_layout(
        query_disk(mine.disk, IOCTL_DISK_GET_DRIVE_LAYOUT_EX, &reply), mine, ret, max);
    return count < 0 ? nt_fail(EOPNOTSUPP) : count;
}

/* The number of the medium stays unknown, so no card is ever cleared. */
int nt_medium(void *, int fd, struct sl_os_medium *ret)
{
    struct storage storage;

    if (storage_of(fd, &storage) != 0)
        return -1;
    *ret = (struct sl_os_medium){ .system = nt_file_system(sl_windows_handle(fd)),
                                  .card = storage.unplugs };
    return 0;
}

/* ---- all drives ---- */

/* A network drive is never opened here: a server that is down would hold everything up. */
static bool is_remote(char letter)
{
    return GetDriveTypeW((const wchar_t[]){ (wchar_t)letter, ':', '\\', 0 }) == DRIVE_REMOTE;
}

static HANDLE open_drive(char letter)
{
    const wchar_t root[] = { '\\', '?', '?', '\\', (wchar_t)letter, ':', '\\', 0 };

    return nt_create(NULL, root, SYNCHRONIZE, FILE_OPEN, FILE_DIRECTORY_FILE);
}

static void write_mount(char letter, uint64_t system_device, char ret[MOUNT_LINE_MAX])
{
    DWORD serial = 0; /* as the mount's number, it distinguishes the next card in one reader */

    if (is_remote(letter)) {
        (void)snprintf(ret, MOUNT_LINE_MAX, "0 0 0:0 / /media/%c rw - cifs %c: rw\n", letter,
                       letter);
        return;
    }
    AUTO_HANDLE root = open_drive(letter);
    const uint64_t device = root != NULL ? nt_device(root) : 0;
    if (device == 0 || device == system_device)
        return;
    (void)GetVolumeInformationByHandleW(root, NULL, 0, &serial, NULL, NULL, NULL, 0);
    (void)snprintf(ret, MOUNT_LINE_MAX, "%lu 0 %u:%u / /media/%c %s - disk %c: rw\n", serial,
                   major(device), minor(device), letter,
                   file_system_of(root).read_only ? "ro" : "rw", letter);
}

char *nt_mount_table(void)
{
    AUTO_HANDLE system = open_drive(system_letter());
    const uint64_t system_device = system != NULL ? nt_device(system) : 0;
    char *table = calloc(LETTERS, MOUNT_LINE_MAX);

    for (char letter = 'A'; table != NULL && letter <= 'Z'; letter++)
        write_mount(letter, system_device, table + strlen(table));
    return table;
}

/* Windows mounts every volume that it can read, so one without a letter is of no use here. */
size_t nt_removable(void *, struct sl_os_removable *ret, size_t max)
{
    size_t count = 0;

    for (char letter = 'A'; letter <= 'Z' && count < max; letter++) {
        if (letter == system_letter() || is_remote(letter))
            continue;
        const struct storage storage = storage_of_drive(letter);
        if (!storage.unplugs)
            continue;
        AUTO_HANDLE root = open_drive(letter);
        struct sl_os_removable *volume = &ret[count++];
        *volume = (struct sl_os_removable){ .device = { letter, ':' },
                                            .number = root != NULL ? nt_device(root) : 0,
                                            .bytes = storage.extents[0].bytes };
        (void)snprintf(volume->disk, sizeof volume->disk, "disk%u", storage.extents[0].disk);
    }
    return count;
}
