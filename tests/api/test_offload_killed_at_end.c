/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The end of an offload on a machine that can only write. The process is killed at each change to
 * the home, up to the moment when it forgets its cards. The same command then sends no card and no
 * proxy clip twice, and leaves nothing behind.
 */
#include "fake/world.h"
#include "sample.h"

#define SHORT_STRIDE 7u

static struct world w;
static unsigned safe_cards;
static struct sl *to_stop; /* after the first verdict; or NULL */

static sl_rc hear(void *who, const struct sl_queued *card, const struct sl_verdict *v,
                  const struct sl_err *outcome, struct sl_err *err)
{
    (void)who;
    (void)card;
    (void)err;
    safe_cards += v->safe && outcome->rc == SL_OK ? 1 : 0;
    if (to_stop != NULL)
        sl_stop(to_stop);
    return SL_OK;
}

/* As the command does it. The first card has a proxy clip that the camera wrote. */
static sl_rc offload_both(const struct sl_os *os, bool stops)
{
    char paths[3][FOLDER_TEXT * 4];
    const struct sl_queued cards[] = { { paths[0], "A001" }, { paths[1], "B001" } };
    struct sl_offload job = world_offload_job(&w);
    struct sl *sl = world_start(&w, os);

    (void)snprintf(paths[0], sizeof paths[0], "%s/one", w.dir);
    (void)snprintf(paths[1], sizeof paths[1], "%s/two", w.dir);
    (void)snprintf(paths[2], sizeof paths[2], "%s/reports", w.dir);
    job.report.dir = paths[2];
    job.remember = job.proxies = true;
    safe_cards = 0;
    to_stop = stops ? sl : NULL;
    if (sl == NULL)
        return w.rc;
    sl_rc rc = sl_offload_cards(sl, &job, cards, 2, hear, NULL, &w.err);
    sl_offload_done(sl);
    return world_finish(&w, sl, rc);
}

static void begin(void)
{
    world_new(&w, 2, 1);
    world_file(&w, "one/M4ROOT/CLIP/C0001.MP4", 1, 70000);
    world_file(&w, "one/M4ROOT/SUB/C0001S03.MP4", 2, 3000);
    world_file(&w, "two/b.bin", 3, 5000);
    world_folder(&w, "reports");
}

static void each_roll_is_there_once(void)
{
    struct sl_status s = { 0 };

    CHECK_EQ(safe_cards, 2);
    CHECK_EQ(world_count(&w, "on-set", "state"), 0);
    CHECK_EQ(world_status(&w, NULL, &s), SL_OK);
    CHECK_EQ(s.roll_count, 3);
}

static struct world_os mortal;
static uint64_t dies_at, changes;

static void die_at_a_change_of_state(int dir)
{
    if (strstr(world_os_path(dir), "/state") != NULL && ++changes == dies_at)
        _exit(WORLD_KILLED);
}

static int rename_or_die(void *self, int dir, const char *from, int to_dir, const char *to,
                         bool replace)
{
    die_at_a_change_of_state(to_dir);
    int rc = fault_renameat(self, dir, from, to_dir, to, replace);
    if (rc == 0)
        die_at_a_change_of_state(to_dir);
    return rc;
}

/* Once the first retired file is gone, only the exit is left. */
static int unlink_or_die(void *self, int dir, const char *path, int flags)
{
    die_at_a_change_of_state(dir);
    if (strstr(path, ".done") != NULL)
        dies_at = 0;
    return fault_unlinkat(self, dir, path, flags);
}

static void dying(void *who)
{
    (void)who;
    (void)world_os_start(&mortal);
    mortal.fault.os.renameat = rename_or_die;
    mortal.fault.os.unlinkat = unlink_or_die;
    CHECK_EQ(offload_both(&mortal.fault.os, false), SL_OK);
}

static void offload__killed_at_any_change_of_state_sends_nothing_twice(void)
{
    const int before = check_failures;

    begin();
    world_freeze(&w);
    for (dies_at = sample_first(1, SHORT_STRIDE); check_failures == before;
         dies_at += sample_step(1, SHORT_STRIDE)) {
        world_thaw(&w);
        int ended = world_apart(dying, NULL);
        if (ended != WORLD_KILLED) {
            CHECK_EQ(ended, 0);
            break;
        }
        CHECK_EQ(offload_both(NULL, false), SL_OK);
        each_roll_is_there_once();
        CHECK_EQ(world_restore(&w, NULL, "camera/A001-proxies", "back", NULL), SL_OK);
    }
    printf("# the last kill was at change %ju; %s\n", (uintmax_t)dies_at, w.err.text);
    CHECK(dies_at > 20);
    world_end(&w);
}

static void offload__stopped_after_its_first_card_does_not_send_that_again(void)
{
    begin();
    CHECK_EQ(offload_both(NULL, true), SL_E_CANCELLED);
    CHECK_EQ(safe_cards, 1);
    CHECK_EQ(offload_both(NULL, false), SL_OK);
    each_roll_is_there_once();
    world_end(&w);
}

/* What remains of a safe card is no reason to call it safe again. */
static void offload__repeated_checks_the_card_and_the_keepers(void)
{
    struct stat st;

    begin();
    CHECK_EQ(offload_both(NULL, true), SL_E_CANCELLED);
    world_freeze(&w);
    world_hide(&w, 1, true);
    CHECK_EQ(offload_both(NULL, false), SL_E_UNSAFE);
    CHECK_EQ(safe_cards, 0);
    world_thaw(&w);
    const char *clip = "one/M4ROOT/CLIP/C0001.MP4";
    CHECK_EQ(stat(world_path(&w, clip), &st), 0);
    world_file(&w, clip, 9, 70000);
    const struct timespec times[] = { st.st_atim, st.st_mtim };
    CHECK_EQ(utimensat(AT_FDCWD, world_path(&w, clip), times, 0), 0);
    CHECK_EQ(offload_both(NULL, false), SL_OK);
    CHECK_EQ(world_count(&w, "on-set", "state"), 0);
    CHECK_EQ(world_restore(&w, NULL, "camera/A001~2", "back", NULL), SL_OK);
    CHECK(world_same(&w, "one/M4ROOT", "back/M4ROOT"));
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(offload__killed_at_any_change_of_state_sends_nothing_twice),
        CASE(offload__stopped_after_its_first_card_does_not_send_that_again),
        CASE(offload__repeated_checks_the_card_and_the_keepers),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
