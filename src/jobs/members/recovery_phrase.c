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
#include "crypto/recovery_phrase.h"
#include "home/keys.h"
#include "home/passphrase.h"
#include "members/home_copies.h"
#include "members/identity.h"
#include "members/recovery_record.h"
#include "text/phrase_sheet.h"
#include "user_files/files.h"
#include "user_files/incoming.h"

#define LINE_MAX    2048u
#define SIMILAR_MAX 150u
#define CTRL_D      '\x04' /* ends the phrase, like the end of the file */

static_assert(SL_PHRASE_LENGTH == SL_RECOVERY_PHRASE_LENGTH, "one number of words");

/* The typed phrase and its key. This struct is always in guarded memory. */
struct phrase_input {
    struct sl_phrase_sheet phrase;
    uint8_t key[SL_AGE_X25519_BYTES];
    char line[LINE_MAX];
};

/* ---- Parsing one typed line of the recovery phrase ---- */

/* Lists the words that are one typing error away, such as "able, apple or maple". */
static void list_similar_words(const struct sl_phrase_word *word, char *ret, size_t capacity)
{
    size_t used = 0;

    ret[0] = '\0';
    for (unsigned i = 0; i < word->suggestion_count && used < capacity; i++)
        used += (size_t)snprintf(ret + used, capacity - used, "%s%s",
                                 i == 0                           ? ""
                                 : i + 1 < word->suggestion_count ? _(", ")
                                                                  : _(" or "),
                                 sl_bip39_get_word(word->suggestions[i] - 1));
}

/* Reports a wrong word by its position (WORDS-2). The text is shown only if it resembles a listed
 * word, because anything else may be a passphrase typed by mistake. */
static sl_rc fail_wrong_word(const struct sl_phrase_word *word, unsigned position,
                             struct sl_err *err)
{
    const struct sl_tag *tag = SL_TAG("phrase-word-wrong", .word = SL_NUMBER(position));
    char similar[SIMILAR_MAX];

    list_similar_words(word, similar, sizeof similar);
    if (word->unknown)
        return sl_fail_as(
            err, SL_E_USAGE, tag,
            _("word %u is missing from the recovery phrase: Safelight can find it with "
              "your contact file: --card CONTACT"),
            position);
    if (word->suggestion_count > 0)
        return sl_fail_as(err, SL_E_USAGE, tag,
                          _("word %u, '%s', is not in the word list. Did you mean %s? Check your "
                            "recovery phrase."),
                          position, word->typed, similar);
    return sl_fail_as(err, SL_E_USAGE, tag,
                      _("word %u is not in the word list for recovery phrases: use English words "
                        "of three to eight letters, or numbers from 1 to 2048"),
                      position);
}

/* Adds the words of one line to the phrase. At the first mistake it stops and returns SL_E_USAGE,
 * and `err` describes the mistake. */
static sl_rc parse_phrase_line(struct phrase_input *input, size_t len, struct sl_err *err)
{
    const struct sl_phrase_sheet *phrase = &input->phrase;

    SL_TRY(sl_phrase_sheet_add_text(&input->phrase,
                                    (struct sl_view){ (const uint8_t *)input->line, len }, err));
    if (phrase->problem == SL_PHRASE_OK)
        return SL_OK;
    if (phrase->problem == SL_PHRASE_TOO_MANY)
        return sl_fail_as(
            err, SL_E_USAGE, SL_TAG("phrase-wrong"),
            _("you entered more than %u words, which is too many for a recovery phrase"),
            SL_RECOVERY_PHRASE_LENGTH);
    if (phrase->problem == SL_PHRASE_POSITION_TWICE)
        return sl_fail_as(err, SL_E_USAGE,
                          SL_TAG("phrase-word-wrong", .word = SL_NUMBER(phrase->problem_position)),
                          _("you entered word %u of the recovery phrase twice"),
                          phrase->problem_position);
    if (phrase->problem == SL_PHRASE_NUMBER_DIFFERS)
        return sl_fail_as(err, SL_E_USAGE,
                          SL_TAG("phrase-word-wrong", .word = SL_NUMBER(phrase->problem_position)),
                          _("word %u of the recovery phrase does not match the number beside it"),
                          phrase->problem_position);
    return fail_wrong_word(&phrase->problem_word, phrase->problem_position, err);
}

