/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a home has read it does not read again; and it says the same as if it had: whatever became
 * of the memory, and of the keepers.
 */
#include "fake/os_fault.h"
#include "journal/compare_entries.h"
#include "journal/internal.h"
#include "journal/sample_authors.h"

struct scene {
    struct cast c;
    struct sl_session_writer *capture;
    struct sl_home *home;
    char said[4096];
};

static struct os_fault disk; /* journals outlive their scene */

static void note(void *who, enum sl_level level, const char *text, const struct sl_meaning *)
{
    struct scene *s = who;
    size_t at = strlen(s->said);

    CHECK_EQ(level, SL_LEVEL_WARNING);
    (void)snprintf(s->said + at, sizeof s->said - at, "%s\n", text);
}

/* An entry of every kind by the maker, and a roll by a capture machine. */
static void scene_new(struct scene *s)
{
    *s = (struct scene){ 0 };
    os_fault_start(&disk, 0, FAULT_ERRNO, 0, 0);
    cast_new(&s->c);
    cast_begin(&s->c);
    for (uint32_t kind = SL_ENTRY_OPENED; kind <= SL_ENTRY_KIND_LAST; kind++)
        cast_writes(&s->c, s->c.writer.maker, kind);
    s->capture = writer_author(&s->c.writer, &s->c.capture);
    cast_writes(&s->c, s->capture, SL_ENTRY_OPENED);
    cast_writes(&s->c, s->capture, SL_ENTRY_PART);
    CHECK_EQ(sl_home_open(&disk.os, folder_path(s->c.writer.dir, "home"), true, &s->home, NULL),
             SL_OK);
}

static void scene_end(struct scene *s)
{
    sl_session_writer_free(s->capture);
    sl_home_free(s->home);
    cast_end(&s->c);
}

static struct sl_journal *look(struct scene *s, bool thorough)
{
    struct sl_reporter voice = { .ctx = s, .report = note };
    struct sl_journal *j = NULL;

    s->said[0] = '\0';
    CHECK_EQ(sl_journal_load_with_home(s->home, s->c.writer.vault, thorough, SL_TIMEOUT_INTERACTIVE,
                                       &voice, &j, NULL),
             SL_OK);
    if (j == NULL)
        abort();
    return j;
}

/* Look, remember, and forget the journal. */
static void look_once(struct scene *s)
{
    sl_journal_free(look(s, false));
    CHECK(s->said[0] == '\0');
}

static size_t remembered(const struct sl_journal *j)
{
    size_t count = 0;

    for (size_t i = 0; i < j->entry_count; i++)
        count += said_link(j, COPY(sl_journal_entry_at(j, i))).cache_position.file > 0 ? 1 : 0;
    return count;
}

/* The journal says what one that nobody remembers anything for would say. */
static void says_the_same(const struct scene *s, const struct sl_journal *j)
{
    SL_AUTO_FREE(journal) *fresh = writer_read(&s->c.writer, false);

    CHECK_EQ(j->entry_count, fresh->entry_count);
    CHECK_EQ(j->session_count, fresh->session_count);
    CHECK_EQ(j->roll_count, fresh->roll_count);
    CHECK_EQ(j->missing, fresh->missing);
    CHECK_EQ(j->gaps, fresh->gaps);
    CHECK_EQ(j->convicted, fresh->convicted);
    CHECK_EQ(j->untrusted, fresh->untrusted);
    CHECK_EQ(j->tables->heads.count, fresh->tables->heads.count);
    for (size_t i = 0; i < j->keeper_count; i++) {
        CHECK_EQ(j->keepers[i].missing, fresh->keepers[i].missing);
        CHECK_EQ(j->keepers[i].lied, fresh->keepers[i].lied);
        CHECK_EQ(j->keepers[i].unrecognised, fresh->keepers[i].unrecognised);
    }
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        size_t session =
            sl_journal_session_by_key(fresh, sl_journal_session_at(j, e.session).summary.session);
        size_t at = sl_journal_find_entry(fresh, session, e.number);
        CHECK(at < fresh->entry_count &&
              said_alike(j, &e, fresh, COPY(sl_journal_entry_at(fresh, at))) &&
              said_held_alike(&e, COPY(sl_journal_entry_at(fresh, at))));
    }
}

