/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Serialises and parses the plaintext of a state file: counters, the hashes of the newest entry's
 * stored copies, and the sessions that wrote the roll's parts. See docs/format/home.md.
 */
#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"
#include "home/state_internal.h"

#define SESSION_BYTES (SL_SESSION_KEY_BYTES + 16u) /* its key for names; packs, entries */

/* ---- who wrote the parts ---- */

size_t sl_state_sessions(const struct sl_roll_state *s)
{
    return s->sessions == NULL ? 0 : sl_secret_expose(s->sessions).len / SESSION_BYTES;
}

static void put_counts(uint8_t *record, const struct sl_roll_state *s)
{
    for (unsigned i = 0; i < 8; i++) {
        record[SL_SESSION_KEY_BYTES + i] = (uint8_t)(s->packs >> (8 * i));
        record[SL_SESSION_KEY_BYTES + 8 + i] = (uint8_t)(s->part_entries >> (8 * i));
    }
}

sl_rc sl_state_add_session(struct sl_roll_state *s, const struct sl_name_key *names,
                           struct sl_err *err)
{
    SL_AUTO_FREE(secret) *now = NULL;
    struct sl_view old = { 0 };
    size_t count = sl_state_sessions(s);

    if (count > 0)
        old = sl_secret_expose(s->sessions);
    if (count > 0 && s->part_entries == 0) /* the last one finished no part */
        old.len -= SESSION_BYTES;
    if (old.len / SESSION_BYTES >= SL_STATE_SESSIONS_MAX)
        return sl_fail(err, SL_E_USAGE, _("this roll's offload was resumed too many times"));
    SL_TRY(sl_secret_blank(old.len + SESSION_BYTES, &now, err));
    uint8_t *to = sl_secret_fill(now);
    if (old.len > 0) {
        memcpy(to, old.at, old.len);
        if (s->part_entries > 0)
            put_counts(to + old.len - SESSION_BYTES, s);
    }
    memcpy(to + old.len, sl_secret_expose(names->bytes).at, SL_SESSION_KEY_BYTES);
    sl_secret_free(s->sessions);
    s->sessions = SL_TAKE(now);
    s->packs = s->part_entries = 0;
    return SL_OK;
}

sl_rc sl_state_session(const struct sl_roll_state *s, size_t i, struct sl_name_key *names,
                       uint64_t *packs, uint64_t *entries, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(sl_secret_expose(s->sessions));

    (void)sl_cur_take(&c, i * SESSION_BYTES);
    struct sl_view key = sl_cur_take(&c, SL_SESSION_KEY_BYTES);
    *packs = sl_cur_u64(&c);
    *entries = sl_cur_u64(&c);
    if (i + 1 == sl_state_sessions(s)) { /* the newest is still counted */
        *packs = s->packs;
        *entries = s->part_entries;
    }
    return sl_secret_copy(key, &names->bytes, err);
}

/* ---- all of it ---- */

/* The card when the roll was begun. */
static void put_card(const struct sl_roll_state *s, struct sl_pen *p)
{
    sl_pen_u64(p, s->steady);
    sl_pen_u64(p, (uint64_t)s->clock_s);
    sl_pen_bytes(p, s->systems, sizeof s->systems);
    sl_pen_bytes(p, s->name, sizeof s->name);
    sl_pen_u32(p, s->noted_from);
    sl_pen_u32(p, s->noted_to);
    sl_pen_bytes(p, s->first_session, sizeof s->first_session);
}

static void read_card(struct sl_cur *c, struct sl_roll_state *s)
{
    s->steady = sl_cur_u64(c) != 0;
    s->clock_s = (int64_t)sl_cur_u64(c);
    sl_cur_copy(c, s->systems, sizeof s->systems);
    sl_cur_copy(c, (uint8_t *)s->name, sizeof s->name);
    s->name[sizeof s->name - 1] = '\0';
    s->noted_from = sl_cur_u32(c);
    s->noted_to = sl_cur_u32(c);
    sl_cur_copy(c, s->first_session, sizeof s->first_session);
}

static sl_rc read_end(struct sl_cur *c, struct sl_roll_state *s, struct sl_err *err)
{
    uint64_t count = sl_cur_u64(c);

    if (count > SL_STATE_SESSIONS_MAX)
        return sl_fail(
            err, SL_E_BROKEN,
            _("the saved progress of the offload is invalid: it lists too many interrupted runs"));
    struct sl_view all = sl_cur_take(c, (size_t)count * SESSION_BYTES);
    read_card(c, s);
    if (c->spoilt)
        return sl_fail(err, SL_E_BROKEN, _("the saved progress of the offload is incomplete"));
    return count == 0 ? SL_OK : sl_secret_copy(all, &s->sessions, err);
}

