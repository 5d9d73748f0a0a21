/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Makes changes durable on Windows. Only a Windows administrator may flush a volume, so each
 * changed file is flushed when it is closed, at the latest. In the FAT driver, flushing a folder
 * succeeds and does nothing, except that flushing the root writes the whole volume. The exFAT
 * driver is not published: it may do the same, or refuse.
 */
#include "os_internal.h"

#define FAILURES_MAX 32u

static struct flush_failure { /* The failed flushes that no syncfs() has reported yet. */
    uint64_t device;          /* 0: the failure may have been on any volume */
    int error;
} failures[FAILURES_MAX];
static SRWLOCK failures_lock = SRWLOCK_INIT;

static void remember_flush_failure(uint64_t device, int error)
{
    size_t i = 0;

    AcquireSRWLockExclusive(&failures_lock);
    while (i < FAILURES_MAX - 1 && failures[i].error != 0 && failures[i].device != device)
        i++;
    failures[i] = (struct flush_failure){ i < FAILURES_MAX - 1 ? device : 0, error };
    ReleaseSRWLockExclusive(&failures_lock);
}

static int consume_flush_failure(uint64_t device)
{
    int error = 0;

    AcquireSRWLockExclusive(&failures_lock);
    for (struct flush_failure *f = failures; f < failures + FAILURES_MAX; f++)
        if (f->error != 0 && (f->device == device || f->device == 0)) {
            error = f->error;
            f->error = 0;
        }
    ReleaseSRWLockExclusive(&failures_lock);
    return error != 0 ? nt_fail_with_errno(error) : 0;
}

/* A flush needs the right FILE_APPEND_DATA or FILE_WRITE_DATA. In C:\ a standard user has only the
 * first. */
static int flush_with_write_access(HANDLE handle, ULONG options)
{
    AUTO_HANDLE writable = nt_open_or_create(handle, L"", FILE_APPEND_DATA, FILE_OPEN, options);

    if (writable == NULL && errno == EACCES)
        writable = nt_open_or_create(handle, L"", FILE_WRITE_DATA, FILE_OPEN, options);
    /* Without write access, this program cannot have changed the file, so nothing needs
     * flushing. */
    if (writable == NULL)
        return errno == EACCES || errno == EROFS ? 0 : -1;
    return nt_set_errno_if_win32_failed(FlushFileBuffers(writable));
}

static int flush_folder(HANDLE folder)
{
    AUTO_HANDLE root = NULL;

    if (nt_get_fs_type(folder) != SL_OS_FS_OTHER)
        folder = root = nt_open_volume_root(folder);
    if (folder != NULL && flush_with_write_access(folder, FILE_DIRECTORY_FILE) == 0)
        return 0;
    /* A driver may have no flush for folders. Each file is still flushed after its rename, and
     * a verdict depends on unplugging, never on a flush (SAFE-25). */
    return folder != NULL && (errno == EOPNOTSUPP || errno == EINVAL) ? 0 : -1;
}

int nt_flush(HANDLE handle)
{
    struct stat st;

    if (nt_stat(handle, &st) == 0 && S_ISDIR(st.st_mode))
        return flush_folder(handle);
    if (nt_set_errno_if_win32_failed(FlushFileBuffers(handle)) == 0)
        return 0;
    return errno == EACCES ? flush_with_write_access(handle, 0) : -1;
}

int nt_flush_if_dirty(struct nt_file *file)
{
    struct stat st;

    if (!atomic_exchange(&file->dirty, false) ||
        (nt_stat(file->handle, &st) == 0 && st.st_nlink == 0) ||
        nt_set_errno_if_win32_failed(FlushFileBuffers(file->handle)) == 0)
        return 0;
    const int error = errno;
    remember_flush_failure(nt_file_device_id(file), error);
    return nt_fail_with_errno(error);
}

int nt_fsync(void *, int fd)
{
    struct nt_file *file = nt_file_from_fd(fd);

    if (file == NULL)
        return -1;
    if (!file->seekable && GetFileType(file->handle) != FILE_TYPE_DISK)
        return nt_fail_with_errno(EINVAL);
    return file->dirty ? nt_flush_if_dirty(file) : nt_flush(file->handle);
}

static void flush_if_on_device(struct nt_file *file, void *device)
{
    if (file->dirty && nt_file_device_id(file) == *(const uint64_t *)device)
        (void)nt_flush_if_dirty(file);
}

int nt_syncfs(void *, int fd)
{
    struct nt_file *file = nt_file_from_fd(fd);
    uint64_t device = file != NULL ? nt_file_device_id(file) : 0;

    if (device == 0)
        return -1;
    nt_for_each_open_file(flush_if_on_device, &device);
    AUTO_HANDLE root = nt_open_volume_root(file->handle);
    if (root == NULL ? errno != EACCES : flush_folder(root) != 0)
        return -1;
    return consume_flush_failure(device);
}