/* Bytes of the right length in place of every slip that a keeper has. */
static void spoil_all(const struct scene *s, unsigned place)
{
    static char *paths[256];
    static const uint8_t nothing[SL_STORED_ENTRY_BYTES];

    for (size_t i = writer_stored_entries(&s->c.writer, place, paths, 256); i > 0; free(paths[--i]))
        CHECK_EQ(folder_write(paths[i - 1], nothing, sizeof nothing), 0);
}

static const char *seen_path(const struct scene *s, const char *name)
{
    char file[256];

    (void)snprintf(file, sizeof file, "home/productions/film/seen/%s", name);
    return folder_path(s->c.writer.dir, file);
}

/* Leaves only the cache: the key folder also keeps some signed entries (test_bundle.c). */
static void drop_signed_copies(const struct scene *s)
{
    CHECK_EQ(unlink(seen_path(s, "remembered.age")), 0);
}

/* How many sheets there are; the name of one of them. */
static unsigned sheets(const struct scene *s, const char *front, char ret[64])
{
    DIR *d = opendir(seen_path(s, ""));
    unsigned count = 0;

    for (struct dirent *e = NULL; d != NULL && (e = readdir(d)) != NULL;)
        if (strncmp(e->d_name, front, strlen(front)) == 0) {
            (void)snprintf(ret, 64, "%.60s", e->d_name);
            count++;
        }
    if (d != NULL)
        (void)closedir(d);
    return count;
}

/* ---- not again ---- */

static void memory__is_asked_before_a_keeper(void)
{
    struct scene s;

    scene_new(&s);
    look_once(&s);
    SL_AUTO_FREE(journal) *j = look(&s, false);
    CHECK_EQ(remembered(j), j->entry_count);
    says_the_same(&s, j);
    cast_writes(&s.c, s.c.writer.maker, SL_ENTRY_LOCKER);
    SL_AUTO_FREE(journal) *more = look(&s, false);
    CHECK_EQ(more->entry_count, j->entry_count + 1);
    CHECK_EQ(remembered(more), j->entry_count); /* one is new */
    says_the_same(&s, more);
    spoil_all(&s, 0);
    spoil_all(&s, 1);
    SL_AUTO_FREE(journal) *unread = look(&s, false);
    CHECK_EQ(unread->entry_count, more->entry_count);
    CHECK_EQ(unread->keepers[0].lied + unread->keepers[1].lied, 0); /* nobody read them */
    CHECK_EQ(unread->roll_count, j->roll_count);
    scene_end(&s);
}

static void memory__gives_a_part_with_the_keys_of_its_session(void)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES),
                       again = sl_buf_upto(SL_STORED_ENTRY_BYTES);

    struct scene s;

    scene_new(&s);
    look_once(&s);
    SL_AUTO_FREE(journal) *thorough = look(&s, true);
    SL_AUTO_FREE(journal) *j = look(&s, false);
    const struct sl_journal_entry *part = cast_entry(thorough, s.capture, 1);
    CHECK_EQ(sl_journal_decrypt_part(thorough, part, &body, NULL), SL_OK);
    spoil_all(&s, 0);
    spoil_all(&s, 1);
    CHECK_EQ(sl_journal_decrypt_part(j, cast_entry(j, s.capture, 1), &again, NULL), SL_OK);
    CHECK(body.len > 0 && body.len == again.len && memcmp(body.at, again.at, body.len) == 0);
    CHECK(copy_is_key(&cast_session(j, s.capture)->tag_key, s.capture->tag_key.bytes));
    CHECK_EQ(sl_journal_decrypt_part(thorough, part, &again, NULL), SL_E_BROKEN); /* asks keepers */

    scene_end(&s);
}

