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

#define NUMBER_LEAST 7u /* digits of a telephone */
#define NUMBER_LAST  9u /* ... that stay, whatever is dialled before them */
#define ROOM         (SL_JOINT_NAME_MAX + 1u)

static uint64_t hash_of(const char *text)
{
    uint8_t hash[SL_SHA256_BYTES];
    uint64_t some = 0;

    if (text[0] == '\0')
        return 0;
    sl_sha256_of(sl_view_of(text), hash);
    memcpy(&some, hash, sizeof some);
    return some;
}

static uint32_t next_point(struct sl_view *in, struct sl_view *bytes)
{
    size_t len = 0;
    uint32_t point = sl_utf8_point(*in, &len);

    *bytes = (struct sl_view){ in->at, len > 0 ? len : 1 };
    *in = (struct sl_view){ in->at + bytes->len, in->len - bytes->len };
    return point;
}

/* ---- the name ---- */

/* Arabic letters that people write with their sign or without; NULL: it stays. */
static const char *bare_letter(uint32_t point)
{
    switch (point) {
    case 0x622:
    case 0x623:
    case 0x625: return "\u0627"; /* alef */
    case 0x624: return "\u0648"; /* waw */
    case 0x626: return "\u06cc"; /* ye */
    case 0x629:
    case 0x6c0: return "\u0647"; /* he */
    default: return NULL;
    }
}

/* Words with one blank between them, no signs, and one letter for two of a kind: Mohamad is
 * Mohammad. Never longer than the name. */
static void simplify(struct sl_view name, char ret[ROOM])
{
    uint32_t before = 0;

    while (name.len > 0) {
        struct sl_view bytes;
        uint32_t point = next_point(&name, &bytes);
        bool sign = (point < 0x80 && !isalnum((int)point)) || point == 0x60c || point == 0x2019;
        point = sign ? ' ' : point < 0x80 ? (uint32_t)tolower((int)point) : point;
        if (sign || bare_letter(point) != NULL)
            bytes = sl_view_of(sign ? " " : bare_letter(point));
        if (point == before && sl_digit(point) > 9)
            continue;
        memcpy(ret, bytes.at, bytes.len);
        ret += bytes.len;
        before = point;
    }
    *ret = '\0';
}

static void name_traits(struct sl_view name, struct sl_traits *ret)
{
    char words[ROOM], alike[ROOM], *rest = NULL;

    simplify(name, words);
    sl_alike(words, alike);
    ret->letters = hash_of(alike);
    for (const char *word = strtok_r(words, " ", &rest); word != NULL;
         word = strtok_r(NULL, " ", &rest)) {
        sl_alike(word, alike);
        ret->words += hash_of(alike); /* a sum has no order */
    }
    sl_wipe(words, sizeof words);
    sl_wipe(alike, sizeof alike);
}

/* ---- the way to reach them: "ask Ana" is that of many, and has no trait ---- */

static void add_contact(struct sl_traits *t, const char *whole, const char *shortened)
{
    if (t->contact_count < SL_CONTACTS_MAX)
        t->contacts[t->contact_count++] = (struct sl_contact){ hash_of(whole), hash_of(shortened) };
}

/* The ASCII character that a phone's keyboard means; 0 for an invisible mark. */
static uint32_t folded(uint32_t point)
{
    if (point >= 0xff01 && point <= 0xff5e) /* full width */
        point -= 0xfee0;
    if (sl_digit(point) <= 9)
        return '0' + sl_digit(point);
    if (point == 0xa0 || point == 0x202f)
        return ' ';
    if (point >= 0x2010 && point <= 0x2015)
        return '-';
    if (point == 0x60c || point == 0x61b || point == 0xab || point == 0xbb ||
        (point >= 0x2018 && point <= 0x201f)) /* commas and quotation marks */
        return ',';
    if (point == 0x61c || (point >= 0x200b && point <= 0x200f) ||
        (point >= 0x202a && point <= 0x202e) || (point >= 0x2066 && point <= 0x2069))
        return 0;
    return point < 0x80 ? (uint32_t)tolower((int)point) : point;
}

static uint32_t hex_digit(uint8_t digit)
{
    return (uint32_t)(isdigit(digit) ? digit - '0' : tolower(digit) - 'a' + 10);
}

/* Lower case, ASCII digits and punctuation, and %XX decoded. Never longer than `reach`. */
static void fold(struct sl_view reach, char ret[ROOM])
{
    while (reach.len > 0) {
        struct sl_view bytes;
        uint32_t point = folded(next_point(&reach, &bytes));
        if (point == '%' && reach.len >= 2 && isxdigit(reach.at[0]) && isxdigit(reach.at[1])) {
            point = hex_digit(reach.at[0]) * 16 + hex_digit(reach.at[1]);
            reach = (struct sl_view){ reach.at + 2, reach.len - 2 };
            *ret++ = (char)(point > 0 ? point : ' ');
        } else if (point >= 0x80) {
            memcpy(ret, bytes.at, bytes.len);
            ret += bytes.len;
        } else if (point > 0) {
            *ret++ = (char)point;
        }
    }
    *ret = '\0';
}

