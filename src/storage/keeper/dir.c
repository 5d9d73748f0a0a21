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

#include "base/file_system.h"
#include "base/message.h"
#include "keeper/internal.h"

static struct dir_keeper *as_dir_keeper(struct sl_keeper *k)
{
    return (struct dir_keeper *)k;
}

/* After a pulled cable or a power cut, udisks may leave its mount point behind: a folder that only
 * root can enter, on the computer's own disk. Keeps errno. */
static bool is_below_abandoned_mount_point(const struct sl_os *os, const char *url)
{
    const char *media = strncmp(url, "/run/", 5) == 0 ? "/run/media/" : "/media/";
    const int saved_errno = errno;
    char point[SL_PATH_MAX + 1];
    struct stat own, st;

    const char *label =
        strncmp(url, media, strlen(media)) == 0 ? strchr(url + strlen(media), '/') : NULL;
    if (label == NULL)
        return false;
    (void)snprintf(point, sizeof point, "%.*s", (int)(label + 1 + strcspn(label + 1, "/") - url),
                   url);
    const bool abandoned = os->fstatat(os->self, SL_OS_CWD, media, &own) == 0 &&
                           os->fstatat(os->self, SL_OS_CWD, point, &st) == 0 &&
                           st.st_dev == own.st_dev && st.st_uid == 0 &&
                           st.st_mode == (S_IFDIR | 0700);
    errno = saved_errno;
    return abandoned;
}

static sl_rc open_root(const struct sl_os *os, const char *url, const char *display_name, int *ret,
                       struct sl_err *err)
{
    int fd = os->open(os->self, SL_OS_CWD, url, DIR_FLAGS, 0, 0);

    if (fd < 0 && (errno == ENOENT || (errno == EACCES && is_below_abandoned_mount_point(os, url))))
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("disk-gone"),
                          _("the keeper's folder '%s' does not exist: is the disk plugged in?"),
                          display_name);
    if (fd < 0 && errno == ENOTDIR)
        return sl_fail(err, SL_E_USAGE, _("keeper '%s' is not a folder"), display_name);
    if (fd < 0)
        return sl_fail_errno(err, _("cannot open the keeper's folder '%s'"), display_name);
    *ret = fd;
    return SL_OK;
}

static sl_rc create_durable_folder(const struct sl_os *os, int root, const char *folder,
                                   const char *display_name, struct sl_err *err)
{
    if (os->mkdirat(os->self, root, folder, 0700) != 0 && errno != EEXIST)
        return sl_keeper_prefix_error(display_name,
                                      sl_fail_errno(err, _("cannot create a folder there")), err);
    if (os->fsync(os->self, root) != 0)
        return sl_fail_errno(err, _("cannot flush keeper '%s' to disk"), display_name);
    return SL_OK;
}

#define PATH_TEXT (SL_KEEPER_DISPLAY_TEXT + SL_ID_TEXT)

static const char *join_display_path(const char *display_name, const char *folder,
                                     char ret[PATH_TEXT])
{
    (void)snprintf(ret, PATH_TEXT, "%s/%s", display_name, folder);
    return ret;
}

/* Opens the production's folder beneath the keeper's root, without following links. */
static sl_rc open_folder(const struct sl_os *os, int root, const char *folder,
                         const char *display_name, int *ret, struct sl_err *err)
{
    int fd = os->open(os->self, root, folder, DIR_FLAGS | O_NOFOLLOW, 0, DIR_RESOLVE_FLAGS);
    char path[PATH_TEXT];

    if (fd < 0 && errno == ENOENT)
        return sl_fail(err, SL_E_MISSING,
                       _("keeper '%s' has no folder %s: is the right disk plugged in?"),
                       display_name, folder);
    if (fd < 0 && (errno == ELOOP || errno == ENOTDIR))
        return sl_keeper_prefix_error(
            display_name,
            sl_fail(err, SL_E_REFUSED, _("%s is a link or a file, not a folder"), folder), err);
    if (fd < 0 && errno == EACCES)
        return sl_filestore_fail_access_denied(err, join_display_path(display_name, folder, path));
    if (fd < 0)
        return sl_keeper_prefix_error(
            display_name, sl_fail_errno(err, _("folder %s cannot be opened"), folder), err);
    *ret = fd;
    return SL_OK;
}

