/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Shows, reads, tests and corrects a person's recovery phrase (24 words). The typed text and the
 * resulting key are held in guarded memory.
 */
#include "members/recovery_phrase.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "context/files.h"
#include "crypto/recovery_phrase.h"
#include "home/keys.h"
#include "home/passphrase.h"
#include "members/home_copies.h"
#include "members/identity.h"
#include "members/recovery_record.h"
#include "text/phrase_sheet.h"

#define LINE_MAX     2048u
#define SENTENCE_MAX 300u
#define CTRL_D       '\x04' /* ends the phrase, like the end of the file */

static_assert(SL_KEY_WORDS == SL_PAPER_NUMBERS, "one number of words");

struct typing { /* in guarded memory */
    struct sl_phrase_sheet sheet;
    uint8_t key[SL_AGE_X25519_BYTES];
    char raw[LINE_MAX];
};

/* ---- one line ---- */

/* "able, apple or maple" */
static void list_near(const struct sl_typed_word *w, char *ret, size_t room)
{
    size_t used = 0;

    ret[0] = '\0';
    for (unsigned i = 0; i < w->near_count && used < room; i++)
        used += (size_t)snprintf(ret + used, room - used, "%s%s",
                                 i == 0                  ? ""
                                 : i + 1 < w->near_count ? _(", ")
                                                         : _(" or "),
                                 sl_word(w->near[i] - 1));
}

/* WORDS-2. What is no slip of the finger is not repeated: it may be a passphrase. */
static void say_wrong(const struct sl_typed_word *w, unsigned place, char ret[SENTENCE_MAX])
{
    char near[SENTENCE_MAX / 2];

    list_near(w, near, sizeof near);
    if (w->unknown)
        (void)snprintf(ret, SENTENCE_MAX,
                       _("word %u is missing from the recovery phrase: Safelight can find it with "
                         "your contact file: --card CONTACT"),
                       place);
    else if (w->near_count > 0)
        (void)snprintf(ret, SENTENCE_MAX,
                       _("word %u, '%s', is not in the word list. Did you mean %s? Check your "
                         "recovery phrase."),
                       place, w->typed, near);
    else
        (void)snprintf(ret, SENTENCE_MAX,
                       _("word %u is not in the word list for recovery phrases: use English words "
                         "of three to eight letters, or numbers from 1 to 2048"),
                       place);
}

/* Adds the words of a line, up to the first mistake: SL_E_USAGE, and `err` names it. */
static sl_rc take_line(struct typing *t, size_t len, struct sl_err *err)
{
    const struct sl_phrase_sheet *s = &t->sheet;
    char sentence[SENTENCE_MAX];

    SL_TRY(sl_phrase_add(&t->sheet, (struct sl_view){ (const uint8_t *)t->raw, len }, err));
    if (s->problem == SL_PHRASE_FINE)
        return SL_OK;
    if (s->problem == SL_PHRASE_TOO_MANY)
        return sl_fail(err, SL_E_USAGE,
                       _("you entered more than %u words, which is too many for a recovery phrase"),
                       SL_PAPER_NUMBERS);
    if (s->problem == SL_PHRASE_POSITION_TWICE)
        return sl_fail(err, SL_E_USAGE, _("you entered word %u of the recovery phrase twice"),
                       s->problem_position);
    if (s->problem == SL_PHRASE_NUMBER_DIFFERS)
        return sl_fail(err, SL_E_USAGE,
                       _("word %u of the recovery phrase does not match the number beside it"),
                       s->problem_position);
    say_wrong(&s->problem_word, s->problem_position, sentence);
    return sl_fail(err, SL_E_USAGE, "%s", sentence);
}

/* ---- where they come from ---- */

/* Up to a line's end: what stands behind the words is left to others. */
static sl_rc read_words(const struct sl_os *os, int fd, struct typing *t, struct sl_err *err)
{
    bool more = true;

    while (more && t->sheet.count < SL_PAPER_NUMBERS) {
        size_t len = 0;
        for (;;) {
            ssize_t got = os->read(os->self, fd, t->raw + len, 1);
            if (got < 0)
                return sl_fail_errno(
                    err, _("cannot read the recovery phrase from file descriptor %d"), fd);
            more = got > 0;
            if (!more || t->raw[len] == '\n')
                break;
            if (++len == LINE_MAX)
                return sl_fail(
                    err, SL_E_USAGE,
                    _("you entered more than %u words, which is too many for a recovery phrase"),
                    SL_PAPER_NUMBERS);
        }
        more = more && memchr(t->raw, CTRL_D, len) == NULL;
        SL_TRY(take_line(t, len, err));
    }
    if (t->sheet.count < SL_PAPER_NUMBERS)
        return sl_fail(err, SL_E_USAGE,
                       _("you entered %u words, but %u are needed for a recovery phrase"),
                       t->sheet.count, SL_PAPER_NUMBERS);
    return SL_OK;
}

