/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The table of open descriptors, and their locks. No handle on a disk outlives its descriptor, so
 * a disk can be ejected as soon as the modules have closed their files.
 */
#include "os_internal.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define FILES_MAX        4096
#define STANDARD_FILES   3
/* Windows forbids other processes to read a locked range, so the locked byte is beyond the end of
 * any file. */
#define LOCK_OFFSET_HIGH 0x7fffffffu

static struct nt_file files[FILES_MAX];
static SRWLOCK table_lock = SRWLOCK_INIT;

struct nt_file *nt_file_from_fd(int fd)
{
    static const DWORD standard[] = { STD_INPUT_HANDLE, STD_OUTPUT_HANDLE, STD_ERROR_HANDLE };

    if (fd >= STANDARD_FILES && fd < FILES_MAX && files[fd].in_use)
        return &files[fd];
    /* The standard handles are fetched each time, because they change when the program detaches
     * from its console. */
    if (fd >= 0 && fd < STANDARD_FILES) {
        HANDLE handle = GetStdHandle(standard[fd]);
        (void)InterlockedExchangePointer(&files[fd].handle, handle);
        if (handle != NULL && handle != INVALID_HANDLE_VALUE)
            return &files[fd];
    }
    errno = EBADF;
    return NULL;
}

HANDLE sl_windows_handle_from_fd(int fd)
{
    const struct nt_file *file = nt_file_from_fd(fd);

    if (file != NULL && file->handle != NULL)
        return file->handle;
    errno = EBADF;
    return INVALID_HANDLE_VALUE;
}

static void release_file_resources(struct nt_file *file)
{
    /* Unlock explicitly, because Windows may release the locks of a closed file only some time
     * later. */
    if (file->locked && file->folder_lock == NULL)
        (void)UnlockFile(file->handle, 0, LOCK_OFFSET_HIGH, 1, 0);
    if (file->writer != NULL)
        nt_pipe_writer_close(file->writer);
    else
        nt_handle_clear(&file->handle);
    nt_handle_clear(&file->folder_lock);
    free(file->text);
    free(file->listing);
}

int nt_allocate_fd(struct nt_file file)
{
    int fd = STANDARD_FILES;

    file.in_use = true;
    AcquireSRWLockExclusive(&table_lock);
    while (fd < FILES_MAX && files[fd].in_use)
        fd++;
    if (fd < FILES_MAX)
        files[fd] = file;
    ReleaseSRWLockExclusive(&table_lock);
    if (fd < FILES_MAX)
        return fd;
    release_file_resources(&file);
    return nt_fail_with_errno(EMFILE);
}

uint64_t nt_file_device_id(struct nt_file *file)
{
    if (file->device == 0)
        file->device = nt_get_device_id(file->handle);
    return file->device;
}

void nt_for_each_open_file(void (*visit)(struct nt_file *file, void *ctx), void *ctx)
{
    AcquireSRWLockShared(&table_lock);
    for (int fd = STANDARD_FILES; fd < FILES_MAX; fd++)
        if (files[fd].in_use)
            visit(&files[fd], ctx);
    ReleaseSRWLockShared(&table_lock);
}

int nt_close(void *, int fd)
{
    struct nt_file *file = nt_file_from_fd(fd);
    /* errno is preserved, because callers close files while they report an earlier failure. */
    const int saved_errno = errno;

    if (file == NULL)
        return -1;
    const int rc = nt_flush_if_dirty(file), error = rc == 0 ? saved_errno : errno;
    AcquireSRWLockExclusive(&table_lock);
    struct nt_file closed = *file;
    *file = (struct nt_file){ 0 };
    ReleaseSRWLockExclusive(&table_lock);
    if (fd < STANDARD_FILES)
        (void)SetStdHandle(STD_INPUT_HANDLE - (DWORD)fd, NULL);
    release_file_resources(&closed);
    errno = error;
    return rc;
}

/* Windows cannot lock a folder. A named event serves as the lock; like a lock, it disappears when
 * its process ends. */
static int lock_folder(struct nt_file *folder, const struct stat *st)
{
    char name[80];

    (void)snprintf(name, sizeof name, "Global\\safelight-lock-%" PRIx64 "-%" PRIx64,
                   (uint64_t)st->st_dev, (uint64_t)st->st_ino);
    SetLastError(0);
    HANDLE event = CreateEventA(NULL, TRUE, FALSE, name);
    const DWORD code = GetLastError();
    /* Access is denied if another user's process holds the lock. */
    if (code == ERROR_ALREADY_EXISTS || code == ERROR_ACCESS_DENIED) {
        nt_handle_clear(&event);
        return nt_fail_with_errno(EWOULDBLOCK);
    }
    folder->folder_lock = event;
    return event != NULL ? 0 : sl_windows_fail_with_win32_error(code);
}

static int lock_file(const struct nt_file *file)
{
    if (LockFile(file->handle, 0, LOCK_OFFSET_HIGH, 1, 0))
        return 0;
    const DWORD code = GetLastError();
    return code == ERROR_LOCK_VIOLATION ? nt_fail_with_errno(EWOULDBLOCK)
                                        : sl_windows_fail_with_win32_error(code);
}

int nt_lock_file(void *self, int fd)
{
    struct nt_file *file = nt_file_from_fd(fd);
    struct stat st;

    if (file == NULL || nt_fstat(self, fd, &st) != 0)
        return -1;
    if (!file->locked)
        file->locked = (S_ISDIR(st.st_mode) ? lock_folder(file, &st) : lock_file(file)) == 0;
    return file->locked ? 0 : -1;
}