static void memory__has_what_care_reads_and_bodies_of_parts_and_tellings(void)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_cache_row row = { 0 };
    struct scene s;
    uint32_t number = 0;

    scene_new(&s);
    for (unsigned i = 0; i < 2; i++) { /* one that has a body and is no part */
        struct sl_entry_args in = { .kind = SL_ENTRY_GRANT, .body_hash = { 1 } };
        in.encrypted_body = (struct sl_view){ (const uint8_t *)"sealed", 6 };
        writer_raw(&s.c.writer, s.c.writer.maker, &in, WRITER_ALL, NULL);
    }
    look_once(&s);
    SL_AUTO_FREE(journal) *j = look(&s, false);
    spoil_all(&s, 0);
    spoil_all(&s, 1);
    CHECK_EQ(sl_journal_read_journal_body(j, cast_entry(j, s.c.writer.maker, 0), &care, NULL),
             SL_OK);
    CHECK(care.len > 0);
    struct sl_cache_file *sheet = sl_cache_next_file(j->cache, &number);
    unsigned bodies = 0, parts = 0, told = 0;
    do {
        CHECK_EQ(sl_cache_file_next_row(sheet, &row, NULL, NULL), SL_OK);
        parts += row.kind == SL_CACHE_ROW_ENTRY && row.record.kind == SL_ENTRY_PART ? 1 : 0;
        told += row.kind == SL_CACHE_ROW_ENTRY && row.record.kind == SL_ENTRY_TESTIMONY ? 1 : 0;
        bodies += row.kind == SL_CACHE_ROW_ENTRY && row.body.bytes > 0 ? 1 : 0;
    } while (row.kind != SL_CACHE_ROW_END);
    CHECK_EQ(parts, 2);
    CHECK_EQ(bodies, parts + told);
    scene_end(&s);
}

/* ---- no evidence ---- */

static void memory__is_no_evidence_that_a_keeper_holds_it(void)
{
    struct scene s;

    scene_new(&s);
    look_once(&s);
    writer_lose(&s.c.writer, s.c.writer.maker, 4, 1u << 0);
    SL_AUTO_FREE(journal) *one = look(&s, false);
    CHECK_EQ(one->keepers[0].missing, 1);
    says_the_same(&s, one);
    writer_lose(&s.c.writer, s.c.writer.maker, 4, 1u << 1);
    SL_AUTO_FREE(journal) *spare = look(&s, false);
    CHECK_EQ(cast_entry(spare, s.c.writer.maker, 4)->held_by, 0);
    drop_signed_copies(&s);
    SL_AUTO_FREE(journal) *none = look(&s, false);
    CHECK_EQ(none->entry_count, one->entry_count - 1);
    CHECK(cast_entry(none, s.c.writer.maker, 4) == NULL);
    CHECK_EQ(none->missing, one->missing + 1);
    says_the_same(&s, none);
    scene_end(&s);
}

static void memory__is_not_asked_by_a_thorough_load(void)
{
    struct scene s;

    scene_new(&s);
    look_once(&s);
    spoil_all(&s, 1);
    SL_AUTO_FREE(journal) *j = look(&s, true);
    CHECK_EQ(remembered(j), 0);
    CHECK_EQ(j->keepers[1].lied, j->entry_count);
    char name[64];
    CHECK_EQ(sheets(&s, "read-", name), 1); /* and it has learned nothing twice */
    scene_end(&s);
}

/* A keeper alters one of its slips; then it is as it was. */
static uint8_t right[SL_STORED_ENTRY_BYTES];

static void alter(const char *path)
{
    static const uint8_t wrong[SL_STORED_ENTRY_BYTES];
    FILE *f = fopen(path, "re");

    CHECK(f != NULL && fread(right, 1, sizeof right, f) == sizeof right);
    if (f != NULL)
        (void)fclose(f);
    CHECK_EQ(folder_write(path, wrong, sizeof wrong), 0);
}

