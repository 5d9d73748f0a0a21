/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Validates and shows the texts that a trustee is asked to sign (text_request.h), and writes the
 * signature or refusal to the journal or to a file.
 */
#include "publish/trustee_texts.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/fields.h"
#include "base/message.h"
#include "context/files.h"
#include "context/forward_entries.h"
#include "format/signing_bodies.h"
#include "members/trusted_entries.h"
#include "publish/joint_letter_trustee.h"
#include "publish/letter_files.h"
#include "publish/release_compare.h"
#include "publish/release_withdrawal.h"
#include "publish/signers_handover.h"
#include "publish/text_request.h"
#include "trustees/trustee_check_in.h"
#include "trustees/trustee_history.h"

/* ---- judging ---- */

/* Whether the text is what its purpose says: nobody signs another. */
static sl_rc judge_text(const struct sl_vault_open *o, struct sl_journal *j, const struct asked *a,
                        struct sl_err *err)
{
    const struct sl_withdrawal *withdrawal = &a->class.withdrawal;

    if (a->text.purpose != sl_text_request_purpose(&a->class))
        return sl_fail(err, SL_E_REFUSED,
                       _("this version of Safelight cannot sign this kind of text"));
    if (a->refusal.rc != SL_OK)
        return sl_fail(err, a->refusal.rc, "%s", a->refusal.text);
    switch (a->class.kind) {
    case SL_KIND_JOINT_LETTER: return sl_joint_letter_check(o->vault, &a->class.promise, err);
    case SL_KIND_NAME_LIST:
        return sl_joint_list_check_here(o, j, &a->voices->mine, &a->class.list, err);
    case SL_KIND_WITHDRAWAL:
        if (withdrawal->objection || !sl_has_objected(o, withdrawal))
            return SL_OK;
        return sl_fail(err, SL_E_REFUSED, /* WITHDRAW-1 */
                       _("you once signed an objection to withdrawing this film; it applies to "
                         "every withdrawal, so your signature on this one would not count"));
    default: return SL_OK;
    }
}

/* Which voice it is signed in. */
static sl_rc judge_voice(const struct sl_vault_open *o, struct asked *a, struct sl_err *err)
{
    const struct sl_makers *m = &a->voices->mine, *today = &a->voices->today;
    bool is_voice = a->text.purpose == SL_TEXT_VOICE, others = today->quorum.count > 0;

    a->hands_on = is_voice && others;
    if (a->hands_on)
        SL_TRY(sl_next_voice_judge(o, a->voices, a->text.text, err));
    if (others && today->voice.count > 0 && /* VOICE-14; WITHDRAW-2 */
        (a->text.purpose == SL_TEXT_LETTER || a->text.purpose == SL_TEXT_RELEASE))
        return sl_fail(
            err, SL_E_REFUSED,
            _("new trustees sign for the film-makers now, so your signature would not count"));
    if (is_voice && !others) {
        SL_TRY(sl_voice_file_read(a->text.text, &a->voice, err));
        return m->voice.count == 0 || sl_field_same(a->text.text, sl_buf_view(&m->file))
                   ? SL_OK
                   : sl_fail(err, SL_E_REFUSED,
                             _("the film-makers already have a signers file, and it cannot be "
                               "replaced"));
    }
    a->voice = m->voice.count > 0 ? m->voice : m->met.count > 0 ? m->met : m->without_me;
    if (a->voice.count > 0)
        return SL_OK;
    return sl_fail(
        err, SL_E_USAGE,
        _("this key folder does not have the signers file, which it needs in order to sign\n"
          "  import it: safelight signers --in VOICE.txt"));
}

/* Whether this home can sign it, and in which voice. SL_E_REFUSED or SL_E_USAGE say why not. */
static sl_rc judge(const struct sl_vault_open *o, struct sl_journal *j, struct asked *a,
                   struct sl_err *err)
{
    const struct sl_makers *m = &a->voices->mine;
    struct sl_sign_key key = { 0 };

    SL_TRY(judge_text(o, j, a, err));
    SL_TRY(judge_voice(o, a, err));
    SL_TRY(sl_makers_judge(m, j, &a->voice, err)); /* VOICE-4 */
    SL_TRY(sl_makers_key(m, o->vault, &a->voice, &key, err));
    sl_secret_free(key.bytes);
    return SL_OK;
}

/* ---- showing ---- */

