/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Composes the report on a card's names: the camera type, the number of clips, and remarks. There
 * is one sentence for each kind of remark, not for each clip; it names up to SL_MAKER_LISTED clips
 * and counts the rest.
 */
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "card/camera_internal.h"

struct list { /* "A004 C003 to C005, A004 C009 and 2 more" */
    char text[140];
    size_t len;
    uint64_t count;
};

static void put(struct list *l, const char *fmt, ...) SL_PRINTF(2, 3);
static void put(struct list *l, const char *fmt, ...)
{
    va_list ap;

    va_start(ap, fmt);
    int len = vsnprintf(l->text + l->len, sizeof l->text - l->len, fmt, ap);
    va_end(ap);
    if (len > 0)
        l->len += (size_t)len < sizeof l->text - l->len ? (size_t)len : 0;
    l->text[l->len] = '\0'; /* a piece that does not fit whole is left away */
}

/* Reel and clip number only: the rest of a name may hold the camera's serial number. */
static void put_clips(struct list *l, const char *letter, const char *reel, unsigned digits,
                      uint32_t from, uint32_t until)
{
    if (l->count++ >= SL_MAKER_LISTED)
        return;
    put(l, "%s%s%s%s%0*" PRIu32, l->count > 1 ? ", " : "", reel, reel[0] != '\0' ? " " : "", letter,
        (int)digits, from);
    if (until > from)
        put(l, _(" to %s%0*" PRIu32), letter, (int)digits, until);
}

/* What stands before a clip's number: as its name has it, or as this maker always writes it. */
static const char *letter_of(size_t row, const char *caught)
{
    const char *usual = sl_makers[row].letter;

    return caught[0] != '\0' || usual == NULL ? caught : usual;
}

static const char *whole(struct list *l)
{
    if (l->count > SL_MAKER_LISTED)
        put(l, _(" and %" PRIu64 " more"), l->count - SL_MAKER_LISTED);
    return l->text;
}

static void remark(struct sl_maker_report *r, const char *fmt, ...) SL_PRINTF(2, 3);
static void remark(struct sl_maker_report *r, const char *fmt, ...)
{
    va_list ap;

    if (r->remark_count == SL_MAKER_REMARKS_MAX)
        return; /* there are fewer kinds */
    va_start(ap, fmt);
    (void)vsnprintf(r->remarks[r->remark_count++], sizeof r->remarks[0], fmt, ap);
    va_end(ap);
}

static bool has(const uint64_t *bits, uint32_t at)
{
    return (bits[at / 64] >> at % 64 & 1) != 0;
}

/* ---- whose ---- */

static uint64_t clips_of(const struct sl_maker *m, size_t row)
{
    uint64_t count = m->plain[row];

    for (size_t i = 0; i < m->series_count; i++)
        for (size_t w = 0; m->series[i]->row == row && w < SERIES_WORDS; w++)
            count += (uint64_t)__builtin_popcountll(m->series[i]->clip[w]);
    return count;
}

static void say_several(const struct sl_maker *m, struct sl_maker_report *r)
{
    struct list l = { 0 };

    for (size_t row = 0; row < sl_maker_count; row++)
        if (clips_of(m, row) > 0 && l.count++ < SL_MAKER_LISTED)
            put(&l, "%s%s", l.count > 1 ? ", " : "", sl_makers[row].words);
    r->id = "mixed";
    (void)snprintf(r->words, sizeof r->words, "%s", whole(&l));
}

/* Clips say more than folders: a Sony has an empty AVCHD beside its M4ROOT. */
static void say_whose(const struct sl_maker *m, struct sl_maker_report *r)
{
    size_t with_clips = 0, first = sl_maker_count, marked = sl_maker_count;

    for (size_t row = sl_maker_count; row-- > 0;) {
        uint64_t clips = clips_of(m, row);
        r->clips += clips;
        with_clips += clips > 0;
        first = clips > 0 ? row : first;
        marked = m->marked[row] ? row : marked;
    }
    if (with_clips > 1) {
        say_several(m, r);
        return;
    }
    first = with_clips == 1 ? first : marked;
    r->id = first < sl_maker_count ? sl_makers[first].id : "unknown";
    (void)snprintf(r->words, sizeof r->words, "%s",
                   first < sl_maker_count ? sl_makers[first].words : _("unknown"));
}

