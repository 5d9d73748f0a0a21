/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads a compressed manifest line by line. It is decompressed as a stream, so memory use does not
 * depend on the size that it claims. Each line is checked against the preceding lines and the part.
 * See docs/format/manifest.md.
 */
#define ZSTD_STATIC_LINKING_ONLY /* This makes libzstd declare ZSTD_getFrameHeader(). */
#include <stdlib.h>
#include <string.h>
#include <zstd.h>

#include "base/message.h"
#include "format/internal.h"
#include "format/manifest.h"
#include "format/pack_header.h"

#define CHUNK_BYTES (64u << 10) /* This many bytes are decompressed at a time. */

struct sl_manifest_walk {
    const struct sl_part *part;
    uint64_t pack_content_bytes;
    sl_manifest_line_fn *each;
    void *ctx;
    ZSTD_DCtx *zstd;
    struct sl_buf partial_line; /* the start of a line that continues in the next chunk */
    uint64_t decompressed_bytes;
    uint64_t line_count; /* number of complete lines so far */
    size_t pack_index;   /* index in the part of the previous extent's pack */
    size_t ends_crossed; /* how often an extent has run on into the next pack */
    uint64_t extent_end; /* offset in that pack where the previous extent ends */
    /* `file_continues` means that the last file seen continues in the next part. */
    bool seen_file, file_continues;
    bool seen_generated; /* A generated file was seen, so no more files from the card may follow. */
    /* entry hashes of the earlier parts that extents have referred to */
    uint8_t earlier_parts[SL_PART_EARLIER_MAX][SL_SHA256_BYTES];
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

/* An extent must end within the pack's content, and before the manifest if the pack contains the
 * manifest (MANIFEST-15). */
static uint64_t pack_space_for_files(const struct sl_manifest_walk *w, size_t index)
{
    bool holds_manifest = w->part->inline_manifest.len == 0 && index + 1 == w->part->pack_count;

    return holds_manifest ? w->part->manifest_offset : w->pack_content_bytes;
}

static bool are_in_same_part(const struct sl_extent *a, const struct sl_extent *b)
{
    return memcmp(a->entry, b->entry, sizeof a->entry) == 0;
}

/* A line's extents in one earlier part must be listed consecutively, and in ascending order
 * (MANIFEST-22). `x` is a piece of extent `index`, and `previous` the piece before it. */
static bool is_reused_extent_in_order(const struct sl_manifest_line *l, size_t index,
                                      const struct sl_extent *x, const struct sl_extent *previous)
{
    if (are_in_same_part(previous, x))
        return x->pack > previous->pack ||
               (x->pack == previous->pack && x->offset >= previous->offset + previous->bytes);
    for (size_t i = 0; i + 1 < index; i++)
        if (are_in_same_part(&l->extents[i], x))
            return false;
    return true;
}

/* Counts the distinct earlier parts, because a manifest may refer to at most 128 (MANIFEST-23). */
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

/* Validates a piece in a pack of an earlier part. That part's k is unknown here, so the limit is
 * the size of the largest pack that this part can refer to. */
static sl_rc validate_reused_extent(struct sl_manifest_walk *w, size_t index,
                                    const struct sl_extent *x, const struct sl_extent *previous,
                                    struct sl_err *err)
{
    uint64_t capacity =
        w->part->is_long ? w->pack_content_bytes : sl_pack_content_bytes(SL_NEED_MAX);

    /* The extent must end within the pack's content (MANIFEST-15). */
    if (x->offset > capacity || x->bytes > capacity - x->offset)
        return sl_fail(
            err, SL_E_BROKEN,
            _("a roll's file list is invalid: a piece of a file ends beyond the end of its pack"));
    if (!is_reused_extent_in_order(&w->line, index, x, previous))
        return sl_fail(err, SL_E_BROKEN,
                       _("a roll's file list is invalid: a file reuses pieces from an earlier "
                         "offload, and they are out of order"));
    return record_earlier_part(w, x, err);
}

static sl_rc validate_own_extent(struct sl_manifest_walk *w, const struct sl_extent *x,
                                 struct sl_err *err)
{
    const struct sl_part *part = w->part;