/* Every telephone number. Some countries have one digit less than NUMBER_LAST. */
static void add_numbers(const char *text, struct sl_traits *t)
{
    char digits[ROOM];

    while (*text != '\0') {
        size_t count = 0;
        text += strcspn(text, "0123456789");
        for (; *text != '\0' && strchr("0123456789 -().", *text) != NULL; text++)
            if (isdigit((unsigned char)*text))
                digits[count++] = *text;
        digits[count] = '\0';
        if (count >= NUMBER_LAST)
            add_contact(t, digits + count - NUMBER_LAST, digits + count - NUMBER_LAST + 1);
        else if (count >= NUMBER_LEAST)
            add_contact(t, digits, "");
    }
    sl_wipe(digits, sizeof digits);
}

static bool starts_with(const char *text, const char *start)
{
    return strncmp(text, start, strlen(start)) == 0;
}

static void trim_end(char *word)
{
    for (size_t len = strlen(word); len > 0 && strchr("/.:!?#", word[len - 1]) != NULL; len--)
        word[len - 1] = '\0';
}

/* An app adds these to a link each time that it is shared. */
static void cut_tracking(char *link)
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

/* `link` has no scheme. Its last segment is usually the name of the account. */
static void add_link(char *link, struct sl_traits *t)
{
    static const char *const hosts[][2] = { { "telegram.me/", "t.me/" },
                                            { "twitter.com/", "x.com/" },
                                            { "fb.com/", "facebook.com/" } };
    char whole[ROOM + 16], handle[ROOM + 1] = "";
    const char *host = "";

    cut_tracking(link);
    trim_end(link);
    if (starts_with(link, "www.") || (starts_with(link, "m.") && !starts_with(link, "m.me/")))
        link = strchr(link, '.') + 1;
    const char *last = strrchr(link, '/');
    if (last != NULL)
        (void)snprintf(handle, sizeof handle, "@%.*s", (int)ROOM - 1, last + 1 + (last[1] == '@'));
    for (size_t i = 0; i < sizeof hosts / sizeof *hosts && host[0] == '\0'; i++)
        if (starts_with(link, hosts[i][0])) {
            host = hosts[i][1];
            link += strlen(hosts[i][0]);
        }
    (void)snprintf(whole, sizeof whole, "%.15s%.*s", host, (int)ROOM - 1, link);
    if (whole[0] != '\0')
        add_contact(t, whole, handle);
    sl_wipe(whole, sizeof whole);
    sl_wipe(handle, sizeof handle);
}

/* Whether it begins with a host name such as t.me, and not with "p.m." or "18.30". */
static bool has_host(const char *word)
{
    const size_t len = strcspn(word, "/:?#");
    const char *dot = memrchr(word, '.', len);

    return dot != NULL && dot > word && memchr(word, '@', len) == NULL &&
           isalpha((unsigned char)dot[1]) && isalpha((unsigned char)dot[2]);
}

/* A link, a mail address or an @name; other words are no contact. */
static void add_word(char *word, struct sl_traits *t)
{
    const size_t label = strcspn(word, ":/.@"); /* https://, mailto:, Telegram: */
    const bool has_scheme = starts_with(word + label, "://");

    if (word[label] == ':' || word[label] == '/')
        word += label + strspn(word + label, ":/");
    trim_end(word);
    if (has_scheme || has_host(word)) {
        add_link(word, t);
        return;
    }
    const size_t len = strlen(word);
    if (len < 2 || strchr(word, '@') == NULL)
        return;
    if (word[len - 1] == '@') { /* as @name appears in a right-to-left line */
        memmove(word + 1, word, len - 1);
        word[0] = '@';
    }
    add_contact(t, word, "");
}

/* Letters beyond ASCII end a word, except in the path of a link. */
static void add_words(char *text, struct sl_traits *t)
{
    static const char separators[] = " ,;<>()[]\"'";
    bool dot = false, path = false;
    char *rest = NULL;

    for (char *at = text; *at != '\0'; at++) {
        if ((*at & 0x80) != 0 && !path)
            *at = ' ';
        const bool goes_on = strchr(separators, *at) == NULL;
        dot = goes_on && (dot || *at == '.');
        path = goes_on && (path || (dot && *at == '/'));
    }
    for (char *word = strtok_r(text, separators, &rest); word != NULL;
         word = strtok_r(NULL, separators, &rest))
        add_word(word, t);
}

void sl_traits_of(const struct sl_joint_name *n, struct sl_traits *ret)
{
    char reach[ROOM];

    *ret = (struct sl_traits){ 0 };
    name_traits(n->name, ret);
    fold(n->reach, reach);
    add_numbers(reach, ret);
    add_words(reach, ret);
    sl_wipe(reach, sizeof reach);
}

/* ---- comparing ---- */

static bool same(uint64_t a, uint64_t b)
{
    return a != 0 && a == b;
}

/* Two shortened forms are not compared: the same account name at two services is common. */
static bool same_contact(const struct sl_contact *a, const struct sl_contact *b)
{
    return same(a->whole, b->whole) || same(a->whole, b->shortened) || same(a->shortened, b->whole);
}

bool sl_are_twins(const struct sl_traits *a, const struct sl_traits *b)
{
    for (size_t i = 0; i < a->contact_count; i++)
        for (size_t k = 0; k < b->contact_count; k++)
            if (same_contact(&a->contacts[i], &b->contacts[k]))
                return true;
    return same(a->letters, b->letters) || same(a->words, b->words);
}