static void dir_free(struct sl_keeper *k)
{
    for (unsigned i = 0; i < as_dir_keeper(k)->copy_count; i++)
        sl_filestore_free(as_dir_keeper(k)->copies[i].store);
    sl_keeper_dir_forget_misplaced(as_dir_keeper(k), SL_OBJECT_SHARD);
    sl_keeper_dir_forget_misplaced(as_dir_keeper(k), SL_OBJECT_ENTRY);
    free(k);
}

/* Opens the folder at the path that the user gave, without searching other disks. */
static sl_rc open_at_configured_path(const struct sl_keeper_config *config,
                                     const char *display_name, int *ret, struct sl_err *err)
{
    SL_AUTO_FD root = { config->os, -1 };
    char name[SL_ID_TEXT];

    sl_id_text(config->folder, name);
    SL_TRY(open_root(config->os, config->url, display_name, &root.fd, err));
    SL_AUTO_FD folder = { config->os, -1 };
    sl_rc rc = config->create ? create_durable_folder(config->os, root.fd, name, display_name, err)
                              : SL_OK;
    if (rc == SL_OK)
        rc = open_folder(config->os, root.fd, name, display_name, &folder.fd, err);
    if (rc == SL_OK)
        rc = sl_keeper_dir_check_not_received(config->os, root.fd, folder.fd, name, display_name,
                                              err);
    SL_TRY(sl_keeper_dir_explain_open_error(config->os, config->url, root.fd, rc, err));
    *ret = folder.fd;
    folder.fd = -1;
    return SL_OK;
}

struct copy_search {
    struct dir_keeper *keeper;
    int *folder; /* descriptor of the first copy found; -1: none */
};

static sl_rc add_found_folder_copy(void *ctx, struct dir_found_copy *copy, struct sl_err *)
{
    struct copy_search *search = ctx;
    struct sl_keeper *k = &search->keeper->keeper;

    if (*search->folder < 0) {
        *search->folder = copy->folder;
        search->keeper->found_in = copy->found_in;
        memcpy(k->display_name, copy->display_name, sizeof k->display_name);
        copy->folder = -1;
        return SL_OK;
    }
    if (k->duplicate_path[0] == '\0')
        memcpy(k->duplicate_path, copy->display_name, sizeof k->duplicate_path);
    /* The location of a second copy also decides which keepers can be lost together. See
     * add_disks_of_copies(). */
    if (search->keeper->found_in.inode == 0)
        search->keeper->found_in = copy->found_in;
    sl_keeper_dir_add_folder_to_search(search->keeper, &copy->folder,
                                       search->keeper->copies[0].name, false);
    return SL_OK;
}

static sl_rc dir_open(struct sl_keeper *keeper, const struct sl_keeper_config *config,
                      struct sl_err *err)
{
    struct dir_keeper *k = as_dir_keeper(keeper);
    SL_AUTO_FD folder = { config->os, -1 };
    struct copy_search search = { k, &folder.fd };
    struct sl_os_space space = { 0 };
    char name[SL_ID_TEXT], path[PATH_TEXT];

    sl_id_text(config->folder, name);
    memcpy(k->copies[0].name, name, sizeof name);
    k->copy_count = 1;
    k->os = config->os;
    if (!config->create)
        SL_TRY(sl_keeper_dir_find_copies(config, add_found_folder_copy, &search, err));
    if (folder.fd < 0)
        SL_TRY(open_at_configured_path(config, keeper->display_name, &folder.fd, err));
    if (config->os->space(config->os->self, folder.fd, &space) != 0)
        return sl_keeper_prefix_error(keeper->display_name,
                                      sl_fail_errno(err, _("cannot query its file system")), err);
    k->in_memory = space.in_memory;
    k->has_lower_cache = space.has_lower_cache || config->os->cannot_bypass_cache;
    k->zfs = space.zfs;
    sl_keeper_dir_note_device(k, &space);
    k->in_browser = space.in_browser;
    SL_TRY(sl_filestore_new(config->os, folder.fd, &k->store, err));
    folder.fd = -1; /* The file store now owns the descriptor. */
    k->copies[0].store = k->store;
    sl_filestore_set_display_path(k->store, join_display_path(keeper->display_name, name, path));
    return SL_OK;
}

/* On entry, *direct requests O_DIRECT. On return, it says whether reads bypass the page cache. */
static sl_rc open_complete_object(struct dir_keeper *k, const struct dir_file *file,
                                  enum sl_object_kind kind, bool *direct, int *ret,
                                  struct sl_err *err)
{
    SL_AUTO_FD f = { k->os, -1 };
    uint64_t bytes = 0;

