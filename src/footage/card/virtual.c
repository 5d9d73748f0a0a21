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

#define FDS_MAX     4096u
#define FOLDER_MODE 0755u
#define FILE_MODE   0644u

struct node {          /* a folder, or a file */
    char *path;        /* "" for the root */
    size_t folder_len; /* length of the parent folder's part of `path` */
    const char *name;
    const struct sl_virtual_file *file; /* NULL for a folder */
};

struct sl_virtual_card {
    struct sl_os os;
    const struct sl_os *real;
    struct sl_fd root;
    struct node *nodes; /* sorted by folder, then by name, so a folder's children are adjacent */
    size_t count, capacity;
    int64_t mtime_s;
    /* Both arrays are indexed by file descriptor, which one thread owns from open to close.
     * `fd_node` is the result of find_node() plus 1, or 0 for a real file. `listed_count` is the
     * number of entries already listed. */
    atomic_size_t fd_node[FDS_MAX], listed_count[FDS_MAX];
};

/* ---- the virtual card's folders and files ---- */

static int compare_nodes(const void *a, const void *b)
{
    const struct node *x = a, *y = b;
    size_t min_len = x->folder_len < y->folder_len ? x->folder_len : y->folder_len;
    int cmp = memcmp(x->path, y->path, min_len);

    if (cmp != 0 || x->folder_len != y->folder_len)
        return cmp != 0 ? cmp : x->folder_len < y->folder_len ? -1 : 1;
    return strcmp(x->name, y->name);
}

static struct node node_from_path(char *path)
{
    const char *slash = strrchr(path, '/');

    return (struct node){ .path = path,
                          .folder_len = slash != NULL ? (size_t)(slash - path) : 0,
                          .name = slash != NULL ? slash + 1 : path };
}

static sl_rc add_node(struct sl_virtual_card *card, struct sl_view path,
                      const struct sl_virtual_file *file, struct sl_err *err)
{
    void *at = card->nodes;

    SL_TRY(sl_array_grow(&at, card->count, &card->capacity, sizeof *card->nodes, err));
    card->nodes = at;
    char *copy = strndup((const char *)path.at, path.len);
    SL_TRY(sl_check_alloc(copy, err));
    card->nodes[card->count] = node_from_path(copy);
    card->nodes[card->count++].file = file;
    return SL_OK;
}

/* Adds the folders of `path` that it does not share with the previous file's path. This can add a
 * folder twice; duplicates are removed after sorting. */
static sl_rc add_parent_folders(struct sl_virtual_card *card, const char *path,
                                const char *previous, struct sl_err *err)
{
    size_t common_len = 0;

    for (size_t i = 0; previous != NULL && path[i] != '\0' && path[i] == previous[i]; i++)
        common_len = path[i] == '/' ? i + 1 : common_len;
    for (const char *slash = strchr(path + common_len, '/'); slash != NULL;
         slash = strchr(slash + 1, '/'))
        SL_TRY(add_node(card, (struct sl_view){ (const uint8_t *)path, (size_t)(slash - path) },
                        NULL, err));
    return SL_OK;
}

static void remove_duplicate_nodes(struct sl_virtual_card *card)
{
    size_t kept = 0;

    for (size_t i = 0; i < card->count; i++) {
        if (kept > 0 && strcmp(card->nodes[kept - 1].path, card->nodes[i].path) == 0)
            free(card->nodes[i].path);
        else
            card->nodes[kept++] = card->nodes[i];
    }
    card->count = kept;
}

/* Returns the index of the first node that does not sort before `n`. */
static size_t node_lower_bound(const struct sl_virtual_card *card, const struct node *n)
{
    size_t from = 0, to = card->count;

    while (from < to) {
        size_t middle = from + (to - from) / 2;
        if (compare_nodes(&card->nodes[middle], n) < 0)
            from = middle + 1;
        else
            to = middle;
    }
    return from;
}

/* Looks up `name`, which is "." or a relative path, in the folder `parent`. `parent` and the result
 * are a node's index plus 1, or 0 for the root. Returns SIZE_MAX if there is no such node. */
static size_t find_node(const struct sl_virtual_card *card, size_t parent, const char *name)
{
    char path[2 * SL_PATH_MAX + 2];

    /* ".." always gives the root, so a lookup cannot leave the virtual card. */
    if (strcmp(name, ".") == 0 || strcmp(name, "..") == 0)
        return strcmp(name, ".") == 0 ? parent : 0;
    int len = snprintf(path, sizeof path, "%s%s%s", parent > 0 ? card->nodes[parent - 1].path : "",
                       parent > 0 ? "/" : "", name);
    if (len < 0 || (size_t)len >= sizeof path)
        return SIZE_MAX;
    const struct node wanted = node_from_path(path);
    size_t at = node_lower_bound(card, &wanted);
    return at < card->count && strcmp(card->nodes[at].path, path) == 0 ? at + 1 : SIZE_MAX;
}

/* ---- implementation of the OS abstraction ---- */

