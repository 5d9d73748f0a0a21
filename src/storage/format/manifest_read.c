/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads a compressed manifest line by line. It is decompressed as a stream, so memory use does not
 * depend on the size that it claims. Each line is checked against the preceding lines and the part.
 * See docs/format/manifest.md.
 */
#define ZSTD_STATIC_LINKING_ONLY /* for ZSTD_getFrameHeader */
#include <stdlib.h>
#include <string.h>
#include <zstd.h>

#include "base/message.h"
#include "format/internal.h"
#include "format/manifest.h"
#include "format/pack_header.h"

#define PIECE_BYTES (64u << 10) /* unpacked bytes looked at in one go */

struct sl_manifest_walk {
    const struct sl_part *part;
    uint64_t content; /* bytes of a pack's content */
    sl_manifest_each *each;
    void *who;
    ZSTD_DCtx *zstd;
    struct sl_buf begun; /* the beginning of a line whose end is still to come */
    uint64_t raw;        /* bytes unpacked so far */
    uint64_t lines;      /* whole ones so far */
    size_t pack;         /* index in part->packs where the last extent ended, ... */
    uint64_t end;        /* ... and its end there */
    bool files, cut;     /* a file was seen; the last one seen goes on in another part */
    bool made;           /* the card's lines are over */
    uint8_t earlier[SL_PART_EARLIER_MAX][SL_SHA256_BYTES]; /* parts that extents have named */
    size_t earlier_count;
    struct sl_manifest_line line;
};

static void sl_manifest_walk_free(struct sl_manifest_walk *w)
{
    if (w == NULL)
        return;
    sl_buf_clear(&w->begun);
    (void)ZSTD_freeDCtx(w->zstd);
    free(w);
}
SL_OWNED(manifest_walk)

/* MANIFEST-15: inside a pack's content, and before the manifest where that lies there too. */
static uint64_t pack_room(const struct sl_manifest_walk *w, size_t index)
{
    bool holds_manifest = w->part->inline_manifest.len == 0 && index + 1 == w->part->pack_count;

    return holds_manifest ? w->part->manifest_offset : w->content;
}

static bool same_part(const struct sl_extent *a, const struct sl_extent *b)
{
    return memcmp(a->entry, b->entry, sizeof a->entry) == 0;
}

/* MANIFEST-22: behind what the same line has of that part, and next to it. */
static bool goes_on(const struct sl_manifest_line *l, size_t at)
{
    const struct sl_extent *x = &l->extents[at], *before = x - 1;

    if (at == 0)
        return true;
    if (same_part(before, x))
        return x->pack > before->pack ||
               (x->pack == before->pack && x->offset >= before->offset + before->bytes);
    for (size_t i = 0; i + 1 < at; i++)
        if (same_part(&l->extents[i], x))
            return false;
    return true;
}

/* MANIFEST-23 */
static sl_rc note_earlier(struct sl_manifest_walk *w, const struct sl_extent *x, struct sl_err *err)
{
    for (size_t i = w->earlier_count; i > 0; i--)
        if (memcmp(w->earlier[i - 1], x->entry, sizeof x->entry) == 0)
            return SL_OK;
    if (w->earlier_count == SL_PART_EARLIER_MAX)
        return sl_fail(
            err, SL_E_BROKEN,
            _("a roll's file list is invalid: it refers to more than %u parts of earlier rolls"),
            SL_PART_EARLIER_MAX);
    memcpy(w->earlier[w->earlier_count++], x->entry, sizeof x->entry);
    return SL_OK;
}

/* In a pack of another part, of which only its entry is known here, and no session's k. */
static sl_rc judge_earlier(struct sl_manifest_walk *w, size_t at, struct sl_err *err)
{
    const struct sl_extent *x = &w->line.extents[at];
    uint64_t room = sl_pack_content_bytes(SL_NEED_MAX);

    if (x->offset > room || x->bytes > room - x->offset) /* MANIFEST-15 */
        return sl_fail(
            err, SL_E_BROKEN,
            _("a roll's file list is invalid: a piece of a file ends beyond the end of its pack"));
    if (!goes_on(&w->line, at))
        return sl_fail(err, SL_E_BROKEN,
                       _("a roll's file list is invalid: a file reuses pieces from an earlier "
                         "offload, and they are out of order"));
    return note_earlier(w, x, err);
}

