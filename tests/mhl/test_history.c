/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Histories written and checked: what is written agrees with a second reader and the schema;
 * whatever is done to files, manifests or chain is told for what it is.
 */
#include "fake/os_fault.h"
#include "mhl/fixture.h"

#define C4_AND_XXH (SL_HASH_BIT(SL_HASH_C4) | SL_HASH_BIT(SL_HASH_XXH128))
#define M1         "ascmhl/0001_A001_2026-11-28_080901Z.mhl"
#define M2         "ascmhl/0002_A001_2026-11-28_080902Z.mhl"

static void footage(void)
{
    scene_new();
    scene_folder("Clips");
    scene_folder("Clips/empty");
    scene_file("Clips/A001C001.mov", "first");
    scene_file("Clips/A001C002.mov", "second");
    scene_file("Clips/\xd9\x81\xdb\x8c\xd9\x84\xd9\x85 \xf0\x9f\x8e\xac <&>\"'.", "names");
    scene_file("Clips/line\nfeed\ttab\rreturn ", "names too");
    scene_file("Sidecar.txt", "beside");
}

static void two_generations(struct sl_mhl_chain *chain)
{
    struct sl_err err = { 0 };

    footage();
    CHECK_EQ(scene_write(chain, SL_HASH_BIT(SL_HASH_XXH128), SL_MHL_ORIGINAL, &err), SL_OK);
    CHECK_EQ(scene_write(chain, C4_AND_XXH, SL_MHL_VERIFIED, &err), SL_OK);
    if (err.text[0] != '\0')
        printf("# %s\n", err.text);
}

/* Files that no list names are no disagreement. */
static bool tells_more_than_new(const char *found)
{
    for (const char *at = found; *at != '\0';) {
        if (strncmp(at, "new ", 4) != 0)
            return true;
        const char *end = strstr(at, "; ");
        at = end != NULL ? end + 2 : "";
    }
    return false;
}

static void found_is(const struct sl_mhl_chain_head *head, const char *want)
{
    struct scene_found f;
    struct sl_err err = { 0 };

    CHECK_EQ(scene_check(head, &f, &err), SL_OK);
    if (strcmp(f.text, want) != 0)
        printf("# found: %s\n# want:  %s %s\n", f.text, want, err.text);
    CHECK(strcmp(f.text, want) == 0);
    CHECK_EQ(f.agrees, f.counts.generations > 0 && !tells_more_than_new(want));
}

static void history__agrees_with_what_it_was_written_of(void)
{
    struct sl_mhl_chain chain = { 0 };

    two_generations(&chain);
    found_is(NULL, "");
    scene_end();
    sl_mhl_chain_clear(&chain);
}

static void history__agrees_with_the_second_reader(void)
{
    struct sl_mhl_chain chain = { 0 };
    struct sl_err err = { 0 };
    char tool[4096];
    const char *source = getenv("SL_SOURCE");

    if (source == NULL || scene_run((const char *const[]){ "xxhsum", "--version", NULL }) != 0) {
        check_skip("no xxhsum (Debian's xxhash), or no SL_SOURCE");
        return;
    }
    two_generations(&chain);
    CHECK_EQ(scene_write(&chain, SL_HASH_WRITTEN, SL_MHL_VERIFIED, &err), SL_OK);
    (void)snprintf(tool, sizeof tool, "%s/tools/mhl_read.py", source);
    CHECK_EQ(scene_run((const char *const[]){ "python3", tool, scene_root, NULL }), 0);
    scene_file("Sidecar.txt", "BESIDE");
    CHECK_EQ(scene_run((const char *const[]){ "python3", tool, scene_root, NULL }), 1);
    scene_end();
    sl_mhl_chain_clear(&chain);
}

static void history__is_valid_by_the_schema(void)
{
    struct sl_mhl_chain chain = { 0 };
    char *schema = check_shared("mhl/ASCMHL.xsd");

    if (access(schema, R_OK) != 0 ||
        scene_run((const char *const[]){ "xmllint", "--version", NULL }) != 0) {
        check_skip("no ../shared beside the project, or no xmllint (Debian's libxml2-utils)");
        free(schema);
        return;
    }
    two_generations(&chain);
    CHECK_EQ(scene_run((const char *const[]){ "xmllint", "--noout", "--nonet", "--schema", schema,
                                              scene_path(M1), scene_path(M2), NULL }),
             0);
    free(schema);
    scene_end();
    sl_mhl_chain_clear(&chain);
}

