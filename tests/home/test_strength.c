/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Passphrases that fall at once, and those that people may well choose.
 */
#include "home/passphrase_strength.h"

#include "check.h"
#include "crypto/secret.h"
#include "crypto/verification_code.h"

static bool is_weak(const char *text)
{
    return sl_passphrase_describe_weakness(
               (struct sl_view){ (const uint8_t *)text, strlen(text) }) != NULL;
}

static void passphrase__that_everybody_tries_is_weak(void)
{
    static const char *const weak[] = {
        "a",
        "abc",
        "tiger",
        "green app",
        "password",
        "Password123!",
        "P@ssw0rd2026",
        "passwordpassword",
        "iloveyou1234",
        "1234567890",
        "0987654321",
        "123123123123",
        "qwertyuiop",
        "QWERTZuiop1234",
        "1q2w3e4r5t6y",
        "aaaaaaaaaaaaaaaaaaaa",
        "abababababababab",
        "sunshine2026",
        "abcdefghijklm",
        "01.01.1985",
        "31-12-2026",
        "0176 4455667",
        "safelight safelight",
        "пароль",
        "яяяяяяяяяяяяяяяя",
        "Sommer2025",
        "йцукенгшщз",
        "мойпароль1",
        "۱۲۳۴۵۶۷۸۹۰۱۲",
        "١٢٣٤٥٦٧٨٩٠١٢",
        "۱۳۷۰/۰۱/۱۵",
        "رمز عبور ۱۲۳",
        "ضصثقفغعهخح",
        "سلام سلام سلام",
    };

    for (size_t i = 0; i < sizeof weak / sizeof *weak; i++) {
        if (!is_weak(weak[i]))
            printf("# taken: %s\n", weak[i]);
        CHECK(is_weak(weak[i]));
    }
}

static void passphrase__of_some_words_is_taken(void)
{
    static const char *const fair[] = {
        "green apples",
        "correct horse battery staple",
        "my grandmother's kitchen smelled of rye",
        "kV7#pq2zLw",
        "Der Hund schläft im Garten",
        "вчера шёл мокрый снег",
        "ホタルの光窓の雪書よむ月日",
        "دیروز باران می‌بارید",
    };

    for (size_t i = 0; i < sizeof fair / sizeof *fair; i++) {
        if (is_weak(fair[i]))
            printf("# refused: %s\n", fair[i]);
        CHECK(!is_weak(fair[i]));
    }
}

/* What is offered must be taken, and is another each time. */
static void passphrase__of_six_drawn_words_is_taken(void)
{
    char last[SL_VERIFICATION_CODE_BYTES] = "", words[SL_VERIFICATION_CODE_BYTES];

    for (unsigned i = 0; i < 2000; i++) {
        unsigned blanks = 0;
        sl_bip39_generate_passphrase(words);
        for (const char *at = words; *at != '\0'; at++)
            blanks += *at == ' ' ? 1 : 0;
        CHECK_EQ(blanks, SL_VERIFICATION_CODE_WORDS - 1);
        CHECK(!is_weak(words) && strcmp(words, last) != 0);
        memcpy(last, words, sizeof last);
    }
}

static void passphrase__of_any_length_is_judged(void)
{
    static char text[4097];

    memset(text, 'x', sizeof text - 1);
    CHECK(is_weak(text));
    CHECK(is_weak(""));
    for (size_t i = 0; i < sizeof text - 1; i++)
        text[i] = (char)(1 + (i * i * 31 + i) % 255); /* no UTF-8 at all */
    CHECK(!is_weak(text));
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(passphrase__that_everybody_tries_is_weak),
        CASE(passphrase__of_some_words_is_taken),
        CASE(passphrase__of_six_drawn_words_is_taken),
        CASE(passphrase__of_any_length_is_judged),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    return check_run(cases, sizeof cases / sizeof *cases);
}
