/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The `release make DIR` command: lists the files of a finished film in place, asks the trustees to
 * sign the list, and refuses to finish if a file has changed since. Any member can continue a
 * release that another began.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/utf8.h"
#include "context/files.h"
#include "home/issued_pages.h"
#include "journal/duplicate_names.h"
#include "publish/letter_files.h"
#include "publish/release_extras.h"
#include "publish/release_folder.h"
#include "publish/release_name_search.h"
#include "publish/sign_text.h"
#include "signing/release.h"

/* ---- names that nobody abroad should find in a film ---- */
#define HOST_FILE "/proc/sys/kernel/hostname"
#define HOST_MAX  256u

/* Where that cannot be read there is no such name to be found either. */
static sl_rc add_host(struct sl *sl, struct sl_tells *t, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) name = sl_buf_upto(HOST_MAX);
    const struct sl_view end = { (const uint8_t *)"", 1 };

    if (sl_file_read(sl, HOST_FILE, "", &name, NULL) != SL_OK)
        return SL_OK;
    while (name.len > 0 && name.at[name.len - 1] <= ' ')
        name.len--;
    if (sl_buf_put(&name, end, NULL) != SL_OK || strcmp((const char *)name.at, "localhost") == 0)
        return SL_OK;
    return sl_tells_add(t, _("the name of this machine"), (const char *)name.at, err);
}

static sl_rc add_people(struct sl_journal *j, struct sl_tells *t, struct sl_err *err)
{
    struct sl_namesake *all = NULL;
    size_t count = 0;

    if (j == NULL)
        return SL_OK;
    sl_rc rc = sl_journal_everybody(j, &all, &count, err);
    for (size_t i = 0; i < count && rc == SL_OK; i++)
        rc = sl_tells_add(t, _("the name of a person"), all[i].alias, err);
    free(all);
    return rc;
}

/* RELEASE-2: lockers are left out, which are called "camera". */
static sl_rc add_private_words(const struct sl_speaker *s, const struct sl_release_make *job,
                               struct sl_tells *ret, struct sl_err *err)
{
    const struct sl_vault *v = s->open.vault;

    for (size_t i = 0; i < job->private_count; i++)
        SL_TRY(sl_tells_add(ret, _("a name used on this machine"), job->private_words[i], err));
    SL_TRY(add_host(s->sl, ret, err));
    SL_TRY(sl_tells_add(ret, _("the production's name in this key folder"), v->alias, err));
    for (size_t i = 0; i < v->trustee_count; i++)
        SL_TRY(sl_tells_add(ret, _("the name of a trustee"), v->trustees[i].alias, err));
    for (size_t i = 0; i < v->heirs.count; i++)
        SL_TRY(sl_tells_add(ret, _("the name of a trustee"), v->heirs.trustees[i].alias, err));
    for (size_t i = 0; i < v->keeper_count; i++)
        SL_TRY(sl_tells_add(ret, _("the name of a keeper"), v->keepers[i].alias, err));
    return add_people(s->journal, ret, err);
}

struct making {
    const struct sl_release_make *job;
    struct sl_release_made *ret;
    struct sl_package package;
    struct sl_speaker speaker;
    struct sl_release *list;
    struct sl_tells tells;
    struct sl_buf text;
    const char *ours[3]; /* names of files that are the same for everybody who releases a film */
    unsigned our_count;
    bool past;    /* it is signed by those who spoke for the makers before today's trustees */
    bool undated; /* said once */
};

#define ANEW _("To start the release again, remove RELEASE.txt.")

/* ---- what lies there ---- */

/* What a killed run left of a text about the release: whoever writes that text takes it up. */
static bool is_left(const char *path)
{
    char whole[SL_RELEASE_PATH_MAX + 1];
    size_t len = strlen(path), cut = strlen(".part");

    if (len <= cut || len - cut >= sizeof whole || strcmp(path + len - cut, ".part") != 0)
        return false;
    memcpy(whole, path, len - cut);
    whole[len - cut] = '\0';
    return sl_release_is_about(whole);
}

