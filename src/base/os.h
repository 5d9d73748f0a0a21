/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The seam. Every file, folder, clock, random byte, sleep, child process and process exit is
 * reached through this one table; src/base/os_real.c is the only place with system calls.
 * Production, recorder, fault injector and simulator are four fillings of it.
 *
 * Functions behave as the system call of that name: they return -1 and set errno on failure.
 * Descriptors belong to the filling; nobody passes them to anything else. EINTR is retried
 * inside and never seen outside. `self` is the filling's own and is handed back to it. All
 * functions may be called from several threads at once. What root makes in somebody's folder
 * belongs to them.
 */
#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/stat.h>
#include <sys/types.h>
#include <sys/uio.h>

#include "base/bytes.h"

#define SL_OS_CWD        (-100) /* AT_FDCWD: paths are taken from the working folder */
#define SL_NAME_MAX      255u   /* bytes in a name that any disk has room for, without the NUL */
/* Bytes in a name that is read: FAT, exFAT and NTFS have room for 255 letters, of three bytes each
 * where they are Thai, of two where they are Persian. What a program serves has 1024 at most. */
#define SL_NAME_READ_MAX 1024u

#define SL_OS_DISK_TEXT 160u /* the names of the disks beneath a file, with NUL */

struct sl_os_space { /* of the file system that holds a folder */
    uint64_t free_bytes, all_bytes;
    uint64_t free_files;
    /* FAT and exFAT, else 0: each of them belongs to a file or folder, but for exFAT's letters. */
    uint64_t used_bytes;
    uint32_t cluster_bytes; /* of FAT and exFAT: what is in use is a number of these; else 0 */
    bool letters;           /* exFAT: a table of capital letters is in use, too, and has no name */
    bool in_memory;         /* tmpfs, zram: the medium is memory; nothing outlives a power cut */
    /* An overlay whose upper layer cannot be reached from here, and behaves like a tmpfs. That is
     * inferred: reason enough to warn, and too little to put a secret there. */
    bool seems_in_memory;
    bool
        cached_below; /* what lies beneath reads through a cache of its own, which O_DIRECT does not
                          pass by: a program (FUSE), a container file on a loop device, ZFS */
    bool by_program;  /* a program serves it (FUSE) */
    bool zfs;         /* it is ZFS, whose cache only its owner can turn off (primarycache) */
    bool unplugs;     /* a disk beneath is a card in a reader, or hangs on USB and the like */
    bool keeps_atime; /* mounted noatime or read-only: reading changes no access time */
    /* Where the file system counts them itself (UDF): its files and folders, its top included. */
    uint64_t names;
    /* Names with the mark "hidden" are not listed (UDF, NTFS), unless it is mounted with this
     * option; NULL: all are. */
    const char *unhide;
    bool bound; /* of a disk that can be unplugged only a folder is mounted here, not its top */
    char device[64]; /* what is mounted: "/dev/sdb1", or "" */
    bool ntfs;       /* mounted by one of the kernel's NTFS drivers */
    bool read_only;
};

#define SL_OS_VOLUMES_MAX 64u /* of one disk; more are not told of */

struct sl_os_volume { /* a partition */
    char name[32];    /* "sdb2" */
    uint64_t bytes;
    bool mine;     /* the file lies on it */
    bool reserved; /* EFI's, or reserved: nobody's files */
};

struct sl_os_removable {       /* a partition of a removable disk, or such a disk that has none */
    char device[40], disk[40]; /* "/dev/sdb1", "/dev/sdb" */
    uint64_t number;           /* as st_rdev */
    uint64_t bytes;
    bool loop; /* an image file */
};

enum sl_os_system { SL_OS_SYSTEM_OTHER, SL_OS_SYSTEM_FAT, SL_OS_SYSTEM_EXFAT };

struct sl_os_medium {         /* what a file lies on, for whoever would write over all of it */
    enum sl_os_system system; /* as the kernel's own driver has it */
    /* Which medium is in the drive now: another one has another number, until the machine is
     * switched off. 0: that cannot be known. */
    uint64_t number;
    bool card; /* made to be taken out: in a slot for cards, or on a cable; never built in */
};

struct sl_os_start {         /* a program, and what it is given */
    const char *const *argv; /* PATH is searched for argv[0] */
    bool in, out;            /* a pipe to its stdin, from its stdout; else /dev/null */
    bool quiet;              /* its stderr is /dev/null, too */
    bool says;               /* ... or a pipe of its own */
    bool passes;             /* it has `pass` as descriptor 3, and no other of ours */
    int pass;
};

