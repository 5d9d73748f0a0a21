/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What waits for a keeper: in which order it leaves, and how long it is gone on with.
 */
#include <safelight.h>

#include <sys/wait.h>

#include "fake/world.h"

/* Names of the shards beneath `folder` into the file `to`, the oldest first. */
static void list_by_age(const struct world *w, const char *folder, const char *to)
{
    char command[1000];

    (void)snprintf(command, sizeof command,
                   "cd '%s' && find %s -path '*/f/*' -type f -printf '%%T@ %%f\\n' | sort -n | "
                   "cut -d ' ' -f 2 >%s",
                   world_path(w, ""), folder, to);
    CHECK_EQ(system(command), 0); /* NOLINT(cert-env33-c): folders of this test */
}

static void send__begins_with_what_has_waited_longest(void)
{
    struct sl_sent sent = { 0 };
    struct world w;

    world_new(&w, 3, 2);
    world_file(&w, "card/a.mov", 1, 30u << 20);
    world_hide(&w, 3, true);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_E_UNSAFE);
    list_by_age(&w, "on-set/productions/film/spool", "waited");
    world_hide(&w, 3, false);
    CHECK_EQ(world_send(&w, NULL, &sent), SL_OK);
    CHECK(sent.objects > 4 && sent.waiting == 0);
    list_by_age(&w, "keepers/3", "came");
    char command[1000];
    (void)snprintf(command, sizeof command, "cd '%s' && cmp waited came", world_path(&w, ""));
    CHECK_EQ(system(command), 0); /* NOLINT(cert-env33-c): folders of this test */
    world_end(&w);
}

/* Two rolls wait. The first is whole before anything of the second is there. */
static void send__makes_one_roll_whole_after_the_other(void)
{
    static const char *const cards[] = { "card-a", "card-b" }, *const lists[] = { "first", "both" };
    struct sl_sent sent = { 0 };
    struct world w;

    world_new(&w, 3, 2);
    world_hide(&w, 3, true);
    for (unsigned i = 0; i < 2; i++) {
        char clip[32], roll[8];
        (void)snprintf(clip, sizeof clip, "%s/a.mov", cards[i]);
        (void)snprintf(roll, sizeof roll, "%c001", 'A' + (int)i);
        world_file(&w, clip, 1 + i, 30u << 20);
        w.card = cards[i];
        CHECK_EQ(world_offload(&w, NULL, roll, NULL), SL_E_UNSAFE);
        list_by_age(&w, "on-set/productions/film/spool", lists[i]);
    }
    world_hide(&w, 3, false);
    CHECK_EQ(world_send(&w, NULL, &sent), SL_OK);
    list_by_age(&w, "keepers/3", "came");
    char command[1000];
    (void)snprintf(command, sizeof command,
                   "cd '%s' && test $(wc -l <first) -gt 2 && test $(wc -l <came) -gt $(wc -l "
                   "<first) && head -n $(wc -l <first) came | cmp - first",
                   world_path(&w, ""));
    CHECK_EQ(system(command), 0); /* NOLINT(cert-env33-c): folders of this test */
    world_end(&w);
}

/* Somebody plugs it in when it is said to be away: by then it was given up. */
static void bring_back(void *who, enum sl_level level, const char *text)
{
    struct world *w = who;

    (void)level;
    if (strstr(text, "keeper 'k3'") != NULL && !world_is_there(w, "keepers/3"))
        world_hide(w, 3, false);
}

static void send__that_stays_waits_for_who_is_away(void)
{
    static struct world_os os;
    struct sl_sent sent = { 0 };
    struct sl *sl = NULL;
    struct world w;

    world_new(&w, 3, 2);
    world_file(&w, "card/a.mov", 1, 5u << 20);
    world_hide(&w, 3, true);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_E_UNSAFE);
    CHECK_EQ(world_send(&w, NULL, &sent), SL_E_RETRY);
    CHECK(sent.waiting > 0);

    w.threads = true;
    (void)world_os_start(&os);
    os.jump_ns = UINT64_C(1000000000); /* who is away is looked for after ten seconds */
    const struct sl_callbacks talk = { .ctx = &w, .message = bring_back };
    CHECK_EQ(sl_library_start_with_os(&os.fault.os, &talk, &sl, NULL), SL_OK);
    const struct sl_send job = { .at = world_on_set(&w), .stay = true };
    CHECK_EQ(world_finish(&w, sl, sl_send_waiting_data(sl, &job, &sent, &w.err)), SL_OK);
    CHECK(sent.waiting == 0 && sent.objects > 1);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    world_end(&w);
}

static sl_rc load_disk(struct world *w, const struct sl_os *os, struct sl_disk_loaded *ret)
{
    struct sl *sl = world_start(w, os);
    const struct sl_send_disk job = { .at = world_on_set(w),
                                      .keeper = "k3",
                                      .disk = world_path(w, "stick") };

    return world_finish(w, sl, sl_send_to_disk(sl, &job, ret, &w->err));
}

/* The process ends in the middle of writing object number `object`. */
static void load_disk_and_die(struct world *w, uint64_t object)
{
    static struct world_os os;
    struct sl_disk_loaded done = { 0 };
    int status = 0;

    (void)fflush(stdout);
    pid_t child = fork();
    if (child == 0) {
        (void)world_os_start(&os);
        os.chosen = FAULT_BIT(CALL_PWRITEV);
        os.dies_at = object;
        (void)load_disk(w, &os.fault.os, &done);
        _exit(0);
    }
    CHECK(waitpid(child, &status, 0) == child && WIFEXITED(status));
    CHECK_EQ(WEXITSTATUS(status), WORLD_KILLED);
}

/* The owner copies a folder; nothing of it is sent again. */
static void send__to_a_disk_brings_it_by_hand(void)
{
    struct sl_disk_loaded done = { 0 };
    struct sl_sent sent = { 0 };
    char command[1000];
    struct world w;

    world_new(&w, 3, 2);
    world_file(&w, "card/a.mov", 1, 20u << 20);
    world_hide(&w, 3, true);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_E_UNSAFE);
    world_folder(&w, "stick");
    for (uint64_t object = 2; object < 5; object++)
        load_disk_and_die(&w, object);
    for (unsigned i = 0; i < 2; i++) { /* again is no harm */
        CHECK_EQ(load_disk(&w, NULL, &done), SL_OK);
        CHECK(done.objects > 4 && done.objects == done.waiting && !done.full);
    }
    (void)snprintf(command, sizeof command,
                   "cd '%s' && cp -r stick/*.copy/f stick/*.copy/s keepers/away-3/*/ && "
                   "stat -c %%i keepers/away-3/*/f/*/* >inodes",
                   world_path(&w, ""));
    CHECK_EQ(system(command), 0); /* NOLINT(cert-env33-c): folders of this test */
    world_hide(&w, 3, false);
    CHECK_EQ(world_send(&w, NULL, &sent), SL_OK);
    CHECK(sent.waiting == 0 && sent.objects == done.objects && sent.bytes == 0);
    (void)snprintf(command, sizeof command,
                   "cd '%s' && stat -c %%i keepers/3/*/f/*/* | cmp - inodes", world_path(&w, ""));
    CHECK_EQ(system(command), 0); /* NOLINT(cert-env33-c): folders of this test */
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(send__begins_with_what_has_waited_longest),
        CASE(send__makes_one_roll_whole_after_the_other),
        CASE(send__to_a_disk_brings_it_by_hand),
        CASE(send__that_stays_waits_for_who_is_away),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
