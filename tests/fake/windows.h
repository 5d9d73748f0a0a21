/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Gives the simulated machine (machine.h) the file semantics of exFAT under Windows, as windows/
 * passes them on. This is a model from Microsoft's documents, not a measurement.
 *
 * - Flushing a folder does nothing. Flushing a file also writes the folders above it, and windows/
 *   flushes each file again after its rename. That is assumed to make the old name vanish too.
 *   windows/ also flushes the volume's root in place of a folder; the model does not rely on that.
 * - There are no hard links, names ignore case, and a rename changes a file's number.
 * - A power cut during a rename may leave both names. Deleting one keeps the other. Clusters are
 *   not modelled, so this does not show what a real disk does with those that the two share.
 * - An open file is not replaced, and keeps its name until it is closed. A folder is not renamed
 *   while it or anything in it is open.
 * - A virus scanner may hold a file for longer than windows/ waits.
 * - As under Wine, calls that should bypass the cache succeed, and do not.
 */
#pragma once

#include "fake/machine.h"

static struct windows {
    unsigned scanner_at, file_calls; /* the scanner blocks this open, rename or deletion; 0: none */
    unsigned self_blocked;           /* calls that failed because of the program's own open files */
    const struct disk *synced;       /* OneDrive uploads it */
    bool ntfs;                       /* "System Volume Information" cannot be opened */
} windows;

static inline int windows_fail(int why)
{
    errno = why;
    return -1;
}

static inline int windows_blocked(const char *path)
{
    printf("# '%s' is still open\n", path);
    windows.self_blocked++;
    return windows_fail(EBUSY);
}

static inline int windows_node(struct machine *m, int dir, const char *path, struct machine_at *at)
{
    return machine_find(m, dir, path, at) == 0 && !at->disk->away && !m->dead ? machine_node(at)
                                                                              : -1;
}

static inline bool windows_is_open(const struct machine *m, const struct disk *d, int node)
{
    for (const struct machine_file *f = m->files; f < m->files + MACHINE_FILES; f++)
        for (unsigned n = f->node; f->disk == d && n != 0; n = disk_above(d, n))
            if ((int)n == node)
                return true;
    return false;
}

static inline bool windows_scanner_holds(const struct disk *d, int node)
{
    return node >= 0 && !d->nodes[node].folder && ++windows.file_calls == windows.scanner_at;
}

static inline bool windows_refuses(const char *path)
{
    return strpbrk(path, "\\:*?\"<>|\t\n\xff") != NULL;
}

static inline void windows_flush(struct disk *d, unsigned node)
{
    if (d->nodes[node].folder)
        return;
    for (; node != 0; node = disk_above(d, node))
        disk_sync(d, &d->nodes[node]);
    disk_sync(d, &d->nodes[0]);
}

/* ---- the table ---- */

static inline int windows_open(void *self, int dir, const char *path, int flags, mode_t mode,
                               uint64_t resolve)
{
    struct machine_at at;

    MACHINE_ENTER(self);
    const int node = windows_node(m, dir, path, &at);
    if (windows_refuses(path))
        return windows_fail(EINVAL);
    if (node >= 0 && at.disk->nodes[node].deleted)
        return windows_blocked(path);
    if (node >= 0 && windows.ntfs && strstr(path, "System Volume Information") != NULL)
        return windows_fail(EACCES);
    if (windows_scanner_holds(at.disk, node))
        return windows_fail(EBUSY);
    return machine_open(m, dir, path, flags & ~O_DIRECT, mode, resolve);
}

static inline int windows_close(void *self, int fd)
{
    MACHINE_ENTER(self);
    const struct machine_file f = *machine_file(m, fd);
    (void)machine_close(m, fd);
    if (!f.disk->nodes[f.node].deleted || windows_is_open(m, f.disk, (int)f.node))
        return 0;
    struct disk_node *folder = &f.disk->nodes[f.disk->nodes[f.node].deleted_from];
    f.disk->nodes[f.node].deleted = false;
    for (unsigned i = 0; i < folder->names.count; i++)
        if (folder->names.at[i].node == f.node)
            disk_remove(folder, &folder->names.at[i]);
    return 0;
}

