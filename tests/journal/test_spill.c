/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A journal whose parts are put aside says what one in memory says. Where they cannot be read back
 * it says nothing, and accuses nobody. Of keepers' lists it keeps what is unusual, and no more.
 */
#include <errno.h>

#include "journal/compare_entries.h"
#include "journal/sample_authors.h"
#include "sample.h"

#define SHORT_STRIDE 17u

#define PARTS 9u

struct scene {
    struct cast c;
    struct sl_session_writer *capture;
    struct sl_home *home;
};

static struct {
    struct sl_os os;
    unsigned reads, fails_at; /* of files without a name */
} disk;

static ssize_t read_spilled(void *self, int fd, const struct iovec *to, int count, off_t at)
{
    struct stat st;

    if (fstat(fd, &st) == 0 && st.st_nlink == 0 && ++disk.reads == disk.fails_at) {
        errno = EIO;
        return -1;
    }
    return sl_os_real()->preadv(self, fd, to, count, at);
}

/* Two rolls; the second is not whole. */
static void scene_new(struct scene *s)
{
    uint8_t hash[SL_SHA256_BYTES];

    *s = (struct scene){ 0 };
    disk.os = *sl_os_real();
    disk.os.preadv = read_spilled;
    disk.fails_at = 0;
    cast_new(&s->c);
    cast_begin(&s->c);
    s->capture = writer_author(&s->c.writer, &s->c.capture);
    cast_writes(&s->c, s->capture, SL_ENTRY_OPENED);
    for (unsigned i = 0; i < PARTS; i++) {
        const struct writer_part part = { .roll = { { i < 5 ? 1 : 2 } },
                                          .name = i < 5 ? "A001" : "A002",
                                          .number = i % 5,
                                          .last = i == 4 };
        writer_writes_part(&s->c.writer, s->capture, &part, hash);
    }
    CHECK_EQ(sl_home_open(&disk.os, folder_path(s->c.writer.dir, "home"), true, &s->home, NULL),
             SL_OK);
    sl_home_set_journal_memory_limit(s->home, 0);
}

static void scene_end(struct scene *s)
{
    sl_session_writer_free(s->capture);
    sl_home_free(s->home);
    cast_end(&s->c);
}

static sl_rc look(const struct scene *s, bool thorough, struct sl_journal **ret)
{
    disk.reads = 0;
    return sl_journal_load_with_home(s->home, s->c.writer.vault, thorough, SL_TIMEOUT_INTERACTIVE,
                                     NULL, ret, NULL);
}

static void says_the_same(const struct sl_journal *j, const struct sl_journal *held)
{
    CHECK_EQ(j->entry_count, held->entry_count);
    CHECK(j->gaps + j->convicted + j->untrusted + j->missing + j->disagreements == 0);
    for (size_t i = 0; i < j->keeper_count; i++)
        CHECK(j->keepers[i].lied + j->keepers[i].missing + j->keepers[i].unrecognised == 0);
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        size_t session =
            sl_journal_session_by_key(held, sl_journal_session_at(j, e.session).summary.session);
        const struct sl_journal_entry *same =
            COPY(sl_journal_entry_at(held, sl_journal_find_entry(held, session, e.number)));
        CHECK(said_alike(j, &e, held, same) && said_held_alike(&e, same));
    }
    CHECK_EQ(j->roll_count, 2);
    for (size_t i = 0; i < j->roll_count; i++) {
        const struct sl_roll a = sl_journal_roll_at(j, i), *b = COPY(sl_journal_roll_at(held, i));
        struct sl_journal_entry last = { 0 };
        bool found = false;
        CHECK(strcmp(a.name, b->name) == 0);
        CHECK(a.complete == (i == 0) && a.part_count == (i == 0 ? 5 : PARTS - 5));
        CHECK_EQ(sl_journal_find_part_by_hash(j, b->last_part_hash, &last, &found, NULL), SL_OK);
        CHECK(found && last.index == sl_journal_roll_part(j, &a, a.part_count - 1).index);
    }
}

/* From keepers, from what the home remembers of that, and from all keepers. */
static void spilled_parts__say_the_same(void)
{
    struct scene s;

    scene_new(&s);
    SL_AUTO_FREE(journal) *held = writer_read(&s.c.writer, true);
    for (unsigned round = 0; round < 3; round++) {
        SL_AUTO_FREE(journal) *j = NULL;
        CHECK_EQ(look(&s, round == 2, &j), SL_OK);
        CHECK(disk.reads > 0 && j->pager->frame_count == 1);
        CHECK(sl_journal_remaining_memory(j, 1u << 20) >
              sl_journal_remaining_memory(held, 1u << 20));
        says_the_same(j, held);
    }
    scene_end(&s);
}

