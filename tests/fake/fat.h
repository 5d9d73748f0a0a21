/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A card with FAT or exFAT, in memory, as who reads the raw medium sees it: what is deleted stays
 * until something is written over it, film in its clusters and names in the places of their folder.
 * It does as the kernel's drivers do: the first free place is taken first, on exFAT a name takes
 * three or more, a folder grows by a cluster and never shrinks, and what is open when it is deleted
 * keeps its film. What is open keeps it from being unmounted. Any call that writes can be its last.
 *
 *     fat_start(&f);
 *     fat_put(&f, "DCIM/100CANON/MVI_0001.MP4", 1, 300000);
 *     ... the code under test with &f.os, its card at FAT_CARD ...
 *     CHECK(!fat_has(&f, "film") && !fat_has(&f, "MVI_"));
 */
#pragma once

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/sysmacros.h>

#include "base/mounts.h"
#include "base/os.h"

#define FAT_CARD     "/media/ana/CARD"
#define FAT_CLUSTER  4096u
#define FAT_CLUSTERS 640u
#define FAT_NODES    2048u
#define FAT_FILES    32u
#define FAT_FD       5000
#define FAT_END      0xffffu
#define FAT_ABOVE    FAT_NODES /* the folder on which it is mounted */
#define FAT_MOUNTS   (FAT_NODES + 1u)
#define FAT_TEXT     15u /* letters of a name in one place */
#define FAT_NAME     64u

struct fat_place { /* in a folder: 32 bytes */
    uint8_t state; /* 0: never used, 0xe5: free again, 'S': a name's last place, 'L': one before */
    char text[FAT_TEXT + 1u];
    uint16_t node;
    uint32_t size;
    uint32_t time;
    uint8_t rest[4];
};
_Static_assert(sizeof(struct fat_place) == 32, "as on a disk");

struct fat_node { /* number 0 is the card's own folder */
    bool used, folder, named;
    unsigned opens;
    uint16_t first; /* cluster; 0: none */
    uint64_t size;
    int64_t time;
};

struct fat_image { /* all that a power cut can take back */
    uint8_t at[FAT_CLUSTERS][FAT_CLUSTER];
    uint16_t next[FAT_CLUSTERS]; /* 0: free; clusters 0 and 1 are no clusters */
    struct fat_node nodes[FAT_NODES];
};

struct fat_file { /* that is open */
    unsigned node, listed;
    bool used;
};

struct fat {
    struct sl_os os;
    struct fat_image *now, *settled;
    struct fat_file files[FAT_FILES];
    uint64_t number;                        /* of the medium */
    uint64_t writes;                        /* calls that write, so far */
    uint64_t dies_at, fails_at, swapped_at; /* in that one; 0: never */
    int fails_with;
    bool dead, cuts; /* cuts: dying takes back what was not settled */
    bool exfat, mounted;
    unsigned alien; /* calls that wrote after the card was swapped, or after one had failed */
    const char *mounts;
};

static inline void fat_must(bool so, const char *what)
{
    if (so)
        return;
    printf("Bail out! the card of this test: %s\n", what);
    exit(EXIT_FAILURE);
}

/* ---- clusters ---- */

static inline uint16_t fat_take_cluster(struct fat *f)
{
    for (uint16_t i = 2; i < FAT_CLUSTERS; i++)
        if (f->now->next[i] == 0) {
            f->now->next[i] = FAT_END;
            return i;
        }
    errno = ENOSPC;
    return 0;
}

/* Cluster number `index` of a node, which grows to it where `grows`. 0: there is none. */
static inline uint16_t fat_cluster(struct fat *f, struct fat_node *n, uint64_t index, bool grows)
{
    uint16_t *at = &n->first;

    for (;; index--) {
        if (*at == 0 || *at == FAT_END) {
            uint16_t more = grows ? fat_take_cluster(f) : 0;
            if (more == 0)
                return 0;
            *at = more;
        }
        if (index == 0)
            return *at;
        at = &f->now->next[*at];
    }
}

static inline uint64_t fat_length(const struct fat *f, const struct fat_node *n)
{
    uint64_t count = 0;

    for (uint16_t at = n->first; at != 0 && at != FAT_END; at = f->now->next[at])
        count++;
    return count;
}

