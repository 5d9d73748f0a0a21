/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * RELEASE.txt: what it says, which names can go out, and what is said of a folder that arrived.
 */
#include "sample_signers.h"
#include "signing/release.h"
#include "signing/release_verdict.h"

#define HASH "00112233445566778899aabbccddeeff00112233445566778899aabbccddeeff"
#define LIST                                                                                       \
    "# SAFELIGHT RELEASE 1\n"                                                                      \
    "# film: The Night شب 夜 ღამე\n"                                                    \
    "# cut: festival, 168 min\n"                                                                   \
    "# not before: 2027-05-14\n"                                                                   \
    "# contact: films@agency.example\n"                                                            \
    "# files: 2\n" HASH "  VOICE.txt\n" HASH "  film/night.mp4\n"

static struct sl_release *fresh(void)
{
    struct sl_release *r = NULL;

    CHECK_EQ(sl_release_new(&r, NULL), SL_OK);
    return r;
}

static void add(struct sl_release *r, const char *path)
{
    (void)snprintf(r->files[r->file_count++].path, sizeof r->files->path, "%s", path);
}

/* One that can be written, with these two files. */
static struct sl_release *simple(const char *first, const char *second)
{
    struct sl_release *r = fresh();

    (void)snprintf(r->film, sizeof r->film, "The Night");
    (void)snprintf(r->cut, sizeof r->cut, "festival");
    add(r, first);
    add(r, second);
    return r;
}

static sl_rc write(const struct sl_release *r, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(SL_LETTER_BUFFER_SIZE);

    return sl_release_write(r, &out, err);
}

/* RELEASE-4: a title in four scripts among them. */
static void list__is_read_and_written_byte_for_byte(void)
{
    SL_AUTO_CLEAR(buf) again = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    SL_AUTO_FREE(release) *r = fresh();

    CHECK_EQ(sl_release_read(view_text(LIST), r, NULL), SL_OK);
    CHECK(strcmp(r->film, "The Night شب 夜 ღამე") == 0);
    CHECK(strcmp(r->not_before, "2027-05-14") == 0);
    CHECK(strcmp(r->contacts[0], "films@agency.example") == 0);
    CHECK_EQ(r->file_count, 2);
    CHECK(sl_release_find_file(r, "film/night.mp4") == &r->files[1]);
    CHECK(sl_release_find_file(r, "film/Night.mp4") == NULL);
    CHECK_EQ(sl_release_write(r, &again, NULL), SL_OK);
    CHECK(again.len == strlen(LIST) && memcmp(again.at, LIST, again.len) == 0);
}

/* RELEASE-4, RELEASE-3: there is no line by which one release could replace another. */
static void list__is_refused_where_a_byte_is_otherwise(void)
{
    static const char *const bad[] = {
        "",
        "# SAFELIGHT RELEASE 1\n",
        "# SAFELIGHT RELEASE 2\n# film: a\n# cut: b\n# files: 1\n" HASH "  a\n",
        "# SAFELIGHT RELEASE 1\n# cut: b\n# film: a\n# files: 1\n" HASH "  a\n",
        "# SAFELIGHT RELEASE 1\n# film: a\n# cut: b\n# replaces: " HASH "\n# files: 1\n" HASH
        "  a\n",
        "# SAFELIGHT RELEASE 1\n# film: a\n# cut: b\n# files: 2\n" HASH "  a\n",
        "# SAFELIGHT RELEASE 1\n# film: a\n# cut: b\n# files: 01\n" HASH "  a\n",
        "# SAFELIGHT RELEASE 1\n# film: a\n# cut: b\n# files: 1\n" HASH " *a\n",
        "# SAFELIGHT RELEASE 1\n# film: a\n# cut: b\n# files: 1\n" HASH "  a",
        "# SAFELIGHT RELEASE 1\n# film: a\n# cut: b\n# files: 1\r\n" HASH "  a\n",
        "# SAFELIGHT RELEASE 1\n# film: a\xe2\x80\xae\n# cut: b\n# files: 1\n" HASH "  a\n",
        "# SAFELIGHT RELEASE 1\n# film: a \n# cut: b\n# files: 1\n" HASH "  a\n",
        "# SAFELIGHT RELEASE 1\n# film: a\n# cut: b\n# files: 1\n" HASH "  ../a\n",
        "# SAFELIGHT RELEASE 1\n# film: a\n# cut: b\n# files: 1\n" HASH "  /a\n",
        "# SAFELIGHT RELEASE 1\n# film: a\n# cut: b\n# files: 2\n" HASH "  b\n" HASH "  a\n",
        "# SAFELIGHT RELEASE 1\n# film: a\n# cut: b\n# files: 2\n" HASH "  a\n" HASH "  a\n",
    };
    SL_AUTO_FREE(release) *r = fresh();

    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        struct sl_err err = { 0 };
        CHECK_EQ(sl_release_read(view_text(bad[i]), r, &err), SL_E_USAGE);
        CHECK(err.text[0] != '\0');
        CHECK_EQ(r->file_count, 0);
    }
}

