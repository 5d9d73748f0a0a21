/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What status says of shards: a keeper that had all of them gives no list again, and whatever it
 * has lost since is seen where one shard tells it. An object that belongs to nobody tells a list
 * from what is known: only a list counts it.
 */
#include <fcntl.h>

#include "api/hostile_author.h"

static sl_rc known(struct world *w, struct sl_status *ret)
{
    struct sl_home_at at = world_at(w, "abroad");
    struct sl *sl = world_start(w, NULL);

    return sl == NULL ? w->rc : world_finish(w, sl, sl_status_known(sl, &at, ret, &w->err));
}

/* How many shards status says that a keeper has; all of them have all of the roll. */
static uint64_t shards(struct world *w, unsigned number, bool all)
{
    struct sl_status s = { 0 };

    CHECK_EQ(all ? world_status(w, NULL, &s) : known(w, &s), SL_OK);
    CHECK(s.roll_count == 1 && s.rolls[0].keepers_full == 3 && s.rolls[0].safe_by_lists);
    CHECK(s.lines[number - 1].listed && s.lines[number - 1].counted > 0);
    uint64_t count = s.lines[number - 1].shards;
    sl_status_clear(&s);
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
    CHECK_EQ(shards(w, 1, false), 1);
    insider_enter(in, w);
    insider_look(in);
}

static void end(struct world *w, struct insider *in)
{
    insider_end(in);
    world_end(w);
}

static void status__asks_for_no_list_twice(void)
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
    CHECK(s.keepers[0].lacks_shards == 1 && s.keepers[1].away && s.rolls[0].full == 4);
    CHECK_EQ(s.left, 1);
    sl_status_clear(&s);
    world_hide(&w, 2, false);
    world_must(rename(moved, path) == 0, "a shard");
    add_stranger(&in, 1);
    add_stranger(&in, 2);
    CHECK_EQ(shards(&w, 1, false), 2); /* it had lacked something: its list is wanted once more */
    CHECK_EQ(shards(&w, 2, false), 1);
    end(&w, &in);
}

static sl_rc see(void *who, const struct sl_checked *r, struct sl_err *err)
{
    (void)err;
    *(uint64_t *)who += r->keepers[0].lacks_shards;
    return SL_OK;
}

static void status__lists_whom_a_check_found_lacking(void)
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
    CHECK_EQ(s.lines[0].shards, 2);
    sl_status_clear(&s);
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
    CHECK(s.roll_count == 2 && s.rolls[0].keepers_full == 3 && s.rolls[1].keepers_full == 3);
    CHECK_EQ(s.lines[0].shards, 2); /* with a list it were three */
    sl_status_clear(&s);
    end(&w, &in);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(status__asks_for_no_list_twice),
        CASE(status__sees_who_lost_its_shards_or_went_away),
        CASE(status__lists_whom_a_check_found_lacking),
        CASE(status__knows_a_roll_that_came_since),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
