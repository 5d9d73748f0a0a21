/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What was done to people: told by a home that can only write, read and sorted by one that reads;
 * and what somebody can do who has seized the first.
 */
#include <safelight.h>

#include "entry_writing/entry_writer.h"
#include "fake/world.h"
#include "open_production/open.h"
#include "testimony/internal.h"

#define WORDS "They called my mother in, and asked for the film."

struct heard { /* of a list */
    unsigned count;
    uint64_t shut;
    char id[SL_TESTIMONY_HEX_TEXT], text[400], summary[400], may[32], date[32];
    char file[32], sha256[65];
    unsigned files;
    bool there, sorted, twice;
};

static sl_rc hear(void *who, const struct sl_testimony_line *line, struct sl_err *err)
{
    struct heard *h = who;

    (void)err;
    h->count++;
    (void)snprintf(h->id, sizeof h->id, "%s", line->id);
    (void)snprintf(h->text, sizeof h->text, "%s", line->text);
    (void)snprintf(h->summary, sizeof h->summary, "%s", line->review.summary);
    (void)snprintf(h->may, sizeof h->may, "%s", line->review.may);
    (void)snprintf(h->date, sizeof h->date, "%s", line->review.date);
    h->files = (unsigned)line->file_count;
    if (line->file_count > 0)
        (void)snprintf(h->file, sizeof h->file, "%s", line->files[0].name);
    h->there = line->file_count > 0 && line->files[0].there;
    h->sorted = line->reviewed;
    h->twice = line->twice;
    return SL_OK;
}

static sl_rc note_told(void *who, const struct sl_testimony_added *one, struct sl_err *err)
{
    (void)err;
    memcpy(who, one, sizeof *one);
    return SL_OK;
}

static sl_rc tell(struct world *w, const char *home, const char *const *files, size_t count,
                  struct sl_testimony_added *ret)
{
    struct sl *sl = world_start(w, NULL);
    const struct sl_testimony_submit job = { .at = world_at(w, home),
                                             .locker = "sound",
                                             .files = files,
                                             .file_count = count,
                                             .memory = "/dev/shm" };

    *ret = (struct sl_testimony_added){ 0 };
    return world_finish(w, sl, sl_testimony_submit(sl, &job, note_told, ret, &w->err));
}

static sl_rc list(struct world *w, const char *home, struct heard *ret)
{
    struct sl *sl = world_start(w, NULL);
    const struct sl_key_location at = world_at(w, home);

    *ret = (struct heard){ 0 };
    return world_finish(w, sl, sl_list_testimony(sl, &at, hear, ret, &ret->shut, &w->err));
}

static sl_rc fill(void *who, const struct sl_testimony_line *line, struct sl_review *as,
                  struct sl_err *err)
{
    (void)line;
    (void)err;
    *as = *(const struct sl_review *)who;
    return SL_OK;
}

static struct sl_review sorted_as(const char *summary, const char *heard, const char *may)
{
    return (struct sl_review){ .date = "2026-05-14",
                               .until = "",
                               .act = "threat-family",
                               .people = "Setareh",
                               .heard = heard,
                               .may = may,
                               .summary = summary };
}

static sl_rc sort(struct world *w, const char *id, struct sl_review as)
{
    struct sl *sl = world_start(w, NULL);
    const struct sl_key_location at = world_at(w, "abroad");
    const struct sl_review_job review = { .at = at, .id = id, .ask = fill, .ctx = &as };

    return world_finish(w, sl, sl_review_testimony(sl, &review, &(bool){ false }, &w->err));
}

static void write_text(const struct world *w, const char *name, const char *text)
{
    world_folders_to(w, name);
    world_must(folder_write(world_path(w, name), text, strlen(text)) == 0, name);
}

static void begin(struct world *w)
{
    world_new(w, 3, 1);
    write_text(w, "told.txt", WORDS "\n");
}

