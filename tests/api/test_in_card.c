/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Cards and readers that lie or change, homes and keepers that fail on the way: each is said
 * plainly, nothing wrong leaves, and the same offload later completes.
 */
#include "api/reasons.h"
#include "fake/world.h"
#include "sample.h"

#define SIZE 300000u

static void make_card(struct world *w)
{
    world_file(w, "card/CLIP/a.bin", 1, SIZE);
    world_file(w, "card/CLIP/b.bin", 2, 5000);
}

static void completes(struct world *w)
{
    CHECK_EQ(world_offload(w, NULL, "A001", NULL), SL_OK);
    CHECK_EQ(world_restore(w, NULL, "camera/A001", "back", NULL), SL_OK);
    CHECK(world_same(w, "card", "back"));
    if (w->rc != SL_OK)
        printf("# %s\n# %s\n", w->err.text, w->heard);
}

/* ---- a reader that gives other bytes the second time ---- */

struct lie {
    const char *path; /* ends so */
    off_t at;         /* the byte that is altered ... */
    unsigned turn;    /* ... in this reading of it, from 1 */
    bool ever;        /* and in all later ones */
    unsigned seen;
};

static void lying(struct world_os *os, const char *path, const struct iovec *to, ssize_t got,
                  off_t at)
{
    struct lie *l = os->who;
    size_t len = strlen(path), end = strlen(l->path);

    if (len < end || strcmp(path + len - end, l->path) != 0 || l->at < at || l->at >= at + got)
        return;
    l->seen++;
    if (l->seen != l->turn && !(l->ever && l->seen > l->turn))
        return;
    size_t skip = (size_t)(l->at - at);
    for (; skip >= to->iov_len; to++)
        skip -= to->iov_len;
    ((uint8_t *)to->iov_base)[skip] ^= 4;
}

/* SAFE-3. Offsets that no sample of the card's identity covers. */
static void offload__refuses_a_card_that_reads_differently(void)
{
    static const struct {
        off_t at;
        unsigned turn;
    } rows[] = { { 20000, 1 },  { 20000, 2 },       { 65535, 2 },   { 65536, 2 },
                 { 200001, 1 }, { SIZE - 4097, 2 }, { SIZE / 2, 2 } };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i += sample_size(1, 3)) {
        static struct world_os os;
        struct lie lie = { "card/CLIP/a.bin", rows[i].at, rows[i].turn, false, 0 };
        struct world w;
        char words[64];
        world_new(&w, 3, 2);
        make_card(&w);
        const struct sl_os *with = world_os_start(&os);
        os.saw = lying;
        os.who = &lie;
        CHECK_EQ(world_offload(&w, with, "A001", NULL), SL_E_BROKEN);
        CHECK(world_said(&w, "two reads of 'CLIP/a.bin' differ"));
        CHECK(strcmp(w.err.kind, "card-read") == 0);
        (void)snprintf(words, sizeof words, "at byte %jd", (intmax_t)rows[i].at);
        CHECK(world_said(&w, words));
        CHECK(world_said(&w, "do not format"));
        CHECK_EQ(world_count(&w, "keepers", "f"), 0); /* nothing of it left */
        completes(&w);
        world_end(&w);
    }
}

/* A reader that lies when a killed run's part is read again: it is not believed to be the same. */
static void offload__sends_afresh_what_reads_differently_later(void)
{
    static struct world_os os;
    struct lie lie = { "card/CLIP/a.bin", 20000, 1, false, 0 };
    struct world w;

    world_new(&w, 3, 2);
    make_card(&w);
    world_hide(&w, 3, true);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_E_UNSAFE);
    world_hide(&w, 3, false);
    const struct sl_os *with = world_os_start(&os);
    os.saw = lying;
    os.who = &lie;
    CHECK_EQ(world_offload(&w, with, "A001", NULL), SL_OK);
    CHECK(world_said(&w, "the card differs from the data that an earlier run sent"));
    CHECK_EQ(world_restore(&w, NULL, "camera/A001~2", "back", NULL), SL_OK);
    CHECK(world_same(&w, "card", "back"));
    world_end(&w);
}

