/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A dying card: bad places in clips and folders cost what lies in them, and nothing else. One run
 * names them all, and what there is of a clip comes back with its gaps.
 */
#include "api/reasons.h"
#include "fake/world.h"

#define CLIP 3000000u

static struct bad {
    const char *file;     /* the end of its path */
    uint64_t from, until; /* cannot be read */
    unsigned spared;      /* so many reads of it go well before that */
    unsigned fails;       /* so many fail, and it gives its bytes; 0: it never does */
} places[4];
static const char *folder;     /* cannot be opened */
static const char *inside;     /* but only when the walk comes back from this folder in it */
static bool was_inside;        /* and it does */
static bool gone;              /* nothing can be read any more */
static unsigned slow_s, reads; /* what a read in vain takes; how many there were */

static bool ends(const char *path, const char *end)
{
    size_t len = strlen(path), tail = end != NULL ? strlen(end) : 0;

    return end != NULL && len >= tail && strcmp(path + len - tail, end) == 0;
}

static ssize_t bad_preadv(void *self, int fd, const struct iovec *to, int count, off_t at)
{
    const char *path = world_os_path(fd);
    uint64_t from = (uint64_t)at, until = from;

    for (int i = 0; i < count; i++)
        until += to[i].iov_len;
    for (size_t i = 0; i < sizeof places / sizeof *places; i++) {
        struct bad *b = &places[i];
        bool meets = ends(path, b->file) && from < b->until && until > b->from;
        if (meets && b->spared > 0) {
            b->spared--;
            continue;
        }
        if (!meets && !(gone && strstr(path, "/card/") != NULL))
            continue;
        if (meets && b->fails > 0 && --b->fails == 0)
            b->file = NULL;
        reads++;
        world_os_of(self)->jump_ns += slow_s * UINT64_C(1000000000);
        errno = EIO;
        return -1;
    }
    return world_os_preadv(self, fd, to, count, at);
}

static int bad_open(void *self, int dir, const char *path, int flags, mode_t mode, uint64_t resolve)
{
    was_inside = !ends(path, ".") && (was_inside || ends(path, inside));
    if (folder != NULL && (flags & O_DIRECTORY) != 0 && ends(path, folder) &&
        (inside == NULL || was_inside)) {
        errno = EIO;
        return -1;
    }
    return world_os_open(self, dir, path, flags, mode, resolve);
}

static void begin(struct world *w, struct world_os *os)
{
    char path[40];

    world_new(w, 3, 2);
    for (int i = 1; i <= 5; i++) {
        (void)snprintf(path, sizeof path, "card/CLIP/C000%d.MP4", i);
        world_file(w, path, i, CLIP);
    }
    memset(places, 0, sizeof places);
    folder = inside = NULL;
    was_inside = false;
    gone = false;
    slow_s = reads = 0;
    (void)world_os_start(os);
    os->fault.os.preadv = bad_preadv;
    os->fault.os.open = bad_open;
}

/* Is `back` the clip, but for zeros in [from, until)? */
static bool has_gap(const struct world *w, const char *clip, const char *back, size_t from,
                    size_t until)
{
    uint8_t *is = malloc(CLIP), *was = malloc(CLIP);
    FILE *a = fopen(world_path(w, clip), "re");
    FILE *b = fopen(world_path(w, back), "re");
    bool same = a != NULL && b != NULL && fread(was, 1, CLIP, a) == CLIP &&
                fread(is, 1, CLIP, b) == CLIP && fgetc(b) == EOF;

    for (size_t i = 0; same && i < CLIP; i++)
        same = is[i] == (i >= from && i < until ? 0 : was[i]);
    if (a != NULL)
        (void)fclose(a);
    if (b != NULL)
        (void)fclose(b);
    free(is);
    free(was);
    return same;
}

static bool holds(const struct world *w, const char *file, const char *text)
{
    char all[4000] = "";
    FILE *f = fopen(world_path(w, file), "re");

    if (f == NULL)
        return false;
    all[fread(all, 1, sizeof all - 1, f)] = '\0';
    (void)fclose(f);
    return strstr(all, text) != NULL;
}