/* RELEASE-1 */
static sl_rc add_file(void *who, const char *path, const struct stat *st, struct sl_err *err)
{
    struct making *m = who;
    struct sl_release *r = m->list;

    if (sl_release_is_about(path) || is_left(path))
        return SL_OK;
    if (!S_ISREG(st->st_mode))
        return sl_fail(err, SL_E_USAGE,
                       S_ISLNK(st->st_mode)
                           ? _("'%s' is a link: replace it with the file itself, or remove it")
                           : _("'%s' is not a regular file: remove it"),
                       sl_show(path).text);
    SL_TRY(sl_release_path_check(sl_view_of(path), err));
    if (r->file_count == SL_RELEASE_FILES_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("a release can have at most %u files, and this folder has more: pack many "
                         "files into one archive"),
                       SL_RELEASE_FILES_MAX);
    (void)snprintf(r->files[r->file_count++].path, sizeof r->files->path, "%s", path);
    m->package.progress.all_bytes += (uint64_t)st->st_size;
    m->package.progress.all_files++;
    return SL_OK;
}

static int by_path(const void *a, const void *b)
{
    return strcmp(((const struct sl_release_file *)a)->path,
                  ((const struct sl_release_file *)b)->path);
}

/* ---- what is said of it ---- */

static sl_rc fill(struct sl_release *r, const struct sl_release_make *job, struct sl_err *err)
{
    if (job->film == NULL || job->cut == NULL) {
        (void)sl_fail(
            err, SL_E_USAGE,
            _("specify the film and the cut (the version of the edit): --film TITLE --cut TEXT"));
        return sl_fail_kind(err, SL_E_USAGE, "no-title");
    }
    if (job->contact_count > SL_RELEASE_CONTACTS_MAX)
        return sl_fail(err, SL_E_USAGE, _("a release can name at most %u contacts"),
                       SL_RELEASE_CONTACTS_MAX);
    /* One byte too many stays too many: whoever writes the text says so. */
    const char *const words[] = { job->film, job->cut, job->not_before };
    for (size_t i = 0; i < sizeof words / sizeof *words; i++)
        if (words[i] != NULL)
            SL_TRY(sl_utf8_fits(sl_view_of(words[i]), SL_RELEASE_VALUE_MAX,
                                _("the title, cut or date of the film"), err));
    (void)snprintf(r->film, sizeof r->film, "%s", job->film);
    (void)snprintf(r->cut, sizeof r->cut, "%s", job->cut);
    if (job->not_before != NULL && strlen(job->not_before) != sizeof r->not_before - 1)
        return sl_fail(err, SL_E_USAGE, _("write the date in this form: 2027-05-14"));
    (void)snprintf(r->not_before, sizeof r->not_before, "%s",
                   job->not_before != NULL ? job->not_before : "");
    for (size_t i = 0; i < job->contact_count; i++) {
        SL_TRY(
            sl_utf8_fits(sl_view_of(job->contacts[i]), SL_RELEASE_VALUE_MAX, _("a contact"), err));
        (void)snprintf(r->contacts[i], sizeof r->contacts[i], "%s", job->contacts[i]);
    }
    r->contact_count = job->contact_count;
    return SL_OK;
}

/* SL_E_USAGE: something else has that name. */
static sl_rc put_text(struct making *m, const char *name, struct sl_view text, struct sl_err *err)
{
    char path[SL_PATH_MAX + 1];

    SL_TRY(sl_package_at(&m->package, name, path, err));
    if (!sl_letter_lies(m->package.sl, path, text))
        SL_TRY(m->job->dry_run ? sl_file_must_be_new(m->package.sl, path, err)
                               : sl_file_write(m->package.sl, path, text, err));
    m->ours[m->our_count++] = name;
    return SL_OK;
}