/* Does any file beneath hold these words? */
static bool has_words(const struct world *w, const char *folder, const char *words)
{
    char command[FOLDER_TEXT * 5];

    (void)snprintf(command, sizeof command, "grep -rqaF -- '%.200s' '%s'", words,
                   world_path(w, folder));
    return system(command) == 0; /* NOLINT(cert-env33-c): as a person types it */
}

/* ---- told, and read ---- */

static void text_and_files__come_back_where_they_may_be_read(void)
{
    struct sl_testimony_added told;
    struct heard h;
    struct world w;

    begin(&w);
    world_file(&w, "Summons.JPG", 7, 200000);
    const char *const files[] = { world_path(&w, "told.txt"), world_path(&w, "Summons.JPG") };
    CHECK_EQ(tell(&w, "on-set", files, 2, &told), SL_OK);
    CHECK(told.text_bytes == strlen(WORDS) && told.files == 1 && !told.waits);
    CHECK_EQ(list(&w, "abroad", &h), SL_OK);
    CHECK(h.count == 1 && strcmp(h.id, told.id) == 0 && strcmp(h.text, WORDS) == 0);
    CHECK(h.files == 1 && h.there && strcmp(h.file, "1.jpg") == 0 && !h.sorted);
    struct sl *sl = world_start(&w, NULL);
    const struct sl_key_location at = world_at(&w, "abroad");
    CHECK_EQ(
        world_finish(&w, sl,
                     sl_testimony_show(sl, &at, told.id, world_path(&w, "out"), hear, &h, &w.err)),
        SL_OK);
    CHECK(world_same_bytes(world_path(&w, "Summons.JPG"), world_path(&w, "out/1.jpg")));
    world_end(&w);
}

static void the_machine_that_told__keeps_no_word_of_it(void)
{
    struct sl_testimony_added told;
    struct heard h;
    struct world w;

    begin(&w);
    world_file(&w, "Summons.JPG", 7, 5000);
    const char *const files[] = { world_path(&w, "told.txt"), world_path(&w, "Summons.JPG") };
    CHECK_EQ(tell(&w, "on-set", files, 2, &told), SL_OK);
    CHECK(!has_words(&w, "on-set", "my mother") && !has_words(&w, "on-set", "Summons"));
    CHECK(!has_words(&w, "keepers", "my mother") && !has_words(&w, "keepers", "Summons"));
    CHECK(list(&w, "on-set", &h) == SL_E_REFUSED && h.count == 0);
    world_end(&w);
}

/* TELL-5: neither what else was done that day, nor the hour. */
static void a_testimony__stands_alone_in_its_session_by_whole_days(void)
{
    struct sl_testimony_added told;
    SL_AUTO_CLEAR(testimony_record) a = { 0 };
    unsigned testimonies = 0, parts = 0;
    struct world w;

    begin(&w);
    world_file(&w, "memo.ogg", 7, 5000);
    const char *const files[] = { world_path(&w, "told.txt"), world_path(&w, "memo.ogg") };
    CHECK_EQ(tell(&w, "on-set", files, 2, &told), SL_OK);
    struct sl *sl = world_start(&w, NULL);
    const struct sl_key_location at = world_at(&w, "abroad");
    CHECK_EQ(sl_testimony_record_load(sl, &at, &a, &w.err), SL_OK);
    for (size_t i = 0; i < a.entries.count; i++) {
        struct sl_journal_walk walk =
            sl_journal_begin_session_walk(a.journal, a.entries.at[i].entry->session);
        for (struct sl_journal_entry e; sl_journal_walk_next(&walk, &e);) {
            testimonies += e.kind == SL_ENTRY_TESTIMONY ? 1 : 0;
            CHECK(e.kind == SL_ENTRY_OPENED || e.kind == SL_ENTRY_CLOSED ||
                  e.kind == SL_ENTRY_TESTIMONY);
            CHECK_EQ(e.claimed_time % 86400, 0);
        }
    }
    for (size_t i = 0; i < a.journal->entry_count; i++)
        if (sl_journal_entry_at(a.journal, i).kind == SL_ENTRY_PART) {
            parts++;
            CHECK_EQ(sl_journal_entry_at(a.journal, i).claimed_time % 86400, 0);
        }
    CHECK(testimonies == 4 && parts == 1); /* two texts that are read, two in each one's session */
    sl_testimony_record_clear(&a);
    a = (struct sl_testimony_record){ 0 };
    sl_end(sl);
    world_end(&w);
}

