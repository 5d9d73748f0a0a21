/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds and counts the encrypted names for a joint letter in a folder. Implements `letter names`
 * for a person who only counts them.
 */
#include "publish/joint_letter_count.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/fields.h"
#include "base/hex.h"
#include "base/message.h"
#include "context/files.h"
#include "publish/joint_letter_trustee.h"
#include "publish/letter_files.h"
#include "publish/release_folder.h"
#include "text/text.h"

#define HEADER_BYTES 168u /* of an age file for one recipient */
#define SHARE_AT     32u  /* where it has the key that was drawn for it */
#define SHARE_BYTES  43u

_Static_assert(SL_JOINT_SEALED ==
                   HEADER_BYTES + SL_AGE_NONCE_BYTES + SL_JOINT_PLAIN + SL_AGE_TAG_BYTES,
               "a sealed name");

struct reading {
    struct sl_package folder;
    struct sl_pile *pile;
    struct sl_joint_counted *counted;
    char path[SL_PATH_MAX + 1]; /* of the file at hand, and what was found in it: */
    unsigned found, damaged;
};

void sl_pile_clear(struct sl_pile *p)
{
    for (size_t i = 0; i < p->count; i++)
        free(p->names[i].path);
    free(p->names);
    *p = (struct sl_pile){ 0 };
}

/* ---- one name ---- */

static bool is_name(struct sl_view file) /* LETTER-2 */
{
    size_t header = 0;

    return file.len == SL_JOINT_SEALED && sl_age_header_length(file, &header, NULL) == SL_OK &&
           header == HEADER_BYTES;
}

/* LETTER-6: a copy in which a letter was changed still begins or ends as the first does. It counts
 * once, and is kept: either may be the one that opens. */
static bool is_copy(const uint8_t *a, const uint8_t *b)
{
    const size_t tag = SL_JOINT_SEALED - SL_AGE_TAG_BYTES;

    return memcmp(a + SHARE_AT, b + SHARE_AT, SHARE_BYTES) == 0 ||
           memcmp(a + tag, b + tag, SL_AGE_TAG_BYTES) == 0;
}

static sl_rc add(struct reading *r, struct sl_view sealed, struct sl_err *err)
{
    struct sl_pile *p = r->pile;

    if (p->count == SL_JOINT_NAMES_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("there are more than %u encrypted names for the joint letter in '%s'\n"
                         "  if somebody is flooding you with names, remove their files"),
                       SL_JOINT_NAMES_MAX, sl_show(r->folder.path).text);
    SL_TRY(sl_grow((void **)&p->names, p->count, &p->room, sizeof *p->names, err));
    struct sl_pile_name *one = &p->names[p->count];
    one->path = strdup(r->path);
    SL_TRY(sl_have(one->path, err));
    memcpy(one->sealed, sealed.at, sizeof one->sealed);
    p->count++;
    return SL_OK;
}

static sl_rc take_name(void *who, struct sl_view sealed, struct sl_err *err)
{
    struct reading *r = who;
    bool copy = false, same = false;

    r->found++;
    if (!is_name(sealed)) {
        r->damaged++;
        return SL_OK;
    }
    for (size_t i = 0; i < r->pile->count && !same; i++) {
        const uint8_t *earlier = r->pile->names[i].sealed;
        if (!is_copy(earlier, sealed.at))
            continue;
        copy = true;
        same = memcmp(earlier, sealed.at, sealed.len) == 0;
    }
    ++*(copy ? &r->counted->copies : &r->counted->sealed);
    return same ? sl_go_on(r->folder.sl, err) : add(r, sealed, err);
}

/* ---- one file ---- */

/* What `letter make` and `letter names` write may lie among the names. */
static bool is_our_text(const char *path)
{
    const char *slash = strrchr(path, '/'), *dot = strrchr(path, '.');
    const char *name = slash != NULL ? slash + 1 : path;

    return strcmp(name, SL_JOINT_LETTER_FILE) == 0 || strcmp(name, "VOICE.txt") == 0 ||
           strcmp(name, "NAMES.txt") == 0 || (dot != NULL && strcmp(dot, ".sig") == 0);
}

/* By whatever name: the code in a page has the words that begin an age file. */
static bool is_our_page(struct sl_view file)
{
    static const char code[] = "<script type=\"text/plain\" id=\"wasm\">";

    return sl_field_begins(file, "<!DOCTYPE html>") &&
           memmem(file.at, file.len, code, sizeof code - 1) != NULL;
}

static sl_rc read_file(const struct reading *r, const struct stat *st, struct sl_buf *ret,
                       struct sl_err *err)
{
    if (!S_ISREG(st->st_mode))
        return sl_fail(err, SL_E_USAGE, _("'%s' is skipped: it is a link, or not a regular file"),
                       sl_show(r->path).text);
    if (st->st_size > (off_t)SL_JOINT_FILE_MAX)
        return sl_fail(err, SL_E_USAGE, _("'%s' is skipped: it is larger than %u MiB"),
                       sl_show(r->path).text, SL_JOINT_FILE_MAX >> 20);
    return sl_file_read(r->folder.sl, r->path, _("message"), ret, err);
}

