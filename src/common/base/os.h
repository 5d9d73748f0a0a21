/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The OS abstraction. All access to files, folders, clocks, randomness, sleep, child processes and
 * process exit goes through this function table; src/common/base/os_real.c makes the actual system
 * calls. There are four implementations: the real one, a recorder, a fault injector and a
 * simulator.
 *
 * Each function behaves like the system call of the same name: on failure it returns -1 and sets
 * errno. Descriptors belong to the implementation and must not be passed to anything else. EINTR is
 * retried internally. `self` is the implementation's context and is passed back to it. All
 * functions are thread-safe. Anything that root creates in a user's folder is owned by that user.
 */
#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/stat.h>
#include <sys/types.h>
#include <sys/uio.h>

#include "base/bytes.h"

#define SL_OS_CWD        (-100) /* AT_FDCWD: paths are relative to the working folder */
#define SL_NAME_MAX      255u   /* bytes in a name that fits on any disk, without the NUL */
/* Maximum bytes in a name that is read. FAT, exFAT and NTFS allow 255 characters, which take three
 * bytes each in Thai and two in Persian. FUSE allows at most 1024 bytes. */
#define SL_NAME_READ_MAX 1024u

#define SL_OS_DISK_TEXT 160u /* names of the disks that hold a file, with NUL */

struct sl_os_space { /* describes the file system that holds a folder */
    uint64_t free_bytes, total_bytes;
    uint64_t free_files;
    /* FAT and exFAT only, otherwise 0. Every one of these bytes belongs to a file or folder, except
     * for exFAT's up-case table. */
    uint64_t used_bytes;
    uint32_t cluster_bytes; /* allocation unit of FAT and exFAT; otherwise 0 */
    bool has_upcase_table;  /* exFAT: the unnamed up-case table also uses space */
    bool in_memory;         /* tmpfs, zram: nothing survives a power cut */
    /* An overlay whose upper layer is inaccessible from here and behaves like a tmpfs. This is a
     * heuristic: enough for a warning, but not enough to store a secret there. */
    bool seems_in_memory;
    /* a lower layer has its own cache, which O_DIRECT does not bypass: FUSE, a container file
     * on a loop device, ZFS */
    bool has_lower_cache;
    bool fuse;        /* served by a program (FUSE) */
    bool zfs;         /* ZFS, whose cache only its owner can disable (primarycache) */
    bool removable;   /* an underlying disk is removable: a card in a reader, USB or similar */
    bool keeps_atime; /* mounted noatime or read-only: reading changes no access time */
    /* Number of files and folders, including the root, if the file system records it (UDF). */
    uint64_t file_count;
    /* The mount option that is needed to list files marked "hidden" (UDF, NTFS), or NULL if all
     * files are listed. */
    const char *unhide_option;
    bool subfolder_mount; /* only a subfolder of a removable disk is mounted, not its root */
    char device[64];      /* the mounted device: "/dev/sdb1", or "" */
    bool ntfs;            /* mounted by one of the kernel's NTFS drivers */
    bool read_only;
    /* A folder that a browser gave to the app page. The browser reports no free space (free_bytes
     * is UINT64_MAX, total_bytes is 0), sets no dates, and cannot flush or bypass a cache. */
    bool in_browser;
    bool slow_closes;  /* in a browser: closing written files is slow enough to limit a copy */
    bool windows;      /* names must follow the rules of Windows */
    bool cloud_synced; /* a cloud service such as OneDrive uploads this folder */
};

#define SL_OS_VOLUMES_MAX 64u /* per disk; further partitions are not reported */

struct sl_os_volume { /* a partition */
    char name[32];    /* "sdb2" */
    uint64_t bytes;
    bool holds_file; /* the file is on this partition */
    bool reserved;   /* EFI or reserved partition: holds no user files */
};

struct sl_os_removable {       /* a partition of a removable disk, or such a disk that has none */
    char device[40], disk[40]; /* "/dev/sdb1", "/dev/sdb" */
    uint64_t number;           /* as st_rdev */
    uint64_t bytes;
    bool loop; /* an image file */
};

enum sl_os_fs_type { SL_OS_FS_OTHER, SL_OS_FS_FAT, SL_OS_FS_EXFAT };

struct sl_os_medium { /* the medium that holds a file, for callers that overwrite all of it */
    enum sl_os_fs_type fs_type; /* according to the kernel's own driver */
    /* Identifies the medium in the drive. Each medium has a different number until the machine is
     * switched off. 0 means unknown. */
    uint64_t number;
    bool card; /* designed for removal: in a card slot or on a cable, never built in */
};

struct sl_os_start_args {         /* how to start a program */
    const char *const *argv;      /* PATH is searched for argv[0] */
    bool pipe_stdin, pipe_stdout; /* a pipe to its stdin, from its stdout; otherwise /dev/null */
    bool discard_stderr;          /* redirect its stderr to /dev/null */
    bool pipe_stderr;             /* redirect its stderr to a separate pipe */
    bool has_extra_fd; /* it inherits `extra_fd` as descriptor 3, and no other descriptors */
    int extra_fd;
    bool no_environment; /* it inherits no environment variables; Linux only */
    bool own_session;    /* it has no controlling terminal; Linux only */
};

