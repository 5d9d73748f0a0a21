/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A library for LD_PRELOAD. The keeper whose path contains $COUNTERFEIT has memory for only one
 * shard: each shard that the process stores there overwrites the one before it. The file
 * $VANISHES, if set, is deleted at that moment.
 */
#include <dlfcn.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/sendfile.h>
#include <unistd.h>

#define SHARD_BYTES (4 << 20)

int renameat2(int oldfd, const char *old, int newfd, const char *new, unsigned flags)
{
    __typeof__(renameat2) *real = dlsym(RTLD_NEXT, __func__);
    static int previous = -1;
    const char *keeper = getenv("COUNTERFEIT"), *vanishes = getenv("VANISHES");
    char link[64], folder[4096] = "";

    if (real(oldfd, old, newfd, new, flags) != 0)
        return -1;
    (void)snprintf(link, sizeof link, "/proc/self/fd/%d", newfd);
    if (keeper == NULL || readlink(link, folder, sizeof folder - 1) < 0 ||
        strstr(folder, keeper) == NULL || strstr(folder, "/f/") == NULL)
        return 0;
    const int shard = openat(newfd, new, O_RDWR | O_CLOEXEC);
    if (previous >= 0 && (sendfile(previous, shard, &(off_t){ 0 }, SHARD_BYTES) != SHARD_BYTES ||
                          fsync(previous) != 0 || close(previous) != 0))
        abort();
    if (previous >= 0 && vanishes != NULL)
        (void)unlink(vanishes);
    previous = shard;
    return 0;
}