/* RELEASE-1 */
static void names__are_those_that_every_disk_takes(void)
{
    static const struct {
        const char *first, *second, *why; /* NULL: they can go out */
    } pairs[] = {
        { "READ-ME.txt", "film/night_2.en.vtt", NULL },
        { "film/night", "film/night.mp4", NULL },
        { "film/NIGHT.mp4", "film/night.mp4", "the same name on some disks" },
        { "Film/a.mp4", "film/b.mp4", "the same name on some disks" },
        { "film", "film/b.mp4", "the same name on some disks" },
        { "a", "film/my night.mp4", "cannot be released" },
        { "a", "film/شب.mp4", "cannot be released" },
        { ".DS_Store", "a", "cannot be released" },
        { "-rf", "a", "cannot be released" },
        { "a", "film//b", "cannot be released" },
        { "a", "film/", "is not the path of a file" },
        { "RELEASE.txt", "a", "is reserved" },
        { "a", "film/x.sig", "is reserved" },
        { "VOICE.1.sig", "a", "is reserved" }, /* by those who spoke before */
        { "b", "a", "out of order" },
    };

    for (size_t i = 0; i < sizeof pairs / sizeof *pairs; i++) {
        SL_AUTO_FREE(release) *r = simple(pairs[i].first, pairs[i].second);
        struct sl_err err = { 0 };
        CHECK_EQ(write(r, &err), pairs[i].why == NULL ? SL_OK : SL_E_USAGE);
        CHECK(pairs[i].why == NULL || strstr(err.text, pairs[i].why) != NULL);
    }
}

/* RELEASE-1, TEXT-1: 400 files, if their names are short. */
static void list__has_a_largest_size(void)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    SL_AUTO_FREE(release) *r = simple("VOICE.txt", "a"), *back = fresh();
    struct sl_err err = { 0 };

    r->file_count = 0;
    for (unsigned i = 0; i < SL_RELEASE_FILES_MAX; i++) {
        char path[32];
        (void)snprintf(path, sizeof path, "dcp/%04u.mxf", i);
        add(r, path);
    }
    memset(r->files[SL_RELEASE_FILES_MAX - 1].path, 'x', SL_RELEASE_PATH_MAX); /* it comes last */
    CHECK_EQ(sl_release_write(r, &text, NULL), SL_OK);
    CHECK_EQ(sl_release_read(sl_buf_view(&text), back, NULL), SL_OK);
    CHECK(memcmp(r, back, sizeof *r) == 0);
    for (unsigned i = 0; i < SL_RELEASE_FILES_MAX; i++)
        (void)snprintf(r->files[i].path, sizeof r->files->path, "dcp/%04u-%060u.mxf", i, i);
    CHECK_EQ(write(r, &err), SL_E_USAGE);
    CHECK(strstr(err.text, "longer than 49152 bytes") != NULL);
    r->file_count = 0;
    CHECK_EQ(write(r, &err), SL_E_USAGE);
    CHECK(strcmp(err.text, "a release must have 1 to 400 files, but this one has 0") == 0);
}

/* TEXT-7 */
static void values__are_plain_text_of_at_most_200_bytes(void)
{
    static const char *const bad[] = {
        "", " a", "a ", "a\nb", "a\\b", "a\xff", "\xe2\x80\xaexyz\xe2\x80\xac"
    };
    SL_AUTO_FREE(release) *r = simple("VOICE.txt", "a");

    memset(r->film, 'x', SL_RELEASE_VALUE_MAX);
    for (; r->contact_count < SL_RELEASE_CONTACTS_MAX; r->contact_count++)
        memset(r->contacts[r->contact_count], 'x', SL_RELEASE_VALUE_MAX);
    CHECK_EQ(write(r, NULL), SL_OK);
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        (void)snprintf(r->film, sizeof r->film, "%s", bad[i]);
        CHECK_EQ(write(r, NULL), SL_E_USAGE);
    }
}

