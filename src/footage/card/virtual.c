/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Implements a virtual card's folders on top of the OS abstraction. Opening one gives a descriptor
 * of the real card's folder, so that queries about the disk and file system return true answers. A
 * table maps each descriptor to the virtual folder or file that it represents.
 */
#include "card/virtual.h"

#include <assert.h>
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"

#define HANDLES     4096u
#define FOLDER_MODE 0755u
#define FILE_MODE   0644u

struct node {     /* a folder, or a file */
    char *path;   /* "" for the top */
    size_t above; /* bytes of the path that are its folder's */
    const char *name;
    const struct sl_picked_file *file; /* NULL: a folder */
};

struct sl_picked {
    struct sl_os os;
    const struct sl_os *real;
    struct sl_fd top;
    struct node *nodes; /* sorted by folder, then name: what is in one stands together */
    size_t count, room;
    int64_t when_s;
    /* By descriptor, which belongs to one thread from open to close: its node + 1, and how many
     * names of it were told. */
    atomic_size_t node[HANDLES], told[HANDLES];
};

/* ---- the tree ---- */

static int by_place(const void *a, const void *b)
{
    const struct node *x = a, *y = b;
    size_t least = x->above < y->above ? x->above : y->above;
    int order = memcmp(x->path, y->path, least);

    if (order != 0 || x->above != y->above)
        return order != 0 ? order : x->above < y->above ? -1 : 1;
    return strcmp(x->name, y->name);
}

static struct node node_of(char *path)
{
    const char *slash = strrchr(path, '/');

    return (struct node){ .path = path,
                          .above = slash != NULL ? (size_t)(slash - path) : 0,
                          .name = slash != NULL ? slash + 1 : path };
}

static sl_rc add(struct sl_picked *p, struct sl_view path, const struct sl_picked_file *file,
                 struct sl_err *err)
{
    void *at = p->nodes;

    SL_TRY(sl_grow(&at, p->count, &p->room, sizeof *p->nodes, err));
    p->nodes = at;
    char *own = strndup((const char *)path.at, path.len);
    SL_TRY(sl_have(own, err));
    p->nodes[p->count] = node_of(own);
    p->nodes[p->count++].file = file;
    return SL_OK;
}

/* Of files in order only the folders that the one before did not have are new, or met again a
 * little later: twins go when all are sorted. */
static sl_rc add_folders(struct sl_picked *p, const char *as, const char *before,
                         struct sl_err *err)
{
    size_t same = 0;

    for (size_t i = 0; before != NULL && as[i] != '\0' && as[i] == before[i]; i++)
        same = as[i] == '/' ? i + 1 : same;
    for (const char *slash = strchr(as + same, '/'); slash != NULL; slash = strchr(slash + 1, '/'))
        SL_TRY(add(p, (struct sl_view){ (const uint8_t *)as, (size_t)(slash - as) }, NULL, err));
    return SL_OK;
}

static void drop_twins(struct sl_picked *p)
{
    size_t kept = 0;

    for (size_t i = 0; i < p->count; i++) {
        if (kept > 0 && strcmp(p->nodes[kept - 1].path, p->nodes[i].path) == 0)
            free(p->nodes[i].path);
        else
            p->nodes[kept++] = p->nodes[i];
    }
    p->count = kept;
}

/* The first node that stands there or behind. */
static size_t place_of(const struct sl_picked *p, const struct node *n)
{
    size_t from = 0, to = p->count;

    while (from < to) {
        size_t middle = from + (to - from) / 2;
        if (by_place(&p->nodes[middle], n) < 0)
            from = middle + 1;
        else
            to = middle;
    }
    return from;
}

/* `name` in the folder `in` (0: the top, else a node + 1), which may be "." or have folders before
 * it. Returns a node + 1; 0 for the top; SIZE_MAX: there is none. */
static size_t find(const struct sl_picked *p, size_t in, const char *name)
{
    char path[2 * SL_PATH_MAX + 2];

    if (strcmp(name, ".") == 0 || strcmp(name, "..") == 0) /* nothing is above it */
        return strcmp(name, ".") == 0 ? in : 0;
    int len = snprintf(path, sizeof path, "%s%s%s", in > 0 ? p->nodes[in - 1].path : "",
                       in > 0 ? "/" : "", name);
    if (len < 0 || (size_t)len >= sizeof path)
        return SIZE_MAX;
    const struct node wanted = node_of(path);
    size_t at = place_of(p, &wanted);
    return at < p->count && strcmp(p->nodes[at].path, path) == 0 ? at + 1 : SIZE_MAX;
}

