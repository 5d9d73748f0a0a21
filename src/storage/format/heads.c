/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes and decodes an entry's list of heads: the newest entry that its author had seen of each
 * session. Each head takes 72 bytes, and the list is sorted by session. See
 * docs/format/stored-entry.md.
 */
#include <string.h>

#include "base/message.h"
#include "format/internal.h"
#include "format/stored_entry.h"

#define HEAD_BYTES (SL_SESSION_BYTES + 8u + SL_SHA256_BYTES)

/* The heads must be in strictly ascending order of session, so no session appears twice. */
static bool are_heads_sorted(const struct sl_session_head *heads, size_t count)
{
    for (size_t i = 1; i < count; i++)
        if (memcmp(heads[i - 1].session, heads[i].session, SL_SESSION_BYTES) >= 0)
            return false;
    return true;
}

sl_rc sl_session_heads_write(const struct sl_session_head *heads, size_t count, struct sl_buf *out,
                             struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    if (count > SL_HEADS_MAX || !are_heads_sorted(heads, count))
        return sl_fail(err, SL_E_USAGE,
                       _("a journal entry cannot be written: its list of %zu links to earlier "
                         "entries is longer than %u, or is not sorted"),
                       count, SL_HEADS_MAX);
    for (size_t i = 0; i < count; i++) {
        sl_writer_bytes(&writer, heads[i].session, sizeof heads[i].session);
        sl_writer_u64(&writer, heads[i].number);
        sl_writer_bytes(&writer, heads[i].hash, sizeof heads[i].hash);
    }
    return sl_writer_finish(&writer);
}

sl_rc sl_session_heads_read(struct sl_view in, struct sl_session_head ret[SL_HEADS_MAX],
                            size_t *count, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(in);
    struct sl_session_head heads[SL_HEADS_MAX];
    size_t found = in.len / HEAD_BYTES;

    /* The list must consist of at most 64 complete heads (SLIP-6). */
    if (in.len % HEAD_BYTES != 0 || found > SL_HEADS_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry is invalid: %zu bytes is the wrong size for its list of "
                         "at most %u links to earlier entries"),
                       in.len, SL_HEADS_MAX);
    for (size_t i = 0; i < found; i++) {
        sl_cur_copy(&c, heads[i].session, sizeof heads[i].session);
        heads[i].number = sl_cur_u64(&c);
        sl_cur_copy(&c, heads[i].hash, sizeof heads[i].hash);
    }
    SL_TRY(sl_cur_end(&c, _("a journal entry's list of links to earlier entries"), err));
    /* The list must be sorted by session, without duplicates (SLIP-6). */
    if (!are_heads_sorted(heads, found))
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry is invalid: its links to earlier entries are not sorted, "
                         "or repeat"));
    memcpy(ret, heads, found * sizeof heads[0]);
    *count = found;
    return SL_OK;
}