/* ---- a card that changes ---- */

struct change {
    struct world *w;
    const char *how;
    unsigned at, opened; /* when a.bin is opened so many times */
};

static void changing(struct world_os *os, int dir, const char *path, int flags)
{
    struct change *c = os->who;
    const char *a = world_path(c->w, "card/CLIP/a.bin");
    struct timespec t[2] = { { 1, 0 }, { 1, 0 } };

    (void)dir;
    (void)flags;
    if (strstr(path, "a.bin") == NULL || ++c->opened != c->at)
        return;
    if (strcmp(c->how, "grown") == 0)
        world_must(truncate(a, SIZE + 1) == 0, a);
    else if (strcmp(c->how, "shrunk") == 0)
        world_must(truncate(a, SIZE - 1) == 0, a);
    else if (strcmp(c->how, "touched") == 0)
        world_must(utimensat(AT_FDCWD, a, t, 0) == 0, a);
    else if (strcmp(c->how, "gone") == 0)
        world_must(unlink(a) == 0, a);
    else
        world_file(c->w, "card/late.bin", 9, 10);
}

static void offload__refuses_a_card_that_changes_meanwhile(void) /* SAFE-4 */
{
    static const char *const how[] = { "grown", "shrunk", "touched", "gone", "a new file" };

    for (size_t i = 0; i < sizeof how / sizeof *how; i++) {
        for (unsigned at = 1; at <= 3; at++) { /* samples, first reading, second reading */
            if (check_short_form() && at != 1 + (i + 1) % 3)
                continue;
            static struct world_os os;
            struct world w;
            struct change c = { &w, how[i], at, 0 };
            int before = check_failures;
            world_new(&w, 3, 2);
            make_card(&w);
            const struct sl_os *with = world_os_start(&os);
            os.opening = changing;
            os.who = &c;
            sl_rc rc = world_offload(&w, with, "A001", NULL);
            CHECK(rc == SL_E_BROKEN && strcmp(w.err.kind, "card-changed") == 0);
            if (strcmp(how[i], "a new file") != 0)
                CHECK(world_said(&w, "a.bin") || world_said(&w, "changed"));
            CHECK(c.opened >= at);
            CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
            bool second = world_restore(&w, NULL, "camera/A001~2", "back", NULL) == SL_OK;
            if (!second) /* the first try did not come to its first part */
                CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
            CHECK(world_same(&w, "card", "back"));
            if (check_failures != before)
                printf("# that was: %s at opening %u: %d %s\n", how[i], at, (int)rc, w.err.text);
            world_end(&w);
        }
    }
}

/* ---- what cannot be read or written ---- */

struct failing { /* reads of the card's clip, and what they come to */
    struct world_os os;
    unsigned from, seen;
    int why;
    bool ever; /* from that one on: pulled out; else one bad sector, as often as it is read */
    off_t sector;
};

static ssize_t failing_preadv(void *self, int fd, const struct iovec *to, int count, off_t at)
{
    struct failing *f = self;
    bool card = strstr(world_os_path(fd), "/card/") != NULL;

    f->seen += card ? 1 : 0;
    if (card && (f->ever ? f->seen >= f->from : at <= f->sector && f->sector < at + (1 << 20))) {
        errno = f->why;
        return -1;
    }
    return world_os_preadv(self, fd, to, count, at);
}

/* A bad sector, and a card that is pulled out at any of its readings: said so, nothing is safe, and
 * the same offload completes once the card can be read. */
