/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A keeper that takes small things and no whole shard, as behind a server's limit or on a disk that
 * is nearly full: it is found when it is named, and not when a card is offloaded.
 */
#include "context/production.h"
#include "fake/world.h"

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
    CHECK_EQ(world_found(&w, with_a_small_one()), SL_OK); /* the disk can be emptied */
    CHECK(world_said(&w, "keeper 'k3' failed a test write and cannot store footage: "));
    CHECK(world_said(&w, "No space left"));
    CHECK(strstr(w.heard, "'k2' failed a test write") == NULL);
    CHECK(world_tidy(&w)); /* what was tried is gone */
    world_end(&w);
}

static sl_rc add(struct world *w, const struct sl_os *os)
{
    char spec[FOLDER_TEXT + 64];
    struct sl_filled filled;

    (void)snprintf(spec, sizeof spec, "k3=%s/keepers/3,device=d3", w->dir);
    struct sl_keeper_add job = { .at = world_at(w, "abroad"), .keeper = spec };
    struct sl *sl = world_start(w, os);
    return world_finish(w, sl, sl_keeper_add_one(sl, &job, &filled, &w->err));
}

static size_t known(struct world *w)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    struct sl_home_at at = world_at(w, "abroad");
    struct sl *sl = world_start(w, NULL);

    CHECK_EQ(sl_vault_open(sl, &at, &open, NULL), SL_OK);
    size_t count = open.vault->keeper_count;
    sl_vault_open_clear(&open);
    sl_end(sl);
    return count;
}

static void add__refuses_a_keeper_that_takes_no_film(void)
{
    struct world w;

    world_new(&w, 2, 1);
    world_folder(&w, "keepers/3");
    CHECK_EQ(add(&w, with_a_small_one()), SL_E_SYSTEM);
    CHECK(world_said(&w, "testing the new keeper 'k3'"));
    CHECK_EQ(known(&w), 2);
    CHECK_EQ(add(&w, NULL), SL_OK); /* there is room again */
    CHECK_EQ(known(&w), 3);
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(init__says_which_keeper_takes_no_film),
        CASE(add__refuses_a_keeper_that_takes_no_film),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
