/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Opens, reads and writes files on Windows.
 */
#include "os_internal.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/disk_kind.h"
#include "base/mounts.h"
#include "base/own.h"

#define TRANSFER_MAX (1u << 30)
#define AWAKE_BYTES  (8u << 20)

/* ---- opening files with POSIX flags, and emulating special Linux files ---- */

static int allocate_fd_for_handle(HANDLE handle, bool seekable)
{
    return handle == NULL
               ? -1
               : nt_allocate_fd((struct nt_file){ .handle = handle, .seekable = seekable });
}

static int allocate_fd_for_text(char *text)
{
    return text == NULL ? -1 : nt_allocate_fd((struct nt_file){ .text = text, .seekable = true });
}

static char *get_host_name(void)
{
    wchar_t wide[256];
    char name[3 * ARRAYSIZE(wide)];
    DWORD len = ARRAYSIZE(wide);

    if (nt_set_errno_if_win32_failed(GetComputerNameExW(ComputerNameDnsHostname, wide, &len)) !=
            0 ||
        nt_from_wide(wide, len, name, sizeof name) < 0)
        return NULL;
    return strdup(name);
}

/* Emulates O_TMPFILE. Windows has no unnamed files, but it deletes this file even if the process is
 * killed. */
static HANDLE open_temporary_file(const struct nt_location *location, ACCESS_MASK access)
{
    AUTO_HANDLE folder = nt_open_or_create(location->folder, location->name, SYNCHRONIZE, FILE_OPEN,
                                           FILE_DIRECTORY_FILE);
    uint64_t number = 0;
    char name[32];
    wchar_t wide[32];

    if (folder == NULL || sl_os_real()->random(NULL, &number, sizeof number) != 0)
        return NULL;
    (void)snprintf(name, sizeof name, "%016" PRIx64 ".tmp", number);
    (void)nt_to_wide(sl_view_of(name), wide, ARRAYSIZE(wide));
    return nt_open_or_create(folder, wide, access | DELETE, FILE_CREATE,
                             FILE_NON_DIRECTORY_FILE | FILE_DELETE_ON_CLOSE);
}

static HANDLE open_named_file(const struct nt_location *location, ACCESS_MASK access, int flags,
                              bool follow_links)
{
    ULONG disposition = FILE_OPEN, options = 0;

    if ((flags & O_CREAT) != 0)
        disposition = (flags & O_EXCL) != 0 ? FILE_CREATE : FILE_OPEN_IF;
    if ((flags & O_DIRECTORY) != 0)
        options = FILE_DIRECTORY_FILE;
    else if ((flags & O_ACCMODE) != O_RDONLY && disposition != FILE_CREATE)
        options = FILE_NON_DIRECTORY_FILE;
    /* An empty name reopens a folder that is already open, so there is no link to refuse. With
     * FILE_OPEN_REPARSE_POINT, Wine would describe a mount point as a junction. */
    if ((follow_links && disposition != FILE_CREATE) || location->name[0] == L'\0')
        return nt_open_or_create(location->folder, location->name, access, disposition, options);

    AUTO_HANDLE handle = nt_open_or_create(location->folder, location->name, access, disposition,
                                           options | FILE_OPEN_REPARSE_POINT);
    const DWORD tag = handle != NULL ? nt_get_reparse_tag(handle) : 0;
    if (tag == 0)
        return SL_TAKE(handle);
    if (IsReparseTagNameSurrogate(tag)) { /* The file is a symbolic link or a junction. */
        errno = ELOOP;
        return NULL;
    }
    /* Other reparse points, such as deduplicated files and cloud placeholders, are opened again in
     * the normal way. With FILE_OPEN_REPARSE_POINT they would read as zeros. */
    return nt_open_or_create(location->folder, location->name, access, FILE_OPEN, options);
}

