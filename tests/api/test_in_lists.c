/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists of hashes (MHL) and an offload: what lies on the card is held against the card and speaks
 * in the verdict; the roll gets a generation of its own, which comes back with it, agrees, and is
 * made the next time one longer.
 */
#include <time.h>

#include "api/insider.h"
#include "api/reasons.h"
#include "api/reuse.h"
#include "mhl/fixture.h"

static void small_card(const struct world *w, const char *card)
{
    char name[64];

    (void)snprintf(name, sizeof name, "%s/CLIP/a.bin", card);
    world_file(w, name, 1, 300000);
    (void)snprintf(name, sizeof name, "%s/b", card);
    world_file(w, name, 2, 3);
}

/* ---- what the card's lists say ---- */

/* `count` generations of what lies at `folder` of the card. */
static void history_at(const struct world *w, const char *folder, unsigned count)
{
    struct sl_mhl_chain chain = { 0 };
    struct sl_err err = { 0 };

    (void)snprintf(scene_root, sizeof scene_root, "%s", world_path(w, folder));
    for (unsigned i = 0; i < count; i++)
        scene_must(scene_write(&chain, SL_HASH_BIT(SL_HASH_MD5), SL_MHL_ORIGINAL, &err) == SL_OK,
                   err.text);
    sl_mhl_chain_clear(&chain);
}

static void one_generation(const struct world *w)
{
    history_at(w, "card", 1);
}

static void new_file(const struct world *w)
{
    one_generation(w);
    world_file(w, "card/later", 5, 100);
}

static void altered(const struct world *w)
{
    one_generation(w);
    world_file(w, "card/b", 7, 3);
}

static void missing(const struct world *w)
{
    one_generation(w);
    world_must(unlink(world_path(w, "card/b")) == 0, "b");
}

static void sorted(const struct world *w)
{
    one_generation(w);
    world_folder(w, "card/Video");
    world_must(rename(world_path(w, "card/b"), world_path(w, "card/Video/b")) == 0, "b");
}

/* `card/MEDIAPRO.XML` of the camera itself: `seconds` after the list was written. */
static void rewritten(const struct world *w, int64_t seconds)
{
    struct timespec now[2] = { 0 };

    world_file(w, "card/MEDIAPRO.XML", 4, 30);
    one_generation(w);
    world_file(w, "card/MEDIAPRO.XML", 5, 30);
    world_must(clock_gettime(CLOCK_REALTIME, &now[0]) == 0, "clock");
    now[0].tv_sec += seconds;
    now[1] = now[0];
    world_must(utimensat(AT_FDCWD, world_path(w, "card/MEDIAPRO.XML"), now, 0) == 0, "time");
}

static void rewritten_later(const struct world *w)
{
    rewritten(w, 60);
}

static void damaged(const struct world *w)
{
    rewritten(w, -60);
}

static void changed_list(const struct world *w)
{
    char *names[8], path[300];

    one_generation(w);
    size_t count = world_names(world_path(w, "card/ascmhl"), names, 8);
    world_must(count == 2, "a manifest and a chain");
    (void)snprintf(path, sizeof path, "ascmhl/%s", names[0]);
    scene_file(path, "<hashlist/>");
    free(names[0]);
    free(names[1]);
}

static void gap(const struct world *w)
{
    const char *const cut[] = { "sed", "-i", "/sequencenr=.1/,/<.hashlist>/d",
                                world_path(w, "card/ascmhl/ascmhl_chain.xml"), NULL };

    history_at(w, "card", 2);
    world_must(scene_run(cut) == 0, "sed");
}

static void no_chain(const struct world *w)
{
    world_file(w, "card/ascmhl/0001_A001.mhl", 3, 100);
}

static void nested(const struct world *w)
{
    history_at(w, "card/CLIP", 1);
    world_file(w, "card/CLIP/a.bin", 9, 300000);
}

static void classic(const struct world *w)
{
    (void)snprintf(scene_root, sizeof scene_root, "%s", world_path(w, "card"));
    scene_file("A001.mhl",
               "<?xml version=\"1.0\"?><hashlist version=\"1.1\"><hash><file>b</file><size>3</size>"
               "<md5>d41d8cd98f00b204e9800998ecf8427e</md5></hash></hashlist>");
}