static void history__tells_what_became_of_files(void)
{
    struct sl_mhl_chain chain = { 0 };

    two_generations(&chain);
    scene_file("Sidecar.txt", "beside!");
    scene_file("Clips/more", "x");
    CHECK_EQ(unlink(scene_path("Clips/A001C002.mov")), 0);
    found_is(NULL, "new Clips/more; altered Sidecar.txt; missing Clips/A001C002.mov; ");
    scene_end();
    sl_mhl_chain_clear(&chain);
}

static void history__notices_a_manifest_that_is_gone(void)
{
    struct sl_mhl_chain chain = { 0 };

    two_generations(&chain);
    CHECK_EQ(unlink(scene_path(M2)), 0);
    found_is(NULL, "manifest-missing " M2 "; ");
    scene_end();
    sl_mhl_chain_clear(&chain);
}

/* The reference implementation's #119: the newest generation goes, and its link with it. */
static void history__notices_a_generation_taken_off_chain_and_all(void)
{
    struct sl_mhl_chain chain = { 0 };
    struct sl_mhl_chain_head head;

    two_generations(&chain);
    CHECK(sl_mhl_chain_hash_first_links(&chain, 2, &head));
    found_is(&head, "");
    chain.count = 1;
    scene_chain(&chain);
    found_is(&head, "chain-short ascmhl/ascmhl_chain.xml; manifest-unchained " M2 "; ");
    CHECK_EQ(unlink(scene_path(M2)), 0);
    found_is(NULL, ""); /* nobody can know without the head */
    found_is(&head, "chain-short ascmhl/ascmhl_chain.xml; ");
    scene_end();
    sl_mhl_chain_clear(&chain);
}

/* The reference implementation's #116: a record is taken out of a manifest, the file with it. */
static void history__notices_a_record_taken_out(void)
{
    struct sl_mhl_chain chain = { 0 };

    two_generations(&chain);
    for (int m = 0; m < 2; m++) {
        const char *path = scene_path(m == 0 ? M1 : M2);
        CHECK_EQ(scene_run((const char *const[]){ "sed", "-i",
                                                  "/<hash>/{N;/A001C002/{:a;N;"
                                                  "/<\\/hash>/!ba;d}}",
                                                  path, NULL }),
                 0);
    }
    CHECK_EQ(unlink(scene_path("Clips/A001C002.mov")), 0);
    found_is(NULL, "manifest-changed " M1 "; manifest-changed " M2 "; folder-altered Clips; ");
    scene_end();
    sl_mhl_chain_clear(&chain);
}

static void history__judges_the_chain(void)
{
    struct sl_mhl_chain chain = { 0 };

    two_generations(&chain);
    chain.links[1].number = 3;
    scene_chain(&chain);
    found_is(NULL, "chain-gap ascmhl/ascmhl_chain.xml; ");
    chain.links[1].number = 1;
    scene_chain(&chain);
    found_is(NULL, "chain-twice ascmhl/ascmhl_chain.xml; ");
    scene_file("ascmhl/ascmhl_chain.xml", "<ascmhldirectory");
    found_is(NULL, "chain-broken ascmhl/ascmhl_chain.xml; "); /* and all is compared */
    scene_file("Sidecar.txt", "BESIDE");
    found_is(NULL, "chain-broken ascmhl/ascmhl_chain.xml; altered Sidecar.txt; ");
    scene_file("Sidecar.txt", "beside");
    CHECK_EQ(unlink(scene_path("ascmhl/ascmhl_chain.xml")), 0);
    found_is(NULL, "chain-missing ascmhl/ascmhl_chain.xml; ");
    scene_end();
    sl_mhl_chain_clear(&chain);
}

static void history__leaves_out_names_that_xml_cannot_carry(void)
{
    struct sl_mhl_chain chain = { 0 };
    struct sl_err err = { 0 };

    footage();
    scene_file("Clips/bad\x01name", "x");
    scene_folder("Clips/\xff");
    scene_file("Clips/\xff/inside", "x");
    CHECK_EQ(scene_write(&chain, C4_AND_XXH, SL_MHL_ORIGINAL, &err), SL_OK);
    CHECK_EQ(scene_left_out, 2);
    found_is(NULL, "new Clips/bad\x01name; new Clips/\xff/inside; ");
    scene_end();
    sl_mhl_chain_clear(&chain);
}