static inline void fat_free_chain(struct fat *f, struct fat_node *n)
{
    uint16_t at = n->first;

    while (at != 0 && at != FAT_END) {
        uint16_t next = f->now->next[at];
        f->now->next[at] = 0;
        at = next;
    }
    n->first = 0;
}

/* ---- names ---- */

#define FAT_PLACES (FAT_CLUSTER / 32u)

static inline struct fat_place *fat_place(struct fat *f, unsigned folder, uint64_t index)
{
    uint16_t c = fat_cluster(f, &f->now->nodes[folder], index / FAT_PLACES, false);

    return c == 0 ? NULL : (struct fat_place *)(void *)(f->now->at[c] + index % FAT_PLACES * 32u);
}

/* On FAT capital letters in the form 8.3 take one place, any other name one more for every 15
 * letters; on exFAT two places stand before these. */
static inline unsigned fat_places_of(const struct fat *f, const char *name)
{
    size_t len = strlen(name), stem = strcspn(name, ".");
    bool is_short = stem <= 8 && (name[stem] == '\0' || len - stem <= 4);

    if (f->exfat)
        return 2 + (unsigned)((len + FAT_TEXT - 1) / FAT_TEXT);

    for (size_t i = 0; i < len; i++)
        is_short &= name[i] != ' ' && !(name[i] >= 'a' && name[i] <= 'z');
    return is_short ? 1 : 1 + (unsigned)((len + FAT_TEXT - 1) / FAT_TEXT);
}

/* The next name of a folder from place *at on; *first is its first place. */
static inline bool fat_next(struct fat *f, unsigned folder, uint64_t *at, uint64_t *first,
                            char name[FAT_NAME], unsigned *node)
{
    const struct fat_place *p = NULL;
    size_t len = 0;

    *first = *at;
    while ((p = fat_place(f, folder, *at)) != NULL) {
        ++*at;
        if (p->state != 'L' && p->state != 'S') {
            *first = *at;
            len = 0;
            continue;
        }
        memcpy(name + len, p->text, FAT_TEXT);
        len += strnlen(p->text, FAT_TEXT);
        name[len] = '\0';
        *node = p->node;
        if (p->state == 'S')
            return true;
    }
    return false;
}

static inline int fat_find(struct fat *f, unsigned folder, const char *name, uint64_t *first,
                           uint64_t *end)
{
    char there[FAT_NAME];
    unsigned node = 0;

    for (*end = 0; fat_next(f, folder, end, first, there, &node);)
        if (strcasecmp(there, name) == 0)
            return (int)node;
    errno = ENOENT;
    return -1;
}

static inline int fat_add(struct fat *f, unsigned folder, const char *name, unsigned node)
{
    unsigned want = fat_places_of(f, name), have = 0, before = f->exfat ? 2 : 0;
    uint64_t at = 0;

    for (; have < want; at++) {
        const struct fat_place *p = fat_place(f, folder, at);
        if (p == NULL) {
            uint16_t more = fat_cluster(f, &f->now->nodes[folder], at / FAT_PLACES, true);
            if (more == 0)
                return -1;
            memset(f->now->at[more], 0, FAT_CLUSTER);
            p = fat_place(f, folder, at);
        }
        have = p->state == 0 || p->state == 0xe5 ? have + 1 : 0;
    }
    for (unsigned i = 0; i < want; i++) {
        struct fat_place *p = fat_place(f, folder, at - want + i);
        *p = (struct fat_place){ .state = i + 1 < want ? 'L' : 'S', .node = (uint16_t)node };
        if (i >= before && (i - before) * FAT_TEXT < strlen(name))
            (void)snprintf(p->text, sizeof p->text, "%.15s", name + (i - before) * FAT_TEXT);
        if (i + 1 == want) {
            p->size = (uint32_t)f->now->nodes[node].size;
            p->time = (uint32_t)f->now->nodes[node].time;
        }
    }
    return 0;
}

static inline void fat_remove(struct fat *f, unsigned folder, uint64_t first, uint64_t end)
{
    for (; first < end; first++)
        fat_place(f, folder, first)->state = 0xe5;
}

