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
#include "journal/news_count.h"

#define MAGIC "SLWAIT\n\0"
#define DAY   86400
#define WEEK  ((int64_t)7 * DAY)

/* ---- detecting new entries by the authors ---- */

static struct sl_check_in_session *find_or_add_session(struct sl_check_in_timer *timer,
                                                       const uint8_t *session)
{
    for (size_t i = 0; i < timer->session_count; i++)
        if (memcmp(timer->sessions[i].key_prefix, session, sizeof timer->sessions[i].key_prefix) ==
            0)
            return &timer->sessions[i];
    if (timer->session_count == SL_CHECK_IN_SESSIONS_MAX)
        return NULL;
    struct sl_check_in_session *new = &timer->sessions[timer->session_count++];
    *new = (struct sl_check_in_session){ .entries = 0 };
    memcpy(new->key_prefix, session, sizeof new->key_prefix);
    return new;
}

/* Returns the key's index in the sorted list of authors, or the index at which to insert it. */
static size_t find_author_insert_position(const struct sl_check_in_wait *w,
                                          const uint8_t key[SL_SIGN_PUBLIC_BYTES])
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

static bool is_awaited_author(const struct sl_check_in_wait *w,
                              const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    const size_t position = find_author_insert_position(w, key);

    return position < w->author_count && sl_journal_same_key(w->authors[position], key);
}

sl_rc sl_check_in_wait_add_author(struct sl_check_in_wait *w,
                                  const uint8_t author[SL_SIGN_PUBLIC_BYTES], unsigned days,
                                  struct sl_err *err)
{
    void *at = w->authors;

    if (days > 0 && !is_awaited_author(w, author)) {
        const size_t position = find_author_insert_position(w, author);
        SL_TRY(sl_array_grow(&at, w->author_count, &w->author_capacity, sizeof *w->authors, err));
        w->authors = at;
        memmove(w->authors + position + 1, w->authors + position,
                (w->author_count++ - position) * sizeof *w->authors);
        w->authors[position] = author;
    }
    w->days = days > w->days ? days : w->days;
    return SL_OK;
}

void sl_check_in_wait_clear(struct sl_check_in_wait *w)
{
    free(w->authors);
    *w = (struct sl_check_in_wait){ 0 };
}

static uint64_t hash_session_progress(const uint8_t session[SL_SESSION_BYTES], uint32_t entries)
{
    uint8_t both[SL_SESSION_BYTES + sizeof entries], hash[SL_SHA256_BYTES];
    uint64_t ret = 0;

    memcpy(both, session, SL_SESSION_BYTES);
    memcpy(both + SL_SESSION_BYTES, &entries, sizeof entries);
    sl_sha256_of((struct sl_view){ both, sizeof both }, hash);
    memcpy(&ret, hash, sizeof ret);
    return ret;
}

/* Returns whether an author has a trusted entry that is new since the last check. Sessions that do
 * not fit in the table are tracked by a hash, not by a count of their entries (VIGIL-5). After junk
 * entries are revoked or hidden, a count would stay below its highest value however much an active
 * author wrote. */
static bool track_new_entries(struct sl_check_in_timer *timer, const struct sl_journal *j,
                              const struct sl_check_in_wait *w)
{
    uint64_t overflow_hash = 0;
    bool ret = false;

    for (size_t i = 0; i < j->session_count; i++) {
        const struct sl_journal_session session = sl_journal_session_at(j, i);
        if (session.newest == SIZE_MAX || !is_awaited_author(w, session.summary.author))
            continue;
        uint64_t number = sl_journal_entry_at(j, session.newest).number;
        uint32_t entries = number < UINT32_MAX ? (uint32_t)number + 1 : UINT32_MAX;
        struct sl_check_in_session *tracked = find_or_add_session(timer, session.summary.session);
        if (tracked == NULL) {
            overflow_hash += hash_session_progress(session.summary.session, entries);
        } else if (tracked->entries < entries) {
            tracked->entries = entries;
            ret = true;
        }
    }
    ret |= overflow_hash != timer->overflow_hash;
    timer->overflow_hash = overflow_hash;
    return ret;
}

/* Notes what a revoked author's key has written, without counting it as a check-in. Otherwise the
 * administrator's Yes to the waiting text itself would restart the count (ARREST-4). */
