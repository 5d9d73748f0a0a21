/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Homes made from the founding one: whenever making one dies or fails, a home that is there is one
 * that the journal believes; what lies in a folder already is left alone.
 */
#include <safelight.h>

#include "fake/world.h"
#include "sample.h"

#define SHORT_STRIDE 31u

#define STEPS_MAX 2000u

static struct world *here;
static uint64_t dies_at;

static void dying(void *who)
{
    static struct world_os os;

    (void)who;
    (void)world_os_start(&os);
    os.dies_at = dies_at;
    CHECK_EQ(world_home(here, &os.fault.os, SL_KEY_FOLDER_ON_SET, "on-set"), SL_OK);
}

/* A home that is there and is not believed would offload footage that nobody sees. */
static void home__that_is_there_is_believed_whenever_its_making_died(void)
{
    struct world w;
    int ended = WORLD_KILLED;
    unsigned there = 0;

    world_bare(&w, 2, 1);
    CHECK_EQ(world_found(&w, NULL), SL_OK);
    world_folder(&w, "on-set");
    world_file(&w, "card/a.bin", 1, 1000);
    here = &w;
    world_freeze(&w);
    for (dies_at = sample_first(1, SHORT_STRIDE); ended == WORLD_KILLED && dies_at < STEPS_MAX;
         dies_at += sample_step(3, SHORT_STRIDE)) {
        world_thaw(&w);
        ended = world_apart(dying, NULL);
        bool made = world_is_there(&w, "on-set/productions/film/vault.txt");
        if (!made) /* it can be made now, at the same place */
            CHECK_EQ(world_home(&w, NULL, SL_KEY_FOLDER_ON_SET, "on-set"), SL_OK);
        there += made;
        CHECK_EQ(world_send(&w, NULL, &(struct sl_sent){ 0 }), SL_OK);
        w.home = "abroad";
        CHECK_EQ(world_send(&w, NULL, &(struct sl_sent){ 0 }), SL_OK);
        w.home = NULL;
        CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
        CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
        CHECK(world_same(&w, "card", "back"));
        if (check_failures != 0) {
            printf("# that was with the kill at call %ju: %s\n", (uintmax_t)dies_at, w.err.text);
            break;
        }
    }
    CHECK(there > 0 && dies_at > 30 && sample_injected(dies_at, 1, SHORT_STRIDE));
    world_end(&w);
}

static sl_rc copy_to(struct world *w, const struct sl_os *os, const char *disk,
                     char ret[SL_KIT_PATH_BYTES])
{
    struct sl *sl = world_start(w, os);
    const struct sl_key_location at = world_at(w, "abroad");
    struct sl_key_folder_held *held = NULL;

    if (sl == NULL)
        return w->rc;
    sl_rc rc = sl_key_folder_hold(sl, &at, &held, &w->err);
    if (rc == SL_OK)
        rc = sl_key_folder_held_copy(held, world_path(w, disk), ret, &w->err);
    sl_key_folder_held_free(held);
    return world_finish(w, sl, rc);
}

static void copying(void *who)
{
    static struct world_os os;
    char out[SL_KIT_PATH_BYTES];

    (void)who;
    (void)world_os_start(&os);
    os.dies_at = dies_at;
    CHECK_EQ(copy_to(here, &os.fault.os, "stick", out), SL_OK);
}

static enum sl_only_key key_of(struct world *w, const char *home)
{
    struct sl *sl = world_start(w, NULL);
    const struct sl_key_location at = world_at(w, home);
    struct sl_status s = { 0 };

    CHECK_EQ(world_finish(w, sl, world_get_status(sl, &at, SL_STATUS_SPOT_CHECK, &s, &w->err)),
             SL_OK);
    enum sl_only_key key = s.only_key;
    return key;
}

/* Whoever has one that does not open has none: the home must not say that it has a copy. */
static void copy__that_was_cut_off_is_made_by_the_next_run(void)
{
    struct world w;
    char out[SL_KIT_PATH_BYTES];
    int ended = WORLD_KILLED;

    world_bare(&w, 2, 1);
    CHECK_EQ(world_found_only_key(&w, NULL), SL_OK);
    world_folder(&w, "on-set");
    CHECK_EQ(key_of(&w, "abroad"), SL_KEY_HERE);
    here = &w;
    world_freeze(&w);
    for (dies_at = sample_first(1, SHORT_STRIDE); ended == WORLD_KILLED && dies_at < STEPS_MAX;
         dies_at += sample_step(5, SHORT_STRIDE)) {
        world_thaw(&w);
        folder_remove(world_path(&w, "stick"));
        world_folder(&w, "stick");
        ended = world_apart(copying, NULL);
        bool made = world_is_there(&w, "stick/safelight/productions/film/vault.txt");
        CHECK(made || key_of(&w, "abroad") != SL_KEY_ELSEWHERE);
        CHECK_EQ(copy_to(&w, NULL, "stick", out), SL_OK);
        CHECK(strcmp(out, world_path(&w, "stick/safelight")) == 0);
        CHECK_EQ(key_of(&w, "abroad"), SL_KEY_ELSEWHERE);
        CHECK_EQ(key_of(&w, "stick/safelight"), SL_KEY_ELSEWHERE);
        if (check_failures != 0) {
            printf("# that was with the kill at call %ju: %s\n", (uintmax_t)dies_at, w.err.text);
            break;
        }
    }
    CHECK(dies_at > 30 && sample_injected(dies_at, 1, SHORT_STRIDE));
    world_end(&w);
}