/* Nobody has to type again what cannot be a text. */
static void a_text_that_is_none__goes_as_a_file(void)
{
    static char much[SL_TESTIMONY_TEXT_MAX + 2];
    const char *const texts[] = { "caf\xe9", much };
    struct sl_testimony_added told;
    struct heard h;
    struct world w;

    memset(much, 'x', sizeof much - 1);
    begin(&w);
    for (size_t i = 0; i < 2; i++) {
        write_text(&w, "other.txt", texts[i]);
        const char *const files[] = { world_path(&w, "told.txt"), world_path(&w, "other.txt") };
        CHECK_EQ(tell(&w, "on-set", files, 2, &told), SL_OK);
        CHECK(told.files == 1 && world_said(&w, "is attached unchanged as a file"));
        CHECK_EQ(list(&w, "abroad", &h), SL_OK);
        CHECK_EQ(h.count, i + 1);
    }
    world_end(&w);
}

static void nothing__is_told_where_one_file_is_wrong(void)
{
    struct sl_testimony_added told;
    struct heard h;
    struct world w;

    begin(&w);
    write_text(&w, "empty.jpg", "");
    static const char *const wrong[] = { "absent.jpg", "empty.jpg", "keepers" };
    for (size_t i = 0; i < 3; i++) {
        const char *const files[] = { world_path(&w, "told.txt"), world_path(&w, wrong[i]) };
        CHECK(tell(&w, "on-set", files, 2, &told) != SL_OK && told.id[0] == '\0');
    }
    CHECK(list(&w, "abroad", &h) == SL_OK && h.count == 0);
    world_end(&w);
}

static void without_a_line__it_waits_and_is_sent_later(void)
{
    struct sl_testimony_added told;
    struct sl_sent sent;
    struct heard h;
    struct world w;

    begin(&w);
    const char *const files[] = { world_path(&w, "told.txt") };
    for (unsigned i = 1; i <= 3; i++)
        world_hide(&w, i, true);
    CHECK_EQ(tell(&w, "on-set", files, 1, &told), SL_E_UNSAFE);
    CHECK(told.waits && world_said(&w, "waiting on this machine"));
    CHECK(!has_words(&w, "on-set", "my mother"));
    for (unsigned i = 1; i <= 3; i++)
        world_hide(&w, i, false);
    struct sl *sl = world_start(&w, NULL);
    const struct sl_key_location at = world_at(&w, "on-set");
    const struct sl_send send_job = { .at = at };
    CHECK_EQ(world_finish(&w, sl, sl_send_waiting_data(sl, &send_job, &sent, &w.err)), SL_OK);
    CHECK(list(&w, "abroad", &h) == SL_OK && h.count == 1 && strcmp(h.text, WORDS) == 0);
    world_end(&w);
}

struct attempt {
    struct world *w;
    uint64_t at;
};

static void dying(void *who)
{
    static struct world_os os;
    const struct attempt *a = who;
    const char *const files[] = { world_path(a->w, "told.txt"), world_path(a->w, "Ana.jpg") };
    const struct sl_testimony_submit job = {
        .at = world_at(a->w, "on-set"), .locker = "sound", .files = files, .file_count = 2
    };
    struct sl_testimony_added told;

    (void)world_os_start(&os);
    os.dies_at = a->at;
    os.chosen = FAULT_BIT(CALL_PWRITEV) | FAULT_BIT(CALL_WRITE);
    struct sl *sl = world_start(a->w, &os.fault.os);
    CHECK_EQ(world_finish(a->w, sl, sl_testimony_submit(sl, &job, note_told, &told, &a->w->err)),
             SL_OK);
    CHECK(world_said(a->w, "--about"));
}

