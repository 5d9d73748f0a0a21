/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Histories made longer while they are checked: each record says what was found, nested histories
 * grow together, and a damaged one stays as it is.
 */
#include "mhl/fixture.h"

#define XXH SL_HASH_BIT(SL_HASH_XXH128)
#define M1  "ascmhl/0001_A001_2026-11-28_080901Z.mhl"
#define M2  "ascmhl/0002_A001_2026-11-28_080941Z.mhl"

static const int64_t LATER = 1795853381;

static void footage(void)
{
    struct sl_mhl_chain chain = { 0 };

    scene_new();
    scene_folder("Clips");
    scene_file("Clips/1.mov", "first");
    scene_file("Clips/2.mov", "second");
    scene_file("3.mov", "third");
    CHECK_EQ(scene_write(&chain, XXH, SL_MHL_ORIGINAL, NULL), SL_OK);
    sl_mhl_chain_clear(&chain);
}

static const char *text_of(const char *name)
{
    static char text[65536];
    FILE *f = fopen(scene_path(name), "re");
    size_t got = f != NULL ? fread(text, 1, sizeof text - 1, f) : 0;

    if (f != NULL)
        (void)fclose(f);
    text[got] = '\0';
    return text;
}

static bool has(const char *list, const char *text)
{
    return strstr(text_of(list), text) != NULL;
}

/* What a list says of a file. */
static bool action_is(const char *list, const char *path, const char *action)
{
    const char *at = strstr(text_of(list), path);

    at = at != NULL ? strstr(at, "action=\"") : NULL;
    return at != NULL && strncmp(at + 8, action, strlen(action)) == 0;
}

static void extend__writes_down_what_was_found(void)
{
    struct scene_found f;

    footage();
    scene_file("Clips/1.mov", "FIRST");
    scene_file("Clips/new.mov", "new");
    CHECK_EQ(unlink(scene_path("3.mov")), 0);
    CHECK_EQ(scene_verify(NULL, LATER, &f, NULL), SL_OK);
    CHECK_EQ(f.written, 1);
    CHECK(strcmp(f.text, "altered Clips/1.mov; new Clips/new.mov; missing 3.mov; ") == 0);
    CHECK(action_is(M2, "Clips/1.mov", "failed"));
    CHECK(action_is(M2, "Clips/2.mov", "verified"));
    CHECK(action_is(M2, "Clips/new.mov", "original"));
    CHECK(!has(M2, "3.mov"));
    /* What was wrong is wrong still; what was new is known, and known to have come later. */
    CHECK(scene_finds(NULL, "altered Clips/1.mov; missing 3.mov; "));
    CHECK_EQ(scene_check(NULL, &f, NULL), SL_OK);
    CHECK(f.counts.matched == 2 && f.counts.added_later == 1);
    scene_end();
}

/* Of folders only the newest generation is asked: it would be the last word on them. */
static void extend__makes_no_folder_vanish_that_was_told(void)
{
    static const char WHY[] = ".: the folders differ from their checksum manifest";
    struct sl_mhl_chain chain = { 0 };
    struct scene_found f;

    scene_new();
    scene_folder("Clips");
    scene_folder("Clips/empty");
    scene_file("Clips/1.mov", "first");
    CHECK_EQ(scene_write(&chain, XXH, SL_MHL_ORIGINAL, NULL), SL_OK);
    CHECK_EQ(rmdir(scene_path("Clips/empty")), 0);
    for (int again = 0; again < 2; again++) {
        CHECK_EQ(scene_verify(NULL, LATER + again, &f, NULL), SL_OK);
        CHECK(strcmp(f.text, "missing Clips/empty; ") == 0);
        CHECK(f.written == 0 && strncmp(f.left, WHY, sizeof WHY - 1) == 0);
    }
    CHECK(scene_finds(NULL, "missing Clips/empty; "));
    scene_accepts = true;
    CHECK_EQ(scene_verify(NULL, LATER + 2, &f, NULL), SL_OK);
    scene_accepts = false;
    CHECK(strcmp(f.text, "missing Clips/empty; ") == 0 && f.written == 1);
    CHECK(scene_finds(NULL, ""));
    scene_end();
    sl_mhl_chain_clear(&chain);
}