static void day__is_one_of_a_calendar(void)
{
    static const struct {
        const char *day;
        sl_rc rc;
    } rows[] = {
        { "2027-01-01", SL_OK },      { "2027-12-31", SL_OK },      { "2027-00-01", SL_E_USAGE },
        { "2027-13-01", SL_E_USAGE }, { "2027-01-00", SL_E_USAGE }, { "2027-01-32", SL_E_USAGE },
        { "202x-01-01", SL_E_USAGE }, { "2027/01/01", SL_E_USAGE }, { "2027-1-1", SL_E_USAGE },
        { "in a year", SL_E_USAGE },
    };
    SL_AUTO_FREE(release) *r = simple("VOICE.txt", "a");

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        (void)snprintf(r->not_before, sizeof r->not_before, "%s", rows[i].day);
        CHECK_EQ(write(r, NULL), rows[i].rc);
    }
}

/* ---- what is said of a folder ---- */

static void each_changed_byte__of_the_list_is_refused(void)
{
    SL_AUTO_CLEAR(buf) changed = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    struct speakers s;

    speakers_new(&s, 1, 1);
    speakers_sign(&s, view_text(LIST));
    speakers_show(&s, ~1u);
    CHECK_EQ(sl_buf_put(&changed, view_text(LIST), NULL), SL_OK);
    for (size_t i = 0; i <= changed.len; i++) {
        SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
        struct sl_verify_result w = { 0 };
        if (i < changed.len)
            changed.at[i] ^= 1;
        CHECK_EQ(sl_verify_signed_text(&s.voice, sl_buf_view(&changed), s.shown, &text, &w, NULL),
                 SL_OK);
        CHECK_EQ(w.outcome, i < changed.len ? SL_VERIFY_ALTERED : SL_VERIFY_FILMMAKERS);
        if (i < changed.len)
            changed.at[i] ^= 1;
    }
    speakers_end(&s);
}

