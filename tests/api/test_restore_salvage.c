/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A restore pieces a pack together from damaged shards, writes nothing to the keepers, and no
 * verdict counts the result (SHARD-12).
 */
#include "api/insider.h"

#define WARNING "data was recovered from the damaged shards"

static size_t leaf(unsigned number)
{
    return sl_shard_leaf_offset(number) + 77;
}

struct scene {
    struct world w;
    struct insider in;
    struct sl_restored r;
};

static void begin(struct scene *s, unsigned keepers, unsigned need, size_t bytes)
{
    world_new(&s->w, keepers, need);
    world_file(&s->w, "card/a", 1, bytes);
    CHECK_EQ(world_offload(&s->w, NULL, "A001", NULL), SL_OK);
    insider_enter(&s->in, &s->w);
    insider_look(&s->in);
}

static void end(struct scene *s)
{
    insider_end(&s->in);
    world_end(&s->w);
}

/* Doing it again undoes it. */
static void rot(struct scene *s, unsigned keeper, uint64_t pack, size_t at)
{
    const int fd = open(insider_shard(&s->in, keeper, pack), O_RDWR | O_CLOEXEC);
    uint8_t byte = 0;

    world_must(fd >= 0 && pread(fd, &byte, 1, (off_t)at) == 1, "a shard");
    byte ^= 1;
    world_must(pwrite(fd, &byte, 1, (off_t)at) == 1 && close(fd) == 0, "rot");
}

static void restores(struct scene *s, const struct sl_os *os, unsigned blamed)
{
    CHECK_EQ(world_restore(&s->w, os, "camera/A001", "back", &s->r), SL_OK);
    CHECK(world_same(&s->w, "card", "back") && world_said(&s->w, WARNING));
    CHECK(out_blames(&s->w, &s->r, blamed));
    out_drop(&s->w, "back");
}

static void one_bad_leaf_in_each_shard__restores_and_writes_nothing(void)
{
    struct sl_verdict v;
    struct scene s;

    begin(&s, 3, 2, 9000000);
    for (uint64_t pack = 0; pack < 2; pack++) {
        rot(&s, 1, pack, leaf(0));
        rot(&s, 2, pack, leaf(30));
        rot(&s, 3, pack, leaf(SL_LEAVES - 1));
    }
    world_freeze(&s.w);
    restores(&s, NULL, 7);
    CHECK(world_said(&s.w, "roll 'A001' is damaged at 'k1', 'k2', 'k3'"));
    s.w.threads = true;
    restores(&s, NULL, 7);
    CHECK(world_same(&s.w, "keepers", "frozen/keepers"));

    /* The same card is sent again in full, even by a home that can read the damaged roll. */
    const size_t shards = world_count(&s.w, "keepers", "f");
    s.w.home = "abroad";
    CHECK_EQ(world_offload(&s.w, NULL, "A002", &v), SL_OK);
    CHECK_EQ(world_count(&s.w, "keepers", "f"), 2 * shards);
    CHECK_EQ(world_restore(&s.w, NULL, "camera/A002", "back", &s.r), SL_OK);
    CHECK(out_blames(&s.w, &s.r, 0) && strstr(s.w.heard, WARNING) == NULL);
    end(&s);
}

static void leaves__count_under_an_invalid_head_but_not_with_an_invalid_tag(void)
{
    struct scene s;

    begin(&s, 3, 2, 100000);
    world_must(unlink(insider_shard(&s.in, 1, 0)) == 0, "a shard");
    rot(&s, 2, 0, 0);  /* the magic */
    rot(&s, 3, 0, 20); /* the head's tag */
    restores(&s, NULL, 7);
    CHECK(world_said(&s.w, "is damaged at 'k2', 'k3':"));
    rot(&s, 3, 0, leaf(40));
    CHECK_EQ(world_restore(&s.w, NULL, "camera/A001", "back", &s.r), SL_E_BROKEN);
    CHECK(strstr(s.w.heard, WARNING) == NULL && !world_is_there(&s.w, "back/a"));
    end(&s);
}

/* Keeper n cannot read leaf n of its shard. */
static ssize_t bad_sector_preadv(void *self, int fd, const struct iovec *to, int count, off_t at)
{
    const char *path = world_os_path(fd), *keeper = strstr(path, "keepers/");

    if (keeper != NULL && strstr(keeper, "/f/") != NULL) {
        const size_t bad = leaf((unsigned)(keeper[strlen("keepers/")] - '0'));
        if ((size_t)at <= bad && bad < (size_t)at + to[0].iov_len) {
            errno = EIO;
            return -1;
        }
    }
    return world_os_preadv(self, fd, to, count, at);
}

static void bad_sectors__cost_only_their_leaves(void)
{
    static struct world_os os;
    struct scene s;

    begin(&s, 3, 2, 100000);
    (void)world_os_start(&os);
    os.fault.os.preadv = bad_sector_preadv;
    restores(&s, &os.fault.os, 7);
    end(&s);
}

static void forged_shard__is_left_out_and_named(void)
{
    struct scene s;

    begin(&s, 4, 2, 100000);
    insider_forge(&s.in, 1, 0, 5);
    rot(&s, 3, 0, leaf(3));
    rot(&s, 4, 0, leaf(4));
    restores(&s, NULL, 1 | 4 | 8); /* two whole shards, which do not decrypt */
    rot(&s, 2, 0, leaf(2));
    restores(&s, NULL, 15);
    CHECK(strstr(s.r.keepers[0].first_trouble, "does not fit the other shards") != NULL);
    end(&s);
}

static void lean_restore__pieces_a_pack_together_too(void)
{
    struct scene s;

    begin(&s, 8, 7, 100000);
    s.w.low_memory = true;
    rot(&s, 1, 0, leaf(0));
    rot(&s, 5, 0, leaf(1));
    restores(&s, NULL, 1 | 16);
    end(&s);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(one_bad_leaf_in_each_shard__restores_and_writes_nothing),
        CASE(leaves__count_under_an_invalid_head_but_not_with_an_invalid_tag),
        CASE(bad_sectors__cost_only_their_leaves),
        CASE(forged_shard__is_left_out_and_named),
        CASE(lean_restore__pieces_a_pack_together_too),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
