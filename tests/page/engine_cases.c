/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tests the app page's engine from inside: page/build links this main() in place of the command's,
 * and test_app_engine.py runs it in Chromium. usage: CASE FOLDER
 *
 * A case prints each failed check. Where it needs the test to act, it prints a line and waits for
 * one.
 */
#include <errno.h>
#include <fcntl.h>
#include <linux/openat2.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/os.h"
#include "pipeline/threads.h"

#define OS(call, ...)      os->call(os->self, __VA_ARGS__)
#define CHECK(condition)   check(condition, #condition, __LINE__)
#define FAILS(call, error) (errno = 0, CHECK((call) == -1 && errno == (error)))
#define NEW                (O_RDWR | O_CREAT | O_EXCL)
#define MIB                ((size_t)1 << 20)

int chacha20_differences(int damage);
int erasure_code_differences(int damage);

static const struct sl_os *os;
static int top, failures;

static void say(const char *line)
{
    (void)sl_os_write_all(os, 1, line, strlen(line));
}

static void check(bool well, const char *condition, int line)
{
    char text[300];

    if (well)
        return;
    (void)snprintf(text, sizeof text, "line %d: %s (errno %d)\n", line, condition, errno);
    say(text);
    failures++;
}

static void await_test(const char *request)
{
    char answer = 0;

    say(request);
    CHECK(OS(read, 0, &answer, 1) == 1);
}

static int open_in(int dir, const char *path, int flags)
{
    return OS(open, dir, path, flags, 0600, 0);
}

static void put(int dir, const char *path, const char *text)
{
    const int fd = open_in(dir, path, O_WRONLY | O_CREAT | O_TRUNC);

    CHECK(sl_os_write_all(os, fd, text, strlen(text)) == 0 && OS(close, fd) == 0);
}

static bool holds(int dir, const char *path, const char *text)
{
    SL_AUTO_FD file = { os, open_in(dir, path, O_RDONLY) };
    char is[64] = "";

    return sl_os_pread_all(os, file.fd, is, sizeof is - 1, 0) >= 0 && strcmp(is, text) == 0;
}

static void names(void)
{
    struct sl_os_entry entries[4];
    struct stat a, b;

    CHECK(OS(mkdirat, top, "d", 0700) == 0);
    FAILS(OS(mkdirat, top, "d", 0700), EEXIST);
    FAILS(OS(mkdirat, top, "no/d", 0700), ENOENT);
    put(top, "d/a", "first");
    put(top, "b", "second");
    FAILS(open_in(top, "b", NEW), EEXIST);
    FAILS(open_in(top, "b", O_DIRECTORY), ENOTDIR);
    FAILS(open_in(top, "b/c", O_RDONLY), ENOTDIR);
    FAILS(open_in(top, "d", O_RDWR), EISDIR);
    FAILS(OS(open, top, "d/../../x", O_RDONLY, 0, RESOLVE_BENEATH), EXDEV);
    FAILS(OS(unlinkat, top, "d", AT_REMOVEDIR), ENOTEMPTY);
    FAILS(OS(renameat, top, "b", top, "d/a", false), EEXIST);
    FAILS(OS(renameat, top, "b", SL_OS_CWD, "/media/b", true), EROFS);
    const int moved = open_in(top, "b", O_RDWR), replaced = open_in(top, "d/a", O_RDONLY);
    CHECK(OS(renameat, top, "b", top, "d/a", true) == 0 && holds(top, "d/a", "second"));
    FAILS(OS(fstatat, top, "b", &a), ENOENT);
    CHECK(OS(fstat, moved, &a) == 0 && OS(fstatat, top, "d/a", &b) == 0 && a.st_ino == b.st_ino);
    CHECK(OS(fstat, replaced, &a) == 0 && a.st_ino != b.st_ino && a.st_size == 5);
    const int dir = open_in(top, "d", O_DIRECTORY);
    CHECK(OS(list, dir, entries, 4) == 1 && strcmp(entries[0].name, "a") == 0);
    CHECK(entries[0].inode == b.st_ino && OS(list, dir, entries, 4) == 0);
    CHECK(OS(unlinkat, dir, "a", 0) == 0 && OS(unlinkat, top, "d", AT_REMOVEDIR) == 0);
}

