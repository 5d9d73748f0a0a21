/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses the kernel's mount table (/proc/self/mountinfo). A line looks like this:
 *   36 35 98:0 /root /media/ana/DISK rw,noatime master:1 - ext4 /dev/sdb1 rw
 *
 * The mount point can contain a disk's label, which is untrusted; spaces appear as "\040".
 */
#include "base/mounts.h"
#include "base/message.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/sysmacros.h>

#define TABLE_BYTES_MAX (4u << 20) /* A machine with many containers has thousands of mounts. */

/* positions in a line, counted from 1 */
enum mountinfo_field { FIELD_DEVICE = 3, FIELD_ROOT = 4, FIELD_FOLDER = 5, FIELD_OPTIONS = 6 };

struct mount {
    char folder[PATH_MAX];
    struct sl_view device, root, source; /* for example "8:17", "/", "/dev/sdb1" */
    struct sl_view id;                   /* all fields before the mount point */
    struct sl_view type;
    bool remote_or_fuse, read_only;
};

/* Desktops and users mount removable disks under these folders. */
static const char *const MEDIA_FOLDERS[] = { "/media/", "/run/media/", "/mnt" };

/* "fuseblk" is not listed, because it is a local disk: NTFS, or exFAT on older systems. */
static const char *const REMOTE_OR_FUSE_TYPES[] = { "nfs",   "cifs", "smb", "autofs",
                                                    "fuse.", "ceph", "afs" };

static bool is_remote_or_fuse_type(struct sl_view type)
{
    for (size_t i = 0; i < sizeof REMOTE_OR_FUSE_TYPES / sizeof *REMOTE_OR_FUSE_TYPES; i++) {
        size_t len = strlen(REMOTE_OR_FUSE_TYPES[i]);
        if (type.len >= len && memcmp(type.at, REMOTE_OR_FUSE_TYPES[i], len) == 0)
            return true;
    }
    return false;
}

static bool is_within_folder(const char *path, const char *folder)
{
    size_t len = strlen(folder);

    return strncmp(path, folder, len) == 0 &&
           (path[len] == '/' || path[len] == '\0' || folder[len - 1] == '/');
}

static bool is_octal_byte(const uint8_t *digits)
{
    return digits[0] >= '0' && digits[0] <= '3' && digits[1] >= '0' && digits[1] <= '7' &&
           digits[2] >= '0' && digits[2] <= '7';
}

/* Returns false if the path is not absolute, is too long, or contains a NUL. */
static bool unescape_mount_point(struct sl_view field, char ret[PATH_MAX])
{
    size_t len = 0;

    for (size_t i = 0; i < field.len; i++) {
        uint8_t byte = field.at[i];
        if (byte == '\\' && field.len - i > 3 && is_octal_byte(field.at + i + 1)) {
            byte = (uint8_t)((field.at[i + 1] - '0') << 6 | (field.at[i + 2] - '0') << 3 |
                             (field.at[i + 3] - '0'));
            i += 3;
        }
        if (byte == '\0' || len + 1 == PATH_MAX)
            return false;
        ret[len++] = (char)byte;
    }
    ret[len] = '\0';
    return ret[0] == '/';
}

/* `options` is a list such as "ro,noatime". */
static bool has_read_only_option(struct sl_view options)
{
    bool ro = false;

    while (options.len > 0)
        ro |= sl_view_is(sl_view_until(&options, ','), "ro");
    return ro;
}

/* Parses the fields after the "-" of a line: the file system's type, device and options. */
static void parse_file_system_fields(struct sl_view line, struct mount *ret)
{
    ret->type = sl_view_until(&line, ' ');
    ret->remote_or_fuse = is_remote_or_fuse_type(ret->type);
    ret->source = sl_view_until(&line, ' ');
    ret->read_only |= has_read_only_option(line);
}

/* Skips malformed lines. Returns false at the end of the mount table. */
static bool parse_next_mount(struct sl_view *rest, struct mount *ret)
{
    while (rest->len > 0) {
        struct sl_view line = sl_view_until(rest, '\n'), fields[FIELD_OPTIONS + 1] = { 0 };
        for (unsigned i = 1; line.len > 0; i++) {
            struct sl_view field = sl_view_until(&line, ' ');
            if (i <= FIELD_OPTIONS)
                fields[i] = field;
            if (i <= FIELD_FOLDER || !sl_view_is(field, "-"))
                continue;
            ret->device = fields[FIELD_DEVICE];
            ret->root = fields[FIELD_ROOT];
            ret->id =
                (struct sl_view){ fields[1].at, (size_t)(fields[FIELD_FOLDER].at - fields[1].at) };
            ret->read_only = has_read_only_option(fields[FIELD_OPTIONS]);
            parse_file_system_fields(line, ret);
            if (unescape_mount_point(fields[FIELD_FOLDER], ret->folder))
                return true;
            break;
        }
    }
    return false;
}

sl_rc sl_mounts_read(const struct sl_os *os, struct sl_mounts *ret, struct sl_err *err)
{
    SL_AUTO_FD f = { os, os->open(os->self, SL_OS_CWD, SL_MOUNTS_TABLE_PATH, O_RDONLY, 0, 0) };
    uint8_t chunk[4096];
    ssize_t got = 0;

    *ret = (struct sl_mounts){ sl_buf_upto(TABLE_BYTES_MAX) };
    while (f.fd >= 0 && (got = os->read(os->self, f.fd, chunk, sizeof chunk)) > 0 &&
           ret->text.len + (size_t)got <= TABLE_BYTES_MAX)
        SL_TRY(sl_buf_put(&ret->text, (struct sl_view){ chunk, (size_t)got }, err));
    /* A system may have no table, or hide it from a confined program. */
    if (got < 0 || (f.fd < 0 && errno != ENOENT && errno != EACCES))
        return sl_fail_errno(err, _("cannot read '%s'"), SL_MOUNTS_TABLE_PATH);
    return SL_OK;
}

