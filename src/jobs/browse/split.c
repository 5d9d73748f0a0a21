/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight split`: restores one piece of a clip, and verifies saved pieces against the manifest.
 * A browser that can only download from memory gets a large clip this way.
 */
#include <safelight/split.h>

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/windows_paths.h"
#include "context/stream.h"
#include "crypto/derive.h"

#define BLOCK_BYTES ((size_t)1 << 20)

static sl_rc no_such_file(const char *what, struct sl_err *err)
{
    return sl_fail(err, SL_E_MISSING,
                   _("'%s' is not a file of this production\n"
                     "  give its whole path, as shown by: safelight ls -r"),
                   sl_show(what).text);
}

static void report(struct sl *sl, uint64_t done, uint64_t all)
{
    const struct sl_progress p = { .task = "split", .done_bytes = done, .all_bytes = all };

    sl_tell_progress(sl, &p);
}

/* ---- one piece ---- */

static sl_rc find_clip(struct sl_look *look, const char *what, struct sl_look_thing *ret,
                       struct sl_err *err)
{
    char name[SL_PATH_MAX + 1];

    *ret = (struct sl_look_thing){ .id = SL_LOOK_TOP, .folder = true };
    for (const char *at = what; *at != '\0'; at += strspn(at, "/")) {
        const size_t len = strcspn(at, "/");
        if (len >= sizeof name || !ret->folder)
            return no_such_file(what, err);
        memcpy(name, at, len);
        name[len] = '\0';
        at += len;
        sl_rc rc = sl_look_find(look, ret->id, name, ret, err);
        if (rc != SL_OK)
            return rc == SL_E_MISSING ? no_such_file(what, err) : rc;
    }
    return ret->folder ? no_such_file(what, err) : SL_OK;
}

struct piece {
    struct sl_look *look;
    struct sl_look_pace pace;
    struct sl_out *out;
    uint8_t *block;
};

static sl_rc write_piece(struct sl *sl, const struct sl_split *job, struct piece *p,
                         struct sl_split_done *ret, struct sl_err *err)
{
    struct sl_look_thing clip;

    SL_TRY(find_clip(p->look, job->what, &clip, err));
    const uint64_t pieces = clip.bytes == 0 ? 1 : (clip.bytes - 1) / job->piece_bytes + 1;
    if (job->piece > pieces)
        return sl_fail(err, SL_E_USAGE, _("there is no piece %ju: the last one is piece %ju"),
                       (uintmax_t)job->piece, (uintmax_t)pieces);
    const uint64_t from = (job->piece - 1) * job->piece_bytes;
    const uint64_t bytes = job->piece < pieces ? job->piece_bytes : clip.bytes - from;
    SL_TRY(sl_out_begin(sl, p->out, err));
    for (uint64_t done = 0; done < bytes;) {
        const size_t count = bytes - done < BLOCK_BYTES ? (size_t)(bytes - done) : BLOCK_BYTES;
        size_t got = 0;
        SL_TRY(sl_go_on(sl, err));
        SL_TRY(sl_look_read(p->look, clip.id, &p->pace, from + done, count, p->block, &got, err));
        if (got != count)
            return sl_fail(err, SL_E_BROKEN, _("the end of this file is missing"));
        SL_TRY(sl_out_write(sl, p->out, (struct sl_view){ p->block, got }, err));
        done += got;
        report(sl, done, bytes);
    }
    SL_TRY(sl_out_finish(p->out, err));
    *ret = (struct sl_split_done){ .clip_bytes = clip.bytes, .bytes = bytes, .pieces = pieces };
    return SL_OK;
}

sl_rc sl_split_piece(struct sl *sl, const struct sl_split *job, struct sl_split_done *ret,
                     struct sl_err *err)
{
    SL_AUTO_CLEAR(out) out = { .fd = -1 };
    const struct sl_look_job look = { .at = job->at };
    struct piece p = { .out = &out };

    if (job->piece_bytes == 0 || job->piece == 0 || job->out == NULL)
        return sl_fail(err, SL_E_USAGE, _("missing arguments: expected %s"),
                       "--size BYTES --piece N --out FILE");
    SL_TRY(sl_windows_check_private(sl_os_of(sl), job->out, err));
    SL_TRY(sl_out_plan(sl, job->out, false, &out, err));
    SL_TRY(sl_look_open(sl, &look, &p.look, err));
    p.block = calloc(1, BLOCK_BYTES);
    sl_rc rc = sl_have(p.block, err);
    if (rc == SL_OK)
        rc = write_piece(sl, job, &p, ret, err);
    sl_look_close(p.look);
    free(p.block);
    return rc;
}

/* ---- all pieces ---- */

struct original {
    const char *path;
    bool found;
    uint64_t bytes;
    uint8_t sha256[SL_SHA256_BYTES];
};

static sl_rc note_original(void *who, const struct sl_list_line *line, struct sl_err *)
{
    struct original *o = who;

    if (line->what != SL_LISTED_FILE || strcmp(line->path, o->path) != 0)
        return SL_OK;
    o->found = true;
    o->bytes = line->bytes;
    memcpy(o->sha256, line->sha256, sizeof o->sha256);
    return SL_OK;
}

struct hashing {
    struct sl_sha256 *hash;
    uint8_t *block;
    uint64_t done, all;
};

static sl_rc hash_file(struct sl *sl, const char *path, struct hashing *h, struct sl_err *err)
{
    SL_AUTO_CLEAR(in) in = { .fd = -1 };
    size_t got = 0;

    SL_TRY(sl_in_open(sl, path, &in, err));
    do {
        SL_TRY(sl_go_on(sl, err));
        SL_TRY(sl_in_read(sl, &in, h->block, BLOCK_BYTES, &got, err));
        sl_sha256_put(h->hash, (struct sl_view){ h->block, got });
        h->done += got;
        report(sl, h->done, h->all);
    } while (got > 0);
    return SL_OK;
}

sl_rc sl_split_verify(struct sl *sl, const struct sl_split *job, struct sl_split_done *ret,
                      struct sl_err *err)
{
    SL_AUTO_FREE(sha256) *hash = NULL;
    struct original original = { .path = job->what };
    uint8_t sha256[SL_SHA256_BYTES];

    SL_TRY(sl_list(sl, &job->at, job->what, false, note_original, &original, err));
    if (!original.found)
        return no_such_file(job->what, err);
    SL_TRY(sl_sha256_new(&hash, err));
    struct hashing h = { .hash = hash, .block = calloc(1, BLOCK_BYTES), .all = original.bytes };
    sl_rc rc = sl_have(h.block, err);
    for (size_t i = 0; rc == SL_OK && i < job->file_count; i++)
        rc = hash_file(sl, job->files[i], &h, err);
    free(h.block);
    SL_TRY(rc);
    if (h.done != original.bytes)
        return sl_fail(err, SL_E_BROKEN,
                       _("the pieces have %ju bytes, but the clip has %ju\n"
                         "  give each piece exactly once"),
                       (uintmax_t)h.done, (uintmax_t)original.bytes);
    sl_sha256_now(hash, sha256);
    if (memcmp(sha256, original.sha256, sizeof sha256) != 0)
        return sl_fail(
            err, SL_E_BROKEN,
            _("the pieces differ from the clip: they are damaged, or in the wrong order\n"
              "  check their order, or restore them again"));
    *ret = (struct sl_split_done){ .clip_bytes = original.bytes, .bytes = h.done };
    return SL_OK;
}
