/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Files that lists know under another name: sorted or renamed since, or named from a folder of
 * reports beside them.
 */
#include "mhl/fixture.h"

#define FIRST        "<md5>8b04d5e3775d298e78455efc5ca404d5</md5>" /* md5sum of "first" */
#define HASH(path)   "<hash><file>" path "</file><size>5</size>" FIRST "</hash>"
#define LIST(hashes) "<hashlist version=\"1.1\">" hashes "</hashlist>"

static void finds(const char *want, const char *detail, bool agrees)
{
    struct scene_found f;

    CHECK_EQ(scene_check(NULL, &f, NULL), SL_OK);
    if (strcmp(f.text, want) != 0 || strcmp(f.detail, detail) != 0)
        printf("# '%s' (%s), not '%s' (%s)\n", f.text, f.detail, want, detail);
    CHECK(strcmp(f.text, want) == 0 && strcmp(f.detail, detail) == 0);
    CHECK_EQ(f.agrees, agrees);
}

static void missing_files__are_found_by_their_bytes(void)
{
    scene_new();
    scene_folder("Video");
    scene_folder("Receipts");
    scene_file("Video/c (1).mov", "first");
    scene_file("Receipts/source.mhl", LIST(HASH("DCIM/c.mov")));
    finds("new Video/c (1).mov; moved Receipts/DCIM/c.mov; ",
          "a file with the same content is at 'Video/c (1).mov'", true);
    scene_file("top.mhl", LIST(HASH("Video/c (1).mov")));
    finds("moved Receipts/DCIM/c.mov; ", "a file with the same content is at 'Video/c (1).mov'",
          true);
    scene_file("Video/c (1).mov", "FIRST"); /* of the same size */
    finds("altered Video/c (1).mov; missing Receipts/DCIM/c.mov; ", "", false);
    scene_end();
}

/* Two that are lost with the same content, and a hash that may stand either way round. */
static void missing_files__are_found_whatever_hash_they_have(void)
{
    static const char both[] = "<sha1>e0996a37c13d44c3b06074939d43fa3759bd32c1</sha1>" FIRST;
    static const char *const hashes[] = {
        FIRST,
        "<xxhash64>cc98257fe4be8f5a</xxhash64>",
        "<xxhash64>5a8fbee47f2598cc</xxhash64>",
        "<xxhash64be>cc98257fe4be8f5a</xxhash64be>",
        both,
    };

    scene_new();
    scene_file("now.mov", "first");
    for (size_t i = 0; i < sizeof hashes / sizeof *hashes; i++) {
        char list[600];
        (void)snprintf(list, sizeof list,
                       LIST("<hash><file>a.mov</file><size>5</size>%s</hash>"
                            "<hash><file>b.mov</file><size>5</size>%s</hash>"),
                       hashes[i], hashes[i]);
        scene_file("1.mhl", list);
        finds("new now.mov; moved a.mov; moved b.mov; ",
              "a file with the same content is at 'now.mov'", true);
    }
    scene_file("1.mhl", LIST("<hash><file>a.mov</file><size>5</size></hash>"));
    finds("new now.mov; missing a.mov; ", "", false);
    scene_end();
}

static void lists__in_a_folder_of_reports_name_what_lies_beside_it(void)
{
    scene_new();
    scene_folder("A001");
    scene_folder("A001/Clips");
    scene_folder("A001/Reports");
    scene_file("A001/Clips/c.mov", "first");
    scene_file("A001/Reports/1.mhl", LIST(HASH("../Clips/c.mov")));
    finds("", "", true);
    scene_file("A001/Reports/1.mhl", LIST(HASH("..\\Clips\\c.mov")));
    finds("", "", true);
    scene_file("A001/Reports/1.mhl", LIST(HASH("../../A001/Clips/c.mov")));
    finds("", "", true);
    scene_file("A001/Clips/c.mov", "FIRST");
    finds("altered A001/Clips/c.mov; ", "md5 in '1.mhl'", false);
    scene_file("A001/Reports/1.mhl", LIST(HASH("../../../c.mov")));
    finds("path-unsafe A001/Reports/1.mhl; new A001/Clips/c.mov; ", "", false);
    scene_end();
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(missing_files__are_found_by_their_bytes),
        CASE(missing_files__are_found_whatever_hash_they_have),
        CASE(lists__in_a_folder_of_reports_name_what_lies_beside_it),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    return check_run(cases, sizeof cases / sizeof *cases);
}
