/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the signatures and the signers file in the folder of a signed text. Messengers, browsers
 * and mail programs rename files ("letter.1 (1).sig", "letter.1.sig.txt"), re-encode them (UTF-16,
 * a byte order mark) or embed them in a mail. So signatures are searched first by name, then by
 * content: a valid signature by a listed key is found in any small file.
 */
#include "publish/signature_files.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "context/files.h"
#include "publish/letter_files.h"
#include "signing/signature_search.h"
#include "text/text.h"

#define SIGNATURE_FILE_MAX 4096u
#define MAIL_FILE_MAX      65536u /* that may have one in it */
#define NAMES_ONCE         32u

/* ---- the voice ---- */

sl_rc sl_beside_voice(struct sl *sl, const char *text, const char *named, struct sl_buf *file,
                      struct sl_voice_file *ret, struct sl_err *err)
{
    const char *slash = strrchr(text, '/');
    int folder = slash == NULL ? 0 : (int)(slash - text) + 1;
    char beside[SL_PATH_MAX + 16];
    struct sl_err why = { 0 };

    (void)snprintf(beside, sizeof beside, "%.*sVOICE.txt", folder, text);
    const char *path = named != NULL ? named : beside;
    sl_rc rc = sl_letter_voice(sl, path, file, &why);
    if (rc == SL_E_MISSING && named == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("name the signers file to check against: --voice FILE, the VOICE.txt that "
                         "you were given earlier"));
    if (rc == SL_OK)
        rc = sl_voice_file_read(sl_buf_view(file), ret, &why);
    if (rc == SL_OK)
        return SL_OK;
    if (rc == SL_E_BROKEN) /* a file that people copy about: to be had anew */
        rc = SL_E_USAGE;
    (void)sl_fail(err, rc, "%s", why.text);
    return sl_note(err, rc, _("reading the signers file '%s'"), sl_show(path).text);
}

/* ---- one signature ---- */

void sl_beside_clear(struct sl_beside *b)
{
    for (size_t i = 0; i < SL_TRUSTEES_MAX; i++)
        sl_buf_clear(&b->file[i]);
}

/* As it was meant, whatever saved it: what is no text stays as it came, and is no signature. */
static sl_rc read_one(struct sl *sl, const char *path, struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SIGNATURE_FILE_MAX);

    SL_TRY(sl_file_read(sl, path, _("signature"), &file, err));
    if (sl_text_saved(sl_buf_view(&file), ret, NULL) == SL_OK)
        return SL_OK;
    ret->len = 0;
    return sl_buf_put(ret, sl_buf_view(&file), err);
}

/* ---- by name ---- */

static sl_rc find_by_name(struct sl *sl, const char *text, struct sl_beside *ret,
                          struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(sl);
    char path[SL_PATH_MAX + 1];
    static const uint8_t nothing[] = { '?' }; /* an empty file is a damaged signature */
    struct stat st;

    for (unsigned i = 1; i <= SL_TRUSTEES_MAX; i++) {
        struct sl_buf *file = &ret->file[i - 1];
        struct sl_err why = { 0 };
        *file = sl_buf_upto(SL_TEXT_ROOM(SIGNATURE_FILE_MAX));
        SL_TRY(sl_letter_signature_path(text, i, path, err));
        /* So is a folder, a link, and a pipe, which would wait for ever. */
        bool odd = os->fstatat(os->self, SL_OS_CWD, path, &st) == 0 && !S_ISREG(st.st_mode);
        sl_rc rc = odd ? SL_E_BROKEN : read_one(sl, path, file, &why);
        if (rc == SL_E_MISSING)
            continue;
        if (rc != SL_OK && rc != SL_E_BROKEN)
            return sl_fail(err, rc, "%s", why.text);
        file->len = rc == SL_OK ? file->len : 0; /* a beginning is no signature */
        ret->count++;
        ret->view[i - 1] =
            file->len > 0 ? sl_buf_view(file) : (struct sl_view){ nothing, sizeof nothing };
    }
    return SL_OK;
}

/* ---- by content ---- */

