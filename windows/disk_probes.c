/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * System calls for the test of whether reads bypass the cache: FILE_FLAG_NO_BUFFERING and
 * IOCTL_DISK_PERFORMANCE. They have run only under Wine, which ignores the first and lacks the
 * second.
 */
#include <windows.h>
#include <winioctl.h>

#include <errno.h>
#include <stdio.h>
#include <wchar.h>

#include "disktest/probes.h"
#include "os.h"

#define SHARE_ALL       (FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE)
#define PATH_CHARACTERS 32768u

static ssize_t read_unbuffered(const struct sl_os *os, int fd, void *to, size_t count, off_t offset)
{
    HANDLE file =
        ReOpenFile(sl_windows_handle_from_fd(fd), GENERIC_READ, SHARE_ALL, FILE_FLAG_NO_BUFFERING);
    OVERLAPPED position = { .Offset = (DWORD)offset,
                            .OffsetHigh = (DWORD)((uint64_t)offset >> 32) };
    DWORD got = 0;

    (void)os;
    if (file == INVALID_HANDLE_VALUE) {
        errno = ENOTSUP;
        return -1;
    }
    const BOOL succeeded = ReadFile(file, to, (DWORD)count, &got, &position);
    const DWORD cause = GetLastError();
    CloseHandle(file);
    if (succeeded)
        return (ssize_t)got;
    errno = cause == ERROR_INVALID_PARAMETER ? EINVAL : EIO;
    return -1;
}

/* Opening the device with no access rights lets a user who is not a Windows administrator query
 * it. */
static bool send_ioctl_to_device(const wchar_t *name, DWORD query, void *ret, DWORD bytes)
{
    HANDLE device = CreateFileW(name, 0, SHARE_ALL, NULL, OPEN_EXISTING, 0, NULL);
    DWORD got = 0;

    if (device == INVALID_HANDLE_VALUE)
        return false;
    const BOOL succeeded = DeviceIoControl(device, query, NULL, 0, ret, bytes, &got, NULL);
    CloseHandle(device);
    return succeeded && got == bytes;
}

static bool get_disk_read_counter(const struct sl_os *os, int fd, uint64_t *ret)
{
    wchar_t name[PATH_CHARACTERS]; /* The name has the form "\\?\Volume{...}\folder\file". */
    STORAGE_DEVICE_NUMBER disk = { 0 };
    DISK_PERFORMANCE counts = { 0 };
    const DWORD length = GetFinalPathNameByHandleW(sl_windows_handle_from_fd(fd), name,
                                                   PATH_CHARACTERS, VOLUME_NAME_GUID);
    wchar_t *end = length > 0 && length < PATH_CHARACTERS ? wcschr(name, L'}') : NULL;

    (void)os;
    if (end == NULL)
        return false;
    end[1] = L'\0';
    if (!send_ioctl_to_device(name, IOCTL_STORAGE_GET_DEVICE_NUMBER, &disk, sizeof disk) ||
        disk.DeviceType != FILE_DEVICE_DISK)
        return false;
    (void)swprintf(name, PATH_CHARACTERS, L"\\\\.\\PhysicalDrive%lu", disk.DeviceNumber);
    if (!send_ioctl_to_device(name, IOCTL_DISK_PERFORMANCE, &counts, sizeof counts))
        return false;
    *ret = (uint64_t)counts.BytesRead.QuadPart;
    return true;
}

static void get_file_system_name(const struct sl_os *os, int fd, char ret[SL_DISK_PROBE_TEXT])
{
    wchar_t type[MAX_PATH + 1];

    (void)os;
    if (!GetVolumeInformationByHandleW(sl_windows_handle_from_fd(fd), NULL, 0, NULL, NULL, NULL,
                                       type, MAX_PATH + 1) ||
        WideCharToMultiByte(CP_UTF8, 0, type, -1, ret, SL_DISK_PROBE_TEXT, NULL, NULL) == 0)
        ret[0] = '\0';
}

/* Uses RtlGetVersion(), because GetVersionEx() never reports a newer Windows than the executable
 * declares that it supports. */
static void get_windows_version(const struct sl_os *os, char ret[SL_DISK_PROBE_TEXT])
{
    typedef LONG WINAPI get_version_fn(OSVERSIONINFOW *);
    HMODULE ntdll = GetModuleHandleW(L"ntdll.dll");
    get_version_fn *get_version =
        (get_version_fn *)(void (*)(void))GetProcAddress(ntdll, "RtlGetVersion");
    OSVERSIONINFOW version = { .dwOSVersionInfoSize = sizeof version };

    (void)os;
    if (get_version != NULL)
        (void)get_version(&version);
    if (GetProcAddress(ntdll, "wine_get_version") != NULL)
        (void)snprintf(ret, SL_DISK_PROBE_TEXT, "Wine");
    else
        (void)snprintf(ret, SL_DISK_PROBE_TEXT, "Windows %lu.%lu.%lu", version.dwMajorVersion,
                       version.dwMinorVersion, version.dwBuildNumber);
}

const struct sl_disktest_probes *sl_disktest_probes_native(void)
{
    static const struct sl_disktest_probes probes = { read_unbuffered, get_disk_read_counter,
                                                      get_file_system_name, get_windows_version };

    return &probes;
}
