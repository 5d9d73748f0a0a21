/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Withdraws a released film: asks the trustees to sign the withdrawal, signs one trustee's
 * objection to it, and finds both in a folder. signing/withdrawal.h has the counting rule.
 */
#include "publish/release_withdrawal.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/utf8.h"
#include "context/files.h"
#include "publish/letter_files.h"
#include "publish/sign_text.h"
#include "publish/signature_files.h"
#include "signing/withdrawal.h"
#include "trustees/trustee_history.h"

#define WITHDRAWAL "WITHDRAWAL.txt"
#define OBJECTION  "OBJECTION.txt"

/* ---- what a folder holds ---- */

struct search { /* for a withdrawal that arrived under another name */
    struct sl_package *package;
    const uint8_t *release;
    char found[SL_PATH_MAX + 1];
};

static sl_rc is_withdrawal(void *who, const char *path, const struct stat *st, struct sl_err *err)
{
    struct search *s = who;
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_LETTER_ROOM);
    char whole[SL_PATH_MAX + 1];
    struct sl_withdrawal says;
    bool undone = false;

    (void)err;
    if (s->found[0] != '\0' || strchr(path, '/') != NULL || !S_ISREG(st->st_mode) ||
        st->st_size == 0 || st->st_size > (off_t)SL_LETTER_FILE_MAX ||
        sl_package_at(s->package, path, whole, NULL) != SL_OK ||
        sl_letter_file(s->package->sl, whole, &text, &undone, NULL) != SL_OK ||
        sl_withdrawal_read(sl_buf_view(&text), &says, NULL) != SL_OK || says.objection ||
        !sl_same(says.release, s->release, sizeof says.release))
        return SL_OK;
    (void)snprintf(s->found, sizeof s->found, "%s", path);
    return SL_OK;
}

/* Browsers call it "WITHDRAWAL (1).txt": then it is known by what it says. "": there is none. */
static sl_rc find_withdrawal(struct sl_package *p, const uint8_t release[SL_SHA256_BYTES],
                             char ret[SL_PATH_MAX + 1], struct sl_err *err)
{
    struct search s = { .package = p, .release = release };

    if (sl_package_has(p, WITHDRAWAL))
        (void)snprintf(s.found, sizeof s.found, "%s", WITHDRAWAL);
    else
        SL_TRY(sl_package_walk(p, is_withdrawal, &s, err));
    memcpy(ret, s.found, sizeof s.found);
    return SL_OK;
}

/* What is too long for a text, or no UTF-8, was signed by nobody. An objection is the same text
 * whoever makes it: a file of its name that says something else takes none away. */
static sl_rc who_signed(const struct sl_package *p, const char *name, const struct sl_voice_file *v,
                        const struct sl_withdrawal *about, uint32_t *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_FILE_MAX);
    struct sl_beside beside = { 0 };
    char path[SL_PATH_MAX + 1];
    struct sl_err why = { 0 };

    SL_TRY(sl_package_at(p, name, path, err));
    sl_rc rc = about->objection ? sl_withdrawal_write(about, &file, &why)
                                : sl_letter_read(p->sl, path, &file, &why);
    if (rc == SL_E_USAGE || rc == SL_E_BROKEN)
        return SL_OK;
    if (rc == SL_OK)
        rc = sl_beside_find(p->sl, path, sl_buf_view(&file), v, &beside, &why);
    if (rc == SL_OK)
        rc = sl_withdrawal_weigh(v, sl_buf_view(&file), beside.view, about, ret, &why);
    sl_beside_clear(&beside);
    return rc == SL_OK ? SL_OK : sl_fail(err, rc, "%s", why.text);
}

sl_rc sl_against_look(struct sl_package *p, const struct sl_voice_file *v,
                      const uint8_t release[SL_SHA256_BYTES], const char *film,
                      struct sl_against *ret, struct sl_err *err)
{
    struct sl_withdrawal about = { 0 };
    char name[SL_PATH_MAX + 1];

    SL_TRY(find_withdrawal(p, release, name, err));
    memcpy(about.release, release, sizeof about.release);
    (void)snprintf(about.film, sizeof about.film, "%s", film);
    *ret = (struct sl_against){ .asked = name[0] != '\0' };
    if (ret->asked)
        SL_TRY(who_signed(p, name, v, &about, &ret->withdrawal, err));
    about.objection = true;
    return who_signed(p, OBJECTION, v, &about, &ret->objection, err);
}