/* The one that festivals have, where this home gave it to them. */
static sl_rc put_page(struct making *m, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) page = sl_buf_upto(SL_HANDED_BYTES_MAX);
    const struct sl_vault_open *o = &m->speaker.open;
    const struct sl_voice_get job = { .out = m->package.path, .dry_run = m->job->dry_run };

    SL_TRY(sl_voice_page(m->package.sl, &job, o->home, o->vault->person,
                         sl_buf_view(&m->speaker.makers.file), &page, err));
    if (page.len == 0) {
        sl_tell(m->package.sl, SL_SAY_INFO,
                _("this program was built without the verification page (voice.html), so the "
                  "release does not include it"));
        return SL_OK;
    }
    sl_rc rc = put_text(m, "voice.html", sl_buf_view(&page), err);
    return rc != SL_E_USAGE
               ? rc
               : sl_fail(err, rc,
                         _("'voice.html' in the film's folder is not your page for verifying "
                           "signatures: remove it, so that Safelight can write your page there"));
}

static sl_rc is_their_voice(void *who, const struct sl_makers *m, bool *ret, struct sl_err *err)
{
    const struct making *making = who;
    char path[SL_PATH_MAX + 1];

    SL_TRY(sl_package_at(&making->package, "VOICE.txt", path, err));
    *ret = sl_letter_lies(making->package.sl, path, sl_buf_view(&m->file));
    return SL_OK;
}

/* VOICE-15: who has the voice of trustees before these follows it by their signatures. */
static sl_rc put_signatures(struct making *m, struct sl_err *err)
{
    struct sl_signed_before before;
    char path[SL_PATH_MAX + 1];

    SL_TRY(sl_package_at(&m->package, "VOICE.txt", path, err));
    SL_TRY(sl_speaker_hand_on(&m->speaker, path, m->job->dry_run, &before, err));
    if (before.signers < before.need)
        sl_tell(m->package.sl, SL_SAY_WARNING,
                _("only %u of the %u previous trustees needed have signed the new signers file: "
                  "people who have the old one cannot verify this film yet"),
                before.signers, before.need);
    return SL_OK;
}

/* A list that was begun before others spoke for the makers is that of those who spoke then. */
static sl_rc find_speakers(struct making *m, struct sl_err *err)
{
    uint32_t today = m->speaker.makers.quorum.epoch;

    if (today == 0)
        return SL_OK;
    if (m->package.listed)
        SL_TRY(sl_speaker_as(&m->speaker, is_their_voice, m, err));
    m->past = m->speaker.makers.quorum.epoch < today;
    return m->past ? SL_OK : put_signatures(m, err);
}

/* For strangers: who was given a voice before uses that one. */
static sl_rc put_texts(struct making *m, struct sl_err *err)
{
    sl_rc rc = put_text(m, "VOICE.txt", sl_buf_view(&m->speaker.makers.file), err);
    if (rc == SL_E_USAGE)
        return sl_fail(err, rc, _("'VOICE.txt' is not the film-makers' signers file: remove it"));
    SL_TRY(rc);
    SL_TRY(put_page(m, err));
    rc = put_text(m, "READ-ME.txt", sl_release_read_me(), err);
    return rc == SL_E_USAGE ? SL_OK : rc; /* the makers' own */
}

/* ---- reading it, once ---- */

/* RELEASE-2 */
static sl_rc judge_found(const struct making *m, const char *path,
                         const struct sl_package_search *s, struct sl_err *err)
{
    if (s->found == NULL)
        return SL_OK;
    if (!m->job->although)
        return sl_fail(err, SL_E_REFUSED,
                       _("'%s' contains '%s' at byte %llu: %s\n"
                         "  publishing the file would reveal this name: create the file again "
                         "without it, or add --although to continue anyway"),
                       path, sl_show(s->found->word).text, (unsigned long long)s->at,
                       s->found->what);
    sl_tell(m->package.sl, SL_SAY_WARNING,
            _("'%s' contains '%s' at byte %llu: %s; publishing the file reveals this name"), path,
            sl_show(s->found->word).text, (unsigned long long)s->at, s->found->what);
    return SL_OK;
}