static void note_shown(struct sl *sl, const struct sl_vault_open *o, const struct asked *a,
                       struct sl_text_line *line)
{
    enum sl_said said = SL_SAID_NOTHING;
    struct sl_err why = { 0 };

    if (sl_said_show(o, &a->note, &said, &why) != SL_OK)
        sl_tell(
            sl, SL_SAY_WARNING,
            _("cannot record in the key folder that you have seen this request to sign a text: %s"),
            why.text);
    line->said_yes = said == SL_SAID_YES;
    line->said_no = said == SL_SAID_NO;
    line->answered = said != SL_SAID_NOTHING;
}

static const char *word_of(uint16_t purpose)
{
    switch (purpose) {
    case SL_TEXT_VOICE: return "voice";
    case SL_TEXT_RELEASE: return "release";
    case SL_TEXT_WITHDRAWAL: return "withdrawal";
    case SL_TEXT_LETTER: return "letter";
    default: return "unknown";
    }
}

static void show_who(const struct sl_askers *askers, const struct sl_journal_entry *e,
                     struct sl_text_line *line)
{

    struct sl_asker asks;

    (void)snprintf(line->who, sizeof line->who, "%s", e->says->by.alias);
    line->claimed = e->claimed;
    sl_asker_of(askers, e->says->by.key, &asks);
    line->revoked = asks.revoked;
    line->namesakes = asks.namesakes;
    line->named = asks.named;
}

static sl_rc show(struct sl *sl, const struct sl_vault_open *o, const struct sl_askers *askers,
                  struct asked *a, struct sl_text_line *line, struct sl_err *err)
{
    struct sl_journal *j = askers->journal;
    const struct sl_quorum *q = &a->voices->mine.quorum;
    struct sl_err why = { 0 };

    *line = (struct sl_text_line){ .need = sl_voice_need(q->need, q->count), .trustees = q->count };
    sl_request_text(&a->note, line->id);
    line->purpose = word_of(a->text.purpose);
    if (a->entry != NULL)
        show_who(askers, a->entry, line);
    SL_TRY(a->wait.days > 0 ? sl_vigil_look(sl, o, j, a->note.hash, &a->wait, line, err)
                            : sl_vigil_recall(sl, o, a->note.hash, line, err));
    if (a->wait.days == 0 && line->wait_days <= a->idle) { /* known here from before others asked */
        line->wait_days = 0;
        line->early = false;
    }
    line->early |= a->unread;
    sl_rc rc = judge(o, j, a, &why);
    if (rc == SL_E_SYSTEM)
        return sl_fail(err, rc, "%s", why.text);
    (void)snprintf(line->why_not, sizeof line->why_not, "%s", why.text);
    line->hands_on = a->hands_on;
    if (rc == SL_OK)
        line->text = (const char *)a->text.text.at;
    note_shown(sl, o, a, line);
    line->answered |= sl_believed_mine(j, o->vault, SL_ENTRY_SAID, a->note.hash);
    return SL_OK;
}

/* Nobody has to sign a voice that holds, but those before, whose word it follows. */
static bool is_due(const struct sl_vault_open *o, const struct sl_journal *j,
                   const struct sl_voices *v, const struct sl_journal_entry *e)
{
    const struct sl_makers *m = v->today.quorum.count > 0 ? &v->today : &v->mine;
    uint8_t hash[SL_SHA256_BYTES];

    if (!e->says->is_voice)
        return true;
    if (m->met.count > 0 || (m->voice.count > 0 && !v->next))
        return false;
    if (m->voice.count == 0)
        return v->today.quorum.count == 0;
    sl_sha256_of(sl_buf_view(&m->file), hash);
    return sl_same(hash, e->says->request, sizeof hash) &&
           !sl_believed_mine(j, o->vault, SL_ENTRY_SAID, hash);
}

/* What others are asked, before this home's trustee or after, is sealed to them; and where trustees
 * follow each other, a voice is that of some of them. */
static bool is_for_others(const struct sl_vault *v, struct sl_journal *j,
                          const struct sl_journal_entry *e, const struct asked *a)
{
    const struct sl_makers *now =
        a->voices->today.quorum.count > 0 ? &a->voices->today : &a->voices->mine;
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_SLIP_BYTES);
    struct sl_voice_file voice;

    if (v->heirs.quorum_bytes == 0)
        return false;
    if (!e->says->is_voice)
        return sl_journal_body(j, e, &body, NULL) == SL_E_REFUSED;
    return sl_voice_file_read(a->text.text, &voice, NULL) != SL_OK ||
           sl_makers_judge(now, j, &voice, NULL) != SL_OK;
}

