/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Counts the time since the authors of a waiting text last wrote an entry, and encodes and decodes
 * the file that stores the count.
 */
#include "journal/check_in.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"
#include "journal/internal.h"

#define MAGIC "SLWAIT\n\0"
#define DAY   86400
#define WEEK  ((int64_t)7 * DAY)

/* ---- what is new ---- */

static struct sl_silence_session *find(struct sl_silence *s, const uint8_t *session)
{
    for (size_t i = 0; i < s->session_count; i++)
        if (memcmp(s->sessions[i].name, session, sizeof s->sessions[i].name) == 0)
            return &s->sessions[i];
    if (s->session_count == SL_SILENCE_SESSIONS_MAX)
        return NULL;
    struct sl_silence_session *new = &s->sessions[s->session_count++];
    *new = (struct sl_silence_session){ .entries = 0 };
    memcpy(new->name, session, sizeof new->name);
    return new;
}

/* Where the key is among the authors, or belongs. */
static size_t place_of(const struct sl_wait *w, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    size_t low = 0, high = w->author_count;

    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        if (memcmp(w->authors[middle], key, SL_SIGN_PUBLIC_BYTES) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

static bool is_author(const struct sl_wait *w, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    const size_t place = place_of(w, key);

    return place < w->author_count && sl_journal_same_key(w->authors[place], key);
}

sl_rc sl_wait_add(struct sl_wait *w, const uint8_t author[SL_SIGN_PUBLIC_BYTES], unsigned days,
                  struct sl_err *err)
{
    void *at = w->authors;

    if (days > 0 && !is_author(w, author)) {
        const size_t place = place_of(w, author);
        SL_TRY(sl_grow(&at, w->author_count, &w->author_room, sizeof *w->authors, err));
        w->authors = at;
        memmove(w->authors + place + 1, w->authors + place,
                (w->author_count++ - place) * sizeof *w->authors);
        w->authors[place] = author;
    }
    w->days = days > w->days ? days : w->days;
    return SL_OK;
}

void sl_wait_clear(struct sl_wait *w)
{
    free(w->authors);
    *w = (struct sl_wait){ 0 };
}

static uint64_t fingerprint(const uint8_t session[SL_SESSION_BYTES], uint32_t entries)
{
    uint8_t both[SL_SESSION_BYTES + sizeof entries], hash[SL_SHA256_BYTES];
    uint64_t ret = 0;

    memcpy(both, session, SL_SESSION_BYTES);
    memcpy(both + SL_SESSION_BYTES, &entries, sizeof entries);
    sl_sha256_of((struct sl_view){ both, sizeof both }, hash);
    memcpy(&ret, hash, sizeof ret);
    return ret;
}

/* Whether a believed entry of an author's is there that was not there before. VIGIL-5: counting the
 * entries that do not fit the table would not do. Once somebody's junk is revoked or hidden, the
 * count would stay below its highest value however much a living author wrote. */
static bool hears(struct sl_silence *s, const struct sl_journal *j, const struct sl_wait *w)
{
    uint64_t rest = 0;
    bool ret = false;

    for (size_t i = 0; i < j->session_count; i++) {
        const struct sl_journal_session one = sl_session_at(j, i);
        if (one.newest == SIZE_MAX || !is_author(w, one.explained.author))
            continue;
        uint64_t number = sl_entry_at(j, one.newest).number;
        uint32_t entries = number < UINT32_MAX ? (uint32_t)number + 1 : UINT32_MAX;
        struct sl_silence_session *was = find(s, one.explained.session);
        if (was == NULL) {
            rest += fingerprint(one.explained.session, entries);
        } else if (was->entries < entries) {
            was->entries = entries;
            ret = true;
        }
    }
    ret |= rest != s->rest;
    s->rest = rest;
    return ret;
}

static bool most_answered(const struct sl_journal *j)
{
    size_t here = 0;

    for (size_t i = 0; i < j->keeper_count; i++)
        here += j->keepers[i].away ? 0 : 1;
    return here * 2 > j->keeper_count;
}

/* ---- counting ---- */

/* VIGIL-2 */
void sl_silence_look(struct sl_silence *s, const struct sl_journal *j, const struct sl_wait *w,
                     int64_t now)
{
    bool begins = s->first == 0 && s->session_count == 0, heard = hears(s, j, w);
    int64_t passed = 0;

    if (begins || heard) {
        s->first = begins ? now : s->first;
        s->heard += begins ? 0 : 1;
        s->looks = 0;
        s->seconds = 0;
    } else if (most_answered(j)) {
        if (!__builtin_sub_overflow(now, s->last, &passed) && passed > 0)
            s->seconds += (uint64_t)(passed < WEEK ? passed : WEEK);
        s->looks++;
    }
    s->last = now;
}

unsigned sl_silence_days(const struct sl_silence *s)
{
    uint64_t days = s->seconds / DAY;

    return days < UINT32_MAX ? (unsigned)days : UINT32_MAX;
}

/* ---- the file ---- */

sl_rc sl_silence_write(const struct sl_silence *s, struct sl_buf *out, struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);

    sl_pen_stamp(&p, MAGIC);
    sl_pen_u32(&p, s->looks);
    sl_pen_u32(&p, s->heard);
    sl_pen_u32(&p, (uint32_t)s->session_count);
    sl_pen_u32(&p, s->wait);
    sl_pen_u64(&p, (uint64_t)s->first);
    sl_pen_u64(&p, (uint64_t)s->last);
    sl_pen_u64(&p, s->seconds);
    sl_pen_u64(&p, s->rest);
    for (size_t i = 0; i < s->session_count; i++) {
        sl_pen_bytes(&p, s->sessions[i].name, sizeof s->sessions[i].name);
        sl_pen_u32(&p, s->sessions[i].entries);
    }
    return sl_pen_done(&p);
}

sl_rc sl_silence_read(struct sl_view in, struct sl_silence *ret, struct sl_err *err)
{
    const char *what = _("the saved count of days without a check-in");
    struct sl_cur c = sl_cur_over(in);

    SL_TRY(sl_stamp_read(&c, MAGIC, what, err));
    uint32_t looks = sl_cur_u32(&c);
    uint32_t heard = sl_cur_u32(&c);
    uint32_t count = sl_cur_u32(&c);
    uint32_t wait = sl_cur_u32(&c);
    if (count > SL_SILENCE_SESSIONS_MAX ||
        in.len != SL_SILENCE_HEAD_BYTES + (size_t)count * SL_SILENCE_EACH_BYTES)
        return sl_fail(err, SL_E_BROKEN, _("%s has the wrong length"), what);
    *ret =
        (struct sl_silence){ .looks = looks, .heard = heard, .wait = wait, .session_count = count };
    ret->first = (int64_t)sl_cur_u64(&c);
    ret->last = (int64_t)sl_cur_u64(&c);
    ret->seconds = sl_cur_u64(&c);
    ret->rest = sl_cur_u64(&c);
    for (size_t i = 0; i < count; i++) {
        sl_cur_copy(&c, ret->sessions[i].name, sizeof ret->sessions[i].name);
        ret->sessions[i].entries = sl_cur_u32(&c);
    }
    return SL_OK;
}
