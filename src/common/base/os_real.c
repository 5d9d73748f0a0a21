/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The Linux implementation of the OS abstraction; os.h has the contract of each function. The only
 * other files that make system calls are its helpers: os_storage.c and os_volumes.c, which identify
 * disks, and os_programs.c, which starts programs.
 */
#include "base/os.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/openat2.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/random.h>
#include <sys/resource.h>
#include <sys/statfs.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <termios.h>
#include <time.h>
#include <unistd.h>

#include "base/os_programs.h"
#include "base/os_storage.h"
#include "base/os_volumes.h"

#define FAT_KIND   0x4d44 /* linux/magic.h: MSDOS_SUPER_MAGIC, EXFAT_SUPER_MAGIC */
#define EXFAT_KIND 0x2011bab0
#define BTRFS_KIND 0x9123683e
#define UDF_KIND   0x15013346
#define NTFS_KIND  0x5346544e
#define NTFS3_KIND 0x7366746e

#define OPEN_RACES_MAX 100u
#define NAMES_BYTES    4096u /* of a folder, read at once */
#define CACHE_PAGES    4096u /* asked about at once */

/* ext4 and others grant O_DIRECT for files that they keep otherwise (encrypted, journalled data)
 * and then read them through the cache all the same. So does btrfs with what it has compressed or
 * put beside the file's name, and says of no file which way it goes. */
static bool is_really_direct(int fd)
{
    struct statx x = { 0 };
    struct statfs s;

    if (fstatfs(fd, &s) != 0 || s.f_type == BTRFS_KIND)
        return false;
    return statx(fd, "", AT_EMPTY_PATH, STATX_DIOALIGN, &x) != 0 ||
           (x.stx_mask & STATX_DIOALIGN) == 0 || x.stx_dio_offset_align != 0;
}

static int open_it(int dir, const char *path, int flags, mode_t mode, uint64_t resolve)
{
    struct open_how how = { .flags = (uint64_t)(unsigned)flags | O_CLOEXEC, .resolve = resolve };
    long fd = -1;
    unsigned raced = 0; /* EAGAIN: something was renamed while a bounded path was walked */

    if ((flags & (O_CREAT | __O_TMPFILE)) != 0)
        how.mode = mode;
    do {
        fd = syscall(SYS_openat2, dir, path, &how, sizeof how);
    } while (fd < 0 &&
             (errno == EINTR || (errno == EAGAIN && resolve != 0 && raced++ < OPEN_RACES_MAX)));
    if (fd >= 0 && (flags & O_DIRECT) != 0 && !is_really_direct((int)fd)) {
        (void)close((int)fd);
        errno = EINVAL; /* as where it is refused at once */
        return -1;
    }
    return (int)fd;
}

/* ---- what root makes ---- */

/* Somebody who runs the program once as root would be shut out of their own disks, homes and films:
 * what it makes in a person's folder is that person's. Not in a place for everybody (/tmp), where
 * the folder's owner is only its keeper. A file system that knows no owners refuses, and needs
 * none. */
static void give_to_owner(int fd, int dir, const char *path)
{
    char above[PATH_MAX];
    struct stat folder, made;

    (void)snprintf(above, sizeof above, "%s", path);
    for (size_t len = strlen(above); len > 1 && above[len - 1] == '/'; len--)
        above[len - 1] = '\0';
    char *slash = strrchr(above, '/');
    if (slash != NULL)
        slash[slash == above ? 1 : 0] = '\0';
    if (fstatat(dir, slash != NULL ? above : ".", &folder, 0) != 0 || fstat(fd, &made) != 0 ||
        made.st_uid != 0 || folder.st_uid == 0 || (folder.st_mode & S_ISVTX) != 0)
        return;
    (void)!fchownat(fd, "", folder.st_uid, folder.st_gid, AT_EMPTY_PATH);
}

/* Only what is new is given away: a link to somebody else's file may stand under the name. */
static int open_as_root(int dir, const char *path, int flags, mode_t mode, uint64_t resolve)
{
    int fd = open_it(dir, path, flags | O_EXCL, mode, resolve);

    if (fd >= 0)
        give_to_owner(fd, dir, path);
    if (fd >= 0 || errno != EEXIST || (flags & O_EXCL) != 0)
        return fd;
    return open_it(dir, path, flags, mode, resolve);
}

