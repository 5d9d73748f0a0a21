/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Asks the trustees, through the journal, to sign a text for the film-makers, and collects their
 * signatures from the journal and from files. Any member can collect them.
 */
#include <stdio.h>

#include "base/message.h"
#include "context/files.h"
#include "format/signing_bodies.h"
#include "members/signers_state.h"
#include "members/trusted_entries.h"
#include "publish/letter_files.h"
#include "publish/sign_text.h"
#include "signing/withdrawal.h"

void sl_speaker_clear(struct sl_speaker *s)
{
    sl_makers_clear(&s->makers);
    sl_journal_free(s->journal);
    sl_vault_open_clear(&s->open);
}

/* ---- asking ---- */

bool sl_text_is_asked(const struct sl_vault *v, const struct sl_journal *j, struct sl_view text,
                      bool *mine)
{
    uint8_t hash[SL_SHA256_BYTES];

    sl_sha256_of(text, hash);
    *mine = sl_believed_mine(j, v, SL_ENTRY_TEXT, hash);
    return sl_believed_about(j, SL_ENTRY_TEXT, hash, NULL) != NULL;
}

sl_rc sl_text_ask(struct sl *sl, struct sl_vault_open *o, const struct sl_journal *j,
                  const struct sl_text_body *about, const struct sl_makers *m, struct sl_err *err)
{
    const struct sl_trustee_info *trustees = m != NULL ? m->trustees : NULL;
    size_t count = m != NULL ? m->quorum.count : 0;
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_SLIP_BYTES), care = sl_buf_upto(SL_SLIP_BYTES);
    struct sl_text_care told = { 0 };
    struct sl_age_recipient to[SL_TRUSTEES_MAX];
    struct sl_saying says = { .kind = SL_ENTRY_TEXT, .to = to };

    if (j != NULL && sl_vault_is_revoked(o->vault, j))
        return sl_fail(err, SL_E_REFUSED,
                       _("the administrator revoked the key of this key folder, so no trustee "
                         "would see the text that you want them to sign"));
    if (about->purpose == SL_TEXT_VOICE)
        told.voice = about->text;
    sl_sha256_of(about->text, told.text);
    SL_TRY(sl_text_body_write(about, &body, err));
    SL_TRY(sl_text_care_write(&told, &care, err));
    says.body = sl_buf_view(&body);
    says.care = sl_buf_view(&care);
    if (trustees == NULL)
        trustees = sl_vault_trustees(o->vault, &count);
    for (size_t i = 0; i < count; i++)
        to[says.to_count++] = trustees[i].recipient;
    return sl_announce_with(sl, o, j, &says, err);
}

/* ---- collecting ---- */

/* A file beside the text that came by hand counts as one from the journal does. */
static sl_rc look_beside(struct sl_speaker *s, struct sl_view text, unsigned number,
                         const char *path, struct sl_signers *signers, bool *there,
                         struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(4096);
    const struct sl_voice_file *v = &s->makers.voice;
    struct sl_ssh_signature one;
    struct sl_err why = { 0 };

    sl_rc rc = sl_file_read(s->sl, path, _("signature"), &file, &why);
    *there = rc != SL_E_MISSING;
    if (rc == SL_E_MISSING)
        return SL_OK;
    if (rc == SL_E_SYSTEM || rc == SL_E_CANCELLED)
        return sl_fail(err, rc, "%s", why.text);
    if (rc == SL_OK && sl_ssh_signature_read(sl_buf_view(&file), &one) &&
        (v->has >> number & 1) != 0 && sl_same(one.key, v->keys[number - 1], sizeof one.key) &&
        sl_ssh_sign_check(&one, text)) {
        signers->yes |= 1u << number;
        signers->no &= ~(1u << number);
        return SL_OK;
    }
    sl_tell(s->sl, SL_SAY_WARNING,
            _("'%s' is not a signature of this text by trustee '%s': it is left unchanged, and "
              "does not count"),
            sl_show(path).text, s->makers.trustees[number - 1].alias);
    signers->yes &= ~(1u << number);
    return SL_OK;
}

