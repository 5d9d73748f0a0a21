/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * An entry with a newer body is in the journal, with the flag `newer`. One whose own layout is
 * newer cannot be added to it, so only its author and its place are kept, in a table of their own.
 */
#include "journal/newer_entries.h"

#include <string.h>

#include "base/message.h"
#include "format/newer_entry.h"
#include "home/later_lockers.h"
#include "journal/internal.h"
#include "journal/roles.h"

sl_rc sl_newer_entries_note(struct sl_journal *j, const uint8_t stored[SL_STORED_ENTRY_BYTES],
                            struct sl_err *err)
{
    struct sl_age_identity *const journal_key[] = { j->vault->journal_identity };
    struct sl_newer_entry e;

    sl_journal_wipe_plaintext(&j->buffers);
    SL_TRY(sl_age_decrypt((struct sl_view){ stored, SL_STORED_ENTRY_BYTES }, journal_key, 1,
                          &j->buffers.plain, err));
    if (!sl_newer_entry_read(sl_buf_view(&j->buffers.plain), &e) ||
        memcmp(e.production, j->vault->production, sizeof e.production) != 0)
        return SL_OK;
    return sl_table_add(&j->tables->newer, &e, err);
}

/* The outermost version is not signed, so anybody with the journal key can raise it in a copy of
 * somebody else's entry. That changes nothing while another copy can be read. */
void sl_newer_entries_count(struct sl_journal *j)
{
    struct sl_table *all = &j->tables->newer;
    char alias[SL_ALIAS_MAX + 1];
    size_t kept = 0;

    for (size_t i = 0; i < all->count; i++) {
        struct sl_newer_entry e;
        sl_table_get(all, i, &e);
        if (sl_journal_role_of(j, e.author, alias) != 0 &&
            !sl_journal_is_key_revoked(j, e.author) &&
            sl_journal_find_entry(j, sl_journal_session_by_key(j, e.session), e.number) ==
                j->entry_count)
            sl_table_set(all, kept++, &e);
    }
    sl_table_truncate(all, kept);
    j->newer += kept;
}

static bool counts_as_newer(const struct sl_journal_entry *e)
{
    return e->newer && e->trust == SL_TRUST_UNKNOWN_KIND;
}

bool sl_newer_entries_affect_health(const struct sl_journal *j)
{
    for (size_t i = 0; j->newer > 0 && i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        if (counts_as_newer(&e) && !sl_journal_session_at(j, e.session).revoked)
            return true;
    }
    return j->tables->newer.count > 0;
}

bool sl_newer_entries_may_hide_parts(const struct sl_journal *j, int locker)
{
    for (size_t i = 0; j->newer > 0 && i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        if (counts_as_newer(&e) && e.kind == SL_ENTRY_PART && e.locker >= 0 &&
            (locker < 0 || e.locker == locker ||
             sl_later_locker_replaces(j->vault, e.locker, locker)))
            return true;
    }
    return j->tables->newer.count > 0;
}

sl_rc sl_newer_entries_fail(const struct sl_journal *j, struct sl_err *err)
{
    char alias[SL_ALIAS_MAX + 1] = "", name[SL_ESCAPED_BYTES(SL_ALIAS_MAX)];
    struct sl_newer_entry first = { 0 };

    if (j->tables->newer.count > 0)
        sl_table_get(&j->tables->newer, 0, &first);
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        if (counts_as_newer(&e))
            memcpy(first.author, sl_journal_session_at(j, e.session).summary.author,
                   sizeof first.author);
    }
    (void)sl_journal_role_of(j, first.author, alias);
    return sl_fail_as(err, SL_E_BROKEN, SL_TAG("newer-version"),
                      _("'%s' wrote journal entries with a newer Safelight, so rolls may be "
                        "missing or incomplete here\n"
                        "  update Safelight, and try again"),
                      sl_message_escape(sl_view_of(alias), name, sizeof name));
}
