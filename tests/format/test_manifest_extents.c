/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Extents that run on through consecutive packs, which only a long part may have.
 */
#include "fixed_keys.h"
#include "format/manifest.h"
#include "format/pack_header.h"

#define PACK UINT64_C(4189056) /* the content of a pack, with k = 1 */

static struct sl_manifest_line line;

static void begin_line(uint64_t pack_bytes)
{
    line = (struct sl_manifest_line){ .path = "a", .path_bytes = 1, .pack_bytes = pack_bytes };
}

static void add(uint64_t pack, uint64_t offset, uint64_t bytes, uint8_t entry)
{
    sl_manifest_line_add_extent(&line, &(struct sl_extent){ pack, offset, bytes, { entry } });
    line.size = line.until += bytes;
}

static sl_rc count_pieces(void *ctx, const struct sl_manifest_line *l, struct sl_err *)
{
    struct sl_manifest_cursor cursor = { 0 };

    for (struct sl_extent x; sl_manifest_next_piece(l, &cursor, &x);)
        ++*(size_t *)ctx;
    return SL_OK;
}

/* Returns the number of pieces that a reader finds in copies of the line, or 0 if it refuses. The
 * part has the packs 10 to 4106. */
static size_t pieces_read(bool is_long, size_t copies)
{
    SL_AUTO_FREE(manifest_writer) *w = NULL;
    SL_AUTO_CLEAR(buf) compressed = sl_buf_upto(1u << 20);
    struct sl_part part = { .is_long = is_long,
                            .pack_count = is_long ? 4097 : 2,
                            .packs = { { .number = 10 }, { .number = 11 } } };
    size_t count = 0;

    CHECK_EQ(sl_manifest_writer_new(&w, NULL), SL_OK);
    for (size_t i = 0; i < copies; i++)
        CHECK_EQ(sl_manifest_add_line(w, &line, NULL), SL_OK);
    part.manifest_raw_bytes = sl_manifest_uncompressed_bytes(w);
    CHECK_EQ(sl_manifest_compress(w, &compressed, NULL), SL_OK);
    part.inline_manifest = sl_buf_view(&compressed);
    part.manifest_bytes = compressed.len;
    sl_sha256_of(part.inline_manifest, part.manifest_hash);
    return sl_manifest_walk(part.inline_manifest, &part, 1, count_pieces, &count, NULL) == SL_OK
               ? count
               : 0;
}

/* MANIFEST-26 */
static void pieces__are_joined_and_split_again(void)
{
    CHECK_EQ(sl_pack_content_bytes(1), PACK);
    for (uint8_t entry = 0; entry < 2; entry++) {
        struct sl_manifest_cursor cursor = { 0 };
        struct sl_extent x;
        begin_line(PACK);
        add(10, 7, PACK - 7, entry);
        for (uint64_t pack = 11; pack < 4106; pack++) {
            add(pack, 0, 1000, entry);
            add(pack, 1000, PACK - 1000, entry);
        }
        add(4106, 0, 5, entry);
        CHECK_EQ(line.extent_count, 1);
        for (uint64_t pack = 10; pack <= 4106; pack++) {
            CHECK(sl_manifest_next_piece(&line, &cursor, &x));
            CHECK(x.pack == pack && x.offset == (pack == 10 ? 7 : 0) && x.entry[0] == entry);
            CHECK_EQ(x.offset + x.bytes, pack == 4106 ? 5 : PACK);
        }
        CHECK(!sl_manifest_next_piece(&line, &cursor, &x));
        CHECK_EQ(pieces_read(true, 1), 4097);
    }
}

static void pieces__stay_apart_unless_they_touch(void)
{
    begin_line(PACK);
    add(10, 0, PACK - 1, 1); /* This is how a smaller pack ends. */
    add(11, 0, PACK, 1);
    add(13, 0, PACK, 1);
    add(14, 0, PACK, 2);
    CHECK_EQ(line.extent_count, 4);
    CHECK_EQ(pieces_read(true, 1), 4);
    begin_line(0);
    add(10, 0, PACK, 0);
    add(11, 0, 1, 0);
    CHECK_EQ(line.extent_count, 2);
    CHECK_EQ(pieces_read(false, 1), 2);
}

/* MANIFEST-14, MANIFEST-15, MANIFEST-22, MANIFEST-27 */
static void extents__do_not_run_on_too_far(void)
{
    begin_line(PACK);
    add(10, 0, PACK + 1, 0);
    CHECK_EQ(pieces_read(true, 1), 2);
    CHECK_EQ(pieces_read(false, 1), 0);
    CHECK_EQ(pieces_read(true, 2), 0);
    begin_line(PACK);
    add(4106, 0, PACK + 1, 0);
    CHECK_EQ(pieces_read(true, 1), 0);
    begin_line(PACK);
    add(10, PACK, 1, 1);
    CHECK_EQ(pieces_read(true, 1), 0);
    begin_line(PACK);
    add(10, 0, 2 * PACK, 1);
    add(11, 5, 1, 1);
    CHECK_EQ(pieces_read(true, 1), 0);
    begin_line(PACK);
    add(10, 0, 4097 * PACK, 1);
    CHECK_EQ(pieces_read(true, 2), 2 * 4097);
    CHECK_EQ(pieces_read(true, 3), 0);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(pieces__are_joined_and_split_again),
        CASE(pieces__stay_apart_unless_they_touch),
        CASE(extents__do_not_run_on_too_far),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    return check_run(cases, sizeof cases / sizeof *cases);
}