static void offload__says_that_the_card_fails(void)
{
    static const struct {
        const char *what;
        unsigned from;
        int why;
        bool ever;
        const char *said, *kind;
    } rows[] = {
        { "a bad sector", 0, EIO, false,
          "do not format the card; it was removed, or the card, reader or cable is faulty: insert "
          "it again, or try another reader",
          "card-read" },
        { "pulled out at once", 1, ENODEV, true, "insert it again", "card-changed" },
        { "pulled out at the first reading", 4, ENODEV, true, "insert it again", "card-changed" },
        { "pulled out at the second", 6, ENOMEDIUM, true, "the card was disconnected",
          "card-changed" },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        static struct failing f;
        struct sl_verdict v;
        struct world w;
        int before = check_failures;
        world_new(&w, 3, 2);
        make_card(&w);
        (void)world_os_start(&f.os);
        f.os.fault.os.preadv = failing_preadv;
        f.seen = 0;
        f.from = rows[i].from;
        f.why = rows[i].why;
        f.ever = rows[i].ever;
        f.sector = 100000;
        CHECK_EQ(world_offload(&w, &f.os.fault.os, "A001", &v), SL_E_SYSTEM);
        CHECK(!v.safe);
        CHECK(f.seen >= f.from);
        CHECK(world_said(&w, rows[i].said));
        CHECK(strcmp(w.err.kind, rows[i].kind) == 0);
        completes(&w);
        if (check_failures != before)
            printf("# that was with %s (%u reads)\n", rows[i].what, f.seen);
        world_end(&w);
    }
}

/* Names as people and cameras give them, and three levels of DCIM, come back as they were. */
static void offload__takes_names_as_they_are(void)
{
    static const char *const names[] = {
        "نمای دور.mov", "مشهد ١.mxf", "🎬.mp4",   "bad-\377.bin", "dots...", "CON",
        "aux.txt",      "two\nlines", " blank ", "a\\b",         "-rf",     "DCIM/DCIM/DCIM/x.jpg",
    };
    struct world w;

    world_new(&w, 2, 1);
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        char path[100];
        (void)snprintf(path, sizeof path, "card/%s", names[i]);
        world_file(&w, path, (int64_t)i + 1, 100 + i);
    }
    completes(&w);
    world_end(&w);
}

/* One clip with a bad sector must not keep the others from being saved. */
static void offload__saves_the_rest_without_a_bad_file(void)
{
    static const char *const bad[] = { "BAD" }, *const none[] = { "CLIP/none.bin" };
    static struct failing f;
    struct sl_verdict v;
    struct world w;

    world_new(&w, 3, 2);
    world_file(&w, "card/BAD/bad.bin", 1, 3000000);
    world_file(&w, "card/CLIP/good.bin", 2, 90000);
    (void)world_os_start(&f.os);
    f.os.fault.os.preadv = failing_preadv;
    f.why = EIO;
    f.ever = false;
    f.sector = 2500000;
    CHECK_EQ(world_offload(&w, &f.os.fault.os, "A001", &v), SL_E_UNSAFE);
    CHECK(has_reason(&v, "left-out", "'BAD/bad.bin' cannot"));
    struct sl_offload job = world_offload_job(&w); /* nor is it asked for again */
    job.leave_out = none;
    job.leave_out_count = 1;
    CHECK_EQ(world_offload_as(&w, &f.os.fault.os, &job, "A002", &v), SL_E_MISSING);
    job.leave_out = bad;
    CHECK_EQ(world_offload_as(&w, &f.os.fault.os, &job, "A002", &v), SL_E_UNSAFE);
    CHECK_EQ(v.verified, 3);
    CHECK(has_reason(&v, "left-out", "'BAD' was left out: you excluded this file or folder"));
    CHECK_EQ(world_restore(&w, NULL, "camera/A002", "back", NULL), SL_OK);
    CHECK(world_same(&w, "card/CLIP", "back/CLIP"));
    CHECK(access(world_path(&w, "back/BAD"), F_OK) != 0);
    world_end(&w);
}

