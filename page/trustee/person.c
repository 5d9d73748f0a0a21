/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A person's identity in safelight.html: the contact file, the passphrase, the key file and the
 * recovery phrase. The formats are those of a home (home/identity.c).
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/armor.h"
#include "crypto/recovery_phrase.h"
#include "format/contact.h"
#include "home/internal.h"
#include "home/passphrase_strength.h"
#include "quorum/armor.h"
#include "text/phrase_sheet.h"
#include "text/text.h"
#include "trustee/trustee.h"

#define KEY_FILE_MAX (1u << 20)

struct trustee at_work;

/* ---- telling ---- */

void trustee_wrong(const char *code)
{
    page_tell_text("wrong", code);
}

bool trustee_right(sl_rc rc, const char *code)
{
    if (rc != SL_OK)
        trustee_wrong(rc == SL_E_SYSTEM ? "memory" : code);
    return rc == SL_OK;
}

void trustee_tell_words(const char *words)
{
    char numbers[SL_WORDS_TEXT];

    sl_words_numbers(words, numbers);
    page_tell_text("words", words);
    page_tell_text("numbers", numbers);
}

sl_rc trustee_armor(struct sl_view sealed, struct sl_buf *out, struct sl_err *err)
{
    struct sl_armor_writer w = { 0 };

    SL_TRY(sl_armor_write(&w, sealed, out, err));
    return sl_armor_finish(&w, out, err);
}

void trustee_tell_key(void)
{
    SL_AUTO_CLEAR(buf) both = sl_buf_upto(KEY_FILE_MAX);

    if (trustee_right(sl_buf_put(&both, sl_buf_view(&at_work.key), NULL), "failed") &&
        trustee_right(sl_buf_put(&both, sl_buf_view(&at_work.invitation), NULL), "failed"))
        page_tell("key", sl_buf_view(&both));
}

void trustee_report_name(void)
{
    if (at_work.name[0] == '\0' && at_work.vault != NULL && at_work.share.number > 0)
        page_tell_text("name", at_work.vault->trustees[at_work.share.number - 1].alias);
    else
        page_tell_text("name", at_work.name);
}

/* ---- a new person ---- */

/* Whoever was here is gone. */
PAGE_CALL(page_forget)
{
    trustee_forget_clip();
    sl_age_identity_free(at_work.me);
    sl_buf_clear(&at_work.key);
    sl_buf_clear(&at_work.invitation);
    sl_vault_free(at_work.vault);
    sl_share_clear(&at_work.share);
    at_work = (struct trustee){ .key = sl_buf_upto(KEY_FILE_MAX),
                                .invitation = sl_buf_upto(KEY_FILE_MAX) };
}

static sl_rc make_card(struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) card = sl_buf_upto(SL_CARD_BYTES_MAX), text = sl_buf_upto(SL_POST_TEXT_MAX);
    char words[SL_WORDS_BYTES];

    SL_TRY(sl_age_identity_new(&at_work.me, err));
    SL_TRY(sl_card_write(at_work.name, at_work.me, &card, err));
    SL_TRY(sl_post_write(SL_POST_CARD, sl_buf_view(&card), &text, err));
    sl_words_of("card", sl_buf_view(&card), words);
    trustee_tell_words(words);
    page_tell("card", sl_buf_view(&text));
    return SL_OK;
}

/* The person of this name: at place 0. */
PAGE_CALL(page_person)
{
    struct sl_view name = page_given(0);

    page_forget();
    if (name.len > SL_PERSON_NAME_MAX || memchr(name.at, '\0', name.len) != NULL)
        return trustee_wrong("name");
    memcpy(at_work.name, name.at, name.len);
    (void)trustee_right(make_card(NULL), "name");
}

/* ---- the passphrase ---- */

/* One that nobody guesses. */
PAGE_CALL(page_draw)
{
    char words[SL_WORDS_BYTES];

    sl_words_draw(words);
    trustee_tell_words(words);
    sl_wipe(words, sizeof words);
}

static sl_rc lock(const struct sl_secret *words, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    SL_AUTO_CLEAR(buf) sealed = { 0 };

    SL_TRY(sl_person_text(at_work.name, at_work.me, &text, err));
    SL_TRY(sl_home_seal(sl_secret_expose(text), words, SL_WORK_PAGE, &sealed, err));
    at_work.key.len = 0;
    return trustee_armor(sl_buf_view(&sealed), &at_work.key, err);
}

/* The passphrase at place 0 locks the key file. */
PAGE_CALL(page_lock)
{
    SL_AUTO_FREE(secret) *words = NULL;

    if (page_given(0).len == 0 || page_given(0).len > SL_AGE_PASSPHRASE_MAX ||
        sl_passphrase_weakness(page_given(0)) != NULL)
        return trustee_wrong("weak");
    if (trustee_right(sl_secret_copy(page_given(0), &words, NULL), "failed") &&
        trustee_right(lock(words, NULL), "failed"))
        trustee_tell_key();
}

/* ---- the key file ---- */

/* NULL: it asks for a passphrase, as the identity does. */
static const char *judge_identity(struct sl_view file)
{
    size_t header = 0;
    bool wants = false;

    if (sl_age_header_length(file, &header, NULL) != SL_OK ||
        sl_age_header_wants_passphrase((struct sl_view){ file.at, header }, &wants, NULL) != SL_OK)
        return "key-cut";
    return wants ? NULL : "not-key";
}

