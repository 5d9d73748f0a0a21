/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The `release check LETTER.txt` command: verifies a letter and the signatures in its folder
 * against a signers file that the reader obtained earlier. It needs no home and no keeper.
 * signing/verify.h does the verification.
 */
#include "signing/verify.h"

#include <stdio.h>
#include <string.h>

#include "base/fields.h"
#include "base/hex.h"
#include "base/message.h"
#include "context/files.h"
#include "publish/letter_files.h"
#include "publish/signature_files.h"
#include "publish/signers_successor.h"

_Static_assert(SL_DIGITS_TEXT == SL_VOICE_DIGITS_TEXT, "digits of a voice");
_Static_assert(sizeof((struct sl_letter_checked *)0)->sentence == SL_WEIGHED_TEXT, "a sentence");

static bool is_folder(const struct sl_os *os, const char *path)
{
    struct stat st;

    return os->fstatat(os->self, SL_OS_CWD, path, &st) == 0 && S_ISDIR(st.st_mode);
}

static sl_rc find_some(struct sl *sl, const char *text, struct sl_view file,
                       const struct sl_voice_file *v, struct sl_beside *ret, struct sl_err *err)
{
    char path[SL_PATH_MAX + 1];

    SL_TRY(sl_beside_find(sl, text, file, v, ret, err));
    if (ret->count > 0)
        return SL_OK;
    if (ret->others > 0)
        return sl_fail(err, SL_E_MISSING,
                       N_("there is no signature of '%s' in its folder: the %u signature by these "
                          "signers is for another text, or this text was changed",
                          "there is no signature of '%s' in its folder: the %u signatures by these "
                          "signers are for other texts, or this text was changed",
                          ret->others),
                       sl_show(text).text, ret->others);
    SL_TRY(sl_letter_signature_path(text, 1, path, err));
    return sl_fail(err, SL_E_MISSING,
                   _("there is no signature in the folder of '%s': looked for files like '%s', and "
                     "for renamed ones"),
                   sl_show(text).text, sl_show(path).text);
}

static void tell(const struct sl_weighed *w, struct sl_view letter, struct sl_letter_checked *ret)
{
    static const char *const words[] = {
        [SL_SIGNED_NOT] = "none",         [SL_SIGNED] = "signed",
        [SL_SIGNED_OTHER] = "other-text", [SL_SIGNED_STRANGE] = "strange-key",
        [SL_SIGNED_DAMAGED] = "damaged",
    };
    uint8_t original[SL_SHA256_BYTES];

    ret->undone = w->undone;
    ret->need = w->need;
    ret->keys = w->count;
    ret->signers = w->signers;
    if (w->as == SL_WEIGHED_HEIRS)
        (void)snprintf(ret->next_digits, sizeof ret->next_digits, "%s", w->heirs);
    for (size_t i = 0; i < SL_TRUSTEES_MAX; i++)
        ret->signatures[i].is = words[w->by[i]];
    sl_weighed_sentence(w, ret->sentence);
    if (sl_weighed_rc(w) != SL_OK || !sl_letter_original(letter, original)) /* TEXT-4 */
        return;
    sl_hex_write((struct sl_view){ original, sizeof original }, ret->original);
}

static void warn_of_lookalike(struct sl *sl, struct sl_view letter)
{
    struct sl_text_class class;

    sl_rc rc = sl_text_classify(letter, &class, NULL);
    const char *caveat = sl_text_caveat(&class, rc);
    if (caveat != NULL)
        sl_tell(sl, SL_SAY_WARNING, "%s", caveat);
}

static sl_rc weigh(struct sl *sl, const struct sl_letter_check *job, struct sl_beside *f,
                   struct sl_letter_checked *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_FILE_MAX);
    SL_AUTO_CLEAR(buf) letter = sl_buf_upto(SL_LETTER_ROOM);
    SL_AUTO_CLEAR(buf) voice = sl_buf_upto(SL_LETTER_ROOM);
    struct sl_voice_file v;
    struct sl_weighed w;

    SL_TRY(sl_letter_read(sl, job->text, &file, err));
    SL_TRY(sl_beside_voice(sl, job->text, job->voice, &voice, &v, err));
    if (!ret->filed && sl_field_same(sl_buf_view(&file), sl_buf_view(&voice)))
        return sl_fail(err, SL_E_USAGE,
                       _("a signers file cannot verify itself: use --voice FILE with the VOICE.txt "
                         "that you were given earlier"));
    SL_TRY(find_some(sl, job->text, sl_buf_view(&file), &v, f, err));
    sl_voice_digits(sl_buf_view(&voice), ret->digits);
    ret->person = v.own;
    SL_TRY(sl_letter_weigh(&v, sl_buf_view(&file), f->view, &letter, &w, err));
    if (ret->filed)
        SL_TRY(sl_later_voice_look(sl, job->text, &v, &w, err));
    tell(&w, sl_buf_view(&letter), ret);
    if (sl_weighed_rc(&w) != SL_OK)
        return sl_fail(err, sl_weighed_rc(&w), "%s", ret->sentence);
    warn_of_lookalike(sl, sl_buf_view(&letter));
    if (ret->filed)
        return SL_OK;
    sl_weighed_stranger(sl_buf_view(&voice), ret->sentence);
    return sl_fail(err, SL_E_UNSAFE, "%s", ret->sentence);
}

sl_rc sl_check_letter(struct sl *sl, const struct sl_letter_check *job,
                      struct sl_letter_checked *ret, struct sl_err *err)
{
    struct sl_beside f = { 0 };

    *ret = (struct sl_letter_checked){ .filed = job->voice != NULL };
    if (job->text == NULL || strlen(job->text) > SL_PATH_MAX)
        return sl_fail(err, SL_E_USAGE, _("name the text file to check"));
    if (is_folder(sl_os_of(sl), job->text))
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' is a folder: name the text file in it that you want to check"),
                       sl_show(job->text).text);
    sl_rc rc = weigh(sl, job, &f, ret, err);
    sl_beside_clear(&f);
    return rc;
}
