/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What comes back by another word than its path: several paths, patterns, the bare name of a clip,
 * and the clips that a cut names. Two rolls have clips of one name, as cameras write them.
 */
#include <safelight.h>

#include "api/insider.h"
#include "fake/spill.h"
#include "restore/restore.h"

#define REEL "_230101_R1AB"

static struct world w;   /* one for all; only the last cases change it */
static size_t ambiguous; /* media of the last cut */

static void make_scene(void)
{
    world_new(&w, 3, 2);
    world_file(&w, "one/PRIVATE/CLIP/C0001.MP4", 1, 1000);
    world_file(&w, "one/PRIVATE/CLIP/C0002.MP4", 2, 1000);
    world_file(&w, "one/PRIVATE/CLIP/C0002.THM", 3, 10);
    world_file(&w, "two/PRIVATE/CLIP/C0001.MP4", 4, 2000);
    world_file(&w, "two/PRIVATE/CLIP/C0003.MP4", 5, 2000);
    world_file(&w, "three/CLIP/B001C001" REEL ".MXF", 6, 3000);
    world_file(&w, "three/CLIP/B001C002" REEL ".MXF", 7, 3000);
    world_file(&w, "three/CLIP/Proxy/B001C001" REEL ".MP4", 8, 30);
    world_file(&w, "three/CLIP/B002_C003_0101AB_001.R3D", 9, 3000);
    world_file(&w, "three/CLIP/B002_C003_0101AB_002.R3D", 10, 3000);
    world_file(&w, "three/Interview 01.mov", 11, 100);
    world_file(&w, "three/a[1]*.mov", 12, 100);
    world_file(&w, "three/a1x.mov", 13, 100);
    w.card = "one";
    world_must(world_offload(&w, NULL, "A001", NULL) == SL_OK, "A001");
    w.card = "two";
    world_must(world_offload(&w, NULL, "A002", NULL) == SL_OK, "A002");
    w.card = "three";
    world_must(world_offload(&w, NULL, "B001", NULL) == SL_OK, "B001");
}

/* `words` have a blank between two; `cut` is a text, or NULL. */
static sl_rc bring(const char *words, const struct sl_view *cut, struct sl_restored *r)
{
    char copy[400], *word[8], *rest = copy;
    const char *const file = world_path(&w, "cut");
    struct sl_restore job = { .at = world_at(&w, "abroad"),
                              .paths = (const char *const *)word,
                              .dest = world_path(&w, "back"),
                              .one_thread = true };

    (void)snprintf(copy, sizeof copy, "%s", words);
    while ((word[job.path_count] = strtok_r(rest, " ", &rest)) != NULL)
        job.path_count++;
    if (cut != NULL) {
        world_must(folder_write(file, cut->at, cut->len) == 0, "cut");
        job.used_in = &file;
        job.used_in_count = 1;
    }
    out_drop(&w, "back");
    struct sl *sl = world_start(&w, NULL);
    SL_AUTO_CLEAR(cut_report) report = { 0 };
    const sl_rc rc = sl_restore_files(sl, &job, r, &report, &w.err);
    ambiguous = 0;
    for (size_t i = 0; i < report.media_count; i++)
        ambiguous += report.media[i].result == SL_USED_AMBIGUOUS ? 1 : 0;
    return world_finish(&w, sl, rc);
}

/* Exactly these came, each as it is on its card. */
static bool came(const char *why, const char *const files[][2])
{
    size_t count = 0;

    for (; files[count][0] != NULL; count++) {
        char back[300];
        (void)snprintf(back, sizeof back, "back/%s", files[count][0]);
        if (!world_is_there(&w, back) ||
            !world_same_bytes(world_path(&w, back), world_path(&w, files[count][1])))
            return world_differ(files[count][0], why);
    }
    return world_count(&w, "back", NULL) == count || world_differ(why, "more came");
}

#define FILES(...) ((const char *const[][2]){ __VA_ARGS__, { NULL, NULL } })
#define ONE        "one/PRIVATE/CLIP/"
#define TWO        "two/PRIVATE/CLIP/"
#define THREE      "three/CLIP/"

