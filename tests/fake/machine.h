/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A filling of the seam with nothing real beneath it: a few disks in memory (disk.h), a clock that
 * moves when it is looked at, random bytes from a seed. The process can be killed and the power be
 * cut at any call; `trouble` is asked before each one. Same seed, same run, as long as the code
 * under test keeps to one thread.
 *
 *     machine_start(&m, seed);
 *     struct disk *d = machine_disk(&m, "/keepers/1", "sda");
 *     ... the code under test with &m.os ...
 *     machine_boot(&m, true);    the process was killed, and the power had gone
 */
#pragma once

#include <errno.h>
#include <fcntl.h>
#include <pthread.h>

#include "base/os.h"
#include "fake/disk.h"
#include "fake/os_fault.h"

#define MACHINE_DISKS 16u
#define MACHINE_FILES 128u
#define MACHINE_FD    1000 /* the first descriptor: the real ones are not touched */
#define MACHINE_SHORT (-1) /* an answer of `trouble`: read or write one byte only */

struct machine_file {
    struct disk *disk; /* NULL: a free descriptor */
    unsigned node, listed;
    bool direct, locks;
    off_t at; /* where read() goes on */
};

struct machine {
    struct sl_os os;
    pthread_mutex_t one; /* a journey that starts threads all the same does no harm */
    struct disk disks[MACHINE_DISKS];
    unsigned disk_count;
    struct machine_file files[MACHINE_FILES];
    uint64_t seed, drawn, now_ns, epoch_s, jump_ns;
    uint64_t calls; /* that reached a disk, since the last boot */
    bool dead;      /* killed: nothing that it does has an effect any more */
    bool dying;     /* this is the call in which that happened */
    /* Before a call reaches disk `d`: 0, the errno it fails with, or MACHINE_SHORT. */
    int (*trouble)(struct machine *m, struct disk *d, enum fault_call call);
    /* Before a read of `got` bytes at `at` gives them: which of them comes with a bit altered, or
     * -1. It may change what the page cache or the medium holds. */
    ssize_t (*reads)(struct machine *m, const struct machine_file *f, off_t at, size_t got);
    void *who;
};

static inline uint64_t machine_draw(struct machine *m)
{
    return fault_mix(m->seed + ++m->drawn * UINT64_C(0x632be59bd9b4e019));
}

/* ---- from a descriptor or path to a node ---- */

/* Is this call to happen? 0, or -1 with errno; MACHINE_SHORT is passed on in *less. */
static inline int machine_step(struct machine *m, struct disk *d, enum fault_call call, bool *less)
{
    bool was_dead = m->dead;
    int why = 0;

    m->calls++;
    if (!was_dead && m->trouble != NULL)
        why = m->trouble(m, d, call);
    m->dying = m->dead && !was_dead;
    if (less != NULL)
        *less = why == MACHINE_SHORT;
    if (d->away)
        why = call == CALL_OPEN || call == CALL_FSTATAT ? ENOENT : ENODEV;
    if (m->dead)
        why = EIO;
    if (why <= 0)
        return 0;
    errno = why;
    return -1;
}

static inline struct machine_file *machine_file(struct machine *m, int fd)
{
    disk_must(fd >= MACHINE_FD && fd < MACHINE_FD + (int)MACHINE_FILES &&
              m->files[fd - MACHINE_FD].disk != NULL);
    return &m->files[fd - MACHINE_FD];
}

struct machine_at { /* where a path leads */
    struct disk *disk;
    unsigned folder;
    char leaf[DISK_NAME]; /* "" for the folder itself */
};

static inline struct disk *machine_mounted(struct machine *m, const char *path, const char **rest)
{
    for (unsigned i = 0; i < m->disk_count; i++) {
        size_t len = strlen(m->disks[i].path);
        if (strncmp(path, m->disks[i].path, len) == 0 && (path[len] == '/' || path[len] == '\0')) {
            *rest = path + len;
            return &m->disks[i];
        }
    }
    return NULL;
}

static inline void machine_above(struct machine *m, int dir, struct machine_at *ret)
{
    const struct machine_file *f = machine_file(m, dir);

    *ret = (struct machine_at){ .disk = f->disk, .folder = disk_above(f->disk, f->node) };
    if (f->node == 0 && f->disk->within > 0)
        ret->disk = &m->disks[f->disk->within - 1];
}

