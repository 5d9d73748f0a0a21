/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Translates the error codes of Windows into the errno values that the modules act on.
 */
#include "os_internal.h"

#define SCANNER_TRIES   24u
#define SCANNER_STEP_MS 10u

/* The headers of mingw-w64 lack these error codes. */
#define VIRUS_INFECTED      225u
#define NO_SUCH_DEVICE      433u
#define STOPPED_ON_SYMLINK  681u
#define ELEVATION_REQUIRED  740u
#define DISK_QUOTA_EXCEEDED 1295u
#define BITLOCKER_LOCKED    0x80310000u

static const struct {
    int error;
    DWORD codes[12];
} ERRORS[] = {
    { ENOENT,
      { ERROR_FILE_NOT_FOUND, ERROR_PATH_NOT_FOUND, ERROR_INVALID_DRIVE, ERROR_DELETE_PENDING,
        ERROR_BAD_NET_NAME } },
    { EEXIST, { ERROR_FILE_EXISTS, ERROR_ALREADY_EXISTS } },
    { EACCES,
      { ERROR_ACCESS_DENIED, ERROR_NETWORK_ACCESS_DENIED, ERROR_LOGON_FAILURE,
        ERROR_PRIVILEGE_NOT_HELD, ELEVATION_REQUIRED, ERROR_CANT_ACCESS_FILE, VIRUS_INFECTED,
        BITLOCKER_LOCKED } },
    { EBUSY, { ERROR_SHARING_VIOLATION, ERROR_LOCK_VIOLATION, ERROR_USER_MAPPED_FILE } },
    { ENODEV,
      { ERROR_NOT_READY, ERROR_DEV_NOT_EXIST, ERROR_FILE_INVALID, ERROR_WRONG_DISK,
        ERROR_MEDIA_CHANGED, ERROR_NO_MEDIA_IN_DRIVE, ERROR_DEVICE_NOT_CONNECTED,
        ERROR_DEVICE_REMOVED, ERROR_UNRECOGNIZED_VOLUME, NO_SUCH_DEVICE } },
    { ENOTCONN, { ERROR_NETNAME_DELETED, ERROR_UNEXP_NET_ERR } },
    { EHOSTUNREACH, { ERROR_BAD_NETPATH, ERROR_NETWORK_UNREACHABLE, ERROR_HOST_UNREACHABLE } },
    { ETIMEDOUT, { ERROR_SEM_TIMEOUT } },
    { ENOSPC, { ERROR_DISK_FULL, ERROR_HANDLE_DISK_FULL, ERROR_CANNOT_MAKE } },
    { EDQUOT, { DISK_QUOTA_EXCEEDED } },
    { EFBIG, { ERROR_FILE_TOO_LARGE } },
    { EROFS, { ERROR_WRITE_PROTECT } },
    { EUCLEAN, { ERROR_FILE_CORRUPT, ERROR_DISK_CORRUPT } },
    { ENOTDIR, { ERROR_DIRECTORY } },
    { ENOTEMPTY, { ERROR_DIR_NOT_EMPTY } },
    { EXDEV, { ERROR_NOT_SAME_DEVICE } },
    { ELOOP, { ERROR_CANT_RESOLVE_FILENAME, STOPPED_ON_SYMLINK } },
    { EMLINK, { ERROR_TOO_MANY_LINKS } },
    { EINVAL, { ERROR_INVALID_NAME, ERROR_BAD_PATHNAME, ERROR_INVALID_PARAMETER } },
    { ENAMETOOLONG, { ERROR_FILENAME_EXCED_RANGE, ERROR_MORE_DATA } },
    { EOPNOTSUPP, { ERROR_INVALID_FUNCTION, ERROR_NOT_SUPPORTED, ERROR_CALL_NOT_IMPLEMENTED } },
    { EPIPE, { ERROR_BROKEN_PIPE, ERROR_NO_DATA, ERROR_PIPE_NOT_CONNECTED } },
    { EBADF, { ERROR_INVALID_HANDLE } },
    { EMFILE, { ERROR_TOO_MANY_OPEN_FILES } },
    { ENOMEM,
      { ERROR_NOT_ENOUGH_MEMORY, ERROR_OUTOFMEMORY, ERROR_NO_SYSTEM_RESOURCES,
        ERROR_COMMITMENT_LIMIT } },
    { ENOEXEC, { ERROR_BAD_EXE_FORMAT, ERROR_EXE_MACHINE_TYPE_MISMATCH } },
};

int sl_windows_fail_with_win32_error(DWORD code)
{
    for (size_t i = 0; i < ARRAYSIZE(ERRORS); i++)
        for (const DWORD *known = ERRORS[i].codes; *known != 0; known++)
            if (*known == code)
                return nt_fail_with_errno(ERRORS[i].error);
    return nt_fail_with_errno(EIO);
}

int nt_set_errno_if_win32_failed(BOOL succeeded)
{
    return succeeded ? 0 : sl_windows_fail_with_win32_error(GetLastError());
}

int nt_set_errno_if_status_failed(NTSTATUS status)
{
    /* Windows' own translation would reduce these statuses to "access denied" or "not found". */
    switch (status) {
    case NT_FILE_IS_A_DIRECTORY: return nt_fail_with_errno(EISDIR);
    case NT_DELETE_PENDING:
    case NT_FILE_DELETED: return nt_fail_with_errno(ENOENT);
    case NT_NO_SUCH_DEVICE:
    case NT_VOLUME_DISMOUNTED: return nt_fail_with_errno(ENODEV);
    default:
        return NT_SUCCESS(status) ? 0
                                  : sl_windows_fail_with_win32_error(RtlNtStatusToDosError(status));
    }
}

bool nt_sleep_before_retrying_busy_file(unsigned *tries)
{
    if (*tries == SCANNER_TRIES)
        return false;
    Sleep(++*tries * SCANNER_STEP_MS);
    return true;
}
