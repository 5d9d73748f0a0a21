/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The program itself, with its threads, offloads a card of three packs and is killed at points that
 * are spread over the whole run; the same offload then goes on. Every byte comes back, and nothing
 * is sent twice but the one part that was under way. POINTS=N: so many instead of a thousand.
 */
#include "api/reasons.h"
#include "fake/kill_at.h"
#include "fake/world.h"
#include "sample.h"

#define SHORT_STRIDE 127u

#define POINTS  1000u
#define HELPERS 2u /* each with a world of its own */
#define KEEPERS 2u
#define PACKS   3u

/* By its counted calls the run is `*calls` long. */
static int offload_and_kill(const struct world *w, uint64_t at, uint64_t *calls)
{
    char program[4096], home[FOLDER_TEXT * 4], card[FOLDER_TEXT * 4];
    char *argv[] = { program,
                     (char[]){ "--home" },
                     home,
                     (char[]){ "offload" },
                     card,
                     (char[]){ "--to" },
                     (char[]){ "camera" },
                     (char[]){ "--roll" },
                     (char[]){ "A001" },
                     (char[]){ "--quiet" },
                     NULL };

    (void)snprintf(program, sizeof program, "%s", getenv("SAFELIGHT"));
    (void)snprintf(home, sizeof home, "%s", world_path(w, "on-set"));
    (void)snprintf(card, sizeof card, "%s", world_path(w, "card"));
    return kill_at(argv, at, calls);
}

static void goes_on(struct world *w)
{
    size_t before = world_count(w, "keepers", "f");
    struct sl_verdict v;

    if (world_offload(w, NULL, "A001", &v) != SL_OK) /* which the killed run knew, and noted */
        CHECK(w->rc == SL_E_UNSAFE && has_reason(&v, "keeper-memory", "earlier run"));
    size_t after = world_count(w, "keepers", "f");
    CHECK_EQ(v.packs, PACKS);
    /* The part is an entry, and nothing goes again; or it is not, and all of it does. */
    if (v.resumed_bytes > 0)
        CHECK(after <= KEEPERS * PACKS);
    else
        CHECK_EQ(after, before + KEEPERS * PACKS);
    CHECK_EQ(world_count(w, "on-set", "spool"), 0);
    CHECK_EQ(world_restore(w, NULL, "camera/A001", "back", NULL), SL_OK);
    CHECK(world_same(w, "card", "back"));
}

/* Every HELPERS-th point, from the first on. */
static void kill_at_points(uint64_t first, uint64_t points)
{
    uint64_t all = 0, calls = 0, killed = 0, tried = 0;
    struct world w;

    world_new(&w, KEEPERS, 1);
    world_file(&w, "card/CLIP/a.bin", 1, 9000000);
    world_file(&w, "card/CLIP/b.bin", 2, 5000);
    world_freeze(&w);
    CHECK_EQ(offload_and_kill(&w, 0, &all), 7); /* done; a disk in memory is never safe */
    for (uint64_t i = sample_first(first * sample_size(1, SHORT_STRIDE), SHORT_STRIDE);
         i < points && check_failures == 0;
         i += sample_step(HELPERS, HELPERS * SHORT_STRIDE), tried++) {
        world_thaw(&w);
        int how = offload_and_kill(&w, 1 + i * all / points, &calls);
        CHECK(how == 256 + SIGKILL || how == 7); /* threads: now and then it needs a few less */
        killed += how != 7 ? 1 : 0;
        goes_on(&w);
        if (check_failures != 0)
            printf("# that was killed at call %ju of %ju (%d)\n# %s\n# %s\n",
                   (uintmax_t)(1 + i * all / points), (uintmax_t)all, how, w.err.text, w.heard);
    }
    printf("#> a run has %ju such calls; killed at %ju points\n", (uintmax_t)all,
           (uintmax_t)killed);
    /* Under load a run needs fewer calls, and may end before the last point. */
    CHECK(check_short_form() ? killed > 0 && killed + 1 >= tried : killed * 5 >= tried * 4);
    world_end(&w);
}

static void offload__killed_all_over_a_run_goes_on(void)
{
    const char *program = getenv("SAFELIGHT"), *wanted = getenv("POINTS");
    uint64_t points = wanted != NULL ? strtoull(wanted, NULL, 10) : POINTS;
    int status = 0;

    if (program == NULL || access(program, X_OK) != 0) {
        check_skip("the program is not built");
        return;
    }
    if (folder_fast_parent() == NULL) {
        check_skip("this case needs 1 GiB in /dev/shm");
        return;
    }
    (void)fflush(stdout);
    for (uint64_t first = 0; first < HELPERS; first++) {
        if (fork() != 0)
            continue;
        kill_at_points(first, points);
        (void)fflush(stdout);
        _exit(check_failures != 0);
    }
    for (unsigned i = 0; i < HELPERS; i++)
        CHECK(wait(&status) > 0 && status == 0);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(offload__killed_all_over_a_run_goes_on),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