static int real_open(void *, int dir, const char *path, int flags, mode_t mode, uint64_t resolve)
{
    if ((flags & O_CREAT) != 0 && geteuid() == 0)
        return open_as_root(dir, path, flags, mode, resolve);
    return open_it(dir, path, flags, mode, resolve);
}

static int real_close(void *, int fd)
{
    return close(fd);
}

static ssize_t real_read(void *, int fd, void *to, size_t count)
{
    return TEMP_FAILURE_RETRY(read(fd, to, count));
}

static ssize_t real_write(void *, int fd, const void *from, size_t count)
{
    return TEMP_FAILURE_RETRY(write(fd, from, count));
}

static ssize_t real_preadv(void *, int fd, const struct iovec *to, int count, off_t at)
{
    return TEMP_FAILURE_RETRY(preadv(fd, to, count, at));
}

static ssize_t real_pwritev(void *, int fd, const struct iovec *from, int count, off_t at)
{
    return TEMP_FAILURE_RETRY(pwritev(fd, from, count, at));
}

static int real_fsync(void *, int fd)
{
    return (int)TEMP_FAILURE_RETRY(fsync(fd));
}

static int real_syncfs(void *, int fd)
{
    return syncfs(fd);
}

static void real_write_back(void *, int fd, off_t at, size_t count)
{
    (void)sync_file_range(fd, at, (off_t)count, SYNC_FILE_RANGE_WRITE);
}

static int real_fstat(void *, int fd, struct stat *ret)
{
    return fstat(fd, ret);
}

static int real_fstatat(void *, int dir, const char *path, struct stat *ret)
{
    return fstatat(dir, path, ret, AT_SYMLINK_NOFOLLOW);
}

static int real_ftruncate(void *, int fd, off_t size)
{
    return ftruncate(fd, size);
}

static int real_fchmod(void *, int fd, mode_t mode)
{
    return fchmod(fd, mode);
}

static int real_futimens(void *, int fd, const struct timespec times[2])
{
    return futimens(fd, times);
}

static int real_mkdirat(void *, int dir, const char *path, mode_t mode)
{
    if (mkdirat(dir, path, mode) != 0)
        return -1;
    int fd = geteuid() == 0 ? openat(dir, path, O_PATH | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC) : -1;
    if (fd >= 0) {
        give_to_owner(fd, dir, path);
        (void)close(fd);
    }
    return 0;
}

static int real_linkat(void *, int dir_from, const char *from, int dir_to, const char *to)
{
    return linkat(dir_from, from, dir_to, to, 0);
}

static int real_renameat(void *, int dir_from, const char *from, int dir_to, const char *to,
                         bool replace)
{
    return renameat2(dir_from, from, dir_to, to, replace ? 0 : RENAME_NOREPLACE);
}

static int real_unlinkat(void *, int dir, const char *path, int flags)
{
    return unlinkat(dir, path, flags);
}

/* No more than `room` names if that can be: to give one back makes ext4 hash its folder anew. */
static ssize_t read_names(int fd, size_t room, char to[NAMES_BYTES])
{
    const size_t least = 24; /* that a name takes */
    ssize_t got = getdents64(fd, to, room < NAMES_BYTES / least ? room * least : NAMES_BYTES);

    return got < 0 && errno == EINVAL ? getdents64(fd, to, NAMES_BYTES) : got;
}

/* Raw getdents64, a few names at a time, so that an open folder needs no hidden state: the kernel
 * keeps the place in the descriptor, and lseek puts it after the last name handed out. */
static ssize_t real_list(void *, int fd, struct sl_os_entry *ret, size_t room)
{
    struct dirent64 *at = NULL;
    _Alignas(struct dirent64) char names[NAMES_BYTES];
    size_t count = 0;

    while (count == 0 && room > 0) {
        ssize_t got = read_names(fd, room, names), i = 0;
        if (got <= 0)
            return got;
        for (; i < got && count < room; i += at->d_reclen) {
            at = (struct dirent64 *)(void *)(names + i);
            size_t len = strlen(at->d_name);
            if (len > SL_NAME_READ_MAX) {
                errno = ENAMETOOLONG;
                return -1;
            }
            if (strcmp(at->d_name, ".") == 0 || strcmp(at->d_name, "..") == 0)
                continue;
            ret[count].type = at->d_type;
            ret[count].number = at->d_ino;
            memcpy(ret[count++].name, at->d_name, len + 1);
        }
        if (i < got && lseek(fd, at->d_off, SEEK_SET) < 0)
            return -1;
    }
    return (ssize_t)count;
}

