/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A disk in memory, as a power cut sees it. A file's bytes are in three places: what programs see
 * (the page cache), what the medium gives, and what outlives a power cut; a folder's names in two.
 * Syncing carries them down, unless this disk only says so. Copies share the bytes, so that a
 * world of disks begins anew in no time. machine.h puts several beneath the seam.
 */
#pragma once

#include <dirent.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#include "fake/os_fault.h"

#define DISK_NAME  80u           /* room for a name, with its NUL */
#define DISK_LARGE (1u << 20)    /* buffers from this size on are used again */
#define DISK_SPARE 64u           /* so many of them */
#define DISK_ROOM  (4224u << 10) /* their size: a shard, with what the spool puts behind it */

struct disk_bytes { /* shared; only who alone holds them writes */
    unsigned refs;
    size_t len, room;
    _Alignas(64) uint8_t at[];
};

struct disk_name {
    char text[DISK_NAME];
    unsigned node;
};

struct disk_names {
    struct disk_name *at;
    unsigned count, room;
};

struct disk_node { /* number 0 is the disk's own folder */
    bool folder, dirty;
    unsigned rotten; /* it altered; a bit for each machine that has not read it since */
    mode_t mode;
    struct timespec mtime;
    struct disk_bytes *seen, *medium, *kept;
    struct disk_names names, kept_names;
    unsigned locks;
    unsigned renames; /* this and the next: see windows.h */
    bool deleted;
    unsigned deleted_from; /* the folder whose name for it goes when it is closed */
};

struct disk {
    const char *path; /* where it is mounted: "/keepers/1" */
    char device[64];  /* what the kernel calls it; "" where it does not know */
    bool unplugs;     /* as the seam says it of a card in a reader */
    unsigned within;  /* 0, or 1 + which disk of the machine: it is a folder of that one's top */
    struct disk_node *nodes;
    unsigned count, room;
    bool away;         /* pulled out */
    bool full;         /* no room for another byte or name */
    bool hollow;       /* says that it has synced, and has not */
    bool sticky;       /* nothing of it ever leaves the page cache, and O_DIRECT is refused */
    bool torn;         /* the next thing that is synced is torn on its way to the medium */
    const char *hides; /* a name that is counted, and not listed, as UDF does; or NULL */
    bool parted;       /* it has another partition, with who knows what */
    unsigned bad_node, bad_until; /* no read gives byte bad_until - 1 of that file; 0: it is good */
    void (*on_flush)(struct disk *d, struct disk_node *n); /* see counterfeit.h; may be NULL */
};

static inline void disk_must(bool so)
{
    if (!so)
        abort();
}

/* ---- bytes ---- */

static struct disk_bytes *disk_spare[DISK_SPARE];
static unsigned disk_spares;

static inline struct disk_bytes *disk_bytes_new(size_t room)
{
    struct disk_bytes *b = NULL;

    if (room >= DISK_LARGE && room <= DISK_ROOM) {
        room = DISK_ROOM;
        b = disk_spares > 0 ? disk_spare[--disk_spares] : NULL;
    }
    if (b == NULL)
        b = aligned_alloc(64, (sizeof *b + room + 63) / 64 * 64);
    if (b == NULL)
        abort();
    b->refs = 1;
    b->len = 0;
    b->room = room;
    return b;
}

static inline void disk_bytes_drop(struct disk_bytes *b)
{
    if (b == NULL || --b->refs > 0)
        return;
    if (b->room == DISK_ROOM && disk_spares < DISK_SPARE)
        disk_spare[disk_spares++] = b;
    else
        free(b);
}

static inline struct disk_bytes *disk_bytes_share(struct disk_bytes *b)
{
    if (b != NULL)
        b->refs++;
    return b;
}

static inline void disk_bytes_set(struct disk_bytes **to, struct disk_bytes *from)
{
    struct disk_bytes *old = *to;

    *to = disk_bytes_share(from);
    disk_bytes_drop(old);
}