/* It names what a Mac has written anew since. */
static void of_windows(const struct world *w)
{
    (void)snprintf(scene_root, sizeof scene_root, "%s", world_path(w, "card"));
    scene_file("._b", "of a Mac");
    scene_file(
        "A001.mhl",
        "<?xml version=\"1.0\"?><hashlist version=\"1.1\"><hash><file>/b</file><null/></hash>"
        "<hash><file>CLIP\\a.bin</file><null/></hash><hash><file>.\\._b</file>"
        "<md5>d41d8cd98f00b204e9800998ecf8427e</md5></hash></hashlist>");
}

/* As ARRI's transcoder writes it; of `b` as it is, and as it was. */
static void list_of_sha256(const struct world *w, const char *changes)
{
    const char *write =
        "cd \"$0\" && sum=$(sha256sum <b | cut -c1-64) && $1 && printf '<hashlist version=\"1.1\">"
        "<hash><file>b</file><sha256>%s</sha256></hash></hashlist>' $sum >A001.mhl";

    world_must(scene_run((const char *const[]){ "sh", "-c", write, world_path(w, "card"), changes,
                                                NULL }) == 0,
               "a list");
}

static void of_sha256(const struct world *w)
{
    list_of_sha256(w, "true");
}

static void altered_since_sha256(const struct world *w)
{
    list_of_sha256(w, "cp CLIP/a.bin b");
}

static void without_hashes(const struct world *w)
{
    (void)snprintf(scene_root, sizeof scene_root, "%s", world_path(w, "card"));
    scene_file("A001.mhl", "<?xml version=\"1.0\"?><hashlist version=\"1.1\">"
                           "<hash><file>b</file></hash></hashlist>");
}

static void in_the_way(const struct world *w)
{
    world_file(w, "card/ascmhl", 3, 100);
}

/* Byte for byte, but for the chain: our generation makes that one longer. */
static bool keeps_all_but_the_chain(const struct world *w)
{
    const char *same =
        "cd \"$0\" && find . -type f ! -name ascmhl_chain.xml -exec cmp {} \"$1\"/{} "
        "\\; >\"$1.differs\" 2>&1; test ! -s \"$1.differs\"";
    char card[FOLDER_TEXT * 4];

    (void)snprintf(card, sizeof card, "%s", world_path(w, "card"));
    return scene_run(
               (const char *const[]){ "sh", "-c", same, card, world_path(w, "back"), NULL }) == 0;
}

static void offload__holds_the_card_against_its_lists(void)
{
    static const struct {
        const char *what;
        void (*make)(const struct world *w);
        const char *says;
        bool safe, written; /* written: a generation of ours */
    } rows[] = {
        { "a history that agrees", one_generation,
          "match the checksum manifest (MHL) on the card: 2", true, true },
        { "a file that is new", new_file, "not in any checksum manifest (MHL) on the card: 1", true,
          true },
        { "an altered file", altered,
          "the card's MHL check failed: 'b': the file differs from the manifest (md5 in '0001_",
          false, true },
        { "a missing file", missing, "'b': the file is listed, but missing", false, true },
        { "a file that was sorted", sorted, "found unchanged under another path: 1", true, true },
        { "a book of the camera's", rewritten_later, "that the camera rewrote after", true, true },
        { "a damaged one", damaged, "'MEDIAPRO.XML': the file differs from the manifest", false,
          true },
        { "a list that was changed", changed_list, "was changed after it was written", false,
          false },
        { "a gap in the chain", gap, "the index of checksum manifests skips a manifest (1)", false,
          false },
        { "no chain", no_chain, "the checksum history has no chain file", false, false },
        { "an altered file of a nested history", nested, "'CLIP/a.bin': the file differs from",
          false, true },
        { "a classic list", classic, "'b': the file differs from the manifest (md5 in 'A001.mhl')",
          false, true },
        { "a list written on Windows", of_windows,
          "match the checksum manifest (MHL) on the card: 2", true, true },
        { "a list of SHA-256 alone", of_sha256, "match the checksum manifest (MHL) on the card: 1",
          true, true },
        { "an altered file in one", altered_since_sha256, "(sha256 in 'A001.mhl')", false, true },
        { "a list without hashes", without_hashes, "lists them without a checksum: 1", true, true },
        { "a file called ascmhl", in_the_way, "no checksum manifest (MHL) was written for the roll",
          true, false },
    };
    struct world w;

    world_new(&w, 3, 1);
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct sl_verdict v;
        char roll[8];
        int before = check_failures;
        folder_remove(world_path(&w, "card"));
        folder_remove(world_path(&w, "back"));
        small_card(&w, "card");
        rows[i].make(&w);
        (void)snprintf(roll, sizeof roll, "R%zu", i);
        CHECK_EQ(world_offload(&w, NULL, roll, &v), rows[i].safe ? SL_OK : SL_E_UNSAFE);
        CHECK(rows[i].safe ? world_said(&w, rows[i].says) : has_reason(&v, "lists", rows[i].says));
        (void)snprintf(roll, sizeof roll, "R%zu", i);
        struct sl_restored r;
        char what[32];
        (void)snprintf(what, sizeof what, "camera/%s", roll);
        CHECK_EQ(world_restore(&w, NULL, what, "back", &r), SL_OK);
        CHECK_EQ(r.files, v.files);
        CHECK_EQ(r.bytes, v.bytes);
        CHECK_EQ(r.folders, v.folders);
        CHECK_EQ(r.made_files > 0, rows[i].written);
        CHECK(keeps_all_but_the_chain(&w));
        if (check_failures != before)
            printf("# that was with %s: %s\n# %s\n", rows[i].what, w.err.text, w.heard);
    }
    world_end(&w);
}