static void restore__takes_patterns_and_bare_names(void)
{
    const struct {
        const char *words;
        const char *const (*files)[2];
    } rows[] = {
        { "C0003.MP4", FILES({ "PRIVATE/CLIP/C0003.MP4", TWO "C0003.MP4" }) },
        { "c0003", FILES({ "PRIVATE/CLIP/C0003.MP4", TWO "C0003.MP4" }) },
        { "C0001.MP4", /* nothing is overwritten */
          FILES({ "A001/PRIVATE/CLIP/C0001.MP4", ONE "C0001.MP4" },
                { "A002/PRIVATE/CLIP/C0001.MP4", TWO "C0001.MP4" }) },
        { "camera/A001/*.MP4", FILES({ "PRIVATE/CLIP/C0001.MP4", ONE "C0001.MP4" },
                                     { "PRIVATE/CLIP/C0002.MP4", ONE "C0002.MP4" }) },
        { "camera/A00?/C0002.*", FILES({ "PRIVATE/CLIP/C0002.MP4", ONE "C0002.MP4" },
                                       { "PRIVATE/CLIP/C0002.THM", ONE "C0002.THM" }) },
        { "camera/A001/PRIVATE/CLIP/C0002.MP4 camera/A001/PRIVATE/CLIP/C0002.* C0003.MP4",
          FILES({ "A001/PRIVATE/CLIP/C0002.MP4", ONE "C0002.MP4" },
                { "A001/PRIVATE/CLIP/C0002.THM", ONE "C0002.THM" },
                { "A002/PRIVATE/CLIP/C0003.MP4", TWO "C0003.MP4" }) },
        { "a[1]*.mov", FILES({ "a[1]*.mov", "three/a[1]*.mov" }) },
        { "camera/B001/a[1]*.mov", FILES({ "a[1]*.mov", "three/a[1]*.mov" }) },
        { "camera/B001/a?x.mov", FILES({ "a1x.mov", "three/a1x.mov" }) },
        { "camera/B001/CLIP/Proxy/",
          FILES({ "CLIP/Proxy/B001C001" REEL ".MP4", THREE "Proxy/B001C001" REEL ".MP4" }) },
        { "camera/B001/CLIP/P*",
          FILES({ "CLIP/Proxy/B001C001" REEL ".MP4", THREE "Proxy/B001C001" REEL ".MP4" }) },
    };
    struct sl_restored r = { 0 };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        CHECK_EQ(bring(rows[i].words, NULL, &r), SL_OK);
        CHECK(came(rows[i].words, rows[i].files));
    }
    CHECK_EQ(bring("C0001.MP4", NULL, &r), SL_OK);
    CHECK(world_said(&w, "several rolls contain 'C0001.MP4'"));
    CHECK(world_said(&w, "to restore: files 2, total size 3.0 kB; the destination '"));
    CHECK_EQ(bring("camera/A00? camera/B001/a1x.mov", NULL, &r), SL_OK);
    CHECK(world_same(&w, "one", "back/A001"));
    CHECK(world_same(&w, "two", "back/A002"));
    CHECK(world_is_there(&w, "back/B001/a1x.mov"));
}

static void restore__begins_nothing_where_a_word_fits_nothing(void)
{
    static const struct {
        const char *words, *says;
    } rows[] = {
        { "C0001.MP4 C0009.MP4", "there is no locker or roll called 'C0009.MP4'" },
        { "C0009.MP4", "camera/A001/PRIVATE/CLIP/C0001.MP4" }, /* is near */
        { "camera/A001/C0002.MP4", "camera/A001/PRIVATE/CLIP/C0002.MP4" },
        { "camera/A001 camera/A009", "there is no roll 'camera/A009'" },
        { "camera/A001/*.MXF", "roll 'A001' has no such file or folder" },
    };
    struct sl_restored r = { 0 };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        CHECK_EQ(bring(rows[i].words, NULL, &r), SL_E_MISSING);
        CHECK(world_said(&w, rows[i].says));
        CHECK(!world_is_there(&w, "back"));
    }
}

/* ---- a cut ---- */

#define TEXT(text)                                                                                 \
    {                                                                                              \
        (const uint8_t *)(text), sizeof(text) - 1                                                  \
    }
#define EVENT(n, reel)                                                                             \
    n "  " reel " V     C        01:00:00:00 01:00:04:00 00:00:00:00 00:00:04:00\r\n"