/* ---- Reading the recovery phrase from a file descriptor or the terminal ---- */

/* Reads one byte at a time, so that input after the phrase's last line remains for other
 * readers. */
static sl_rc read_phrase_from_fd(const struct sl_os *os, int fd, struct phrase_input *input,
                                 struct sl_err *err)
{
    bool more = true;

    while (more && input->phrase.count < SL_RECOVERY_PHRASE_LENGTH) {
        size_t len = 0;
        for (;;) {
            ssize_t got = os->read(os->self, fd, input->line + len, 1);
            if (got < 0)
                return sl_fail_errno(
                    err, _("cannot read the recovery phrase from file descriptor %d"), fd);
            more = got > 0;
            if (!more || input->line[len] == '\n')
                break;
            if (++len == LINE_MAX)
                break;
        }
        SL_TRY(sl_incoming_refuse_container(
            "--words-fd", (struct sl_view){ (const uint8_t *)input->line, len }, err));
        if (len == LINE_MAX)
            return sl_fail_as(
                err, SL_E_USAGE, SL_TAG("phrase-wrong"),
                _("you entered more than %u words, which is too many for a recovery phrase"),
                SL_RECOVERY_PHRASE_LENGTH);
        more = more && memchr(input->line, CTRL_D, len) == NULL;
        SL_TRY(parse_phrase_line(input, len, err));
    }
    if (input->phrase.count < SL_RECOVERY_PHRASE_LENGTH)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("phrase-wrong"),
                          _("you entered %u words, but %u are needed for a recovery phrase"),
                          input->phrase.count, SL_RECOVERY_PHRASE_LENGTH);
    return SL_OK;
}

/* A line may have any number of words. A wrong word is asked for again, and the words before it are
 * kept. */
static sl_rc prompt_for_phrase(const struct sl_os *os, struct phrase_input *input,
                               struct sl_err *err)
{
    char prompt[SL_PASSPHRASE_PROMPT_SIZE];
    struct sl_err cause = { 0 };

    (void)snprintf(prompt, sizeof prompt,
                   _("type the %u words of your recovery phrase, or their numbers, one or more per "
                     "line; they are not shown\n"
                     "word 1: "),
                   SL_RECOVERY_PHRASE_LENGTH);
    while (input->phrase.count < SL_RECOVERY_PHRASE_LENGTH) {
        ssize_t len = os->prompt_secret(os->self, prompt, input->line, sizeof input->line);
        if (len < 0 && errno == EINTR)
            return sl_fail(err, SL_E_CANCELLED, _("interrupted"));
        if (len < 0 && errno != EMSGSIZE)
            return sl_fail(
                err, SL_E_USAGE,
                _("the recovery phrase is needed, but there is no terminal to type it at\n"
                  "  pass it through a file descriptor: --words-fd N"));
        sl_rc rc = len < 0 ? SL_OK : parse_phrase_line(input, (size_t)len, &cause);
        if (rc == SL_E_SYSTEM)
            return sl_fail_from(err, rc, &cause);
        (void)snprintf(prompt, sizeof prompt, _("%s%sword %u: "), rc == SL_OK ? "" : cause.text,
                       rc == SL_OK ? "" : "\n", sl_phrase_first_empty_position(&input->phrase));
    }
    return SL_OK;
}

static sl_rc read_phrase(const struct sl *sl, const struct sl_phrase_from *from,
                         struct phrase_input *input, struct sl_err *err)
{
    input->phrase.allow_unknown = from->contact != NULL;
    if (from->fd < 0)
        return prompt_for_phrase(sl_context_os(sl), input, err);
    sl_rc rc = read_phrase_from_fd(sl_context_os(sl), from->fd, input, err);
    return rc == SL_E_USAGE ? sl_set_error_kind(err, rc, "phrase-form") : rc;
}

