/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Rolls that are odd without being wrong, or wrong in ways that once broke something: sessions with
 * another need, files in a thousand pieces, our own temporary names, rolls with
 * nothing in them.
 */
#include <sys/resource.h>

#include "api/hostile_author.h"
#include "api/restore_fixture.h"

/* Shards that a session needs are its own word: here more than any other did. */
static void restore__takes_each_sessions_need(void)
{
    struct world w;
    struct hostile h;
    size_t count = 9000000; /* more than two slices hold */
    uint8_t *bytes = out_bytes(count, 1);

    world_new(&w, 4, 1);
    hostile_begin(&h, &w, 3);
    hostile_pack(&h, bytes, count);
    hostile_file(&h, "\"path\":\"a\"", 0, bytes, 0, count);
    hostile_part(&h, "WIDE", 0, true, false);
    hostile_end(&h);
    CHECK_EQ(world_restore(&w, NULL, "camera/WIDE", "back", NULL), SL_OK);
    CHECK(out_holds(&w, "back/a", bytes, count));
    free(bytes);
    world_end(&w);
}

/* ---- a million extents ---- */

#define PIECES 130u

static void restore_with_few_descriptors(void *who)
{
    struct rlimit few = { 64, 64 };
    struct sl_restored r = { 0 };

    CHECK_EQ(setrlimit(RLIMIT_NOFILE, &few), 0);
    CHECK_EQ(world_restore(who, NULL, "camera/TINY", "back", &r), SL_OK);
    CHECK_EQ(r.files, 7700);
    CHECK(out_peak_below(256));
}

/* 7,700 files of 130 pieces of one byte each: a manifest of nearly 16 MiB. */
static void restore__takes_a_million_tiny_extents(void)
{
    struct world w;
    struct hostile h;
    uint8_t *bytes = out_bytes(7700 * PIECES, 5);

    world_new(&w, 3, 2);
    hostile_begin(&h, &w, 0);
    hostile_pack(&h, bytes, 7700 * PIECES);
    for (size_t f = 0; f < 7700; f++) {
        hostile_text(&h,
                     "{\"path\":\"%zu\",\"type\":\"file\"," HOSTILE_META
                     ",\"size\":130,\"sha256\":\"%s\"," HOSTILE_XXH ",\"extents\":[",
                     f, hostile_hash(bytes + f * PIECES, PIECES));
        for (size_t i = 0; i < PIECES; i++)
            hostile_text(&h, "%s[0,%zu,1]", i > 0 ? "," : "", f * PIECES + i);
        hostile_text(&h, "]}\n");
    }
    CHECK(h.text_bytes > 13u << 20 && h.text_bytes < SL_MANIFEST_RAW_MAX);
    h.in_pack = true;
    hostile_part(&h, "TINY", 0, true, false);
    hostile_end(&h);
    CHECK_EQ(world_apart(restore_with_few_descriptors, &w), 0);
    CHECK(out_holds(&w, "back/7699", bytes + 7699 * PIECES, PIECES));
    free(bytes);
    world_end(&w);
}

/* ---- names of our own, and nothing at all ---- */

#define OURS ".safelight-restore-0123456789abcdef"

static void restore__gives_nobody_its_own_temporary_names(void)
{
    struct world w;
    struct hostile h;
    struct sl_restored r = { 0 };
    uint8_t *bytes = out_bytes(100, 6);

    world_new(&w, 2, 1);
    hostile_begin(&h, &w, 0);
    hostile_pack(&h, bytes, 100);
    hostile_folder(&h, "\"path\":\"" OURS "\"");
    hostile_file(&h, "\"path\":\"" OURS "/a\"", 0, bytes, 0, 50);
    hostile_file(&h, "\"path\":\"b\"", 0, bytes, 50, 50);
    hostile_part(&h, "OURS", 0, true, false);
    hostile_end(&h);
    CHECK_EQ(world_restore(&w, NULL, "camera/OURS", "back", &r), SL_E_BROKEN);
    CHECK(world_said(&w, "are reserved for temporary files"));
    CHECK(!world_is_there(&w, "back/" OURS));
    CHECK(out_holds(&w, "back/b", bytes + 50, 50));
    CHECK_EQ(world_restore(&w, NULL, "camera", "all", &r), SL_OK); /* not at the top there */
    CHECK(out_holds(&w, "all/OURS/" OURS "/a", bytes, 50));
    CHECK_EQ(world_restore(&w, NULL, "camera", "all", &r), SL_OK);
    CHECK(out_holds(&w, "all/OURS/" OURS "/a", bytes, 50));
    free(bytes);
    world_end(&w);
}

static void restore__goes_on_after_a_roll_with_nothing_in_it(void)
{
    struct world w;
    struct hostile h;
    struct sl_restored r = { 0 };

    world_new(&w, 2, 1);
    hostile_begin(&h, &w, 0);
    hostile_text(&h, "%s", "");
    hostile_part(&h, "A-NOTHING", 0, true, false);
    hostile_folder(&h, "\"path\":\"x\"");
    hostile_part(&h, "B-FOLDER", 0, true, false);
    hostile_folder(&h, "\"path\":\"y\"");
    sl_id_generate(&h.roll);
    hostile_part(&h, "C-LATE", 1, true, false); /* its first part is nowhere */
    hostile_folder(&h, "\"path\":\"z\"");
    hostile_part(&h, "D-FOLDER", 0, true, false);
    hostile_end(&h);
    CHECK_EQ(world_restore(&w, NULL, "camera/A-NOTHING", "nothing", &r), SL_OK);
    CHECK_EQ(world_restore(&w, NULL, "camera/A-NOTHING/x", "nothing", &r), SL_E_MISSING);
    CHECK_EQ(world_restore(&w, NULL, "camera/C-LATE", "late", &r), SL_E_BROKEN);
    CHECK(world_said(&w, "roll 'C-LATE' is incomplete"));
    CHECK_EQ(world_restore(&w, NULL, "camera", "back", &r), SL_E_BROKEN);
    CHECK(world_is_there(&w, "back/B-FOLDER/x") && world_is_there(&w, "back/D-FOLDER/z"));
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(restore__takes_each_sessions_need),
        CASE(restore__takes_a_million_tiny_extents),
        CASE(restore__gives_nobody_its_own_temporary_names),
        CASE(restore__goes_on_after_a_roll_with_nothing_in_it),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