static const struct node *node_for_fd(const struct sl_virtual_card *card, int fd, size_t *fd_node)
{
    *fd_node = fd >= 0 && (size_t)fd < FDS_MAX ? atomic_load(&card->fd_node[fd]) : 0;
    return *fd_node > 1 ? &card->nodes[*fd_node - 2] : NULL;
}

/* Reopens the real card's folder to get a new descriptor, and records which node the descriptor
 * represents. */
static int open_fd_for_node(struct sl_virtual_card *card, size_t found, int flags)
{
    const struct sl_os *os = card->real;
    int fd =
        os->open(os->self, card->root.fd, ".", (flags & O_PATH) | O_RDONLY | O_DIRECTORY, 0, 0);

    if (fd >= 0 && (size_t)fd >= FDS_MAX) {
        (void)os->close(os->self, fd);
        errno = EMFILE;
        return -1;
    }
    if (fd >= 0) {
        atomic_store(&card->listed_count[fd], 0);
        atomic_store(&card->fd_node[fd], found + 1);
    }
    return fd;
}

static int virtual_open(void *self, int dir, const char *path, int flags, mode_t mode,
                        uint64_t resolve)
{
    struct sl_virtual_card *card = self;
    size_t parent = 0;

    (void)node_for_fd(card, dir, &parent);
    size_t found = dir == SL_OS_CWD ? 0 : parent > 0 ? find_node(card, parent - 1, path) : SIZE_MAX;
    const struct sl_virtual_file *file =
        found > 0 && found != SIZE_MAX ? card->nodes[found - 1].file : NULL;
    if (found == SIZE_MAX || (file != NULL && (flags & O_DIRECTORY) != 0)) {
        errno = found == SIZE_MAX ? ENOENT : ENOTDIR;
        return -1;
    }
    if (file != NULL && file->real_path != NULL)
        return card->real->open(card->real->self, card->root.fd, file->real_path, flags, mode,
                                resolve);
    return open_fd_for_node(card, found, flags);
}

static int virtual_close(void *self, int fd)
{
    struct sl_virtual_card *card = self;

    if (fd >= 0 && (size_t)fd < FDS_MAX)
        atomic_store(&card->fd_node[fd], 0);
    return card->real->close(card->real->self, fd);
}

static void stat_node(const struct sl_virtual_card *card, const struct node *n, struct stat *ret)
{
    bool file = n != NULL && n->file != NULL;

    *ret = (struct stat){ .st_mode = file ? S_IFREG | FILE_MODE : S_IFDIR | FOLDER_MODE,
                          .st_ino = n != NULL ? (ino_t)(n - card->nodes) + 2 : 1,
                          .st_size = file ? (off_t)n->file->size : 0,
                          .st_mtim.tv_sec =
                              file && n->file->mtime_s != 0 ? n->file->mtime_s : card->mtime_s };
}

static int virtual_fstat(void *self, int fd, struct stat *ret)
{
    struct sl_virtual_card *card = self;
    size_t number = 0;
    const struct node *n = node_for_fd(card, fd, &number);

    if (number == 0)
        return card->real->fstat(card->real->self, fd, ret);
    stat_node(card, n, ret);
    return 0;
}

static int virtual_fstatat(void *self, int dir, const char *path, struct stat *ret)
{
    struct sl_virtual_card *card = self;
    size_t parent = 0;

    (void)node_for_fd(card, dir, &parent);
    size_t found = parent > 0 ? find_node(card, parent - 1, path) : SIZE_MAX;
    const struct node *n = found > 0 && found != SIZE_MAX ? &card->nodes[found - 1] : NULL;
    if (found == SIZE_MAX) {
        errno = ENOENT;
        return -1;
    }
    if (n != NULL && n->file != NULL && n->file->real_path != NULL)
        return card->real->fstatat(card->real->self, card->root.fd, n->file->real_path, ret);
    stat_node(card, n, ret);
    return 0;
}

static ssize_t virtual_list(void *self, int fd, struct sl_os_entry *ret, size_t capacity)
{
    struct sl_virtual_card *card = self;
    size_t number = 0, count = 0;
    const struct node *n = node_for_fd(card, fd, &number);

    if (number == 0 || (n != NULL && n->file != NULL)) {
        errno = ENOTDIR;
        return -1;
    }
    const char *folder = n != NULL ? n->path : "";
    size_t folder_len = strlen(folder), listed_count = atomic_load(&card->listed_count[fd]);
    /* The empty name sorts first, so this key finds the folder's first child. */
    const struct node first = { .path = (char *)(uintptr_t)folder,
                                .folder_len = folder_len,
                                .name = "" };
    for (size_t i = node_lower_bound(card, &first) + listed_count;
         i < card->count && count < capacity; i++) {
        const struct node *child = &card->nodes[i];
        if (child->folder_len != folder_len || memcmp(child->path, folder, folder_len) != 0)
            break;
        ret[count].type = child->file != NULL ? DT_REG : DT_DIR;
        ret[count].inode = i + 2;
        (void)snprintf(ret[count++].name, sizeof ret->name, "%s", child->name);
    }
    atomic_store(&card->listed_count[fd], listed_count + count);
    return (ssize_t)count;
}