static sl_rc list_one(struct sl *sl, struct sl_vault_open *o, const struct sl_askers *askers,
                      const struct sl_asked_row *row, struct asked *a, sl_text_each *each,
                      void *who, struct sl_err *err)
{
    struct sl_text_line line;
    struct sl_err why = { 0 };

    sl_rc rc = sl_text_request_from_journal(askers->journal, row->entry->says->request, a, &why);
    if (rc == SL_E_SYSTEM)
        return sl_fail(err, rc, "%s", why.text);
    if ((rc != SL_OK || row->entry->says->is_voice) &&
        is_for_others(o->vault, askers->journal, row->entry, a))
        return SL_OK;
    if (rc != SL_OK) { /* somebody's doing: said, and passed over */
        sl_tell(sl, SL_SAY_WARNING, _("a text that you are asked to sign cannot be shown: %s"),
                why.text);
        return SL_OK;
    }
    SL_TRY(show(sl, o, askers, a, &line, err));
    line.sent = row->sent;
    return each(who, &line, err);
}

sl_rc sl_text_list(struct sl *sl, struct sl_vault_open *o, const struct sl_askers *askers, bool all,
                   sl_text_each *each, void *who, struct sl_err *err)
{
    struct sl_asked_row *rows = NULL;
    struct sl_voices v;
    size_t count = 0;

    sl_rc rc = sl_voices_load(sl, o, askers->journal, &v, err);
    if (rc == SL_OK)
        rc = sl_asked_rows(askers->journal, SL_ENTRY_TEXT, all, &rows, &count, err);
    for (size_t i = 0; i < count && rc == SL_OK; i++) {
        struct asked a = { .voices = &v };
        if (!is_due(o, askers->journal, &v, rows[i].entry))
            continue;
        rc = list_one(sl, o, askers, &rows[i], &a, each, who, err);
        sl_text_request_clear(&a);
    }
    free(rows);
    sl_voices_clear(&v);
    return rc;
}

/* ---- answering ---- */

bool sl_text_by_hand(const struct sl_answer_job *job)
{
    size_t len = job->out != NULL ? strlen(job->out) : 0;

    return job->in != NULL && len > 4 && strcmp(job->out + len - 4, ".sig") == 0;
}

/* `release check` and ssh-keygen know a signature by its number. */
static sl_rc judge_name(const char *out, unsigned number, struct sl_err *err)
{
    char want[16];
    int len = snprintf(want, sizeof want, ".%u.sig", number);
    size_t has = strlen(out);

    if (has > (size_t)len && strcmp(out + has - (size_t)len, want) == 0)
        return SL_OK;
    return sl_fail(err, SL_E_USAGE,
                   _("you are trustee number %u, so the name of the signature file (--out) must be "
                     "the name of the text file with '%s' instead of '.txt'"),
                   number, want);
}

/* A no is a signature, too, by a key that is forgotten at once: drawn bytes would be none, and tell
 * a no from a yes to who lacks the text. */
static sl_rc sign(const struct sl_vault *v, const struct asked *a, bool yes,
                  struct sl_ssh_signature *ret, struct sl_err *err)
{
    struct sl_sign_key key = { 0 };

    SL_TRY(yes ? sl_makers_key(&a->voices->mine, v, &a->voice, &key, err)
               : sl_sign_key_new(&key, err));
    sl_ssh_sign(&key, a->text.text, ret);
    sl_secret_free(key.bytes);
    return SL_OK;
}

static sl_rc give_journal(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                          const struct asked *a, const struct sl_ssh_signature *s,
                          struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(4096);
    struct sl_said_deed said = { .number = (uint8_t)a->voices->mine.number };
    struct sl_saying says = { .kind = SL_ENTRY_SAID };

    memcpy(said.text, a->note.hash, sizeof said.text);
    memcpy(said.signature, s->bytes, sizeof said.signature);
    sl_random(said.mark, sizeof said.mark);
    SL_TRY(sl_said_deed_write(&said, &care, err));
    says.care = sl_buf_view(&care);
    return sl_announce_with(sl, o, j, &says, err);
}

