/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists and supplements of every length come back as they were stored (home/packing_list.h).
 */
#include "home/packing_list.h"

#include <glob.h>

#include "home/fixture.h"

#define SALT_AND_TAG_BYTES 48u

static const uint8_t ENTRY_HASH[SL_SHA256_BYTES] = { 1 };
static uint8_t noise[SL_PACKING_LIST_PACKS_MAX * SL_PACKING_LIST_HEAD_BYTES];
static const struct {
    uint16_t packs, rows;
} LENGTHS[] = { { 0, 65 }, { 65, 65 }, { 66, 130 }, { 260, 260 }, { 4097, 4160 } };

static size_t content_bytes_of(const char *name_pattern)
{
    char pattern[FOLDER_TEXT + 64];
    glob_t files = { 0 };
    struct stat st = { 0 };

    (void)snprintf(pattern, sizeof pattern, "%s/*/*/packing/%s", dir, name_pattern);
    CHECK(glob(pattern, 0, NULL, &files) == 0 && stat(files.gl_pathv[0], &st) == 0);
    globfree(&files);
    return (size_t)st.st_size - SALT_AND_TAG_BYTES;
}

static sl_rc take_id(void *ctx, const struct sl_id *id, struct sl_err *)
{
    *(struct sl_id *)ctx = *id;
    return SL_OK;
}

/* PLIST-13 */
static void list__has_whole_blocks_of_rows(void)
{
    SL_AUTO_FREE(packing_lists) *lists = NULL;
    struct sl_packing_list list = { .keeper_count = SL_KEEPERS_MAX,
                                    .shards = (const struct sl_listed_shard *)noise };
    const size_t row_bytes = SL_KEEPERS_MAX * sizeof *list.shards;

    sl_session_roll_number(ENTRY_HASH, list.number);
    CHECK_EQ(sl_packing_lists_open(home, vault, true, &lists, NULL), SL_OK);
    for (size_t i = 0; i < sizeof LENGTHS / sizeof *LENGTHS; i++) {
        struct sl_packing_list got = { 0 };
        struct sl_id id = { 0 };
        list.pack_count = LENGTHS[i].packs;
        CHECK_EQ(sl_packing_lists_store_uncommitted(lists, ENTRY_HASH, &list, NULL), SL_OK);
        CHECK_EQ(sl_packing_lists_commit(lists, ENTRY_HASH, NULL), SL_OK);
        CHECK_EQ(sl_packing_lists_each_committed_id(lists, take_id, &id, NULL), SL_OK);
        CHECK_EQ(sl_packing_lists_load(lists, &id, &got, NULL), SL_OK);
        CHECK(got.pack_count == list.pack_count && got.shards != NULL &&
              memcmp(got.shards, noise, got.pack_count * row_bytes) == 0);
        CHECK_EQ(content_bytes_of("*.list"), 63u + (1u + LENGTHS[i].rows) * row_bytes);
    }
}

/* PLIST-13 */
static void supplement__has_whole_blocks_of_rows(void)
{
    SL_AUTO_FREE(packing_lists) *lists = NULL;
    struct sl_supplement s = { .entry = noise, .is_part = true, .heads = noise };
    const struct sl_id *disk = &vault->keepers[0].id;

    CHECK_EQ(sl_packing_lists_open(home, vault, true, &lists, NULL), SL_OK);
    for (size_t i = 0; i < sizeof LENGTHS / sizeof *LENGTHS; i++) {
        SL_AUTO_CLEAR(buf) ids = sl_buf_upto(SL_ID_BYTES);
        struct sl_supplement got = { 0 };
        s.pack_count = LENGTHS[i].packs;
        CHECK_EQ(sl_packing_lists_store_supplement(lists, ENTRY_HASH, disk, &s, NULL), SL_OK);
        CHECK_EQ(sl_packing_lists_list_supplements(lists, disk, &ids, NULL), SL_OK);
        CHECK_EQ(sl_packing_lists_load_supplement(lists, (struct sl_id *)ids.at, disk, &got, NULL),
                 SL_OK);
        CHECK(got.pack_count == s.pack_count && got.heads != NULL &&
              memcmp(got.heads, noise, (size_t)got.pack_count * SL_PACKING_LIST_HEAD_BYTES) == 0);
        CHECK_EQ(content_bytes_of("*.????????"),
                 31u + SL_STORED_ENTRY_BYTES + LENGTHS[i].rows * SL_PACKING_LIST_HEAD_BYTES);
    }
}