/* Make *b one's own, with room for `room` bytes. */
static inline void disk_bytes_own(struct disk_bytes **b, size_t room)
{
    struct disk_bytes *old = *b;

    if (old != NULL && old->refs == 1 && old->room >= room)
        return;
    size_t len = old != NULL ? old->len : 0;
    if (room > DISK_ROOM && room > len && len > 0) /* A long clip grows by many writes. */
        room *= 2;
    struct disk_bytes *own = disk_bytes_new(room > len ? room : len);
    if (len > 0)
        memcpy(own->at, old->at, len);
    own->len = len;
    disk_bytes_drop(old);
    *b = own;
}

static inline void disk_bytes_flip(struct disk_bytes **b, size_t at)
{
    disk_bytes_own(b, (*b)->len);
    (*b)->at[at] ^= 0x10;
}

/* ---- names ---- */

static bool disk_ignores_case; /* of ASCII letters, on every disk */

static inline void disk_names_copy(struct disk_names *to, const struct disk_names *from)
{
    if (to->room < from->count) {
        to->at = realloc(to->at, from->room * sizeof *to->at);
        disk_must(to->at != NULL);
        to->room = from->room;
    }
    if (from->count > 0 && to->at == NULL)
        abort();
    if (from->count > 0)
        memcpy(to->at, from->at, from->count * sizeof *to->at);
    to->count = from->count;
}

static inline struct disk_name *disk_find(const struct disk_node *folder, const char *name)
{
    for (unsigned i = 0; i < folder->names.count; i++)
        if ((disk_ignores_case ? strcasecmp : strcmp)(folder->names.at[i].text, name) == 0)
            return &folder->names.at[i];
    return NULL;
}

static inline void disk_add(struct disk_node *folder, const char *name, unsigned node)
{
    struct disk_names *n = &folder->names;

    disk_must(strlen(name) < DISK_NAME);
    if (n->count == n->room) {
        n->room = n->room > 0 ? 2 * n->room : 4;
        n->at = realloc(n->at, n->room * sizeof *n->at);
        disk_must(n->at != NULL);
    }
    (void)snprintf(n->at[n->count].text, DISK_NAME, "%s", name);
    n->at[n->count++].node = node;
}

static inline void disk_remove(struct disk_node *folder, struct disk_name *name)
{
    *name = folder->names.at[--folder->names.count];
}

/* ---- nodes ---- */

static inline unsigned disk_node_new(struct disk *d, bool folder, mode_t mode)
{
    if (d->count == d->room) {
        d->room = d->room > 0 ? 2 * d->room : 64;
        d->nodes = realloc(d->nodes, d->room * sizeof *d->nodes);
        disk_must(d->nodes != NULL);
    }
    d->nodes[d->count] = (struct disk_node){ .folder = folder,
                                             .mode = mode | (folder ? S_IFDIR : S_IFREG),
                                             .mtime.tv_sec = 1700000000 };
    if (!folder)
        d->nodes[d->count].seen = disk_bytes_new(0);
    return d->count++;
}

static inline void disk_clear(struct disk *d)
{
    for (unsigned i = 0; i < d->count; i++) {
        disk_bytes_drop(d->nodes[i].seen);
        disk_bytes_drop(d->nodes[i].medium);
        disk_bytes_drop(d->nodes[i].kept);
        free(d->nodes[i].names.at);
        free(d->nodes[i].kept_names.at);
    }
    free(d->nodes);
    d->nodes = NULL;
    d->count = d->room = 0;
}

/* An empty disk. */
static inline void disk_new(struct disk *d, const char *path, const char *device)
{
    *d = (struct disk){ .path = path };
    (void)snprintf(d->device, sizeof d->device, "%s", device);
    (void)disk_node_new(d, true, 0755);
}

/* What `from` holds and how it behaves, in place of what `to` held. */
static inline void disk_copy(struct disk *to, const struct disk *from)
{
    disk_clear(to);
    *to = *from;
    to->nodes = malloc(from->room * sizeof *to->nodes);
    disk_must(to->nodes != NULL);
    for (unsigned i = 0; i < from->count; i++) {
        struct disk_node *n = &to->nodes[i];
        *n = from->nodes[i];
        (void)disk_bytes_share(n->seen);
        (void)disk_bytes_share(n->medium);
        (void)disk_bytes_share(n->kept);
        n->names = n->kept_names = (struct disk_names){ 0 };
        disk_names_copy(&n->names, &from->nodes[i].names);
        disk_names_copy(&n->kept_names, &from->nodes[i].kept_names);
        n->locks = 0;
    }
}

