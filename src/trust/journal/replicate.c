/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Copies members' and trustees' entries between keepers. These people may not have write access
 * everywhere, so one keeper is enough to accept an entry. Any home with write access then copies it
 * to the others, encrypting it separately for each. Until then, those keepers count as behind, not
 * as missing the entry. A disk is behind in the same way with the entries that were written while
 * another set of disks was connected, and a server with every entry that it lacks (AWAY-4).
 */
#include "base/message.h"
#include "format/field_writer.h"
#include "journal/answered.h"
#include "journal/disk_sets.h"
#include "journal/entry_copy.h"
#include "journal/internal.h"
#include "journal/news_count.h"
#include "journal/remembered.h"
#include "transfer/fetch.h"

/* Marks the sessions of members and trustees, except those with a roll, whose entries go to the
 * same keepers as its shards. Returns false if no member or trustee has a session. */
static bool mark_sessions_to_replicate(struct sl_journal *j)
{
    bool any = false;

    for (size_t i = 0; i < j->session_count; i++) {
        struct sl_journal_session s = sl_journal_session_at(j, i);
        s.needs_replication = s.role == SL_ROLE_MEMBER || s.role == SL_ROLE_TRUSTEE;
        if (s.needs_replication)
            sl_journal_update_session(j, &s);
        any |= s.needs_replication;
    }
    for (size_t i = 0; any && i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        if (e.kind != SL_ENTRY_PART && e.kind != SL_ENTRY_VERDICT)
            continue;
        struct sl_journal_session s = sl_journal_session_at(j, e.session);
        if (!s.needs_replication)
            continue;
        s.needs_replication = false;
        sl_journal_update_session(j, &s);
    }
    return any;
}

/* Returns whether the author must have written the entry to this keeper. Folder keepers need no
 * credentials, so an author who wrote to one of them wrote to all that were connected. */
static bool was_written_to_keeper(size_t keeper_index, const struct sl_journal_entry *e,
                                  uint32_t folder_keepers)
{
    return (folder_keepers >> keeper_index & 1) != 0 && (e->held_by & folder_keepers) != 0;
}

static bool has_slot(const struct sl_journal *j, size_t keeper_index, size_t session)
{
    const struct sl_session_summary s = sl_journal_session_at(j, session).summary;
    uint8_t shard = 0;
    bool assigned = false;

    (void)sl_fetch_find_shard_number(&s, j->keepers[keeper_index].info, &shard, &assigned);
    return assigned;
}

static void recount_missing_copy_as_behind(struct sl_journal *j, size_t keeper_index,
                                           struct sl_journal_entry *e)
{
    struct sl_journal_keeper *k = &j->keepers[keeper_index];
    struct entry_request request;

    if (k->unreachable || ((e->held_by | e->altered_by) >> keeper_index & 1) != 0 ||
        sl_journal_find_in_listing(j, k, e, NULL, &request))
        return;
    k->missing -= has_slot(j, keeper_index, e->session) ? 1 : 0;
    if (e->trust != SL_TRUST_YES && e->trust != SL_TRUST_UNKNOWN_KIND)
        return; /* Only repair and fill copy untrusted entries. */
    e->behind |= 1u << keeper_index;
    sl_journal_update_entry(j, e);
    k->behind++;
}

/* Returns whether every author's entries are copied to the keeper: it is a server that is counted,
 * or a disk in a production with several sets. */
static bool gets_every_authors_entries(const struct sl_journal *j, size_t keeper_index)
{
    if (sl_sets_number_of(&j->vault->keepers[keeper_index]) == SL_SET_EVERY)
        return (sl_news_count_servers(j->vault) >> keeper_index & 1) != 0;
    return sl_sets_newest(j->vault->keepers, j->keeper_count) > 1;
}

/* The entries of the rolls of a disk's own set are left out: they come with the shards. A server
 * cannot wait for those, because later entries cite the roll, and a reader would miss it. */
static void recount_every_authors_entries(struct sl_journal *j, size_t keeper_index)
{
    const struct sl_keeper_info *keeper = &j->vault->keepers[keeper_index];
    const bool is_disk = sl_sets_number_of(keeper) != SL_SET_EVERY;

    for (size_t i = 0; i < j->session_count; i++) {
        const struct sl_journal_session s = sl_journal_session_at(j, i);
        struct sl_journal_entry e;
        if (s.role == 0 || !sl_disk_sets_takes_entries(keeper, &s.summary) ||
            ((j->control_only || (is_disk && sl_sets_share_session(keeper, &s.summary))) &&
             sl_disk_sets_session_has_roll(j, i)))
            continue;
        for (struct sl_journal_walk w = sl_journal_begin_session_walk(j, i);
             sl_journal_walk_next(&w, &e);)
            if (e.held_by != 0 || sl_remembered_has_entry(j, &e))
                recount_missing_copy_as_behind(j, keeper_index, &e);
    }
}

void sl_journal_recount_uncopied_as_behind(struct sl_journal *j)
{
    for (size_t i = 0; i < j->keeper_count; i++)
        if (gets_every_authors_entries(j, i) && sl_journal_keeper_answered(&j->keepers[i]))
            recount_every_authors_entries(j, i);
}

