/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The steps of erasing a volume, from the marker to its removal.
 */
#include "erase/erase.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/amount.h"
#include "base/message.h"
#include "base/system_files.h"
#include "card/card.h"
#include "context/context.h"
#include "context/library_state.h"
#include "erase/fill.h"
#include "erase/volume.h"

#define FILE_BYTES     (64u << 20) /* A browser reads each file again when it closes it. */
#define PROBE_BYTES    (64u << 10) /* NTFS stores a smaller file in its own records. */
#define POLL_MS        250u
#define MISSES_TO_PULL 2u /* One failed look may be a loose cable. */

struct erasure {
    const struct sl_erase *job;
    const struct sl_os *os;
    struct sl_erase_volume volume;
    struct sl_fd dir; /* the work folder; closed while the volume is unplugged */
    struct sl_fill fill;
    bool must_unplug;
};

static void erasure_clear(struct erasure *e)
{
    sl_fill_clear(&e->fill);
    sl_fd_clear(&e->dir);
}

/* ---- The work folder ---- */

static sl_rc fail_writing(const struct erasure *e, struct sl_err *err)
{
    return errno == EROFS
               ? sl_erase_fail_locked(&e->volume, err)
               : sl_fail_errno(err, _("cannot write to '%s'"), sl_printable(e->volume.root).text);
}

static struct sl_fd open_root(const struct erasure *e)
{
    return (struct sl_fd){ e->os, e->os->open(e->os->self, SL_OS_CWD, e->volume.root,
                                              O_RDONLY | O_DIRECTORY, 0, 0) };
}

static sl_rc open_work_folder(struct erasure *e, struct sl_err *err)
{
    const struct sl_os *os = e->os;
    SL_AUTO_FD root = open_root(e);

    if (root.fd >= 0)
        e->dir.fd = os->open(os->self, root.fd, e->volume.work_name,
                             O_RDONLY | O_DIRECTORY | O_NOFOLLOW, 0, 0);
    e->fill.dir = e->dir.fd;
    if (e->dir.fd < 0)
        return fail_writing(e, err);
    if (os->lock(os->self, e->dir.fd) != 0 && errno == EWOULDBLOCK)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("erase-busy", .code = "in-use"),
                          _("'%s' is being erased already"), sl_printable(e->volume.root).text);
    return SL_OK;
}

static sl_rc create_marker(struct erasure *e, struct sl_err *err)
{
    const struct sl_os *os = e->os;
    SL_AUTO_FD root = open_root(e);
    char *name = e->volume.work_name;
    uint64_t id = 0;

    if (name[0] == '\0') {
        if (os->random(os->self, &id, sizeof id) != 0)
            return fail_writing(e, err);
        (void)snprintf(name, SL_ERASE_FOLDER_TEXT, SL_ERASE_FOLDER_PREFIX "%016" PRIx64, id);
        if (root.fd < 0 || os->mkdirat(os->self, root.fd, name, 0700) != 0)
            return fail_writing(e, err);
    }
    SL_TRY(open_work_folder(e, err));
    SL_AUTO_FD marker = { os, os->open(os->self, e->dir.fd, SL_ERASE_MARKER,
                                       O_WRONLY | O_CREAT | O_NOFOLLOW, 0600, 0) };
    return marker.fd >= 0 && os->syncfs(os->self, marker.fd) == 0 ? SL_OK : fail_writing(e, err);
}

static sl_rc remove_work_folder(struct erasure *e, struct sl_err *err)
{
    const struct sl_os *os = e->os;
    SL_AUTO_FD root = open_root(e);
    SL_AUTO_FD list = { os, os->open(os->self, e->dir.fd, ".", O_RDONLY | O_DIRECTORY, 0, 0) };
    struct sl_os_entry entry;

    SL_TRY(sl_fill_remove(&e->fill, err));
    /* Whatever remains makes the removal of the folder fail. */
    while (list.fd >= 0 && os->list(os->self, list.fd, &entry, 1) > 0)
        if (strncmp(entry.name, SL_ERASE_MARKER, strlen(SL_ERASE_MARKER)) == 0 ||
            sl_system_files_match_name(entry.name))
            (void)os->unlinkat(os->self, e->dir.fd, entry.name, 0);
    sl_fd_clear(&list);
    sl_fd_clear(&e->dir);
    if (root.fd < 0 || os->unlinkat(os->self, root.fd, e->volume.work_name, AT_REMOVEDIR) != 0 ||
        os->syncfs(os->self, root.fd) != 0)
        return fail_writing(e, err);
    return SL_OK;
}

/* ---- Unplugging ---- */

static sl_rc wait_a_moment(const struct erasure *e, struct sl_err *err)
{
    e->os->sleep_ms(e->os->self, POLL_MS);
    return sl_check_cancelled(e->volume.sl, err);
}