/* RELEASE-2: what a file is called goes out with it. */
static sl_rc judge_name(const struct making *m, const char *path, struct sl_err *err)
{
    size_t at = 0;
    const struct sl_tell *found = sl_tells_find(&m->tells, sl_view_of(path), &at);

    if (found == NULL)
        return SL_OK;
    if (!m->job->although)
        return sl_fail(err, SL_E_REFUSED,
                       _("the file name '%s' contains '%s': %s\n"
                         "  publishing the file would reveal this name: rename the file, or add "
                         "--although to continue anyway"),
                       path, sl_show(found->word).text, found->what);
    sl_tell(m->package.sl, SL_SAY_WARNING,
            _("the file name '%s' contains '%s': %s; publishing the file reveals this name"), path,
            sl_show(found->word).text, found->what);
    return SL_OK;
}

/* RELEASE-2. A disk may keep no such time, or leave it to its owner to set. */
static void date(struct making *m, const char *path)
{
    struct sl_err why = { 0 };

    if (m->job->dry_run || sl_package_date(&m->package, path, &why) == SL_OK || m->undated)
        return;
    m->undated = true;
    sl_tell(m->package.sl, SL_SAY_WARNING,
            _("%s\n"
              "  anyone who gets the folder can see when its files were made"),
            why.text);
}

static bool is_ours(const struct making *m, const char *path)
{
    for (unsigned i = 0; i < m->our_count; i++)
        if (strcmp(m->ours[i], path) == 0)
            return true;
    return false;
}

static sl_rc read_files(struct making *m, struct sl_err *err)
{
    for (size_t i = 0; i < m->list->file_count; i++) {
        struct sl_release_file *f = &m->list->files[i];
        struct sl_package_search search = { .tells = &m->tells };
        if (!is_ours(m, f->path))
            SL_TRY(judge_name(m, f->path, err));
        SL_TRY(sl_package_hash(&m->package, f->path, is_ours(m, f->path) ? NULL : &search,
                               f->sha256, err));
        SL_TRY(judge_found(m, f->path, &search, err));
        date(m, f->path);
    }
    sl_tell(m->package.sl, SL_SAY_INFO,
            _("the files were searched only for the names of people, keepers, this production and "
              "this machine: they may still contain locations and serial numbers"));
    return SL_OK;
}

/* ---- the first run ---- */

static sl_rc put_list(struct making *m, struct sl_err *err)
{
    char path[SL_PATH_MAX + 1];

    SL_TRY(sl_package_at(&m->package, SL_PACKAGE_LIST, path, err));
    SL_TRY(sl_file_write(m->package.sl, path, sl_buf_view(&m->text), err));
    m->ret->written = true;
    return SL_OK;
}

static sl_rc begin(struct making *m, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) tried = sl_buf_upto(SL_LETTER_ROOM);

    SL_TRY(fill(m->list, m->job, err));
    SL_TRY(put_texts(m, err));
    SL_TRY(sl_package_walk(&m->package, add_file, m, err));
    qsort(m->list->files, m->list->file_count, sizeof *m->list->files, by_path);
    SL_TRY(sl_release_write(m->list, &tried, err)); /* before hours of reading */
    SL_TRY(add_private_words(&m->speaker, m->job, &m->tells, err));
    SL_TRY(read_files(m, err));
    SL_TRY(sl_release_write(m->list, &m->text, err));
    return m->job->dry_run || m->job->if_silent > 0 ? SL_OK : put_list(m, err);
}

/* ---- the same command again ---- */

static bool says_else(const char *now, const char *then)
{
    return now != NULL && strcmp(now, then) != 0;
}