static void parts__that_cannot_be_read_back_accuse_nobody(void)
{
    struct scene s;

    scene_new(&s);
    SL_AUTO_FREE(journal) *held = writer_read(&s.c.writer, true);
    for (unsigned thorough = 0; thorough < 2; thorough++) {
        unsigned failed = 0, at = sample_first(1, SHORT_STRIDE);
        for (bool hit = true; hit; at += sample_step(1, SHORT_STRIDE)) {
            SL_AUTO_FREE(journal) *j = NULL;
            disk.fails_at = at;
            sl_rc rc = look(&s, thorough, &j);
            hit = disk.reads >= at;
            disk.fails_at = 0;

            CHECK(hit ? rc == SL_E_SYSTEM : rc == SL_OK);
            if (rc == SL_OK)
                says_the_same(j, held);
            failed += rc == SL_OK ? 0 : 1;
        }
        CHECK(failed * sample_step(1, SHORT_STRIDE) > PARTS);
    }
    scene_end(&s);
}

static void anew__accuses_nobody_where_parts_cannot_be_read_back(void)
{
    struct scene s;
    unsigned at = sample_first(1, SHORT_STRIDE);

    scene_new(&s);
    for (bool hit = true, same = false; hit; at += sample_step(1, SHORT_STRIDE)) {
        SL_AUTO_FREE(journal) *j = NULL;
        disk.fails_at = 0;
        CHECK_EQ(look(&s, false, &j), SL_OK);
        disk.reads = 0;
        disk.fails_at = at;
        sl_rc rc = sl_journal_reverify_parts(j, 0, NULL, NULL, &same, NULL);
        hit = disk.reads >= at;
        CHECK(hit ? rc == SL_E_SYSTEM : rc == SL_OK && same);
    }
    CHECK(at > PARTS && sample_injected(at, 1, SHORT_STRIDE));
    scene_end(&s);
}

/* ---- keepers' lists ---- */

static void stored_entry_path(const struct scene *s, uint64_t number, uint32_t attempt,
                              char ret[FOLDER_TEXT * 3])
{
    const struct sl_keeper_info *k = &s->c.writer.vault->keepers[0];
    char text[SL_OBJECT_TEXT], id[SL_ID_TEXT];
    struct sl_object o;

    sl_object_derive_name(&s->capture->name_key, SL_OBJECT_ENTRY, &k->id, number, 0, attempt, &o);
    sl_object_name_text(&o, text);
    sl_id_text(&k->id, id);
    (void)snprintf(ret, (size_t)FOLDER_TEXT * 3, "%.500s/%s/%.4s", k->url, id, text);
    (void)mkdir(ret, 0700);
    (void)snprintf(ret, (size_t)FOLDER_TEXT * 3, "%.500s/%s/%s", k->url, id, text);
}

static const uint8_t nothing[SL_STORED_ENTRY_BYTES];

static void spoil(const struct scene *s, uint64_t number, uint32_t attempt)
{
    char path[FOLDER_TEXT * 3];

    stored_entry_path(s, number, attempt, path);
    (void)unlink(path);
    CHECK_EQ(folder_write(path, nothing, sizeof nothing), 0);
}

/* What the first keeper gives of an entry. */
static sl_rc ask_first(struct sl_journal *j, const struct scene *s, uint64_t number)
{
    struct sl_object name;
    struct sl_view bytes;

    return sl_journal_fetch_from_keeper(j, 0, cast_entry(j, s->capture, number), &j->buffers, &name,
                                        &bytes, NULL);
}

static void lists__keep_what_is_unusual(void)
{
    char first[FOLDER_TEXT * 3], second[FOLDER_TEXT * 3];
    struct scene s;

    scene_new(&s);
    for (uint64_t number = 1; number <= 2; number++) { /* under both names; under the second */
        stored_entry_path(&s, number, 0, first);
        stored_entry_path(&s, number, 1, second);
        CHECK_EQ(number == 1 ? link(first, second) : rename(first, second), 0);
    }
    spoil(&s, 3, 0);
    writer_lose(&s.c.writer, s.capture, 4, 1);
    SL_AUTO_FREE(journal) *j = writer_read(&s.c.writer, true);
    CHECK(j->keepers[0].listing->rows.count == 3 && j->keepers[1].listing->rows.count == 0);
    CHECK(sl_journal_count_listed_entries(j, 0) == j->entry_count &&
          sl_journal_count_listed_entries(j, 1) == j->entry_count);
    CHECK(ask_first(j, &s, 1) == SL_OK && ask_first(j, &s, 2) == SL_OK);
    CHECK(ask_first(j, &s, 3) == SL_E_BROKEN && ask_first(j, &s, 4) == SL_E_MISSING);

    /* A usual one goes wrong later: the next name is tried, where there is one. */
    spoil(&s, 1, 0);
    spoil(&s, 5, 0);
    CHECK(ask_first(j, &s, 1) == SL_OK && ask_first(j, &s, 5) == SL_E_BROKEN);
    CHECK_EQ(ask_first(j, &s, 6), SL_OK);
    scene_end(&s);
}