/* As many a line as people like. A wrong one is asked for again, and what stood before it holds. */
static sl_rc ask_words(const struct sl_os *os, struct typing *t, struct sl_err *err)
{
    char prompt[SL_PASSPHRASE_PROMPT];
    struct sl_err why = { 0 };

    (void)snprintf(prompt, sizeof prompt,
                   _("type the %u words of your recovery phrase, or their numbers, one or more per "
                     "line; they are not shown\n"
                     "word 1: "),
                   SL_PAPER_NUMBERS);
    while (t->sheet.count < SL_PAPER_NUMBERS) {
        ssize_t len = os->ask(os->self, prompt, t->raw, sizeof t->raw);
        if (len < 0 && errno == EINTR)
            return sl_fail(err, SL_E_CANCELLED, _("interrupted"));
        if (len < 0 && errno != EMSGSIZE)
            return sl_fail(
                err, SL_E_USAGE,
                _("the recovery phrase is needed, but there is no terminal to type it at\n"
                  "  pass it through a file descriptor: --words-fd N"));
        sl_rc rc = len < 0 ? SL_OK : take_line(t, (size_t)len, &why);
        if (rc == SL_E_SYSTEM)
            return sl_fail(err, rc, "%s", why.text);
        (void)snprintf(prompt, sizeof prompt, _("%s%sword %u: "), rc == SL_OK ? "" : why.text,
                       rc == SL_OK ? "" : "\n", sl_phrase_next(&t->sheet));
    }
    return SL_OK;
}

static sl_rc typed(const struct sl *sl, const struct sl_words_from *from, struct typing *t,
                   struct sl_err *err)
{
    t->sheet.allow_unknown = from->card != NULL;
    if (from->fd < 0)
        return ask_words(sl_os_of(sl), t, err);
    sl_rc rc = read_words(sl_os_of(sl), from->fd, t, err);
    return rc == SL_E_USAGE ? sl_fail_kind(err, rc, "phrase-form") : rc;
}

static sl_rc typing_new(struct sl_secret **room, struct typing **ret, struct sl_err *err)
{
    SL_TRY(sl_secret_blank(sizeof(struct typing), room, err));
    *ret = (struct typing *)(void *)sl_secret_fill(*room);
    return SL_OK;
}

/* ---- corrections ---- */

struct evidence { /* that a phrase is the right one */
    struct sl *sl;
    struct typing *t;
    const struct sl_person_card *card;
    const char *keeper;
};

static bool derive(struct typing *t, const unsigned numbers[SL_PAPER_NUMBERS],
                   struct sl_age_identity **ret)
{
    return sl_paper_read(numbers, t->key) &&
           sl_age_identity_from((struct sl_view){ t->key, sizeof t->key }, ret, NULL) == SL_OK;
}

static bool matches_contact(void *who, const unsigned numbers[SL_PAPER_NUMBERS])
{
    const struct evidence *e = who;
    SL_AUTO_FREE(age_identity) *person = NULL;
    uint8_t sign[SL_SIGN_PUBLIC_BYTES];

    return derive(e->t, numbers, &person) && sl_person_sign_public(person, sign, NULL) == SL_OK &&
           sl_same(sign, e->card->sign, sizeof sign); /* WORDS-4 */
}

static bool is_card(struct typing *t, const struct sl_person_card *card)
{
    return matches_contact(&(struct evidence){ .t = t, .card = card }, t->sheet.numbers);
}

static sl_rc skip_record(void *who, struct sl_found_back *found, struct sl_err *err)
{
    (void)who;
    (void)found;
    (void)err;
    return SL_OK;
}

static bool has_record(void *who, const unsigned numbers[SL_PAPER_NUMBERS])
{
    const struct evidence *e = who;
    SL_AUTO_FREE(age_identity) *person = NULL;
    struct sl_err why = { 0 };

    return derive(e->t, numbers, &person) &&
           sl_way_back_find(e->sl, e->keeper, person, skip_record, NULL, &why) == SL_OK;
}

static const char *order_sentence(enum sl_phrase_order order)
{
    return order == SL_PHRASE_COLUMNS ? _("these words fit if they are read down the columns "
                                          "instead of along the rows, or the other way round")
                                      : _("these words fit if they are read from the right instead "
                                          "of from the left, or the other way round");
}

/* WORDS-6: also for a phrase that passes the checksum, as one wrong order in 256 does. */
static bool correct_order(struct evidence *e, sl_phrase_proof *proof)
{
    enum sl_phrase_order order = sl_phrase_reorder(e->t->sheet.numbers, proof, e);

    if (order != SL_PHRASE_NO_ORDER)
        sl_tell(e->sl, SL_SAY_INFO, _("%s; the order has been corrected"), order_sentence(order));
    return order != SL_PHRASE_NO_ORDER;
}