static inline int windows_unlinkat(void *self, int dir, const char *path, int flags)
{
    struct machine_at at;

    MACHINE_ENTER(self);
    const int node = windows_node(m, dir, path, &at);
    if (windows_scanner_holds(at.disk, node))
        return windows_fail(EBUSY);
    if (node >= 0 && at.disk->nodes[node].names.count > 0)
        return windows_fail(ENOTEMPTY);
    if (node < 0 || !windows_is_open(m, at.disk, node))
        return machine_unlinkat(m, dir, path, flags);
    if (machine_step(m, at.disk, CALL_UNLINKAT, NULL) != 0)
        return -1;
    at.disk->nodes[node].deleted = true;
    at.disk->nodes[node].deleted_from = at.folder;
    return 0;
}

static inline int windows_renameat(void *self, int dir, const char *from, int to_dir,
                                   const char *to, bool replace)
{
    struct machine_at old, new;

    MACHINE_ENTER(self);
    int node = windows_node(m, dir, from, &old);
    const int there = windows_node(m, to_dir, to, &new);
    if (windows_refuses(to))
        return windows_fail(EINVAL);
    if (node >= 0 && old.disk->nodes[node].folder && windows_is_open(m, old.disk, node))
        return windows_blocked(from);
    if (replace && there >= 0 && windows_is_open(m, new.disk, there))
        return windows_blocked(to);
    if (windows_scanner_holds(old.disk, node))
        return windows_fail(EBUSY);
    if (machine_renameat(m, dir, from, to_dir, to, replace) != 0 ||
        machine_step(m, new.disk, CALL_FSYNC, NULL) != 0 ||
        (node = windows_node(m, to_dir, to, &new)) < 0)
        return -1;
    new.disk->nodes[node].renames++;
    if (!new.disk->nodes[node].folder)
        disk_sync(old.disk, &old.disk->nodes[old.folder]);
    windows_flush(new.disk, (unsigned)node);
    return 0;
}

static inline int windows_fsync(void *self, int fd)
{
    MACHINE_ENTER(self);
    const struct machine_file *f = machine_file(m, fd);
    if (machine_step(m, f->disk, CALL_FSYNC, NULL) != 0)
        return -1;
    windows_flush(f->disk, f->node);
    return 0;
}

static inline int windows_fstat(void *self, int fd, struct stat *ret)
{
    MACHINE_ENTER(self);
    const struct machine_file *f = machine_file(m, fd);
    if (machine_fstat(m, fd, ret) != 0)
        return -1;
    ret->st_ino += (ino_t)f->disk->nodes[f->node].renames << 32;
    return 0;
}

static inline int windows_fstatat(void *self, int dir, const char *path, struct stat *ret)
{
    struct machine_at at;

    MACHINE_ENTER(self);
    const int node = machine_fstatat(m, dir, path, ret) == 0 ? windows_node(m, dir, path, &at) : -1;
    if (node < 0)
        return -1;
    ret->st_ino += (ino_t)at.disk->nodes[node].renames << 32;
    return 0;
}

static inline int windows_mkdirat(void *self, int dir, const char *path, mode_t mode)
{
    return windows_refuses(path) ? windows_fail(EINVAL) : machine_mkdirat(self, dir, path, mode);
}

static inline int windows_linkat(void *, int, const char *, int, const char *)
{
    return windows_fail(EPERM);
}

static inline int windows_forget(void *, int, off_t, size_t)
{
    return 0;
}

static inline int windows_space(void *self, int fd, struct sl_os_space *ret)
{
    const int rc = machine_space(self, fd, ret);

    ret->windows = true;
    ret->cloud_synced = machine_file(self, fd)->disk == windows.synced;
    return rc;
}

/* Switches the machine to Windows, or back to Linux, between two commands. */
static inline void windows_boot(struct machine *m, bool on)
{
    m->one = (pthread_mutex_t)PTHREAD_RECURSIVE_MUTEX_INITIALIZER_NP;
    m->os.cannot_bypass_cache = disk_ignores_case = on;
    m->os.open = on ? windows_open : machine_open;
    m->os.close = on ? windows_close : machine_close;
    m->os.unlinkat = on ? windows_unlinkat : machine_unlinkat;
    m->os.renameat = on ? windows_renameat : machine_renameat;
    m->os.fsync = on ? windows_fsync : machine_fsync;
    m->os.fstat = on ? windows_fstat : machine_fstat;
    m->os.fstatat = on ? windows_fstatat : machine_fstatat;
    m->os.mkdirat = on ? windows_mkdirat : machine_mkdirat;
    m->os.linkat = on ? windows_linkat : machine_linkat;
    m->os.drop_cache = on ? windows_forget : machine_forget;
    m->os.space = on ? windows_space : machine_space;
}
