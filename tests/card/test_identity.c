/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Identity of a card: the same as long as nothing changed, another after any one change.
 */
#include "card/card.h"

#include "card/internal.h"
#include "check.h"
#include "fixture.h"

static struct sl_card_identity identify(void)
{
    SL_AUTO_FREE(card) *card = NULL;
    struct sl_card_identity id = { 0 };
    struct sl_err err = { 0 };

    CHECK_EQ(sl_card_open(sl_os_real(), scene_root, &card, &err), SL_OK);
    CHECK_EQ(sl_card_identify(card, NULL, &id, &err), SL_OK);
    if (err.rc != SL_OK)
        printf("# %s\n", err.text);
    return id;
}

static bool same_card(const struct sl_card_identity *a, const struct sl_card_identity *b)
{
    return memcmp(a->card, b->card, sizeof a->card) == 0;
}

static bool same_walk(const struct sl_card_identity *a, const struct sl_card_identity *b)
{
    return memcmp(a->walk_hash, b->walk_hash, sizeof a->walk_hash) == 0;
}

/* "large" is sampled, "small" read whole; every time is set, so that only a case's own change
 * is one. */
static void make_card(void)
{
    static const char *const names[] = { "clips/large", "clips/small", "clips/none", "clips",
                                         "empty" };

    scene_new();
    scene_folder("clips");
    scene_folder("empty");
    scene_file("clips/large", 1000000);
    scene_file("clips/small", 32768);
    scene_file("clips/none", 0);
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        scene_times(names[i], 1, 1700000000, 123456700);
}

static void identity__is_the_same_as_long_as_the_card_is(void)
{
    struct sl_card_identity first, second;

    make_card();
    first = identify();
    scene_times(".", 77, 88, 99); /* exFAT gives it the time of mounting */
    scene_must(chmod(scene_path("clips/large"), 0400) == 0, "chmod");
    scene_must(chmod(scene_path("clips/large"), 0644) == 0, "chmod");
    scene_must(chmod(scene_path("clips"), 0700) == 0, "chmod"); /* as another mount would */
    second = identify();
    CHECK(same_card(&first, &second));
    CHECK(same_walk(&first, &second));
    CHECK_EQ(first.totals.files, 3);
    CHECK_EQ(first.totals.folders, 3);
    CHECK_EQ(first.totals.bytes, 1032768);
    CHECK_EQ(first.totals.skipped, 0);
    scene_end();
}

static void keep_times(const char *name)
{
    scene_times(name, 1, 1700000000, 123456700);
}

static void rename_a_file(void)
{
    char from[256];

    (void)snprintf(from, sizeof from, "%.255s", scene_path("clips/none"));
    scene_must(rename(from, scene_path("clips/nine")) == 0, "rename");
    keep_times("clips");
}

static void move_a_file(void)
{
    char from[256];

    (void)snprintf(from, sizeof from, "%.255s", scene_path("clips/none"));
    scene_must(rename(from, scene_path("empty/none")) == 0, "rename");
    keep_times("clips");
    keep_times("empty");
}

static void grow_a_file(void)
{
    scene_must(truncate(scene_path("clips/none"), 1) == 0, "truncate");
    keep_times("clips/none");
}

static void shift_a_second(void)
{
    scene_times("clips/none", 1, 1700000001, 123456700);
}

static void add_a_folder(void)
{
    scene_folder("empty/more");
    keep_times("empty/more");
    keep_times("empty");
}

static void remove_a_folder(void)
{
    scene_must(rmdir(scene_path("empty")) == 0, "rmdir");
}

static void file_for_a_folder(void)
{
    remove_a_folder();
    scene_file("empty", 0);
    keep_times("empty");
}

static void link_for_a_file(void)
{
    scene_must(unlink(scene_path("clips/none")) == 0, "unlink");
    scene_must(symlink("x", scene_path("clips/none")) == 0, "link");
    keep_times("clips/none");
    keep_times("clips");
}

static void identity__is_another_after_any_one_change(void)
{
    static const struct {
        const char *what;
        void (*change)(void);
    } changes[] = {
        { "a file renamed", rename_a_file },
        { "a file moved", move_a_file },
        { "a size", grow_a_file },
        { "a time", shift_a_second },
        { "a folder added", add_a_folder },
        { "a folder removed", remove_a_folder },
        { "a file for a folder", file_for_a_folder },
        { "a link for a file", link_for_a_file },
    };

    for (size_t i = 0; i < sizeof changes / sizeof *changes; i++) {
        struct sl_card_identity before, after;

        make_card();
        before = identify();
        changes[i].change();
        after = identify();
        if (same_card(&before, &after))
            printf("# went unseen: %s\n", changes[i].what);
        CHECK(!same_card(&before, &after));
        CHECK(!same_walk(&before, &after));
        scene_end();
    }
}