static void offload__names_a_file_that_it_may_not_read(void)
{
    struct world w;

    if (geteuid() == 0) {
        check_skip("root may read everything");
        return;
    }
    world_new(&w, 3, 2);
    make_card(&w);
    world_must(chmod(world_path(&w, "card/CLIP/b.bin"), 0) == 0, "chmod");
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_E_SYSTEM);
    CHECK(world_said(&w, "CLIP/b.bin"));
    world_must(chmod(world_path(&w, "card/CLIP/b.bin"), 0644) == 0, "chmod");
    completes(&w);
    world_end(&w);
}

static int no_entry(void *self, int dir, const char *path, int flags, mode_t mode, uint64_t resolve)
{
    if (strstr(path, "b.bin") != NULL) {
        errno = EACCES;
        return -1;
    }
    return world_os_open(self, dir, path, flags, mode, resolve);
}

static void offload__names_a_file_that_cannot_be_opened(void)
{
    static struct world_os os;
    struct world w;

    world_new(&w, 3, 2);
    make_card(&w);
    (void)world_os_start(&os);
    os.fault.os.open = no_entry;
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", NULL), SL_E_SYSTEM);
    CHECK(world_said(&w, "CLIP/b.bin"));
    completes(&w);
    world_end(&w);
}

static void offload__says_that_the_home_cannot_be_written(void)
{
    static struct world_os os;
    struct world w;

    world_new(&w, 3, 2);
    make_card(&w);
    const struct sl_os *with = world_os_start(&os);
    os.full[0] = "on-set";
    CHECK_EQ(world_offload(&w, with, "A001", NULL), SL_E_SYSTEM);
    CHECK(world_said(&w, "saving the state needed to resume"));
    completes(&w);
    world_end(&w);
}

static int no_space_at_home(void *self, int fd, struct sl_os_space *ret)
{
    int rc = world_os_space(self, fd, ret);

    if (strstr(world_os_path(fd), "/spool") != NULL)
        ret->free_bytes = 1u << 20;
    return rc;
}

/* What a program may say of it is told by the disk itself, not guessed from what failed. */
static void offload__knows_a_full_disk(void)
{
    for (unsigned full = 0; full <= 1; full++) {
        static struct world_os os;
        struct sl_verdict v;
        struct world w;
        world_new(&w, 3, 1);
        make_card(&w);
        const struct sl_os *with = world_os_start(&os);
        os.full[0] = "keepers/3";
        os.full[1] = "/spool/";
        os.jump_ns = WORLD_PART_NS;
        if (full == 1)
            os.fault.os.space = no_space_at_home;
        CHECK_EQ(world_offload(&w, with, "A001", &v), SL_E_SYSTEM);
        CHECK(strcmp(w.err.kind, full == 1 ? "disk-full" : "") == 0);
        world_end(&w);
    }
}

static void offload__says_which_card_locker_or_roll_is_not_there(void)
{
    struct world w;

    world_new(&w, 3, 2);
    w.card = "no-card";
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_E_MISSING);
    CHECK(world_said(&w, "no-card"));
    w.card = NULL;
    w.locker = "attic";
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_E_MISSING);
    CHECK(world_said(&w, "camera sound"));
    w.locker = NULL;
    CHECK_EQ(world_offload(&w, NULL, "A/1", NULL), SL_E_USAGE);
    CHECK_EQ(world_offload(&w, NULL, "", NULL), SL_E_USAGE);
    w.home = "nowhere";
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_E_MISSING);
    CHECK(strcmp(w.err.kind, "no-home") == 0 && world_said(&w, "safelight init"));
    world_end(&w);
}

/* ---- a keeper that disappears mid-way ---- */

struct vanishing {
    struct world *w;
    unsigned number, after, seen;
};

static void vanish(struct world_os *os, int dir, const char *path, int flags)
{
    struct vanishing *v = os->who;

    (void)flags;
    if (strstr(world_os_path(dir), "keepers/") == NULL || ++v->seen != v->after)
        return;
    (void)path;
    world_hide(v->w, v->number, true);
}

