/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Beside a long journal. Its entries and a pack take turns in memory, and nothing comes back
 * otherwise for it. At the limit of rolls --low-memory keeps its promise; beyond, it says so.
 */
#include <errno.h>

#include "api/hostile.h"
#include "api/out.h"
#include "care/care.h"
#include "restore/restore.h"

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
    h->writing->session.seat_count = 1;
    for (unsigned i = from; i < until; i++) {
        char name[16];
        (void)snprintf(name, sizeof name, "R%05u", i);
        hostile_folder(h, "\"path\":\".\"");
        hostile_part(h, name, 0, true, false);
    }
}

/* ---- in turns ---- */

#define REST_BYTES (64u << 10) /* of a journal at rest, read back at a time */

static struct {
    struct sl_os os;
    unsigned wakes, fails_at;
} disk;

static ssize_t read_aside(void *self, int fd, const struct iovec *to, int count, off_t at)
{
    struct stat st;

    if (fstat(fd, &st) == 0 && st.st_nlink == 0 && at == 0 && to->iov_len > REST_BYTES &&
        ++disk.wakes == disk.fails_at) {
        errno = EIO;
        return -1;
    }
    return sl_os_real()->preadv(self, fd, to, count, at);
}

/* A roll, and a journal that is read back in several pieces; the home lies on `disk`. */
static void begin_long(struct world *w, struct hostile *h, const uint8_t *bytes,
                       struct sl_home **home)
{
    world_new(w, 4, 3);
    hostile_begin(h, w, 0);
    write_roll(h, bytes);
    write_empty_rolls(h, 0, REST_BYTES / sizeof(struct sl_journal_entry));
    disk.os = *sl_os_real();
    disk.os.preadv = read_aside;
    CHECK_EQ(sl_home_open(&disk.os, world_path(w, "abroad"), false, home, NULL), SL_OK);
    CHECK_EQ(sl_journal_load(sl_os_real(), h->in.vault, false, NULL, &h->in.journal, NULL), SL_OK);
}

static sl_rc restore(struct world *w, const struct sl_restore_in *in, unsigned fails_at)
{
    static struct sl_restored r;

    r = (struct sl_restored){ 0 };
    out_drop(w, "back");
    disk.wakes = 0;
    disk.fails_at = fails_at;
    sl_rc rc = sl_restore_run(in, &r, &w->err);
    for (unsigned i = 0; i < r.keeper_count; i++)
        CHECK(r.keepers[i].lied_shards + r.keepers[i].lied_slips + r.keepers[i].lacks_shards == 0);
    return rc;
}

static void restore__takes_turns_with_the_journal(void)
{
    uint8_t *bytes = out_bytes(FILE_BYTES, 1);
    SL_AUTO_FREE(home) *home = NULL;
    struct hostile h;
    struct world w;

    begin_long(&w, &h, bytes, &home);
    const struct sl_voice voice = { .who = &w, .say = world_hear };
    struct sl_restore_in in = { .os = sl_os_real(),
                                .voice = &voice,
                                .home = home,
                                .vault = h.in.vault,
                                .journal = h.in.journal,
                                .roll = &h.in.journal->rolls[0],
                                .dest = strdup(world_path(&w, "back")),
                                .low_memory = true };

    CHECK(restore(&w, &in, 0) == SL_OK && is_back(&w, bytes) && disk.wakes == 0);
    sl_home_rows_held(home, 0);
    for (unsigned threads = 0; threads < 2; threads++) {
        in.one_thread = threads == 0;
        CHECK(restore(&w, &in, 0) == SL_OK && is_back(&w, bytes));
        CHECK(disk.wakes >= 3); /* two plans, and a manifest */
    }
    /* The home's disk fails once: that is said, or costs nothing; and the next roll comes. */
    unsigned failed = 0;
    for (unsigned at = disk.wakes; at > 0; at--) {
        sl_rc rc = restore(&w, &in, at);
        CHECK(rc == SL_E_SYSTEM || (rc == SL_OK && is_back(&w, bytes)));
        failed += rc == SL_E_SYSTEM ? 1 : 0;
        CHECK(restore(&w, &in, 0) == SL_OK && is_back(&w, bytes));
    }
    CHECK(failed >= 3);
    CHECK_EQ(restore(&w, &in, 1), SL_E_SYSTEM);
    CHECK_EQ(restore(&w, &in, 1), SL_E_SYSTEM); /* before it begins; it is freed while it rests */
    free((void *)(uintptr_t)in.dest);
    hostile_end(&h);
    free(bytes);
    world_end(&w);
}

