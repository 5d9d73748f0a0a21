/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The `letter make` command: appends the line that promises a minimum number of names, has the
 * trustees sign the letter like any other, and embeds it in the page with which people add their
 * names.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/base64.h"
#include "base/message.h"
#include "context/files.h"
#include "context/quorum.h"
#include "context/recipients.h"
#include "home/issued_pages.h"
#include "publish/joint_letter_count.h"
#include "publish/joint_letter_trustee.h"
#include "publish/letter_files.h"
#include "publish/sign_text.h"
#include "publish/signature_files.h"
#include "signing/browser_pages.h"

#define PAGE_FILE "letter.html"

struct sl_making {
    const struct sl_joint_make *job;
    struct sl_speaker speaker;
    struct sl_buf letter, voice, voice_page;
};

static void sl_making_clear(struct sl_making *m)
{
    sl_speaker_clear(&m->speaker);
    sl_buf_clear(&m->letter);
    sl_buf_clear(&m->voice);
    sl_buf_clear(&m->voice_page);
}

static sl_rc path_of(const char *folder, const char *name, char ret[SL_PATH_MAX + 1],
                     struct sl_err *err)
{
    int len = snprintf(ret, SL_PATH_MAX + 1, "%s/%s", folder, name);

    return len > 0 && (size_t)len <= SL_PATH_MAX
               ? SL_OK
               : sl_fail(err, SL_E_USAGE, _("the path of the folder is too long"));
}

/* ---- the letter ---- */

static sl_rc read_text(struct sl *sl, struct sl_making *m, struct sl_err *err)
{
    const char *path = m->job->text;
    bool undone = false;

    SL_TRY(sl_letter_file(sl, path, &m->letter, &undone, err));
    sl_rc rc = sl_letter_may(sl_buf_view(&m->letter), err);
    unsigned line = sl_promise_line(sl_buf_view(&m->letter));
    if (line > 0) /* LETTER-1: whose key it would name, nobody can see */
        rc = sl_fail(err, SL_E_USAGE,
                     _("line %u of the joint letter already states a minimum number of signers and "
                       "a key for encrypting their names\n"
                       "  remove it: this command adds that line, with the key of your locker"),
                     line);
    return sl_note(err, rc, _("reading '%s'"), sl_show(path).text);
}

static sl_rc judge_locker(const struct sl_vault *v, struct sl_err *err)
{
    SL_TRY(sl_joint_production(v, err));
    if (v->locker_identities[0] == NULL)
        return SL_OK;
    return sl_fail(err, SL_E_REFUSED,
                   _("locker '%s' is unlocked on this machine, so you could read every name before "
                     "enough people have signed the joint letter\n"
                     "  create a new production for a new letter"),
                   sl_show(v->lockers[0].alias).text);
}

static sl_rc must_be_first(struct sl *sl, const char *path, struct sl_view letter,
                           struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(sl);
    struct stat st;

    if (os->fstatat(os->self, SL_OS_CWD, path, &st) != 0 || sl_letter_lies(sl, path, letter))
        return SL_OK;
    return sl_fail(err, SL_E_USAGE,
                   _("'%s' has a different text or minimum number of signers, and people may "
                     "already have signed that joint letter\n"
                     "  use the same text and options as before, or choose another folder"),
                   sl_show(path).text);
}

/* All that can be wrong with it is known before a voice is made, or anybody asked. */
static sl_rc compose(struct sl *sl, struct sl_making *m, struct sl_joint_made *ret,
                     struct sl_err *err)
{
    struct sl_promise promise = { .names = m->job->names };

    SL_TRY(read_text(sl, m, err));
    SL_TRY(sl_vault_open_as(sl, &m->job->at, 0, &m->speaker.open, err));
    const struct sl_vault *v = m->speaker.open.vault;
    SL_TRY(judge_locker(v, err));
    (void)snprintf(ret->locker, sizeof ret->locker, "%s", v->lockers[0].alias);
    promise.to = v->lockers[0].recipient;
    SL_TRY(sl_buf_put(&m->letter, sl_view_of("\n"), err));
    SL_TRY(sl_promise_write(&promise, &m->letter, err));
    SL_TRY(sl_letter_may(sl_buf_view(&m->letter), err));
    sl_letter_hash(sl_buf_view(&m->letter), ret->letter.sha256);
    SL_TRY(path_of(m->job->out, SL_JOINT_LETTER_FILE, ret->letter.text, err));
    return must_be_first(sl, ret->letter.text, sl_buf_view(&m->letter), err);
}

/* ---- the folder ---- */

static sl_rc lay(struct sl *sl, const char *folder, const char *name, const struct sl_buf *file,
                 struct sl_err *err)
{
    char path[SL_PATH_MAX + 1];
    bool known = false;

    SL_TRY(path_of(folder, name, path, err));
    return file->len > 0 ? sl_letter_keep(sl, path, sl_buf_view(file), &known, err) : SL_OK;
}

static sl_rc lay_letter(struct sl *sl, const struct sl_making *m, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(sl);
    const char *out = m->job->out;

    if (os->mkdirat(os->self, SL_OS_CWD, out, 0777) != 0 && errno != EEXIST)
        return sl_fail_errno(err, _("cannot create the folder '%s'"), sl_show(out).text);
    SL_TRY(lay(sl, out, "VOICE.txt", &m->voice, err));
    SL_TRY(lay(sl, out, "voice.html", &m->voice_page, err));
    return lay(sl, out, SL_JOINT_LETTER_FILE, &m->letter, err);
}

/* ---- the page ---- */