static sl_rc phrase_input_new(struct sl_secret **buffer, struct phrase_input **ret,
                              struct sl_err *err)
{
    SL_TRY(sl_secret_new_zeroed(sizeof(struct phrase_input), buffer, err));
    *ret = (struct phrase_input *)(void *)sl_secret_fill(*buffer);
    return SL_OK;
}

/* ---- Correcting wrong or reordered words in the recovery phrase ---- */

/* What a candidate phrase is tested against: a contact file, or a keeper's recovery records. */
struct phrase_check {
    struct sl *sl;
    struct phrase_input *input;
    const struct sl_contact_info *contact;
    const char *keeper;
};

static bool derive_identity_from_phrase(struct phrase_input *input,
                                        const unsigned numbers[SL_RECOVERY_PHRASE_LENGTH],
                                        struct sl_age_identity **ret)
{
    return sl_recovery_phrase_decode(numbers, input->key) &&
           sl_age_identity_from_bytes((struct sl_view){ input->key, sizeof input->key }, ret,
                                      NULL) == SL_OK;
}

static bool phrase_matches_contact(void *ctx, const unsigned numbers[SL_RECOVERY_PHRASE_LENGTH])
{
    const struct phrase_check *check = ctx;
    SL_AUTO_FREE(age_identity) *person = NULL;
    uint8_t sign[SL_SIGN_PUBLIC_BYTES];

    /* Compare signing keys, because the age recipient ignores some bits of the phrase (WORDS-4). */
    return derive_identity_from_phrase(check->input, numbers, &person) &&
           sl_contact_derive_sign_public(person, sign, NULL) == SL_OK &&
           sl_constant_time_equal(sign, check->contact->sign_key, sizeof sign);
}

static bool input_matches_contact(struct phrase_input *input, const struct sl_contact_info *contact)
{
    return phrase_matches_contact(&(struct phrase_check){ .input = input, .contact = contact },
                                  input->phrase.numbers);
}

static sl_rc ignore_record(void *ctx, struct sl_recovery_record *record, struct sl_err *err)
{
    (void)ctx;
    (void)record;
    (void)err;
    return SL_OK;
}

static bool phrase_finds_recovery_record(void *ctx,
                                         const unsigned numbers[SL_RECOVERY_PHRASE_LENGTH])
{
    const struct phrase_check *check = ctx;
    SL_AUTO_FREE(age_identity) *person = NULL;

    return derive_identity_from_phrase(check->input, numbers, &person) &&
           sl_recovery_record_find(check->sl, check->keeper, person, ignore_record, NULL,
                                   &(struct sl_err){ 0 }) == SL_OK;
}

static const char *describe_word_order(enum sl_phrase_order order)
{
    return order == SL_PHRASE_COLUMNS ? _("these words fit if they are read down the columns "
                                          "instead of along the rows, or the other way round")
                                      : _("these words fit if they are read from the right instead "
                                          "of from the left, or the other way round");
}

/* Tries the other reading orders even if the checksum is valid, because one wrong order in 256
 * passes the checksum (WORDS-6). */
static bool correct_word_order(struct phrase_check *check, sl_phrase_confirm_fn *is_correct)
{
    enum sl_phrase_order order =
        sl_phrase_fix_word_order(check->input->phrase.numbers, is_correct, check);

    if (order != SL_PHRASE_NO_ORDER)
        sl_log_as(check->sl, SL_LEVEL_INFO, SL_TAG("phrase-wrong"),
                  _("%s; the order has been corrected"), describe_word_order(order));
    return order != SL_PHRASE_NO_ORDER;
}

static void swap_words(struct phrase_input *input, unsigned a, unsigned b)
{
    unsigned original = input->phrase.numbers[a];

    input->phrase.numbers[a] = input->phrase.numbers[b];
    input->phrase.numbers[b] = original;
}

/* Tries all 24 * 2047 replacements of one word, and keeps the correct one. Returns its position
 * from 1, or 0 if there is none. */