/* ---- the seam ---- */

static const struct node *node_at(const struct sl_picked *p, int fd, size_t *number)
{
    *number = fd >= 0 && (size_t)fd < HANDLES ? atomic_load(&p->node[fd]) : 0;
    return *number > 1 ? &p->nodes[*number - 2] : NULL;
}

/* A descriptor that stands for a node: the folder's own, opened once more. */
static int stand_for(struct sl_picked *p, size_t found, int flags)
{
    const struct sl_os *os = p->real;
    int fd = os->open(os->self, p->top.fd, ".", (flags & O_PATH) | O_RDONLY | O_DIRECTORY, 0, 0);

    if (fd >= 0 && (size_t)fd >= HANDLES) {
        (void)os->close(os->self, fd);
        errno = EMFILE;
        return -1;
    }
    if (fd >= 0) {
        atomic_store(&p->told[fd], 0);
        atomic_store(&p->node[fd], found + 1);
    }
    return fd;
}

static int picked_open(void *self, int dir, const char *path, int flags, mode_t mode,
                       uint64_t resolve)
{
    struct sl_picked *p = self;
    size_t in = 0;

    (void)node_at(p, dir, &in);
    size_t found = dir == SL_OS_CWD ? 0 : in > 0 ? find(p, in - 1, path) : SIZE_MAX;
    const struct sl_picked_file *file =
        found > 0 && found != SIZE_MAX ? p->nodes[found - 1].file : NULL;
    if (found == SIZE_MAX || (file != NULL && (flags & O_DIRECTORY) != 0)) {
        errno = found == SIZE_MAX ? ENOENT : ENOTDIR;
        return -1;
    }
    if (file != NULL && file->from != NULL)
        return p->real->open(p->real->self, p->top.fd, file->from, flags, mode, resolve);
    return stand_for(p, found, flags);
}

static int picked_close(void *self, int fd)
{
    struct sl_picked *p = self;

    if (fd >= 0 && (size_t)fd < HANDLES)
        atomic_store(&p->node[fd], 0);
    return p->real->close(p->real->self, fd);
}

static void describe(const struct sl_picked *p, const struct node *n, struct stat *ret)
{
    bool file = n != NULL && n->file != NULL;

    *ret = (struct stat){ .st_mode = file ? S_IFREG | FILE_MODE : S_IFDIR | FOLDER_MODE,
                          .st_ino = n != NULL ? (ino_t)(n - p->nodes) + 2 : 1,
                          .st_size = file ? (off_t)n->file->size : 0,
                          .st_mtim.tv_sec = p->when_s };
}

static int picked_fstat(void *self, int fd, struct stat *ret)
{
    struct sl_picked *p = self;
    size_t number = 0;
    const struct node *n = node_at(p, fd, &number);

    if (number == 0)
        return p->real->fstat(p->real->self, fd, ret);
    describe(p, n, ret);
    return 0;
}

static int picked_fstatat(void *self, int dir, const char *path, struct stat *ret)
{
    struct sl_picked *p = self;
    size_t in = 0;

    (void)node_at(p, dir, &in);
    size_t found = in > 0 ? find(p, in - 1, path) : SIZE_MAX;
    const struct node *n = found > 0 && found != SIZE_MAX ? &p->nodes[found - 1] : NULL;
    if (found == SIZE_MAX) {
        errno = ENOENT;
        return -1;
    }
    if (n != NULL && n->file != NULL && n->file->from != NULL)
        return p->real->fstatat(p->real->self, p->top.fd, n->file->from, ret);
    describe(p, n, ret);
    return 0;
}

static ssize_t picked_list(void *self, int fd, struct sl_os_entry *ret, size_t room)
{
    struct sl_picked *p = self;
    size_t number = 0, count = 0;
    const struct node *n = node_at(p, fd, &number);

    if (number == 0 || (n != NULL && n->file != NULL)) {
        errno = ENOTDIR;
        return -1;
    }
    const char *folder = n != NULL ? n->path : "";
    size_t above = strlen(folder), told = atomic_load(&p->told[fd]);
    /* No name is below "": so this is the first in that folder. */
    const struct node first = { .path = (char *)(uintptr_t)folder, .above = above, .name = "" };
    for (size_t i = place_of(p, &first) + told; i < p->count && count < room; i++) {
        const struct node *in = &p->nodes[i];
        if (in->above != above || memcmp(in->path, folder, above) != 0)
            break;
        ret[count].type = in->file != NULL ? DT_REG : DT_DIR;
        ret[count].number = i + 2;
        (void)snprintf(ret[count++].name, sizeof ret->name, "%s", in->name);
    }
    atomic_store(&p->told[fd], told + count);
    return (ssize_t)count;
}