/* Returns NULL for a folder, or for a file of the real card. */
static const struct sl_virtual_file *generated_file_for_fd(const struct sl_virtual_card *card,
                                                           int fd)
{
    size_t number = 0;
    const struct node *n = node_for_fd(card, fd, &number);

    return n != NULL ? n->file : NULL;
}

static ssize_t virtual_preadv(void *self, int fd, const struct iovec *to, int count, off_t at)
{
    struct sl_virtual_card *card = self;
    const struct sl_virtual_file *f = generated_file_for_fd(card, fd);
    uint64_t from = (uint64_t)at;
    ssize_t done = 0;

    if (f == NULL)
        return card->real->preadv(card->real->self, fd, to, count, at);
    for (int i = 0; i < count && from < f->size; i++) {
        size_t len = f->size - from < to[i].iov_len ? (size_t)(f->size - from) : to[i].iov_len;
        if (f->read(f->ctx, from, to[i].iov_base, len) != 0)
            return -1;
        from += len;
        done += (ssize_t)len;
    }
    return done;
}

static int virtual_drop_cache(void *self, int fd, off_t at, size_t count)
{
    struct sl_virtual_card *card = self;

    return generated_file_for_fd(card, fd) != NULL
               ? 0
               : card->real->drop_cache(card->real->self, fd, at, count);
}

static int virtual_fsync(void *self, int fd)
{
    struct sl_virtual_card *card = self;

    return generated_file_for_fd(card, fd) != NULL ? 0 : card->real->fsync(card->real->self, fd);
}

/* Clears the usage counters, because those of the real card do not apply to the virtual one. */
static int virtual_space(void *self, int fd, struct sl_os_space *ret)
{
    struct sl_virtual_card *card = self;

    if (card->real->space(card->real->self, fd, ret) != 0)
        return -1;
    ret->used_bytes = ret->file_count = 0;
    ret->unhide_option = NULL;
    ret->subfolder_mount = false;
    return 0;
}

static int virtual_disk_names(void *self, int fd, char ret[SL_OS_DISK_TEXT])
{
    struct sl_virtual_card *card = self;

    return card->real->disk_names(card->real->self, fd, ret);
}

static uint64_t virtual_monotonic_ns(void *self)
{
    struct sl_virtual_card *card = self;

    return card->real->monotonic_ns(card->real->self);
}

static void virtual_sleep_ms(void *self, unsigned ms)
{
    struct sl_virtual_card *card = self;

    card->real->sleep_ms(card->real->self, ms);
}

/* ---- creating and freeing a virtual card ---- */

sl_rc sl_virtual_card_new(const struct sl_os *os, const char *root,
                          const struct sl_virtual_file *files, size_t count, int64_t mtime_s,
                          struct sl_virtual_card **ret, struct sl_err *err)
{
    SL_AUTO_FREE(virtual_card) *card = calloc(1, sizeof *card);

    SL_TRY(sl_check_alloc(card, err));
    /* Only the functions needed to read a card are set. The others are NULL. */
    card->os = (struct sl_os){ .self = card,
                               .open = virtual_open,
                               .close = virtual_close,
                               .preadv = virtual_preadv,
                               .fsync = virtual_fsync,
                               .fstat = virtual_fstat,
                               .fstatat = virtual_fstatat,
                               .list = virtual_list,
                               .space = virtual_space,
                               .drop_cache = virtual_drop_cache,
                               .disk_names = virtual_disk_names,
                               .monotonic_ns = virtual_monotonic_ns,
                               .sleep_ms = virtual_sleep_ms };
    card->real = os;
    card->mtime_s = mtime_s;
    card->root =
        (struct sl_fd){ os, os->open(os->self, SL_OS_CWD, root, O_RDONLY | O_DIRECTORY, 0, 0) };
    if (card->root.fd < 0)
        return sl_fail_errno(err, _("cannot open the card"));
    for (size_t i = 0; i < count; i++) {
        SL_TRY(add_parent_folders(card, files[i].path, i > 0 ? files[i - 1].path : NULL, err));
        SL_TRY(add_node(card, sl_view_of(files[i].path), &files[i], err));
    }
    if (card->count > 0)
        qsort(card->nodes, card->count, sizeof *card->nodes, compare_nodes);
    remove_duplicate_nodes(card);
    *ret = SL_TAKE(card);
    return SL_OK;
}

void sl_virtual_card_free(struct sl_virtual_card *card)
{
    if (card == NULL)
        return;
    for (size_t i = 0; i < card->count; i++)
        free(card->nodes[i].path);
    free(card->nodes);
    sl_fd_clear(&card->root);
    free(card);
}

const struct sl_os *sl_virtual_card_os(const struct sl_virtual_card *card)
{
    return &card->os;
}