static sl_rc judge_extent(struct sl_manifest_walk *w, const struct sl_extent *x, struct sl_err *err)
{
    const struct sl_part *part = w->part;

    while (w->pack < part->pack_count && part->packs[w->pack].number < x->pack) {
        w->pack++;
        w->end = 0;
    }
    if (w->pack == part->pack_count || part->packs[w->pack].number != x->pack) /* MANIFEST-14 */
        return sl_fail(err, SL_E_BROKEN,
                       _("a roll's file list is invalid: a piece of a file is in pack %llu, which "
                         "is out of order or not in this part of the roll"),
                       (unsigned long long)x->pack);
    if (x->offset < w->end) /* MANIFEST-14 */
        return sl_fail(err, SL_E_BROKEN,
                       _("a roll's file list is invalid: two pieces of files overlap"));
    uint64_t room = pack_room(w, w->pack);
    if (x->offset > room || x->bytes > room - x->offset) /* MANIFEST-15 */
        return sl_fail(
            err, SL_E_BROKEN,
            _("a roll's file list is invalid: a piece of a file ends beyond the end of its pack"));
    w->end = x->offset + x->bytes;
    return SL_OK;
}

/* MANIFEST-17: only the first file comes from another part, only the last one goes on there. */
static sl_rc judge_cut(struct sl_manifest_walk *w, struct sl_err *err)
{
    if (w->line.type != SL_MANIFEST_FILE)
        return SL_OK;
    if (w->cut)
        return sl_fail(err, SL_E_BROKEN,
                       _("a roll's file list is invalid: a file follows one that continues in the "
                         "next part of the roll"));
    if (w->files && w->line.from > 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("a roll's file list is invalid: the pieces of a large file are "
                         "in the wrong order"));
    w->files = true;
    w->cut = w->line.until < w->line.size;
    return SL_OK;
}

/* MANIFEST-18: what was made of the card stands behind the card. */
static sl_rc judge_order(struct sl_manifest_walk *w, struct sl_err *err)
{
    bool made = w->line.made[0] != '\0';

    if (w->made && !made)
        return sl_fail(err, SL_E_BROKEN,
                       _("a roll's file list is invalid: a file from the card is listed after a "
                         "file that Safelight generated"));
    w->made = made;
    return SL_OK;
}

static sl_rc judge_line(struct sl_manifest_walk *w, struct sl_view text, struct sl_err *err)
{
    SL_TRY(sl_manifest_line_read(text, &w->line, err));
    SL_TRY(judge_order(w, err));
    SL_TRY(judge_cut(w, err));
    for (size_t i = 0; i < w->line.extent_count; i++)
        SL_TRY(sl_extent_is_earlier(&w->line.extents[i])
                   ? judge_earlier(w, i, err)
                   : judge_extent(w, &w->line.extents[i], err));
    return SL_OK;
}

static sl_rc use_line(struct sl_manifest_walk *w, struct sl_view text, struct sl_err *err)
{
    w->lines++;
    sl_rc rc = judge_line(w, text, err);
    if (rc != SL_OK)
        return sl_note(err, rc, _("reading line %llu of a roll's file list"),
                       (unsigned long long)w->lines);
    return w->each(w->who, &w->line, err);
}

/* The end of a line that began in an earlier piece. */
static sl_rc use_begun(struct sl_manifest_walk *w, struct sl_view rest, struct sl_err *err)
{
    sl_rc rc = sl_buf_put(&w->begun, rest, err);

    if (rc == SL_E_BROKEN) /* MANIFEST-4 */
        return sl_fail(err, rc,
                       _("a roll's file list is invalid: line %llu is longer than %u bytes"),
                       (unsigned long long)w->lines + 1, SL_MANIFEST_LINE_MAX);
    return rc;
}

static sl_rc use_piece(struct sl_manifest_walk *w, struct sl_view piece, struct sl_err *err)
{
    while (piece.len > 0) {
        const uint8_t *newline = memchr(piece.at, '\n', piece.len);
        size_t len = newline != NULL ? (size_t)(newline - piece.at) : piece.len;
        struct sl_view text = { piece.at, len };
        if (newline == NULL)
            return use_begun(w, text, err);
        if (w->begun.len > 0) {
            SL_TRY(use_begun(w, text, err));
            text = sl_buf_view(&w->begun);
        }
        SL_TRY(use_line(w, text, err));
        w->begun.len = 0;
        piece.at += len + 1;
        piece.len -= len + 1;
    }
    return SL_OK;
}