static inline int machine_find(struct machine *m, int dir, const char *path, struct machine_at *ret)
{
    const char *rest = path;
    char front[4096];
    int folder = 0;

    if (strcmp(path, "..") == 0) {
        machine_above(m, dir, ret);
        return 0;
    }
    ret->disk = path[0] == '/' ? machine_mounted(m, path, &rest) : machine_file(m, dir)->disk;
    errno = ENOENT;
    if (ret->disk == NULL)
        return -1;
    const char *slash = strrchr(rest, '/');
    size_t len = slash != NULL ? (size_t)(slash - rest) : 0;
    disk_must(len < sizeof front);
    memcpy(front, rest, len);
    front[len] = '\0';
    (void)snprintf(ret->leaf, sizeof ret->leaf, "%s", slash != NULL ? slash + 1 : rest);
    if (strcmp(ret->leaf, ".") == 0)
        ret->leaf[0] = '\0';
    folder = disk_look(ret->disk, path[0] == '/' ? 0 : machine_file(m, dir)->node, front);
    if (folder < 0)
        return -1;
    ret->folder = (unsigned)folder;
    return 0;
}

/* The call is to happen, and what befalls the disk at this moment may have moved what was there. */
static inline int machine_reach(struct machine *m, int dir, const char *path, enum fault_call call,
                                struct machine_at *ret)
{
    if (machine_find(m, dir, path, ret) != 0 || machine_step(m, ret->disk, call, NULL) != 0)
        return -1;
    return machine_find(m, dir, path, ret);
}

/* The node that stands there, or -1 with errno. */
static inline int machine_node(const struct machine_at *at)
{
    const struct disk_node *folder = &at->disk->nodes[at->folder];
    const struct disk_name *n = NULL;

    if (at->leaf[0] == '\0')
        return (int)at->folder;
    errno = folder->folder ? ENOENT : ENOTDIR;
    n = folder->folder ? disk_find(folder, at->leaf) : NULL;
    return n != NULL ? (int)n->node : -1;
}

static inline int machine_fd(struct machine *m, struct disk *d, unsigned node, int flags)
{
    for (unsigned i = 0; i < MACHINE_FILES; i++)
        if (m->files[i].disk == NULL) {
            m->files[i] =
                (struct machine_file){ .disk = d, .node = node, .direct = (flags & O_DIRECT) != 0 };
            return MACHINE_FD + (int)i;
        }
    errno = EMFILE;
    return -1;
}

/* ---- the table ---- */

#define MACHINE_ENTER(self)                                                                        \
    struct machine *m = (self);                                                                    \
    pthread_mutex_t *held __attribute__((cleanup(machine_leave))) = &m->one;                       \
    (void)pthread_mutex_lock(held)

static inline void machine_leave(pthread_mutex_t **held)
{
    (void)pthread_mutex_unlock(*held);
}

static inline int machine_open(void *self, int dir, const char *path, int flags, mode_t mode,
                               uint64_t resolve)
{
    struct machine_at at;

    MACHINE_ENTER(self);
    (void)resolve;
    if (machine_reach(m, dir, path, CALL_OPEN, &at) != 0)
        return -1;
    int node = machine_node(&at);
    if (node < 0 && (errno != ENOENT || (flags & O_CREAT) == 0))
        return -1;
    if (node >= 0 && (flags & O_EXCL) != 0) {
        errno = EEXIST;
        return -1;
    }
    if (node >= 0 && (flags & O_DIRECTORY) != 0 && !at.disk->nodes[node].folder) {
        errno = ENOTDIR;
        return -1;
    }
    if ((flags & O_DIRECT) != 0 && at.disk->sticky) {
        errno = EINVAL;
        return -1;
    }
    if (node < 0 && at.disk->full) {
        errno = ENOSPC;
        return -1;
    }
    if (node < 0) {
        node = (int)disk_node_new(at.disk, false, mode);
        disk_add(&at.disk->nodes[at.folder], at.leaf, (unsigned)node);
    }
    return machine_fd(m, at.disk, (unsigned)node, flags);
}

/* Closing happens whatever else does: so does the kernel for a dead process. */
static inline int machine_close(void *self, int fd)
{
    MACHINE_ENTER(self);
    struct machine_file *f = machine_file(m, fd);
    if (f->locks)
        f->disk->nodes[f->node].locks = 0;
    f->disk = NULL;
    return 0;
}

