/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * How much memory an offload and a restore take for packs and shards, where any 3 of 5 keepers
 * suffice: what they ask the system for, so that no pace of a disk or a line moves it. With the
 * program itself, 16 MiB at most, that is 128 MiB. A sanitizer has an allocator of its own.
 */
#include <pthread.h>

#include "api/restore_fixture.h"

#define LARGE       ((size_t)256 << 10)
#define BUFFERS_MAX 256u
#define ALLOWED     112u /* MiB */

void *libc_memalign(size_t align, size_t bytes) __asm__("__libc_memalign");
void libc_free(void *at) __asm__("__libc_free");

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct {
    void *at;
    size_t bytes;
} buffers[BUFFERS_MAX];
static size_t held, max_bytes;

static void note(void *was, void *is, size_t bytes)
{
    size_t i = 0;

    pthread_mutex_lock(&lock);
    while (i < BUFFERS_MAX && buffers[i].at != was)
        i++;
    if (i < BUFFERS_MAX) {
        held = held - buffers[i].bytes + bytes;
        max_bytes = held > max_bytes ? held : max_bytes;
        buffers[i].at = is;
        buffers[i].bytes = bytes;
    }
    pthread_mutex_unlock(&lock);
}

void *aligned_alloc(size_t align, size_t bytes)
{
    void *at = libc_memalign(align, bytes);

    if (at != NULL && bytes >= LARGE)
        note(NULL, at, bytes);
    return at;
}

void free(void *at)
{
    if (at != NULL)
        note(at, NULL, 0);
    libc_free(at);
}

static bool within(const char *what)
{
    printf("# %s: %zu MiB, %u are allowed\n", what, max_bytes >> 20, ALLOWED);
    /* they were counted */
    return max_bytes > (size_t)ALLOWED << 19 && max_bytes <= (size_t)ALLOWED << 20;
}

static void buffers__of_packs_fit_128_MiB_with_the_program(void)
{
    struct world w;

    world_new(&w, 5, 3);
    w.threads = true;
    out_card(&w);
    CHECK_EQ(world_offload(&w, NULL, "FEW", NULL), SL_OK);
    max_bytes = held;
    CHECK_EQ(world_restore(&w, NULL, "camera/FEW", "few", NULL), SL_OK);
    /* no room for packs that it does not have */
    CHECK(max_bytes > 0 && max_bytes <= (size_t)ALLOWED << 19);
    max_bytes = held;
    world_file(&w, "card/CLIP/C0004.MXF", 10, 80000000); /* more packs than are under way at once */
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    CHECK(within("offload"));
    max_bytes = held;
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
    CHECK(within("restore"));
    CHECK(world_same(&w, "card", "back"));
    out_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(buffers__of_packs_fit_128_MiB_with_the_program),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
