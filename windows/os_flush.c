/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Makes changes durable on Windows. Only an administrator may flush a volume, so each changed file
 * is flushed when it is closed, at the latest. In the FAT driver, flushing a folder succeeds and
 * does nothing, except that flushing the root writes the whole volume. exFAT is assumed alike.
 */
#include "os_internal.h"

#define FAILURES_MAX 32u

static struct failure { /* a failed flush that no syncfs() has reported yet */
    uint64_t device;    /* 0: it may have been on any volume */
    int why;
} failures[FAILURES_MAX];
static SRWLOCK failures_lock = SRWLOCK_INIT;

static void remember_failure(uint64_t device, int why)
{
    size_t i = 0;

    AcquireSRWLockExclusive(&failures_lock);
    while (i < FAILURES_MAX - 1 && failures[i].why != 0 && failures[i].device != device)
        i++;
    failures[i] = (struct failure){ i < FAILURES_MAX - 1 ? device : 0, why };
    ReleaseSRWLockExclusive(&failures_lock);
}

static int report_failure(uint64_t device)
{
    int why = 0;

    AcquireSRWLockExclusive(&failures_lock);
    for (struct failure *f = failures; f < failures + FAILURES_MAX; f++)
        if (f->why != 0 && (f->device == device || f->device == 0)) {
            why = f->why;
            f->why = 0;
        }
    ReleaseSRWLockExclusive(&failures_lock);
    return why != 0 ? nt_fail(why) : 0;
}

/* A flush needs one of the two rights to write. In C:\ a standard user has only the first. */
static int reopen_and_flush(HANDLE handle, ULONG options)
{
    AUTO_HANDLE writable = nt_create(handle, L"", FILE_APPEND_DATA, FILE_OPEN, options);

    if (writable == NULL && errno == EACCES)
        writable = nt_create(handle, L"", FILE_WRITE_DATA, FILE_OPEN, options);
    if (writable == NULL) /* this program cannot have changed what it may not write */
        return errno == EACCES || errno == EROFS ? 0 : -1;
    return nt_check(FlushFileBuffers(writable));
}

static int flush_folder(HANDLE folder)
{
    AUTO_HANDLE root = NULL;

    if (nt_file_system(folder) != SL_OS_SYSTEM_OTHER)
        folder = root = nt_open_volume_root(folder);
    if (folder != NULL && reopen_and_flush(folder, FILE_DIRECTORY_FILE) == 0)
        return 0;
    return nt_fail(errno == EOPNOTSUPP ? EINVAL : errno); /* as Linux says it of a share */
}

int nt_flush(HANDLE handle)
{
    struct stat st;

    if (nt_stat(handle, &st) == 0 && S_ISDIR(st.st_mode))
        return flush_folder(handle);
    if (nt_check(FlushFileBuffers(handle)) == 0)
        return 0;
    return errno == EACCES ? reopen_and_flush(handle, 0) : -1;
}

int nt_flush_changes(struct nt_file *file)
{
    struct stat st;

    if (!atomic_exchange(&file->dirty, false) ||
        (nt_stat(file->handle, &st) == 0 && st.st_nlink == 0) ||
        nt_check(FlushFileBuffers(file->handle)) == 0)
        return 0;
    const int why = errno;
    remember_failure(nt_file_device(file), why);
    return nt_fail(why);
}

int nt_fsync(void *, int fd)
{
    struct nt_file *file = nt_file(fd);

    if (file == NULL)
        return -1;
    if (!file->seekable && GetFileType(file->handle) != FILE_TYPE_DISK)
        return nt_fail(EINVAL);
    return file->dirty ? nt_flush_changes(file) : nt_flush(file->handle);
}

static void flush_if_on(struct nt_file *file, void *device)
{
    if (file->dirty && nt_file_device(file) == *(const uint64_t *)device)
        (void)nt_flush_changes(file);
}

int nt_syncfs(void *, int fd)
{
    struct nt_file *file = nt_file(fd);
    uint64_t device = file != NULL ? nt_file_device(file) : 0;

    if (device == 0)
        return -1;
    nt_file_each(flush_if_on, &device);
    AUTO_HANDLE root = nt_open_volume_root(file->handle);
    if (root == NULL ? errno != EACCES : flush_folder(root) != 0 && errno != EINVAL)
        return -1;
    return report_failure(device);
}
