/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The folder keeper: stores objects under <path>/<32 hex of the folder's id>/{f,s,t}. The disk may
 * be unplugged at any moment, and a stranger may have altered it. Links below the folder are
 * therefore never followed, and only regular files of the right length are read.
 */
#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/openat2.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "keeper/internal.h"

#define FAN           256u
#define SHARDS_TO_FAN 32u

static struct dir_keeper *mine(struct sl_keeper *k)
{
    return (struct dir_keeper *)k;
}

static sl_rc open_root(const struct sl_os *os, const char *url, const char *plain, int *ret,
                       struct sl_err *err)
{
    int fd = os->open(os->self, SL_OS_CWD, url, DIR_FLAGS, 0, 0);

    if (fd < 0 && errno == ENOENT)
        return sl_fail(err, SL_E_RETRY,
                       _("the keeper's folder '%s' does not exist: is the disk plugged in?"),
                       plain);
    if (fd < 0 && errno == ENOTDIR)
        return sl_fail(err, SL_E_USAGE, _("keeper '%s' is not a folder"), plain);
    if (fd < 0)
        return sl_fail_errno(err, _("cannot open the keeper's folder '%s'"), plain);
    *ret = fd;
    return SL_OK;
}

static sl_rc make_folder(const struct sl_os *os, int root, const char *folder, const char *plain,
                         struct sl_err *err)
{
    if (os->mkdirat(os->self, root, folder, 0700) != 0 && errno != EEXIST)
        return sl_fail_errno(err, _("keeper '%s': cannot create a folder there"), plain);
    if (os->fsync(os->self, root) != 0)
        return sl_fail_errno(err, _("cannot flush keeper '%s' to disk"), plain);
    return SL_OK;
}

#define PATH_TEXT (SL_KEEPER_PLAIN + SL_FOLDER_TEXT)

static const char *lies_at(const char *plain, const char *folder, char ret[PATH_TEXT])
{
    (void)snprintf(ret, PATH_TEXT, "%s/%s", plain, folder);
    return ret;
}

/* Open our folder beneath the keeper's root. */
static sl_rc open_folder(const struct sl_os *os, int root, const char *folder, const char *plain,
                         int *ret, struct sl_err *err)
{
    int fd = os->open(os->self, root, folder, DIR_FLAGS | O_NOFOLLOW, 0, DIR_INSIDE);
    char path[PATH_TEXT];

    if (fd < 0 && errno == ENOENT)
        return sl_fail(err, SL_E_MISSING,
                       _("keeper '%s' has no folder %s: is the right disk plugged in?"), plain,
                       folder);
    if (fd < 0 && (errno == ELOOP || errno == ENOTDIR))
        return sl_fail(err, SL_E_REFUSED, _("keeper '%s': %s is a link or a file, not a folder"),
                       plain, folder);
    if (fd < 0 && errno == EACCES)
        return sl_shelf_is_shut(err, lies_at(plain, folder, path));
    if (fd < 0)
        return sl_fail_errno(err, _("keeper '%s': folder %s cannot be opened"), plain, folder);
    *ret = fd;
    return SL_OK;
}

static void dir_free(struct sl_keeper *k)
{
    for (unsigned i = 0; i < mine(k)->copy_count; i++)
        sl_shelf_free(mine(k)->copies[i].shelf);
    sl_dir_strays_forget(mine(k), SL_OBJECT_FULL);
    sl_dir_strays_forget(mine(k), SL_OBJECT_SLIP);
    free(k);
}

/* Where the person said, and nowhere else. */
static sl_rc open_there(const struct sl_keeper_at *at, const char *plain, int *ret,
                        struct sl_err *err)
{
    SL_AUTO_FD root = { at->os, -1 };
    char name[SL_FOLDER_TEXT];

