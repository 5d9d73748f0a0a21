/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Rolls that refer to packs of earlier ones as no offload does: what cannot be is refused file by
 * file, everything else comes back.
 */
#include "api/hostile_author.h"

#define PIECE 5000u

static uint8_t clip[PIECE]; /* how the honest roll's first pack begins */

/* A file of `clip`, which is said to lie there. */
static void refer(struct hostile *h, const char *name, uint64_t pack, uint64_t offset,
                  const uint8_t entry[SL_SHA256_BYTES])
{
    char hex[2 * SL_SHA256_BYTES + 1];

    for (size_t i = 0; i < SL_SHA256_BYTES; i++)
        (void)snprintf(hex + 2 * i, 3, "%02x", entry[i]);
    hostile_text(
        h,
        "{\"path\":\"%s\",\"type\":\"file\"," HOSTILE_META
        ",\"size\":%u,\"sha256\":\"%s\"," HOSTILE_XXH ",\"extents\":[[%ju,%ju,%u,\"%s\"]]}\n",
        name, PIECE, hostile_hash(clip, PIECE), (uintmax_t)pack, (uintmax_t)offset, PIECE, hex);
}

/* The hash of the entry with the first part of a roll. */
static const uint8_t *entry_of(const struct hostile *h, const char *locker, const char *roll)
{
    const struct sl_journal *j = h->in.journal;

    for (size_t i = 0; i < j->roll_count; i++)
        if (strcmp(j->vault->lockers[sl_journal_roll_at(j, i).locker].alias, locker) == 0 &&
            strcmp(sl_journal_roll_at(j, i).name, roll) == 0)
            return COPY(sl_journal_roll_at(j, i))->last_part_hash;
    world_must(false, roll);
    return NULL;
}

static bool came_back(const struct world *w, const char *name)
{
    char path[64];
    uint8_t is[PIECE + 1];

    (void)snprintf(path, sizeof path, "back/%s", name);
    FILE *f = fopen(world_path(w, path), "re");
    size_t got = f != NULL ? fread(is, 1, sizeof is, f) : 0;
    if (f != NULL)
        (void)fclose(f);
    return got == PIECE && memcmp(is, clip, PIECE) == 0;
}

static void restore__refuses_what_cannot_be_referred_to(void)
{
    static const uint8_t nobody[SL_SHA256_BYTES] = { 0xee };
    struct world w;
    struct hostile larger, h;
    struct sl_restored r;

    world_new(&w, 4, 2);
    world_file(&w, "card/a.bin", 1, 3000000);
    FILE *f = fopen(world_path(&w, "card/a.bin"), "re");
    world_must(f != NULL && fread(clip, 1, PIECE, f) == PIECE && fclose(f) == 0, "clip");
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    w.locker = "sound";
    CHECK_EQ(world_offload(&w, NULL, "S001", NULL), SL_OK);
    hostile_begin(&larger, &w, 3); /* packs of three slices: more than the roll below speaks of */
    hostile_pack(&larger, clip, PIECE);
    hostile_file(&larger, "\"path\":\"x\"", 0, clip, 0, PIECE);
    hostile_part(&larger, "L001", 0, true, false);
    hostile_begin(&h, &w, 0);
    insider_look(&h.in);
    const uint8_t *honest = entry_of(&h, "camera", "A001");
    hostile_pack(&h, clip, PIECE);
    refer(&h, "good", 0, 0, honest);
    refer(&h, "gone", 0, 0, nobody);
    refer(&h, "another-locker", 0, 0, entry_of(&h, "sound", "S001"));
    refer(&h, "no-such-pack", 77, 0, honest);
    refer(&h, "past-the-pack", 0, 8378240 - PIECE + 1, honest);
    refer(&h, "far-past-it", 0, 60000000, honest);
    refer(&h, "larger", 0, 0, entry_of(&h, "camera", "L001"));
    refer(&h, "also-good", 0, 0, honest);
    hostile_file(&h, "\"path\":\"own\"", 0, clip, 0, PIECE);
    hostile_part(&h, "H001", 0, true, false);
    for (unsigned threads = 0; threads < 2; threads++) {
        w.threads = threads != 0;
        out_drop(&w, "back");
        CHECK_EQ(world_restore(&w, NULL, "camera/H001", "back", &r), SL_E_BROKEN);
        CHECK_EQ(r.failed_files, 6);
        CHECK_EQ(r.files, 3);
        CHECK(came_back(&w, "good") && came_back(&w, "also-good") && came_back(&w, "own"));
        CHECK(!world_is_there(&w, "back/gone") && !world_is_there(&w, "back/larger"));
        CHECK(world_said(&w, "no keeper returns that roll's journal entry"));
        CHECK(world_said(&w, "in another locker"));
    }
    hostile_end(&h);
    hostile_end(&larger);
    world_end(&w);
}

/* A roll of many small files, each in another old pack than the one before it: every pack is
 * fetched once for all of them, not once a file. */
static void restore__fetches_each_pack_once(void)
{
    struct world w;
    struct hostile h;
    struct sl_restored r;
    char name[16];

    world_new(&w, 3, 2);
    world_file(&w, "card/a.bin", -7, 25000000); /* three packs, the same at every place */
    memset(clip, 7, sizeof clip);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    hostile_begin(&h, &w, 0);
    insider_look(&h.in);
    hostile_pack(&h, clip, PIECE);
    for (unsigned i = 0; i < 60; i++) {
        (void)snprintf(name, sizeof name, "f%02u", i);
        refer(&h, name, i % 3 == 2 ? 1 : i % 3 * 2, 10000 + i * 17, entry_of(&h, "camera", "A001"));
    }
    hostile_part(&h, "H001", 0, true, false);
    CHECK_EQ(world_restore(&w, NULL, "camera/H001", "back", &r), SL_OK);
    CHECK_EQ(r.files, 60);
    uint64_t gave = 0;
    for (unsigned i = 0; i < r.keeper_count; i++)
        gave += r.keepers[i].gave_shards;
    CHECK_EQ(gave, 3 * 2);
    hostile_end(&h);
    world_end(&w);
}

/* Each part numbers the earlier ones for itself, and parts come back together. */
static void restore__finds_what_each_part_refers_to(void)
{
    struct world w;
    struct hostile h;
    struct sl_restored r;

    world_new(&w, 3, 2);
    memset(clip, 7, sizeof clip);
    world_file(&w, "card/a.bin", -8, 100000);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    world_file(&w, "card/a.bin", -7, 100000);
    CHECK_EQ(world_offload(&w, NULL, "B001", NULL), SL_OK);
    hostile_begin(&h, &w, 0);
    insider_look(&h.in);
    refer(&h, "other-bytes", 0, 0, entry_of(&h, "camera", "A001"));
    hostile_part(&h, "H001", 0, false, false);
    hostile_pack(&h, clip, PIECE);
    refer(&h, "good", 0, 0, entry_of(&h, "camera", "B001"));
    hostile_file(&h, "\"path\":\"own\"", 0, clip, 0, PIECE);
    hostile_part(&h, "H001", 1, true, false);
    CHECK_EQ(world_restore(&w, NULL, "camera/H001", "back", &r), SL_E_BROKEN);
    CHECK(r.failed_files == 1 && !world_is_there(&w, "back/other-bytes"));
    CHECK(came_back(&w, "good") && came_back(&w, "own"));
    hostile_end(&h);
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(restore__refuses_what_cannot_be_referred_to),
        CASE(restore__fetches_each_pack_once),
        CASE(restore__finds_what_each_part_refers_to),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
