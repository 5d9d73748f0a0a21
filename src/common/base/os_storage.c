/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Walks down the storage stack from a file to the disks that hold it. The same walk identifies the
 * disks and, on request, flushes every cache on the way.
 */
#include "base/os_storage.h"

#include <arpa/inet.h>
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <ifaddrs.h>
#include <limits.h>
#include <linux/fs.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/statfs.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#define TMPFS_KIND 0x01021994 /* linux/magic.h: TMPFS_MAGIC, RAMFS_MAGIC */
#define RAMFS_KIND 0x858458f6
#define FUSE_KIND  0x65735546

#define TMPFS_NAME_BYTES 20 /* what each name adds to the size of a folder in a tmpfs */

#define LEVELS_MAX 8u /* container file on partition on LVM on RAID ... */

struct way { /* one walk down */
    const char *sys;
    struct sl_beneath *ret;
    bool unknown; /* a part of it: then the whole has no name */
    bool forgets; /* empty the caches on the way */
    int stuck;    /* errno of the first that could not be emptied */
    unsigned level;
    bool contained;                     /* below a container file: another disk than the card's */
    struct sl_beneath_plugged *plugged; /* NULL: nobody asks */
};

struct mounted { /* what mountinfo says of the file system that a file lies on */
    char type[64], source[PATH_MAX], options[PATH_MAX];
    bool whole; /* from its top, and not a folder of it */
};

static void below_file(struct way *w, int fd);
static void below_device(struct way *w, const char *folder);

/* ---- names ---- */

/* Add a disk to the set "sda+sdb". */
static void add(struct way *w, const char *name)
{
    char *all = w->ret->disks;
    size_t len = strlen(all), more = strlen(name);

    for (const char *at = all; *at != '\0'; at += strcspn(at, "+"), at += *at == '+' ? 1 : 0)
        if (strcspn(at, "+") == more && memcmp(at, name, more) == 0)
            return;
    if (len + more + 2 > SL_OS_DISK_TEXT)
        w->unknown = true;
    else
        (void)snprintf(all + len, SL_OS_DISK_TEXT - len, "%s%s", len > 0 ? "+" : "", name);
}

static void stuck(struct way *w, int why)
{
    if (w->forgets && w->stuck == 0)
        w->stuck = why;
}

/* ---- /sys ---- */

static int read_line(const char *folder, const char *file, char *to, size_t room)
{
    char path[PATH_MAX + 64];

    (void)snprintf(path, sizeof path, "%s/%s", folder, file);
    FILE *f = fopen(path, "re");
    if (f == NULL)
        return -1;
    char *line = fgets(to, (int)room, f);
    (void)fclose(f);
    if (line == NULL)
        return -1;
    to[strcspn(to, "\n")] = '\0';
    return 0;
}

/* The folder of a block device, e.g. ".../block/sda/sda1". */
static int folder_of(const struct way *w, unsigned major_number, unsigned minor_number,
                     char ret[PATH_MAX])
{
    char link[PATH_MAX];

    (void)snprintf(link, sizeof link, "%s/dev/block/%u:%u", w->sys, major_number, minor_number);
    return realpath(link, ret) != NULL ? 0 : -1;
}

/* Go on below each device that `folder` links to. How many there were. */
static unsigned below_links(struct way *w, const char *folder)
{
    char text[64], below[PATH_MAX * 2], device[PATH_MAX];
    struct dirent *d = NULL;
    unsigned count = 0;
    DIR *dir = opendir(folder);

    while (dir != NULL && (d = readdir(dir)) != NULL) {
        unsigned ma = 0, mi = 0;
        if (d->d_name[0] == '.')
            continue;
        count++;
        (void)snprintf(below, sizeof below, "%s/%s", folder, d->d_name);
        if (read_line(below, "dev", text, sizeof text) == 0 &&
            sscanf(text, "%u:%u", &ma, &mi) == 2 && /* NOLINT(cert-err34-c): the kernel's own */
            folder_of(w, ma, mi, device) == 0)
            below_device(w, device);
        else
            w->unknown = true;
    }
    if (dir != NULL)
        (void)closedir(dir);
    return count;
}