static sl_rc take_up(struct making *m, struct sl_err *err)
{
    const struct sl_release_make *job = m->job;
    const struct sl_release *r = m->list;
    char path[SL_PATH_MAX + 1];

    SL_TRY(sl_package_at(&m->package, SL_PACKAGE_LIST, path, err));
    SL_TRY(sl_letter_read(m->package.sl, path, &m->text, err));
    sl_rc rc = sl_release_read(sl_buf_view(&m->text), m->list, err);
    if (rc != SL_OK)
        return sl_note(err, rc, _("reading RELEASE.txt; to start again, remove that file"));
    bool other = says_else(job->film, r->film) || says_else(job->cut, r->cut) ||
                 says_else(job->not_before, r->not_before) ||
                 (job->contact_count > 0 && job->contact_count != r->contact_count);
    for (size_t i = 0; i < job->contact_count && !other; i++)
        other = says_else(job->contacts[i], r->contacts[i]);
    if (other)
        return sl_fail(err, SL_E_USAGE,
                       _("RELEASE.txt already has another title, date or other detail of the film "
                         "than this command gives. %s"),
                       ANEW);
    m->package.listed = true;
    return SL_OK;
}

static sl_rc find_new(void *who, const char *path, const struct stat *st, struct sl_err *err)
{
    const struct making *m = who;

    (void)st;
    if (sl_release_is_about(path) || is_left(path) || sl_release_find(m->list, path) != NULL)
        return SL_OK;
    return sl_fail(
        err, SL_E_REFUSED,
        _("'%s' was added after RELEASE.txt was written, and would not be signed: remove it. %s"),
        sl_show(path).text, ANEW);
}

/* Before enough have signed only what was written to since: its time says so. */
static sl_rc read_again(struct making *m, bool all, struct sl_err *err)
{
    struct sl_progress *p = &m->package.progress;
    uint8_t have[SL_SHA256_BYTES];

    SL_TRY(sl_package_walk(&m->package, find_new, m, err));
    for (size_t i = 0; i < m->list->file_count; i++)
        p->all_bytes += all ? sl_package_bytes(&m->package, m->list->files[i].path) : 0;
    p->all_files = all ? m->list->file_count : 0;
    for (size_t i = 0; i < m->list->file_count; i++) {
        const struct sl_release_file *f = &m->list->files[i];
        if (!all && sl_package_is_dated(&m->package, f->path))
            continue;
        sl_rc rc = sl_package_hash(&m->package, f->path, NULL, have, err);
        if (rc != SL_OK && rc != SL_E_MISSING)
            return rc;
        if (rc != SL_OK || !sl_same(have, f->sha256, sizeof have))
            return sl_fail(err, SL_E_REFUSED,
                           rc == SL_OK ? _("%s changed after RELEASE.txt was written. %s")
                                       : _("%s disappeared after RELEASE.txt was written. %s"),
                           f->path, ANEW);
    }
    return SL_OK;
}

/* ---- signatures ---- */

/* Who was asked once is not asked otherwise, whoever asks: entries stay. The same files and words
 * make the same list, so another one needs other words. */
static sl_rc judge_wait(const struct making *m, struct sl_err *err)
{
    const struct sl_speaker *s = &m->speaker;
    bool mine = false;

    if (m->job->if_silent == 0)
        return SL_OK;
    if (s->journal != NULL &&
        sl_text_is_asked(s->open.vault, s->journal, sl_buf_view(&m->text), &mine))
        return sl_fail(err, SL_E_USAGE,
                       _("the trustees have already been asked to sign this release, and its "
                         "waiting time cannot be changed\n"
                         "  to collect their signatures, run this without --if-silent\n"
                         "  to start again, remove RELEASE.txt and give this version of the film "
                         "another name: --cut"));
    if (m->package.listed)
        return sl_fail(
            err, SL_E_USAGE,
            _("this release cannot be made to wait for missed check-ins (--if-silent): its "
              "RELEASE.txt already exists, and anyone can ask the trustees to sign it at once. %s"),
            ANEW);
    return SL_OK;
}

