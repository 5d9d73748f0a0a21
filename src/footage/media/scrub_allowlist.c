/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks the segments of a JPEG (ITU T.81, annex B), the chunks of a PNG and the boxes of an MP4
 * against short allow-lists.
 */
#include "media/scrub_allowlist.h"

#include "media/mp4_internal.h"

#define DEPTH_MAX 12u

static uint16_t read_be16(struct sl_cur *c)
{
    return __builtin_bswap16(sl_cur_u16(c));
}

/* ---- checking that a JPEG has only allowed segments ---- */

enum {
    JPEG_BEGIN = 0xffd8,
    JPEG_END = 0xffd9,
    JPEG_SCAN = 0xffda,
    JPEG_QUANTIZATION = 0xffdb,
    JPEG_HUFFMAN = 0xffc4,
    JPEG_FRAME = 0xffc0,
    JPEG_RESTART_INTERVAL = 0xffdd,
    JPEG_JFIF = 0xffe0,
    JFIF_BYTES = 14, /* size of a JFIF segment without a thumbnail */
};

/* Skips the compressed image data, up to the next marker that is not a restart marker. */
static void skip_jpeg_scan_data(struct sl_cur *c)
{
    while (!c->failed && c->left >= 2 &&
           (c->at[0] != 0xff || c->at[1] == 0 || (c->at[1] & 0xf8) == 0xd0))
        (void)sl_cur_take(c, 1);
}

bool scrub_allowlist_accepts_jpeg(struct sl_view in)
{
    struct sl_cur c = sl_cur_over(in);

    if (read_be16(&c) != JPEG_BEGIN)
        return false;
    while (!c.failed) {
        unsigned marker = read_be16(&c);
        if (marker == JPEG_END)
            return sl_cur_done(&c);
        unsigned bytes = read_be16(&c);
        struct sl_view body = sl_cur_take(&c, bytes >= 2 ? bytes - 2 : SIZE_MAX);
        if (marker == JPEG_SCAN)
            skip_jpeg_scan_data(&c);
        else if (marker == JPEG_JFIF ? body.len != JFIF_BYTES
                                     : marker != JPEG_QUANTIZATION && marker != JPEG_HUFFMAN &&
                                           marker != JPEG_FRAME && marker != JPEG_RESTART_INTERVAL)
            return false;
    }
    return false;
}

/* ---- checking that a PNG has only allowed chunks ---- */

bool scrub_allowlist_accepts_png(struct sl_view in)
{
    static const uint32_t allowed_chunks[] = {
        BOX('I', 'H', 'D', 'R'), BOX('I', 'D', 'A', 'T'), BOX('p', 'H', 'Y', 's'),
        BOX('s', 'R', 'G', 'B'), BOX('g', 'A', 'M', 'A'), BOX('c', 'H', 'R', 'M'),
        BOX('c', 'I', 'C', 'P'),
    };
    struct sl_cur c = sl_cur_over(in);

    uint32_t magic_start = mp4_read_u32(&c), magic_end = mp4_read_u32(&c);
    if (magic_start != BOX(0x89, 'P', 'N', 'G') || magic_end != BOX('\r', '\n', 0x1a, '\n'))
        return false;
    while (!c.failed) {
        uint32_t bytes = mp4_read_u32(&c), type = mp4_read_u32(&c);
        bool allowed = false;
        /* The chunk's data is followed by a 4-byte CRC. */
        (void)sl_cur_take(&c, (size_t)bytes + 4);
        if (type == BOX('I', 'E', 'N', 'D'))
            return bytes == 0 && sl_cur_done(&c);
        for (size_t i = 0; i < sizeof allowed_chunks / sizeof *allowed_chunks; i++)
            allowed |= type == allowed_chunks[i];
        if (!allowed)
            return false;
    }
    return false;
}

/* ---- checking that an MP4 index has only allowed boxes ---- */

enum box_content {
    HOLDS_VALUES,
    HOLDS_BOXES, /* child boxes, after `fixed_bytes` of the box's own fields */
    HOLDS_TIMES, /* creation and modification times */
    HOLDS_NOTHING,
};