static sl_rc wait_for_marker(const struct erasure *e, enum sl_erase_step step,
                             char root[SL_PATH_MAX + 1], struct sl_err *err)
{
    e->job->instruct(e->job->ctx, step);
    for (root[0] = '\0'; root[0] == '\0';) {
        SL_TRY(wait_a_moment(e, err));
        SL_TRY(sl_erase_volume_find(&e->volume, step == SL_ERASE_LIST, root, err));
    }
    return SL_OK;
}

/* No file stays open, or the system could not eject the volume. It may return at another path. */
static sl_rc have_unplugged(struct erasure *e, enum sl_erase_step pull, enum sl_erase_step plug,
                            struct sl_err *err)
{
    char root[SL_PATH_MAX + 1];

    if (e->os->syncfs(e->os->self, e->dir.fd) != 0)
        return fail_writing(e, err);
    sl_fd_clear(&e->dir);
    e->job->instruct(e->job->ctx, pull);
    for (unsigned misses = 0; misses < MISSES_TO_PULL;) {
        SL_TRY(wait_a_moment(e, err));
        misses = sl_erase_volume_has_marker(&e->volume, e->volume.root) ? 0 : misses + 1;
    }
    SL_TRY(wait_for_marker(e, plug, root, err));
    memcpy(e->volume.root, root, sizeof root);
    SL_TRY(open_work_folder(e, err));
    return sl_erase_volume_require_empty(&e->volume, root, err);
}

/* A page cannot tell a card from an empty folder of the laptop, and its handle hides some names. */
static sl_rc prove_empty_card(struct erasure *e, struct sl_err *err)
{
    char list[SL_PATH_MAX + 1];

    SL_TRY(have_unplugged(e, SL_ERASE_FIRST_PULL, SL_ERASE_FIRST_PLUG, err));
    SL_TRY(wait_for_marker(e, SL_ERASE_LIST, list, err));
    return sl_erase_volume_require_empty(&e->volume, list, err);
}

/* ---- Filling and verifying ---- */

/* Creating a file also fails in a full folder, so an existing file is tried. */
static sl_rc require_full(struct erasure *e, struct sl_err *err)
{
    static const uint8_t ZEROS[PROBE_BYTES];
    const struct sl_os *os = e->os;
    SL_AUTO_FD marker = { os, os->open(os->self, e->dir.fd, SL_ERASE_MARKER, O_WRONLY, 0, 0) };

    if (marker.fd < 0)
        return fail_writing(e, err);
    if (sl_os_pwrite_all(os, marker.fd, ZEROS, sizeof ZEROS, 0) == 0 &&
        os->fsync(os->self, marker.fd) == 0)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("erase-not-full", .code = "not-full"),
                          _("'%s' takes no more files, although it is not full\n"
                            "  format it, close other programs, and try again"),
                          sl_printable(e->volume.root).text);
    return sl_fill_may_be_full(&e->fill, errno) ? SL_OK : fail_writing(e, err);
}

static sl_rc fill_volume(struct erasure *e, struct sl_err *err)
{
    SL_TRY(sl_fill_write_until_full(&e->fill, err));
    /* ext4 and its like keep some space back until they are idle. */
    return e->job->only_test && !e->volume.space.in_browser ? SL_OK : require_full(e, err);
}

static sl_rc fill_and_verify(struct erasure *e, struct sl_err *err)
{
    uint64_t flushed = 0;

    SL_TRY(fill_volume(e, err));
    /* A card that only refused writes for a while takes more after it has returned. Less than a
     * clip is what the system frees when it tidies its own files. */
    while (e->must_unplug && e->fill.bytes > flushed + (flushed > 0 ? SL_CARD_CLIP_BYTES_MIN : 0)) {
        flushed = e->fill.bytes;
        SL_TRY(have_unplugged(e, SL_ERASE_PULL, SL_ERASE_PLUG, err));
        SL_TRY(fill_volume(e, err));
    }
    if (e->fill.bytes == 0)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("erase-not-full", .code = "not-full"),
                          _("nothing could be written to '%s'\n"
                            "  format it, close other programs, and try again"),
                          sl_printable(e->volume.root).text);
    /* A page sees neither lost clusters nor another partition. A sound card has about 97%. */
    if (e->fill.bytes < e->job->label_bytes / 10 * 9)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("erase-too-small", .code = "not-full"),
                          _("only %s fit on '%s', which is much less than its label says\n"
                            "  if --size is right, format it with one partition, and try again"),
                          sl_amount_format_bytes(e->fill.bytes).text,
                          sl_printable(e->volume.root).text);
    return sl_fill_verify(&e->fill, err);
}

