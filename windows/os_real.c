/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The Windows implementation of the OS abstraction: its function table, the clocks, randomness and
 * the settings of the process. It has been tested under Wine only, so it never claims that a read
 * bypassed the cache.
 */
#include "os_internal.h"

#include <psapi.h>
#include <stdlib.h>

#include "console.h"

#define NS_PER_TICK   100u
#define NS_PER_MS     1000000u
/* GetTickCount64() advances in steps of about 16 ms, so a small difference is not a suspend. */
#define CLOCK_SKEW_NS (50u * NS_PER_MS)
#define RANDOM_MAX    (1u << 20)

/* This is the exported name of RtlGenRandom(). BCryptGenRandom() has the same source of randomness,
 * but needs one more DLL. */
BOOLEAN NTAPI SystemFunction036(void *to, ULONG count);

/* By default, accessing an empty card reader opens a dialog that asks for a disk. */
__attribute__((constructor)) static void disable_error_dialogs(void)
{
    (void)SetErrorMode(GetErrorMode() | SEM_FAILCRITICALERRORS | SEM_NOOPENFILEERRORBOX);
}

static void nt_ignore_write_back(void *, int, off_t, size_t)
{
    /* There is nothing to do: Windows starts writing cached data within a second, and accepts no
     * hint. */
}

static int nt_unsupported_drop_cache(void *, int, off_t, size_t)
{
    /* Windows has no call that shows which pages are still cached. */
    return nt_fail_with_errno(EOPNOTSUPP);
}

static int nt_wall_clock(void *, struct timespec *ret)
{
    FILETIME now;

    GetSystemTimePreciseAsFileTime(&now);
    *ret = nt_ticks_to_timespec((int64_t)now.dwHighDateTime << 32 | now.dwLowDateTime);
    return 0;
}

static uint64_t nt_monotonic_ns(void *)
{
    ULONGLONG ticks = 0;

    (void)QueryUnbiasedInterruptTime(&ticks);
    return ticks * NS_PER_TICK;
}

/* The total time is read before the time awake, so that a delay between the two readings cannot
 * look like a suspend. */
static uint64_t nt_suspended_ns(void *self)
{
    const uint64_t since_boot = GetTickCount64() * NS_PER_MS, awake = nt_monotonic_ns(self);

    return since_boot > awake + CLOCK_SKEW_NS ? since_boot - awake : 0;
}

static void nt_sleep_ms(void *, unsigned ms)
{
    Sleep(ms);
}

static int nt_random(void *, void *to, size_t count)
{
    for (size_t done = 0; done < count; done += RANDOM_MAX)
        if (!SystemFunction036((uint8_t *)to + done, (ULONG)min(count - done, RANDOM_MAX)))
            return nt_fail_with_errno(EIO);
    return 0;
}

static LONG WINAPI exit_without_crash_report(EXCEPTION_POINTERS *crash)
{
    (void)TerminateProcess(GetCurrentProcess(), crash->ExceptionRecord->ExceptionCode);
    return EXCEPTION_EXECUTE_HANDLER;
}

/* Windows Error Reporting would save the memory of a crashed process, and may send it away. Other
 * processes keep only the rights to identify this one, to wait for it and to end it. */
static int nt_disable_dumps(void *)
{
    const DWORD rights = PROCESS_QUERY_LIMITED_INFORMATION | PROCESS_TERMINATE | SYNCHRONIZE;
    union {
        ACL header;
        DWORD bytes[64];
    } acl;
    struct {
        TOKEN_USER header;
        uint8_t sid[SECURITY_MAX_SID_SIZE];
    } user;
    SECURITY_DESCRIPTOR security;
    AUTO_HANDLE token = NULL;
    DWORD len = 0;

    (void)SetErrorMode(GetErrorMode() | SEM_NOGPFAULTERRORBOX);
    (void)SetUnhandledExceptionFilter(exit_without_crash_report);
    return nt_set_errno_if_win32_failed(
        OpenProcessToken(GetCurrentProcess(), TOKEN_QUERY, &token) &&
        GetTokenInformation(token, TokenUser, &user, sizeof user, &len) &&
        InitializeAcl(&acl.header, sizeof acl, ACL_REVISION) &&
        AddAccessAllowedAce(&acl.header, ACL_REVISION, rights, user.header.User.Sid) &&
        InitializeSecurityDescriptor(&security, SECURITY_DESCRIPTOR_REVISION) &&
        SetSecurityDescriptorDacl(&security, TRUE, &acl.header, FALSE) &&
        SetKernelObjectSecurity(GetCurrentProcess(), DACL_SECURITY_INFORMATION, &security));
}

static uint64_t nt_peak_memory(void *)
{
    PROCESS_MEMORY_COUNTERS counters = { 0 };

    (void)GetProcessMemoryInfo(GetCurrentProcess(), &counters, sizeof counters);
    return counters.PeakWorkingSetSize;
}

__attribute__((noreturn)) static void nt_exit(void *, int status)
{
    exit(status);
}

const struct sl_os *sl_os_real(void)
{
    static const struct sl_os real = {
        .open = nt_open,
        .close = nt_close,
        .read = nt_read,
        .write = nt_write,
        .preadv = nt_preadv,
        .pwritev = nt_pwritev,
        .fsync = nt_fsync,
        .syncfs = nt_syncfs,
        .write_back = nt_ignore_write_back,
        .fstat = nt_fstat,
        .fstatat = nt_fstatat,
        .ftruncate = nt_ftruncate,
        .fchmod = nt_ignore_fchmod,
        .futimens = nt_futimens,
        .mkdirat = nt_mkdirat,
        .linkat = nt_linkat,
        .renameat = nt_renameat,
        .unlinkat = nt_unlinkat,
        .list = nt_list_folder,
        .lock = nt_lock_file,
        .space = nt_describe_file_system,
        .drop_cache = nt_unsupported_drop_cache,
        .disk_names = nt_disk_names,
        .volumes = nt_list_partitions_of_disk,
        .medium = nt_get_medium_type,
        .removable = nt_list_removable,
        .clock = nt_wall_clock,
        .monotonic_ns = nt_monotonic_ns,
        .suspended_ns = nt_suspended_ns,
        .sleep_ms = nt_sleep_ms,
        .random = nt_random,
        .run = nt_run_program,
        .start = nt_start_child,
        .wait = nt_wait_child,
        .kill = nt_kill_child,
        .interrupt = nt_interrupt_child,
        .prompt_secret = sl_windows_console_prompt_secret,
        .wait_ready = nt_wait_ready,
        .disable_dumps = nt_disable_dumps,
        .peak_bytes = nt_peak_memory,
        .exit = nt_exit,
        .cannot_bypass_cache = true,
    };
    return &real;
}