/* What was made; NULL: it is the card's. */
static const struct sl_picked_file *made_at(const struct sl_picked *p, int fd)
{
    size_t number = 0;
    const struct node *n = node_at(p, fd, &number);

    return n != NULL ? n->file : NULL;
}

static ssize_t picked_preadv(void *self, int fd, const struct iovec *to, int count, off_t at)
{
    struct sl_picked *p = self;
    const struct sl_picked_file *f = made_at(p, fd);
    uint64_t from = (uint64_t)at;
    ssize_t done = 0;

    if (f == NULL)
        return p->real->preadv(p->real->self, fd, to, count, at);
    for (int i = 0; i < count && from < f->size; i++) {
        size_t now = f->size - from < to[i].iov_len ? (size_t)(f->size - from) : to[i].iov_len;
        if (f->read(f->who, from, to[i].iov_base, now) != 0)
            return -1;
        from += now;
        done += (ssize_t)now;
    }
    return done;
}

static int picked_forget(void *self, int fd, off_t at, size_t count)
{
    struct sl_picked *p = self;

    return made_at(p, fd) != NULL ? 0 : p->real->forget(p->real->self, fd, at, count);
}

static int picked_fsync(void *self, int fd)
{
    struct sl_picked *p = self;

    return made_at(p, fd) != NULL ? 0 : p->real->fsync(p->real->self, fd);
}

/* What is in use of the real card says nothing of this one. */
static int picked_space(void *self, int fd, struct sl_os_space *ret)
{
    struct sl_picked *p = self;

    if (p->real->space(p->real->self, fd, ret) != 0)
        return -1;
    ret->used_bytes = ret->names = 0;
    ret->unhide = NULL;
    ret->bound = false;
    return 0;
}

static int picked_disk(void *self, int fd, char ret[SL_OS_DISK_TEXT])
{
    struct sl_picked *p = self;

    return p->real->disk(p->real->self, fd, ret);
}

static uint64_t picked_monotonic_ns(void *self)
{
    struct sl_picked *p = self;

    return p->real->monotonic_ns(p->real->self);
}

static void picked_sleep_ms(void *self, unsigned ms)
{
    struct sl_picked *p = self;

    p->real->sleep_ms(p->real->self, ms);
}

/* ---- from the outside ---- */

sl_rc sl_picked_new(const struct sl_os *os, const char *top, const struct sl_picked_file *files,
                    size_t count, int64_t when_s, struct sl_picked **ret, struct sl_err *err)
{
    SL_AUTO_FREE(picked) *p = calloc(1, sizeof *p);

    SL_TRY(sl_have(p, err));
    /* All that reading a card takes; nothing else is there to be called. */
    p->os = (struct sl_os){ .self = p,
                            .open = picked_open,
                            .close = picked_close,
                            .preadv = picked_preadv,
                            .fsync = picked_fsync,
                            .fstat = picked_fstat,
                            .fstatat = picked_fstatat,
                            .list = picked_list,
                            .space = picked_space,
                            .forget = picked_forget,
                            .disk = picked_disk,
                            .monotonic_ns = picked_monotonic_ns,
                            .sleep_ms = picked_sleep_ms };
    p->real = os;
    p->when_s = when_s;
    p->top = (struct sl_fd){ os, os->open(os->self, SL_OS_CWD, top, O_RDONLY | O_DIRECTORY, 0, 0) };
    if (p->top.fd < 0)
        return sl_fail_errno(err, _("cannot open the card"));
    for (size_t i = 0; i < count; i++) {
        SL_TRY(add_folders(p, files[i].as, i > 0 ? files[i - 1].as : NULL, err));
        SL_TRY(add(p, sl_view_of(files[i].as), &files[i], err));
    }
    if (p->count > 0)
        qsort(p->nodes, p->count, sizeof *p->nodes, by_place);
    drop_twins(p);
    *ret = SL_TAKE(p);
    return SL_OK;
}

void sl_picked_free(struct sl_picked *p)
{
    if (p == NULL)
        return;
    for (size_t i = 0; i < p->count; i++)
        free(p->nodes[i].path);
    free(p->nodes);
    sl_fd_clear(&p->top);
    free(p);
}

const struct sl_os *sl_picked_os(const struct sl_picked *p)
{
    return &p->os;
}