static void put_slip(const struct sl_waiting_slip *slip, struct sl_pen *p)
{
    uint8_t hash[SL_SHA256_BYTES];

    sl_sha256_of((struct sl_view){ slip->bytes, SL_SLIP_BYTES }, hash);
    sl_pen_bytes(p, slip->keeper.bytes, SL_ID_BYTES);
    sl_pen_bytes(p, slip->name.name, SL_NAME_BYTES);
    sl_pen_bytes(p, hash, sizeof hash);
}

sl_rc sl_state_write(const struct sl_roll_state *s, const struct sl_waiting_slip *slips,
                     size_t count, struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *plain = NULL;
    const uint64_t numbers[] = {
        s->next_part,         s->items,     s->offset,         s->entries,        s->packs,
        s->all_packs,         s->all_parts, s->kept,           s->whole,          s->weak,
        (uint64_t)s->begun_s, s->unproved,  s->referred_files, s->referred_bytes, count
    };

    SL_TRY(sl_secret_blank(STATE_PLAIN_BYTES, &plain, err)); /* zero behind what is written */
    struct sl_buf out = sl_buf_fixed(sl_secret_fill(plain), STATE_PLAIN_BYTES);
    struct sl_pen p = sl_pen_to(&out, err);
    sl_pen_bytes(&p, s->roll.bytes, sizeof s->roll.bytes);
    sl_pen_bytes(&p, s->last_part, sizeof s->last_part);
    sl_pen_bytes(&p, s->digest, sizeof s->digest);
    sl_pen_bytes(&p, s->session, sizeof s->session);
    for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++)
        sl_pen_u64(&p, numbers[i]);
    for (size_t i = 0; i < count; i++)
        put_slip(&slips[i], &p);
    sl_pen_u64(&p, s->owed);
    sl_pen_u64(&p, s->took);
    sl_pen_u64(&p, s->part_entries);
    sl_pen_u64(&p, sl_state_sessions(s));
    if (s->sessions != NULL)
        sl_pen_view(&p, sl_secret_expose(s->sessions));
    put_card(s, &p);
    SL_TRY(sl_pen_done(&p));
    *ret = SL_TAKE(plain);
    return SL_OK;
}

sl_rc sl_state_read(struct sl_view plain, struct sl_view slip_bytes, struct sl_roll_state *s,
                    struct sl_waiting_slip slips[SL_KEEPERS_MAX], size_t *count, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(plain);

    s->sessions = NULL;
    sl_cur_copy(&c, s->roll.bytes, sizeof s->roll.bytes);
    sl_cur_copy(&c, s->last_part, sizeof s->last_part);
    sl_cur_copy(&c, s->digest, sizeof s->digest);
    sl_cur_copy(&c, s->session, sizeof s->session);
    s->next_part = sl_cur_u64(&c);
    s->items = sl_cur_u64(&c);
    s->offset = sl_cur_u64(&c);
    s->entries = sl_cur_u64(&c);
    s->packs = sl_cur_u64(&c);
    s->all_packs = sl_cur_u64(&c);
    s->all_parts = sl_cur_u64(&c);
    s->kept = (uint32_t)sl_cur_u64(&c);
    s->whole = sl_cur_u64(&c) != 0;
    s->weak = (uint32_t)sl_cur_u64(&c);
    s->begun_s = (int64_t)sl_cur_u64(&c);
    s->unproved = (uint32_t)sl_cur_u64(&c);
    s->referred_files = sl_cur_u64(&c);
    s->referred_bytes = sl_cur_u64(&c);
    *count = (size_t)sl_cur_u64(&c);
    if (*count > SL_KEEPERS_MAX || slip_bytes.len != *count * SL_SLIP_BYTES)
        return sl_fail(err, SL_E_BROKEN,
                       _("the journal entries in the saved progress of the offload are damaged"));
    for (size_t i = 0; i < *count; i++) {
        uint8_t want[SL_SHA256_BYTES], is[SL_SHA256_BYTES];
        slips[i].name.kind = SL_OBJECT_SLIP;
        slips[i].bytes = slip_bytes.at + i * SL_SLIP_BYTES;
        sl_cur_copy(&c, slips[i].keeper.bytes, SL_ID_BYTES);
        sl_cur_copy(&c, slips[i].name.name, SL_NAME_BYTES);
        sl_cur_copy(&c, want, sizeof want);
        sl_sha256_of((struct sl_view){ slips[i].bytes, SL_SLIP_BYTES }, is);
        if (memcmp(want, is, sizeof is) != 0)
            return sl_fail(
                err, SL_E_BROKEN,
                _("the journal entries in the saved progress of the offload are damaged"));
    }
    s->owed = sl_cur_u64(&c);
    s->took = (uint32_t)sl_cur_u64(&c);
    s->part_entries = sl_cur_u64(&c);
    return read_end(&c, s, err);
}
