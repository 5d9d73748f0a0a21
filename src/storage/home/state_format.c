/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Serialises and parses the plaintext of a state file: counters, the hashes of the newest entry's
 * stored copies, and the sessions that wrote the roll's parts. See state.h.
 */
#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"
#include "home/state_internal.h"

/* Each session has its key for object names, its number of packs and its number of entries. */
#define SESSION_BYTES (SL_SESSION_KEY_BYTES + 16u)

/* ---- the sessions that wrote the roll's parts ---- */

size_t sl_state_session_count(const struct sl_roll_state *s)
{
    return s->sessions == NULL ? 0 : sl_secret_expose(s->sessions).len / SESSION_BYTES;
}

static void write_session_counts(uint8_t *record, const struct sl_roll_state *s)
{
    for (unsigned i = 0; i < 8; i++) {
        record[SL_SESSION_KEY_BYTES + i] = (uint8_t)(s->packs >> (8 * i));
        record[SL_SESSION_KEY_BYTES + 8 + i] = (uint8_t)(s->part_entries >> (8 * i));
    }
}

sl_rc sl_state_add_session(struct sl_roll_state *s, const struct sl_name_key *name_key,
                           struct sl_err *err)
{
    SL_AUTO_FREE(secret) *extended = NULL;
    struct sl_view old = { 0 };
    size_t count = sl_state_session_count(s);

    if (count > 0)
        old = sl_secret_expose(s->sessions);
    /* The last session finished no part, so its record is dropped. */
    if (count > 0 && s->part_entries == 0)
        old.len -= SESSION_BYTES;
    if (old.len / SESSION_BYTES >= SL_STATE_SESSIONS_MAX)
        return sl_fail(err, SL_E_USAGE, _("this roll's offload was resumed too many times"));
    SL_TRY(sl_secret_new_zeroed(old.len + SESSION_BYTES, &extended, err));
    uint8_t *to = sl_secret_fill(extended);
    if (old.len > 0) {
        memcpy(to, old.at, old.len);
        if (s->part_entries > 0)
            write_session_counts(to + old.len - SESSION_BYTES, s);
    }
    memcpy(to + old.len, sl_secret_expose(name_key->bytes).at, SL_SESSION_KEY_BYTES);
    sl_secret_free(s->sessions);
    s->sessions = SL_TAKE(extended);
    s->packs = s->part_entries = 0;
    return SL_OK;
}

sl_rc sl_state_get_session(const struct sl_roll_state *s, size_t i, struct sl_name_key *name_key,
                           uint64_t *packs, uint64_t *entries, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(sl_secret_expose(s->sessions));

    (void)sl_cur_take(&c, i * SESSION_BYTES);
    struct sl_view key = sl_cur_take(&c, SL_SESSION_KEY_BYTES);
    *packs = sl_cur_u64(&c);
    *entries = sl_cur_u64(&c);
    /* The newest session's counts still change, so they are in the state itself and not in its
     * record. */
    if (i + 1 == sl_state_session_count(s)) {
        *packs = s->packs;
        *entries = s->part_entries;
    }
    return sl_secret_copy(key, &name_key->bytes, err);
}

/* ---- encoding and decoding the whole state ---- */

/* Writes what is known about the start of the roll: the card as it was then, the roll's name, its
 * ledger rows and its first session. */
static void write_roll_origin(const struct sl_roll_state *s, struct sl_writer *writer)
{
    sl_writer_u64(writer, s->stable_digest);
    sl_writer_u64(writer, (uint64_t)s->clock_s);
    sl_writer_bytes(writer, s->system_files_hash, sizeof s->system_files_hash);
    sl_writer_bytes(writer, s->name, sizeof s->name);
    sl_writer_u32(writer, s->ledger_from);
    sl_writer_u32(writer, s->ledger_to);
    sl_writer_bytes(writer, s->first_session, sizeof s->first_session);
}

static void read_roll_origin(struct sl_cur *c, struct sl_roll_state *s)
{
    s->stable_digest = sl_cur_u64(c) != 0;
    s->clock_s = (int64_t)sl_cur_u64(c);
    sl_cur_copy(c, s->system_files_hash, sizeof s->system_files_hash);
    sl_cur_copy(c, (uint8_t *)s->name, sizeof s->name);
    s->name[sizeof s->name - 1] = '\0';
    s->ledger_from = sl_cur_u32(c);
    s->ledger_to = sl_cur_u32(c);
    sl_cur_copy(c, s->first_session, sizeof s->first_session);
}

static sl_rc read_roll_history(struct sl_cur *c, struct sl_roll_state *s, struct sl_err *err)
{
    uint64_t count = sl_cur_u64(c);

    if (count > SL_STATE_SESSIONS_MAX)
        return sl_fail(
            err, SL_E_BROKEN,
            _("the saved progress of the offload is invalid: it lists too many interrupted runs"));
    struct sl_view sessions = sl_cur_take(c, (size_t)count * SESSION_BYTES);
    read_roll_origin(c, s);
    if (c->failed)
        return sl_fail(err, SL_E_BROKEN, _("the saved progress of the offload is incomplete"));
    return count == 0 ? SL_OK : sl_secret_copy(sessions, &s->sessions, err);
}