static sl_rc take_file(void *who, const char *path, const struct stat *st, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_JOINT_FILE_MAX);
    struct reading *r = who;
    struct sl *sl = r->folder.sl;
    struct sl_err why = { 0 };

    SL_TRY(sl_package_at(&r->folder, path, r->path, err));
    if (read_file(r, st, &file, &why) != SL_OK) { /* it holds up no other */
        SL_TRY(sl_go_on(sl, err));
        sl_tell(sl, SL_SAY_WARNING, "%s", why.text);
        r->counted->others++;
        return SL_OK;
    }
    if (is_our_page(sl_buf_view(&file)))
        return SL_OK;
    r->found = r->damaged = 0;
    SL_TRY(sl_text_sealed_files(sl_buf_view(&file), SL_JOINT_SEALED, take_name, r, err));
    r->counted->damaged += r->damaged;
    if (r->damaged > 0)
        sl_tell(
            sl, SL_SAY_WARNING,
            N_("'%s' contains %u encrypted text that is not a complete name, and does not count\n"
               "  it was cut off or changed in transit: ask for it again, as a file",
               "'%s' contains %u encrypted texts that are not complete names, and do not count\n"
               "  they were cut off or changed in transit: ask for them again, as files",
               r->damaged),
            sl_show(r->path).text, r->damaged);
    if (r->found > 0 || is_our_text(path))
        return SL_OK;
    r->counted->others++;
    sl_tell(sl, SL_SAY_WARNING,
            _("there is no encrypted name in '%s', so it adds no signer to the joint letter\n"
              "  if it is an archive, unpack it; if it is a picture, ask for the text"),
            sl_show(r->path).text);
    return SL_OK;
}

/* ---- the folder ---- */

sl_rc sl_pile_read(struct sl *sl, const char *folder, struct sl_pile *pile,
                   struct sl_joint_counted *ret, struct sl_err *err)
{
    struct reading r = { .pile = pile, .counted = ret };

    sl_rc rc = sl_package_open(sl, folder, "letter", &r.folder, err);
    if (rc == SL_OK)
        rc = sl_package_walk(&r.folder, take_file, &r, err);
    sl_package_clear(&r.folder);
    return rc;
}

static sl_rc must_be_folder(struct sl *sl, const char *folder, struct sl_err *err)
{
    SL_AUTO_CLEAR(package) p = { 0 };

    if (folder == NULL || folder[0] == '\0')
        return sl_fail(
            err, SL_E_USAGE,
            _("name the folder that contains the encrypted names of the joint letter's signers"));
    return sl_package_open(sl, folder, "letter", &p, err);
}

sl_rc sl_pile_letter(struct sl *sl, const char *folder, const char *named,
                     struct sl_pile_letter *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_LETTER_ROOM);
    struct sl_pile_letter l;
    bool undone = false;

    SL_TRY(must_be_folder(sl, folder, err));
    int len = named != NULL ? snprintf(l.path, sizeof l.path, "%s", named)
                            : snprintf(l.path, sizeof l.path, "%s/" SL_JOINT_LETTER_FILE, folder);
    if (len < 0 || (size_t)len >= sizeof l.path)
        return sl_fail(err, SL_E_USAGE, _("the path of the text file is too long"));
    sl_rc rc = sl_letter_file(sl, l.path, &text, &undone, err);
    if (rc == SL_E_MISSING && named == NULL)
        return sl_fail(err, rc,
                       _("there is no LETTER.txt in '%s'; that file says how many signers the "
                         "joint letter needs\n"
                         "  copy it there, or give its path: --letter FILE"),
                       sl_show(folder).text);
    SL_TRY(rc);
    if (!sl_promise_read(sl_buf_view(&text), &l.promise))
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' is not a joint letter: its last line does not state a minimum "
                         "number of signers\n"
                         "  use the LETTER.txt that `safelight letter make` wrote"),
                       sl_show(l.path).text);
    sl_sha256_of(sl_buf_view(&text), l.hash);
    *ret = l;
    return SL_OK;
}

sl_rc sl_pile_count(struct sl *sl, const char *folder, const struct sl_pile_letter *letter,
                    struct sl_pile *pile, struct sl_joint_counted *ret, struct sl_err *err)
{
    SL_TRY(sl_pile_read(sl, folder, pile, ret, err));
    ret->promised = letter->promise.names;
    sl_hex_write((struct sl_view){ letter->hash, sizeof letter->hash }, ret->sha256);
    return sl_joint_may_open(ret->sealed, ret->promised, SL_E_RETRY, err);
}

/* ---- letter names, of who only counts ---- */

/* Whoever wants it opened early would write a smaller number into it. */
static sl_rc check_letter(struct sl *sl, const char *path, const char *voice,
                          char digits[SL_DIGITS_TEXT], struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(sl);
    const struct sl_letter_check job = { .text = path, .voice = voice };
    const char *slash = strrchr(path, '/');
    char beside[SL_PATH_MAX + 16];
    struct sl_letter_checked got;
    struct stat st;

    (void)snprintf(beside, sizeof beside, "%.*sVOICE.txt",
                   slash == NULL ? 0 : (int)(slash - path) + 1, path);
    if (voice == NULL && os->fstatat(os->self, SL_OS_CWD, beside, &st) != 0)
        return SL_OK;
    struct sl_err why = { 0 };
    sl_rc rc = sl_check_letter(sl, &job, &got, &why);
    if (rc != SL_OK && (rc != SL_E_UNSAFE || got.filed)) {
        (void)sl_fail(err, rc, "%s", why.text);
        return sl_note(err, rc, _("reading '%s'"), sl_show(path).text);
    }
    memcpy(digits, got.digits, SL_DIGITS_TEXT);
    return SL_OK;
}

sl_rc sl_count_joint_names(struct sl *sl, const struct sl_joint_count *job,
                           struct sl_joint_counted *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(pile) pile = { 0 };
    struct sl_pile_letter letter;

    *ret = (struct sl_joint_counted){ 0 };
    SL_TRY(sl_pile_letter(sl, job->folder, job->letter, &letter, err));
    SL_TRY(check_letter(sl, letter.path, job->voice, ret->voice_digits, err));
    return sl_pile_count(sl, job->folder, &letter, &pile, ret, err);
}
