/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists that disagree with each other, or say nothing that could be compared: neither their order
 * nor a kind of hash that nobody knows makes altered footage agree.
 */
#include "mhl/fixture.h"

#define XXH   SL_HASH_BIT(SL_HASH_XXH128)
#define RIGHT "<md5>8b04d5e3775d298e78455efc5ca404d5</md5>" /* md5sum of "first" */
#define WRONG "<md5>8b04d5e3775d298e78455efc5ca404d6</md5>"

#define HASH(size, hashes) "<hash><file>c.mov</file><size>" size "</size>" hashes "</hash>"
#define LIST(records)      "<hashlist version=\"1.1\">" records "</hashlist>"

static void footage(void)
{
    scene_new();
    scene_file("c.mov", "first");
}

/* What is found, and why, as the last finding says. */
static void finds(const char *want, const char *detail)
{
    struct scene_found f;

    CHECK(scene_finds(NULL, want));
    CHECK_EQ(scene_check(NULL, &f, NULL), SL_OK);
    if (strcmp(f.detail, detail) != 0)
        printf("# '%s', not '%s'\n", f.detail, detail);
    CHECK(strcmp(f.detail, detail) == 0);
}

static void lists__one_that_disagrees_counts_whatever_its_name(void)
{
    static const struct {
        const char *first, *second, *found, *detail;
    } table[] = {
        { LIST(HASH("5", RIGHT)), LIST(HASH("5", RIGHT)), "", "" },
        { LIST(HASH("5", RIGHT)), LIST(HASH("5", WRONG)), "altered c.mov; ", "md5 in '2.mhl'" },
        { LIST(HASH("5", WRONG)), LIST(HASH("5", RIGHT)), "altered c.mov; ", "md5 in '1.mhl'" },
        { LIST(HASH("5", RIGHT)), LIST(HASH("6", RIGHT)), "altered c.mov; ",
          "the file's size differs from the checksum manifest '2.mhl'" },
        { LIST(HASH("6", "<null/>")), LIST(HASH("5", RIGHT)), "altered c.mov; ",
          "the file's size differs from the checksum manifest '1.mhl'" },
        { LIST(HASH("5", RIGHT) HASH("5", WRONG)), LIST(""), "altered c.mov; ", "md5 in '1.mhl'" },
        { LIST(HASH("5", RIGHT WRONG)), LIST(""), "altered c.mov; ", "md5 in '1.mhl'" },
        { LIST(HASH("5", WRONG RIGHT)), LIST(""), "altered c.mov; ", "md5 in '1.mhl'" },
        { LIST(HASH("5", RIGHT RIGHT)), LIST(""), "", "" },
    };

    footage();
    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        int before = check_failures;
        scene_file("1.mhl", table[i].first);
        scene_file("2.mhl", table[i].second);
        finds(table[i].found, table[i].detail);
        if (check_failures != before)
            printf("# that was %zu\n", i);
    }
    scene_end();
}

/* The specification has no word for a file that was changed on purpose: what was written down of it
 * before disagrees, whichever of the two lies there now. */
static void generations__that_differ_agree_with_no_file(void)
{
    struct sl_mhl_chain chain = { 0 };

    footage();
    CHECK_EQ(scene_write(&chain, XXH, SL_MHL_ORIGINAL, NULL), SL_OK);
    scene_file("c.mov", "FIRST");
    CHECK_EQ(scene_write(&chain, XXH, SL_MHL_VERIFIED, NULL), SL_OK);
    finds("altered c.mov; ", "xxh128 in '0001_A001_2026-11-28_080901Z.mhl'");
    scene_file("c.mov", "first");
    finds("altered c.mov; ", "xxh128 in '0002_A001_2026-11-28_080902Z.mhl'");
    scene_end();
    sl_mhl_chain_clear(&chain);
}

static void lists__of_unknown_hashes_are_not_compared(void)
{
    static const struct {
        const char *hashes, *found, *detail;
    } table[] = {
        { "<sha256>00</sha256>", "uncompared c.mov; ",
          "none of the file's checksums is in a supported format" },
        { "<sha256>a7937b64b8caa58f03721bb6bacf5c78cb235febe0e70b1b84cd99541461a08e"
          "</sha256>",
          "", "" },
        { "<crc32>00</crc32>", "uncompared c.mov; ",
          "none of the file's checksums is in a supported format" },
        { "<sha256>00</sha256>" RIGHT, "", "" },
        { "<sha256>00</sha256>" WRONG, "altered c.mov; ", "md5 in '1.mhl'" },
        { "<null/><hashdate>2026-11-28T08:09:01Z</hashdate>", "", "" },
    };

    footage();
    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        char list[400];
        int before = check_failures;
        (void)snprintf(list, sizeof list, LIST(HASH("5", "%s")), table[i].hashes);
        scene_file("1.mhl", list);
        finds(table[i].found, table[i].detail);
        if (check_failures != before)
            printf("# that was %zu\n", i);
    }
    scene_end();
}