static void write_pending_entry_ref(const struct sl_state_pending_entry *entry,
                                    struct sl_writer *writer)
{
    uint8_t hash[SL_SHA256_BYTES];

    sl_sha256_of((struct sl_view){ entry->bytes, SL_STORED_ENTRY_BYTES }, hash);
    sl_writer_bytes(writer, entry->keeper.bytes, SL_ID_BYTES);
    sl_writer_bytes(writer, entry->name.name, SL_NAME_BYTES);
    sl_writer_bytes(writer, hash, sizeof hash);
}

sl_rc sl_state_encode(const struct sl_roll_state *s, const struct sl_state_pending_entry *pending,
                      size_t count, struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *plain = NULL;
    const uint64_t numbers[] = { s->next_part,
                                 s->items,
                                 s->offset,
                                 s->entries,
                                 s->packs,
                                 s->total_packs,
                                 s->total_parts,
                                 s->held_or_spooled,
                                 s->complete,
                                 s->read_from_cache,
                                 (uint64_t)s->started_s,
                                 s->reused_unverified,
                                 s->reused_files,
                                 s->reused_bytes,
                                 count };

    /* The buffer starts as zeros, which pad the state to its fixed size. */
    SL_TRY(sl_secret_new_zeroed(STATE_PLAIN_BYTES, &plain, err));
    struct sl_buf out = sl_buf_fixed(sl_secret_fill(plain), STATE_PLAIN_BYTES);
    struct sl_writer writer = sl_writer_to(&out, err);
    sl_writer_bytes(&writer, s->roll.bytes, sizeof s->roll.bytes);
    sl_writer_bytes(&writer, s->last_part, sizeof s->last_part);
    sl_writer_bytes(&writer, s->digest, sizeof s->digest);
    sl_writer_bytes(&writer, s->session, sizeof s->session);
    for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++)
        sl_writer_u64(&writer, numbers[i]);
    for (size_t i = 0; i < count; i++)
        write_pending_entry_ref(&pending[i], &writer);
    sl_writer_u64(&writer, s->legacy_spool_count);
    sl_writer_u64(&writer, s->accepted_unverified);
    sl_writer_u64(&writer, s->part_entries);
    sl_writer_u64(&writer, sl_state_session_count(s));
    if (s->sessions != NULL)
        sl_writer_view(&writer, sl_secret_expose(s->sessions));
    write_roll_origin(s, &writer);
    SL_TRY(sl_writer_finish(&writer));
    *ret = SL_TAKE(plain);
    return SL_OK;
}

sl_rc sl_state_parse(struct sl_view plain, struct sl_view pending_bytes, struct sl_roll_state *s,
                     struct sl_state_pending_entry pending[SL_KEEPERS_MAX], size_t *count,
                     struct sl_err *err)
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
    s->total_packs = sl_cur_u64(&c);
    s->total_parts = sl_cur_u64(&c);
    s->held_or_spooled = (uint32_t)sl_cur_u64(&c);
    s->complete = sl_cur_u64(&c) != 0;
    s->read_from_cache = (uint32_t)sl_cur_u64(&c);
    s->started_s = (int64_t)sl_cur_u64(&c);
    s->reused_unverified = (uint32_t)sl_cur_u64(&c);
    s->reused_files = sl_cur_u64(&c);
    s->reused_bytes = sl_cur_u64(&c);
    *count = (size_t)sl_cur_u64(&c);
    if (*count > SL_KEEPERS_MAX || pending_bytes.len != *count * SL_STORED_ENTRY_BYTES)
        return sl_fail(err, SL_E_BROKEN,
                       _("the journal entries in the saved progress of the offload are damaged"));
    for (size_t i = 0; i < *count; i++) {
        uint8_t expected[SL_SHA256_BYTES], actual[SL_SHA256_BYTES];
        pending[i].name.kind = SL_OBJECT_ENTRY;
        pending[i].bytes = pending_bytes.at + i * SL_STORED_ENTRY_BYTES;
        sl_cur_copy(&c, pending[i].keeper.bytes, SL_ID_BYTES);
        sl_cur_copy(&c, pending[i].name.name, SL_NAME_BYTES);
        sl_cur_copy(&c, expected, sizeof expected);
        sl_sha256_of((struct sl_view){ pending[i].bytes, SL_STORED_ENTRY_BYTES }, actual);
        if (memcmp(expected, actual, sizeof actual) != 0)
            return sl_fail(
                err, SL_E_BROKEN,
                _("the journal entries in the saved progress of the offload are damaged"));
    }
    s->legacy_spool_count = sl_cur_u64(&c);
    s->accepted_unverified = (uint32_t)sl_cur_u64(&c);
    s->part_entries = sl_cur_u64(&c);
    return read_roll_history(&c, s, err);
}