/* By the machine's clock, which stands still meanwhile. */
static inline struct timespec machine_now(const struct machine *m)
{
    return (struct timespec){
        .tv_sec = (time_t)(m->epoch_s + m->now_ns / UINT64_C(1000000000)),
        .tv_nsec = (long)(m->now_ns % UINT64_C(1000000000)),
    };
}

/* What the page cache has, or with O_DIRECT the medium. */
static inline ssize_t machine_preadv(void *self, int fd, const struct iovec *to, int count,
                                     off_t at)
{
    bool less = false;

    MACHINE_ENTER(self);
    struct machine_file *f = machine_file(m, fd);
    if (machine_step(m, f->disk, CALL_PREADV, &less) != 0)
        return -1;
    struct disk_node *n = &f->disk->nodes[f->node];
    if (f->direct)
        disk_flush(f->disk, n);
    size_t want = 0, done = 0;
    for (int i = 0; i < count; i++)
        want += to[i].iov_len;
    if (f->disk->bad_until > (size_t)at && f->disk->bad_node == f->node &&
        f->disk->bad_until <= (size_t)at + want) {
        errno = EIO;
        return -1;
    }
    size_t len = f->direct ? n->medium->len : n->seen->len;
    size_t got = (size_t)at >= len ? 0 : len - (size_t)at < want ? len - (size_t)at : want;
    if (less && got > 1)
        got = 1;
    ssize_t bad = m->reads != NULL && got > 0 ? m->reads(m, f, at, got) : -1;
    const struct disk_bytes *from = f->direct ? n->medium : n->seen;
    for (int i = 0; i < count && done < got; i++) {
        size_t some = to[i].iov_len < got - done ? to[i].iov_len : got - done;
        memcpy(to[i].iov_base, from->at + (size_t)at + done, some);
        if (bad >= (ssize_t)done && bad < (ssize_t)(done + some))
            ((uint8_t *)to[i].iov_base)[(size_t)bad - done] ^= 4;
        done += some;
    }
    return (ssize_t)got;
}

static inline ssize_t machine_read(void *self, int fd, void *to, size_t count)
{
    struct iovec all = { to, count };
    struct machine_file *f = machine_file(self, fd);
    ssize_t got = machine_preadv(self, fd, &all, 1, f->at);

    f->at += got > 0 ? got : 0;
    return got;
}

static inline ssize_t machine_pwritev(void *self, int fd, const struct iovec *from, int count,
                                      off_t at)
{
    bool less = false;
    size_t all = 0, done = 0;

    MACHINE_ENTER(self);
    struct machine_file *f = machine_file(m, fd);
    int rc = machine_step(m, f->disk, CALL_PWRITEV, &less);
    for (int i = 0; i < count; i++)
        all += from[i].iov_len;
    if (rc == 0 && f->disk->full) {
        errno = ENOSPC;
        rc = -1;
    }
    struct disk_node *n = &f->disk->nodes[f->node];
    if (rc != 0 && (!m->dying || f->disk->away))
        return -1;
    if (rc != 0) /* who dies while writing has written some */
        all /= 2;
    else if (less && all > 1)
        all = 1;
    disk_bytes_own(&n->seen, (size_t)at + all);
    if ((size_t)at > n->seen->len)
        memset(n->seen->at + n->seen->len, 0, (size_t)at - n->seen->len);
    for (int i = 0; i < count && done < all; i++) {
        size_t some = from[i].iov_len < all - done ? from[i].iov_len : all - done;
        memcpy(n->seen->at + (size_t)at + done, from[i].iov_base, some);
        done += some;
    }
    n->seen->len = (size_t)at + all > n->seen->len ? (size_t)at + all : n->seen->len;
    n->dirty = true;
    n->mtime = machine_now(m);
    return rc != 0 ? -1 : (ssize_t)all;
}

static inline int machine_fsync(void *self, int fd)
{
    MACHINE_ENTER(self);
    struct machine_file *f = machine_file(m, fd);
    if (machine_step(m, f->disk, CALL_FSYNC, NULL) != 0)
        return -1;
    disk_sync(f->disk, &f->disk->nodes[f->node]);
    return 0;
}

static inline int machine_syncfs(void *self, int fd)
{
    MACHINE_ENTER(self);
    struct machine_file *f = machine_file(m, fd);
    if (machine_step(m, f->disk, CALL_SYNCFS, NULL) != 0)
        return -1;
    disk_sync_all(f->disk);
    return 0;
}