    sl_id_text(at->folder, name);
    SL_TRY(open_root(at->os, at->url, plain, &root.fd, err));
    if (at->create)
        SL_TRY(make_folder(at->os, root.fd, name, plain, err));
    return open_folder(at->os, root.fd, name, plain, ret, err);
}

struct found {
    struct dir_keeper *keeper;
    int *folder; /* the first; -1: none */
};

static sl_rc note_copy(void *who, struct dir_copy *copy, struct sl_err *err)
{
    struct found *f = who;
    struct sl_keeper *k = &f->keeper->keeper;

    (void)err;
    if (*f->folder < 0) {
        *f->folder = copy->folder;
        f->keeper->within = copy->within;
        memcpy(k->plain, copy->plain, sizeof k->plain);
        copy->folder = -1;
        return SL_OK;
    }
    if (k->copy[0] == '\0')
        memcpy(k->copy, copy->plain, sizeof k->copy);
    if (f->keeper->within.number == 0) /* see add_disks_of_copies() */
        f->keeper->within = copy->within;
    sl_dir_copy_add(f->keeper, &copy->folder, f->keeper->copies[0].name, false);
    return SL_OK;
}

static sl_rc dir_open(struct sl_keeper *keeper, const struct sl_keeper_at *at, struct sl_err *err)
{
    struct dir_keeper *k = mine(keeper);
    SL_AUTO_FD folder = { at->os, -1 };
    struct found f = { k, &folder.fd };
    struct sl_os_space space = { 0 };
    char name[SL_FOLDER_TEXT], path[PATH_TEXT];

    sl_id_text(at->folder, name);
    memcpy(k->copies[0].name, name, sizeof name);
    k->copy_count = 1;
    k->os = at->os;
    if (!at->create)
        SL_TRY(sl_keeper_dir_find(at, note_copy, &f, err));
    if (folder.fd < 0)
        SL_TRY(open_there(at, keeper->plain, &folder.fd, err));
    if (at->os->space(at->os->self, folder.fd, &space) != 0)
        return sl_fail_errno(err, _("keeper '%s': cannot query its file system"), keeper->plain);
    k->in_memory = space.in_memory;
    k->cached_below = space.cached_below || at->os->proves_nothing;
    k->zfs = space.zfs;
    SL_TRY(sl_shelf_new(at->os, folder.fd, &k->shelf, err));
    folder.fd = -1; /* the shelf's */
    k->copies[0].shelf = k->shelf;
    sl_shelf_lies_at(k->shelf, lies_at(keeper->plain, name, path));
    return SL_OK;
}

/* Make the folders that hold these names of one kind, durably; `names` NULL: all there may be. */
static sl_rc make_fan(struct dir_keeper *k, enum sl_object_kind kind, const struct sl_object *names,
                      size_t count, struct sl_err *err)
{
    const char folder[] = { (char)kind, '\0' };
    const char *fan[FAN];
    char text[FAN][3];
    bool wanted[FAN] = { false };
    size_t used = 0;

    for (size_t i = 0; i < count; i++)
        wanted[names[i].name[0]] |= names[i].kind == kind;
    for (unsigned i = 0; i < FAN; i++) {
        (void)snprintf(text[i], sizeof text[i], "%02x", i);
        if (names == NULL || wanted[i])
            fan[used++] = text[i];
    }
    return used > 0 ? sl_shelf_make_folders(k->shelf, folder, fan, used, err) : SL_OK;
}

/* Whoever puts that many shards puts more, and they fall into every folder there may be. Failing
 * here is the put's failure: a disk tells once of a sync that failed, and never again. */
static sl_rc make_way(struct dir_keeper *k, const struct sl_object *name, struct sl_err *err)
{
    if (name->kind != SL_OBJECT_FULL || ++k->shards != SHARDS_TO_FAN)
        return SL_OK;
    return make_fan(k, SL_OBJECT_FULL, NULL, 0, err);
}