    /* tmpfs and some FUSE file systems refuse O_DIRECT. Any other error occurs again in the second
     * attempt, which reports it. */
    const bool opened = *direct && sl_filestore_open_file(file->store, file->path, O_DIRECT, &bytes,
                                                          &f.fd, NULL) == SL_OK;
    if (!opened)
        SL_TRY(sl_filestore_open_file(file->store, file->path, 0, &bytes, &f.fd, err));
    if (bytes != sl_object_bytes(kind))
        return sl_fail(err, SL_E_BROKEN,
                       _("the stored file %s has %llu bytes at the keeper instead of %zu"),
                       file->standard_path, (unsigned long long)bytes, sl_object_bytes(kind));
    *direct = opened;
    *ret = f.fd;
    f.fd = -1;
    return SL_OK;
}

static sl_rc open_at_standard_path(struct dir_keeper *k, const struct sl_object *name, bool *direct,
                                   int *ret, struct sl_err *err)
{
    struct dir_file file = { .store = k->store };

    sl_object_name_text(name, file.standard_path);
    file.path = file.standard_path;
    return open_complete_object(k, &file, name->kind, direct, ret, err);
}

/* Opens the object at its standard path, or else a misplaced copy of it (other_copies.h). An error
 * always describes the standard path. */
static sl_rc open_any_copy(struct dir_keeper *k, const struct sl_object *name, bool *direct,
                           int *ret, struct sl_err *err)
{
    const unsigned rejected = sl_keeper_dir_count_rejected_copies(k, name);
    struct dir_file other;
    struct sl_err cause = { 0 };

    if (rejected > 0 && sl_keeper_dir_find_nth_other_object_copy(k, name, rejected - 1, &other) &&
        open_complete_object(k, &other, name->kind, direct, ret, NULL) == SL_OK)
        return SL_OK;
    const sl_rc rc = open_at_standard_path(k, name, direct, ret, &cause);
    if (rc == SL_OK || (sl_keeper_dir_find_nth_other_object_copy(k, name, 0, &other) &&
                        open_complete_object(k, &other, name->kind, direct, ret, NULL) == SL_OK))
        return SL_OK;
    if (err != NULL)
        *err = cause;
    return rc;
}

static sl_rc read_range(const struct sl_os *os, int fd, const struct sl_object *name, uint64_t from,
                        size_t count, uint8_t *to, struct sl_err *err)
{
    char text[SL_OBJECT_TEXT];

    sl_object_name_text(name, text);
    ssize_t got = sl_os_pread_all(os, fd, to, count, (off_t)from);
    if (got < 0)
        return sl_fail_errno(err, _("the stored file %s cannot be read at the keeper"), text);
    if ((size_t)got != count)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("copy-differs"),
                          _("the stored file %s became shorter while it was read from the keeper"),
                          text);
    return SL_OK;
}

static sl_rc dir_get(struct sl_keeper *k, const struct sl_object *name, uint64_t from, size_t count,
                     uint8_t *to, struct sl_err *err)
{
    SL_AUTO_FD f = { as_dir_keeper(k)->os, -1 };
    bool direct = false;

    SL_TRY(open_any_copy(as_dir_keeper(k), name, &direct, &f.fd, err));
    return read_range(f.os, f.fd, name, from, count, to, err);
}

/* Reads the whole file at the object's standard path. *direct says whether O_DIRECT worked. */
static sl_rc dir_get_with_direct_io(struct sl_keeper *keeper, const struct sl_object *name,
                                    uint8_t *to, bool *direct, struct sl_err *err)
{
    struct dir_keeper *k = as_dir_keeper(keeper);
    SL_AUTO_FD f = { k->os, -1 };
    const size_t bytes = sl_object_bytes(name->kind);

    *direct = !k->in_memory && !k->has_lower_cache;
    SL_TRY(open_at_standard_path(k, name, direct, &f.fd, err));
    if (!*direct)
        return read_range(f.os, f.fd, name, 0, bytes, to, err);
    const ssize_t got = sl_os_pread_all(f.os, f.fd, to, bytes, 0);
    if (got == (ssize_t)bytes)
        return SL_OK;
    /* EINVAL means that the file system accepted O_DIRECT in open(), but refuses it for reading. */
    if (got < 0 && errno != EINVAL)
        return sl_fail_errno(err, _("a stored file cannot be read from the keeper's disk"));
    SL_AUTO_FD cached = { k->os, -1 };
    *direct = false;
    SL_TRY(open_at_standard_path(k, name, direct, &cached.fd, err));
    return read_range(cached.os, cached.fd, name, 0, bytes, to, err);
}

