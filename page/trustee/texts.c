/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Validates and signs a text for the film-makers in safelight.html. The steps are those of
 * publish/trustee_texts.c for a text that came as a file.
 */
#include "base/message.h"
#include "members/signers_state.h"
#include "publish/joint_letter_trustee.h"
#include "publish/letter_files.h"
#include "quorum/armor.h"
#include "signing/classify.h"
#include "signing/signature_search.h"
#include "text/text.h"
#include "trustee/trustee.h"

static struct {
    struct sl_buf text; /* as it will be signed */
    struct sl_text_class class;
    struct sl_voice_file voice;
    struct sl_buf letter; /* that a list of names belongs to */
    bool checked;         /* the text has passed every check */
} at_hand;

/* ---- the text ---- */

static bool holds_request(struct sl_view text)
{
    SL_AUTO_CLEAR(buf) request = sl_buf_upto(SL_POST_TEXT_MAX);
    sl_rc rc = sl_post_read(SL_POST_REQUEST, text, 0, &request, NULL);

    return rc == SL_OK || rc == SL_E_BROKEN;
}

static sl_rc tell_release(struct sl_view text)
{
    SL_AUTO_FREE(release) *release = NULL;

    SL_TRY(sl_release_new(&release, NULL));
    SL_TRY(sl_release_read(text, release, NULL));
    page_tell_text("kind", "release");
    page_tell_text("film", release->film);
    page_tell_text("cut", release->cut);
    page_tell_text("not-before", release->not_before);
    page_tell_number("files", (unsigned)release->file_count);
    return SL_OK;
}

static sl_rc tell_kind(struct sl_view text, const struct sl_text_class *class)
{
    if (class->kind == SL_KIND_RELEASE)
        return tell_release(text);
    if (class->kind == SL_KIND_WITHDRAWAL) {
        page_tell_text("kind", class->withdrawal.objection ? "objection" : "withdrawal");
        page_tell_text("film", class->withdrawal.film);
    } else {
        page_tell_text("kind", class->kind == SL_KIND_NAME_LIST ? "list" : "letter");
    }
    return SL_OK;
}

/* The code of the page's sentence for a text that nobody may sign. */
static const char *refusal_of(struct sl_view text, enum sl_text_kind kind)
{
    if (kind == SL_KIND_MOTION)
        return "is-order";
    if (holds_request(text))
        return "holds-request";
    if (kind == SL_KIND_NAME_LIST)
        return "bad-list";
    return kind == SL_KIND_LOOKALIKE ? "lookalike" : "not-text";
}

/* Append the text in the file at place 0, as it is signed. */
static sl_rc take_text(struct sl_buf *ret)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_FILE_MAX);
    bool undone = false;

    SL_TRY(sl_text_utf8(page_given(0), &file, NULL));
    return sl_letter_undo(sl_buf_view(&file), ret, &undone, NULL);
}

/* Look at the text at place 0: tells what it is, what is compared aloud, and all of it. */
PAGE_CALL(page_text)
{
    struct sl_text_class *class = &at_hand.class;
    char digits[SL_VOICE_DIGITS_TEXT];

    sl_buf_clear(&at_hand.text);
    at_hand.text = sl_buf_upto(SL_LETTER_ROOM);
    at_hand.checked = false;
    if (page_given(0).len == 0)
        return trustee_wrong("nothing");
    if (!trustee_right(take_text(&at_hand.text), "not-text"))
        return;
    struct sl_view text = sl_buf_view(&at_hand.text);
    sl_rc rc = sl_text_may_sign(text, class, NULL);
    if (!trustee_right(rc, refusal_of(text, class->kind)))
        return;
    if (class->kind == SL_KIND_SIGNERS)
        return trustee_wrong("is-voice");
    if (class->kind == SL_KIND_JOINT_LETTER &&
        !trustee_right(sl_joint_letter_check(at_work.vault, &class->promise, NULL), "other-key"))
        return;
    if (!trustee_right(tell_kind(text, class), "not-text"))
        return;
    at_hand.checked = class->kind != SL_KIND_NAME_LIST;
    sl_voice_digits(text, digits);
    page_tell_text("digits", digits);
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

/* ---- the letter that a list of names belongs to: LETTER-11 ---- */

/* The page remembers nothing, so it is given the letter at place 0. */
PAGE_CALL(page_list_letter)
{
    const struct sl_joint_list *list = &at_hand.class.list;
    uint8_t hash[SL_SHA256_BYTES];
    struct sl_text_class class;

    sl_buf_clear(&at_hand.letter);
    at_hand.letter = sl_buf_upto(SL_LETTER_ROOM);
    if (!trustee_right(take_text(&at_hand.letter), "other-letter"))
        return;
    struct sl_view letter = sl_buf_view(&at_hand.letter);
    sl_sha256_of(letter, hash);
    if (!sl_same(hash, list->letter, sizeof hash) ||
        sl_text_classify(letter, &class, NULL) != SL_OK || class.kind != SL_KIND_JOINT_LETTER)
        return trustee_wrong("other-letter");
    (void)trustee_right(sl_joint_list_check(at_work.vault, list, &class.promise, NULL), "bad-list");
}

/* Anybody can write a letter with a lower number. This trustee's own signature, or enough of the
 * others', must be among the files at place 0 and after. */
PAGE_CALL(page_list_letter_signed)
{
    uint32_t signers = 0;

    for (unsigned place = 0; place < SL_TRUSTEES_MAX; place++) {
        struct sl_ssh_signature found[SL_TRUSTEES_MAX];
        size_t count = 0;
        if (page_given(place).len > 0)
            (void)sl_text_signatures(page_given(place), found, SL_TRUSTEES_MAX, &count, NULL);
        for (size_t i = 0; i < count; i++)
            if (sl_ssh_sign_check(&found[i], sl_buf_view(&at_hand.letter)))
                signers |= 1u << sl_voice_number(&at_hand.voice, &found[i]);
    }
    signers &= ~1u; /* number 0 is a stranger */
    at_hand.checked = (signers >> at_work.share.number & 1) != 0 ||
                      (unsigned)__builtin_popcount(signers) >= at_hand.voice.need;
    if (!at_hand.checked)
        trustee_wrong("letter-unsigned");
}

/* ---- signing ---- */

PAGE_CALL(page_sign)
{
    char text[SL_SSH_SIGNATURE_TEXT + 1];
    struct sl_ssh_signature signature;
    struct sl_sign_key key = { 0 };

    if (!at_hand.checked)
        return trustee_wrong("not-text");
    if (!trustee_right(voice_key(&key), "wrong-line"))
        return;
    sl_ssh_sign(&key, sl_buf_view(&at_hand.text), &signature);
    sl_secret_free(key.bytes);
    sl_ssh_signature_write(&signature, text);
    page_tell_text("signature", text);
    page_tell_number("number", at_work.share.number);
}
