/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Gives the simulated machine (machine.h) Chromium's way of writing a shard under its final name:
 * NAME stays empty, the bytes go to NAME.crswap, and a sync moves that over NAME. A kill leaves
 * both. A late close (PAGE-17) takes as long as it may: until syncfs(). Temporary files need no
 * such model, because nobody reads them.
 */
#pragma once

#include "fake/machine.h"

static struct browser_swap {
    struct disk *disk;
    unsigned folder, node;
    bool closes_late;
    char name[DISK_NAME], swap_name[DISK_NAME + 8]; /* "": this descriptor writes no swap file */
} browser_swaps[MACHINE_FILES], browser_closing[1024];
static unsigned browser_closing_count;

/* Only the shards and entries of a keeper are three folders deep: ID/f/ab. */
static inline bool browser_is_object_folder(const struct machine_file *dir)
{
    return strncmp(dir->disk->path, "/keepers/", 9) == 0 && dir->node != 0 &&
           disk_above(dir->disk, dir->node) != 0 &&
           disk_above(dir->disk, disk_above(dir->disk, dir->node)) != 0;
}

static inline int browser_open(void *self, int dir, const char *path, int flags, mode_t mode,
                               uint64_t resolve)
{
    struct browser_swap swap = { 0 };
    int fd = machine_open(self, dir, path, flags, mode, resolve);

    if (fd >= 0 && (flags & O_EXCL) != 0 && path[0] != '/' &&
        browser_is_object_folder(machine_file(self, dir))) {
        swap.folder = machine_file(self, dir)->node;
        (void)snprintf(swap.name, sizeof swap.name, "%s", path);
        (void)snprintf(swap.swap_name, sizeof swap.swap_name, "%s.crswap", swap.name);
        (void)machine_close(self, fd);
        fd = machine_open(self, dir, swap.swap_name, flags & ~O_EXCL, mode, resolve);
    }
    if (fd >= 0) {
        swap.disk = machine_file(self, fd)->disk;
        swap.node = machine_file(self, fd)->node;
        browser_swaps[fd - MACHINE_FD] = swap;
    }
    return fd;
}

static inline void browser_end_swap(const struct machine *m, struct browser_swap *swap, bool keep)
{
    if (swap->name[0] != '\0' && !m->dead && !swap->disk->away) {
        struct disk_node *folder = &swap->disk->nodes[swap->folder];
        if (keep)
            disk_find(folder, swap->name)->node = swap->node;
        disk_remove(folder, disk_find(folder, swap->swap_name));
    }
    swap->name[0] = '\0';
}

static inline int browser_fsync(void *self, int fd)
{
    MACHINE_ENTER(self);
    if (machine_fsync(m, fd) != 0)
        return -1;
    browser_end_swap(m, &browser_swaps[fd - MACHINE_FD], true);
    return 0;
}

static inline int browser_close(void *self, int fd)
{
    MACHINE_ENTER(self);
    struct browser_swap *swap = &browser_swaps[fd - MACHINE_FD];
    if (swap->closes_late && swap->name[0] != '\0' &&
        browser_closing_count < sizeof browser_closing / sizeof *browser_closing)
        browser_closing[browser_closing_count++] = *swap;
    else
        browser_end_swap(m, swap, swap->closes_late);
    swap->name[0] = '\0';
    if (m->dead) /* A command that was killed still closes its descriptors here. */
        browser_closing_count = 0;
    return machine_close(m, fd);
}

static inline void browser_write_back(void *, int fd, off_t, size_t count)
{
    browser_swaps[fd - MACHINE_FD].closes_late |= count == 0;
}

static inline int browser_syncfs(void *self, int fd)
{
    MACHINE_ENTER(self);
    unsigned left = 0;

    for (unsigned i = 0; i < browser_closing_count; i++)
        if (browser_closing[i].disk == machine_file(m, fd)->disk)
            browser_end_swap(m, &browser_closing[i], true);
        else
            browser_closing[left++] = browser_closing[i];
    browser_closing_count = left;
    return machine_syncfs(m, fd);
}

static inline int browser_space(void *self, int fd, struct sl_os_space *ret)
{
    const int rc = machine_space(self, fd, ret);

    ret->in_browser = true;
    return rc;
}

/* Switches the machine to a browser, or back to Linux, between two commands. */
static inline void browser_boot(struct machine *m, bool on)
{
    m->one = (pthread_mutex_t)PTHREAD_RECURSIVE_MUTEX_INITIALIZER_NP;
    m->os.open = on ? browser_open : machine_open;
    m->os.fsync = on ? browser_fsync : machine_fsync;
    m->os.close = on ? browser_close : machine_close;
    m->os.write_back = on ? browser_write_back : sl_os_real()->write_back;
    m->os.syncfs = on ? browser_syncfs : machine_syncfs;
    browser_closing_count = 0;
    m->os.space = on ? browser_space : machine_space;
}
