/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Accepts invitations and answers unlock requests in safelight.html. The steps are those of
 * join/accept.c and requests/answer.c. The page has no journal, so it knows only the
 * invitation and the LOCKER text.
 */
#include "trustee/trustee.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "context/quorum.h"
#include "crypto/verification_code.h"
#include "format/contact.h"
#include "members/invitation_check.h"
#include "quorum/armor.h"
#include "quorum/locker_text.h"
#include "quorum/motion.h"
#include "text/text.h"

/* ---- an invitation ---- */

struct invited { /* views of `in` point into `plain` */
    struct sl_secret *plain;
    struct sl_invitation in;
    struct sl_founding founding;
};

static const char *judge_invitation(const struct invited *i)
{
    struct sl_vault *v = at_work.vault;

    sl_rc rc = sl_invited_vault(&i->in, &i->founding, at_work.me, v, NULL);
    if (rc == SL_OK)
        rc = sl_vault_quorum(v, &at_work.quorum, NULL);
    if (rc == SL_OK)
        rc = sl_invited_lockers(v, &at_work.quorum, NULL);
    if (rc != SL_OK)
        return rc == SL_E_SYSTEM ? "memory" : "bad-invitation";
    rc = sl_invited_share(&i->in, &i->founding, &at_work.quorum, &at_work.share, NULL);
    return rc == SL_OK ? NULL : rc == SL_E_SYSTEM ? "memory" : "bad-share";
}

static const char *read_invitation(struct sl_view sealed, struct invited *i)
{
    struct sl_age_identity *const with[] = { at_work.me };
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];
    struct sl_sign_key sign = { 0 };

    sl_rc rc = sl_age_open_secret(sealed, with, 1, &i->plain, NULL);
    if (rc != SL_OK)
        return rc == SL_E_SYSTEM ? "memory" : rc == SL_E_REFUSED ? "for-another" : "changed";
    rc = sl_invitation_read(sl_secret_expose(i->plain), &i->in, &i->founding, NULL);
    if (rc == SL_OK)
        rc = sl_person_sign_key(at_work.me, &sign, NULL);
    if (rc != SL_OK)
        return rc == SL_E_SYSTEM ? "memory" : "bad-invitation";
    sl_sign_key_public(&sign, mine);
    sl_secret_free(sign.bytes);
    if (!sl_same(mine, i->in.to, sizeof mine))
        return "for-another";
    if (i->in.as != SL_INVITED_TRUSTEE)
        return "not-trustee";
    /* What others hand on wants the journal's word, which a page cannot ask for (BACK-2). */
    bool own = sl_same(mine, i->in.by, sizeof mine) && i->in.share.len > 0;
    return i->in.handed_on && !own ? "bad-invitation" : NULL;
}

static const char *invite(struct sl_view sealed, struct invited *i, char *words)
{
    const char *wrong = read_invitation(sealed, i);

    if (wrong == NULL)
        wrong = judge_invitation(i);
    if (wrong == NULL && trustee_armor(sealed, &at_work.invitation, NULL) != SL_OK)
        wrong = "memory";
    if (wrong == NULL && words != NULL)
        sl_words_of("invitation", sl_secret_expose(i->plain), words);
    return wrong;
}

const char *trustee_invite(struct sl_view sealed, char *words)
{
    struct invited *i = calloc(1, sizeof *i); /* too large for a page's stack */
    const char *wrong = "memory";

    sl_vault_free(SL_TAKE(at_work.vault));
    sl_share_clear(&at_work.share);
    at_work.invitation.len = 0;
    if (i != NULL && sl_vault_new(&at_work.vault, NULL) == SL_OK)
        wrong = invite(sealed, i, words);
    if (i != NULL)
        sl_secret_free(i->plain);
    free(i);
    if (wrong != NULL)
        sl_vault_free(SL_TAKE(at_work.vault));
    return wrong;
}

/* Look at the invitation at place 0. An old key file has one, too, behind what its passphrase
 * locks. */