static int real_lock(void *, int fd)
{
    return (int)TEMP_FAILURE_RETRY(flock(fd, LOCK_EX | LOCK_NB));
}

/* What is in use of FAT and exFAT belongs to a file or a folder, but for two things of exFAT that
 * have no name: the bitmap, a bit for each cluster, and its table of letters (sections 7.1 and 7.2
 * of its specification). */
static void know_clusters(const struct statvfs *v, long kind, struct sl_os_space *ret)
{
    uint64_t bytes = v->f_frsize, used = (uint64_t)(v->f_blocks - v->f_bfree) * bytes;
    uint64_t bitmap = kind == EXFAT_KIND ? (v->f_blocks + 7) / 8 : 0;

    if ((kind != FAT_KIND && kind != EXFAT_KIND) || bytes == 0)
        return;
    bitmap = (bitmap + bytes - 1) / bytes * bytes;
    ret->used_bytes = used > bitmap ? used - bitmap : 0;
    ret->cluster_bytes = (uint32_t)bytes;
    ret->letters = kind == EXFAT_KIND;
}

/* UDF leaves out names with the mark "hidden" unless it is told not to, ntfs3 where it is told to.
 * UDF's count of files stands on the disk; the kernel adds a file for each free block. */
static void know_mount(int fd, const struct statfs *s, struct sl_os_space *ret)
{
    bool udf = s->f_type == UDF_KIND, ntfs = s->f_type == NTFS3_KIND;
    struct sl_beneath_plugged plugged;
    struct sl_beneath_mount m = { .whole = true };

    if (sl_beneath_mount(fd, &m) != 0)
        return;
    if (udf)
        ret->names = (uint64_t)s->f_files - (uint64_t)s->f_ffree;
    if (udf && strstr(m.options, ",unhide,") == NULL)
        ret->unhide = "unhide";
    if (ntfs && strstr(m.options, ",nohidden,") != NULL)
        ret->unhide = "hidden";
    ret->bound = !m.whole && sl_beneath_plugged(fd, &plugged) != 0;
    memcpy(ret->device, m.device, sizeof ret->device);
}

static int real_space(void *, int fd, struct sl_os_space *ret)
{
    struct sl_beneath beneath;
    struct statvfs v;
    struct statfs s;

    if (fstatvfs(fd, &v) != 0 || fstatfs(fd, &s) != 0)
        return -1;
    sl_beneath_file(fd, &beneath);
    *ret = (struct sl_os_space){
        .free_bytes = (uint64_t)v.f_bavail * v.f_frsize,
        .all_bytes = (uint64_t)v.f_blocks * v.f_frsize,
        .free_files = v.f_files > 0 ? v.f_favail : UINT64_MAX,
        .in_memory = beneath.in_memory,
        .seems_in_memory = beneath.seems_in_memory,
        .cached_below = beneath.cached,
        .by_program = beneath.by_program,
        .zfs = beneath.zfs,
        .unplugs = beneath.unplugs,
        .keeps_atime = (v.f_flag & (ST_NOATIME | ST_RDONLY)) != 0,
        .ntfs = s.f_type == NTFS3_KIND || s.f_type == NTFS_KIND,
        .read_only = (v.f_flag & ST_RDONLY) != 0,
    };
    know_clusters(&v, s.f_type, ret);
    know_mount(fd, &s, ret);
    return 0;
}

/* Does mincore(2) find no page of [at, at + count) in memory? It says "all" to who neither owns
 * the file nor may write it, so only "none" is an answer. */
static bool none_cached(int fd, off_t at, size_t count)
{
    unsigned char pages[CACHE_PAGES];
    size_t page = (size_t)sysconf(_SC_PAGESIZE), skew = (size_t)at % page;

    at -= (off_t)skew;
    count += skew;
    while (count > 0) {
        size_t len = count < CACHE_PAGES * page ? count : CACHE_PAGES * page;
        void *map = mmap(NULL, len, PROT_READ, MAP_SHARED, fd, at);
        if (map == MAP_FAILED)
            return false;
        bool known = mincore(map, len, pages) == 0;
        (void)munmap(map, len);
        for (size_t i = 0; known && i < (len + page - 1) / page; i++)
            known = (pages[i] & 1) == 0;
        if (!known)
            return false;
        at += (off_t)len;
        count -= len;
    }
    return true;
}