/* Sizes on both sides of each limit in disk_file.js, against a copy in memory. */
static void contents(void)
{
    static const struct {
        size_t at, count;
    } writes[] = { { 10, 5 },      { 0, 3 },           { 100, MIB }, { 7, 2 },
                   { 9 * MIB, 1 }, { 8 * MIB - 1, 2 }, { 50, 10 } };
    uint8_t *model = calloc(10, MIB), *read = malloc(10 * MIB);
    const int fd = open_in(top, "file", NEW);
    size_t size = 0;
    struct stat st;

    for (size_t i = 0; i < sizeof writes / sizeof *writes; i++) {
        const size_t at = writes[i].at, count = writes[i].count;
        CHECK(OS(random, model + at, count) == 0);
        CHECK(sl_os_pwrite_all(os, fd, model + at, count, (off_t)at) == 0);
        size = at + count > size ? at + count : size;
        CHECK(OS(fstatat, top, "file", &st) == 0 && (size_t)st.st_size == size);
        CHECK(sl_os_pread_all(os, fd, read, 10 * MIB, 0) == (ssize_t)size);
        CHECK(memcmp(read, model, size) == 0);
    }
    CHECK(OS(ftruncate, fd, 20) == 0 && OS(ftruncate, fd, 30) == 0 && OS(close, fd) == 0);
    memset(model + 20, 0, 10);
    const struct iovec parts[] = { { read, 7 }, { read + 7, 0 }, { read + 7, 100 } };
    CHECK(OS(preadv, open_in(top, "file", O_RDONLY), parts, 3, 0) == 30);
    CHECK(memcmp(read, model, 30) == 0);

    const int scratch = open_in(top, "scratch", NEW);
    CHECK(OS(unlinkat, top, "scratch", 0) == 0);
    CHECK(sl_os_pwrite_all(os, scratch, model, 9 * MIB, 0) == 0 && OS(fsync, scratch) == 0);
    CHECK(sl_os_pread_all(os, scratch, read, 9 * MIB, 0) == (ssize_t)(9 * MIB));
    CHECK(memcmp(read, model, 9 * MIB) == 0 && OS(close, scratch) == 0);
    FAILS(OS(fstatat, top, "scratch", &st), ENOENT);
}

/* PAGE-1 */
static void claims(void)
{
    char disk[SL_OS_DISK_TEXT] = "x";
    struct sl_os_space space;
    struct stat st;

    put(top, "claims", "x");
    const int fd = open_in(top, "claims", O_RDONLY);
    FAILS(OS(drop_cache, fd, 0, 1), ENOSYS);
    FAILS(open_in(top, "claims", O_RDONLY | O_DIRECT), EINVAL);
    FAILS(OS(fstatat, top, "a\u200cb", &st), EINVAL); /* it may exist, so never ENOENT */
    CHECK(OS(disk_names, fd, disk) == 0 && disk[0] == '\0');
    CHECK(OS(space, fd, &space) == 0 && space.in_browser && space.free_bytes == UINT64_MAX);
}

static void hold_lock(void)
{
    CHECK(OS(lock, open_in(top, "lock", O_RDWR | O_CREAT)) == 0);
    FAILS(OS(lock, open_in(top, "lock", O_RDWR)), EWOULDBLOCK);
    await_test("locked\n");
}

static void try_lock(void)
{
    say(OS(lock, open_in(top, "lock", O_RDWR)) == 0 ? "free\n" : "held\n");
}