struct sl_os_child { /* one that was started */
    int id;
    int in, out, said; /* our ends of its pipes, or -1: whoever started it closes them */
};

#define SL_OS_FOR_EVER UINT32_MAX

struct sl_os_entry { /* one name in a folder */
    char name[SL_NAME_READ_MAX + 1];
    unsigned char type; /* DT_REG, DT_DIR, ... or DT_UNKNOWN */
    uint64_t number;    /* its inode's; of a mount, that of the folder beneath; of FUSE, any */
};

struct sl_os {
    void *self;

    /* openat2(2); `resolve` is 0 or RESOLVE_*; O_CLOEXEC is always added. O_DIRECT fails with
     * EINVAL also where the file system would take it and read through the cache. */
    int (*open)(void *self, int dir, const char *path, int flags, mode_t mode, uint64_t resolve);
    int (*close)(void *self, int fd);
    ssize_t (*read)(void *self, int fd, void *to, size_t count); /* pipes and terminals too */
    ssize_t (*write)(void *self, int fd, const void *from, size_t count);
    ssize_t (*preadv)(void *self, int fd, const struct iovec *to, int count, off_t at);
    ssize_t (*pwritev)(void *self, int fd, const struct iovec *from, int count, off_t at);
    int (*fsync)(void *self, int fd);
    int (*syncfs)(void *self, int fd); /* all that was written to the file system that holds fd */
    /* Have the disk begin on these bytes, and do not wait for it. That promises nothing: a sync
     * does, and tells of what failed. */
    void (*write_back)(void *self, int fd, off_t at, size_t count);
    int (*fstat)(void *self, int fd, struct stat *ret);
    int (*fstatat)(void *self, int dir, const char *path, struct stat *ret); /* never follows */
    int (*ftruncate)(void *self, int fd, off_t size);
    int (*fchmod)(void *self, int fd, mode_t mode);
    int (*futimens)(void *self, int fd, const struct timespec times[2]);
    int (*mkdirat)(void *self, int dir, const char *path, mode_t mode);
    int (*linkat)(void *self, int dir_from, const char *from, int dir_to, const char *to);
    /* renameat2(2) with RENAME_NOREPLACE where `replace` is false. */
    int (*renameat)(void *self, int dir_from, const char *from, int dir_to, const char *to,
                    bool replace);
    int (*unlinkat)(void *self, int dir, const char *path, int flags);
    /* Names of an open folder, "." and ".." left out, in the file system's order: puts some into
     * `ret[0..room)`, returns how many (0 at the end only). Calls go on where the last one stopped.
     * ENAMETOOLONG for a name over SL_NAME_READ_MAX: none is ever cut. */
    ssize_t (*list)(void *self, int fd, struct sl_os_entry *ret, size_t room);
    int (*lock)(void *self, int fd); /* exclusive, at once or EWOULDBLOCK; gone with the process */
    int (*space)(void *self, int fd, struct sl_os_space *ret);
    /* Drop the cached pages of a file that was read or synced, then say whether any byte of the
     * given range is still in memory: 1 yes, 0 no, -1 cannot be known (errno). Caches beneath
     * (cached_below) are emptied too, which takes root where a program serves the file system, and
     * the right to read the container file; those of ZFS and of a virtual machine's host cannot. */
    int (*forget)(void *self, int fd, off_t at, size_t count);
    /* Names of the physical disks beneath a file, "sda", or "sda+sdb" for a volume over several:
     * partitions, subvolumes and container files of one disk give the same; "net:HOST+net:ADDRESS"
     * for what another machine serves. What shares a name shares a loss. Empty text where it cannot
     * be known (memory, most of what programs serve, more names than there is room for). */
    int (*disk)(void *self, int fd, char ret[SL_OS_DISK_TEXT]);
    /* Partitions of the disk beneath a file that can be unplugged, a loop device among them: what
     * goes when that is formatted whole. How many, up to `room`: 0 where the file system takes the
     * whole disk, or the disk stays in the machine. -1 where that cannot be known. */
    ssize_t (*volumes)(void *self, int fd, struct sl_os_volume *ret, size_t room);
    int (*medium)(void *self, int fd, struct sl_os_medium *ret);
    /* All removable volumes, mounted or not, sorted by name; returns how many, up to `max`. Tiny
     * and reserved ones are left out, and those that another device is built on (LUKS, RAID). No
     * disk is read. */
    size_t (*removable)(void *self, struct sl_os_removable *ret, size_t max);