/* Abroad there is nothing, or the whole text; and the machine goes on telling. */
static void killed_at_any_write__no_word_is_left(void)
{
    struct sl_testimony_added told;
    struct heard h;
    struct world w;
    struct attempt a = { &w, 1 };
    unsigned without_file = 0;

    begin(&w);
    write_text(&w, "Ana.jpg", "a face");
    world_freeze(&w);
    for (; world_apart(dying, &a) == WORLD_KILLED; a.at += CHECK_SPARSE) {
        const char *const files[] = { world_path(&w, "told.txt") };
        CHECK(!has_words(&w, "on-set", "my mother") && !has_words(&w, "on-set", "Ana.jpg") &&
              !has_words(&w, "on-set", "a face"));
        CHECK_EQ(list(&w, "abroad", &h), SL_OK);
        CHECK(h.count == 0 || (h.count == 1 && strcmp(h.text, WORDS) == 0));
        without_file += h.count == 1 && !h.there ? 1 : 0;
        CHECK_EQ(tell(&w, "on-set", files, 1, &told), SL_OK);
        world_thaw(&w);
    }
    CHECK(without_file > 0 && list(&w, "abroad", &h) == SL_OK && h.there);
    world_end(&w);
}

/* ---- sorted ---- */

static void sorting__replaces_what_was_said_on_the_same_day(void)
{
    struct sl_testimony_added told;
    struct heard h;
    struct world w;

    begin(&w);
    const char *const files[] = { world_path(&w, "told.txt") };
    CHECK_EQ(tell(&w, "on-set", files, 1, &told), SL_OK);
    for (unsigned i = 0; i < 4; i++) {
        char summary[16];
        (void)snprintf(summary, sizeof summary, "summary %u", i);
        CHECK_EQ(sort(&w, told.id, sorted_as(summary, "self", i == 3 ? "" : "court")), SL_OK);
        CHECK_EQ(list(&w, "abroad", &h), SL_OK);
        CHECK(h.count == 1 && h.sorted && strcmp(h.summary, summary) == 0);
    }
    CHECK(h.may[0] == '\0' && strcmp(h.date, "2026-05-14") == 0 && strcmp(h.text, WORDS) == 0);
    world_end(&w);
}

static void nobody__may_see_what_nobody_has_asked_about(void)
{
    struct sl_testimony_added told;
    struct heard h;
    struct world w;

    begin(&w);
    const char *const files[] = { world_path(&w, "told.txt") };
    CHECK_EQ(tell(&w, "on-set", files, 1, &told), SL_OK);
    CHECK_EQ(sort(&w, told.id, sorted_as("x", "unheard", "court")), SL_E_REFUSED);
    CHECK_EQ(sort(&w, told.id, sorted_as("x", "", "fund")), SL_E_REFUSED);
    CHECK_EQ(sort(&w, told.id, sorted_as("x", "self", "everybody")), SL_E_USAGE);
    CHECK_EQ(sort(&w, "ffffff", sorted_as("x", "self", "")), SL_E_MISSING);
    CHECK(list(&w, "abroad", &h) == SL_OK && !h.sorted);
    world_end(&w);
}

/* ---- shown to others ---- */

static sl_rc hand_out(struct world *w, const char *id, bool court, const char *out,
                      struct sl_testimony_exported *ret)
{
    struct sl *sl = world_start(w, NULL);
    const struct sl_testimony_export job = { .at = world_at(w, "abroad"),
                                             .ids = &id,
                                             .id_count = id != NULL ? 1 : 0,
                                             .court = court,
                                             .out = world_path(w, out) };

