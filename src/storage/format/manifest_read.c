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

#define CHUNK_BYTES (64u << 10) /* unpacked bytes looked at in one go */

struct sl_manifest_walk {
    const struct sl_part *part;
    uint64_t pack_content_bytes; /* bytes of a pack's content */
    sl_manifest_line_fn *each;
    void *ctx;
    ZSTD_DCtx *zstd;
    struct sl_buf partial_line;     /* the beginning of a line whose end is still to come */
    uint64_t decompressed_bytes;    /* bytes unpacked so far */
    uint64_t line_count;            /* whole ones so far */
    size_t pack_index;              /* index in part->packs where the last extent ended, ... */
    uint64_t extent_end;            /* ... and its end there */
    bool seen_file, file_continues; /* a file was seen; the last one seen goes on in another part */
    bool seen_generated;            /* the card's lines are over */
    uint8_t earlier_parts[SL_PART_EARLIER_MAX][SL_SHA256_BYTES]; /* parts that extents have named */
    size_t earlier_count;
    struct sl_manifest_line line;
};

static void sl_manifest_walk_free(struct sl_manifest_walk *w)
{
    if (w == NULL)
        return;
    sl_buf_clear(&w->partial_line);
    (void)ZSTD_freeDCtx(w->zstd);
    free(w);
}
SL_OWNED(manifest_walk)

/* MANIFEST-15: inside a pack's content, and before the manifest where that lies there too. */
static uint64_t pack_space_for_files(const struct sl_manifest_walk *w, size_t index)
{
    bool holds_manifest = w->part->inline_manifest.len == 0 && index + 1 == w->part->pack_count;

    return holds_manifest ? w->part->manifest_offset : w->pack_content_bytes;
}

static bool are_in_same_part(const struct sl_extent *a, const struct sl_extent *b)
{
    return memcmp(a->entry, b->entry, sizeof a->entry) == 0;
}

/* MANIFEST-22: behind what the same line has of that part, and next to it. */
static bool is_reused_extent_in_order(const struct sl_manifest_line *l, size_t index)
{
    const struct sl_extent *x = &l->extents[index], *previous = x - 1;

    if (index == 0)
        return true;
    if (are_in_same_part(previous, x))
        return x->pack > previous->pack ||
               (x->pack == previous->pack && x->offset >= previous->offset + previous->bytes);
    for (size_t i = 0; i + 1 < index; i++)
        if (are_in_same_part(&l->extents[i], x))
            return false;
    return true;
}

/* MANIFEST-23 */
static sl_rc record_earlier_part(struct sl_manifest_walk *w, const struct sl_extent *x,
                                 struct sl_err *err)
{
    for (size_t i = w->earlier_count; i > 0; i--)
        if (memcmp(w->earlier_parts[i - 1], x->entry, sizeof x->entry) == 0)
            return SL_OK;
    if (w->earlier_count == SL_PART_EARLIER_MAX)
        return sl_fail(
            err, SL_E_BROKEN,
            _("a roll's file list is invalid: it refers to more than %u parts of earlier rolls"),
            SL_PART_EARLIER_MAX);
    memcpy(w->earlier_parts[w->earlier_count++], x->entry, sizeof x->entry);
    return SL_OK;
}

/* In a pack of another part, of which only its entry is known here, and no session's k. */
static sl_rc validate_reused_extent(struct sl_manifest_walk *w, size_t index, struct sl_err *err)
{
    const struct sl_extent *x = &w->line.extents[index];
    uint64_t capacity = sl_pack_content_bytes(SL_NEED_MAX);

    if (x->offset > capacity || x->bytes > capacity - x->offset) /* MANIFEST-15 */
        return sl_fail(
            err, SL_E_BROKEN,
            _("a roll's file list is invalid: a piece of a file ends beyond the end of its pack"));
    if (!is_reused_extent_in_order(&w->line, index))
        return sl_fail(err, SL_E_BROKEN,
                       _("a roll's file list is invalid: a file reuses pieces from an earlier "
                         "offload, and they are out of order"));
    return record_earlier_part(w, x, err);
}

static sl_rc validate_own_extent(struct sl_manifest_walk *w, const struct sl_extent *x,
                                 struct sl_err *err)
{
    const struct sl_part *part = w->part;

