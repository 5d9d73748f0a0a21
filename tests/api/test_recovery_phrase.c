/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * 24 words that are typed: wrong ones are named, and a card puts them right.
 */
#include "api/recovery_phrase.h"

#include "crypto/recovery_phrase.h"

static sl_rc test_words(struct team *c, const char *who, const char *text, const char *card)
{
    struct sl *sl = world_start(&c->w, NULL);
    struct sl_key_location at = world_at(&c->w, who);
    struct sl_phrase_from from = { .fd = pipe_of(text), .contact = card };
    sl_rc rc = world_finish(&c->w, sl, sl_phrase_test(sl, &at, &from, &c->w.err));

    (void)close(from.fd);
    return rc;
}

/* WORDS-2 */
static void words__that_are_wrong_are_named_by_their_place(void)
{
    struct team c;

    team_bare(&c, 1, 1);
    struct sl_phrase ana = words_of(&c, TEAM_EDITOR), other = words_of(&c, "t1");
    CHECK_EQ(test_words(&c, TEAM_EDITOR, said(&ana, 0, ""), NULL), SL_OK);
    CHECK_EQ(test_words(&c, TEAM_EDITOR, said(&ana, 7, "aple"), NULL), SL_E_USAGE);
    CHECK(world_said(
        &c.w, "word 7, 'aple', is not in the word list. Did you mean able, apple or maple?"));
    CHECK_EQ(test_words(&c, TEAM_EDITOR, said(&ana, 7, "open-sesame"), NULL), SL_E_USAGE);
    CHECK(world_said(&c.w, "word 8 is not in the word list") &&
          strstr(c.w.err.text, "sesame") == NULL);
    CHECK_EQ(test_words(&c, TEAM_EDITOR, said(&ana, 9, ""), NULL), SL_E_USAGE);
    CHECK(world_said(&c.w, "you entered 23 words"));
    CHECK_EQ(test_words(&c, TEAM_EDITOR, said(&ana, 24, "fly fly"), NULL), SL_E_USAGE);
    CHECK(world_said(&c.w, "more than 24"));
    CHECK_EQ(test_words(&c, TEAM_EDITOR, said(&ana, 3, strcmp(ana.word[2], "fly") ? "fly" : "fox"),
                        NULL),
             SL_E_REFUSED);
    CHECK(world_said(&c.w, "word 3 is wrong"));
    CHECK_EQ(test_words(&c, TEAM_EDITOR, said(&other, 0, ""), NULL), SL_E_REFUSED);
    CHECK(world_said(&c.w, "another person"));
    team_end(&c);
}

static const char *const *typed_lines; /* what the person at the terminal types, to NULL */
static char prompts[4096];

static ssize_t type(void *self, const char *prompt, void *to, size_t room)
{
    (void)self;
    (void)snprintf(prompts + strlen(prompts), sizeof prompts - strlen(prompts), "%s\n", prompt);
    if (*typed_lines == NULL) {
        errno = ENXIO;
        return -1;
    }
    size_t len = strlen(*typed_lines);
    CHECK(len <= room);
    memcpy(to, *typed_lines++, len);
    return (ssize_t)len;
}

static void words__at_a_terminal_are_asked_for_until_each_is_one(void)
{
    static struct world_os os;
    char first[SAID], rest[SAID];
    struct team c;

    team_bare(&c, 1, 1);
    struct sl_phrase ana = words_of(&c, TEAM_EDITOR);
    (void)snprintf(first, sizeof first, "%s %s aple %s", ana.word[0], ana.word[1], ana.word[3]);
    size_t used = 0;
    for (unsigned i = 2; i < SL_PHRASE_LENGTH; i++)
        used += (size_t)snprintf(rest + used, sizeof rest - used, "%u ", ana.number[i]);
    typed_lines = (const char *const[]){ first, "", rest, NULL };
    (void)world_os_start(&os);
    os.fault.os.prompt_secret = type;
    struct sl *sl = world_start(&c.w, &os.fault.os);
    struct sl_key_location at = world_at(&c.w, TEAM_EDITOR);
    const struct sl_phrase_from from = { .fd = -1 };
    CHECK_EQ(world_finish(&c.w, sl, sl_phrase_test(sl, &at, &from, &c.w.err)), SL_OK);
    CHECK(strstr(prompts, "Did you mean able, apple or maple? Check your recovery phrase.\nword 3: "
                          "\nword 3: \n") != NULL);
    team_end(&c);
}

/* ---- put right by a card ---- */

/* WORDS-3 */
static void words__that_a_card_knows_are_put_right(void)
{
    struct sl_phrase ana, swapped;
    struct team c;

    team_bare(&c, 1, 1);
    const char *card = team_paper(&c, TEAM_EDITOR, "card");
    ana = swapped = words_of(&c, TEAM_EDITOR);
    memcpy(swapped.word[2], ana.word[9], sizeof ana.word[0]);
    memcpy(swapped.word[9], ana.word[2], sizeof ana.word[0]);
    if (strcmp(ana.word[2], ana.word[9]) != 0) {
        CHECK_EQ(come_back(&c, "one", said(&swapped, 0, ""), card), SL_OK);
        CHECK(world_said(&c.w, "words 3 and 10 were swapped"));
    }
    CHECK_EQ(
        come_back(&c, "two", said(&ana, 17, strcmp(ana.word[16], "fly") ? "fly" : "fox"), card),
        SL_OK);
    CHECK(world_said(&c.w, "word 17 was wrong"));
    CHECK_EQ(come_back(&c, "three", said(&ana, 1, "?"), card), SL_OK);
    CHECK_EQ(test_words(&c, "three", said(&ana, 0, ""), NULL), SL_OK);
    CHECK_EQ(come_back(&c, "four", said(&ana, 1, "?"), NULL), SL_E_USAGE);
    CHECK_EQ(come_back(&c, "four", said(&ana, 0, ""), team_paper(&c, "t1", "card")), SL_E_REFUSED);
    CHECK(!world_is_there(&c.w, "four") && !world_is_there(&c.w, "people/four.card"));
    CHECK_EQ(come_back(&c, "t1", said(&ana, 0, ""), NULL), SL_E_USAGE); /* that card is there */
    team_forget(&c, "t1", "card");
    CHECK_EQ(come_back(&c, "t1", said(&ana, 0, ""), NULL), SL_E_REFUSED);
    CHECK(world_said(&c.w, "belongs to another person"));
    team_end(&c);
}