/* What the history leaves out is not missed in it, and our generation leaves it out as well. */
static void offload__keeps_to_what_a_history_leaves_out(void)
{
    struct sl_mhl_ignore tmp = sl_mhl_ignore_make_empty();
    struct world w;
    char all[1024];

    world_new(&w, 3, 1);
    small_card(&w, "card");
    CHECK_EQ(sl_mhl_ignore_add_pattern(&tmp, scene_view("*.tmp"), NULL), SL_OK);
    scene_ignore = &tmp;
    one_generation(&w);
    scene_ignore = NULL;
    sl_mhl_ignore_clear(&tmp);
    world_file(&w, "card/CLIP/later.tmp", 5, 100);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    CHECK(world_said(&w, "match the checksum manifest (MHL) on the card: 2"));
    CHECK(!world_said(&w, "not in any checksum manifest"));
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
    (void)snprintf(all, sizeof all,
                   "cd '%s' && cmp CLIP/later.tmp '%s' && cd ascmhl && "
                   "grep -qF '<pattern>*.tmp</pattern>' 0002_*.mhl && ! grep -q 'later' 0002_*.mhl",
                   world_path(&w, "back"), world_path(&w, "card/CLIP/later.tmp"));
    CHECK_EQ(scene_run((const char *const[]){ "sh", "-c", all, NULL }), 0);
    world_end(&w);
}

/* Only what the person names; and never what is there. */
static void offload__takes_the_word_for_what_was_deleted(void)
{
    const char *said[] = { "./CLIP//" };
    struct sl_verdict v;
    struct world w;

    world_new(&w, 3, 1);
    small_card(&w, "card");
    one_generation(&w);
    world_must(unlink(world_path(&w, "card/CLIP/a.bin")) == 0, "a.bin");
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_E_UNSAFE);
    CHECK(has_reason(&v, "lists", "--deleted PATH"));
    struct sl_offload job = world_offload_job(&w);
    job.deleted = said;
    job.deleted_count = 1;
    CHECK_EQ(world_offload_as(&w, NULL, &job, "A001", &v), SL_E_USAGE); /* the folder is there */
    said[0] = "CLIP/b.bin";
    CHECK_EQ(world_offload_as(&w, NULL, &job, "A001", &v), SL_E_UNSAFE);
    said[0] = "./CLIP//a.bin";
    CHECK_EQ(world_offload_as(&w, NULL, &job, "A001", &v), SL_OK);
    CHECK(v.safe && v.mhl.missing == 1 && world_said(&w, "you declared as deleted on purpose"));
    world_end(&w);
}

/* ---- our generation ---- */