static unsigned replace_wrong_word(struct phrase_check *check, sl_phrase_confirm_fn *is_correct)
{
    unsigned *numbers = check->input->phrase.numbers;

    for (unsigned position = 0; position < SL_RECOVERY_PHRASE_LENGTH; position++) {
        const unsigned original = numbers[position];
        for (numbers[position] = 1; numbers[position] <= SL_WORD_COUNT; numbers[position]++)
            if (is_correct(check, numbers))
                return position + 1;
        numbers[position] = original;
    }
    return 0;
}

/* Tries all 276 swaps of two words, then all replacements of one word (WORDS-3). This is
 * fast, because the checksum rejects 255 of 256 candidates. */
static bool correct_single_mistake(const struct sl *sl, struct phrase_input *input,
                                   const struct sl_contact_info *contact)
{
    for (unsigned a = 0; a < SL_RECOVERY_PHRASE_LENGTH; a++) {
        for (unsigned b = a + 1; b < SL_RECOVERY_PHRASE_LENGTH; b++) {
            swap_words(input, a, b);
            if (input_matches_contact(input, contact)) {
                sl_log(sl, SL_LEVEL_INFO,
                       _("words %u and %u were swapped in the recovery phrase; this has been "
                         "corrected"),
                       a + 1, b + 1);
                return true;
            }
            swap_words(input, a, b);
        }
    }
    const unsigned position = replace_wrong_word(
        &(struct phrase_check){ .input = input, .contact = contact }, phrase_matches_contact);
    if (position > 0)
        sl_log(sl, SL_LEVEL_INFO,
               _("word %u was wrong in the recovery phrase: correct your paper copy with "
                 "the word shown by safelight person words"),
               position);
    return position > 0;
}

static bool phrase_finds_first_record(void *ctx, const unsigned numbers[SL_RECOVERY_PHRASE_LENGTH])
{
    const struct phrase_check *check = ctx;
    SL_AUTO_FREE(age_identity) *person = NULL;
    bool found = false;

    return derive_identity_from_phrase(check->input, numbers, &person) &&
           sl_recovery_record_probe(check->sl, check->keeper, person, &found, NULL) == SL_OK &&
           found;
}

/* A valid checksum does not prove that another word order is right, so that order is only
 * suggested. */
static sl_rc fail_invalid_phrase(struct phrase_input *input, struct sl_err *err)
{
    enum sl_phrase_order order = sl_phrase_fix_word_order(input->phrase.numbers, NULL, NULL);
    const char *mistake =
        _("one of these words is wrong, or two are swapped, so this is not a valid "
          "recovery phrase\n"
          "  Safelight can find the mistake with your contact file: --card CONTACT");

    if (order == SL_PHRASE_NO_ORDER)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("phrase-wrong", .code = "phrase-wrong"), "%s",
                          mistake);
    return sl_fail_as(
        err, SL_E_REFUSED, SL_TAG("phrase-wrong", .code = sl_phrase_order_reason_code(order)),
        _("%s\n  if you are sure of the order, then %s"), describe_word_order(order), mistake);
}

sl_rc sl_recovery_phrase_read_identity(struct sl *sl, const struct sl_phrase_from *from,
                                       const char *keeper_path, struct sl_age_identity **ret,
                                       struct sl_err *err)
{
    SL_AUTO_FREE(secret) *buffer = NULL;
    struct sl_contact_file contact;
    struct phrase_input *input = NULL;