    int (*clock)(void *self, struct timespec *ret); /* wall clock; a claim, nothing depends on it */
    uint64_t (*monotonic_ns)(void *self); /* stands still while the computer is suspended */
    uint64_t (*suspended_ns)(void *self); /* total time in suspend since it was switched on */
    void (*sleep_ms)(void *self, unsigned ms);
    int (*random)(void *self, void *to, size_t count); /* all of it, from the kernel, or -1 */
    /* Run argv[0] (PATH is searched) with stdin from /dev/null, stdout into *out (NULL: to
     * /dev/null) up to its limit, stderr untouched. Returns its exit status, or -1. */
    int (*run)(void *self, const char *const *argv, struct sl_buf *out);
    /* Start a program, and go on. It leads a group of its own, so that Ctrl-C at our terminal is
     * ours alone to hear. Every child is waited for in the end; SL_AUTO_CHILD sees to it. */
    int (*start)(void *self, const struct sl_os_start *how, struct sl_os_child *ret);
    /* Its exit status as run() has it, once it has ended; it is nobody's child then. -1 with EAGAIN
     * where it still runs after `ms` (SL_OS_FOR_EVER: it is waited for). */
    int (*wait)(void *self, int child, unsigned ms);
    /* End it at once, and all of its group. It is still to be waited for. */
    int (*kill)(void *self, int child);
    /* Ask it to stop, as Ctrl-C does. */
    int (*interrupt)(void *self, int child);
    /* Show `prompt` on the terminal and read one line without echo into `to` (the newline is not
     * kept). Returns its length; -1 with ENXIO where there is no terminal, EINTR when a signal
     * came (echo is on again), EMSGSIZE for a line longer than `room`. */
    ssize_t (*ask)(void *self, const char *prompt, void *to, size_t room);
    /* Whether `fd` (pipe, terminal) can be read, or written where `to_write`, without waiting: 1
     * yes (or it has ended), 0 not within `ms`, -1 errno. A signal ends the wait early (0). */
    int (*ready)(void *self, int fd, bool to_write, unsigned ms);
    /* No core dump, and no other process of this person may look into this one. */
    int (*no_dumps)(void *self);
    uint64_t (*peak_bytes)(void *self); /* largest resident size of this process so far */
    void (*exit)(void *self, int status) __attribute__((noreturn));
};

/* The filling that calls the kernel. Never freed, never changes. */
const struct sl_os *sl_os_real(void);

/* Drop all of a synced file's pages from memory and see that they are gone. What another process
 * has in hand at that moment stays for a little longer, so it is tried SL_OS_FORGET_TRIES times,
 * with pauses of 1, 2, 4 ... ms. False: some are still there, or it cannot be known. */
#define SL_OS_FORGET_TRIES 6u
bool sl_os_forget_whole(const struct sl_os *os, int fd, size_t bytes);

/* Read exactly `count` bytes at `at`, or fewer only at the end of the file. Returns how many,
 * or -1 with errno. */
ssize_t sl_os_pread_all(const struct sl_os *os, int fd, void *to, size_t count, off_t at);

/* Write all of `from` at `at`. Returns 0, or -1 with errno (ENOSPC, EIO, ...; what was written
 * before stays written). */
int sl_os_pwrite_all(const struct sl_os *os, int fd, const void *from, size_t count, off_t at);

/* Write all of `from` to a pipe or terminal. Returns 0, or -1 with errno. */
int sl_os_write_all(const struct sl_os *os, int fd, const void *from, size_t count);

/* Close `*fd` if it is not -1 and set it to -1; for use through SL_AUTO_FD. */
struct sl_fd {
    const struct sl_os *os;
    int fd;
};
void sl_fd_clear(struct sl_fd *f);
#define SL_AUTO_FD __attribute__((cleanup(sl_fd_clear))) struct sl_fd

/* A program that runs beside us. Its way out ends it where it still runs, waits for it, and closes
 * its pipes; all zero is none. */
struct sl_child {
    const struct sl_os *os;
    struct sl_os_child is;
};
/* Returns as os->start() does. */
int sl_child_start(const struct sl_os *os, const struct sl_os_start *how, struct sl_child *ret);
/* As os->wait(); once that gave a status there is no child any more, only its pipes. */
int sl_child_wait(struct sl_child *c, unsigned ms);
void sl_child_close_in(struct sl_child *c); /* it reads to the end */
void sl_child_clear(struct sl_child *c);
#define SL_AUTO_CHILD __attribute__((cleanup(sl_child_clear))) struct sl_child