static inline void machine_stat(const struct machine *m, const struct disk *d, unsigned node,
                                struct stat *ret)
{
    const struct disk_node *n = &d->nodes[node];
    unsigned number = (unsigned)(d - m->disks) + 1; /* a folder of another is of its file system */

    *ret = (struct stat){ .st_dev = d->within > 0 ? d->within : number,
                          .st_ino = node + 2u + number * 1000000u,
                          .st_mode = n->mode,
                          .st_nlink = 1,
                          .st_size = n->folder ? 0 : (off_t)n->seen->len,
                          .st_mtim = n->mtime };
}

static inline int machine_fstat(void *self, int fd, struct stat *ret)
{
    MACHINE_ENTER(self);
    struct machine_file *f = machine_file(m, fd);
    if (machine_step(m, f->disk, CALL_FSTAT, NULL) != 0)
        return -1;
    machine_stat(m, f->disk, f->node, ret);
    return 0;
}

static inline int machine_fstatat(void *self, int dir, const char *path, struct stat *ret)
{
    struct machine_at at;

    MACHINE_ENTER(self);
    if (machine_reach(m, dir, path, CALL_FSTATAT, &at) != 0)
        return -1;
    int node = machine_node(&at);
    if (node < 0)
        return -1;
    machine_stat(m, at.disk, (unsigned)node, ret);
    return 0;
}

static inline int machine_ftruncate(void *self, int fd, off_t size)
{
    MACHINE_ENTER(self);
    struct machine_file *f = machine_file(m, fd);
    if (machine_step(m, f->disk, CALL_FTRUNCATE, NULL) != 0)
        return -1;
    struct disk_node *n = &f->disk->nodes[f->node];
    disk_bytes_own(&n->seen, (size_t)size);
    if ((size_t)size > n->seen->len)
        memset(n->seen->at + n->seen->len, 0, (size_t)size - n->seen->len);
    n->seen->len = (size_t)size;
    n->dirty = true;
    return 0;
}

static inline int machine_fchmod(void *self, int fd, mode_t mode)
{
    MACHINE_ENTER(self);
    struct machine_file *f = machine_file(m, fd);
    if (machine_step(m, f->disk, CALL_FCHMOD, NULL) != 0)
        return -1;
    struct disk_node *n = &f->disk->nodes[f->node];
    n->mode = (n->mode & S_IFMT) | mode;
    return 0;
}

static inline int machine_futimens(void *self, int fd, const struct timespec times[2])
{
    MACHINE_ENTER(self);
    struct machine_file *f = machine_file(m, fd);
    if (machine_step(m, f->disk, CALL_FUTIMENS, NULL) != 0)
        return -1;
    if (times[1].tv_nsec != UTIME_OMIT)
        f->disk->nodes[f->node].mtime = times[1].tv_nsec == UTIME_NOW ? machine_now(m) : times[1];
    return 0;
}

/* Find where a name is to be made: it must be free, and there must be room. */
static inline int machine_place(struct machine *m, int dir, const char *path, enum fault_call call,
                                bool replace, struct machine_at *ret)
{
    if (machine_reach(m, dir, path, call, ret) != 0)
        return -1;
    if (!replace && machine_node(ret) >= 0) {
        errno = EEXIST;
        return -1;
    }
    if (ret->disk->full && call != CALL_RENAMEAT) {
        errno = ENOSPC;
        return -1;
    }
    return 0;
}

static inline int machine_mkdirat(void *self, int dir, const char *path, mode_t mode)
{
    struct machine_at at;

    MACHINE_ENTER(self);
    if (machine_place(m, dir, path, CALL_MKDIRAT, false, &at) != 0)
        return -1;
    unsigned node = disk_node_new(at.disk, true, mode);
    disk_add(&at.disk->nodes[at.folder], at.leaf, node);
    return 0;
}

