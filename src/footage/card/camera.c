/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Analyses the names on a card: counts clips per manufacturer, tracks clip numbers per reel, and
 * finds names that other systems cannot store. All tables are bounded, so memory does not grow with
 * the card. camera_remarks.c composes the remarks.
 */
#include "card/camera.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "card/camera_internal.h"

#define PROBES_MAX 256u /* only names that were chosen for it come so far */

/* ---- names ---- */

/* XML 1.0, section 2.2: what a manifest in XML (ASC MHL) cannot write down. */
static bool xml_cannot(struct sl_view name)
{
    for (size_t i = 0, len = 0; i < name.len; i += len) {
        uint32_t point = sl_utf8_point((struct sl_view){ name.at + i, name.len - i }, &len);
        if (len == 0 || point == 0xfffe || point == 0xffff ||
            (point < 0x20 && point != '\t' && point != '\n' && point != '\r'))
            return true;
    }
    return false;
}

static bool is_device(struct sl_view name)
{
    static const char *const words[] = { "CON", "PRN", "AUX", "NUL" };
    const uint8_t *dot = memchr(name.at, '.', name.len);
    size_t stem = dot != NULL ? (size_t)(dot - name.at) : name.len;
    char text[5] = "";

    if (stem != 3 && stem != 4)
        return false;
    for (size_t i = 0; i < stem; i++)
        text[i] = (char)sl_maker_fold(name.at[i]);
    for (size_t i = 0; i < sizeof words / sizeof *words; i++)
        if (strcmp(text, words[i]) == 0)
            return true;
    return stem == 4 && text[3] >= '1' && text[3] <= '9' &&
           (memcmp(text, "COM", 3) == 0 || memcmp(text, "LPT", 3) == 0);
}

/* Microsoft, "Naming Files, Paths, and Namespaces". */
static bool windows_cannot(struct sl_view name)
{
    uint8_t last = name.at[name.len - 1];

    if (last == '.' || last == ' ' || is_device(name))
        return true;
    for (size_t i = 0; i < name.len; i++)
        if (name.at[i] < 0x20 || strchr("<>:\"\\|?*", name.at[i]) != NULL)
            return true;
    return false;
}

static bool grow(struct sl_maker *m)
{
    size_t room = m->names_room == 0 ? 1024 : 2 * m->names_room;
    uint64_t *more = calloc(room, sizeof *more);

    if (more == NULL)
        return false;
    for (size_t i = 0; i < m->names_room; i++) {
        size_t at = (size_t)m->names[i] & (room - 1);
        if (m->names[i] == 0)
            continue;
        while (more[at] != 0)
            at = (at + 1) & (room - 1);
        more[at] = m->names[i];
    }
    free(m->names);
    m->names = more;
    m->names_room = room;
    return true;
}

/* Whether the capitals of all its letters are known. */
static bool comparable(const struct sl_maker *m, struct sl_view path)
{
    for (size_t i = 0; m->letters == (locale_t)0 && i < path.len; i++)
        if (path.at[i] >= 0x80)
            return false;
    return true;
}

/* A path that is another's but for the case of its letters: a file system without case has room
 * for one of them. Half of the table stays empty, so that looking is short. */
static void compare_case(struct sl_maker *m, struct sl_view path)
{
    bool full =
        2 * m->names_count >= m->names_room && (m->names_count == SL_MAKER_NAMES_MAX || !grow(m));

    if (full || !comparable(m, path)) {
        m->names_left++;
        return;
    }
    uint64_t hash = sl_maker_hash(path, m->letters);
    hash += hash == 0; /* 0 is an empty place */
    size_t at = (size_t)hash & (m->names_room - 1);
    for (unsigned i = 0; m->names[at] != 0 && m->names[at] != hash; i++) {
        if (i == PROBES_MAX) {
            m->names_left++;
            return;
        }
        at = (at + 1) & (m->names_room - 1);
    }
    m->names_case += m->names[at] == hash;
    m->names_count += m->names[at] == 0;
    m->names[at] = hash;
}

/* ---- series ---- */

static void set(uint64_t *bits, uint32_t at)
{
    bits[at / 64] |= UINT64_C(1) << at % 64;
}

static struct series *series_of(struct sl_maker *m, size_t row, struct sl_view folder,
                                const struct sl_maker_found *f)
{
    uint64_t in = sl_makers[row].by_folder ? sl_maker_hash(folder, m->letters) : 0;

    for (size_t i = m->series_count; i > 0; i--) { /* the last is the likeliest */
        struct series *s = m->series[i - 1];
        if (s->row == row && s->folder == in && s->letter[0] == f->letter[0] &&
            s->reel_bytes == f->reel_bytes && memcmp(s->reel, f->reel, f->reel_bytes) == 0)
            return s;
    }
    struct series *s = m->series_count < SL_MAKER_SERIES_MAX ? calloc(1, sizeof *s) : NULL;
    if (s == NULL) {
        m->series_left = true;
        return NULL;
    }
    s->row = row;
    s->folder = in;
    s->reel_bytes = f->reel_bytes;
    memcpy(s->reel, f->reel, sizeof s->reel);
    s->letter[0] = f->letter[0];
    s->digits = f->digits;
    m->series[m->series_count++] = s;
    return s;
}

