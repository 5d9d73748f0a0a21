/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists as other tools write them: paths, names and hashes in other spellings than ours agree with
 * footage that is whole, and with nothing else.
 */
#include "mhl/fixture.h"

#define XXH   SL_HASH_BIT(SL_HASH_XXH128)
#define FIRST "<size>5</size><xxhash64be>cc98257fe4be8f5a</xxhash64be>" /* xxhsum of "first" */
#define OTHER "<size>5</size><xxhash64be>1c98257fe4be8f5a</xxhash64be>"

#define COMPOSED   "caf\xc3\xa9"
#define DECOMPOSED "cafe\xcc\x81"

#define FILE(path, hash) "<hash><file>" path "</file>" hash "</hash>"
#define LIST(records)    "<hashlist version=\"1.1\">" records "</hashlist>"

/* What a list says agrees with the footage as long as it is whole. */
static void holds(const char *list, const char *clip)
{
    char altered[200];
    int before = check_failures;

    (void)snprintf(altered, sizeof altered, "altered %s; ", clip);
    scene_file("1.mhl", list);
    CHECK(scene_finds(NULL, ""));
    scene_file(clip, "FIRST");
    CHECK(scene_finds(NULL, altered));
    scene_file(clip, "first");
    if (check_failures != before)
        printf("# that was %s\n", list);
}

static void paths__may_be_written_as_on_windows_or_from_the_top(void)
{
    static const char *const lists[] = {
        LIST(FILE("DCIM/A/c.mov", FIRST)),      LIST(FILE("DCIM\\A\\c.mov", FIRST)),
        LIST(FILE("/DCIM/A/c.mov", FIRST)),     LIST(FILE("./DCIM/A/c.mov", FIRST)),
        LIST(FILE("DCIM//A/./c.mov", FIRST)),   LIST(FILE("\\DCIM\\A\\c.mov", FIRST)),
        LIST(FILE(".\\DCIM\\A\\c.mov", FIRST)), LIST(FILE("DCIM\\A/c.mov", FIRST)),
    };

    scene_new();
    scene_folder("DCIM");
    scene_folder("DCIM/A");
    scene_file("DCIM/A/c.mov", "first");
    for (size_t i = 0; i < sizeof lists / sizeof *lists; i++)
        holds(lists[i], "DCIM/A/c.mov");
    scene_file("1.mhl", LIST(FILE("DCIM\\A\\d.mov", "<null/>")));
    CHECK(scene_finds(NULL, "new DCIM/A/c.mov; missing DCIM\\A\\d.mov; "));
    scene_file("1.mhl", LIST(FILE("..\\c.mov", "<null/>") FILE("/../c.mov", "<null/>")));
    CHECK(scene_finds(NULL, "path-unsafe 1.mhl; new DCIM/A/c.mov; missing ..\\c.mov; "));
    scene_end();
}

static void names__may_be_composed_on_either_side(void)
{
    static const char *const names[] = { COMPOSED, DECOMPOSED };

    for (int disk = 0; disk < 2; disk++) {
        char clip[100];
        (void)snprintf(clip, sizeof clip, "%s/%s.mov", names[disk], names[disk]);
        scene_new();
        scene_folder(names[disk]);
        scene_file(clip, "first");
        holds(LIST(FILE(COMPOSED "/" COMPOSED ".mov", FIRST)), clip);
        holds(LIST(FILE(DECOMPOSED "/" DECOMPOSED ".mov", FIRST)), clip);
        holds(LIST(FILE(DECOMPOSED "\\" COMPOSED ".mov", FIRST)), clip);
        scene_end();
    }
}