static sl_rc collect(struct sl_speaker *s, const struct sl_speech *what, struct sl_signers *signers,
                     struct sl_err *err)
{
    char path[SL_PATH_MAX + 1];

    if (s->journal != NULL)
        SL_TRY(sl_makers_signers(s->journal, &s->makers.quorum, &s->makers.voice, what->about.text,
                                 signers, err));
    for (unsigned i = 1; i <= s->makers.quorum.count; i++) {
        bool there = false;
        SL_TRY(sl_letter_signature_path(what->path, i, path, err));
        SL_TRY(look_beside(s, what->about.text, i, path, signers, &there, err));
        if (there || (signers->yes >> i & 1) == 0 || what->dry_run)
            continue;
        SL_TRY(sl_letter_sign(s->sl, path, &signers->by[i - 1], &there, err));
    }
    return SL_OK;
}

static void tell(const struct sl_speaker *s, const struct sl_speech *what,
                 const struct sl_signers *signers, struct sl_said_letter *ret)
{
    const struct sl_withdrawing count =
        sl_withdrawing(s->makers.voice.need, signers->yes, what->against);

    ret->need = count.need;
    ret->trustees = s->makers.quorum.count;
    ret->signers = count.count;
    for (unsigned i = 1; i <= ret->trustees; i++) {
        struct sl_signer *one = &ret->by[i - 1];
        (void)snprintf(one->alias, sizeof one->alias, "%s", s->makers.trustees[i - 1].alias);
        one->yes = (signers->yes >> i & 1) != 0;
        one->no = (signers->no >> i & 1) != 0;
    }
}

sl_rc sl_speaker_open(struct sl *sl, const struct sl_home_at *at, struct sl_speaker *ret,
                      struct sl_err *err)
{
    struct sl_err why = { 0 };

    *ret = (struct sl_speaker){ .sl = sl };
    SL_TRY(sl_vault_open_as(sl, at, 0, &ret->open, err));
    sl_rc rc = sl_vault_journal(sl, &ret->open, false, &ret->journal, &why);
    if (rc == SL_E_CANCELLED || rc == SL_E_SYSTEM)
        return sl_fail(err, rc, "%s", why.text);
    if (rc != SL_OK) /* signatures may have come by hand */
        sl_tell(sl, SL_SAY_WARNING, "%s", why.text);
    SL_TRY(sl_makers_load(sl, &ret->open, ret->journal, &ret->makers, err));
    if (ret->makers.voice.count > 0)
        return SL_OK;
    if (ret->makers.met.count > 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("there are several signers files in the journal, and Safelight cannot "
                         "tell which is genuine: get the right one as a file, and import it: "
                         "safelight signers --in VOICE.txt"));
    return sl_fail(
        err, SL_E_REFUSED,
        _("the film-makers have no signers file yet, so nobody could verify this signature\n"
          "  the administrator creates it once: safelight signers --out DIR"));
}

sl_rc sl_speaker_say(struct sl_speaker *s, const struct sl_speech *what, struct sl_said_letter *ret,
                     struct sl_err *err)
{
    struct sl_signers signers = { 0 };

    SL_TRY(collect(s, what, &signers, err));
    tell(s, what, &signers, ret);
    if (ret->signers >= ret->need)
        return SL_OK;
    if (s->journal != NULL) {
        bool mine = false;
        bool asked = sl_text_is_asked(s->open.vault, s->journal, what->about.text, &mine);
        if (!mine && !what->dry_run)
            SL_TRY(sl_text_ask(s->sl, &s->open, s->journal, &what->about, &s->makers, err));
        ret->asked = !asked;
        if (ret->asked)
            return SL_OK;
    }
    return sl_fail(
        err, SL_E_RETRY,
        _("%u of the %u trustees needed have signed\n"
          "  run this again when more have signed, or put their signature files next to the text"),
        ret->signers, ret->need);
}

