/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Hashes of folders: what they show that the hashes of files do not, and that nothing is told twice
 * or wrongly where a tree has grown.
 */
#include "mhl/fixture.h"

#define XXH SL_HASH_BIT(SL_HASH_XXH128)

static void footage(struct sl_mhl_chain *chain)
{
    scene_new();
    scene_folder("Clips");
    scene_folder("Clips/A");
    scene_folder("Clips/empty");
    scene_file("Clips/A/1.mov", "first");
    scene_file("Clips/A/2.mov", "second");
    scene_file("Clips/3.mov", "third");
    scene_file("Sidecar.txt", "beside");
    CHECK_EQ(scene_write(chain, XXH, SL_MHL_ORIGINAL, NULL), SL_OK);
}

static void ends(struct sl_mhl_chain *chain)
{
    scene_end();
    sl_mhl_chain_clear(chain);
}

/* Folders that agree, that were not compared. */
static void counts_are(uint64_t agreed, uint64_t uncompared)
{
    struct scene_found f;

    CHECK_EQ(scene_check(NULL, &f, NULL), SL_OK);
    CHECK_EQ(f.counts.folders_matched, agreed);
    CHECK_EQ(f.counts.folders_uncompared, uncompared);
}

static void folders__agree_with_what_they_were_written_of(void)
{
    struct sl_mhl_chain chain = { 0 };

    footage(&chain);
    CHECK(scene_finds(NULL, ""));
    counts_are(4, 0);
    ends(&chain);
}

/* No list names empty folders but by these hashes. */
static void folders__show_an_empty_folder_that_is_gone(void)
{
    struct sl_mhl_chain chain = { 0 };

    footage(&chain);
    CHECK_EQ(rmdir(scene_path("Clips/empty")), 0);
    CHECK(scene_finds(NULL, "missing Clips/empty; "));
    counts_are(1, 3);                   /* told where it was, and not again of the folders above */
    scene_file("Clips/3.mov", "THIRD"); /* which cannot be compared then */
    CHECK(scene_finds(NULL, "altered Clips/3.mov; missing Clips/empty; "));
    ends(&chain);
}

static void folders__do_not_tell_again_what_is_told_of_files(void)
{
    struct sl_mhl_chain chain = { 0 };

    footage(&chain);
    scene_file("Clips/A/1.mov", "FIRST");
    CHECK(scene_finds(NULL, "altered Clips/A/1.mov; "));
    counts_are(1, 3);
    scene_file("Clips/A/1.mov", "first");
    CHECK_EQ(unlink(scene_path("Clips/A/2.mov")), 0);
    CHECK(scene_finds(NULL, "missing Clips/A/2.mov; "));
    ends(&chain);
}

static void folders__agree_where_something_new_came(void)
{
    struct sl_mhl_chain chain = { 0 };

    footage(&chain);
    scene_file("Clips/A/new.mov", "new");
    scene_folder("Clips/later");
    scene_folder("Clips/more");
    scene_file("Clips/more/4.mov", "fourth");
    CHECK(scene_finds(NULL, "new Clips/A/new.mov; new Clips/more/4.mov; "));
    counts_are(4, 0);
    ends(&chain);
}

/* The second generation has no XXH128 of its folders: what the first one has is of another day. */
static void folders__are_compared_with_the_newest_generation(void)
{
    struct sl_mhl_chain chain = { 0 };

    footage(&chain);
    CHECK_EQ(rmdir(scene_path("Clips/empty")), 0);
    CHECK_EQ(scene_write(&chain, SL_HASH_BIT(SL_HASH_MD5), SL_MHL_VERIFIED, NULL), SL_OK);
    CHECK(scene_finds(NULL, ""));
    counts_are(3, 0);
    ends(&chain);
}

/* A copy was damaged when the second generation was written, and is well again: the folders' hashes
 * of that day hold for the damaged one. */
static void folders__of_a_day_of_damage_are_not_compared(void)
{
    struct sl_mhl_chain chain = { 0 };

    footage(&chain);
    scene_file("Clips/A/1.mov", "FIRST");
    CHECK_EQ(scene_write(&chain, XXH, SL_MHL_FAILED, NULL), SL_OK);
    scene_file("Clips/A/1.mov", "first");
    CHECK(scene_finds(NULL, ""));
    counts_are(1, 3);
    ends(&chain);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(folders__agree_with_what_they_were_written_of),
        CASE(folders__show_an_empty_folder_that_is_gone),
        CASE(folders__do_not_tell_again_what_is_told_of_files),
        CASE(folders__agree_where_something_new_came),
        CASE(folders__are_compared_with_the_newest_generation),
        CASE(folders__of_a_day_of_damage_are_not_compared),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    return check_run(cases, sizeof cases / sizeof *cases);
}