struct search {
    struct sl *sl;
    struct sl_found found;
};

static sl_rc try_file(void *who, const char *path, struct sl_err *err)
{
    struct search *s = who;
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(MAIL_FILE_MAX);
    struct sl_ssh_signature all[SL_TRUSTEES_MAX];
    size_t count = 0;

    if (sl_file_read(s->sl, path, _("signature"), &file, NULL) != SL_OK) /* not ours, or gone */
        return SL_OK;
    SL_TRY(sl_text_signatures(sl_buf_view(&file), all, SL_TRUSTEES_MAX, &count, err));
    for (size_t i = 0; i < count; i++)
        SL_TRY(sl_found_try(&s->found, &all[i], err));
    return SL_OK;
}

/* ---- the folder ---- */

static bool is_small(const struct sl_os *os, int dir, const char *name, size_t bytes_max)
{
    struct stat st;

    return os->fstatat(os->self, dir, name, &st) == 0 && S_ISREG(st.st_mode) && st.st_size > 0 &&
           st.st_size <= (off_t)bytes_max;
}

/* A folder that cannot be listed holds what its names say, and nothing more. */
sl_rc sl_beside_each(struct sl *sl, const char *text, size_t bytes_max, sl_beside_file *each,
                     void *who, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(sl);
    const char *slash = strrchr(text, '/');
    char path[SL_PATH_MAX + 1];
    char folder[SL_PATH_MAX + 1];
    struct sl_os_entry names[NAMES_ONCE];
    ssize_t got = 1;

    (void)snprintf(folder, sizeof folder, "%.*s", slash == NULL ? 0 : (int)(slash - text) + 1,
                   text);
    SL_AUTO_FD dir = { os, os->open(os->self, SL_OS_CWD, slash == NULL ? "." : folder,
                                    O_RDONLY | O_DIRECTORY, 0, 0) };
    while (dir.fd >= 0 && (got = os->list(os->self, dir.fd, names, NAMES_ONCE)) > 0)
        for (ssize_t i = 0; i < got; i++) {
            SL_TRY(sl_go_on(sl, err));
            int len = snprintf(path, sizeof path, "%s%s", folder, names[i].name);
            if (len > 0 && (size_t)len < sizeof path &&
                is_small(os, dir.fd, names[i].name, bytes_max))
                SL_TRY(each(who, path, err));
        }
    return SL_OK;
}

/* What was found goes to its number, and whoever asked keeps it. */
static sl_rc keep_found(const struct sl_found *f, struct sl_beside *ret, struct sl_err *err)
{
    ret->others = f->others;
    for (size_t i = 0; i < SL_TRUSTEES_MAX; i++) {
        if ((f->unnamed >> (i + 1) & 1) == 0)
            continue;
        ret->count += ret->view[i].len == 0 ? 1 : 0;
        ret->file[i].len = 0;
        SL_TRY(sl_buf_put(&ret->file[i], f->view[i], err));
        ret->view[i] = sl_buf_view(&ret->file[i]);
    }
    return SL_OK;
}

/* ---- both ---- */

sl_rc sl_beside_find(struct sl *sl, const char *path, struct sl_view text,
                     const struct sl_voice_file *v, struct sl_beside *ret, struct sl_err *err)
{
    struct search s = { .sl = sl };

    SL_TRY(find_by_name(sl, path, ret, err));
    SL_TRY(sl_found_begin(&s.found, v, text, ret->view, err));
    if (sl_found_all(&s.found))
        return SL_OK;
    SL_TRY(sl_beside_each(sl, path, MAIL_FILE_MAX, try_file, &s, err));
    return keep_found(&s.found, ret, err);
}

bool sl_beside_is_signature(struct sl *sl, const char *path, const struct sl_voice_file *v)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_TEXT_ROOM(SIGNATURE_FILE_MAX));
    struct sl_ssh_signature s;

    return read_one(sl, path, &file, NULL) == SL_OK &&
           sl_ssh_signature_read(sl_buf_view(&file), &s) && sl_voice_number(v, &s) != 0;
}