/* In base 64: a letter may say "</script>". */
static sl_rc put_line(struct sl_buf *out, struct sl_view file, struct sl_err *err)
{
    char *text = malloc(SL_BASE64_PADDED(file.len) + 1);

    SL_TRY(sl_have(text, err));
    size_t len = sl_base64_write_padded(file, text);
    text[len++] = '\n';
    sl_rc rc = sl_buf_put(out, (struct sl_view){ (const uint8_t *)text, len }, err);
    free(text);
    return rc;
}

/* LETTER-10: the voice, the letter, and a line for each signature. */
static sl_rc new_page(struct sl *sl, const struct sl_making *m, const char *path,
                      struct sl_buf *page, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) lines = sl_buf_upto(SL_HANDED_BYTES_MAX);
    SL_AUTO_CLEAR(beside) signatures = { 0 };
    const struct sl_voice_file *v = &m->speaker.makers.voice;

    SL_TRY(sl_beside_find(sl, path, sl_buf_view(&m->letter), v, &signatures, err));
    SL_TRY(put_line(&lines, sl_buf_view(&m->voice), err));
    SL_TRY(put_line(&lines, sl_buf_view(&m->letter), err));
    for (unsigned i = 0; i < v->count; i++)
        SL_TRY(put_line(&lines, signatures.view[i], err));
    return sl_letter_page_write(sl_buf_view(&lines), page, err);
}

/* People compare its digits: the page that went out stays, whoever signs later. */
static sl_rc lay_page(struct sl *sl, const struct sl_making *m, struct sl_joint_made *ret,
                      struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) page = sl_buf_upto(SL_HANDED_BYTES_MAX);
    const struct sl_vault_open *o = &m->speaker.open;
    struct sl_view letter = sl_buf_view(&m->letter);

    if (sl_handed_find(o->home, o->vault->person, letter, &page, NULL) != SL_OK) {
        page.len = 0;
        SL_TRY(new_page(sl, m, ret->letter.text, &page, err));
        SL_TRY(sl_handed_keep(o->home, o->vault->person, letter, sl_buf_view(&page), err));
    }
    SL_TRY(lay(sl, m->job->out, PAGE_FILE, &page, err));
    sl_voice_digits(sl_buf_view(&page), ret->page_digits);
    sl_letter_hash(sl_buf_view(&page), ret->page_sha256);
    return path_of(m->job->out, PAGE_FILE, ret->page, err);
}

/* ---- the journey ---- */

/* The names can go only to the production's first locker. */
static sl_rc refuse_exposed(struct sl_speaker *s, struct sl_err *err)
{
    SL_AUTO_CLEAR(production_state) state = sl_production_state_of(&s->open, s->journal);
    struct sl_err exposed = { 0 };

    if (s->journal == NULL)
        SL_TRY(sl_production_read(s->sl, &s->open, SL_READ_GLANCE, &state, err));
    SL_TRY(sl_locker_warning(&state, 0, &exposed, err));
    if (exposed.rc == SL_OK)
        return SL_OK;
    (void)sl_fail(err, SL_E_REFUSED,
                  _("the key of locker '%s' may be stolen, so a thief could read the names\n"
                    "  create a new production for a new letter"),
                  s->open.vault->lockers[0].alias);
    return sl_fail_kind(err, SL_E_REFUSED, "locker-exposed");
}

/* Nobody is to seal a name to a key that cannot be put together. */
static void doubt_locker(struct sl *sl, const struct sl_speaker *s)
{
    char doubt[SL_VAULT_DOUBT] = "";

    if (s->journal != NULL)
        sl_vault_doubt(s->open.vault, s->journal, doubt);
    if (doubt[0] != '\0')
        sl_tell(
            sl, SL_SAY_WARNING,
            _("it may never be possible to decrypt the names of the joint letter's signers: %s"),
            doubt);
}

sl_rc sl_make_joint_letter(struct sl *sl, const struct sl_joint_make *job,
                           struct sl_joint_made *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(making) m = { .job = job,
                                .speaker.sl = sl,
                                .letter = sl_buf_upto(SL_LETTER_ROOM),
                                .voice = sl_buf_upto(SL_VOICE_FILE_MAX),
                                .voice_page = sl_buf_upto(SL_HANDED_BYTES_MAX) };
    const struct sl_voice_get voice = { .at = job->at, .out = job->out, .dry_run = job->dry_run };
    struct sl_voice_got got = { 0 };

    *ret = (struct sl_joint_made){ 0 };
    if (job->text == NULL)
        return sl_fail(err, SL_E_USAGE, _("name the text file to sign"));
    if (job->out == NULL || job->out[0] == '\0' || strcmp(job->out, "-") == 0)
        return sl_fail(
            err, SL_E_USAGE,
            _("specify where to write the letter and the page on which people sign it: --out DIR"));
    SL_TRY(compose(sl, &m, ret, err));

    /* A production that was founded for this letter has no voice yet. */
    SL_TRY(sl_makers_voice(&m.speaker, &voice, &m.voice, &m.voice_page, &got, err));
    sl_voice_digits(sl_buf_view(&m.voice), ret->voice_digits);
    SL_TRY(refuse_exposed(&m.speaker, err));
    doubt_locker(sl, &m.speaker);
    if (!job->dry_run)
        SL_TRY(lay_letter(sl, &m, err));

    const struct sl_speech what = { .about = { .purpose = SL_TEXT_LETTER,
                                               .text = sl_buf_view(&m.letter) },
                                    .path = ret->letter.text,
                                    .dry_run = job->dry_run };
    SL_TRY(sl_speaker_ask(&m.speaker, &what, &ret->letter, err));
    return job->dry_run ? SL_OK : lay_page(sl, &m, ret, err);
}
