/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Several programs write to one shelf. One is killed at any call, so that what it made may not be
 * durable. Another relies on the folders that it finds; then the power goes. Whatever a writer was
 * told to be stored is there afterwards.
 */
#include "fake/machine.h"

#include "check.h"
#include "durable/store.h"

#define CALLS_MAX 200u /* of the first writer */
#define SEEDS     8u   /* which unsynced names a cut leaves is chance */

static const char *const FAN[] = { "ab", "cd", "ef" };
static const char TEXT[] = "what must last";
static uint64_t dies_at;

static int die(struct machine *m, struct disk *d, enum fault_call call)
{
    (void)d;
    (void)call;
    m->dead |= m->calls == dies_at;
    return 0;
}

static struct sl_filestore *filestore_on(struct machine *m)
{
    struct sl_filestore *s = NULL;
    int fd = m->os.open(m->os.self, SL_OS_CWD, "/disk", O_RDONLY | O_DIRECTORY, 0, 0);

    CHECK(fd >= 0);
    CHECK_EQ(sl_filestore_new(&m->os, fd, &s, NULL), SL_OK);
    return s;
}

static sl_rc put(struct sl_filestore *s, const char *path)
{
    const struct sl_view bytes = { (const uint8_t *)TEXT, sizeof TEXT };

    return sl_filestore_put_if_absent(s, path, &bytes, 1, NULL);
}

static sl_rc make_fan(struct sl_filestore *s)
{
    return sl_filestore_make_subfolders(s, "f", FAN, sizeof FAN / sizeof *FAN, NULL);
}

static bool stands(struct machine *m, const char *path)
{
    SL_AUTO_FREE(filestore) *s = filestore_on(m);
    SL_AUTO_CLEAR(buf) have = sl_buf_upto(sizeof TEXT);

    return sl_filestore_read(s, path, &have, NULL) == SL_OK && have.len == sizeof TEXT &&
           memcmp(have.at, TEXT, sizeof TEXT) == 0;
}

/* What the first does; false when it was over before its end came. */
static bool die_while(struct machine *m, uint64_t at, bool fan)
{
    struct sl_filestore *s = filestore_on(m);

    dies_at = m->calls + at;
    m->trouble = die;
    (void)(fan ? make_fan(s) : put(s, "f/ab/first"));
    sl_filestore_free(s);
    bool died = m->dead;
    m->trouble = NULL;
    machine_boot(m, false);
    return died;
}

static bool run_scenario(uint64_t seed, uint64_t at, bool fan, bool fan_again)
{
    struct machine m;

    machine_start(&m, seed);
    (void)machine_disk(&m, "/disk", "sda");
    bool died = die_while(&m, at, fan);
    struct sl_filestore *s = filestore_on(&m);
    CHECK(!fan_again || make_fan(s) == SL_OK);
    CHECK_EQ(put(s, "f/ab/second"), SL_OK);
    sl_filestore_free(s);
    s = filestore_on(&m);
    CHECK_EQ(put(s, "f/cd/third"), SL_OK);
    sl_filestore_free(s);
    machine_boot(&m, true);
    CHECK(stands(&m, "f/ab/second"));
    CHECK(stands(&m, "f/cd/third"));
    machine_end(&m);
    return died;
}

static uint64_t first_seed;

static void run_all(bool fan, bool fan_again)
{
    for (uint64_t seed = first_seed; seed - first_seed < SEEDS; seed++) {
        uint64_t at = 1;
        while (at < CALLS_MAX && run_scenario(seed, at, fan, fan_again))
            at++;
        CHECK(at > 5); /* or nothing was tried */
        CHECK(at < CALLS_MAX);
    }
}

static void put__lasts_in_folders_that_a_killed_writer_left(void)
{
    run_all(false, false);
    run_all(true, false);
}

static void make_folders__makes_those_last_that_a_killed_writer_left(void)
{
    run_all(false, true);
    run_all(true, true);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(put__lasts_in_folders_that_a_killed_writer_left),
        CASE(make_folders__makes_those_last_that_a_killed_writer_left),
    };

    first_seed = (check_seed(1) - 1) * SEEDS;
    return check_run(cases, sizeof cases / sizeof *cases);
}
