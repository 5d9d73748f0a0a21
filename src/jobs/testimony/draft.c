/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Prepares a testimony for submission. Texts are joined into one, and everything else becomes a
 * numbered attachment. A text that cannot be stored as text also becomes an attachment, so that
 * nobody has to type it again.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/amount.h"
#include "base/hex.h"
#include "base/message.h"
#include "context/files.h"
#include "context/stream.h"
#include "testimony/internal.h"
#include "text/text.h"

#define TEXT_READ_MAX (1u << 20) /* of a file that may be a text; larger ones are none */
#define ENDING_MAX    8u
#define PIECE_BYTES   (1u << 20)
#define TERMINAL_LINE 4095u /* bytes, without its end */

sl_rc sl_story_new(struct sl *sl, const struct sl_vault *v, int locker, const char *about,
                   const char *memory, struct sl_story *ret, struct sl_err *err)
{
    struct sl_story s = { .sl = sl, .vault = v, .locker = locker, .memory = memory };
    struct sl_id id;

    sl_id_draw(&id);
    sl_hex_write((struct sl_view){ id.bytes, sizeof id.bytes }, s.id);
    (void)snprintf(s.about, sizeof s.about, "%s", about != NULL ? about : "");
    SL_TRY(sl_wiped_new(SL_TELLING_TEXT_MAX, &s.text, err));
    *ret = s;
    return SL_OK;
}

void sl_story_clear(struct sl_story *s)
{
    for (size_t i = 0; i < s->count; i++)
        if (s->files[i].ours)
            (void)sl_os_of(s->sl)->unlinkat(sl_os_of(s->sl)->self, SL_OS_CWD, s->files[i].path, 0);
    if (s->files != NULL)
        sl_wipe(s->files, s->room * sizeof *s->files);
    free(s->files);
    sl_wiped_clear(&s->text);
    sl_wiped_clear(&s->mail);
    *s = (struct sl_story){ 0 };
}

/* ---- files ---- */

/* "jpg" of "Summons.JPG": the name itself would say whose it is. */
static void ending_of(const char *path, char ret[ENDING_MAX + 1])
{
    const char *slash = strrchr(path, '/'), *dot = strrchr(path, '.');
    size_t len = dot != NULL && (slash == NULL || dot > slash) ? strlen(dot + 1) : 0;
    bool good = len > 0 && len <= ENDING_MAX;

    for (size_t i = 0; i < len && good; i++) {
        const char c = dot[i + 1];
        ret[i] = (char)(c >= 'A' && c <= 'Z' ? c + 32 : c);
        good = (ret[i] >= 'a' && ret[i] <= 'z') || (ret[i] >= '0' && ret[i] <= '9');
    }
    if (good)
        ret[len] = '\0';
    else
        (void)snprintf(ret, ENDING_MAX + 1, "bin");
}

static sl_rc add_file(struct sl_story *s, const char *path, const char *ending,
                      struct sl_story_file **ret, struct sl_err *err)
{
    void *at = s->files;

    if (s->count == SL_STORY_FILES)
        return sl_fail(err, SL_E_USAGE,
                       _("cannot add more than %u files at once\n"
                         "  add the others afterwards with --about and the testimony's id"),
                       SL_STORY_FILES);
    SL_TRY(sl_grow(&at, s->count, &s->room, sizeof *s->files, err));
    s->files = at;
    struct sl_story_file *f = &s->files[s->count];
    *f = (struct sl_story_file){ 0 };
    (void)snprintf(f->name, sizeof f->name, "%zu.%.*s", s->count + 1, (int)ENDING_MAX, ending);
    (void)snprintf(f->stored, sizeof f->stored, "%s", f->name);
    if ((size_t)snprintf(f->path, sizeof f->path, "%s", path) >= sizeof f->path)
        return sl_fail(err, SL_E_USAGE, _("the path of a file is too long"));
    s->count++;
    *ret = f;
    return SL_OK;
}

/* The files of a statement lie in the home once more, sealed (attachment_encrypt.c): better said
 * now than after an hour of reading. Where the disk does not tell, writing will. */
static sl_rc see_room(const struct sl_story *s, const struct sl_in *in, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(s->sl);
    struct sl_os_space space = { 0 };
    uint64_t bytes = in->bytes;

    if (s->whom == SL_STORY_LOCKER)
        return SL_OK;
    for (size_t i = 0; i < s->count; i++) /* this one counts as empty yet */
        bytes += s->files[i].bytes;
    SL_AUTO_FD home = { os, os->open(os->self, SL_OS_CWD, s->root, O_RDONLY | O_DIRECTORY, 0, 0) };
    if (home.fd < 0 || os->space(os->self, home.fd, &space) != 0 || bytes <= space.free_bytes)
        return SL_OK;
    return sl_fail(err, SL_E_SYSTEM,
                   _("'%s' is too large: encrypting the statement needs %s in the key folder, but "
                     "only %s is free\n"
                     "  nothing was submitted; free some space, or use a smaller file"),
                   in->shown.text, sl_amount_of(bytes).text, sl_amount_of(space.free_bytes).text);
}