static sl_rc dir_expect(struct sl_keeper *k, const struct sl_object *names, size_t count,
                        struct sl_err *err)
{
    SL_TRY(make_fan(mine(k), SL_OBJECT_SLIP, names, count, err));
    return make_fan(mine(k), SL_OBJECT_FULL, names, count, err);
}

static sl_rc dir_put(struct sl_keeper *k, const struct sl_object *name,
                     const struct sl_view *pieces, size_t count, struct sl_err *err)
{
    char text[SL_OBJECT_TEXT];

    sl_object_text(name, text);
    sl_rc rc = make_way(mine(k), name, err);
    if (rc == SL_OK)
        rc = sl_shelf_put(mine(k)->shelf, text, pieces, count, err);
    if (rc == SL_E_MISSING) /* our own open folder has gone: pulled out, or wiped under us */
        rc = sl_fail(err, SL_E_RETRY,
                     _("the keeper's folder has disappeared: is the disk still plugged in?"));
    return rc;
}

/* Open an object and insist on its length. *direct says whether reads pass the page cache by. */
static sl_rc open_file(struct dir_keeper *k, const struct dir_file *file, enum sl_object_kind kind,
                       bool *direct, int *ret, struct sl_err *err)
{
    SL_AUTO_FD f = { k->os, -1 };
    uint64_t bytes = 0;

    /* tmpfs and some FUSE refuse O_DIRECT; any other trouble comes again */
    const bool opened =
        *direct && sl_shelf_open(file->shelf, file->path, O_DIRECT, &bytes, &f.fd, NULL) == SL_OK;
    if (!opened)
        SL_TRY(sl_shelf_open(file->shelf, file->path, 0, &bytes, &f.fd, err));
    if (bytes != sl_object_bytes(kind))
        return sl_fail(err, SL_E_BROKEN,
                       _("the stored file %s has %llu bytes at the keeper instead of %zu"),
                       file->proper, (unsigned long long)bytes, sl_object_bytes(kind));
    *direct = opened;
    *ret = f.fd;
    f.fd = -1;
    return SL_OK;
}

/* Opens the object's proper file, or else another (other_copies.h). Errors are about the former. */
static sl_rc open_object(struct dir_keeper *k, const struct sl_object *name, bool *direct, int *ret,
                         struct sl_err *err)
{
    const unsigned rejected = sl_dir_files_rejected(k, name);
    struct dir_file file = { .shelf = k->shelf }, other;
    struct sl_err why = { 0 };

    if (rejected > 0 && sl_dir_other_file(k, name, rejected - 1, &other) &&
        open_file(k, &other, name->kind, direct, ret, NULL) == SL_OK)
        return SL_OK;
    sl_object_text(name, file.proper);
    file.path = file.proper;
    const sl_rc rc = open_file(k, &file, name->kind, direct, ret, &why);
    if (rc == SL_OK || (sl_dir_other_file(k, name, 0, &other) &&
                        open_file(k, &other, name->kind, direct, ret, NULL) == SL_OK))
        return SL_OK;
    if (err != NULL)
        *err = why;
    return rc;
}

static sl_rc dir_get(struct sl_keeper *k, const struct sl_object *name, uint64_t from, size_t count,
                     uint8_t *to, struct sl_err *err)
{
    SL_AUTO_FD f = { mine(k)->os, -1 };
    char text[SL_OBJECT_TEXT];
    bool direct = false;

    SL_TRY(open_object(mine(k), name, &direct, &f.fd, err));
    sl_object_text(name, text);
    ssize_t got = sl_os_pread_all(f.os, f.fd, to, count, (off_t)from);
    if (got < 0)
        return sl_fail_errno(err, _("the stored file %s cannot be read at the keeper"), text);
    if ((size_t)got != count)
        return sl_fail(err, SL_E_BROKEN,
                       _("the stored file %s became shorter while it was read from the keeper"),
                       text);
    return SL_OK;
}

