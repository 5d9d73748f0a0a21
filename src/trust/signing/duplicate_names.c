/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Normalises and hashes names and contact details, to find people who may have signed a joint
 * letter twice (LETTER-8).
 */
#include "signing/duplicate_names.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "base/confusables.h"
#include "base/message.h"

#define PHONE_DIGITS_MIN    7u /* minimum number of digits in a telephone number */
/* Only this many final digits of a telephone number are compared, because dialling prefixes
 * vary. */
#define PHONE_SUFFIX_DIGITS 9u
#define TEXT_SIZE           (SL_JOINT_NAME_MAX + 1u)

static uint64_t short_hash_of_text(const char *text)
{
    uint8_t hash[SL_SHA256_BYTES];
    uint64_t short_hash = 0;

    if (text[0] == '\0')
        return 0;
    sl_sha256_of(sl_view_of(text), hash);
    memcpy(&short_hash, hash, sizeof short_hash);
    return short_hash;
}

static uint32_t next_code_point(struct sl_view *in, struct sl_view *bytes)
{
    size_t len = 0;
    uint32_t code_point = sl_utf8_decode_char(*in, &len);

    *bytes = (struct sl_view){ in->at, len > 0 ? len : 1 };
    *in = (struct sl_view){ in->at + bytes->len, in->len - bytes->len };
    return code_point;
}

/* ---- Normalising and hashing a signer's name ---- */

/* People write some Arabic letters with or without their hamza or other mark. Returns the base
 * letter as UTF-8, or NULL for any other character. */
static const char *arabic_base_letter(uint32_t code_point)
{
    switch (code_point) {
    case 0x622:
    case 0x623:
    case 0x625: return "\u0627"; /* Arabic letter alef */
    case 0x624: return "\u0648"; /* Arabic letter waw */
    case 0x626: return "\u06cc"; /* Persian letter yeh */
    case 0x629:
    case 0x6c0: return "\u0647"; /* Arabic letter heh */
    default: return NULL;
    }
}

/* Replaces punctuation by single spaces and collapses doubled letters, so that "Mohammad" equals
 * "Mohamad". The result is never longer than `name`. */
static void simplify_spelling(struct sl_view name, char ret[TEXT_SIZE])
{
    uint32_t previous = 0;

    while (name.len > 0) {
        struct sl_view bytes;
        uint32_t code_point = next_code_point(&name, &bytes);
        bool is_separator = (code_point < 0x80 && !isalnum((int)code_point)) ||
                            code_point == 0x60c || code_point == 0x2019;
        code_point = is_separator        ? ' '
                     : code_point < 0x80 ? (uint32_t)tolower((int)code_point)
                                         : code_point;
        if (is_separator || arabic_base_letter(code_point) != NULL)
            bytes = sl_view_of(is_separator ? " " : arabic_base_letter(code_point));
        if (code_point == previous && sl_confusables_digit_value(code_point) > 9)
            continue;
        memcpy(ret, bytes.at, bytes.len);
        ret += bytes.len;
        previous = code_point;
    }
    *ret = '\0';
}

static void compute_name_hashes(struct sl_view name, struct sl_duplicate_traits *ret)
{
    char normalised[TEXT_SIZE], skeleton[TEXT_SIZE], *rest = NULL;

    simplify_spelling(name, normalised);
    sl_confusables_skeleton(normalised, skeleton);
    ret->letters_hash = short_hash_of_text(skeleton);
    for (const char *token = strtok_r(normalised, " ", &rest); token != NULL;
         token = strtok_r(NULL, " ", &rest)) {
        sl_confusables_skeleton(token, skeleton);
        /* Adding the hashes makes the order of the words irrelevant. */
        ret->tokens_hash += short_hash_of_text(skeleton);
    }
    sl_wipe(normalised, sizeof normalised);
    sl_wipe(skeleton, sizeof skeleton);
}

/* ---- Normalising and hashing a signer's contact details ---- */

static void add_contact_hash(struct sl_duplicate_traits *t, const char *full, const char *shortened)
{
    if (t->contact_count < SL_CONTACT_HASHES_MAX)
        t->contacts[t->contact_count++] =
            (struct sl_contact_hash){ short_hash_of_text(full), short_hash_of_text(shortened) };
}

/* Maps the variants of digits, spaces and punctuation that phone keyboards produce to lower-case
 * ASCII. Returns 0 for an invisible mark. */
