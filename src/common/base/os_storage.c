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

#define FS_TYPE_TMPFS 0x01021994 /* values of statfs's f_type, as in linux/magic.h */
#define FS_TYPE_RAMFS 0x858458f6
#define FS_TYPE_FUSE  0x65735546

#define TMPFS_NAME_BYTES 20 /* bytes that each entry adds to the size of a folder in a tmpfs */

#define DEPTH_MAX 8u /* storage layers, such as a container file on a partition on LVM on RAID */

/* the state of one walk from a file down to its disks */
struct storage_walk {
    const char *sys;
    struct sl_os_storage *ret;
    bool unknown;     /* some disk could not be identified, so no disk names are reported */
    bool drop_caches; /* flush the cache of every layer */
    int drop_errno;   /* the error from the first cache that could not be flushed */
    unsigned depth;
    /* the walk has passed a container file, so the next disk is not the card itself */
    bool below_loop;
    /* receives the removable disk; NULL if the caller does not need it */
    struct sl_os_storage_removable *removable_disk;
};

/* the fields of /proc/self/mountinfo for one file system */
struct mount_info {
    char type[64], source[PATH_MAX], options[PATH_MAX];
    bool root_mounted; /* the file system's root is mounted, not a subfolder */
};

static void walk_from_file_to_disks(struct storage_walk *w, int fd);
static void walk_from_device_to_disks(struct storage_walk *w, const char *folder);

/* ---- recording the disk names and errors that the storage walk finds ---- */

/* Adds a name to the set of disks, which is a string such as "sda+sdb". */
static void add_disk_name(struct storage_walk *w, const char *name)
{
    char *disks = w->ret->disks;
    size_t len = strlen(disks), name_len = strlen(name);

    for (const char *at = disks; *at != '\0'; at += strcspn(at, "+"), at += *at == '+' ? 1 : 0)
        if (strcspn(at, "+") == name_len && memcmp(at, name, name_len) == 0)
            return;
    if (len + name_len + 2 > SL_OS_DISK_TEXT)
        w->unknown = true;
    else
        (void)snprintf(disks + len, SL_OS_DISK_TEXT - len, "%s%s", len > 0 ? "+" : "", name);
}

static void record_cache_drop_error(struct storage_walk *w, int errnum)
{
    if (w->drop_caches && w->drop_errno == 0)
        w->drop_errno = errnum;
}

/* ---- following block devices in /sys down to their physical disks ---- */

static int read_sysfs_line(const char *folder, const char *file, char *to, size_t capacity)
{
    char path[PATH_MAX + 64];

    (void)snprintf(path, sizeof path, "%s/%s", folder, file);
    FILE *f = fopen(path, "re");
    if (f == NULL)
        return -1;
    char *line = fgets(to, (int)capacity, f);
    (void)fclose(f);
    if (line == NULL)
        return -1;
    to[strcspn(to, "\n")] = '\0';
    return 0;
}

/* Finds the folder of a block device in /sys, such as ".../block/sda/sda1". */
static int find_sysfs_folder(const struct storage_walk *w, unsigned major_number,
                             unsigned minor_number, char ret[PATH_MAX])
{
    char link[PATH_MAX];

    (void)snprintf(link, sizeof link, "%s/dev/block/%u:%u", w->sys, major_number, minor_number);
    return realpath(link, ret) != NULL ? 0 : -1;
}

/* Continues the walk at each device that `folder` links to. Returns the number of links. */
static unsigned walk_linked_devices(struct storage_walk *w, const char *folder)
{
    char text[64], link_path[PATH_MAX * 2], device[PATH_MAX];
    struct dirent *d = NULL;
    unsigned count = 0;
    DIR *dir = opendir(folder);

    while (dir != NULL && (d = readdir(dir)) != NULL) {
        unsigned major_number = 0, minor_number = 0;
        if (d->d_name[0] == '.')
            continue;
        count++;
        (void)snprintf(link_path, sizeof link_path, "%s/%s", folder, d->d_name);
        if (read_sysfs_line(link_path, "dev", text, sizeof text) == 0 &&
            /* NOLINTNEXTLINE(cert-err34-c): the kernel wrote it */
            sscanf(text, "%u:%u", &major_number, &minor_number) == 2 &&
            find_sysfs_folder(w, major_number, minor_number, device) == 0)
            walk_from_device_to_disks(w, device);
        else
            w->unknown = true;
    }
    if (dir != NULL)
        (void)closedir(dir);
    return count;
}