/* Reads the whole object and compares it with `pieces`. *direct_refused is set if the file system
 * accepted O_DIRECT in open() but refuses it now. Pass NULL for a file without O_DIRECT. */
static sl_rc compare_stored_object(struct dir_keeper *k, int fd, const struct sl_object *name,
                                   const struct sl_view *pieces, size_t count,
                                   struct sl_aligned_memory scratch, bool *direct_refused,
                                   struct sl_err *err)
{
    int same = sl_pieces_match_file(k->os, fd, pieces, count, scratch);
    char text[SL_OBJECT_TEXT];

    if (same < 0 && errno == EINVAL && direct_refused != NULL) {
        *direct_refused = true;
        return SL_OK;
    }
    sl_object_name_text(name, text);
    if (same < 0)
        return sl_fail_errno(err, _("the stored file %s cannot be read at the keeper"), text);
    return same == 1 ? SL_OK
                     : sl_fail(err, SL_E_BROKEN,
                               _("the keeper's file %s differs from the data that was sent"), text);
}

/* Verifies without O_DIRECT: drops the cached pages, confirms that they are gone, and reads. Only
 * clean pages can be dropped, and another run may have written the object, so fsync() comes
 * first. */
static sl_rc verify_after_cache_drop(struct dir_keeper *k, const struct sl_object *name,
                                     const struct sl_view *pieces, size_t count,
                                     struct sl_aligned_memory scratch, enum sl_proof *ret,
                                     struct sl_err *err)
{
    SL_AUTO_FD f = { k->os, -1 };
    bool direct = false;
    size_t bytes = sl_object_bytes(name->kind);

    SL_TRY(open_at_standard_path(k, name, &direct, &f.fd, err));
    if (k->os->fsync(k->os->self, f.fd) != 0)
        return sl_fail_errno(err, _("cannot flush a stored file to the keeper's disk"));
    /* ZFS cannot drop its cache, so a read from ZFS counts only if the user declared that it caches
     * no files. */
    bool cache_dropped = !k->in_memory && (sl_os_drop_file_cache(k->os, f.fd, bytes) ||
                                           (k->zfs && k->keeper.declared_uncached));
    SL_TRY(compare_stored_object(k, f.fd, name, pieces, count, scratch, NULL, err));
    *ret = cache_dropped && !k->os->cannot_bypass_cache ? SL_PROOF_DISK : SL_PROOF_MEMORY;
    return SL_OK;
}

static sl_rc dir_verify_bypassing_cache(struct sl_keeper *keeper, const struct sl_object *name,
                                        const struct sl_view *pieces, size_t count,
                                        struct sl_aligned_memory scratch, enum sl_proof *ret,
                                        struct sl_err *err)
{
    struct dir_keeper *k = as_dir_keeper(keeper);
    SL_AUTO_FD f = { k->os, -1 };
    bool direct = !k->in_memory && !k->has_lower_cache, direct_refused = false;

    SL_TRY(open_at_standard_path(k, name, &direct, &f.fd, err));
    if (direct) {
        SL_TRY(compare_stored_object(k, f.fd, name, pieces, count, scratch, &direct_refused, err));
        if (!direct_refused) {
            *ret = SL_PROOF_DISK;
            return SL_OK;
        }
    }
    return verify_after_cache_drop(k, name, pieces, count, scratch, ret, err);
}

static sl_rc dir_get_free_space(struct sl_keeper *k, uint64_t *free_bytes, struct sl_err *err)
{
    const struct sl_os *os = as_dir_keeper(k)->os;
    struct sl_os_space space = { 0 };

    if (os->space(os->self, sl_filestore_dir_fd(as_dir_keeper(k)->store), &space) != 0)
        return sl_fail_errno(err, _("cannot find out how much space is free"));
    *free_bytes = space.free_bytes;
    return SL_OK;
}

int sl_keeper_folder_fd(struct sl_keeper *k)
{
    return k->kind == &sl_keeper_dir ? sl_filestore_dir_fd(as_dir_keeper(k)->store) : -1;
}

void sl_keeper_set_write_meter(struct sl_keeper *k, struct sl_meter *meter)
{
    if (k->kind == &sl_keeper_dir)
        sl_filestore_set_write_meter(as_dir_keeper(k)->store, meter);
}