static sl_rc verify(struct world *w, const char *dir, const char *roll, struct sl_mhl_verified *ret)
{
    struct sl *sl = world_start(w, NULL);
    struct sl_mhl_verify job = { .dir = world_path(w, dir),
                                 .roll = roll,
                                 .at = world_at(w, "abroad") };

    world_must(sl != NULL, "start");
    return world_finish(w, sl, sl_mhl_verify_tree(sl, &job, NULL, NULL, ret, &w->err));
}

static sl_rc write_down(struct world *w, const char *dir)
{
    struct sl *sl = world_start(w, NULL);
    struct sl_mhl_verify job = { .dir = world_path(w, dir), .write = true };
    struct sl_mhl_verified ret;

    world_must(sl != NULL, "start");
    return world_finish(w, sl, sl_mhl_verify_tree(sl, &job, NULL, NULL, &ret, &w->err));
}

static void offload__writes_a_generation_that_comes_back(void)
{
    struct sl_mhl_verified m;
    struct sl_restored r;
    struct sl_verdict v;
    struct world w;

    world_new(&w, 3, 1);
    small_card(&w, "card");
    world_folder(&w, "card/nothing");
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_OK);
    CHECK(v.files == 2 && v.folders == 3 && v.mhl.histories == 0);
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", &r), SL_OK);
    CHECK(r.files == 2 && r.folders == 3 && r.made_files == 2);
    CHECK(world_same(&w, "card", "back"));
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", &r), SL_OK);
    CHECK(r.kept_files == 2 && r.made_files == 2);
    CHECK_EQ(verify(&w, "back", NULL, &m), SL_OK);
    CHECK(m.agrees && m.histories == 1 && m.generations == 1 && m.agreed == 2 && m.fresh == 0);
    CHECK_EQ(write_down(&w, "back"), SL_OK); /* which makes the chain longer: nothing in the way */
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", &r), SL_OK);
    CHECK(r.kept_files == 2 && r.made_files == 2);
    CHECK_EQ(verify(&w, "back", "camera/A001", &m), SL_OK);
    CHECK_EQ(m.generations, 2);
    w.card = "back"; /* a copy is as good a card, and its history goes on */
    CHECK_EQ(world_offload(&w, NULL, "A002", &v), SL_OK);
    CHECK(v.mhl.generations == 2 && v.mhl.agreed == 2 && v.mhl.faults == 0);
    CHECK_EQ(v.files, 5);
    CHECK_EQ(world_restore(&w, NULL, "camera/A002", "again", &r), SL_OK);
    CHECK(r.files == 5 && r.bytes == v.bytes && r.folders == v.folders && r.made_files == 1);
    CHECK_EQ(verify(&w, "again", NULL, &m), SL_OK);
    CHECK(m.generations == 3 && m.agreed == 2);
    world_end(&w);
}

/* A folder can have one history: files of the second roll would lie there without a chain. */
static void restore__mixes_no_two_histories(void)
{
    struct sl_mhl_verified m;
    struct world w;

    world_new(&w, 3, 1);
    small_card(&w, "card");
    world_file(&w, "second/CLIP/c.bin", 8, 90000);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    w.card = "second";
    CHECK_EQ(world_offload(&w, NULL, "A002", NULL), SL_OK);
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
    CHECK_EQ(world_restore(&w, NULL, "camera/A002", "back", NULL), SL_E_SYSTEM);
    CHECK(world_said(&w, "restore roll 'A002' to a separate folder"));
    CHECK(world_same(&w, "card/CLIP", "back/CLIP"));
    CHECK_EQ(verify(&w, "back", "camera/A001", &m), SL_OK);
    CHECK(m.agreed == 2 && m.fresh == 0);
    CHECK_EQ(world_restore(&w, NULL, "camera/A002/CLIP", "back", NULL), SL_OK); /* some clips */
    CHECK_EQ(world_restore(&w, NULL, "camera/A002", "other", NULL), SL_OK);
    CHECK_EQ(verify(&w, "other", "camera/A002", &m), SL_OK);
    CHECK_EQ(world_restore(&w, NULL, "camera", "all", NULL), SL_OK); /* each in its own */
    CHECK_EQ(world_restore(&w, NULL, "camera", "all", NULL), SL_OK);
    CHECK_EQ(verify(&w, "all", NULL, &m), SL_OK);
    CHECK(m.histories == 2 && m.agreed == 3 && m.fresh == 0);
    world_end(&w);
}