/* Its hash stands in what is told; a film is read once more when it is sealed. */
sl_rc sl_story_hash(struct sl_story *s, struct sl_story_file *f, struct sl_err *err)
{
    SL_AUTO_FREE(sha256) *hash = NULL;
    SL_AUTO_CLEAR(in) in = { .fd = -1 };
    SL_AUTO_WIPED piece = { 0 };
    size_t got = 1;

    SL_TRY(sl_sha256_new(&hash, err));
    SL_TRY(sl_wiped_new(PIECE_BYTES, &piece, err));
    SL_TRY(sl_in_open(s->sl, f->path, &in, err));
    if (in.waits)
        return sl_fail(err, SL_E_USAGE, _("'%s' is not a regular file"), in.shown.text);
    f->bytes = 0;
    SL_TRY(see_room(s, &in, err));
    while (got > 0) {
        struct sl_progress p = { .task = "read", .done_bytes = f->bytes, .all_bytes = in.bytes };
        SL_TRY(sl_in_read(s->sl, &in, piece.at, PIECE_BYTES, &got, err));
        sl_sha256_put(hash, (struct sl_view){ piece.at, got });
        f->bytes += got;
        sl_tell_progress(s->sl, &p);
    }
    if (f->bytes == 0)
        return sl_fail(err, SL_E_USAGE, _("'%s' is empty"), in.shown.text);
    sl_sha256_now(hash, f->sha256);
    return SL_OK;
}

static sl_rc take_file(struct sl_story *s, const char *path, struct sl_err *err)
{
    char ending[ENDING_MAX + 1], whole[SL_PATH_MAX + 1];
    struct sl_story_file *f = NULL;

    ending_of(path, ending);
    SL_TRY(sl_file_absolute(s->sl, path, whole, sizeof whole, err));
    SL_TRY(add_file(s, whole, ending, &f, err));
    return sl_story_hash(s, f, err);
}

sl_rc sl_story_make(struct sl_story *s, const char *ending, int *fd, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(s->sl);
    char path[SL_PATH_MAX + 1], name[SL_HEX_TEXT(SL_ID_BYTES) + 1] = "", safe[ENDING_MAX + 1];
    struct sl_os_space space = { 0 };
    struct sl_story_file *f = NULL;
    struct sl_id id;

    SL_AUTO_FD folder = { os, s->memory != NULL ? os->open(os->self, SL_OS_CWD, s->memory,
                                                           O_RDONLY | O_DIRECTORY, 0, 0)
                                                : -1 };
    if (folder.fd < 0 || os->space(os->self, folder.fd, &space) != 0 || !space.in_memory)
        return sl_fail(err, SL_E_SYSTEM,
                       _("this machine has no memory-only folder (RAM disk), and unencrypted "
                         "testimony is never written to a disk"));
    sl_id_draw(&id);
    sl_hex_write((struct sl_view){ id.bytes, sizeof id.bytes }, name);
    (void)snprintf(path, sizeof path, "%.*s/%s", (int)(SL_PATH_MAX - sizeof name), s->memory, name);
    ending_of(ending, safe);
    SL_TRY(add_file(s, path, safe, &f, err));
    *fd = os->open(os->self, SL_OS_CWD, path, O_WRONLY | O_CREAT | O_EXCL, 0600, 0);
    f->ours = *fd >= 0;
    return *fd >= 0 ? SL_OK : sl_fail_errno(err, _("cannot store the testimony in memory"));
}

/* ---- texts ---- */

static bool is_text(const char *path)
{
    static const char *const endings[] = { ".txt", ".text", ".md" };
    size_t len = strlen(path);

    for (size_t i = 0; i < sizeof endings / sizeof *endings; i++) {
        size_t tail = strlen(endings[i]);
        if (len > tail && strcasecmp(path + len - tail, endings[i]) == 0)
            return true;
    }
    return false;
}

static void tell_taken(struct sl_story *s, const struct sl_text_taken *t, const char *name)
{
    if (t->count > 0)
        sl_tell(s->sl, SL_SAY_INFO,
                _("'%s': invisible characters removed: %lu (the first, U+%04X, in line %lu)"), name,
                t->count, (unsigned)t->first, t->line);
}