sl_rc sl_speaker_ask(struct sl_speaker *s, const struct sl_speech *what, struct sl_said_letter *ret,
                     struct sl_err *err)
{
    sl_rc rc = sl_speaker_say(s, what, ret, err);

    if (rc != SL_OK || ret->signers >= ret->need || what->dry_run)
        return rc;
    if (what->about.wait_days > 0)
        return sl_fail(err, SL_E_RETRY,
                       _("the trustees have the text, and are asked to sign it after %u days "
                         "without a check-in from you\n"
                         "  offload the finished film, so that others can restore and publish it "
                         "without you: safelight offload"),
                       what->about.wait_days);
    return sl_fail(err, SL_E_RETRY,
                   _("the trustees have been asked to sign the text: %u of %u are needed\n"
                     "  run this again when they have signed"),
                   ret->need, ret->trustees);
}

/* ---- the voice before ---- */

sl_rc sl_speaker_as(struct sl_speaker *s, sl_is_theirs *is_theirs, void *who, struct sl_err *err)
{
    uint32_t epoch = s->makers.quorum.epoch;
    bool theirs = false;

    if (epoch > 0)
        SL_TRY(is_theirs(who, &s->makers, &theirs, err));
    while (epoch > 0 && !theirs) {
        struct sl_makers before;
        sl_rc rc = sl_makers_before(s->sl, &s->open, s->journal, epoch, &before, err);
        if (rc == SL_OK && before.voice.count > 0)
            rc = is_theirs(who, &before, &theirs, err);
        epoch = before.quorum.epoch;
        struct sl_makers other = theirs ? s->makers : before;
        if (theirs)
            s->makers = before;
        sl_makers_clear(&other);
        SL_TRY(rc);
    }
    return SL_OK;
}

sl_rc sl_speaker_hand_on(struct sl_speaker *s, const char *path, bool dry_run,
                         struct sl_signed_before *ret, struct sl_err *err)
{
    struct sl_speaker before = { .sl = s->sl, .open = s->open, .journal = s->journal };
    const struct sl_speech what = { .about.text = sl_buf_view(&s->makers.file),
                                    .path = path,
                                    .dry_run = dry_run };
    struct sl_signers signers = { 0 };

    *ret = (struct sl_signed_before){ 0 };
    sl_rc rc = sl_makers_before(s->sl, &before.open, s->journal, s->makers.quorum.epoch,
                                &before.makers, err);
    if (rc == SL_OK && before.makers.voice.count > 0) {
        rc = collect(&before, &what, &signers, err);
        ret->need = before.makers.voice.need;
        ret->signers = (unsigned)__builtin_popcount(signers.yes);
    }
    sl_makers_clear(&before.makers); /* the rest is borrowed */
    return rc;
}

/* ---- say ---- */

sl_rc sl_makers_say(struct sl *sl, const struct sl_say *job, struct sl_said_letter *ret,
                    struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) letter = sl_buf_upto(SL_LETTER_ROOM);
    SL_AUTO_CLEAR(speaker) s = { 0 };
    bool there = false;

    SL_TRY(sl_letter_take(sl, job, &letter, ret->text, err));
    sl_letter_hash(sl_buf_view(&letter), ret->sha256);
    SL_TRY(sl_speaker_open(sl, &job->at, &s, err));
    const struct sl_speech what = { .about = { .purpose = SL_TEXT_LETTER,
                                               .text = sl_buf_view(&letter) },
                                    .path = ret->text,
                                    .dry_run = job->dry_run };
    if (job->out != NULL && !job->dry_run)
        SL_TRY(sl_letter_keep(sl, job->out, sl_buf_view(&letter), &there, err));
    return sl_speaker_say(&s, &what, ret, err);
}