    while (w->pack_index < part->pack_count && part->packs[w->pack_index].number < x->pack) {
        w->pack_index++;
        w->extent_end = 0;
    }
    /* MANIFEST-14 */
    if (w->pack_index == part->pack_count || part->packs[w->pack_index].number != x->pack)
        return sl_fail(err, SL_E_BROKEN,
                       _("a roll's file list is invalid: a piece of a file is in pack %llu, which "
                         "is out of order or not in this part of the roll"),
                       (unsigned long long)x->pack);
    if (x->offset < w->extent_end) /* MANIFEST-14 */
        return sl_fail(err, SL_E_BROKEN,
                       _("a roll's file list is invalid: two pieces of files overlap"));
    uint64_t capacity = pack_space_for_files(w, w->pack_index);
    if (x->offset > capacity || x->bytes > capacity - x->offset) /* MANIFEST-15 */
        return sl_fail(
            err, SL_E_BROKEN,
            _("a roll's file list is invalid: a piece of a file ends beyond the end of its pack"));
    w->extent_end = x->offset + x->bytes;
    return SL_OK;
}

/* MANIFEST-17: only the first file comes from another part, only the last one goes on there. */
static sl_rc validate_split_file(struct sl_manifest_walk *w, struct sl_err *err)
{
    if (w->line.type != SL_MANIFEST_FILE)
        return SL_OK;
    if (w->file_continues)
        return sl_fail(err, SL_E_BROKEN,
                       _("a roll's file list is invalid: a file follows one that continues in the "
                         "next part of the roll"));
    if (w->seen_file && w->line.from > 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("a roll's file list is invalid: the pieces of a large file are "
                         "in the wrong order"));
    w->seen_file = true;
    w->file_continues = w->line.until < w->line.size;
    return SL_OK;
}

/* MANIFEST-18: what was made of the card stands behind the card. */
static sl_rc check_generated_files_last(struct sl_manifest_walk *w, struct sl_err *err)
{
    bool is_generated = w->line.generated_kind[0] != '\0';

    if (w->seen_generated && !is_generated)
        return sl_fail(err, SL_E_BROKEN,
                       _("a roll's file list is invalid: a file from the card is listed after a "
                         "file that Safelight generated"));
    w->seen_generated = is_generated;
    return SL_OK;
}

static sl_rc parse_and_validate_line(struct sl_manifest_walk *w, struct sl_view text,
                                     struct sl_err *err)
{
    SL_TRY(sl_manifest_line_read(text, &w->line, err));
    SL_TRY(check_generated_files_last(w, err));
    SL_TRY(validate_split_file(w, err));
    for (size_t i = 0; i < w->line.extent_count; i++)
        SL_TRY(sl_extent_is_in_earlier_part(&w->line.extents[i])
                   ? validate_reused_extent(w, i, err)
                   : validate_own_extent(w, &w->line.extents[i], err));
    return SL_OK;
}

static sl_rc deliver_line(struct sl_manifest_walk *w, struct sl_view text, struct sl_err *err)
{
    w->line_count++;
    sl_rc rc = parse_and_validate_line(w, text, err);
    if (rc != SL_OK)
        return sl_note(err, rc, _("reading line %llu of a roll's file list"),
                       (unsigned long long)w->line_count);
    return w->each(w->ctx, &w->line, err);
}

/* The end of a line that began in an earlier piece. */
static sl_rc append_partial_line(struct sl_manifest_walk *w, struct sl_view rest,
                                 struct sl_err *err)
{
    sl_rc rc = sl_buf_put(&w->partial_line, rest, err);

    if (rc == SL_E_BROKEN) /* MANIFEST-4 */
        return sl_fail(err, rc,
                       _("a roll's file list is invalid: line %llu is longer than %u bytes"),
                       (unsigned long long)w->line_count + 1, SL_MANIFEST_LINE_MAX);
    return rc;
}

static sl_rc split_chunk_into_lines(struct sl_manifest_walk *w, struct sl_view chunk,
                                    struct sl_err *err)
{
    while (chunk.len > 0) {
        const uint8_t *newline = memchr(chunk.at, '\n', chunk.len);
        size_t len = newline != NULL ? (size_t)(newline - chunk.at) : chunk.len;
        struct sl_view text = { chunk.at, len };
        if (newline == NULL)
            return append_partial_line(w, text, err);
        if (w->partial_line.len > 0) {
            SL_TRY(append_partial_line(w, text, err));
            text = sl_buf_view(&w->partial_line);
        }
        SL_TRY(deliver_line(w, text, err));
        w->partial_line.len = 0;
        chunk.at += len + 1;
        chunk.len -= len + 1;
    }
    return SL_OK;
}