static uint32_t fold_keyboard_variants(uint32_t code_point)
{
    if (code_point >= 0xff01 && code_point <= 0xff5e) /* These are the full-width forms of ASCII. */
        code_point -= 0xfee0;
    if (sl_confusables_digit_value(code_point) <= 9)
        return '0' + sl_confusables_digit_value(code_point);
    if (code_point == 0xa0 || code_point == 0x202f)
        return ' ';
    if (code_point >= 0x2010 && code_point <= 0x2015)
        return '-';
    /* These are the Arabic comma and semicolon, and quotation marks. */
    if (code_point == 0x60c || code_point == 0x61b || code_point == 0xab || code_point == 0xbb ||
        (code_point >= 0x2018 && code_point <= 0x201f))
        return ',';
    if (code_point == 0x61c || (code_point >= 0x200b && code_point <= 0x200f) ||
        (code_point >= 0x202a && code_point <= 0x202e) ||
        (code_point >= 0x2066 && code_point <= 0x2069))
        return 0;
    return code_point < 0x80 ? (uint32_t)tolower((int)code_point) : code_point;
}

static uint32_t hex_digit_value(uint8_t digit)
{
    return (uint32_t)(isdigit(digit) ? digit - '0' : tolower(digit) - 'a' + 10);
}

/* Converts to lower case and to ASCII digits and punctuation, and decodes %XX escapes. The result
 * is never longer than `contact`. */
static void normalise_contact_text(struct sl_view contact, char ret[TEXT_SIZE])
{
    while (contact.len > 0) {
        struct sl_view bytes;
        uint32_t code_point = fold_keyboard_variants(next_code_point(&contact, &bytes));
        if (code_point == '%' && contact.len >= 2 && isxdigit(contact.at[0]) &&
            isxdigit(contact.at[1])) {
            code_point = hex_digit_value(contact.at[0]) * 16 + hex_digit_value(contact.at[1]);
            contact = (struct sl_view){ contact.at + 2, contact.len - 2 };
            *ret++ = (char)(code_point > 0 ? code_point : ' ');
        } else if (code_point >= 0x80) {
            memcpy(ret, bytes.at, bytes.len);
            ret += bytes.len;
        } else if (code_point > 0) {
            *ret++ = (char)code_point;
        }
    }
    *ret = '\0';
}

/* Adds the last PHONE_SUFFIX_DIGITS digits of every telephone number in the text. Its short form
 * has one digit less, because numbers in some countries are one digit shorter. */
static void add_phone_numbers(const char *text, struct sl_duplicate_traits *t)
{
    char digits[TEXT_SIZE];

    while (*text != '\0') {
        size_t count = 0;
        text += strcspn(text, "0123456789");
        for (; *text != '\0' && strchr("0123456789 -().", *text) != NULL; text++)
            if (isdigit((unsigned char)*text))
                digits[count++] = *text;
        digits[count] = '\0';
        if (count >= PHONE_SUFFIX_DIGITS)
            add_contact_hash(t, digits + count - PHONE_SUFFIX_DIGITS,
                             digits + count - PHONE_SUFFIX_DIGITS + 1);
        else if (count >= PHONE_DIGITS_MIN)
            add_contact_hash(t, digits, "");
    }
    sl_wipe(digits, sizeof digits);
}

static bool starts_with(const char *text, const char *start)
{
    return strncmp(text, start, strlen(start)) == 0;
}

static void trim_trailing_punctuation(char *token)
{
    for (size_t len = strlen(token); len > 0 && strchr("/.:!?#", token[len - 1]) != NULL; len--)
        token[len - 1] = '\0';
}

/* Apps add these query parameters each time a link is shared, so two links to one account would
 * differ. */
static void strip_tracking_parameters(char *link)
{
    static const char *const keys[] = { "utm_", "igsh", "fbclid=", "mibextid=", "si=",  "s=",
                                        "t=",   "ref=", "hl=",     "lang=",     "text=" };

    for (char *at = strpbrk(link, "?&"); at != NULL; at = strpbrk(at + 1, "?&"))
        for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
            if (starts_with(at + 1, keys[i])) {
                *at = '\0';
                return;
            }
}

/* The caller has removed the URL scheme from `link`. The last segment of its path is usually the
 * account's name, and is also added as "@name". */
