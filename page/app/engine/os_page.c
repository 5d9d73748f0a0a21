/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The OS abstraction (base/os.h) in a browser, in place of base/os_real.c. It claims nothing that
 * a browser cannot know: it has no direct reads, drops no cache, and names no disk.
 */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/openat2.h>
#include <string.h>
#include <xxhash.h>

#include "base/os.h"
#include "host.h"

#define CALL(call, a, b, c)                                                                        \
    ((int)page_call(call, (intptr_t)(a), (intptr_t)(b), (intptr_t)(c), 0, 0))
#define CURRENT_OFFSET (-1)
#define PATH_BYTES     8192 /* The buffer size for a path must be the same in file_calls.js. */

/* These open flags and file types must match those in file_calls.js. */
enum { CREATE = 1, EXCLUSIVE = 2, TRUNCATE = 4, FOLDER = 8, UNNAMED = 16, WRITE = 32 };
enum { BENEATH = 64, ONE_DEVICE = 128 };
enum { IS_FILE = 1, IS_FOLDER = 2, IS_PIPE = 3 };

static int fail_with_errno(int error)
{
    errno = error;
    return -1;
}

static struct timespec timespec_from_ms(double ms)
{
    const double seconds = __builtin_floor(ms / 1000);

    return (struct timespec){ (time_t)seconds, (long)(ms - seconds * 1000) * 1000000 };
}

/* A browser has no inode numbers. A hash of the path takes no memory, and is the same each time. */
static uint64_t inode_from_path(const char *path)
{
    return XXH3_64bits(path, strlen(path));
}

/* ---- file operations, forwarded to the page's script ---- */

static int page_open_file(void *, int dir, const char *path, int flags, mode_t, uint64_t resolve)
{
    const int page_flags =
        ((flags & O_CREAT) != 0 ? CREATE : 0) | ((flags & O_EXCL) != 0 ? EXCLUSIVE : 0) |
        ((flags & O_TRUNC) != 0 ? TRUNCATE : 0) | ((flags & O_DIRECTORY) != 0 ? FOLDER : 0) |
        ((flags & O_TMPFILE) == O_TMPFILE ? UNNAMED : 0) |
        ((flags & (O_WRONLY | O_RDWR)) != 0 ? WRITE : 0) |
        ((resolve & RESOLVE_BENEATH) != 0 ? BENEATH : 0) |
        ((resolve & RESOLVE_NO_XDEV) != 0 ? ONE_DEVICE : 0);

    if ((flags & (O_DIRECT | O_APPEND)) != 0)
        return fail_with_errno(EINVAL);
    return CALL(CALL_OPEN, dir, path, page_flags);
}

static int page_close(void *, int fd)
{
    return CALL(CALL_CLOSE, fd, 0, 0);
}

static ssize_t page_preadv(void *, int fd, const struct iovec *to, int count, off_t offset)
{
    return (ssize_t)page_call(CALL_READ, fd, (intptr_t)to, count, 0, (double)offset);
}

static ssize_t page_pwritev(void *, int fd, const struct iovec *from, int count, off_t offset)
{
    return (ssize_t)page_call(CALL_WRITE, fd, (intptr_t)from, count, 0, (double)offset);
}

static ssize_t page_read(void *self, int fd, void *to, size_t count)
{
    return page_preadv(self, fd, &(struct iovec){ to, count }, 1, CURRENT_OFFSET);
}

static ssize_t page_write(void *self, int fd, const void *from, size_t count)
{
    return page_pwritev(self, fd, &(struct iovec){ (void *)from, count }, 1, CURRENT_OFFSET);
}

/* Only passes the file's data to the operating system. A browser cannot force the data onto the
 * disk. */
static int page_flush_file_to_os(void *, int fd)
{
    return CALL(CALL_SYNC, fd, 0, 0);
}

/* A browser writes a file back by closing it, so only a complete file can start. A failure to start
 * leaves the work to close() or fsync(). */
static void page_begin_close(void *, int fd, off_t, size_t count)
{
    if (count == 0)
        (void)CALL(CALL_BEGIN_CLOSE, fd, 0, 0);
}