static void track_revoked_entries(struct sl_check_in_timer *timer, const struct sl_journal *j,
                                  const struct sl_check_in_wait *w)
{
    for (size_t i = 0; i < j->session_count; i++) {
        const struct sl_journal_session s = sl_journal_session_at(j, i);
        if (s.trusted_below >= s.entry_count || !is_awaited_author(w, s.summary.author))
            continue;
        struct sl_check_in_session *tracked = find_or_add_session(timer, s.summary.session);
        if (tracked != NULL && tracked->entries < s.entry_count)
            tracked->entries = s.entry_count < UINT32_MAX ? (uint32_t)s.entry_count : UINT32_MAX;
    }
}

/* ---- counting the time without a check-in ---- */

/* A new entry by an author resets the count. Otherwise the count grows by the time since the last
 * check, by at most a week, and only if enough keepers answered (VIGIL-2). */
void sl_check_in_timer_update(struct sl_check_in_timer *timer, const struct sl_journal *j,
                              const struct sl_check_in_wait *w, int64_t now)
{
    bool is_first = timer->first_check == 0 && timer->session_count == 0,
         active = track_new_entries(timer, j, w);
    int64_t elapsed = 0;

    track_revoked_entries(timer, j, w);
    if (is_first || active) {
        timer->first_check = is_first ? now : timer->first_check;
        timer->resets += is_first ? 0 : 1;
        timer->checks = 0;
        timer->seconds = 0;
    } else if (sl_news_count_answering_majority(j).enough) {
        if (!__builtin_sub_overflow(now, timer->last_check, &elapsed) && elapsed > 0)
            timer->seconds += (uint64_t)(elapsed < WEEK ? elapsed : WEEK);
        timer->checks++;
    }
    timer->last_check = now;
}

unsigned sl_check_in_days_inactive(const struct sl_check_in_timer *timer)
{
    uint64_t days = timer->seconds / DAY;

    return days < UINT32_MAX ? (unsigned)days : UINT32_MAX;
}

/* ---- encoding and decoding the saved count ---- */

sl_rc sl_check_in_timer_write(const struct sl_check_in_timer *timer, struct sl_buf *out,
                              struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    sl_writer_magic(&writer, MAGIC);
    sl_writer_u32(&writer, timer->checks);
    sl_writer_u32(&writer, timer->resets);
    sl_writer_u32(&writer, (uint32_t)timer->session_count);
    sl_writer_u32(&writer, timer->wait_days);
    sl_writer_u64(&writer, (uint64_t)timer->first_check);
    sl_writer_u64(&writer, (uint64_t)timer->last_check);
    sl_writer_u64(&writer, timer->seconds);
    sl_writer_u64(&writer, timer->overflow_hash);
    for (size_t i = 0; i < timer->session_count; i++) {
        sl_writer_bytes(&writer, timer->sessions[i].key_prefix,
                        sizeof timer->sessions[i].key_prefix);
        sl_writer_u32(&writer, timer->sessions[i].entries);
    }
    return sl_writer_finish(&writer);
}

sl_rc sl_check_in_timer_read(struct sl_view in, struct sl_check_in_timer *ret, struct sl_err *err)
{
    const char *what = _("the saved count of days without a check-in");
    struct sl_cur c = sl_cur_over(in);

    SL_TRY(sl_field_read_magic(&c, MAGIC, what, err));
    uint32_t checks = sl_cur_u32(&c);
    uint32_t resets = sl_cur_u32(&c);
    uint32_t count = sl_cur_u32(&c);
    uint32_t wait_days = sl_cur_u32(&c);
    if (count > SL_CHECK_IN_SESSIONS_MAX ||
        in.len != SL_CHECK_IN_HEADER_BYTES + (size_t)count * SL_CHECK_IN_SESSION_BYTES)
        return sl_fail(err, SL_E_BROKEN, _("%s has the wrong length"), what);
    *ret = (struct sl_check_in_timer){
        .checks = checks, .resets = resets, .wait_days = wait_days, .session_count = count
    };
    ret->first_check = (int64_t)sl_cur_u64(&c);
    ret->last_check = (int64_t)sl_cur_u64(&c);
    ret->seconds = sl_cur_u64(&c);
    ret->overflow_hash = sl_cur_u64(&c);
    for (size_t i = 0; i < count; i++) {
        sl_cur_copy(&c, ret->sessions[i].key_prefix, sizeof ret->sessions[i].key_prefix);
        ret->sessions[i].entries = sl_cur_u32(&c);
    }
    return SL_OK;
}
