/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A member's source of parcels follows a roll through an interrupted offload, with or without the
 * locker's key. The packing lists of the machine that offloaded say what is right.
 */
#include <glob.h>

#include "api/reuse.h"
#include "open_production/open.h"
#include "packing/source.h"

#define TWO_PACKS 4500000u /* with k = 1 */

static struct world w;
static struct world_os os;

struct found {
    struct sl_source_roll roll;
    struct sl_source_shard shards[2];
    struct sl_id first_pack;
    uint64_t manifest_pack; /* of the second pack */
    size_t roll_count, shard_count;
};

static sl_rc note_shard(void *ctx, const struct sl_source_shard *shard, struct sl_view,
                        struct sl_err *)
{
    struct found *found = ctx;

    found->shards[found->shard_count++] = *shard;
    return SL_OK;
}

static sl_rc read_source(struct sl *sl, const struct sl_key_location *at, bool locked,
                         struct found *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(source) *s = NULL;

    SL_TRY(sl_production_open(sl, at, &prod, err));
    if (locked)
        sl_age_identity_free(SL_TAKE(prod.vault->locker_identities[0]));
    SL_TRY(sl_source_open_sendable_rolls(sl, &prod, &s, err));
    ret->roll_count = s->roll_count;
    if (s->roll_count > 0)
        ret->roll = s->rolls[0];
    for (uint64_t pack = 0; pack < ret->roll.packs && pack < 2; pack++)
        SL_TRY(sl_source_read_shards_of_pack(s, 0, pack, note_shard, ret, err));
    if (ret->roll.packs > 1)
        SL_TRY(sl_source_find_manifest_pack(s, 0, 1, &ret->manifest_pack, err));
    return ret->roll.packs > 0 ? sl_source_get_pack_id(s, 0, 0, &ret->first_pack, err) : SL_OK;
}

static struct found read_first_roll(const char *home, bool locked)
{
    const struct sl_key_location at = world_at(&w, home);
    struct sl *sl = world_start(&w, NULL);
    struct found found = { 0 };

    CHECK_EQ(world_finish(&w, sl, read_source(sl, &at, locked, &found, &w.err)), SL_OK);
    return found;
}

static int die_at_second_pack(void *self, int dir, const char *from, int to_dir, const char *to,
                              bool replace)
{
    static unsigned shards;

    if (strstr(world_os_path(to_dir), "/f/") != NULL && ++shards > w.keepers)
        _exit(WORLD_KILLED);
    return world_os_renameat(self, dir, from, to_dir, to, replace);
}

static void offload_until_killed(void *)
{
    os.fault.os.renameat = die_at_second_pack;
    (void)world_offload(&w, &os.fault.os, "A001", NULL);
}

static void begin(void)
{
    world_new(&w, 2, 1);
    world_file(&w, "card/a.bin", 1, TWO_PACKS);
    (void)world_os_start(&os);
    os.jump_ns = WORLD_PART_NS;
}

static void resumed_roll__is_one_roll_in_the_cards_order_even_if_revoked_halfway(void)
{
    for (unsigned revoked = 0; revoked < 2; revoked++) {
        begin();
        CHECK_EQ(world_apart(offload_until_killed, NULL), WORLD_KILLED);
        const struct found start = read_first_roll("abroad", true);
        CHECK(start.roll.packs == 1 && !start.roll.is_finished && !start.roll.has_gaps);
        if (revoked)
            CHECK_EQ(world_revoke(&w, NULL), SL_OK);
        CHECK_EQ(world_offload(&w, NULL, "A001", NULL), revoked ? SL_E_UNSAFE : SL_OK);
        const struct found listed = read_first_roll("on-set", false);
        for (unsigned locked = 0; locked < 2; locked++) {
            const struct found whole = read_first_roll("abroad", locked);
            CHECK(whole.roll_count == 1 && whole.roll.is_finished && !whole.roll.has_gaps);
            CHECK(strcmp(whole.roll.number, listed.roll.number) == 0 && whole.roll.packs == 2);
            CHECK(memcmp(whole.shards, listed.shards, sizeof whole.shards) == 0);
            CHECK(sl_id_equal(&whole.first_pack, &start.first_pack));
        }
        world_end(&w);
    }
}

static void missing_entry__never_shortens_a_roll_silently(void)
{
    static struct sl_verdict verdict;
    glob_t entries = { 0 };
    unsigned shortened = 0;

    begin();
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", &verdict), SL_OK);
    world_hide(&w, 2, true);
    world_must(glob(world_path(&w, "keepers/1/*/s/*/*"), 0, NULL, &entries) == 0, "no entries");
    for (size_t i = 0; i < entries.gl_pathc; i++) {
        CHECK_EQ(rename(entries.gl_pathv[i], world_path(&w, "hidden")), 0);
        for (unsigned locked = 0; locked < 2; locked++) {
            const struct found found = read_first_roll("abroad", locked);
            CHECK(found.roll_count == 1 &&
                  (found.roll.packs == verdict.packs || found.roll.has_gaps));
            shortened += found.roll.packs < verdict.packs ? 1 : 0;
        }
        CHECK_EQ(rename(world_path(&w, "hidden"), entries.gl_pathv[i]), 0);
    }
    CHECK(shortened >= 4);
    globfree(&entries);
    world_end(&w);
}

/* The resumed run writes one long part. Only the many files make its manifest need a pack. */
static void long_part__shows_where_its_manifest_is_without_the_key(void)
{
    for (unsigned files = 0; files <= 1000; files += 1000) {
        begin();
        world_file(&w, "card/b.bin", 2, files == 0 ? 7 * TWO_PACKS : TWO_PACKS);
        for (unsigned i = 0; i < files; i++) {
            char name[32];
            (void)snprintf(name, sizeof name, "card/c%u.txt", i);
            world_file(&w, name, 3 + i, 8);
        }
        CHECK_EQ(world_apart(offload_until_killed, NULL), WORLD_KILLED);
        CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
        const struct found found = read_first_roll("abroad", true);
        CHECK_EQ(found.manifest_pack, read_first_roll("on-set", false).manifest_pack);
        CHECK_EQ(found.manifest_pack > 1, files > 0);
        world_end(&w);
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(resumed_roll__is_one_roll_in_the_cards_order_even_if_revoked_halfway),
        CASE(missing_entry__never_shortens_a_roll_silently),
        CASE(long_part__shows_where_its_manifest_is_without_the_key),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