static void offload__names_every_bad_clip_in_one_run(void)
{
    static struct world_os os;
    struct world w;
    struct sl_verdict v = { 0 };

    begin(&w, &os);
    places[0] = (struct bad){ "C0001.MP4", 0, 4096, 0, 0 };
    places[1] = (struct bad){ "C0003.MP4", 1200000, 1200001, 0, 0 };
    places[2] = (struct bad){ "C0005.MP4", 0, CLIP, 0, 0 };
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", &v), SL_E_UNSAFE);
    CHECK_EQ(v.reason_count, 3);
    for (unsigned i = 0; i < v.reason_count; i++)
        CHECK(strcmp(v.reason_kinds[i], "left-out") == 0);
    CHECK(world_said(&w, "C0001.MP4' cannot") && world_said(&w, "C0003.MP4' cannot") &&
          world_said(&w, "C0005.MP4' cannot"));
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
    CHECK(has_gap(&w, "card/CLIP/C0002.MP4", "back/CLIP/C0002.MP4", 0, 0));
    CHECK(has_gap(&w, "card/CLIP/C0004.MP4", "back/CLIP/C0004.MP4", 0, 0));
    CHECK(has_gap(&w, "card/CLIP/C0001.MP4", "back/CLIP/C0001.partly.MP4", 0, 4096));
    CHECK(has_gap(&w, "card/CLIP/C0003.MP4", "back/CLIP/C0003.partly.MP4", 1196032, 1200128));
    CHECK(!world_is_there(&w, "back/CLIP/C0001.MP4"));
    CHECK(!world_is_there(&w, "back/CLIP/C0005.partly.MP4")); /* nothing but zeros */
    CHECK(holds(&w, "back/partly.txt", "    1196032 - 1200128\n"));
    CHECK(holds(&w, "back/partly.txt", "CLIP/C0005.MP4\n  nothing of it\n"));
    world_end(&w);
}

static void rescued_files__do_not_take_the_names_of_others(void)
{
    static struct world_os os;
    struct world w;

    begin(&w, &os);
    world_file(&w, "card/CLIP/C0001.partly.MP4", 8, CLIP);
    world_file(&w, "card/partly.txt", 9, CLIP);
    places[0] = (struct bad){ "C0001.MP4", 0, 4096, 0, 0 };
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", NULL), SL_E_UNSAFE);
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
    CHECK(has_gap(&w, "card/CLIP/C0001.partly.MP4", "back/CLIP/C0001.partly.MP4", 0, 0));
    CHECK(has_gap(&w, "card/partly.txt", "back/partly.txt", 0, 0));
    CHECK(has_gap(&w, "card/CLIP/C0001.MP4", "back/CLIP/C0001.partly2.MP4", 0, 4096));
    CHECK(holds(&w, "back/partly2.txt", "    0 - 4096\n"));
    world_end(&w);
}

/* Of two rolls of one card, the name brings the one that has all (PART-30). */
static void brings_the_whole_one(struct world *w)
{
    CHECK_EQ(world_restore(w, NULL, "camera/A001", "whole", NULL), SL_OK);
    CHECK(world_same(w, "card", "whole"));
    CHECK_EQ(world_restore(w, NULL, "camera/A001~1", "first", NULL), SL_OK);
    CHECK(world_is_there(w, "first/CLIP/C0002.partly.MP4"));
}

/* The next run reads it again in another reader, which gives everything. */
static void offload__in_a_better_reader_is_safe(void)
{
    static struct world_os os;
    struct world w;
    struct sl_verdict v;

    begin(&w, &os);
    places[0] = (struct bad){ "C0002.MP4", 0, 4096, 0, 0 };
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", &v), SL_E_UNSAFE);
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", &v), SL_E_UNSAFE); /* and is named again */
    CHECK(has_reason(&v, "left-out", "C0002.MP4' cannot"));
    places[0].file = NULL;
    os.later_s++; /* two rolls of one second may have either of the two names */
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", &v), SL_OK);
    brings_the_whole_one(&w);
    world_end(&w);
}

/* MISREAD-2. The bad area is between the samples, so the second run recognises the card. */
static void unreadable_area__does_not_make_a_roll_misread(void)
{
    static struct world_os os;
    struct world w;

    begin(&w, &os);
    places[0] = (struct bad){ "C0002.MP4", 8192, 12288, 0, 0 };
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", NULL), SL_E_UNSAFE);
    places[0].file = NULL;
    os.later_s++;
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", NULL), SL_OK);
    CHECK(world_said(&w, "the card differs from the data"));
    brings_the_whole_one(&w);
    world_end(&w);
}

static void offload__goes_past_a_folder_that_cannot_be_read(void)
{
    static struct world_os os;
    struct world w;
    struct sl_verdict v;

    begin(&w, &os);
    world_file(&w, "card/LOST/C0009.MP4", 9, 5000);
    folder = "LOST";
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", &v), SL_E_UNSAFE);
    CHECK(has_reason(&v, "left-out", "'LOST' was left out: it cannot be read from the card"));
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
    CHECK(has_gap(&w, "card/CLIP/C0005.MP4", "back/CLIP/C0005.MP4", 0, 0));
    CHECK(holds(&w, "back/partly.txt", "LOST\n  nothing of it\n"));
    world_end(&w);
}

/* Only the deepest folder is open: the one above is opened again when the walk comes back. What it
 * read before is no bad file then, and no name that it had listed is forgotten. */