static void names__that_are_there_count_first(void)
{
    static const struct {
        const char *list, *found;
    } table[] = {
        { LIST(FILE(COMPOSED, FIRST) FILE(DECOMPOSED, OTHER)), "altered " DECOMPOSED "; " },
        { LIST(FILE(COMPOSED, OTHER) FILE(DECOMPOSED, "<null/>")), "altered " COMPOSED "; " },
        { LIST(FILE(COMPOSED, FIRST)), "new " DECOMPOSED "; " },
        { LIST(FILE("a\\b", "<null/>")), "new " DECOMPOSED "; new " COMPOSED "; " },
        { LIST(FILE("a/b", "<null/>")),
          "new a\\b; new " DECOMPOSED "; new " COMPOSED "; missing a/b; " },
        /* it fits both */
        { LIST(FILE("\\" COMPOSED, "<null/>")),
          "new a\\b; new " DECOMPOSED "; new " COMPOSED "; missing \\" COMPOSED "; " },
    };

    scene_new();
    scene_file(COMPOSED, "first");
    scene_file(DECOMPOSED, "second");
    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        int before = check_failures;
        if (i == 3)
            scene_file("a\\b", "a name like any other");
        scene_file("1.mhl", table[i].list);
        CHECK(scene_finds(NULL, table[i].found));
        if (check_failures != before)
            printf("# that was %zu\n", i);
    }
    scene_end();
}

/* A disk that tells them apart had both, and one is gone. */
static void names__that_one_list_tells_apart_are_two_files(void)
{
    scene_new();
    scene_file(COMPOSED, "first");
    scene_file("1.mhl", LIST(FILE(COMPOSED, FIRST) FILE(DECOMPOSED, "<null/>")));
    CHECK(scene_finds(NULL, "missing " DECOMPOSED "; "));
    scene_file("1.mhl", LIST(FILE(DECOMPOSED, "<null/>") FILE(COMPOSED, FIRST)));
    CHECK(scene_finds(NULL, "missing " DECOMPOSED "; "));
    scene_file("1.mhl", LIST(FILE(COMPOSED, FIRST)));
    scene_file("2.mhl", LIST(FILE(DECOMPOSED, FIRST)));
    CHECK(scene_finds(NULL, ""));
    scene_file("2.mhl", LIST(FILE(DECOMPOSED, OTHER)));
    CHECK(scene_finds(NULL, "altered " COMPOSED "; "));
    scene_end();
}

/* The hashes of folders are made of names, too: of those in the list. */
static void history__of_decomposed_names_agrees_where_they_are_composed(void)
{
    struct sl_mhl_chain chain = { 0 };
    struct scene_found f;

    scene_new();
    scene_folder(DECOMPOSED);
    scene_file(DECOMPOSED "/" DECOMPOSED, "first");
    for (int generation = 0; generation < 2; generation++) {
        CHECK_EQ(scene_write(&chain, XXH, SL_MHL_ORIGINAL, NULL), SL_OK);
        CHECK_EQ(scene_run((const char *const[]){ "mv", scene_path(DECOMPOSED),
                                                  scene_path(COMPOSED), NULL }),
                 0);
        CHECK(scene_finds(NULL, ""));
        CHECK_EQ(scene_check(NULL, &f, NULL), SL_OK);
        CHECK_EQ(f.counts.folders_matched, 2);
        scene_file(COMPOSED "/" DECOMPOSED, "FIRST");
        CHECK(scene_finds(NULL, "altered " COMPOSED "/" DECOMPOSED "; "));
        scene_file(COMPOSED "/" DECOMPOSED, "first");
        CHECK_EQ(scene_run((const char *const[]){ "mv", scene_path(COMPOSED),
                                                  scene_path(DECOMPOSED), NULL }),
                 0);
    }
    scene_end();
    sl_mhl_chain_clear(&chain);
}

/* The folder's name is part of its manifests' names. */
static void manifests__may_be_spelled_otherwise_than_in_the_chain(void)
{
    struct sl_mhl_chain chain = { 0 };

    scene_new();
    scene_file("c.mov", "first");
    CHECK_EQ(scene_write(&chain, XXH, SL_MHL_ORIGINAL, NULL), SL_OK);
    CHECK_EQ(scene_run((const char *const[]){ "mv",
                                              scene_path("ascmhl/0001_A001_2026-11-28_080901Z.mhl"),
                                              scene_path("ascmhl/0001_" DECOMPOSED ".mhl"), NULL }),
             0);
    (void)snprintf(chain.links[0].path, sizeof chain.links[0].path, "0001_" COMPOSED ".mhl");
    scene_chain(&chain);
    CHECK(scene_finds(NULL, ""));
    scene_file("c.mov", "FIRST");
    CHECK(scene_finds(NULL, "altered c.mov; "));
    scene_file("c.mov", "first");
    scene_file("ascmhl/0001_" COMPOSED ".mhl", "another");
    CHECK(scene_finds(
        NULL, "manifest-changed ascmhl/0001_" COMPOSED ".mhl; manifest-broken ascmhl/0001_" COMPOSED
              ".mhl; manifest-unchained ascmhl/0001_" DECOMPOSED ".mhl; new c.mov; "));
    scene_end();
    sl_mhl_chain_clear(&chain);
}