/* If *direct is false afterwards, nothing was read, and the caller must use dir_get(). */
static sl_rc dir_get_direct(struct sl_keeper *keeper, const struct sl_object *name, uint8_t *to,
                            bool *direct, struct sl_err *err)
{
    struct dir_keeper *k = mine(keeper);
    SL_AUTO_FD f = { k->os, -1 };
    const size_t bytes = sl_object_bytes(name->kind);

    *direct = !k->in_memory && !k->cached_below;
    if (*direct)
        SL_TRY(open_object(k, name, direct, &f.fd, err));
    if (!*direct)
        return SL_OK;
    const ssize_t got = sl_os_pread_all(f.os, f.fd, to, bytes, 0);
    *direct = got == (ssize_t)bytes;
    if (got >= 0 || errno == EINVAL) /* EINVAL: the file system refuses O_DIRECT after all */
        return SL_OK;
    return sl_fail_errno(err, _("a stored file cannot be read from the keeper's disk"));
}

/* Read the whole object back and compare. *refused (NULL: cannot be) says that the file system
 * took O_DIRECT at open and refuses it now. */
static sl_rc compare(struct dir_keeper *k, int fd, const struct sl_object *name,
                     const struct sl_view *pieces, size_t count, struct sl_pages scratch,
                     bool *refused, struct sl_err *err)
{
    int same = sl_pieces_stand(k->os, fd, pieces, count, scratch);
    char text[SL_OBJECT_TEXT];

    if (same < 0 && errno == EINVAL && refused != NULL) {
        *refused = true;
        return SL_OK;
    }
    sl_object_text(name, text);
    if (same < 0)
        return sl_fail_errno(err, _("the stored file %s cannot be read at the keeper"), text);
    return same == 1 ? SL_OK
                     : sl_fail(err, SL_E_BROKEN,
                               _("the keeper's file %s differs from the data that was sent"), text);
}

/* Without direct reads: drop the cached pages, show that they are gone, then read. Clean pages
 * only can be dropped, hence the fsync (the object may be another run's). */
static sl_rc prove_by_forgetting(struct dir_keeper *k, const struct sl_object *name,
                                 const struct sl_view *pieces, size_t count,
                                 struct sl_pages scratch, enum sl_proof *ret, struct sl_err *err)
{
    SL_AUTO_FD f = { k->os, -1 };
    bool direct = false;
    size_t bytes = sl_object_bytes(name->kind);

    SL_TRY(open_object(k, name, &direct, &f.fd, err));
    if (k->os->fsync(k->os->self, f.fd) != 0)
        return sl_fail_errno(err, _("cannot flush a stored file to the keeper's disk"));
    bool gone = !k->in_memory && (sl_os_forget_whole(k->os, f.fd, bytes) ||
                                  (k->zfs && k->keeper.uncached)); /* ZFS itself forgets nothing */
    SL_TRY(compare(k, f.fd, name, pieces, count, scratch, NULL, err));
    *ret = gone && !k->os->proves_nothing ? SL_PROOF_MEDIUM : SL_PROOF_MEMORY;
    return SL_OK;
}

static sl_rc dir_prove(struct sl_keeper *keeper, const struct sl_object *name,
                       const struct sl_view *pieces, size_t count, struct sl_pages scratch,
                       enum sl_proof *ret, struct sl_err *err)
{
    struct dir_keeper *k = mine(keeper);
    SL_AUTO_FD f = { k->os, -1 };
    bool direct = !k->in_memory && !k->cached_below, refused = false;

    SL_TRY(open_object(k, name, &direct, &f.fd, err));
    if (direct) {
        SL_TRY(compare(k, f.fd, name, pieces, count, scratch, &refused, err));
        if (!refused) {
            *ret = SL_PROOF_MEDIUM;
            return SL_OK;
        }
    }
    return prove_by_forgetting(k, name, pieces, count, scratch, ret, err);
}

