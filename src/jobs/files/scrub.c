/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight scrub`: makes copies of files without metadata, one at a time, in a separate folder.
 * media/ does the decoding and encoding.
 */
#include <errno.h>
#include <fcntl.h>
#include <safelight/scrub.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "context/stream.h"
#include "media/sandbox.h"
#include "media/scrub.h"

/* Every copy has it, and so has the folder: 2000-01-01, which FAT can write, too. */
#define DATE 946684800

_Static_assert(sizeof((struct sl_scrubbed_file){ 0 }.notes) ==
                   sizeof((struct sl_media_scrub){ 0 }.notes),
               "notes are copied whole");

struct scrubbing {
    struct sl *sl;
    const struct sl_scrub *job;
    struct sl_scrubbed *ret;
    struct sl_reporter voice;
    struct sl_progress progress;
    uint64_t done_bytes, file_bytes; /* of files before this one; of this one */
    uint64_t frames;                 /* that it has */
    struct sl_out out;               /* its copy */
    uint64_t out_bytes;
    bool made_folder;
};

/* ---- how far it is ---- */

static bool is_stopped(void *who)
{
    const struct scrubbing *s = who;

    return sl_go_on(s->sl, NULL) != SL_OK;
}

static void show_progress(struct scrubbing *s, uint64_t part)
{
    s->progress.done_bytes = s->done_bytes + part;
    sl_tell_progress(s->sl, &s->progress);
}

static void see_frame(void *who, uint64_t frames)
{
    struct scrubbing *s = who;
    double part = s->frames > 0 ? (double)frames / (double)s->frames : 0;

    show_progress(s, (uint64_t)((part < 1 ? part : 1) * (double)s->file_bytes));
}

/* ---- one copy ---- */

static sl_rc put(void *who, struct sl_view bytes, struct sl_err *err)
{
    struct scrubbing *s = who;

    s->out_bytes += bytes.len;
    return sl_out_write(s->sl, &s->out, bytes, err);
}

struct front { /* the first bytes once more, whose failure is told when the copy ends */
    struct scrubbing *s;
    int trouble; /* errno */
};

static sl_rc put_front(void *who, struct sl_view bytes, struct sl_err *err)
{
    return put(((struct front *)who)->s, bytes, err);
}

static void patch(void *who, struct sl_view first)
{
    struct front *f = who;
    const struct sl_os *os = f->s->out.os;

    if (sl_os_pwrite_all(os, f->s->out.fd, first.at, first.len, 0) != 0)
        f->trouble = errno;
}

/* It has no name yet: read again what was written, from the disk's side. */
static sl_rc judge(struct scrubbing *s, const struct sl_media_scrub *what, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(s->sl);
    SL_AUTO_FD copy = { os,
                        os->open(os->self, SL_OS_CWD, s->out.part, O_RDONLY | O_NOFOLLOW, 0, 0) };

    if (copy.fd < 0)
        return sl_fail_errno(err, _("the file's copy cannot be read"));
    return sl_media_scrub_judge(os, &s->voice, copy.fd, what->kind, err);
}

/* Its name could not be given, or perhaps does not last: the next copy has the same number. */
static sl_rc take_back(struct scrubbing *s, sl_rc rc, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(s->sl);

    if (os->unlinkat(os->self, SL_OS_CWD, s->out.part, 0) != 0 && errno == ENOENT)
        (void)os->unlinkat(os->self, SL_OS_CWD, s->out.path, 0);
    return sl_fail(err, rc, _("the file's copy cannot be renamed to '%s'"), s->out.shown.text);
}

static sl_rc write_copy(struct scrubbing *s, int file, const struct sl_media_scrub *what,
                        struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(s->sl);
    const struct timespec dates[2] = { { .tv_sec = DATE }, { .tv_sec = DATE } };
    const struct sl_media_copying watch = { s, see_frame };
    struct front front = { .s = s };
    const struct sl_media_sink to = { &front, put_front, patch };

    SL_TRY(sl_out_begin(s->sl, &s->out, err));
    SL_TRY(sl_media_scrub_copy(os, &s->voice, file, what, &to, &watch, err));
    if (front.trouble != 0) {
        errno = front.trouble;
        return sl_fail_errno(err, _("cannot write '%s'"), s->out.shown.text);
    }
    SL_TRY(judge(s, what, err));
    if (os->futimens(os->self, s->out.fd, dates) != 0)
        return sl_fail_errno(err, _("cannot set the date of '%s'"), s->out.shown.text);
    sl_rc rc = sl_out_finish(&s->out, err);
    return rc != SL_OK && s->out.keep ? take_back(s, rc, err) : rc;
}

static sl_rc open_file(struct scrubbing *s, const char *path, struct sl_fd *ret, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(s->sl);
    struct stat st;

    ret->fd = os->open(os->self, SL_OS_CWD, path, O_RDONLY | O_NOCTTY | O_NONBLOCK, 0, 0);
    if (ret->fd < 0 || os->fstat(os->self, ret->fd, &st) != 0)
        return sl_fail_errno(err, _("the file cannot be read"));
    if (S_ISDIR(st.st_mode))
        return sl_fail(err, SL_E_USAGE, _("this is a folder: give the files in it instead"));
    if (!S_ISREG(st.st_mode))
        return sl_fail(err, SL_E_USAGE, _("this path is not a regular file"));
    s->file_bytes = (uint64_t)st.st_size;
    return SL_OK;
}

static const char *kind_word(enum sl_media_kind kind)
{
    return kind == SL_MEDIA_FILM ? "film" : kind == SL_MEDIA_SOUND ? "sound" : "picture";
}

static sl_rc copy_one(struct scrubbing *s, struct sl_scrubbed_file *one, struct sl_err *err)
{
    SL_AUTO_FD file = { sl_os_of(s->sl), -1 };
    char path[SL_PATH_MAX + 1], name[sizeof one->name];
    const struct sl_media_choice choice = { s->job->picture_track, s->job->sound_track };
    struct sl_media_scrub what;

    SL_TRY(open_file(s, one->file, &file, err));
    SL_TRY(sl_media_scrub_look(file.os, &s->voice, file.fd, choice, &what, err));
    (void)snprintf(name, sizeof name, "%zu.%s", s->ret->made + 1, sl_media_ending(what.kind));
    if ((size_t)snprintf(path, sizeof path, "%s/%s", s->job->out, name) >= sizeof path)
        return sl_fail(err, SL_E_USAGE, _("the name of the folder is too long"));
    s->frames = what.look.frames;
    s->out_bytes = 0;
    if (!s->job->dry_run) {
        SL_TRY(sl_out_plan(s->sl, path, false, &s->out, err));
        s->out.private = true;
        sl_rc rc = write_copy(s, file.fd, &what, err);
        sl_out_clear(&s->out);
        SL_TRY(rc);
    }
    one->kind = kind_word(what.kind);
    one->bytes = s->out_bytes;
    one->frames = what.kind == SL_MEDIA_FILM ? what.look.frames : 0;
    one->sound = what.sound;
    memcpy(one->notes, what.notes, sizeof one->notes);
    memcpy(one->name, name, sizeof name);
    return SL_OK;
}

/* ---- all of them ---- */

/* Nobody then takes an old file for a copy, or sends one along. */
static sl_rc see_empty(struct scrubbing *s, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(s->sl);
    SL_AUTO_FD dir = { os,
                       os->open(os->self, SL_OS_CWD, s->job->out, O_RDONLY | O_DIRECTORY, 0, 0) };
    struct sl_os_entry first;

    if (dir.fd < 0 && errno == ENOENT && s->job->dry_run)
        return SL_OK;
    ssize_t count = dir.fd < 0 ? -1 : os->list(os->self, dir.fd, &first, 1);
    if (count < 0)
        return sl_fail_errno(err, _("cannot use '%s' as the folder for the copies"),
                             sl_show(s->job->out).text);
    if (count > 0)
        return sl_fail(
            err, SL_E_USAGE,
            _("'%s' is not empty\n"
              "  choose a new folder, so that no other files get mixed up with the copies"),
            sl_show(s->job->out).text);
    return SL_OK;
}

static sl_rc begin(struct scrubbing *s, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(s->sl);
    struct stat st;

    if (s->job->out == NULL || s->job->out[0] == '\0')
        return sl_fail(err, SL_E_USAGE,
                       _("give a new folder for the copies without metadata: --out DIR"));
    const char *trouble = sl_cage_words(sl_cage_try(os));
    if (trouble != NULL)
        return sl_fail(err, SL_E_SYSTEM, _("cannot make copies on this machine: %s"), trouble);
    if (!s->job->dry_run && os->mkdirat(os->self, SL_OS_CWD, s->job->out, 0700) == 0)
        s->made_folder = true;
    else if (!s->job->dry_run && errno != EEXIST)
        return sl_fail_errno(err, _("cannot create the folder '%s'"), sl_show(s->job->out).text);
    SL_TRY(see_empty(s, err));
    s->progress = (struct sl_progress){ .task = "scrub", .all_files = s->job->file_count };
    for (size_t i = 0; i < s->job->file_count; i++)
        if (os->fstatat(os->self, SL_OS_CWD, s->job->files[i], &st) == 0 && S_ISREG(st.st_mode))
            s->progress.all_bytes += (uint64_t)st.st_size;
    return SL_OK;
}

/* The folder tells no time either; and there is none where there is no copy. */
static void end(const struct scrubbing *s)
{
    const struct sl_os *os = sl_os_of(s->sl);
    const struct timespec dates[2] = { { .tv_sec = DATE }, { .tv_sec = DATE } };

    if (s->made_folder && s->ret->made == 0)
        (void)os->unlinkat(os->self, SL_OS_CWD, s->job->out, AT_REMOVEDIR);
    if (s->ret->made == 0 || s->job->dry_run)
        return;
    SL_AUTO_FD dir = { os,
                       os->open(os->self, SL_OS_CWD, s->job->out, O_RDONLY | O_DIRECTORY, 0, 0) };
    if (dir.fd >= 0)
        (void)os->futimens(os->self, dir.fd, dates);
}

static sl_rc copy_all(struct scrubbing *s, sl_scrub_each *each, void *who, struct sl_err *err)
{
    sl_rc first = SL_OK;

    for (size_t i = 0; i < s->job->file_count; i++) {
        struct sl_scrubbed_file one = { .file = s->job->files[i], .kind = "" };
        struct sl_err why = { 0 };
        s->progress.name = one.file;
        s->file_bytes = 0;
        show_progress(s, 0);
        sl_rc rc = copy_one(s, &one, &why);
        if (rc == SL_E_CANCELLED)
            return sl_fail(err, rc, _("stopped; finished copies: %zu of %zu"), s->ret->made,
                           s->job->file_count);
        if (rc != SL_OK)
            memcpy(one.why_not, why.text, sizeof one.why_not);
        s->ret->made += rc == SL_OK;
        s->ret->left_out += rc != SL_OK;
        first = first == SL_OK ? rc : first;
        s->done_bytes += s->file_bytes;
        s->progress.done_files++;
        show_progress(s, 0);
        SL_TRY(each(who, &one, err));
    }
    return first == SL_OK ? SL_OK
                          : sl_fail(err, first, _("files that could not be copied: %zu of %zu"),
                                    s->ret->left_out, s->job->file_count);
}

sl_rc sl_scrub_files(struct sl *sl, const struct sl_scrub *job, sl_scrub_each *each, void *who,
                     struct sl_scrubbed *ret, struct sl_err *err)
{
    struct scrubbing s = { .sl = sl, .job = job, .ret = ret, .out = { .fd = -1 } };

    s.voice = (struct sl_reporter){ .who = &s, .stopped = is_stopped };
    *ret = (struct sl_scrubbed){ 0 };
    sl_rc rc = begin(&s, err);
    if (rc == SL_OK)
        rc = copy_all(&s, each, who, err);
    end(&s);
    return rc;
}
