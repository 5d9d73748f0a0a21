/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Worlds of the hunt (test_in_hunt.c) whose card is cleared as soon as it is safe. Wherever that
 * breaks off: a clip that is gone from the card comes back from keepers, and a card with film
 * beneath says so. The card is FAT in a reader here, which is full as soon as zeros are written.
 */
#pragma once

#include <sys/sysmacros.h>

#include "api/simulator_two_cards.h"
#include "base/mounts.h"
#include "card/card.h"
#include "fake/machine.h"
#include "fake/world.h"

#define HUNT_CLEARS (check_short_form() ? 5u : 100u / CHECK_SPARSE)

static struct {
    struct disk *card, *mounts;        /* mounts: holds the kernel's list of them */
    struct disk before;                /* the card, when the first of its clips went */
    bool wanted, clears, took, filled; /* wanted: by the worlds to come */
    uint64_t dies_in; /* so many removals: the process ends, or the power goes; 0: never */
    unsigned worlds, taken, whole; /* so many; with a card that lost a clip; that lost all */
} hunt_clear;

static inline bool hunt_clear_is_card(struct machine *m, int fd)
{
    return hunt_clear.clears && fd >= MACHINE_FD && machine_file(m, fd)->disk == hunt_clear.card;
}

static inline int hunt_clear_open(void *self, int dir, const char *path, int flags, mode_t mode,
                                  uint64_t resolve)
{
    if (hunt_clear_is_card(self, dir) && machine_file(self, dir)->node == 0) {
        if (strcmp(path, "..") == 0) /* what it is mounted on is none of it */
            return machine_open(self, dir, hunt_clear.mounts->path, flags, mode, resolve);
        if ((flags & O_CREAT) != 0 && strncmp(path, "FILL", 4) != 0) {
            errno = ENOSPC;
            return -1;
        }
    }
    return machine_open(self, dir, path, flags, mode, resolve);
}

static inline ssize_t hunt_clear_pwritev(void *self, int fd, const struct iovec *from, int count,
                                         off_t at)
{
    if (!hunt_clear_is_card(self, fd))
        return machine_pwritev(self, fd, from, count, at);
    hunt_clear.filled = true;
    errno = ENOSPC;
    return -1;
}

static inline int hunt_clear_unlinkat(void *self, int dir, const char *path, int flags)
{
    struct machine *m = self;

    if (!hunt_clear_is_card(m, dir))
        return machine_unlinkat(self, dir, path, flags);
    if (!hunt_clear.took && strncmp(path, "FILL", 4) != 0) {
        disk_copy(&hunt_clear.before, hunt_clear.card);
        hunt_clear.took = true;
    }
    m->dead |= hunt_clear.dies_in > 0 && --hunt_clear.dies_in == 0;
    return machine_unlinkat(self, dir, path, flags);
}

static inline int hunt_clear_space(void *self, int fd, struct sl_os_space *ret)
{
    int rc = machine_space(self, fd, ret);

    if (rc == 0 && hunt_clear_is_card(self, fd)) {
        ret->cluster_bytes = 1;
        ret->used_bytes = 0;
        ret->free_bytes = 0;
    }
    return rc;
}

static inline int hunt_clear_medium(void *self, int fd, struct sl_os_medium *ret)
{
    struct stat st;

    if (machine_fstat(self, fd, &st) != 0)
        return -1;
    *ret = (struct sl_os_medium){ .fs_type = SL_OS_FS_FAT,
                                  .number = hunt_clear_is_card(self, fd) ? 7 : 0,
                                  .card = hunt_clear_is_card(self, fd) };
    return 0;
}

/* The desktop unmounts no card on which something is open. */
static inline int hunt_clear_run(void *self, const char *const *argv, struct sl_buf *out)
{
    struct machine *m = self;
    int open = 0;

    (void)out;
    disk_must(strcmp(argv[0], "udisksctl") == 0);
    for (unsigned i = 0; i < MACHINE_FILES; i++)
        open += m->files[i].disk == hunt_clear.card ? 1 : 0;
    return m->dead || open > 0 ? 1 : 0;
}