static int page_wait_for_closes(void *, int fd)
{
    return CALL(CALL_SYNC_DISK, fd, 0, 0);
}

static int page_fstatat(void *, int dir, const char *path, struct stat *ret)
{
    struct {
        double kind, bytes, modified_ms, device;
        char path[PATH_BYTES];
    } info;

    if (CALL(CALL_STAT, dir, path, &info) < 0)
        return -1;
    *ret = (struct stat){ .st_mode = info.kind == IS_FOLDER ? S_IFDIR | 0700
                                     : info.kind == IS_PIPE ? S_IFIFO | 0600
                                                            : S_IFREG | 0600,
                          .st_size = (off_t)info.bytes,
                          .st_ino = inode_from_path(info.path),
                          .st_dev = (dev_t)info.device,
                          .st_nlink = 1,
                          .st_blksize = 4096,
                          .st_blocks = (blkcnt_t)((info.bytes + 511) / 512) };
    ret->st_mtim = ret->st_ctim = ret->st_atim = timespec_from_ms(info.modified_ms);
    return 0;
}

static int page_fstat(void *self, int fd, struct stat *ret)
{
    return page_fstatat(self, fd, NULL, ret);
}

static int page_ftruncate(void *, int fd, off_t bytes)
{
    return (int)page_call(CALL_TRUNCATE, fd, 0, 0, 0, (double)bytes);
}

static int page_mkdirat(void *, int dir, const char *path, mode_t)
{
    return CALL(CALL_MKDIR, dir, path, 0);
}

static int page_renameat(void *, int dir_from, const char *from, int dir_to, const char *to,
                         bool replace)
{
    return (int)page_call(CALL_RENAME, dir_from, (intptr_t)from, dir_to, (intptr_t)to, replace);
}

static int page_unlinkat(void *, int dir, const char *path, int flags)
{
    return CALL(CALL_UNLINK, dir, path, (flags & AT_REMOVEDIR) != 0);
}

static ssize_t page_list_folder(void *, int fd, struct sl_os_entry *ret, size_t capacity)
{
    char path[PATH_BYTES];
    size_t count = 0;

    for (int kind; count < capacity && (kind = CALL(CALL_LIST, fd, path, 0)) != 0; count++) {
        if (kind < 0)
            return -1;
        const char *slash = strrchr(path, '/');
        if (slash == NULL || strlen(slash + 1) > SL_NAME_READ_MAX)
            return fail_with_errno(ENAMETOOLONG);
        memcpy(ret[count].name, slash + 1, strlen(slash));
        ret[count].type = kind == IS_FOLDER ? DT_DIR : DT_REG;
        ret[count].inode = inode_from_path(path);
    }
    return (ssize_t)count;
}

static int page_lock_file(void *, int fd)
{
    return CALL(CALL_LOCK, fd, 0, 0);
}

static int page_describe_file_system(void *, int fd, struct sl_os_space *ret)
{
    struct {
        double in_memory, read_only, free_bytes, total_bytes, slow_closes;
    } info;

    if (CALL(CALL_SPACE, fd, &info, 0) < 0)
        return -1;
    *ret = (struct sl_os_space){ .free_bytes =
                                     info.total_bytes != 0 ? (uint64_t)info.free_bytes : UINT64_MAX,
                                 .total_bytes = (uint64_t)info.total_bytes,
                                 .free_files = UINT64_MAX,
                                 .in_memory = info.in_memory != 0,
                                 .read_only = info.read_only != 0,
                                 .in_browser = true,
                                 .slow_closes = info.slow_closes != 0 };
    return 0;
}

static int page_wait_ready(void *, int fd, bool to_write, unsigned ms)
{
    return (int)page_call(CALL_READY, fd, to_write, 0, 0, ms == SL_OS_NO_TIMEOUT ? -1.0 : ms);
}

/* ---- operations that a browser does not support ---- */

/* clang-format off */

/* Setting permissions and times succeeds but changes nothing, as on FAT. Callers learn this from
 * sl_os_space.in_browser. */
static int ignore_fchmod(void *, int, mode_t) { return 0; }
static int ignore_futimens(void *, int, const struct timespec[2]) { return 0; }