    if (from->contact != NULL)
        SL_TRY(sl_file_read_contact(sl, from->contact, &contact, err));
    SL_TRY(phrase_input_new(&buffer, &input, err));
    SL_TRY(read_phrase(sl, from, input, err));
    struct phrase_check check = { sl, input, &contact.contact, keeper_path };
    if (from->contact == NULL && keeper_path != NULL)
        (void)correct_word_order(&check, phrase_finds_recovery_record);
    if (from->contact != NULL && !input_matches_contact(input, &contact.contact) &&
        !correct_word_order(&check, phrase_matches_contact) &&
        !correct_single_mistake(sl, input, &contact.contact))
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("phrase-wrong", .code = "phrase-wrong"),
            _("this recovery phrase does not match the contact file '%s': more than one "
              "word is wrong, or it is another person's phrase"),
            sl_printable(contact.path).text);
    if (sl_recovery_phrase_decode(input->phrase.numbers, input->key))
        return sl_age_identity_from_bytes((struct sl_view){ input->key, sizeof input->key }, ret,
                                          err);
    /* A mistyped number is usually in the word list too, so only the record shows which it is. */
    const unsigned position =
        keeper_path != NULL ? replace_wrong_word(&check, phrase_finds_first_record) : 0;
    if (position == 0)
        return fail_invalid_phrase(input, err);
    return sl_fail_as(
        err, SL_E_REFUSED,
        SL_TAG("phrase-word-wrong", .word = SL_NUMBER(position), .code = "phrase-wrong"),
        _("word %u is wrong in the recovery phrase that you typed"), position);
}

/* ---- Showing and testing the phrase ---- */

static sl_rc unlock_identity(struct sl *sl, const struct sl_key_location *at, struct sl_home **home,
                             struct sl_identity *me, struct sl_err *err)
{
    SL_TRY(sl_identity_open_home(sl, at, false, home, err));
    if (sl->passphrase != NULL &&
        sl_home_identity_load_no_prompt(*home, sl->passphrase, &me->person, NULL) == SL_OK)
        return SL_OK;
    return sl_home_identity_load(*home, &at->from, &me->passphrase, &me->person, err);
}

static sl_rc identity_to_word_numbers(const struct sl_identity *me,
                                      unsigned ret[SL_RECOVERY_PHRASE_LENGTH], struct sl_err *err)
{
    SL_AUTO_FREE(secret) *key = NULL;

    SL_TRY(sl_age_identity_copy_secret(me->person, &key, err));
    sl_recovery_phrase_encode(sl_secret_expose(key).at, ret);
    return SL_OK;
}

void sl_recovery_phrase_warn_trustee(struct sl *sl)
{
    if (sl->warned_of_share)
        return;
    sl->warned_of_share = true;
    sl_warn(sl, SL_TAG("phrase-holds-share"),
            _("if a vote makes or made you a trustee (motion trustees), your share can be rebuilt "
              "from your recovery phrase and any one keeper, even after you are replaced\n"
              "  guard the phrase like the share itself, and destroy it when you are replaced, "
              "unless another film needs it"));
}

/* The roles that a home's owner has in its productions. */
struct role_scan {
    struct sl_home *home;
    const struct sl_secret *passphrase;
    bool has_production, is_trustee;
};

static sl_rc flag_if_may_be_trustee_in_production(void *ctx, const char *alias, struct sl_err *err)
{
    struct role_scan *scan = ctx;
    SL_AUTO_FREE(vault) *v = NULL;

    (void)err;
    scan->has_production = true;
    /* If a production cannot be decrypted, assume that the person may be a trustee in it. */
    scan->is_trustee =
        scan->is_trustee ||
        sl_home_load_vault_no_prompt(scan->home, alias, scan->passphrase, &v, NULL) != SL_OK ||
        v->role == SL_ROLE_TRUSTEE;
    return SL_OK;
}

/* Returns the recovery phrase of the home's owner, as words and as numbers. */
sl_rc sl_phrase_show(struct sl *sl, const struct sl_key_location *at, struct sl_phrase *ret,
                     struct sl_err *err)
{
    SL_AUTO_FREE(home) *home = NULL;
    SL_AUTO_CLEAR(identity) me = { 0 };

    SL_TRY(unlock_identity(sl, at, &home, &me, err));
    struct role_scan roles = { .home = home,
                               .passphrase =
                                   me.passphrase != NULL ? me.passphrase : sl->passphrase };
    SL_TRY(sl_home_list_productions(home, flag_if_may_be_trustee_in_production, &roles, err));
    /* Warn also without a production: a new trustee may write the phrase down before accepting. */
    if (roles.is_trustee || !roles.has_production)
        sl_recovery_phrase_warn_trustee(sl);
    SL_TRY(identity_to_word_numbers(&me, ret->number, err));
    for (unsigned i = 0; i < SL_RECOVERY_PHRASE_LENGTH; i++)
        (void)snprintf(ret->word[i], sizeof ret->word[i], "%s",
                       sl_bip39_get_word(ret->number[i] - 1));
    return SL_OK;
}