static ACCESS_MASK access_mask_from_flags(int flags)
{
    if ((flags & O_PATH) != 0)
        return SYNCHRONIZE;
    return ((flags & O_ACCMODE) != O_WRONLY ? FILE_GENERIC_READ : 0) |
           ((flags & O_ACCMODE) != O_RDONLY ? FILE_GENERIC_WRITE : 0);
}

int nt_open(void *self, int dir, const char *path, int flags, mode_t, uint64_t resolve)
{
    const bool follow_links = (flags & O_NOFOLLOW) == 0 && (resolve & NT_RESOLVE_NO_LINKS) == 0;
    const ACCESS_MASK access = access_mask_from_flags(flags);
    AUTO_LOCATION location = { 0 };

    /* O_DIRECT is refused, because unbuffered reads have not been tested on a real Windows. */
    if ((flags & O_DIRECT) != 0)
        return nt_fail_with_errno(EINVAL);
    if (dir == SL_OS_CWD && strcmp(path, SL_MOUNTS_TABLE_PATH) == 0)
        return allocate_fd_for_text(nt_generate_mount_table());
    if (dir == SL_OS_CWD && strcmp(path, "/proc/sys/kernel/hostname") == 0)
        return allocate_fd_for_text(get_host_name());
    if (dir == SL_OS_CWD && strcmp(path, SL_DISK_KIND_SYSTEM_PATH) == 0)
        return allocate_fd_for_handle(nt_open_system_drive(), false);
    if (dir == SL_OS_CWD && strcmp(path, "/dev/null") == 0)
        return allocate_fd_for_handle(nt_open_or_create(NULL, NT_NULL_DEVICE, access, FILE_OPEN, 0),
                                      false);
    if (nt_resolve_path(dir, path, resolve, &location) != 0)
        return -1;
    if ((flags & O_TMPFILE) == O_TMPFILE)
        return allocate_fd_for_handle(open_temporary_file(&location, access), true);
    const int fd =
        allocate_fd_for_handle(open_named_file(&location, access, flags, follow_links), true);
    if (fd >= 0 && (flags & O_TRUNC) != 0 && nt_ftruncate(self, fd, 0) != 0) {
        (void)nt_close(self, fd);
        return -1;
    }
    return fd;
}

/* ---- reading and writing ---- */

/* Restarts the computer's sleep timer while data is read or written. The computer may still sleep
 * when the program is idle. The display's timer counts too: modern standby begins when it ends. */
static void keep_computer_awake(size_t bytes)
{
    static _Atomic uint64_t total;

    if (atomic_fetch_add(&total, bytes) % AWAKE_BYTES + bytes >= AWAKE_BYTES)
        (void)SetThreadExecutionState(ES_SYSTEM_REQUIRED | ES_DISPLAY_REQUIRED);
}

/* FAT reports a full disk when a file reaches its limit of 4 GiB. That case becomes EFBIG. */
static int set_errno_for_failed_write(const struct nt_file *file, DWORD code, off_t size)
{
    if (code == ERROR_DISK_FULL && size > UINT32_MAX &&
        nt_get_fs_type(file->handle) == SL_OS_FS_FAT)
        return nt_fail_with_errno(EFBIG);
    return sl_windows_fail_with_win32_error(code);
}

static OVERLAPPED overlapped_at_offset(off_t offset)
{
    return (OVERLAPPED){ .Offset = (DWORD)offset, .OffsetHigh = (DWORD)(offset >> 32) };
}

static ssize_t read_generated_text(const char *text, void *to, size_t count, off_t offset)
{
    const char *rest = text + strnlen(text, (size_t)offset);
    const size_t len = strnlen(rest, count);

    memcpy(to, rest, len);
    return (ssize_t)len;
}