/* X25519 passes over these five bits of a key: three of word 1, two of word 23. */
static const struct {
    unsigned word, byte;
    uint8_t bits;
} PASSED_OVER[] = { { 1, 0, 0x07 }, { 23, 31, 0xc0 } };

static struct sl_phrase words_of_key(const uint8_t key[SL_AGE_X25519_BYTES])
{
    struct sl_phrase words;

    sl_recovery_phrase_encode(key, words.number);
    for (unsigned i = 0; i < SL_PHRASE_LENGTH; i++)
        (void)snprintf(words.word[i], sizeof words.word[i], "%s",
                       sl_bip39_get_word(words.number[i] - 1));
    return words;
}

/* Two lists that differ in one word, pass the check and have one recipient; the twin is tried
 * first. */
static void find_twins(size_t way, struct sl_phrase *own, struct sl_phrase *twin)
{
    uint8_t key[SL_AGE_X25519_BYTES] = { 0 };

    for (uint32_t n = 0;; n++) {
        memcpy(key + 8, &n, sizeof n);
        key[PASSED_OVER[way].byte] = 0;
        *twin = words_of_key(key);
        key[PASSED_OVER[way].byte] = PASSED_OVER[way].bits;
        *own = words_of_key(key);
        if (own->number[SL_PHRASE_LENGTH - 1] == twin->number[SL_PHRASE_LENGTH - 1])
            return;
    }
}

/* WORDS-4 */
static void words__of_the_same_recipient_are_not_the_same_person(void)
{
    for (size_t way = 0; way < sizeof PASSED_OVER / sizeof *PASSED_OVER; way++) {
        struct sl_phrase own, twin;
        struct team c;

        team_bare(&c, 1, 1);
        find_twins(way, &own, &twin);
        CHECK_EQ(come_back(&c, "own", said(&own, 0, ""), NULL), SL_OK);
        const char *card = team_paper(&c, "own", "card");
        CHECK_EQ(come_back(&c, "unread", said(&own, PASSED_OVER[way].word, "?"), card), SL_OK);
        CHECK_EQ(test_words(&c, "unread", said(&own, 0, ""), NULL), SL_OK);
        CHECK_EQ(come_back(&c, "miswritten", said(&twin, 0, ""), card), SL_OK);
        CHECK_EQ(test_words(&c, "miswritten", said(&own, 0, ""), NULL), SL_OK);
        team_forget(&c, "own", "card");
        CHECK_EQ(come_back(&c, "own", said(&twin, 0, ""), NULL), SL_E_REFUSED);
        team_end(&c);
    }
}

/* WORDS-6: the reversed phrase passes the checksum too, so only a known key reveals the mistake. */
static void words__in_a_wrong_order_that_passes_the_checksum_are_noticed(void)
{
    uint8_t key[SL_AGE_X25519_BYTES], other[SL_AGE_X25519_BYTES];
    struct sl_phrase own, reversed;
    uint32_t n = 0;
    struct team c;

    team_bare(&c, 1, 1);
    for (size_t i = 0; i < sizeof key; i++)
        key[i] = (uint8_t)(37 * i);
    do {
        n++;
        memcpy(key + 8, &n, sizeof n);
        own = words_of_key(key);
        for (unsigned i = 0; i < SL_PHRASE_LENGTH; i++)
            reversed.number[i] = own.number[SL_PHRASE_LENGTH - 1 - i];
    } while (!sl_recovery_phrase_decode(reversed.number, other));
    reversed = words_of_key(other);
    CHECK_EQ(come_back(&c, "own", said(&own, 0, ""), NULL), SL_OK);
    CHECK_EQ(test_words(&c, "own", said(&reversed, 0, ""), NULL), SL_E_REFUSED);
    CHECK(strcmp(c.w.err.kind, "phrase-reversed") == 0);
    CHECK_EQ(come_back(&c, "new", said(&reversed, 0, ""), team_paper(&c, "own", "card")), SL_OK);
    CHECK(world_said(&c.w, "from the right"));
    CHECK_EQ(test_words(&c, "new", said(&own, 0, ""), NULL), SL_OK);
    team_end(&c);
}

static const struct check_case cases[] = {
    CASE(words__that_are_wrong_are_named_by_their_place),
    CASE(words__at_a_terminal_are_asked_for_until_each_is_one),
    CASE(words__that_a_card_knows_are_put_right),
    CASE(words__in_a_wrong_order_that_passes_the_checksum_are_noticed),
    CASE(words__of_the_same_recipient_are_not_the_same_person),
};

int main(void)
{
    return check_run(cases, sizeof cases / sizeof *cases);
}