/* A loop device reads its file through the kernel's cache, unless it was told not to. */
static void below_container(struct way *w, const char *folder, const char *file)
{
    char direct[8] = "";
    bool cached = read_line(folder, "loop/dio", direct, sizeof direct) != 0 || direct[0] != '1';
    int fd = open(file, (cached && w->forgets ? O_RDONLY | O_NONBLOCK : O_PATH) | O_CLOEXEC);

    w->ret->cached = w->ret->cached || cached;
    if (fd < 0) { /* deleted, another's, or in another mount namespace */
        w->unknown = true;
        stuck(w, errno);
        return;
    }
    if (cached && w->forgets) { /* only clean pages go */
        int why = fsync(fd) == 0 ? posix_fadvise(fd, 0, 0, POSIX_FADV_DONTNEED) : errno;
        if (why != 0)
            stuck(w, why);
    }
    below_file(w, fd);
    (void)close(fd);
}

/* Buses that people plug disks, readers and cards into, as their folders in /sys begin. What sits
 * there says removable=0 as often as not: it means that the disk does not give its medium out. */
static const char *const PLUGS[] = { "usb", "mmc", "memstick", "thunderbolt", "pcmcia", "fw" };

static bool is_plug(const char *name)
{
    for (size_t i = 0; i < sizeof PLUGS / sizeof *PLUGS; i++)
        if (strncmp(name, PLUGS[i], strlen(PLUGS[i])) == 0)
            return true;
    return false;
}

/* By the disk itself or anything that it hangs on: a port for things outside says "removable". */
static bool can_be_unplugged(const struct way *w, const char *disk)
{
    char folder[PATH_MAX], says[16];

    (void)snprintf(folder, sizeof folder, "%s", disk);
    for (char *name = strrchr(folder, '/'); name != NULL && name != folder;
         name = strrchr(folder, '/')) {
        if (strcmp(name, "/devices") == 0 || strcmp(folder, w->sys) == 0)
            return false;
        if (is_plug(name + 1) || (read_line(folder, "removable", says, sizeof says) == 0 &&
                                  (strcmp(says, "1") == 0 || strcmp(says, "removable") == 0)))
            return true;
        *name = '\0';
    }
    return false;
}

/* The first such disk: a volume over two of them is no card. */
static void note_plugged(const struct way *w, const char *disk, const char *volume)
{
    struct sl_beneath_plugged *p = w->plugged;

    if (p == NULL || w->contained || p->disk[0] != '\0')
        return;
    (void)snprintf(p->disk, sizeof p->disk, "%s", disk);
    (void)snprintf(p->volume, sizeof p->volume, "%s", strrchr(volume, '/') + 1);
}

static void below_device(struct way *w, const char *folder)
{
    char whole[PATH_MAX], text[PATH_MAX + 64];

    (void)snprintf(whole, sizeof whole, "%s", folder);
    (void)snprintf(text, sizeof text, "%s/partition", folder);
    if (access(text, F_OK) == 0) /* its folder lies inside its disk's */
        *strrchr(whole, '/') = '\0';
    if (++w->level > LEVELS_MAX) {
        w->unknown = true;
        stuck(w, ELOOP);
    } else if (read_line(whole, "loop/backing_file", text, PATH_MAX) == 0) {
        bool before = w->contained;
        note_plugged(w, whole, folder);
        w->contained = true;
        below_container(w, whole, text);
        w->contained = before;
    } else {
        (void)snprintf(text, sizeof text, "%s/slaves", whole);
        const char *name = strrchr(whole, '/') + 1;
        if (below_links(w, text) == 0) {
            w->ret->in_memory =
                w->ret->in_memory || strncmp(name, "zram", 4) == 0 || strncmp(name, "ram", 3) == 0;
            bool unplugs = can_be_unplugged(w, whole);
            w->ret->unplugs = w->ret->unplugs || unplugs;
            if (unplugs)
                note_plugged(w, whole, folder);
            add(w, name);
        }
    }
    w->level--;
}