    while (w->pack_index < part->pack_count &&
           sl_part_pack_at(part, w->pack_index).number < x->pack) {
        w->pack_index++;
        w->extent_end = 0;
    }
    /* Extents must be in this part's packs, in ascending order of pack (MANIFEST-14). */
    if (w->pack_index == part->pack_count || sl_part_pack_at(part, w->pack_index).number != x->pack)
        return sl_fail(err, SL_E_BROKEN,
                       _("a roll's file list is invalid: a piece of a file is in pack %llu, which "
                         "is out of order or not in this part of the roll"),
                       (unsigned long long)x->pack);
    /* An extent must not begin before the end of the previous one (MANIFEST-14). */
    if (x->offset < w->extent_end)
        return sl_fail(err, SL_E_BROKEN,
                       _("a roll's file list is invalid: two pieces of files overlap"));
    uint64_t capacity = pack_space_for_files(w, w->pack_index);
    /* The extent must end within the pack's space for files (MANIFEST-15). */
    if (x->offset > capacity || x->bytes > capacity - x->offset)
        return sl_fail(
            err, SL_E_BROKEN,
            _("a roll's file list is invalid: a piece of a file ends beyond the end of its pack"));
    w->extent_end = x->offset + x->bytes;
    return SL_OK;
}

/* Only the first file may begin in the previous part, and only the last file may continue in the
 * next part (MANIFEST-17). */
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

/* Files that Safelight generated must be listed after all files from the card (MANIFEST-18). */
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

static sl_rc validate_extents(struct sl_manifest_walk *w, struct sl_err *err)
{
    struct sl_manifest_cursor cursor = { 0 };
    struct sl_extent x, previous = { 0 };

    for (size_t index = 0; sl_manifest_next_piece(&w->line, &cursor, &x); index = cursor.extent) {
        /* The limit keeps a short manifest from standing for endless pieces (MANIFEST-27). */
        w->ends_crossed += cursor.done > 0;
        if (w->ends_crossed > SL_PART_SPAN_MAX)
            return sl_fail(
                err, SL_E_BROKEN,
                _("a roll's file list is invalid: a piece of a file is empty or too large"));
        SL_TRY(sl_extent_is_in_earlier_part(&x)
                   ? validate_reused_extent(w, index, &x, &previous, err)
                   : validate_own_extent(w, &x, err));
        previous = x;
    }
    return SL_OK;
}

static sl_rc accept_line(struct sl_manifest_walk *w, struct sl_view text, struct sl_err *err)
{
    SL_TRY(sl_manifest_line_read(text, &w->line, err));
    w->line.pack_bytes = w->part->is_long ? w->pack_content_bytes : 0;
    SL_TRY(check_generated_files_last(w, err));
    SL_TRY(validate_split_file(w, err));
    return validate_extents(w, err);
}

static sl_rc deliver_line(struct sl_manifest_walk *w, struct sl_view text, struct sl_err *err)
{
    w->line_count++;
    sl_rc rc = accept_line(w, text, err);
    if (rc != SL_OK)
        return sl_note(err, rc, _("reading line %llu of a roll's file list"),
                       (unsigned long long)w->line_count);
    return w->each(w->ctx, &w->line, err);
}

/* Collects a line that spans several decompressed chunks. */
static sl_rc append_partial_line(struct sl_manifest_walk *w, struct sl_view rest,
                                 struct sl_err *err)
{
    sl_rc rc = sl_buf_put(&w->partial_line, rest, err);

    if (rc == SL_E_BROKEN) /* A line has at most 1 MiB (MANIFEST-4). */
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

/* Checks the compressed manifest's hash and zstd header before anything is decompressed (MANIFEST-1
 * to MANIFEST-3). */
static sl_rc validate_zstd_frame(struct sl_view compressed, const struct sl_part *part,
                                 struct sl_err *err)
{
    uint8_t hash[SL_SHA256_BYTES];
    ZSTD_frameHeader header;

    sl_sha256_of(compressed, hash);
    /* The manifest must have the length and the SHA-256 that its part states (MANIFEST-1). */
    if (compressed.len != part->manifest_bytes ||
        memcmp(hash, part->manifest_hash, sizeof hash) != 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("a roll's file list is damaged: it does not match the size or checksum "
                         "recorded in its journal entry"));
    /* The decompressed manifest has at most 16 MiB (PART-9). */
    if (part->manifest_raw_bytes > SL_MANIFEST_RAW_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("a roll's file list is larger than %u bytes when uncompressed"),
                       SL_MANIFEST_RAW_MAX);
    /* The manifest must be an ordinary zstd frame (MANIFEST-2). */
    if (ZSTD_getFrameHeader(&header, compressed.at, compressed.len) != 0 ||
        header.frameType != ZSTD_frame)
        return fail_zstd(_("the file list's compression header is invalid"), err);
    /* The frame must declare the same decompressed size as the part does (MANIFEST-2). */
    if (header.frameContentSize != part->manifest_raw_bytes)
        return fail_zstd(_("the file list's uncompressed size differs from the size recorded in "
                           "its journal entry"),
                         err);
    /* The zstd window is at most 8 MiB (MANIFEST-3). zstd itself checks this limit only when it
     * allocates a window. */
    if (header.windowSize > 1u << SL_MANIFEST_WINDOW_LOG)
        return fail_zstd(_("decompressing the file list would need more than 8 MiB of memory"),
                         err);
    return SL_OK;
}

/* Decompresses the manifest and passes each line to the callback. It enforces the declared size and
 * the window limit as it goes (MANIFEST-2, MANIFEST-3). */
static sl_rc walk_compressed(struct sl_manifest_walk *w, struct sl_view compressed,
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
    if (w->partial_line.len > 0) /* Every line must end with a newline (MANIFEST-4). */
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
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory for a roll's file list"));
    w->part = part;
    w->pack_content_bytes = sl_pack_content_bytes(need);
    w->each = each;
    w->ctx = ctx;
    w->partial_line = sl_buf_upto(SL_MANIFEST_LINE_MAX);
    size_t code = ZSTD_DCtx_setParameter(w->zstd, ZSTD_d_windowLogMax, SL_MANIFEST_WINDOW_LOG);
    if (ZSTD_isError(code))
        return fail_zstd(ZSTD_getErrorName(code), err);
    return walk_compressed(w, compressed, err);
}