static bool has_clips(const struct series *s)
{
    for (size_t w = 0; w < SERIES_WORDS; w++)
        if (s->clip[w] != 0)
            return true;
    return false;
}

/* People call a roll by it. One that begins with a digit is a date or a folder's number. */
static void say_reel(const struct sl_maker *m, struct sl_maker_report *r)
{
    const struct series *first = NULL;

    for (size_t row = 0; row < sl_maker_count; row++)
        if (m->plain[row] > 0)
            return;
    for (size_t i = 0; i < m->series_count; i++) {
        const struct series *s = m->series[i];
        if (!has_clips(s))
            continue;
        if (first != NULL && strcmp(first->reel, s->reel) != 0)
            return;
        first = s;
    }
    if (first != NULL && (first->reel[0] < '0' || first->reel[0] > '9') && !m->series_left)
        (void)snprintf(r->reel, sizeof r->reel, "%s", first->reel);
}

/* ---- clips ---- */

/* After its highest number a camera begins anew at 1. The clips lie on both sides of that then, and
 * the widest gap is where this card has none. Returns the number before it, or SL_MAKER_NUMBERS. */
static uint32_t begins_anew(const struct series *s)
{
    uint32_t all = 1, first = SL_MAKER_NUMBERS, last = 0, widest = 0, before = SL_MAKER_NUMBERS;

    for (unsigned i = 0; i < s->digits && all < SL_MAKER_NUMBERS; i++)
        all *= 10;
    for (uint32_t n = 0; n < SL_MAKER_NUMBERS; n++) {
        if (!has(s->used, n))
            continue;
        if (first == SL_MAKER_NUMBERS)
            first = n;
        else if (n - last > widest) {
            widest = n - last;
            before = last;
        }
        last = n;
    }
    return widest > first + all - last ? before : SL_MAKER_NUMBERS;
}

static void list_gaps(const struct series *s, struct list *l)
{
    const struct sl_maker_row *row = &sl_makers[s->row];
    const uint32_t anew = row->gaps ? begins_anew(s) : SL_MAKER_NUMBERS;
    uint32_t last = SL_MAKER_NUMBERS; /* none yet */

    for (uint32_t n = 0; row->gaps && n < SL_MAKER_NUMBERS; n++) {
        if (!has(s->used, n))
            continue;
        if (last < n && last + 1 < n && last != anew)
            put_clips(l, letter_of(s->row, s->letter), s->reel, s->digits, last + 1, n - 1);
        last = n;
    }
}

static void list_without_sidecar(const struct series *s, struct list *l)
{
    const struct sl_maker_row *row = &sl_makers[s->row];

    for (uint32_t n = 0; row->sidecar[0] != NULL && n < SL_MAKER_NUMBERS; n++)
        if (has(s->clip, n) && !has(s->side, n))
            put_clips(l, letter_of(s->row, s->letter), s->reel, s->digits, n, n);
}

static void remark_parts(const struct sl_parts *parts, struct sl_maker_report *r)
{
    struct list l = { 0 };

    for (size_t i = 0; i < parts->count; i++) {
        const struct sl_maker_found *name = &parts->clips[i].name;
        if (sl_parts_are_missing(&parts->clips[i]))
            put_clips(&l, name->letter, name->reel, name->digits, name->number, name->number);
    }
    if (l.count > 0)
        remark(r,
               _("some clips are split over several files, and files are missing from: %s; look "
                 "for these parts or frames on the previous and next cards"),
               whole(&l));
    if (parts->overflow)
        remark(r, _("the card has too many clips to check them all for missing parts or frames"));
}

static const char *listed(const struct sl_maker *m,
                          void (*add)(const struct series *s, struct list *l), struct list *l)
{
    for (size_t i = 0; i < m->series_count; i++)
        add(m->series[i], l);
    return l->count > 0 ? whole(l) : NULL;
}

