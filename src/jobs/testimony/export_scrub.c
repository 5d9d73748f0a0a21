/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Makes a copy of an attachment without metadata, as `safelight scrub` does, for an export to a
 * fund. The original is fetched into memory, and none of its bytes reach the export or a disk.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>

#include "base/message.h"
#include "media/scrub.h"
#include "testimony/export_output.h"
#include "testimony/internal.h"

#define PIECE_BYTES ((size_t)1 << 20)

struct copying {
    struct sl *sl;
    struct sl_story room; /* has the two files in memory, and removes them */
    struct sl_fd original, copy;
    uint64_t bytes; /* of the copy */
    int trouble;    /* errno, of writing its first bytes anew */
};

static void copying_clear(struct copying *c)
{
    sl_fd_clear(&c->original);
    sl_fd_clear(&c->copy);
    sl_story_clear(&c->room);
}
#define AUTO_COPYING __attribute__((cleanup(copying_clear))) struct copying

/* For reading, from here on. */
static sl_rc open_again(struct copying *c, size_t index, struct sl_fd *file, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(c->sl);

    sl_fd_clear(file);
    *file = (struct sl_fd){ os, os->open(os->self, SL_OS_CWD, c->room.files[index].path,
                                         O_RDONLY | O_NOFOLLOW, 0, 0) };
    return file->fd >= 0 ? SL_OK : sl_fail_errno(err, _("the file's copy cannot be read"));
}

static sl_rc fetch(struct copying *c, struct sl_archive *a, const struct sl_told *file,
                   struct sl_err *err)
{
    char name[SL_STORY_NAME];

    if (!sl_account_names(file, name))
        return sl_fail(err, SL_E_BROKEN,
                       _("a file attached to this testimony has an invalid name"));
    SL_TRY(sl_story_make(&c->room, name, &c->original.fd, err));
    SL_AUTO_CLEAR(bundle) to = sl_bundle_over(c->sl, c->original.fd);
    SL_TRY(sl_account_fetch(a, file, &to, name, err));
    return open_again(c, 0, &c->original, err);
}

static sl_rc put(void *who, struct sl_view bytes, struct sl_err *err)
{
    struct copying *c = who;

    if (sl_os_pwrite_all(c->copy.os, c->copy.fd, bytes.at, bytes.len, (off_t)c->bytes) != 0)
        return sl_fail_errno(err, _("cannot store the testimony in memory"));
    c->bytes += bytes.len;
    return SL_OK;
}

static void patch(void *who, struct sl_view first)
{
    struct copying *c = who;

    if (sl_os_pwrite_all(c->copy.os, c->copy.fd, first.at, first.len, 0) != 0)
        c->trouble = errno;
}

static sl_rc scrub(struct copying *c, const struct sl_reporter *voice, struct sl_media_scrub *what,
                   struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(c->sl);
    const struct sl_media_sink to = { c, put, patch };

    SL_TRY(
        sl_media_scrub_look(os, voice, c->original.fd, (struct sl_media_choice){ 0 }, what, err));
    SL_TRY(sl_story_make(&c->room, "", &c->copy.fd, err));
    SL_TRY(sl_media_scrub_copy(os, voice, c->original.fd, what, &to, NULL, err));
    errno = c->trouble;
    if (c->trouble != 0)
        return sl_fail_errno(err, _("cannot store the testimony in memory"));
    SL_TRY(open_again(c, 1, &c->copy, err));
    return sl_media_scrub_judge(os, voice, c->copy.fd, what->kind, err);
}

static sl_rc hand_on(struct copying *c, struct sl_bundle *to, const char *path, struct sl_err *err)
{
    SL_AUTO_WIPED piece = { 0 };

    SL_TRY(sl_wiped_new(PIECE_BYTES, &piece, err));
    SL_TRY(sl_bundle_begin(to, path, c->bytes, err));
    for (uint64_t at = 0; at < c->bytes; at += piece.len) {
        ssize_t got = sl_os_pread_all(c->copy.os, c->copy.fd, piece.at, PIECE_BYTES, (off_t)at);
        if (got <= 0)
            return sl_fail_errno(err, _("the file's copy cannot be read"));
        piece.len = (size_t)got;
        SL_TRY(sl_bundle_put(to, sl_buf_view(&piece), err));
    }
    return sl_bundle_end(to, err);
}

sl_rc sl_account_copy(struct sl_archive *a, const struct sl_told *file, const struct sl_copy_to *to,
                      struct sl_copy *ret, struct sl_err *err)
{
    struct sl *sl = to->bundle->sl;
    AUTO_COPYING c = { .sl = sl,
                       .room = { .sl = sl, .memory = to->memory },
                       .original = { sl_os_of(sl), -1 },
                       .copy = { sl_os_of(sl), -1 } };
    struct sl_media_scrub what = { 0 };
    struct sl_copy made = { 0 };
    struct sl_err why = { 0 };
    char path[2 * SL_STORY_NAME + 32];

    SL_TRY(fetch(&c, a, file, err));
    sl_rc rc = scrub(&c, &a->open.voice, &what, &why);
    struct sl_view name = sl_telling_word(&file->says, "name");
    if (rc == SL_E_USAGE || rc == SL_E_BROKEN) {
        sl_tell(sl, SL_SAY_WARNING,
                _("the file '%.*s' of testimony %.12s is not exported, because it cannot be copied "
                  "without metadata: %s"),
                (int)name.len, (const char *)name.at, (const char *)file->about.at, why.text);
        *ret = made;
        return SL_OK;
    }
    if (rc != SL_OK)
        return sl_fail(err, rc, "%s", why.text);
    for (size_t i = 0; i < what.note_count; i++)
        sl_tell(sl, SL_SAY_WARNING, _("file '%.*s' of testimony %.12s: %s"), (int)name.len,
                (const char *)name.at, (const char *)file->about.at, what.notes[i]);
    made.bytes = c.bytes;
    (void)snprintf(made.name, sizeof made.name, "%u.%s", to->number, sl_media_ending(what.kind));
    (void)snprintf(path, sizeof path, "%s/%s", to->folder, made.name);
    SL_TRY(hand_on(&c, to->bundle, path, err));
    *ret = made;
    return SL_OK;
}