static int unsupported_linkat(void *, int, const char *, int, const char *)
    { return fail_with_errno(EPERM); }
static int unsupported_drop_cache(void *, int, off_t, size_t) { return fail_with_errno(ENOSYS); }
static ssize_t unsupported_list_volumes(void *, int, struct sl_os_volume *, size_t)
    { return fail_with_errno(ENOSYS); }
static int unsupported_get_medium_type(void *, int, struct sl_os_medium *)
    { return fail_with_errno(ENOSYS); }
static size_t list_no_removable_disks(void *, struct sl_os_removable *, size_t) { return 0; }

/* A browser page has no other programs, no terminal and no core dumps. */
static int unsupported_run_program(void *, const char *const *, struct sl_buf *)
    { return fail_with_errno(ENOENT); }
static int unsupported_start_child(void *, const struct sl_os_start_args *, struct sl_os_child *)
    { return fail_with_errno(ENOENT); }
static int unsupported_wait_child(void *, int, unsigned) { return fail_with_errno(ECHILD); }
static int unsupported_kill_child(void *, int) { return fail_with_errno(ECHILD); }
static ssize_t unsupported_prompt_secret(void *, const char *, void *, size_t)
    { return fail_with_errno(ENXIO); }
static int ignore_disable_dumps(void *) { return 0; }

/* clang-format on */

static int get_empty_disk_name(void *, int, char ret[SL_OS_DISK_TEXT])
{
    ret[0] = '\0'; /* An empty name means that the disk is unknown. */
    return 0;
}

/* ---- clocks, random bytes, memory use and exit ---- */

static int page_wall_clock(void *, struct timespec *ret)
{
    *ret = timespec_from_ms(host_now(1));
    return 0;
}

static uint64_t page_monotonic_ns(void *)
{
    return (uint64_t)(host_now(0) * 1e6);
}

static uint64_t page_suspended_ns(void *)
{
    return (uint64_t)(host_slept_ms() * 1e6);
}

static void page_sleep_ms(void *, unsigned ms)
{
    (void)page_call(CALL_SLEEP, 0, 0, 0, 0, ms);
}

static int page_random(void *, void *to, size_t count)
{
    host_random(to, count);
    return 0;
}

static uint64_t page_peak_memory(void *)
{
    return (uint64_t)__builtin_wasm_memory_size(0) << 16;
}

__attribute__((noreturn)) static void crash_on_unexpected_exit(void *, int)
{
    host_crash("the command ended without returning from main()");
}

const struct sl_os *sl_os_real(void)
{
    static const struct sl_os page = {
        .open = page_open_file,
        .close = page_close,
        .read = page_read,
        .write = page_write,
        .preadv = page_preadv,
        .pwritev = page_pwritev,
        .fsync = page_flush_file_to_os,
        .syncfs = page_wait_for_closes,
        .write_back = page_begin_close,
        .fstat = page_fstat,
        .fstatat = page_fstatat,
        .ftruncate = page_ftruncate,
        .fchmod = ignore_fchmod,
        .futimens = ignore_futimens,
        .mkdirat = page_mkdirat,
        .linkat = unsupported_linkat,
        .renameat = page_renameat,
        .unlinkat = page_unlinkat,
        .list = page_list_folder,
        .lock = page_lock_file,
        .space = page_describe_file_system,
        .drop_cache = unsupported_drop_cache,
        .disk_names = get_empty_disk_name,
        .volumes = unsupported_list_volumes,
        .medium = unsupported_get_medium_type,
        .removable = list_no_removable_disks,
        .clock = page_wall_clock,
        .monotonic_ns = page_monotonic_ns,
        .suspended_ns = page_suspended_ns,
        .sleep_ms = page_sleep_ms,
        .random = page_random,
        .run = unsupported_run_program,
        .start = unsupported_start_child,
        .wait = unsupported_wait_child,
        .kill = unsupported_kill_child,
        .interrupt = unsupported_kill_child,
        .prompt_secret = unsupported_prompt_secret,
        .wait_ready = page_wait_ready,
        .disable_dumps = ignore_disable_dumps,
        .peak_bytes = page_peak_memory,
        .exit = crash_on_unexpected_exit,
    };
    return &page;
}