static void offload__writes_c4_where_it_is_asked_to(void)
{
    struct world w;

    world_new(&w, 2, 1);
    small_card(&w, "card");
    struct sl_offload job = world_offload_job(&w);
    job.mhl = (struct sl_mhl_options){ .c4 = true,
                                       .author = "Ana R.",
                                       .location = "Stage 5",
                                       .hostname = "cart-2",
                                       .comment = "second <unit>" };
    CHECK_EQ(world_offload_as(&w, NULL, &job, "A001", NULL), SL_OK);
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
    char all[4096];
    (void)snprintf(all, sizeof all,
                   "cd '%s'/ascmhl && grep -q '<c4 action=\"original\"' 0001_A001_*Z.mhl && "
                   "grep -q '<xxh128 ' *.mhl && grep -q 'second &lt;unit' *.mhl && "
                   "grep -q '<hostname>cart-2<' *.mhl && grep -q 'Ana R\\.' *.mhl && "
                   "grep -q '<location>Stage 5<' *.mhl",
                   world_path(&w, "back"));
    CHECK_EQ(scene_run((const char *const[]){ "sh", "-c", all, NULL }), 0);
    CHECK_EQ(world_offload(&w, NULL, "A002", NULL), SL_OK);
    CHECK_EQ(world_restore(&w, NULL, "camera/A002", "quiet", NULL), SL_OK);
    (void)snprintf(all, sizeof all,
                   "cd '%s'/ascmhl && grep -q '<hostname>localhost<' *.mhl && "
                   "! grep -qE '<author|<location|<comment|<c4 |/card|/on-set' *.mhl",
                   world_path(&w, "quiet"));
    CHECK_EQ(scene_run((const char *const[]){ "sh", "-c", all, NULL }), 0);
    world_end(&w);
}

static void others_agree(const struct world *w, const char *dir, const char *schema)
{
    const char *source = getenv("SL_SOURCE");
    char tool[4096], all[9000];

    (void)snprintf(tool, sizeof tool, "%s/tools/mhl_read.py", source != NULL ? source : ".");
    CHECK_EQ(scene_run((const char *const[]){ "python3", tool, world_path(w, dir), NULL }), 0);
    (void)snprintf(all, sizeof all,
                   "xmllint --noout --nonet --schema '%s' '%s'/ascmhl/*.mhl 2>/dev/null", schema,
                   world_path(w, dir));
    CHECK_EQ(scene_run((const char *const[]){ "sh", "-c", all, NULL }), 0);
}

struct counting { /* bytes of the card that are read */
    struct world_os os;
    uint64_t bytes;
};

static ssize_t counting_preadv(void *self, int fd, const struct iovec *to, int count, off_t at)
{
    struct counting *c = self;
    ssize_t got = world_os_preadv(self, fd, to, count, at);

    if (got > 0 && strstr(world_os_path(fd), "/card/") != NULL)
        c->bytes += (uint64_t)got;
    return got;
}

/* Whatever is hashed and compared, the card is read twice, as without any of it. */
static void offload__hashes_from_the_readings_that_there_are(void)
{
    static struct counting c;
    uint64_t bytes[2];

    for (int lists = 0; lists < 2; lists++) {
        struct world w;
        world_new(&w, 2, 1);
        world_file(&w, "card/CLIP/a.bin", 1, 9000000);
        if (lists)
            one_generation(&w);
        struct sl_offload job = world_offload_job(&w);
        job.mhl.c4 = lists;
        (void)world_os_start(&c.os);
        c.os.fault.os.preadv = counting_preadv;
        c.bytes = 0;
        CHECK_EQ(world_offload_as(&w, &c.os.fault.os, &job, "A001", NULL), SL_OK);
        bytes[lists] = c.bytes;
        world_end(&w);
    }
    printf("# read of the card: %ju bytes; with lists and C4 %ju\n", (uintmax_t)bytes[0],
           (uintmax_t)bytes[1]);
    CHECK(bytes[0] >= 2 * 9000000 && bytes[0] < 3 * 9000000);
    CHECK(bytes[1] < bytes[0] + 100000); /* the lists themselves */
}