/* Else the next check would take what nobody could compare for good. */
static void extend__does_not_make_a_reference_of_what_had_none(void)
{
    struct sl_mhl_chain chain = { 0 };
    struct scene_found f;

    scene_new();
    scene_file("1.mov", "first");
    CHECK_EQ(scene_write(&chain, XXH, SL_MHL_FAILED, NULL), SL_OK);
    CHECK_EQ(scene_verify(NULL, LATER, &f, NULL), SL_OK);
    CHECK(strcmp(f.text, "uncompared 1.mov; ") == 0);
    CHECK_EQ(f.written, 1);
    CHECK(scene_finds(NULL, "uncompared 1.mov; "));
    scene_end();
    sl_mhl_chain_clear(&chain);
}

/* From now on "Clips" is the tree, or the one above it again. */
static void into_clips(bool into)
{
    static char above[sizeof scene_root];

    if (into) {
        memcpy(above, scene_root, sizeof above);
        (void)snprintf(scene_root, sizeof scene_root, "%.200s/Clips", above);
    } else {
        memcpy(scene_root, above, sizeof above);
    }
}

static void nested(void)
{
    struct sl_mhl_chain inner = { 0 };

    footage();
    into_clips(true);
    CHECK_EQ(scene_write(&inner, XXH, SL_MHL_ORIGINAL, NULL), SL_OK);
    into_clips(false);
    sl_mhl_chain_clear(&inner);
}

static void extend__takes_nested_histories_along(void)
{
    struct scene_found f;

    nested();
    for (int again = 0; again < 2; again++) {
        CHECK_EQ(scene_verify(NULL, LATER + again, &f, NULL), SL_OK);
        CHECK_EQ(f.written, 2);
        CHECK(f.agrees && f.text[0] == '\0' && f.left[0] == '\0');
    }
    CHECK(has(M2, "<path>Clips/" M2 "</path>")); /* the reference */
    CHECK(!has(M2, "Clips/1.mov"));
    CHECK(has("Clips/" M2, ">1.mov<"));
    CHECK(scene_finds(NULL, ""));
    CHECK_EQ(scene_check(NULL, &f, NULL), SL_OK);
    CHECK_EQ(f.counts.folders_matched, 3); /* each its own, and the outer one that of Clips */
    CHECK_EQ(f.counts.folders_uncompared, 0);
    scene_end();
}

/* The outer history's hashes of folders are of the day before. */
static void extend__of_a_nested_history_alone_disagrees_with_nothing(void)
{
    struct scene_found f;

    nested();
    CHECK_EQ(scene_verify(NULL, LATER, &f, NULL), SL_OK);
    scene_file("Clips/new.mov", "new");
    into_clips(true);
    CHECK_EQ(scene_verify(NULL, LATER + 1, &f, NULL), SL_OK);
    CHECK_EQ(f.written, 1);
    into_clips(false);
    CHECK(scene_finds(NULL, ""));
    scene_end();
}

static void extend__leaves_a_damaged_history_as_it_is(void)
{
    struct scene_found f;

    footage();
    CHECK_EQ(scene_run((const char *const[]){ "sed", "-i", "s/original/verified/", scene_path(M1),
                                              NULL }),
             0);
    CHECK_EQ(scene_verify(NULL, LATER, &f, NULL), SL_OK);
    CHECK_EQ(f.written, 0);
    CHECK(strcmp(f.left, ".: the folder's earlier checksum manifests (MHL) are damaged; ") == 0);
    CHECK(strcmp(f.text, "manifest-changed " M1 "; ") == 0);
    CHECK(access(scene_path(M2), F_OK) != 0);
    CHECK(access(scene_path("ascmhl/.safelight.part"), F_OK) != 0);
    scene_end();
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(extend__writes_down_what_was_found),
        CASE(extend__makes_no_folder_vanish_that_was_told),
        CASE(extend__does_not_make_a_reference_of_what_had_none),
        CASE(extend__takes_nested_histories_along),
        CASE(extend__of_a_nested_history_alone_disagrees_with_nothing),
        CASE(extend__leaves_a_damaged_history_as_it_is),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    return check_run(cases, sizeof cases / sizeof *cases);
}