static void note_empty(struct sl_maker *m, size_t row, const struct sl_maker_found *f)
{
    if (m->empty_count < SL_MAKER_LISTED) {
        m->empty[m->empty_count] = *f;
        m->empty_row[m->empty_count] = row;
    }
    m->empty_count++;
}

static void note_clip(struct sl_maker *m, size_t row, const struct sl_card_item *item,
                      struct sl_view folder, const struct sl_maker_found *f)
{
    if (item->type == SL_CARD_FILE && item->stamp.size == 0)
        note_empty(m, row, f);
    if (item->stamp.mtime_s > m->newest_s)
        m->newest_s = item->stamp.mtime_s;
    struct series *s =
        f->digits > 0 && f->number < SL_MAKER_NUMBERS ? series_of(m, row, folder, f) : NULL;
    if (s == NULL) {
        m->plain[row]++;
        return;
    }
    set(s->clip, f->number);
    set(s->used, f->number);
}

static bool match_any(const char *const *patterns, size_t count, struct sl_view path, bool folder,
                      struct sl_maker_found *ret)
{
    for (size_t i = 0; i < count && patterns[i] != NULL; i++)
        if (sl_maker_match(patterns[i], path, folder, ret))
            return true;
    return false;
}
#define MATCH(list) match_any(list, sizeof(list) / sizeof *(list), path, folder, &f)

/* Whether the item belongs to this maker; then it is noted. */
static bool see_as(struct sl_maker *m, size_t row, const struct sl_card_item *item,
                   struct sl_view path, struct sl_view up)
{
    const struct sl_maker_row *r = &sl_makers[row];
    bool folder = item->type == SL_CARD_FOLDER;
    struct sl_maker_found f = { 0 };

    if (MATCH(r->clip)) {
        note_clip(m, row, item, up, &f);
        return true;
    }
    if (folder) {
        m->marked[row] |= MATCH(r->mark);
        return false; /* a folder may be more than one maker's */
    }
    bool side = MATCH(r->sidecar);
    if (!side && !MATCH(r->uses))
        return false;
    m->sides[row] += side && f.digits == 0;
    struct series *s =
        f.digits > 0 && f.number < SL_MAKER_NUMBERS ? series_of(m, row, up, &f) : NULL;
    if (s != NULL)
        set(side ? s->side : s->used, f.number);
    return true;
}

void sl_maker_see(void *maker, const struct sl_card_item *item)
{
    struct sl_maker *m = maker;
    struct sl_view path = sl_card_path(item);
    const uint8_t *cut = memrchr(path.at, '/', path.len);
    size_t from = cut != NULL ? (size_t)(cut - path.at) + 1 : 0;
    struct sl_view name = { path.at + from, path.len - from };

    if (name.len == 0 || (name.len == 1 && name.at[0] == '.'))
        return;
    m->names_xml += xml_cannot(name);
    m->names_windows += windows_cannot(name);
    compare_case(m, path);
    /* "._C0001.MP4" is what a Mac keeps beside C0001.MP4 on exFAT: no clip. */
    if (sl_card_skipped(item->type) || (name.len > 1 && memcmp(name.at, "._", 2) == 0))
        return;
    if (item->type == SL_CARD_FILE)
        sl_parts_see(&m->parts, path);
    for (size_t row = 0; row < sl_maker_count; row++)
        if (see_as(m, row, item, path, (struct sl_view){ path.at, from }))
            return;
}

bool sl_maker_knows(const struct sl_card_item *item)
{
    struct sl_view path = sl_card_path(item);
    bool folder = item->type == SL_CARD_FOLDER, knows = false;
    struct sl_maker_found f = { 0 };

    for (size_t row = 0; row < sl_maker_count && !knows; row++) {
        const struct sl_maker_row *r = &sl_makers[row];
        knows = MATCH(r->clip) || MATCH(r->mark) || MATCH(r->uses) || MATCH(r->sidecar);
    }
    return knows;
}

sl_rc sl_maker_new(struct sl_maker **ret, struct sl_err *err)
{
    struct sl_maker *m = calloc(1, sizeof *m);

    if (m == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("out of memory for listing the card"));
    m->letters = newlocale(LC_CTYPE_MASK, "C.UTF-8", (locale_t)0);
    *ret = m;
    return SL_OK;
}

void sl_maker_free(struct sl_maker *m)
{
    if (m == NULL)
        return;
    for (size_t i = 0; i < m->series_count; i++)
        free(m->series[i]);
    sl_parts_clear(&m->parts);
    free(m->names);
    if (m->letters != (locale_t)0)
        freelocale(m->letters);
    sl_wipe(m, sizeof *m); /* numbers of the card */
    free(m);
}
