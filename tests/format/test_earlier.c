/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parts that refer to packs of earlier ones: extents with a fourth item, and what care is told of
 * them.
 */
#include <zstd.h>

#include "fixed_keys.h"
#include "format/internal.h"
#include "format/manifest.h"

#define E16   "eeeeeeeeeeeeeeee"
#define ENTRY "\"" E16 E16 E16 E16 "\""
#define D16   "dddddddddddddddd"
#define OTHER "\"" D16 D16 D16 D16 "\""
#define ZERO                                                                                       \
    "\"00000000000000000000000000000000"                                                           \
    "00000000000000000000000000000000\""
#define HEX32 "0123456789abcdef0123456789abcdef"

/* ---- manifests ---- */

static struct {
    size_t count;
    struct sl_manifest_line last;
} seen;

static sl_rc see(void *who, const struct sl_manifest_line *line, struct sl_err *err)
{
    (void)who;
    (void)err;
    seen.last = *line;
    seen.count++;
    return SL_OK;
}

/* As the manifest of a part that has packs 10 and 11, of two slices. */
static sl_rc walk(struct sl_view text, struct sl_err *err)
{
    static uint8_t packed[1u << 20];
    struct sl_part part = { .pack_count = 2, .manifest_raw_bytes = text.len };
    size_t len = ZSTD_compress(packed, sizeof packed, text.at, text.len, 1);

    part.packs[0].number = 10;
    part.packs[1].number = 11;
    part.manifest_offset = 1000;
    part.manifest_bytes = len;
    sl_sha256_of(view_of(packed, len), part.manifest_hash);
    seen.count = 0;
    return sl_manifest_walk(view_of(packed, len), &part, 2, see, NULL, err);
}

/* A file of five bytes that lie there. */
static void add_file(struct sl_buf *to, const char *extents)
{
    char line[4096];

    (void)snprintf(line, sizeof line,
                   "{\"path\":\"a\",\"type\":\"file\",\"mode\":420,\"mtime\":[1,2],\"size\":5,"
                   "\"sha256\":\"" HEX32 HEX32 "\",\"xxh128\":\"" HEX32 "\",\"extents\":[%s]}\n",
                   extents);
    CHECK_EQ(sl_buf_put(to, view_text(line), NULL), SL_OK);
}

static sl_rc walk_one(const char *extents, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(65536);

    add_file(&text, "[10,0,5]");
    add_file(&text, extents);
    return walk(sl_buf_view(&text), err);
}

static void extents__may_lie_in_earlier_parts(void)
{
    static const char *const good[] = {
        "[3,0,5," ENTRY "]",
        "[10,0,5," ENTRY "]",                   /* its number says nothing: another session's */
        "[99,0,2," ENTRY "],[1,0,3," OTHER "]", /* parts may stand in any order */
        "[3,0,2," ENTRY "],[3,2,1," ENTRY "],[4,0,2," ENTRY "]",
        "[3,0,2," ENTRY "],[10,5,3]",
        "[3,67026827,5," ENTRY "]", /* the session may be one of sixteen slices */
    };

    for (size_t i = 0; i < sizeof good / sizeof *good; i++) {
        struct sl_err err = { 0 };
        CHECK_EQ(walk_one(good[i], &err), SL_OK);
        CHECK_EQ(seen.count, 2);
        CHECK(sl_extent_is_in_earlier_part(&seen.last.extents[0]));
        if (err.text[0] != '\0')
            printf("# %s: %s\n", good[i], err.text);
    }
}

static void extents__in_earlier_parts_are_refused_when_they_cannot_be(void)
{
    static const struct {
        const char *why, *extents;
    } bad[] = {
        { "MANIFEST-12 a fifth item", "[3,0,5," ENTRY ",1]" },
        { "MANIFEST-12 no bytes", "[3,0,0," ENTRY "],[3,0,5," ENTRY "]" },
        { "MANIFEST-15 past the largest pack", "[3,67026828,5," ENTRY "]" },
        { "MANIFEST-15 far past it", "[3,9223372036854775807,5," ENTRY "]" },
        { "MANIFEST-21 a number", "[3,0,5,7]" },
        { "MANIFEST-21 null", "[3,0,5,null]" },
        { "MANIFEST-21 too short", "[3,0,5,\"" E16 "\"]" },
        { "MANIFEST-21 upper case", "[3,0,5,\"" E16 E16 E16 "EEEEEEEEEEEEEEEE\"]" },
        { "MANIFEST-21 zero", "[3,0,5," ZERO "]" },
        { "MANIFEST-22 packs that fall", "[4,0,2," ENTRY "],[3,0,3," ENTRY "]" },
        { "MANIFEST-22 overlapping", "[3,0,3," ENTRY "],[3,2,2," ENTRY "]" },
        { "MANIFEST-22 a part that comes again",
          "[3,0,2," ENTRY "],[3,0,1," OTHER "],[4,0,2," ENTRY "]" },
        { "MANIFEST-14 its own packs rise all the same", "[3,0,2," ENTRY "],[10,4,3]" },
    };

    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        struct sl_err err = { 0 };
        sl_rc rc = walk_one(bad[i].extents, &err);
        if (rc != SL_E_BROKEN || seen.count != 1 || strstr(err.text, "line 2") == NULL) {
            printf("# %s: %d after %zu: %s\n", bad[i].why, (int)rc, seen.count, err.text);
            check_that(0, "refused, by its number", __FILE__, __LINE__);
        }
    }
}