/* A second reader and the schema, of the first generation and of one that goes on. */
static void offload__writes_what_others_read(void)
{
    const char *has_them = "command -v xxhsum && command -v xmllint";
    char *schema = check_shared("mhl/ASCMHL.xsd");
    struct world w;

    if (access(schema, R_OK) != 0 ||
        scene_run((const char *const[]){ "sh", "-c", has_them, NULL }) != 0) {
        check_skip("no ../shared beside the project, or no xxhsum or xmllint");
        free(schema);
        return;
    }
    world_new(&w, 2, 1);
    small_card(&w, "card");
    world_folder(&w, "card/nothing");
    struct sl_offload job = world_offload_job(&w);
    job.mhl.c4 = true;
    CHECK_EQ(world_offload_as(&w, NULL, &job, "A001", NULL), SL_OK);
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
    others_agree(&w, "back", schema);
    w.card = "back";
    CHECK_EQ(world_offload(&w, NULL, "A002", NULL), SL_OK);
    CHECK_EQ(world_restore(&w, NULL, "camera/A002", "again", NULL), SL_OK);
    others_agree(&w, "again", schema);
    history_at(&w, "card/CLIP", 1); /* ours is one that holds another */
    w.card = "card";
    CHECK_EQ(world_offload(&w, NULL, "A003", NULL), SL_OK);
    CHECK_EQ(world_restore(&w, NULL, "camera/A003", "nested", NULL), SL_OK);
    others_agree(&w, "nested", schema);
    others_agree(&w, "nested/CLIP", schema);
    world_end(&w);
    free(schema);
}

/* The newest generation taken away together with its link leaves a history that agrees with itself;
 * the vault has the head of the chain. */
static void verify__misses_what_was_taken_from_the_chain(void)
{
    struct sl_mhl_verified m;
    struct world w;

    world_new(&w, 2, 1);
    small_card(&w, "card");
    one_generation(&w);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
    CHECK_EQ(verify(&w, "back", "camera/A001", &m), SL_OK);
    const char *const cut[] = { "sed", "-i", "/sequencenr=.2/,/<.hashlist>/d",
                                world_path(&w, "back/ascmhl/ascmhl_chain.xml"), NULL };
    const char *const gone[] = { "find",    world_path(&w, "back/ascmhl"),
                                 "-name",   "0002_*",
                                 "-delete", NULL };
    world_must(scene_run(cut) == 0 && scene_run(gone) == 0, "cut");
    CHECK_EQ(verify(&w, "back", NULL, &m), SL_OK);
    CHECK_EQ(m.generations, 1);
    CHECK_EQ(verify(&w, "back", "camera/A001", &m), SL_E_BROKEN);
    CHECK_EQ(m.faults, 1);
    folder_remove(world_path(&w, "back/ascmhl"));
    CHECK_EQ(verify(&w, "back", "camera/A001", &m), SL_E_BROKEN);
    CHECK_EQ(verify(&w, "back", "camera/A002", &m), SL_E_MISSING);
    world_end(&w);
}

/* ---- killed ---- */

#define LONG_NAME 250

/* Names so long that the list of them fills more than a pack. */
static void long_names(const struct world *w, unsigned files)
{
    char path[LONG_NAME * 16] = "card", name[LONG_NAME + 1] = "";

    memset(name, 'x', LONG_NAME);
    for (unsigned i = 0; i < 14; i++)
        (void)strcat(strcat(path, "/"), name);
    const char *const make[] = { "mkdir", "-p", world_path(w, "card"), NULL };
    world_must(scene_run(make) == 0, "card");
    int dir = open(world_path(w, "card"), O_RDONLY | O_DIRECTORY);
    for (unsigned i = 0; i < 14; i++) {
        world_must(mkdirat(dir, name, 0755) == 0, "folder");
        int next = openat(dir, name, O_RDONLY | O_DIRECTORY);
        (void)close(dir);
        dir = next;
    }
    for (unsigned i = 0; i < files; i++) {
        (void)snprintf(name, sizeof name, "%04u", i);
        int fd = openat(dir, name, O_WRONLY | O_CREAT | O_EXCL, 0644);
        world_must(fd >= 0 && write(fd, name, 4) == 4, name);
        (void)close(fd);
    }
    (void)close(dir);
}

struct attempt {
    struct world *w;
    uint64_t at;
};

/* Counted are the names that are given. The first come before the list. */
#define FIRST_KILL 7

