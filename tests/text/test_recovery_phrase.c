/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The words of a key as people type them. Ana's key is that of docs/format/people.md: 32 times 50.
 */
#include "base/os.h"
#include "check.h"
#include "crypto/recovery_phrase.h"
#include "text/phrase_input.h"

#define PHRASE "expect little beef pass agree choice donor anxiety "
#define ANA    PHRASE PHRASE "expect little beef pass agree choice donor biology"

static const uint8_t KEY[SL_AGE_X25519_BYTES] = {
    0x50, 0x50, 0x50, 0x50, 0x50, 0x50, 0x50, 0x50, 0x50, 0x50, 0x50, 0x50, 0x50, 0x50, 0x50, 0x50,
    0x50, 0x50, 0x50, 0x50, 0x50, 0x50, 0x50, 0x50, 0x50, 0x50, 0x50, 0x50, 0x50, 0x50, 0x50, 0x50,
};

static struct sl_view view(const char *s)
{
    return (struct sl_view){ (const uint8_t *)s, strlen(s) };
}

/* One word alone. */
static struct sl_phrase_word one(const char *typed)
{
    struct sl_phrase_word w = { 0 };
    size_t count = 0;

    CHECK_EQ(sl_phrase_parse_words(view(typed), 1, &w, &count, NULL), SL_OK);
    CHECK_EQ(count, 1);
    return w;
}

static bool is_anas(const char *typed)
{
    struct sl_phrase_word words[SL_RECOVERY_PHRASE_LENGTH] = { 0 };
    unsigned numbers[SL_RECOVERY_PHRASE_LENGTH];
    uint8_t key[SL_AGE_X25519_BYTES];
    size_t count = 0;

    if (sl_phrase_parse_words(view(typed), SL_RECOVERY_PHRASE_LENGTH, words, &count, NULL) !=
            SL_OK ||
        count != SL_RECOVERY_PHRASE_LENGTH)
        return false;
    for (size_t i = 0; i < SL_RECOVERY_PHRASE_LENGTH; i++)
        numbers[i] = words[i].number;
    return sl_recovery_phrase_decode(numbers, key) && memcmp(key, KEY, sizeof key) == 0;
}

/* Digits of another script, from its zero on. */
static void in_digits(uint32_t zero, const char *before, char *ret, size_t room)
{
    unsigned numbers[SL_RECOVERY_PHRASE_LENGTH];
    size_t used = 0;

    sl_recovery_phrase_encode(KEY, numbers);
    for (size_t i = 0; i < SL_RECOVERY_PHRASE_LENGTH; i++) {
        char decimal[8];
        (void)snprintf(decimal, sizeof decimal, "%u", numbers[i]);
        used += (size_t)snprintf(ret + used, room - used, "%s", before);
        for (const char *d = decimal; *d != '\0'; d++) {
            uint32_t p = zero + (uint32_t)(*d - '0');
            if (p < 0x80)
                ret[used++] = (char)p;
            else if (p < 0x800)
                used += (size_t)snprintf(ret + used, room - used, "%c%c", (int)(0xc0 | p >> 6),
                                         (int)(0x80 | (p & 0x3f)));
            else
                used += (size_t)snprintf(ret + used, room - used, "%c%c%c", (int)(0xe0 | p >> 12),
                                         (int)(0x80 | (p >> 6 & 0x3f)), (int)(0x80 | (p & 0x3f)));
        }
        ret[used++] = i % 5 == 4 ? '\n' : ' ';
    }
    ret[used] = '\0';
}

