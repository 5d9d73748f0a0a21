/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A preloaded library that makes folders behave like slow devices, for bench/devices.py. A device
 * does one thing at a time, and a sync only takes time. A read through the page cache is free if
 * it does not go beyond what was read of that file before.
 *
 *     DEVICES="FOLDER MB/s MS-PER-SYNC\n..."
 */
#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

#define DEVICES_MAX 16u
#define FILES_MAX   4096u

static struct device {
    char folder[PATH_MAX];
    double bytes_per_s, sync_s, busy_until_s;
} devices[DEVICES_MAX];
static size_t device_count;
static struct cached_file {
    ino_t inode;
    off_t bytes;
} cached[FILES_MAX];
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;

__attribute__((constructor)) static void parse_devices(void)
{
    const char *line = getenv("DEVICES");

    for (; line != NULL && *line != '\0' && device_count < DEVICES_MAX; device_count++) {
        struct device *d = &devices[device_count];
        const size_t len = strcspn(line, " ");
        char *end = NULL;
        (void)snprintf(d->folder, sizeof d->folder, "%.*s/", (int)len, line);
        d->bytes_per_s = strtod(line + len, &end) * 1e6;
        d->sync_s = strtod(end, &end) / 1e3;
        line = end + strspn(end, "\n");
    }
}

static double now_s(void)
{
    struct timespec now;

    (void)clock_gettime(CLOCK_MONOTONIC, &now);
    return (double)now.tv_sec + (double)now.tv_nsec / 1e9;
}

static struct device *find_device(int fd)
{
    char link[40], path[PATH_MAX + 1] = "";

    (void)snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    const ssize_t len = readlink(link, path, PATH_MAX - 1);
    path[len > 0 ? len : 0] = '/';
    for (struct device *d = devices; d < devices + device_count; d++)
        if (strncmp(path, d->folder, strlen(d->folder)) == 0)
            return d;
    return NULL;
}

/* The time that the real call took since `began_s` counts as part of the simulated time. */
static void occupy_device(int fd, double began_s, ssize_t bytes, unsigned syncs)
{
    struct device *d = find_device(fd);

    if (d == NULL || (bytes <= 0 && syncs == 0))
        return;
    (void)pthread_mutex_lock(&mutex);
    const double until_s = (d->busy_until_s > began_s ? d->busy_until_s : began_s) +
                           (double)bytes / d->bytes_per_s + syncs * d->sync_s;
    d->busy_until_s = until_s;
    (void)pthread_mutex_unlock(&mutex);
    const struct timespec until = { (time_t)until_s,
                                    (long)((until_s - (double)(time_t)until_s) * 1e9) };
    (void)clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &until, NULL);
}

static ssize_t uncached_bytes(int fd, off_t at, ssize_t bytes)
{
    struct stat st;

    if ((fcntl(fd, F_GETFL) & O_DIRECT) != 0 || fstat(fd, &st) != 0)
        return bytes;
    (void)pthread_mutex_lock(&mutex);
    struct cached_file *file = &cached[st.st_ino % FILES_MAX];
    if (file->inode != st.st_ino)
        *file = (struct cached_file){ st.st_ino, 0 };
    /* A sample from the middle of a file leaves nothing before it in the cache. */
    const ssize_t known = at <= file->bytes ? file->bytes - at : 0;
    if (at <= file->bytes && bytes > known)
        file->bytes = at + bytes;
    (void)pthread_mutex_unlock(&mutex);
    return bytes - known;
}

ssize_t preadv64(int fd, const struct iovec *iovec, int count, off64_t offset)
{
    const double began_s = now_s();
    const ssize_t got = preadv64v2(fd, iovec, count, offset, 0);

    if (got > 0)
        occupy_device(fd, began_s, uncached_bytes(fd, offset, got), 0);
    return got;
}

ssize_t pwritev64(int fd, const struct iovec *iovec, int count, off64_t offset)
{
    const double began_s = now_s();
    const ssize_t done = pwritev64v2(fd, iovec, count, offset, 0);

    if (done > 0)
        occupy_device(fd, began_s, done, 0);
    return done;
}

int fsync(int fd)
{
    occupy_device(fd, now_s(), 0, 1);
    return 0;
}

int syncfs(int fd)
{
    return fsync(fd);
}