static ssize_t read_at(const struct nt_file *file, void *to, size_t count, off_t offset)
{
    OVERLAPPED overlapped = overlapped_at_offset(offset);
    DWORD done = 0;
    struct stat st;

    if (file->text != NULL)
        return read_generated_text(file->text, to, count, offset);
    for (unsigned tries = 0;
         !ReadFile(file->handle, to, (DWORD)min(count, TRANSFER_MAX), &done, &overlapped);) {
        const DWORD code = GetLastError();
        if (code == ERROR_HANDLE_EOF)
            return 0;
        if (nt_stat(file->handle, &st) == 0 && S_ISDIR(st.st_mode))
            return nt_fail_with_errno(EISDIR);
        if (code != ERROR_LOCK_VIOLATION || !nt_sleep_before_retrying_busy_file(&tries))
            return sl_windows_fail_with_win32_error(code);
    }
    keep_computer_awake(done);
    return done;
}

static ssize_t write_at(struct nt_file *file, const void *from, size_t count, off_t offset)
{
    OVERLAPPED overlapped = overlapped_at_offset(offset);
    DWORD done = 0;

    for (unsigned tries = 0;
         !WriteFile(file->handle, from, (DWORD)min(count, TRANSFER_MAX), &done, &overlapped);) {
        const DWORD code = GetLastError();
        if (code != ERROR_LOCK_VIOLATION || !nt_sleep_before_retrying_busy_file(&tries))
            return set_errno_for_failed_write(file, code, offset + (off_t)count);
    }
    file->dirty = true;
    keep_computer_awake(done);
    return done;
}

static ssize_t transfer_iovecs(int fd, bool is_write, const struct iovec *pieces, int count,
                               off_t offset)
{
    struct nt_file *file = nt_file_from_fd(fd);
    ssize_t total = 0;

    if (file == NULL)
        return -1;
    if (offset < 0)
        return nt_fail_with_errno(EINVAL);
    if (!file->seekable && GetFileType(file->handle) != FILE_TYPE_DISK)
        return nt_fail_with_errno(ESPIPE);
    for (const struct iovec *piece = pieces; piece < pieces + count; piece++) {
        const ssize_t done = is_write
                                 ? write_at(file, piece->iov_base, piece->iov_len, offset + total)
                                 : read_at(file, piece->iov_base, piece->iov_len, offset + total);
        if (done < 0)
            return total > 0 ? total : -1;
        total += done;
        if ((size_t)done < piece->iov_len)
            break;
    }
    return total;
}

ssize_t nt_preadv(void *, int fd, const struct iovec *to, int count, off_t offset)
{
    return transfer_iovecs(fd, false, to, count, offset);
}

ssize_t nt_pwritev(void *, int fd, const struct iovec *from, int count, off_t offset)
{
    return transfer_iovecs(fd, true, from, count, offset);
}

static ssize_t advance_file_position(struct nt_file *file, ssize_t done)
{
    if (done > 0)
        file->position += done;
    return done;
}

ssize_t nt_read(void *, int fd, void *to, size_t count)
{
    struct nt_file *file = nt_file_from_fd(fd);

    if (file == NULL)
        return -1;
    return file->seekable ? advance_file_position(file, read_at(file, to, count, file->position))
                          : nt_stream_read(file, to, count);
}

ssize_t nt_write(void *, int fd, const void *from, size_t count)
{
    struct nt_file *file = nt_file_from_fd(fd);

    if (file == NULL)
        return -1;
    return file->seekable ? advance_file_position(file, write_at(file, from, count, file->position))
                          : nt_stream_write(file, from, count);
}

int nt_ftruncate(void *, int fd, off_t size)
{
    struct nt_file *file = nt_file_from_fd(fd);
    FILE_END_OF_FILE_INFO end = { .EndOfFile.QuadPart = size };

    if (file == NULL)
        return -1;
    for (unsigned tries = 0;
         !SetFileInformationByHandle(file->handle, FileEndOfFileInfo, &end, sizeof end);) {
        const DWORD code = GetLastError();
        if (code != ERROR_USER_MAPPED_FILE || !nt_sleep_before_retrying_busy_file(&tries))
            return set_errno_for_failed_write(file, code, size);
    }
    file->dirty = true;
    return 0;
}