/* MANIFEST-23 at its edge. */
static void manifests__refer_to_128_earlier_parts_at_most(void)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(1u << 20);
    char extent[128];
    struct sl_err err = { 0 };

    for (unsigned twice = 0; twice < 2; twice++)
        for (unsigned i = 1; i <= 128; i++) {
            (void)snprintf(extent, sizeof extent, "[0,0,5,\"%064x\"]", i);
            add_file(&text, extent);
        }
    CHECK_EQ(walk(sl_buf_view(&text), &err), SL_OK);
    CHECK_EQ(seen.count, 256);
    add_file(&text, "[0,0,5," ENTRY "]");
    CHECK_EQ(walk(sl_buf_view(&text), &err), SL_E_BROKEN);
    CHECK(strstr(err.text, "line 257") != NULL);
}

/* The writer's longest line, with a hash in every extent, is one that can be read. */
static void line__of_130_extents_in_earlier_parts_survives(void)
{
    static struct sl_manifest_line l = { .type = SL_MANIFEST_FILE, .mode = 0644 }, back;
    SL_AUTO_CLEAR(buf) b = sl_buf_upto(SL_MANIFEST_LINE_MAX);
    SL_AUTO_FREE(manifest_writer) *w = NULL;

    memset(l.path, 1, SL_PATH_MAX); /* each escaped */
    l.path_bytes = SL_PATH_MAX;
    l.extent_count = SL_MANIFEST_EXTENTS_MAX;
    for (size_t i = 0; i < l.extent_count; i++) {
        l.extents[i] = (struct sl_extent){ .pack = INT64_MAX - 1000 + i, .bytes = 67026000 };
        memset(l.extents[i].entry, 0xee, SL_SHA256_BYTES);
        l.size += l.extents[i].bytes;
    }
    l.until = l.size;
    CHECK_EQ(sl_manifest_line_write(&l, &b, NULL), SL_OK);
    CHECK_EQ(sl_manifest_line_read(view_of(b.at, b.len - 1), &back, NULL), SL_OK);
    CHECK(memcmp(back.extents, l.extents, sizeof l.extents) == 0);
    CHECK_EQ(sl_manifest_writer_new(&w, NULL), SL_OK);
    while (sl_manifest_add_line(w, &l, NULL) == SL_OK) /* it says that it is full before it is */
        ;
    CHECK(sl_manifest_uncompressed_bytes(w) <= SL_MANIFEST_RAW_MAX);
    CHECK(sl_manifest_uncompressed_bytes(w) > SL_MANIFEST_RAW_MAX - 2 * b.len);
}

/* ---- what care is told ---- */

static const uint8_t A[SL_SHA256_BYTES] = { 0xaa }, B[SL_SHA256_BYTES] = { 0xbb };

/* PART-14, and how a writer keeps PART-15: in whatever order packs are named, they are there once,
 * sorted and joined. */
static void refer__joins_what_touches(void)
{
    static const uint64_t packs[] = { 5, 7, 6, 5, 9, 4, 8, 7, 20 };
    struct sl_part_journal_body care = { .first_pack = 1 }, back;
    SL_AUTO_CLEAR(buf) b = sl_buf_upto(4096);

    for (size_t i = 0; i < sizeof packs / sizeof *packs; i++) {
        CHECK(sl_part_add_reused_pack(&care, B, packs[i]));
        CHECK(sl_part_add_reused_pack(&care, A, packs[i] + 1));
        b.len = 0;
        CHECK_EQ(sl_part_journal_body_write(&care, &b, NULL), SL_OK);
    }
    CHECK_EQ(care.earlier_count, 4);
    CHECK_EQ(b.len, 32 + 4 * 44);
    CHECK_EQ(sl_part_journal_body_read(sl_buf_view(&b), &back, NULL), SL_OK);
    CHECK_EQ(back.earlier_count, 4);
    CHECK(back.earlier[0].first_pack == 5 && back.earlier[0].pack_count == 6);
    CHECK(back.earlier[1].first_pack == 21 && back.earlier[1].pack_count == 1);
    CHECK(back.earlier[2].first_pack == 4 && back.earlier[2].pack_count == 6);
    CHECK(memcmp(back.earlier[1].entry, A, 32) == 0 && memcmp(back.earlier[2].entry, B, 32) == 0);
}