static void hashes__may_stand_in_either_order_and_without_zeroes(void)
{
    static const char *const lists[] = {
        LIST(FILE("c.mov", "<xxhash64>cc98257fe4be8f5a</xxhash64>")), /* as xxhsum prints it */
        LIST(FILE("c.mov", "<xxhash64>5a8fbee47f2598cc</xxhash64>")), /* as the schema has it */
        LIST(FILE("c.mov", "<xxhash64>CC98257FE4BE8F5A</xxhash64>"
                           "<xxhash64be>cc98257fe4be8f5a</xxhash64be>")),
        LIST(FILE("c.mov", "<xxhash64be>cc98257fe4be8f5a</xxhash64be>"
                           "<xxhash64>5a8fbee47f2598cc</xxhash64>")),
    };

    scene_new();
    scene_file("c.mov", "first");
    for (size_t i = 0; i < sizeof lists / sizeof *lists; i++)
        holds(lists[i], "c.mov");
    scene_file("1.mhl", LIST(FILE("c.mov", "<xxhash64be>5a8fbee47f2598cc</xxhash64be>")));
    CHECK(scene_finds(NULL, "altered c.mov; "));
    scene_file("c.mov", "49"); /* xxhsum: 0bfbbc8d2c79f71e */
    scene_file("1.mhl", LIST(FILE("c.mov", "<xxhash64be>bfbbc8d2c79f71e</xxhash64be>")));
    CHECK(scene_finds(NULL, ""));
    scene_end();
}

/* ---- a list beside the folder ---- */

static void list__may_lie_beside_the_folder_that_it_is_of(void)
{
    static const struct {
        const char *list, *found;
    } table[] = {
        { "A001.mhl", "" },
        { "A001_2026-11-28_080901.mhl", "" },
        { "hashes.mhl", "" }, /* there is but one that fits */
    };

    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        const char *name = table[i].list;
        scene_new();
        scene_folder("A001");
        scene_folder("A001/DCIM");
        scene_folder("A002");
        scene_file("A001/DCIM/c.mov", "first");
        scene_file(name, LIST(FILE("DCIM\\c.mov", FIRST)));
        CHECK(scene_finds(NULL, ""));
        scene_file("A001/DCIM/c.mov", "FIRST");
        CHECK(scene_finds(NULL, "altered A001/DCIM/c.mov; "));
        scene_file("A001/DCIM/c.mov", "first");
        scene_file(name, LIST(FILE("DCIM/c.mov", FIRST) FILE("DCIM/d.mov", "<null/>")));
        CHECK(scene_finds(NULL, "missing A001/DCIM/d.mov; "));
        /* Another folder that fits: the list's name decides, or nothing does. */
        scene_file(name, LIST(FILE("DCIM/c.mov", FIRST)));
        scene_folder("A002/DCIM");
        scene_file("A002/DCIM/c.mov", "FIRST");
        CHECK(scene_finds(NULL, i < 2 ? "new A002/DCIM/c.mov; "
                                      : "new A001/DCIM/c.mov; new A002/DCIM/c.mov; "
                                        "moved DCIM/c.mov; "));
        scene_end();
    }
}