/* ---- what happens to a card between two runs ---- */

static void shift_all(int64_t seconds)
{
    static const char *const names[] = { "clips", "clips/large", "clips/none", "clips/small",
                                         "empty" };

    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        struct stat st;
        scene_must(lstat(scene_path(names[i]), &st) == 0, names[i]);
        scene_times(names[i], 1, st.st_mtim.tv_sec + seconds, st.st_mtim.tv_nsec);
    }
}

static void cross_to_tehran(void)
{
    shift_all(12600);
}

static void go_home_across_the_date_line(void)
{
    shift_all(-25 * 3600);
}

static void lose_fractions(void) /* as exfat-fuse does */
{
    scene_times("clips/large", 1, 1700000000, 0);
    scene_times("clips/small", 1, 1700000000, 0);
}

static void visit_a_mac(void)
{
    scene_folder(".Spotlight-V100");
    scene_folder(".Spotlight-V100/Store-V2");
    scene_file(".Spotlight-V100/Store-V2/store.db", 70000);
    scene_folder(".fseventsd");
    scene_file(".fseventsd/fseventsd-uuid", 36);
    scene_folder(".Trashes");
    scene_folder(".Trashes/501");
    scene_file("._.Trashes", 4096);
    scene_file("clips/.DS_Store", 6148);
    scene_file("clips/._large", 4096);
}

static void visit_windows(void)
{
    scene_folder("System Volume Information");
    scene_file("System Volume Information/IndexerVolumeGuid", 76);
    scene_folder("$RECYCLE.BIN");
    scene_folder("$RECYCLE.BIN/S-1-5-21-1000");
    scene_file("$RECYCLE.BIN/S-1-5-21-1000/desktop.ini", 129);
    scene_file("clips/Thumbs.db", 5000);
}

static void identity__stays_whatever_machine_the_card_was_in(void)
{
    static void (*const visits[])(void) = { cross_to_tehran, go_home_across_the_date_line,
                                            lose_fractions, visit_a_mac, visit_windows };
    struct sl_card_identity before, after;

    for (size_t i = 0; i < sizeof visits / sizeof *visits; i++) {
        make_card();
        before = identify();
        visits[i]();
        after = identify();
        CHECK(same_card(&before, &after));
        CHECK(!same_walk(&before, &after)); /* while it is offloaded nothing may move */
        CHECK_EQ(after.first_mtime_s - before.first_mtime_s, i == 0   ? 12600
                                                             : i == 1 ? -25 * 3600
                                                                      : 0);
        CHECK_EQ(memcmp(after.os_files_hash, before.os_files_hash, sizeof after.os_files_hash) != 0,
                 i >= 3);
        scene_end();
    }
}

static void shift_all_by_a_minute(void)
{
    shift_all(60);
}

static void shift_one_by_an_hour(void)
{
    scene_times("clips/none", 1, 1700003600, 123456700);
}

static void throw_a_clip_away(void)
{
    scene_folder(".Trashes");
    scene_folder(".Trashes/501");
    scene_file(".Trashes/501/large", 5);
}

static void hide_a_clip(void)
{
    scene_file("clips/._large", 1);
    scene_must(truncate(scene_path("clips/._large"), SL_CARD_CLIP_BYTES_MIN) == 0, "truncate");
}

static void hide_a_clip_with_the_index(void)
{
    scene_folder(".fseventsd");
    scene_file(".fseventsd/a", 1);
    scene_must(truncate(scene_path(".fseventsd/a"), SL_CARD_CLIP_BYTES_MIN) == 0, "truncate");
}

static void put_an_index_elsewhere(void)
{
    scene_folder("clips/.fseventsd");
}

static void identity__takes_no_footage_for_a_systems_own(void)
{
    static void (*const changes[])(void) = { shift_all_by_a_minute,      shift_one_by_an_hour,
                                             throw_a_clip_away,          hide_a_clip,
                                             hide_a_clip_with_the_index, put_an_index_elsewhere };
    struct sl_card_identity before, after;

    for (size_t i = 0; i < sizeof changes / sizeof *changes; i++) {
        make_card();
        before = identify();
        changes[i]();
        after = identify();
        CHECK(!same_card(&before, &after));
        scene_end();
    }
}