/* SL_E_USAGE: it cannot stand in a text. */
static sl_rc put_text(struct sl_story *s, struct sl_view text, const char *name, struct sl_err *err)
{
    struct sl_text_taken taken;
    SL_AUTO_WIPED kept = { 0 };

    SL_TRY(sl_wiped_new(SL_TEXT_ROOM(text.len) + 4, &kept, err));
    SL_TRY(sl_text_kept(text, &kept, &taken, err));
    size_t gap = s->text.len > 0 && kept.len > 0 ? 2 : 0;
    if (kept.len + gap + s->text.len > SL_TELLING_TEXT_MAX)
        return sl_fail(err, SL_E_USAGE, _("the text is %zu KB, but the limit is %u KB"),
                       kept.len >> 10, SL_TELLING_TEXT_MAX >> 10);
    SL_TRY(sl_telling_judge_text(sl_buf_view(&kept), err));
    SL_TRY(sl_buf_put(&s->text, (struct sl_view){ (const uint8_t *)"\n\n", gap }, err));
    SL_TRY(sl_buf_put(&s->text, sl_buf_view(&kept), err));
    tell_taken(s, &taken, name);
    return SL_OK;
}

static void tell_as_file(struct sl_story *s, const char *name, const struct sl_err *why)
{
    sl_tell(s->sl, SL_SAY_INFO, _("'%s' is attached unchanged as a file: %.*s"), name,
            (int)strcspn(why->text, "\n"), why->text);
}

sl_rc sl_story_text(struct sl_story *s, struct sl_view text, const char *name, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(s->sl);
    struct sl_err why = { 0 };
    int fd = -1;

    sl_rc rc = put_text(s, text, name, &why);
    if (rc != SL_E_USAGE)
        return rc == SL_OK ? rc : sl_fail(err, rc, "%s", why.text);
    SL_TRY(sl_story_make(s, "x.txt", &fd, err));
    SL_AUTO_FD file = { os, fd };
    if (sl_os_pwrite_all(os, file.fd, text.at, text.len, 0) != 0)
        return sl_fail_errno(err, _("cannot store the testimony in memory"));
    tell_as_file(s, name, &why);
    return sl_story_hash(s, &s->files[s->count - 1], err);
}

sl_rc sl_record_text(struct sl *sl, const char *path, char ret[SL_RECORD_TEXT], struct sl_err *err)
{
    SL_AUTO_CLEAR(story) s = { .sl = sl };
    SL_AUTO_WIPED file = { 0 };

    SL_TRY(sl_wiped_new(TEXT_READ_MAX, &file, err));
    SL_TRY(sl_wiped_new(SL_TELLING_TEXT_MAX, &s.text, err));
    SL_TRY(sl_file_read(sl, path, _("text"), &file, err));
    SL_TRY(put_text(&s, sl_buf_view(&file), sl_show(path).text, err));
    memcpy(ret, s.text.at, s.text.len);
    ret[s.text.len] = '\0';
    return SL_OK;
}

/* A terminal passes on so much of a line, and drops the rest without a word. */
static void warn_of_cut(struct sl_story *s, struct sl_view typed)
{
    for (unsigned long line = 1; typed.len > 0; line++)
        if (sl_view_until(&typed, '\n').len >= TERMINAL_LINE)
            sl_tell(s->sl, SL_SAY_WARNING,
                    _("line %lu was too long for the terminal, and its end is missing\n"
                      "  save that line in a file, and add it with --about %s"),
                    line, s->id);
}

/* What is typed ends with Ctrl-D. */
static sl_rc take_typed(struct sl_story *s, struct sl_err *err)
{
    SL_AUTO_WIPED typed = { 0 };

    SL_TRY(sl_wiped_new(TEXT_READ_MAX, &typed, err));
    SL_TRY(sl_file_read(s->sl, "-", _("typed text"), &typed, err));
    if (sl_story_is_letter(sl_buf_view(&typed)))
        return sl_story_letter(s, sl_buf_view(&typed), err);
    if (s->typed)
        warn_of_cut(s, sl_buf_view(&typed));
    return sl_story_text(s, sl_buf_view(&typed), _("the typed text"), err);
}

sl_rc sl_story_take(struct sl_story *s, const char *path, struct sl_err *err)
{
    SL_AUTO_WIPED text = { 0 };
    struct sl_err why = { 0 };

    if (sl_is_std(path))
        return take_typed(s, err);
    if (!is_text(path))
        return take_file(s, path, err);
    SL_TRY(sl_wiped_new(TEXT_READ_MAX, &text, err));
    sl_rc rc = sl_file_read(s->sl, path, _("text"), &text, &why);
    if (rc == SL_OK)
        rc = put_text(s, sl_buf_view(&text), sl_show(path).text, &why);
    if (rc != SL_E_USAGE && rc != SL_E_BROKEN)
        return rc == SL_OK ? rc : sl_fail(err, rc, "%s", why.text);
    SL_TRY(take_file(s, path, err));
    tell_as_file(s, sl_show(path).text, &why);
    return SL_OK;
}
