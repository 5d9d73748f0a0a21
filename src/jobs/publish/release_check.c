/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The `release check DIR` command: verifies a received film folder against a signers file that the
 * reader obtained earlier. It needs no home and no keeper. The list is not parsed until it has
 * enough valid signatures.
 */
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "publish/letter_files.h"
#include "publish/release_folder.h"
#include "publish/release_renamed.h"
#include "publish/release_withdrawal.h"
#include "publish/signature_files.h"
#include "publish/signers_successor.h"
#include "signing/release.h"
#include "signing/release_verdict.h"

_Static_assert(sizeof((struct sl_release_checked *)0)->sentence == SL_RELEASE_SENTENCE, "verdict");
_Static_assert(SL_RELEASE_TEXT == SL_RELEASE_VALUE_MAX + 1, "a title");

#define LIST SL_PACKAGE_LIST

struct arrival {
    const struct sl_release_check *job;
    struct sl_release_checked *ret;
    struct sl_package package;
    struct sl_voice_file voice;
    struct sl_release *list;
    struct sl_release_facts facts;
    struct sl_shown altered, other; /* the first of each */
    struct sl_elsewhere elsewhere;
};

/* ---- which folder ---- */

static bool is_list(const char *path)
{
    size_t len = strlen(path), name = strlen(LIST);

    return len >= name && strcmp(path + len - name, LIST) == 0 &&
           (len == name || path[len - name - 1] == '/');
}

bool sl_is_release(const struct sl *sl, const char *path)
{
    const struct sl_os *os = sl_os_of(sl);
    SL_AUTO_FD folder = { os, os->open(os->self, SL_OS_CWD, path, O_PATH | O_DIRECTORY, 0, 0) };

    return is_list(path) || folder.fd >= 0; /* a link to a folder is one, too */
}

static sl_rc open_folder(struct sl *sl, const char *path, struct sl_package *ret,
                         struct sl_err *err)
{
    char folder[SL_PATH_MAX + 1] = ".";
    size_t len = strlen(path);

    if (!is_list(path))
        return sl_package_open(sl, path, "release check", ret, err);
    if (len > strlen(LIST) && len <= SL_PATH_MAX)
        (void)snprintf(folder, sizeof folder, "%.*s", (int)(len - strlen(LIST)), path);
    return sl_package_open(sl, folder, "release check", ret, err);
}

/* ---- who signed the list ---- */

struct origin { /* of a voice that was named */
    struct stat voice;
    bool inside;
};

static sl_rc is_this_one(void *who, const char *path, const struct stat *st, struct sl_err *err)
{
    struct origin *o = who;

    (void)path;
    (void)err;
    o->inside |= st->st_dev == o->voice.st_dev && st->st_ino == o->voice.st_ino;
    return SL_OK;
}

/* A voice that lies in the film's folder came with the film: who forges one brings both, and a
 * sheet has people name it. */
static sl_rc judge_origin(struct arrival *a, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(a->package.sl);
    struct origin o = { 0 };

    if (a->job->voice == NULL)
        return SL_OK;
    SL_AUTO_FD voice = { os, os->open(os->self, SL_OS_CWD, a->job->voice, O_PATH, 0, 0) };
    if (voice.fd < 0 || os->fstat(os->self, voice.fd, &o.voice) != 0)
        return sl_fail_errno(err, _("'%s' disappeared just after it was read"),
                             sl_show(a->job->voice).text);
    SL_TRY(sl_package_walk(&a->package, is_this_one, &o, err));
    a->ret->filed = !o.inside;
    return SL_OK;
}

static sl_rc weigh(struct arrival *a, struct sl_beside *beside, struct sl_buf *text,
                   struct sl_buf *voice, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_FILE_MAX);
    struct sl *sl = a->package.sl;
    char path[SL_PATH_MAX + 1];
    struct sl_voice_file *v = &a->voice;

    SL_TRY(sl_package_at(&a->package, LIST, path, err));
    if (!sl_package_has(&a->package, LIST))
        return sl_fail(
            err, SL_E_USAGE,
            _("'%s' is not a released film: it has no signed list of files, RELEASE.txt\n"
              "  to check a letter, name its text file"),
            sl_show(a->package.path).text);
    SL_TRY(sl_letter_read(sl, path, &file, err));
    a->package.listed = true;
    SL_TRY(sl_beside_voice(sl, path, a->job->voice, voice, v, err));
    SL_TRY(sl_beside_find(sl, path, sl_buf_view(&file), v, beside, err));
    sl_voice_digits(sl_buf_view(voice), a->ret->digits);
    SL_TRY(judge_origin(a, err));
    if (!a->ret->filed)
        a->facts.came_with = sl_buf_view(voice);
    SL_TRY(sl_text_weigh(v, sl_buf_view(&file), beside->view, text, &a->facts.list, err));
    return a->ret->filed ? sl_later_voice_look(sl, path, v, &a->facts.list, err) : SL_OK;
}

/* ---- its files ---- */

static void tell(const struct arrival *a, const char *path, const char *is)
{
    if (a->job->file != NULL)
        a->job->file(a->job->who, path, is);
}

/* Nobody has to fetch again what is there. */
static sl_rc look_elsewhere(struct arrival *a, const struct sl_release_file *f, bool *ret,
                            struct sl_err *err)
{
    const char *there = NULL;

    SL_TRY(sl_elsewhere_find(&a->elsewhere, &a->package, a->list, f->sha256, &there, err));
    *ret = there != NULL;
    if (*ret && a->job->renamed != NULL)
        a->job->renamed(a->job->who, f->path, there);
    return SL_OK;
}