static void pulled(void)
{
    struct sl_os_entry entry;
    struct stat st;
    char byte;

    CHECK(OS(mkdirat, top, "keeper", 0700) == 0);
    const int dir = open_in(top, "keeper", O_DIRECTORY);
    put(dir, "shard", "old");
    const int reading = open_in(dir, "shard", O_RDONLY), writing = open_in(dir, "temp", NEW);
    CHECK(sl_os_pread_all(os, reading, &byte, 1, 0) == 1 && OS(write, writing, "x", 1) == 1);
    await_test("pull\n");
    FAILS(sl_os_pread_all(os, reading, &byte, 1, 0), ENODEV);
    FAILS(OS(fstatat, dir, "shard", &st), ENODEV);
    FAILS(open_in(dir, "new", NEW), ENODEV);
    FAILS(OS(list, dir, &entry, 1), ENODEV);
    FAILS(OS(close, writing), ENODEV);
    await_test("return\n");
    CHECK(holds(dir, "shard", "changed"));
    FAILS(OS(renameat, dir, "temp", dir, "final", false), ENODEV); /* it lacks its content */
}

static void large_offsets(void)
{
    const int fd = open_in(top, "sparse", O_RDONLY);
    struct stat st;
    char end[4] = "";

    CHECK(OS(fstat, fd, &st) == 0 && st.st_size == (INT64_C(5) << 30) + 3);
    CHECK(sl_os_pread_all(os, fd, end, sizeof end, INT64_C(5) << 30) == 3);
    CHECK(strcmp(end, "end") == 0);
}

static void dates(void)
{
    struct stat st;
    struct tm tm;
    char text[32] = "";

    CHECK(OS(fstatat, top, "sparse", &st) == 0 && st.st_mtim.tv_sec == INT64_C(2222222222));
    CHECK(gmtime_r(&st.st_mtim.tv_sec, &tm) != NULL);
    CHECK(strftime(text, sizeof text, "%F %T", &tm) > 0 &&
          strcmp(text, "2040-06-02 03:57:02") == 0);
    CHECK(localtime_r(&st.st_mtim.tv_sec, &tm) != NULL);
    CHECK(strftime(text, sizeof text, "%R %z", &tm) > 0 && strcmp(text, "07:27 +0330") == 0);
}

static int compare_slowly(const void *a, const void *b, void *direction)
{
    OS(sleep_ms, 1);
    return *(const int *)direction * (*(const int *)a - *(const int *)b);
}

static void sort_and_count(void *mutex, size_t number)
{
    static int count;
    int values[] = { 3, 1, 4, 0, 2 }, direction = number % 2 == 0 ? 1 : -1;

    errno = (int)number + 1;
    qsort_r(values, 5, sizeof *values, compare_slowly, &direction);
    for (int i = 0; i < 5; i++)
        CHECK(values[i] == (direction > 0 ? i : 4 - i));
    sl_mutex_lock(mutex);
    const int before = count++;
    OS(sleep_ms, 2);
    CHECK(count == before + 1 && errno == (int)number + 1);
    sl_mutex_unlock(mutex);
    say("thread\n");
}

static void threads(void)
{
    struct sl_mutex *mutex = NULL;

    CHECK(sl_mutex_new(&mutex, NULL) == SL_OK);
    sl_threads_parallel_for(8, 8, sort_and_count, mutex);
}

static void sleeps(void)
{
    const uint64_t before = os->suspended_ns(os->self);

    await_test("sleep\n");
    CHECK(os->suspended_ns(os->self) - before >= UINT64_C(60000000000));
}

static void simd(void)
{
    CHECK(chacha20_differences(0) == 0 && chacha20_differences(1) > 4000);
    CHECK(erasure_code_differences(0) == 0 && erasure_code_differences(1) > 1000);
}

int main(int argc, char **argv)
{
    static const struct {
        const char *name;
        void (*run)(void);
    } cases[] = {
        { "names", names },       { "contents", contents },
        { "claims", claims },     { "hold_lock", hold_lock },
        { "try_lock", try_lock }, { "pulled", pulled },
        { "dates", dates },       { "large_offsets", large_offsets },
        { "threads", threads },   { "simd", simd },
        { "sleeps", sleeps },
    };

    os = sl_os_real();
    top = argc == 3 ? open_in(SL_OS_CWD, argv[2], O_DIRECTORY) : -1;
    for (size_t i = 0; top >= 0 && i < sizeof cases / sizeof *cases; i++) {
        if (strcmp(argv[1], cases[i].name) == 0) {
            cases[i].run();
            return failures > 0;
        }
    }
    return 2;
}