void sl_journal_recount_unreplicated_as_behind(struct sl_journal *j)
{
    uint32_t folder_keepers = 0;

    if (!mark_sessions_to_replicate(j))
        return;
    for (size_t i = 0; i < j->keeper_count; i++)
        folder_keepers |= sl_keeper_is_server_url(j->keepers[i].info->url) ? 0 : 1u << i;
    for (size_t i = 0; i < j->entry_count; i++) {
        struct sl_journal_entry e = sl_journal_entry_at(j, i);
        const bool needs_replication =
            e.held_by != 0 && sl_journal_session_at(j, e.session).needs_replication;
        for (size_t k = 0; needs_replication && k < j->keeper_count; k++)
            if ((e.held_by >> k & 1) == 0 && !gets_every_authors_entries(j, k) &&
                !was_written_to_keeper(k, &e, folder_keepers) && has_slot(j, k, e.session))
                recount_missing_copy_as_behind(j, k, &e);
    }
}

/* A copy of a recovery record must keep its file key. A person who has only the recovery phrase
 * derives that key to decrypt the record at any keeper (BACK-4). */
static sl_rc get_recovery_record_file_key(const struct sl_journal *j,
                                          const struct sl_journal_entry *e, struct sl_age_key *ret,
                                          struct sl_err *err)
{
    struct sl_age_identity *const journal_key[] = { j->vault->journal_identity };

    if (e->kind != SL_ENTRY_RECOVERY_RECORD)
        return SL_OK;
    return sl_stored_entry_file_key((struct sl_view){ j->buffers.stored, SL_STORED_ENTRY_BYTES },
                                    journal_key, 1, ret, err);
}

sl_rc sl_journal_reencrypt_entry(struct sl_journal *j, const struct sl_journal_entry *e,
                                 uint8_t *to, struct sl_err *err)
{
    struct sl_age_key key = { 0 };
    /* Use guarded memory, because a decrypted entry contains session keys. */
    SL_AUTO_FREE(secret) *guarded = NULL;
    struct sl_session session = { 0 };
    struct sl_entry_record record;
    struct sl_stored_entry stored;

    SL_TRY(sl_secret_new_zeroed(SL_STORED_ENTRY_BYTES, &guarded, err));
    struct sl_buf plain = sl_buf_fixed(sl_secret_fill(guarded), SL_STORED_ENTRY_BYTES);
    sl_rc rc = sl_journal_fetch_full_entry(j, e, &plain, &stored, &record, &session, err);
    if (rc == SL_OK)
        rc = get_recovery_record_file_key(j, e, &key, err);
    if (rc == SL_OK)
        rc = sl_stored_entry_encrypt_with_key(&stored, &j->vault->journal_recipient,
                                              key.bytes != NULL ? &key : NULL, to, err);
    sl_secret_free(key.bytes);
    sl_wipe(&session, sizeof session);
    return rc;
}

/* If the entry's name is already taken at the keeper, this tries the next upload attempt's name.
 * Either another key folder copied the entry first, or the keeper hid that object from its
 * listing. */
static sl_rc store_under_free_name(struct sl_journal *j, size_t keeper_index,
                                   const struct sl_journal_entry *e, struct sl_err *err)
{
    struct sl_keeper *k = j->keepers[keeper_index].handle;
    struct sl_view bytes = { j->buffers.stored, SL_STORED_ENTRY_BYTES };
    sl_rc rc = SL_E_REFUSED;
    bool name_taken = true;
    const struct sl_wrapped_key name_key = sl_journal_session_at(j, e->session).name_key;
    /* The author's own copy may still arrive from a spool, and can use only the first name. A copy
     * with an entry token avoids that name too, so that it can be counted. */
    const bool avoids_first = k->read_only || (gets_every_authors_entries(j, keeper_index) &&
                                               has_slot(j, keeper_index, e->session));

    SL_TRY(sl_journal_io_status(j, err));
    for (uint32_t attempt = avoids_first ? 1 : 0;
         rc == SL_E_REFUSED && name_taken && attempt < SL_ATTEMPTS_MAX; attempt++) {
        struct sl_object name;
        sl_object_derive_name_wrapped(&name_key, SL_OBJECT_ENTRY,
                                      &j->vault->keepers[keeper_index].id, e->number, 0, attempt,
                                      &name);
        rc = sl_keeper_put(k, &name, &bytes, 1, err);
        if (rc == SL_E_REFUSED && sl_keeper_has_object(k, &name, &name_taken, NULL) != SL_OK)
            name_taken = false;
    }
    return rc;
}

uint64_t sl_entry_copy_count_later_names(const struct sl_journal *j, size_t keeper_index)
{
    const struct sl_journal_keeper *k = &j->keepers[keeper_index];
    uint64_t count = sl_journal_count_listed_entries(j, keeper_index);

    for (size_t i = 0; i < j->entry_count && count > 0; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        const struct sl_wrapped_key key = sl_journal_session_at(j, e.session).name_key;
        struct sl_object first;
        struct listing_row listed;
        sl_object_derive_name_wrapped(&key, SL_OBJECT_ENTRY, &k->info->id, e.number, 0, 0, &first);
        count -= sl_listing_find_first_attempt(k->listing, e.index, first.name, &listed) ? 1 : 0;
    }
    return count;
}

void sl_entry_copy_mark_stored(struct sl_journal *j, size_t entry, size_t keeper_index)
{
    struct sl_journal_entry e = sl_journal_entry_at(j, entry);

    e.held_by |= 1u << keeper_index;
    sl_journal_update_entry(j, &e);
}

sl_rc sl_journal_replicate_entry(struct sl_journal *j, size_t keeper_index,
                                 struct sl_journal_entry *e, struct sl_err *err)
{
    SL_TRY(sl_journal_reencrypt_entry(j, e, j->buffers.stored, err));
    SL_TRY(store_under_free_name(j, keeper_index, e, err));
    e->behind &= ~(1u << keeper_index);
    sl_journal_update_entry(j, e);
    j->keepers[keeper_index].behind--;
    return SL_OK;
}
