/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Erases a simulated card of a few clusters, with the faults that no image shows: a Mac's "._"
 * files, a full folder, and a disk that claims more than it will ever be given.
 */
#include <ftw.h>

#include "check.h"
#include "context/library_state.h"
#include "erase/erase.h"
#include "fake/plugged_disks.h"

#define CARD     "/media/mina/CARD"
#define CLUSTER  (128u << 10)
#define CLUSTERS 45u

static struct world {
    char top[FOLDER_TEXT];
    struct sl *sl;
    struct sl_err err;
    bool is_mac, has_full_folder, has_partitions;
    uint64_t used, written, sound_bytes;
} world;

static int add_clusters(const char *, const struct stat *st, int type, struct FTW *)
{
    world.used += type == FTW_F ? ((uint64_t)st->st_size + CLUSTER - 1) / CLUSTER : 0;
    return 0;
}

static uint64_t free_clusters(void)
{
    world.used = 0;
    CHECK_EQ(nftw(plugged_path(CARD), add_clusters, 8, FTW_PHYS), 0);
    return CLUSTERS - world.used;
}

static int fake_open(void *self, int dir, const char *path, int flags, mode_t mode,
                     uint64_t resolve)
{
    const bool is_filler = (flags & O_EXCL) != 0;
    char sidecar[32];

    if (is_filler && world.has_full_folder && strcmp(path, "0000/000") != 0) {
        errno = ENOSPC;
        return -1;
    }
    if (is_filler && world.is_mac && world.written < CLUSTERS * CLUSTER / 2) {
        (void)snprintf(sidecar, sizeof sidecar, "%.5s._%s", path, path + 5);
        SL_AUTO_FD file = { sl_os_real(),
                            openat(dir, sidecar, O_WRONLY | O_CREAT | O_CLOEXEC, 0600) };
        CHECK_EQ(ftruncate(file.fd, 4096), 0);
    }
    return sl_os_real()->open(self, dir, path, flags & ~O_DIRECT, mode, resolve);
}

static ssize_t fake_write(void *self, int fd, const struct iovec *from, int count, off_t at)
{
    const off_t end = at + (off_t)from->iov_len;

    if (world.sound_bytes == 0 && from->iov_len > free_clusters() * CLUSTER) {
        errno = ENOSPC;
        return -1;
    }
    world.written += from->iov_len;
    if (world.sound_bytes > 0 && world.written > world.sound_bytes)
        return ftruncate(fd, end) == 0 ? (ssize_t)from->iov_len : -1;
    return sl_os_real()->pwritev(self, fd, from, count, at);
}

static int fake_space(void *, int, struct sl_os_space *ret)
{
    *ret = (struct sl_os_space){ .free_bytes = (uint64_t)CLUSTERS * CLUSTER,
                                 .cluster_bytes = CLUSTER };
    return 0;
}

static ssize_t fake_volumes(void *, int, struct sl_os_volume *ret, size_t)
{
    ret[0] = (struct sl_os_volume){ .holds_file = true };
    ret[1] = (struct sl_os_volume){ .reserved = !world.has_partitions };
    return 2;
}

static int fake_stat(void *self, int dir, const char *path, struct stat *ret)
{
    return sl_os_real()->fstatat(self, dir, path[0] == '/' ? plugged_path(path) : path, ret);
}

static int fake_sync(void *, int)
{
    return 0;
}

static void begin(struct world faults)
{
    static struct sl_os os;

    world = faults;
    os = *sl_os_real();
    os.open = fake_open;
    os.pwritev = fake_write;
    os.space = fake_space;
    os.volumes = fake_volumes;
    os.fstatat = fake_stat;
    os.fsync = os.syncfs = fake_sync;
    folder_new("/var/tmp", world.top);
    plugged_begin(&os, world.top);
    plugged_add(CARD, "exfat");
    CHECK_EQ(sl_library_start_with_os(&os, &(struct sl_callbacks){ 0 }, &world.sl, NULL), SL_OK);
}

static void end(void)
{
    sl_end(world.sl);
    folder_remove(world.top);
}

static sl_rc agree(void *, const struct sl_erase_plan *, struct sl_err *)
{
    return SL_OK;
}

static void expect_no_unplugging(void *, enum sl_erase_step step)
{
    CHECK_EQ(step, SL_ERASE_REMOVE);
}

static sl_rc erase(uint64_t *bytes)
{
    const struct sl_erase job = { .folder = CARD,
                                  .confirm = agree,
                                  .instruct = expect_no_unplugging };

    return sl_erase_volume(world.sl, &job, bytes, &world.err);
}

/* ERASE-4 */
static void every_cluster__is_written_also_on_a_mac(void)
{
    for (int is_mac = 0; is_mac < 2; is_mac++) {
        uint64_t bytes = 0;
        begin((struct world){ .is_mac = is_mac });
        CHECK_EQ(erase(&bytes), SL_OK);
        CHECK_EQ(bytes, CLUSTERS * CLUSTER);
        CHECK_EQ(rmdir(plugged_path(CARD)), 0);
        end();
    }
}

static void full_folder__is_not_a_full_card(void)
{
    begin((struct world){ .has_full_folder = true });
    CHECK_EQ(erase(&(uint64_t){ 0 }), SL_E_SYSTEM);
    CHECK(strstr(world.err.text, "not full") != NULL);
    CHECK(rmdir(plugged_path(CARD)) != 0); /* It must not look erased. */
    end();
}

/* ERASE-1 */
static void second_partition__is_refused(void)
{
    begin((struct world){ .has_partitions = true });
    CHECK_EQ(erase(&(uint64_t){ 0 }), SL_E_REFUSED);
    CHECK_EQ(rmdir(plugged_path(CARD)), 0);
    end();
}

/* ERASE-6 */
static void endless_counterfeit__fails_early(void)
{
    begin((struct world){ .sound_bytes = 64u << 20 });
    CHECK_EQ(erase(&(uint64_t){ 0 }), SL_E_BROKEN);
    CHECK(strstr(world.err.text, "counterfeit") != NULL);
    CHECK_EQ(world.written, 2 * world.sound_bytes);
    end();
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(every_cluster__is_written_also_on_a_mac),
        CASE(full_folder__is_not_a_full_card),
        CASE(second_partition__is_refused),
        CASE(endless_counterfeit__fails_early),
    };
    return check_run(cases, sizeof cases / sizeof *cases);
}