static sl_rc fail_zstd(const char *reason, struct sl_err *err)
{
    return sl_fail(err, SL_E_BROKEN, _("a roll's file list cannot be decompressed: %s"), reason);
}

/* MANIFEST-1 to 3, before anything is unpacked. */
static sl_rc validate_zstd_frame(struct sl_view compressed, const struct sl_part *part,
                                 struct sl_err *err)
{
    uint8_t hash[SL_SHA256_BYTES];
    ZSTD_frameHeader header;

    sl_sha256_of(compressed, hash);
    if (compressed.len != part->manifest_bytes ||
        memcmp(hash, part->manifest_hash, sizeof hash) != 0) /* MANIFEST-1 */
        return sl_fail(err, SL_E_BROKEN,
                       _("a roll's file list is damaged: it does not match the size or checksum "
                         "recorded in its journal entry"));
    if (part->manifest_raw_bytes > SL_MANIFEST_RAW_MAX) /* PART-9 */
        return sl_fail(err, SL_E_BROKEN,
                       _("a roll's file list is larger than %u bytes when uncompressed"),
                       SL_MANIFEST_RAW_MAX);
    if (ZSTD_getFrameHeader(&header, compressed.at, compressed.len) != 0 ||
        header.frameType != ZSTD_frame) /* MANIFEST-2 */
        return fail_zstd(_("the file list's compression header is invalid"), err);
    if (header.frameContentSize != part->manifest_raw_bytes) /* MANIFEST-2 */
        return fail_zstd(_("the file list's uncompressed size differs from the size recorded in "
                           "its journal entry"),
                         err);
    /* MANIFEST-3: zstd itself looks only when it takes memory for one. */
    if (header.windowSize > 1u << SL_MANIFEST_WINDOW_LOG)
        return fail_zstd(_("decompressing the file list would need more than 8 MiB of memory"),
                         err);
    return SL_OK;
}

/* Unpack and use everything; MANIFEST-2 and 3 as it goes. */
static sl_rc decompress_and_walk(struct sl_manifest_walk *w, struct sl_view compressed,
                                 struct sl_err *err)
{
    ZSTD_inBuffer in = { .src = compressed.at, .size = compressed.len };
    size_t left = 1;

    while (left > 0) {
        uint8_t chunk[CHUNK_BYTES];
        ZSTD_outBuffer output = { .dst = chunk, .size = sizeof chunk };
        left = ZSTD_decompressStream(w->zstd, &output, &in);
        if (ZSTD_isError(left))
            return fail_zstd(ZSTD_getErrorName(left), err);
        if (left > 0 && output.pos == 0 && in.pos == in.size)
            return fail_zstd(_("the compressed file list is incomplete"), err);
        w->decompressed_bytes += output.pos;
        if (w->decompressed_bytes > w->part->manifest_raw_bytes)
            return fail_zstd(_("the file list contains more data than it declares"), err);
        SL_TRY(split_chunk_into_lines(w, (struct sl_view){ chunk, output.pos }, err));
    }
    if (in.pos != in.size)
        return fail_zstd(_("extra data follows the compressed file list"), err);
    if (w->decompressed_bytes != w->part->manifest_raw_bytes)
        return fail_zstd(_("the file list contains less data than it declares"), err);
    if (w->partial_line.len > 0) /* MANIFEST-4 */
        return sl_fail(err, SL_E_BROKEN,
                       _("a roll's file list is incomplete: its last line has no newline"));
    return SL_OK;
}

sl_rc sl_manifest_walk(struct sl_view compressed, const struct sl_part *part, unsigned need,
                       sl_manifest_line_fn *each, void *ctx, struct sl_err *err)
{
    SL_AUTO_FREE(manifest_walk) *w = NULL;

    SL_TRY(validate_zstd_frame(compressed, part, err));
    w = calloc(1, sizeof *w);
    if (w != NULL)
        w->zstd = ZSTD_createDCtx();
    if (w == NULL || w->zstd == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("out of memory for a roll's file list"));
    w->part = part;
    w->pack_content_bytes = sl_pack_content_bytes(need);
    w->each = each;
    w->ctx = ctx;
    w->partial_line = sl_buf_upto(SL_MANIFEST_LINE_MAX);
    size_t code = ZSTD_DCtx_setParameter(w->zstd, ZSTD_d_windowLogMax, SL_MANIFEST_WINDOW_LOG);
    if (ZSTD_isError(code))
        return fail_zstd(ZSTD_getErrorName(code), err);
    return decompress_and_walk(w, compressed, err);
}
