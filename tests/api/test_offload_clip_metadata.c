/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a report says of clips is not the same in every run, and an offload that was killed goes on
 * all the same; a clip that hangs its decoder is given up. No real clip is needed for either.
 */
#include "fake/world.h"

#define MINUTE_NS UINT64_C(61000000000)

struct attempt {
    struct world *w;
    uint64_t at;
};

/* With --low-memory the report says nothing of single clips; the next run's does. */
static void dying(void *who)
{
    static struct world_os os;
    struct attempt *a = who;
    struct sl_offload job = world_offload_job(a->w);

    (void)world_os_start(&os);
    os.dies_at = a->at;
    os.chosen = FAULT_BIT(CALL_RENAMEAT);
    os.jump_ns = WORLD_PART_NS;
    job.at.low_memory = true;
    CHECK_EQ(world_offload_as(a->w, &os.fault.os, &job, "A001", NULL), SL_OK);
}

static bool file_has(const struct world *w, const char *name, const char *what)
{
    char text[16384] = "";
    FILE *f = fopen(world_path(w, name), "re");

    if (f != NULL) {
        text[fread(text, 1, sizeof text - 1, f)] = '\0';
        (void)fclose(f);
    }
    return strstr(text, what) != NULL;
}

static void offload__goes_on_behind_a_report_that_would_be_another_now(void)
{
    unsigned mixed = 0; /* the page is the killed run's, and the object the next one's */
    int ended = WORLD_KILLED;
    struct world w;

    world_new(&w, 2, 1);
    world_file(&w, "card/C0001.MP4", 1, 5000);
    world_freeze(&w);
    for (uint64_t at = 1; ended == WORLD_KILLED && mixed == 0; at += 2) {
        struct attempt a = { &w, at };
        world_thaw(&w);
        ended = world_apart(dying, &a);
        CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
        CHECK(strstr(w.heard, "starts again") == NULL);
        CHECK_EQ(world_restore(&w, NULL, "camera/A001/safelight-report", "back", NULL), SL_OK);
        mixed += file_has(&w, "back/safelight-report/A001.html", "--low-memory") &&
                 file_has(&w, "back/safelight-report/A001.json", "\"foreign\"");
    }
    CHECK(mixed > 0);
    world_end(&w);
}

/* Its table and its object are each larger than a pack; without the clip, parts end within them. */
static void report__of_clips_is_not_cut_by_the_end_of_a_part(void)
{
    static struct world_os os;
    char path[3300] = "card";
    struct sl_verdict v, plain;
    struct world w;

    world_new(&w, 2, 1);
    for (size_t len = 4; len < 3000; len += 250) {
        memset(path + len, 'x', 250);
        path[len] = '/';
    }
    world_file(&w, "card/C0001.MP4", 1, 10);
    int dir = open(world_path(&w, "card"), O_PATH | O_CLOEXEC);
    for (char *end = path + 5; end != NULL;) {
        end = strchr(end + 1, '/');
        if (end != NULL)
            *end = '\0';
        world_must(mkdirat(dir, path + 5, 0700) == 0, "a folder");
        if (end != NULL)
            *end = '/';
    }
    for (unsigned i = 0; i < 1500; i++) {
        (void)snprintf(path + 3004, 16, "/%u", i);
        world_must(close(openat(dir, path + 5, O_WRONLY | O_CREAT | O_CLOEXEC, 0600)) == 0, "file");
    }
    (void)close(dir);
    (void)world_os_start(&os);
    os.jump_ns = WORLD_PART_NS;
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", &v), SL_OK);
    world_must(rename(world_path(&w, "card/C0001.MP4"), world_path(&w, "card/C0001.TXT")) == 0,
               "no clip");
    CHECK_EQ(world_offload(&w, &os.fault.os, "A002", &plain), SL_OK);
    CHECK(v.packs == plain.packs && v.parts < plain.parts);
    world_end(&w);
}

static atomic_uint_fast64_t slept_ns;

/* A program that says nothing, and then a minute has gone by. */
static int start_sleeper(void *, const struct sl_os_start_args *how, struct sl_os_child *ret)
{
    static const char *const sleeps[] = { "sleep", "3000", NULL };
    struct sl_os_start_args other = *how;

    other.argv = sleeps;
    slept_ns += MINUTE_NS;
    return sl_os_real()->start(NULL, &other, ret);
}

static uint64_t hurried_ns(void *)
{
    return sl_os_real()->monotonic_ns(NULL) + slept_ns;
}

static void clip__that_hangs_its_decoder_is_named_and_saved(void)
{
    static struct world_os disk;
    struct sl_os os = *world_os_start(&disk);
    struct world w;

    os.start = start_sleeper;
    os.monotonic_ns = hurried_ns;
    world_new(&w, 2, 1);
    world_folder(&w, "card");
    world_must(folder_write(world_path(&w, "card/C0001.MP4"), "....ftypisom", 12) == 0, "a clip");
    struct sl_offload job = world_offload_job(&w);
    job.report.all_clips = true;
    CHECK_EQ(world_offload_as(&w, &os, &job, "A001", NULL), SL_OK);
    CHECK(world_said(&w, "the report has no picture of 'C0001.MP4': ffmpeg made no progress"));
    CHECK(waitpid(-1, NULL, WNOHANG) < 0); /* it was ended, and waited for */
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
    CHECK(world_same(&w, "card", "back"));
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(offload__goes_on_behind_a_report_that_would_be_another_now),
        CASE(report__of_clips_is_not_cut_by_the_end_of_a_part),
        CASE(clip__that_hangs_its_decoder_is_named_and_saved),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