/* btrfs says in mountinfo which of its devices was mounted; the others stand in /sys only. */
static void below_btrfs(struct way *w, const char *folder)
{
    char path[PATH_MAX * 2], all[PATH_MAX];
    const char *name = strrchr(folder, '/') + 1;
    struct dirent *d = NULL;
    unsigned count = 0;

    (void)snprintf(all, sizeof all, "%s/fs/btrfs", w->sys);
    DIR *dir = opendir(all);
    while (dir != NULL && count == 0 && (d = readdir(dir)) != NULL) {
        (void)snprintf(path, sizeof path, "%s/%s/devices/%s", all, d->d_name, name);
        if (d->d_name[0] == '.' || access(path, F_OK) != 0)
            continue;
        *strrchr(path, '/') = '\0';
        count = below_links(w, path);
    }
    if (dir != NULL)
        (void)closedir(dir);
    if (count == 0)
        below_device(w, folder);
}

/* ---- mountinfo ---- */

static int mount_of(int fd, struct mounted *ret)
{
    char line[PATH_MAX * 2], root[PATH_MAX];
    struct statx x;
    unsigned long long id = 0;
    int found = -1;

    if (statx(fd, "", AT_EMPTY_PATH, STATX_MNT_ID, &x) != 0 || (x.stx_mask & STATX_MNT_ID) == 0)
        return -1;
    FILE *f = fopen("/proc/self/mountinfo", "re");
    if (f == NULL)
        return -1;
    while (found != 0 && fgets(line, sizeof line, f) != NULL) {
        const char *tail = strstr(line, " - ");
        ret->options[0] = '\0';
        if (tail != NULL && sscanf(line, "%llu %*u %*s %4095s", &id, root) == 2 && /* NOLINT */
            id == x.stx_mnt_id &&
            sscanf(tail, " - %63s %4095s %4095s", ret->type, ret->source, /* NOLINT */
                   ret->options) >= 2) {
            ret->whole = strcmp(root, "/") == 0;
            found = 0;
        }
    }
    (void)fclose(f);
    return found;
}

/* Is this host, by name or address, this very machine? No name is looked up. */
static bool is_self(const char *host)
{
    char own[256] = "", text[INET6_ADDRSTRLEN];
    struct ifaddrs *all = NULL;
    bool self = strcmp(host, "localhost") == 0 || strncmp(host, "127.", 4) == 0;

    if (gethostname(own, sizeof own - 1) == 0 && strcasecmp(host, own) == 0)
        self = true;
    if (self || getifaddrs(&all) != 0)
        return self;
    for (const struct ifaddrs *i = all; i != NULL && !self; i = i->ifa_next) {
        const void *at = NULL;
        if (i->ifa_addr != NULL && i->ifa_addr->sa_family == AF_INET)
            at = &((const struct sockaddr_in *)(const void *)i->ifa_addr)->sin_addr;
        else if (i->ifa_addr != NULL && i->ifa_addr->sa_family == AF_INET6)
            at = &((const struct sockaddr_in6 *)(const void *)i->ifa_addr)->sin6_addr;
        self = at != NULL && inet_ntop(i->ifa_addr->sa_family, at, text, sizeof text) != NULL &&
               strcmp(host, text) == 0;
    }
    freeifaddrs(all);
    return self;
}

/* The address that NFS and SMB found for their host: addr=192.0.2.7 */
static const char *address_in(char *options)
{
    char *at = options;

    while (at != NULL && strncmp(at, "addr=", 5) != 0) {
        at = strchr(at, ',');
        at += at != NULL ? 1 : 0;
    }
    if (at == NULL)
        return "";
    at[strcspn(at, ",")] = '\0';
    return at + 5;
}

/* The host in nas:/film, //nas/film, ana@nas:film, [2001:db8::7]:/film. NULL: none. */
static const char *host_in(char *source)
{
    char *host = source;

    if (strncmp(source, "//", 2) == 0) {
        host += 2;
        host[strcspn(host, "/")] = '\0';
        return host;
    }
    host[strcspn(host, "/")] = '\0';
    char *user = strchr(host, '@');
    host = user != NULL ? user + 1 : host;
    size_t len = host[0] == '[' ? strcspn(++host, "]") : strcspn(host, ":");
    if (host[len] == '\0')
        return NULL;
    host[len] = '\0';
    return host;
}

/* What another machine serves has that one's name, and its address besides, since another keeper
 * may be known by either. What this machine serves to itself lies on some disk here. */