/* The error gives the positions of the wrong words, so that the user can find them on paper. */
static sl_rc fail_if_words_differ(const unsigned *expected, const struct phrase_input *input,
                                  struct sl_err *err)
{
    unsigned wrong[SL_RECOVERY_PHRASE_LENGTH], count = 0;

    for (unsigned i = 0; i < SL_RECOVERY_PHRASE_LENGTH; i++)
        if (expected[i] != input->phrase.numbers[i])
            wrong[count++] = i;
    if (count == 0)
        return SL_OK;
    if (count == 1)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("phrase-word-wrong", .word = SL_NUMBER(wrong[0] + 1)),
            _("word %u is wrong in the recovery phrase that you typed"), wrong[0] + 1);
    if (count == 2 && expected[wrong[0]] == input->phrase.numbers[wrong[1]] &&
        expected[wrong[1]] == input->phrase.numbers[wrong[0]])
        return sl_fail_as(err, SL_E_REFUSED,
                          SL_TAG("phrase-word-wrong", .word = SL_NUMBER(wrong[0] + 1)),
                          _("words %u and %u are swapped in the recovery phrase that you typed"),
                          wrong[0] + 1, wrong[1] + 1);
    if (count < SL_RECOVERY_PHRASE_LENGTH / 2)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("phrase-word-wrong", .word = SL_NUMBER(wrong[0] + 1)),
            _("%u words are wrong; the first is word %u of the recovery phrase that you typed"),
            count, wrong[0] + 1);
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("phrase-wrong"),
                      _("this recovery phrase belongs to another person or another key folder"));
}

static bool is_same_phrase(void *ctx, const unsigned numbers[SL_RECOVERY_PHRASE_LENGTH])
{
    return sl_constant_time_equal(ctx, numbers, SL_RECOVERY_PHRASE_LENGTH * sizeof *numbers);
}

static sl_rc check_typed_phrase(unsigned *expected, struct phrase_input *input, struct sl_err *err)
{
    enum sl_phrase_order order =
        sl_phrase_fix_word_order(input->phrase.numbers, is_same_phrase, expected);
    sl_rc rc =
        order == SL_PHRASE_NO_ORDER
            ? fail_if_words_differ(expected, input, err)
            : sl_fail_as(
                  err, SL_E_REFUSED, SL_TAG("phrase-wrong"),
                  _("%s\n  number the words on your paper from 1 to 24, and type them again"),
                  describe_word_order(order));

    return sl_set_error_kind(err, rc, sl_phrase_order_reason_code(order));
}

/* Asks for the recovery phrase, and checks that it matches the home's owner. */
sl_rc sl_phrase_test(struct sl *sl, const struct sl_key_location *at,
                     const struct sl_phrase_from *from, struct sl_err *err)
{
    SL_AUTO_FREE(home) *home = NULL;
    SL_AUTO_CLEAR(identity) me = { 0 };
    SL_AUTO_FREE(secret) *buffer = NULL;
    unsigned expected[SL_RECOVERY_PHRASE_LENGTH];
    struct phrase_input *input = NULL;

    SL_TRY(phrase_input_new(&buffer, &input, err));
    SL_TRY(unlock_identity(sl, at, &home, &me, err));
    SL_TRY(identity_to_word_numbers(&me, expected, err));
    sl_rc rc = read_phrase(sl, from, input, err);
    if (rc == SL_OK)
        rc = check_typed_phrase(expected, input, err);
    sl_wipe(expected, sizeof expected);
    /* Ignore a failure to record the test: the phrase is correct even if the home's disk is not
     * writable. */
    if (rc == SL_OK)
        (void)sl_copies_note_phrase_written(home, me.person, NULL);
    return rc;
}