/* Only <null>, which ASC MHL has not, says that the name is all that counts. */
static void lists__without_a_hash_compare_nothing(void)
{
    static const struct {
        const char *first, *second, *found;
    } table[] = {
        { LIST(HASH("5", "")), LIST(""), "uncompared c.mov; " },
        { LIST("<hash><file>c.mov</file></hash>"), LIST(""), "uncompared c.mov; " },
        { LIST(HASH("5", "<hashdate>2026-11-28T08:09:01Z</hashdate>")), LIST(""),
          "uncompared c.mov; " },
        { LIST(HASH("6", "")), LIST(""), "altered c.mov; " },
        { LIST(HASH("5", "")), LIST(HASH("5", RIGHT)), "" },
        { LIST(HASH("5", "")), LIST(HASH("5", WRONG)), "altered c.mov; " },
        { LIST(HASH("5", "<null/>")), LIST(""), "" },
    };

    footage();
    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        int before = check_failures;
        scene_file("1.mhl", table[i].first);
        scene_file("2.mhl", table[i].second);
        CHECK(scene_finds(NULL, table[i].found));
        if (check_failures != before)
            printf("# that was %zu\n", i);
    }
    scene_end();
}

/* On exFAT a Mac puts a "._" file beside each of another's. */
static void lists__are_not_what_a_mac_writes_beside_them(void)
{
    struct sl_mhl_chain chain = { 0 };

    footage();
    CHECK_EQ(scene_write(&chain, XXH, SL_MHL_ORIGINAL, NULL), SL_OK);
    scene_file("1.mhl", LIST(HASH("5", RIGHT)));
    scene_file("ascmhl/._0001_A001_2026-11-28_080901Z.mhl", "\x05\x16\x07");
    scene_file("ascmhl/._ascmhl_chain.xml", "\x05\x16\x07");
    CHECK(scene_finds(NULL, ""));
    scene_file("._1.mhl", "\x05\x16\x07");
    scene_file("._c.mov", "\x05\x16\x07");
    CHECK(scene_finds(NULL, "new ._1.mhl; new ._c.mov; "));
    scene_end();
    sl_mhl_chain_clear(&chain);
}

#define OF_A_MAC                                                                                   \
    "<hash><file>%s</file><size>%s</size><md5>00000000000000000000000000000000</md5></hash>"

/* It writes them anew, and takes them away on a disk of its own: the footage is whole. */
static void lists__may_name_what_a_mac_writes_anew(void)
{
    static const struct {
        const char *path, *size, *there, *gone;
    } table[] = {
        { "A/._c.mov", "4096", "", "" },
        { "A\\._c.mov", "4096", "", "" },
        { "._A", "4096", "", "" },
        { "._.Trashes", "4096", "", "" },
        /* of nothing that is there, so a file like any other; or too large to be one */
        { "A/._d.mov", "4096", "altered A/._d.mov; ", "missing A/._d.mov; " },
        { "A/._c.mov", "40960000", "altered A/._c.mov; ", "missing A/._c.mov; " },
    };

    scene_new();
    scene_folder("A");
    scene_file("A/c.mov", "first");
    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        char list[600], file[40];
        struct scene_found f;
        int before = check_failures;
        (void)snprintf(list, sizeof list,
                       LIST("<hash><file>A/c.mov</file>" RIGHT "</hash>" OF_A_MAC), table[i].path,
                       table[i].size);
        (void)snprintf(file, sizeof file, "%s", table[i].path);
        if (strchr(file, '\\') != NULL)
            *strchr(file, '\\') = '/';
        scene_file("1.mhl", list);
        CHECK(scene_finds(NULL, table[i].gone));
        scene_file(file, "anew");
        CHECK(scene_finds(NULL, table[i].there));
        scene_file("A/c.mov", "FIRST"); /* the clip is told all the same */
        CHECK_EQ(scene_check(NULL, &f, NULL), SL_OK);
        CHECK(strstr(f.text, "altered A/c.mov; ") != NULL);
        scene_file("A/c.mov", "first");
        CHECK_EQ(unlink(scene_path(file)), 0);
        if (check_failures != before)
            printf("# that was %zu\n", i);
    }
    scene_end();
}