static void used_in__brings_what_a_cut_names_and_no_more(void)
{
    const struct {
        const char *why;
        struct sl_view cut;
        const char *const (*files)[2];
    } rows[] = {
        { "an edit list: the reel is the roll",
          TEXT("TITLE: CUT 12\r\n\r\n" EVENT("001", "A002    ") "* FROM CLIP NAME:  C0001.MP4\r\n"),
          FILES({ "A002/PRIVATE/CLIP/C0001.MP4", TWO "C0001.MP4" }) },
        { "reels of 8 letters, and one clip in full",
          TEXT(EVENT("001", "B001C001") EVENT("002", "B001C002") "* FROM CLIP NAME:  B001C002" REEL
                                                                 ".mov\r\n"),
          FILES({ "B001/CLIP/B001C001" REEL ".MXF", THREE "B001C001" REEL ".MXF" },
                { "B001/CLIP/B001C002" REEL ".MXF", THREE "B001C002" REEL ".MXF" }) },
        { "XML from Windows, with small copies and codes",
          TEXT("<clip id=\"a1x\"><name>C0003</name><video/><pathurl>file:///D%3a/My%20Disk/"
               "Interview%2001.mp4</pathurl><x "
               "src='D:\\cut\\a001\\clip\\proxy\\c0001.mov'/></clip>"),
          FILES({ "A001/PRIVATE/CLIP/C0001.MP4", ONE "C0001.MP4" },
                { "A002/PRIVATE/CLIP/C0003.MP4", TWO "C0003.MP4" },
                { "B001/Interview 01.mov", "three/Interview 01.mov" }) },
        { "every file of a long clip", TEXT("b002_c003_0101ab_001.r3d"),
          FILES({ "B001/CLIP/B002_C003_0101AB_001.R3D", THREE "B002_C003_0101AB_001.R3D" },
                { "B001/CLIP/B002_C003_0101AB_002.R3D", THREE "B002_C003_0101AB_002.R3D" }) },
        { "UTF-16",
          TEXT("\xff\xfe"
               "C\0"
               "0\0"
               "0\0"
               "0\0"
               "2\0"
               "\r\0"
               "\n\0"),
          FILES({ "A001/PRIVATE/CLIP/C0002.MP4", ONE "C0002.MP4" }) },
    };
    struct sl_restored r = { 0 };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        CHECK_EQ(bring(i % 2 == 0 ? "" : "camera", &rows[i].cut, &r), SL_OK);
        CHECK(came(rows[i].why, rows[i].files));
    }
}

static void used_in__says_what_no_roll_has(void)
{
    const struct sl_view cut = TEXT("* FROM CLIP NAME: C0002.MP4\n* FROM CLIP NAME: C0077.MP4\n"
                                    "* FROM CLIP NAME: music.wav\n"),
                         none = TEXT("<video><clip>C0077.MP4</clip></video>");
    struct sl_restored r = { 0 };

    CHECK_EQ(bring("", &cut, &r), SL_E_MISSING);
    CHECK(came("the rest", FILES({ "A001/PRIVATE/CLIP/C0002.MP4", ONE "C0002.MP4" })));
    CHECK(world_said(&w, "video of the cut is missing: C0077.MP4\n"));
    CHECK_EQ(bring("", &none, &r), SL_E_MISSING);
    CHECK(world_said(&w, "video of the cut is missing: C0077.MP4\n"));
    CHECK(!world_is_there(&w, "back"));
    CHECK_EQ(bring("camera/A002", &cut, &r), SL_E_MISSING);
}

static void used_in__says_where_it_cannot_tell_two_clips_apart(void)
{
    const struct sl_view both = TEXT("<n>C0001.MP4</n>/x/A001/C0001.MP4\n/x/A002/C0001.MP4\n"),
                         either = TEXT("<n>C0001.MP4</n>");
    const char *const(*files)[2] = FILES({ "A001/PRIVATE/CLIP/C0001.MP4", ONE "C0001.MP4" },
                                         { "A002/PRIVATE/CLIP/C0001.MP4", TWO "C0001.MP4" });
    struct sl_restored r = { 0 };

    CHECK_EQ(bring("camera", &both, &r), SL_OK);
    CHECK(came("both are named", files));
    CHECK_EQ(ambiguous, 0);
    CHECK_EQ(bring("camera", &either, &r), SL_OK);
    CHECK(came("one is meant", files));
    CHECK_EQ(ambiguous, 1);
}