static sl_rc check_file(struct arrival *a, const struct sl_release_file *f, struct sl_err *err)
{
    uint8_t have[SL_SHA256_BYTES];
    struct sl_err why = { 0 };
    bool renamed = false;

    sl_rc rc = sl_package_hash(&a->package, f->path, NULL, have, &why);
    if (rc == SL_OK && sl_same(have, f->sha256, sizeof have))
        return SL_OK;
    if (rc != SL_OK && rc != SL_E_MISSING) /* no word on the film: it was not read */
        return sl_fail(err, rc, "%s", why.text);
    if (rc == SL_E_MISSING)
        SL_TRY(look_elsewhere(a, f, &renamed, err));
    if (renamed)
        return SL_OK;
    if (a->facts.altered++ == 0)
        a->altered = sl_show(f->path);
    a->facts.missing += rc == SL_E_MISSING;
    tell(a, f->path, rc == SL_OK ? "altered" : "missing");
    return SL_OK;
}

static sl_rc look_for_others(void *who, const char *path, const struct stat *st, struct sl_err *err)
{
    struct arrival *a = who;
    char whole[SL_PATH_MAX + 1];

    (void)err;
    if (sl_release_passes_over(path) || sl_release_find(a->list, path) != NULL)
        return SL_OK;
    if (sl_elsewhere_is_theirs(&a->elsewhere, path))
        return SL_OK;
    if (S_ISREG(st->st_mode) && sl_package_at(&a->package, path, whole, NULL) == SL_OK &&
        sl_beside_is_signature(a->package.sl, whole, &a->voice))
        return SL_OK; /* by whatever name it arrived */
    if (a->facts.others++ == 0)
        a->other = sl_show(path);
    tell(a, path, "other");
    return SL_OK;
}

static sl_rc check_files(struct arrival *a, struct sl_err *err)
{
    struct sl_progress *p = &a->package.progress;

    a->facts.files = p->all_files = a->list->file_count;
    for (size_t i = 0; i < a->list->file_count; i++)
        p->all_bytes += sl_package_bytes(&a->package, a->list->files[i].path);
    for (size_t i = 0; i < a->list->file_count; i++)
        SL_TRY(check_file(a, &a->list->files[i], err));
    return sl_package_walk(&a->package, look_for_others, a, err);
}

/* ---- who wants it back ---- */

static sl_rc look_against(struct arrival *a, struct sl_view list, struct sl_err *err)
{
    uint8_t hash[SL_SHA256_BYTES];
    struct sl_against against;

    sl_sha256_of(list, hash);
    SL_TRY(sl_against_look(&a->package, &a->voice, hash, a->list->film, &against, err));
    a->facts.asked_back = against.asked;
    a->facts.back = sl_withdrawing(a->voice.need, against.withdrawal, against.objection);
    return SL_OK;
}

/* ---- the verdict ---- */

/* TEXT-4: of a voice that came along nobody knows whose it is. */
static void show_list(const struct arrival *a)
{
    struct sl_release_checked *ret = a->ret;

    if (!ret->filed)
        return;
    (void)snprintf(ret->film, sizeof ret->film, "%s", a->list->film);
    (void)snprintf(ret->cut, sizeof ret->cut, "%s", a->list->cut);
    (void)snprintf(ret->not_before, sizeof ret->not_before, "%s", a->list->not_before);
    for (size_t i = 0; i < a->list->contact_count; i++)
        (void)snprintf(ret->contacts[i], sizeof ret->contacts[i], "%s", a->list->contacts[i]);
}

static sl_rc conclude(struct arrival *a, struct sl_err *err)
{
    struct sl_release_checked *ret = a->ret;
    struct sl_release_facts *f = &a->facts;

    f->first_altered = a->altered.text;
    f->first_other = a->other.text;
    ret->undone = f->list.undone;
    ret->need = f->list.need;
    ret->keys = f->list.count;
    ret->signers = f->list.signers;
    if (f->list.as == SL_WEIGHED_HEIRS)
        (void)snprintf(ret->next_digits, sizeof ret->next_digits, "%s", f->list.heirs);
    ret->files = f->files;
    ret->altered = f->altered;
    ret->missing = f->missing;
    ret->others = f->others;
    ret->asked_back = f->asked_back;
    ret->withdrawn = f->asked_back && f->back.holds;
    ret->counted = f->back.count;
    ret->objections = f->back.objections;
    ret->needed = f->back.need;
    sl_rc rc = sl_release_sentence(f, ret->sentence);
    return rc == SL_OK ? SL_OK : sl_fail(err, rc, "%s", ret->sentence);
}

static sl_rc check(struct arrival *a, struct sl_beside *beside, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_LETTER_ROOM);
    SL_AUTO_CLEAR(buf) voice = sl_buf_upto(SL_LETTER_ROOM);

    SL_TRY(weigh(a, beside, &text, &voice, err));
    if (a->facts.list.as == SL_WEIGHED_MAKERS) {
        SL_TRY(sl_release_new(&a->list, err));
        SL_TRY(sl_release_read(sl_buf_view(&text), a->list, err));
        SL_TRY(check_files(a, err));
        SL_TRY(look_against(a, sl_buf_view(&text), err));
        show_list(a);
    }
    return conclude(a, err);
}

sl_rc sl_check_release(struct sl *sl, const struct sl_release_check *job,
                       struct sl_release_checked *ret, struct sl_err *err)
{
    struct arrival a = { .job = job, .ret = ret };
    struct sl_beside beside = { 0 };

    *ret = (struct sl_release_checked){ .filed = job->voice != NULL };
    sl_rc rc = open_folder(sl, job->folder, &a.package, err);
    if (rc == SL_OK)
        rc = check(&a, &beside, err);
    sl_beside_clear(&beside);
    sl_elsewhere_clear(&a.elsewhere);
    sl_release_free(a.list);
    sl_package_clear(&a.package);
    return rc;
}
