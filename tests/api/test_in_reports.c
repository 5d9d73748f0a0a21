/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The report of a roll and an offload: it lies in the vault without the verdict, comes out with it,
 * and a copy at hand says the same. Held against a reader that is not ours
 * (tests/report/read_report.py), which walks the card itself.
 */
#include <locale.h>

#include "api/reasons.h"
#include "base/message.h"
#include "fake/world.h"
#include "mhl/fixture.h"
#include "report/report.h"

static const char *const KINDS[] = { "html", "csv", "json" };

/* Every file holds "test", as the reader knows its hashes. */
static void hostile_card(const struct world *w)
{
    static const char *const names[] = {
        "CLIP/C0001.MXF",     "CLIP/C0002.MXF",
        "=1+1,\"x\";@y",      "<img src=x onerror=alert(1)>",
        "line\nbreak",        "\xd9\x81\xdb\x8c\xd9\x84\xd9\x85 \xe2\x80\xae.mov",
        "not \xff\xfe UTF-8", "safelight-report/A1.csv",
        "&amp;\\x41",
    };

    world_folder(w, "card/CLIP");
    world_folder(w, "card/nothing");
    world_folder(w, "card/safelight-report");
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        char path[FOLDER_TEXT + 200];
        (void)snprintf(path, sizeof path, "card/%s", names[i]);
        world_must(folder_write(world_path(w, path), "test", 4) == 0, names[i]);
    }
}

static struct sl_view text_of(const struct world *w, const char *folder, const char *name,
                              const char *kind)
{
    char path[200];
    struct stat st;

    (void)snprintf(path, sizeof path, "%s/%s.%s", folder, name, kind);
    int fd = open(world_path(w, path), O_RDONLY | O_CLOEXEC);
    if (fd < 0 || fstat(fd, &st) != 0) {
        printf("# there is no %s\n", path);
        check_failures++;
        return (struct sl_view){ 0 };
    }
    uint8_t *text = calloc(1, (size_t)st.st_size + 1);
    world_must(text != NULL && read(fd, text, (size_t)st.st_size) == st.st_size, path);
    (void)close(fd);
    return (struct sl_view){ text, (size_t)st.st_size };
}

static bool has(struct sl_view text, const char *what)
{
    return memmem(text.at, text.len, what, strlen(what)) != NULL;
}

/* `more` is `plain` with one piece put in. */
static bool is_with_more(struct sl_view plain, struct sl_view more)
{
    size_t before = 0, after = 0;

    while (before < plain.len && before < more.len && plain.at[before] == more.at[before])
        before++;
    while (after < plain.len - before && after < more.len &&
           plain.at[plain.len - 1 - after] == more.at[more.len - 1 - after])
        after++;
    return more.len > plain.len && before + after == plain.len;
}

static sl_rc fetch(struct world *w, const char *roll, const char *dir, struct sl_report_files *got)
{
    struct sl *sl = world_start(w, NULL);
    struct sl_report_output job = { .at = world_at(w, "abroad"),
                                    .out = world_path(w, dir),
                                    .one_thread = true };

    world_must(sl != NULL, "start");
    return world_finish(w, sl, world_fetch_report(sl, &job, roll, got, &w->err));
}

static sl_rc offload(struct world *w, const char *roll, const char *dir)
{
    struct sl_offload job = world_offload_job(w);

    job.report = (struct sl_report_options){ .dir = world_path(w, dir), .from = "=second unit" };
    return world_offload_as(w, NULL, &job, roll, NULL);
}

/* The texts as they lie in the vault, by their own path. */
static void take_plain(struct world *w, const char *folder)
{
    char what[100];

    (void)snprintf(what, sizeof what, "camera/A001/%s", folder);
    CHECK_EQ(world_restore(w, NULL, what, "plain", NULL), SL_OK);
}

static void reader_agrees(const struct world *w, const char *folder, const char *name)
{
    const char *source = getenv("SL_SOURCE");
    char tool[4096];

    (void)snprintf(tool, sizeof tool, "%s/tests/report/read_report.py",
                   source != NULL ? source : ".");
    CHECK_EQ(scene_run((const char *const[]){ "python3", tool, world_path(w, folder), name,
                                              world_path(w, "card"), NULL }),
             0);
}

static void workbook_agrees(const struct world *w, const char *name)
{
    const char *source = getenv("SL_SOURCE");
    char tool[4096];

    (void)snprintf(tool, sizeof tool, "%s/tests/report/read_workbook.py",
                   source != NULL ? source : ".");
    CHECK_EQ(scene_run((const char *const[]){ "python3", tool, world_path(w, name), NULL }), 0);
}

static void report__is_the_same_at_hand_and_in_the_vault_but_for_the_verdict(void)
{
    struct sl_report_files got;
    struct sl_restored r;
    struct world w;

    world_new(&w, 3, 1);
    hostile_card(&w);
    world_folder(&w, "hand");
    world_folder(&w, "out");
    CHECK_EQ(offload(&w, "A001", "hand"), SL_OK);
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", &r), SL_OK);
    CHECK(world_same(&w, "card", "back")); /* MANIFEST-25 */
    take_plain(&w, "safelight-report~");   /* the card has a folder of that name */
    CHECK_EQ(fetch(&w, "camera/A001", "out", &got), SL_OK);
    CHECK(got.count == 4 && got.verdict.safe);
    for (size_t k = 0; k < 3; k++) {
        struct sl_view plain = text_of(&w, "plain/safelight-report~", "A001", KINDS[k]);
        struct sl_view hand = text_of(&w, "hand", "A001", KINDS[k]);
        struct sl_view out = text_of(&w, "out", "A001", KINDS[k]);
        CHECK(is_with_more(plain, hand) && has(hand, "safe to format") && has(hand, "k1"));
        CHECK(is_with_more(plain, out) && has(out, "safe to format"));
        CHECK(!has(plain, "safe to format:") && !has(plain, w.dir));
        CHECK(has(plain, "second unit")); /* asked for */
        free((void *)(uintptr_t)plain.at);
        free((void *)(uintptr_t)hand.at);
        free((void *)(uintptr_t)out.at);
    }
    reader_agrees(&w, "plain/safelight-report~", "A001");
    reader_agrees(&w, "hand", "A001");
    reader_agrees(&w, "out", "A001");
    workbook_agrees(&w, "hand/A001");
    workbook_agrees(&w, "out/A001");
    CHECK_EQ(fetch(&w, "camera/A002", "out", &got), SL_E_MISSING);
    CHECK_EQ(fetch(&w, "camera/A001/CLIP", "out", &got), SL_E_USAGE);
    world_end(&w);
}