/* WORDS-1 */
static void typed__is_read_however_it_comes(void)
{
    char text[2000];

    CHECK(is_anas(ANA));
    CHECK(is_anas("EXPE Litt, beef  pass\n\tagre;choi donor anxi expe\r\nlittl beef pass agre choi "
                  "dono anxie expec litt beef pass agree choic donor biol\n"));
    CHECK(
        is_anas("\xe2\x80\x8f" ANA "\xc2\xa0\xe2\x81\xa9")); /* marks of direction, a wide blank */
    in_digits('0', "", text, sizeof text);
    CHECK(is_anas(text));
    in_digits(0x6f0, "\xe2\x80\x8f", text, sizeof text); /* Persian, as a phone sends it */
    CHECK(is_anas(text));
    in_digits(0x660, "", text, sizeof text); /* Arabic */
    CHECK(is_anas(text));
    in_digits(0x966, "", text, sizeof text); /* Devanagari */
    CHECK(is_anas(text));
    in_digits(0x1a90, "", text, sizeof text); /* Tai Tham: a second row right behind the first */
    CHECK(is_anas(text));
    CHECK_EQ(one("\xef\xbc\x92\xef\xbc\x90\xef\xbc\x94\xef\xbc\x98").number, 2048); /* wide */
    CHECK_EQ(one("\xdb\xb1").number, 1);
    CHECK_EQ(one("zo\xc3\xb3").number, 2048); /* a keyboard that adds accents */
}

static void typed__mixes_words_and_numbers(void)
{
    CHECK(
        is_anas("eyebrow obscure acid below decade inmate advance burger fiber obscure acid below "
                "decade inmate advance burger fiber obscure acid below \xdb\xb4\xdb\xb5\xdb\xb1 "
                "inmate advance carry") == (one("decade").number == 451));
    CHECK_EQ(one("0001").number, 1);
}

static bool near_are(const struct sl_phrase_word *w, const char *const *want)
{
    unsigned i = 0;

    while (i < w->suggestion_count && want[i] != NULL &&
           strcmp(sl_bip39_get_word(w->suggestions[i] - 1), want[i]) == 0)
        i++;
    return w->number == 0 && i == w->suggestion_count && want[i] == NULL;
}

/* WORDS-2 */
static void typed__names_what_is_one_edit_away(void)
{
    static const struct {
        const char *typed, *near[SL_PHRASE_SUGGESTIONS_MAX + 1];
    } typos[] = {
        { "aple", { "able", "apple", "maple" } },
        { "wiat", { "wait", "what" } },
        { "abandom", { "abandon" } },
        { "zzzz", { NULL } },
        { "\xd9\x82\xd9\x84\xd8\xa8", { NULL } }, /* a Persian word */
        { "2049", { NULL } },
        { "0", { NULL } },
        { "99999999999999999999", { NULL } },
        { "7fly", { NULL } },
        { "abcdefghijklmnopqrstuvwxyzabcdefghijklmnopqrstuvwxyz", { NULL } },
    };

    for (size_t i = 0; i < sizeof typos / sizeof *typos; i++) {
        struct sl_phrase_word w = one(typos[i].typed);
        printf("# %s\n", typos[i].typed);
        CHECK(near_are(&w, typos[i].near));
        CHECK(strcmp(w.typed, typos[i].near[0] != NULL ? typos[i].typed : "") == 0);
    }
}

static void typed__counts_all_and_keeps_no_more_than_there_is_room(void)
{
    struct sl_phrase_word w[2] = { 0 };
    size_t count = 7;

    CHECK_EQ(sl_phrase_parse_words(view("fly fox move"), 2, w, &count, NULL), SL_OK);
    CHECK_EQ(count, 3);
    CHECK_EQ(sl_phrase_parse_words(view(" \n, "), 2, w, &count, NULL), SL_OK);
    CHECK_EQ(count, 0);
    CHECK_EQ(sl_phrase_parse_words(view("\xff\xfe"), 2, w, &count, NULL), SL_E_USAGE);
    CHECK(one("?").unknown && one("\xd8\x9f").unknown && one("??").unknown);
    CHECK(!one("fly?").unknown);
}

static const struct check_case cases[] = {
    CASE(typed__is_read_however_it_comes),
    CASE(typed__mixes_words_and_numbers),
    CASE(typed__names_what_is_one_edit_away),
    CASE(typed__counts_all_and_keeps_no_more_than_there_is_room),
};

int main(void)
{
    CHECK_EQ(sl_crypto_init(sl_os_real(), NULL), SL_OK);
    return check_run(cases, sizeof cases / sizeof *cases);
}