/* ---- a member's home at work ---- */

struct taking { /* a release that is to be taken back */
    const struct sl_release_against *job;
    struct sl_package package;
    struct sl_speaker speaker;
    struct sl_withdrawal says;
    struct sl_buf text;
};

static sl_rc read_release(struct taking *t, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_LETTER_ROOM);
    SL_AUTO_FREE(release) *list = NULL;
    char path[SL_PATH_MAX + 1];
    bool undone = false;

    if (!sl_package_has(&t->package, SL_PACKAGE_LIST))
        return sl_fail(
            err, SL_E_USAGE,
            _("'%s' is not a released film: it has no signed list of files, RELEASE.txt"),
            sl_show(t->job->folder).text);
    SL_TRY(sl_package_at(&t->package, SL_PACKAGE_LIST, path, err));
    SL_TRY(sl_letter_file(t->package.sl, path, &text, &undone, err));
    SL_TRY(sl_release_new(&list, err));
    SL_TRY(sl_release_read(sl_buf_view(&text), list, err));
    sl_sha256_of(sl_buf_view(&text), t->says.release);
    (void)snprintf(t->says.film, sizeof t->says.film, "%s", list->film);
    return SL_OK;
}

/* WITHDRAW-2: whether enough keys of that voice signed the list. */
static sl_rc have_released(void *who, const struct sl_makers *m, bool *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_FILE_MAX), text = sl_buf_upto(SL_LETTER_ROOM);
    const struct taking *t = who;
    struct sl_beside beside = { 0 };
    char path[SL_PATH_MAX + 1];
    struct sl_weighed w = { 0 };

    SL_TRY(sl_package_at(&t->package, SL_PACKAGE_LIST, path, err));
    SL_TRY(sl_letter_read(t->package.sl, path, &file, err));
    sl_rc rc = sl_beside_find(t->package.sl, path, sl_buf_view(&file), &m->voice, &beside, err);
    if (rc == SL_OK)
        rc = sl_text_weigh(&m->voice, sl_buf_view(&file), beside.view, &text, &w, err);
    sl_beside_clear(&beside);
    *ret = rc == SL_OK && w.as == SL_WEIGHED_MAKERS;
    return rc;
}

/* ---- withdraw ---- */

/* The text that lies there is gone on with. */
static sl_rc take_up(struct taking *t, const char *path, struct sl_err *err)
{
    const char *reason = t->job->reason;
    struct sl_withdrawal there;

    SL_TRY(sl_letter_read(t->package.sl, path, &t->text, err));
    SL_TRY(sl_withdrawal_read(sl_buf_view(&t->text), &there, err));
    if (there.objection || !sl_same(there.release, t->says.release, sizeof there.release) ||
        (reason != NULL && strcmp(reason, there.reason) != 0))
        return sl_fail(err, SL_E_USAGE,
                       _("A request to withdraw a film, WITHDRAWAL.txt, already exists, with "
                         "another reason or for another release. To start again, remove it."));
    return SL_OK;
}

static sl_rc write_text(struct taking *t, const char *path, struct sl_err *err)
{
    const char *reason = t->job->reason;

    if (reason == NULL) {
        (void)sl_fail(err, SL_E_USAGE,
                      _("give the reason for withdrawing the film: --reason TEXT"));
        return sl_fail_kind(err, SL_E_USAGE, "no-reason");
    }
    SL_TRY(sl_utf8_fits(sl_view_of(reason), SL_RELEASE_VALUE_MAX, _("the reason"), err));
    (void)snprintf(t->says.reason, sizeof t->says.reason, "%s", reason);
    SL_TRY(sl_withdrawal_write(&t->says, &t->text, err));
    return t->job->dry_run ? SL_OK : sl_file_write(t->package.sl, path, sl_buf_view(&t->text), err);
}