/* It was moved into the folder that it lay beside, which has another name by then. */
static void list__may_have_been_moved_into_its_folder(void)
{
    scene_new();
    scene_folder("DCIM");
    scene_file("DCIM/c.mov", "first");
    holds(LIST(FILE("A001/DCIM/c.mov", FIRST)), "DCIM/c.mov");
    holds(LIST(FILE("A001\\DCIM\\c.mov", FIRST)), "DCIM/c.mov");
    scene_file("1.mhl", LIST(FILE("A001/DCIM/c.mov", FIRST) FILE("A001/d.mov", FIRST)));
    CHECK(scene_finds(NULL, "moved d.mov; "));
    scene_file("1.mhl", LIST(FILE("A001/DCIM/c.mov", "<null/>")));
    CHECK(scene_finds(NULL, "new DCIM/c.mov; missing A001/DCIM/c.mov; "));
    scene_end();
}

/* What a list names in its own folder counts, and a proxy stands in for no clip. */
static void list__means_its_own_folder_first(void)
{
    scene_new();
    scene_folder("A001");
    scene_file("A001/c.mov", "proxy");
    scene_file("A001.mhl", LIST(FILE("c.mov", FIRST) FILE("d.mov", FIRST)));
    scene_file("d.mov", "first");
    CHECK(scene_finds(NULL, "new A001/c.mov; moved c.mov; "));
    scene_file("A001.mhl", LIST(FILE("c.mov", "<null/>")));
    CHECK(scene_finds(NULL, "new A001/c.mov; new d.mov; missing c.mov; "));
    scene_end();
}

/* ---- encodings ---- */

static void write_list(const char *text, size_t len)
{
    FILE *f = fopen(scene_path("1.mhl"), "we");

    scene_must(f != NULL && fwrite(text, 1, len, f) == len && fclose(f) == 0, "1.mhl");
}

/* A list of one file, whose name has these bytes in the list and those on the disk. */
static void reads_encoded(const char *encoding, const char *listed, const char *name)
{
    char list[600], altered[100];
    int before = check_failures;
    int len = snprintf(list, sizeof list,
                       "<?xml version=\"1.0\" encoding=\"%s\"?>\n" LIST(FILE("%s", FIRST)),
                       encoding, listed);

    (void)snprintf(altered, sizeof altered, "altered %s; ", name);
    scene_new();
    scene_file(name, "first");
    write_list(list, (size_t)len);
    CHECK(scene_finds(NULL, ""));
    scene_file(name, "FIRST");
    CHECK(scene_finds(NULL, altered));
    scene_end();
    if (check_failures != before)
        printf("# that was %s\n", encoding);
}

static void lists__may_be_in_the_encoding_that_they_name(void)
{
    static const struct {
        const char *encoding, *listed, *name;
    } table[] = {
        { "windows-1251", "\xca\xe0\xe4\xf0.mov", "\xd0\x9a\xd0\xb0\xd0\xb4\xd1\x80.mov" },
        { "windows-1252", "\x80 caf\xe9.mov", "\xe2\x82\xac " COMPOSED ".mov" },
        { "ISO-8859-1", "caf\xe9.mov", COMPOSED ".mov" },
        { "ISO-8859-1", "caf\xe9.mov", DECOMPOSED ".mov" },
        { "iso-8859-5", "\xba\xd0\xd4\xe0.mov", "\xd0\x9a\xd0\xb0\xd0\xb4\xd1\x80.mov" },
        { "EUC-JP", "\xb1\xc7\xb2\xe8.mov", "\xe6\x98\xa0\xe7\x94\xbb.mov" },
        { "EUC-KR", "\xbf\xb5\xc8\xad.mov", "\xec\x98\x81\xed\x99\x94.mov" },
        /* they name one and write UTF-8 */
        { "ISO-8859-1", COMPOSED ".mov", COMPOSED ".mov" },
        { "UTF-16", COMPOSED ".mov", COMPOSED ".mov" },
        { "utf-8", COMPOSED ".mov", COMPOSED ".mov" },
    };

    for (size_t i = 0; i < sizeof table / sizeof *table; i++)
        reads_encoded(table[i].encoding, table[i].listed, table[i].name);
}