/* The folder that holds the last part of `path`, and that part; -1: it leads nowhere. */
static inline int fat_walk(struct fat *f, int dir, const char *path, char leaf[FAT_NAME])
{
    unsigned at = dir >= FAT_FD ? f->files[dir - FAT_FD].node : 0;
    uint64_t first = 0, end = 0;

    for (;;) {
        size_t len = strcspn(path, "/");
        fat_must(len < FAT_NAME, path);
        memcpy(leaf, path, len);
        leaf[len] = '\0';
        path += len + (path[len] == '/' ? 1 : 0);
        if (*path == '\0')
            return (int)at;
        int next = fat_find(f, at, leaf, &first, &end);
        if (next < 0)
            return -1;
        at = (unsigned)next;
    }
}

static inline int fat_look(struct fat *f, int dir, const char *path)
{
    uint64_t first = 0, end = 0;
    char leaf[FAT_NAME];
    int folder = fat_walk(f, dir, path, leaf);

    if (folder < 0 || leaf[0] == '\0' || strcmp(leaf, ".") == 0)
        return folder;
    return fat_find(f, (unsigned)folder, leaf, &first, &end);
}

static inline int fat_new(struct fat *f, unsigned folder, const char *name, bool is_folder)
{
    for (unsigned i = 1; i < FAT_NODES; i++) {
        struct fat_node *n = &f->now->nodes[i];
        if (n->used)
            continue;
        *n = (struct fat_node){
            .used = true, .named = true, .folder = is_folder, .time = 1700000000
        };
        if (is_folder) {
            n->first = fat_take_cluster(f);
            if (n->first != 0)
                memset(f->now->at[n->first], 0, FAT_CLUSTER);
        }
        if ((!is_folder || n->first != 0) && fat_add(f, folder, name, i) == 0)
            return (int)i;
        fat_free_chain(f, n);
        n->used = false;
        return -1;
    }
    fat_must(false, "no room for another file");
    return -1;
}

/* ---- whether a call may write ---- */

static inline bool fat_may_write(struct fat *f)
{
    if (f->dead) {
        errno = EIO;
        return false;
    }
    f->writes++;
    if (f->swapped_at != 0 && f->writes >= f->swapped_at) {
        f->alien += f->number != 7 ? 1 : 0;
        f->number = 8; /* it was taken out, and another one is in */
    }
    if (f->fails_at != 0 && f->writes >= f->fails_at) {
        f->alien += f->writes > f->fails_at ? 1 : 0;
        errno = f->fails_with;
        return false;
    }
    f->dead = f->writes == f->dies_at;
    if (f->dead && f->cuts)
        memcpy(f->now, f->settled, sizeof *f->now);
    errno = EIO;
    return !f->dead;
}

/* ---- the table ---- */

static inline int fat_fd(struct fat *f, unsigned node)
{
    for (unsigned i = 0; i < FAT_FILES; i++)
        if (!f->files[i].used) {
            f->files[i] = (struct fat_file){ .used = true, .node = node };
            if (node < FAT_NODES)
                f->now->nodes[node].opens++;
            return FAT_FD + (int)i;
        }
    fat_must(false, "too many open files");
    return -1;
}

static inline int fat_open(void *self, int dir, const char *path, int flags, mode_t mode,
                           uint64_t resolve)
{
    struct fat *f = self;
    char leaf[FAT_NAME];

    (void)mode;
    (void)resolve;
    if (strcmp(path, SL_MOUNTS_TABLE_PATH) == 0)
        return fat_fd(f, FAT_MOUNTS);
    if (strcmp(path, "..") == 0) /* of a folder: any other of the card */
        return fat_fd(f, f->files[dir - FAT_FD].node == 0 ? FAT_ABOVE : 0);
    if (path[0] == '/') {
        fat_must(strncmp(path, FAT_CARD, sizeof FAT_CARD - 1) == 0, path);
        errno = ENOENT;
        if (!f->mounted)
            return -1;
        path = path[sizeof FAT_CARD - 1] == '/' ? path + sizeof FAT_CARD : ".";
        dir = -1;
    }
    int node = fat_look(f, dir, path);
    if (node >= 0 && (flags & O_EXCL) != 0) {
        errno = EEXIST;
        return -1;
    }
    if (node < 0 && (flags & O_CREAT) != 0) {
        int folder = fat_walk(f, dir, path, leaf);
        node = folder >= 0 && fat_may_write(f) ? fat_new(f, (unsigned)folder, leaf, false) : -1;
    }
    if (node >= 0 && (flags & O_DIRECTORY) != 0 && !f->now->nodes[node].folder) {
        errno = ENOTDIR;
        return -1;
    }
    return node < 0 ? -1 : fat_fd(f, (unsigned)node);
}