static void put_back(const char *path)
{
    CHECK_EQ(folder_write(path, right, sizeof right), 0);
}

/* Some entries are asked for again before keepers are compared: one wrong copy is one lie. */
static void liar__is_caught_once_whatever_it_altered(void)
{
    char *paths[64];
    struct scene s;

    scene_new(&s);
    size_t count = writer_stored_entries(&s.c.writer, 0, paths, 64);
    CHECK(count > 1);
    for (size_t i = 0; i < count; i++) {
        alter(paths[i]);
        SL_AUTO_FREE(journal) *j = writer_read(&s.c.writer, false);
        CHECK(j->keepers[0].lied == 1 && j->keepers[0].unrecognised == 0);
        put_back(paths[i]);
        free(paths[i]);
    }
    scene_end(&s);
}

/* Who was caught is read again, whoever knows the entry; and is not accused once it is right. */
static void memory__does_not_cover_up_for_a_liar(void)
{
    char path[WRITER_PATH];
    struct scene s;

    scene_new(&s);
    const uint64_t seed = check_seed(1);
    const struct sl_session_writer *w = seed % 2 == 0 ? s.c.writer.maker : s.capture;
    writer_entry_path(&s.c.writer, w, seed / 2 % w->next_number, 0, path);
    alter(path);
    for (unsigned i = 0; i < 3; i++) {
        SL_AUTO_FREE(journal) *j = look(&s, false);
        CHECK_EQ(j->keepers[0].lied, 1);
        says_the_same(&s, j);
    }
    put_back(path);
    for (unsigned i = 0; i < 2; i++) {
        SL_AUTO_FREE(journal) *j = look(&s, false);
        CHECK_EQ(j->keepers[0].lied, 0);
        says_the_same(&s, j);
    }
    scene_end(&s);
}

/* What only liars list is no entry, though this home read it once. */
static void memory__is_not_asked_for_what_only_liars_list(void)
{
    struct scene s;

    scene_new(&s);
    look_once(&s);
    spoil_all(&s, 0);
    spoil_all(&s, 1);
    sl_journal_free(look(&s, true));
    drop_signed_copies(&s);
    SL_AUTO_FREE(journal) *j = look(&s, false);
    CHECK_EQ(j->entry_count, 0);
    says_the_same(&s, j);
    scene_end(&s);
}

static void memory__keeps_the_proof_against_a_session(void)
{
    struct scene s;

    scene_new(&s);
    struct sl_session_writer fork = *s.capture;
    fork.next_number = 1;
    memcpy(fork.previous, s.capture->previous, sizeof fork.previous);
    writer_second(&s.c.writer, &fork, SL_ENTRY_VERDICT);
    for (unsigned i = 0; i < 3; i++) {
        SL_AUTO_FREE(journal) *j = look(&s, i == 0);
        CHECK_EQ(j->convicted, 1);
    }
    scene_end(&s);
}

/* ---- the ways of the world ---- */

static void damage(const struct scene *s, const char *name, unsigned how)
{
    static uint8_t bytes[4u << 20];
    FILE *f = fopen(seen_path(s, name), "re");
    size_t count = f != NULL ? fread(bytes, 1, sizeof bytes, f) : 0;

    CHECK(count > SL_STORED_ENTRY_BYTES);
    if (f != NULL)
        (void)fclose(f);
    bytes[how == 0 ? 0 : how == 1 ? 20 : how == 2 ? 60 : count - 1] ^= 1;
    CHECK_EQ(folder_write(seen_path(s, name), bytes, how < 4 ? count : how < 5 ? count / 2 : 0), 0);
}