/* As Notepad saves "Unicode", and without its mark. */
static void lists__may_be_in_utf16(void)
{
    static const char text[] = "<?xml version=\"1.0\" encoding=\"UTF-16\"?>\r\n" LIST(
        FILE("caf\xe9.mov", FIRST)); /* each byte is its character */

    scene_new();
    for (unsigned how = 0; how < 4; how++) {
        const unsigned big = how & 1, mark = how >> 1;
        char list[2 * sizeof text + 2];
        size_t len = 0;
        if (mark) {
            list[len++] = big ? '\xfe' : '\xff';
            list[len++] = big ? '\xff' : '\xfe';
        }
        for (size_t i = 0; i + 1 < sizeof text; i++) {
            list[len + big] = text[i];
            list[len + 1 - big] = '\0';
            len += 2;
        }
        write_list(list, len);
        scene_file(COMPOSED ".mov", "first");
        CHECK(scene_finds(NULL, ""));
        scene_file(COMPOSED ".mov", "FIRST");
        CHECK(scene_finds(NULL, "altered " COMPOSED ".mov; "));
        write_list(list, len - 1);
        CHECK(scene_finds(NULL, "manifest-broken 1.mhl; altered " COMPOSED ".mov; "));
    }
    scene_end();
}

static void lists__in_no_encoding_that_is_known_are_told(void)
{
    static const char *const lists[] = {
        LIST(FILE("caf\xe9.mov", FIRST)),
        "<?xml version='1.0' encoding='x-nobodys'?>" LIST(FILE("caf\xe9.mov", FIRST)),
        "<?xml version='1.0' encoding='EUC-KR'?>" LIST(FILE("caf\xff\xff.mov", FIRST)),
    };

    scene_new();
    scene_file(COMPOSED ".mov", "first");
    for (size_t i = 0; i < sizeof lists / sizeof *lists; i++) {
        scene_file("1.mhl", lists[i]);
        CHECK(scene_finds(NULL, "manifest-broken 1.mhl; new " COMPOSED ".mov; "));
    }
    scene_end();
}

/* A piece of what is read may end within a character. */
static void lists__that_are_long_name_an_encoding_and_write_another(void)
{
    SL_AUTO_CLEAR(buf) list = sl_buf_upto(1u << 20);

    scene_new();
    scene_file(COMPOSED ".mov", "first");
    for (unsigned shift = 0; shift < 3; shift++) {
        list.len = 0;
        CHECK_EQ(sl_mhl_put_text(&list, "<?xml version='1.0' encoding='ISO-8859-1'?><!--", NULL),
                 SL_OK);
        CHECK_EQ(sl_buf_put(&list, (struct sl_view){ (const uint8_t *)"...", shift }, NULL), SL_OK);
        while (list.len < 600000) {
            bool line = list.len % 1000 < 3;
            CHECK_EQ(sl_mhl_put_text(&list, line ? "--><!--" : "\xe6\x98\xa0", NULL), SL_OK);
        }
        CHECK_EQ(sl_mhl_put_text(&list, "-->" LIST(FILE(COMPOSED ".mov", FIRST)), NULL), SL_OK);
        write_list((const char *)list.at, list.len);
        CHECK(scene_finds(NULL, ""));
    }
    scene_end();
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(paths__may_be_written_as_on_windows_or_from_the_top),
        CASE(names__may_be_composed_on_either_side),
        CASE(names__that_are_there_count_first),
        CASE(names__that_one_list_tells_apart_are_two_files),
        CASE(history__of_decomposed_names_agrees_where_they_are_composed),
        CASE(manifests__may_be_spelled_otherwise_than_in_the_chain),
        CASE(hashes__may_stand_in_either_order_and_without_zeroes),
        CASE(list__may_lie_beside_the_folder_that_it_is_of),
        CASE(list__may_have_been_moved_into_its_folder),
        CASE(list__means_its_own_folder_first),
        CASE(lists__may_be_in_the_encoding_that_they_name),
        CASE(lists__may_be_in_utf16),
        CASE(lists__in_no_encoding_that_is_known_are_told),
        CASE(lists__that_are_long_name_an_encoding_and_write_another),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    return check_run(cases, sizeof cases / sizeof *cases);
}