/* Is a page of [at, at + count) in memory? 1, 0, or -1 with errno. Where mincore has no answer,
 * RWF_NOWAIT has one, with a flaw: asking for an absent page starts to read it, and a fast disk
 * may bring it before the call returns. That errs towards "in memory", the safe side; from the
 * last page to the first and without reading ahead it errs least. */
static int cached(int fd, off_t at, size_t count)
{
    uint8_t probe[1];
    struct iovec one = { .iov_base = probe, .iov_len = sizeof probe };
    size_t page = (size_t)sysconf(_SC_PAGESIZE);

    if (none_cached(fd, at, count))
        return 0;
    for (size_t left = (count + page - 1) / page; left > 0; left--) {
        ssize_t got = preadv2(fd, &one, 1, at + (off_t)((left - 1) * page), RWF_NOWAIT);
        if (got > 0)
            return 1;
        if (got < 0 && errno != EAGAIN)
            return -1;
    }
    return 0;
}

static int real_forget(void *, int fd, off_t at, size_t count)
{
    int rc = posix_fadvise(fd, at, (off_t)count, POSIX_FADV_DONTNEED);
    if (rc == 0)
        rc = posix_fadvise(fd, 0, 0, POSIX_FADV_RANDOM);
    if (rc != 0) {
        errno = rc;
        return -1;
    }
    rc = cached(fd, at, count);
    if (rc == 0)
        rc = sl_beneath_forget(fd);
    int why = errno;
    (void)posix_fadvise(fd, 0, 0, POSIX_FADV_NORMAL);
    errno = why;
    return rc;
}

static int real_disk(void *, int fd, char ret[SL_OS_DISK_TEXT])
{
    struct sl_beneath beneath;
    struct stat st;

    if (fstat(fd, &st) != 0)
        return -1;
    sl_beneath_file(fd, &beneath);
    memcpy(ret, beneath.disks, sizeof beneath.disks);
    return 0;
}

static ssize_t real_volumes(void *, int fd, struct sl_os_volume *ret, size_t room)
{
    struct sl_beneath_plugged plugged;

    return sl_beneath_plugged(fd, &plugged) != 0
               ? sl_volumes_of(&plugged, "/run/udev/data", ret, room)
               : 0;
}

static size_t real_removable(void *, struct sl_os_removable *ret, size_t max)
{
    return sl_removable_volumes("/sys", "/run/udev/data", ret, max);
}

static int real_medium(void *, int fd, struct sl_os_medium *ret)
{
    struct sl_beneath_plugged plugged;
    struct statfs s;

    if (fstatfs(fd, &s) != 0)
        return -1;
    *ret = (struct sl_os_medium){ .system = s.f_type == FAT_KIND     ? SL_OS_SYSTEM_FAT
                                            : s.f_type == EXFAT_KIND ? SL_OS_SYSTEM_EXFAT
                                                                     : SL_OS_SYSTEM_OTHER };
    if (sl_beneath_plugged(fd, &plugged) != 0)
        sl_medium_of(&plugged, ret);
    return 0;
}

static int real_clock(void *, struct timespec *ret)
{
    return clock_gettime(CLOCK_REALTIME, ret);
}

static uint64_t read_clock_ns(clockid_t which)
{
    struct timespec t = { 0 };

    (void)clock_gettime(which, &t);
    return (uint64_t)t.tv_sec * UINT64_C(1000000000) + (uint64_t)t.tv_nsec;
}

static uint64_t real_monotonic_ns(void *)
{
    return read_clock_ns(CLOCK_MONOTONIC);
}

/* In this order, a delay between the two readings cannot pass for a suspend. */
static uint64_t real_suspended_ns(void *)
{
    uint64_t all = read_clock_ns(CLOCK_BOOTTIME), awake = read_clock_ns(CLOCK_MONOTONIC);

    return all > awake ? all - awake : 0;
}

static void real_sleep_ms(void *, unsigned ms)
{
    struct timespec t = { .tv_sec = ms / 1000u, .tv_nsec = (long)(ms % 1000u) * 1000000 };

    while (nanosleep(&t, &t) != 0 && errno == EINTR) {
    }
}