/* Give the node that `from` names another name; the old one stays (link) or goes (rename). */
static inline int machine_name(struct machine *m, int dir, const char *from, int to_dir,
                               const char *to, enum fault_call call, bool replace)
{
    struct machine_at old, new;

    if (machine_find(m, dir, from, &old) != 0 ||
        machine_place(m, to_dir, to, call, replace, &new) != 0 ||
        machine_find(m, dir, from, &old) != 0)
        return -1;
    int node = machine_node(&old);
    if (node < 0)
        return -1;
    struct disk_node *folders = old.disk->nodes;
    if (old.disk != new.disk) {
        errno = EXDEV;
        return -1;
    }
    if (call == CALL_RENAMEAT)
        disk_remove(&folders[old.folder], disk_find(&folders[old.folder], old.leaf));
    struct disk_name *there = disk_find(&folders[new.folder], new.leaf);
    if (there != NULL)
        there->node = (unsigned)node;
    else
        disk_add(&folders[new.folder], new.leaf, (unsigned)node);
    return 0;
}

static inline int machine_linkat(void *self, int dir, const char *from, int to_dir, const char *to)
{
    MACHINE_ENTER(self);
    return machine_name(m, dir, from, to_dir, to, CALL_LINKAT, false);
}

static inline int machine_renameat(void *self, int dir, const char *from, int to_dir,
                                   const char *to, bool replace)
{
    MACHINE_ENTER(self);
    return machine_name(m, dir, from, to_dir, to, CALL_RENAMEAT, replace);
}

static inline int machine_unlinkat(void *self, int dir, const char *path, int flags)
{
    struct machine_at at;

    MACHINE_ENTER(self);
    (void)flags;
    if (machine_reach(m, dir, path, CALL_UNLINKAT, &at) != 0)
        return -1;
    if (machine_node(&at) < 0)
        return -1;
    struct disk_node *folder = &at.disk->nodes[at.folder];
    disk_remove(folder, disk_find(folder, at.leaf));
    return 0;
}

static inline ssize_t machine_list(void *self, int fd, struct sl_os_entry *ret, size_t room)
{
    ssize_t count = 0;

    MACHINE_ENTER(self);
    struct machine_file *f = machine_file(m, fd);
    if (machine_step(m, f->disk, CALL_LIST, NULL) != 0)
        return -1;
    const struct disk_names *names = &f->disk->nodes[f->node].names;
    while ((size_t)count < room && f->listed < names->count) {
        const struct disk_name *n = &names->at[f->listed++];
        if (f->disk->hides != NULL && strcmp(n->text, f->disk->hides) == 0)
            continue;
        (void)snprintf(ret[count].name, sizeof ret[count].name, "%s", n->text);
        ret[count].type = f->disk->nodes[n->node].folder ? DT_DIR : DT_REG;
        ret[count++].inode = n->node + 2u; /* as machine_stat() has it */
    }
    return count;
}

static inline int machine_lock(void *self, int fd)
{
    MACHINE_ENTER(self);
    struct machine_file *f = machine_file(m, fd);
    if (machine_step(m, f->disk, CALL_LOCK, NULL) != 0)
        return -1;
    struct disk_node *n = &f->disk->nodes[f->node];
    if (n->locks > 0 && !f->locks) {
        errno = EWOULDBLOCK;
        return -1;
    }
    n->locks = 1;
    f->locks = true;
    return 0;
}

static inline int machine_space(void *self, int fd, struct sl_os_space *ret)
{
    MACHINE_ENTER(self);
    struct machine_file *f = machine_file(m, fd);
    if (machine_step(m, f->disk, CALL_SPACE, NULL) != 0)
        return -1;
    *ret = (struct sl_os_space){ .free_bytes = UINT64_C(1) << 40,
                                 .free_files = 1u << 30,
                                 .file_count = f->disk->hides != NULL ? f->disk->count : 0,
                                 .unhide_option = f->disk->hides != NULL ? "unhide" : NULL,
                                 .removable = f->disk->unplugs };
    return 0;
}

/* Clean pages go, unless this disk's are held: the next read asks the medium. */
static inline int machine_forget(void *self, int fd, off_t at, size_t count)
{
    MACHINE_ENTER(self);
    struct machine_file *f = machine_file(m, fd);
    (void)at;
    (void)count;
    if (machine_step(m, f->disk, CALL_FORGET, NULL) != 0)
        return -1;
    struct disk_node *n = &f->disk->nodes[f->node];
    if (f->disk->sticky || n->dirty)
        return 1;
    disk_flush(f->disk, n); /* An empty file has nothing on the medium yet. */
    disk_bytes_set(&n->seen, n->medium);
    return 0;
}

