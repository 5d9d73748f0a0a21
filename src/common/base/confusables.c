/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reduces a name to a visual skeleton, to detect look-alike names. The tables cover look-alikes in
 * the alphabets that film crews commonly use; a warning does not need Unicode's full tables.
 */
#include "base/confusables.h"

#include <stddef.h>
#include <string.h>

#include "base/message.h"

/* Maps consecutive code points to the Latin letters that they resemble; '.' means none. */
struct lookalike_range {
    uint32_t first;
    const char *latin;
};

static const struct lookalike_range LOOKALIKES[] = {
    { 0xc0, "aaaaaa.ceeeeiiii.nooooo.ouuuuy..aaaaaa.ceeeeiiii.nooooo.ouuuuy.y"
            "aaaaaaccccccccddddeeeeeeeeeegggggggghhhhiiiiiiiiii..jjkk.llllll."
            ".llnnnnnn...oooooo..rrrrrrsssssssstttt..uuuuuuuuuuuuwwyyyzzzzzz." },
    { 0x3b1, "ab..ezh.ik.mn.o.p..ty.x.." },        /* Greek letters */
    { 0x430, "a.b..e....k.mho.pcty.x.........." }, /* Cyrillic letters */
    { 0x450, "ee...siij...k.y." },
};

/* Returns whether `point` is a space, a combining mark or an invisible character. */
static bool is_ignorable(uint32_t point)
{
    static const struct {
        uint32_t first, last;
    } ranges[] = { { 0x00, 0x20 },     { 0x7f, 0xa0 },     { 0xad, 0xad },     { 0x300, 0x36f },
                   { 0x61c, 0x61c },   { 0x640, 0x640 },   { 0x64b, 0x65f },   { 0x2000, 0x200f },
                   { 0x2028, 0x202f }, { 0x205f, 0x206f }, { 0x3000, 0x3000 }, { 0xfe00, 0xfe0f },
                   { 0xfeff, 0xfeff }, { 0x1680, 0x1680 }, { 0x2800, 0x2800 } };

    for (size_t i = 0; i < sizeof ranges / sizeof *ranges; i++)
        if (point >= ranges[i].first && point <= ranges[i].last)
            return true;
    return false;
}

uint32_t sl_confusables_arabic_to_persian(uint32_t point)
{
    switch (point) {
    case 0x0643: return 0x06a9; /* The Arabic letter kaf becomes the Persian one. */
    case 0x0649: /* This is the Arabic letter ye without dots, as written at the end of a word. */
    case 0x064a: return 0x06cc;
    /* Arabic digits become Persian digits. */
    default: return point >= 0x0660 && point <= 0x0669 ? point + 0x90 : point;
    }
}

unsigned sl_confusables_digit_value(uint32_t point)
{
    uint32_t persian = sl_confusables_arabic_to_persian(point);

    if (persian >= 0x06f0 && persian <= 0x06f9)
        return persian - 0x06f0;
    return point >= '0' && point <= '9' ? point - '0' : 10;
}

static uint32_t fold_letter(uint32_t point)
{
    if ((point >= 'A' && point <= 'Z') || (point >= 0x391 && point <= 0x3a9) ||
        (point >= 0x410 && point <= 0x42f))
        return point + 32;
    if (point >= 0x400 && point <= 0x40f)
        return point + 80;
    return sl_confusables_arabic_to_persian(point);
}

/* A capital I looks like l, but is read aloud as i, so all three count as one letter. */
static uint32_t merge_ascii_lookalikes(uint32_t point)
{
    if (point == 'i' || point == '1' || point == '|')
        return 'l';
    return point == '0' ? 'o' : point;
}

static uint32_t to_skeleton_character(uint32_t point)
{
    /* Full-width forms, as used in Chinese text, become ASCII. */
    if (point >= 0xff01 && point <= 0xff5e)
        point -= 0xfee0;
    point = fold_letter(point);
    for (size_t i = 0; i < sizeof LOOKALIKES / sizeof *LOOKALIKES; i++) {
        size_t at = point - LOOKALIKES[i].first;
        if (point >= LOOKALIKES[i].first && at < strlen(LOOKALIKES[i].latin) &&
            LOOKALIKES[i].latin[at] != '.')
            return merge_ascii_lookalikes((uint32_t)LOOKALIKES[i].latin[at]);
    }
    return merge_ascii_lookalikes(point);
}

void sl_confusables_skeleton(const char *name, char *ret)
{
    struct sl_view rest = sl_view_of(name);

    while (rest.len > 0) {
        size_t len = 0;
        uint32_t point = sl_utf8_decode_char(rest, &len),
                 mapped = len > 0 ? to_skeleton_character(point) : point;
        bool omitted = len > 0 && is_ignorable(point);
        len = len > 0 ? len : 1; /* A byte that is not valid UTF-8 is copied unchanged. */
        if (!omitted && mapped >= 0x80 && mapped < 0x800) {
            *ret++ = (char)(0xc0 | mapped >> 6);
            *ret++ = (char)(0x80 | (mapped & 0x3f));
        } else if (!omitted && mapped > 0 && mapped < 0x80) {
            *ret++ = (char)mapped;
        } else if (!omitted) {
            memcpy(ret, rest.at, len);
            ret += len;
        }
        rest.at += len;
        rest.len -= len;
    }
    *ret = '\0';
}