/* What was deleted while it was open is free only now. */
static inline int fat_close(void *self, int fd)
{
    struct fat *f = self;
    unsigned node = f->files[fd - FAT_FD].node;

    f->files[fd - FAT_FD].used = false;
    if (node >= FAT_NODES || --f->now->nodes[node].opens > 0 || f->now->nodes[node].named)
        return 0;
    fat_free_chain(f, &f->now->nodes[node]);
    f->now->nodes[node].used = false;
    return 0;
}

static inline ssize_t fat_read(void *self, int fd, void *to, size_t count)
{
    struct fat *f = self;
    const char *from = f->mounts + f->files[fd - FAT_FD].listed;
    size_t len = strlen(from) < count ? strlen(from) : count;

    memcpy(to, from, len);
    f->files[fd - FAT_FD].listed += (unsigned)len;
    return (ssize_t)len;
}

static inline ssize_t fat_preadv(void *self, int fd, const struct iovec *to, int count, off_t at)
{
    struct fat *f = self;
    struct fat_node *n = &f->now->nodes[f->files[fd - FAT_FD].node];
    size_t done = 0;

    fat_must(count == 1, "one piece at a time");
    while (done < to[0].iov_len && (uint64_t)at + done < n->size) {
        uint64_t from = (uint64_t)at + done, left = n->size - from;
        uint16_t c = fat_cluster(f, n, from / FAT_CLUSTER, false);
        size_t len = FAT_CLUSTER - from % FAT_CLUSTER;
        len = len < left ? len : (size_t)left;
        len = len < to[0].iov_len - done ? len : to[0].iov_len - done;
        memcpy((uint8_t *)to[0].iov_base + done, f->now->at[c] + from % FAT_CLUSTER, len);
        done += len;
    }
    return (ssize_t)done;
}

/* Who dies while writing has written some. */
static inline ssize_t fat_pwritev(void *self, int fd, const struct iovec *from, int count, off_t at)
{
    struct fat *f = self;
    struct fat_node *n = &f->now->nodes[f->files[fd - FAT_FD].node];
    bool was_dead = f->dead, may = fat_may_write(f);
    size_t done = 0, all = may ? from[0].iov_len : from[0].iov_len / 2;

    fat_must(count == 1, "one piece at a time");
    if (!may && (was_dead || !f->dead || f->cuts))
        return -1;
    while (done < all) {
        uint64_t to = (uint64_t)at + done;
        uint16_t c = fat_cluster(f, n, to / FAT_CLUSTER, true);
        if (c == 0)
            break;
        size_t len = FAT_CLUSTER - to % FAT_CLUSTER;
        len = len < all - done ? len : all - done;
        memcpy(f->now->at[c] + to % FAT_CLUSTER, (const uint8_t *)from[0].iov_base + done, len);
        done += len;
        n->size = to + len > n->size ? to + len : n->size;
    }
    if (!may)
        errno = EIO;
    return may && (done > 0 || all == 0) ? (ssize_t)done : -1;
}

static inline int fat_syncfs(void *self, int fd)
{
    struct fat *f = self;

    (void)fd;
    if (!fat_may_write(f))
        return -1;
    if (f->cuts)
        memcpy(f->settled, f->now, sizeof *f->now);
    return 0;
}

static inline void fat_stat(const struct fat *f, unsigned node, struct stat *ret)
{
    *ret = (struct stat){ .st_dev = node == FAT_ABOVE ? makedev(8, 1) : makedev(8, 17),
                          .st_ino = node + 1u,
                          .st_mode = S_IFDIR | 0755 };
    if (node >= FAT_NODES)
        return;
    const struct fat_node *n = &f->now->nodes[node];
    uint64_t held = fat_length(f, n) * FAT_CLUSTER;
    ret->st_mode = n->folder ? S_IFDIR | 0755 : S_IFREG | 0644;
    ret->st_size = (off_t)(n->folder ? held : n->size);
    ret->st_blocks = (blkcnt_t)(held / 512);
    ret->st_mtim.tv_sec = n->folder ? 0 : n->time;
}

static inline int fat_fstat(void *self, int fd, struct stat *ret)
{
    struct fat *f = self;

    fat_stat(f, f->files[fd - FAT_FD].node, ret);
    return 0;
}