static void offload__names_what_a_folder_does_not_give_any_more(void)
{
    static struct world_os os;
    struct world w;
    struct sl_verdict v;

    begin(&w, &os);
    world_file(&w, "card/CLIP/ALL/C0009.MP4", 9, 5000);
    world_file(&w, "card/READ.ME", 8, 5000);
    folder = "CLIP";
    inside = "CLIP/ALL";
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", &v), SL_E_UNSAFE);
    CHECK_EQ(v.reason_count, 5);
    CHECK(has_reason(&v, "left-out", "C0001.MP4' was left out: it cannot"));
    CHECK(has_reason(&v, "left-out", "C0005.MP4' was left out: it cannot"));
    CHECK(strstr(w.heard, "C0009") == NULL);
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
    CHECK(world_is_there(&w, "back/CLIP/ALL/C0009.MP4"));
    CHECK(world_is_there(&w, "back/READ.ME"));
    CHECK(!world_is_there(&w, "back/CLIP/ALL/C0009.partly.MP4"));
    world_end(&w);
}

/* A worn place gives its bytes at a later try: the clip is whole, and the card safe. */
static void offload__of_a_place_that_gives_late_is_safe(void)
{
    static struct world_os os;
    struct world w;

    begin(&w, &os);
    places[0] = (struct bad){ .file = "C0002.MP4", .from = 0, .until = CLIP, .fails = 3 };
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", NULL), SL_OK);
    CHECK(places[0].file == NULL);
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
    CHECK(world_same(&w, "card", "back"));
    world_end(&w);
}

/* So late that it was called bad already: it has no gap, and nobody says that it has. */
static void offload__calls_no_clip_cut_that_is_whole(void)
{
    static struct world_os os;
    struct world w;
    struct sl_verdict v;

    begin(&w, &os);
    places[0] = (struct bad){ .file = "C0002.MP4", .from = 700000, .until = 700001, .fails = 4 };
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", &v), SL_E_UNSAFE);
    CHECK(has_reason(&v, "left-out", "C0002.MP4' could be read completely"));
    CHECK(strstr(w.heard, "0 B") == NULL);
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
    CHECK(has_gap(&w, "card/CLIP/C0002.MP4", "back/CLIP/C0002.partly.MP4", 0, 0));
    CHECK(holds(&w, "back/partly.txt", "nothing is missing"));
    world_end(&w);
}

/* Identity looks at some places, the first reading at all: what fails only then is kept whole. */
static void offload__keeps_what_could_be_read_only_once(void)
{
    static struct world_os os;
    struct world w;
    struct sl_verdict v;

    begin(&w, &os);
    places[0] = (struct bad){ "C0004.MP4", 700000, 700001, 1, 0 };
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", &v), SL_E_UNSAFE);
    CHECK(world_said(&w, "C0004.MP4' could be read only once"));
    CHECK_EQ(v.reason_count, 1);
    CHECK(strcmp(v.reason_kinds[0], "reading") == 0);
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
    CHECK(has_gap(&w, "card/CLIP/C0004.MP4", "back/CLIP/C0004.MP4", 0, 0));
    world_end(&w);
}

/* A card that was pulled out gives the same errors. It ends the run, which goes on later. */
static void offload__knows_a_card_that_is_gone(void)
{
    static struct world_os os;
    struct world w;
    struct sl_verdict v;

    begin(&w, &os);
    places[0] = (struct bad){ "C0003.MP4", 0, CLIP, 8, 0 };
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", &v), SL_E_UNSAFE);
    gone = true;
    CHECK_EQ(world_offload(&w, &os.fault.os, "A002", &v), SL_E_SYSTEM);
    CHECK(strcmp(w.err.kind, "card-read") == 0 && world_said(&w, "it was removed"));
    world_end(&w);
}

/* Half a minute for each read in vain, and half of a long clip bad: it ends all the same. */
static void offload__of_a_slow_dying_card_comes_to_an_end(void)
{
    static struct world_os os;
    struct world w;
    struct sl_verdict v;

    begin(&w, &os);
    world_file(&w, "card/CLIP/C0006.MP4", 6, 60000000);
    places[0] = (struct bad){ "C0006.MP4", 20000000, 50000000, 0, 0 };
    slow_s = 30;
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", &v), SL_E_UNSAFE);
    CHECK(reads < 60);
    CHECK(world_said(&w, "retrying the unreadable areas of the card"));
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(offload__names_every_bad_clip_in_one_run),
        CASE(rescued_files__do_not_take_the_names_of_others),
        CASE(offload__in_a_better_reader_is_safe),
        CASE(unreadable_area__does_not_make_a_roll_misread),
        CASE(offload__goes_past_a_folder_that_cannot_be_read),
        CASE(offload__names_what_a_folder_does_not_give_any_more),
        CASE(offload__of_a_place_that_gives_late_is_safe),
        CASE(offload__calls_no_clip_cut_that_is_whole),
        CASE(offload__keeps_what_could_be_read_only_once),
        CASE(offload__knows_a_card_that_is_gone),
        CASE(offload__of_a_slow_dying_card_comes_to_an_end),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