static sl_rc ask(struct making *m, struct sl_err *err)
{
    struct sl_said_letter *said = &m->ret->list;
    struct sl_speech what = { .about = { .purpose = SL_TEXT_RELEASE,
                                         .wait_days = (uint16_t)m->job->if_silent,
                                         .text = sl_buf_view(&m->text) },
                              .path = said->text,
                              .dry_run = m->job->dry_run };

    SL_TRY(sl_package_at(&m->package, SL_PACKAGE_LIST, said->text, err));
    sl_letter_hash(what.about.text, said->sha256);
    SL_TRY(judge_wait(m, err));
    sl_rc rc = sl_speaker_ask(&m->speaker, &what, said, err); /* 0 is for what can go out */
    if (rc == SL_E_RETRY && m->past)                          /* VOICE-14 */
        return sl_fail(err, SL_E_REFUSED,
                       _("new trustees sign for the film-makers now, and only %u of the %u "
                         "previous trustees needed had signed this release\n"
                         "  to ask the new ones, remove RELEASE.txt, the signers file (VOICE.txt), "
                         "their .sig files and voice.html"),
                       said->signers, said->need);
    /* Whoever finds a list asks for it at once: one that waits lies there once keepers know. */
    if (m->job->if_silent > 0 && !m->job->dry_run && (said->asked || rc == SL_OK))
        SL_TRY(put_list(m, err));
    return rc;
}

/* RELEASE-2: when the list was written, and each signature collected, is nobody's business. */
static void date_texts(struct making *m)
{
    static const char *const texts[] = { "RELEASE", "VOICE" };
    char name[32];

    date(m, SL_PACKAGE_LIST);
    for (unsigned i = 0; i < 2 * SL_TRUSTEES_MAX; i++) {
        (void)snprintf(name, sizeof name, "%s.%u.sig", texts[i % 2], i / 2 + 1);
        if (sl_package_has(&m->package, name))
            date(m, name);
    }
}

static sl_rc run(struct making *m, struct sl_err *err)
{
    bool again = sl_package_has(&m->package, SL_PACKAGE_LIST);

    if (m->job->if_silent > UINT16_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("%u days without a check-in is too long a wait: give a smaller number to "
                         "--if-silent"),
                       m->job->if_silent);
    if (m->job->if_silent > 0 && m->speaker.journal == NULL && !m->job->dry_run)
        return sl_fail(err, SL_E_RETRY,
                       _("no keeper answers, so the trustees cannot be sent your request to sign "
                         "the release if your check-ins stop: nothing was written"));
    SL_TRY(sl_release_new(&m->list, err));
    SL_TRY(again ? take_up(m, err) : begin(m, err));
    m->ret->files = m->list->file_count;
    if (again)
        SL_TRY(read_again(m, false, err));
    SL_TRY(find_speakers(m, err));
    SL_TRY(ask(m, err));
    if (again)
        SL_TRY(read_again(m, true, err));
    date_texts(m);
    return SL_OK;
}

sl_rc sl_make_release(struct sl *sl, const struct sl_release_make *job, struct sl_release_made *ret,
                      struct sl_err *err)
{
    struct making m = { .job = job, .ret = ret, .text = sl_buf_upto(SL_LETTER_ROOM) };

    *ret = (struct sl_release_made){ 0 };
    sl_tells_begin(&m.tells);
    sl_rc rc = sl_package_open(sl, job->folder, "release make", &m.package, err);
    if (rc == SL_OK)
        rc = sl_speaker_open(sl, &job->at, &m.speaker, err);
    if (rc == SL_OK)
        rc = run(&m, err);
    ret->bytes = m.package.progress.done_bytes;
    sl_buf_clear(&m.text);
    sl_tells_clear(&m.tells);
    sl_release_free(m.list);
    sl_speaker_clear(&m.speaker);
    sl_package_clear(&m.package);
    return rc;
}