static sl_rc fail_zstd(const char *why, struct sl_err *err)
{
    return sl_fail(err, SL_E_BROKEN, _("a roll's file list cannot be decompressed: %s"), why);
}

/* MANIFEST-1 to 3, before anything is unpacked. */
static sl_rc judge_frame(struct sl_view packed, const struct sl_part *part, struct sl_err *err)
{
    uint8_t hash[SL_SHA256_BYTES];
    ZSTD_frameHeader head;

    sl_sha256_of(packed, hash);
    if (packed.len != part->manifest_bytes ||
        memcmp(hash, part->manifest_hash, sizeof hash) != 0) /* MANIFEST-1 */
        return sl_fail(err, SL_E_BROKEN,
                       _("a roll's file list is damaged: it does not match the size or checksum "
                         "recorded in its journal entry"));
    if (part->manifest_raw > SL_MANIFEST_RAW_MAX) /* PART-9 */
        return sl_fail(err, SL_E_BROKEN,
                       _("a roll's file list is larger than %u bytes when uncompressed"),
                       SL_MANIFEST_RAW_MAX);
    if (ZSTD_getFrameHeader(&head, packed.at, packed.len) != 0 ||
        head.frameType != ZSTD_frame) /* MANIFEST-2 */
        return fail_zstd(_("the file list's compression header is invalid"), err);
    if (head.frameContentSize != part->manifest_raw) /* MANIFEST-2 */
        return fail_zstd(_("the file list's uncompressed size differs from the size recorded in "
                           "its journal entry"),
                         err);
    /* MANIFEST-3: zstd itself looks only when it takes memory for one. */
    if (head.windowSize > 1u << SL_MANIFEST_WINDOW_LOG)
        return fail_zstd(_("decompressing the file list would need more than 8 MiB of memory"),
                         err);
    return SL_OK;
}

/* Unpack and use everything; MANIFEST-2 and 3 as it goes. */
static sl_rc unpack(struct sl_manifest_walk *w, struct sl_view packed, struct sl_err *err)
{
    ZSTD_inBuffer in = { .src = packed.at, .size = packed.len };
    size_t left = 1;

    while (left > 0) {
        uint8_t piece[PIECE_BYTES];
        ZSTD_outBuffer to = { .dst = piece, .size = sizeof piece };
        left = ZSTD_decompressStream(w->zstd, &to, &in);
        if (ZSTD_isError(left))
            return fail_zstd(ZSTD_getErrorName(left), err);
        if (left > 0 && to.pos == 0 && in.pos == in.size)
            return fail_zstd(_("the compressed file list is incomplete"), err);
        w->raw += to.pos;
        if (w->raw > w->part->manifest_raw)
            return fail_zstd(_("the file list contains more data than it declares"), err);
        SL_TRY(use_piece(w, (struct sl_view){ piece, to.pos }, err));
    }
    if (in.pos != in.size)
        return fail_zstd(_("extra data follows the compressed file list"), err);
    if (w->raw != w->part->manifest_raw)
        return fail_zstd(_("the file list contains less data than it declares"), err);
    if (w->begun.len > 0) /* MANIFEST-4 */
        return sl_fail(err, SL_E_BROKEN,
                       _("a roll's file list is incomplete: its last line has no newline"));
    return SL_OK;
}

sl_rc sl_manifest_walk(struct sl_view packed, const struct sl_part *part, unsigned need,
                       sl_manifest_each *each, void *who, struct sl_err *err)
{
    SL_AUTO_FREE(manifest_walk) *w = NULL;

    SL_TRY(judge_frame(packed, part, err));
    w = calloc(1, sizeof *w);
    if (w != NULL)
        w->zstd = ZSTD_createDCtx();
    if (w == NULL || w->zstd == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("out of memory for a roll's file list"));
    w->part = part;
    w->content = sl_pack_content_bytes(need);
    w->each = each;
    w->who = who;
    w->begun = sl_buf_upto(SL_MANIFEST_LINE_MAX);
    size_t code = ZSTD_DCtx_setParameter(w->zstd, ZSTD_d_windowLogMax, SL_MANIFEST_WINDOW_LOG);
    if (ZSTD_isError(code))
        return fail_zstd(ZSTD_getErrorName(code), err);
    return unpack(w, packed, err);
}