/* Records the folder and all its ancestors. It crosses mount points, because a disk may be mounted
 * inside the card's folder. */
static void record_ancestor_folders(const struct sl_os *os, int from,
                                    struct sl_keeper_location *ret)
{
    SL_AUTO_FD dir = { os, os->open(os->self, from, ".", O_PATH | O_DIRECTORY, 0, 0) };
    struct stat st;

    ret->ancestors_incomplete = true;
    while (dir.fd >= 0 && os->fstat(os->self, dir.fd, &st) == 0) {
        struct sl_folder_id id = { st.st_dev, st.st_ino };
        unsigned n = ret->ancestor_count;
        /* The root is its own parent, so the list is complete. */
        if (n > 0 && ret->ancestors[n - 1].device == id.device &&
            ret->ancestors[n - 1].inode == id.inode)
            ret->ancestors_incomplete = false;
        if (!ret->ancestors_incomplete || n == SL_KEEPER_ANCESTORS_MAX)
            return;
        ret->ancestors[ret->ancestor_count++] = id;
        int parent = os->open(os->self, dir.fd, "..", O_PATH | O_DIRECTORY, 0, 0);
        sl_fd_clear(&dir);
        dir.fd = parent;
    }
}

/* The keeper's listing includes files that are only in another copy of its folder. So the keeper
 * can be lost together with any keeper that shares a disk with one of its copies. */
static void add_disks_of_copies(const struct dir_keeper *k, char disks[SL_OS_DISK_TEXT])
{
    for (unsigned i = 1; i < k->copy_count && disks[0] != '\0'; i++) {
        char disk[SL_OS_DISK_TEXT];
        const size_t len = strlen(disks);
        if (k->os->disk_names(k->os->self, sl_filestore_dir_fd(k->copies[i].store), disk) != 0 ||
            disk[0] == '\0' || len + 1 + strlen(disk) >= SL_OS_DISK_TEXT) {
            disks[0] = '\0';
        } else if (strcmp(disks, disk) != 0) {
            disks[len] = '+';
            memcpy(disks + len + 1, disk, strlen(disk) + 1);
        }
    }
}

void sl_keeper_dir_get_location(struct sl_keeper *k, struct sl_keeper_location *ret)
{
    const struct sl_os *os = as_dir_keeper(k)->os;
    int folder = sl_filestore_dir_fd(as_dir_keeper(k)->store);

    ret->is_remote = k->is_remote;
    if (os->disk_names(os->self, folder, ret->disk) != 0)
        ret->disk[0] = '\0';
    add_disks_of_copies(as_dir_keeper(k), ret->disk);
    record_ancestor_folders(os, folder, ret);
    ret->needs_unplugging =
        as_dir_keeper(k)->has_lower_cache && sl_file_system_needs_unplugging(os, folder);
    ret->found_in = as_dir_keeper(k)->found_in;
    ret->declared_uncached = as_dir_keeper(k)->zfs && k->declared_uncached;
    ret->zfs = as_dir_keeper(k)->zfs && !k->declared_uncached;
}

/* A local user can normally do everything with the disk. Writing is still tested, because the disk
 * may be mounted read-only, or the folder may belong to another user. */
static sl_rc dir_test_permissions(struct sl_keeper *k, struct sl_keeper_permissions *ret,
                                  struct sl_err *err)
{
    static const uint8_t first[] = "one", second[] = "two";
    struct sl_view one = { first, sizeof first }, two = { second, sizeof second };
    char path[SL_KEEPER_TEMP_TEXT];

    sl_keeper_random_temp_name(path);
    ret->read = ret->list = ret->verify = SL_PERMISSION_YES;
    ret->write = ret->overwrite = ret->remove = SL_PERMISSION_NO;
    if (sl_filestore_put_if_absent(as_dir_keeper(k)->store, path, &one, 1, err) != SL_OK)
        return SL_OK;
    ret->write = SL_PERMISSION_YES;
    if (sl_filestore_replace(as_dir_keeper(k)->store, path, &two, 1, err) == SL_OK)
        ret->overwrite = SL_PERMISSION_YES;
    if (sl_filestore_remove(as_dir_keeper(k)->store, path, err) == SL_OK)
        ret->remove = SL_PERMISSION_YES;
    return SL_OK;
}

