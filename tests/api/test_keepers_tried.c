/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A keeper that takes small things and no whole shard, as behind a server's limit or on a disk that
 * is nearly full: it is found when it is named, and not when a card is offloaded. Also the
 * shard number that an added keeper gets.
 */
#include "fake/world.h"
#include "open_production/open.h"
#include "production/production.h"

static ssize_t little_pwritev(void *self, int fd, const struct iovec *from, int count, off_t at)
{
    size_t bytes = 0;

    for (int i = 0; i < count; i++)
        bytes += from[i].iov_len;
    if (bytes <= 1u << 20 || strstr(world_os_path(fd), "keepers/3") == NULL)
        return world_os_pwritev(self, fd, from, count, at);
    errno = ENOSPC;
    return -1;
}

static const struct sl_os *with_a_small_one(void)
{
    static struct world_os os;

    (void)world_os_start(&os);
    os.fault.os.pwritev = little_pwritev;
    return &os.fault.os;
}

static void init__says_which_keeper_takes_no_film(void)
{
    struct world w;

    world_bare(&w, 3, 1);
    CHECK_EQ(world_found_only_key(&w, with_a_small_one()), SL_OK); /* the disk can be emptied */
    CHECK(world_said(&w, "keeper 'k3' failed a test write and cannot store footage: "));
    CHECK(world_said(&w, "No space left"));
    CHECK(strstr(w.heard, "'k2' failed a test write") == NULL);
    CHECK(world_tidy(&w)); /* what was tried is gone */
    world_end(&w);
}

static sl_rc add(struct world *w, const struct sl_os *os, unsigned n)
{
    char spec[FOLDER_TEXT + 64];
    struct sl_filled filled;

    (void)snprintf(spec, sizeof spec, "k%u=%s/keepers/%u,device=d%u", n, w->dir, n, n);
    struct sl_keeper_add job = { .at = world_at(w, "abroad"), .keeper = spec };
    struct sl *sl = world_start(w, os);
    return world_finish(w, sl,
                        sl_keeper_add(sl, &job, &filled, &(struct sl_absent_disks){ 0 }, &w->err));
}

static size_t known(struct world *w)
{
    SL_AUTO_CLEAR(production) open = { 0 };
    struct sl_key_location at = world_at(w, "abroad");
    struct sl *sl = world_start(w, NULL);

    CHECK_EQ(sl_production_open(sl, &at, &open, NULL), SL_OK);
    size_t count = open.vault->keeper_count;
    sl_production_clear(&open);
    sl_end(sl);
    return count;
}

static void add__refuses_a_keeper_that_takes_no_film(void)
{
    struct world w;

    world_new(&w, 2, 1);
    world_folder(&w, "keepers/3");
    CHECK_EQ(add(&w, with_a_small_one(), 3), SL_E_SYSTEM);
    CHECK(world_said(&w, "testing the new keeper 'k3'"));
    CHECK_EQ(known(&w), 2);
    CHECK_EQ(add(&w, NULL, 3), SL_OK); /* there is room again */
    CHECK_EQ(known(&w), 3);
    world_end(&w);
}

/* DEED-25. Four random numbers are consecutive once in five million runs. */
static void add__draws_a_number_and_warns_if_half_are_away(void)
{
    SL_AUTO_CLEAR(production) open = { 0 };
    unsigned steps_of_one = 0;
    struct world w;

    world_new(&w, 2, 1);
    world_hide(&w, 2, true);
    for (unsigned n = 3; n <= 6; n++) {
        CHECK_EQ(mkdir(world_keeper(&w, n), 0755), 0);
        CHECK_EQ(add(&w, NULL, n), SL_OK);
        CHECK_EQ(strstr(w.heard, "unreachable keepers: 1 of ") != NULL, n == 3);
    }
    const struct sl_key_location at = world_at(&w, "abroad");
    struct sl *sl = world_start(&w, NULL);
    CHECK_EQ(sl_production_open(sl, &at, &open, NULL), SL_OK);
    for (const struct sl_keeper_info *k = open.vault->keepers + 2; k < open.vault->keepers + 6;
         k++) {
        CHECK(k->shard >= 32);
        steps_of_one += abs(k->shard - k[-1].shard) == 1 ? 1 : 0;
    }
    CHECK(steps_of_one < 3);
    sl_production_clear(&open);
    sl_end(sl);
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(init__says_which_keeper_takes_no_film),
        CASE(add__refuses_a_keeper_that_takes_no_film),
        CASE(add__draws_a_number_and_warns_if_half_are_away),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