/* A loop device reads its file through the page cache, unless it is set to use direct I/O. */
static void walk_loop_backing_file(struct storage_walk *w, const char *folder, const char *file)
{
    char direct[8] = "";
    bool cached =
        read_sysfs_line(folder, "loop/dio", direct, sizeof direct) != 0 || direct[0] != '1';
    int fd = open(file, (cached && w->drop_caches ? O_RDONLY | O_NONBLOCK : O_PATH) | O_CLOEXEC);

    w->ret->has_lower_cache = w->ret->has_lower_cache || cached;
    /* The loop device's file is deleted, belongs to another user, or is in another mount
     * namespace. */
    if (fd < 0) {
        w->unknown = true;
        record_cache_drop_error(w, errno);
        return;
    }
    /* The file is synced first, because the kernel drops only clean pages. */
    if (cached && w->drop_caches) {
        int errnum = fsync(fd) == 0 ? posix_fadvise(fd, 0, 0, POSIX_FADV_DONTNEED) : errno;
        if (errnum != 0)
            record_cache_drop_error(w, errnum);
    }
    walk_from_file_to_disks(w, fd);
    (void)close(fd);
}

/* The prefixes of the /sys folders of buses for external disks, readers and cards. Disks on them
 * often report removable=0, which only means that the medium cannot be ejected from the drive. */
static const char *const HOTPLUG_BUSES[] = {
    "usb", "mmc", "memstick", "thunderbolt", "pcmcia", "fw"
};

static bool is_hotplug_bus(const char *name)
{
    for (size_t i = 0; i < sizeof HOTPLUG_BUSES / sizeof *HOTPLUG_BUSES; i++)
        if (strncmp(name, HOTPLUG_BUSES[i], strlen(HOTPLUG_BUSES[i])) == 0)
            return true;
    return false;
}

/* Checks the disk and each of its parent devices in /sys, where an external port reports
 * "removable". */
static bool can_be_unplugged(const struct storage_walk *w, const char *disk)
{
    char folder[PATH_MAX], value[16];

    (void)snprintf(folder, sizeof folder, "%s", disk);
    for (char *name = strrchr(folder, '/'); name != NULL && name != folder;
         name = strrchr(folder, '/')) {
        if (strcmp(name, "/devices") == 0 || strcmp(folder, w->sys) == 0)
            return false;
        if (is_hotplug_bus(name + 1) ||
            (read_sysfs_line(folder, "removable", value, sizeof value) == 0 &&
             (strcmp(value, "1") == 0 || strcmp(value, "removable") == 0)))
            return true;
        *name = '\0';
    }
    return false;
}

/* Records only the first removable disk, because a volume that spans two disks is not a card. */
static void record_removable_disk(const struct storage_walk *w, const char *disk,
                                  const char *volume)
{
    struct sl_os_storage_removable *removable = w->removable_disk;

    if (removable == NULL || w->below_loop || removable->disk[0] != '\0')
        return;
    (void)snprintf(removable->disk, sizeof removable->disk, "%s", disk);
    (void)snprintf(removable->volume, sizeof removable->volume, "%s", strrchr(volume, '/') + 1);
}

static void walk_from_device_to_disks(struct storage_walk *w, const char *folder)
{
    char disk[PATH_MAX], text[PATH_MAX + 64];

    (void)snprintf(disk, sizeof disk, "%s", folder);
    (void)snprintf(text, sizeof text, "%s/partition", folder);
    /* In /sys, a partition's folder is inside the folder of its disk. */
    if (access(text, F_OK) == 0)
        *strrchr(disk, '/') = '\0';
    if (++w->depth > DEPTH_MAX) {
        w->unknown = true;
        record_cache_drop_error(w, ELOOP);
    } else if (read_sysfs_line(disk, "loop/backing_file", text, PATH_MAX) == 0) {
        bool was_below_loop = w->below_loop;
        record_removable_disk(w, disk, folder);
        w->below_loop = true;
        walk_loop_backing_file(w, disk, text);
        w->below_loop = was_below_loop;
    } else {
        (void)snprintf(text, sizeof text, "%s/slaves", disk);
        const char *name = strrchr(disk, '/') + 1;
        if (walk_linked_devices(w, text) == 0) {
            w->ret->in_memory =
                w->ret->in_memory || strncmp(name, "zram", 4) == 0 || strncmp(name, "ram", 3) == 0;
            /* Caches are dropped for each file, and that caller ignores the answer. */
            bool removable = !w->drop_caches && can_be_unplugged(w, disk);
            w->ret->removable = w->ret->removable || removable;
            if (removable)
                record_removable_disk(w, disk, folder);
            add_disk_name(w, name);
        }
    }
    w->depth--;
}

