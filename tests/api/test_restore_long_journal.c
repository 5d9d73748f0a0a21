/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Beside a long journal. It makes way for a pack, and nothing comes back otherwise for that. Where
 * what lay aside cannot be read back no keeper is accused, and no card is called safe.
 */
#include <errno.h>
#include <malloc.h>

#include "api/hostile_author.h"
#include "api/restore_fixture.h"
#include "audit/audit.h"
#include "restore/restore.h"
#include "sample.h"

#define FILE_BYTES (11u << 20) /* most of a pack */

/* Three parts with a file each; the manifest of the second lies in a pack. */
static void write_roll(struct hostile *h, const uint8_t *bytes)
{
    static const char *const paths[] = { "\"path\":\"a\"", "\"path\":\"b\"", "\"path\":\"c\"" };

    for (unsigned part = 0; part < 3; part++) {
        const size_t pack = h->pack_count;
        hostile_pack(h, bytes, FILE_BYTES);
        hostile_file(h, paths[part], pack, bytes, part, FILE_BYTES - part);
        h->in_pack = part == 1;
        hostile_part(h, "A001", part, part == 2, false);
    }
}

static bool is_back(struct world *w, const uint8_t *bytes)
{
    return out_holds(w, "back/a", bytes, FILE_BYTES) &&
           out_holds(w, "back/b", bytes + 1, FILE_BYTES - 1) &&
           out_holds(w, "back/c", bytes + 2, FILE_BYTES - 2);
}

/* To the first keeper alone, which takes a quarter of the disk. */
static void write_empty_rolls(struct hostile *h, unsigned from, unsigned until)
{
    h->writing->session.slot_count = 1;
    for (unsigned i = from; i < until; i++) {
        char name[16];
        (void)snprintf(name, sizeof name, "R%05u", i);
        hostile_folder(h, "\"path\":\".\"");
        hostile_part(h, name, 0, true, false);
    }
}

/* ---- aside ---- */

#define ROLLS_SPILLED 1100u /* more than stay beside a pack with --low-memory */

