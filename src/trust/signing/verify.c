/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verifies a text's signatures against a signers file, and describes the result in a sentence.
 */
#include "signing/verify.h"

#include <stdio.h>
#include <string.h>

#include "base/fields.h"
#include "base/message.h"

/* TEXT-3: number i counts once, and only by the key of line i. */
static enum sl_signed look(const struct sl_voice_file *v, unsigned number, struct sl_view file,
                           struct sl_view letter)
{
    struct sl_ssh_signature s;

    if (file.len == 0)
        return SL_SIGNED_NOT;
    if (!sl_ssh_signature_read(file, &s))
        return SL_SIGNED_DAMAGED;
    if (number > v->count || (v->has >> number & 1) == 0 ||
        memcmp(s.key, v->keys[number - 1], sizeof s.key) != 0)
        return SL_SIGNED_STRANGE;
    return sl_ssh_sign_check(&s, letter) ? SL_SIGNED : SL_SIGNED_OTHER;
}

static bool any(const struct sl_weighed *w, enum sl_signed what)
{
    for (size_t i = 0; i < SL_TRUSTEES_MAX; i++)
        if (w->by[i] == what)
            return true;
    return false;
}

static enum sl_weighed_as judge(const struct sl_weighed *w, bool own)
{
    if (w->signers >= w->need)
        return own ? SL_WEIGHED_PERSON : SL_WEIGHED_MAKERS;
    if (w->signers > 0)
        return SL_WEIGHED_TOO_FEW;
    if (any(w, SL_SIGNED_OTHER))
        return SL_WEIGHED_ALTERED;
    return any(w, SL_SIGNED_DAMAGED) ? SL_WEIGHED_DAMAGED : SL_WEIGHED_STRANGERS;
}

static void count(const struct sl_voice_file *v, const struct sl_view signatures[SL_TRUSTEES_MAX],
                  struct sl_view text, struct sl_weighed *w)
{
    w->signers = 0;
    for (unsigned i = 1; i <= SL_TRUSTEES_MAX; i++) {
        w->by[i - 1] = look(v, i, signatures[i - 1], text);
        w->signers += w->by[i - 1] == SL_SIGNED ? 1 : 0;
    }
}

/* TEXT-2: what a text is without blanks that nobody sees, at its lines' ends and its own. */
static sl_rc tidy(struct sl_view text, struct sl_buf *ret, struct sl_err *err)
{
    size_t solid = 0;

    while (text.len > 0) {
        struct sl_view line = sl_view_until(&text, '\n');
        while (line.len > 0 && (line.at[line.len - 1] == ' ' || line.at[line.len - 1] == '\t'))
            line.len--;
        SL_TRY(sl_buf_put(ret, line, err));
        SL_TRY(sl_buf_put(ret, (struct sl_view){ (const uint8_t *)"\n", 1 }, err));
        solid = line.len > 0 ? ret->len : solid;
    }
    ret->len = solid;
    return SL_OK;
}

/* VOICE-15: what enough keys of a voice sign may be the voice after it. */
static void find_heirs(const struct sl_voice_file *v, struct sl_view text, struct sl_weighed *w)
{
    SL_AUTO_CLEAR(buf) same = sl_buf_upto(SL_VOICE_FILE_MAX);
    struct sl_voice_file next;

    if (w->as != SL_WEIGHED_MAKERS || sl_voice_file_read(text, &next, NULL) != SL_OK || next.own ||
        sl_voice_file_write(v, &same, NULL) != SL_OK || sl_field_same(text, sl_buf_view(&same)))
        return;
    w->as = SL_WEIGHED_HEIRS;
    sl_voice_digits(text, w->heirs);
}

void sl_weighed_later(struct sl_weighed *w, const struct sl_weighed *voice)
{
    bool open = w->as == SL_WEIGHED_STRANGERS || w->as == SL_WEIGHED_HEIRS;
    bool other = w->as == SL_WEIGHED_HEIRS && strcmp(w->heirs, voice->heirs) != 0;

    if (!open || (voice->as != SL_WEIGHED_HEIRS && voice->as != SL_WEIGHED_TORN))
        return;
    w->as = voice->as == SL_WEIGHED_TORN || other ? SL_WEIGHED_TORN : SL_WEIGHED_HEIRS;
    memcpy(w->heirs, voice->heirs, sizeof w->heirs);
}