static sl_rc dir_space(struct sl_keeper *k, uint64_t *free_bytes, struct sl_err *err)
{
    const struct sl_os *os = mine(k)->os;
    struct sl_os_space space = { 0 };

    if (os->space(os->self, sl_shelf_dir(mine(k)->shelf), &space) != 0)
        return sl_fail_errno(err, _("cannot find out how much space is free"));
    *free_bytes = space.free_bytes;
    return SL_OK;
}

int sl_keeper_folder(struct sl_keeper *k)
{
    return k->kind == &sl_keeper_dir ? sl_shelf_dir(mine(k)->shelf) : -1;
}

/* Every folder on the way up, over mounts too: a disk may be mounted within the card's folder. */
static void go_up(const struct sl_os *os, int from, struct sl_keeper_place *ret)
{
    SL_AUTO_FD at = { os, os->open(os->self, from, ".", O_PATH | O_DIRECTORY, 0, 0) };
    struct stat st;

    ret->astray = true;
    while (at.fd >= 0 && os->fstat(os->self, at.fd, &st) == 0) {
        struct sl_folder_id id = { st.st_dev, st.st_ino };
        unsigned n = ret->above_count;
        if (n > 0 && ret->above[n - 1].device == id.device && ret->above[n - 1].number == id.number)
            ret->astray = false; /* above "/" is "/" */
        if (!ret->astray || n == SL_KEEPER_ABOVE)
            return;
        ret->above[ret->above_count++] = id;
        int up = os->open(os->self, at.fd, "..", O_PATH | O_DIRECTORY, 0, 0);
        sl_fd_clear(&at);
        at.fd = up;
    }
}

/* The keeper's list includes files that only another copy has. So it is lost together with any
 * keeper that shares a disk with one of its copies. */
static void add_disks_of_copies(const struct dir_keeper *k, char all[SL_OS_DISK_TEXT])
{
    for (unsigned i = 1; i < k->copy_count && all[0] != '\0'; i++) {
        char disk[SL_OS_DISK_TEXT];
        const size_t len = strlen(all);
        if (k->os->disk(k->os->self, sl_shelf_dir(k->copies[i].shelf), disk) != 0 ||
            disk[0] == '\0' || len + 1 + strlen(disk) >= SL_OS_DISK_TEXT) {
            all[0] = '\0';
        } else if (strcmp(all, disk) != 0) {
            all[len] = '+';
            memcpy(all + len + 1, disk, strlen(disk) + 1);
        }
    }
}

void sl_keeper_dir_place(struct sl_keeper *k, struct sl_keeper_place *ret)
{
    const struct sl_os *os = mine(k)->os;
    int folder = sl_shelf_dir(mine(k)->shelf);

    ret->far = k->far;
    if (os->disk(os->self, folder, ret->disk) != 0)
        ret->disk[0] = '\0';
    add_disks_of_copies(mine(k), ret->disk);
    go_up(os, folder, ret);
    ret->within = mine(k)->within;
    ret->word = mine(k)->zfs && k->uncached;
    ret->zfs = mine(k)->zfs && !k->uncached;
}

/* Whoever sits at this machine can do everything with the disk: tried, because it may be mounted
 * read-only, or its folder belong to somebody else. */
static sl_rc dir_powers(struct sl_keeper *k, struct sl_keeper_powers *ret, struct sl_err *err)
{
    static const uint8_t first[] = "one", second[] = "two";
    struct sl_view one = { first, sizeof first }, two = { second, sizeof second };
    char path[SL_KEEPER_TEMP];

    sl_keeper_draw_temp(path);
    ret->read = ret->list = ret->prove = SL_CAN_YES;
    ret->write = ret->overwrite = ret->remove = SL_CAN_NO;
    if (sl_shelf_put(mine(k)->shelf, path, &one, 1, err) != SL_OK)
        return SL_OK;
    ret->write = SL_CAN_YES;
    if (sl_shelf_replace(mine(k)->shelf, path, &two, 1, err) == SL_OK)
        ret->overwrite = SL_CAN_YES;
    if (sl_shelf_remove(mine(k)->shelf, path, err) == SL_OK)
        ret->remove = SL_CAN_YES;
    return SL_OK;
}