static void memory__that_is_damaged_is_said_and_learned_again(void)
{
    struct scene s;
    char name[64];

    scene_new(&s);
    look_once(&s);
    for (unsigned how = 0; how < 6; how++) {
        CHECK_EQ(sheets(&s, "read-", name), 1);
        damage(&s, name, how);
        SL_AUTO_FREE(journal) *j = look(&s, false);
        CHECK(strstr(s.said, "is unusable, and will be fetched again") != NULL);
        says_the_same(&s, j);
        SL_AUTO_FREE(journal) *again = look(&s, false);
        CHECK(s.said[0] == '\0');
        CHECK_EQ(remembered(again), again->entry_count);
        says_the_same(&s, again);
    }
    scene_end(&s);
}

static void memory__of_another_production_is_no_memory(void)
{
    struct scene s, other;
    char name[64], from[FOLDER_TEXT * 2];

    scene_new(&s);
    scene_new(&other);
    look_once(&s);
    look_once(&other);
    CHECK_EQ(sheets(&other, "read-", name), 1);
    (void)snprintf(from, sizeof from, "%s", seen_path(&other, name));
    CHECK_EQ(rename(from, seen_path(&s, name)), 0);
    SL_AUTO_FREE(journal) *j = look(&s, false);
    CHECK(strstr(s.said, "is unusable, and will be fetched again") != NULL);
    CHECK_EQ(remembered(j), j->entry_count); /* its own is still there */
    says_the_same(&s, j);
    scene_end(&other);
    scene_end(&s);
}

/* A home that was copied, and lay still while the other went on: its sheets are older than the
 * journal, and one of them names an entry that no keeper has any more. */
static void memory__of_an_older_copy_learns_only_what_came_since(void)
{
    char now[FOLDER_TEXT * 4], older[FOLDER_TEXT * 4], name[64];
    struct scene s;

    scene_new(&s);
    look_once(&s);
    (void)snprintf(now, sizeof now, "%s", seen_path(&s, ""));
    now[strlen(now) - 1] = '\0';
    (void)snprintf(older, sizeof older, "%s", folder_path(s.c.writer.dir, "older"));
    CHECK_EQ(rename(now, older), 0);
    CHECK_EQ(mkdir(now, 0700), 0);
    look_once(&s);
    writer_lose(&s.c.writer, s.c.writer.maker, 4, WRITER_ALL);
    cast_writes(&s.c, s.capture, SL_ENTRY_PART);
    look_once(&s);
    CHECK_EQ(sheets(&s, "read-", name), 2);
    folder_remove(now);
    CHECK_EQ(rename(older, now), 0);
    drop_signed_copies(&s);
    SL_AUTO_FREE(journal) *j = look(&s, false);
    CHECK(s.said[0] == '\0');
    CHECK_EQ(remembered(j), j->entry_count - 1); /* the part is new to it */
    CHECK(cast_entry(j, s.c.writer.maker, 4) == NULL);
    says_the_same(&s, j);
    SL_AUTO_FREE(journal) *again = look(&s, false);
    CHECK_EQ(remembered(again), again->entry_count);
    says_the_same(&s, again);
    scene_end(&s);
}

/* Every write may be the one that finds the disk full. */
static void memory__that_cannot_be_written_is_said_and_harms_nothing(void)
{
    struct scene s;
    char name[64];
    bool hit = true;

    scene_new(&s);
    os_fault_start(&disk, FAULT_BIT(CALL_PWRITEV), FAULT_EVER, 1, ENOSPC);
    sl_journal_free(look(&s, false));
    CHECK(strstr(s.said, "cannot save this key folder's copy of the entries") != NULL);
    os_fault_start(&disk, 0, FAULT_ERRNO, 0, 0);
    look_once(&s);
    CHECK_EQ(sl_cache_delete_all(s.home, s.c.writer.vault, &(struct sl_cache_deleted){ 0 }, NULL),
             SL_OK);
    for (unsigned at = 1; hit && at < 64; at++) {
        os_fault_start(&disk, FAULT_BIT(CALL_PWRITEV), FAULT_EVER, at, ENOSPC);
        SL_AUTO_FREE(journal) *j = look(&s, false);
        hit = os_fault_hit(&disk);
        CHECK_EQ(
            strstr(s.said, "cannot save the journal cache, so the entries will be fetched again") !=
                NULL,
            hit);
        CHECK_EQ(sheets(&s, "new-", name), 0);
        CHECK(hit || sheets(&s, "read-", name) == 1);
        CHECK(!hit || strchr(s.said, '\n') == s.said + strlen(s.said) - 1); /* once */
        os_fault_start(&disk, 0, FAULT_ERRNO, 0, 0);
        says_the_same(&s, j);
    }
    CHECK(!hit);
    scene_end(&s);
}

