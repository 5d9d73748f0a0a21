/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keepers without room for a card: said before anything is sent, and no reason to wait where enough
 * others have room.
 */
#include "base/limits.h"
#include "fake/world.h"

static void small_card(struct world *w)
{
    world_file(w, "card/CLIP/a.bin", 1, 300000);
    world_file(w, "card/b", 2, 3);
}

static int little_space(void *self, int fd, struct sl_os_space *ret)
{
    int rc = world_os_space(self, fd, ret);

    if (strstr(world_os_path(fd), "keepers/2") != NULL) {
        ret->total_bytes = 100000000;
        ret->free_bytes = 2000000; /* Half of this is the reserve. */
    }
    return rc;
}

static void offload__looks_for_room_first(void)
{
    static struct world_os os;
    struct world w;

    world_new(&w, 3, 2);
    small_card(&w);
    size_t before = world_count(&w, "keepers", NULL);
    (void)world_os_start(&os);
    os.fault.os.space = little_space;
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", NULL), SL_E_SYSTEM);
    CHECK(world_said(&w, "keeper 'k2' has 1.0 MB free, but this card needs"));
    CHECK_EQ(world_count(&w, "keepers", NULL), before);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    world_end(&w);
}

/* Enough others have room: it is like one that is away. */
static void offload__does_not_end_for_one_keeper_that_is_full(void)
{
    static struct world_os os;
    struct sl_verdict v;
    struct sl_sent sent;
    struct world w;

    world_new(&w, 4, 2);
    small_card(&w);
    size_t before = world_count(&w, "keepers/2", NULL);
    (void)world_os_start(&os);
    os.fault.os.space = little_space;
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", &v), SL_OK);
    CHECK_EQ(v.verified, 3);
    CHECK(world_said(&w, "its data will wait in the spool"));
    CHECK_EQ(world_count(&w, "keepers/2", NULL), before);
    CHECK_EQ(world_send(&w, NULL, &sent), SL_OK);
    CHECK(sent.objects > 0 && world_count(&w, "keepers/2", NULL) > before);
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(offload__looks_for_room_first),
        CASE(offload__does_not_end_for_one_keeper_that_is_full),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
