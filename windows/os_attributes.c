/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads a file's type, size and date on Windows, and sets the date. Windows has no permission bits:
 * as on FAT under Linux, all files have one mode, and setting another has no effect.
 */
#include "os_internal.h"

#include <fcntl.h>
#include <string.h>
#include <unistd.h>

/* The dates that FAT and exFAT can store in any time zone: 1980-01-02 to 2107-12-30. */
#define FAT_FIRST_S INT64_C(315619200)
#define FAT_LAST_S  INT64_C(4354646400)
#define NTFS_LAST_S (INT64_MAX / TICKS_PER_SECOND - SECONDS_TO_1970 - 1)

/* FAT reports no size for a folder, though each uses a cluster. Without this, a card with a folder
 * for each clip would seem to hold data that was not listed. */
static int64_t blocks_per_cluster(HANDLE folder)
{
    FILE_FS_SIZE_INFORMATION size;
    IO_STATUS_BLOCK io;

    if (!NT_SUCCESS(
            NtQueryVolumeInformationFile(folder, &io, &size, sizeof size, FileFsSizeInformation)))
        return 0;
    return (int64_t)size.SectorsPerAllocationUnit * size.BytesPerSector / 512;
}

int nt_stat(HANDLE handle, struct stat *ret)
{
    FILE_ALL_INFORMATION info;
    IO_STATUS_BLOCK io;
    const NTSTATUS status =
        NtQueryInformationFile(handle, &io, &info, sizeof info, FileAllInformation);

    /* An overflow only means that the file's name does not fit, and the name is not needed. */
    if (status != NT_BUFFER_OVERFLOW && nt_set_errno_if_status_failed(status) != 0)
        return -1;
    const FILE_STANDARD_INFORMATION *standard = &info.StandardInformation;
    *ret = (struct stat){
        .st_ino = (ino_t)info.InternalInformation.IndexNumber.QuadPart,
        .st_mode = standard->Directory ? S_IFDIR | 0755 : S_IFREG | 0644,
        .st_nlink = standard->DeletePending ? 0 : standard->NumberOfLinks,
        .st_uid = geteuid(),
        .st_size = standard->EndOfFile.QuadPart,
        .st_blocks = (standard->AllocationSize.QuadPart + 511) / 512,
        .st_mtim = nt_ticks_to_timespec(info.BasicInformation.LastWriteTime.QuadPart),
    };
    if (standard->Directory && ret->st_blocks == 0)
        ret->st_blocks = blocks_per_cluster(handle);
    if ((info.BasicInformation.FileAttributes & FILE_ATTRIBUTE_REPARSE_POINT) != 0 &&
        IsReparseTagNameSurrogate(nt_get_reparse_tag(handle)))
        ret->st_mode = S_IFLNK | 0777;
    return 0;
}

int nt_fstat(void *, int fd, struct stat *ret)
{
    struct nt_file *file = nt_file_from_fd(fd);

    if (file == NULL)
        return -1;
    if (file->text != NULL) {
        *ret = (struct stat){ .st_mode = S_IFREG | 0444, .st_size = (off_t)strlen(file->text) };
        return 0;
    }
    const DWORD type = file->seekable ? FILE_TYPE_DISK : GetFileType(file->handle);
    if (type != FILE_TYPE_DISK) {
        *ret = (struct stat){ .st_mode = type == FILE_TYPE_CHAR ? S_IFCHR : S_IFIFO };
        return 0;
    }
    if (nt_stat(file->handle, ret) != 0) {
        if (file->seekable)
            return -1;
        /* An inherited handle may lack the right to query the file, so it is treated as a pipe. */
        *ret = (struct stat){ .st_mode = S_IFIFO };
        return 0;
    }
    /* The device ID comes from the file's path, so it may be 0 for a deleted file. */
    ret->st_dev = nt_file_device_id(file);
    return ret->st_dev != 0 || ret->st_nlink == 0 || !file->seekable ? 0 : -1;
}

int nt_fstatat(void *, int dir, const char *path, struct stat *ret)
{
    AUTO_LOCATION location = { 0 };

    if (nt_resolve_path(dir, path, 0, &location) != 0)
        return -1;
    const size_t len = wcslen(location.name);
    const bool is_root_or_self = len == 0 || location.name[len - 1] == L'\\';
    AUTO_HANDLE handle = nt_open_or_create(location.folder, location.name, 0, FILE_OPEN,
                                           is_root_or_self ? 0 : FILE_OPEN_REPARSE_POINT);
    if (handle == NULL || nt_stat(handle, ret) != 0)
        return -1;
    const bool is_in_dir = dir != SL_OS_CWD && strchr(path, '/') == NULL;
    ret->st_dev = is_in_dir ? nt_file_device_id(nt_file_from_fd(dir)) : nt_get_device_id(handle);
    return ret->st_dev != 0 ? 0 : -1;
}

int nt_ignore_fchmod(void *, int fd, mode_t)
{
    return nt_file_from_fd(fd) != NULL ? 0 : -1;
}

static FILETIME to_clamped_filetime(struct timespec when, int64_t first_s, int64_t last_s)
{
    FILETIME time = { 0 }; /* A time of zero makes SetFileTime() leave the date unchanged. */

    if (when.tv_nsec == UTIME_NOW) {
        GetSystemTimeAsFileTime(&time);
    } else if (when.tv_nsec != UTIME_OMIT) {
        const int64_t seconds = max(first_s, min(when.tv_sec, last_s)) + SECONDS_TO_1970;
        const int64_t ticks = seconds * TICKS_PER_SECOND + when.tv_nsec / 100;
        time = (FILETIME){ (DWORD)ticks, (DWORD)(ticks >> 32) };
    }
    return time;
}

static int set_clamped_file_times(HANDLE handle, const struct timespec times[2], int64_t first_s,
                                  int64_t last_s)
{
    const FILETIME accessed = to_clamped_filetime(times[0], first_s, last_s);
    const FILETIME modified = to_clamped_filetime(times[1], first_s, last_s);

    return nt_set_errno_if_win32_failed(SetFileTime(handle, NULL, &accessed, &modified));
}

/* Windows refuses a date that the file system cannot hold. Store the nearest possible date instead,
 * as Linux does. */
static int set_file_times(HANDLE handle, const struct timespec times[2])
{
    if (set_clamped_file_times(handle, times, 1 - SECONDS_TO_1970, NTFS_LAST_S) == 0)
        return 0;
    return errno == EINVAL ? set_clamped_file_times(handle, times, FAT_FIRST_S, FAT_LAST_S) : -1;
}

int nt_futimens(void *, int fd, const struct timespec times[2])
{
    const struct nt_file *file = nt_file_from_fd(fd);

    if (file != NULL && set_file_times(file->handle, times) == 0)
        return 0;
    if (file == NULL || errno != EACCES)
        return -1;
    AUTO_HANDLE writable =
        nt_open_or_create(file->handle, L"", FILE_WRITE_ATTRIBUTES, FILE_OPEN, 0);
    return writable != NULL ? set_file_times(writable, times) : -1;
}