/* sl_person_text() writes the name as a comment in the identity's first line. */
static void read_name(struct sl_view identity)
{
    static const char prefix[] = "# safelight person: ";
    const size_t skip = sizeof prefix - 1;
    const struct sl_view line = sl_view_until(&identity, '\n');

    if (line.len > skip && line.len - skip <= SL_PERSON_NAME_MAX && sl_same(line.at, prefix, skip))
        memcpy(at_work.name, line.at + skip, line.len - skip);
}

static const char *unlock(struct sl_view sealed)
{
    SL_AUTO_FREE(secret) *words = NULL, *text = NULL;

    if (page_given(1).len == 0)
        return "no-passphrase";
    if (page_given(1).len > SL_AGE_PASSPHRASE_MAX)
        return "passphrase";
    sl_rc rc = sl_secret_copy(page_given(1), &words, NULL);
    if (rc == SL_OK)
        rc = sl_home_unseal(sealed, words, &text, NULL);
    if (rc != SL_OK)
        return rc == SL_E_SYSTEM ? "memory" : rc == SL_E_REFUSED ? "passphrase" : "key-cut";
    if (sl_person_text_read(sl_secret_expose(text), &at_work.me, NULL) != SL_OK ||
        trustee_armor(sealed, &at_work.key, NULL) != SL_OK)
        return "not-key";
    read_name(sl_secret_expose(text));
    return NULL;
}

/* The identity comes first, and an invitation that was accepted behind it. */
static const char *take_part(struct sl_view sealed)
{
    const char *wrong = NULL;

    if (at_work.me == NULL) {
        wrong = judge_identity(sealed);
        return wrong == NULL ? unlock(sealed) : wrong;
    }
    if (at_work.vault == NULL)
        wrong = trustee_invite(sealed, NULL);
    return wrong == NULL || strcmp(wrong, "memory") == 0 ? wrong : "key-cut";
}

/* Open the key file at place 0 with the passphrase at place 1. Tells "trustee" where an invitation
 * lies in it. */
PAGE_CALL(page_unlock)
{
    sl_rc rc = SL_OK;

    page_forget();
    for (size_t i = 0; rc == SL_OK; i++) {
        SL_AUTO_CLEAR(buf) part = sl_buf_upto(KEY_FILE_MAX);
        rc = sl_text_armored_at(page_given(0), i, &part, NULL);
        const char *wrong = rc == SL_OK ? take_part(sl_buf_view(&part)) : NULL;
        if (wrong != NULL)
            return trustee_wrong(wrong);
    }
    if (rc != SL_E_MISSING)
        return trustee_wrong(rc == SL_E_SYSTEM ? "memory" : "key-cut");
    if (at_work.me == NULL)
        return trustee_wrong(page_given(0).len == 0 ? "no-key" : "not-key");
    trustee_report_name();
    if (at_work.vault != NULL)
        page_tell_text("trustee", "");
}

/* ---- paper ---- */

/* Tells "paper": the 24 numbers. */
PAGE_CALL(page_paper)
{
    SL_AUTO_FREE(secret) *key = NULL;
    unsigned numbers[SL_PAPER_NUMBERS];
    char text[SL_PAPER_NUMBERS * 5 + 1];
    size_t used = 0;

    if (!trustee_right(sl_age_identity_secret(at_work.me, &key, NULL), "failed"))
        return;
    sl_paper_write(sl_secret_expose(key).at, numbers);
    for (size_t i = 0; i < SL_PAPER_NUMBERS; i++)
        used +=
            (size_t)snprintf(text + used, sizeof text - used, "%s%u", i > 0 ? " " : "", numbers[i]);
    page_tell_text("paper", text);
    sl_wipe(numbers, sizeof numbers);
    sl_wipe(text, sizeof text);
}

/* What was typed, as numbers: false, and told, where that cannot be. WORDS-1, WORDS-2 */
static bool read_typed(struct sl_view text, unsigned ret[SL_PAPER_NUMBERS])
{
    struct sl_phrase_sheet sheet = { 0 };

    if (!trustee_right(sl_phrase_add(&sheet, text, NULL), "few-numbers"))
        return false;
    bool complete = sheet.count == SL_PAPER_NUMBERS;
    if (complete) {
        memcpy(ret, sheet.numbers, sizeof sheet.numbers);
    } else if (sheet.problem == SL_PHRASE_FINE || sheet.problem == SL_PHRASE_TOO_MANY) {
        trustee_wrong("few-numbers");
    } else {
        trustee_wrong(sheet.problem == SL_PHRASE_NOT_A_WORD ? "wrong-number" : "wrong-numbers");
        page_tell_number("place", sheet.problem_position);
    }
    sl_wipe(&sheet, sizeof sheet);
    return complete;
}

/* Be the person of the numbers at place 0, or of the words that stand for them. */
PAGE_CALL(page_recover)
{
    unsigned numbers[SL_PAPER_NUMBERS] = { 0 };
    uint8_t key[SL_AGE_X25519_BYTES];

    page_forget();
    if (!read_typed(page_given(0), numbers))
        return;
    bool right = sl_paper_read(numbers, key);
    enum sl_phrase_order order =
        right ? SL_PHRASE_NO_ORDER : sl_phrase_reorder(numbers, NULL, NULL);
    sl_wipe(numbers, sizeof numbers);
    if (!right)
        return trustee_wrong(order == SL_PHRASE_NO_ORDER ? "wrong-numbers"
                                                         : sl_phrase_order_code(order));
    (void)trustee_right(
        sl_age_identity_from((struct sl_view){ key, sizeof key }, &at_work.me, NULL),
        "wrong-numbers");
    sl_wipe(key, sizeof key);
}
