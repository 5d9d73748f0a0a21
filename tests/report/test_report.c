/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The report of a roll, held against readers that are not ours (tests/report/read_report.py: the
 * html, csv and json of Python's standard library), and against its own promises.
 *
 * With a folder as argument it leaves the scene's reports there, to be looked at.
 */
#include "report/report.h"

#include <malloc.h>
#include <sys/wait.h>

#include "base/hex.h"
#include "base/os.h"
#include "crypto/secret.h"
#include "fake/folder.h"
#include "fixture.h"

static void keep(const char *folder, const char *name, struct sl_view text)
{
    CHECK_EQ(folder_write(folder_path(folder, name), text.at, text.len), 0);
}

/* What the readers must find, an item a line: type, path in hex, size, seconds, nanoseconds. */
static void keep_items(const char *folder)
{
    SL_AUTO_CLEAR(buf) all = sl_buf_upto(1u << 20);

    for (size_t i = 0; i < SCENE_ITEMS; i++) {
        const struct sl_report_item *item = &scene_items[i];
        char path[512] = { 0 }, line[1024];
        sl_hex_encode(item->path, path);
        int len = snprintf(
            line, sizeof line, "%s %s %llu %lld %u\n", item->is_folder ? "folder" : "file", path,
            (unsigned long long)item->size, (long long)item->mtime_s, item->mtime_ns);
        CHECK_EQ(sl_buf_put(&all, (struct sl_view){ (const uint8_t *)line, (size_t)len }, NULL),
                 SL_OK);
    }
    keep(folder, "items", sl_buf_view(&all));
}

/* "NAME.html", "NAME.csv", "NAME.json"; with the verdict put in where there is one. */
static void keep_reports(const char *folder, const char *name, const struct sl_verdict *verdict)
{
    struct scene_text texts[SL_REPORT_FORMATS] = { 0 };
    const struct sl_report_verdict said = { verdict, scene_proved, 4, &scene_facts, "A001", { 0 } };

    CHECK_EQ(scene_write(&scene_facts, texts, NULL), SL_OK);
    for (unsigned k = 0; k < SL_REPORT_FORMATS; k++) {
        SL_AUTO_CLEAR(buf) whole = sl_buf_upto(TEXT_MAX);
        SL_AUTO_CLEAR(buf) piece = sl_buf_upto(TEXT_MAX);
        struct sl_view text = sl_buf_view(&texts[k].text);
        char file[64];
        size_t at = 0;
        if (verdict != NULL)
            CHECK_EQ(sl_report_format_verdict_to_insert(k, sl_buf_view(&texts[k].first), &said, &at,
                                                        &piece, NULL),
                     SL_OK);
        CHECK(verdict == NULL || (at > 0 && at < texts[k].first.len));
        CHECK_EQ(sl_buf_put(&whole, (struct sl_view){ text.at, at }, NULL), SL_OK);
        CHECK_EQ(sl_buf_put(&whole, sl_buf_view(&piece), NULL), SL_OK);
        CHECK_EQ(sl_buf_put(&whole, (struct sl_view){ text.at + at, text.len - at }, NULL), SL_OK);
        (void)snprintf(file, sizeof file, "%s.%s", name, sl_report_format_name(k));
        keep(folder, file, sl_buf_view(&whole));
        scene_text_clear(&texts[k]);
    }
}

static void report__says_the_same_to_readers_that_are_not_ours(void)
{
    const struct sl_verdict safe = scene_verdict(true), unsafe = scene_verdict(false);
    const char *source = getenv("SL_SOURCE");
    char folder[FOLDER_TEXT], command[8192], line[1024];

    folder_new(NULL, folder);
    keep_items(folder);
    keep_reports(folder, "plain", NULL);
    keep_reports(folder, "safe", &safe);
    keep_reports(folder, "unsafe", &unsafe);
    (void)snprintf(command, sizeof command, "python3 '%s/tests/report/read_report.py' '%s' 2>&1",
                   source != NULL ? source : ".", folder);
    FILE *f = popen(command, "re");
    while (f != NULL && fgets(line, sizeof line, f) != NULL)
        printf("# %s", line);
    int status = f != NULL ? pclose(f) : -1;
    if (WIFEXITED(status) && WEXITSTATUS(status) == 127)
        check_skip("python3 is not installed");
    else
        CHECK_EQ(status, 0);
    folder_remove(folder);
}

static void report__is_the_same_bytes_each_time(void)
{
    struct scene_text one[SL_REPORT_FORMATS] = { 0 }, two[SL_REPORT_FORMATS] = { 0 };

    CHECK_EQ(scene_write(&scene_facts, one, NULL), SL_OK);
    CHECK_EQ(scene_write(&scene_facts, two, NULL), SL_OK);
    for (unsigned k = 0; k < SL_REPORT_FORMATS; k++) {
        CHECK(one[k].text.len == two[k].text.len &&
              memcmp(one[k].text.at, two[k].text.at, one[k].text.len) == 0);
        scene_text_clear(&one[k]);
        scene_text_clear(&two[k]);
    }
}

static void report__tells_of_machine_and_place_only_where_asked(void)
{
    struct sl_report_facts asked = scene_facts;

    asked.host = "cart-two";
    asked.card_path = "/media/ana/SONY";
    for (int i = 0; i < 2; i++) {
        struct scene_text texts[SL_REPORT_FORMATS] = { 0 };
        CHECK_EQ(scene_write(i == 0 ? &scene_facts : &asked, texts, NULL), SL_OK);
        for (unsigned k = 0; k < SL_REPORT_FORMATS; k++) {
            const struct sl_buf *t = &texts[k].text;
            CHECK_EQ(memmem(t->at, t->len, "cart-two", 8) != NULL, i);
            CHECK_EQ(memmem(t->at, t->len, "/media/ana", 10) != NULL, i);
            CHECK_EQ(memmem(t->at, t->len, "host", 4) != NULL, i == 1 && k != SL_REPORT_HTML);
            scene_text_clear(&texts[k]);
        }
    }
}

static void report__passes_on_each_failure_of_a_sink(void)
{
    for (unsigned k = 0; k < SL_REPORT_FORMATS; k++) {
        for (unsigned at = 1; at <= 2; at++) { /* the head, the end */
            struct scene_text texts[SL_REPORT_FORMATS] = { 0 };
            texts[k].fails_at = at;
            CHECK_EQ(scene_write(&scene_facts, texts, NULL), SL_E_SYSTEM);
            for (unsigned i = 0; i < SL_REPORT_FORMATS; i++)
                scene_text_clear(&texts[i]);
        }
    }
}

static void report__refuses_a_text_that_is_no_utf8(void)
{
    struct sl_report_facts bad = scene_facts;

    bad.card = "Sony \xff XAVC";
    for (unsigned k = 0; k < SL_REPORT_FORMATS; k++) {
        struct scene_text t = { .text = sl_buf_upto(TEXT_MAX), .first = sl_buf_upto(TEXT_MAX) };
        struct sl_report_sink sinks[SL_REPORT_FORMATS] = { 0 };
        struct sl_report *r = NULL;
        sinks[k] = (struct sl_report_sink){ &t, scene_put };
        CHECK_EQ(sl_report_new(&bad, sinks, &r, NULL), SL_E_USAGE);
        CHECK(r == NULL && t.pieces == 0);
        scene_text_clear(&t);
    }
}

/* ---- memory ---- */

static sl_rc count(void *who, struct sl_view text, struct sl_err *err)
{
    (void)err;
    *(uint64_t *)who += text.len;
    return SL_OK;
}

/* Bytes that the heap has lent after so many files of the longest and worst names. */
static size_t held_after(struct sl_report *r, unsigned files)
{
    uint8_t path[SL_PATH_MAX];

    memset(path, 0xff, sizeof path);
    for (unsigned i = 0; i < files; i++) {
        struct sl_report_item item = { .path = { path, i % 1000 == 0 ? sizeof path : 40 },
                                       .size = i,
                                       .hashes = scene_sums };
        path[i % 30] = (uint8_t)(i % 7 == 0 ? '/' : '&');
        if (sl_report_add_item(r, &item, NULL) != SL_OK)
            return 0;
    }
    return mallinfo2().uordblks;
}

static void report__holds_no_more_after_100000_files(void)
{
    SL_AUTO_FREE(report) *r = NULL;
    uint64_t bytes[SL_REPORT_FORMATS] = { 0 };
    struct sl_report_sink sinks[SL_REPORT_FORMATS];

    for (unsigned k = 0; k < SL_REPORT_FORMATS; k++)
        sinks[k] = (struct sl_report_sink){ &bytes[k], count };
    CHECK_EQ(sl_report_new(&scene_facts, sinks, &r, NULL), SL_OK);
    size_t few = held_after(r, 2000), many = held_after(r, 98000);
    CHECK_EQ(sl_report_end(r, NULL), SL_OK);
    for (unsigned k = 0; k < SL_REPORT_FORMATS; k++)
        CHECK(bytes[k] > 100000u * 100u);
    CHECK_EQ(many, few);
    CHECK(many < 2u << 20);
}

/* ---- the verdict ---- */

static void verdict__goes_into_nothing_but_a_report(void)
{
    static const struct sl_view others[] = { S(""),
                                             S("{"),
                                             S("{\"verb\":\"ls\"}\n"),
                                             S("name,x\r\n"),
                                             S("\xef\xbb\xbfname,name64,type,bytes,mtime"),
                                             S("<!DOCTYPE html>\n") };
    const struct sl_verdict v = scene_verdict(true);
    const struct sl_report_verdict said = { &v, scene_proved, 4, NULL, "A001", { 0 } };

    for (unsigned k = 0; k < SL_REPORT_FORMATS; k++) {
        for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
            SL_AUTO_CLEAR(buf) piece = sl_buf_upto(TEXT_MAX);
            size_t at = 77;
            CHECK_EQ(sl_report_format_verdict_to_insert(k, others[i], &said, &at, &piece, NULL),
                     SL_E_BROKEN);
            CHECK(at == 77 && piece.len == 0);
        }
    }
}