static void below_server(struct way *w, struct mounted *m)
{
    char name[80];
    bool served = strncmp(m->type, "nfs", 3) == 0 || strcmp(m->type, "cifs") == 0 ||
                  strcmp(m->type, "smb3") == 0 || strcmp(m->type, "fuse.sshfs") == 0;
    const char *host = served ? host_in(m->source) : NULL;
    const char *address = address_in(m->options);

    if (host == NULL || is_self(host) || is_self(address)) {
        w->unknown = true;
        return;
    }
    (void)snprintf(name, sizeof name, "net:%.59s", host);
    add(w, name);
    if (address[0] != '\0') {
        (void)snprintf(name, sizeof name, "net:%.59s", address);
        add(w, name);
    }
}

/* The names in a folder, "." and ".." among them. */
static off_t count_names(int folder)
{
    int fd = openat(folder, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    DIR *dir = fd >= 0 ? fdopendir(fd) : NULL;
    off_t count = 0;

    if (dir == NULL) {
        if (fd >= 0)
            (void)close(fd);
        return 0;
    }
    while (readdir(dir) != NULL)
        count++;
    (void)closedir(dir);
    return count;
}

/* A live system hides the upper layer of its overlay, and so does a container on a disk. But an
 * overlay passes on that layer's numbers: a ramfs has no size, and a folder in a tmpfs has no
 * blocks and a fixed size for each name. A folder that is in several layers has one link, and lists
 * more names than the upper layer holds. */
static bool behaves_like_memory(int fd)
{
    struct statfs s;
    struct stat st;

    if (fstatfs(fd, &s) != 0 || fstat(fd, &st) != 0)
        return false;
    if (s.f_blocks == 0)
        return true;
    if (!S_ISDIR(st.st_mode) || st.st_blocks != 0 || s.f_bfree != s.f_bavail ||
        st.st_size % TMPFS_NAME_BYTES != 0)
        return false;
    const off_t upper = st.st_size / TMPFS_NAME_BYTES, all = count_names(fd);
    return upper >= 2 && (st.st_nlink == 1 && s.f_files > 0 ? upper <= all : upper == all);
}

/* The path of the upper layer is from the time of mounting, and may lead elsewhere now. */
static bool is_same_size(int one, int other)
{
    struct statfs a, b;

    return fstatfs(one, &a) == 0 && fstatfs(other, &b) == 0 && a.f_blocks == b.f_blocks;
}

/* What lies on an overlay lies in the folder on top of it, where that can be reached from here. In
 * a live system it is memory, which newer kernels read with O_DIRECT. */
static void below_layer(struct way *w, int file, struct mounted *m)
{
    char *top = strstr(m->options, ",upperdir=");
    int fd = -1;

    if (top != NULL) {
        top += sizeof ",upperdir=" - 1;
        top[strcspn(top, ",")] = '\0';
        fd = open(top, O_PATH | O_DIRECTORY | O_CLOEXEC);
    }
    if (fd < 0 || !is_same_size(fd, file) || ++w->level > LEVELS_MAX) {
        w->unknown = w->ret->cached = true; /* then pages that are gone are the only proof */
        w->ret->seems_in_memory |= top != NULL && behaves_like_memory(file);
    } else {
        below_file(w, fd);
        w->level--;
    }
    if (fd >= 0)
        (void)close(fd);
}

/* ---- a file ---- */

/* ZFS has a cache of its own, and takes O_DIRECT for a hint at most; what the host of a virtual
 * machine serves (9p, VirtualBox, VMware) lies in that host's memory; eCryptfs reads the files
 * beneath it as any program does. */
bool sl_beneath_hoards(uint32_t kind)
{
    static const uint32_t kinds[] = { SL_BENEATH_ZFS, 0x01021997, 0x786f4256, 0xbacbacbc, 0xf15f };

    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
        if (kinds[i] == kind)
            return true;
    return false;
}

/* A program reads the disk beneath through the kernel's cache of it. Emptying that takes root. */
static void forget_device(struct way *w, const char *source)
{
    int fd = open(source, O_RDONLY | O_CLOEXEC);

    if (fd < 0 || ioctl(fd, BLKFLSBUF, 0) != 0)
        stuck(w, errno);
    if (fd >= 0)
        (void)close(fd);
}

/* File systems with anonymous device numbers (btrfs and its subvolumes, FUSE) name their block
 * device in mountinfo only. */
static void below_mount(struct way *w, int fd, bool by_program)
{
    char folder[PATH_MAX];
    struct mounted m;
    struct stat st;

    if (mount_of(fd, &m) != 0) {
        w->unknown = true;
        stuck(w, ENOTBLK);
        return;
    }
    if (strcmp(m.type, "overlay") == 0) {
        below_layer(w, fd, &m);
        return;
    }
    if (m.source[0] != '/' || stat(m.source, &st) != 0 || !S_ISBLK(st.st_mode) ||
        folder_of(w, major(st.st_rdev), minor(st.st_rdev), folder) != 0) {
        below_server(w, &m);
        if (by_program)
            stuck(w, ENOTBLK);
        return;
    }
    if (by_program && w->forgets)
        forget_device(w, m.source);
    if (strcmp(m.type, "btrfs") == 0)
        below_btrfs(w, folder);
    else
        below_device(w, folder);
}

static void below_file(struct way *w, int fd)
{
    char folder[PATH_MAX];
    struct statfs s;
    struct stat st;

    if (fstatfs(fd, &s) != 0 || fstat(fd, &st) != 0) {
        w->unknown = true;
        stuck(w, errno);
        return;
    }
    bool by_program = s.f_type == FUSE_KIND, hoards = sl_beneath_hoards((uint32_t)s.f_type);
    w->ret->by_program = w->ret->by_program || (by_program && w->level == 0);
    w->ret->cached = w->ret->cached || by_program || hoards;
    w->ret->zfs = w->ret->zfs || (uint32_t)s.f_type == SL_BENEATH_ZFS;
    if (hoards)
        stuck(w, EOPNOTSUPP);
    if (s.f_type == TMPFS_KIND || s.f_type == RAMFS_KIND)
        w->ret->in_memory = w->unknown = true;
    else if (!by_program && folder_of(w, major(st.st_dev), minor(st.st_dev), folder) == 0)
        below_device(w, folder);
    else
        below_mount(w, fd, by_program);
}

static void finish(const struct way *w)
{
    if (w->unknown)
        w->ret->disks[0] = '\0';
}

void sl_beneath_file(int fd, struct sl_beneath *ret)
{
    struct way w = { .sys = "/sys", .ret = ret };

    *ret = (struct sl_beneath){ 0 };
    below_file(&w, fd);
    finish(&w);
}

void sl_beneath_device(const char *sys, unsigned major_number, unsigned minor_number,
                       struct sl_beneath *ret)
{
    struct way w = { .sys = sys, .ret = ret };
    char folder[PATH_MAX];

    *ret = (struct sl_beneath){ 0 };
    if (folder_of(&w, major_number, minor_number, folder) == 0)
        below_device(&w, folder);
    finish(&w);
}

int sl_beneath_forget(int fd)
{
    struct sl_beneath ignored = { 0 };
    struct way w = { .sys = "/sys", .ret = &ignored, .forgets = true };

    below_file(&w, fd);
    errno = w.stuck;
    return w.stuck == 0 ? 0 : -1;
}

/* ---- what else formatting the disk would take ---- */

int sl_beneath_plugged(int fd, struct sl_beneath_plugged *ret)
{
    struct sl_beneath ignored = { 0 };
    struct way w = { .sys = "/sys", .ret = &ignored, .plugged = ret };

    *ret = (struct sl_beneath_plugged){ 0 };
    below_file(&w, fd);
    return ret->disk[0] != '\0' ? 1 : 0;
}

void sl_beneath_plugged_device(const char *sys, unsigned major_number, unsigned minor_number,
                               struct sl_beneath_plugged *ret)
{
    struct sl_beneath ignored = { 0 };
    struct way w = { .sys = sys, .ret = &ignored, .plugged = ret };
    char folder[PATH_MAX];

    *ret = (struct sl_beneath_plugged){ 0 };
    if (folder_of(&w, major_number, minor_number, folder) == 0)
        below_device(&w, folder);
}

int sl_beneath_mount(int fd, struct sl_beneath_mount *ret)
{
    struct mounted m;

    if (mount_of(fd, &m) != 0)
        return -1;
    (void)snprintf(ret->device, sizeof ret->device, "%.63s", m.source[0] == '/' ? m.source : "");
    (void)snprintf(ret->options, sizeof ret->options, ",%.1000s,", m.options);
    ret->whole = m.whole;
    return 0;
}
