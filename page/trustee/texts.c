/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Texts that a trustee signs in the makers' name, in safelight.html. The steps are those of
 * people/trustee_texts.c for a text that came by hand.
 */
#include "base/say.h"
#include "people/joint_trustee.h"
#include "people/letters.h"
#include "people/makers.h"
#include "quorum/order.h"
#include "quorum/post.h"
#include "text/text.h"
#include "trustee/trustee.h"
#include "voice/joint.h"
#include "voice/release.h"
#include "voice/withdrawal.h"

static struct {
    struct sl_buf text; /* as it will be signed */
    struct sl_voice_file voice;
} at_hand;

/* ---- the text ---- */

static bool holds_request(struct sl_view text)
{
    SL_AUTO_CLEAR(buf) request = sl_buf_upto(SL_POST_TEXT_MAX);
    sl_rc rc = sl_post_read(SL_POST_REQUEST, text, 0, &request, NULL);

    return rc == SL_OK || rc == SL_E_BROKEN;
}

static sl_rc judge_release(struct sl_view text, struct sl_err *err)
{
    SL_AUTO_FREE(release) *release = NULL;

    SL_TRY(sl_release_new(&release, err));
    SL_TRY(sl_release_read(text, release, err));
    page_tell_text("film", release->film);
    page_tell_text("cut", release->cut);
    page_tell_text("not-before", release->not_before);
    page_tell_number("files", (unsigned)release->file_count);
    return SL_OK;
}

/* Whether the text is what it says that it is: nobody signs another. *kind is what it says. */
static sl_rc judge_text(struct sl_view text, const char **kind, struct sl_err *err)
{
    struct sl_withdrawal withdrawal;

    if (sl_release_is(text)) {
        *kind = "release";
        return judge_release(text, err);
    }
    if (!sl_withdrawal_is(text)) {
        *kind = "letter";
        return sl_letter_may(text, err);
    }
    SL_TRY(sl_withdrawal_read(text, &withdrawal, err));
    *kind = withdrawal.objection ? "objection" : "withdrawal";
    page_tell_text("film", withdrawal.film);
    return SL_OK;
}

/* Look at the text at place 0: tells what it is, what is compared aloud, and all of it. */
PAGE_CALL(page_text)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_FILE_MAX);
    struct sl_voice_file voice;
    char digits[SL_VOICE_DIGITS_TEXT];
    const char *kind = "";
    bool undone = false;

    sl_buf_clear(&at_hand.text);
    at_hand.text = sl_buf_upto(SL_LETTER_ROOM);
    if (page_given(0).len == 0)
        return trustee_wrong("nothing");
    sl_rc rc = sl_text_utf8(page_given(0), &file, NULL);
    if (rc == SL_OK)
        rc = sl_letter_undo(sl_buf_view(&file), &at_hand.text, &undone, NULL);
    struct sl_view text = sl_buf_view(&at_hand.text);
    if (rc == SL_OK && sl_voice_file_read(text, &voice, NULL) == SL_OK)
        return trustee_wrong("is-voice");
    if (rc == SL_OK && sl_quorum_order_is(text))
        return trustee_wrong("is-order");
    if (rc == SL_OK && holds_request(text))
        return trustee_wrong("holds-request");
    if (rc == SL_OK)
        rc = judge_text(text, &kind, NULL);
    if (!trustee_right(rc, "not-text"))
        return;
    if (!trustee_right(sl_joint_may_sign(at_work.vault, text, NULL),
                       sl_promise_line(text) > 0 ? "other-key" : "bad-list"))
        return;
    sl_voice_digits(text, digits);
    page_tell_text("digits", digits);
    page_tell_text("kind", kind);
    page_tell("text", text);
}

/* ---- the voice in which it is signed ---- */

static sl_rc voice_key(struct sl_sign_key *ret)
{
    const struct sl_makers m = { .quorum = at_work.quorum, .number = at_work.share.number };

    return sl_makers_key(&m, at_work.vault, &at_hand.voice, ret, NULL);
}

/* Look at the VOICE.txt at place 0. Of its lines only this trustee's own can be known here. */
PAGE_CALL(page_text_voice)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_VOICE_FILE_MAX);
    const struct sl_makers m = { .quorum = at_work.quorum, .number = at_work.share.number };
    struct sl_sign_key key = { 0 };

    if (page_given(0).len == 0)
        return trustee_wrong("nothing");
    if (sl_letter_voice_of(page_given(0), &file, NULL) != SL_OK ||
        sl_voice_file_read(sl_buf_view(&file), &at_hand.voice, NULL) != SL_OK)
        return trustee_wrong("not-voice");
    if (sl_makers_judge(&m, NULL, &at_hand.voice, NULL) != SL_OK)
        return trustee_wrong("other-voice");
    if ((at_hand.voice.has >> m.number & 1) == 0)
        return trustee_wrong("no-line");
    if (trustee_right(voice_key(&key), "wrong-line"))
        sl_secret_free(key.bytes);
}

/* Sign it. */
PAGE_CALL(page_sign)
{
    char text[SL_SSH_SIGNATURE_TEXT + 1];
    struct sl_ssh_signature signature;
    struct sl_sign_key key = { 0 };

    if (!trustee_right(voice_key(&key), "wrong-line"))
        return;
    sl_ssh_sign(&key, sl_buf_view(&at_hand.text), &signature);
    sl_secret_free(key.bytes);
    sl_ssh_signature_write(&signature, text);
    page_tell_text("signature", text);
    page_tell_number("number", at_work.share.number);
}