PAGE_CALL(page_invitation)
{
    char words[SL_WORDS_BYTES];
    const char *wrong = "not-invitation";
    sl_rc rc = SL_OK;

    if (page_given(0).len == 0)
        return trustee_wrong("nothing");
    for (size_t i = 0; rc == SL_OK && wrong != NULL; i++) {
        SL_AUTO_CLEAR(buf) sealed = sl_buf_upto(2 * (size_t)SL_INVITATION_MAX);
        rc = sl_text_armored_at(page_given(0), i, &sealed, NULL);
        if (rc == SL_OK)
            wrong = trustee_invite(sl_buf_view(&sealed), words);
    }
    if (rc == SL_E_USAGE)
        wrong = "cut";
    if (wrong != NULL)
        return trustee_wrong(wrong);
    trustee_tell_words(words);
    trustee_report_name();
    page_tell_number("need", at_work.quorum.need);
    page_tell_number("count", at_work.quorum.count);
}

/* Accept it: tells the text for the maker, and the key file with the invitation in it. */
PAGE_CALL(page_accept)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto((size_t)SL_ACK_TEXTS * SL_POST_TEXT_MAX);

    if (!trustee_right(sl_invited_text(at_work.vault, &at_work.share, &text, NULL), "failed"))
        return;
    page_tell("text", sl_buf_view(&text));
    trustee_tell_key();
}

/* ---- a request ---- */

static struct {
    struct sl_request request;
    struct sl_sealed_locker sealed;
    struct sl_locker_text text; /* if the invitation does not have the locker */
    int place;                  /* in the invitation, or -1 */
} asked;

/* What stands in a text where no request does. */
static const char *what_else(struct sl_view letter)
{
    SL_AUTO_CLEAR(buf) other = sl_buf_upto(SL_POST_INPUT_MAX);

    if (sl_quorum_order_is(letter))
        return "is-order";
    if (sl_text_armored_at(letter, 0, &other, NULL) == SL_OK)
        return "is-invitation";
    if (sl_post_read(SL_POST_CARD, letter, 0, &other, NULL) == SL_OK)
        return "is-card";
    if (sl_post_read(SL_POST_ANSWER, letter, 0, &other, NULL) == SL_OK)
        return "is-answer";
    return "not-request";
}

/* Everything that a trustee's program checks before it computes anything with C. */
static const char *judge_request(struct sl_view bytes, struct sl_view letter)
{
    const struct sl_vault *v = at_work.vault;
    struct sl_request *r = &asked.request;

    if (sl_request_read(bytes, r, NULL) != SL_OK)
        return "bad-request";
    if (!sl_same(r->production, v->production, sizeof v->production))
        return "other-film";
    sl_rc rc = sl_locker_text_find(letter, &at_work.quorum, r, &asked.text, NULL);
    if (rc == SL_E_REFUSED || rc == SL_E_SYSTEM)
        return rc == SL_E_SYSTEM ? "memory" : "bad-request";
    asked.place = sl_vault_locker_of(v, &r->locker, r->locker_epoch);
    if (asked.place < 0 && rc != SL_OK)
        return rc == SL_E_BROKEN ? "cut" : "other-locker";
    if (asked.place < 0)
        asked.sealed = asked.text.key;
    else if (sl_vault_sealed(v, NULL, &r->locker, r->locker_epoch, &asked.sealed, NULL) != SL_OK)
        return "bad-request";
    if (sl_locker_check(&at_work.quorum, &asked.sealed, NULL) != SL_OK ||
        sl_request_check(&at_work.quorum, &asked.sealed, r, NULL) != SL_OK)
        return "bad-request";
    return NULL;
}

static void tell_seconds(const char *name, int64_t seconds)
{
    char text[32];

    (void)snprintf(text, sizeof text, "%lld", (long long)seconds);
    page_tell_text(name, text);
}