/* The generation of the history in Clips, then that of the card, which refers to it. */
static void write_nested(struct sl_mhl_chain *inner, struct sl_mhl_chain *outer)
{
    SL_AUTO_FREE(card) *card = NULL;
    SL_AUTO_FREE(mhl_saver) *store = NULL;
    SL_AUTO_FREE(mhl_writer) *w = NULL;
    SL_AUTO_FREE(digest_set) *set = NULL;
    struct sl_mhl_writer_args how = { 1795853341, .hashes = SL_HASH_BIT(SL_HASH_XXH128),
                                      .tool = "t", .tool_version = "0" };
    struct sl_mhl_folder_hashes roots = { 0 };
    struct sl_digests d;
    char kept[sizeof scene_root];

    memcpy(kept, scene_root, sizeof kept);
    (void)snprintf(scene_root, sizeof scene_root, "%.240s/Clips", kept);
    CHECK_EQ(scene_write(inner, how.hashes, SL_MHL_ORIGINAL, NULL), SL_OK);
    roots = scene_roots;
    memcpy(scene_root, kept, sizeof kept);
    CHECK_EQ(sl_card_open(sl_os_real(), scene_root, &card, NULL), SL_OK);
    CHECK_EQ(sl_mhl_saver_new(sl_os_real(), sl_card_fd(card), &M1[sizeof "ascmhl"], &store, NULL),
             SL_OK);
    struct sl_mhl_sink sink = sl_mhl_saver_get_sink(store);
    CHECK_EQ(sl_mhl_writer_new(&how, &sink, &w, NULL), SL_OK);
    CHECK_EQ(sl_mhl_writer_add_folder(w, scene_view("."), 0, NULL), SL_OK);
    CHECK_EQ(sl_mhl_writer_add_nested_history(w, scene_view("Clips"), 0, &roots,
                                              scene_view("Clips/" M1), inner->links[0].c4, NULL),
             SL_OK);
    CHECK_EQ(sl_digest_set_new(&set, NULL), SL_OK);
    CHECK_EQ(sl_digest_set_start(set, how.hashes, NULL), SL_OK);
    sl_digest_set_update(set, scene_view("beside"));
    sl_digest_set_finish(set, &d);
    struct sl_mhl_file_info f = { scene_view("Sidecar.txt"), 6, 0, &d, SL_MHL_ORIGINAL };
    CHECK_EQ(sl_mhl_writer_add_file(w, &f, NULL), SL_OK);
    CHECK_EQ(sl_mhl_writer_end(w, &roots, NULL), SL_OK);
    CHECK_EQ(sl_mhl_saver_commit(store, outer, NULL), SL_OK);
}

static void nested__histories_are_held_together_by_references(void)
{
    struct sl_mhl_chain inner = { 0 }, outer = { 0 };

    footage();
    write_nested(&inner, &outer);
    found_is(NULL, "");
    scene_file("Clips/A001C001.mov", "FIRST");
    found_is(NULL, "altered Clips/A001C001.mov; ");
    scene_file("Clips/A001C001.mov", "first");
    /* The inner history is written anew, chain and all: the outer one knows better. */
    CHECK_EQ(scene_run((const char *const[]){ "sed", "-i", "s/A001C001/A001C009/",
                                              scene_path("Clips/" M1), NULL }),
             0);
    CHECK_EQ(
        scene_run((const char *const[]){ "rm", scene_path("Clips/ascmhl/ascmhl_chain.xml"), NULL }),
        0);
    found_is(NULL, "chain-missing Clips/ascmhl/ascmhl_chain.xml; manifest-changed Clips/" M1
                   "; new Clips/A001C001.mov; moved Clips/A001C009.mov; ");
    CHECK_EQ(scene_run((const char *const[]){ "rm", "-r", scene_path("Clips/ascmhl"), NULL }), 0);
    found_is(NULL, "new Clips/A001C001.mov; new Clips/A001C002.mov; "
                   "new Clips/line\nfeed\ttab\rreturn ; "
                   "new Clips/\xd9\x81\xdb\x8c\xd9\x84\xd9\x85 \xf0\x9f\x8e\xac <&>\"'.; "
                   "manifest-missing Clips/" M1 "; ");
    scene_end();
    sl_mhl_chain_clear(&inner);
    sl_mhl_chain_clear(&outer);
}