static void offload__goes_on_when_a_keeper_disappears(void)
{
    for (unsigned after = sample_first(1, 29); after < 60; after += sample_step(3, 29)) {
        static struct world_os os;
        struct sl_verdict v;
        struct world w;
        struct vanishing gone = { &w, 2, after, 0 };
        world_new(&w, 3, 1);
        world_file(&w, "card/CLIP/a.bin", 1, 9000000);
        const struct sl_os *with = world_os_start(&os);
        os.opening = vanish;
        os.who = &gone;
        sl_rc rc = world_offload(&w, with, "A001", &v);
        bool away = world_is_there(&w, "keepers/away-2");
        CHECK(rc == SL_E_UNSAFE || rc == SL_OK); /* an open folder outlives its name */
        if (away) {
            CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
            CHECK(world_same(&w, "card", "back")); /* with one keeper away it is all there */
            folder_remove(world_path(&w, "back"));
            world_hide(&w, 2, false);
        }
        if (rc == SL_E_UNSAFE)
            CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_OK);
        else /* safe with the two that are left: what waits for the third is sent later */
            CHECK_EQ(world_send(&w, NULL, NULL), SL_OK);
        CHECK_EQ(world_count(&w, "on-set", "spool"), 0);
        CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
        CHECK(world_same(&w, "card", "back"));
        world_end(&w);
    }
}

/* ---- parts that cut files ---- */

static void offload__cuts_files_between_parts_and_joins_them(void)
{
    static struct world_os os;
    struct sl_verdict v;
    struct world w;

    world_new(&w, 2, 1);
    world_file(&w, "card/CLIP/a.bin", 1, 10000000);
    world_file(&w, "card/CLIP/b.bin", 2, 0);
    world_file(&w, "card/CLIP/c.bin", 3, 9000001);
    const struct sl_os *with = world_os_start(&os);
    os.jump_ns = WORLD_PART_NS;
    CHECK_EQ(world_offload(&w, with, "A001", &v), SL_OK);
    CHECK(v.parts >= 4);
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
    CHECK(world_same(&w, "card", "back"));
    world_end(&w);
}

/* ---- going on ---- */

struct stopping {
    struct sl *sl;
    uint64_t at_bytes;
    struct world *w;
};

static void stop_there(void *who, const struct sl_progress *p)
{
    struct stopping *s = who;

    if (strcmp(p->task, "offload") == 0 && p->done_bytes >= s->at_bytes)
        sl_stop(s->sl);
}

/* Interrupt an offload once so many bytes are accounted for. */
static sl_rc offload_until(struct world *w, uint64_t at_bytes, struct sl_verdict *v)
{
    static struct world_os os;
    struct stopping s = { .at_bytes = at_bytes, .w = w };
    struct sl_callbacks talk = { .ctx = &s, .progress = stop_there };
    struct sl_offload job = world_offload_job(w);

    (void)world_os_start(&os);
    os.jump_ns = WORLD_PART_NS;
    w->err = (struct sl_err){ 0 };
    CHECK_EQ(sl_library_start_with_os(&os.fault.os, &talk, &s.sl, &w->err), SL_OK);
    sl_rc rc = world_offload_card(s.sl, &job, world_card(w, "A001"), v, &w->err);
    sl_end(s.sl);
    return rc;
}