/* A path that is not found because its page is lost must not look like one that nobody wanted. */
static void restore__fails_where_the_list_of_its_paths_is_lost(void)
{
    SL_AUTO_CLEAR(pager) pager = { .spill = &SPILL, .max_cached = 1 };
    const struct sl_reporter voice = { .ctx = &w, .report = world_report };
    struct insider in;
    sl_rc rc = SL_E_SYSTEM;
    unsigned n = 0;

    insider_enter(&in, &w);
    insider_look(&in);
    while (rc == SL_E_SYSTEM) {
        SL_AUTO_CLEAR(name_index) paths = sl_name_index_new(&pager, 0);
        const struct sl_restore_args job = { .os = sl_os_real(),
                                             .reporter = &voice,
                                             .vault = in.vault,
                                             .journal = in.journal,
                                             .roll =
                                                 copy_of_roll(in.journal, 0, sl_view_of("A001")),
                                             .paths = &paths,
                                             .path_count = 2,
                                             .dest = world_path(&w, "back") };
        struct sl_restored r = { 0 };
        spill_disk.fails_at = 0;
        CHECK_EQ(sl_name_index_add(&paths, 0, sl_view_of("PRIVATE/CLIP/C0001.MP4"), NULL, NULL),
                 SL_OK);
        CHECK_EQ(sl_name_index_add(&paths, 0, sl_view_of("PRIVATE/CLIP/C0002.THM"), NULL, NULL),
                 SL_OK);
        CHECK_EQ(sl_name_index_build(&paths, NULL), SL_OK);
        spill_disk.fails_at = spill_disk.reads + ++n;
        out_drop(&w, "back");
        rc = sl_restore_roll(&job, &r, &w.err);
        CHECK_EQ(rc, spill_disk.reads >= spill_disk.fails_at ? SL_E_SYSTEM : SL_OK);
        sl_name_index_clear(&paths);
        sl_pager_clear(&pager);
    }
    CHECK(n > 10);
    CHECK_EQ(world_count(&w, "back", NULL), 2);
    insider_end(&in);
}

/* Frames of one name: in two folders, of two kinds in turn, and with a folder between them. */
static void used_in__brings_all_frames_of_the_sequence_that_is_named(void)
{
    static const char *const all[] = { "day/shot_0001.dng", "day/shot_0002.dng",
                                       "day/shot_0002.dpx", "day/shot_0002x/shot_0001.dpx",
                                       "day/shot_0003.dng", "day/shot_0004.dng",
                                       "day/zoom_0001.dng", "night/shot_0001.dng" };
    const struct sl_view cut = TEXT("<pathurl>file:///cut/day/shot_0002.dng</pathurl>");
    struct sl_restored r = { 0 };
    char path[64];

    for (size_t i = 0; i < sizeof all / sizeof *all; i++) {
        (void)snprintf(path, sizeof path, "four/%s", all[i]);
        world_file(&w, path, 20 + (int64_t)i, 100 + i);
    }
    w.card = "four";
    world_must(world_offload(&w, NULL, "F001", NULL) == SL_OK, "F001");
    CHECK_EQ(bring("camera/F001", &cut, &r), SL_OK);
    CHECK(came("frames", FILES({ "day/shot_0001.dng", "four/day/shot_0001.dng" },
                               { "day/shot_0002.dng", "four/day/shot_0002.dng" },
                               { "day/shot_0003.dng", "four/day/shot_0003.dng" },
                               { "day/shot_0004.dng", "four/day/shot_0004.dng" })));
    CHECK(world_said(&w, "to restore: files 4, total size 410 "));
}

static void restore__brings_a_clip_once_of_a_card_offloaded_twice(void)
{
    const struct sl_view cut = TEXT("C0002.MP4\n");
    const char *const(*files)[2] = FILES({ "PRIVATE/CLIP/C0002.MP4", ONE "C0002.MP4" });
    struct sl_restored r = { 0 };

    w.card = "one";
    world_must(world_offload(&w, NULL, "A001", NULL) == SL_OK, "again");
    CHECK_EQ(bring("C0002.MP4", NULL, &r), SL_OK);
    CHECK(came("by its name", files));
    CHECK(strstr(w.heard, "several rolls") == NULL);
    CHECK_EQ(bring("camera", &cut, &r), SL_OK);
    CHECK(world_same_bytes(world_path(&w, "back/A001~2/PRIVATE/CLIP/C0002.MP4"),
                           world_path(&w, ONE "C0002.MP4")));
    CHECK_EQ(world_count(&w, "back", NULL), 1);
    CHECK_EQ(ambiguous, 0);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(restore__takes_patterns_and_bare_names),
        CASE(restore__begins_nothing_where_a_word_fits_nothing),
        CASE(used_in__brings_what_a_cut_names_and_no_more),
        CASE(used_in__says_what_no_roll_has),
        CASE(used_in__says_where_it_cannot_tell_two_clips_apart),
        CASE(restore__fails_where_the_list_of_its_paths_is_lost),
        CASE(used_in__brings_all_frames_of_the_sequence_that_is_named),
        CASE(restore__brings_a_clip_once_of_a_card_offloaded_twice),
    };

    make_scene();
    int left = check_run(cases, sizeof cases / sizeof *cases);
    out_end(&w);
    return left;
}