static bool accuses_as(const struct sl_journal *j, const struct sl_journal *held)
{
    bool same = j->entry_count == held->entry_count && j->missing == held->missing;

    for (size_t i = 0; i < j->keeper_count; i++) {
        const struct sl_journal_keeper *a = &j->keepers[i], *b = &held->keepers[i];
        same &=
            a->lied == b->lied && a->missing == b->missing && a->unrecognised == b->unrecognised;
    }
    return same;
}

static sl_rc look_by(const struct scene *s, unsigned way, struct sl_journal **ret)
{
    disk.reads = 0;
    return way == 2 ? sl_journal_load_control_entries(s->home, s->c.writer.vault,
                                                      SL_TIMEOUT_INTERACTIVE, NULL, ret, NULL)
                    : look(s, way == 0, ret);
}

/* Thoroughly, as usual, and for people's words. One slip is lost and one is wrong. */
static void spilled_lists__accuse_the_same_or_fail(void)
{
    uint8_t hash[SL_SHA256_BYTES];
    struct scene s;

    scene_new(&s);

    for (size_t i = 0; i < 30; i++) {
        const struct writer_part part = { .roll = { { 3 } }, .name = "A003", .number = i };
        writer_writes_part(&s.c.writer, s.capture, &part, hash);
    }
    spoil(&s, 3, 0);
    writer_lose(&s.c.writer, s.capture, 4, 2);
    SL_AUTO_FREE(journal) *held = writer_read(&s.c.writer, true);
    CHECK(held->keepers[0].lied == 1 && held->keepers[1].missing == 1);
    for (unsigned way = 0; way < 3; way++) {
        bool hit = true;
        for (disk.fails_at = sample_first(1, 37); hit; disk.fails_at += sample_step(7, 37)) {
            SL_AUTO_FREE(journal) *j = NULL;
            sl_rc rc = look_by(&s, way, &j);
            hit = disk.reads >= disk.fails_at;
            CHECK(hit ? rc == SL_E_SYSTEM : rc == SL_OK && accuses_as(j, held));
        }
        CHECK(disk.reads > 30);
    }
    scene_end(&s);
}

/* More slips than are asked for at once; the last of them is wrong. */
static void stored_entries__are_all_read_however_many_there_are(void)
{
    static char *paths[REQUEST_BATCH];
    uint8_t hash[SL_SHA256_BYTES];
    struct scene s;
    bool same = true;

    scene_new(&s);
    const size_t parts = REQUEST_BATCH / s.c.writer.vault->keeper_count + 2;
    for (size_t i = 0; i < parts; i++) {
        const struct writer_part part = { .roll = { { 3 } }, .name = "A003", .number = i };
        writer_writes_part(&s.c.writer, s.capture, &part, hash);
    }
    const size_t count = writer_stored_entries(&s.c.writer, 1, paths, REQUEST_BATCH);
    CHECK_EQ(unlink(paths[count - 1]), 0);
    CHECK_EQ(folder_write(paths[count - 1], nothing, sizeof nothing), 0);
    for (size_t i = 0; i < count; i++)
        free(paths[i]);
    SL_AUTO_FREE(journal) *j = writer_read(&s.c.writer, true);
    CHECK_EQ(j->keepers[1].lied, 1);
    CHECK(j->roll_count == 3 && sl_journal_roll_at(j, 2).part_count == parts);
    CHECK_EQ(j->entry_count, sl_journal_count_listed_entries(j, 0));
    size_t last = j->entry_count - 1;
    while (sl_journal_entry_at(j, last).kind != SL_ENTRY_PART)
        last--;
    spoil(&s, sl_journal_entry_at(j, last).number, 0);
    CHECK(sl_journal_reverify_parts(j, 0, NULL, NULL, &same, NULL) == SL_OK && !same);
    scene_end(&s);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(spilled_parts__say_the_same),
        CASE(parts__that_cannot_be_read_back_accuse_nobody),
        CASE(anew__accuses_nobody_where_parts_cannot_be_read_back),
        CASE(lists__keep_what_is_unusual),
        CASE(spilled_lists__accuse_the_same_or_fail),
        CASE(stored_entries__are_all_read_however_many_there_are),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