static inline void hunt_clear_start(struct machine *m, struct disk *card)
{
    m->os.open = hunt_clear_open;
    m->os.pwritev = hunt_clear_pwritev;
    m->os.unlinkat = hunt_clear_unlinkat;
    m->os.space = hunt_clear_space;
    m->os.medium = hunt_clear_medium;
    m->os.run = hunt_clear_run;
    hunt_clear.card = card;
    hunt_clear.mounts = machine_disk(m, "/none", "mounts");
}

/* After the card was made: a camera's, in a reader. */
static inline void hunt_clear_begin(struct machine *m, uint64_t seed)
{
    char line[80];
    unsigned number = (unsigned)(hunt_clear.card - m->disks) + 1; /* as machine_stat() has it */
    struct disk *d = hunt_clear.mounts;

    hunt_clear.took = hunt_clear.filled = false;
    hunt_clear.dies_in = hunt_card_draw(seed, 110, 3) ? 0 : 1 + fault_mix(seed) % 5;
    hunt_clear.clears = hunt_clear.wanted && !hunt_has_second(seed);
    d->path = hunt_clear.clears ? "/proc/self" : "/none";
    if (!hunt_clear.clears)
        return;
    hunt_clear.worlds++;
    disk_file(hunt_clear.card, "CLIP", "C0001.MXF", seed, 900);
    disk_sync_all(hunt_clear.card);
    disk_clear(d);
    disk_new(d, "/proc/self", "mounts");
    int len = snprintf(line, sizeof line, "36 35 %u:%u / /media/card rw - vfat /dev/sdb1 rw\n",
                       major(number), minor(number));
    disk_file(d, "", strrchr(SL_MOUNTS_TABLE_PATH, '/') + 1, 0, (size_t)len);
    struct disk_node *n = &d->nodes[disk_look(d, 0, strrchr(SL_MOUNTS_TABLE_PATH, '/') + 1)];
    memcpy(n->seen->at, line, (size_t)len);
    disk_sync_all(d);
}

static inline sl_rc hunt_clear_offload(struct world *w, const struct sl_os *os,
                                       struct sl_verdict *v)
{
    struct sl_offload job = world_offload_job(w);

    job.clear = true;
    return world_offload_as(w, os, &job, "A001", v);
}

static const char *const HUNT_CLIPS[] = { "CLIP/a.bin", "b", "CLIP/C0001.MXF" };

static inline bool hunt_clear_has(const char *path)
{
    return disk_look(hunt_clear.card, 0, path) >= 0;
}

/* Whether a clip is gone; after the machine has begun anew. */
static inline bool hunt_clear_took(void)
{
    unsigned gone = 0;

    for (size_t i = 0; hunt_clear.took && i < 3; i++)
        gone += hunt_clear_has(HUNT_CLIPS[i]) ? 0 : 1;
    if (gone == 0)
        return false;
    bool silent =
        !hunt_clear.filled && !hunt_clear_has("FILL0000.BIN") && !hunt_clear_has("FILL0001.BIN");
    CHECK(!silent);
    return true;
}

static inline bool hunt_clear_came_back(const struct disk *back)
{
    unsigned gone = 0;

    for (size_t i = 0; i < 3; i++) {
        gone += hunt_clear_has(HUNT_CLIPS[i]) ? 0 : 1;
        if (!hunt_clear_has(HUNT_CLIPS[i]) &&
            !hunt_same_file(back, &hunt_clear.before, HUNT_CLIPS[i]))
            return false;
    }
    hunt_clear.taken += gone > 0 ? 1 : 0;
    hunt_clear.whole += gone == 3 ? 1 : 0;
    return true;
}

static inline void hunt_clear_tell(bool one)
{
    printf("#> %u cards were to be cleared: %u lost a clip, %u of these all\n", hunt_clear.worlds,
           hunt_clear.taken, hunt_clear.whole);
    CHECK(one || (hunt_clear.whole * 5 > hunt_clear.worlds && hunt_clear.taken > hunt_clear.whole));
}