static void copy__lies_on_another_disk_than_the_home(void)
{
    struct world w;
    char out[SL_KIT_PATH_BYTES];

    world_bare(&w, 2, 1);
    CHECK_EQ(world_found_only_key(&w, NULL), SL_OK);
    world_folder(&w, "stick");
    world_file(&w, "stick/safelight/letter.txt", 1, 10); /* somebody's own, and stays */
    CHECK_EQ(copy_to(&w, NULL, "stick", out), SL_OK);
    CHECK(strcmp(out, world_path(&w, "stick/safelight-2")) == 0);
    CHECK(world_is_there(&w, "stick/safelight/letter.txt"));
    world_folder(&w, "first"); /* it was put in once more */
    CHECK_EQ(symlink("../abroad", world_path(&w, "first/safelight")), 0);
    CHECK_EQ(copy_to(&w, NULL, "first", out), SL_E_USAGE);
    CHECK(world_said(&w, "choose another disk for the copy"));
    world_end(&w);
}

static void home__is_made_only_in_a_folder_of_its_own(void)
{
    struct world w;

    world_new(&w, 2, 1);
    world_file(&w, "taken/letter.txt", 1, 10);
    CHECK_EQ(world_home(&w, NULL, SL_KEY_FOLDER_ON_SET, "taken"), SL_E_USAGE);
    CHECK(world_said(&w, "is not empty"));
    CHECK(!world_is_there(&w, "taken/productions"));
    CHECK_EQ(world_home(&w, NULL, SL_KEY_FOLDER_ON_SET, "on-set"), SL_E_USAGE); /* there is one */
    CHECK(world_said(&w, "is already a key folder of production"));
    CHECK_EQ(world_home(&w, NULL, SL_KEY_FOLDER_ABROAD, "abroad"), SL_E_USAGE);
    world_folder(&w, "empty");
    CHECK_EQ(world_home(&w, NULL, SL_KEY_FOLDER_ABROAD, "empty"), SL_OK);
    CHECK_EQ(world_home(&w, NULL, SL_KEY_FOLDER_ON_SET, "new"), SL_OK);
    world_end(&w);
}

/* A home that names a locker twice could not be read again. */
static void home__on_set_has_each_locker_once(void)
{
    static const char *const lockers[] = { "camera", "camera", "light" };
    struct world w;

    world_new(&w, 2, 1);
    for (size_t first = 0; first < 3; first++) {
        struct sl *sl = world_start(&w, NULL);
        const struct sl_key_folder_make job = { .at = world_at(&w, "abroad"),
                                                .kind = SL_KEY_FOLDER_ON_SET,
                                                .out = world_path(&w, "one"),
                                                .lockers = lockers + first,
                                                .locker_count = first < 2 ? 2 : 1,
                                                .new_from.fd = -1,
                                                .new_no_passphrase = true };
        CHECK_EQ(world_finish(&w, sl, sl_key_folder_make(sl, &job, &w.err)),
                 first == 0 ? SL_E_USAGE : SL_E_MISSING);
        CHECK(world_said(&w, first == 0 ? "'camera' is named twice" : "no locker 'light'"));
        CHECK(!world_is_there(&w, "one"));
    }
    world_end(&w);
}

static void home__on_set_reads_nothing_and_makes_no_home(void)
{
    struct world w;
    char in[128];

    world_new(&w, 2, 1);
    world_file(&w, "card/a.bin", 1, 1000);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    w.reader = "on-set";
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_E_REFUSED);
    CHECK(world_said(&w, "is write-only"));
    (void)snprintf(in, sizeof in, "grep -rqa AGE-SECRET-KEY %.80s", world_path(&w, "on-set"));
    int found = 0;
    pid_t pid = fork();
    if (pid == 0) {
        execlp("sh", "sh", "-c", in, (char *)NULL);
        _exit(127);
    }
    CHECK(pid > 0 && waitpid(pid, &found, 0) == pid);
    CHECK(WIFEXITED(found) && WEXITSTATUS(found) == 1); /* not there */
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(home__that_is_there_is_believed_whenever_its_making_died),
        CASE(copy__that_was_cut_off_is_made_by_the_next_run),
        CASE(copy__lies_on_another_disk_than_the_home),
        CASE(home__is_made_only_in_a_folder_of_its_own),
        CASE(home__on_set_has_each_locker_once),
        CASE(home__on_set_reads_nothing_and_makes_no_home),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
