/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A library for LD_PRELOAD, used by read_faults.py. It sees each open, read, listing and stat below
 * $FAULT_FOLDER. Without $FAULT_PATH, it appends them all to $FAULT_LOG. With it, call number
 * $FAULT_NTH (0: each) of the kind $FAULT_CALL on that path fails with $FAULT_ERRNO, and is logged.
 * The kind "any" also covers everything below the path. Counting for each path, and not for the
 * process, keeps a fault in the same place however the threads are scheduled.
 */
#include <dirent.h>
#include <dlfcn.h>
#include <errno.h>
#include <execinfo.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/openat2.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

#define REAL(function) ((__typeof__(function) *)dlsym(RTLD_NEXT, #function))
#define FRAMES_MAX     16

static const char *setting(const char *name)
{
    const char *value = getenv(name);

    return value != NULL ? value : "";
}

static bool is_within(const char *path, const char *folder)
{
    const size_t len = strlen(folder);

    return len > 0 && strncmp(path, folder, len) == 0 && (path[len] == '\0' || path[len] == '/');
}

/* The line has the call, the path, the program, and the callers' addresses for addr2line. */
static void log_call(const char *call, const char *path)
{
    const unsigned long base = getauxval(AT_PHDR) & ~0xfffUL;
    char line[4 * PATH_MAX], program[PATH_MAX];
    void *frames[FRAMES_MAX];
    const int depth = backtrace(frames, FRAMES_MAX);
    int len = snprintf(line, sizeof line, "%s\t%s\t%s\t", call, path,
                       realpath("/proc/self/exe", program));

    for (int i = 0; i < depth; i++) {
        const unsigned long offset = (unsigned long)frames[i] - base - 1;
        if (offset < INT_MAX)
            len += snprintf(line + len, sizeof line - (size_t)len, " %lx", offset);
    }
    line[len++] = '\n';
    const int fd = open(setting("FAULT_LOG"), O_WRONLY | O_APPEND | O_CLOEXEC);
    if (fd < 0 || write(fd, line, (size_t)len) != len || close(fd) != 0)
        abort();
}

static bool is_chosen(const char *call, const char *path)
{
    static atomic_long seen;
    const long nth = strtol(setting("FAULT_NTH"), NULL, 10);

    if (strcmp(setting("FAULT_CALL"), "any") == 0)
        return is_within(path, setting("FAULT_PATH"));
    return strcmp(call, setting("FAULT_CALL")) == 0 && strcmp(path, setting("FAULT_PATH")) == 0 &&
           (nth == 0 || ++seen == nth);
}

static bool fails(const char *call, int fd, const char *name)
{
    char link[64] = "/proc/self/cwd", folder[PATH_MAX] = "", path[2 * PATH_MAX];

    /* The sandbox of a helper program forbids the calls that are needed here. */
    if (strcmp(program_invocation_short_name, "safelight") != 0 &&
        strcmp(program_invocation_short_name, "safelight-serve") != 0)
        return false;
    if (fd != AT_FDCWD)
        (void)snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    if (name[0] != '/' && readlink(link, folder, sizeof folder - 1) < 0)
        return false;
    if (strcmp(name, ".") == 0)
        name = "";
    (void)snprintf(path, sizeof path, "%s%s%s", folder, *folder && *name ? "/" : "", name);
    if (getenv("FAULT_PATH") == NULL && is_within(path, setting("FAULT_FOLDER")))
        log_call(call, path);
    if (!is_chosen(call, path))
        return false;
    log_call(call, path);
    errno = (int)strtol(setting("FAULT_ERRNO"), NULL, 10);
    return true;
}

long syscall(long sysno, ...)
{
    void *a[6];
    va_list ap;

    va_start(ap, sysno);
    for (size_t i = 0; i < 6; i++)
        a[i] = va_arg(ap, void *);
    va_end(ap);
    const struct open_how *how = a[2];
    if (sysno == SYS_openat2 && (how->flags & (O_CREAT | O_WRONLY)) == 0 &&
        fails("open", (int)(long)a[0], a[1]))
        return -1;
    return REAL(syscall)(sysno, a[0], a[1], a[2], a[3], a[4], a[5]);
}

ssize_t read(int fd, void *buf, size_t nbytes)
{
    return fails("read", fd, "") ? -1 : REAL(read)(fd, buf, nbytes);
}

ssize_t preadv64(int fd, const struct iovec *iovec, int count, off64_t offset)
{
    return fails("read", fd, "") ? -1 : REAL(preadv64)(fd, iovec, count, offset);
}

ssize_t getdents64(int fd, void *buffer, size_t length)
{
    return fails("list", fd, "") ? -1 : REAL(getdents64)(fd, buffer, length);
}

int fstat64(int fd, struct stat64 *buf)
{
    return fails("stat", fd, "") ? -1 : REAL(fstat64)(fd, buf);
}

int fstatat64(int fd, const char *file, struct stat64 *buf, int flag)
{
    return fails("stat", fd, file) ? -1 : REAL(fstatat64)(fd, file, buf, flag);
}

/* What a run writes is thrown away, so waiting for the disk would only cost time. */
int fsync(int fd)
{
    (void)fd;
    return 0;
}