static inline int fat_fstatat(void *self, int dir, const char *path, struct stat *ret)
{
    struct fat *f = self;
    int node = fat_look(f, dir, path);

    if (node >= 0)
        fat_stat(f, (unsigned)node, ret);
    return node >= 0 ? 0 : -1;
}

static inline int fat_unlinkat(void *self, int dir, const char *path, int flags)
{
    struct fat *f = self;
    uint64_t first = 0, end = 0, at = 0, begin = 0;
    char leaf[FAT_NAME], name[FAT_NAME];
    unsigned other = 0;
    int folder = fat_walk(f, dir, path, leaf);
    int node = folder >= 0 ? fat_find(f, (unsigned)folder, leaf, &first, &end) : -1;

    if (node < 0 || !fat_may_write(f))
        return -1;
    struct fat_node *n = &f->now->nodes[node];
    fat_must(n->folder == ((flags & AT_REMOVEDIR) != 0), path);
    if (n->folder && fat_next(f, (unsigned)node, &at, &begin, name, &other)) {
        errno = ENOTEMPTY;
        return -1;
    }
    fat_remove(f, (unsigned)folder, first, end);
    n->named = false;
    if (n->opens == 0) {
        fat_free_chain(f, n);
        n->used = false;
    }
    return 0;
}

static inline ssize_t fat_list(void *self, int fd, struct sl_os_entry *ret, size_t room)
{
    struct fat *f = self;
    unsigned folder = f->files[fd - FAT_FD].node, node = 0;
    uint64_t at = f->files[fd - FAT_FD].listed, first = 0;
    char name[FAT_NAME];
    size_t count = 0;

    while (count < room && fat_next(f, folder, &at, &first, name, &node)) {
        (void)snprintf(ret[count].name, sizeof ret[count].name, "%s", name);
        ret[count].type = f->now->nodes[node].folder ? DT_DIR : DT_REG;
        ret[count++].inode = node + 1u;
    }
    f->files[fd - FAT_FD].listed = (unsigned)at;
    return (ssize_t)count;
}

static inline int fat_space(void *self, int fd, struct sl_os_space *ret)
{
    struct fat *f = self;
    uint64_t free_bytes = 0, all = (FAT_CLUSTERS - 2ull) * FAT_CLUSTER;

    (void)fd;
    for (unsigned i = 2; i < FAT_CLUSTERS; i++)
        free_bytes += f->now->next[i] == 0 ? FAT_CLUSTER : 0;
    *ret =
        (struct sl_os_space){ .free_bytes = free_bytes,
                              .free_files = UINT64_MAX,
                              .used_bytes = all - free_bytes + (f->exfat ? 2ull * FAT_CLUSTER : 0),
                              .cluster_bytes = FAT_CLUSTER,
                              .has_upcase_table = f->exfat,
                              .removable = true };
    return 0;
}

static inline int fat_disk(void *self, int fd, char ret[SL_OS_DISK_TEXT])
{
    (void)self;
    (void)fd;
    (void)snprintf(ret, SL_OS_DISK_TEXT, "sdb");
    return 0;
}

static inline ssize_t fat_volumes(void *self, int fd, struct sl_os_volume *ret, size_t room)
{
    (void)self;
    (void)fd;
    (void)room;
    ret[0] = (struct sl_os_volume){ .name = "sdb1", .bytes = 1u << 30, .holds_file = true };
    return 1;
}

static inline int fat_medium(void *self, int fd, struct sl_os_medium *ret)
{
    struct fat *f = self;

    (void)fd;
    *ret = (struct sl_os_medium){ .fs_type = f->exfat ? SL_OS_FS_EXFAT : SL_OS_FS_FAT,
                                  .number = f->number,
                                  .card = true };
    return 0;
}

/* The desktop's udisksctl. Who asks it to mount writes nothing yet. */
static inline int fat_run(void *self, const char *const *argv, struct sl_buf *out)
{
    struct fat *f = self;
    unsigned alien = f->alien, opens = 0;
    bool mount = strcmp(argv[1], "mount") == 0;

    (void)out;
    fat_must(strcmp(argv[0], "udisksctl") == 0 && strcmp(argv[3], "/dev/sdb1") == 0, argv[0]);
    bool may = fat_may_write(f);
    f->alien = alien;
    for (unsigned i = 0; i < FAT_FILES; i++)
        opens += f->files[i].used && f->files[i].node < FAT_NODES ? 1 : 0;
    if (!may || mount == f->mounted || opens > 0)
        return 1;
    f->mounted = mount;
    if (f->cuts) /* all that waited is written first */
        memcpy(f->settled, f->now, sizeof *f->now);
    return 0;
}

