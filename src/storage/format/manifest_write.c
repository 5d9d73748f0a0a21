/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects the lines of a part's manifest and compresses them with zstd. See
 * docs/format/manifest.md.
 */
#define ZSTD_STATIC_LINKING_ONLY /* for ZSTD_createCCtx_advanced */
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <zstd.h>

#include "base/message.h"
#include "format/internal.h"
#include "format/manifest.h"

#define LEVEL       3u          /* cheap; hashes do not shrink, and the rest is alike */
#define WINDOW_LOG  21          /* 2 MiB; readers take up to SL_MANIFEST_WINDOW_LOG */
#define PIECE_BYTES (64u << 10) /* packed bytes handed on at a time */

struct sl_manifest_writer {
    struct sl_buf raw;
};

/* zstd keeps what it packed until something else takes its place: names of the card. Its memory is
 * wiped, and every manifest gets a fresh one. */
struct room {
    max_align_t bytes; /* how many follow, in the first of them */
};

static void *take_room(void *who, size_t bytes)
{
    struct room *r = bytes <= SIZE_MAX - sizeof *r ? malloc(sizeof *r + bytes) : NULL;

    (void)who;
    if (r == NULL)
        return NULL;
    memcpy(&r->bytes, &bytes, sizeof bytes);
    return r + 1;
}

static void leave_room(void *who, void *at)
{
    struct room *r = at;
    size_t bytes = 0;

    (void)who;
    if (at == NULL)
        return;
    r--;
    memcpy(&bytes, &r->bytes, sizeof bytes);
    sl_wipe(r, sizeof *r + bytes);
    free(r);
}

sl_rc sl_manifest_writer_new(struct sl_manifest_writer **ret, struct sl_err *err)
{
    struct sl_manifest_writer *w = calloc(1, sizeof *w);

    if (w == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("out of memory for a roll's file list"));
    w->raw = sl_buf_upto(SL_MANIFEST_RAW_MAX);
    *ret = w;
    return SL_OK;
}

void sl_manifest_writer_free(struct sl_manifest_writer *w)
{
    if (w == NULL)
        return;
    sl_buf_clear(&w->raw);
    free(w);
}

/* The longest line: a path in which every byte is escaped, and all extents. */
#define LINE_ROOM (SL_PATH_MAX * 6u + SL_MANIFEST_EXTENTS_MAX * 132u + 1024u)
_Static_assert(LINE_ROOM <= SL_MANIFEST_LINE_MAX, "every line that is written can be read");

sl_rc sl_manifest_add(struct sl_manifest_writer *w, const struct sl_manifest_line *line,
                      struct sl_err *err)
{
    if (w->raw.len > SL_MANIFEST_RAW_MAX - LINE_ROOM)
        return sl_fail(err, SL_E_USAGE,
                       _("the file list for this part of the roll is full: it has %zu of %u bytes"),
                       w->raw.len, SL_MANIFEST_RAW_MAX);
    return sl_manifest_line_write(line, &w->raw, err);
}

uint64_t sl_manifest_raw_bytes(const struct sl_manifest_writer *w)
{
    return w->raw.len;
}

static sl_rc fail_zstd(size_t code, struct sl_err *err)
{
    return sl_fail(err, SL_E_SYSTEM, _("cannot compress a roll's file list: %s"),
                   ZSTD_getErrorName(code));
}

static sl_rc pack(ZSTD_CCtx *zstd, struct sl_view raw, struct sl_buf *out, struct sl_err *err)
{
    ZSTD_inBuffer in = { .src = raw.at, .size = raw.len };
    size_t left = 1, code = ZSTD_CCtx_setParameter(zstd, ZSTD_c_compressionLevel, LEVEL);

    if (!ZSTD_isError(code))
        code = ZSTD_CCtx_setParameter(zstd, ZSTD_c_windowLog, WINDOW_LOG);
    if (!ZSTD_isError(code)) /* MANIFEST-2: the frame says how long it is unpacked */
        code = ZSTD_CCtx_setPledgedSrcSize(zstd, raw.len);
    if (ZSTD_isError(code))
        return fail_zstd(code, err);
    while (left > 0) {
        uint8_t piece[PIECE_BYTES]; /* packed names */
        ZSTD_outBuffer to = { .dst = piece, .size = sizeof piece };
        left = ZSTD_compressStream2(zstd, &to, &in, ZSTD_e_end);
        if (ZSTD_isError(left))
            return fail_zstd(left, err);
        sl_rc rc = sl_buf_put(out, (struct sl_view){ piece, to.pos }, err);
        sl_wipe(piece, sizeof piece);
        SL_TRY(rc);
    }
    return SL_OK;
}

sl_rc sl_manifest_finish(struct sl_manifest_writer *w, struct sl_buf *out, struct sl_err *err)
{
    size_t begin = out->len;
    ZSTD_CCtx *zstd = ZSTD_createCCtx_advanced((ZSTD_customMem){ take_room, leave_room, NULL });

    if (zstd == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("out of memory for a roll's file list"));
    sl_rc rc = pack(zstd, sl_buf_view(&w->raw), out, err);
    (void)ZSTD_freeCCtx(zstd);
    if (rc != SL_OK) {
        out->len = begin;
        return rc;
    }
    sl_buf_clear(&w->raw); /* names of a card do not outlive their manifest in memory */
    return SL_OK;
}
