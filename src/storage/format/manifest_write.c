/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects the lines of a part's manifest and compresses them with zstd. See
 * docs/format/manifest.md.
 */
#define ZSTD_STATIC_LINKING_ONLY /* This makes libzstd declare ZSTD_createCCtx_advanced(). */
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <zstd.h>

#include "base/message.h"
#include "format/internal.h"
#include "format/manifest.h"

/* A fast level is enough: hashes do not compress, and the rest of a manifest is very repetitive. */
#define COMPRESSION_LEVEL 3u
#define WINDOW_LOG        21 /* The window is 2 MiB. Readers accept up to SL_MANIFEST_WINDOW_LOG. */
#define CHUNK_BYTES       (64u << 10) /* This many compressed bytes are appended at a time. */

struct sl_manifest_writer {
    struct sl_buf raw;
};

/* zstd leaves its input, which has the card's file names, in its working memory. So each manifest
 * gets a new zstd context, with an allocator that wipes memory when it is freed. This header
 * precedes each allocation. */
struct alloc_header {
    max_align_t bytes; /* The first bytes hold the size of the allocation, as a size_t. */
};

static void *alloc_for_zstd(void *ctx, size_t bytes)
{
    struct alloc_header *header =
        bytes <= SIZE_MAX - sizeof *header ? malloc(sizeof *header + bytes) : NULL;

    (void)ctx;
    if (header == NULL)
        return NULL;
    memcpy(&header->bytes, &bytes, sizeof bytes);
    return header + 1;
}

static void wiping_free_for_zstd(void *ctx, void *at)
{
    struct alloc_header *header = at;
    size_t bytes = 0;

    (void)ctx;
    if (at == NULL)
        return;
    header--;
    memcpy(&bytes, &header->bytes, sizeof bytes);
    sl_wipe(header, sizeof *header + bytes);
    free(header);
}

sl_rc sl_manifest_writer_new(struct sl_manifest_writer **ret, struct sl_err *err)
{
    struct sl_manifest_writer *w = calloc(1, sizeof *w);

    if (w == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory for a roll's file list"));
    w->raw = sl_buf_upto(SL_MANIFEST_RAW_MAX);
    *ret = w;
    return SL_OK;
}

sl_rc sl_manifest_writer_copy(const struct sl_manifest_writer *from,
                              struct sl_manifest_writer **ret, struct sl_err *err)
{
    SL_AUTO_FREE(manifest_writer) *w = NULL;

    SL_TRY(sl_manifest_writer_new(&w, err));
    SL_TRY(sl_buf_put(&w->raw, sl_buf_view(&from->raw), err));
    *ret = SL_TAKE(w);
    return SL_OK;
}

void sl_manifest_writer_free(struct sl_manifest_writer *w)
{
    if (w == NULL)
        return;
    sl_buf_clear(&w->raw);
    free(w);
}

/* The longest line has a path in which every byte is escaped, and the maximum number of extents. */
#define LONGEST_LINE_BYTES (SL_PATH_MAX * 6u + SL_MANIFEST_EXTENTS_MAX * 132u + 1024u)
_Static_assert(LONGEST_LINE_BYTES <= SL_MANIFEST_LINE_MAX,
               "every line that is written can be read");

sl_rc sl_manifest_add_line(struct sl_manifest_writer *w, const struct sl_manifest_line *line,
                           struct sl_err *err)
{
    if (w->raw.len > SL_MANIFEST_RAW_MAX - LONGEST_LINE_BYTES)
        return sl_fail(err, SL_E_USAGE,
                       _("the file list for this part of the roll is full: it has %zu of %u bytes"),
                       w->raw.len, SL_MANIFEST_RAW_MAX);
    return sl_manifest_line_write(line, &w->raw, err);
}

uint64_t sl_manifest_uncompressed_bytes(const struct sl_manifest_writer *w)
{
    return w->raw.len;
}

static sl_rc fail_zstd(size_t code, struct sl_err *err)
{
    return sl_fail(err, SL_E_SYSTEM, _("cannot compress a roll's file list: %s"),
                   ZSTD_getErrorName(code));
}

static sl_rc compress_manifest(ZSTD_CCtx *zstd, struct sl_view raw, struct sl_buf *out,
                               struct sl_err *err)
{
    ZSTD_inBuffer in = { .src = raw.at, .size = raw.len };
    size_t left = 1,
           code = ZSTD_CCtx_setParameter(zstd, ZSTD_c_compressionLevel, COMPRESSION_LEVEL);

    if (!ZSTD_isError(code))
        code = ZSTD_CCtx_setParameter(zstd, ZSTD_c_windowLog, WINDOW_LOG);
    if (!ZSTD_isError(code)) /* The frame must declare its decompressed size (MANIFEST-2). */
        code = ZSTD_CCtx_setPledgedSrcSize(zstd, raw.len);
    if (ZSTD_isError(code))
        return fail_zstd(code, err);
    while (left > 0) {
        /* This buffer is wiped below, because it holds compressed file names. */
        uint8_t chunk[CHUNK_BYTES];
        ZSTD_outBuffer output = { .dst = chunk, .size = sizeof chunk };
        left = ZSTD_compressStream2(zstd, &output, &in, ZSTD_e_end);
        if (ZSTD_isError(left))
            return fail_zstd(left, err);
        sl_rc rc = sl_buf_put(out, (struct sl_view){ chunk, output.pos }, err);
        sl_wipe(chunk, sizeof chunk);
        SL_TRY(rc);
    }
    return SL_OK;
}

sl_rc sl_manifest_compress(struct sl_manifest_writer *w, struct sl_buf *out, struct sl_err *err)
{
    size_t begin = out->len;
    ZSTD_CCtx *zstd =
        ZSTD_createCCtx_advanced((ZSTD_customMem){ alloc_for_zstd, wiping_free_for_zstd, NULL });

    if (zstd == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory for a roll's file list"));
    sl_rc rc = compress_manifest(zstd, sl_buf_view(&w->raw), out, err);
    (void)ZSTD_freeCCtx(zstd);
    if (rc != SL_OK) {
        out->len = begin;
        return rc;
    }
    sl_buf_clear(&w->raw); /* Clearing the buffer wipes the card's file names from memory. */
    return SL_OK;
}
