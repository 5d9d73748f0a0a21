/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What an offload to five folders asks of the disk, and nothing else: no hash, no seal, no code.
 * Five threads write as many files of 4 MiB as the offload has shards, each as src/common/durable
 * does it (temporary name, past the cache, sync, final name, sync of the folder), and read each of
 * them back; beside them the clips are read twice. bench/habits.py holds the offload against it.
 *
 * usage: bare NEED FOLDER CLIP...    FOLDER: new, on the disk that is measured
 */
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/aligned_memory.h"

#define KEEPERS     5
#define SHARD_BYTES ((size_t)4 << 20)

struct keeper {
    int dir;
    long shards;
};

static _Noreturn void die(const char *what)
{
    (void)fprintf(stderr, "bare: %s: %s\n", what, strerror(errno));
    exit(1);
}

static void must(int rc, const char *what)
{
    if (rc < 0)
        die(what);
}

static uint8_t *new_piece(void)
{
    uint8_t *at = sl_aligned_alloc(SHARD_BYTES);

    if (at == NULL)
        die("memory");
    return at;
}

static int open_at(int dir, const char *name, int flags)
{
    int fd = openat(dir, name, flags | O_DIRECT | O_CLOEXEC, 0600);

    must(fd, name);
    return fd;
}

static void write_shard(int dir, const char *name, const uint8_t *shard)
{
    int fd = open_at(dir, "new", O_WRONLY | O_CREAT | O_EXCL);

    if (write(fd, shard, SHARD_BYTES) != (ssize_t)SHARD_BYTES)
        die("a shard is not written whole");
    must(fsync(fd), "sync of a shard");
    must(close(fd), "close of a shard");
    must(renameat(dir, "new", dir, name), "final name");
    must(fsync(dir), "sync of a folder");
}

/* Read a file to its end. */
static void read_all(int dir, const char *name, uint8_t *piece)
{
    int fd = open_at(dir, name, O_RDONLY);
    ssize_t got;

    do {
        got = read(fd, piece, SHARD_BYTES);
    } while (got > 0);
    must((int)got, name);
    must(close(fd), name);
}

static void *keep(void *self)
{
    const struct keeper *k = self;
    uint8_t *shard = new_piece();
    uint8_t *back = new_piece();
    char name[32];

    for (size_t at = 0; at < SHARD_BYTES; at += 256) /* what getrandom(2) gives at once */
        must((int)getrandom(shard + at, 256, 0), "random bytes");
    for (long i = 0; i < k->shards; i++) {
        memcpy(shard, &i, sizeof i);
        (void)snprintf(name, sizeof name, "%ld", i);
        write_shard(k->dir, name, shard);
        read_all(k->dir, name, back);
    }
    free(back);
    free(shard);
    return NULL;
}

static long count_shards(char **clips, long need)
{
    long bytes = 0;

    for (; *clips != NULL; clips++) {
        struct stat st;
        must(stat(*clips, &st), *clips);
        bytes += st.st_size;
    }
    return (bytes + need * (long)SHARD_BYTES - 1) / (need * (long)SHARD_BYTES);
}

static void read_twice(char **clips)
{
    uint8_t *piece = new_piece();

    for (int reading = 0; reading < 2; reading++) {
        for (char **clip = clips; *clip != NULL; clip++)
            read_all(AT_FDCWD, *clip, piece);
    }
    free(piece);
}

int main(int argc, char **argv)
{
    struct keeper keepers[KEEPERS];
    pthread_t threads[KEEPERS];
    char name[] = "1";

    if (argc < 4 || atol(argv[1]) < 1) {
        (void)fputs("usage: bare NEED FOLDER CLIP...\n", stderr);
        return 2;
    }
    must(mkdir(argv[2], 0700), argv[2]);
    must(chdir(argv[2]), argv[2]);
    for (int i = 0; i < KEEPERS; i++, name[0]++) {
        must(mkdir(name, 0700), name);
        keepers[i].dir = open(name, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
        must(keepers[i].dir, name);
        keepers[i].shards = count_shards(argv + 3, atol(argv[1]));
        errno = pthread_create(&threads[i], NULL, keep, &keepers[i]);
        must(-errno, "thread");
    }
    read_twice(argv + 3);
    for (int i = 0; i < KEEPERS; i++)
        (void)pthread_join(threads[i], NULL);
    return 0;
}
