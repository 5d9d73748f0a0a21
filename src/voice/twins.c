/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What two names of one person have in common (LETTER-8). See twins.h.
 */
#include "voice/twins.h"

#include <ctype.h>
#include <string.h>

#include "base/alike.h"
#include "base/say.h"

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
    ret->of[SL_TRAIT_LETTERS] = hash_of(alike);
    for (const char *word = strtok_r(words, " ", &rest); word != NULL;
         word = strtok_r(NULL, " ", &rest)) {
        sl_alike(word, alike);
        ret->of[SL_TRAIT_WORDS] += hash_of(alike); /* a sum has no order */
    }
    sl_wipe(words, sizeof words);
    sl_wipe(alike, sizeof alike);
}

/* ---- the way to reach them: "ask Ana" is that of many, and has no trait ---- */

/* The first telephone number, in any digits, whatever parts them. */
static uint64_t number_trait(struct sl_view reach)
{
    char digits[ROOM];
    size_t count = 0;

    while (reach.len > 0) {
        struct sl_view bytes;
        uint32_t point = next_point(&reach, &bytes);
        if (sl_digit(point) <= 9)
            digits[count++] = (char)('0' + sl_digit(point));
        else if (point < 0x80 && strchr(" -().", (int)point) != NULL)
            continue;
        else if (count >= NUMBER_LEAST)
            break;
        else
            count = 0;
    }
    digits[count] = '\0';
    uint64_t trait = count < NUMBER_LEAST
                         ? 0
                         : hash_of(digits + (count > NUMBER_LAST ? count - NUMBER_LAST : 0));
    sl_wipe(digits, sizeof digits);
    return trait;
}

/* The first word with an @ in it: of mail, or of a messenger. */
static uint64_t address_trait(struct sl_view reach)
{
    char words[ROOM], *rest = NULL;
    uint64_t trait = 0;

    for (size_t i = 0; i < reach.len; i++)
        words[i] = (char)(reach.at[i] < 0x80 ? tolower(reach.at[i]) : ' ');
    words[reach.len] = '\0';
    for (const char *word = strtok_r(words, " ,;:<>()", &rest); word != NULL && trait == 0;
         word = strtok_r(NULL, " ,;:<>()", &rest))
        if (strchr(word, '@') != NULL && word[1] != '\0')
            trait = hash_of(word);
    sl_wipe(words, sizeof words);
    return trait;
}

void sl_traits_of(const struct sl_joint_name *n, struct sl_traits *ret)
{
    *ret = (struct sl_traits){ 0 };
    name_traits(n->name, ret);
    ret->of[SL_TRAIT_NUMBER] = number_trait(n->reach);
    ret->of[SL_TRAIT_ADDRESS] = address_trait(n->reach);
}