static void swap(struct typing *t, unsigned a, unsigned b)
{
    unsigned was = t->sheet.numbers[a];

    t->sheet.numbers[a] = t->sheet.numbers[b];
    t->sheet.numbers[b] = was;
}

/* WORDS-3: 276 pairs, then 24 times 2047 words. The check passes over all but one in 256. */
static bool mend(const struct sl *sl, struct typing *t, const struct sl_person_card *card)
{
    for (unsigned a = 0; a < SL_PAPER_NUMBERS; a++) {
        for (unsigned b = a + 1; b < SL_PAPER_NUMBERS; b++) {
            swap(t, a, b);
            if (is_card(t, card)) {
                sl_tell(sl, SL_SAY_INFO,
                        _("words %u and %u were swapped in the recovery phrase; this has been "
                          "corrected"),
                        a + 1, b + 1);
                return true;
            }
            swap(t, a, b);
        }
    }
    for (unsigned at = 0; at < SL_PAPER_NUMBERS; at++) {
        unsigned was = t->sheet.numbers[at];
        for (unsigned n = 1; n <= SL_WORD_COUNT; n++) {
            t->sheet.numbers[at] = n;
            if (is_card(t, card)) {
                sl_tell(sl, SL_SAY_INFO,
                        _("word %u was wrong in the recovery phrase: correct your paper copy with "
                          "the word shown by safelight person words"),
                        at + 1);
                return true;
            }
        }
        t->sheet.numbers[at] = was;
    }
    return false;
}

/* The checksum alone proves no order, so another one is only suggested. */
static sl_rc refuse_invalid(struct typing *t, struct sl_err *err)
{
    enum sl_phrase_order order = sl_phrase_reorder(t->sheet.numbers, NULL, NULL);
    const char *mistake =
        _("one of these words is wrong, or two are swapped, so this is not a valid "
          "recovery phrase\n"
          "  Safelight can find the mistake with your contact file: --card CONTACT");

    if (order == SL_PHRASE_NO_ORDER)
        return SL_FAIL_AS("phrase-wrong", err, SL_E_REFUSED, "%s", mistake);
    return SL_FAIL_AS(sl_phrase_order_code(order), err, SL_E_REFUSED,
                      _("%s\n  if you are sure of the order, then %s"), order_sentence(order),
                      mistake);
}

sl_rc sl_words_person(struct sl *sl, const struct sl_words_from *from, const char *keeper,
                      struct sl_age_identity **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *room = NULL;
    struct sl_card_file card;
    struct typing *t = NULL;

    if (from->card != NULL)
        SL_TRY(sl_card_file_read(sl, from->card, &card, err));
    SL_TRY(typing_new(&room, &t, err));
    SL_TRY(typed(sl, from, t, err));
    struct evidence e = { sl, t, &card.card, keeper };
    if (from->card == NULL && keeper != NULL)
        (void)correct_order(&e, has_record);
    if (from->card != NULL && !is_card(t, &card.card) && !correct_order(&e, matches_contact) &&
        !mend(sl, t, &card.card))
        return SL_FAIL_AS(
            "phrase-wrong", err, SL_E_REFUSED,
            _("this recovery phrase does not match the contact file '%s': more than one "
              "word is wrong, or it is another person's phrase"),
            sl_show(card.path).text);
    if (!sl_paper_read(t->sheet.numbers, t->key))
        return refuse_invalid(t, err);
    return sl_age_identity_from((struct sl_view){ t->key, sizeof t->key }, ret, err);
}

/* ---- person words ---- */

static sl_rc open_person(struct sl *sl, const struct sl_home_at *at, struct sl_home **home,
                         struct sl_person_here *me, struct sl_err *err)
{
    SL_TRY(sl_people_home(sl, at, false, home, err));
    if (sl->words != NULL && sl_home_person_with(*home, sl->words, &me->person, NULL) == SL_OK)
        return SL_OK;
    return sl_home_person(*home, &at->from, &me->words, &me->person, err);
}

static sl_rc numbers_of(const struct sl_person_here *me, unsigned ret[SL_PAPER_NUMBERS],
                        struct sl_err *err)
{
    SL_AUTO_FREE(secret) *key = NULL;

    SL_TRY(sl_age_identity_secret(me->person, &key, err));
    sl_paper_write(sl_secret_expose(key).at, ret);
    return SL_OK;
}

void sl_words_warn_trustee(struct sl *sl)
{
    if (sl->share_told)
        return;
    sl->share_told = true;
    sl_tell(sl, SL_SAY_WARNING,
            _("if a vote makes or made you a trustee (motion trustees), your share can be rebuilt "
              "from your recovery phrase and any one keeper, even after you are replaced\n"
              "  guard the phrase like the share itself, and destroy it when you are replaced"));
}