/* ---- for the test ---- */

static inline void fat_start(struct fat *f)
{
    *f = (struct fat){ .os = *sl_os_real(),
                       .now = calloc(1, sizeof *f->now),
                       .settled = calloc(1, sizeof *f->settled),
                       .number = 7,
                       .mounted = true,
                       .mounts = "36 35 8:17 / " FAT_CARD " rw - vfat /dev/sdb1 rw\n" };
    fat_must(f->now != NULL && f->settled != NULL, "no memory");
    f->now->nodes[0] = (struct fat_node){ .used = true, .folder = true, .named = true };
    f->now->nodes[0].first = fat_take_cluster(f);
    f->os.self = f;
    f->os.open = fat_open;
    f->os.close = fat_close;
    f->os.read = fat_read;
    f->os.preadv = fat_preadv;
    f->os.pwritev = fat_pwritev;
    f->os.syncfs = fat_syncfs;
    f->os.fstat = fat_fstat;
    f->os.fstatat = fat_fstatat;
    f->os.unlinkat = fat_unlinkat;
    f->os.list = fat_list;
    f->os.space = fat_space;
    f->os.disk_names = fat_disk;
    f->os.volumes = fat_volumes;
    f->os.medium = fat_medium;
    f->os.run = fat_run;
}

static inline void fat_end(struct fat *f)
{
    free(f->now);
    free(f->settled);
}

/* The machine begins anew, with the card as it is. What a killed process had open is closed. */
static inline void fat_boot(struct fat *f)
{
    memset(f->files, 0, sizeof f->files);
    for (unsigned i = 0; i < FAT_NODES; i++) {
        struct fat_node *n = &f->now->nodes[i];
        n->opens = 0;
        if (n->used && !n->named && !f->cuts)
            fat_free_chain(f, n);
        n->used &= n->named;
    }
    f->dead = f->cuts = false;
    f->mounted = true;
    f->writes = f->dies_at = f->fails_at = f->swapped_at = 0;
    f->alien = 0;
}

/* Block `block` of 64 bytes of the film of clip `seed`. */
static inline void fat_film(unsigned seed, uint64_t block, char ret[65])
{
    (void)snprintf(ret, 65, "film%04u-%08u%047u", seed % 10000u, (unsigned)(block % 100000000u),
                   0u);
}

/* A clip, with the folders that lead to it. */
static inline void fat_put(struct fat *f, const char *path, unsigned seed, size_t bytes)
{
    char part[256], leaf[FAT_NAME], film[65];
    int folder = 0;

    for (size_t i = 0; path[i] != '\0'; i++) {
        if (path[i] != '/')
            continue;
        (void)snprintf(part, sizeof part, "%.*s", (int)i, path);
        if (fat_look(f, -1, part) >= 0)
            continue;
        folder = fat_walk(f, -1, part, leaf);
        fat_must(fat_new(f, (unsigned)folder, leaf, true) > 0, part);
    }
    folder = fat_walk(f, -1, path, leaf);
    int node = fat_new(f, (unsigned)folder, leaf, false);
    fat_must(node > 0, path);
    struct fat_node *n = &f->now->nodes[node];
    for (uint64_t at = 0; at < bytes; at += 64) {
        uint16_t c = fat_cluster(f, n, at / FAT_CLUSTER, true);
        fat_must(c != 0, "the card is full");
        fat_film(seed, at / 64, film);
        memcpy(f->now->at[c] + at % FAT_CLUSTER, film, bytes - at < 64 ? bytes - at : 64);
    }
    n->size = bytes;
}

/* Whether these letters stand anywhere on the raw medium. Nothing of this test lies across two
 * clusters. */
static inline bool fat_has(const struct fat *f, const char *letters)
{
    static const uint8_t zeros[FAT_CLUSTER];

    for (unsigned i = 0; i < FAT_CLUSTERS; i++)
        if (memcmp(f->now->at[i], zeros, FAT_CLUSTER) != 0 &&
            memmem(f->now->at[i], FAT_CLUSTER, letters, strlen(letters)) != NULL)
            return true;
    return false;
}