/* ---- the bodies of parts ---- */

/* It holds the names of rolls. */
static void parts__cached_by_an_earlier_release_are_removed_unread(void)
{
    static const char old[] = "parts-00112233445566778899aabbccddeeff-1";
    struct sl_cache_deleted gone = { 0 };
    struct scene s;
    char name[64];

    scene_new(&s);
    look_once(&s);
    CHECK_EQ(folder_write(seen_path(&s, old), "names", 5), 0);
    look_once(&s);
    CHECK_EQ(sheets(&s, "parts-", name), 0);
    CHECK_EQ(folder_write(seen_path(&s, old), "names", 5), 0);
    CHECK_EQ(sl_cache_delete_all(s.home, s.c.writer.vault, &gone, NULL), SL_OK);
    CHECK_EQ(sheets(&s, "parts-", name) + sheets(&s, "read-", name), 0);
    scene_end(&s);
}

static void parts__are_not_decrypted_for_control_entries(void)
{
    SL_AUTO_FREE(journal) *j = NULL;
    struct scene s;
    size_t parts = 0;

    scene_new(&s);
    look_once(&s);
    CHECK_EQ(sl_journal_load_control_entries(s.home, s.c.writer.vault, SL_TIMEOUT_INTERACTIVE, NULL,
                                             &j, NULL),
             SL_OK);
    for (size_t i = 0; j != NULL && i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        parts += e.kind == SL_ENTRY_PART ? 1 : 0;
        CHECK(!e.readable && !e.malformed);
    }
    CHECK(parts > 0);
    scene_end(&s);
}

static size_t bytes_read;
static bool alters_reads;

static ssize_t watched_preadv(void *, int fd, const struct iovec *to, int count, off_t offset)
{
    const ssize_t got = preadv(fd, to, count, offset);

    if (got > 0 && alters_reads && got < (ssize_t)SL_STORED_ENTRY_BYTES)
        *(uint8_t *)to->iov_base ^= 1;
    bytes_read += got > 0 ? (size_t)got : 0;
    return got;
}

/* A body that changes after the load is fetched from a keeper. */
static void parts__are_read_from_the_cache_without_their_chunk(void)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES),
                       again = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct scene s;

    scene_new(&s);
    look_once(&s);
    SL_AUTO_FREE(journal) *j = look(&s, false);
    const struct sl_journal_entry *part = cast_entry(j, s.capture, 1);
    disk.os.preadv = watched_preadv;
    CHECK_EQ(sl_journal_decrypt_part(j, part, &body, NULL), SL_OK);
    CHECK(bytes_read > body.len && bytes_read < body.len + 1024);
    alters_reads = true;
    CHECK_EQ(sl_journal_decrypt_part(j, part, &again, NULL), SL_OK);
    CHECK(bytes_read > SL_STORED_ENTRY_BYTES);
    CHECK(body.len == again.len && memcmp(body.at, again.at, body.len) == 0);
    scene_end(&s);
}

/* ---- many ---- */

