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
#include <sys/ioctl.h>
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

#define FS_TYPE_FAT     0x4d44 /* values of statfs's f_type, as in linux/magic.h */
#define FS_TYPE_EXFAT   0x2011bab0
#define FS_TYPE_BTRFS   0x9123683e
#define FS_TYPE_UDF     0x15013346
#define FS_TYPE_NTFS    0x5346544e
#define FS_TYPE_NTFS3   0x7366746e
#define FS_TYPE_OVERLAY 0x794c7630

#define OPEN_RACES_MAX      100u
#define DIRENT_BUFFER_BYTES 4096u /* bytes of directory entries that are read in one call */
#define MINCORE_PAGES       4096u /* pages that one mincore() call examines */

/* ext4 and others accept O_DIRECT for encrypted files and journalled data, but still read them
 * through the cache. btrfs does the same for compressed and inline data, and does not report which
 * files are affected. */
static bool supports_direct_io(int fd)
{
    struct statx x = { 0 };
    struct statfs s;

    if (fstatfs(fd, &s) != 0 || s.f_type == FS_TYPE_BTRFS)
        return false;
    return statx(fd, "", AT_EMPTY_PATH, STATX_DIOALIGN, &x) != 0 ||
           (x.stx_mask & STATX_DIOALIGN) == 0 || x.stx_dio_offset_align != 0;
}

static int open_with_retries(int dir, const char *path, int flags, mode_t mode, uint64_t resolve)
{
    struct open_how how = { .flags = (uint64_t)(unsigned)flags | O_CLOEXEC, .resolve = resolve };
    long fd = -1;
    /* openat2() fails with EAGAIN if a rename races with a restricted path lookup. */
    unsigned races = 0;

    if ((flags & (O_CREAT | __O_TMPFILE)) != 0)
        how.mode = mode;
    do {
        fd = syscall(SYS_openat2, dir, path, &how, sizeof how);
    } while (fd < 0 &&
             (errno == EINTR || (errno == EAGAIN && resolve != 0 && races++ < OPEN_RACES_MAX)));
    if (fd >= 0 && (flags & O_DIRECT) != 0 && !supports_direct_io((int)fd)) {
        (void)close((int)fd);
        errno = EINVAL; /* A file system that rejects O_DIRECT gives the same error. */
        return -1;
    }
    return (int)fd;
}

/* ---- ownership of the files that root creates ---- */

/* Gives a file that root created to the owner of its folder. Otherwise one run as root would lock
 * users out of their own disks, key folders and films. Shared folders with the sticky bit (/tmp)
 * are exempt. The call fails harmlessly on a file system without owners. */
static void chown_to_folder_owner(int fd, int dir, const char *path)
{
    char parent[PATH_MAX];
    struct stat folder, created;

    (void)snprintf(parent, sizeof parent, "%s", path);
    for (size_t len = strlen(parent); len > 1 && parent[len - 1] == '/'; len--)
        parent[len - 1] = '\0';
    char *slash = strrchr(parent, '/');
    if (slash != NULL)
        slash[slash == parent ? 1 : 0] = '\0';
    if (fstatat(dir, slash != NULL ? parent : ".", &folder, 0) != 0 || fstat(fd, &created) != 0 ||
        created.st_uid != 0 || folder.st_uid == 0 || (folder.st_mode & S_ISVTX) != 0)
        return;
    (void)!fchownat(fd, "", folder.st_uid, folder.st_gid, AT_EMPTY_PATH);
}

/* Changes the owner only of a new file, because an existing name may be a link to another user's
 * file. */
static int open_inheriting_owner(int dir, const char *path, int flags, mode_t mode,
                                 uint64_t resolve)
{
    int fd = open_with_retries(dir, path, flags | O_EXCL, mode, resolve);

    if (fd >= 0)
        chown_to_folder_owner(fd, dir, path);
    if (fd >= 0 || errno != EEXIST || (flags & O_EXCL) != 0)
        return fd;
    return open_with_retries(dir, path, flags, mode, resolve);
}