static void remark_clips(const struct sl_maker *m, struct sl_maker_report *r)
{
    struct list gaps = { 0 }, bare = { 0 }, empty = { 0 };

    if (listed(m, list_gaps, &gaps) != NULL)
        remark(r,
               _("clip numbers are missing: %s; these clips were deleted in the camera, or are on "
                 "another card"),
               gaps.text);
    remark_parts(&m->parts, r);

    /* Descriptions: clips without one are named by their numbers, or else counted. */
    if (listed(m, list_without_sidecar, &bare) != NULL)
        remark(r,
               _("the metadata file (M01.XML) is missing beside these clips: %s; editing programs "
                 "may need it"),
               bare.text);
    for (size_t row = 0; row < sl_maker_count; row++)
        if (sl_makers[row].sidecar_counted && m->plain[row] > m->sides[row])
            remark(r,
                   N_("%" PRIu64 " of %" PRIu64
                      " clips has no description file (%s); editing programs may need that file",
                      "%" PRIu64 " of %" PRIu64
                      " clips have no description file (%s); editing programs may need those files",
                      m->plain[row] - m->sides[row]),
                   m->plain[row] - m->sides[row], m->plain[row], sl_makers[row].sidecar[0]);

    /* Empty files. */
    for (uint64_t i = 0; i < m->empty_count && i < SL_MAKER_LISTED; i++) {
        const struct sl_maker_found *f = &m->empty[i];
        if (f->digits > 0)
            put_clips(&empty, letter_of(m->empty_row[i], f->letter), f->reel, f->digits, f->number,
                      f->number);
    }
    if (m->empty_count > 0)
        remark(r,
               N_("%" PRIu64 " file of a clip is empty (0 bytes)%s%s; play it in the camera before "
                  "formatting",
                  "%" PRIu64 " files of clips are empty (0 bytes)%s%s; play them in the camera "
                  "before formatting",
                  m->empty_count),
               m->empty_count, empty.count > 0 ? ": " : "", empty.text);

    if (m->series_left)
        remark(r,
               _("the card has more than %u reels (series of clips): missing clip numbers were "
                 "looked for only up to that limit"),
               SL_MAKER_SERIES_MAX);
}

/* ---- names ---- */

static void remark_names(const struct sl_maker *m, struct sl_maker_report *r)
{
    if (m->names_xml > 0)
        remark(r,
               N_("%" PRIu64 " file name cannot be written in XML: it is kept as it is, but "
                  "checksum manifests (ASC MHL) will not list it",
                  "%" PRIu64 " file names cannot be written in XML: they are kept as they are, but "
                  "checksum manifests (ASC MHL) will not list them",
                  m->names_xml),
               m->names_xml);
    if (m->names_windows > 0)
        remark(
            r,
            N_("%" PRIu64
               " file name is not allowed on Windows: restore that file to a Linux or macOS disk",
               "%" PRIu64 " file names are not allowed on Windows: restore those files to a Linux "
               "or macOS disk",
               m->names_windows),
            m->names_windows);
    if (m->names_case > 0)
        remark(r,
               N_("%" PRIu64 " file name differs from another by case only: restore to a disk that "
                  "distinguishes upper and lower case (not exFAT, Windows, macOS)",
                  "%" PRIu64 " file names differ from others by case only: restore to a disk that "
                  "distinguishes upper and lower case (not exFAT, Windows, macOS)",
                  m->names_case),
               m->names_case);
    if (m->names_left > 0)
        remark(r,
               _("%" PRIu64
                 " file names were not compared by case (to find pairs such as A.MOV and "
                 "a.mov): there are too many, or this machine lacks the locale C.UTF-8"),
               m->names_left);
}

void sl_maker_tell(const struct sl_maker *m, struct sl_maker_report *ret)
{
    struct sl_maker_report r = { .newest_s = m->newest_s };

    say_whose(m, &r);
    say_reel(m, &r);
    remark_clips(m, &r);
    remark_names(m, &r);
    *ret = r;
}