/* The node at `path`, seen from folder `at`; -1: there is none. */
static inline int disk_look(const struct disk *d, unsigned at, const char *path)
{
    while (*path != '\0') {
        char name[DISK_NAME];
        size_t len = strcspn(path, "/");
        disk_must(len < sizeof name);
        memcpy(name, path, len);
        name[len] = '\0';
        path += len + (path[len] == '/' ? 1 : 0);
        if (len == 0 || strcmp(name, ".") == 0)
            continue;
        const struct disk_name *n = d->nodes[at].folder ? disk_find(&d->nodes[at], name) : NULL;
        if (n == NULL)
            return -1;
        at = n->node;
    }
    return (int)at;
}

/* The folder that holds folder `node`; of the top, itself. */
static inline unsigned disk_above(const struct disk *d, unsigned node)
{
    for (unsigned i = 0; i < d->count; i++)
        for (unsigned k = 0; d->nodes[i].folder && k < d->nodes[i].names.count; k++)
            if (d->nodes[i].names.at[k].node == node)
                return i;
    return 0;
}

/* ---- what lasts ---- */

/* What programs have written goes to the medium; it may come to harm on the way. */
static inline void disk_flush(struct disk *d, struct disk_node *n)
{
    if (n->folder || (!n->dirty && n->medium != NULL))
        return;
    n->dirty = false;
    disk_bytes_set(&n->medium, n->seen);
    if (d->on_flush != NULL)
        d->on_flush(d, n);
    if (d->torn && n->medium->len > 0) {
        d->torn = false;
        disk_bytes_own(&n->medium, n->medium->len);
        memset(n->medium->at + n->medium->len / 2, 0, n->medium->len - n->medium->len / 2);
    }
}

static inline void disk_sync(struct disk *d, struct disk_node *n)
{
    disk_flush(d, n);
    if (d->hollow)
        return;
    if (n->folder)
        disk_names_copy(&n->kept_names, &n->names);
    else
        disk_bytes_set(&n->kept, n->medium);
}

static inline void disk_sync_all(struct disk *d)
{
    for (unsigned i = 0; i < d->count; i++)
        disk_sync(d, &d->nodes[i]);
}

/* Without power: what was not synced is gone. Names may have reached the disk all the same (bit i
 * of `luck`: so in every 64th folder from the i-th on). */
static inline void disk_cut(struct disk *d, uint64_t luck)
{
    for (unsigned i = 0; i < d->count; i++) {
        struct disk_node *n = &d->nodes[i];
        n->locks = 0;
        n->dirty = n->deleted = false;
        if (n->folder && (d->hollow || (luck >> (i % 64) & 1) == 0))
            disk_names_copy(&n->names, &n->kept_names);
        if (n->folder) {
            disk_names_copy(&n->kept_names, &n->names);
            continue;
        }
        if (n->kept == NULL)
            n->kept = disk_bytes_new(0);
        disk_bytes_set(&n->medium, n->kept);
        disk_bytes_set(&n->seen, n->kept);
    }
}

/* A file of `count` bytes (a multiple of 8) that follow from `seed`, not yet on the medium. */
static inline void disk_file(struct disk *d, const char *folder, const char *name, uint64_t seed,
                             size_t count)
{
    unsigned node = disk_node_new(d, false, 0644);
    struct disk_node *n = &d->nodes[node];

    disk_bytes_own(&n->seen, count);
    for (size_t i = 0; i < count; i += 8) {
        uint64_t word = fault_mix(seed * 1000003u + i);
        memcpy(n->seen->at + i, &word, 8);
    }
    n->seen->len = count;
    n->dirty = true;
    disk_add(&d->nodes[disk_look(d, 0, folder)], name, node);
}