static inline int machine_device(void *self, int fd, char ret[SL_OS_DISK_TEXT])
{
    MACHINE_ENTER(self);
    struct machine_file *f = machine_file(m, fd);
    if (machine_step(m, f->disk, CALL_DISK, NULL) != 0)
        return -1;
    memcpy(ret, f->disk->device, 64);
    return 0;
}

static inline ssize_t machine_volumes(void *self, int fd, struct sl_os_volume *ret, size_t room)
{
    MACHINE_ENTER(self);
    struct machine_file *f = machine_file(m, fd);
    if (machine_step(m, f->disk, CALL_VOLUMES, NULL) != 0)
        return -1;
    if (!f->disk->parted || room < 2)
        return 0;
    ret[0] = (struct sl_os_volume){ .name = "one", .bytes = 1u << 30, .holds_file = true };
    ret[1] = (struct sl_os_volume){ .name = "two", .bytes = 1u << 30 };
    return 2;
}

static inline uint64_t machine_monotonic_ns(void *self)
{
    MACHINE_ENTER(self);
    m->now_ns += FAULT_TICK + m->jump_ns;
    return m->now_ns;
}

static inline int machine_clock(void *self, struct timespec *ret)
{
    (void)machine_monotonic_ns(self);
    MACHINE_ENTER(self);
    *ret = machine_now(m);
    return 0;
}

static inline void machine_sleep_ms(void *self, unsigned ms)
{
    MACHINE_ENTER(self);
    m->now_ns += ms * FAULT_TICK;
}

/* Without random bytes nothing can be tried at all: they come to the dead too. */
static inline int machine_random(void *self, void *to, size_t count)
{
    uint8_t *out = to;

    MACHINE_ENTER(self);
    for (size_t done = 0; done < count; done += 8) {
        uint64_t word = machine_draw(m);
        memcpy(out + done, &word, count - done < 8 ? count - done : 8);
    }
    return 0;
}

/* ---- for the test ---- */

/* What is not replaced takes no notice of `self`. */
static inline void machine_start(struct machine *m, uint64_t seed)
{
    memset(m, 0, sizeof *m);
    (void)pthread_mutex_init(&m->one, NULL);
    m->seed = fault_mix(seed);
    m->epoch_s = FAULT_EPOCH;
    m->os = *sl_os_real();
    m->os.self = m;
    m->os.open = machine_open;
    m->os.close = machine_close;
    m->os.read = machine_read;
    m->os.preadv = machine_preadv;
    m->os.pwritev = machine_pwritev;
    m->os.fsync = machine_fsync;
    m->os.syncfs = machine_syncfs;
    m->os.fstat = machine_fstat;
    m->os.fstatat = machine_fstatat;
    m->os.ftruncate = machine_ftruncate;
    m->os.fchmod = machine_fchmod;
    m->os.futimens = machine_futimens;
    m->os.mkdirat = machine_mkdirat;
    m->os.linkat = machine_linkat;
    m->os.renameat = machine_renameat;
    m->os.unlinkat = machine_unlinkat;
    m->os.list = machine_list;
    m->os.lock = machine_lock;
    m->os.space = machine_space;
    m->os.drop_cache = machine_forget;
    m->os.disk_names = machine_device;
    m->os.volumes = machine_volumes;
    m->os.clock = machine_clock;
    m->os.monotonic_ns = machine_monotonic_ns;
    m->os.sleep_ms = machine_sleep_ms;
    m->os.random = machine_random;
}

static inline struct disk *machine_disk(struct machine *m, const char *path, const char *device)
{
    disk_must(m->disk_count < MACHINE_DISKS);
    disk_new(&m->disks[m->disk_count], path, device);
    return &m->disks[m->disk_count++];
}

/* The process is gone, however it ended; with `cut` the power was too. */
static inline void machine_boot(struct machine *m, bool cut)
{
    memset(m->files, 0, sizeof m->files);
    m->dead = m->dying = false;
    m->calls = 0;
    for (unsigned i = 0; i < m->disk_count; i++) {
        struct disk *d = &m->disks[i];
        if (cut)
            disk_cut(d, machine_draw(m));
        for (unsigned n = 0; n < d->count; n++)
            d->nodes[n].locks = 0;
    }
}

static inline void machine_end(struct machine *m)
{
    for (unsigned i = 0; i < m->disk_count; i++)
        disk_clear(&m->disks[i]);
    m->disk_count = 0;
    (void)pthread_mutex_destroy(&m->one);
}