/* The chain names its manifests, as they are now, by this hash. */
static void name_manifests(struct sl_mhl_chain *chain, enum sl_digest_kind by)
{
    SL_AUTO_FREE(digest_set) *set = NULL;

    CHECK_EQ(sl_digest_set_new(&set, NULL), SL_OK);
    for (size_t i = 0; i < chain->count; i++) {
        struct sl_mhl_chain_link *l = &chain->links[i];
        char path[SL_NAME_MAX + 16], text[65536];
        struct sl_digests d;
        (void)snprintf(path, sizeof path, "ascmhl/%s", l->path);
        FILE *f = fopen(scene_path(path), "re");
        scene_must(f != NULL, path);
        CHECK_EQ(sl_digest_set_start(set, SL_HASH_BIT(by), NULL), SL_OK);
        sl_digest_set_update(set,
                             (struct sl_view){ (uint8_t *)text, fread(text, 1, sizeof text, f) });
        sl_digest_set_finish(set, &d);
        (void)fclose(f);
        l->hash_kind = by;
        memcpy(by == SL_HASH_C4 ? l->c4 : l->other_digest, d.at[by], 64);
    }
    scene_chain(chain);
}

/* The ARRIRAW HDE Transcoder wrote such ones. */
static void chain__may_name_manifests_by_another_hash_than_c4(void)
{
    static const enum sl_digest_kind kinds[] = { SL_HASH_MD5, SL_HASH_SHA1, SL_HASH_XXH64 };

    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
        struct sl_mhl_chain chain = { 0 };
        struct sl_mhl_chain_head head;
        struct scene_found f;
        two_generations(&chain);
        CHECK(sl_mhl_chain_hash_first_links(&chain, 2, &head));
        name_manifests(&chain, kinds[i]);
        found_is(&head, "");
        CHECK_EQ(scene_verify(NULL, 1795853999, &f, NULL), SL_OK); /* it can be made longer */
        CHECK(f.agrees && f.written == 1);
        found_is(&head, "");
        scene_chain(&chain);
        CHECK_EQ(scene_run((const char *const[]){ "sed", "-i", "s/A001C001/A001C009/",
                                                  scene_path(M1), NULL }),
                 0);
        CHECK_EQ(scene_check(NULL, &f, NULL), SL_OK);
        CHECK(strstr(f.text, "manifest-changed " M1 "; ") != NULL);
        scene_end();
        sl_mhl_chain_clear(&chain);
    }
}

/* The folder Clips, which has a history of its own, is called Reel in the second generation. */
static void folder__with_a_history_may_get_another_name(void)
{
    struct sl_mhl_chain inner = { 0 }, outer = { 0 };
    char clips[sizeof scene_root + 16];

    footage();
    write_nested(&inner, &outer);
    (void)snprintf(clips, sizeof clips, "%s", scene_path("Clips"));
    for (int how = 0; how < 3; how++) {
        const bool altered = how == 1, backslashes = how == 2;
        CHECK_EQ(scene_run((const char *const[]){ "mv", clips, scene_path("Reel"), NULL }), 0);
        if (altered)
            scene_file("Reel/A001C001.mov", "FIRST");
        CHECK_EQ(scene_write(&outer, SL_HASH_BIT(SL_HASH_XXH128), SL_MHL_ORIGINAL, NULL), SL_OK);
        CHECK(!scene_finds(NULL, ""));
        CHECK_EQ(scene_run((const char *const[]){
                     "sed", "-i", "s|>Reel</path>|&<previousPath>Clips</previousPath>|",
                     scene_path(M2), NULL }),
                 0);
        if (backslashes)
            CHECK_EQ(scene_run((const char *const[]){ "sed", "-i", "s|Clips/|Clips\\\\|",
                                                      scene_path(M1), NULL }),
                     0);
        name_manifests(&outer, SL_HASH_C4);
        found_is(NULL, altered ? "altered Reel/A001C001.mov; " : "");
        scene_file("Reel/A001C001.mov", "first");
        CHECK_EQ(scene_run((const char *const[]){ "mv", scene_path("Reel"), clips, NULL }), 0);
        CHECK_EQ(unlink(scene_path(M2)), 0);
        outer.count = 1;
    }
    scene_end();
    sl_mhl_chain_clear(&inner);
    sl_mhl_chain_clear(&outer);
}

#define CLASSIC(file, hash)                                                                        \
    "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<hashlist version=\"1.1\"><creatorinfo/><hash>"   \
    "<file>" file "</file><size>5</size>" hash "</hash></hashlist>"