static int real_random(void *, void *to, size_t count)
{
    size_t done = 0;

    while (done < count) {
        ssize_t got = getrandom((uint8_t *)to + done, count - done, 0);
        if (got < 0 && errno != EINTR)
            return -1;
        done += got > 0 ? (size_t)got : 0;
    }
    return 0;
}

static ssize_t read_secret_line(int tty, uint8_t *to, size_t room)
{
    size_t len = 0;

    for (;;) {
        uint8_t c = 0;
        ssize_t got = read(tty, &c, 1); /* one by one: what follows the line is not ours */
        if (got < 0)
            return -1;
        if (got == 0 || c == '\n')
            return (ssize_t)len;
        if (len == room) {
            errno = EMSGSIZE;
            return -1;
        }
        to[len++] = c;
    }
}

static ssize_t real_ask(void *, const char *prompt, void *to, size_t room)
{
    struct termios loud, quiet;
    int tty = open("/dev/tty", O_RDWR | O_CLOEXEC | O_NOCTTY);

    if (tty < 0)
        return -1;
    bool asked = tcgetattr(tty, &loud) == 0;
    quiet = loud;
    quiet.c_lflag = (quiet.c_lflag & ~(tcflag_t)ECHO) | ECHONL;
    if (!asked || tcsetattr(tty, TCSAFLUSH, &quiet) != 0) { /* never with echo */
        (void)close(tty);
        return -1;
    }
    (void)real_write(NULL, tty, prompt, strlen(prompt));
    ssize_t len = read_secret_line(tty, to, room);
    int why = errno;
    (void)tcsetattr(tty, TCSAFLUSH, &loud);
    (void)close(tty);
    errno = why;
    return len;
}

static int real_ready(void *, int fd, bool to_write, unsigned ms)
{
    struct pollfd p = { .fd = fd, .events = to_write ? POLLOUT : POLLIN };

    int found = poll(&p, 1, (int)ms);
    return found < 0 && errno == EINTR ? 0 : found;
}

/* The leak checker of sanitized builds is another process that looks into this one. */
#ifdef __SANITIZE_ADDRESS__
#define MAY_HIDE 0
#elif defined(__has_feature)
#if __has_feature(address_sanitizer)
#define MAY_HIDE 0
#endif
#endif
#ifndef MAY_HIDE
#define MAY_HIDE 1
#endif

static int real_no_dumps(void *)
{
    struct rlimit none = { 0 };

    if (setrlimit(RLIMIT_CORE, &none) != 0)
        return -1;
    return MAY_HIDE ? prctl(PR_SET_DUMPABLE, 0, 0, 0, 0) : 0;
}

static uint64_t real_peak_bytes(void *)
{
    struct rusage use = { 0 };

    (void)getrusage(RUSAGE_SELF, &use);
    return (uint64_t)use.ru_maxrss * 1024u;
}

__attribute__((noreturn)) static void real_exit(void *, int status)
{
    exit(status);
}

const struct sl_os *sl_os_real(void)
{
    static const struct sl_os real = {
        .open = real_open,
        .close = real_close,
        .read = real_read,
        .write = real_write,
        .preadv = real_preadv,
        .pwritev = real_pwritev,
        .fsync = real_fsync,
        .syncfs = real_syncfs,
        .write_back = real_write_back,
        .fstat = real_fstat,
        .fstatat = real_fstatat,
        .ftruncate = real_ftruncate,
        .fchmod = real_fchmod,
        .futimens = real_futimens,
        .mkdirat = real_mkdirat,
        .linkat = real_linkat,
        .renameat = real_renameat,
        .unlinkat = real_unlinkat,
        .list = real_list,
        .lock = real_lock,
        .space = real_space,
        .forget = real_forget,
        .disk = real_disk,
        .volumes = real_volumes,
        .medium = real_medium,
        .removable = real_removable,
        .clock = real_clock,
        .monotonic_ns = real_monotonic_ns,
        .suspended_ns = real_suspended_ns,
        .sleep_ms = real_sleep_ms,
        .random = real_random,
        .run = sl_programs_run,
        .start = sl_programs_start,
        .wait = sl_programs_wait,
        .kill = sl_programs_kill,
        .interrupt = sl_programs_interrupt,
        .ask = real_ask,
        .ready = real_ready,
        .no_dumps = real_no_dumps,
        .peak_bytes = real_peak_bytes,
        .exit = real_exit,
    };
    return &real;
}