static sl_rc withdraw(struct taking *t, struct sl_said_letter *ret, struct sl_err *err)
{
    const struct sl_voice_file *v = &t->speaker.makers.voice;
    struct sl_against against;

    SL_TRY(sl_package_at(&t->package, WITHDRAWAL, ret->text, err));
    SL_TRY(sl_package_has(&t->package, WITHDRAWAL) ? take_up(t, ret->text, err)
                                                   : write_text(t, ret->text, err));
    SL_TRY(sl_against_look(&t->package, v, t->says.release, t->says.film, &against, err));
    struct sl_speech what = { .about = { .purpose = SL_TEXT_WITHDRAWAL,
                                         .text = sl_buf_view(&t->text) },
                              .path = ret->text,
                              .against = against.objection,
                              .dry_run = t->job->dry_run };
    sl_letter_hash(what.about.text, ret->sha256);
    if (!sl_withdrawing(v->need, v->has, against.objection).holds)
        return sl_fail(err, SL_E_REFUSED,
                       _("this film can no longer be withdrawn: %d of the trustees objected, and "
                         "too few are left to sign the withdrawal of its release"),
                       __builtin_popcount(against.objection));
    return sl_speaker_ask(&t->speaker, &what, ret, err);
}

/* ---- object ---- */

bool sl_has_objected(const struct sl_vault_open *o, const struct sl_withdrawal *withdrawal)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_LETTER_MAX);
    struct sl_withdrawal w = { .objection = true };
    struct sl_request note;

    memcpy(w.release, withdrawal->release, sizeof w.release);
    if (sl_withdrawal_write(&w, &text, NULL) != SL_OK)
        return false;
    sl_said_text(sl_buf_view(&text), &note);
    return sl_said_before(o, &note) == SL_SAID_YES;
}

static sl_rc object(struct taking *t, struct sl_said_letter *ret, struct sl_err *err)
{
    const struct sl_makers *m = &t->speaker.makers;
    struct sl_sign_key key = { 0 };
    struct sl_ssh_signature s;
    struct sl_request note;

    t->says.objection = true;
    SL_TRY(sl_withdrawal_write(&t->says, &t->text, err));
    sl_letter_hash(sl_buf_view(&t->text), ret->sha256);
    SL_TRY(sl_makers_key(m, t->speaker.open.vault, &m->voice, &key, err));
    sl_ssh_sign(&key, sl_buf_view(&t->text), &s);
    sl_secret_free(key.bytes);
    SL_TRY(sl_package_at(&t->package, OBJECTION, ret->text, err));
    SL_TRY(sl_letter_signature_path(ret->text, m->number, ret->signature, err));
    if (t->job->dry_run)
        return SL_OK;
    /* By this the home knows later that its signature under a withdrawal would not count. */
    sl_said_text(sl_buf_view(&t->text), &note);
    SL_TRY(sl_said_note(&t->speaker.open, &note, SL_SAID_YES, err));
    SL_TRY(sl_letter_keep(t->package.sl, ret->text, sl_buf_view(&t->text), &ret->known, err));
    if (sl_withdrawing_never(m->voice.need, m->voice.count, 1))
        sl_tell(t->package.sl, SL_SAY_INFO,
                _("with %u trustees, your objection permanently blocks every withdrawal of the "
                  "film: nobody can cancel its release, whoever signs the withdrawal"),
                m->voice.count);
    return sl_letter_sign(t->package.sl, ret->signature, &s, &ret->known, err);
}

/* ---- either ---- */

static sl_rc take(struct sl *sl, const struct sl_release_against *job,
                  sl_rc (*way)(struct taking *t, struct sl_said_letter *ret, struct sl_err *err),
                  struct sl_said_letter *ret, struct sl_err *err)
{
    struct taking t = { .job = job, .text = sl_buf_upto(SL_LETTER_ROOM) };

    *ret = (struct sl_said_letter){ 0 };
    sl_rc rc = sl_package_open(sl, job->folder, "release", &t.package, err);
    if (rc == SL_OK)
        rc = read_release(&t, err);
    if (rc == SL_OK)
        rc = sl_speaker_open(sl, &job->at, &t.speaker, err);
    if (rc == SL_OK)
        rc = sl_speaker_as(&t.speaker, have_released, &t, err);
    if (rc == SL_OK)
        rc = way(&t, ret, err);
    sl_buf_clear(&t.text);
    sl_speaker_clear(&t.speaker);
    sl_package_clear(&t.package);
    return rc;
}

sl_rc sl_withdraw_release(struct sl *sl, const struct sl_release_against *job,
                          struct sl_said_letter *ret, struct sl_err *err)
{
    return take(sl, job, withdraw, ret, err);
}

sl_rc sl_object_release(struct sl *sl, const struct sl_release_against *job,
                        struct sl_said_letter *ret, struct sl_err *err)
{
    return take(sl, job, object, ret, err);
}