struct sl_os_child { /* a child process */
    int id;
    int stdin_fd, stdout_fd, stderr_fd; /* our ends of its pipes, or -1; the caller closes them */
};

#define SL_OS_NO_TIMEOUT UINT32_MAX

struct sl_os_entry { /* a directory entry */
    char name[SL_NAME_READ_MAX + 1];
    unsigned char type; /* DT_REG, DT_DIR, ... or DT_UNKNOWN */
    /* inode number; for a mount point, that of the covered folder; arbitrary on FUSE */
    uint64_t inode;
};

struct sl_os {
    void *self;

    /* openat2(2). `resolve` is 0 or RESOLVE_*, and O_CLOEXEC is always added. O_DIRECT also fails
     * with EINVAL if the file system would accept the flag but still read through the cache. */
    int (*open)(void *self, int dir, const char *path, int flags, mode_t mode, uint64_t resolve);
    int (*close)(void *self, int fd);
    ssize_t (*read)(void *self, int fd, void *to, size_t count); /* pipes and terminals too */
    ssize_t (*write)(void *self, int fd, const void *from, size_t count);
    ssize_t (*preadv)(void *self, int fd, const struct iovec *to, int count, off_t at);
    ssize_t (*pwritev)(void *self, int fd, const struct iovec *from, int count, off_t at);
    int (*fsync)(void *self, int fd);
    int (*syncfs)(void *self, int fd); /* syncs the entire file system that holds fd */
    /* Starts writeback of this range without waiting. It guarantees nothing: only a sync makes data
     * durable and reports errors. A `count` of 0 means that the file is complete. A browser then
     * begins to close it, and close() does not wait for that; syncfs(), fsync() and a rename do. */
    void (*write_back)(void *self, int fd, off_t at, size_t count);
    int (*fstat)(void *self, int fd, struct stat *ret);
    /* never follows symlinks */
    int (*fstatat)(void *self, int dir, const char *path, struct stat *ret);
    int (*ftruncate)(void *self, int fd, off_t size);
    int (*fchmod)(void *self, int fd, mode_t mode);
    int (*futimens)(void *self, int fd, const struct timespec times[2]);
    int (*mkdirat)(void *self, int dir, const char *path, mode_t mode);
    int (*linkat)(void *self, int dir_from, const char *from, int dir_to, const char *to);
    /* renameat2(2), with RENAME_NOREPLACE if `replace` is false. */
    int (*renameat)(void *self, int dir_from, const char *from, int dir_to, const char *to,
                    bool replace);
    int (*unlinkat)(void *self, int dir, const char *path, int flags);
    /* Reads up to `capacity` entries of an open folder into `ret`, in the file system's order and
     * without "." and "..". Returns the count, which is 0 only at the end. Each call continues
     * after the previous one. A name over SL_NAME_READ_MAX fails with ENAMETOOLONG and is never
     * truncated. */
    ssize_t (*list)(void *self, int fd, struct sl_os_entry *ret, size_t capacity);
    /* exclusive; succeeds at once or fails with EWOULDBLOCK; released on process exit */
    int (*lock)(void *self, int fd);
    int (*space)(void *self, int fd, struct sl_os_space *ret);
    /* Drops the cached pages of a file that was read or synced. Returns 1 if any byte of the range
     * is still in memory, 0 if none is, and -1 with errno if that is unknown. Also flushes lower
     * caches (has_lower_cache), which requires root on FUSE and read access to a container file.
     * The caches of ZFS and of a virtual machine's host cannot be flushed. */
    int (*drop_cache)(void *self, int fd, off_t at, size_t count);
    /* Writes the names of the physical disks that hold a file: "sda", or "sda+sdb" for a volume
     * that spans several. Partitions, subvolumes and container files on one disk give the same
     * name. Network storage gives "net:HOST+net:ADDRESS". Files that share a name can be lost
     * together. The text is empty if the disks are unknown (memory, most FUSE file systems, too
     * many names to fit). */
    int (*disk_names)(void *self, int fd, char ret[SL_OS_DISK_TEXT]);
    /* Lists the partitions of the removable disk or loop device that holds a file; formatting the
     * entire disk erases all of them. Returns the count, up to `capacity`; 0 if the file system
     * fills the entire disk or the disk is not removable; -1 if unknown. */
    ssize_t (*volumes)(void *self, int fd, struct sl_os_volume *ret, size_t capacity);
    int (*medium)(void *self, int fd, struct sl_os_medium *ret);
    /* Lists all removable volumes, mounted or not, sorted by name. Returns the count, up to `max`.
     * Omits tiny and reserved volumes, and those that back another device (LUKS, RAID). Does not
     * read any disk. */
    size_t (*removable)(void *self, struct sl_os_removable *ret, size_t max);