void sl_mounts_clear(struct sl_mounts *m)
{
    sl_buf_clear(&m->text);
}

static bool is_in_media_folder(const char *folder)
{
    bool found = false;

    for (size_t i = 0; i < sizeof MEDIA_FOLDERS / sizeof *MEDIA_FOLDERS; i++)
        found |= is_within_folder(folder, MEDIA_FOLDERS[i]);
    return found;
}

sl_rc sl_mounts_each_removable(const struct sl_mounts *m, sl_mounts_visit_fn *visit, void *ctx,
                               struct sl_err *err)
{
    struct sl_view rest = sl_buf_view(&m->text);
    struct mount mount;

    while (parse_next_mount(&rest, &mount))
        if (is_in_media_folder(mount.folder) && !mount.remote_or_fuse)
            SL_TRY(visit(ctx, mount.folder, err));
    return SL_OK;
}

sl_rc sl_mounts_each_removable_with_id(const struct sl_mounts *m, sl_mounts_visit_id_fn *visit,
                                       void *ctx, struct sl_err *err)
{
    struct sl_view rest = sl_buf_view(&m->text);
    struct mount mount;

    while (parse_next_mount(&rest, &mount))
        if (is_in_media_folder(mount.folder) && !mount.remote_or_fuse)
            SL_TRY(visit(ctx, mount.folder, mount.id, err));
    return SL_OK;
}

bool sl_mounts_has_device(const struct sl_mounts *m, const char *device)
{
    struct sl_view rest = sl_buf_view(&m->text);
    struct mount mount;

    while (parse_next_mount(&rest, &mount))
        if (sl_view_is(mount.source, device))
            return true;
    return false;
}

bool sl_mounts_has_fuse_disk(const struct sl_mounts *m)
{
    struct sl_view rest = sl_buf_view(&m->text);
    struct mount mount;

    while (parse_next_mount(&rest, &mount)) {
        const struct sl_view type = sl_view_until(&mount.type, '.');
        if ((sl_view_is(type, "fuseblk") || sl_view_is(type, "fuse")) && mount.source.len > 0 &&
            mount.source.at[0] == '/')
            return true;
    }
    return false;
}

bool sl_mounts_find_folder(const struct sl_mounts *m, const char *device, char *ret, size_t size)
{
    struct sl_view rest = sl_buf_view(&m->text);
    struct mount mount;

    while (parse_next_mount(&rest, &mount))
        if (sl_view_is(mount.source, device) && sl_view_is(mount.root, "/") &&
            strlen(mount.folder) < size) {
            memcpy(ret, mount.folder, strlen(mount.folder) + 1);
            return true;
        }
    return false;
}

void sl_mounts_summarise_device(const struct sl_mounts *m, uint64_t device,
                                struct sl_mounts_summary *ret)
{
    struct sl_view rest = sl_buf_view(&m->text);
    struct mount mount;
    char number[32];

    *ret = (struct sl_mounts_summary){ .in_media_folder = true, .root_mounted = true };
    (void)snprintf(number, sizeof number, "%u:%u", major(device), minor(device));
    while (parse_next_mount(&rest, &mount)) {
        if (!sl_view_is(mount.device, number))
            continue;
        ret->count++;
        ret->in_media_folder &= is_in_media_folder(mount.folder);
        ret->root_mounted &= sl_view_is(mount.root, "/");
        ret->read_only |= mount.read_only;
        (void)snprintf(ret->source, sizeof ret->source, "%.*s", (int)mount.source.len,
                       (const char *)mount.source.at);
    }
}

bool sl_mounts_is_folder_or_image(const struct sl_mounts *m, const char *folder)
{
    const struct sl_view loop = sl_view_of("/dev/loop");
    struct sl_view rest = sl_buf_view(&m->text);
    struct mount mount;
    bool found = false;

    while (parse_next_mount(&rest, &mount))
        if (strcmp(mount.folder, folder) == 0)
            found =
                !sl_view_is(mount.root, "/") ||
                (mount.source.len > loop.len && memcmp(mount.source.at, loop.at, loop.len) == 0);
    return found;
}

bool sl_mounts_are_in_browser(const struct sl_mounts *m)
{
    struct sl_view rest = sl_buf_view(&m->text);
    struct mount mount;

    return parse_next_mount(&rest, &mount) && sl_view_is(mount.type, "browser");
}

bool sl_mounts_is_remote_or_fuse(const struct sl_mounts *m, const char *path)
{
    struct sl_view rest = sl_buf_view(&m->text);
    struct mount mount;
    size_t longest_match = 0;
    bool remote_or_fuse = false;

    /* If two file systems are mounted on one folder, the later one hides the earlier. */
    while (parse_next_mount(&rest, &mount))
        if (is_within_folder(path, mount.folder) && strlen(mount.folder) >= longest_match) {
            longest_match = strlen(mount.folder);
            remote_or_fuse = mount.remote_or_fuse;
        }
    return remote_or_fuse;
}