/* LTEXT-5: only what the statement itself signs. */
static void tell_statement(const struct sl_locker_text *t)
{
    char id[SL_HEX_TEXT(SL_ID_BYTES) + 1] = "", words[SL_WORDS_BYTES], numbers[SL_WORDS_TEXT];

    sl_hex_write((struct sl_view){ t->key.locker.bytes, SL_ID_BYTES }, id);
    page_tell_text("statement", id);
    tell_seconds("written", sl_statement_day(t));
    if (sl_statement_signs(t) == SL_SIGNS_NO_AUTHOR)
        return;
    sl_words_of("key", (struct sl_view){ t->author, sizeof t->author }, words);
    sl_words_numbers(words, numbers);
    page_tell_text("author-words", words);
    page_tell_text("author-numbers", numbers);
    page_tell_text("author", t->name);
    if (sl_same(t->author, at_work.vault->maker, sizeof t->author))
        page_tell_text("by-maker", "");
}

static void tell_subject(void)
{
    if (asked.place >= 0)
        return page_tell_text("locker", at_work.vault->lockers[asked.place].alias);
    if (asked.text.statement)
        return tell_statement(&asked.text);
    page_tell_text("locker", asked.text.name);
    page_tell_text("later", "");
}

int64_t trustee_number(unsigned place)
{
    struct sl_view in = page_given(place);
    int64_t number = 0;

    for (size_t i = 0; i < in.len && i < 15; i++)
        number = 10 * number + (in.at[i] - '0');
    return number;
}

/* Validates a request. The inputs are a file, the time in seconds, and the request's index in the
 * file. Reports "end" if the file has no request with that index. */
PAGE_CALL(page_request)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_POST_TEXT_MAX);
    const struct sl_request *r = &asked.request;
    char words[SL_WORDS_BYTES];

    asked.request = (struct sl_request){ 0 };
    sl_rc rc =
        sl_post_read(SL_POST_REQUEST, page_given(0), (size_t)trustee_number(2), &bytes, NULL);
    if (rc == SL_E_MISSING || rc == SL_E_USAGE) {
        page_tell_text("end", "");
        return trustee_wrong(page_given(0).len == 0 ? "nothing" : what_else(page_given(0)));
    }
    if (!trustee_right(rc, "cut"))
        return;
    const char *wrong = judge_request(sl_buf_view(&bytes), page_given(0));
    if (wrong == NULL && sl_request_fresh(r, trustee_number(1), NULL) != SL_OK)
        wrong = "expired";
    if (wrong != NULL)
        return trustee_wrong(wrong);
    sl_words_of("request", sl_buf_view(&bytes), words);
    trustee_tell_words(words);
    tell_subject();
    page_tell_text("reason", r->reason);
    tell_seconds("expires", r->expires);
    if (sl_same(r->requester, at_work.vault->maker, sizeof r->requester))
        page_tell_text("maker", "");
}

static sl_rc answer(bool yes, struct sl_buf *text, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) sealed = sl_buf_upto(4096);
    const struct sl_asked what = { &at_work.quorum, &asked.sealed, &asked.request };
    const struct sl_sign_key *key = &at_work.vault->sign;
    const char *to = asked.request.recipient;
    struct sl_age_recipient recipient;
    struct sl_answer a;

    SL_TRY(yes ? sl_answer_yes(&what, &at_work.share, key, NULL, &a, err)
               : sl_answer_no(&what, at_work.share.number, key, NULL, &a, err));
    SL_TRY(sl_age_recipient_read((struct sl_view){ (const uint8_t *)to, strlen(to) }, &recipient,
                                 err));
    SL_TRY(sl_age_seal(&recipient, 1, (struct sl_view){ a.bytes, sizeof a.bytes }, &sealed, err));
    return sl_post_write(SL_POST_ANSWER, sl_buf_view(&sealed), text, err);
}

/* Answer the request that was looked at last: yes where place 0 has something. */
PAGE_CALL(page_answer)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_POST_TEXT_MAX);

    if (trustee_right(answer(page_given(0).len > 0, &text, NULL), "bad-request"))
        page_tell("text", sl_buf_view(&text));
}
