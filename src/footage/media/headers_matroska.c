/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads the track headers and chapters of a Matroska or WebM file (RFC 9559). See headers.h.
 */
#include "base/own.h"
#include "media/headers.h"

#define ELEMENT_MAX (64u << 20)

enum {
    SEGMENT = 0x18538067,
    TRACKS = 0x1654ae6b,
    TRACK_ENTRY = 0xae,
    TRACK_TYPE = 0x83,
    FLAG_ENABLED = 0xb9,
    VIDEO = 0xe0,
    ALPHA_MODE = 0x53c0,
    CROP_BOTTOM = 0x54aa,
    CROP_TOP = 0x54bb,
    CROP_LEFT = 0x54cc,
    CROP_RIGHT = 0x54dd,
    CHAPTERS = 0x1043a770,
    EDITION_ENTRY = 0x45b9,
    EDITION_ORDERED = 0x45dd,
};

struct element {
    uint64_t id;
    struct sl_view body;
};

/* Reads a variable-length integer. An element id keeps the bit that marks its length; a size does
 * not. */
static uint64_t read_vint(struct sl_cur *c, bool is_id)
{
    uint64_t value = sl_cur_u8(c), marker = 0x80;

    c->failed |= value == 0;
    while (!c->failed && (value & marker) == 0) {
        value = value << 8 | sl_cur_u8(c);
        marker <<= 7;
    }
    return is_id ? value : value & (marker - 1);
}

static bool next_ebml_element(struct sl_cur *c, struct element *ret)
{
    ret->id = read_vint(c, true);
    uint64_t size = read_vint(c, false);
    ret->body = sl_cur_take(c, size <= c->left ? (size_t)size : SIZE_MAX);
    return !c->failed;
}

/* Returns the value of an unsigned child element, or `fallback` if there is none. */
static uint32_t read_child_uint(struct sl_view parent, uint64_t id, uint32_t fallback)
{
    struct sl_cur c = sl_cur_over(parent);
    struct element e;

    while (next_ebml_element(&c, &e)) {
        uint32_t value = 0;
        if (e.id != id || e.body.len == 0)
            continue;
        for (size_t i = 0; i < e.body.len; i++)
            value = value << 8 | e.body.at[i];
        return value;
    }
    return fallback;
}

static struct media_track_header parse_matroska_track(struct sl_view entry)
{
    uint32_t type = read_child_uint(entry, TRACK_TYPE, 0);
    struct media_track_header t = { .is_video = type == 1,
                                    .is_audio = type == 2,
                                    .disabled = read_child_uint(entry, FLAG_ENABLED, 1) == 0 };
    struct sl_cur c = sl_cur_over(entry);
    struct element e;

    while (next_ebml_element(&c, &e)) {
        if (e.id != VIDEO)
            continue;
        t.alpha_layer = read_child_uint(e.body, ALPHA_MODE, 0) != 0;
        t.crop = (struct media_crop){ read_child_uint(e.body, CROP_LEFT, 0),
                                      read_child_uint(e.body, CROP_TOP, 0),
                                      read_child_uint(e.body, CROP_RIGHT, 0),
                                      read_child_uint(e.body, CROP_BOTTOM, 0) };
    }
    return t;
}

void media_headers_parse_matroska(uint64_t id, struct sl_view body, struct media_headers *ret)
{
    struct sl_cur c = sl_cur_over(body);
    struct element e;

    while (next_ebml_element(&c, &e)) {
        if (id == TRACKS && e.id == TRACK_ENTRY && ret->count < MEDIA_TRACKS_MAX)
            ret->tracks[ret->count++] = parse_matroska_track(e.body);
        if (id == CHAPTERS && e.id == EDITION_ENTRY)
            ret->ordered_chapters |= read_child_uint(e.body, EDITION_ORDERED, 0) != 0;
    }
}

sl_rc media_headers_read_matroska(const struct sl_os *os, int file, struct media_headers *ret,
                                  struct sl_err *err)
{
    /* Chapters may follow the media data (the clusters), so the loop continues to the end of the
     * file. */
    for (uint64_t at = 0;;) {
        SL_AUTO_CLEAR(buf) part = sl_buf_upto(ELEMENT_MAX);
        SL_TRY(media_read_range(os, file, at, 16, &part, err));
        struct sl_cur c = sl_cur_over(sl_buf_view(&part));
        uint64_t id = read_vint(&c, true), size = read_vint(&c, false);
        if (c.failed)
            return SL_OK;
        at += part.len - c.left;
        if (id == CHAPTERS || (id == TRACKS && ret->count == 0)) {
            part.len = 0;
            SL_TRY(media_read_range(os, file, at, size, &part, err));
            media_headers_parse_matroska(id, sl_buf_view(&part), ret);
        }
        at += id == SEGMENT ? 0 : size;
    }
}