static void dying(void *who)
{
    static struct world_os os;
    struct attempt *a = who;

    (void)world_os_start(&os);
    os.dies_at = a->at;
    os.chosen = FAULT_BIT(CALL_RENAMEAT);
    CHECK_EQ(world_offload(a->w, &os.fault.os, "A001", NULL), SL_OK);
}

/* The card's history is there as well: what of the roll came back before it was whole is made good
 * by the next restore. */
static void offload__killed_within_its_list_goes_on_there(void)
{
    struct sl_mhl_verified m;
    struct sl_verdict v;
    struct world w;
    bool within = false;

    world_new(&w, 2, 1);
    long_names(&w, 420);
    one_generation(&w);
    world_freeze(&w);
    for (uint64_t at = FIRST_KILL; !within; at++) {
        struct attempt a = { &w, at };
        world_thaw(&w);
        CHECK_EQ(world_apart(dying, &a), WORLD_KILLED);
        sl_rc rc = world_restore(&w, NULL, "camera/A001", "back", NULL);
        CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_OK);
        CHECK(strstr(w.heard, "starts again") == NULL);
        CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
        CHECK_EQ(verify(&w, "back", "camera/A001", &m), SL_OK);
        CHECK(m.generations == 2 && m.agreed == 420);
        CHECK_EQ(world_restore(&w, NULL, "camera/A001/safelight-report", "back", NULL), SL_OK);
        within = rc == SL_E_BROKEN && v.resumed_bytes == v.bytes;
        if (rc == SL_OK || w.rc != SL_OK)
            break;
    }
    CHECK(within);
    world_end(&w);
}

/* MANIFEST-19, by the script of docs/reference/recover.md: where the list that we made is lost, the
 * one that stood on the card comes back. */
static void recover__brings_the_cards_own_list_where_ours_is_lost(void)
{
    static const char script[] =
        "cd \"$1\" && /usr/bin/python3 -c 'import zfec' && command -v age >/dev/null || exit 77\n"
        "awk '/^```python/ { on = 1; next } /^```/ && on { exit } on' "
        "\"$2/docs/reference/recover.md\" "
        ">r.py\n"
        "grep -o 'AGE-SECRET-KEY-1[A-Z0-9]*' abroad/productions/film/vault.txt >keys\n"
        "rm -rf out; /usr/bin/python3 r.py keys out keepers/* 2>/dev/null\n"
        "cmp -s card/ascmhl/ascmhl_chain.xml out/A001/ascmhl/ascmhl_chain.xml\n";
    const char *source = getenv("SL_SOURCE");
    static struct world_os os;
    struct insider in;
    struct world w;
    int rc = 1;

    world_new(&w, 2, 1);
    small_card(&w, "card");
    one_generation(&w);
    const struct sl_os *with = world_os_start(&os);
    os.opening = again_short_parts;
    CHECK_EQ(world_offload(&w, with, "A001", NULL), SL_OK);
    insider_enter(&in, &w);
    insider_look(&in);
    const struct sl_roll r = sl_journal_roll_at(in.journal, 0);
    CHECK(r.part_count > 2);
    const char *const run[] = {
        "sh", "-c", script, "recover", world_path(&w, "."), source != NULL ? source : ".", NULL
    };
    for (size_t left = r.part_count; left > 1 && rc != 0 && rc != 77; left--) {
        insider_lose(&in, COPY(sl_journal_roll_part(in.journal, &r, left - 1)));
        rc = scene_run(run);
    }
    if (rc == 77)
        check_skip("age or python3-zfec is not installed");
    else
        CHECK_EQ(rc, 0);
    insider_end(&in);
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(offload__holds_the_card_against_its_lists),
        CASE(offload__keeps_to_what_a_history_leaves_out),
        CASE(offload__takes_the_word_for_what_was_deleted),
        CASE(offload__writes_a_generation_that_comes_back),
        CASE(restore__mixes_no_two_histories),
        CASE(offload__writes_c4_where_it_is_asked_to),
        CASE(offload__writes_what_others_read),
        CASE(offload__hashes_from_the_readings_that_there_are),
        CASE(verify__misses_what_was_taken_from_the_chain),
        CASE(offload__killed_within_its_list_goes_on_there),
        CASE(recover__brings_the_cards_own_list_where_ours_is_lost),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