/* The hashes of folders have them, too. */
static void history__of_what_a_mac_wrote_agrees_without_it(void)
{
    struct sl_mhl_chain chain = { 0 };

    scene_new();
    scene_folder("A");
    scene_file("A/c.mov", "first");
    scene_file("A/._c.mov", "of a Mac");
    CHECK_EQ(scene_write(&chain, XXH, SL_MHL_ORIGINAL, NULL), SL_OK);
    CHECK(scene_finds(NULL, ""));
    scene_file("A/._c.mov", "anew");
    CHECK(scene_finds(NULL, ""));
    CHECK_EQ(unlink(scene_path("A/._c.mov")), 0);
    CHECK(scene_finds(NULL, ""));
    scene_end();
    sl_mhl_chain_clear(&chain);
}

static void chain__says_which_generation_is_left_out(void)
{
    static const struct {
        uint32_t numbers[3];
        const char *detail;
    } table[] = {
        { { 1, 2, 4 }, "3" },
        { { 3, 4, 5 }, "1 to 2" },
        { { 1, 3, 2 }, "manifest 2 comes after manifest 3" },
    };
    struct sl_mhl_chain chain = { 0 };

    footage();
    for (int i = 0; i < 3; i++)
        CHECK_EQ(scene_write(&chain, XXH, SL_MHL_VERIFIED, NULL), SL_OK);
    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        struct scene_found f;
        for (size_t k = 0; k < 3; k++)
            chain.links[k].number = table[i].numbers[k];
        scene_chain(&chain);
        CHECK_EQ(scene_check(NULL, &f, NULL), SL_OK);
        CHECK(f.counts.found[SL_MHL_CHAIN_GAP] > 0);
        CHECK(strcmp(f.detail, table[i].detail) == 0);
    }
    scene_end();
    sl_mhl_chain_clear(&chain);
}

/* What cannot be read is neither agreed with nor missing, and holds up nothing else. */
static void folder__that_is_closed_is_not_compared(void)
{
    struct sl_mhl_chain chain = { 0 };

    if (geteuid() == 0) {
        check_skip("root goes into every folder");
        return;
    }
    footage();
    scene_folder("lost+found");
    scene_folder("lost+found/deep");
    CHECK_EQ(scene_write(&chain, XXH, SL_MHL_ORIGINAL, NULL), SL_OK);
    CHECK_EQ(chmod(scene_path("lost+found"), 0), 0);
    CHECK(scene_finds(NULL, "")); /* nothing was in it */
    CHECK_EQ(chmod(scene_path("lost+found"), 0700), 0);
    scene_file("lost+found/deep/d.mov", "found");
    CHECK_EQ(scene_write(&chain, XXH, SL_MHL_ORIGINAL, NULL), SL_OK);
    CHECK_EQ(chmod(scene_path("lost+found"), 0), 0);
    finds("uncompared lost+found/deep/d.mov; ", "the file's folder cannot be read");
    CHECK_EQ(chmod(scene_path("lost+found"), 0700), 0);
    CHECK(scene_finds(NULL, ""));
    scene_end();
    sl_mhl_chain_clear(&chain);
}

/* A second generation has the pattern, the first has the hashes. */
static void patterns__hide_nothing_that_a_list_has_a_hash_of(void)
{
    static const char *const patterns[] = { "1.mov", "*.mov", "/A", "A/", "A/B", "/A/B/", "**" };

    for (size_t i = 0; i < sizeof patterns / sizeof *patterns; i++) {
        struct sl_mhl_chain chain = { 0 };
        struct sl_mhl_ignore ignore = sl_mhl_ignore_make_empty();
        int before = check_failures;
        scene_new();
        scene_folder("A");
        scene_folder("A/B");
        scene_file("A/B/1.mov", "first");
        scene_file("A/2.mov", "second");
        CHECK_EQ(scene_write(&chain, XXH, SL_MHL_ORIGINAL, NULL), SL_OK);
        CHECK_EQ(sl_mhl_ignore_add_pattern(&ignore, scene_view(patterns[i]), NULL), SL_OK);
        scene_ignore = &ignore;
        CHECK_EQ(scene_write(&chain, XXH, SL_MHL_VERIFIED, NULL), SL_OK);
        scene_ignore = NULL;
        CHECK(scene_finds(NULL, ""));
        scene_file("A/B/1.mov", "FIRST");
        CHECK(scene_finds(NULL, "altered A/B/1.mov; "));
        CHECK_EQ(unlink(scene_path("A/B/1.mov")), 0);
        CHECK(scene_finds(NULL, "missing A/B/1.mov; "));
        scene_file("A/B/1.mov", "first");
        CHECK(scene_finds(NULL, ""));
        if (check_failures != before)
            printf("# that was '%s'\n", patterns[i]);
        scene_end();
        sl_mhl_ignore_clear(&ignore);
        sl_mhl_chain_clear(&chain);
    }
}