    return world_finish(w, sl, sl_testimony_export(sl, &job, NULL, NULL, ret, &w->err));
}

#define NEIGHBOURS 40u

/* One of several is allowed to a court, another one to a fund: neither export knows of the rest. */
static void an_export__betrays_no_neighbour(void)
{
    struct sl_testimony_added told[NEIGHBOURS];
    struct sl_testimony_exported got;
    struct world w;

    begin(&w);
    for (unsigned i = 0; i < NEIGHBOURS; i++) {
        char text[64], summary[32], who[32];
        (void)snprintf(text, sizeof text, "secret %u of many", i);
        write_text(&w, "told.txt", text);
        const char *const files[] = { world_path(&w, "told.txt") };
        CHECK_EQ(tell(&w, "on-set", files, 1, &told[i]), SL_OK);
        (void)snprintf(summary, sizeof summary, "summary %u.", i);
        (void)snprintf(who, sizeof who, "alias%u.", i);
        struct sl_review as = sorted_as(summary, "self", i == 2 ? "court" : i == 4 ? "fund" : "");
        as.people = who;
        CHECK_EQ(sort(&w, told[i].id, as), SL_OK);
    }
    CHECK(hand_out(&w, NULL, true, "court", &got) == SL_OK && got.texts == 1);
    CHECK(got.left_out == NEIGHBOURS - 1);
    CHECK(hand_out(&w, NULL, false, "fund", &got) == SL_OK && got.texts == 1);
    CHECK(has_words(&w, "court/1/text.txt", "secret 2") && has_words(&w, "fund", "summary 4"));
    CHECK(!has_words(&w, "fund", "secret")); /* a fund gets no word of the author's */
    for (unsigned i = 0; i < NEIGHBOURS; i++) {
        char summary[32], who[32], secret[32];
        (void)snprintf(secret, sizeof secret, "secret %u of", i);
        (void)snprintf(summary, sizeof summary, "summary %u.", i);
        (void)snprintf(who, sizeof who, "alias%u.", i);
        CHECK(has_words(&w, "court", secret) == (i == 2));
        CHECK(has_words(&w, "court", who) == (i == 2) && has_words(&w, "fund", who) == (i == 4));
        CHECK(has_words(&w, "court", summary) == (i == 2));
        CHECK(has_words(&w, "fund", summary) == (i == 4));
        told[i].id[12] = '\0';
        CHECK(!has_words(&w, "court", told[i].id) && !has_words(&w, "fund", told[i].id));
    }
    world_end(&w);
}

static void nothing__leaves_without_its_authors_word(void)
{
    struct sl_testimony_exported got;
    struct sl_testimony_added told;
    struct world w;

    begin(&w);
    const char *const files[] = { world_path(&w, "told.txt") };
    CHECK_EQ(tell(&w, "on-set", files, 1, &told), SL_OK);
    CHECK_EQ(hand_out(&w, NULL, true, "out", &got), SL_E_REFUSED);
    CHECK_EQ(hand_out(&w, told.id, false, "out", &got), SL_E_REFUSED);
    CHECK_EQ(sort(&w, told.id, sorted_as("x", "self", "fund")), SL_OK);
    CHECK_EQ(hand_out(&w, told.id, true, "out", &got), SL_E_REFUSED);
    CHECK_EQ(sort(&w, told.id, sorted_as("x", "self", "")), SL_OK); /* taken back */
    CHECK_EQ(hand_out(&w, told.id, false, "out", &got), SL_E_REFUSED);
    CHECK(!world_is_there(&w, "out"));
    world_end(&w);
}

/* While one is still asked questions, another hears the author take a permission back. */
static sl_rc fill_slowly(void *who, const struct sl_testimony_line *line, struct sl_review *as,
                         struct sl_err *err)
{
    (void)err;
    CHECK_EQ(sort(who, line->id, sorted_as("x", "self", "fund")), SL_OK);
    *as = sorted_as("y", "self", "court,fund");
    return SL_OK;
}