struct roles { /* of one person, in the productions of their home */
    struct sl_home *home;
    const struct sl_secret *passphrase;
    bool any, trustee;
};

static sl_rc note_role(void *who, const char *alias, struct sl_err *err)
{
    struct roles *r = who;
    SL_AUTO_FREE(vault) *v = NULL;

    (void)err;
    r->any = true;
    /* A production that does not open may be a trustee's. */
    r->trustee = r->trustee ||
                 sl_home_load_with(r->home, alias, r->passphrase, &v, NULL) != SL_OK ||
                 v->role == SL_ROLE_TRUSTEE;
    return SL_OK;
}

sl_rc sl_words_show(struct sl *sl, const struct sl_home_at *at, struct sl_key_words *ret,
                    struct sl_err *err)
{
    SL_AUTO_FREE(home) *home = NULL;
    SL_AUTO_CLEAR(person_here) me = { 0 };

    SL_TRY(open_person(sl, at, &home, &me, err));
    struct roles roles = { .home = home, .passphrase = me.words != NULL ? me.words : sl->words };
    SL_TRY(sl_home_productions(home, note_role, &roles, err));
    if (roles.trustee || !roles.any) /* a new trustee may write the phrase down before accepting */
        sl_words_warn_trustee(sl);
    SL_TRY(numbers_of(&me, ret->number, err));
    for (unsigned i = 0; i < SL_PAPER_NUMBERS; i++)
        (void)snprintf(ret->word[i], sizeof ret->word[i], "%s", sl_word(ret->number[i] - 1));
    return SL_OK;
}

/* Which places differ, as somebody looks for them on paper. */
static sl_rc compare(const unsigned *mine, const struct typing *t, struct sl_err *err)
{
    unsigned wrong[SL_PAPER_NUMBERS], count = 0;

    for (unsigned i = 0; i < SL_PAPER_NUMBERS; i++)
        if (mine[i] != t->sheet.numbers[i])
            wrong[count++] = i;
    if (count == 0)
        return SL_OK;
    if (count == 1)
        return sl_fail(err, SL_E_REFUSED,
                       _("word %u is wrong in the recovery phrase that you typed"), wrong[0] + 1);
    if (count == 2 && mine[wrong[0]] == t->sheet.numbers[wrong[1]] &&
        mine[wrong[1]] == t->sheet.numbers[wrong[0]])
        return sl_fail(err, SL_E_REFUSED,
                       _("words %u and %u are swapped in the recovery phrase that you typed"),
                       wrong[0] + 1, wrong[1] + 1);
    if (count < SL_PAPER_NUMBERS / 2)
        return sl_fail(
            err, SL_E_REFUSED,
            _("%u words are wrong; the first is word %u of the recovery phrase that you typed"),
            count, wrong[0] + 1);
    return sl_fail(err, SL_E_REFUSED,
                   _("this recovery phrase belongs to another person or another key folder"));
}

static bool is_same_phrase(void *who, const unsigned numbers[SL_PAPER_NUMBERS])
{
    return sl_same(who, numbers, SL_PAPER_NUMBERS * sizeof *numbers);
}

static sl_rc check_paper(unsigned *mine, struct typing *t, struct sl_err *err)
{
    enum sl_phrase_order order = sl_phrase_reorder(t->sheet.numbers, is_same_phrase, mine);
    sl_rc rc =
        order == SL_PHRASE_NO_ORDER
            ? compare(mine, t, err)
            : sl_fail(err, SL_E_REFUSED,
                      _("%s\n  number the words on your paper from 1 to 24, and type them again"),
                      order_sentence(order));

    return sl_fail_kind(err, rc, sl_phrase_order_code(order));
}

sl_rc sl_words_test(struct sl *sl, const struct sl_home_at *at, const struct sl_words_from *from,
                    struct sl_err *err)
{
    SL_AUTO_FREE(home) *home = NULL;
    SL_AUTO_CLEAR(person_here) me = { 0 };
    SL_AUTO_FREE(secret) *room = NULL;
    unsigned mine[SL_PAPER_NUMBERS];
    struct typing *t = NULL;

    SL_TRY(typing_new(&room, &t, err));
    SL_TRY(open_person(sl, at, &home, &me, err));
    SL_TRY(numbers_of(&me, mine, err));
    sl_rc rc = typed(sl, from, t, err);
    if (rc == SL_OK)
        rc = check_paper(mine, t, err);
    sl_wipe(mine, sizeof mine);
    if (rc == SL_OK) /* a home on a disk that takes nothing is right, too */
        (void)sl_copies_paper(home, me.person, NULL);
    return rc;
}