sl_rc sl_text_weigh(const struct sl_voice_file *v, struct sl_view file,
                    const struct sl_view signatures[SL_TRUSTEES_MAX], struct sl_buf *ret,
                    struct sl_weighed *weighed, struct sl_err *err)
{
    struct sl_weighed w = { .need = v->need, .count = v->count };
    size_t before = ret->len;

    SL_TRY(sl_letter_undo(file, ret, &w.undone, err));
    struct sl_view text = { ret->at + before, ret->len - before };
    count(v, signatures, text, &w);
    if (w.signers == 0 && any(&w, SL_SIGNED_OTHER)) {
        SL_AUTO_CLEAR(buf) bare = sl_buf_upto(text.len);
        struct sl_weighed again = w;
        SL_TRY(tidy(text, &bare, err));
        count(v, signatures, sl_buf_view(&bare), &again);
        if (again.signers > 0) {
            memcpy(ret->at + before, bare.at, bare.len);
            ret->len = before + bare.len;
            again.undone = true;
            w = again;
        }
    }
    w.as = judge(&w, v->own);
    find_heirs(v, (struct sl_view){ ret->at + before, ret->len - before }, &w);
    *weighed = w;
    return SL_OK;
}

sl_rc sl_letter_weigh(const struct sl_voice_file *v, struct sl_view file,
                      const struct sl_view signatures[SL_TRUSTEES_MAX], struct sl_buf *letter,
                      struct sl_weighed *ret, struct sl_err *err)
{
    size_t before = letter->len;
    struct sl_weighed w;

    SL_TRY(sl_text_weigh(v, file, signatures, letter, &w, err));
    if (sl_weighed_rc(&w) == SL_OK) /* TEXT-4: not before */
        SL_TRY(sl_letter_judge((struct sl_view){ letter->at + before, letter->len - before }, err));
    *ret = w;
    return SL_OK;
}

void sl_weighed_sentence(const struct sl_weighed *w, char ret[SL_WEIGHED_TEXT])
{
    const char *says = "";

    switch (w->as) {
    case SL_WEIGHED_MAKERS:
        (void)snprintf(ret, SL_WEIGHED_TEXT,
                       _("Signed by the film-makers: %u of %u signed this text."), w->signers,
                       w->count);
        return;
    case SL_WEIGHED_TOO_FEW:
        (void)snprintf(
            ret, SL_WEIGHED_TEXT,
            _("Not a statement of the film-makers: it has only %u of the %u signatures needed."),
            w->signers, w->need);
        return;
    case SL_WEIGHED_PERSON:
        says = _("Signed by the person to whom this page or signers file belongs.");
        break;
    case SL_WEIGHED_ALTERED:
        says =
            _("This text is not the one that they signed: it differs from the signers' original.");
        break;
    case SL_WEIGHED_DAMAGED:
        says = _("No signature arrived intact. Get new copies of the text and its signatures.");
        break;
    case SL_WEIGHED_STRANGERS:
        says = _("Not signed by the people who gave you this page or signers file. Somebody may be "
                 "pretending to be them. Call them.");
        break;
    case SL_WEIGHED_HEIRS:
        (void)snprintf(
            ret, SL_WEIGHED_TEXT,
            _("The film-makers have new signing keys. Call somebody whom you already know, compare "
              "the fingerprint %s, then keep the new signers file (VOICE.txt)."),
            w->heirs);
        return;
    case SL_WEIGHED_TORN:
        says = _("Two different sets of new signing keys were signed, so somebody else has the "
                 "film-makers' old keys. Trust neither set. Call the film-makers.");
        break;
    }
    (void)snprintf(ret, SL_WEIGHED_TEXT, "%s", says);
}

sl_rc sl_weighed_rc(const struct sl_weighed *w)
{
    if (w->as == SL_WEIGHED_MAKERS || w->as == SL_WEIGHED_PERSON)
        return SL_OK;
    if (w->as == SL_WEIGHED_HEIRS)
        return SL_E_UNSAFE;
    return w->as == SL_WEIGHED_DAMAGED ? SL_E_BROKEN : SL_E_REFUSED;
}

void sl_weighed_stranger(struct sl_view voice, char ret[SL_WEIGHED_TEXT])
{
    char digits[SL_VOICE_DIGITS_TEXT];

    sl_voice_digits(voice, digits);
    (void)snprintf(ret, SL_WEIGHED_TEXT,
                   _("Intact. You know who signed it only if you got this fingerprint from another "
                     "source: %s"),
                   digits);
}