static int real_open(void *, int dir, const char *path, int flags, mode_t mode, uint64_t resolve)
{
    if ((flags & O_CREAT) != 0 && geteuid() == 0)
        return open_inheriting_owner(dir, path, flags, mode, resolve);
    return open_with_retries(dir, path, flags, mode, resolve);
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

static void real_start_write_back(void *, int fd, off_t at, size_t count)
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
        chown_to_folder_owner(fd, dir, path);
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

/* Reads at most `capacity` entries if possible, because seeking back to a surplus entry makes ext4
 * hash the folder again. */
static ssize_t read_dirents(int fd, size_t capacity, char to[DIRENT_BUFFER_BYTES])
{
    const size_t min_bytes = 24; /* No directory entry is smaller than this. */
    ssize_t got = getdents64(fd, to,
                             capacity < DIRENT_BUFFER_BYTES / min_bytes ? capacity * min_bytes
                                                                        : DIRENT_BUFFER_BYTES);

    return got < 0 && errno == EINVAL ? getdents64(fd, to, DIRENT_BUFFER_BYTES) : got;
}

/* Uses getdents64() directly, so that an open folder needs no state besides its descriptor. The
 * kernel stores the position, and lseek() moves it to just after the last entry that was
 * returned. */
static ssize_t real_list_folder(void *, int fd, struct sl_os_entry *ret, size_t capacity)
{
    struct dirent64 *entry = NULL;
    _Alignas(struct dirent64) char names[DIRENT_BUFFER_BYTES];
    size_t count = 0;

    while (count == 0 && capacity > 0) {
        ssize_t got = read_dirents(fd, capacity, names), i = 0;
        if (got <= 0)
            return got;
        for (; i < got && count < capacity; i += entry->d_reclen) {
            entry = (struct dirent64 *)(void *)(names + i);
            size_t len = strlen(entry->d_name);
            if (len > SL_NAME_READ_MAX) {
                errno = ENAMETOOLONG;
                return -1;
            }
            if (strcmp(entry->d_name, ".") == 0 || strcmp(entry->d_name, "..") == 0)
                continue;
            ret[count].type = entry->d_type;
            ret[count].inode = entry->d_ino;
            memcpy(ret[count++].name, entry->d_name, len + 1);
        }
        if (i < got && lseek(fd, entry->d_off, SEEK_SET) < 0)
            return -1;
    }
    return (ssize_t)count;
}

static int real_try_lock_exclusive(void *, int fd)
{
    return (int)TEMP_FAILURE_RETRY(flock(fd, LOCK_EX | LOCK_NB));
}

/* On FAT and exFAT, all used space belongs to files and folders, except for exFAT's allocation
 * bitmap (one bit per cluster) and up-case table. See sections 7.1 and 7.2 of the exFAT
 * specification. */
static void compute_fat_usage(const struct statvfs *v, long fs_type, struct sl_os_space *ret)
{
    uint64_t bytes = v->f_frsize, used = (uint64_t)(v->f_blocks - v->f_bfree) * bytes;
    uint64_t bitmap = fs_type == FS_TYPE_EXFAT ? (v->f_blocks + 7) / 8 : 0;

    if ((fs_type != FS_TYPE_FAT && fs_type != FS_TYPE_EXFAT) || bytes == 0)
        return;
    bitmap = (bitmap + bytes - 1) / bytes * bytes;
    ret->used_bytes = used > bitmap ? used - bitmap : 0;
    ret->cluster_bytes = (uint32_t)bytes;
    ret->has_upcase_table = fs_type == FS_TYPE_EXFAT;
}

/* UDF does not list "hidden" files unless it is mounted with "unhide"; ntfs3 omits them if it is
 * mounted with "nohidden". UDF stores its number of files on the disk, and the kernel adds one for
 * each free block. */
static void read_mount_details(int fd, const struct statfs *s, struct sl_os_space *ret)
{
    bool udf = s->f_type == FS_TYPE_UDF, ntfs = s->f_type == FS_TYPE_NTFS3;
    struct sl_os_storage_removable disk;
    struct sl_os_storage_mount m = { .root_mounted = true };

    if (sl_os_storage_get_mount(fd, &m) != 0)
        return;
    if (udf)
        ret->file_count = (uint64_t)s->f_files - (uint64_t)s->f_ffree;
    if (udf && strstr(m.options, ",unhide,") == NULL)
        ret->unhide_option = "unhide";
    if (ntfs && strstr(m.options, ",nohidden,") != NULL)
        ret->unhide_option = "hidden";
    ret->subfolder_mount = !m.root_mounted && sl_os_storage_find_removable(fd, &disk) != 0;
    memcpy(ret->device, m.device, sizeof ret->device);
}

static int real_describe_file_system(void *, int fd, struct sl_os_space *ret)
{
    struct sl_os_storage storage;
    struct statvfs v;
    struct statfs s;

    if (fstatvfs(fd, &v) != 0 || fstatfs(fd, &s) != 0)
        return -1;
    sl_os_storage_describe_file(fd, &storage);
    *ret = (struct sl_os_space){
        .free_bytes = (uint64_t)v.f_bavail * v.f_frsize,
        .total_bytes = (uint64_t)v.f_blocks * v.f_frsize,
        .free_files = v.f_files > 0 ? v.f_favail : UINT64_MAX,
        .in_memory = storage.in_memory,
        .seems_in_memory = storage.seems_in_memory,
        .has_lower_cache = storage.has_lower_cache,
        .fuse = storage.fuse,
        .zfs = storage.zfs,
        .removable = storage.removable,
        .keeps_atime = (v.f_flag & (ST_NOATIME | ST_RDONLY)) != 0,
        .ntfs = s.f_type == FS_TYPE_NTFS3 || s.f_type == FS_TYPE_NTFS,
        .read_only = (v.f_flag & ST_RDONLY) != 0,
    };
    compute_fat_usage(&v, s.f_type, ret);
    read_mount_details(fd, &s, ret);
    return 0;
}

/* Returns whether mincore(2) finds no page of [at, at + count) in memory. Only true is reliable:
 * mincore() reports all pages as cached to a user who neither owns the file nor may write it. */
static bool is_known_uncached(int fd, off_t at, size_t count)
{
    unsigned char pages[MINCORE_PAGES];
    size_t page = (size_t)sysconf(_SC_PAGESIZE), skew = (size_t)at % page;

    at -= (off_t)skew;
    count += skew;
    while (count > 0) {
        size_t len = count < MINCORE_PAGES * page ? count : MINCORE_PAGES * page;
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

static bool is_on_overlay(int fd)
{
    struct statfs s;

    return fstatfs(fd, &s) == 0 && s.f_type == FS_TYPE_OVERLAY;
}

/* Returns 1 if a page of [at, at + count) is in memory, 0 if none is, or -1 with errno. If
 * mincore() cannot decide, each page is read with RWF_NOWAIT. That starts to load an absent page,
 * which a fast disk may deliver before the call returns. The wrong result is then "in memory",
 * which is the safe one. Probing backwards and without readahead makes it least likely. */
static int probe_page_cache(int fd, off_t at, size_t count)
{
    uint8_t probe[1];
    struct iovec iov = { .iov_base = probe, .iov_len = sizeof probe };
    size_t page = (size_t)sysconf(_SC_PAGESIZE);

    if (is_known_uncached(fd, at, count))
        return 0;
    for (size_t left = (count + page - 1) / page; left > 0; left--) {
        ssize_t got = preadv2(fd, &iov, 1, at + (off_t)((left - 1) * page), RWF_NOWAIT);
        /* An overlay has no RWF_NOWAIT. Then mincore()'s "in memory" counts, so that the caller
         * syncs the file and tries again. */
        if (got > 0 || (got < 0 && errno == EOPNOTSUPP && is_on_overlay(fd)))
            return 1;
        if (got < 0 && errno != EAGAIN)
            return -1;
    }
    return 0;
}

static int real_drop_cache(void *, int fd, off_t at, size_t count)
{
    int rc = posix_fadvise(fd, at, (off_t)count, POSIX_FADV_DONTNEED);
    if (rc == 0)
        rc = posix_fadvise(fd, 0, 0, POSIX_FADV_RANDOM);
    if (rc != 0) {
        errno = rc;
        return -1;
    }
    rc = probe_page_cache(fd, at, count);
    if (rc == 0)
        rc = sl_os_storage_drop_lower_layer_caches(fd);
    int saved_errno = errno;
    (void)posix_fadvise(fd, 0, 0, POSIX_FADV_NORMAL);
    errno = saved_errno;
    return rc;
}

static int real_get_disk_names_of_file(void *, int fd, char ret[SL_OS_DISK_TEXT])
{
    struct sl_os_storage storage;
    struct stat st;

    if (fstat(fd, &st) != 0)
        return -1;
    sl_os_storage_describe_file(fd, &storage);
    memcpy(ret, storage.disks, sizeof storage.disks);
    return 0;
}

static ssize_t real_list_partitions_of_disk(void *, int fd, struct sl_os_volume *ret,
                                            size_t capacity)
{
    struct sl_os_storage_removable disk;

    return sl_os_storage_find_removable(fd, &disk) != 0
               ? sl_os_volumes_list_disk_partitions(&disk, "/run/udev/data", ret, capacity)
               : 0;
}

static size_t real_list_removable_volumes(void *, struct sl_os_removable *ret, size_t max)
{
    return sl_os_volumes_list_removable("/sys", "/run/udev/data", ret, max);
}

static int real_get_medium_type(void *, int fd, struct sl_os_medium *ret)
{
    struct sl_os_storage_removable disk;
    struct statfs s;

    if (fstatfs(fd, &s) != 0)
        return -1;
    *ret = (struct sl_os_medium){ .fs_type = s.f_type == FS_TYPE_FAT     ? SL_OS_FS_FAT
                                             : s.f_type == FS_TYPE_EXFAT ? SL_OS_FS_EXFAT
                                                                         : SL_OS_FS_OTHER };
    if (sl_os_storage_find_removable(fd, &disk) != 0)
        sl_os_volumes_identify_medium(&disk, ret);
    return 0;
}

static int real_read_wall_clock(void *, struct timespec *ret)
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

/* The boot clock is read first, so that a delay between the two readings cannot look like a
 * suspend. */
static uint64_t real_suspended_ns(void *)
{
    uint64_t since_boot = read_clock_ns(CLOCK_BOOTTIME), awake = read_clock_ns(CLOCK_MONOTONIC);

    return since_boot > awake ? since_boot - awake : 0;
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

static ssize_t read_secret_line(int tty, uint8_t *to, size_t capacity)
{
    size_t len = 0;

    for (;;) {
        uint8_t c = 0;
        /* Reading single bytes leaves the input after this line for its next reader. */
        ssize_t got = read(tty, &c, 1);
        if (got < 0)
            return -1;
        if (got == 0 || c == '\n')
            return (ssize_t)len;
        if (len == capacity) {
            errno = EMSGSIZE;
            return -1;
        }
        to[len++] = c;
    }
}

/* A line of only lower-case words may be a suggested passphrase. It is wrapped between words, so
 * that nobody writes down a word that the terminal has cut in two. The text is never copied. */
static void write_word_wrapped_prompt(int tty, const char *prompt)
{
    struct winsize size = { 0 };

    (void)ioctl(tty, TIOCGWINSZ, &size);
    for (const char *end; (end = strchr(prompt, '\n')) != NULL; prompt = end + 1) {
        const bool only_words = prompt + strspn(prompt, " abcdefghijklmnopqrstuvwxyz") == end;
        const char *space = NULL;

        while (only_words && end - prompt > size.ws_col &&
               (space = memrchr(prompt, ' ', size.ws_col)) != NULL) {
            (void)real_write(NULL, tty, prompt, (size_t)(space + 1 - prompt));
            (void)real_write(NULL, tty, "\n", 1);
            prompt = space + 1;
        }
        (void)real_write(NULL, tty, prompt, (size_t)(end + 1 - prompt));
    }
    (void)real_write(NULL, tty, prompt, strlen(prompt));
}

static ssize_t real_prompt_secret(void *, const char *prompt, void *to, size_t capacity)
{
    struct termios original, no_echo;
    int tty = open("/dev/tty", O_RDWR | O_CLOEXEC | O_NOCTTY);

    if (tty < 0)
        return -1;
    bool got_settings = tcgetattr(tty, &original) == 0;
    no_echo = original;
    no_echo.c_lflag = (no_echo.c_lflag & ~(tcflag_t)ECHO) | ECHONL;
    /* A secret is never read unless echo is off. */
    if (!got_settings || tcsetattr(tty, TCSAFLUSH, &no_echo) != 0) {
        (void)close(tty);
        return -1;
    }
    write_word_wrapped_prompt(tty, prompt);
    ssize_t len = read_secret_line(tty, to, capacity);
    int saved_errno = errno;
    (void)tcsetattr(tty, TCSAFLUSH, &original);
    (void)close(tty);
    errno = saved_errno;
    return len;
}

static int real_wait_ready(void *, int fd, bool to_write, unsigned ms)
{
    struct pollfd p = { .fd = fd, .events = to_write ? POLLOUT : POLLIN };

    int found = poll(&p, 1, (int)ms);
    return found < 0 && errno == EINTR ? 0 : found;
}

/* Sanitized builds must allow ptrace, because their leak checker inspects this process from another
 * one. */
#ifdef __SANITIZE_ADDRESS__
#define MAY_BLOCK_PTRACE 0
#elif defined(__has_feature)
#if __has_feature(address_sanitizer)
#define MAY_BLOCK_PTRACE 0
#endif
#endif
#ifndef MAY_BLOCK_PTRACE
#define MAY_BLOCK_PTRACE 1
#endif

static int real_disable_dumps(void *)
{
    struct rlimit none = { 0 };

    if (setrlimit(RLIMIT_CORE, &none) != 0)
        return -1;
    return MAY_BLOCK_PTRACE ? prctl(PR_SET_DUMPABLE, 0, 0, 0, 0) : 0;
}

static uint64_t real_peak_memory(void *)
{
    struct rusage usage = { 0 };

    (void)getrusage(RUSAGE_SELF, &usage);
    return (uint64_t)usage.ru_maxrss * 1024u;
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
        .write_back = real_start_write_back,
        .fstat = real_fstat,
        .fstatat = real_fstatat,
        .ftruncate = real_ftruncate,
        .fchmod = real_fchmod,
        .futimens = real_futimens,
        .mkdirat = real_mkdirat,
        .linkat = real_linkat,
        .renameat = real_renameat,
        .unlinkat = real_unlinkat,
        .list = real_list_folder,
        .lock = real_try_lock_exclusive,
        .space = real_describe_file_system,
        .drop_cache = real_drop_cache,
        .disk_names = real_get_disk_names_of_file,
        .volumes = real_list_partitions_of_disk,
        .medium = real_get_medium_type,
        .removable = real_list_removable_volumes,
        .clock = real_read_wall_clock,
        .monotonic_ns = real_monotonic_ns,
        .suspended_ns = real_suspended_ns,
        .sleep_ms = real_sleep_ms,
        .random = real_random,
        .run = sl_os_programs_run,
        .start = sl_os_programs_start,
        .wait = sl_os_programs_wait,
        .kill = sl_os_programs_kill_process_group,
        .interrupt = sl_os_programs_interrupt,
        .prompt_secret = real_prompt_secret,
        .wait_ready = real_wait_ready,
        .disable_dumps = real_disable_dumps,
        .peak_bytes = real_peak_memory,
        .exit = real_exit,
    };
    return &real;
}
