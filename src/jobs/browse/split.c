/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight split`: restores one piece of a clip, and verifies saved pieces against the manifest.
 * A browser that can only download from memory gets a large clip this way.
 */
#include <safelight.h>

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/derive.h"
#include "user_files/private_path.h"
#include "user_files/stream.h"

#define BLOCK_BYTES ((size_t)1 << 20)

static sl_rc fail_no_such_file(const char *path, struct sl_err *err)
{
    return sl_fail(err, SL_E_MISSING,
                   _("'%s' is not a file of this production\n"
                     "  give its whole path, as shown by: safelight ls -r"),
                   sl_printable(path).text);
}

static void report_progress(struct sl *sl, uint64_t done, uint64_t total)
{
    const struct sl_progress p = { .task = "split", .done_bytes = done, .all_bytes = total };

    sl_log_progress(sl, &p);
}

/* ---- restoring one piece of a clip ---- */

static sl_rc find_clip_by_path(struct sl_tree *reader, const char *path, struct sl_tree_item *ret,
                               struct sl_err *err)
{
    char name[SL_PATH_MAX + 1];

    *ret = (struct sl_tree_item){ .id = SL_TREE_ROOT, .folder = true };
    for (const char *at = path; *at != '\0'; at += strspn(at, "/")) {
        const size_t len = strcspn(at, "/");
        if (len >= sizeof name || !ret->folder)
            return fail_no_such_file(path, err);
        memcpy(name, at, len);
        name[len] = '\0';
        at += len;
        sl_rc rc = sl_tree_find_item(reader, ret->id, name, ret, err);
        if (rc != SL_OK)
            return rc == SL_E_MISSING ? fail_no_such_file(path, err) : rc;
    }
    return ret->folder ? fail_no_such_file(path, err) : SL_OK;
}

struct piece_state {
    struct sl_tree *reader;
    struct sl_tree_read_ahead read_ahead;
    struct sl_stream_out *out;
    uint8_t *block;
};

static sl_rc write_piece_of_clip(struct sl *sl, const struct sl_split *job, struct piece_state *p,
                                 struct sl_split_done *ret, struct sl_err *err)
{
    struct sl_tree_item clip;

    SL_TRY(find_clip_by_path(p->reader, job->what, &clip, err));
    const uint64_t pieces = clip.bytes == 0 ? 1 : (clip.bytes - 1) / job->piece_bytes + 1;
    if (job->piece > pieces)
        return sl_fail(err, SL_E_USAGE, _("there is no piece %ju: the last one is piece %ju"),
                       (uintmax_t)job->piece, (uintmax_t)pieces);
    const uint64_t from = (job->piece - 1) * job->piece_bytes;
    const uint64_t bytes = job->piece < pieces ? job->piece_bytes : clip.bytes - from;
    SL_TRY(sl_stream_out_open(sl, p->out, err));
    for (uint64_t done = 0; done < bytes;) {
        const size_t count = bytes - done < BLOCK_BYTES ? (size_t)(bytes - done) : BLOCK_BYTES;
        size_t got = 0;
        SL_TRY(sl_check_cancelled(sl, err));
        SL_TRY(sl_tree_read_file(p->reader, clip.id, &p->read_ahead, from + done, count, p->block,
                                 &got, err));
        if (got != count)
            return sl_fail(err, SL_E_BROKEN, _("the end of this file is missing"));
        SL_TRY(sl_stream_out_write(sl, p->out, (struct sl_view){ p->block, got }, err));
        done += got;
        report_progress(sl, done, bytes);
    }
    SL_TRY(sl_stream_out_commit(p->out, err));
    *ret = (struct sl_split_done){ .clip_bytes = clip.bytes, .bytes = bytes, .pieces = pieces };
    return SL_OK;
}

sl_rc sl_split_piece(struct sl *sl, const struct sl_split *job, struct sl_split_done *ret,
                     struct sl_err *err)
{
    SL_AUTO_CLEAR(stream_out) out = { .fd = -1 };
    const struct sl_tree_job reader_args = { .at = job->at };
    struct piece_state p = { .out = &out };

    if (job->piece_bytes == 0 || job->piece == 0 || job->out == NULL)
        return sl_fail(err, SL_E_USAGE, _("missing arguments: expected %s"),
                       "--size BYTES --piece N --out FILE");
    SL_TRY(sl_private_path_check(sl, job->out, err));
    SL_TRY(sl_stream_out_prepare(sl, job->out, false, &out, err));
    SL_TRY(sl_tree_open(sl, &reader_args, &p.reader, err));
    p.block = calloc(1, BLOCK_BYTES);
    sl_rc rc = sl_check_alloc(p.block, err);
    if (rc == SL_OK)
        rc = write_piece_of_clip(sl, job, &p, ret, err);
    sl_tree_close(p.reader);
    free(p.block);
    return rc;
}

/* ---- verifying the saved pieces ---- */

struct expected_clip {
    const char *path;
    bool found;
    uint64_t bytes;
    uint8_t sha256[SL_SHA256_BYTES];
};

static sl_rc record_expected_hash(void *ctx, const struct sl_list_line *line, struct sl_err *)
{
    struct expected_clip *expected = ctx;

    if (line->what != SL_LISTED_FILE || strcmp(line->path, expected->path) != 0)
        return SL_OK;
    expected->found = true;
    expected->bytes = line->bytes;
    memcpy(expected->sha256, line->sha256, sizeof expected->sha256);
    return SL_OK;
}

struct hash_state {
    struct sl_sha256 *hash;
    uint8_t *block;
    uint64_t done, total;
};

static sl_rc hash_file(struct sl *sl, const char *path, struct hash_state *h, struct sl_err *err)
{
    SL_AUTO_CLEAR(stream_in) in = { .fd = -1 };
    size_t got = 0;

    SL_TRY(sl_stream_in_open(sl, path, &in, err));
    do {
        SL_TRY(sl_check_cancelled(sl, err));
        SL_TRY(sl_stream_in_read(sl, &in, h->block, BLOCK_BYTES, &got, err));
        sl_sha256_update(h->hash, (struct sl_view){ h->block, got });
        h->done += got;
        report_progress(sl, h->done, h->total);
    } while (got > 0);
    return SL_OK;
}

sl_rc sl_split_verify(struct sl *sl, const struct sl_split *job, struct sl_split_done *ret,
                      struct sl_err *err)
{
    SL_AUTO_FREE(sha256) *hash = NULL;
    struct expected_clip expected = { .path = job->what };
    const struct sl_list_job listing = { .at = job->at,
                                         .what = &job->what,
                                         .count = 1,
                                         .each = record_expected_hash,
                                         .ctx = &expected };
    uint8_t sha256[SL_SHA256_BYTES];

    SL_TRY(sl_list_contents(sl, &listing, err));
    if (!expected.found)
        return fail_no_such_file(job->what, err);
    SL_TRY(sl_sha256_new(&hash, err));
    struct hash_state h = { .hash = hash,
                            .block = calloc(1, BLOCK_BYTES),
                            .total = expected.bytes };
    sl_rc rc = sl_check_alloc(h.block, err);
    for (size_t i = 0; rc == SL_OK && i < job->file_count; i++)
        rc = hash_file(sl, job->files[i], &h, err);
    free(h.block);
    SL_TRY(rc);
    if (h.done != expected.bytes)
        return sl_fail(err, SL_E_BROKEN,
                       _("the pieces have %ju bytes, but the clip has %ju\n"
                         "  give each piece exactly once"),
                       (uintmax_t)h.done, (uintmax_t)expected.bytes);
    sl_sha256_get_digest(hash, sha256);
    if (memcmp(sha256, expected.sha256, sizeof sha256) != 0)
        return sl_fail(
            err, SL_E_BROKEN,
            _("the pieces differ from the clip: they are damaged, or in the wrong order\n"
              "  check their order, or restore them again"));
    *ret = (struct sl_split_done){ .clip_bytes = expected.bytes, .bytes = h.done };
    return SL_OK;
}