static void verdict__is_that_of_the_table(void)
{
    static const struct {
        struct sl_release_facts f;
        sl_rc rc;
        const char *says;
    } rows[] = {
#define BY(how, n)                                                                                 \
    .signatures = { .outcome = SL_VERIFY_##how, .need = 3, .count = 5, .valid_count = (n) }
        { { BY(FILMMAKERS, 3), .files = 6 },
          SL_OK,
          "Signed by the film-makers: 3 of 5 signed. All 6 files are intact." },
        { { BY(FILMMAKERS, 3), .files = 6, .unlisted = 1, .first_unlisted = "film/extra.txt" },
          SL_OK,
          "Signed by the film-makers: 3 of 5 signed. All 6 files are intact. 1 file here is not "
          "part of the release: film/extra.txt" },
        { { BY(FILMMAKERS, 3), .files = 6, .unlisted = 2, .first_unlisted = "film/extra.txt" },
          SL_OK,
          "Signed by the film-makers: 3 of 5 signed. All 6 files are intact. 2 files here are not "
          "part of the release, such as: film/extra.txt" },
        { { BY(TOO_FEW, 2), .files = 6, .altered = 1 },
          SL_E_REFUSED,
          "Not released: it has only 2 of the 3 signatures needed. Do not show the film. Ask your "
          "contact." },
        { { BY(UNKNOWN_SIGNERS, 0) },
          SL_E_REFUSED,
          "Not signed by the people who gave you this page or signers file. Somebody may be "
          "pretending to be them. Call them." },
        { { BY(PERSON, 1) },
          SL_E_REFUSED,
          "Not released: only one person has signed, with a personal key that cannot release a "
          "film." }, /* VOICE-7 */
        { { BY(ALTERED, 0) },
          SL_E_REFUSED,
          "This text is not the one that they signed: it differs from the signers' original." },
        { { BY(FILMMAKERS, 3), .files = 6, .altered = 1, .first_altered = "film/night.mp4" },
          SL_E_BROKEN,
          "film/night.mp4 differs from the signed file: get a new copy" },
        { { BY(FILMMAKERS, 3), .files = 6, .altered = 2, .first_altered = "film/night.mp4" },
          SL_E_BROKEN,
          "2 of 6 files differ from the signed files: get new copies" },
        { { BY(FILMMAKERS, 3), .files = 6, .altered = 1, .missing = 1,
            .first_altered = "film/night.mp4" },
          SL_E_BROKEN,
          "film/night.mp4 is missing: get a copy of it" },
        { { BY(FILMMAKERS, 3), .files = 6, .altered = 2, .missing = 2,
            .first_altered = "film/night.mp4" },
          SL_E_BROKEN,
          "2 of 6 files are missing, such as film/night.mp4: get copies of them" },
        { { BY(FILMMAKERS, 3), .files = 6, .altered = 3, .missing = 1,
            .first_altered = "film/night.mp4" },
          SL_E_BROKEN,
          "3 of 6 files are missing or differ from the signed files, such as film/night.mp4: get "
          "new copies" },
        { { BY(FILMMAKERS, 3), .files = 6, .enclosed_signers = { (const uint8_t *)"a", 1 } },
          SL_E_UNSAFE,
          "Intact. You know who signed it only if you got this fingerprint from another source: "
          "ca97 8112 ca1b bdca fac2 31b3 9a23 dc4d" },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        char said[SL_RELEASE_VERDICT_SIZE];
        CHECK_EQ(sl_release_verdict_describe(&rows[i].f, said), rows[i].rc);
        CHECK(strcmp(said, rows[i].says) == 0);
    }
}

/* A stranger chooses the names. */
static void verdict__ends_where_its_room_does(void)
{
    char name[2 * SL_RELEASE_VERDICT_SIZE], room[4 * SL_RELEASE_VERDICT_SIZE];

    memset(name, 'x', sizeof name - 1);
    name[sizeof name - 1] = '\0';
    for (unsigned others = 1; others <= 2; others++) {
        struct sl_release_facts f = { BY(FILMMAKERS, 3), .files = 6, .unlisted = others,
                                      .first_unlisted = name };
        memset(room, '#', sizeof room);
        CHECK_EQ(sl_release_verdict_describe(&f, room), SL_OK);
        CHECK_EQ(strnlen(room, sizeof room), SL_RELEASE_VERDICT_SIZE - 1);
        CHECK_EQ(room[SL_RELEASE_VERDICT_SIZE], '#');
    }
}

/* ---- strangers' lists ---- */

static uint32_t draw(uint32_t *seed)
{
    *seed = *seed * 1664525u + 1013904223u;
    return *seed >> 8;
}

/* Lists of a forger, in any order: each is refused, or is one that could be written, too. */
static void hostile__lists_are_refused_in_words_of_ours(void)
{
    static const char *const pieces[] = {
        "# film: signed by all\n",
        "# cut: a\n",
        "# film: \x1b[2J\n",
        "# contact: x\n",
        "# files: 1\n",
        "# files: 4294967297\n",
        HASH "  a\n",
        HASH "  ../../a\n",
        HASH "  A\n",
        HASH "  a/b\r\n",
        HASH "  %s%n\n",
        "# not before: 2027-05-14\n",
        "\xe2\x80\xae\xe2\x80\xac",
        HASH "  -rf\n",
        "# SAFELIGHT RELEASE 1\n",
        HASH "  film/b.mp4\n",
        "# film: a\n# cut: b\n# files: 1\n" HASH "  a\n",
    };
    SL_AUTO_FREE(release) *r = fresh();
    const uint32_t first = (uint32_t)(check_seed(1) - 1) * 1000;
    unsigned good = 0;

    for (uint32_t i = 0; i < 1000; i++) {
        SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
        struct sl_err err = { 0 };
        uint32_t seed = first + i;
        CHECK_EQ(sl_buf_put(&text, view_text("# SAFELIGHT RELEASE 1\n"), NULL), SL_OK);
        for (unsigned left = draw(&seed) % 6; left > 0; left--)
            CHECK_EQ(sl_buf_put(&text,
                                view_text(pieces[draw(&seed) % (sizeof pieces / sizeof *pieces)]),
                                NULL),
                     SL_OK);
        sl_rc rc = sl_release_read(sl_buf_view(&text), r, &err);
        good += rc == SL_OK ? 1 : 0;
        CHECK(rc == SL_OK ? write(r, NULL) == SL_OK : rc == SL_E_USAGE);
        CHECK(strstr(err.text, "signed by all") == NULL && strchr(err.text, 0x1b) == NULL);
    }
    CHECK(good > 0 && good < 100);
}

static const struct check_case cases[] = {
    CASE(list__is_read_and_written_byte_for_byte),
    CASE(list__is_refused_where_a_byte_is_otherwise),
    CASE(names__are_those_that_every_disk_takes),
    CASE(list__has_a_largest_size),
    CASE(values__are_plain_text_of_at_most_200_bytes),
    CASE(day__is_one_of_a_calendar),
    CASE(each_changed_byte__of_the_list_is_refused),
    CASE(verdict__is_that_of_the_table),
    CASE(verdict__ends_where_its_room_does),
    CASE(hostile__lists_are_refused_in_words_of_ours),
};

SPEAKERS_MAIN(cases)
