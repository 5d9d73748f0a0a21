/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verifies who signed a letter, in voice.html. The steps are those of publish/letter_check.c, which
 * does the same for files on a disk, and the verdict comes from the same modules.
 */
#include "signing/letter.h"

#include <stdio.h>

#include "base/hex.h"
#include "base/message.h"
#include "common/page.h"
#include "signing/classify.h"
#include "text/text.h"
#include "voice/given.h"

/* ---- whose page this is ---- */

PAGE_CALL(page_voice)
{
    struct sl_voice_file v;
    struct sl_err err = { 0 };
    char text[SL_WEIGHED_TEXT];

    if (sl_voice_file_read(page_given(VOICE), &v, &err) != SL_OK)
        return;
    if (v.own)
        (void)snprintf(text, sizeof text, "%s",
                       _("This page checks one person's own signature, not a joint signature of "
                         "the film-makers."));
    else
        (void)snprintf(
            text, sizeof text,
            _("This page checks the signatures of the film-makers. A text is their statement only "
              "if %u of their %u keys have signed it. What one of them says alone does not count."),
            v.need, v.count);
    page_tell_text("who", text);
    if (!v.own)
        page_tell_text("film", "");
}

/* ---- a letter ---- */

static void tell_signatures(const struct sl_weighed *w)
{
    for (unsigned i = 1; i <= SL_TRUSTEES_MAX; i++) {
        char text[SL_WEIGHED_TEXT] = "";
        if (w->by[i - 1] == SL_SIGNED_OTHER)
            (void)snprintf(text, sizeof text, _("Signature %u is for a different text."), i);
        else if (w->by[i - 1] == SL_SIGNED_STRANGE)
            (void)snprintf(text, sizeof text,
                           _("Signature %u is by a key that this page does not know."), i);
        else if (w->by[i - 1] == SL_SIGNED_DAMAGED)
            (void)snprintf(text, sizeof text, _("Signature %u is damaged. Get a new copy."), i);
        if (text[0] != '\0')
            page_tell_text("note", text);
    }
}

/* Nobody here works out a hash: a joint letter and its list show the same digits. */
static void tell_joint(struct sl_view letter)
{
    struct sl_text_class class;
    char text[SL_WEIGHED_TEXT], digits[SL_HEX_TEXT(SL_SHA256_BYTES) + 1] = "";

    sl_rc rc = sl_text_classify(letter, &class, NULL);
    const char *caveat = sl_text_caveat(&class, rc);
    struct sl_joint_list list = class.list;
    if (caveat != NULL)
        page_tell_text("note", caveat);
    if (rc != SL_OK)
        return;
    if (class.kind == SL_KIND_JOINT_LETTER) {
        sl_sha256_of(letter, list.letter);
        (void)snprintf(text, sizeof text,
                       _("This is a joint letter, to be published with %u names or more. Its list "
                         "of names must show the same fingerprint:"),
                       class.promise.names);
    } else if (class.kind == SL_KIND_NAME_LIST) {
        (void)snprintf(text, sizeof text,
                       _("This is a list of %u names for the letter with this fingerprint:"),
                       list.names);
    } else {
        return;
    }
    sl_hex_write((struct sl_view){ list.letter, sizeof list.letter }, digits);
    page_tell_text("joint", text);
    page_tell_text("joint-digits", digits);
}

/* TEXT-4: only what enough have signed is shown. */
static void tell_letter(struct sl_view letter)
{
    uint8_t hash[SL_SHA256_BYTES];
    char text[SL_HEX_TEXT(SL_SHA256_BYTES) + 1] = "";

    page_tell("letter", letter);
    tell_joint(letter);
    if (!sl_letter_original(letter, hash))
        return;
    sl_hex_write((struct sl_view){ hash, sizeof hash }, text);
    page_tell_text("original", text);
}

static sl_rc unsigned_text(const struct sl_found *f, struct sl_err *err)
{
    return sl_fail(err, SL_E_MISSING, "%s",
                   f->others > 0 ? _("No signature matches this text. The signatures are for "
                                     "another text, or this text was changed.")
                                 : _("This text came without a signature, so its author cannot be "
                                     "checked. Choose the files that end in .sig, too."));
}

static sl_rc judge(struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_FILE_MAX);
    SL_AUTO_CLEAR(buf) letter = sl_buf_upto(SL_LETTER_ROOM);
    char sentence[SL_WEIGHED_TEXT];
    struct sl_voice_file v;
    struct sl_found found;
    struct sl_weighed w;

    if (page_given(LETTER).len > SL_LETTER_FILE_MAX)
        return sl_fail(err, SL_E_USAGE, _("This file is too large to be a letter."));
    SL_TRY(sl_text_utf8(page_given(LETTER), &file, err));
    SL_TRY(sl_voice_file_read(page_given(VOICE), &v, err));
    SL_TRY(page_signatures(LETTER, &v, sl_buf_view(&file), &found, err));
    if (!page_signed(&found))
        return unsigned_text(&found, err);
    page_tell_text("signed", "");
    SL_TRY(sl_letter_weigh(&v, sl_buf_view(&file), found.view, &letter, &w, err));
    sl_weighed_later(&w, page_later_voice());
    sl_weighed_sentence(&w, sentence);
    page_tell_text("sentence", sentence);
    if (w.as == SL_WEIGHED_HEIRS)
        page_tell_text("heirs", w.heirs);
    if (w.undone)
        page_tell_text(
            "note",
            _("A mail program had changed the line endings. They were restored for this check."));
    tell_signatures(&w);
    if (sl_weighed_rc(&w) == SL_OK)
        tell_letter(sl_buf_view(&letter));
    return sl_weighed_rc(&w);
}

PAGE_CALL(page_judge)
{
    struct sl_err err = { 0 };
    sl_rc rc = judge(&err);

    page_tell_outcome(rc, err.text);
}