static void add_contact_link(char *link, struct sl_duplicate_traits *t)
{
    static const char *const hosts[][2] = { { "telegram.me/", "t.me/" },
                                            { "twitter.com/", "x.com/" },
                                            { "fb.com/", "facebook.com/" } };
    char full[TEXT_SIZE + 16], handle[TEXT_SIZE + 1] = "";
    const char *host = "";

    strip_tracking_parameters(link);
    trim_trailing_punctuation(link);
    if (starts_with(link, "www.") || (starts_with(link, "m.") && !starts_with(link, "m.me/")))
        link = strchr(link, '.') + 1;
    const char *last = strrchr(link, '/');
    if (last != NULL)
        (void)snprintf(handle, sizeof handle, "@%.*s", (int)TEXT_SIZE - 1,
                       last + 1 + (last[1] == '@'));
    for (size_t i = 0; i < sizeof hosts / sizeof *hosts && host[0] == '\0'; i++)
        if (starts_with(link, hosts[i][0])) {
            host = hosts[i][1];
            link += strlen(hosts[i][0]);
        }
    (void)snprintf(full, sizeof full, "%.15s%.*s", host, (int)TEXT_SIZE - 1, link);
    if (full[0] != '\0')
        add_contact_hash(t, full, handle);
    sl_wipe(full, sizeof full);
    sl_wipe(handle, sizeof handle);
}

/* Returns whether the token begins with a host name such as "t.me". "p.m." and "18.30" do not
 * count. */
static bool starts_with_host_name(const char *token)
{
    const size_t len = strcspn(token, "/:?#");
    const char *dot = memrchr(token, '.', len);

    return dot != NULL && dot > token && memchr(token, '@', len) == NULL &&
           isalpha((unsigned char)dot[1]) && isalpha((unsigned char)dot[2]);
}

/* Adds a link, a mail address or an @name. Other text is ignored, because many signers may give the
 * same hint, such as "ask Ana". */
static void add_token_if_contact(char *token, struct sl_duplicate_traits *t)
{
    /* Find the end of a prefix such as "https://", "mailto:" or "Telegram:". */
    const size_t label = strcspn(token, ":/.@");
    const bool has_scheme = starts_with(token + label, "://");

    if (token[label] == ':' || token[label] == '/')
        token += label + strspn(token + label, ":/");
    trim_trailing_punctuation(token);
    if (has_scheme || starts_with_host_name(token)) {
        add_contact_link(token, t);
        return;
    }
    const size_t len = strlen(token);
    if (len < 2 || strchr(token, '@') == NULL)
        return;
    /* In a right-to-left line, "@name" appears as "name@". Move the '@' to the front. */
    if (token[len - 1] == '@') {
        memmove(token + 1, token, len - 1);
        token[0] = '@';
    }
    add_contact_hash(t, token, "");
}

/* Splits the text into tokens, and adds those that are contact details. A non-ASCII character ends
 * a token, except in the path of a link. */
static void add_online_contacts(char *text, struct sl_duplicate_traits *t)
{
    static const char separators[] = " ,;<>()[]\"'";
    bool seen_dot = false, in_path = false;
    char *rest = NULL;

    for (char *at = text; *at != '\0'; at++) {
        if ((*at & 0x80) != 0 && !in_path)
            *at = ' ';
        const bool in_token = strchr(separators, *at) == NULL;
        seen_dot = in_token && (seen_dot || *at == '.');
        in_path = in_token && (in_path || (seen_dot && *at == '/'));
    }
    for (char *token = strtok_r(text, separators, &rest); token != NULL;
         token = strtok_r(NULL, separators, &rest))
        add_token_if_contact(token, t);
}

void sl_duplicate_traits_from_signer(const struct sl_joint_name *n, struct sl_duplicate_traits *ret)
{
    char contact[TEXT_SIZE];

    *ret = (struct sl_duplicate_traits){ 0 };
    compute_name_hashes(n->name, ret);
    normalise_contact_text(n->contact, contact);
    add_phone_numbers(contact, ret);
    add_online_contacts(contact, ret);
    sl_wipe(contact, sizeof contact);
}

/* ---- Comparing two signers ---- */

static bool nonzero_hashes_equal(uint64_t a, uint64_t b)
{
    return a != 0 && a == b;
}

/* Two short forms such as "@sara" are not compared with each other, because different people often
 * have the same account name at two services. */
static bool contacts_match(const struct sl_contact_hash *a, const struct sl_contact_hash *b)
{
    return nonzero_hashes_equal(a->full, b->full) || nonzero_hashes_equal(a->full, b->shortened) ||
           nonzero_hashes_equal(a->shortened, b->full);
}

bool sl_duplicate_traits_match(const struct sl_duplicate_traits *a,
                               const struct sl_duplicate_traits *b)
{
    for (size_t i = 0; i < a->contact_count; i++)
        for (size_t k = 0; k < b->contact_count; k++)
            if (contacts_match(&a->contacts[i], &b->contacts[k]))
                return true;
    return nonzero_hashes_equal(a->letters_hash, b->letters_hash) ||
           nonzero_hashes_equal(a->tokens_hash, b->tokens_hash);
}
