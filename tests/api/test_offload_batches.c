/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Disks that cannot keep up sync the folders of several shards at once (transfer/upload_batch.c).
 * This runs with threads on the simulated machine, with any 1 of 3 keepers. After each fault the
 * power is cut, and the first keeper alone must restore the card.
 */
#include <glob.h>
#include <unistd.h>

#define NEED 1u
#include "api/guided_offload_fixture.h"

#define PACKS 9u

enum fault { NO_FAULT, PULLED_AT_SYNC, CABLE_LOOSE_IN_BATCH, KILLED_AT_SYNC };

static struct {
    enum fault fault;
    atomic_uint shards_written, batches; /* at the first keeper */
    unsigned unsynced;                   /* its shards since a folder or the disk was synced */
    unsigned failures_left;
    bool struck;
} run;

static bool other_threads_are_waiting(void)
{
    glob_t threads = { 0 };
    unsigned running = 0;

    world_must(glob("/proc/self/task/*/stat", 0, NULL, &threads) == 0, "list the threads");
    for (size_t i = 0; i < threads.gl_pathc; i++) {
        char line[64] = "";
        FILE *file = fopen(threads.gl_pathv[i], "re");
        if (file == NULL) /* The thread has ended. */
            continue;
        running += fgets(line, sizeof line, file) != NULL && strstr(line, ") R") != NULL ? 1 : 0;
        (void)fclose(file);
    }
    globfree(&threads);
    return running <= 1;
}

/* The disks wait for the card's reader and the later stages, so that shards queue up on any
 * machine, and also under TSan. */
static ssize_t slow_pwritev(void *self, int fd, const struct iovec *from, int count, off_t at)
{
    const struct disk *d = machine_file(self, fd)->disk;

    if (d < &desk.m.disks[KEEPERS] && from[count - 1].iov_len > SL_STORED_ENTRY_BYTES) {
        const unsigned written = d == desk.m.disks ? ++run.shards_written : run.shards_written;
        for (unsigned ms = 0; ms < 2000; ms += 10) {
            (void)usleep(10000);
            pthread_mutex_lock(&desk.m.one);
            const uint64_t read = desk.read_back[CARD] / 2 / SL_SHARD_BYTES;
            pthread_mutex_unlock(&desk.m.one);
            if (ms >= 30 && (read > written || read >= PACKS - 1) && other_threads_are_waiting())
                break;
        }
    }
    return machine_pwritev(self, fd, from, count, at);
}

static int strike(struct machine *m, struct disk *d, enum fault_call call)
{
    if (d != m->disks)
        return 0;
    run.batches += call == CALL_SYNCFS ? 1 : 0;
    /* A shard whose rename is followed by a read, and not by a sync, is in a batch. */
    static enum fault_call previous;
    run.unsynced += previous == CALL_RENAMEAT && call != CALL_FSYNC ? 1 : 0;
    run.unsynced = call == CALL_SYNCFS ? 0 : run.unsynced;
    previous = call;
    const bool due = run.fault == CABLE_LOOSE_IN_BATCH ? call == CALL_PWRITEV && run.unsynced > 0
                                                       : call == CALL_SYNCFS;
    /* A direct write that fails is repeated as a buffered one, which must fail too. */
    if (run.failures_left > 0 && call == CALL_PWRITEV) {
        run.failures_left--;
        return ENODEV;
    }
    if (!due || run.struck || run.fault == NO_FAULT)
        return 0;
    run.struck = true;
    run.failures_left = run.fault == CABLE_LOOSE_IN_BATCH ? 1 : 0;
    m->dead = run.fault == KILLED_AT_SYNC;
    disk_cut(d, 0);
    d->away = run.fault == PULLED_AT_SYNC;
    return ENODEV;
}

static sl_rc offload_to_three(void)
{
    static const char *const without[] = { "k4" };
    struct sl_offload job = world_offload_job(&desk.w);

    job.one_thread = false;
    job.without = without;
    job.without_count = 1;
    memset(desk.read_back, 0, sizeof desk.read_back);
    return world_offload_as(&desk.w, &desk.m.os, &job, "A001", &desk.v);
}

static void check_first_keeper_survives(enum fault fault)
{
    desk_reset();
    desk_card(1, (size_t)PACKS * 4000000u);
    desk_system(false);
    memset(&run, 0, sizeof run);
    run.fault = fault;
    desk.m.os.pwritev = slow_pwritev;
    desk.m.trouble = strike;
    sl_rc rc = offload_to_three();
    CHECK(fault == NO_FAULT ? run.batches > 0 && run.batches < PACKS : run.struck);
    CHECK((rc == SL_OK) == (fault != KILLED_AT_SYNC));
    CHECK(fault != PULLED_AT_SYNC || desk.v.verified == 2);
    desk.m.trouble = NULL;
    desk.m.os.pwritev = machine_pwritev;
    for (unsigned i = 0; i < DISKS; i++)
        disk_cut(&desk.m.disks[i], 0);
    desk_plug_all();
    if (fault == KILLED_AT_SYNC)
        CHECK(offload_to_three() == SL_OK && desk.v.verified == 3);
    if (fault == PULLED_AT_SYNC)
        CHECK_EQ(world_send(&desk.w, &desk.m.os, NULL), SL_OK);
    for (unsigned i = 1; i < KEEPERS; i++)
        desk.m.disks[i].away = true;
    CHECK(desk_restores("camera/A001"));
}

/* SAFE-10 */
static void slow_disk__syncs_in_batches_and_survives_a_power_cut_after_the_verdict(void)
{
    check_first_keeper_survives(NO_FAULT);
}

static void disk_pulled_before_the_sync__gets_its_batch_from_the_spool(void)
{
    check_first_keeper_survives(PULLED_AT_SYNC);
}

static void disk_that_reconnects_in_a_batch__gets_the_batch_again(void)
{
    check_first_keeper_survives(CABLE_LOOSE_IN_BATCH);
}

static void power_cut_before_the_sync__loses_no_finished_part(void)
{
    check_first_keeper_survives(KILLED_AT_SYNC);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(desk_found),
        CASE(slow_disk__syncs_in_batches_and_survives_a_power_cut_after_the_verdict),
        CASE(disk_pulled_before_the_sync__gets_its_batch_from_the_spool),
        CASE(disk_that_reconnects_in_a_batch__gets_the_batch_again),
        CASE(power_cut_before_the_sync__loses_no_finished_part),
    };
    const int status = check_run(cases, sizeof cases / sizeof *cases);

    desk_end();
    return status;
}