/* TELL-7. Which of the two is shown is drawn, so it is tried several times. */
static void two_that_sort_at_once__allow_what_both_do(void)
{
    struct sl_testimony_exported got;
    struct sl_testimony_added told;
    struct heard h;
    struct world w;

    begin(&w);
    const char *const files[] = { world_path(&w, "told.txt") };
    CHECK_EQ(tell(&w, "on-set", files, 1, &told), SL_OK);
    for (unsigned i = 0; i < 8; i++) {
        struct sl *sl = world_start(&w, NULL);
        const struct sl_key_location at = world_at(&w, "abroad");
        const struct sl_review_job review = {
            .at = at, .id = told.id, .ask = fill_slowly, .ctx = &w
        };
        sl_rc rc = sl_review_testimony(sl, &review, &(bool){ false }, &w.err);
        CHECK_EQ(world_finish(&w, sl, rc), SL_OK);
        CHECK(list(&w, "abroad", &h) == SL_OK && strcmp(h.may, "fund") == 0);
        CHECK_EQ(hand_out(&w, told.id, true, "out", &got), SL_E_REFUSED);
    }
    CHECK_EQ(sort(&w, told.id, sorted_as("z", "self", "court")), SL_OK); /* who knows both */
    CHECK_EQ(hand_out(&w, told.id, true, "out", &got), SL_OK);
    world_end(&w);
}

/* A spreadsheet must not run what somebody told, nor a browser. */
static void a_planted_text__is_no_formula_and_no_markup(void)
{
    struct sl_testimony_exported got;
    struct sl_testimony_added told;
    struct world w;

    begin(&w);
    write_text(&w, "told.txt", "=HYPERLINK(\"x\")<script>alert(1)</script>");
    const char *const files[] = { world_path(&w, "told.txt") };
    CHECK_EQ(tell(&w, "on-set", files, 1, &told), SL_OK);
    struct sl_review as = sorted_as("x", "colleague", "court");
    as.people = "@SUM(A1)";
    CHECK_EQ(sort(&w, told.id, as), SL_OK);
    CHECK_EQ(hand_out(&w, told.id, true, "out", &got), SL_OK);
    CHECK(has_words(&w, "out/table.csv", ",\" =HYPERLINK(\"\"x\"\")"));
    CHECK(has_words(&w, "out/table.csv", ",\" @SUM(A1)\""));
    CHECK(!has_words(&w, "out/index.html", "<script"));
    CHECK(has_words(&w, "out/index.html", "&lt;script>"));
    world_end(&w);
}

static void a_court__gets_the_summary_and_a_table_with_titles(void)
{
    struct sl_testimony_exported got;
    struct sl_testimony_added told;
    struct world w;

    begin(&w);
    write_text(&w, "told.txt", "آمدند.\nرفتند.");
    const char *const files[] = { world_path(&w, "told.txt") };
    CHECK_EQ(tell(&w, "on-set", files, 1, &told), SL_OK);
    struct sl_review as = sorted_as("An office was searched.", "self", "court");
    as.act = "";
    as.people = "Setareh\xe2\x80\xae\xe2\x80\xac";
    CHECK_EQ(sort(&w, told.id, as), SL_OK);
    CHECK_EQ(hand_out(&w, told.id, true, "out", &got), SL_OK);
    CHECK(has_words(&w, "out/index.html", "Summary by the person who reviewed"));
    CHECK(has_words(&w, "out/index.html", "An office was searched."));
    CHECK(has_words(&w, "out/index.html", "آمدند."));
    CHECK(has_words(&w, "out/table.csv", ",sha256,dated,title,summary\r\n"));
    CHECK(has_words(&w, "out/table.csv", ",\"Setareh\\u{202e}\\u{202c}\",\"آمدند.\nرفتند.\","));
    CHECK(has_words(&w, "out/table.csv",
                    ",\"1. What happened - 2026-05-14\",\"An office was searched.\"\r\n"));
    world_end(&w);
}