static const struct box_kind {
    uint32_t type;
    enum box_content content;
    unsigned fixed_bytes;
} ALLOWED_BOXES[] = {
    { BOX('m', 'o', 'o', 'v'), HOLDS_BOXES, 0 },  { BOX('m', 'v', 'h', 'd'), HOLDS_TIMES, 0 },
    { BOX('t', 'r', 'a', 'k'), HOLDS_BOXES, 0 },  { BOX('t', 'k', 'h', 'd'), HOLDS_TIMES, 0 },
    { BOX('e', 'd', 't', 's'), HOLDS_BOXES, 0 },  { BOX('e', 'l', 's', 't'), HOLDS_VALUES, 0 },
    { BOX('m', 'd', 'i', 'a'), HOLDS_BOXES, 0 },  { BOX('m', 'd', 'h', 'd'), HOLDS_TIMES, 0 },
    { BOX('h', 'd', 'l', 'r'), HOLDS_VALUES, 0 }, { BOX('m', 'i', 'n', 'f'), HOLDS_BOXES, 0 },
    { BOX('v', 'm', 'h', 'd'), HOLDS_VALUES, 0 }, { BOX('s', 'm', 'h', 'd'), HOLDS_VALUES, 0 },
    { BOX('d', 'i', 'n', 'f'), HOLDS_BOXES, 0 },  { BOX('d', 'r', 'e', 'f'), HOLDS_BOXES, 8 },
    { BOX('u', 'r', 'l', ' '), HOLDS_VALUES, 0 }, { BOX('s', 't', 'b', 'l'), HOLDS_BOXES, 0 },
    { BOX('s', 't', 's', 'd'), HOLDS_BOXES, 8 },  { BOX('a', 'v', 'c', '1'), HOLDS_BOXES, 78 },
    { BOX('a', 'v', 'c', 'C'), HOLDS_VALUES, 0 }, { BOX('c', 'o', 'l', 'r'), HOLDS_VALUES, 0 },
    { BOX('p', 'a', 's', 'p'), HOLDS_VALUES, 0 }, { BOX('f', 'i', 'e', 'l'), HOLDS_VALUES, 0 },
    { BOX('b', 't', 'r', 't'), HOLDS_VALUES, 0 }, { BOX('m', 'p', '4', 'a'), HOLDS_BOXES, 28 },
    { BOX('e', 's', 'd', 's'), HOLDS_VALUES, 0 }, { BOX('s', 't', 't', 's'), HOLDS_VALUES, 0 },
    { BOX('c', 't', 't', 's'), HOLDS_VALUES, 0 }, { BOX('s', 't', 's', 's'), HOLDS_VALUES, 0 },
    { BOX('s', 't', 's', 'c'), HOLDS_VALUES, 0 }, { BOX('s', 't', 's', 'z'), HOLDS_VALUES, 0 },
    { BOX('s', 't', 'c', 'o'), HOLDS_VALUES, 0 }, { BOX('u', 'd', 't', 'a'), HOLDS_BOXES, 0 },
    { BOX('m', 'e', 't', 'a'), HOLDS_BOXES, 4 },  { BOX('i', 'l', 's', 't'), HOLDS_NOTHING, 0 },
};

static const struct box_kind *find_allowed_box(uint32_t type)
{
    for (size_t i = 0; i < sizeof ALLOWED_BOXES / sizeof *ALLOWED_BOXES; i++)
        if (ALLOWED_BOXES[i].type == type)
            return &ALLOWED_BOXES[i];
    return NULL;
}

/* Returns whether the box has version 0, and its creation and modification times are both zero. */
static bool has_zero_timestamps(struct sl_view body)
{
    struct sl_cur c = sl_cur_over(body);
    uint8_t version = sl_cur_u8(&c);

    (void)sl_cur_take(&c, 3);
    uint32_t created = mp4_read_u32(&c), modified = mp4_read_u32(&c);
    return !c.failed && version == 0 && created == 0 && modified == 0;
}

static bool has_only_allowed_boxes(struct sl_view in, unsigned depth)
{
    struct sl_cur c = sl_cur_over(in);
    struct mp4_box b;

    while (mp4_next_box(&c, &b)) {
        const struct box_kind *k = find_allowed_box(b.type);
        if (k == NULL || depth == DEPTH_MAX || (k->content == HOLDS_NOTHING && b.body.len > 0) ||
            (k->content == HOLDS_TIMES && !has_zero_timestamps(b.body)))
            return false;
        if (k->content != HOLDS_BOXES)
            continue;
        if (b.body.len < k->fixed_bytes)
            return false;
        const struct sl_view inner = { b.body.at + k->fixed_bytes, b.body.len - k->fixed_bytes };
        if (!has_only_allowed_boxes(inner, depth + 1))
            return false;
    }
    return sl_cur_done(&c);
}

bool scrub_allowlist_accepts_mp4_index(struct sl_view in)
{
    return in.len > 0 && has_only_allowed_boxes(in, 0);
}