sl_rc sl_keeper_dir_test_round_trip(struct sl_keeper *k, struct sl_err *err)
{
    char path[SL_KEEPER_TEMP_TEXT], read_buffer[SL_KEEPER_TEMP_TEXT];

    assert(k->kind == &sl_keeper_dir);
    sl_keeper_random_temp_name(path);
    const struct sl_view bytes = sl_view_of(path); /* The test file contains its own random name. */
    SL_TRY(sl_filestore_put_if_absent(as_dir_keeper(k)->store, path, &bytes, 1, err));
    const sl_rc rc = sl_filestore_read_into(as_dir_keeper(k)->store, path, (uint8_t *)read_buffer,
                                            bytes.len, err);
    /* A failure is harmless, because old temporary files are removed later. */
    (void)sl_filestore_remove_without_sync(as_dir_keeper(k)->store, path, NULL);
    if (rc == SL_OK && memcmp(read_buffer, path, bytes.len) != 0)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("copy-differs"),
                          _("cannot read back the data that was just written"));
    return rc;
}

static sl_rc read_after_cache_drop(struct dir_keeper *k, const char *path, uint8_t *read_buffer,
                                   struct sl_err *err)
{
    SL_AUTO_FD f = { k->os, -1 };
    uint64_t bytes = 0;

    SL_TRY(sl_filestore_open_file(k->store, path, O_RDONLY, &bytes, &f.fd, err));
    (void)k->os->drop_cache(k->os->self, f.fd, 0, SL_SHARD_BYTES);
    if (sl_os_pread_all(k->os, f.fd, read_buffer, SL_SHARD_BYTES, 0) == (ssize_t)SL_SHARD_BYTES)
        return SL_OK;
    struct sl_err cause;
    const sl_rc rc = sl_fail_errno(&cause, _("cannot read back the data that was just written"));
    return sl_fail_as(err, rc, SL_TAG("copy-differs", .cause = &cause), "%s", cause.text);
}

static sl_rc dir_measure_speed(struct sl_keeper *keeper, struct sl_view bytes, uint8_t *read_buffer,
                               struct sl_keeper_speed *ret, struct sl_err *err)
{
    struct dir_keeper *k = as_dir_keeper(keeper);
    char path[SL_KEEPER_TEMP_TEXT];

    sl_keeper_random_temp_name(path);
    uint64_t start_ns = k->os->monotonic_ns(k->os->self);
    SL_TRY(sl_keeper_dir_explain_write_error(
        k, sl_filestore_put_if_absent(k->store, path, &bytes, 1, err), err));
    uint64_t written_ns = k->os->monotonic_ns(k->os->self);
    sl_rc rc = read_after_cache_drop(k, path, read_buffer, err);
    ret->write_ns = written_ns - start_ns;
    ret->read_ns = k->os->monotonic_ns(k->os->self) - written_ns;
    /* If the test file remains, a later cleanup of temporary files removes it. */
    ret->probe_remains = sl_filestore_remove_without_sync(k->store, path, NULL) != SL_OK;
    return rc;
}

static sl_rc dir_get_status_note(struct sl_keeper *k, struct sl_keeper_note *ret, struct sl_err *)
{
    if (as_dir_keeper(k)->in_memory)
        SL_SET_MESSAGE(ret->text, SL_TAG("folder-in-memory"),
                       _("this keeper is on a RAM disk: a power cut erases everything"));
    else if (k->duplicate_path[0] != '\0')
        SL_SET_MESSAGE(
            ret->text, SL_TAG("keeper-duplicated"),
            _("two folders are copies of this keeper, so nothing is written to either: '%s', '%s'"),
            k->display_name, k->duplicate_path);
    else if (as_dir_keeper(k)->found_in.inode != 0)
        SL_SET_MESSAGE(ret->text, NULL, _("this keeper's disk is at '%s'"), k->display_name);
    return SL_OK;
}

const struct sl_keeper_kind sl_keeper_dir = {
    .scheme = "dir",
    .account_can_erase = true,
    .handle_size = sizeof(struct dir_keeper),
    .open = dir_open,
    .free = dir_free,
    .prepare_puts = sl_keeper_dir_create_folders,
    .put = sl_keeper_dir_put,
    .verify = dir_verify_bypassing_cache,
    .get = dir_get,
    .get_direct = dir_get_with_direct_io,
    .list = sl_keeper_dir_list,
    .get_free_space = dir_get_free_space,
    .test_permissions = dir_test_permissions,
    .measure_speed = dir_measure_speed,
    .get_status_note = dir_get_status_note,
};