    /* wall clock; untrusted, and nothing depends on it */
    int (*clock)(void *self, struct timespec *ret);
    uint64_t (*monotonic_ns)(void *self); /* does not advance while the computer is suspended */
    uint64_t (*suspended_ns)(void *self); /* total time in suspend since boot */
    void (*sleep_ms)(void *self, unsigned ms);
    /* fills all of `to` from the kernel, or returns -1 */
    int (*random)(void *self, void *to, size_t count);
    /* Runs argv[0] (PATH is searched) with stdin from /dev/null and stderr inherited. Captures
     * stdout in *out up to its limit, or discards it if `out` is NULL. Returns the exit status, or
     * -1. */
    int (*run)(void *self, const char *const *argv, struct sl_buf *out);
    /* Starts a program without waiting for it. The child leads its own process group, so Ctrl-C at
     * the terminal reaches only this process. Every child must be waited for; SL_AUTO_CHILD ensures
     * this. */
    int (*start)(void *self, const struct sl_os_start_args *start_args, struct sl_os_child *ret);
    /* Waits for a child and reaps it. Returns its exit status as run() does, or -1 with EAGAIN if
     * it is still running after `ms` (SL_OS_NO_TIMEOUT: no timeout). */
    int (*wait)(void *self, int child, unsigned ms);
    /* Kills the child and its process group immediately. The caller must still wait for it. */
    int (*kill)(void *self, int child);
    /* Asks the child to stop, as Ctrl-C does. */
    int (*interrupt)(void *self, int child);
    /* Shows `prompt` on the terminal and reads one line without echo into `to`, dropping the
     * newline. Returns its length, or -1 with ENXIO (no terminal), EINTR (a signal arrived; echo is
     * restored) or EMSGSIZE (the line is longer than `capacity`). */
    ssize_t (*prompt_secret)(void *self, const char *prompt, void *to, size_t capacity);
    /* Waits until `fd` (a pipe or terminal) is readable, or writable if `to_write`. Returns 1 if it
     * is ready or closed, 0 after `ms` or when a signal arrives, and -1 with errno on failure. */
    int (*wait_ready)(void *self, int fd, bool to_write, unsigned ms);
    /* Disables core dumps, and prevents the user's other processes from inspecting this one. */
    int (*disable_dumps)(void *self);
    uint64_t (*peak_bytes)(void *self); /* largest resident size of this process so far */
    void (*exit)(void *self, int status) __attribute__((noreturn));

    /* No read is known to bypass the cache, so only a guided offload can be safe to format. */
    bool cannot_bypass_cache;
};

/* Returns the implementation that calls the kernel. It is static and immutable. */
const struct sl_os *sl_os_real(void);

/* sl_os_drop_file_cache() evicts all pages of a synced file from memory and checks that they are
 * gone. Pages that another process is using stay a little longer, so it tries
 * SL_OS_DROP_CACHE_TRIES times, with pauses of 1, 2, 4 ... ms. It returns false if pages remain or
 * the result is unknown. */
#define SL_OS_DROP_CACHE_TRIES 6u
bool sl_os_drop_file_cache(const struct sl_os *os, int fd, size_t bytes);

/* Reads `count` bytes at offset `at`, or fewer only at the end of the file. Returns the number
 * read, or -1 with errno. */
ssize_t sl_os_pread_all(const struct sl_os *os, int fd, void *to, size_t count, off_t at);

/* Writes all of `from` at offset `at`. Returns 0, or -1 with errno (ENOSPC, EIO, ...). A partial
 * write is not undone. */
int sl_os_pwrite_all(const struct sl_os *os, int fd, const void *from, size_t count, off_t at);

/* Writes all of `from` to a pipe or terminal. Returns 0, or -1 with errno. */
int sl_os_write_all(const struct sl_os *os, int fd, const void *from, size_t count);

/* An owned descriptor, for use with SL_AUTO_FD. sl_fd_clear() closes `fd` unless it is -1, and sets
 * it to -1. */
struct sl_fd {
    const struct sl_os *os;
    int fd;
};
void sl_fd_clear(struct sl_fd *f);
#define SL_AUTO_FD __attribute__((cleanup(sl_fd_clear))) struct sl_fd

/* An owned child process; all zeros means none. sl_child_clear() kills it if it is still running,
 * waits for it, and closes its pipes. */
struct sl_child {
    const struct sl_os *os;
    struct sl_os_child process;
};
/* Starts a child process. Returns the same as os->start(). */
int sl_child_start(const struct sl_os *os, const struct sl_os_start_args *start_args,
                   struct sl_child *ret);
/* Like os->wait(). Once it has returned a status, the child is gone and only its pipes remain. */
int sl_child_wait(struct sl_child *c, unsigned ms);
void sl_child_close_stdin(struct sl_child *c); /* the child sees end of input */
void sl_child_clear(struct sl_child *c);
#define SL_AUTO_CHILD __attribute__((cleanup(sl_child_clear))) struct sl_child
