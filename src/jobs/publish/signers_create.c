/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates the film-makers' signers file, VOICE.txt, from the keys that the trustees announced, or
 * imports it from a file. It is created once and is the same for everybody. New trustees create a
 * new one.
 */
#include <stdio.h>
#include <string.h>

#include "base/fields.h"
#include "base/message.h"
#include "context/files.h"
#include "format/signing_bodies.h"
#include "members/signers_state.h"
#include "publish/letter_files.h"
#include "publish/sign_text.h"

/* ---- making it ---- */

static sl_rc find_trustee(const struct sl_makers *m, const char *name, unsigned *ret,
                          struct sl_err *err)
{
    for (unsigned i = 1; i <= m->quorum.count; i++)
        if (strcmp(m->trustees[i - 1].alias, name) == 0) {
            *ret = i;
            return SL_OK;
        }
    return sl_fail(err, SL_E_MISSING, _("there is no trustee '%s'"), sl_show(name).text);
}

static void name_trustees(const struct sl_makers *m, uint32_t set, char *ret, size_t room)
{
    ret[0] = '\0';
    for (unsigned i = 1; i <= m->quorum.count; i++) {
        size_t used = strlen(ret);
        if ((set >> i & 1) != 0)
            (void)snprintf(ret + used, room - used, " %s", m->trustees[i - 1].alias);
    }
}

/* VOICE-3, VOICE-18: who is left out is left out for good, so the maker says whom. */
static sl_rc choose_keys(const struct sl_makers *m, const struct sl_vault *v,
                         const struct sl_journal *j, const struct sl_voice_get *job,
                         struct sl_voice_file *voice, struct sl_err *err)
{
    uint32_t without = 0;
    char names[300];

    sl_makers_announced(m, j, voice);
    const uint32_t certain = voice->has & ~sl_makers_key_conflicts(m, v, j, voice);
    for (size_t i = 0; i < job->without_count; i++) {
        unsigned number = 0;
        SL_TRY(find_trustee(m, job->without[i], &number, err));
        if ((certain >> number & 1) != 0)
            return sl_fail(
                err, SL_E_USAGE,
                _("trustee '%s' has announced a signing key, and so cannot be left out of the "
                  "signers file: --without is only for a trustee whose key is missing or in doubt"),
                m->trustees[number - 1].alias);
        without |= 1u << number;
    }
    voice->has &= ~without;
    name_trustees(m, sl_makers_key_conflicts(m, v, j, voice), names, sizeof names);
    if (names[0] != '\0')
        return sl_fail(
            err, SL_E_REFUSED,
            _("these trustees announced several signing keys, or the same one as another "
              "trustee:%s\n"
              "  a trustee's key folder may have been stolen: call them\n"
              "  a trustee who runs this command gets their own key into the signers file\n"
              "  to leave a trustee out permanently: --without NAME"),
            names);
    name_trustees(m, ~(voice->has | without), names, sizeof names);
    if (names[0] == '\0')
        return SL_OK;
    return sl_fail(err, SL_E_REFUSED,
                   _("the signers file cannot be made, because these trustees have not announced "
                     "their signing keys:%s\n"
                     "  each announces it with their next command that writes to the journal, or "
                     "with: safelight trustee voice\n"
                     "  to leave a trustee out permanently: --without NAME"),
                   names);
}

static sl_rc make(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                  const struct sl_voice_get *job, struct sl_makers *m, struct sl_voice_got *ret,
                  struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_VOICE_FILE_MAX);
    struct sl_voice_file voice;

    SL_TRY(choose_keys(m, o->vault, j, job, &voice, err));
    SL_TRY(sl_voice_file_write(&voice, &file, err));
    bool first = m->quorum.epoch == 0, mine = false;
    bool makers = first && o->vault->role == SL_ROLE_MAKER; /* VOICE-12, VOICE-14 */
    ret->made = !sl_text_is_asked(o->vault, j, sl_buf_view(&file), &mine);
    sl_rc rc = SL_OK;
    if (!mine && !job->dry_run)
        rc = sl_text_ask(
            sl, o, j,
            &(struct sl_text_body){ .purpose = SL_TEXT_VOICE, .text = sl_buf_view(&file) }, NULL,
            err);
    if (rc != SL_OK && rc != SL_E_RETRY) /* what waits here was asked */
        return rc;
    if (makers && !job->dry_run) {
        SL_TRY(sl_makers_keep(m, o, sl_buf_view(&file), err));
        return rc;
    }
    m->voice = voice;
    SL_TRY(sl_buf_put(&m->file, sl_buf_view(&file), err));
    if (rc != SL_OK || makers || job->dry_run)
        return rc;
    return sl_fail(
        err, SL_E_RETRY,
        first ? _("the administrator has not created a signers file, so this one becomes valid "
                  "when %u of the trustees in it have signed it\n"
                  "  the trustees see it in: safelight requests; then run this again")
              : _("the new trustees' signers file becomes valid when %u of them have signed it\n"
                  "  they see it in: safelight requests; then run this again"),
        voice.need);
}