static void offload__sends_no_finished_part_twice(void)
{
    double kept = 0, all = 0, lost = 0;
    struct sl_verdict v;
    struct world w;

    world_new(&w, 2, 1);
    world_file(&w, "card/CLIP/a.bin", 1, 30000000);
    CHECK_EQ(offload_until(&w, 16000000, &v), SL_E_CANCELLED);
    CHECK_EQ(sscanf(w.err.text, /* NOLINT(cert-err34-c): our own words */
                    "stopped; %lf MB of %lf MB is saved at the keepers or in the spool; %lf MB of "
                    "the unfinished part must be read again",
                    &kept, &all, &lost),
             3);
    CHECK(kept >= 12 && kept + lost <= 30 && all >= 30 && all < 31);
    size_t before = world_count(&w, "keepers", "f");
    CHECK(before >= 8);
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_OK);
    size_t after = world_count(&w, "keepers", "f");
    CHECK(v.resumed_bytes > 12000000);
    CHECK(v.resumed_bytes < 30000000);
    /* 30 MB are 8 packs of one slice for each of two keepers; a pack under way may be lost */
    CHECK(after <= 2 * 10);
    CHECK(after > before);
    CHECK_EQ(v.packs * 2 <= after, 1);
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
    CHECK(world_same(&w, "card", "back"));
    world_end(&w);
}

static void offload__sends_a_changed_card_afresh(void)
{
    struct sl_verdict v;
    struct world w;

    world_new(&w, 2, 1);
    world_file(&w, "card/CLIP/a.bin", 1, 12000000);
    CHECK_EQ(offload_until(&w, 7000000, &v), SL_E_CANCELLED);
    world_file(&w, "card/CLIP/a.bin", 2, 12000000);
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_OK);
    CHECK_EQ(v.resumed_bytes, 0);
    CHECK_EQ(world_restore(&w, NULL, "camera/A001~2", "back", NULL), SL_OK);
    CHECK(world_same(&w, "card", "back"));
    world_end(&w);
}

/* The state lies there, damaged: said, and the card goes afresh. */
static void offload__says_that_its_state_is_damaged(void)
{
    struct sl_verdict v;
    struct world w;
    char name[128];

    world_new(&w, 2, 1);
    world_file(&w, "card/CLIP/a.bin", 1, 12000000);
    CHECK_EQ(offload_until(&w, 7000000, &v), SL_E_CANCELLED);
    const char *folder = world_path(&w, "on-set/productions/film/state");
    DIR *dir = opendir(folder);
    world_must(dir != NULL, folder);
    name[0] = '\0';
    for (struct dirent *d = NULL; (d = readdir(dir)) != NULL;)
        if (strstr(d->d_name, ".state") != NULL)
            (void)snprintf(name, sizeof name, "%.100s", d->d_name);
    (void)closedir(dir);
    CHECK(name[0] != '\0');
    int fd = open(folder_path(folder, name), O_RDWR | O_CLOEXEC);
    uint8_t byte = 0;
    world_must(fd >= 0 && pread(fd, &byte, 1, 100) == 1, name);
    byte ^= 1;
    world_must(pwrite(fd, &byte, 1, 100) == 1 && close(fd) == 0, name);
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_OK);
    CHECK(world_said(&w, "is damaged: the offload starts again"));
    CHECK_EQ(world_restore(&w, NULL, "camera/A001~2", "back", NULL), SL_OK);
    CHECK(world_same(&w, "card", "back"));
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(offload__refuses_a_card_that_reads_differently),
        CASE(offload__sends_afresh_what_reads_differently_later),
        CASE(offload__refuses_a_card_that_changes_meanwhile),
        CASE(offload__says_that_the_card_fails),
        CASE(offload__saves_the_rest_without_a_bad_file),
        CASE(offload__takes_names_as_they_are),
        CASE(offload__names_a_file_that_it_may_not_read),
        CASE(offload__names_a_file_that_cannot_be_opened),
        CASE(offload__says_that_the_home_cannot_be_written),
        CASE(offload__knows_a_full_disk),
        CASE(offload__says_which_card_locker_or_roll_is_not_there),
        CASE(offload__goes_on_when_a_keeper_disappears),
        CASE(offload__cuts_files_between_parts_and_joins_them),
        CASE(offload__sends_no_finished_part_twice),
        CASE(offload__sends_a_changed_card_afresh),
        CASE(offload__says_that_its_state_is_damaged),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