/* Where everything that stands before it is as long as it can be. */
static void verdict__finds_its_place_near_the_beginning(void)
{
    struct scene_text texts[SL_REPORT_FORMATS] = { 0 };
    struct sl_report_facts f = scene_facts;
    const struct sl_verdict v = scene_verdict(true);
    const struct sl_report_verdict said = { &v, scene_proved, 4, NULL, "A001", { 0 } };
    char alias[SL_ALIAS_MAX + 1] = { 0 }, words[160] = { 0 };

    memset(alias, '&', sizeof alias - 1);
    memset(words, '&', sizeof words - 1);
    f.locker = f.roll = alias;
    f.card = words;
    CHECK_EQ(scene_write(&f, texts, NULL), SL_OK);
    for (unsigned k = 0; k < SL_REPORT_FORMATS; k++) {
        SL_AUTO_CLEAR(buf) piece = sl_buf_upto(TEXT_MAX);
        size_t at = 0;
        CHECK_EQ(sl_report_format_verdict_to_insert(k, sl_buf_view(&texts[k].text), &said, &at,
                                                    &piece, NULL),
                 SL_OK);
        CHECK(at > 0 && at < SL_REPORT_HEADER_BYTES / 2);
        scene_text_clear(&texts[k]);
    }
}

int main(int argc, char **argv)
{
    static const struct check_case cases[] = {
        CASE(report__says_the_same_to_readers_that_are_not_ours),
        CASE(report__is_the_same_bytes_each_time),
        CASE(report__tells_of_machine_and_place_only_where_asked),
        CASE(report__passes_on_each_failure_of_a_sink),
        CASE(report__refuses_a_text_that_is_no_utf8),
        CASE(report__holds_no_more_after_100000_files),
        CASE(verdict__goes_into_nothing_but_a_report),
        CASE(verdict__finds_its_place_near_the_beginning),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    if (argc > 1) {
        const struct sl_verdict safe = scene_verdict(true), unsafe = scene_verdict(false);
        keep_reports(argv[1], "plain", NULL);
        keep_reports(argv[1], "safe", &safe);
        keep_reports(argv[1], "unsafe", &unsafe);
        return check_failures;
    }
    return check_run(cases, sizeof cases / sizeof *cases);
}
