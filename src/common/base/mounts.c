/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses the kernel's mount table (/proc/self/mountinfo). A line looks like this:
 *   36 35 98:0 /root /media/ana/DISK rw,noatime master:1 - ext4 /dev/sdb1 rw
 *
 * The mount point can contain a disk's label, which is untrusted; spaces appear as "\040".
 */
#include "base/mounts.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/sysmacros.h>

#define LIST_MAX (4u << 20) /* a machine full of containers has thousands */

enum word { DEVICE = 3, TOP = 4, FOLDER = 5, OPTIONS = 6 }; /* which of a line it is */

struct mount {
    char folder[PATH_MAX];
    struct sl_view device, top, source; /* "8:17", "/", "/dev/sdb1" */
    struct sl_view id;                  /* the line up to its folder */
    bool served, read_only;
};

/* What people's desktops and hands mount disks beneath. */
static const char *const TOPS[] = { "/media/", "/run/media/", "/mnt" };

/* "fuseblk" is a disk: NTFS, or exFAT on older systems. */
static const char *const SERVERS[] = { "nfs", "cifs", "smb", "autofs", "fuse.", "ceph", "afs" };

static bool is_server(struct sl_view type)
{
    for (size_t i = 0; i < sizeof SERVERS / sizeof *SERVERS; i++) {
        size_t len = strlen(SERVERS[i]);
        if (type.len >= len && memcmp(type.at, SERVERS[i], len) == 0)
            return true;
    }
    return false;
}

static bool is_beneath(const char *path, const char *folder)
{
    size_t len = strlen(folder);

    return strncmp(path, folder, len) == 0 &&
           (path[len] == '/' || path[len] == '\0' || folder[len - 1] == '/');
}

static bool is_octal(const uint8_t *at)
{
    return at[0] >= '0' && at[0] <= '3' && at[1] >= '0' && at[1] <= '7' && at[2] >= '0' &&
           at[2] <= '7';
}

/* False where it is no path that could be opened. */
static bool read_folder(struct sl_view word, char ret[PATH_MAX])
{
    size_t len = 0;

    for (size_t i = 0; i < word.len; i++) {
        uint8_t byte = word.at[i];
        if (byte == '\\' && word.len - i > 3 && is_octal(word.at + i + 1)) {
            byte = (uint8_t)((word.at[i + 1] - '0') << 6 | (word.at[i + 2] - '0') << 3 |
                             (word.at[i + 3] - '0'));
            i += 3;
        }
        if (byte == '\0' || len + 1 == PATH_MAX)
            return false;
        ret[len++] = (char)byte;
    }
    ret[len] = '\0';
    return ret[0] == '/';
}

/* "ro,noatime" */
static bool has_ro(struct sl_view options)
{
    bool ro = false;

    while (options.len > 0)
        ro |= sl_view_is(sl_view_until(&options, ','), "ro");
    return ro;
}

/* What stands behind the "-" of a line: type, device, options of the file system itself. */
static void read_tail(struct sl_view line, struct mount *ret)
{
    ret->served = is_server(sl_view_until(&line, ' '));
    ret->source = sl_view_until(&line, ' ');
    ret->read_only |= has_ro(line);
}

/* The next line that has the form above. False: there is none. */
static bool next_mount(struct sl_view *rest, struct mount *ret)
{
    while (rest->len > 0) {
        struct sl_view line = sl_view_until(rest, '\n'), words[OPTIONS + 1] = { 0 };
        for (unsigned i = 1; line.len > 0; i++) {
            struct sl_view word = sl_view_until(&line, ' ');
            if (i <= OPTIONS)
                words[i] = word;
            if (i <= FOLDER || !sl_view_is(word, "-"))
                continue;
            ret->device = words[DEVICE];
            ret->top = words[TOP];
            ret->id = (struct sl_view){ words[1].at, (size_t)(words[FOLDER].at - words[1].at) };
            ret->read_only = has_ro(words[OPTIONS]);
            read_tail(line, ret);
            if (read_folder(words[FOLDER], ret->folder))
                return true;
            break;
        }
    }
    return false;
}

sl_rc sl_mounts_read(const struct sl_os *os, struct sl_mounts *ret, struct sl_err *err)
{
    SL_AUTO_FD f = { os, os->open(os->self, SL_OS_CWD, SL_MOUNTS_LIST, O_RDONLY, 0, 0) };
    uint8_t some[4096];
    ssize_t got = 0;

    *ret = (struct sl_mounts){ sl_buf_upto(LIST_MAX) };
    while (f.fd >= 0 && (got = os->read(os->self, f.fd, some, sizeof some)) > 0 &&
           ret->text.len + (size_t)got <= LIST_MAX)
        SL_TRY(sl_buf_put(&ret->text, (struct sl_view){ some, (size_t)got }, err));
    return SL_OK;
}

void sl_mounts_clear(struct sl_mounts *m)
{
    sl_buf_clear(&m->text);
}

static bool is_plugged(const char *folder)
{
    bool plugged = false;

    for (size_t i = 0; i < sizeof TOPS / sizeof *TOPS; i++)
        plugged |= is_beneath(folder, TOPS[i]);
    return plugged;
}

sl_rc sl_mounts_plugged(const struct sl_mounts *m, sl_mounts_each *each, void *who,
                        struct sl_err *err)
{
    struct sl_view rest = sl_buf_view(&m->text);
    struct mount at;

    while (next_mount(&rest, &at))
        if (is_plugged(at.folder) && !at.served)
            SL_TRY(each(who, at.folder, err));
    return SL_OK;
}

sl_rc sl_mounts_plugged_ids(const struct sl_mounts *m, sl_mounts_each_id *each, void *who,
                            struct sl_err *err)
{
    struct sl_view rest = sl_buf_view(&m->text);
    struct mount at;

    while (next_mount(&rest, &at))
        if (is_plugged(at.folder) && !at.served)
            SL_TRY(each(who, at.folder, at.id, err));
    return SL_OK;
}

bool sl_mounts_has_source(const struct sl_mounts *m, const char *device)
{
    struct sl_view rest = sl_buf_view(&m->text);
    struct mount at;

    while (next_mount(&rest, &at))
        if (sl_view_is(at.source, device))
            return true;
    return false;
}

void sl_mounts_where(const struct sl_mounts *m, uint64_t device, struct sl_mounts_where *ret)
{
    struct sl_view rest = sl_buf_view(&m->text);
    struct mount at;
    char number[32];

    *ret = (struct sl_mounts_where){ .plugged = true, .whole = true };
    (void)snprintf(number, sizeof number, "%u:%u", major(device), minor(device));
    while (next_mount(&rest, &at)) {
        if (!sl_view_is(at.device, number))
            continue;
        ret->count++;
        ret->plugged &= is_plugged(at.folder);
        ret->whole &= sl_view_is(at.top, "/");
        ret->read_only |= at.read_only;
        (void)snprintf(ret->source, sizeof ret->source, "%.*s", (int)at.source.len,
                       (const char *)at.source.at);
    }
}

bool sl_mounts_is_served(const struct sl_mounts *m, const char *path)
{
    struct sl_view rest = sl_buf_view(&m->text);
    struct mount at;
    size_t nearest = 0;
    bool served = false;

    while (next_mount(&rest, &at)) /* of two on one folder the later one is seen */
        if (is_beneath(path, at.folder) && strlen(at.folder) >= nearest) {
            nearest = strlen(at.folder);
            served = at.served;
        }
    return served;
}