static void refer__says_when_there_is_no_room(void)
{
    struct sl_part_journal_body care = { .first_pack = 1 }, before;

    for (uint64_t i = 0; i < SL_PART_EARLIER_MAX; i++)
        CHECK(sl_part_add_reused_pack(&care, A, 2 * i));
    before = care;
    CHECK(!sl_part_add_reused_pack(&care, A, 1000));
    CHECK(!sl_part_add_reused_pack(&care, B, 0));
    CHECK(memcmp(&before, &care, sizeof care) == 0);
    CHECK(sl_part_add_reused_pack(&care, A, 2)); /* is there */
    CHECK(sl_part_add_reused_pack(&care, A, 3)); /* closes a gap */
    CHECK(sl_part_add_reused_pack(&care, B, 0)); /* so there is room again */
    CHECK_EQ(care.earlier_count, SL_PART_EARLIER_MAX);
}

/* PART-11, PART-14 */
static void part_care__refuses_packs_that_cannot_be(void)
{
    static const struct {
        const char *why;
        size_t at;
        uint8_t byte;
    } damage[] = {
        { "no packs", 32 + 40, 0 },
        { "1280 packs", 32 + 41, 5 },
        { "it touches the next", 32 + 40, 5 },
        { "it reaches into the next", 32 + 40, 6 },
        { "it stands behind the next", 32 + 32, 50 },
        { "its part stands behind the next one's", 32, 0xbc },
        { "its part is none", 32, 0 },
    };
    struct sl_part_journal_body care = { .first_pack = 1 }, back = { .verified = 77 };
    SL_AUTO_CLEAR(buf) b = sl_buf_upto(8192);

    CHECK(sl_part_add_reused_pack(&care, A, 10) && sl_part_add_reused_pack(&care, A, 15));
    CHECK(sl_part_add_reused_pack(&care, B, 3));
    CHECK_EQ(sl_part_journal_body_write(&care, &b, NULL), SL_OK);
    CHECK_EQ(sl_part_journal_body_read(sl_buf_view(&b), &back, NULL), SL_OK);
    back.verified = 77;
    for (size_t i = 0; i < sizeof damage / sizeof *damage; i++) {
        uint8_t was = b.at[damage[i].at];
        b.at[damage[i].at] = damage[i].byte;
        if (sl_part_journal_body_read(sl_buf_view(&b), &back, NULL) != SL_E_BROKEN) {
            printf("# %s\n", damage[i].why);
            check_that(0, "refused", __FILE__, __LINE__);
        }
        b.at[damage[i].at] = was;
    }
    for (size_t len = 33; len < b.len; len++)
        if ((len - 32) % 44 != 0)
            CHECK_EQ(sl_part_journal_body_read(view_of(b.at, len), &back, NULL), SL_E_BROKEN);
    CHECK_EQ(back.verified, 77);
    care.earlier_count = 0;
    for (uint64_t i = 0; i < SL_PART_EARLIER_MAX; i++)
        CHECK(sl_part_add_reused_pack(&care, A, 2 * i));
    b.len = 0;
    CHECK_EQ(sl_part_journal_body_write(&care, &b, NULL), SL_OK);
    CHECK_EQ(sl_part_journal_body_read(sl_buf_view(&b), &back, NULL), SL_OK);
    struct sl_buf one_more = sl_buf_upto(8192);
    CHECK_EQ(sl_buf_put(&one_more, sl_buf_view(&b), NULL), SL_OK);
    CHECK_EQ(sl_buf_put(&one_more, view_of(b.at + b.len - 44, 44), NULL), SL_OK);
    one_more.at[one_more.len - 44] = 0xbb;
    CHECK_EQ(sl_part_journal_body_read(sl_buf_view(&one_more), &back, NULL), SL_E_BROKEN);
    sl_buf_clear(&one_more);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(extents__may_lie_in_earlier_parts),
        CASE(extents__in_earlier_parts_are_refused_when_they_cannot_be),
        CASE(manifests__refer_to_128_earlier_parts_at_most),
        CASE(line__of_130_extents_in_earlier_parts_survives),
        CASE(refer__joins_what_touches),
        CASE(refer__says_when_there_is_no_room),
        CASE(part_care__refuses_packs_that_cannot_be),
    };

    fixed_start();
    return check_run(cases, sizeof cases / sizeof *cases);
}