/* For btrfs, mountinfo names only the device that was mounted. The other devices are listed in
 * /sys. */
static void walk_btrfs_devices(struct storage_walk *w, const char *folder)
{
    char path[PATH_MAX * 2], btrfs_folder[PATH_MAX];
    const char *name = strrchr(folder, '/') + 1;
    struct dirent *d = NULL;
    unsigned count = 0;

    (void)snprintf(btrfs_folder, sizeof btrfs_folder, "%s/fs/btrfs", w->sys);
    DIR *dir = opendir(btrfs_folder);
    while (dir != NULL && count == 0 && (d = readdir(dir)) != NULL) {
        (void)snprintf(path, sizeof path, "%s/%s/devices/%s", btrfs_folder, d->d_name, name);
        if (d->d_name[0] == '.' || access(path, F_OK) != 0)
            continue;
        *strrchr(path, '/') = '\0';
        count = walk_linked_devices(w, path);
    }
    if (dir != NULL)
        (void)closedir(dir);
    if (count == 0)
        walk_from_device_to_disks(w, folder);
}

/* ---- finding the file server or overlay layer behind a mount ---- */

static int find_mount_info(int fd, struct mount_info *ret)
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
            ret->root_mounted = strcmp(root, "/") == 0;
            found = 0;
        }
    }
    (void)fclose(f);
    return found;
}

/* Returns whether `host`, a name or an address, is this machine. It makes no DNS query. */
static bool is_local_host(const char *host)
{
    char host_name[256] = "", text[INET6_ADDRSTRLEN];
    struct ifaddrs *interfaces = NULL;
    bool local = strcmp(host, "localhost") == 0 || strncmp(host, "127.", 4) == 0;

    if (gethostname(host_name, sizeof host_name - 1) == 0 && strcasecmp(host, host_name) == 0)
        local = true;
    if (local || getifaddrs(&interfaces) != 0)
        return local;
    for (const struct ifaddrs *i = interfaces; i != NULL && !local; i = i->ifa_next) {
        const void *at = NULL;
        if (i->ifa_addr != NULL && i->ifa_addr->sa_family == AF_INET)
            at = &((const struct sockaddr_in *)(const void *)i->ifa_addr)->sin_addr;
        else if (i->ifa_addr != NULL && i->ifa_addr->sa_family == AF_INET6)
            at = &((const struct sockaddr_in6 *)(const void *)i->ifa_addr)->sin6_addr;
        local = at != NULL && inet_ntop(i->ifa_addr->sa_family, at, text, sizeof text) != NULL &&
                strcmp(host, text) == 0;
    }
    freeifaddrs(interfaces);
    return local;
}

/* Returns the server's address from an NFS or SMB mount option such as addr=192.0.2.7, or "". */
static const char *parse_addr_mount_option(char *options)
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

/* Returns the host in nas:/film, //nas/film, ana@nas:film or [2001:db8::7]:/film, or NULL if there
 * is none. */
static const char *parse_host_of_mount_source(char *source)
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

/* Records both the name and the address of a file server, because another keeper may be mounted by
 * either. If the server is this machine, the data is on an unknown local disk. */
static void record_file_server_as_disk(struct storage_walk *w, struct mount_info *m)
{
    char name[80];
    bool remote = strncmp(m->type, "nfs", 3) == 0 || strcmp(m->type, "cifs") == 0 ||
                  strcmp(m->type, "smb3") == 0 || strcmp(m->type, "fuse.sshfs") == 0;
    const char *host = remote ? parse_host_of_mount_source(m->source) : NULL;
    const char *address = parse_addr_mount_option(m->options);

    if (host == NULL || is_local_host(host) || is_local_host(address)) {
        w->unknown = true;
        return;
    }
    (void)snprintf(name, sizeof name, "net:%.59s", host);
    add_disk_name(w, name);
    if (address[0] != '\0') {
        (void)snprintf(name, sizeof name, "net:%.59s", address);
        add_disk_name(w, name);
    }
}

