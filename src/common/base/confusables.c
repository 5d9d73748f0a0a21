/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reduces a name to a visual skeleton, to detect look-alike names. The tables cover look-alikes in
 * the alphabets that film crews commonly use; a warning does not need Unicode's full tables.
 */
#include "base/confusables.h"

#include <stddef.h>
#include <string.h>

#include "base/message.h"

struct
    run { /* letters that follow each other, each as the Latin one that it looks like; '.': none */
    uint32_t first;
    const char *as;
};

static const struct run RUNS[] = {
    { 0xc0, "aaaaaa.ceeeeiiii.nooooo.ouuuuy..aaaaaa.ceeeeiiii.nooooo.ouuuuy.y"
            "aaaaaaccccccccddddeeeeeeeeeegggggggghhhhiiiiiiiiii..jjkk.llllll."
            ".llnnnnnn...oooooo..rrrrrrsssssssstttt..uuuuuuuuuuuuwwyyyzzzzzz." },
    { 0x3b1, "ab..ezh.ik.mn.o.p..ty.x.." },        /* Greek */
    { 0x430, "a.b..e....k.mho.pcty.x.........." }, /* Cyrillic */
    { 0x450, "ee...siij...k.y." },
};

/* Blanks, marks that stand on the letter before them, and what shows nothing at all. */
static bool shows_nothing(uint32_t p)
{
    static const struct {
        uint32_t first, last;
    } none[] = { { 0x00, 0x20 },     { 0x7f, 0xa0 },     { 0xad, 0xad },     { 0x300, 0x36f },
                 { 0x61c, 0x61c },   { 0x640, 0x640 },   { 0x64b, 0x65f },   { 0x2000, 0x200f },
                 { 0x2028, 0x202f }, { 0x205f, 0x206f }, { 0x3000, 0x3000 }, { 0xfe00, 0xfe0f },
                 { 0xfeff, 0xfeff }, { 0x1680, 0x1680 }, { 0x2800, 0x2800 } };

    for (size_t i = 0; i < sizeof none / sizeof *none; i++)
        if (p >= none[i].first && p <= none[i].last)
            return true;
    return false;
}

uint32_t sl_persian(uint32_t point)
{
    switch (point) {
    case 0x0643: return 0x06a9; /* kaf */
    case 0x0649:                /* ye without dots, as it stands at a word's end */
    case 0x064a: return 0x06cc;
    default: return point >= 0x0660 && point <= 0x0669 ? point + 0x90 : point; /* digits */
    }
}

unsigned sl_digit(uint32_t point)
{
    uint32_t persian = sl_persian(point);

    if (persian >= 0x06f0 && persian <= 0x06f9)
        return persian - 0x06f0;
    return point >= '0' && point <= '9' ? point - '0' : 10;
}

static uint32_t small(uint32_t p)
{
    if ((p >= 'A' && p <= 'Z') || (p >= 0x391 && p <= 0x3a9) || (p >= 0x410 && p <= 0x42f))
        return p + 32;
    if (p >= 0x400 && p <= 0x40f)
        return p + 80;
    return sl_persian(p);
}

/* A capital I is an l to the eye, and an i to who reads aloud: all are one. */
static uint32_t drawn(uint32_t p)
{
    if (p == 'i' || p == '1' || p == '|')
        return 'l';
    return p == '0' ? 'o' : p;
}

static uint32_t plain(uint32_t p)
{
    if (p >= 0xff01 && p <= 0xff5e) /* as wide as a Chinese letter */
        p -= 0xfee0;
    p = small(p);
    for (size_t i = 0; i < sizeof RUNS / sizeof *RUNS; i++) {
        size_t at = p - RUNS[i].first;
        if (p >= RUNS[i].first && at < strlen(RUNS[i].as) && RUNS[i].as[at] != '.')
            return drawn((uint32_t)RUNS[i].as[at]);
    }
    return drawn(p);
}

void sl_alike(const char *name, char *ret)
{
    struct sl_view rest = sl_view_of(name);

    while (rest.len > 0) {
        size_t len = 0;
        uint32_t p = sl_utf8_point(rest, &len), as = len > 0 ? plain(p) : p;
        bool hidden = len > 0 && shows_nothing(p);
        len = len > 0 ? len : 1; /* a byte that is no UTF-8 stays */
        if (!hidden && as >= 0x80 && as < 0x800) {
            *ret++ = (char)(0xc0 | as >> 6);
            *ret++ = (char)(0x80 | (as & 0x3f));
        } else if (!hidden && as > 0 && as < 0x80) {
            *ret++ = (char)as;
        } else if (!hidden) {
            memcpy(ret, rest.at, len);
            ret += len;
        }
        rest.at += len;
        rest.len -= len;
    }
    *ret = '\0';
}