static sl_rc check(struct world *w, const struct sl_care_in *in, unsigned fails_at)
{
    static struct sl_checked said;

    disk.wakes = 0;
    disk.fails_at = fails_at;
    sl_rc rc = sl_care_check(in, &in->journal->rolls[0], &said, &w->err);
    for (unsigned i = 0; i < said.keeper_count; i++) {
        const struct sl_check_keeper *k = &said.keepers[i];
        CHECK(k->proved_shards + k->weak_shards == said.packs && k->lied_slips == 0);
    }
    CHECK(said.keeper_count == 4 && said.packs >= 3 && said.unbuilt == 0);
    CHECK(rc != SL_E_SYSTEM || !said.verdict.safe);
    return rc;
}

static void check__takes_turns_with_the_journal(void)
{
    uint8_t *bytes = out_bytes(FILE_BYTES, 3);
    SL_AUTO_FREE(home) *home = NULL;
    struct hostile h;
    struct world w;

    begin_long(&w, &h, bytes, &home);
    const struct sl_voice voice = { .who = &w, .say = world_hear };
    struct sl_care_in in = { .os = sl_os_real(),
                             .voice = &voice,
                             .home = home,
                             .vault = h.in.vault,
                             .journal = h.in.journal,
                             .low_memory = true };

    sl_home_rows_held(home, 0);
    const sl_rc verdict = check(&w, &in, 0);
    CHECK(verdict != SL_E_SYSTEM && disk.wakes == 0); /* there is room for both */
    in.beside = 20u << 20;
    for (unsigned threads = 0; threads < 2; threads++) {
        in.one_thread = threads == 0;
        CHECK(check(&w, &in, 0) == verdict && disk.wakes == 1);
    }
    CHECK_EQ(check(&w, &in, 1), SL_E_SYSTEM); /* the home's disk fails: no verdict */
    hostile_end(&h);
    free(bytes);
    world_end(&w);
}

/* ---- at the limit ---- */

static bool was_warned(const struct world *w)
{
    return strstr(w->heard, "--low-memory may take more than 64 MiB") != NULL;
}

static void restore_within(void *who)
{
    struct world *w = who;

    CHECK_EQ(world_restore(w, NULL, "camera/A001", "back", NULL), SL_OK);
    CHECK(!was_warned(w));
    CHECK(out_peak_below(64));
}

static void restore_beyond(void *who)
{
    struct world *w = who;

    CHECK_EQ(world_restore(w, NULL, "camera/A001", "back", NULL), SL_OK);
    CHECK_EQ(was_warned(w), w->low_memory);
}

static void low_memory__holds_up_to_the_limit_of_rolls(void)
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
    write_empty_rolls(&h, 1, SL_THRIFTY_ROLLS_MAX);
    free(SL_TAKE(bytes)); /* or they would count as the restore's */
    CHECK_EQ(world_apart(restore_within, &w), 0);
    bytes = out_bytes(FILE_BYTES, 2);
    CHECK(is_back(&w, bytes));
    write_empty_rolls(&h, 0, 1);
    for (unsigned low = 0; low < 2; low++) {
        w.low_memory = low == 1;
        out_drop(&w, "back");
        CHECK(world_apart(restore_beyond, &w) == 0 && is_back(&w, bytes));
    }
    hostile_end(&h);
    free(bytes);
    out_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(low_memory__holds_up_to_the_limit_of_rolls),
        CASE(check__takes_turns_with_the_journal),
        CASE(restore__takes_turns_with_the_journal),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