static sl_rc by_hand(sl_rc rc, const struct asked *a, struct sl_err *err)
{
    char id[SL_REQUEST_ID_TEXT], how[160];

    sl_request_text(&a->note, id);
    (void)snprintf(how, sizeof how,
                   _("or offline: safelight approve %.*s --out TEXT.%u.sig, and send that file to "
                     "the requester"),
                   SL_REQUEST_ID_SHOW, id, a->voices->mine.number);
    return sl_onward_by_hand(rc, how, err);
}

static sl_rc answer(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j, struct asked *a,
                    const struct sl_answer_job *job, struct sl_answered *ret, struct sl_err *err)
{
    struct sl_ssh_signature s;
    bool known = false;

    if (!job->yes && job->out != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("a refusal cannot be written to a file (--out): to refuse to sign a text "
                         "that came as a file, do nothing"));
    if (job->out != NULL)
        SL_TRY(judge_name(job->out, a->voices->mine.number, err));
    SL_TRY(sign(o->vault, a, job->yes, &s, err));
    if (job->yes && a->class.kind == SL_KIND_JOINT_LETTER)
        SL_TRY(sl_joint_note(o, a->note.hash, &a->class.promise, err));
    if (a->hands_on && job->yes)
        SL_TRY(sl_next_voice_note(o, a->text.text, err));
    sl_rc rc = job->out != NULL ? sl_letter_sign(sl, job->out, &s, &known, err)
                                : give_journal(sl, o, j, a, &s, err);
    if (job->yes && job->out == NULL)
        rc = by_hand(rc, a, err);
    if (rc != SL_OK && rc != SL_E_RETRY) /* what waits here was said */
        return rc;
    ret->line.answered = true;
    ret->line.said_yes = job->yes;
    ret->line.said_no = !job->yes;
    SL_TRY(sl_said_note(o, &a->note, job->yes ? SL_SAID_YES : SL_SAID_NO, err));
    return rc;
}

/* One from before the maker took that key back may be the waiting letter of somebody who was
 * arrested, or the first word of whoever has that home now. */
static sl_rc judge_asker(const struct sl_text_line *line, bool vouch, struct sl_err *err)
{
    if (!line->revoked || vouch)
        return SL_OK;
    return sl_fail(
        err, SL_E_REFUSED,
        _("'%s' asked for this signature, but the administrator has since revoked their key\n"
          "  if you know that the request is theirs, and that they still want it, add --vouch"),
        line->who);
}

static sl_rc confirm(struct sl *sl, struct sl_vault_open *o, const struct sl_askers *askers,
                     struct asked *a, const struct sl_answer_job *job, struct sl_err *err)
{
    struct sl_text_line line;

    if (job->yes)
        SL_TRY(judge(o, askers->journal, a, err));
    SL_TRY(show(sl, o, askers, a, &line, err));
    if (job->yes) {
        SL_TRY(judge_asker(&line, job->vouch, err));
        SL_TRY(sl_vigil_judge(&line, job->now, err));
    }
    if (job->yes && job->watched != NULL)
        SL_TRY(sl_watched_judge(sl, job->watched, a->text.text, sl_buf_view(&a->voices->mine.file),
                                err));
    if (line.said_yes && !job->yes)
        sl_tell(sl, SL_SAY_WARNING,
                _("you have already signed this text, and a signature cannot be revoked"));
    return job->yes && job->confirm_text != NULL ? job->confirm_text(job->who, &line, err) : SL_OK;
}

sl_rc sl_text_answer(struct sl *sl, struct sl_vault_open *o, const struct sl_askers *askers,
                     const struct sl_journal_entry *e, const struct sl_answer_job *job,
                     struct sl_answered *ret, struct sl_err *err)
{
    struct sl_journal *j = askers->journal;
    struct sl_voices v;
    struct asked a = { .voices = &v };

    sl_rc rc = sl_voices_load(sl, o, j, &v, err);
    if (rc == SL_OK)
        rc = e != NULL ? sl_text_request_from_journal(j, e->says->request, &a, err)
                       : sl_text_request_from_file(sl, j, job->in, &a, err);
    if (rc == SL_OK)
        rc = confirm(sl, o, askers, &a, job, err);
    if (rc == SL_OK)
        rc = answer(sl, o, j, &a, job, ret, err);
    ret->text = true;
    sl_request_text(&a.note, ret->line.id);
    sl_voices_clear(&v);
    sl_text_request_clear(&a);
    return rc;
}