/* Before version 3, the number of packs has one byte. */
static void list__of_version_2_is_read(void)
{
    enum { AT_NUMBER = 28, AT_KEEPERS = 56, AT_PACKS = 57, AT_ROWS = 74 };
    uint8_t plain[62 + 32 + 65 * 32] = "SLPLIST\n\2";
    struct sl_packing_list got = { 0 };
    char number[SL_ROLL_NUMBER_TEXT];

    sl_session_roll_number(ENTRY_HASH, number);
    memcpy(plain + AT_NUMBER, number, sizeof number - 1);
    plain[AT_KEEPERS] = 1;
    plain[AT_PACKS] = 65;
    CHECK_EQ(sl_packing_list_parse((struct sl_view){ plain, sizeof plain }, &got, NULL), SL_OK);
    CHECK(got.pack_count == 65 && (const uint8_t *)got.shards == plain + AT_ROWS);
}

static void supplement__of_version_1_is_read(void)
{
    enum { AT_IS_PART = 12, AT_PACKS = 13, AT_ENTRY = 30, ROWS = 65 * SL_PACKING_LIST_HEAD_BYTES };
    static uint8_t plain[AT_ENTRY + SL_STORED_ENTRY_BYTES + 2 * ROWS] = "SLSUPPL\n\1";
    struct sl_supplement got = { 0 };

    plain[AT_IS_PART] = 1;
    plain[AT_PACKS] = 65;
    const struct sl_view one_block = { plain, sizeof plain - ROWS };
    CHECK_EQ(sl_packing_list_parse_supplement(one_block, &got, NULL), SL_OK);
    CHECK(got.pack_count == 65 && got.entry == plain + AT_ENTRY);
    plain[AT_PACKS] = 66;
    const struct sl_view two_blocks = { plain, sizeof plain };
    CHECK_EQ(sl_packing_list_parse_supplement(two_blocks, &got, NULL), SL_E_BROKEN);
}

static int report_ten_mebibytes(void *, int, struct sl_os_space *ret)
{
    *ret = (struct sl_os_space){ .free_bytes = 10u << 20, .total_bytes = 1u << 30 };
    return 0;
}

/* PLIST-3 */
static void supplement__leaves_the_reserve_free(void)
{
    struct sl_os os = *sl_os_real();
    SL_AUTO_FREE(home) *stick = NULL;
    SL_AUTO_FREE(packing_lists) *lists = NULL;
    struct sl_supplement s = { .entry = noise, .is_part = true, .heads = noise, .pack_count = 65 };
    const struct sl_id *disk = &vault->keepers[0].id;

    os.space = report_ten_mebibytes;
    CHECK_EQ(sl_home_open(&os, dir, false, &stick, NULL), SL_OK);
    CHECK_EQ(sl_packing_lists_open(stick, vault, true, &lists, NULL), SL_OK);
    CHECK_EQ(sl_packing_lists_store_supplement(lists, ENTRY_HASH, disk, &s, NULL), SL_OK);
    s.pack_count = SL_PACKING_LIST_PACKS_MAX;
    CHECK_EQ(sl_packing_lists_store_supplement(lists, ENTRY_HASH, disk, &s, NULL), SL_E_SYSTEM);
}

int main(void)
{
    static const struct check_case cases[] = { CASE(list__has_whole_blocks_of_rows),
                                               CASE(supplement__has_whole_blocks_of_rows),
                                               CASE(list__of_version_2_is_read),
                                               CASE(supplement__of_version_1_is_read),
                                               CASE(supplement__leaves_the_reserve_free) };

    for (size_t i = 0; i < sizeof noise; i++)
        noise[i] = (uint8_t)(i % 251);
    return home_run(NULL, cases, sizeof cases / sizeof *cases);
}