/* ---- taking it by hand ---- */

static sl_rc take(struct sl *sl, struct sl_vault_open *o, const struct sl_journal *j,
                  const struct sl_voice_get *job, struct sl_makers *m, struct sl_voice_got *ret,
                  struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_ROOM);
    char digits[SL_VOICE_DIGITS_TEXT];
    struct sl_sign_key key = { 0 };
    struct sl_voice_file voice;

    SL_TRY(sl_letter_voice(sl, job->in, &file, err));
    sl_rc rc = sl_voice_file_read(sl_buf_view(&file), &voice, err);
    if (rc != SL_OK)
        return sl_note(err, SL_E_USAGE, _("reading '%s'"), sl_show(job->in).text);
    SL_TRY(sl_makers_judge(m, j, &voice, err));
    if (m->number > 0) {
        SL_TRY(sl_makers_key(m, o->vault, &voice, &key, err));
        sl_secret_free(key.bytes);
    }
    ret->known = sl_field_same(sl_buf_view(&m->file), sl_buf_view(&file));
    if (ret->known)
        return SL_OK;
    if (m->voice.count > 0 && !sl_makers_leaves_me_out(m, o->vault, &m->voice)) /* VOICE-4 */
        return sl_fail(err, SL_E_REFUSED,
                       _("this signers file was not imported: this key folder already has a "
                         "different signers file, and keeps the first one"));
    sl_voice_digits(sl_buf_view(&file), digits);
    if (job->confirm != NULL)
        SL_TRY(job->confirm(job->who, digits, err));
    if (!job->dry_run)
        return sl_makers_keep(m, o, sl_buf_view(&file), err);
    m->voice = voice;
    return sl_buf_put(&m->file, sl_buf_view(&file), err);
}

static sl_rc run(struct sl_speaker *s, const struct sl_voice_get *job, struct sl_voice_got *ret,
                 struct sl_err *err)
{
    struct sl_makers *m = &s->makers;
    sl_rc rc = SL_OK;

    SL_TRY(sl_makers_today(s->sl, &s->open, s->journal, m, err));
    if (job->in != NULL)
        rc = take(s->sl, &s->open, s->journal, job, m, ret, err);
    else if (m->voice.count == 0 && s->journal == NULL)
        rc =
            sl_fail(err, SL_E_RETRY,
                    _("this key folder does not have the signers file yet, and no keeper answers"));
    else if (m->met.count > 0)
        rc = sl_fail(err, SL_E_REFUSED,
                     _("there are several signers files in the journal, and Safelight cannot tell "
                       "which is genuine: get the right one as a file, and import it: safelight "
                       "signers --in VOICE.txt"));
    else if (m->voice.count == 0)
        rc = make(s->sl, &s->open, s->journal, job, m, ret, err);
    ret->need = m->voice.need;
    ret->trustees = m->voice.count;
    ret->keys = (unsigned)__builtin_popcount(m->voice.has);
    return rc;
}

sl_rc sl_makers_voice(struct sl_speaker *s, const struct sl_voice_get *job, struct sl_buf *file,
                      struct sl_buf *page, struct sl_voice_got *ret, struct sl_err *err)
{
    struct sl_err why = { 0 };

    if (s->open.vault == NULL)
        SL_TRY(sl_vault_open_as(s->sl, &job->at, 0, &s->open, err));
    sl_rc rc = sl_vault_journal(s->sl, &s->open, false, &s->journal, &why);
    if (rc == SL_E_CANCELLED || rc == SL_E_SYSTEM)
        return sl_fail(err, rc, "%s", why.text);
    if (rc != SL_OK)
        sl_tell(s->sl, SL_SAY_WARNING, "%s", why.text);
    rc = run(s, job, ret, err);
    struct sl_view voice = sl_buf_view(&s->makers.file);
    if (rc == SL_OK)
        rc = sl_voice_page(s->sl, job, s->open.home, s->open.vault->person, voice, page, err);
    sl_rc put = sl_buf_put(file, voice, rc == SL_OK ? err : NULL);
    return rc == SL_OK ? put : rc;
}

/* ---- trustee voice ---- */

sl_rc sl_voice_announce(struct sl *sl, const struct sl_home_at *at, const char *out,
                        struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_POST_TEXT_MAX);

    if (out == NULL)
        return sl_fail(err, SL_E_USAGE, _("specify the file to write: --out FILE"));
    SL_TRY(sl_file_must_be_new(sl, out, err));
    SL_TRY(sl_vault_open_as(sl, at, SL_ROLE_TRUSTEE, &open, err));
    SL_TRY(sl_announce_text(open.vault, &text, err));
    return sl_file_write(sl, out, sl_buf_view(&text), err);
}