static struct {
    struct sl_os os;
    _Atomic unsigned reads; /* of files without a name */
    unsigned fails_at;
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

struct scene { /* a roll, and many behind it; the home lies on `disk` */
    struct world w;
    struct hostile h;
    struct sl_home *home;
    struct sl_reporter voice;
    uint8_t *bytes;
};

static void scene_new(struct scene *s)
{
    s->bytes = out_bytes(FILE_BYTES, 1);
    world_new(&s->w, 4, 3);
    s->voice = (struct sl_reporter){ .ctx = &s->w, .report = world_report };
    hostile_begin(&s->h, &s->w, 0);
    write_roll(&s->h, s->bytes);
    write_empty_rolls(&s->h, 0, ROLLS_SPILLED);
    s->h.in.vault->net.low_memory = true;
    disk.os = *sl_os_real();
    disk.os.preadv = read_spilled;
    CHECK_EQ(sl_home_open(&disk.os, world_path(&s->w, "abroad"), false, &s->home, NULL), SL_OK);
}

static void scene_end(struct scene *s)
{
    sl_journal_free(SL_TAKE(s->h.in.journal));
    sl_home_free(s->home);
    hostile_end(&s->h);
    free(s->bytes);
    world_end(&s->w);
}

/* All of it is in memory then. From there on that reading of the home fails. */
static struct sl_journal *load(struct scene *s, unsigned fails_at)
{
    sl_journal_free(SL_TAKE(s->h.in.journal));
    disk.fails_at = 0;
    disk.reads = 0;
    CHECK_EQ(sl_journal_load_with_home(s->home, s->h.in.vault, false, SL_TIMEOUT_INTERACTIVE, NULL,
                                       &s->h.in.journal, NULL),
             SL_OK);
    CHECK_EQ(disk.reads, 0);
    disk.fails_at = fails_at;
    return s->h.in.journal;
}

static sl_rc restore(struct scene *s, bool one_thread, unsigned fails_at)
{
    static struct sl_restored r;
    struct sl_journal *j = load(s, fails_at);
    char dest[PATH_MAX];
    const struct sl_restore_args in = { .os = sl_os_real(),
                                        .reporter = &s->voice,
                                        .home = s->home,
                                        .vault = j->vault,
                                        .journal = j,
                                        .roll = COPY(sl_journal_roll_at(j, 0)),
                                        .dest = dest,
                                        .one_thread = one_thread,
                                        .low_memory = true };

    r = (struct sl_restored){ 0 };
    (void)snprintf(dest, sizeof dest, "%s", world_path(&s->w, "back"));
    out_drop(&s->w, "back");
    sl_rc rc = sl_restore_roll(&in, &r, &s->w.err);
    for (unsigned i = 0; i < r.keeper_count; i++) {
        const struct sl_keeper_report *k = &r.keepers[i];
        CHECK(k->lied_shards + k->lied_entries + k->missing_shards == 0 && !k->unreachable);
    }
    return rc;
}

static void restore__has_the_journal_make_way(void)
{
    static struct scene s;

    scene_new(&s);
    for (unsigned threads = 2; threads > 0; threads--) {
        CHECK(restore(&s, threads == 1, 0) == SL_OK && is_back(&s.w, s.bytes));
        CHECK(disk.reads >= 3 && s.h.in.journal->pager->frame_count <= SL_PAGER_LOW_MEMORY_PAGES);
    }
    for (unsigned at = disk.reads; at > 0; at = sample_size(at - 1, at / 4)) {
        const sl_rc rc = restore(&s, true, at);
        CHECK_EQ(rc, disk.reads >= at ? SL_E_SYSTEM : SL_OK);
    }
    scene_end(&s);
}

static sl_rc check(struct scene *s, bool one_thread, unsigned fails_at)
{
    static struct sl_checked said;
    struct sl_journal *j = load(s, fails_at);
    const struct sl_audit_args in = { .os = sl_os_real(),
                                      .reporter = &s->voice,
                                      .home = s->home,
                                      .vault = j->vault,
                                      .journal = j,
                                      .one_thread = one_thread,
                                      .low_memory = true };

    sl_rc rc = sl_audit_check_roll(&in, COPY(sl_journal_roll_at(j, 0)), &said, &s->w.err);
    for (unsigned i = 0; i < said.keeper_count; i++) {
        const struct sl_check_keeper *k = &said.keepers[i];
        CHECK(k->lied_entries + k->lied_shards + k->missing_shards == 0);
        CHECK(rc == SL_E_SYSTEM || k->verified_shards + k->weak_shards == said.packs);
    }
    CHECK(rc == SL_E_SYSTEM ? !said.verdict.safe : said.keeper_count == 4 && said.packs >= 3);
    CHECK_EQ(said.unbuilt, 0);
    return rc;
}

static void check__has_the_journal_make_way(void)
{
    static struct scene s;

    scene_new(&s);
    const sl_rc verdict = check(&s, false, 0);
    CHECK(verdict != SL_E_SYSTEM && check(&s, true, 0) == verdict);
    CHECK(disk.reads >= 3 && s.h.in.journal->pager->frame_count <= SL_PAGER_LOW_MEMORY_PAGES);
    for (unsigned at = disk.reads, all = at; at > 0;
         at = sample_size(at - (at > 8 ? all / 8 : 1), at / 8)) {
        const sl_rc rc = check(&s, true, at);
        CHECK_EQ(rc, disk.reads >= at ? SL_E_SYSTEM : verdict); /* the home's disk fails: none */
    }
    scene_end(&s);
}

/* ---- however many rolls ---- */

#define ROLLS_FEW  3000u
#define ROLLS_MANY 15000u

static void restore_within(void *who)
{
    struct world *w = who;

    CHECK_EQ(world_restore(w, NULL, "camera/A001", "back", NULL), SL_OK);
    CHECK(out_peak_below(64));
}

/* Bytes of the heap that a journal takes, where the home holds little of it. */
static size_t weigh(struct world *w, const struct sl_vault *v, size_t rolls)
{
    SL_AUTO_FREE(home) *home = NULL;
    SL_AUTO_FREE(journal) *j = NULL;
    const struct mallinfo2 before = mallinfo2();

    CHECK_EQ(sl_home_open(sl_os_real(), world_path(w, "abroad"), false, &home, NULL), SL_OK);
    sl_home_set_journal_memory_limit(home, 1u << 20);
    CHECK_EQ(sl_journal_load_with_home(home, v, false, SL_TIMEOUT_INTERACTIVE, NULL, &j, NULL),
             SL_OK);
    CHECK(j != NULL && j->roll_count == rolls);
    const struct mallinfo2 now = mallinfo2();
    return now.uordblks + now.hblkhd - before.uordblks - before.hblkhd;
}

static void memory__does_not_grow_with_the_rolls(void)
{
#ifdef CHECK_SANITIZED
    check_skip("a sanitizer needs the room");
    return;
#endif
    uint8_t *bytes = out_bytes(FILE_BYTES, 2);
    struct hostile h;
    struct world w;

    world_new(&w, 4, 3);
    w.threads = w.low_memory = true;
    hostile_begin(&h, &w, 0);
    write_roll(&h, bytes);
    free(SL_TAKE(bytes)); /* or they would count as the restore's */
    write_empty_rolls(&h, 1, ROLLS_FEW);
    const size_t few = weigh(&w, h.in.vault, ROLLS_FEW);
    write_empty_rolls(&h, ROLLS_FEW, ROLLS_MANY);
    CHECK_EQ(world_apart(restore_within, &w), 0);
    const size_t many = weigh(&w, h.in.vault, ROLLS_MANY);
    printf("# %zu KiB for %u rolls, %zu for %u\n", few >> 10, ROLLS_FEW, many >> 10, ROLLS_MANY);
    CHECK(many < few + (256u << 10)); /* the home has one sheet more open */
    bytes = out_bytes(FILE_BYTES, 2);
    CHECK(is_back(&w, bytes));
    hostile_end(&h);
    free(bytes);
    out_end(&w);
}

/* ---- all rolls, one after another ---- */

static uint64_t find(struct sl_tree *look, uint64_t folder, const char *name)
{
    struct sl_tree_item it = { 0 };

    return sl_tree_find_item(look, folder, name, &it, NULL) == SL_OK ? it.id : 0;
}

/* A player has a file open, while somebody looks into more rolls than are kept. */
static void look_into_all(struct scene *s, struct sl *sl)
{
    struct sl_tree_job job = { .at = world_at(&s->w, "abroad") };
    struct sl_tree_read_ahead pace = { 0 };
    struct sl_tree *look = NULL;
    uint8_t back[100];
    size_t got = 0;

    world_must(sl_tree_open(sl, &job, &look, NULL) == SL_OK, "look");
    const uint64_t locker = find(look, SL_TREE_ROOT, "camera");
    const uint64_t file = find(look, find(look, locker, "A001"), "b");
    for (unsigned i = 0; i < ROLLS_SPILLED; i++) {
        char name[16];
        (void)snprintf(name, sizeof name, "R%05u", i);
        const uint64_t roll = find(look, locker, name);
        CHECK(roll != 0 && find(look, roll, "b") == 0);
    }
    CHECK_EQ(sl_tree_read_file(look, file, &pace, 7, sizeof back, back, &got, NULL), SL_OK);
    CHECK(got == sizeof back && memcmp(back, s->bytes + 8, got) == 0);
    CHECK_EQ(find(look, find(look, locker, "A001"), "b"), file);
    sl_tree_close(look);
}

static sl_rc compare_status(void *who, const struct sl_status *s,
                            const struct sl_status_rolls *rolls, struct sl_err *err)
{
    const struct sl_status *whole = who;
    struct sl_status_roll one;

    CHECK(s->roll_count == whole->roll_count);
    for (size_t i = 0; i < whole->roll_count; i++) {
        SL_TRY(sl_status_roll_at(rolls, i, &one, err));
        CHECK(strcmp(one.roll, world_shown.rolls[i].roll) == 0 &&
              one.full == world_shown.rolls[i].full);
    }
    return sl_status_roll_at(rolls, s->roll_count, &one, err);
}

static void rolls__are_all_shown_without_being_held(void)
{
    struct sl_status whole = { 0 };
    struct scene s;

    scene_new(&s);
    struct sl *sl = world_start(&s.w, NULL);
    const struct sl_key_location at = world_at(&s.w, "abroad");
    look_into_all(&s, sl);
    CHECK_EQ(world_get_status(sl, &at, SL_STATUS_LIST_ALL, &whole, NULL), SL_OK);
    CHECK_EQ(whole.roll_count, ROLLS_SPILLED + 1);
    CHECK_EQ(sl_status_show(sl, &at, SL_STATUS_LIST_ALL, compare_status, &whole, &s.w.err),
             SL_E_USAGE);
    CHECK(strstr(s.w.err.text, "status lists no roll at position 1101") != NULL);
    sl_end(sl);
    scene_end(&s);
}

int main(void)
{
    static const struct check_case cases[] = {
        LONG_CASE(memory__does_not_grow_with_the_rolls),
        CASE(check__has_the_journal_make_way),
        CASE(restore__has_the_journal_make_way),
        CASE(rolls__are_all_shown_without_being_held),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
