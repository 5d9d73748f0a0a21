/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Status asks for three shards of each roll, and lists none (SHOOT-11). An object that belongs to
 * no roll reveals a listing, because only a listing counts it.
 */
#include <fcntl.h>

#include "api/hostile_author.h"

static sl_rc known(struct world *w, struct sl_status *ret)
{
    struct sl_key_location at = world_at(w, "abroad");
    struct sl *sl = world_start(w, NULL);

    return sl == NULL
               ? w->rc
               : world_finish(w, sl, world_get_status(sl, &at, SL_STATUS_SPOT_CHECK, ret, &w->err));
}

/* How many shards status says that a keeper has; all of them have all of the roll. */
static uint64_t shards(struct world *w, unsigned number, bool all)
{
    struct sl_status s = { 0 };

    CHECK_EQ(all ? world_status(w, NULL, &s) : known(w, &s), SL_OK);
    CHECK(s.roll_count == 1 && world_shown.rolls[0].keepers_full == 3 &&
          world_shown.rolls[0].safe_by_lists);
    CHECK(s.lines[number - 1].listed && s.lines[number - 1].counted > 0);
    uint64_t count = s.lines[number - 1].shards;
    return count;
}

static void add_stranger(const struct insider *in, unsigned number)
{
    char path[512];

    (void)snprintf(path, sizeof path, "%s", insider_shard(in, number, 0));
    char *last = &path[strlen(path) - 1];
    *last = *last == '0' ? '1' : '0';
    int fd = open(path, O_CREAT | O_WRONLY | O_EXCL, 0600);
    world_must(fd >= 0 && ftruncate(fd, SL_SHARD_BYTES) == 0 && close(fd) == 0, "an object");
}

static void begin(struct world *w, struct insider *in)
{
    world_new(w, 3, 1);
    world_file(w, "card/a", 1, 70000);
    CHECK_EQ(world_offload(w, NULL, "A001", NULL), SL_OK);
    insider_enter(in, w);
    insider_look(in);
}

static void end(struct world *w, struct insider *in)
{
    insider_end(in);
    world_end(w);
}

static void status__lists_shards_only_with_all(void)
{
    struct world w;
    struct insider in;

    begin(&w, &in);
    add_stranger(&in, 1);
    CHECK_EQ(shards(&w, 1, false), 1);
    CHECK_EQ(shards(&w, 1, true), 2);
    CHECK_EQ(shards(&w, 1, false), 1);
    end(&w, &in);
}

static void status__sees_who_lost_its_shards_or_went_away(void)
{
    struct world w;
    struct insider in;
    struct sl_status s = { 0 };
    char path[512], moved[512];

    begin(&w, &in);
    (void)snprintf(path, sizeof path, "%s", insider_shard(&in, 1, 0));
    (void)snprintf(moved, sizeof moved, "%s", world_path(&w, "aside"));
    world_must(rename(path, moved) == 0, "a shard");
    world_hide(&w, 2, true);
    CHECK_EQ(known(&w, &s), SL_OK);
    CHECK(s.keepers[0].missing_shards == 1 && s.keepers[1].unreachable &&
          world_shown.rolls[0].full == 4);
    CHECK_EQ(s.left, 1);
    CHECK_EQ(s.have_all, 4);
    world_hide(&w, 2, false);
    world_must(rename(moved, path) == 0, "a shard");
    add_stranger(&in, 1);
    add_stranger(&in, 2);
    CHECK_EQ(shards(&w, 1, false), 1);
    CHECK_EQ(shards(&w, 2, false), 1);
    end(&w, &in);
}

static sl_rc see(void *who, const struct sl_checked *r, struct sl_err *err)
{
    (void)err;
    *(uint64_t *)who += r->keepers[0].missing_shards;
    return SL_OK;
}

static void status__lists_nothing_after_a_failed_check(void)
{
    struct world w;
    struct insider in;
    uint64_t lacks = 0;
    char path[512];

    begin(&w, &in);
    (void)snprintf(path, sizeof path, "%s", insider_shard(&in, 1, 0));
    world_must(rename(path, world_path(&w, "aside")) == 0, "a shard");
    const struct sl_check job = { .at = world_at(&w, "abroad") };
    struct sl *sl = world_start(&w, NULL);
    (void)world_finish(&w, sl, sl_check_rolls(sl, &job, see, &lacks, &w.err));
    CHECK_EQ(lacks, 1);
    world_must(rename(world_path(&w, "aside"), path) == 0, "a shard");
    add_stranger(&in, 1);
    struct sl_status s = { 0 };
    CHECK_EQ(known(&w, &s), SL_OK);
    CHECK_EQ(s.lines[0].shards, 1);
    end(&w, &in);
}

/* Proved to the machine that offloaded it, by its word: a list would say no more. */
static void status__knows_a_roll_that_came_since(void)
{
    struct world w;
    struct insider in;
    struct sl_status s = { 0 };

    begin(&w, &in);
    add_stranger(&in, 1);
    world_file(&w, "card/b", 2, 5);
    CHECK_EQ(world_offload(&w, NULL, "B001", NULL), SL_OK);
    CHECK_EQ(known(&w, &s), SL_OK);
    CHECK(s.roll_count == 2 && world_shown.rolls[0].keepers_full == 3 &&
          world_shown.rolls[1].keepers_full == 3);
    CHECK_EQ(s.lines[0].shards, 2); /* with a list it were three */
    end(&w, &in);
}

static unsigned shard_paths;

static int count_and_open(void *self, int dir, const char *path, int flags, mode_t mode,
                          uint64_t resolve)
{
    if (path[0] == 'f' && (path[1] == '/' || path[1] == '\0'))
        __atomic_add_fetch(&shard_paths, 1, __ATOMIC_RELAXED);
    return sl_os_real()->open(self, dir, path, flags, mode, resolve);
}

static sl_rc add_shards(void *sum, const struct sl_keeper_line *line, struct sl_err *err)
{
    (void)err;
    *(uint64_t *)sum += line->shards;
    return SL_OK;
}

static void status_and_keeper_list__ask_for_three_shards_of_a_roll(void)
{
    struct sl_os os = *sl_os_real();
    struct sl_status s = { 0 };
    struct world w;
    uint64_t held = 0;

    os.open = count_and_open;
    world_new(&w, 2, 1);
    world_file(&w, "card/a", 1, 18000000);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    const struct sl_key_location at = world_at(&w, "abroad");
    struct sl *sl = world_start(&w, &os);
    CHECK_EQ(world_get_status(sl, &at, SL_STATUS_SPOT_CHECK, &s, &w.err), SL_OK);
    CHECK_EQ(shard_paths, 2 * 3);
    CHECK_EQ(world_finish(&w, sl, sl_list_keepers(sl, &at, add_shards, &held, &w.err)), SL_OK);
    CHECK_EQ(shard_paths, 2 * 2 * 3);
    CHECK_EQ(held, 2 * 5);
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(status__lists_shards_only_with_all),
        CASE(status__sees_who_lost_its_shards_or_went_away),
        CASE(status__lists_nothing_after_a_failed_check),
        CASE(status__knows_a_roll_that_came_since),
        CASE(status_and_keeper_list__ask_for_three_shards_of_a_roll),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