/* Rows of entries in all sheets. */
static size_t rows(const struct sl_journal *j)
{
    struct sl_cache_file *sheet = NULL;
    size_t count = 0;

    for (uint32_t i = 0; (sheet = sl_cache_next_file(j->cache, &i)) != NULL; i++) {
        struct sl_cache_row row = { .kind = SL_CACHE_ROW_ENTRY };
        while (row.kind != SL_CACHE_ROW_END) {
            CHECK_EQ(sl_cache_file_next_row(sheet, &row, NULL, NULL), SL_OK);
            count += row.kind == SL_CACHE_ROW_ENTRY ? 1 : 0;
        }
    }
    return count;
}

static void memory__of_many_runs_becomes_few_sheets(void)
{
    struct scene s;
    char name[64];

    scene_new(&s);
    SL_AUTO_FREE(journal) *early = look(&s, false);
    for (unsigned i = 0; i < 2 * SL_CACHE_FILES_MAX; i++) {
        cast_writes(&s.c, s.capture, SL_ENTRY_PART);
        look_once(&s);
        CHECK(sheets(&s, "read-", name) <= SL_CACHE_FILES_MAX);
    }
    SL_AUTO_FREE(journal) *j = look(&s, false);
    CHECK_EQ(j->entry_count, early->entry_count + 2 * SL_CACHE_FILES_MAX);
    CHECK_EQ(remembered(j), j->entry_count);
    CHECK_EQ(rows(j), j->entry_count);
    says_the_same(&s, j);
    scene_end(&s);
}

/* Two that look at the same time learn the same. What they know becomes one sheet while a third
 * still reads theirs. */
static void memory__that_two_learned_at_once_is_kept_once(void)
{
    struct scene s;
    char name[64], from[FOLDER_TEXT * 2];

    scene_new(&s);
    look_once(&s);
    CHECK_EQ(sheets(&s, "read-", name), 1);
    (void)snprintf(from, sizeof from, "%s", seen_path(&s, name));
    for (unsigned i = 0; i < SL_CACHE_FILES_MAX; i++) {
        (void)snprintf(name, sizeof name, "read-%032x", i);
        CHECK_EQ(link(from, seen_path(&s, name)), 0);
    }
    SL_AUTO_FREE(journal) *third = look(&s, false);
    CHECK_EQ(rows(third), (SL_CACHE_FILES_MAX + 1) * third->entry_count);
    cast_writes(&s.c, s.capture, SL_ENTRY_PART);
    look_once(&s);
    CHECK_EQ(sheets(&s, "read-", name), 1);
    CHECK_EQ(rows(third), (SL_CACHE_FILES_MAX + 1) * third->entry_count);
    SL_AUTO_FREE(journal) *j = look(&s, false);
    CHECK_EQ(rows(j), third->entry_count + 1);
    says_the_same(&s, j);
    scene_end(&s);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(memory__is_asked_before_a_keeper),
        CASE(memory__gives_a_part_with_the_keys_of_its_session),
        CASE(memory__has_what_care_reads_and_bodies_of_parts_and_tellings),
        CASE(memory__is_no_evidence_that_a_keeper_holds_it),
        CASE(memory__is_not_asked_by_a_thorough_load),
        CASE(liar__is_caught_once_whatever_it_altered),
        CASE(memory__does_not_cover_up_for_a_liar),
        CASE(memory__is_not_asked_for_what_only_liars_list),
        CASE(memory__keeps_the_proof_against_a_session),
        CASE(memory__that_is_damaged_is_said_and_learned_again),
        CASE(memory__of_another_production_is_no_memory),
        CASE(memory__of_an_older_copy_learns_only_what_came_since),
        CASE(memory__that_cannot_be_written_is_said_and_harms_nothing),
        CASE(parts__cached_by_an_earlier_release_are_removed_unread),
        CASE(parts__are_not_decrypted_for_control_entries),
        CASE(parts__are_read_from_the_cache_without_their_chunk),
        CASE(memory__of_many_runs_becomes_few_sheets),
        CASE(memory__that_two_learned_at_once_is_kept_once),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