/* The identity of release 0.1, put together by hand, for a card of one empty file. */
static void formers__know_a_card_of_release_0_1(void)
{
    static struct sl_card_legacy_id formers[SL_CARD_LEGACY_IDS_MAX];
    static const uint8_t walked[] = "d\1\0\0\0."
                                    "\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0"
                                    "f\4\0\0\0clip"
                                    "\0\0\0\0\0\0\0\0\x10\x27\0\0\0\0\0\0\7\0\0\0";
    uint8_t walk[SL_SHA256_BYTES], by_hand[SL_SHA256_BYTES];
    SL_AUTO_FREE(card) *card = NULL;
    size_t count = 0, hits = 0;

    sl_sha256_of((struct sl_view){ walked, sizeof walked - 1 }, walk);
    const struct sl_view pieces[] = { { (const uint8_t *)"safelight card 1", 17 },
                                      { walk, sizeof walk } };
    sl_sha256_of_pieces(pieces, 2, by_hand);
    scene_new();
    scene_file("clip", 0);
    scene_file("._clip", 4);
    scene_times("clip", 1, 10000 - 12600, 7); /* it was 10000 when the roll was begun */
    CHECK_EQ(sl_card_open(sl_os_real(), scene_root, &card, NULL), SL_OK);
    CHECK_EQ(sl_card_compute_legacy_ids(card, formers, &count, NULL), SL_OK);
    CHECK_EQ(count, SL_CARD_LEGACY_IDS_MAX);
    for (size_t i = 0; i < count; i++) {
        if (memcmp(formers[i].card, by_hand, sizeof by_hand) != 0)
            continue;
        hits++;
        CHECK_EQ(formers[i].time_shift_s, 12600);
        CHECK(formers[i].without_os_files);
    }
    CHECK_EQ(hits, 1);
    scene_end();
}

static void card__is_seen_as_it_was(void)
{
    SL_AUTO_FREE(card) *card = NULL;
    struct sl_card_identity before;
    struct sl_card_totals totals;
    uint8_t walk[SL_SHA256_BYTES];

    make_card();
    before = identify();
    cross_to_tehran();
    scene_folder(".fseventsd");
    scene_file(".fseventsd/a", 7);
    scene_file("._clips", 7);
    CHECK_EQ(sl_card_open(sl_os_real(), scene_root, &card, NULL), SL_OK);
    sl_card_set_listing_options(card, -12600, true);
    CHECK_EQ(sl_card_hash_listing(card, walk, &totals, NULL), SL_OK);
    CHECK(memcmp(walk, before.walk_hash, sizeof walk) == 0);
    CHECK_EQ(totals.files, before.totals.files);
    CHECK_EQ(totals.bytes, before.totals.bytes);
    scene_end();
}

static void identity__sees_content_where_it_is_sampled(void)
{
    static const struct {
        const char *name;
        off_t at;
        bool sampled;
    } places[] = {
        { "clips/small", 0, true },       { "clips/small", 16384, true },
        { "clips/small", 32767, true },   { "clips/large", 0, true },
        { "clips/large", 4095, true },    { "clips/large", 4096, false },
        { "clips/large", 142271, false }, { "clips/large", 142272, true }, /* 995904 / 7 */
        { "clips/large", 146367, true },  { "clips/large", 146368, false },
        { "clips/large", 995903, false }, { "clips/large", 999999, true },
    };
    struct sl_card_identity before, after;

    make_card();
    before = identify();
    for (size_t i = 0; i < sizeof places / sizeof *places; i++) {
        scene_flip(places[i].name, places[i].at);
        after = identify();
        CHECK_EQ(same_card(&before, &after), !places[i].sampled);
        CHECK(same_walk(&before, &after)); /* no walk sees this: the two readings do */
        scene_flip(places[i].name, places[i].at);
    }
    after = identify();
    CHECK(same_card(&before, &after));
    scene_end();
}