/* The reference implementation leaves out what lies in such a folder, and keeps the folder itself
 * in its list and in the hash of the one above. */
static void patterns__of_folders_leave_the_folder_in_the_hash_above(void)
{
    static const char manifest[] =
        "<hashlist version=\"2.0\" xmlns=\"urn:ASC:MHL:v2.0\"><processinfo><roothash>"
        "<content><md5>67be858600b1818dfe50b124584af7fb</md5></content>"
        "<structure><md5>ee0e7f1e6e07f3373766f7491a736d1e</md5></structure></roothash>"
        "<ignore><pattern>B/</pattern></ignore></processinfo><hashes><directoryhash><path>B</path>"
        "<content><md5>d41d8cd98f00b204e9800998ecf8427e</md5></content>"
        "<structure><md5>d41d8cd98f00b204e9800998ecf8427e</md5></structure></directoryhash>"
        "<hash><path "
        "size=\"5\">c.mov</path><md5>8b04d5e3775d298e78455efc5ca404d5</md5></hash></hashes></"
        "hashlist>";
    static const char chain[] =
        "<ascmhldirectory xmlns=\"urn:ASC:MHL:DIRECTORY:v2.0\"><hashlist sequencenr=\"1\">"
        "<path>1.mhl</path><c4>c44iLzCfMjRkyN7zYaFh4jXs6Wo1i5uh1MEPSVC85cEAH"
        "Em4D4VaiCk4YNaiXJEyToGXzN9R4y9dZbpDr7TskysfNN</c4></hashlist></ascmhldirectory>";
    struct scene_found f;

    footage();
    scene_folder("B");
    scene_folder("ascmhl");
    scene_file("B/x", "left out");
    scene_file("ascmhl/1.mhl", manifest);
    scene_file("ascmhl/ascmhl_chain.xml", chain);
    CHECK(scene_finds(NULL, ""));
    CHECK_EQ(scene_check(NULL, &f, NULL), SL_OK);
    CHECK_EQ(f.counts.folders_matched, 2);
    CHECK_EQ(scene_run((const char *const[]){ "rm", "-r", scene_path("B"), NULL }), 0);
    CHECK(scene_finds(NULL, ""));
    scene_file("c.mov", "FIRST");
    CHECK(scene_finds(NULL, "altered c.mov; "));
    scene_end();
}

static void rolls__without_a_list_are_named_beside_one_that_has_one(void)
{
    struct scene_found f;

    scene_new();
    scene_folder("A001");
    scene_folder("A002");
    scene_folder("A002/CLIP");
    scene_file("A001/c.mov", "first");
    scene_file("A002/CLIP/d.mov", "second");
    scene_file("A002/.DS_Store", "of a Mac");
    scene_file("e.mov", "third");
    CHECK(scene_finds(NULL, "")); /* without any list there is nothing that could name them */
    scene_file("A001/1.mhl", LIST(HASH("5", RIGHT)));
    CHECK(scene_finds(NULL, "new A002/CLIP/d.mov; new e.mov; "));
    CHECK_EQ(scene_check(NULL, &f, NULL), SL_OK);
    CHECK(f.agrees && f.counts.matched == 1 && f.counts.found[SL_MHL_NEW] == 2);
    scene_end();
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(lists__one_that_disagrees_counts_whatever_its_name),
        CASE(generations__that_differ_agree_with_no_file),
        CASE(lists__of_unknown_hashes_are_not_compared),
        CASE(lists__without_a_hash_compare_nothing),
        CASE(lists__are_not_what_a_mac_writes_beside_them),
        CASE(lists__may_name_what_a_mac_writes_anew),
        CASE(history__of_what_a_mac_wrote_agrees_without_it),
        CASE(chain__says_which_generation_is_left_out),
        CASE(folder__that_is_closed_is_not_compared),
        CASE(patterns__hide_nothing_that_a_list_has_a_hash_of),
        CASE(patterns__of_folders_leave_the_folder_in_the_hash_above),
        CASE(rolls__without_a_list_are_named_beside_one_that_has_one),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    return check_run(cases, sizeof cases / sizeof *cases);
}