static sl_rc explain_failure(struct erasure *e, sl_rc rc, struct sl_err *err)
{
    if (rc == SL_E_CANCELLED)
        return sl_fail_as(err, rc, SL_TAG("erase-stopped", .code = "stopped"),
                          _("stopped before the end\n"
                            "  repeat the command to continue"));
    if (!sl_erase_volume_has_marker(&e->volume, e->volume.root))
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("erase-pulled", .code = "pulled"),
                          _("'%s' is no longer there\n"
                            "  plug it in, and repeat the command to continue"),
                          sl_printable(e->volume.root).text);
    if (!e->fill.has_lost)
        return e->fill.errnum == EROFS ? sl_erase_fail_locked(&e->volume, err) : rc;
    (void)sl_fill_remove(&e->fill, NULL); /* The next run must not take these files as sound. */
    return sl_fail_as(err, rc, SL_TAG("erase-counterfeit", .code = "counterfeit"),
                      _("'%s' does not return what was written: it is counterfeit or worn out\n"
                        "  do not use it, and destroy it if it held footage\n"
                        "  if you pulled it out without ejecting it, repeat the command"),
                      sl_printable(e->volume.root).text);
}

static sl_rc erase_marked_volume(struct erasure *e, uint64_t *ret, struct sl_err *err)
{
    const struct sl_os *os = e->os;
    SL_AUTO_FD direct = { os, e->must_unplug ? -1
                                             : os->open(os->self, e->dir.fd, SL_ERASE_MARKER,
                                                        O_RDONLY | O_DIRECT, 0, 0) };

    e->must_unplug = direct.fd < 0;
    e->fill.read_flags = direct.fd < 0 ? 0 : O_DIRECT;
    sl_fd_clear(&direct);
    SL_TRY(sl_fill_resume(&e->fill, err));
    sl_rc rc = e->volume.space.in_browser ? prove_empty_card(e, err) : SL_OK;
    if (rc == SL_OK)
        rc = fill_and_verify(e, err);
    /* The interruption may have damaged the earlier files, and the card is not to blame. */
    if (e->fill.has_lost && e->fill.kept_bytes > 0 &&
        sl_erase_volume_has_marker(&e->volume, e->volume.root) &&
        sl_fill_remove(&e->fill, err) == SL_OK)
        rc = fill_and_verify(e, err);
    SL_TRY(rc);
    *ret = e->fill.bytes;
    e->job->instruct(e->job->ctx, SL_ERASE_REMOVE);
    return remove_work_folder(e, err);
}

static sl_rc make_plan(struct sl_erase_volume *volume, const struct sl_erase *job,
                       struct sl_erase_plan *ret, struct sl_err *err)
{
    const struct sl_os_space *space = &volume->space;

    (void)snprintf(volume->root, sizeof volume->root, "%s", job->folder);
    SL_TRY(sl_erase_volume_inspect(volume, job->only_test, err));
    *ret = (struct sl_erase_plan){
        .bytes = space->in_browser ? job->label_bytes : space->free_bytes + volume->filled_bytes,
        .is_resumed = volume->work_name[0] != '\0',
        .must_unplug = sl_context_os(volume->sl)->cannot_bypass_cache || space->in_browser ||
                       space->has_lower_cache || space->ntfs,
    };
    return SL_OK;
}

sl_rc sl_erase_inspect(struct sl *sl, const struct sl_erase *job, struct sl_erase_plan *ret,
                       struct sl_err *err)
{
    return make_plan(&(struct sl_erase_volume){ .sl = sl }, job, ret, err);
}

sl_rc sl_erase_volume(struct sl *sl, const struct sl_erase *job, uint64_t *ret, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(sl);
    __attribute__((cleanup(erasure_clear))) struct erasure e = {
        .job = job,
        .os = os,
        .volume = { .sl = sl },
        .dir = { os, -1 },
        .fill = { .sl = sl, .name = job->folder, .file_bytes = FILE_BYTES },
    };
    struct sl_erase_plan plan;

    SL_TRY(sl_erase_inspect(sl, job, &plan, err));
    SL_TRY(job->confirm(job->ctx, &plan, err));
    SL_TRY(make_plan(&e.volume, job, &plan, err)); /* The card may have changed meanwhile. */
    e.fill.all_bytes = plan.bytes;
    e.must_unplug = plan.must_unplug;
    SL_TRY(create_marker(&e, err));
    sl_rc rc = erase_marked_volume(&e, ret, err);
    if (rc == SL_OK)
        return SL_OK;
    rc = explain_failure(&e, rc, err);
    /* A folder that was never filled is left as it was found. */
    if (!plan.is_resumed && e.fill.bytes == 0 && (rc == SL_E_CANCELLED || rc == SL_E_REFUSED) &&
        (e.dir.fd >= 0 || open_work_folder(&e, NULL) == SL_OK))
        (void)remove_work_folder(&e, NULL);
    return rc;
}