/* Returns the number of entries including "." and "..", or 0 if the folder cannot be read. */
static off_t count_folder_entries(int folder)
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

/* Both a live system (in RAM) and a container (on a disk) hide the upper layer of their overlay.
 * But the overlay reports that layer's statistics: a ramfs has no size, and a folder in a tmpfs has
 * no blocks and a fixed size per entry. A folder that is in several layers has one link, and lists
 * more entries than the upper layer holds. */
static bool overlay_seems_in_memory(int fd)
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
    const off_t upper = st.st_size / TMPFS_NAME_BYTES, all = count_folder_entries(fd);
    return upper >= 2 && (st.st_nlink == 1 && s.f_files > 0 ? upper <= all : upper == all);
}

/* The path of an overlay's upper layer was recorded at mount time, and may now lead to another file
 * system. A different size reveals this. */
static bool have_same_file_system_size(int fd, int other_fd)
{
    struct statfs a, b;

    return fstatfs(fd, &a) == 0 && fstatfs(other_fd, &b) == 0 && a.f_blocks == b.f_blocks;
}

/* An overlay stores new files in its upper layer, so the walk continues there if that layer is
 * accessible. On a live system the layer is RAM, for which newer kernels accept O_DIRECT. */
static void walk_overlay_upper_layer(struct storage_walk *w, int file, struct mount_info *m)
{
    char *upper = strstr(m->options, ",upperdir=");
    int fd = -1;

    if (upper != NULL) {
        upper += sizeof ",upperdir=" - 1;
        upper[strcspn(upper, ",")] = '\0';
        fd = open(upper, O_PATH | O_DIRECTORY | O_CLOEXEC);
    }
    if (fd < 0 || !have_same_file_system_size(fd, file) || ++w->depth > DEPTH_MAX) {
        /* O_DIRECT cannot be trusted on an unknown layer. Only evicting the pages proves a read
         * from disk. */
        w->unknown = w->ret->has_lower_cache = true;
        w->ret->seems_in_memory |= upper != NULL && overlay_seems_in_memory(file);
    } else {
        walk_from_file_to_disks(w, fd);
        w->depth--;
    }
    if (fd >= 0)
        (void)close(fd);
}

/* ---- finding the disks under a file, and dropping their caches ---- */

/* ZFS has its own cache, and treats O_DIRECT only as a hint. The shared folders of a virtual
 * machine (9p, VirtualBox, VMware) are cached by its host. eCryptfs reads its underlying files
 * through the page cache. */
bool sl_os_storage_always_caches(uint32_t fs_type)
{
    static const uint32_t types[] = { SL_FS_TYPE_ZFS, 0x01021997, 0x786f4256, 0xbacbacbc, 0xf15f };

    for (size_t i = 0; i < sizeof types / sizeof *types; i++)
        if (types[i] == fs_type)
            return true;
    return false;
}

/* A FUSE driver reads its disk through the kernel's block device cache, which only root can
 * flush. */
static void drop_device_cache(struct storage_walk *w, const char *source)
{
    int fd = open(source, O_RDONLY | O_CLOEXEC);

    if (fd < 0 || ioctl(fd, BLKFLSBUF, 0) != 0)
        record_cache_drop_error(w, errno);
    if (fd >= 0)
        (void)close(fd);
}

/* File systems with anonymous device numbers (btrfs and its subvolumes, FUSE) name their block
 * device in mountinfo only. */
static void walk_from_mount_to_disks(struct storage_walk *w, int fd, bool fuse)
{
    char folder[PATH_MAX];
    struct mount_info m;
    struct stat st;

    if (find_mount_info(fd, &m) != 0) {
        w->unknown = true;
        record_cache_drop_error(w, ENOTBLK);
        return;
    }
    if (strcmp(m.type, "overlay") == 0) {
        walk_overlay_upper_layer(w, fd, &m);
        return;
    }
    if (m.source[0] != '/' || stat(m.source, &st) != 0 || !S_ISBLK(st.st_mode) ||
        find_sysfs_folder(w, major(st.st_rdev), minor(st.st_rdev), folder) != 0) {
        record_file_server_as_disk(w, &m);
        if (fuse)
            record_cache_drop_error(w, ENOTBLK);
        return;
    }
    if (fuse && w->drop_caches)
        drop_device_cache(w, m.source);
    if (strcmp(m.type, "btrfs") == 0)
        walk_btrfs_devices(w, folder);
    else
        walk_from_device_to_disks(w, folder);
}