static void identity__samples_the_sixteen_largest_and_the_earlier_of_equals(void)
{
    struct sl_card_identity before, after;
    char name[16];

    scene_new();
    for (unsigned i = 0; i < 20; i++) { /* f00..f03 are smaller, the others alike */
        (void)snprintf(name, sizeof name, "f%02u", i);
        scene_file(name, i < 4 ? 900 + i : 1000);
    }
    before = identify();
    for (unsigned i = 0; i < 20; i++) {
        (void)snprintf(name, sizeof name, "f%02u", i);
        scene_flip(name, 5);
        after = identify();
        CHECK_EQ(same_card(&before, &after), i < 4);
        scene_flip(name, 5);
    }
    scene_file("f00", 1000); /* now 17 are alike: the last of them falls out */
    before = identify();
    scene_flip("f19", 5);
    after = identify();
    CHECK(same_card(&before, &after));
    scene_flip("f00", 5);
    after = identify();
    CHECK(!same_card(&before, &after));
    scene_end();
}

/* The identity of card/card.h, put together by hand, for a card of one file of three bytes. */
static void identity__is_what_its_page_says(void)
{
    static const uint8_t sample[] = "\4\0\0\0clip"
                                    "\0\0\0\0\0\0\0\0"
                                    "\3\0\0\0";
    static const uint8_t walked[] = "f\4\0\0\0clip"
                                    "\3\0\0\0\0\0\0\0\x83\3\0\0\0\0\0\0\0\0\0\0";
    uint8_t bytes[3] = { scene_byte(0), scene_byte(1), scene_byte(2) }, by_hand[SL_SHA256_BYTES];
    uint8_t known[SL_SHA256_BYTES];
    struct sl_card_identity id;

    scene_new();
    scene_file("clip", 3);
    scene_times("clip", 1, -1, 7); /* 899 seconds into its quarter */
    sl_sha256_of((struct sl_view){ walked, sizeof walked - 1 }, known);
    id = identify();
    struct sl_view pieces[] = {
        { (const uint8_t *)"safelight card 2", 17 },
        { known, sizeof known },
        { sample, sizeof sample - 1 },
        { bytes, sizeof bytes },
    };
    sl_sha256_of_pieces(pieces, sizeof pieces / sizeof *pieces, by_hand);
    CHECK(memcmp(by_hand, id.card, sizeof by_hand) == 0);
    scene_end();
}

static void identity__fails_where_a_sample_cannot_be_read(void)
{
    struct spoilt_os s;
    struct sl_card_identity id = { .totals.files = 77 };
    SL_AUTO_FREE(card) *card = NULL;
    struct sl_err err = { 0 };

    make_card();
    spoilt_os_init(&s);
    s.read_errno = EIO;
    CHECK_EQ(sl_card_open(&s.os, scene_root, &card, &err), SL_OK);
    CHECK_EQ(sl_card_identify(card, NULL, &id, &err), SL_E_SYSTEM);
    CHECK(strstr(err.text, "cannot read 'clips/large' on the card") != NULL);
    CHECK_EQ(id.totals.files, 77); /* untouched on failure */
    scene_end();
}

static void shrink_large(void)
{
    scene_must(truncate(scene_path("clips/large"), 10) == 0, "truncate");
}

static void identity__fails_where_a_file_shrinks_under_it(void)
{
    struct spoilt_os s;
    struct sl_card_identity id;
    SL_AUTO_FREE(card) *card = NULL;
    struct sl_err err = { 0 };

    make_card();
    spoilt_os_init(&s);
    s.on_read = shrink_large;
    CHECK_EQ(sl_card_open(&s.os, scene_root, &card, &err), SL_OK);
    CHECK_EQ(sl_card_identify(card, NULL, &id, &err), SL_E_BROKEN);
    CHECK(strstr(err.text, "'clips/large' changed while the card was being read") != NULL);
    scene_end();
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(identity__is_the_same_as_long_as_the_card_is),
        CASE(identity__is_another_after_any_one_change),
        CASE(identity__stays_whatever_machine_the_card_was_in),
        CASE(identity__takes_no_footage_for_a_systems_own),
        CASE(formers__know_a_card_of_release_0_1),
        CASE(card__is_seen_as_it_was),
        CASE(identity__sees_content_where_it_is_sampled),
        CASE(identity__samples_the_sixteen_largest_and_the_earlier_of_equals),
        CASE(identity__is_what_its_page_says),
        CASE(identity__fails_where_a_sample_cannot_be_read),
        CASE(identity__fails_where_a_file_shrinks_under_it),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    return check_run(cases, sizeof cases / sizeof *cases);
}