static void report__writes_over_nothing_and_not_onto_the_card(void)
{
    struct world w;

    world_new(&w, 3, 1);
    hostile_card(&w);
    world_folder(&w, "hand");
    CHECK_EQ(offload(&w, "A001", "card/CLIP"), SL_E_USAGE);
    CHECK(world_said(&w, "it is on the card, which must not be changed"));
    CHECK_EQ(offload(&w, "A001", "nowhere"), SL_E_USAGE);
    world_hide(&w, 1, true);
    world_hide(&w, 2, true);
    CHECK_EQ(offload(&w, "A001", "hand"), SL_E_UNSAFE);
    world_hide(&w, 1, false);
    world_hide(&w, 2, false);
    CHECK_EQ(offload(&w, "A001", "hand"), SL_OK); /* the roll is whole: it is read for this alone */
    struct sl_view first = text_of(&w, "hand", "A001", "json");
    struct sl_view second = text_of(&w, "hand", "A001 (2)", "json");
    CHECK(has(first, "\"safe\":false") && has(second, "\"safe\":true"));
    CHECK_EQ(folder_names(world_path(&w, "hand")), 8);
    free((void *)(uintptr_t)first.at);
    free((void *)(uintptr_t)second.at);
    world_end(&w);
}

/* ---- in another language ---- */

#define HEADER "Content-Type: text/plain; charset=UTF-8\n"
#define SAID   "Offload report"
#define OTHER  "\xda\xaf\xd8\xb2\xd8\xa7\xd8\xb1\xd8\xb4"

/* A catalogue with one sentence: magic, revision, count, two tables of (length, offset), texts. */
static void other_language(const struct world *w)
{
    static const char texts[] = "\0" SAID "\0" HEADER "\0" OTHER;
    const uint32_t at = 60, said = at + 1, header = said + sizeof SAID,
                   other = header + sizeof HEADER;
    const uint32_t head[] = { 0x950412de, 0,
                              2,          28,
                              44,         0,
                              60,         0,
                              at,         sizeof SAID - 1,
                              said,       sizeof HEADER - 1,
                              header,     sizeof OTHER - 1,
                              other };
    uint8_t all[sizeof head + sizeof texts];

    memcpy(all, head, sizeof head);
    memcpy(all + sizeof head, texts, sizeof texts);
    world_folder(w, "words/xx/LC_MESSAGES");
    world_must(folder_write(world_path(w, "words/xx/LC_MESSAGES/safelight.mo"), all, sizeof all) ==
                   0,
               "words");
    (void)setenv("LANGUAGE", "xx", 1);
    world_must(setlocale(LC_ALL, "C.UTF-8") != NULL, "C.UTF-8");
    (void)bindtextdomain(SL_TEXT_DOMAIN, world_path(w, "words"));
}

static void report__is_stored_in_the_language_of_the_source(void)
{
    struct world w;

    world_new(&w, 2, 1);
    world_file(&w, "card/a", 1, 10);
    other_language(&w);
    CHECK(strcmp(_(SAID), OTHER) == 0);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    take_plain(&w, "safelight-report");
    struct sl_view plain = text_of(&w, "plain/safelight-report", "A001", "html");
    CHECK(has(plain, SAID) && !has(plain, OTHER));
    CHECK(strcmp(_(SAID), OTHER) == 0); /* the person's again */
    free((void *)(uintptr_t)plain.at);
    world_end(&w);
}

/* Whoever formats a card by its report goes by the worst of the card's rolls. */
static void report__judges_every_roll_of_the_name(void)
{
    struct sl_report_files got;
    struct world w;

    world_new(&w, 3, 1);
    world_file(&w, "card/a", 1, 5000);
    world_folder(&w, "out");
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    CHECK_EQ(fetch(&w, "camera/A001", "out", &got), SL_OK);
    CHECK(got.verdict.safe);
    world_file(&w, "card/b", 2, 5000);
    world_hide(&w, 2, true);
    world_hide(&w, 3, true);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_E_UNSAFE);
    world_hide(&w, 2, false);
    world_hide(&w, 3, false);
    CHECK_EQ(fetch(&w, "camera/A001", "out", &got), SL_OK);
    CHECK(!got.verdict.safe && strstr(got.verdict.sentence, "do not format") != NULL);
    CHECK(reason_is(&got.verdict, 0, "offered-again", "'A001~2'"));
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    CHECK_EQ(fetch(&w, "camera/A001", "out", &got), SL_OK);
    CHECK(got.verdict.safe);
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(report__is_the_same_at_hand_and_in_the_vault_but_for_the_verdict),
        CASE(report__writes_over_nothing_and_not_onto_the_card),
        CASE(report__is_stored_in_the_language_of_the_source),
        CASE(report__judges_every_roll_of_the_name),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