static void classic__is_read_beside_the_footage(void)
{
    static const struct {
        const char *list, *found;
    } table[] = {
        { CLASSIC("c.mov", "<md5>8b04d5e3775d298e78455efc5ca404d5</md5>"), "" }, /* md5sum */
        { CLASSIC("c.mov", "<md5>8b04d5e3775d298e78455efc5ca404d6</md5>"), "altered roll/c.mov; " },
        { CLASSIC("c.mov", "<null/>"), "" },
        { CLASSIC("c.mov", "<md5>zz</md5>"), "uncompared roll/c.mov; " },
        { CLASSIC("d.mov", "<null/>"), "new roll/c.mov; missing roll/d.mov; " },
        { CLASSIC("../c.mov", "<null/>"), "new roll/c.mov; missing c.mov; " },
        { CLASSIC("../../c.mov", "<null/>"), "path-unsafe roll/roll.mhl; new roll/c.mov; " },
        { CLASSIC("/etc/passwd", "<null/>"), "new roll/c.mov; missing roll/etc/passwd; " },
        { "<hashlist version=\"1.1\">", "manifest-broken roll/roll.mhl; new roll/c.mov; " },
        { "<hashlist version=\"3.0\"/>", "manifest-broken roll/roll.mhl; new roll/c.mov; " },
    };

    scene_new();
    scene_folder("roll");
    scene_file("roll/c.mov", "first");
    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        struct scene_found f;
        scene_file("roll/roll.mhl", table[i].list);
        CHECK_EQ(scene_check(NULL, &f, NULL), SL_OK);
        if (strcmp(f.text, table[i].found) != 0)
            printf("# %zu: %s, not %s\n", i, f.text, table[i].found);
        CHECK(strcmp(f.text, table[i].found) == 0);
        CHECK_EQ(f.agrees, table[i].found[0] == '\0');
    }
    scene_end();
}

/* Somebody's film with a list's name: nobody wants its hash. */
static void classic__what_is_no_list_is_not_read_to_its_end(void)
{
    static struct os_fault fault;
    struct sl_mhl_chain chain = { 0 };
    struct scene_found f;
    unsigned reads = 0;

    scene_new();
    /* a history that does not name it */
    CHECK_EQ(scene_write(&chain, C4_AND_XXH, SL_MHL_ORIGINAL, NULL), SL_OK);
    sl_mhl_chain_clear(&chain);
    scene_folder("late");
    scene_file("late/film.mhl", "no list");
    CHECK_EQ(truncate(scene_path("late/film.mhl"), 64 << 20), 0);
    os_fault_start(&fault, 0, FAULT_ERRNO, 0, 0);
    scene_os = &fault.os;
    CHECK_EQ(scene_check(NULL, &f, NULL), SL_OK);
    scene_os = NULL;
    CHECK(strstr(f.text, "manifest-broken late/film.mhl; ") != NULL);
    for (uint64_t i = 0; i < atomic_load(&fault.logged); i++)
        reads += fault.log[i].call == CALL_PREADV;
    CHECK(reads < 20); /* of 256 */
    scene_end();
}

static void check__costs_the_same_for_each_file(void)
{
    uint64_t steps[2] = { 0 };

    for (int big = 0; big < 2; big++) {
        struct sl_mhl_chain chain = { 0 };
        struct scene_found f;
        size_t files = big ? 1000 : 100;
        scene_new();
        for (size_t i = 0; i < files; i++) {
            char name[32];
            (void)snprintf(name, sizeof name, "A001_%07zu.ari", i);
            scene_file(name, name);
        }
        for (int g = 0; g < 3; g++)
            CHECK_EQ(scene_write(&chain, SL_HASH_BIT(SL_HASH_XXH64), SL_MHL_VERIFIED, NULL), SL_OK);
        CHECK_EQ(scene_check(NULL, &f, NULL), SL_OK);
        CHECK_EQ(f.counts.matched, files);
        steps[big] = f.steps;
        scene_end();
        sl_mhl_chain_clear(&chain);
    }
    if (steps[1] > 15 * steps[0])
        printf("# %ju and %ju steps\n", (uintmax_t)steps[0], (uintmax_t)steps[1]);
    CHECK(steps[1] <= 15 * steps[0]); /* ten times the files */
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(history__agrees_with_what_it_was_written_of),
        CASE(history__agrees_with_the_second_reader),
        CASE(history__is_valid_by_the_schema),
        CASE(history__tells_what_became_of_files),
        CASE(history__notices_a_manifest_that_is_gone),
        CASE(history__notices_a_generation_taken_off_chain_and_all),
        CASE(history__notices_a_record_taken_out),
        CASE(history__judges_the_chain),
        CASE(history__leaves_out_names_that_xml_cannot_carry),
        CASE(nested__histories_are_held_together_by_references),
        CASE(chain__may_name_manifests_by_another_hash_than_c4),
        CASE(folder__with_a_history_may_get_another_name),
        CASE(classic__is_read_beside_the_footage),
        CASE(classic__what_is_no_list_is_not_read_to_its_end),
        CASE(check__costs_the_same_for_each_file),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    return check_run(cases, sizeof cases / sizeof *cases);
}