/* ---- planted ---- */

/* Somebody who has seized the home on set says what the program there never says. */
static void plant(struct world *w, const struct sl_testimony_field *words, size_t count,
                  const char *text)
{
    struct sl *sl = world_start(w, NULL);
    const struct sl_key_location at = world_at(w, "on-set");
    struct sl_production o = { 0 };

    CHECK_EQ(sl_production_open(sl, &at, &o, &w->err), SL_OK);
    CHECK_EQ(sl_testimony_submit_entry(sl, &o, NULL, sl_vault_find_locker(o.vault, "sound"), words,
                                       count, sl_view_of(text), &w->err),
             SL_OK);
    sl_production_clear(&o);
    sl_end(sl);
}

static void a_seized_kit__cannot_have_a_text_shown(void)
{
    struct sl_testimony_added told;
    struct heard h;
    struct world w;

    begin(&w);
    const char *const files[] = { world_path(&w, "told.txt") };
    CHECK_EQ(tell(&w, "on-set", files, 1, &told), SL_OK);
    const struct sl_testimony_field sorted[] = {
        { "id", sl_view_of("00112233445566778899aabbccddeeff") },
        { "what", sl_view_of("sorted") },
        { "about", sl_view_of(told.id) },
        { "heard", sl_view_of("self") },
        { "may", sl_view_of("court,fund") },
        { "turn", sl_view_of("9") },
    };
    plant(&w, sorted, 6, "lies");
    CHECK(list(&w, "abroad", &h) == SL_OK && h.count == 1 && !h.sorted && h.may[0] == '\0');
    const struct sl_testimony_field file[] = {
        { "id", sl_view_of("00112233445566778899aabbccddee00") },
        { "what", sl_view_of("file") },
        { "about", sl_view_of(told.id) },
        { "name", sl_view_of("1.jpg") },
    };
    plant(&w, file, 4, "");
    CHECK(list(&w, "abroad", &h) == SL_OK && h.count == 1 && h.files == 0);
    const struct sl_testimony_field again[] = { { "id", sl_view_of(told.id) },
                                                { "what", sl_view_of("told") } };
    plant(&w, again, 2, "I never said that.");
    CHECK(list(&w, "abroad", &h) == SL_OK && h.count == 2 && h.twice);
    world_end(&w);
}

/* TELL-6 */
static void what_nobody_knows__is_shown(void)
{
    const struct sl_testimony_field words[] = {
        { "id", sl_view_of("00112233445566778899aabbccddeeff") },
        { "what", sl_view_of("forecast") },
    };
    struct heard h;
    struct world w;

    begin(&w);
    plant(&w, words, 2, "rain");
    CHECK(list(&w, "abroad", &h) == SL_OK && h.count == 1 && strcmp(h.text, "rain") == 0);
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(text_and_files__come_back_where_they_may_be_read),
        CASE(the_machine_that_told__keeps_no_word_of_it),
        CASE(a_testimony__stands_alone_in_its_session_by_whole_days),
        CASE(a_text_that_is_none__goes_as_a_file),
        CASE(nothing__is_told_where_one_file_is_wrong),
        CASE(without_a_line__it_waits_and_is_sent_later),
        CASE(killed_at_any_write__no_word_is_left),
        CASE(sorting__replaces_what_was_said_on_the_same_day),
        CASE(nobody__may_see_what_nobody_has_asked_about),
        CASE(an_export__betrays_no_neighbour),
        CASE(nothing__leaves_without_its_authors_word),
        CASE(two_that_sort_at_once__allow_what_both_do),
        CASE(a_planted_text__is_no_formula_and_no_markup),
        CASE(a_court__gets_the_summary_and_a_table_with_titles),
        CASE(a_seized_kit__cannot_have_a_text_shown),
        CASE(what_nobody_knows__is_shown),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