sl_rc sl_keeper_dir_probe(struct sl_keeper *k, struct sl_err *err)
{
    char path[SL_KEEPER_TEMP], back[SL_KEEPER_TEMP];

    assert(k->kind == &sl_keeper_dir);
    sl_keeper_draw_temp(path);
    const struct sl_view bytes = sl_view_of(path); /* its own random name */
    SL_TRY(sl_shelf_put(mine(k)->shelf, path, &bytes, 1, err));
    const sl_rc rc = sl_shelf_read_into(mine(k)->shelf, path, (uint8_t *)back, bytes.len, err);
    (void)sl_shelf_drop(mine(k)->shelf, path, NULL); /* t/ is emptied now and then */
    if (rc == SL_OK && memcmp(back, path, bytes.len) != 0)
        return sl_fail(err, SL_E_BROKEN, _("cannot read back the data that was just written"));
    return rc;
}

static sl_rc read_cold(struct dir_keeper *k, const char *path, uint8_t *back, struct sl_err *err)
{
    SL_AUTO_FD f = { k->os, -1 };
    uint64_t bytes = 0;

    SL_TRY(sl_shelf_open(k->shelf, path, O_RDONLY, &bytes, &f.fd, err));
    (void)k->os->forget(k->os->self, f.fd, 0, SL_FULL_BYTES);
    if (sl_os_pread_all(k->os, f.fd, back, SL_FULL_BYTES, 0) != (ssize_t)SL_FULL_BYTES)
        return sl_fail_errno(err, _("cannot read back the data that was just written"));
    return SL_OK;
}

static sl_rc dir_pace(struct sl_keeper *keeper, struct sl_view bytes, uint8_t *back,
                      struct sl_keeper_pace *ret, struct sl_err *err)
{
    struct dir_keeper *k = mine(keeper);
    char path[SL_KEEPER_TEMP];

    sl_keeper_draw_temp(path);
    uint64_t began = k->os->monotonic_ns(k->os->self);
    SL_TRY(sl_shelf_put(k->shelf, path, &bytes, 1, err));
    uint64_t written = k->os->monotonic_ns(k->os->self);
    sl_rc rc = read_cold(k, path, back, err);
    ret->write_ns = written - began;
    ret->read_ns = k->os->monotonic_ns(k->os->self) - written;
    ret->left = sl_shelf_drop(k->shelf, path, NULL) != SL_OK; /* t/ is emptied now and then */
    return rc;
}

static sl_rc dir_note(struct sl_keeper *k, char ret[SL_KEEPER_NOTE], struct sl_err *err)
{
    (void)err;
    if (mine(k)->in_memory)
        (void)snprintf(ret, SL_KEEPER_NOTE, "%s",
                       _("this keeper is on a RAM disk: a power cut erases everything"));
    else if (k->copy[0] != '\0')
        (void)snprintf(
            ret, SL_KEEPER_NOTE,
            _("two folders are copies of this keeper, so nothing is written to either: '%s', '%s'"),
            k->plain, k->copy);
    else if (mine(k)->within.number != 0)
        (void)snprintf(ret, SL_KEEPER_NOTE, _("this keeper's disk is at '%s'"), k->plain);
    return SL_OK;
}

const struct sl_keeper_kind sl_keeper_dir = {
    .scheme = "dir",
    .account_empties = true,
    .bytes = sizeof(struct dir_keeper),
    .open = dir_open,
    .free = dir_free,
    .expect = dir_expect,
    .put = dir_put,
    .prove = dir_prove,
    .get = dir_get,
    .get_direct = dir_get_direct,
    .list = sl_keeper_dir_list,
    .space = dir_space,
    .powers = dir_powers,
    .pace = dir_pace,
    .note = dir_note,
};
