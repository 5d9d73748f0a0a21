/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Whole offloads with slow devices, and the progress from which a restore's time left is estimated.
 * The clock moves only while a simulated device works.
 */
#include "fake/world.h"

#define SECOND UINT64_C(1000000000)
#define CLIP   22000000u

static struct world w;
static struct sl_verdict verdict;
static struct sl_slow_devices slow;
static uint64_t now_ns;
static const char *slow_folder; /* It reads and writes 1 MB/s. */
static uint64_t folder_sync_ns;
static struct sl_progress reports[64];
static size_t report_count;

static uint64_t read_clock(void *)
{
    return now_ns;
}

static ssize_t spend_time(int fd, ssize_t bytes)
{
    if (bytes > 0 && slow_folder != NULL && strstr(world_os_path(fd), slow_folder) != NULL)
        now_ns += (uint64_t)bytes * 1000;
    return bytes;
}

static ssize_t slow_preadv(void *self, int fd, const struct iovec *to, int count, off_t at)
{
    return spend_time(fd, world_os_preadv(self, fd, to, count, at));
}

static ssize_t slow_pwritev(void *self, int fd, const struct iovec *from, int count, off_t at)
{
    return spend_time(fd, world_os_pwritev(self, fd, from, count, at));
}

static int slow_fsync(void *self, int fd)
{
    struct stat st;

    now_ns += fstat(fd, &st) == 0 && S_ISDIR(st.st_mode) ? folder_sync_ns : 0;
    return world_os_fsync(self, fd);
}

static void offload(const char *roll)
{
    static struct world_os disk;
    struct sl_offload job = world_offload_job(&w);

    job.slow = &slow;
    (void)world_os_start(&disk);
    disk.fault.os.monotonic_ns = read_clock;
    disk.fault.os.preadv = slow_preadv;
    disk.fault.os.pwritev = slow_pwritev;
    disk.fault.os.fsync = slow_fsync;
    CHECK_EQ(world_offload_as(&w, &disk.fault.os, &job, roll, &verdict), SL_OK);
}

static void begin(void)
{
    world_new(&w, 2, 1);
    world_file(&w, "card/a.bin", 1, CLIP);
    now_ns = SECOND;
    slow_folder = NULL;
    folder_sync_ns = 0;
}

static void offload__names_a_slow_card_and_is_safe(void)
{
    begin();
    slow_folder = "/card/";
    offload("A001");
    CHECK(world_said(&w, "the card or its reader is slow: it reads 1 MB/s"));
    CHECK(slow.card_bytes_s > 900000 && slow.card_bytes_s < 1100000);
    CHECK_EQ(slow.keeper_count, 0);
    world_end(&w);
}

static void offload__names_a_slow_keeper_but_not_slow_folder_syncs(void)
{
    char folder[FOLDER_TEXT * 4];

    begin();
    (void)snprintf(folder, sizeof folder, "%s/", world_keeper(&w, 2));
    slow_folder = folder;
    folder_sync_ns = 5 * SECOND;
    offload("A001");
    CHECK(world_said(&w, "is slow: its disk writes 1 MB/s"));
    CHECK_EQ(slow.card_bytes_s, 0);
    CHECK_EQ(slow.keeper_count, 1);
    CHECK(strchr(slow.keepers[0].name, '2') != NULL);
    world_end(&w);
}

static void note_progress(void *, const struct sl_progress *p)
{
    if (strcmp(p->task, "restore") == 0 && report_count < sizeof reports / sizeof *reports)
        reports[report_count++] = *p;
}

/* The progress must rise with every pack, and end at the size of what was asked for. */
static void restore_and_check_progress(const char *what, const char *dest, uint64_t bytes)
{
    static struct sl_restored restored;
    const struct sl_restore job = { .at = world_at(&w, "abroad"),
                                    WORLD_ONE_PATH(what),
                                    .dest = world_path(&w, dest),
                                    .one_thread = true };
    struct sl *sl = world_start(&w, NULL);

    if (sl == NULL)
        abort();
    sl->callbacks.progress = note_progress;
    report_count = 0;
    CHECK_EQ(world_finish(&w, sl, world_restore_job(sl, &job, &restored, &w.err)), SL_OK);
    CHECK(report_count >= 2 && reports[report_count - 1].done_bytes == bytes);
    for (size_t i = 0; i < report_count; i++) {
        CHECK_EQ(reports[i].all_bytes, bytes);
        CHECK(reports[i].done_bytes > (i > 0 ? reports[i - 1].done_bytes : 0) ||
              reports[i].done_bytes == bytes);
    }
}

static void restore__counts_what_was_asked_for_also_inside_a_clip(void)
{
    begin();
    world_file(&w, "card/b.bin", 2, 6000000);
    slow_folder = "/card/"; /* Parts end by the clock, so a clip is split between them. */
    folder_sync_ns = WORLD_PART_NS / 6;
    offload("A001");
    CHECK(verdict.parts > 1);
    w.card = "other";
    world_file(&w, "other/c.bin", 3, 5000000);
    offload("A002");
    restore_and_check_progress("camera/A001/a.bin", "clip", CLIP);
    restore_and_check_progress("camera", "all", CLIP + 11000000);
    CHECK_EQ(reports[report_count - 1].skipped_bytes, 0);
    CHECK_EQ(unlink(world_path(&w, "all/A002/c.bin")), 0);
    restore_and_check_progress("camera", "all", CLIP + 11000000);
    /* Verifying the existing files shows progress too, but adds nothing to the speed. */
    CHECK(reports[0].done_bytes < CLIP);
    for (size_t i = 0; i < report_count; i++)
        CHECK_EQ(reports[i].skipped_bytes,
                 reports[i].done_bytes < CLIP + 6000000 ? reports[i].done_bytes : CLIP + 6000000);
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(offload__names_a_slow_card_and_is_safe),
        CASE(offload__names_a_slow_keeper_but_not_slow_folder_syncs),
        CASE(restore__counts_what_was_asked_for_also_inside_a_clip),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