static void walk_from_file_to_disks(struct storage_walk *w, int fd)
{
    char folder[PATH_MAX];
    struct statfs s;
    struct stat st;

    if (fstatfs(fd, &s) != 0 || fstat(fd, &st) != 0) {
        w->unknown = true;
        record_cache_drop_error(w, errno);
        return;
    }
    bool fuse = s.f_type == FS_TYPE_FUSE,
         always_caches = sl_os_storage_always_caches((uint32_t)s.f_type);
    w->ret->fuse = w->ret->fuse || (fuse && w->depth == 0);
    w->ret->has_lower_cache = w->ret->has_lower_cache || fuse || always_caches;
    w->ret->zfs = w->ret->zfs || (uint32_t)s.f_type == SL_FS_TYPE_ZFS;
    if (always_caches)
        record_cache_drop_error(w, EOPNOTSUPP);
    if (s.f_type == FS_TYPE_TMPFS || s.f_type == FS_TYPE_RAMFS)
        w->ret->in_memory = w->unknown = true;
    else if (!fuse && find_sysfs_folder(w, major(st.st_dev), minor(st.st_dev), folder) == 0)
        walk_from_device_to_disks(w, folder);
    else
        walk_from_mount_to_disks(w, fd, fuse);
}

static void clear_disk_names_if_unknown(const struct storage_walk *w)
{
    if (w->unknown)
        w->ret->disks[0] = '\0';
}

void sl_os_storage_describe_file(int fd, struct sl_os_storage *ret)
{
    struct storage_walk w = { .sys = "/sys", .ret = ret };

    *ret = (struct sl_os_storage){ 0 };
    walk_from_file_to_disks(&w, fd);
    clear_disk_names_if_unknown(&w);
}

void sl_os_storage_describe_device(const char *sysfs_root, unsigned major_number,
                                   unsigned minor_number, struct sl_os_storage *ret)
{
    struct storage_walk w = { .sys = sysfs_root, .ret = ret };
    char folder[PATH_MAX];

    *ret = (struct sl_os_storage){ 0 };
    if (find_sysfs_folder(&w, major_number, minor_number, folder) == 0)
        walk_from_device_to_disks(&w, folder);
    clear_disk_names_if_unknown(&w);
}

int sl_os_storage_drop_lower_layer_caches(int fd)
{
    struct sl_os_storage ignored = { 0 };
    struct storage_walk w = { .sys = "/sys", .ret = &ignored, .drop_caches = true };

    walk_from_file_to_disks(&w, fd);
    errno = w.drop_errno;
    return w.drop_errno == 0 ? 0 : -1;
}

/* ---- finding a file's removable disk and mount ---- */

int sl_os_storage_find_removable(int fd, struct sl_os_storage_removable *ret)
{
    struct sl_os_storage ignored = { 0 };
    struct storage_walk w = { .sys = "/sys", .ret = &ignored, .removable_disk = ret };

    *ret = (struct sl_os_storage_removable){ 0 };
    walk_from_file_to_disks(&w, fd);
    return ret->disk[0] != '\0' ? 1 : 0;
}

void sl_os_storage_find_removable_by_device(const char *sys, unsigned major_number,
                                            unsigned minor_number,
                                            struct sl_os_storage_removable *ret)
{
    struct sl_os_storage ignored = { 0 };
    struct storage_walk w = { .sys = sys, .ret = &ignored, .removable_disk = ret };
    char folder[PATH_MAX];

    *ret = (struct sl_os_storage_removable){ 0 };
    if (find_sysfs_folder(&w, major_number, minor_number, folder) == 0)
        walk_from_device_to_disks(&w, folder);
}

int sl_os_storage_get_mount(int fd, struct sl_os_storage_mount *ret)
{
    struct mount_info m;

    if (find_mount_info(fd, &m) != 0)
        return -1;
    (void)snprintf(ret->device, sizeof ret->device, "%.63s", m.source[0] == '/' ? m.source : "");
    (void)snprintf(ret->options, sizeof ret->options, ",%.1000s,", m.options);
    ret->root_mounted = m.root_mounted;
    return 0;
}
